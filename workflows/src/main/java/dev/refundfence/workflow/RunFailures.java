package dev.refundfence.workflow;

import dev.refundfence.core.RefundKey;
import dev.refundfence.refund.ClaimResult;
import dev.refundfence.refund.RefundStatus;
import dev.refundfence.workflow.contract.WorkflowIds;
import io.temporal.failure.ApplicationFailure;
import io.temporal.workflow.Workflow;
import io.temporal.workflow.WorkflowInfo;
import java.time.Duration;

/** The failures of a run that has no refund to process. Each has an error code as its type, and is not retried. */
final class RunFailures {

    // Temporal's test server reports "no timeout" as ten years.
    private static final Duration SHORTEST_TIMEOUT = Duration.ofDays(365);

    private RunFailures() {}

    /**
     * Fails a run that has a timeout or the wrong id. For example, a run with the id {@code my-refund} would never hear that its refund was
     * approved, because the dispatcher signals only {@code refund/shop/RMA-5}.
     */
    static void requireValidStart(RefundKey key) {
        requireValidUpdate(key);
        if (!Workflow.getInfo().getWorkflowId().equals(WorkflowIds.forRefund(key))) {
            throw wrongId(key);
        }
    }

    /** Like {@link #requireValidStart}, but ignores the case of the id. {@link WorkflowIds#forRefund} says why. */
    static void requireValidUpdate(RefundKey key) {
        WorkflowInfo run = Workflow.getInfo();
        if (!run.getWorkflowId().equalsIgnoreCase(WorkflowIds.forRefund(key))) {
            throw wrongId(key);
        }
        if (isTooShort(run.getWorkflowExecutionTimeout()) || isTooShort(run.getWorkflowRunTimeout())) {
            throw rejection(
                    "workflow_timeout_invalid",
                    "workflow timeout: set none, because a refund can take weeks and would be paid after its run has timed out");
        }
    }

    private static boolean isTooShort(Duration timeout) {
        return !timeout.isZero() && timeout.compareTo(SHORTEST_TIMEOUT) < 0;
    }

    private static ApplicationFailure wrongId(RefundKey key) {
        return rejection("workflow_id_invalid", "workflow id: this refund needs the id " + WorkflowIds.forRefund(key));
    }

    static ApplicationFailure rejection(String code, String message) {
        return failure(code, message + ". This request stored no refund; an earlier one with its key is not affected.");
    }

    static RefundStatus requireFound(RefundKey key, ClaimResult claim) {
        if (claim.refund() != null) {
            return claim.refund();
        }
        Workflow.await(Workflow::isEveryHandlerFinished);
        throw failure(
                "not_found",
                "operationKey: the database has no refund " + key
                        + ". A new request needs paymentId, amountMinor and currency."
                        + " If this key was accepted earlier, a database restore has lost it, and it may have been paid or cancelled."
                        + " Check that, and repeat the request with the same key only if it is still owed.");
    }

    private static ApplicationFailure failure(String code, String message) {
        ApplicationFailure failure = ApplicationFailure.newNonRetryableFailure(message, code);
        // In Temporal's UI, a stack trace would push the message off the screen.
        failure.setStackTrace(new StackTraceElement[0]);
        return failure;
    }
}
