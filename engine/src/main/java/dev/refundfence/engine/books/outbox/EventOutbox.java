package dev.refundfence.engine.books.outbox;

import static dev.refundfence.engine.schema.Tables.OUTBOX_EVENTS;

import dev.refundfence.core.Caller;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.schema.tables.OutboxEvents;
import dev.refundfence.engine.schema.tables.records.OutboxEventsRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jooq.Condition;
import org.jooq.Records;
import org.jooq.impl.DSL;

/**
 * Supplies outgoing events for delivery. The events of one refund are delivered in order, and different refunds never wait for each other.
 * No lock is held during delivery. Instead, taking an event postpones its next try, so the event becomes due again if the sender crashes.
 */
public final class EventOutbox {

    // Limits how many rows one pruning transaction locks.
    private static final int ROWS_PER_PRUNE = 1_000;

    private final Transactions transactions;

    public EventOutbox(Transactions transactions) {
        this.transactions = transactions;
    }

    /**
     * An event taken from the outbox for delivery.
     *
     * @param id the event's ID, which is the same in every try
     * @param happenedAt when the change was made; the events of one refund are in this order
     * @param payload the refund at that time, as JSON
     * @param tries the number of delivery tries, including this one
     * @param age the time since the first try, by the database's clock
     */
    public record OutgoingEvent(String id, String type, Instant happenedAt, String payload, int tries, Duration age) {}

    /** One attempt to deliver an event. If the event's stored {@code tries} exceeds {@code number}, another sender has taken it since. */
    public record DeliveryTry(String eventId, int number) {}

    /**
     * Takes one caller's due events for delivery, most overdue first. No other sender can take them until {@code lease} expires. Returns an
     * empty list only if no event can be delivered now.
     */
    public List<OutgoingEvent> takeDue(Caller caller, int atMost, Duration lease) {
        Optional<List<OutgoingEvent>> page;
        do {
            page = transactions.write(tx -> takePage(tx, caller, atMost, lease));
        } while (page.isPresent() && page.get().isEmpty());
        return page.orElse(List.of());
    }

    /** Marks the event as delivered, even if another sender has taken it since. The refund's next event becomes due. */
    public void markDelivered(String eventId) {
        transactions.write(tx -> {
            tx.update(OUTBOX_EVENTS)
                    .set(OUTBOX_EVENTS.DELIVERED_AT, DatabaseClock.NOW)
                    .setNull(OUTBOX_EVENTS.DEAD_AT)
                    .setNull(OUTBOX_EVENTS.NEXT_TRY_AT)
                    .setNull(OUTBOX_EVENTS.LAST_ERROR)
                    .where(OUTBOX_EVENTS.EVENT_ID.eq(eventId))
                    .execute();
            return makeLaterEventsDue(tx, eventId);
        });
    }

    /** Schedules a retry, unless the event has been taken again or delivered since. */
    public void retryLater(DeliveryTry failed, String error, Duration delay) {
        transactions.write(tx -> tx.update(OUTBOX_EVENTS)
                .set(OUTBOX_EVENTS.NEXT_TRY_AT, DatabaseClock.nowPlus(delay))
                .set(OUTBOX_EVENTS.LAST_ERROR, error)
                .where(isLatestTryOfPendingEvent(failed))
                .execute());
    }

    /**
     * Marks the event as undeliverable, unless it has since been taken again or delivered. The refund's next event becomes due, so that one
     * undeliverable event does not block the rest.
     */
    public void markUndeliverable(DeliveryTry failed, String error) {
        transactions.write(tx -> {
            int markedRows = tx.update(OUTBOX_EVENTS)
                    .set(OUTBOX_EVENTS.DEAD_AT, DatabaseClock.NOW)
                    .setNull(OUTBOX_EVENTS.NEXT_TRY_AT)
                    .set(OUTBOX_EVENTS.LAST_ERROR, error)
                    .where(isLatestTryOfPendingEvent(failed))
                    .execute();
            return markedRows == 0 ? 0 : makeLaterEventsDue(tx, failed.eventId());
        });
    }

    /** Deletes the events that are older than {@code age}, delivered or not, a page at a time. Returns how many. */
    public int prune(Duration age) {
        int all = 0;
        int page;
        do {
            page = transactions.write(tx -> tx.deleteFrom(OUTBOX_EVENTS)
                    .where(OUTBOX_EVENTS.CREATED_AT.lt(DatabaseClock.nowPlus(age.negated())))
                    .orderBy(OUTBOX_EVENTS.CREATED_AT)
                    .limit(ROWS_PER_PRUNE)
                    .execute());
            all += page;
        } while (page == ROWS_PER_PRUNE);
        return all;
    }

    // Makes all the refund's untried events due; takePage() then takes the oldest and postpones the rest.
    private static int makeLaterEventsDue(Tx tx, String eventId) {
        OutboxEvents finished = OUTBOX_EVENTS.as("over_now");
        OutboxEvents later = OUTBOX_EVENTS.as("behind");
        return tx.update(finished.join(later).on(later.JOB_ID.eq(finished.JOB_ID)))
                .set(later.NEXT_TRY_AT, DatabaseClock.NOW)
                .where(finished.EVENT_ID.eq(eventId))
                .and(later.NEXT_TRY_AT.isNotNull())
                .and(later.TRIES.eq(0))
                .execute();
    }

    private static Condition isLatestTryOfPendingEvent(DeliveryTry failed) {
        return OUTBOX_EVENTS
                .EVENT_ID
                .eq(failed.eventId())
                .and(OUTBOX_EVENTS.TRIES.eq(failed.number()))
                .and(OUTBOX_EVENTS.NEXT_TRY_AT.isNotNull());
    }

    /**
     * Reads one page of due events. Takes each event that is next in line for its refund, and postpones the others. Returns an empty
     * Optional if no event is due, and an empty list if all due events were postponed.
     */
    private static Optional<List<OutgoingEvent>> takePage(Tx tx, Caller caller, int atMost, Duration lease) {
        List<OutboxEventsRecord> due = tx.selectFrom(OUTBOX_EVENTS.forceIndex("ix_outbox_events_callers_due"))
                .where(OUTBOX_EVENTS.CALLER.eq(caller.value()), OUTBOX_EVENTS.NEXT_TRY_AT.le(DatabaseClock.NOW))
                .orderBy(OUTBOX_EVENTS.NEXT_TRY_AT, OUTBOX_EVENTS.ID)
                .limit(atMost)
                .forUpdate()
                .skipLocked()
                .fetch();
        if (due.isEmpty()) {
            return Optional.empty();
        }
        Instant now = DatabaseClock.read(tx);
        Instant leaseEnd = now.plus(lease);
        Map<Long, Instant> blocked = blockedUntil(tx, due);
        // An event must wait for earlier events of its refund, so postpone it until their next try. It becomes due
        // sooner if they are delivered or marked as undeliverable.
        blocked.forEach((id, until) -> tx.update(OUTBOX_EVENTS)
                .set(OUTBOX_EVENTS.NEXT_TRY_AT, until.isAfter(leaseEnd) ? until : leaseEnd)
                .where(OUTBOX_EVENTS.ID.eq(id))
                .execute());
        List<OutboxEventsRecord> taken = due.stream()
                .filter(event -> !blocked.containsKey(event.getId()))
                .toList();
        tx.update(OUTBOX_EVENTS)
                .set(OUTBOX_EVENTS.TRIES, OUTBOX_EVENTS.TRIES.plus(1))
                .set(OUTBOX_EVENTS.FIRST_TRIED_AT, DSL.coalesce(OUTBOX_EVENTS.FIRST_TRIED_AT, DatabaseClock.NOW))
                .set(OUTBOX_EVENTS.NEXT_TRY_AT, leaseEnd)
                .where(OUTBOX_EVENTS.ID.in(ids(taken)))
                .execute();
        return Optional.of(
                taken.stream().map(event -> toOutgoingEvent(event, now)).toList());
    }

    /**
     * Finds the due events that must wait for an earlier event of the same refund, and maps each ID to that earlier event's next try. This
     * needs no locks. A transaction that finishes the earlier event waits for our locks on the due events, and then makes them due again.
     */
    private static Map<Long, Instant> blockedUntil(Tx tx, List<OutboxEventsRecord> due) {
        OutboxEvents earlier = OUTBOX_EVENTS.as("earlier");
        return tx.select(OUTBOX_EVENTS.ID, DSL.max(earlier.NEXT_TRY_AT))
                .from(OUTBOX_EVENTS)
                .straightJoin(earlier.forceIndex("ix_outbox_events_job"))
                .on(earlier.JOB_ID.eq(OUTBOX_EVENTS.JOB_ID), earlier.ID.lt(OUTBOX_EVENTS.ID))
                // Events about an external refund or a chargeback are ordered too. If that money is reassigned to
                // another caller's payment, the new caller's events must not wait for the former caller's.
                .and(earlier.CALLER.eq(OUTBOX_EVENTS.CALLER))
                .where(OUTBOX_EVENTS.ID.in(ids(due)), earlier.NEXT_TRY_AT.isNotNull())
                .groupBy(OUTBOX_EVENTS.ID)
                .collect(Records.intoMap());
    }

    private static List<Long> ids(List<OutboxEventsRecord> events) {
        return events.stream().map(OutboxEventsRecord::getId).toList();
    }

    private static OutgoingEvent toOutgoingEvent(OutboxEventsRecord event, Instant now) {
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
