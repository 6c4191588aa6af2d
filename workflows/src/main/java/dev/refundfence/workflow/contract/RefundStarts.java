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
import io.temporal.common.SearchAttributes;
import java.util.Map;

/** Starts and wakes a refund's workflow, for {@link TemporalRefundClient} and the application's dispatcher, which finds due refunds. */
public final class RefundStarts {

    /** What Temporal's UI shows after somebody has cancelled the workflow instead of the refund. */
    public static final String CANCEL_REFUSED_MESSAGE =
            "Cancel refused: cancelling a workflow does not stop its refund. The command 'cancel KEY' does, until it is sent.";

    // The keys of the workflow's memo, which the UI can show even while no worker runs.
    private static final String MEMO_KEY_LABEL = "refund";
    private static final String MEMO_KEY_STATUS = "now";

    private RefundStarts() {}

    /**
     * Options that join the open run or start one. A closed run's workflow id may be reused: Temporal forgets ids after its retention, so
     * only the database row can tell whether a refund is done.
     */
    public static WorkflowOptions options(ValidRefundRequest request) {
        return options(request, RefundView.UNACCEPTED);
    }

    private static WorkflowOptions options(ValidRefundRequest request, String state) {
        SearchAttributes attributes = attributes(request.key(), state)
                .set(RefundSearchAttributes.PAYMENT_ID, request.paymentId())
                .set(RefundSearchAttributes.AMOUNT_MINOR, request.amount().minor())
                .build();
        return options(request.key(), RefundRequestValidator.toWireForm(request), attributes);
    }

    /** A stub that joins or starts the run of a refund of which only the key is known. */
    static WorkflowStub stub(WorkflowClient client, RefundKey key) {
        return stub(
                client,
                options(
                        key,
                        RefundRuns.keyOnly(key),
                        attributes(key, RefundView.UNACCEPTED).build()));
    }

    // Untyped, because its input is a StoredRefundInput.
    private static WorkflowStub stub(WorkflowClient client, WorkflowOptions options) {
        return client.newUntypedWorkflowStub(RefundWorkflow.class.getSimpleName(), options);
    }

    private static StoredRefundInput input(ValidRefundRequest stored) {
        return StoredRefundInput.of(stored.key(), stored.amount(), stored.paymentId());
    }

    private static WorkflowOptions options(RefundKey key, RefundRequest request, SearchAttributes attributes) {
        String summary = summary(request);
        return WorkflowOptions.newBuilder()
                .setTaskQueue(TaskQueues.REFUNDS)
                .setWorkflowId(WorkflowIds.forRefund(key))
                .setWorkflowIdConflictPolicy(WorkflowIdConflictPolicy.WORKFLOW_ID_CONFLICT_POLICY_USE_EXISTING)
                .setWorkflowIdReusePolicy(WorkflowIdReusePolicy.WORKFLOW_ID_REUSE_POLICY_ALLOW_DUPLICATE)
                .setStaticSummary(summary)
                .setMemo(memo(summary, attributes.get(RefundSearchAttributes.STATE)))
                .setTypedSearchAttributes(attributes)
                .build();
    }

    /** Signals the open run, or starts one, so that it reads the refund again, which may have changed or become due. */
    public static void wakeOrStart(WorkflowClient client, ValidRefundRequest request) {
        var unused = stub(client, options(request, RefundView.STORED))
                .signalWithStart("wake", new Object[0], new Object[] {input(request)});
    }

    /**
     * Starts the refund's run, or wakes it if one is open. With Temporal's eager start, a free worker of {@code client}
     * gets the first workflow task directly, without polling.
     */
    public static void startEagerlyOrWake(WorkflowClient client, ValidRefundRequest request) {
        if (!start(client, request, true)) {
            wakeOrStart(client, request);
        }
    }

    /** Starts a run if none is open, and returns whether it did. Adds nothing to an open run's history. */
    public static boolean startIfMissing(WorkflowClient client, ValidRefundRequest request) {
        return start(client, request, false);
    }

    private static boolean start(WorkflowClient client, ValidRefundRequest request, boolean eagerly) {
        WorkflowOptions options = WorkflowOptions.newBuilder(options(request, RefundView.STORED))
                .setDisableEagerExecution(!eagerly)
                .setWorkflowIdConflictPolicy(WorkflowIdConflictPolicy.WORKFLOW_ID_CONFLICT_POLICY_FAIL)
                .build();
        try {
            var unused = stub(client, options).start(input(request));
            return true;
        } catch (WorkflowExecutionAlreadyStarted runs) {
            return false;
        }
    }

    /** Terminates a run that somebody has cancelled, and starts another for its refund. If that fails, the dispatcher starts one later. */
    public static void replaceCancelledRun(WorkflowClient client, String workflowId, String runId) {
        client.newUntypedWorkflowStub(WorkflowTargetOptions.newBuilder()
                        .setWorkflowId(workflowId)
                        .setRunId(runId)
                        .build())
                .terminate(CANCEL_REFUSED_MESSAGE);
        WorkflowIds.keyOf(workflowId).ifPresent(key -> stub(client, key).start(StoredRefundInput.of(key)));
    }

    /** The refund's label in the UI: {@code REFUND 15.00 TWD of pay-1001}. */
    public static String summary(RefundRequest request) {
        return "REFUND " + RefundRequestValidator.describe(request);
    }

    public static Map<String, Object> memo(String summary, String statusLine) {
        return Map.of(MEMO_KEY_LABEL, summary, MEMO_KEY_STATUS, statusLine);
    }

    private static SearchAttributes.Builder attributes(RefundKey key, String state) {
        return SearchAttributes.newBuilder()
                .set(RefundSearchAttributes.STATE, state)
                .set(RefundSearchAttributes.CALLER, key.caller().value());
    }
}
