package dev.refundfence.store.outbox;

import static dev.refundfence.schema.Tables.OUTBOX_EVENTS;

import dev.refundfence.schema.tables.OutboxEvents;
import dev.refundfence.schema.tables.records.OutboxEventsRecord;
import dev.refundfence.store.database.DatabaseClock;
import dev.refundfence.store.database.Transactions;
import dev.refundfence.store.outbox.Outbox.OutgoingEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.impl.DSL;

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

    /**
     * An event that was taken from the outbox in order to tell it.
     *
     * @param id the same in every try
     * @param type what it tells, as receivers see it
     * @param happened when it became true; the events of one refund are in this order
     * @param refund the refund as it stood then, JSON
     * @param tries how often it was taken, this time included
     * @param age how long ago its first try began, by the database's clock
     */
    public record OutgoingEvent(String id, String type, Instant happened, String refund, int tries, Duration age) {}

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

    /**
     * A page of events that are due, inside the caller's transaction.
     *
     * @param taken of each refund the first one that waits: to be told now
     * @param isLast whether nothing else is due
     */
    private record OutboxPage(List<OutgoingEvent> taken, boolean isLast) {

        static OutboxPage take(DSLContext sql, int atMost, Duration hold) {
            List<OutboxEventsRecord> due = due(sql, atMost);
            if (due.isEmpty()) {
                return new OutboxPage(List.of(), true);
            }
            Map<Long, OutboxEventsRecord> firsts = firsts(sql, due);
            Instant now = DatabaseClock.read(sql);
            Instant held = now.plus(hold);
            Map<Boolean, List<OutboxEventsRecord>> areFirst = due.stream()
                    .collect(Collectors.partitioningBy(
                            event -> first(firsts, event).getId().equals(event.getId())));
            List<OutboxEventsRecord> taken = Objects.requireNonNull(areFirst.get(true));
            hold(sql, taken, held);
            // The others are called when the one before them is over; by themselves they come again when that one does.
            putOff(sql, Objects.requireNonNull(areFirst.get(false)), event -> {
                Instant before = first(firsts, event).getNextTryAt();
                return before.isAfter(held) ? before : held;
            });
            return new OutboxPage(
                    taken.stream().map(event -> outgoing(event, now)).toList(), due.size() < atMost);
        }

        private static List<OutboxEventsRecord> due(DSLContext sql, int atMost) {
            return sql.selectFrom(OUTBOX_EVENTS)
                    .where(OUTBOX_EVENTS.NEXT_TRY_AT.le(DatabaseClock.NOW))
                    .orderBy(OUTBOX_EVENTS.NEXT_TRY_AT, OUTBOX_EVENTS.ID)
                    .limit(atMost)
                    .forUpdate()
                    .skipLocked()
                    .fetch();
        }

        /**
         * The first waiting event of each of these refunds. Read without locks, and after the due ones were locked: if one of these is ending at
         * this moment, then whoever ends it has yet to call the next one, and waits for us to do so.
         */
        private static Map<Long, OutboxEventsRecord> firsts(DSLContext sql, List<OutboxEventsRecord> due) {
            return sql
                    .select(OUTBOX_EVENTS.ID, OUTBOX_EVENTS.JOB_ID, OUTBOX_EVENTS.NEXT_TRY_AT)
                    .from(OUTBOX_EVENTS)
                    .where(OUTBOX_EVENTS.JOB_ID.in(due.stream()
                            .map(OutboxEventsRecord::getJobId)
                            .distinct()
                            .toList()))
                    .and(OUTBOX_EVENTS.NEXT_TRY_AT.isNotNull())
                    .orderBy(OUTBOX_EVENTS.ID)
                    .fetchInto(OUTBOX_EVENTS)
                    .stream()
                    .collect(Collectors.toMap(
                            OutboxEventsRecord::getJobId, Function.identity(), (first, later) -> first));
        }

        private static OutboxEventsRecord first(Map<Long, OutboxEventsRecord> firsts, OutboxEventsRecord event) {
            return Objects.requireNonNull(firsts.get(event.getJobId()), "an event that is due waits itself");
        }

        private static void hold(DSLContext sql, List<OutboxEventsRecord> taken, Instant until) {
            sql.update(OUTBOX_EVENTS)
                    .set(OUTBOX_EVENTS.TRIES, OUTBOX_EVENTS.TRIES.plus(1))
                    .set(OUTBOX_EVENTS.FIRST_TRIED_AT, DSL.coalesce(OUTBOX_EVENTS.FIRST_TRIED_AT, DatabaseClock.NOW))
                    .set(OUTBOX_EVENTS.NEXT_TRY_AT, until)
                    .where(OUTBOX_EVENTS.ID.in(ids(taken)))
                    .execute();
        }

        private static void putOff(
                DSLContext sql, List<OutboxEventsRecord> behind, Function<OutboxEventsRecord, Instant> until) {
            behind.stream()
                    .collect(Collectors.groupingBy(until))
                    .forEach((time, events) -> sql.update(OUTBOX_EVENTS)
                            .set(OUTBOX_EVENTS.NEXT_TRY_AT, time)
                            .where(OUTBOX_EVENTS.ID.in(ids(events)))
                            .execute());
        }

        private static List<Long> ids(List<OutboxEventsRecord> events) {
            return events.stream().map(OutboxEventsRecord::getId).toList();
        }

        private static OutgoingEvent outgoing(OutboxEventsRecord event, Instant now) {
            Instant firstTried = event.getFirstTriedAt();
            return new OutgoingEvent(
                    event.getEventId(),
                    event.getType(),
                    event.getCreatedAt(),
                    event.getPayload(),
                    event.getTries() + 1,
                    firstTried == null ? Duration.ZERO : Duration.between(firstTried, now));
        }
    }
}
