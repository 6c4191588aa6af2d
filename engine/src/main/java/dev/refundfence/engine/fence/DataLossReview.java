package dev.refundfence.engine.fence;

import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;
import static dev.refundfence.engine.schema.Tables.REVIEW_RESOLUTIONS;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.books.PaymentTables;
import dev.refundfence.engine.types.MoneyEffect;
import dev.refundfence.refund.RefundState;
import java.time.Duration;
import java.time.Instant;

/**
 * After a data loss, a refund that was open at the time is sent only once an operator has decided so, because its send or its cancel may
 * be lost (docs/how-to/restore.md). Until then it is in manual review with the reason {@code data_loss}. The same applies to a refund
 * that may replace one that was cancelled after the loss.
 */
public final class DataLossReview {

    // The restore guide has callers repeat their lost requests within this time.
    private static final Duration TIME_TO_REPEAT_REQUESTS = Duration.ofDays(7);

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
                || refund.state() != RefundState.READY
                || (refund.row.getCreatedAt().isAfter(lossAt) && !mayReplaceCancelledRefund(refund, lossAt))
                || hasDecisionToSendSince(refund, lossAt)) {
            return false;
        }
        new UnclaimedRefund(
                        refund,
                        Transitions.SYSTEM_ACTOR,
                        "the database may have lost a send or a cancel on this payment")
                .reviewAfterDataLoss();
        return true;
    }

    /**
     * For example, a lost send of 30.00 is pending at Adyen. The refund looks unsent, so the shop can cancel it, and requests 30.00 again
     * under a new key. Until Adyen reports the first payout, only a person can find it.
     */
    private static boolean mayReplaceCancelledRefund(LockedRefund refund, Instant lossAt) {
        return refund.sql.fetchExists(
                REFUND_JOBS.forceIndex("ix_refund_jobs_payment"),
                PaymentTables.refundsOf(refund.payment.row()),
                REFUND_JOBS.SUMMED.isFalse(),
                REFUND_JOBS.STATE.eq(RefundState.CANCELLED),
                REFUND_JOBS.CLOSED_AT.gt(lossAt),
                REFUND_JOBS.CREATED_AT.lt(lossAt.plus(TIME_TO_REPEAT_REQUESTS)));
    }

    private static boolean hasDecisionToSendSince(LockedRefund refund, Instant since) {
        return refund.sql.fetchExists(
                REVIEW_RESOLUTIONS,
                REVIEW_RESOLUTIONS.JOB_ID.eq(refund.row.getId()),
                REVIEW_RESOLUTIONS.EFFECT_KIND.eq(MoneyEffect.SEND),
                REVIEW_RESOLUTIONS.APPLIED_AT.gt(since));
    }
}
