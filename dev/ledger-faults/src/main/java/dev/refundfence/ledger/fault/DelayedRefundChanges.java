package dev.refundfence.ledger.fault;

import dev.refundfence.ledger.book.Bookkeeper;
import dev.refundfence.ledger.book.Bookkeeper.ChangeResult;
import dev.refundfence.ledger.book.EntryKey;
import dev.refundfence.ledger.book.LedgerTransactions.Busy;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.DatabaseFailedException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Component;

/** After a delay, makes a pending refund succeed or fail, or reverses a successful one. A restart loses the in-memory schedule. */
@Component
@Profile({"dev", "test"})
class DelayedRefundChanges implements DisposableBean {

    private static final Logger LOG = LoggerFactory.getLogger(DelayedRefundChanges.class);
    private static final long RETRY_MILLIS = 1_000;

    private final ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("delayed-changes").daemon().factory());
    private final Bookkeeper bookkeeper;

    DelayedRefundChanges(Bookkeeper bookkeeper) {
        this.bookkeeper = bookkeeper;
    }

    void schedule(long millis, EntryKey refund, Function<Bookkeeper, ChangeResult> change) {
        // The task logs its own failures, so the future is not needed.
        Future<?> unused = scheduler.schedule(() -> applyChange(refund, change), millis, TimeUnit.MILLISECONDS);
    }

    private void applyChange(EntryKey refund, Function<Bookkeeper, ChangeResult> change) {
        try {
            LOG.info("delayed change of {}: {}", refund, change.apply(bookkeeper));
        } catch (Busy | DatabaseFailedException | CommitUnknownException outage) {
            LOG.warn("delayed change of {} will be retried: {}", refund, outage.getMessage());
            schedule(RETRY_MILLIS, refund, change);
        } catch (RuntimeException unexpected) {
            LOG.error("delayed change of {} failed", refund, unexpected);
        }
    }

    @Override
    public void destroy() {
        scheduler.shutdownNow();
    }
}
