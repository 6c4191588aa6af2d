package dev.refundfence.workflow;

import dev.refundfence.core.RefundKey;
import dev.refundfence.refund.ClaimResult;
import dev.refundfence.refund.IntakeResult.Rejected;
import dev.refundfence.refund.RefundStatus;
import dev.refundfence.refund.RejectionCode;
import dev.refundfence.workflow.contract.WorkflowIds;
import io.temporal.failure.ApplicationFailure;
import io.temporal.workflow.Workflow;
import io.temporal.workflow.WorkflowInfo;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Creates the failures for a run that has no refund to process. Each failure is non-retryable, and its type is an error code. */
final class RunFailures {

    // Temporal's test server reports "no timeout" as ten years.
    private static final Duration MIN_TIMEOUT = Duration.ofDays(365);

    private RunFailures() {}

    /**
     * Returns a rejection if the run has a timeout or the wrong workflow ID. For example, a run with the ID {@code my-refund} would never be
     * woken when its refund is approved, because the dispatcher signals only {@code refund/shop/RMA-5}.
     */
    static @Nullable Rejected checkStart(RefundKey key) {
        return Workflow.getInfo().getWorkflowId().equals(WorkflowIds.forRefund(key)) ? checkUpdate(key) : wrongId(key);
    }

    /** Like {@link #checkStart}, but compares the workflow ID case-insensitively. {@link WorkflowIds#forRefund} explains why. */
    static @Nullable Rejected checkUpdate(RefundKey key) {
        WorkflowInfo run = Workflow.getInfo();
        if (!run.getWorkflowId().equalsIgnoreCase(WorkflowIds.forRefund(key))) {
            return wrongId(key);
        }
        return isTooShort(run.getWorkflowExecutionTimeout()) || isTooShort(run.getWorkflowRunTimeout())
                ? new Rejected(
                        RejectionCode.WORKFLOW_TIMEOUT_INVALID,
                        "workflow timeout: do not set a timeout. A refund can take weeks, and would still be paid after its workflow timed out")
                : null;
    }

    private static boolean isTooShort(Duration timeout) {
        return !timeout.isZero() && timeout.compareTo(MIN_TIMEOUT) < 0;
    }

    private static Rejected wrongId(RefundKey key) {
        return new Rejected(RejectionCode.WORKFLOW_ID_INVALID, "workflow ID: must be " + WorkflowIds.forRefund(key));
    }

    static ApplicationFailure rejection(Rejected rejected) {
        return rejection(rejected.code().word(), rejected.message());
    }

    static ApplicationFailure rejection(String code, String message) {
        return failure(
                code,
                message
                        + ". This request did not create a refund. Any earlier refund with the same key is not affected.");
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
                        + " If a refund with this key was accepted earlier, it was lost in a database restore, and it may have been paid or cancelled."
                        + " Check what happened, and repeat the request with the same key only if the customer is still owed the money.");
    }

    private static ApplicationFailure failure(String code, String message) {
        ApplicationFailure failure = ApplicationFailure.newNonRetryableFailure(message, code);
        // In Temporal's UI, a stack trace would push the message off the screen.
        failure.setStackTrace(new StackTraceElement[0]);
        return failure;
    }
}
