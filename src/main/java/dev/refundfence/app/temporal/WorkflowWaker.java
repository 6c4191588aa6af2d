package dev.refundfence.app.temporal;

import dev.refundfence.core.RefundKey;
import dev.refundfence.refund.RefundRequest;
import dev.refundfence.store.query.RefundQueries;
import io.opentelemetry.context.Context;
import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts and signals workflows in the background, so that HTTP responses do not wait for Temporal. If Temporal is
 * unavailable or the queue is full, the sweep wakes the refund later. Thread-safe.
 */
public final class WorkflowWaker implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(WorkflowWaker.class);

    private static final int THREADS = 4;
    // A large file is accepted faster than Temporal starts its workflows. The queue takes only a few megabytes, because
    // start() drops the metadata, which can be 64 KiB per refund.
    private static final int QUEUE_SIZE = 20_000;
    private static final Duration IDLE = Duration.ofSeconds(30);

    private final Consumer<RefundRequest> start;
    private final Consumer<RefundRequest> signal;
    private final RefundQueries refunds;
    private final ThreadPoolExecutor threads = new ThreadPoolExecutor(
            THREADS,
            THREADS,
            IDLE.toSeconds(),
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(QUEUE_SIZE),
            Thread.ofPlatform().daemon().name("waking-", 0).factory(),
            new ThreadPoolExecutor.DiscardPolicy());

    /** {@code start} starts the workflow of a new refund; {@code signal} wakes the workflow of any refund. */
    public WorkflowWaker(Consumer<RefundRequest> start, Consumer<RefundRequest> signal, RefundQueries refunds) {
        this.start = start;
        this.signal = signal;
        this.refunds = refunds;
        threads.allowCoreThreadTimeOut(true);
    }

    /** Starts the workflow of a refund that was just stored. Returns immediately. */
    public void start(RefundRequest request) {
        RefundRequest bare =
                new RefundRequest(request.key(), request.paymentId(), request.amount(), RefundRequest.Extras.NONE);
        inBackground(() -> start.accept(bare));
    }

    /** Wakes the workflow of a stored refund. Returns immediately; the row is also read in the background. */
    public void wake(RefundKey key) {
        inBackground(() -> signal.accept(refunds.request(key)));
    }

    /** Like {@link #wake(RefundKey)}, by job id. */
    public void wake(long jobId) {
        inBackground(() -> signal.accept(refunds.request(jobId)));
    }

    private void inBackground(Runnable task) {
        // The request's trace goes on in the workflow.
        Context.current().wrap(threads).execute(() -> {
            long started = System.nanoTime();
            try {
                task.run();
            } catch (RuntimeException e) {
                LOG.warn("A refund could not be woken, the sweep will retry: {}", e.getMessage());
            }
            Backpressure.relieve(started, threads.getQueue().size());
        });
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
