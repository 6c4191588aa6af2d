package dev.refundfence.app;

import dev.refundfence.activity.ProviderCall;
import dev.refundfence.sql.DatabaseFailedException;
import dev.refundfence.store.job.Claims;
import dev.refundfence.store.job.RateLimitedClaims;
import io.temporal.worker.WorkerFactory;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;

/**
 * Starts the workers last and stops them first. On stop both lanes close, so that no refund is claimed any more; those that are claimed are
 * carried to their end, for nobody else may touch them before their lease is over; and a call in flight ends before the connection pool
 * closes: its reply is evidence that must be stored.
 */
class Workers implements SmartLifecycle {

    private static final Logger LOG = LoggerFactory.getLogger(Workers.class);

    // Longer than a provider's connect and read time-outs together with the storing of the reply.
    private static final Duration LONGEST_STOP = Duration.ofSeconds(20);

    // A refund's whole way takes less when nothing is wrong; what takes longer is left to the lease.
    private static final Duration LONGEST_WAY = Duration.ofSeconds(8);

    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(100);

    private final WorkerFactory factory;
    private final WorkerFactory gates;
    private final RateLimitedClaims lanes;
    private final Claims claims;
    private final ProviderCall calls;

    Workers(WorkerFactory factory, TemporalConfiguration.GateWorkers gates, Claims claims, ProviderCall calls) {
        this.factory = factory;
        this.gates = gates.factory();
        this.lanes = gates.lanes();
        this.claims = claims;
        this.calls = calls;
    }

    @Override
    public void start() {
        factory.start();
        gates.start();
        LOG.info("workers are polling");
    }

    @Override
    public void stop() {
        long started = System.nanoTime();
        lanes.closeFastLane();
        // To its end, and not only asked to pause: a claim that came in after the last look would be left behind.
        gates.shutdown();
        gates.awaitTermination(LONGEST_WAY.toNanos(), TimeUnit.NANOSECONDS);
        int left = awaitEndOfClaims(started);
        factory.shutdown();
        factory.awaitTermination(LONGEST_STOP.toNanos() - (System.nanoTime() - started), TimeUnit.NANOSECONDS);
        while (calls.unstoredResults() > 0 && System.nanoTime() - started < LONGEST_STOP.toNanos()) {
            LockSupport.parkNanos(BETWEEN_LOOKS.toNanos());
        }
        if (calls.unstoredResults() > 0) {
            LOG.warn(
                    "{} replies could not be stored; they are in the log, and will be looked up",
                    calls.unstoredResults());
        } else if (factory.isTerminated()) {
            LOG.info("workers have stopped; no call was in flight, and {} claims are left to their lease", left);
        } else {
            LOG.warn(
                    "a call was still in flight after {} s; its reply may be lost and will be looked up",
                    LONGEST_STOP.toSeconds());
        }
    }

    private int awaitEndOfClaims(long started) {
        try {
            int left = claims.held();
            while (left > 0 && System.nanoTime() - started < LONGEST_WAY.toNanos()) {
                LockSupport.parkNanos(BETWEEN_LOOKS.toNanos());
                left = claims.held();
            }
            return left;
        } catch (DatabaseFailedException e) {
            LOG.warn("which claims are open is not known: {}", e.getMessage());
            return 0;
        }
    }

    @Override
    public boolean isRunning() {
        return factory.isStarted() && !factory.isShutdown();
    }
}
