package dev.refundfence.store.outbox;

import static dev.refundfence.schema.Tables.OUTBOX_EVENTS;

import dev.refundfence.schema.tables.OutboxEvents;
import dev.refundfence.store.database.DatabaseClock;
import dev.refundfence.store.database.Transactions;
import java.time.Duration;
import java.util.List;
import org.jooq.Condition;
import org.jooq.DSLContext;

/**
 * The events that others are to be told of, for whoever tells them. One is never given out while an earlier one of the same refund waits;
 * refunds do not wait for each other. No lock is held while an event is told: taking it moves its next try ahead, so that it is due again if
 * whoever took it dies. Thread-safe, also with other processes on the same tables.
 */
public final class Outbox {

    // Small transactions: a pruning never holds more than these rows' locks.
    private static final int PAGE_OF_OLD_ONES = 1_000;

    private final Transactions transactions;

    /** Over the database of {@code transactions}. */
    public Outbox(Transactions transactions) {
        this.transactions = transactions;
    }

    /** One try of an event: the how manieth says whether somebody else took the event since. */
    public record Try(String eventId, int number) {}

    /**
     * Events that are due, the longest due first, each to be told now. Nobody else gets them before {@code hold} is over. Empty only if none
     * can be told now.
     */
    public List<OutgoingEvent> take(int atMost, Duration hold) {
        OutboxPage page;
        do {
            page = transactions.write(sql -> OutboxPage.take(sql, atMost, hold));
        } while (page.taken().isEmpty() && !page.isLast());
        return page.taken();
    }

    /** It arrived, whoever else is trying it by now. The next one of its refund is due. */
    public void delivered(String eventId) {
        transactions.write(sql -> {
            sql.update(OUTBOX_EVENTS)
                    .set(OUTBOX_EVENTS.DELIVERED_AT, DatabaseClock.NOW)
                    .setNull(OUTBOX_EVENTS.DEAD_AT)
                    .setNull(OUTBOX_EVENTS.NEXT_TRY_AT)
                    .setNull(OUTBOX_EVENTS.TROUBLE)
                    .where(OUTBOX_EVENTS.EVENT_ID.eq(eventId))
                    .execute();
            return callNext(sql, eventId);
        });
    }

    /** It did not arrive and is due again later, unless somebody took it since or it arrived all the same. */
    public void later(Try failed, String trouble, Duration delay) {
        transactions.write(sql -> sql.update(OUTBOX_EVENTS)
                .set(OUTBOX_EVENTS.NEXT_TRY_AT, DatabaseClock.in(delay))
                .set(OUTBOX_EVENTS.TROUBLE, trouble)
                .where(isNewest(failed))
                .execute());
    }

    /**
     * It did not arrive and is not tried any more, unless somebody took it since or it arrived all the same. The next one of its refund is
     * due: what a receiver never took must not keep the rest from it.
     */
    public void dead(Try failed, String trouble) {
        transactions.write(sql -> {
            int given = sql.update(OUTBOX_EVENTS)
                    .set(OUTBOX_EVENTS.DEAD_AT, DatabaseClock.NOW)
                    .setNull(OUTBOX_EVENTS.NEXT_TRY_AT)
                    .set(OUTBOX_EVENTS.TROUBLE, trouble)
                    .where(isNewest(failed))
                    .execute();
            return given == 0 ? 0 : callNext(sql, failed.eventId());
        });
    }

    /** Forgets what is older, whatever became of it, a page at a time. Answers how many. */
    public int prune(Duration older) {
        int all = 0;
        int page;
        do {
            page = transactions.write(sql -> sql.deleteFrom(OUTBOX_EVENTS)
                    .where(OUTBOX_EVENTS.CREATED_AT.lt(DatabaseClock.in(older.negated())))
                    .orderBy(OUTBOX_EVENTS.CREATED_AT)
                    .limit(PAGE_OF_OLD_ONES)
                    .execute());
            all += page;
        } while (page == PAGE_OF_OLD_ONES);
        return all;
    }

    // All behind it and not only the next: which one is next is found when they are taken.
    private static int callNext(DSLContext sql, String eventId) {
        OutboxEvents over = OUTBOX_EVENTS.as("over_now");
        OutboxEvents behind = OUTBOX_EVENTS.as("behind");
        return sql.update(over.join(behind).on(behind.JOB_ID.eq(over.JOB_ID)))
                .set(behind.NEXT_TRY_AT, DatabaseClock.NOW)
                .where(over.EVENT_ID.eq(eventId))
                .and(behind.NEXT_TRY_AT.isNotNull())
                .and(behind.TRIES.eq(0))
                .execute();
    }

    private static Condition isNewest(Try failed) {
        return OUTBOX_EVENTS
                .EVENT_ID
                .eq(failed.eventId())
                .and(OUTBOX_EVENTS.TRIES.eq(failed.number()))
                .and(OUTBOX_EVENTS.NEXT_TRY_AT.isNotNull());
    }
}
