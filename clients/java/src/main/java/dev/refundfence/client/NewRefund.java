package dev.refundfence.client;

import dev.refundfence.core.Money;
import dev.refundfence.core.OperationKey;
import dev.refundfence.refund.ProviderFields;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A refund request. A repeat under the same key must have the same payment, amount and provider fields, and the same metadata if the account
 * sends that to its provider. Reason, other metadata, {@code bulk} and the seen balance are not compared, and those of the first request
 * are kept. Immutable.
 *
 * @param key the idempotency key, one for each decision to refund, such as {@code return-7731}; see {@link OperationKey} for its form
 * @param paymentId the caller's own id of the payment, as it was registered
 * @param amount more than zero, in the payment's currency; zero with {@code all}
 * @param reason the caller's free text, of at most {@value #MAX_REASON_LENGTH} characters; null if none
 * @param metadata the caller's labels; may be empty
 * @param bulk see {@link #asBulk}
 * @param payment the payment with this {@code paymentId}, which is then registered first; null if it is registered already
 * @param all see {@link #allThatIsLeft(String, String, String)}
 * @param seenRefundableMinor see {@link #ifRefundableIs}; null for no such condition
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

    /** Throws {@link IllegalArgumentException}, with the field and the fix, for a malformed value. */
    public NewRefund {
        JsonFields.requireValidId("key", key);
        JsonFields.requireValidPaymentId(paymentId);
        if (!all) {
            JsonFields.requireAmountInRange("amount", amount);
        } else if (amount.minor() != 0) {
            throw new IllegalArgumentException("amount must be zero in a request for all that is left");
        }
        if (seenRefundableMinor != null && (seenRefundableMinor < 0 || seenRefundableMinor > Money.MAX_MINOR)) {
            throw new IllegalArgumentException(
                    "the seen balance must be from 0 to " + Money.MAX_MINOR + " minor units");
        }
        if (reason != null && reason.length() > MAX_REASON_LENGTH) {
            throw new IllegalArgumentException(
                    "reason must have at most " + MAX_REASON_LENGTH + " characters; it has " + reason.length());
        }
        if (payment != null && !payment.paymentId().equals(paymentId)) {
            throw new IllegalArgumentException("paymentId must be that of the payment, " + payment.paymentId());
        }
        metadata = Map.copyOf(metadata);
        providerFields = ProviderFields.copyOf(providerFields);
    }

    /** Creates a request for a stated amount, whatever the payment's balance is. */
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

    /** Creates a request for a registered payment, which is not marked as bulk. */
    public NewRefund(
            String key, String paymentId, Money amount, @Nullable String reason, Map<String, String> metadata) {
        this(key, paymentId, amount, reason, metadata, false, null);
    }

    /** Creates a request for a registered payment, without reason and metadata. */
    public NewRefund(String key, String paymentId, Money amount) {
        this(key, paymentId, amount, null, Map.of());
    }

    /** Creates a request that carries its payment, so that no registration is needed before it. */
    public NewRefund(String key, NewPayment payment, Money amount) {
        this(key, payment.paymentId(), amount, null, Map.of(), false, payment);
    }

    /**
     * Creates a request for all that is left of a registered payment. The service works out the amount once, when it accepts the request,
     * and {@link Refund#request} then shows it. While another refund of the payment is open, the answer is {@link Acceptance.Deferred}.
     *
     * @param currency the payment's, as an upper-case ISO 4217 code
     */
    public static NewRefund allThatIsLeft(String key, String paymentId, String currency) {
        return new NewRefund(key, paymentId, new Money(0, currency), null, Map.of(), false, null, true, null, Map.of());
    }

    /** As {@link #allThatIsLeft(String, String, String)}, for a request that carries its payment. */
    public static NewRefund allThatIsLeft(String key, NewPayment payment, String currency) {
        return new NewRefund(
                key, payment.paymentId(), new Money(0, currency), null, Map.of(), false, payment, true, null, Map.of());
    }

    /**
     * A copy that is accepted only if this much of the payment is refundable. For example, a clerk sees 100.00 and clicks twice for 30.00,
     * under two keys. The second request finds 70.00, and fails with {@code balance_changed}. A repeat under the same key is not affected.
     *
     * @throws IllegalArgumentException if {@code seen} is negative or in another currency than the request
     */
    public NewRefund ifRefundableIs(Money seen) {
        if (!seen.currency().equals(amount.currency())) {
            throw new IllegalArgumentException("the seen balance must be in " + amount.currency());
        }
        return new NewRefund(
                key, paymentId, amount, reason, metadata, bulk, payment, all, seen.minor(), providerFields);
    }

    /** A copy with this reason and metadata. */
    public NewRefund withReason(@Nullable String reason, Map<String, String> metadata) {
        return new NewRefund(
                key, paymentId, amount, reason, metadata, bulk, payment, all, seenRefundableMinor, providerFields);
    }

    /**
     * A copy with these fields for the payment's provider, such as {@code Map.of("reverse_transfer", true)} at Stripe. The provider's page
     * lists its fields. The service rejects another name or type as {@code body_invalid}.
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
     * A copy that is marked as one of many, such as the 10,000 tickets of a cancelled festival. When the provider's rate limit is
     * used up, single refunds overtake bulk refunds. Bulk refunds may use only nine tenths of your daily limit.
     */
    public NewRefund asBulk() {
        return new NewRefund(
                key, paymentId, amount, reason, metadata, true, payment, all, seenRefundableMinor, providerFields);
    }

    /** Whether {@code other} has the same payment and amount, as a repeat under this request's key must. */
    public boolean hasSamePaymentAndAmount(NewRefund other) {
        return paymentId.equals(other.paymentId)
                && amount.equals(other.amount)
                && (payment == null || other.payment == null || payment.isSameAtProviderAs(other.payment));
    }

    /** Omits reason, metadata and provider fields, which may hold personal data. */
    @Override
    public String toString() {
        return "refund " + key + ": " + (all ? "all that is left" : amount) + " of " + paymentId;
    }
}
