package dev.refundfence.app.orders;

import dev.refundfence.app.WorkflowWaker;
import dev.refundfence.http.ProblemException;
import dev.refundfence.refund.AcceptAnswer;
import dev.refundfence.refund.CancelAnswer;
import dev.refundfence.refund.RefundKey;
import dev.refundfence.refund.RefundRequest;
import dev.refundfence.store.intake.Cancellations;
import dev.refundfence.store.intake.RefundIntake;
import dev.refundfence.store.query.RefundDetails;
import dev.refundfence.store.query.RefundQueries;
import dev.refundfence.workflow.contract.RefundOrder;
import dev.refundfence.workflow.contract.RefundOrders;
import java.util.Objects;

/**
 * Takes refunds in and takes them back. MySQL decides and is all that is waited for; the workflow is told behind the answer, and where it cannot be,
 * the sweep tells it. Every method throws a {@link ProblemException} for what is refused. Thread-safe.
 */
final class Intake {

    private final RefundIntake acceptances;
    private final Cancellations cancels;
    private final RefundQueries refunds;
    private final WorkflowWaker waking;

    Intake(RefundIntake acceptances, Cancellations cancels, RefundQueries refunds, WorkflowWaker waking) {
        this.acceptances = acceptances;
        this.cancels = cancels;
        this.refunds = refunds;
        this.waking = waking;
    }

    /** Stores the refund, or answers what is stored under its key. */
    RefundAnswer accept(RefundOrder order) {
        RefundRequest request = switch (RefundOrders.parse(order)) {
            case RefundOrders.Parsed fine -> fine.request();
            case RefundOrders.Refused wrong -> throw OrderProblem.of(wrong.code(), wrong.message());
        };
        return switch (acceptances.accept(request)) {
            case AcceptAnswer.Accepted accepted -> {
                waking.start(request);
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

    /** Takes the refund back, if no send of it was ever begun. */
    RefundAnswer cancel(RefundKey key) {
        return switch (cancels.cancel(key)) {
            case CancelAnswer.Cancelled cancelled -> {
                waking.wake(key);
                yield answer(key, false);
            }
            case CancelAnswer.AlreadyBegun begun ->
                throw new ProblemException(
                        OrderProblem.ALREADY_BEGUN, "it was sent to its provider once, and takes its course now");
            case CancelAnswer.Closed closed ->
                throw new ProblemException(
                        OrderProblem.ALREADY_CLOSED,
                        "it is " + closed.status().state().word() + ", and stays so");
            case CancelAnswer.InProgress busy ->
                throw new ProblemException(
                        OrderProblem.IN_PROGRESS,
                        "somebody is at work on it; ask again, and it is cancelled or was sent",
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
