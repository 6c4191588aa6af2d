package dev.refundfence.app.temporal;

import dev.refundfence.app.dispatch.Dispatcher;
import dev.refundfence.engine.worker.ProviderCall;
import io.temporal.worker.WorkerFactory;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;

/**
 * Starts Temporal's workers and the dispatcher after all other beans, and stops them first.
 *
 * <p>On stop, this instance takes no new work. Provider calls in flight finish before the connection pool closes, so that their responses
 * are stored. Temporal gives the remaining steps of those refunds to another instance, or to this one after its restart.
 */
class Workers implements SmartLifecycle {

    private static final Logger LOG = LoggerFactory.getLogger(Workers.class);

    // Longer than a payment read plus a send with the usual timeouts, and shorter than a typical grace period of 30 s.
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(27);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private final WorkerFactory factory;
    private final Dispatcher dispatcher;
    private final ProviderCall calls;

    Workers(WorkerFactory factory, Dispatcher dispatcher, ProviderCall calls) {
        this.factory = factory;
        this.dispatcher = dispatcher;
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
        long deadline = System.nanoTime() + STOP_TIMEOUT.toNanos();
        dispatcher.stop();
        factory.shutdown();
        LOG.info("workers are stopping");

        awaitDispatcher(deadline);
        factory.awaitTermination(timeLeft(deadline).toMillis(), TimeUnit.MILLISECONDS);
        while (calls.unstoredResultCount() > 0 && timeLeft(deadline).isPositive()) {
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }

        if (calls.unstoredResultCount() > 0) {
            LOG.warn(
                    "{} provider responses could not be stored; they are in the log, and their refunds will be looked up at the provider",
                    calls.unstoredResultCount());
        } else if (factory.isTerminated()) {
            LOG.info("workers have stopped, and no call is in flight");
        } else {
            LOG.warn(
                    "a step was still running after {} s; if its response is lost, the refund will be looked up at the provider",
                    STOP_TIMEOUT.toSeconds());
        }
    }

    private void awaitDispatcher(long deadline) {
        try {
            if (!dispatcher.awaitEnd(timeLeft(deadline))) {
                LOG.warn(
                        "the dispatcher was still starting a workflow or making a lookup at shutdown; that work will be retried");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static Duration timeLeft(long deadline) {
        return Duration.ofNanos(Math.max(0, deadline - System.nanoTime()));
    }

    @Override
    public boolean isRunning() {
        return factory.isStarted() && !factory.isShutdown();
    }
}
