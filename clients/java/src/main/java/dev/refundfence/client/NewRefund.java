package dev.refundfence.client;

import dev.refundfence.core.Money;
import dev.refundfence.core.OperationKey;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A refund that a caller has decided. A repeat must have the same payment and amount. Reason, metadata and
 * {@code bulk} are not compared, and those of the first request are kept.
 *
 * @param key names the decision, for example {@code return-7731}; see {@link OperationKey} for its form
 * @param paymentId the caller's own id of the payment, as it was registered
 * @param amount more than zero, in the payment's currency
 * @param reason the caller's free text, of at most {@value #MAX_REASON} characters; null if none
 * @param metadata the caller's labels; may be empty
 * @param bulk see {@link #asBulk}
 */
public record NewRefund(
        String key,
        String paymentId,
        Money amount,
        @Nullable String reason,
        Map<String, String> metadata,
        boolean bulk) {

    /** The maximum length of a reason, in characters. */
    public static final int MAX_REASON = 500;

    /** Throws {@link IllegalArgumentException}, with the field and the fix, for what no payment could accept. */
    public NewRefund {
        Fields.requireName("key", key);
        Fields.requireName("paymentId", paymentId);
        Fields.requireAmount("amount", amount);
        if (reason != null && reason.length() > MAX_REASON) {
            throw new IllegalArgumentException(
                    "reason must have at most " + MAX_REASON + " characters; it has " + reason.length());
        }
        metadata = Map.copyOf(metadata);
    }

    /** A single refund, which is not bulk. */
    public NewRefund(
            String key, String paymentId, Money amount, @Nullable String reason, Map<String, String> metadata) {
        this(key, paymentId, amount, reason, metadata, false);
    }

    /** A single refund without reason and metadata. */
    public NewRefund(String key, String paymentId, Money amount) {
        this(key, paymentId, amount, null, Map.of());
    }

    /**
     * A copy that is marked as one of many, such as the 10,000 tickets of a cancelled festival. When the provider's rate limit is
     * used up, single refunds overtake bulk refunds. Nothing else differs.
     */
    public NewRefund asBulk() {
        return new NewRefund(key, paymentId, amount, reason, metadata, true);
    }

    /** Whether {@code other} orders the same money, so that it is a repeat if it has the same key. */
    public boolean hasTermsOf(NewRefund other) {
        return paymentId.equals(other.paymentId) && amount.equals(other.amount);
    }

    /** Omits reason and metadata, which may hold personal data. */
    @Override
    public String toString() {
        return "refund " + key + ": " + amount + " of " + paymentId;
    }
}
