package dev.refundfence.workflow;

import dev.refundfence.core.Money;
import dev.refundfence.core.NextAction;
import dev.refundfence.refund.AcceptAnswer;
import dev.refundfence.refund.Attempt;
import dev.refundfence.refund.CallReport;
import dev.refundfence.refund.CallReport.Verdict;
import dev.refundfence.refund.ClaimAnswer;
import dev.refundfence.refund.ClaimAnswer.Result;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.Permits;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.RefundStatus;
import dev.refundfence.refund.RefusalCode;
import dev.refundfence.refund.WriteAnswer;
import dev.refundfence.workflow.contract.RefundActivities.FailureTypes;
import io.temporal.failure.ApplicationFailure;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import java.util.function.Function;

/** Activity results for scripts. */
final class ActivityResults {
    static final Duration DAY = Duration.ofDays(1);
    static final Permits PERMITS = new Permits("ledger", 2);
    private static final long JOB = 7;
    private static final Money AMOUNT = new Money(1250, "EUR");

    private ActivityResults() {}

    static AcceptAnswer accepted() {
        return new AcceptAnswer.Accepted(due(), "key-1", Instant.EPOCH);
    }

    static AcceptAnswer alreadyAccepted(RefundStatus refund) {
        return new AcceptAnswer.AlreadyAccepted(refund);
    }

    static AcceptAnswer refused(RefusalCode code) {
        return new AcceptAnswer.Refused(code, "refused by the script");
    }

    static AcceptAnswer conflict() {
        return new AcceptAnswer.Conflict("aaaaaaaaaa", "bbbbbbbbbb");
    }

    static Function<UUID, ClaimAnswer> claimed(RefundStatus held) {
        return id -> new ClaimAnswer(Result.CLAIMED, held, new Fence(JOB, held.attempt(), id), PERMITS);
    }

    static ClaimAnswer unclaimed(Result why, RefundStatus refund) {
        return new ClaimAnswer(why, refund, null, null);
    }

    /** The claim of a new refund that has to wait for its turn. */
    static ClaimAnswer queued() {
        return unclaimed(Result.QUEUED, due().waitingFor(RefundStatus.QUEUE, null));
    }

    static CallReport report(Verdict verdict) {
        return new CallReport(
                verdict, verdict == Verdict.COMPLETE ? "succeeded as re_1" : "unknown: the connection was cut");
    }

    static WriteAnswer applied(RefundStatus refund) {
        return new WriteAnswer(WriteAnswer.Result.APPLIED, refund, "as the script says");
    }

    /** A database failure that is retried after {@code nextTry}. */
    static ApplicationFailure databaseDown(Duration nextTry) {
        ApplicationFailure failure = ApplicationFailure.newFailureWithCauseAndDelay(
                "the database is away", FailureTypes.DATABASE, null, nextTry);
        failure.setStackTrace(new StackTraceElement[0]);
        return failure;
    }

    /** Just accepted. */
    static RefundStatus due() {
        return status(RefundState.READY, NextAction.SEND, 0, Duration.ZERO, null);
    }

    static RefundStatus held() {
        return status(RefundState.READY, NextAction.SEND, 0, null, "it waits for an approval");
    }

    /** Sent once, and to be looked up. */
    static RefundStatus waiting(Duration dueIn) {
        return status(RefundState.READY, NextAction.RECONCILE, 1, dueIn, null);
    }

    static RefundStatus running(NextAction action, long attempt) {
        return status(RefundState.RUNNING, action, attempt, Duration.ofSeconds(30), null);
    }

    static RefundStatus succeeded(long attempt) {
        return status(RefundState.SUCCEEDED, NextAction.RECONCILE, attempt, null, null);
    }

    /** Operators have accepted a payout that differs from the request. */
    static RefundStatus succeededWith(Money moved) {
        return new RefundStatus(
                JOB,
                "ledger",
                "pay-1001",
                AMOUNT,
                RefundState.SUCCEEDED,
                NextAction.RECONCILE,
                new Attempt(1),
                null,
                null,
                null,
                "re_1",
                moved,
                null);
    }

    static RefundStatus cancelled() {
        return status(RefundState.CANCELLED, NextAction.SEND, 0, null, null);
    }

    static RefundStatus returned(long attempt) {
        return status(RefundState.RETURNED, NextAction.RECONCILE, attempt, null, "account_closed");
    }

    static RefundStatus failed(long attempt, String code) {
        return status(RefundState.FAILED, NextAction.RECONCILE, attempt, null, code);
    }

    static RefundStatus paidAnotherWay(String how) {
        return status(RefundState.PAID_ANOTHER_WAY, NextAction.SEND, 1, null, how);
    }

    static RefundStatus inReview() {
        return status(RefundState.MANUAL_REVIEW, NextAction.RECONCILE, 1, null, "outcome_unknown");
    }

    private static RefundStatus status(
            RefundState state, NextAction next, long attempt, Duration dueIn, String reason) {
        String id = state == RefundState.SUCCEEDED || state == RefundState.RETURNED ? "re_1" : null;
        String waitsFor =
                state == RefundState.MANUAL_REVIEW ? "review_" + reason : dueIn == null ? "held_approval" : "provider";
        return new RefundStatus(
                JOB,
                "ledger",
                "pay-1001",
                AMOUNT,
                state,
                next,
                new Attempt(attempt),
                dueIn,
                state.isClosed() ? null : waitsFor,
                reason,
                id,
                id == null ? null : AMOUNT,
                null);
    }
}
