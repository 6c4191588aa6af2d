package dev.refundfence.app.dispatch;

import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.batch.Withdrawals;
import dev.refundfence.engine.calls.OutflowCalls;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.dispatch.Admissions;
import dev.refundfence.engine.dispatch.PermitBalances;
import dev.refundfence.http.task.PollingTask;
import dev.refundfence.http.task.TaskWatch;
import dev.refundfence.refund.ValidRefundRequest;
import dev.refundfence.workflow.contract.RefundStarts;
import dev.refundfence.workflow.contract.TaskQueues;
import dev.refundfence.workflow.contract.WorkflowIds;
import io.grpc.StatusRuntimeException;
import io.opentelemetry.context.Context;
import io.temporal.api.enums.v1.PendingWorkflowTaskState;
import io.temporal.api.enums.v1.WorkflowExecutionStatus;
import io.temporal.api.workflowservice.v1.DescribeWorkflowExecutionResponse;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowExecutionDescription;
import io.temporal.client.WorkflowNotFoundException;
import io.temporal.client.WorkflowServiceException;
import io.temporal.client.WorkflowTargetOptions;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.NestedExceptionUtils;

/**
 * Keeps provider calls within the rate limits (docs/explanation/dispatcher.md). {@link Admissions} selects ("admits") the due work that
 * fits within each provider's rate limit. This class starts or wakes the workflow of each admitted refund, and runs the admitted lookups
 * that belong to no workflow. If a workflow has a timer for its refund, the dispatcher steps in only when the refund is queued or overdue.
 * Each instance runs one dispatcher. No backlog is kept in memory: if a start fails or the process dies, the admission expires and the
 * refund becomes due again. Thread-safe.
 */
public final class Dispatcher {

    private static final Logger LOG = LoggerFactory.getLogger(Dispatcher.class);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    private static final Duration IDLE_POLL_INTERVAL = Duration.ofMillis(500);
    private static final Duration PAUSE_AFTER_FAILURE = Duration.ofSeconds(1);

    // How long a busy worker may need to claim a refund once it has the workflow task. It must be well below the 8
    // seconds after which a worker with a hanging local activity gets a new task.
    private static final Duration TIME_TO_CLAIM = Duration.ofSeconds(4);

    // A round calls only the database, where every statement has a timeout.
    private static final Duration ROUND_LIMIT = Duration.ofMinutes(2);

    private final Admissions admissions;
    private final PermitBalances permitBalances;
    private final OutflowCalls outflowCalls;
    private final Withdrawals withdrawals;
    private final WorkflowClient client;
    private final TaskWatch watch;
    private final PollingTask rounds;
    private final IdlePolling idlePolling;
    // The executor has no limit of its own, because Admissions limits how much work is admitted at once.
    private final ExecutorService threads = Executors.newThreadPerTaskExecutor(
            Thread.ofVirtual().name("dispatch-", 0).factory());
    private volatile long pausedUntilNanos = System.nanoTime();

    public Dispatcher(
            Transactions transactions,
            Admissions admissions,
            PermitBalances permitBalances,
            OutflowCalls outflowCalls,
            Withdrawals withdrawals,
            WorkflowClient client,
            TaskWatch watch) {
        this.admissions = admissions;
        this.permitBalances = permitBalances;
        this.outflowCalls = outflowCalls;
        this.withdrawals = withdrawals;
        this.client = client;
        this.watch = watch;
        this.rounds = new PollingTask("dispatcher", ROUND_LIMIT, watch);
        this.idlePolling = new IdlePolling(IDLE_POLL_INTERVAL, transactions::commitCount, System::nanoTime);
    }

    /** Starts the thread that picks up due refunds and lookups: ten times a second, or twice while idle. Call it once. */
    public void start() {
        rounds.start(POLL_INTERVAL, () -> {
            if (idlePolling.tryToPoll() || admissions.hadDueWork()) {
                dispatchDueWork();
            }
            return false;
        });
    }

    /**
     * Stops admitting work, and keeps this instance's workers from claiming more refunds. Work that is already admitted is still started.
     * Returns immediately.
     */
    public void stop() {
        admissions.close();
        rounds.stop();
    }

    /** After {@link #stop}: waits until all workflow starts and lookups have ended, and returns whether they did in that time. */
    public boolean awaitEnd(Duration atMost) throws InterruptedException {
        long deadline = System.nanoTime() + atMost.toNanos();
        boolean hasRoundEnded = rounds.awaitEnd(atMost);
        threads.shutdown();
        return threads.awaitTermination(deadline - System.nanoTime(), TimeUnit.NANOSECONDS) && hasRoundEnded;
    }

    private void dispatchDueWork() {
        if (System.nanoTime() - pausedUntilNanos < 0) {
            return;
        }
        try {
            admissions.admitDueWork().forEach(work -> inBackground(() -> dispatch(work)));
        } catch (RuntimeException e) {
            LOG.warn("the dispatcher could not poll for due work, will retry", e);
            pausedUntilNanos = System.nanoTime() + PAUSE_AFTER_FAILURE.toNanos();
        }
    }

    /**
     * Starts, in the background, the workflow of a new refund for which the rate limit had room when it was accepted. The workflow
     * continues the request's trace.
     */
    public void startWorkflowAtOnce(ValidRefundRequest refund) {
        inBackground(Context.current().wrap(() -> RefundStarts.startEagerlyOrWake(client, refund)));
    }

    private void inBackground(Runnable task) {
        try {
            threads.execute(() -> {
                try {
                    watch.run("dispatch", TaskWatch.USUAL_LIMIT, task);
                } catch (StatusRuntimeException | WorkflowServiceException e) {
                    // No stack trace, because an outage of Temporal causes this for every due refund.
                    LOG.warn(
                            "a workflow could not be started, and will be retried: {}",
                            NestedExceptionUtils.getMostSpecificCause(e).toString());
                } catch (RuntimeException e) {
                    LOG.warn("a refund or lookup could not be started, and will be retried", e);
                }
            });
        } catch (RejectedExecutionException stopped) {
            LOG.info(
                    "this instance is shutting down, so a due refund is left for another instance or the next startup");
        }
    }

    private void dispatch(Admissions.Work work) {
        switch (work) {
            case Admissions.AdmittedRefund refund -> startOrWakeWorkflow(refund);
            case Admissions.Lookup lookUp -> lookUp(lookUp);
        }
    }

    private void startOrWakeWorkflow(Admissions.AdmittedRefund refund) {
        WorkflowExecutionDescription stuck = refund.previousAdmissionExpired() ? findStuckRun(refund) : null;
        if (stuck != null) {
            replaceRun(refund, stuck);
        } else {
            startOrWake(refund);
        }
    }

    private void startOrWake(Admissions.AdmittedRefund refund) {
        if (refund.attempt() > 0) {
            RefundStarts.wakeOrStart(client, refund.request());
        } else {
            RefundStarts.startEagerlyOrWake(client, refund.request());
        }
    }

    // Finds a run that was woken for a due refund, but has not claimed it in time. Temporal keeps giving a run's tasks
    // to the same worker, even one that hangs, and a paused activity never times out.
    private @Nullable WorkflowExecutionDescription findStuckRun(Admissions.AdmittedRefund refund) {
        RefundKey key = refund.request().key();
        WorkflowExecutionDescription run;
        try {
            run = client.newUntypedWorkflowStub(WorkflowIds.forRefund(key)).describe();
        } catch (WorkflowNotFoundException none) {
            LOG.debug("refund {} has no workflow run", key, none);
            return null;
        }
        boolean hasNoWorker = !run.getTaskQueue().equals(TaskQueues.REFUNDS);
        // Check the database last: during an outage of Temporal, describe() blocks, and the run may claim its refund
        // meanwhile.
        boolean isStuck = run.getStatus() == WorkflowExecutionStatus.WORKFLOW_EXECUTION_STATUS_RUNNING
                && (!isRunOf(key, run) || hasNoWorker || !isOnlyDelayed(run.getRawDescription()))
                && admissions.isUnclaimed(refund);
        return isStuck ? run : null;
    }

    // Temporal on MySQL may ignore case in workflow IDs, and return the run of Ab1 when asked for aB1. That result is a
    // stale copy, which appears to wait for a worker forever.
    private static boolean isRunOf(RefundKey key, WorkflowExecutionDescription run) {
        return run.getExecution().getWorkflowId().equals(WorkflowIds.forRefund(key));
    }

    private void replaceRun(Admissions.AdmittedRefund refund, WorkflowExecutionDescription stuck) {
        RefundKey key = refund.request().key();
        boolean isCancelRequested = isRunOf(key, stuck)
                && stuck.getRawDescription().getWorkflowExtendedInfo().getCancelRequested();
        if (isCancelRequested) {
            // Before the new run starts, because it could send the refund immediately.
            withdrawals.cancelFromWorkflow(key);
        }
        try {
            client.newUntypedWorkflowStub(WorkflowTargetOptions.newBuilder()
                            .setWorkflowExecution(stuck.getExecution())
                            .build())
                    .terminate(
                            "The refund continues in a new run with the same id, because this run did not claim it in time.");
            LOG.warn("the workflow run of refund {} did not claim the refund in time, and is being replaced", key);
            startOrWake(refund);
            if (isCancelRequested) {
                // A refund that is still claimed could not be cancelled above. The new run looks it up first, and then
                // cancels it or reports that it is too late.
                client.newUntypedWorkflowStub(WorkflowIds.forRefund(key)).cancel();
            }
        } catch (WorkflowNotFoundException ended) {
            LOG.debug("the workflow run of refund {} has already closed", key, ended);
        }
    }

    /** Whether the run's workflow task waits for a worker, or has only just got one, as happens in a backlog. */
    private static boolean isOnlyDelayed(DescribeWorkflowExecutionResponse run) {
        var task = run.getPendingWorkflowTask();
        Instant startedAt = Instant.ofEpochSecond(
                task.getStartedTime().getSeconds(), task.getStartedTime().getNanos());
        return task.getAttempt() == 1
                && (task.getState() == PendingWorkflowTaskState.PENDING_WORKFLOW_TASK_STATE_SCHEDULED
                        || startedAt.plus(TIME_TO_CLAIM).isAfter(Instant.now()));
    }

    private void lookUp(Admissions.Lookup lookUp) {
        // If the lookup throws (say, the database fails), this provider's lookups pause as long as if it had rejected
        // the call.
        Duration pause = OutflowCalls.PAUSE_AFTER_REJECTION;
        String provider = lookUp.permits().provider();
        Long outflowId = lookUp.outflowId();
        try {
            pause = permitBalances.runWithPermits(
                    lookUp.permits(),
                    () -> outflowId == null
                            ? outflowCalls.readPaymentIfDueAndGetPause(
                                    provider,
                                    Objects.requireNonNull(lookUp.caller()),
                                    Objects.requireNonNull(lookUp.paymentId()))
                            : outflowCalls.lookUp(provider, outflowId));
        } finally {
            admissions.lookupFinished(lookUp, pause);
        }
    }
}
