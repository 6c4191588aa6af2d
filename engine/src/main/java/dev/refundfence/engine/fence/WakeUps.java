package dev.refundfence.engine.fence;

import static dev.refundfence.engine.schema.Tables.REFUND_ATTEMPTS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.books.Disputes;
import dev.refundfence.engine.books.LockedPayment;
import dev.refundfence.engine.books.PaymentListener;
import dev.refundfence.engine.books.PaymentTables;
import dev.refundfence.engine.books.rules.Backoff;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.books.rules.SameDebt;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.fence.rules.SendRules;
import dev.refundfence.engine.schema.tables.records.RefundAttemptsRecord;
import dev.refundfence.engine.types.BeginAnswer;
import dev.refundfence.engine.types.HoldReason;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.WaitsFor;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.provider.StopReason;
import dev.refundfence.refund.Attempt;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.RefundState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jooq.impl.DSL;

/**
 * Decides a payment's waiting refunds again whenever its facts change: those that are held, stopped or in review.
 *
 * <p>For example, 70.00 of 100.00 were refunded in the dashboard, so a refund of 50.00 is in review as {@code exceeds_refundable}. The
 * 70.00 come back. The transaction that stores the return ends the review, and the 50.00 are due. Being due is no right to send: every
 * row of {@link SendRules} is checked again, under a new fence. Stateless.
 */
public final class WakeUps implements PaymentListener {
    /** A cause that keeps coming back must not keep its refund out of the operators' sight. */
    private static final int MAX_REVIEWS_ENDED_UNASKED = 3;

    @Override
    public void paymentChanged(LockedPayment payment, Set<Change> changes) {
        boolean disputed = Disputes.isDisputed(payment.row());
        // A dispute holds even a refund that only waits in the queue. So does a correction, which voids approvals.
        boolean mayHoldAny = disputed || changes.contains(Change.REGISTRATION);
        Map<Long, WaitsFor> waiting = payment.sql
                .select(REFUND_JOBS.ID, REFUND_JOBS.WAITS_FOR)
                .from(REFUND_JOBS.forceIndex("ix_refund_jobs_payment"))
                .where(PaymentTables.refundsOf(payment.row()))
                .and(REFUND_JOBS.STATE.in(RefundState.READY, RefundState.MANUAL_REVIEW))
                .and(mayHoldAny ? DSL.noCondition() : REFUND_JOBS.WAITS_FOR.ne(WaitsFor.Simple.PROVIDER))
                .orderBy(REFUND_JOBS.ID)
                .fetchMap(REFUND_JOBS.ID, REFUND_JOBS.WAITS_FOR);
        List<RefundAttemptsRecord> justStopped = payment.sql
                .select(REFUND_ATTEMPTS.fields())
                .from(REFUND_JOBS.forceIndex("ix_refund_jobs_payment"))
                .straightJoin(REFUND_ATTEMPTS)
                .on(REFUND_ATTEMPTS.CLAIM_ID.eq(REFUND_JOBS.CLAIM_ID))
                .where(PaymentTables.refundsOf(payment.row()))
                .and(REFUND_ATTEMPTS.STOP_REASON.isNotNull())
                .and(REFUND_ATTEMPTS.CALLED_AT.isNull())
                .fetchInto(REFUND_ATTEMPTS);
        if (!waiting.isEmpty() || !justStopped.isEmpty()) {
            var changed = new ChangedPayment(payment, changes, payment.allBooks(), disputed);
            waiting.forEach(changed::decideAgain);
            justStopped.forEach(changed::replaceOutdatedStop);
        }
    }

    /** The books are read once, and only a refund whose wait may be over is loaded. */
    private record ChangedPayment(LockedPayment payment, Set<Change> changes, PaymentBooks books, boolean disputed) {
        void decideAgain(long id, WaitsFor wait) {
            SameDebt sameDebt = books.sameDebt(books.refund(id));
            if (wait instanceof WaitsFor.Review(ReviewReason reason)) {
                if (mayReviewBeOver(reason, sameDebt)) {
                    endReviewIfCauseIsGone(LockedRefund.lock(payment.sql, id), reason);
                }
                return;
            }
            boolean mayStopBeOver = wait instanceof WaitsFor.Stopped(StopReason reason) && mayBeOver(reason, sameDebt);
            if (mayStopBeOver || mayHoldChange(wait, sameDebt)) {
                LockedRefund refund = LockedRefund.lock(payment.sql, id);
                if (!Holds.setOrLift(refund, books) && mayStopBeOver) {
                    makeDue(refund);
                }
            }
        }

        /** A worker has stopped its send, and is about to write a wait or a review. Under its fence, the stop becomes "check again". */
        void replaceOutdatedStop(RefundAttemptsRecord claim) {
            if (mayBeOver(claim.getStopReason(), books.sameDebt(books.refund(claim.getJobId())))) {
                var fence = new Fence(
                        claim.getJobId(), new Attempt(claim.getAttempt()), UUID.fromString(claim.getClaimId()));
                ClaimedRefund claimed = Objects.requireNonNull(ClaimedRefund.lock(payment.sql, fence));
                var checkAgain =
                        new BeginAnswer.Refused(StopReason.PAYMENT_UNREAD, "the payment has changed since its check");
                if (!claimed.stopCall(checkAgain, Duration.ZERO)) {
                    throw claimed.refund.changedUnderLock();
                }
            }
        }

        private boolean mayHoldChange(WaitsFor wait, SameDebt sameDebt) {
            if (changes.contains(Change.REGISTRATION)) {
                return true;
            }
            if (!(wait instanceof WaitsFor.Held(HoldReason hold))) {
                return disputed;
            }
            return switch (hold) {
                case APPROVAL -> sameDebt.hasLostDisputeSinceAcceptance();
                case DISPUTED -> !disputed || sameDebt.hasLostDisputeSinceAcceptance();
            };
        }

        /** Our records answer for their own stops. What the provider has shown, only another read of the payment can answer. */
        private boolean mayBeOver(StopReason reason, SameDebt sameDebt) {
            boolean isRegisteredAnew = changes.contains(Change.REGISTRATION);
            return switch (reason) {
                case DISPUTED -> !disputed;
                case OTHER_MONEY_UNCONFIRMED, EXCEEDS_REFUNDABLE, REFUNDED_OUTSIDE ->
                    !SendRules.stopsByBooks(sameDebt).contains(reason);
                case REFUNDS_UNEXPLAINED -> isRegisteredAnew || changes.contains(Change.PAID_OUT);
                case NOT_CAPTURED, CAPTURE_ENDED -> isRegisteredAnew || changes.contains(Change.CAPTURE);
                case PAYMENT_NOT_FOUND, PAYMENT_UNSUPPORTED, SELLER_DISCONNECTED -> isRegisteredAnew;
                // Also CAPTURED_LESS: a caller that gave the payment in the wrong unit has probably done so for the
                // refund too.
                default -> false;
            };
        }

        private boolean mayReviewBeOver(ReviewReason review, SameDebt sameDebt) {
            Predicate<StopReason> leadsToReview =
                    stop -> SendRules.consequence(stop).review() == review;
            return SendRules.stopsByBooks(sameDebt).stream().noneMatch(leadsToReview)
                    && Stream.of(StopReason.values()).filter(leadsToReview).anyMatch(stop -> mayBeOver(stop, sameDebt));
        }

        private void endReviewIfCauseIsGone(LockedRefund refund, ReviewReason review) {
            SameDebt sameDebt = books.sameDebt(books.refund(refund.row.getId()));
            List<RefundHistory.Claim> claims = refund.history().claims();
            StopReason stop = claims.isEmpty() ? null : claims.getLast().call().stopReason();
            boolean isRefusalOver = isRefusalOver(refund.history(), review, sameDebt);
            if ((isRefusalOver || (stop != null && mayBeOver(stop, sameDebt)))
                    && mayReviewBeOver(review, sameDebt)
                    && claims.stream()
                                    .filter(RefundHistory.Claim::endedInReview)
                                    .count()
                            <= MAX_REVIEWS_ENDED_UNASKED
                    && !mayBePaidAnotherWay(refund, sameDebt)) {
                new UnclaimedRefund(refund, Transitions.SYSTEM_ACTOR, "its payment has changed")
                        .resume(isRefusalOver ? NextAction.SEND : refund.row.getNextAction());
            }
        }

        /** For example, the provider has refused 30.00 twice for a dispute that we heard of only later, and that dispute is now won. */
        private boolean isRefusalOver(RefundHistory history, ReviewReason review, SameDebt sameDebt) {
            boolean isAnswered = review == ReviewReason.PAYMENT_DISPUTED
                    ? changes.contains(Change.DISPUTED) || sameDebt.hasLostDisputeSinceAcceptance()
                    : review == ReviewReason.NOT_CAPTURED && changes.contains(Change.CAPTURE);
            return isAnswered && review == history.reviewReasonOfLastRefusal() && !history.mayCurrentKeyHavePaid();
        }

        private boolean mayBePaidAnotherWay(LockedRefund refund, SameDebt sameDebt) {
            return !sameDebt.refundsToAnswerBeforeLeavingReview().isEmpty()
                    // Operators who have mistyped a transfer of 30.00 dismiss it, and then record the right one.
                    || books.outflows().stream()
                            .anyMatch(outflow -> outflow.kind() == OutflowKind.TRANSFER && !outflow.lowersBalance())
                    // A proposal lapses when the facts change, but its author may know of a voucher.
                    || !refund.unrejectedProposals().isEmpty();
        }
    }

    /** Skips the rest of the backoff, but not the provider's Retry-After. The wait's time limit keeps running. */
    private static void makeDue(LockedRefund refund) {
        Instant due = refund.now()
                .plus(Backoff.longer(
                        Backoff.MIN_WAIT, DatabaseClock.timeLeft(refund.now(), refund.row.getNotBefore())));
        if (due.isBefore(refund.row.getNextRunAt())) {
            refund.row.setNextRunAt(due);
            refund.saveSchedule();
        }
    }
}
