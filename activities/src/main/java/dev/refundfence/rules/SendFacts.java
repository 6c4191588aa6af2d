package dev.refundfence.rules;

import dev.refundfence.core.NextAction;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.StopReason;
import java.time.Instant;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * All that {@link SendRules} decide on, as begin-call has read it under the payment's lock. Immutable. Times are the database's.
 *
 * @param contract null if this process is not configured for the refund's provider and account
 * @param pause why sends to the provider, or those of the refund's batch, are paused; null if they are not
 */
public record SendFacts(
        Instant now,
        @Nullable ProviderContract contract,
        @Nullable String pause,

        Claim claim,
        Refund refund,
        Payment payment) {

    /**
     * The claim that wants to call.
     *
     * @param beginBy the latest time at which its first request may begin
     * @param hasUnreadEvidence whether evidence has come that no decision has evaluated; for a look-up only a proof counts
     */
    public record Claim(
            NextAction kind, Instant claimedAt, Instant beginBy, Instant leaseUntil, boolean hasUnreadEvidence) {}

    /**
     * The refund.
     *
     * @param lacksApproval whether it needs an approval and has none
     * @param neededAPerson whether it needed an approval, has been in review, or was in doubt after a failover
     * @param overruled the reasons of its reviews that operators have answered with a send
     * @param justDeclined whether its last send was declined for an unclear reason, and nothing has explained that since
     */
    public record Refund(
            long id,
            RefundFacts history,
            boolean lacksApproval,
            boolean cancelRequested,
            boolean neededAPerson,
            Set<StopReason> overruled,
            boolean justDeclined) {

        /** Takes a copy. */
        public Refund {
            overruled = Set.copyOf(overruled);
        }
    }

    /**
     * The refund's payment.
     *
     * @param unplaced the reported refunds of the account that name no payment, and may be of this one
     * @param read what the provider has just shown; {@link PaymentRead#NONE} if it was not asked, or the payment has changed since
     */
    public record Payment(PaymentBooks books, boolean disputed, Unplaced unplaced, PaymentRead read) {}

    /** Whether a refund that was reported without its payment may have paid the debt. */
    public enum Unplaced {
        NONE,
        /** Yes, and the payment's list of refunds would show it. */
        LISTED,
        /** Yes, and only its own look-up can tell. */
        AWAITED
    }
}
