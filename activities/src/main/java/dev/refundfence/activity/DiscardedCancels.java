package dev.refundfence.activity;

import static io.temporal.api.enums.v1.WorkflowExecutionStatus.WORKFLOW_EXECUTION_STATUS_COMPLETED;
import static io.temporal.api.enums.v1.WorkflowExecutionStatus.WORKFLOW_EXECUTION_STATUS_CONTINUED_AS_NEW;
import static io.temporal.api.enums.v1.WorkflowExecutionStatus.WORKFLOW_EXECUTION_STATUS_TERMINATED;

import dev.refundfence.core.RefundKey;
import dev.refundfence.workflow.contract.RefundActivities.CancelResult;
import dev.refundfence.workflow.contract.RefundStarts;
import dev.refundfence.workflow.contract.WorkflowIds;
import io.grpc.StatusRuntimeException;
import io.temporal.api.common.v1.WorkflowExecution;
import io.temporal.api.enums.v1.HistoryEventFilterType;
import io.temporal.api.workflowservice.v1.GetWorkflowExecutionHistoryRequest;
import io.temporal.api.workflowservice.v1.ListWorkflowExecutionsRequest;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowExecutionDescription;
import io.temporal.client.WorkflowExecutionMetadata;
import io.temporal.client.WorkflowNotFoundException;
import io.temporal.client.WorkflowTargetOptions;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps Terminate from undoing a cancel. If somebody cancels a run and terminates it before a worker has seen the cancel, Temporal discards
 * the request, and the next run would pay the refund. The terminated run's description still shows the request (since Temporal 1.27), so
 * whoever starts a later run looks there first. Thread-safe.
 */
public record DiscardedCancels(WorkflowClient client, WorkflowCancels cancels) {

    private static final Logger LOG = LoggerFactory.getLogger(DiscardedCancels.class);
    private static final int MAX_LISTED_RUNS = 20;
    // Well below the timeout of the local activity that calls this class.
    private static final long LIST_TIMEOUT_SECONDS = 5;

    /**
     * Cancels the refund if a terminated run was asked to, and then calls {@code startRun}. If the refund cannot be cancelled yet, for
     * example in recovery mode, the new run gets the cancellation request. That run sends nothing before the request arrives, because the
     * cause of the delay stops its sends too.
     */
    public void applyAndThen(RefundKey key, Runnable startRun) {
        boolean isPending = exists(key) && cancels.cancelRefund(key) == CancelResult.TRY_LATER;
        startRun.run();
        if (isPending) {
            client.newUntypedWorkflowStub(WorkflowIds.forRefund(key)).cancel();
        }
    }

    /** Like {@link #applyAndThen}, for a run that is already open. */
    void apply(RefundKey key) {
        applyAndThen(key, () -> {});
    }

    /** Whether a run of this key was terminated with a cancellation request that no later run has dealt with. */
    public boolean exists(RefundKey key) {
        String id = WorkflowIds.forRefund(key);
        WorkflowExecutionDescription newest = describe(
                        WorkflowExecution.newBuilder().setWorkflowId(id).build())
                .orElse(null);
        if (newest == null || hasDealtWithCancels(newest)) {
            return false;
        }
        // The list lags behind, and may show a terminated run as running. A description is always current.
        return hasDiscardedCancel(newest)
                || listRuns(id).stream()
                        .filter(run -> !run.equals(newest.getExecution()))
                        .map(this::describe)
                        .flatMap(Optional::stream)
                        .takeWhile(run -> !hasDealtWithCancels(run))
                        .anyMatch(DiscardedCancels::hasDiscardedCancel);
    }

    private static boolean hasDiscardedCancel(WorkflowExecutionDescription run) {
        return run.getStatus() == WORKFLOW_EXECUTION_STATUS_TERMINATED
                && run.getRawDescription().getWorkflowExtendedInfo().getCancelRequested();
    }

    /** A cancel that was too late must not take effect weeks later, when an operator decides to send a declined refund again. */
    private boolean hasDealtWithCancels(WorkflowExecutionDescription run) {
        return run.getStatus() == WORKFLOW_EXECUTION_STATUS_COMPLETED
                || run.getStatus() == WORKFLOW_EXECUTION_STATUS_CONTINUED_AS_NEW
                || (hasDiscardedCancel(run) && wasReplacedAsTooLate(run.getExecution()));
    }

    private boolean wasReplacedAsTooLate(WorkflowExecution run) {
        return client
                .getWorkflowServiceStubs()
                .blockingStub()
                .getWorkflowExecutionHistory(GetWorkflowExecutionHistoryRequest.newBuilder()
                        .setNamespace(client.getOptions().getNamespace())
                        .setExecution(run)
                        .setHistoryEventFilterType(HistoryEventFilterType.HISTORY_EVENT_FILTER_TYPE_CLOSE_EVENT)
                        .build())
                .getHistory()
                .getEventsList()
                .stream()
                .anyMatch(end -> RefundStarts.TOO_LATE_TO_CANCEL.equals(
                        end.getWorkflowExecutionTerminatedEventAttributes().getReason()));
    }

    /** Empty if Temporal has deleted the run, or answers with a run whose ID differs in case ({@link WorkflowIds#forRefund}). */
    private Optional<WorkflowExecutionDescription> describe(WorkflowExecution run) {
        try {
            return Optional.of(client.newUntypedWorkflowStub(WorkflowTargetOptions.newBuilder()
                                    .setWorkflowExecution(run)
                                    .build())
                            .describe())
                    .filter(found -> found.getExecution().getWorkflowId().equals(run.getWorkflowId()));
        } catch (WorkflowNotFoundException none) {
            return Optional.empty();
        }
    }

    /** The newest first. Empty if Temporal cannot list runs, because refunds must not depend on its search index. */
    private List<WorkflowExecution> listRuns(String workflowId) {
        try {
            return client
                    .getWorkflowServiceStubs()
                    .blockingStub()
                    .withDeadlineAfter(LIST_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                    .listWorkflowExecutions(ListWorkflowExecutionsRequest.newBuilder()
                            .setNamespace(client.getOptions().getNamespace())
                            // A caller's name and an operation key have no character that a query would have to escape.
                            .setQuery("WorkflowId='" + workflowId + "'")
                            .setPageSize(MAX_LISTED_RUNS)
                            .build())
                    .getExecutionsList()
                    .stream()
                    .map(run -> new WorkflowExecutionMetadata(
                            run, client.getOptions().getDataConverter()))
                    .sorted(Comparator.comparing(WorkflowExecutionMetadata::getStartTime)
                            .reversed())
                    .map(WorkflowExecutionMetadata::getExecution)
                    .filter(run -> run.getWorkflowId().equals(workflowId))
                    .toList();
        } catch (StatusRuntimeException e) {
            LOG.info("the earlier runs of {} could not be checked for a cancellation: {}", workflowId, e.getMessage());
            return List.of();
        }
    }
}
