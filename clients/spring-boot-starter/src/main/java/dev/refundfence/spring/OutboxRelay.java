package dev.refundfence.spring;

import dev.refundfence.client.TraceParent;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.scheduling.concurrent.CustomizableThreadFactory;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.Assert;

/**
 * The background threads that send the outbox's rows to Refund Fence, poll for outcomes and call the listeners. Every instance of the
 * application runs one relay, and the relays share the work. Thread-safe.
 */
public final class OutboxRelay implements SmartLifecycle {

    private static final Logger LOG = LoggerFactory.getLogger(OutboxRelay.class);
    private static final long IDLE_POLL_MILLIS = 1_000;
    private static final long HOUSEKEEPING_INTERVAL_SECONDS = 30;
    private static final long STOP_TIMEOUT_SECONDS = 5;

    private final Outbox outbox;
    private final Delivery delivery;
    private final RefundFenceProperties.OutboxSettings settings;
    private final Semaphore wakeUps = new Semaphore(0);
    private volatile @Nullable ExecutorService threads;

    OutboxRelay(Outbox outbox, Delivery delivery, RefundFenceProperties.OutboxSettings settings) {
        this.outbox = outbox;
        this.delivery = delivery;
        this.settings = settings;
    }

    /**
     * For tests: sends or polls every unfinished row once, whether or not it is due, and returns after the listeners have run. Runs on the
     * calling thread, which must not be in a transaction. No background thread may process the rows, so use
     * {@code @AutoConfigureFakeRefundClient} or set {@code refund-fence.outbox.threads=0}.
     */
    public void drain() {
        Assert.state(
                !TransactionSynchronizationManager.isActualTransactionActive(),
                "drain() sends only committed requests, so it cannot run in a transaction. Remove @Transactional from the test");
        outbox.makeAllDue();
        boolean more = true;
        while (more) {
            more = processNextDueRow(0);
        }
    }

    /**
     * Makes the relay process the refund with this key now. It retries the request if that is undelivered, and otherwise reads the refund's
     * status. Does nothing for an unknown key. Call this method outside a transaction.
     */
    public void recheck(String key) {
        outbox.makeDue(key);
        wake();
    }

    void wake() {
        if (wakeUps.availablePermits() < settings.threads()) {
            wakeUps.release();
        }
    }

    private boolean processNextDueRow(long dueBy) {
        Outbox.Claim claim = outbox.claim(dueBy, settings.lease());
        if (claim != null) {
            // Sending a row joins the OpenTelemetry trace in which it was added. Polling does not, as it can last days.
            TraceParent.runIn(claim.delivered() ? null : claim.traceParent(), () -> delivery.processRow(claim));
        }
        return claim != null;
    }

    private void processRowsUntilStopped(ExecutorService pool) {
        try {
            while (!pool.isShutdown()) {
                if (!runLoggingFailures(() -> processNextDueRow(outbox.now()))) {
                    var unused = wakeUps.tryAcquire(IDLE_POLL_MILLIS, TimeUnit.MILLISECONDS);
                }
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private void runHousekeeping(ExecutorService pool) {
        try {
            while (!pool.isShutdown()) {
                runLoggingFailures(() -> {
                    // Read the table's location again each time, because a failover or a credential rotation can change
                    // the database's server or login.
                    outbox.locateRelayTable();
                    outbox.addFeedIfMissing();
                    outbox.prunePaymentsAndPaidRefunds(settings.retention());
                    return true;
                });
                TimeUnit.SECONDS.sleep(HOUSEKEEPING_INTERVAL_SECONDS);
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    // Catches Error too: a listener's NoClassDefFoundError must not end a thread that delivers other refunds.
    private static boolean runLoggingFailures(BooleanSupplier work) {
        try {
            return work.getAsBoolean();
        } catch (RuntimeException | Error e) {
            LOG.error("Processing the refund outbox failed, and will be retried", e);
            return false;
        }
    }

    @Override
    public void start() {
        var factory = new CustomizableThreadFactory("refund-outbox-");
        ExecutorService pool = Executors.newCachedThreadPool(factory);
        for (int i = 0; i < settings.threads(); i++) {
            pool.execute(() -> processRowsUntilStopped(pool));
        }
        if (settings.threads() > 0) {
            pool.execute(() -> runHousekeeping(pool));
        }
        threads = pool;
    }

    /** Interrupts the relay's threads. The outbox rows that they were working on are retried later, by any running instance. */
    @Override
    public void stop() {
        ExecutorService pool = threads;
        threads = null;
        if (pool != null) {
            pool.shutdownNow();
            try {
                if (!pool.awaitTermination(STOP_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                    LOG.warn("A refund listener is still running {} s after shutdown started", STOP_TIMEOUT_SECONDS);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public boolean isRunning() {
        return threads != null;
    }
}
