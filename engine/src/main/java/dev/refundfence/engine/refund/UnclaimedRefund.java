package dev.refundfence.engine.refund;

import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.core.Money;
import dev.refundfence.core.NextAction;
import dev.refundfence.engine.books.Outflows;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import dev.refundfence.engine.types.ProposalStatus;
import dev.refundfence.engine.types.TransitionCause;
import dev.refundfence.engine.types.WaitsFor;
import dev.refundfence.provider.ParsedRefund;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.refund.RefundState;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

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

    /** {@code code} is stored as the failure code, and may be null. */
    void cancel(@Nullable String code) {
        refund.row.setFailureCode(code);
        close(TransitionCause.CANCELLED);
    }

    /**
     * Makes a lookup due for an open refund, because there is something new to look up. A refund in review leaves the review, and returns
     * to it if the lookup finds the same problem.
     */
    public static void lookUpSoon(LockedRefund refund, String why) {
        Refund row = refund.row();
        Instant soonest = refund.history().hasUnevaluatedFinalOutcome() ? refund.now() : refund.earliestCallAt();
        Instant planned = row.claimableAt();
        Instant at = planned == null || soonest.isBefore(planned) ? soonest : planned;
        if (row.state() == RefundState.MANUAL_REVIEW) {
            new UnclaimedRefund(refund, Transitions.SYSTEM_ACTOR, "reconcile: " + why)
                    .endReview(TransitionCause.REOPENED, NextAction.RECONCILE, at, why);
        } else {
            // A hold, such as a missing approval, blocks only sends, so lift it for the lookup. The next claim after
            // the
            // lookup restores the hold.
            Schedule.Waiting waiting = row.holdReason() == null ? row.waiting() : row.waitingForProvider();
            refund.reschedule(new Schedule.Due(NextAction.RECONCILE, at, waiting, refund.row.getPendingReason()));
        }
    }

    /** Removes a returned or unpaid refund from the operators' inbox. Returns whether it was in the inbox. */
    public static boolean markHandled(Tx tx, long id) {
        return Jobs.update(tx)
                        .setNull(REFUND_JOBS.WAITS_FOR)
                        .where(REFUND_JOBS.ID.eq(id), REFUND_JOBS.WAITS_FOR.in(WaitsFor.followUps()))
                        .execute()
                == 1;
    }

    /** Undoes {@link #markHandled}. The refund keeps the time since which it has been unpaid. */
    public static void reopen(Tx tx, long id) {
        Jobs.update(tx)
                .set(REFUND_JOBS.WAITS_FOR, WaitsFor.Simple.REOPENED)
                .where(REFUND_JOBS.ID.eq(id), REFUND_JOBS.CLOSED_AT.isNotNull(), REFUND_JOBS.WAITS_FOR.isNull())
                .execute();
    }

    /** Ends a review whose cause is gone. The next call is due immediately, and must pass every check again. */
    void resume(NextAction next) {
        makeDue(next, TransitionCause.REOPENED, reason);
    }

    void reviewAfterDataLoss() {
        move(TransitionCause.DATA_LOSS, new Schedule.InReview(ReviewReason.DATA_LOSS, refund.now(), reason));
    }

    /** Records that the money of a succeeded refund has come back. The reason becomes its failure code. */
    public void markReturned() {
        refund.setFailureCode(reason);
        // Operators may have entered a provider refund ID that the provider never confirmed. That ID may belong to
        // another
        // refund, whose webhooks must not match this one.
        String recordedId = refund.row.getProviderRefundId();
        if (refund.outflows().stream()
                .anyMatch(own ->
                        own.reference().equals(recordedId) && own.status().proven() == null)) {
            refund.row.setProviderRefundId(
                    ParsedRefund.localId(refund.sendRequest().providerKey()));
        }
        close(TransitionCause.RETURNED);
    }

    public void sendAfterTopUp() {
        makeDue(NextAction.SEND, TransitionCause.SEND_AGAIN, "the balance was topped up");
    }

    /** Cancels a refund whose approval an operator has rejected. */
    public void reject() {
        cancel(ProposalStatus.REJECTED.word());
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
        close(TransitionCause.CONFIRM_SUCCEEDED);
    }

    /**
     * Finishes the refund as unpaid. If the refund had succeeded, it is no longer recorded as paid.
     *
     * @param seenMinor the external money that it has seen, without any that was meant to pay it. A bounced payout of 45.00 must not hide a later dashboard refund
     */
    public void confirmNothingMoved(long seenMinor) {
        RefundJobsRecord row = refund.row;
        row.setSeenMinor(seenMinor);
        if (row.getMovedMinor() != null) {
            Outflows.clearPayoutMarkOfRefund(refund.tx, refund.row());
            row.setProviderRefundId(null);
            row.setMovedMinor(null);
            row.setMovedCurrency(null);
        }
        row.setFailureCode(TransitionCause.CONFIRM_NOTHING_MOVED.word());
        close(TransitionCause.CONFIRM_NOTHING_MOVED);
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
        close(TransitionCause.MANUAL_PAYOUT);
    }

    /**
     * Finishes the refund because external money, such as a dashboard refund, has paid the customer. If that money is less than the refund,
     * the refund stays in the inbox, so that nobody forgets the difference.
     */
    public void closeAsAlreadyPaid(long shortfallMinor) {

        refund.markAsPaidAnotherWay(TransitionCause.ALREADY_PAID);
        close(TransitionCause.ALREADY_PAID);

        if (shortfallMinor > 0) {
            refund.reschedule(new Schedule.Closed(WaitsFor.Simple.UNPAID, refund.now()));
        }
    }

    private void makeDue(NextAction next, TransitionCause cause, String pendingReason) {
        endReview(cause, next, refund.now(), pendingReason);
    }

    private void endReview(TransitionCause cause, NextAction next, Instant at, String pendingReason) {
        move(cause, new Schedule.Due(next, at, refund.row().waitingForProvider(), pendingReason));
    }

    private void move(TransitionCause cause, Schedule next) {
        Transitions.apply(refund, cause, next, actor, reason, refund::updateUnlessClaimed);
    }

    private void close(TransitionCause cause) {
        Transitions.close(refund, cause, actor, reason, refund::updateUnlessClaimed);
    }
}
