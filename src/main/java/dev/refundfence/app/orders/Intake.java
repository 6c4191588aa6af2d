package dev.refundfence.app.orders;

import dev.refundfence.app.temporal.WorkflowWaker;
import dev.refundfence.core.RefundKey;
import dev.refundfence.http.ProblemException;
import dev.refundfence.refund.AcceptAnswer;
import dev.refundfence.refund.CancelAnswer;
import dev.refundfence.refund.RefundRequest;
import dev.refundfence.store.intake.Cancellations;
import dev.refundfence.store.intake.RefundIntake;
import dev.refundfence.store.query.RefundDetails;
import dev.refundfence.store.query.RefundQueries;
import dev.refundfence.workflow.contract.RefundOrder;
import dev.refundfence.workflow.contract.RefundOrders;
import java.util.Objects;

/**
 * Accepts and cancels refunds. The response waits only for MySQL; the workflow is started or woken in the background,
 * or by the sweep if that fails. Refusals throw {@link ProblemException}. Thread-safe.
 */
final class Intake {

    private final RefundIntake intake;
    private final Cancellations cancellations;
    private final RefundQueries refunds;
    private final WorkflowWaker waker;

    Intake(RefundIntake intake, Cancellations cancellations, RefundQueries refunds, WorkflowWaker waker) {
        this.intake = intake;
        this.cancellations = cancellations;
        this.refunds = refunds;
        this.waker = waker;
    }

    /** Stores the refund, or returns the one already stored under its key. */
    RefundAnswer accept(RefundOrder order) {
        RefundRequest request = switch (RefundOrders.parse(order)) {
            case RefundOrders.Parsed fine -> fine.request();
            case RefundOrders.Refused wrong -> throw OrderProblem.of(wrong.code(), wrong.message());
        };
        return switch (intake.accept(request)) {
            case AcceptAnswer.Accepted accepted -> {
                waker.start(request);
                yield RefundAnswer.accepted(request.key(), accepted);
            }
            case AcceptAnswer.AlreadyAccepted before -> answer(request.key(), true);
            case AcceptAnswer.Refused refused -> throw OrderProblem.of(refused.code(), refused.message());
            case AcceptAnswer.Conflict conflict ->
                throw new ProblemException(
                        OrderProblem.OPERATION_KEY_CONFLICT,
                        "Idempotency-Key " + request.key().operationKey()
                                + " was used for another refund before: a new decision needs a key of its own");
        };
    }

    /** Cancels the refund unless a send has begun. */
    RefundAnswer cancel(RefundKey key) {
        return switch (cancellations.cancel(key)) {
            case CancelAnswer.Cancelled cancelled -> {
                waker.wake(key);
                yield answer(key, false);
            }
            case CancelAnswer.AlreadyBegun begun ->
                throw new ProblemException(
                        OrderProblem.ALREADY_BEGUN, "it was already sent to its provider and cannot be cancelled");
            case CancelAnswer.Closed closed ->
                throw new ProblemException(
                        OrderProblem.ALREADY_CLOSED,
                        "it is " + closed.status().state().word() + ", and stays so");
            case CancelAnswer.InProgress busy ->
                throw new ProblemException(
                        OrderProblem.IN_PROGRESS,
                        "a worker is processing it; try again after Retry-After",
                        busy.retryAfter());
            case CancelAnswer.SignatureInvalid never ->
                throw new IllegalStateException("the store checks no signatures");
            case CancelAnswer.NotFound unknown ->
                throw RefundsController.notFound(key.operationKey().value());
        };
    }

    private RefundAnswer answer(RefundKey key, boolean replayed) {
        RefundDetails.Refund refund = Objects.requireNonNull(refunds.find(key), "refunds are never deleted");
        return RefundAnswer.of(refund, replayed);
    }
}
