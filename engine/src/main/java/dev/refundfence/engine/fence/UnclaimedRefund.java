package dev.refundfence.engine.fence;

import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.core.Money;
import dev.refundfence.core.NextAction;
import dev.refundfence.engine.books.Outflows;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import dev.refundfence.engine.types.ProposalStatus;
import dev.refundfence.engine.types.TransitionCause;
import dev.refundfence.engine.types.WaitsFor;
import dev.refundfence.provider.ReviewReason;

/**
 * The state changes that need no fence: those made by callers, by operators, and in response to new evidence. None of them can change a
 * refund that a worker has claimed.
 *
 * <p>Check the rules and save the refund's outflows first. Each method throws {@link IllegalStateException} if the state machine does not
 * allow the change. Not thread-safe.
 *
 * @param actor who makes the change, for the refund's history
 * @param reason why, for the refund's history. The text cannot be erased, so it must not hold personal data
 */
public record UnclaimedRefund(LockedRefund refund, String actor, String reason) {

    void cancel() {
        move(TransitionCause.CANCELLED);
    }

    /** Takes the refund out of review, because there is something new to look up. */
    void reopen() {
        move(TransitionCause.REOPENED);
    }

    /** Ends a review whose cause is gone. The next call is due immediately, and must pass every check again. */
    void resume(NextAction next) {
        makeDue(next, TransitionCause.REOPENED, reason);
    }

    void reviewAfterDataLoss() {
        refund.row.setReviewReason(ReviewReason.DATA_LOSS);
        refund.row.setPendingReason(reason);
        Waits.set(refund.row, new WaitsFor.Review(ReviewReason.DATA_LOSS), refund.now());
        move(TransitionCause.DATA_LOSS);
    }

    void markReturned() {
        move(TransitionCause.RETURNED);
    }

    void sendAfterTopUp() {
        makeDue(NextAction.SEND, TransitionCause.SEND_AGAIN, "the balance was topped up");
    }

    /** Cancels a refund whose approval an operator has rejected. */
    public void reject() {
        refund.row.setFailureCode(ProposalStatus.REJECTED.word());
        cancel();
    }

    /** Ends the review with a lookup, which is due immediately. */
    public void lookUpAgain() {
        makeDue(NextAction.RECONCILE, TransitionCause.LOOK_UP_AGAIN, "reviewed: look_up_again");
    }

    /** Ends the review with a send, which is due immediately and must pass every check again. */
    public void sendAgain() {
        makeDue(NextAction.SEND, TransitionCause.SEND_AGAIN, "reviewed: send_again");
    }

    /** Ends the review with a send that takes nothing back from the payment's seller. The provider must have declined every send. */
    public void sendWithoutReversal() {
        refund.row.setWithoutReversal(true);
        KeyRenewal.renew(refund.row);
        makeDue(NextAction.SEND, TransitionCause.SEND_AGAIN, "reviewed: send_without_reversal");
    }

    /** Ends the review with a send, because the external money was for something else. {@code seenMinor} is the total of that money. */
    public void sendAsAlsoOwed(long seenMinor) {
        refund.row.setSeenMinor(seenMinor);
        makeDue(NextAction.SEND, TransitionCause.BOTH_OWED, "reviewed: both_owed");
    }

    /** Records the refund as paid by the given provider refund. {@code moved} is the amount paid, which may differ from the request. */
    public void confirmSucceeded(String providerRefundId, Money moved) {
        RefundJobsRecord row = refund.row;
        row.setProviderRefundId(providerRefundId);
        row.setMovedMinor(moved.minor());
        row.setMovedCurrency(moved.currency().equals(row.getCurrency()) ? null : moved.currency());
        row.setFailureCode(null);
        move(TransitionCause.CONFIRM_SUCCEEDED);
    }

    /** Finishes the refund as unpaid. If the refund had succeeded, it is no longer recorded as paid. */
    public void confirmNothingMoved() {
        RefundJobsRecord row = refund.row;
        if (row.getMovedMinor() != null) {
            Outflows.clearPayoutMarkOfRefund(refund.tx, row);
            row.setProviderRefundId(null);
            row.setMovedMinor(null);
            row.setMovedCurrency(null);
        }
        row.setFailureCode(TransitionCause.CONFIRM_NOTHING_MOVED.word());
        move(TransitionCause.CONFIRM_NOTHING_MOVED);
    }

    /**
     * Finishes the refund because a manual payout has paid the customer.
     *
     * @param unseenMinor the external money that the payout did not take into account, such as a dashboard refund that arrived before the
     *     payout was approved. That money stays unseen, so that it can open a case
     */
    public void closeAfterManualPayout(long unseenMinor) {
        refund.markAsPaidAnotherWay(TransitionCause.MANUAL_PAYOUT);
        refund.row.setSeenMinor(Math.max(0, refund.row.getSeenMinor() - unseenMinor));
        move(TransitionCause.MANUAL_PAYOUT);
    }

    /**
     * Finishes the refund because external money, such as a dashboard refund, has paid the customer. If that money is less than the refund,
     * the refund stays in the inbox, so that nobody forgets the difference.
     */
    public void closeAsAlreadyPaid(long shortfallMinor) {

        refund.markAsPaidAnotherWay(TransitionCause.ALREADY_PAID);
        move(TransitionCause.ALREADY_PAID);

        if (shortfallMinor > 0) {
            Waits.set(refund.row, WaitsFor.Simple.UNPAID, refund.now());
            refund.saveSchedule();
        }
    }

    private void makeDue(NextAction next, TransitionCause cause, String pendingReason) {
        refund.row.setNextAction(next);
        refund.row.setNextRunAt(refund.now());
        refund.row.setPendingReason(pendingReason);
        move(cause);
    }

    private void move(TransitionCause cause) {
        if (!Transitions.apply(refund, cause, actor, reason, this::updateUnlessClaimed)) {
            throw refund.changedUnderLock();
        }
    }

    private boolean updateUnlessClaimed(RefundJobsRecord changes) {
        int rows = refund.tx
                .update(REFUND_JOBS)
                .set(changes)
                .where(refund.isAsLoaded(), REFUND_JOBS.CLAIM_ID.isNull())
                .execute();
        return rows == 1;
    }
}
