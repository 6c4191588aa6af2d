package dev.refundfence.app.temporal;

import dev.refundfence.app.dispatch.Dispatcher;
import dev.refundfence.engine.calls.ProviderCall;
import dev.refundfence.engine.fence.Claims;
import dev.refundfence.sql.DatabaseFailedException;
import io.temporal.worker.WorkerFactory;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;

/**
 * Starts Temporal's workers and the dispatcher (the loop that wakes due refunds) after all other beans, and stops them first.
 *
 * <p>On stop, the dispatcher ends, and this instance claims (takes for a provider call) no more refunds. It finishes those that it has
 * claimed, because no other worker may take them before the claim expires. Calls in flight end before the connection pool closes, because
 * their replies must be
 * stored.
 */
class Workers implements SmartLifecycle {

    private static final Logger LOG = LoggerFactory.getLogger(Workers.class);

    // Temporal's default. A stopping worker cancels its polls, and loses a task that was already on its way. That task
    // may be for a refund that this instance has claimed, and Temporal resends it only after this time.
    private static final Duration WORKFLOW_TASK_TIMEOUT = Duration.ofSeconds(10);

    // How long a stop waits for claimed refunds to finish. Other workers take over the rest when their claims expire.
    private static final Duration DRAIN_TIMEOUT = WORKFLOW_TASK_TIMEOUT.plusSeconds(5);

    // The limit for the whole stop. The extra 12 seconds exceed the usual connect and read time-outs of a provider
    // call; a slower reply may be lost.
    private static final Duration STOP_TIMEOUT = DRAIN_TIMEOUT.plusSeconds(12);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private final WorkerFactory factory;
    private final Dispatcher dispatcher;
    private final Claims claims;
    private final ProviderCall calls;

    Workers(WorkerFactory factory, Dispatcher dispatcher, Claims claims, ProviderCall calls) {
        this.factory = factory;
        this.dispatcher = dispatcher;
        this.claims = claims;
        this.calls = calls;
    }

    @Override
    public void start() {
        factory.start();
        dispatcher.start();
        LOG.info("workers are polling");
    }

    @Override
    public void stop() {
        long started = System.nanoTime();
        stopDispatcher();
        int left = drainAndCountOpenClaims(started);
        factory.shutdown();
        factory.awaitTermination(STOP_TIMEOUT.toNanos() - (System.nanoTime() - started), TimeUnit.NANOSECONDS);
        while (calls.unstoredResultCount() > 0 && System.nanoTime() - started < STOP_TIMEOUT.toNanos()) {
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
        if (calls.unstoredResultCount() > 0) {
            LOG.warn(
                    "{} replies could not be stored; they are in the log, and will be looked up",
                    calls.unstoredResultCount());
        } else if (factory.isTerminated()) {
            LOG.info("workers have stopped; no call was in flight, and {} claims are left to their lease", left);
        } else {
            LOG.warn(
                    "a call was still in flight after {} s; its reply may be lost and will be looked up",
                    STOP_TIMEOUT.toSeconds());
        }
    }

    private void stopDispatcher() {
        dispatcher.stop();
        try {
            if (!dispatcher.awaitEnd(WORKFLOW_TASK_TIMEOUT)) {
                LOG.warn("a start or a look-up of the dispatcher has not ended; its work will be due again");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private int drainAndCountOpenClaims(long started) {
        try {
            int left = claims.countOpenClaims();
            while (left > 0 && System.nanoTime() - started < DRAIN_TIMEOUT.toNanos()) {
                LockSupport.parkNanos(POLL_INTERVAL.toNanos());
                left = claims.countOpenClaims();
            }
            return left;
        } catch (DatabaseFailedException e) {
            LOG.warn("open claims could not be counted: {}", e.getMessage());
            return 0;
        }
    }

    @Override
    public boolean isRunning() {
        return factory.isStarted() && !factory.isShutdown();
    }
}
