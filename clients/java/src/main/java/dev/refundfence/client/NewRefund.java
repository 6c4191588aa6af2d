package dev.refundfence.client;

import dev.refundfence.core.Money;
import dev.refundfence.core.OperationKey;
import dev.refundfence.refund.ProviderFields;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A refund request. Immutable.
 *
 * <p>A repeated request with the same key must have the same payment, amount and provider fields. It must also have the same metadata if
 * the account sends metadata to its provider. Changes to the reason, other metadata, {@code bulk} and the seen balance are ignored.
 *
 * @param key the idempotency key, such as {@code return-7731}. Use one key per decision to refund. See {@link OperationKey} for the format
 * @param paymentId your own payment ID, as registered
 * @param amount the amount in the payment's currency, greater than zero; zero if {@code all} is true
 * @param reason the caller's free text, of at most {@value #MAX_REASON_LENGTH} characters; null if none
 * @param metadata the caller's labels; may be empty
 * @param bulk see {@link #asBulk}
 * @param payment the payment to register first, with the same {@code paymentId}; null if it is already registered
 * @param all see {@link #remainingBalance(String, String, String)}
 * @param seenRefundableMinor see {@link #ifRefundableIs}; null to skip that check
 * @param providerFields see {@link #withProviderFields}; may be empty
 */
public record NewRefund(
        String key,
        String paymentId,
        Money amount,
        @Nullable String reason,
        Map<String, String> metadata,
        boolean bulk,
        @Nullable NewPayment payment,
        boolean all,
        @Nullable Long seenRefundableMinor,
        Map<String, Object> providerFields) {

    /** The maximum length of a reason, in characters. */
    public static final int MAX_REASON_LENGTH = 500;

    /** Throws {@link IllegalArgumentException} if a value is malformed. The message says which field is wrong and how to fix it. */
    public NewRefund {
        JsonFields.requireValidId("key", key);
        JsonFields.requireValidPaymentId(paymentId);
        if (!all) {
            JsonFields.requireAmountInRange("amount", amount);
        } else if (amount.minor() != 0) {
            throw new IllegalArgumentException("amount must be zero when all is true");
        }
        if (seenRefundableMinor != null && (seenRefundableMinor < 0 || seenRefundableMinor > Money.MAX_MINOR)) {
            throw new IllegalArgumentException(
                    "seenRefundableMinor must be from 0 to " + Money.MAX_MINOR + " minor units");
        }
        if (reason != null && reason.length() > MAX_REASON_LENGTH) {
            throw new IllegalArgumentException(
                    "reason must have at most " + MAX_REASON_LENGTH + " characters, but has " + reason.length());
        }
        if (payment != null && !payment.paymentId().equals(paymentId)) {
            throw new IllegalArgumentException(
                    "paymentId must match the ID of the included payment, " + payment.paymentId());
        }
        metadata = Map.copyOf(metadata);
        providerFields = ProviderFields.copyOf(providerFields);
    }

    /** Creates a request for a specific amount, without an expected balance. */
    public NewRefund(
            String key,
            String paymentId,
            Money amount,
            @Nullable String reason,
            Map<String, String> metadata,
            boolean bulk,
            @Nullable NewPayment payment) {
        this(key, paymentId, amount, reason, metadata, bulk, payment, false, null, Map.of());
    }

    /** Creates a non-bulk request for a registered payment. */
    public NewRefund(
            String key, String paymentId, Money amount, @Nullable String reason, Map<String, String> metadata) {
        this(key, paymentId, amount, reason, metadata, false, null);
    }

    /** Creates a request for a registered payment, without reason and metadata. */
    public NewRefund(String key, String paymentId, Money amount) {
        this(key, paymentId, amount, null, Map.of());
    }

    /** Creates a request that includes its payment, so that no separate registration is needed. */
    public NewRefund(String key, NewPayment payment, Money amount) {
        this(key, payment.paymentId(), amount, null, Map.of(), false, payment);
    }

    /**
     * Creates a request for the whole remaining balance of a registered payment. Refund Fence calculates the amount once, when it accepts
     * the request, and {@link Refund#request} then shows that amount. While another refund of the payment is unfinished, the result is
     * {@link Acceptance.Deferred}.
     *
     * @param currency the payment's currency, as an upper-case ISO 4217 code
     */
    public static NewRefund remainingBalance(String key, String paymentId, String currency) {
        return new NewRefund(key, paymentId, new Money(0, currency), null, Map.of(), false, null, true, null, Map.of());
    }

    /** Like {@link #remainingBalance(String, String, String)}, for a request that includes its payment. */
    public static NewRefund remainingBalance(String key, NewPayment payment, String currency) {
        return new NewRefund(
                key, payment.paymentId(), new Money(0, currency), null, Map.of(), false, payment, true, null, Map.of());
    }

    /**
     * Returns a copy that is accepted only if the payment's refundable balance equals {@code seen}. For example, a support agent sees
     * 100.00 and clicks twice to refund 30.00, which creates two keys. The second request finds a balance of 70.00, and fails with
     * {@code balance_changed}. A retry with the same key is not affected.
     *
     * @throws IllegalArgumentException if {@code seen} is negative or its currency differs from the request's
     */
    public NewRefund ifRefundableIs(Money seen) {
        if (!seen.currency().equals(amount.currency())) {
            throw new IllegalArgumentException(
                    "the seen balance must be in the refund's currency, " + amount.currency());
        }
        return new NewRefund(
                key, paymentId, amount, reason, metadata, bulk, payment, all, seen.minor(), providerFields);
    }

    /** Returns a copy with this reason and metadata. */
    public NewRefund withReason(@Nullable String reason, Map<String, String> metadata) {
        return new NewRefund(
                key, paymentId, amount, reason, metadata, bulk, payment, all, seenRefundableMinor, providerFields);
    }

    /**
     * Returns a copy with provider-specific fields, such as {@code Map.of("reverse_transfer", true)} for Stripe. Each provider's
     * documentation page lists the supported fields. An unknown field or a wrong type is rejected as {@code body_invalid}.
     *
     * @throws IllegalArgumentException unless each value is a boolean, a string, an integer, a long, or a list or map of these
     */
    public NewRefund withProviderFields(Map<String, ?> fields) {
        return new NewRefund(
                key,
                paymentId,
                amount,
                reason,
                metadata,
                bulk,
                payment,
                all,
                seenRefundableMinor,
                ProviderFields.copyOf(fields));
    }

    /**
     * Returns a copy that is marked as part of a bulk job, such as refunding 10,000 tickets for a cancelled festival. When the provider's
     * rate limit is reached, other refunds take priority over bulk refunds. Bulk refunds can use only 90% of your daily limit.
     */
    public NewRefund asBulk() {
        return new NewRefund(
                key, paymentId, amount, reason, metadata, true, payment, all, seenRefundableMinor, providerFields);
    }

    /** Whether {@code other} has the same payment and amount, which a repeated request with the same key must have. */
    public boolean hasSamePaymentAndAmount(NewRefund other) {
        return paymentId.equals(other.paymentId)
                && amount.equals(other.amount)
                && (payment == null || other.payment == null || payment.isSameAtProviderAs(other.payment));
    }

    /** Omits reason, metadata and provider fields, which may hold personal data. */
    @Override
    public String toString() {
        return "refund " + key + ": " + (all ? "the remaining balance" : amount) + " for " + paymentId;
    }
}
