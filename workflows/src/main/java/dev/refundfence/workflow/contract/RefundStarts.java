package dev.refundfence.workflow.contract;

import dev.refundfence.core.RefundKey;
import dev.refundfence.refund.ValidRefundRequest;
import io.temporal.api.enums.v1.WorkflowIdConflictPolicy;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowExecutionAlreadyStarted;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowStub;
import io.temporal.client.WorkflowTargetOptions;
import io.temporal.common.Priority;
import io.temporal.common.SearchAttributes;

/** Starts and wakes a refund's workflow, for {@link TemporalRefundClient} and the application's dispatcher. */
public final class RefundStarts {

    /** What Temporal's UI shows after a cancellation that could not stop the refund. */
    public static final String TOO_LATE_TO_CANCEL =
            "Too late to cancel: this refund has ended or may have been paid. A new run has its outcome.";

    // Temporal's lowest priority. Runs without one have 3, so single refunds overtake a backlog of bulk refunds' tasks.
    private static final Priority BULK_PRIORITY =
            Priority.newBuilder().setPriorityKey(5).build();

    private RefundStarts() {}

    /**
     * Options that join the open run or start one. A closed run's workflow id may be reused, which is Temporal's default: Temporal forgets
     * ids after its retention, so only the database can tell whether a refund is done.
     */
    public static WorkflowOptions options(ValidRefundRequest request) {
        return options(request.key()).toBuilder()
                .setPriority(request.extras().bulk() ? BULK_PRIORITY : null)
                .setStaticSummary("Refund " + (request.all() ? "all that is left" : request.amount()) + " of "
                        + request.paymentId())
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

    /** Signals the open run, or starts one, so that it reads the stored refund again. */
    public static void wakeOrStart(WorkflowClient client, ValidRefundRequest stored) {
        var unused = stub(client, options(stored)).signalWithStart("wake", new Object[0], new Object[] {input(stored)});
    }

    /**
     * Starts the refund's run, or wakes it if one is open. With Temporal's eager start, a free worker of {@code client}
     * gets the first workflow task directly, without polling.
     */
    public static void startEagerlyOrWake(WorkflowClient client, ValidRefundRequest stored) {
        if (!start(client, stored, true)) {
            wakeOrStart(client, stored);
        }
    }

    /** Starts a run if none is open, and returns whether it did. Adds nothing to an open run's history. */
    public static boolean startIfMissing(WorkflowClient client, ValidRefundRequest stored) {
        return start(client, stored, false);
    }

    private static boolean start(WorkflowClient client, ValidRefundRequest stored, boolean eagerly) {
        WorkflowOptions options = WorkflowOptions.newBuilder(options(stored))
                .setDisableEagerExecution(!eagerly)
                .setWorkflowIdConflictPolicy(WorkflowIdConflictPolicy.WORKFLOW_ID_CONFLICT_POLICY_FAIL)
                .build();
        try {
            var unused = stub(client, options).start(input(stored));
            return true;
        } catch (WorkflowExecutionAlreadyStarted open) {
            return false;
        }
    }

    /** Terminates a run whose cancellation came too late, and starts another. If that start fails, the dispatcher starts a run for a refund that is still open. */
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
                                "Too late to cancel: this refund has ended or may have been paid. Earlier runs show what was sent."));
    }

    // Untyped, because its input is a StoredRefundInput.
    private static WorkflowStub stub(WorkflowClient client, WorkflowOptions options) {
        return client.newUntypedWorkflowStub(RefundWorkflow.class.getSimpleName(), options);
    }

    private static StoredRefundInput input(ValidRefundRequest stored) {
        return StoredRefundInput.of(stored.key(), stored.amount(), stored.paymentId());
    }
}
