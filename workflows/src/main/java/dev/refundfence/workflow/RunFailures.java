package dev.refundfence.workflow;

import dev.refundfence.core.RefundKey;
import dev.refundfence.workflow.contract.WorkflowIds;
import io.temporal.failure.ApplicationFailure;
import io.temporal.workflow.Workflow;
import io.temporal.workflow.WorkflowInfo;
import java.time.Duration;

/** The failures of a run that has no refund to process. Each has an error code as its type, and is not retried. Call only in a workflow. */
final class RunFailures {

    // Temporal's test server reports "no time-out" as ten years.
    private static final Duration SHORTEST_TIMEOUT = Duration.ofDays(365);

    private RunFailures() {}

    /**
     * Fails a run that might not end with this refund's outcome. For example, a run with the id {@code my-refund} would still say "ready"
     * after the refund is paid, because the dispatcher wakes only {@code refund/shop/RMA-5}.
     */
    static void requireRunOf(RefundKey key) {
        WorkflowInfo run = Workflow.getInfo();
        if (!run.getWorkflowId().equals(WorkflowIds.forRefund(key))) {
            throw wrongId(key);
        }
        if (isTooShort(run.getWorkflowExecutionTimeout()) || isTooShort(run.getWorkflowRunTimeout())) {
            throw refusal(
                    "workflow_timeout_invalid",
                    "workflow time-out: set none, because a refund may wait for weeks, and would be paid after its run has timed out");
        }
    }

    private static boolean isTooShort(Duration timeout) {
        return !timeout.isZero() && timeout.compareTo(SHORTEST_TIMEOUT) < 0;
    }

    static ApplicationFailure wrongId(RefundKey key) {
        return refusal("workflow_id_invalid", "workflow id: this refund needs the id " + WorkflowIds.forRefund(key));
    }

    static ApplicationFailure refusal(String code, String message) {
        return failure(
                code,
                message + ". This request has stored no refund; one that was accepted earlier under its key stands.");
    }

    static ApplicationFailure notFound(RefundKey key) {
        return failure(
                "not_found",
                "operationKey: the database has no refund " + key
                        + ". A request needs paymentId, amountMinor and currency."
                        + " If you cancelled this key before its request arrived, there is nothing to do."
                        + " If it was accepted earlier, a restore has lost it, and it may have been paid, cancelled or replaced."
                        + " Ask a person, and repeat it under the same key only if it is still owed.");
    }

    private static ApplicationFailure failure(String code, String message) {
        ApplicationFailure failure = ApplicationFailure.newNonRetryableFailure(message, code);
        // In Temporal's UI, our stack would push the message off the screen.
        failure.setStackTrace(new StackTraceElement[0]);
        return failure;
    }
}
