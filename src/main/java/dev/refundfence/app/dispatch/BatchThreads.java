package dev.refundfence.app.dispatch;

import dev.refundfence.engine.batch.BatchRunner;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.http.task.PollingTask;
import dev.refundfence.http.task.TaskWatch;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.stereotype.Component;

/** Runs the {@link BatchRunner} for uploaded files of refunds. Checks and counts have their own threads, because they may take long. */
@Component
final class BatchThreads implements SmartLifecycle {
    private static final Logger LOG = LoggerFactory.getLogger(BatchThreads.class);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    private static final Duration IDLE_POLL_INTERVAL = Duration.ofSeconds(2);
    private static final Duration STOP_LIMIT = Duration.ofSeconds(5);
    private static final Duration COUNT_LIMIT = Duration.ofMinutes(30);

    // Counting 100,000 lines takes seconds, so pause for 19 times as long after each count. Counting then uses 5% of
    // the time.
    private static final int PAUSES_PER_COUNT = 19;

    private final Transactions transactions;
    private final BatchRunner runner;
    private final PollingTask checks;
    private final PollingTask runs;
    private final PollingTask counts;
    // Used only by the thread that counts.
    private long nextCountAtNanos = System.nanoTime();
    private volatile boolean isRunning;

    BatchThreads(Transactions transactions, BatchRunner runner, TaskWatch watch) {
        this.transactions = transactions;
        this.runner = runner;
        this.checks = new PollingTask("batch-check", TaskWatch.USUAL_LIMIT, watch);
        this.runs = new PollingTask("batch-run", TaskWatch.USUAL_LIMIT, watch);
        this.counts = new PollingTask("batch-count", COUNT_LIMIT, watch);
    }

    @Override
    public void start() {
        startPolling(checks, () -> tryStep(runner::checkUploadedBatches));
        startPolling(runs, () -> tryStep(runner::advanceStartedBatches));
        startPolling(counts, this::countIfDue);
        isRunning = true;
    }

    private void startPolling(PollingTask task, BooleanSupplier step) {
        var idlePolling = new IdlePolling(IDLE_POLL_INTERVAL, transactions::commitCount, System::nanoTime);
        task.start(POLL_INTERVAL, () -> idlePolling.tryToPoll() && step.getAsBoolean());
    }

    private boolean countIfDue() {
        long start = System.nanoTime();
        if (start - nextCountAtNanos >= 0) {
            tryStep(runner::countUnpaidLines);
            long end = System.nanoTime();
            nextCountAtNanos = end + PAUSES_PER_COUNT * (end - start);
        }
        return false;
    }

    /** Waits briefly for the threads. If a step is cut off by the shutdown, the next instance that takes its batch repeats it. */
    @Override
    public void stop() {
        checks.stop();
        runs.stop();
        counts.stop();
        checks.awaitEnd(STOP_LIMIT);
        runs.awaitEnd(STOP_LIMIT);
        counts.awaitEnd(STOP_LIMIT);
        isRunning = false;
    }

    @Override
    public boolean isRunning() {
        return isRunning;
    }

    private static boolean tryStep(BooleanSupplier step) {
        try {
            return step.getAsBoolean();
        } catch (RuntimeException e) {
            LOG.warn("could not load the open batches, will retry: {}", e.getMessage());
            return false;
        }
    }
}
