package dev.refundfence.app.dispatch;

import dev.refundfence.activity.DiscardedCancels;
import dev.refundfence.activity.WorkflowCancels;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.dispatch.Admissions;
import dev.refundfence.engine.dispatch.PermitBalances;
import dev.refundfence.engine.worker.OutflowCalls;
import dev.refundfence.http.task.PollingTask;
import dev.refundfence.http.task.TaskWatch;
import dev.refundfence.refund.ValidRefundRequest;
import io.grpc.StatusRuntimeException;
import io.opentelemetry.context.Context;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowServiceException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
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

    // A round calls only the database, where every statement has a timeout.
    private static final Duration ROUND_LIMIT = Duration.ofMinutes(2);

    private final Admissions admissions;
    private final PermitBalances permitBalances;
    private final OutflowCalls outflowCalls;
    private final RefundRuns runs;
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
            WorkflowCancels cancels,
            WorkflowClient client,
            TaskWatch watch) {
        this.admissions = admissions;
        this.permitBalances = permitBalances;
        this.outflowCalls = outflowCalls;
        this.runs = new RefundRuns(client, admissions, new DiscardedCancels(client, cancels));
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
        inBackground(Context.current().wrap(() -> runs.startOrWake(refund, true)));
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
            case Admissions.AdmittedRefund refund -> runs.handOver(refund);
            case Admissions.Lookup lookUp -> lookUp(lookUp);
        }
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
