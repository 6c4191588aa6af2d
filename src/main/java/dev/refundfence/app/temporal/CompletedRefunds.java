package dev.refundfence.app.temporal;

import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.recovery.DataLossDetector.WorkflowResult;
import dev.refundfence.refund.RefundState;
import dev.refundfence.workflow.contract.RefundResult;
import dev.refundfence.workflow.contract.RefundWorkflow;
import dev.refundfence.workflow.contract.TaskQueues;
import dev.refundfence.workflow.contract.WorkflowIds;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.temporal.api.common.v1.Payload;
import io.temporal.api.common.v1.WorkflowExecution;
import io.temporal.api.enums.v1.HistoryEventFilterType;
import io.temporal.api.workflow.v1.WorkflowExecutionInfo;
import io.temporal.api.workflowservice.v1.GetWorkflowExecutionHistoryRequest;
import io.temporal.api.workflowservice.v1.ListWorkflowExecutionsRequest;
import io.temporal.api.workflowservice.v1.WorkflowServiceGrpc.WorkflowServiceBlockingStub;
import io.temporal.client.WorkflowClient;
import io.temporal.common.converter.DataConverterException;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the results of the newest completed refund workflows from Temporal. It changes nothing there. */
final class CompletedRefunds {
    private static final Logger LOG = LoggerFactory.getLogger(CompletedRefunds.class);

    // A restore loses the newest changes, so older results would show nothing more.
    static final int MAX_RESULTS = 20;
    private static final long TIMEOUT_SECONDS = 10;

    private final WorkflowClient client;

    CompletedRefunds(WorkflowClient client) {
        this.client = client;
    }

    /**
     * Returns up to {@link #MAX_RESULTS} results, newest first. Skips those that cannot be read.
     *
     * @param closedAfter null for no limit
     * @throws StatusRuntimeException if a request to Temporal fails
     */
    List<WorkflowResult> findNewest(@Nullable Instant closedAfter) {
        return listNewest(closedAfter).stream()
                .flatMap(run -> readResult(run.getExecution()).stream())
                .toList();
    }

    private List<WorkflowExecutionInfo> listNewest(@Nullable Instant closedAfter) {
        // No ORDER BY, which the SQL visibility stores reject. All stores list the most recently closed workflows
        // first.
        String query = "WorkflowType = '%s' AND TaskQueue = '%s' AND ExecutionStatus = 'Completed'"
                .formatted(RefundWorkflow.class.getSimpleName(), TaskQueues.REFUNDS);
        try {
            return service()
                    .listWorkflowExecutions(ListWorkflowExecutionsRequest.newBuilder()
                            .setNamespace(client.getOptions().getNamespace())
                            .setQuery(closedAfter == null ? query : query + " AND CloseTime > '" + closedAfter + "'")
                            .setPageSize(MAX_RESULTS)
                            .build())
                    .getExecutionsList();
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() != Status.Code.UNIMPLEMENTED) {
                throw e;
            }
            LOG.info("this Temporal server cannot list workflows, so the check for a restored database is skipped");
            return List.of();
        }
    }

    // Any client of the namespace can write a result, and one that we misread would force a full recovery.
    private Optional<WorkflowResult> readResult(WorkflowExecution run) {
        Optional<WorkflowResult> result = WorkflowIds.keyOf(run.getWorkflowId())
                .flatMap(key -> fetchResult(run).flatMap(this::parse).flatMap(parsed -> finalStateOf(key, parsed)));
        if (result.isEmpty()) {
            LOG.warn("the check for a restored database skips run {}, whose result cannot be read", run.getRunId());
        }
        return result;
    }

    private Optional<Payload> fetchResult(WorkflowExecution run) {
        try {
            return service()
                    .getWorkflowExecutionHistory(GetWorkflowExecutionHistoryRequest.newBuilder()
                            .setNamespace(client.getOptions().getNamespace())
                            .setExecution(run)
                            .setHistoryEventFilterType(HistoryEventFilterType.HISTORY_EVENT_FILTER_TYPE_CLOSE_EVENT)
                            .setSkipArchival(true)
                            .build())
                    .getHistory()
                    .getEventsList()
                    .stream()
                    .flatMap(event ->
                            event.getWorkflowExecutionCompletedEventAttributes().getResult().getPayloadsList().stream())
                    .findFirst();
        } catch (StatusRuntimeException e) {
            // The list can still show a run that has been deleted.
            if (e.getStatus().getCode() == Status.Code.NOT_FOUND) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private Optional<RefundResult> parse(Payload result) {
        try {
            return Optional.ofNullable(
                    client.getOptions().getDataConverter().fromPayload(result, RefundResult.class, RefundResult.class));
        } catch (DataConverterException malformed) {
            return Optional.empty();
        }
    }

    // Temporal on MySQL may treat ids that differ only in case as one, so the result must contain the same key as the
    // id.
    private static Optional<WorkflowResult> finalStateOf(RefundKey key, RefundResult result) {
        if (!key.operationKey().value().equals(result.operationKey())) {
            return Optional.empty();
        }
        return Arrays.stream(RefundState.values())
                .filter(state -> state.isClosed() && state.word().equals(result.state()))
                .findFirst()
                .map(state -> new WorkflowResult(key, state));
    }

    private WorkflowServiceBlockingStub service() {
        return client.getWorkflowServiceStubs().blockingStub().withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }
}
