package dev.refundfence.store.outbox;

import static dev.refundfence.schema.Tables.OUTBOX_EVENTS;

import dev.refundfence.schema.tables.records.OutboxEventsRecord;
import dev.refundfence.store.database.DatabaseClock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jooq.DSLContext;
import org.jooq.impl.DSL;

/**
 * A page of events that are due, inside the caller's transaction.
 *
 * @param taken of each refund the first one that waits: to be told now
 * @param isLast whether nothing else is due
 */
record OutboxPage(List<OutgoingEvent> taken, boolean isLast) {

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
        return new OutboxPage(taken.stream().map(event -> outgoing(event, now)).toList(), due.size() < atMost);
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
                .collect(Collectors.toMap(OutboxEventsRecord::getJobId, Function.identity(), (first, later) -> first));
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
