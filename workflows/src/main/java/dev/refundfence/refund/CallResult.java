package dev.refundfence.refund;

import org.jspecify.annotations.Nullable;

/**
 * How one call ended.
 *
 * @param key the refund; by name, because a row number can mean another refund after a restore
 * @param fence the claim that heard it
 * @param kind which exchange: a send or a look-up
 * @param outcome what the adapter made of it
 * @param reply the provider's words; null if there were none, as after a time-out
 */
public record CallResult(
        RefundKey key,
        Fence fence,
        NextAction kind,
        ProviderOutcome outcome,
        @Nullable Reply reply) {

    /**
     * The words of an answer, as far as it had them.
     *
     * @param statusWord the provider's own word or HTTP status
     * @param amount what the provider says it refunded; null if it does not say
     * @param payload the answer itself, without secrets and personal data, cut to a bounded size
     * @param providerRefundId the refund that it shows, also if that is not as ordered; null if none
     * @param bankReference by which the customer's bank finds that refund, such as an ARN; null if it does not say
     */
    public record Reply(
            String statusWord,
            @Nullable Money amount,
            String payload,
            @Nullable String providerRefundId,
            @Nullable String bankReference) {
        /** Of an answer that names no refund beyond its outcome. */
        public Reply(String statusWord, @Nullable Money amount, String payload) {
            this(statusWord, amount, payload, null, null);
        }
    }
}
