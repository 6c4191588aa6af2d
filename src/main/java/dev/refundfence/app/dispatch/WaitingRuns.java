package dev.refundfence.app.dispatch;

import com.google.protobuf.ByteString;
import dev.refundfence.activity.DiscardedCancels;
import dev.refundfence.activity.WorkflowCancels;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.intake.RejectedRequests;
import dev.refundfence.engine.worker.OpenRefunds;
import dev.refundfence.refund.RejectionCode;
import dev.refundfence.refund.ValidRefundRequest;
import dev.refundfence.sql.DatabaseFailedException;
import dev.refundfence.workflow.contract.RefundSearchAttributes;
import dev.refundfence.workflow.contract.RefundStarts;
import dev.refundfence.workflow.contract.WorkflowIds;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.temporal.api.workflowservice.v1.ListWorkflowExecutionsRequest;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowExecutionMetadata;
import io.temporal.client.WorkflowNotFoundException;
import io.temporal.client.WorkflowServiceException;
import io.temporal.client.WorkflowStub;
import io.temporal.client.WorkflowTargetOptions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * Keeps Temporal's UI up to date for waiting refunds that the dispatcher does not wake, and applies the cancels of terminated runs
 * without waiting until their refunds are due. Refunds are paid correctly without this class. Instances need no coordination.
 */
@Component
final class WaitingRuns {

    private static final Logger LOG = LoggerFactory.getLogger(WaitingRuns.class);
    private static final int PAGE_SIZE = 100;
    private static final String OPEN = "WorkflowType='RefundWorkflow' AND ExecutionStatus='Running'";
    private static final String TERMINATED = "WorkflowType='RefundWorkflow' AND ExecutionStatus='Terminated'";
    // Temporal lists a run a little after it has closed, and by its own clock.
    private static final Duration LISTING_OVERLAP = Duration.ofMinutes(1);
    // A run that has not waited yet shows none of these.
    private static final Set<String> WAITING_STATES = Set.of("ready", "running", "manual_review");

    private final OpenRefunds refunds;
    private final RejectedRequests rejectedRequests;
    private final WorkflowCancels cancels;
    private final DiscardedCancels discardedCancels;
    private final WorkflowClient client;
    private final int pageSize;
    private volatile ByteString nextPage = ByteString.EMPTY;
    // The first pass includes runs that were terminated while no instance was up.
    private volatile Instant terminatedSince = Instant.now().minus(Duration.ofDays(1));

    @Autowired
    WaitingRuns(
            OpenRefunds refunds, RejectedRequests rejectedRequests, WorkflowCancels cancels, WorkflowClient client) {
        this(refunds, rejectedRequests, cancels, client, PAGE_SIZE);
    }

    WaitingRuns(
            OpenRefunds refunds,
            RejectedRequests rejectedRequests,
            WorkflowCancels cancels,
            WorkflowClient client,
            int pageSize) {
        this.refunds = refunds;
        this.rejectedRequests = rejectedRequests;
        this.cancels = cancels;
        this.discardedCancels = new DiscardedCancels(client, cancels);
        this.client = client;
        this.pageSize = pageSize;
    }

    /** Starts a new run for each open refund whose run was terminated, because terminating a run does not stop its refund. */
    @Scheduled(
            fixedRateString = "${refunds.admission-timeout:15s}",
            initialDelayString = "${refunds.admission-timeout:15s}")
    void replaceTerminatedRuns() {
        Instant started = Instant.now();
        String query = TERMINATED + " AND CloseTime > '" + terminatedSince + "'";
        try {
            client.listExecutions(query)
                    .flatMap(run -> WorkflowIds.keyOf(run.getExecution().getWorkflowId()).stream())
                    .distinct()
                    .forEach(this::continueAfterTermination);
            terminatedSince = started.minus(LISTING_OVERLAP);
        } catch (DatabaseFailedException | StatusRuntimeException | WorkflowServiceException e) {
            logFailure("terminated", e);
        }
    }

    private void continueAfterTermination(RefundKey key) {
        ValidRefundRequest refund = refunds.findOpen(key).orElse(null);
        if (refund != null) {
            discardedCancels.applyAndThen(key, () -> startIfMissing(refund));
        } else if (isWaitingForProvider(key) && discardedCancels.exists(key)) {
            // In recovery mode, this does nothing, and the request stays in the inbox.
            cancels.cancelRequest(key);
        }
    }

    // Only an authenticated request is listed. Otherwise any user of the namespace could block any key.
    private boolean isWaitingForProvider(RefundKey key) {
        return !rejectedRequests
                .list(
                        Scope.ALL,
                        key.caller().value(),
                        RejectionCode.PROVIDER_UNAVAILABLE.word(),
                        key.operationKey().value(),
                        0)
                .isEmpty();
    }

    private void startIfMissing(ValidRefundRequest refund) {
        if (RefundStarts.startIfMissing(client, refund)) {
            LOG.info("the workflow run of refund {} was terminated, so a new run was started", refund.key());
        }
    }

    private static void logFailure(String kindOfRuns, RuntimeException e) {
        // The embedded test server cannot list runs, and has no UI that could show them.
        boolean isEmbedded = Status.fromThrowable(e).getCode() == Status.Code.UNIMPLEMENTED;
        LOG.atLevel(isEmbedded ? Level.DEBUG : Level.WARN)
                .log("could not check the {} workflow runs, will retry: {}", kindOfRuns, e.getMessage());
    }

    /**
     * Wakes the runs whose displayed wait reason is out of date. For example, an operator approves a refund of 30.00 while sends are
     * paused. The dispatcher wakes its run only after the pause, and until then Temporal's UI would say that it awaits its approval.
     */
    // At a fixed rate, because all tasks with a fixed delay share one thread, which must not wait for Temporal.
    @Scheduled(
            fixedRateString = "${refunds.admission-timeout:15s}",
            initialDelayString = "${refunds.admission-timeout:15s}")
    void refreshNextPage() {
        try {
            // Stop at the first failure, because each call can take a minute during a partial Temporal outage.
            listNextPage().forEach(this::refresh);
        } catch (DatabaseFailedException | StatusRuntimeException | WorkflowServiceException e) {
            logFailure("waiting", e);
        }
    }

    private List<WorkflowExecutionMetadata> listNextPage() {
        var request = ListWorkflowExecutionsRequest.newBuilder()
                .setNamespace(client.getOptions().getNamespace())
                .setQuery(OPEN)
                .setPageSize(pageSize)
                .setNextPageToken(nextPage)
                .build();
        // If Temporal rejects the token, the next pass starts at the first page.
        nextPage = ByteString.EMPTY;
        var page = client.getWorkflowServiceStubs().blockingStub().listWorkflowExecutions(request);
        nextPage = page.getNextPageToken();
        return page.getExecutionsList().stream()
                .map(run ->
                        new WorkflowExecutionMetadata(run, client.getOptions().getDataConverter()))
                .toList();
    }

    private void refresh(WorkflowExecutionMetadata listed) {
        String id = listed.getExecution().getWorkflowId();
        WorkflowStub run = client.newUntypedWorkflowStub(WorkflowTargetOptions.newBuilder()
                .setWorkflowExecution(listed.getExecution())
                .build());
        String shown = listed.getTypedSearchAttributes().get(RefundSearchAttributes.WAITS_FOR);
        String state = listed.getTypedSearchAttributes().get(RefundSearchAttributes.STATE);
        boolean waits = state != null && WAITING_STATES.contains(state);
        try {
            if (waits
                    && shown != null
                    && WorkflowIds.keyOf(id)
                            .map(refunds::statusIfIdle)
                            .filter(refund -> !shown.equals(refund.waitsFor()))
                            .isPresent()) {
                run.signal("wake");
            }
        } catch (WorkflowNotFoundException ended) {
            LOG.debug("run {} has ended since it was listed", id, ended);
        }
    }
}
