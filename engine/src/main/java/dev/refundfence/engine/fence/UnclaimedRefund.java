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
 * The changes of state that need no fence: those by callers, operators and new evidence. None can move a refund that a worker has claimed.
 * Check the rules and save the refund's outflows first. Each method throws {@link IllegalStateException} if the state machine does not
 * allow it. Not thread-safe.
 *
 * @param actor who makes the change, for the refund's history
 * @param reason why, likewise; it cannot be erased, so it must hold no personal data
 */
public record UnclaimedRefund(LockedRefund refund, String actor, String reason) {

    void cancel() {
        move(TransitionCause.CANCELLED);
    }

    /** Takes the refund out of review, because there is something new to look up. */
    void reopen() {
        move(TransitionCause.REOPENED);
    }

    /** Ends a review whose cause is gone. The next call is due at once, and must pass every check again. */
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

    /** Ends the review with a lookup, which is due at once. */
    public void lookUpAgain() {
        makeDue(NextAction.RECONCILE, TransitionCause.LOOK_UP_AGAIN, "reviewed: look_up_again");
    }

    /** Ends the review with a send, which is due at once and must pass every check again. */
    public void sendAgain() {
        makeDue(NextAction.SEND, TransitionCause.SEND_AGAIN, "reviewed: send_again");
    }

    /** Ends the review with a send that takes nothing back from the payment's seller. The provider must have declined every send. */
    public void sendWithoutReversal() {
        refund.row.setWithoutReversal(true);
        KeyRenewal.renew(refund.row);
        makeDue(NextAction.SEND, TransitionCause.SEND_AGAIN, "reviewed: send_without_reversal");
    }

    /** Ends the review with a send, because the external money was for something else. {@code seenMinor} is that money's sum. */
    public void sendAsAlsoOwed(long seenMinor) {
        refund.row.setSeenMinor(seenMinor);
        makeDue(NextAction.SEND, TransitionCause.BOTH_OWED, "reviewed: both_owed");
    }

    /** Books the refund as paid by this refund of the provider. {@code moved} may differ from the requested amount. */
    public void confirmSucceeded(String providerRefundId, Money moved) {
        RefundJobsRecord row = refund.row;
        row.setProviderRefundId(providerRefundId);
        row.setMovedMinor(moved.minor());
        row.setMovedCurrency(moved.currency().equals(row.getCurrency()) ? null : moved.currency());
        row.setFailureCode(null);
        move(TransitionCause.CONFIRM_SUCCEEDED);
    }

    /** Closes the refund as unpaid. A refund that had succeeded loses its booking. */
    public void confirmNothingMoved() {
        RefundJobsRecord row = refund.row;
        if (row.getMovedMinor() != null) {
            Outflows.clearPayoutMarkOfRefund(refund.sql, row);
            row.setProviderRefundId(null);
            row.setMovedMinor(null);
            row.setMovedCurrency(null);
        }
        row.setFailureCode(TransitionCause.CONFIRM_NOTHING_MOVED.word());
        move(TransitionCause.CONFIRM_NOTHING_MOVED);
    }

    /**
     * Closes the refund because a bank transfer has paid the customer. {@code unseenMinor}: the external money that the transfer has not
     * seen, such as a dashboard refund that came before its approval. It stays unseen, so that it can open a case.
     */
    public void closeAfterManualPayout(long unseenMinor) {
        refund.markAsPaidAnotherWay(TransitionCause.MANUAL_PAYOUT);
        refund.row.setSeenMinor(Math.max(0, refund.row.getSeenMinor() - unseenMinor));
        move(TransitionCause.MANUAL_PAYOUT);
    }

    /**
     * Closes the refund because other money, such as a dashboard refund, has paid the customer. If that money falls short, the refund
     * stays in the inbox, so that nobody forgets the difference.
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
        int rows = refund.sql
                .update(REFUND_JOBS)
                .set(changes)
                .where(refund.isAsLoaded(), REFUND_JOBS.CLAIM_ID.isNull())
                .execute();
        return rows == 1;
    }
}
