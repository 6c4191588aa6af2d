package dev.refundfence.engine.fence;

import static dev.refundfence.engine.schema.Tables.REVIEW_RESOLUTIONS;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.types.ProposalStatus;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.refund.RefundState;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * Cancels refunds that were never sent, or that wait after a refusal. After a data loss, "never sent" may be wrong. The cancel is still
 * allowed, so that callers can repeat a lost one; if the refund proves to be paid, operators get a case.
 */
public final class CancelRule {

    /** The refusals after which a refund is sent again without a decision about it, when their cause has ended. */
    private static final Set<ReviewReason> REFUSALS_THAT_PASS = EnumSet.of(
            ReviewReason.PAYMENT_DISPUTED,
            ReviewReason.NOT_CAPTURED,
            ReviewReason.INSUFFICIENT_BALANCE,
            ReviewReason.SELLER_BALANCE_LOW);

    private CancelRule() {}

    /**
     * Whether the refund's caller can cancel it: it {@linkplain #canCancel was never sent}, or it {@linkplain #waitsAfterRefusal waits
     * after a refusal} and no report says that it was paid.
     */
    public static boolean canCallerCancel(LockedRefund refund) {
        return canCancel(refund)
                || (waitsAfterRefusal(refund)
                        && (refund.state() == RefundState.READY || isUnpaidInReview(refund))
                        && refund.outflows().stream().noneMatch(Outflow::lowersBalance)
                        && refund.history().unread().isEmpty());
    }

    /**
     * Whether the provider has certainly paid nothing, and the refund only waits to be sent again. For example, PayPal refuses 30.00 for a
     * dispute, and the shop gives a voucher. Unless the shop can cancel, the 30.00 are paid too when the dispute is won.
     */
    public static boolean waitsAfterRefusal(LockedRefund refund) {
        RefundHistory history = refund.history();
        ReviewReason reason = refund.row.getReviewReason();
        boolean isSendNext = refund.row.getNextAction() == NextAction.SEND;
        // A review after a call for any other reason, such as an unknown outcome, is for operators to end.
        boolean awaitsSend = refund.state() == RefundState.MANUAL_REVIEW
                ? REFUSALS_THAT_PASS.contains(reason)
                        || (isSendNext && (reason == ReviewReason.DATA_LOSS || isLastCallUnsent(history)))
                : isSendNext;
        return awaitsSend
                && REFUSALS_THAT_PASS.contains(history.reviewReasonOfLastRefusal())
                && !history.mayCurrentKeyHavePaid();
    }

    private static boolean isLastCallUnsent(RefundHistory history) {
        return !history.claims().isEmpty() && history.claims().getLast().call().isUnsent();
    }

    /** Whether the refund is ready or in review, and no request to pay it can have gone to the provider. */
    public static boolean canCancel(LockedRefund refund) {
        return (refund.state() == RefundState.READY || isUnpaidInReview(refund))
                && refund.row.getFirstSentAt() == null
                && !EvidenceApplier.hasUnevaluatedFinalOutcome(refund.history());
    }

    /**
     * An unsent refund in review may be paid all the same. For example, an operator has found that a dashboard refund paid its 30.00, and
     * awaits the approval. Told "cancelled", the caller might give a voucher on top.
     */
    private static boolean isUnpaidInReview(LockedRefund refund) {
        return refund.state() == RefundState.MANUAL_REVIEW
                && refund.outflows().stream().noneMatch(Outflow::lowersBalance)
                && Collections.disjoint(
                        refund.unrejectedProposals(),
                        List.of(Resolution.ALREADY_PAID, Resolution.CONFIRM_SUCCEEDED, Resolution.PAID_ANOTHER_WAY));
    }

    /** Closes the refund as cancelled. Check {@link #canCancel} or {@link #canCallerCancel} first. */
    public static void cancel(LockedRefund refund) {
        boolean isWithBatch = refund.history().pauses().batchGate() == BatchGate.CANCELLED;
        cancel(refund, isWithBatch ? "batch " + refund.row.getBatchId() : "caller " + refund.row.getCaller());
    }

    /** Like the other {@code cancel}. The refund's history names {@code actor} as the one who has cancelled it. */
    public static void cancel(LockedRefund refund, String actor) {
        if (refund.state() == RefundState.MANUAL_REVIEW) {
            refund.sql
                    .update(REVIEW_RESOLUTIONS)
                    .set(REVIEW_RESOLUTIONS.STATUS, ProposalStatus.OUTDATED)
                    .where(
                            REVIEW_RESOLUTIONS.JOB_ID.eq(refund.row.getId()),
                            REVIEW_RESOLUTIONS.STATUS.eq(ProposalStatus.WAITING))
                    .execute();
        }
        String why = refund.row.getFirstSentAt() == null ? "no send was begun" : "the provider has refused its send";
        new UnclaimedRefund(refund, actor, why).cancel();
    }

    /** Cancels a refund of a cancelled batch if that is safe. Returns whether it did. */
    public static boolean cancelWithBatch(LockedRefund refund) {
        // This refund has never had a workflow, so none needs waking. Otherwise cancelling a batch of 100,000 would
        // start 100,000 runs that only read a closed row, and delay other refunds.
        if (canCancel(refund)
                && refund.row.getAttempt() == 0
                && refund.row.getPermits() == 0
                && refund.row.getNextRunAt() != null) {
            refund.acknowledgeWakeUp();
        }
        return completeRequestedCancel(refund);
    }

    /** Cancels the refund if its batch is cancelled and it was never sent. Returns whether it did. */
    static boolean completeRequestedCancel(LockedRefund refund) {
        boolean due = refund.history().isCancelRequested() && canCancel(refund);
        if (due) {
            cancel(refund);
        }
        return due;
    }
}
