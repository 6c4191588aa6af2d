package dev.refundfence.activity;

import static io.temporal.api.enums.v1.WorkflowExecutionStatus.WORKFLOW_EXECUTION_STATUS_COMPLETED;
import static io.temporal.api.enums.v1.WorkflowExecutionStatus.WORKFLOW_EXECUTION_STATUS_CONTINUED_AS_NEW;
import static io.temporal.api.enums.v1.WorkflowExecutionStatus.WORKFLOW_EXECUTION_STATUS_TERMINATED;

import dev.refundfence.core.RefundKey;
import dev.refundfence.workflow.Input;
import dev.refundfence.workflow.RefundDataConverter;
import dev.refundfence.workflow.contract.RefundActivities.CancelResult;
import dev.refundfence.workflow.contract.RefundStarts;
import dev.refundfence.workflow.contract.RefundWorkflow;
import dev.refundfence.workflow.contract.TaskQueues;
import dev.refundfence.workflow.contract.WorkflowIds;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.temporal.api.common.v1.Payloads;
import io.temporal.api.common.v1.WorkflowExecution;
import io.temporal.api.enums.v1.HistoryEventFilterType;
import io.temporal.api.workflowservice.v1.GetWorkflowExecutionHistoryRequest;
import io.temporal.api.workflowservice.v1.ListWorkflowExecutionsRequest;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowExecutionDescription;
import io.temporal.client.WorkflowExecutionMetadata;
import io.temporal.client.WorkflowNotFoundException;
import io.temporal.client.WorkflowTargetOptions;
import io.temporal.failure.ApplicationFailure;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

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
    private static final Set<Status.Code> BUSY =
            Set.of(Status.Code.RESOURCE_EXHAUSTED, Status.Code.UNAVAILABLE, Status.Code.DEADLINE_EXCEEDED);
    // A run that is older than this before its request is stored has waited for a worker, or for the provider.
    private static final Duration BACKLOG_AGE = Duration.ofSeconds(10);
    // About 80 seconds under the activity's retry policy.
    private static final int MAX_ATTEMPTS_WHILE_BUSY = 10;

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
                || withDiscardedCancel(without(newest.getExecution(), listRunsIfPossible(id)))
                        .findAny()
                        .isPresent();
    }

    /**
     * Cancels a key that has no refund, if an earlier run requested that refund and lost its cancel. An ordinary refund costs one list call.
     *
     * @param runId the open run, which is about to store its request
     * @param attempt the attempt of the calling activity, from 1
     * @throws ApplicationFailure if the activity should be retried, because Temporal is too busy to list the runs
     */
    void applyBeforeStoring(RefundKey key, String runId, int attempt, WorkflowRequests requests) {
        String id = WorkflowIds.forRefund(key);
        WorkflowExecution own =
                WorkflowExecution.newBuilder().setWorkflowId(id).setRunId(runId).build();
        List<WorkflowExecution> earlier;
        try {
            earlier = without(own, listRuns(id));
        } catch (StatusRuntimeException e) {
            // Cancels get lost while no worker is up, and the backlog afterward exceeds Temporal's rate limit for
            // lists. So a backlog waits for its turn. A fresh run does not, or that limit would cap all refunds.
            if (BUSY.contains(e.getStatus().getCode())
                    && attempt < MAX_ATTEMPTS_WHILE_BUSY
                    && isInBacklog(own)
                    && !requests.isStored(key)) {
                throw ApplicationFailure.newFailureWithCause(
                        "the earlier runs could not be checked for a cancellation", "TemporalBusy", e);
            }
            logUnchecked(id, e);
            return;
        }
        if (!earlier.isEmpty()
                && !requests.isStored(key)
                && withDiscardedCancel(earlier).anyMatch(run -> hasRequested(run, key, requests))
                && cancels.cancelRequest(key) == CancelResult.TRY_LATER) {
            // As in applyAndThen.
            client.newUntypedWorkflowStub(id).cancel();
        }
    }

    private boolean isInBacklog(WorkflowExecution run) {
        return describe(run)
                .filter(found -> found.getStartTime().isBefore(Instant.now().minus(BACKLOG_AGE)))
                .isPresent();
    }

    /**
     * Whether a worker would have taken the run's input as a request for this key. Otherwise any user of the namespace could block any key,
     * and so could a developer who clears away a start with a misspelled task queue.
     */
    private boolean hasRequested(WorkflowExecutionDescription run, RefundKey key, WorkflowRequests requests) {
        if (!run.getTaskQueue().equals(TaskQueues.REFUNDS)
                || !run.getWorkflowType().equals(RefundWorkflow.class.getSimpleName())) {
            return false;
        }
        Payloads arguments = client.streamHistory(
                        run.getExecution().getWorkflowId(), run.getExecution().getRunId())
                .findFirst()
                .orElseThrow()
                .getWorkflowExecutionStartedEventAttributes()
                .getInput();
        return RefundDataConverter.decodeInput(arguments) instanceof Input.Decoded input
                && requests.parseIfAuthentic(input.request())
                        .filter(request -> request.key().equals(key))
                        .isPresent();
    }

    private static List<WorkflowExecution> without(WorkflowExecution excluded, List<WorkflowExecution> runs) {
        return runs.stream().filter(run -> !run.equals(excluded)).toList();
    }

    /** Those of these runs whose cancel was discarded, and which no later one of them has dealt with. */
    private Stream<WorkflowExecutionDescription> withDiscardedCancel(List<WorkflowExecution> newestFirst) {
        return newestFirst.stream()
                .map(this::describe)
                .flatMap(Optional::stream)
                .takeWhile(run -> !hasDealtWithCancels(run))
                .filter(DiscardedCancels::hasDiscardedCancel);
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

    /** Empty if Temporal cannot list runs, because refunds must not depend on its search index. */
    private List<WorkflowExecution> listRunsIfPossible(String workflowId) {
        try {
            return listRuns(workflowId);
        } catch (StatusRuntimeException e) {
            logUnchecked(workflowId, e);
            return List.of();
        }
    }

    private static void logUnchecked(String workflowId, StatusRuntimeException e) {
        // The embedded test server cannot list runs.
        LOG.atLevel(e.getStatus().getCode() == Status.Code.UNIMPLEMENTED ? Level.DEBUG : Level.INFO)
                .log("the earlier runs of {} could not be checked for a cancellation: {}", workflowId, e.getMessage());
    }

    /** The newest first. */
    private List<WorkflowExecution> listRuns(String workflowId) {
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
                .map(run ->
                        new WorkflowExecutionMetadata(run, client.getOptions().getDataConverter()))
                .sorted(Comparator.comparing(WorkflowExecutionMetadata::getStartTime)
                        .reversed())
                .map(WorkflowExecutionMetadata::getExecution)
                .filter(run -> run.getWorkflowId().equals(workflowId))
                .toList();
    }
}
