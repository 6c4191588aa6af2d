package dev.refundfence.engine.refund;

import static dev.refundfence.engine.schema.Tables.REFUND_ATTEMPTS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.books.Disputes;
import dev.refundfence.engine.books.LockedPayment;
import dev.refundfence.engine.books.PaymentChange;
import dev.refundfence.engine.books.PaymentTables;
import dev.refundfence.engine.books.rules.Backoff;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.refund.rules.PayoutFacts;
import dev.refundfence.engine.refund.rules.SendRules;
import dev.refundfence.engine.types.BeginCallResult;
import dev.refundfence.engine.types.HoldReason;
import dev.refundfence.engine.types.WaitsFor;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.provider.StopReason;
import dev.refundfence.refund.Attempt;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.RefundState;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jooq.Condition;
import org.jooq.impl.DSL;

/**
 * Checks a payment's waiting refunds again whenever the payment changes. This covers refunds that are on hold, stopped or in review.
 *
 * <p>For example, 70.00 of a payment of 100.00 were refunded in the dashboard, so a refund of 50.00 is in review as
 * {@code exceeds_refundable}. Then the 70.00 are returned. The transaction that stores the return also ends the review, and the refund of
 * 50.00 becomes due. That does not yet allow a send: every rule in {@link SendRules} is checked again, under a new fence.
 */
public final class WakeUps {

    private WakeUps() {}

    /** Runs just before the commit, after the balance is written, and changes no amounts. */
    public static void reevaluate(LockedPayment payment) {
        Set<PaymentChange> changes = payment.changesForOpenRefunds();
        if (changes.isEmpty()) {
            return;
        }
        boolean disputed = Disputes.isDisputed(payment.row());
        // A dispute puts even a queued refund on hold. A corrected registration can too, because it invalidates
        // approvals.
        boolean mayHoldAny = disputed || changes.contains(PaymentChange.REGISTRATION);
        Condition isWaiting = REFUND_JOBS
                .STATE
                .in(RefundState.READY, RefundState.MANUAL_REVIEW)
                .and(mayHoldAny ? DSL.noCondition() : REFUND_JOBS.WAITS_FOR.ne(WaitsFor.Simple.PROVIDER));
        Condition isJustStopped = REFUND_ATTEMPTS.STOP_REASON.isNotNull().and(REFUND_ATTEMPTS.CALLED_AT.isNull());
        var refunds = payment.tx
                .select(
                        REFUND_JOBS.ID,
                        REFUND_JOBS.WAITS_FOR,
                        REFUND_JOBS.ATTEMPT,
                        REFUND_JOBS.CLAIM_ID,
                        REFUND_ATTEMPTS.STOP_REASON)
                .from(REFUND_JOBS.forceIndex("ix_refund_jobs_payment"))
                .leftJoin(REFUND_ATTEMPTS)
                .on(REFUND_ATTEMPTS.CLAIM_ID.eq(REFUND_JOBS.CLAIM_ID))
                .where(PaymentTables.refundsOf(payment.row()), isWaiting.or(isJustStopped))
                .orderBy(REFUND_JOBS.ID)
                .fetch();
        if (refunds.isEmpty()) {
            return;
        }
        var changed = new ChangedPayment(payment, changes, payment.allBooks(), disputed);
        for (var refund : refunds) {
            long id = refund.get(REFUND_JOBS.ID);
            String claimId = refund.get(REFUND_JOBS.CLAIM_ID);
            if (claimId == null) {
                changed.decideAgain(id, refund.get(REFUND_JOBS.WAITS_FOR));
            } else {
                var fence = new Fence(id, new Attempt(refund.get(REFUND_JOBS.ATTEMPT)), UUID.fromString(claimId));
                changed.replaceOutdatedStop(fence, refund.get(REFUND_ATTEMPTS.STOP_REASON));
            }
        }
    }

    /** Holds the payment's records, so that they are read only once. A refund is loaded only if its wait may be over. */
    private record ChangedPayment(
            LockedPayment payment, Set<PaymentChange> changes, PaymentBooks books, boolean disputed) {
        void decideAgain(long id, WaitsFor wait) {

            if (wait instanceof WaitsFor.Review(ReviewReason reason)) {
                endReviewIfCauseIsGone(id, reason);
                return;
            }

            boolean mayStopBeOver = wait instanceof WaitsFor.Stopped(StopReason reason) && mayBeOver(reason, id);
            if (mayStopBeOver || mayHoldChange(wait)) {
                LockedRefund refund = LockedRefund.lock(payment.tx, id);
                if (!Holds.setOrLift(refund, books) && mayStopBeOver) {
                    makeDue(refund);
                }
            }
        }

        /**
         * Handles a worker whose send was just stopped, and that is about to write a wait or a review. If the reason may no longer apply,
         * it is replaced under the worker's fence, so that the refund is checked again.
         */
        void replaceOutdatedStop(Fence fence, StopReason stop) {
            if (mayBeOver(stop, fence.jobId())) {

                var checkAgain = new BeginCallResult.Rejected(
                        StopReason.STALLED, "the payment has changed since it was checked");
                ClaimedRefund.lock(payment.tx, fence).stopCall(checkAgain, Duration.ZERO);
            }
        }

        private boolean mayHoldChange(WaitsFor wait) {

            if (changes.contains(PaymentChange.REGISTRATION)) {
                return true;
            }
            if (!(wait instanceof WaitsFor.Held(HoldReason hold))) {
                return disputed;
            }
            return books.isWhollyChargedBack() || (hold == HoldReason.DISPUTED && !disputed);
        }

        /**
         * Whether this stop reason may no longer apply. The send rules can tell for reasons that come from our own records. For reasons
         * that come from the provider's data, only another read of the payment can tell.
         */
        private boolean mayBeOver(StopReason reason, long refundId) {

            boolean hasRegistrationChanged = changes.contains(PaymentChange.REGISTRATION);
            return switch (reason) {
                case DISPUTED, EXTERNAL_MONEY_UNCONFIRMED, EXCEEDS_REFUNDABLE, POSSIBLE_DUPLICATE ->
                    books.isWhollyChargedBack()
                            || SendRules.findReasonsToStop(PayoutFacts.ofRecords(books, refundId, disputed)).stream()
                                    .noneMatch(stop -> stop.reason() == reason);

                case REFUNDS_UNEXPLAINED -> hasRegistrationChanged || changes.contains(PaymentChange.PAID_OUT);
                case NOT_CAPTURED, CAPTURE_ENDED -> hasRegistrationChanged || changes.contains(PaymentChange.CAPTURE);
                case PAYMENT_NOT_FOUND, PAYMENT_UNSUPPORTED, SELLER_DISCONNECTED -> hasRegistrationChanged;
                // This includes CAPTURED_LESS. A caller that registered the payment in the wrong unit has probably made
                // the same mistake in the refund.
                default -> false;
            };
        }

        private void endReviewIfCauseIsGone(long id, ReviewReason review) {

            Predicate<StopReason> isCauseThatMayBeOver =
                    stop -> SendRules.consequence(stop).review() == review && mayBeOver(stop, id);
            if (!mayDeclineBeOver(review) && Stream.of(StopReason.values()).noneMatch(isCauseThatMayBeOver)) {
                return;
            }

            LockedRefund refund = LockedRefund.lock(payment.tx, id);
            RefundHistory history = refund.history();
            StopReason stop = history.claims().isEmpty()
                    ? null
                    : history.claims().getLast().call().stopReason();
            boolean isDeclineOver = mayDeclineBeOver(review)
                    && review == history.reviewReasonOfLastRejection()
                    && !history.mayCurrentKeyHavePaid();

            // The send rules would stop a refund with a waiting proposal anyway, and the proposal could then no longer
            // be approved.
            if ((isDeclineOver || (stop != null && isCauseThatMayBeOver.test(stop))) && !refund.hasWaitingProposal()) {
                new UnclaimedRefund(refund, Transitions.SYSTEM_ACTOR, "the refund's payment has changed")
                        .resume(isDeclineOver ? NextAction.SEND : refund.row.getNextAction());
            }
        }

        /**
         * Whether the reason for a decline may be gone. For example, the provider declined 30.00 twice because of a dispute that we learned
         * of only later, and that dispute is now won.
         */
        private boolean mayDeclineBeOver(ReviewReason review) {
            return review == ReviewReason.PAYMENT_DISPUTED
                    ? changes.contains(PaymentChange.DISPUTED) || books.isWhollyChargedBack()
                    : review == ReviewReason.NOT_CAPTURED && changes.contains(PaymentChange.CAPTURE);
        }
    }

    /** Skips the rest of the backoff, but not the provider's Retry-After. The wait's time limit keeps running. */
    private static void makeDue(LockedRefund refund) {
        Instant due = refund.now()
                .plus(Backoff.longer(
                        Backoff.MIN_WAIT, DatabaseClock.timeLeft(refund.now(), refund.row.getNotBefore())));
        refund.bringForward(due);
    }
}
