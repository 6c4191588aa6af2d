package dev.refundfence.engine.refund;

import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;
import static dev.refundfence.engine.schema.Tables.REVIEW_RESOLUTIONS;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.books.PaymentTables;
import dev.refundfence.engine.types.MoneyEffect;
import dev.refundfence.refund.RefundState;
import java.time.Duration;
import java.time.Instant;

/**
 * Moves refunds to manual review, with the reason {@code data_loss}, after the database has lost data (docs/how-to/restore.md).
 *
 * <p>For a refund that was open at the time, the record of a send or of a cancel may be lost. So the refund is sent only after an operator
 * has decided to send it. The same applies to a new refund that may replace one that was cancelled after the loss.
 */
public final class DataLossReview {

    /** The restore guide asks callers to repeat their lost requests within this time. */
    public static final Duration TIME_TO_REPEAT_REQUESTS = Duration.ofDays(7);

    private DataLossReview() {}

    /** Moves a ready refund to review, unless its provider has accepted it or has just reported on it. Returns whether it did. */
    public static boolean startUnlessAccepted(LockedRefund refund) {
        boolean isAccepted =
                refund.row.getProviderRefundId() != null && refund.history().mayCurrentKeyHavePaid();
        // Only newly arriving evidence ends a review, so evidence that is already stored must be evaluated before the
        // review starts.
        return !isAccepted && refund.history().unread().isEmpty() && startIfUndecided(refund);
    }

    /**
     * Moves a refund to review instead of sending it, and returns whether it did. This catches a refund that was running or already in
     * review when the data was lost, and a refund that has left its review for a lookup.
     */
    public static boolean startInsteadOfSend(LockedRefund refund) {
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
                        "the database has lost data, so a send or a cancel for this payment may be missing from our records")
                .reviewAfterDataLoss();
        return true;
    }

    /**
     * Whether the refund may replace one that was cancelled after the data loss. For example, a refund of 30.00 is pending at Adyen, but
     * the record of its send was lost. The refund looks unsent, so the shop cancels it and requests 30.00 again with a new key. Until Adyen
     * reports the first payout, only an operator can discover it.
     */
    private static boolean mayReplaceCancelledRefund(LockedRefund refund, Instant lossAt) {
        return refund.tx.fetchExists(
                REFUND_JOBS.forceIndex("ix_refund_jobs_payment"),
                PaymentTables.refundsOf(refund.payment.row()),
                REFUND_JOBS.SUMMED.isFalse(),
                REFUND_JOBS.STATE.eq(RefundState.CANCELLED),
                REFUND_JOBS.CLOSED_AT.gt(lossAt),
                REFUND_JOBS.CREATED_AT.lt(lossAt.plus(TIME_TO_REPEAT_REQUESTS)));
    }

    private static boolean hasDecisionToSendSince(LockedRefund refund, Instant since) {
        return refund.tx.fetchExists(
                REVIEW_RESOLUTIONS,
                REVIEW_RESOLUTIONS.JOB_ID.eq(refund.row.getId()),
                REVIEW_RESOLUTIONS.EFFECT_KIND.eq(MoneyEffect.SEND),
                REVIEW_RESOLUTIONS.APPLIED_AT.gt(since));
    }
}
