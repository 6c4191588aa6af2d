package dev.refundfence.provider;

import dev.refundfence.core.Money;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a provider's reply that are stored as evidence.
 *
 * @param statusWord the provider's status, or the HTTP status
 * @param amount what the provider says it refunded; null if it does not say
 * @param payload the body without secrets and personal data, truncated
 * @param providerRefundId the refund in the reply, even if it does not match our order; null if none
 * @param bankReference the refund's reference at the customer's bank, such as an ARN; null if none
 * @param hint what it says about other money of the payment; null if nothing
 */
public record Reply(
        String statusWord,
        @Nullable Money amount,
        String payload,
        @Nullable String providerRefundId,
        @Nullable String bankReference,
        @Nullable PaymentHint hint) {

    /** A reply that says nothing about the rest of the payment. */
    public Reply(
            String statusWord,
            @Nullable Money amount,
            String payload,
            @Nullable String providerRefundId,
            @Nullable String bankReference) {
        this(statusWord, amount, payload, providerRefundId, bankReference, null);
    }
    /** A reply without a refund id or bank reference. */
    public Reply(String statusWord, @Nullable Money amount, String payload) {
        this(statusWord, amount, payload, null, null);
    }

    /** A copy with this hint. */
    public Reply with(PaymentHint other) {
        return new Reply(statusWord, amount, payload, providerRefundId, bankReference, other);
    }
}
