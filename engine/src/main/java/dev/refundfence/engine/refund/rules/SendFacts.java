package dev.refundfence.engine.refund.rules;

import dev.refundfence.core.NextAction;
import dev.refundfence.provider.ProviderContract;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The input of {@link SendRules}. It is read just before a provider call, while the payment is locked. All times come from the database's
 * clock. Immutable.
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
     * A worker's exclusive, time-limited right to make one provider call for the refund: a send or a lookup.
     *
     * @param beginBy the latest time at which the call's first HTTP request may start
     * @param hasUnreadEvidence whether the provider has reported something about the refund that we have not evaluated yet. For a lookup,
     *     only reports that need no confirmation count
     */
    public record Claim(NextAction kind, Instant beginBy, Instant leaseUntil, boolean hasUnreadEvidence) {}

    /**
     * The refund that is about to be sent or looked up.
     *
     * @param lacksApproval whether the refund needs an approval and does not have one
     * @param hasWaitingProposal whether an operator's decision about the refund awaits its second approval
     */
    public record Refund(RefundFacts history, boolean lacksApproval, boolean hasWaitingProposal) {}
}
