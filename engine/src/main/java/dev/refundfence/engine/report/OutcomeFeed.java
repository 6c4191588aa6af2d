package dev.refundfence.engine.report;

import static dev.refundfence.engine.schema.Tables.OUTBOX_EVENTS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.core.Caller;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.PageCursor;
import dev.refundfence.engine.db.RecoveryMode;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.Tx;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jooq.Records;
import org.jspecify.annotations.Nullable;

/**
 * Lists a caller's refunds that have finished or changed outcome since a cursor, so that one request replaces polling each refund. The feed
 * reads the stored events in time order, whether or not they were delivered. Thread-safe.
 *
 * <p>The feed never skips an outcome silently. If outcomes since the cursor may be missing, it reports a gap.
 */
public record OutcomeFeed(Transactions transactions) {

    /** How many events, of all callers together, one page examines. */
    static final int EVENTS_PER_PAGE = 500;

    /** An event's time is read earlier in the transaction that inserts the event. So the newest events are left for a later page. */
    private static final Duration LAG = Duration.ofMinutes(1);

    /** One day less than the retention period of events. */
    private static final Duration OLDEST_CURSOR = Duration.ofDays(29);

    /** How far back the feed resumes after a gap. Events of that time may not be committed yet, and listing a refund again is harmless. */
    private static final Duration OVERLAP = Duration.ofHours(1);

    /**
     * One page of the feed.
     *
     * @param refunds as they are now
     * @param hasMore whether the next page can be read at once
     * @param gap whether outcomes before {@code nextCursor} may be missing
     */
    public record Page(List<RefundQueries.RefundWithExtras> refunds, String nextCursor, boolean hasMore, boolean gap) {}

    /**
     * Returns the page after {@code cursor}.
     *
     * <p>Returns an empty page with a gap if the cursor is null, malformed or too old, or if the database has lost data since. The next
     * cursor of that page resumes an hour before the old cursor's time, as far as events are still stored. Without a usable old cursor, it
     * resumes an hour before now.
     */
    public Page after(Caller caller, @Nullable String cursor) {
        return transactions.read(tx -> {
            Instant now = DatabaseClock.read(tx);
            Instant lossAt = Objects.requireNonNullElse(RecoveryMode.lastDataLossAt(tx), Instant.EPOCH);
            String cursorPrefix = lossAt.toEpochMilli() + ".";
            var end = new PageCursor(now.minus(LAG), 0);
            PageCursor start = parse(cursor);
            if (cursor == null
                    || start == null
                    || !cursor.startsWith(cursorPrefix)
                    || start.sortTime().isBefore(now.minus(OLDEST_CURSOR))
                    || start.sortTime().isAfter(now)) {
                return new Page(
                        List.of(), cursorPrefix + resumeAfterGap(start, now).text(), true, true);
            }
            List<PageCursor> events = eventsBetween(tx, start, end.sortTime());
            boolean hasMore = events.size() == EVENTS_PER_PAGE;
            PageCursor next = hasMore ? events.getLast() : end;
            return new Page(endedBy(tx, caller, events), cursorPrefix + next.text(), hasMore, false);
        });
    }

    /**
     * After a gap, a caller refetches only the refunds that it is still tracking. So the feed must still report it if an older refund is
     * returned.
     */
    private static PageCursor resumeAfterGap(@Nullable PageCursor old, Instant now) {
        Instant wanted = (old == null || old.sortTime().isAfter(now) ? now : old.sortTime()).minus(OVERLAP);
        // Not the very oldest, which would be too old by the next request.
        Instant earliest = now.minus(OLDEST_CURSOR).plus(OVERLAP);
        return new PageCursor(wanted.isBefore(earliest) ? earliest : wanted, 0);
    }

    /** The position in a cursor with any prefix; null if the cursor is null or malformed. */
    private static @Nullable PageCursor parse(@Nullable String cursor) {
        try {
            return cursor == null ? null : PageCursor.parse(cursor.substring(cursor.indexOf('.') + 1));
        } catch (IllegalArgumentException malformed) {
            return null;
        }
    }

    /**
     * The shared lock waits for events that are inserted and not yet committed. Example: the commit of a return at 14:00 waits five minutes
     * for a replica. Without the lock, the cursor would pass 14:00 meanwhile. Only the index is locked, so deliveries are not held up.
     */
    private static List<PageCursor> eventsBetween(Tx tx, PageCursor start, Instant end) {
        var events = tx.select(OUTBOX_EVENTS.CREATED_AT, OUTBOX_EVENTS.ID)
                .from(OUTBOX_EVENTS.forceIndex("ix_outbox_events_oldest"))
                .where(PageCursor.newerThan(start, OUTBOX_EVENTS.CREATED_AT, OUTBOX_EVENTS.ID))
                .and(OUTBOX_EVENTS.CREATED_AT.lt(end))
                .orderBy(OUTBOX_EVENTS.CREATED_AT, OUTBOX_EVENTS.ID)
                .limit(EVENTS_PER_PAGE);
        // MariaDB does not support jOOQ's FOR SHARE.
        return tx.resultQuery("{0} LOCK IN SHARE MODE", events)
                .coerce(OUTBOX_EVENTS.CREATED_AT, OUTBOX_EVENTS.ID)
                .fetch(Records.mapping(PageCursor::new));
    }

    private static List<RefundQueries.RefundWithExtras> endedBy(Tx tx, Caller caller, List<PageCursor> events) {
        List<Long> jobIds = tx.select(OUTBOX_EVENTS.JOB_ID)
                .from(OUTBOX_EVENTS.forceIndex("PRIMARY"))
                .where(OUTBOX_EVENTS.ID.in(events.stream().map(PageCursor::id).toList()))
                .and(OUTBOX_EVENTS.TYPE.notIn("refund.accepted", "refund.manual_review"))
                .fetch(OUTBOX_EVENTS.JOB_ID);
        return RefundQueries.selectRefund(tx)
                .from(REFUND_JOBS.forceIndex("PRIMARY"))
                .where(REFUND_JOBS.ID.in(jobIds), REFUND_JOBS.CALLER.eq(caller.value()))
                .orderBy(REFUND_JOBS.ID)
                .fetch(RefundQueries::toRefundWithExtras);
    }
}
