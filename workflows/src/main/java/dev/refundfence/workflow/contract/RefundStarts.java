package dev.refundfence.workflow.contract;

import dev.refundfence.refund.RefundKey;
import dev.refundfence.refund.RefundRequest;
import io.temporal.api.enums.v1.WorkflowIdConflictPolicy;
import io.temporal.api.enums.v1.WorkflowIdReusePolicy;
import io.temporal.client.BatchRequest;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowExecutionAlreadyStarted;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowTargetOptions;
import io.temporal.common.SearchAttributes;
import java.util.Map;

/** How a refund's workflow is started, whoever starts it: the order service, the intake, the sweep. */
public final class RefundStarts {

    /** What Temporal's UI shows after its own cancel request. */
    public static final String CANCEL_REFUSED =
            "Cancel refused: cancelling a workflow does not stop its refund. ./refunds cancel KEY does, until it is sent.";

    // The memo's entries can be read while no worker runs, unlike current details.
    private static final String MEMO_REFUND = "refund";
    private static final String MEMO_NOW = "now";

    private RefundStarts() {}

    /**
     * Joins the run that there is, or starts one. {@code ALLOW_DUPLICATE}: a workflow id is unique only within Temporal's retention, so
     * that the row in the database says whether the refund was done; a run that starts on a closed one answers from there.
     */
    public static WorkflowOptions options(RefundRequest request) {
        return options(request, RefundView.UNACCEPTED);
    }

    private static WorkflowOptions options(RefundRequest request, String state) {
        SearchAttributes attributes = attributes(request.key(), state)
                .set(RefundSearchAttributes.PAYMENT_ID, request.paymentId())
                .set(RefundSearchAttributes.AMOUNT_MINOR, request.amount().minor())
                .build();
        return options(request.key(), RefundOrders.of(request), attributes);
    }

    /** As {@link #options(RefundRequest)}, for {@link RefundOrder#stored}: what was ordered is not known before the database answers. */
    static WorkflowOptions options(RefundKey key, RefundOrder stored) {
        return options(key, stored, attributes(key, RefundView.UNACCEPTED).build());
    }

    private static WorkflowOptions options(RefundKey key, RefundOrder order, SearchAttributes attributes) {
        String summary = summary(order);
        return WorkflowOptions.newBuilder()
                .setTaskQueue(TaskQueues.REFUNDS)
                .setWorkflowId(WorkflowIds.of(key))
                .setWorkflowIdConflictPolicy(WorkflowIdConflictPolicy.WORKFLOW_ID_CONFLICT_POLICY_USE_EXISTING)
                .setWorkflowIdReusePolicy(WorkflowIdReusePolicy.WORKFLOW_ID_REUSE_POLICY_ALLOW_DUPLICATE)
                .setStaticSummary(summary)
                .setMemo(memo(summary, attributes.get(RefundSearchAttributes.STATE)))
                .setTypedSearchAttributes(attributes)
                .build();
    }

    /** Wakes the run that there is, or starts one: the row may have changed or may be due. */
    public static void wake(WorkflowClient client, RefundRequest request) {
        RefundWorkflow refund = client.newWorkflowStub(RefundWorkflow.class, options(request, RefundView.STORED));
        BatchRequest both = client.newSignalWithStartRequest();
        both.add(refund::run, RefundRuns.stored(request.key()));
        both.add(refund::wake);
        var unused = client.signalWithStart(both);
    }

    /** For a refund whose COMMIT was just confirmed. If {@code client} has a free worker, the first workflow task comes back with the start. */
    public static void startEagerly(WorkflowClient client, RefundRequest request) {
        if (!start(client, request, true)) {
            wake(client, request);
        }
    }

    /**
     * As {@link #wake}, for whoever must know whether a refund had lost its run: two calls where it had not.
     *
     * @return whether there was no run and one was started
     */
    public static boolean startOrWake(WorkflowClient client, RefundRequest request) {
        boolean started = startIfMissing(client, request);
        if (!started) {
            wake(client, request);
        }
        return started;
    }

    /** Returns whether the refund had no open run and got one. An open run's history does not grow by this. */
    public static boolean startIfMissing(WorkflowClient client, RefundRequest request) {
        return start(client, request, false);
    }

    private static boolean start(WorkflowClient client, RefundRequest request, boolean eagerly) {
        WorkflowOptions options = WorkflowOptions.newBuilder(options(request, RefundView.STORED))
                .setDisableEagerExecution(!eagerly)
                .setWorkflowIdConflictPolicy(WorkflowIdConflictPolicy.WORKFLOW_ID_CONFLICT_POLICY_FAIL)
                .build();
        try {
            var unused = WorkflowClient.start(
                    client.newWorkflowStub(RefundWorkflow.class, options)::run, RefundRuns.stored(request.key()));
            return true;
        } catch (WorkflowExecutionAlreadyStarted runs) {
            return false;
        }
    }

    /** Terminates that run and starts another for its refund. If the second half fails, the sweep starts one where there is work. */
    public static void replaceCancelled(WorkflowClient client, String workflowId, String runId) {
        client.newUntypedWorkflowStub(WorkflowTargetOptions.newBuilder()
                        .setWorkflowId(workflowId)
                        .setRunId(runId)
                        .build())
                .terminate(CANCEL_REFUSED);
        RefundKey key = WorkflowIds.keyOf(workflowId);
        RefundOrder stored = RefundRuns.stored(key);
        var unused =
                WorkflowClient.start(client.newWorkflowStub(RefundWorkflow.class, options(key, stored))::run, stored);
    }

    /** The one line that names a refund to people: {@code REFUND 15.00 TWD of pay-1001}. */
    public static String summary(RefundOrder order) {
        return "REFUND " + RefundOrders.words(order);
    }

    /** What stands in the memo: which refund it is, and where it stands. */
    public static Map<String, Object> memo(String summary, String now) {
        return Map.of(MEMO_REFUND, summary, MEMO_NOW, now);
    }

    private static SearchAttributes.Builder attributes(RefundKey key, String state) {
        return SearchAttributes.newBuilder()
                .set(RefundSearchAttributes.STATE, state)
                .set(RefundSearchAttributes.SCOPE, key.scope().value());
    }
}
