package dev.refundfence.engine.fence;

import static dev.refundfence.engine.schema.Tables.REVIEW_RESOLUTIONS;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.types.MoneyEffect;
import dev.refundfence.refund.RefundState;
import java.time.Instant;

/**
 * After a data loss, a refund that was open at the time is sent only once an operator has decided so, because its send or its cancel may
 * be lost (docs/how-to/restore.md). Until then it is in manual review with the reason {@code data_loss}.
 */
public final class DataLossReview {

    private DataLossReview() {}

    /** Moves a ready refund to review, unless its provider has accepted it or has just reported on it. Returns whether it did. */
    public static boolean startUnlessAccepted(LockedRefund refund) {
        boolean isAccepted =
                refund.row.getProviderRefundId() != null && refund.history().mayCurrentKeyHavePaid();
        // Only new evidence ends a review, so evidence that has already arrived must be evaluated first.
        return !isAccepted && refund.history().unread().isEmpty() && startIfUndecided(refund);
    }

    /**
     * Moves a refund to review in place of its next send. This catches one that was running or already in review at the time of the loss,
     * and one that has left its review for a lookup. Returns whether it did.
     */
    static boolean startInsteadOfSend(LockedRefund refund) {
        return refund.row.getNextAction() == NextAction.SEND && startIfUndecided(refund);
    }

    private static boolean startIfUndecided(LockedRefund refund) {
        Instant lossAt = refund.history().pauses().lastDataLossAt();
        if (lossAt == null
                || refund.row.getCreatedAt().isAfter(lossAt)
                || refund.state() != RefundState.READY
                || hasDecisionToSendSince(refund, lossAt)) {
            return false;
        }
        new UnclaimedRefund(refund, Transitions.SYSTEM_ACTOR, "the database may have lost its send or its cancel")
                .reviewAfterDataLoss();
        return true;
    }

    private static boolean hasDecisionToSendSince(LockedRefund refund, Instant since) {
        return refund.sql.fetchExists(
                REVIEW_RESOLUTIONS,
                REVIEW_RESOLUTIONS.JOB_ID.eq(refund.row.getId()),
                REVIEW_RESOLUTIONS.EFFECT_KIND.eq(MoneyEffect.SEND),
                REVIEW_RESOLUTIONS.APPLIED_AT.gt(since));
    }
}
