package dev.refundfence.app.sweep;

import dev.refundfence.app.temporal.Backpressure;
import dev.refundfence.core.RefundKey;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.DatabaseFailedException;
import dev.refundfence.store.operations.OverdueRefunds;
import dev.refundfence.store.operations.OverdueRefunds.Overdue;
import dev.refundfence.workflow.contract.RefundStarts;
import dev.refundfence.workflow.contract.WorkflowIds;
import io.grpc.Status;
import io.temporal.api.enums.v1.PendingWorkflowTaskState;
import io.temporal.api.enums.v1.WorkflowExecutionStatus;
import io.temporal.api.workflowservice.v1.DescribeWorkflowExecutionResponse;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowExecutionDescription;
import io.temporal.client.WorkflowNotFoundException;
import io.temporal.client.WorkflowServiceException;
import io.temporal.client.WorkflowTargetOptions;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.annotation.Scheduled;

/**
 * Wakes or restarts the workflows of refunds that are overdue. Instances need no
 * coordination: waking is idempotent, and the fence decides which run may act.
 *
 * <p>A pass normally reads one page, because in a backlog most overdue refunds are queued at a gate, where waking does
 * not help. It continues only while most refunds of a page have no run, as after Temporal lost its data.
 */
public final class Sweep {

    private static final Logger LOG = LoggerFactory.getLogger(Sweep.class);

    // With a pass every five seconds, a backlog costs each instance at most 20 requests per second.
    private static final int PAGE = 100;

    // Bounds the duration of a pass.
    private static final int MAX_PAGES = 100;

    // These errors affect all requests, so the rest of the page is not tried.
    private static final Set<Status.Code> SERVER_WIDE_ERRORS = Set.of(
            Status.Code.UNAVAILABLE,
            Status.Code.DEADLINE_EXCEEDED,
            Status.Code.RESOURCE_EXHAUSTED,
            Status.Code.UNAUTHENTICATED,
            Status.Code.PERMISSION_DENIED,
            Status.Code.CANCELLED);

    private final Supplier<List<Overdue>> overdue;
    private final Predicate<Overdue> wake;
    private final Runnable match;

    /** Wakes refunds that have been due for longer than {@code after}. */
    public Sweep(OverdueRefunds overdueRefunds, WorkflowClient client, Duration after, Duration lease) {
        this(
                () -> page(overdueRefunds, after),
                overdue -> wakeOrReplace(overdueRefunds, client, lease, overdue),
                () -> match(overdueRefunds));
    }

    /** Signals the refund's run, or replaces one that has ignored the sweep for a whole lease. Returns whether a run was started. */
    private static boolean wakeOrReplace(
            OverdueRefunds overdueRefunds, WorkflowClient client, Duration lease, Overdue overdue) {
        RefundKey key = overdue.refund().key();
        WorkflowExecutionDescription run = openRun(client, key);
        // At a gate a signal changes nothing, and those of a backlog would cost Temporal more than its refunds do.
        if (run != null && run.getRawDescription().getPendingActivitiesCount() > 0) {
            return false;
        }
        // The refund may have made progress since the page was read.
        if (run != null
                && overdue.unanswered().compareTo(lease) >= 0
                && !awaitsAFreeWorker(run.getRawDescription())
                && overdueRefunds.hasBeenDueFor(key, lease)) {
            terminate(client, key, run);
        }
        boolean started = RefundStarts.startOrWake(client, overdue.refund());
        if (started) {
            overdueRefunds.reportStarted();
        }
        return started;
    }

    private static @Nullable WorkflowExecutionDescription openRun(WorkflowClient client, RefundKey key) {
        try {
            var run = client.newUntypedWorkflowStub(WorkflowIds.of(key)).describe();
            return run.getStatus() == WorkflowExecutionStatus.WORKFLOW_EXECUTION_STATUS_RUNNING ? run : null;
        } catch (WorkflowNotFoundException none) {
            return null;
        }
    }

    // A run sticks to its worker, even one that hangs or cannot reach the database or the provider. A new run may get
    // another worker.
    private static void terminate(WorkflowClient client, RefundKey key, WorkflowExecutionDescription run) {
        try {
            client.newUntypedWorkflowStub(WorkflowTargetOptions.newBuilder()
                            .setWorkflowExecution(run.getExecution())
                            .build())
                    .terminate("its refund is overdue, and it did not answer the sweep");
            LOG.warn("the run of refund {} did not answer and is replaced", key);
        } catch (WorkflowNotFoundException ended) {
            LOG.debug("refund {} has no run to terminate", key);
        }
    }

    private static boolean awaitsAFreeWorker(DescribeWorkflowExecutionResponse run) {
        var task = run.getPendingWorkflowTask();
        return task.getAttempt() == 1
                && task.getState() == PendingWorkflowTaskState.PENDING_WORKFLOW_TASK_STATE_SCHEDULED;
    }

    private static List<Overdue> page(OverdueRefunds overdueRefunds, Duration after) {
        return Stream.of(overdueRefunds.overdue(PAGE, after), overdueRefunds.noLongerHeld(PAGE))
                .flatMap(List::stream)
                .toList();
    }

    private static void match(OverdueRefunds overdueRefunds) {
        int matched = overdueRefunds.matchOrphans(PAGE);
        if (matched > 0) {
            LOG.info("matched {} pieces of evidence that came before their refund was known", matched);
        }
    }

    /** {@code wake} returns whether the refund had no run. {@code match} runs last, so that it delays no refund. */
    Sweep(Supplier<List<Overdue>> overdue, Predicate<Overdue> wake, Runnable match) {
        this.overdue = overdue;
        this.wake = wake;
        this.match = match;
    }

    /** Runs one pass. If the database or Temporal is unavailable, logs it and leaves the rest to the next pass. */
    // A fixed delay, so that a slow pass is not followed by a burst.
    @Scheduled(fixedDelayString = "${refunds.sweep-every:5s}", initialDelayString = "${refunds.sweep-every:5s}")
    public void pass() {
        try {
            for (int pages = 0; pages < MAX_PAGES && hadLostTheirRuns(overdue.get()); pages++) {
                LOG.debug("most of that page had no run: the next one follows at once");
            }
            match.run();
        } catch (DatabaseFailedException | CommitUnknownException | WorkflowServiceException e) {
            LOG.warn("this sweep pass failed, the next one will retry: {}", e.getMessage());
        }
    }

    /** Wakes the page's refunds. Returns whether most had no run, which suggests that there are more. */
    private boolean hadLostTheirRuns(List<Overdue> page) {
        if (page.isEmpty()) {
            return false;
        }
        int started = 0;
        for (Overdue refund : page) {
            long began = System.nanoTime();
            started += wakeOrStart(refund) ? 1 : 0;
            Backpressure.relieve(began, page.size());
        }
        LOG.info(
                "swept {} refunds: {} had no run and got one, the others were woken or wait at a gate",
                page.size(),
                started);
        return started > page.size() / 2;
    }

    // A refund that cannot be woken (Temporal limits the signals per run) must not block the rest of the page in every
    // pass.
    private boolean wakeOrStart(Overdue overdue) {
        try {
            return wake.test(overdue);
        } catch (WorkflowServiceException e) {
            Status status = Status.fromThrowable(e);
            if (SERVER_WIDE_ERRORS.contains(status.getCode())) {
                throw e;
            }
            LOG.warn("refund {} could not be woken: {}", overdue.refund().key(), status);
            return false;
        }
    }
}
