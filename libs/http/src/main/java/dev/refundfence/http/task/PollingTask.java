package dev.refundfence.http.task;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/**
 * Repeats a step on a thread of its own, whatever the step throws. It is not {@code @Scheduled}, because its owner decides when in the
 * shutdown it stops, and because Spring Boot's scheduler runs all tasks with a fixed delay on one thread. Thread-safe.
 */
public final class PollingTask {

    private static final Logger LOG = LoggerFactory.getLogger(PollingTask.class);

    private final String name;
    private final Duration limit;
    private final TaskWatch watch;
    private final ThreadPoolTaskScheduler scheduler = new ThreadPoolTaskScheduler();

    /** A step that lasts longer than {@code limit} counts as hanging. No thread exists before {@link #start}. */
    public PollingTask(String name, Duration limit, TaskWatch watch) {
        this.name = name;
        this.limit = limit;
        this.watch = watch;
        scheduler.setThreadNamePrefix(name + "-");
        scheduler.setDaemon(true);
        scheduler.setErrorHandler(failure -> LOG.error("the task {} failed, and will run again", name, failure));
        scheduler.initialize();
    }

    /**
     * Runs {@code step} immediately. Repeats it immediately whenever it returns true, and otherwise after {@code pause}. Call this method
     * once.
     */
    public void start(Duration pause, BooleanSupplier step) {
        var unused = scheduler.scheduleWithFixedDelay(() -> repeatWhileBusy(step), pause);
    }

    private void repeatWhileBusy(BooleanSupplier step) {
        var isBusy = new AtomicBoolean(true);
        while (isBusy.get() && !scheduler.getScheduledExecutor().isShutdown()) {
            watch.run(name, limit, () -> isBusy.set(step.getAsBoolean()));
        }
    }

    /** Starts no further step, and lets one in progress finish. Returns immediately. */
    public void stop() {
        scheduler.initiateShutdown();
    }

    /** After {@link #stop}: waits for a step in progress, and returns whether it has ended. An interrupt ends the wait, and stays set. */
    public boolean awaitEnd(Duration atMost) {
        try {
            return scheduler.getScheduledExecutor().awaitTermination(atMost.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
