package dev.refundfence.app.dispatch;

import dev.refundfence.engine.batch.BatchProviders;
import dev.refundfence.engine.batch.BatchRunner;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.intake.RefundIntake;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.stereotype.Component;

/** Runs the {@link BatchRunner} for uploaded files of refunds. Validation has its own thread, because it may wait for providers. */
@Component
final class BatchThreads implements SmartLifecycle {
    private static final Logger LOG = LoggerFactory.getLogger(BatchThreads.class);
    private static final Duration IDLE_PAUSE = Duration.ofMillis(500);
    private static final Duration BATCH_LEASE = Duration.ofSeconds(5);

    private final BatchRunner runner;
    private final CountDownLatch stopping = new CountDownLatch(1);
    private volatile List<Thread> threads = List.of();

    BatchThreads(Transactions transactions, RefundIntake intake, BatchProviders providers) {
        this.runner = new BatchRunner(transactions, intake, providers, BATCH_LEASE);
    }

    @Override
    public void start() {
        threads = List.of(
                Thread.ofPlatform()
                        .daemon()
                        .name("batch-check")
                        .start(() -> repeatUntilStopped(runner::checkUploadedBatches)),
                Thread.ofPlatform()
                        .daemon()
                        .name("batch-run")
                        .start(() -> repeatUntilStopped(runner::advanceStartedBatches)));
    }

    /** Waits briefly for the threads. If a step is cut off by the shutdown, the next instance that takes its batch repeats it. */
    @Override
    public void stop() {
        stopping.countDown();
        try {
            for (Thread thread : threads) {
                thread.join(BATCH_LEASE);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        threads = List.of();
    }

    @Override
    public boolean isRunning() {
        return !threads.isEmpty();
    }

    private void repeatUntilStopped(BooleanSupplier step) {
        try {
            Duration pause = IDLE_PAUSE;
            while (!stopping.await(pause.toNanos(), TimeUnit.NANOSECONDS)) {
                pause = tryStep(step) ? Duration.ZERO : IDLE_PAUSE;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static boolean tryStep(BooleanSupplier step) {
        try {
            return step.getAsBoolean();
        } catch (RuntimeException e) {
            LOG.warn("the open batches could not be read, will retry: {}", e.getMessage());
            return false;
        }
    }
}
