package dev.refundfence.client;

import dev.refundfence.core.Money;
import dev.refundfence.core.OperationKey;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A refund request. A repeat under the same key must have the same payment and amount. Reason, metadata and {@code bulk} are not compared,
 * and those of the first request are kept. Immutable.
 *
 * @param key the idempotency key, one for each decision to refund, such as {@code return-7731}; see {@link OperationKey} for its form
 * @param paymentId the caller's own id of the payment, as it was registered
 * @param amount more than zero, in the payment's currency
 * @param reason the caller's free text, of at most {@value #MAX_REASON_LENGTH} characters; null if none
 * @param metadata the caller's labels; may be empty
 * @param bulk see {@link #asBulk}
 * @param payment the payment with this {@code paymentId}, which is then registered first; null if it is registered already
 */
public record NewRefund(
        String key,
        String paymentId,
        Money amount,
        @Nullable String reason,
        Map<String, String> metadata,
        boolean bulk,
        @Nullable NewPayment payment) {

    /** The maximum length of a reason, in characters. */
    public static final int MAX_REASON_LENGTH = 500;

    /** Throws {@link IllegalArgumentException}, with the field and the fix, for a malformed value. */
    public NewRefund {
        JsonFields.requireValidId("key", key);
        JsonFields.requireValidId("paymentId", paymentId);
        JsonFields.requireAmountInRange("amount", amount);
        if (reason != null && reason.length() > MAX_REASON_LENGTH) {
            throw new IllegalArgumentException(
                    "reason must have at most " + MAX_REASON_LENGTH + " characters; it has " + reason.length());
        }
        if (payment != null && !payment.paymentId().equals(paymentId)) {
            throw new IllegalArgumentException("paymentId must be that of the payment, " + payment.paymentId());
        }
        metadata = Map.copyOf(metadata);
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

    /** A copy with this reason and metadata. */
    public NewRefund withReason(@Nullable String reason, Map<String, String> metadata) {
        return new NewRefund(key, paymentId, amount, reason, metadata, bulk, payment);
    }

    /**
     * A copy that is marked as one of many, such as the 10,000 tickets of a cancelled festival. When the provider's rate limit is
     * used up, single refunds overtake bulk refunds. Nothing else differs.
     */
    public NewRefund asBulk() {
        return new NewRefund(key, paymentId, amount, reason, metadata, true, payment);
    }

    /** Whether {@code other} has the same payment and amount, and so would be a repeat, not a conflict, if it used this request's key. */
    public boolean hasSamePaymentAndAmount(NewRefund other) {
        return paymentId.equals(other.paymentId)
                && amount.equals(other.amount)
                && (payment == null || other.payment == null || payment.isSameAtProviderAs(other.payment));
    }

    /** Omits reason and metadata, which may hold personal data. */
    @Override
    public String toString() {
        return "refund " + key + ": " + amount + " of " + paymentId;
    }
}
