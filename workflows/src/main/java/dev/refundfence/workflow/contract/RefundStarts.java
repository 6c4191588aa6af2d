package dev.refundfence.workflow.contract;

import dev.refundfence.core.RefundKey;
import dev.refundfence.refund.ValidRefundRequest;
import io.temporal.api.enums.v1.WorkflowIdConflictPolicy;
import io.temporal.api.enums.v1.WorkflowIdReusePolicy;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowExecutionAlreadyStarted;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowStub;
import io.temporal.client.WorkflowTargetOptions;
import io.temporal.common.Priority;
import io.temporal.common.SearchAttributes;

/** Starts and wakes a refund's workflow, for {@link TemporalRefundClient} and the application's dispatcher. */
public final class RefundStarts {

    /** The termination reason that Temporal's UI shows when a cancellation could not stop the refund. */
    public static final String TOO_LATE_TO_CANCEL =
            "Too late to cancel: this refund is finished or may have been paid. See the newest run for the outcome.";

    // Priority 5 is Temporal's lowest, and the default is 3. Other refunds therefore run ahead of a backlog of bulk
    // refunds.
    private static final Priority BULK_PRIORITY =
            Priority.newBuilder().setPriorityKey(5).build();

    private RefundStarts() {}

    /**
     * Returns options that join the refund's open run, or start a new run. The workflow ID of a closed run can be reused, which is
     * Temporal's default. Temporal forgets IDs after its retention period, so only the database knows whether a refund is finished.
     */
    public static WorkflowOptions options(ValidRefundRequest request) {
        return options(request.key()).toBuilder()
                .setPriority(request.extras().bulk() ? BULK_PRIORITY : null)
                .setStaticSummary("Refund " + request.describeAmount() + " for " + request.paymentId())
                .setTypedSearchAttributes(SearchAttributes.newBuilder()
                        .set(
                                RefundSearchAttributes.CALLER,
                                request.key().caller().value())
                        .set(RefundSearchAttributes.PAYMENT_ID, request.paymentId())
                        .set(
                                RefundSearchAttributes.AMOUNT_MINOR,
                                request.amount().minor())
                        .build())
                .build();
    }

    private static WorkflowOptions options(RefundKey key) {
        return WorkflowOptions.newBuilder()
                .setTaskQueue(TaskQueues.REFUNDS)
                .setWorkflowId(WorkflowIds.forRefund(key))
                .setWorkflowIdConflictPolicy(WorkflowIdConflictPolicy.WORKFLOW_ID_CONFLICT_POLICY_USE_EXISTING)
                .build();
    }

    /** Makes the workflow read the stored refund again, by signaling the open run or starting a new one. */
    public static void wakeOrStart(WorkflowClient client, ValidRefundRequest stored) {
        var unused = stub(client, options(stored)).signalWithStart("wake", new Object[0], new Object[] {input(stored)});
    }

    /** Like {@link #wakeOrStart}, but does nothing and returns false if the refund's newest run has closed. */
    public static boolean wakeOrStartFirstRun(WorkflowClient client, ValidRefundRequest stored) {
        try {
            var unused = stub(client, firstRunOptions(stored).build())
                    .signalWithStart("wake", new Object[0], new Object[] {input(stored)});
            return true;
        } catch (WorkflowExecutionAlreadyStarted closed) {
            return false;
        }
    }

    /**
     * Starts a run if the refund has never had one, and returns whether it did. Uses Temporal's eager start, so an idle worker of
     * {@code client} receives the first workflow task without polling.
     */
    public static boolean startFirstRunEagerly(WorkflowClient client, ValidRefundRequest stored) {
        return start(client, stored, firstRunOptions(stored).setDisableEagerExecution(false));
    }

    /** Starts a run if none is open, and returns whether it did. Adds nothing to an open run's history. */
    public static boolean startIfMissing(WorkflowClient client, ValidRefundRequest stored) {
        return start(client, stored, options(stored).toBuilder().setDisableEagerExecution(true));
    }

    private static WorkflowOptions.Builder firstRunOptions(ValidRefundRequest stored) {
        return options(stored).toBuilder()
                .setWorkflowIdReusePolicy(WorkflowIdReusePolicy.WORKFLOW_ID_REUSE_POLICY_REJECT_DUPLICATE);
    }

    private static boolean start(WorkflowClient client, ValidRefundRequest stored, WorkflowOptions.Builder builder) {
        WorkflowOptions options = builder.setWorkflowIdConflictPolicy(
                        WorkflowIdConflictPolicy.WORKFLOW_ID_CONFLICT_POLICY_FAIL)
                .build();
        try {
            var unused = stub(client, options).start(input(stored));
            return true;
        } catch (WorkflowExecutionAlreadyStarted open) {
            return false;
        }
    }

    /**
     * Terminates a run whose cancellation came too late, and starts a new run. If the start fails and the refund is not finished, the
     * dispatcher starts the run later.
     */
    public static void replaceCancelledRun(WorkflowClient client, RefundKey key, String runId) {
        client.newUntypedWorkflowStub(WorkflowTargetOptions.newBuilder()
                        .setWorkflowId(WorkflowIds.forRefund(key))
                        .setRunId(runId)
                        .build())
                .terminate(TOO_LATE_TO_CANCEL);
        var unused = stub(client, options(key))
                .start(
                        StoredRefundInput.withNote(
                                key,
                                "Too late to cancel: this refund is finished or may have been paid. Earlier runs show what was sent."));
    }

    // The stub is untyped, because the input is a StoredRefundInput instead of a RefundRequest.
    private static WorkflowStub stub(WorkflowClient client, WorkflowOptions options) {
        return client.newUntypedWorkflowStub(RefundWorkflow.class.getSimpleName(), options);
    }

    private static StoredRefundInput input(ValidRefundRequest stored) {
        return StoredRefundInput.of(stored.key(), stored.amount(), stored.paymentId());
    }
}
