package dev.refundfence.engine.fence.rules;

import dev.refundfence.core.NextAction;
import dev.refundfence.provider.ProviderContract;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The input of {@link SendRules}, read under the payment's lock just before a provider call. Immutable. Times are the
 * database's.
 *
 * @param contract null if this process is not configured for the refund's provider and account
 * @param pause why sends to the provider are paused; null if they are not
 */
public record SendFacts(
        Instant now,
        @Nullable ProviderContract contract,
        @Nullable String pause,

        Claim claim,
        Refund refund,
        PayoutFacts payout) {

    /**
     * A worker's exclusive, time-limited right to make one provider call for the refund: a send, or a lookup of its outcome.
     *
     * @param beginBy the latest time at which the call's first HTTP request may begin
     * @param hasUnreadEvidence whether the provider has reported something about the refund that we have not evaluated yet. If this claim
     *     is for a lookup, only reports that need no confirmation are considered
     */
    public record Claim(
            NextAction kind, Instant claimedAt, Instant beginBy, Instant leaseUntil, boolean hasUnreadEvidence) {}

    /**
     * The refund that is to be sent or looked up.
     *
     * @param lacksApproval whether it needs an approval and has none
     * @param hasWaitingProposal whether an operator's decision about it awaits a second operator
     */
    public record Refund(RefundFacts history, boolean lacksApproval, boolean hasWaitingProposal) {}
}
