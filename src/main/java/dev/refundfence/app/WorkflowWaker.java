package dev.refundfence.app;

import dev.refundfence.refund.RefundKey;
import dev.refundfence.refund.RefundRequest;
import dev.refundfence.store.query.RefundQueries;
import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Wakes refunds behind an answer: what is stored is stored, and nobody who called must wait for Temporal. What cannot be woken now, because
 * Temporal is away or too many come at once, the sweep wakes. Thread-safe.
 */
public final class WorkflowWaker implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(WorkflowWaker.class);

    private static final int THREADS = 4;
    // A file of thousands of refunds is accepted faster than Temporal starts their workflows. Some megabytes, because
    // only names wait: labels of 64 KiB each would fill the memory while Temporal is away.
    private static final int WAITING = 20_000;
    private static final Duration IDLE = Duration.ofSeconds(30);

    private final Consumer<RefundRequest> start;
    private final Consumer<RefundRequest> tell;
    private final RefundQueries refunds;
    private final ThreadPoolExecutor threads = new ThreadPoolExecutor(
            THREADS,
            THREADS,
            IDLE.toSeconds(),
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(WAITING),
            Thread.ofPlatform().daemon().name("waking-", 0).factory(),
            new ThreadPoolExecutor.DiscardPolicy());

    /** {@code start}: starts a new refund's workflow. {@code tell}: wakes any refund's. */
    public WorkflowWaker(Consumer<RefundRequest> start, Consumer<RefundRequest> tell, RefundQueries refunds) {
        this.start = start;
        this.tell = tell;
        this.refunds = refunds;
        threads.allowCoreThreadTimeOut(true);
    }

    /** For a refund that was just stored. Returns at once. */
    public void start(RefundRequest request) {
        RefundRequest bare =
                new RefundRequest(request.key(), request.paymentId(), request.amount(), RefundRequest.Extras.NONE);
        later(() -> start.accept(bare));
    }

    /** Returns at once; the refund, which must be stored, is read behind the answer too. */
    public void wake(RefundKey key) {
        later(() -> tell.accept(refunds.request(key)));
    }

    /** As {@link #wake(RefundKey)}, by its row's number. */
    public void wake(long jobId) {
        later(() -> tell.accept(refunds.request(jobId)));
    }

    private void later(Runnable call) {
        threads.execute(() -> {
            try {
                call.run();
            } catch (RuntimeException e) {
                LOG.warn("A refund could not be woken, the sweep will: {}", e.getMessage());
            }
        });
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
