package dev.refundfence.ledger.fault;

import dev.refundfence.ledger.book.Book;
import dev.refundfence.ledger.book.Book.Changed;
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

/** Ends pending refunds or returns booked ones after a delay. The schedule is in memory, so a restart loses it. */
@Component
@Profile({"dev", "test"})
class DelayedChanges implements DisposableBean {

    private static final Logger LOG = LoggerFactory.getLogger(DelayedChanges.class);
    private static final long RETRY_MILLIS = 1_000;

    private final ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("later-turns").daemon().factory());
    private final Book book;

    DelayedChanges(Book book) {
        this.book = book;
    }

    void after(long millis, EntryKey refund, Function<Book, Changed> turn) {
        // The task logs its own failures, so the future is not needed.
        Future<?> unused = scheduler.schedule(() -> take(refund, turn), millis, TimeUnit.MILLISECONDS);
    }

    private void take(EntryKey refund, Function<Book, Changed> turn) {
        try {
            LOG.info("delayed change of {}: {}", refund, turn.apply(book));
        } catch (Busy | DatabaseFailedException | CommitUnknownException away) {
            LOG.warn("delayed change of {} will be retried: {}", refund, away.getMessage());
            after(RETRY_MILLIS, refund, turn);
        } catch (RuntimeException unplanned) {
            LOG.error("delayed change of {} failed", refund, unplanned);
        }
    }

    @Override
    public void destroy() {
        scheduler.shutdownNow();
    }
}
