package dev.refundfence.engine.review.rules;

import dev.refundfence.core.Money;
import dev.refundfence.provider.ReviewReason;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The refund that an operator's decision is about.
 *
 * @param reviewReason why the refund is in review; null if there is none
 * @param reviewReasonOfLastRejection that of the provider's newest proven rejection or failure; null if none, or if it needs no operator
 * @param sentRequest the request under the refund's present idempotency key; null if none was sent, or if it is erased
 * @param reportCount how many responses, webhooks and settlement lines about the refund are stored
 * @param hasUnreadEvidence whether there is a report that no worker has evaluated yet
 * @param isWaived whether the refund has failed or come back, and its requester has said that it is no longer owed
 * @param isOperatorsReplacement whether an operator made it from an inbox item, whose debt outlives its cancel
 * @param bothOwed  the last time that operators answered {@code both_owed}
 * @param seenAtAlreadyPaidMinor what the refund had seen when operators last answered {@code already_paid}; 0 if they have not
 */
public record RefundUnderReview(
        long id,
        long attempt,
        Money amount,

        boolean canCancel,
        @Nullable ReviewReason reviewReason,
        @Nullable ReviewReason reviewReasonOfLastRejection,
        @Nullable String sentRequest,
        SendHistory sends,
        int reportCount,
        boolean hasUnreadEvidence,
        boolean isWaived,
        boolean isOperatorsReplacement,
        BothOwed bothOwed,
        long seenAtAlreadyPaidMinor,
        boolean isClosedByManualPayout,
        Approval approval) {

    /** The external money about which operators have answered {@code both_owed}, and when. */
    public record BothOwed(long minor, Instant at) {
        public static final BothOwed NEVER = new BothOwed(0, Instant.EPOCH);
    }

    /**
     * Where the approval of the refund request stands.
     *
     * @param digest the digest of the refund's present values; an approval is valid only for those
     * @param isMissing whether the refund needs an approval and has none
     * @param isAwaited whether the refund is held until it is approved
     * @param request the newest request for that approval; null unless it is awaited
     */
    public record Approval(
            String digest,
            boolean isMissing,
            boolean isAwaited,
            @Nullable StoredProposal request) {}
}
