package dev.refundfence.store.outbox;

import static dev.refundfence.schema.Tables.OUTBOX_EVENTS;
import static dev.refundfence.schema.Tables.REFUND_JOBS;

import dev.refundfence.store.database.DatabaseClock;
import dev.refundfence.store.database.PageCursor;
import dev.refundfence.store.database.Transactions;
import java.time.Instant;
import java.util.List;
import org.jooq.Condition;
import org.jooq.Field;
import org.jooq.Records;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/** What operators see of events that did not arrive, and do about them. Thread-safe. */
public final class UndeliveredEvents {

    private final Transactions transactions;

    /** Over the database of {@code transactions}. */
    public UndeliveredEvents(Transactions transactions) {
        this.transactions = transactions;
    }

    /**
     * An event that has not arrived, as the desk lists it.
     *
     * @param id its row
     * @param eventId its webhook-id
     * @param type what it tells
     * @param scope whose refund it tells of
     * @param operationKey which one
     * @param happenedAt when it became true
     * @param tries how often it was tried; since it was sent once more, if it was
     * @param trouble why the last try failed; null if none did
     * @param nextTryAt when it is due; null if it is dead
     * @param deadAt when it was given up; null if it is still tried
     * @param redrivenBy who had it sent once more; null if nobody did, and so the two after it
     * @param redrivenAt when
     * @param redriveReason why
     */
    public record UndeliveredEvent(
            long id,
            String eventId,
            String type,
            String scope,
            String operationKey,
            Instant happenedAt,
            int tries,
            @Nullable String trouble,
            @Nullable Instant nextTryAt,
            @Nullable Instant deadAt,
            @Nullable String redrivenBy,
            @Nullable Instant redrivenAt,
            @Nullable String redriveReason) {}

    /** Events that are still to be told, in the order in which they are due. {@code after}: where the page before ended; null for the first. */
    public List<UndeliveredEvent> waiting(@Nullable PageCursor after, int limit) {
        return page(OUTBOX_EVENTS.NEXT_TRY_AT, after, limit);
    }

    /** Events that were given up, the longest dead first. {@code after}: as in {@link #waiting}. */
    public List<UndeliveredEvent> dead(@Nullable PageCursor after, int limit) {
        return page(OUTBOX_EVENTS.DEAD_AT, after, limit);
    }

    /**
     * Has dead events told once more, as if they were new; later ones of the same refund that did not go yet wait for them. Passes over
     * those that are not dead, so that it may be repeated.
     *
     * @param operator who wants it
     * @param reason why, in words for people
     * @return how many were dead
     */
    public int redrive(List<String> eventIds, String operator, String reason) {
        return transactions.write(sql -> sql.update(OUTBOX_EVENTS)
                .setNull(OUTBOX_EVENTS.DEAD_AT)
                .set(OUTBOX_EVENTS.NEXT_TRY_AT, DatabaseClock.NOW)
                .set(OUTBOX_EVENTS.TRIES, 0)
                .setNull(OUTBOX_EVENTS.FIRST_TRIED_AT)
                .set(OUTBOX_EVENTS.REDRIVEN_BY, operator)
                .set(OUTBOX_EVENTS.REDRIVEN_AT, DatabaseClock.NOW)
                .set(OUTBOX_EVENTS.REDRIVE_REASON, reason)
                .where(OUTBOX_EVENTS.EVENT_ID.in(eventIds))
                .and(OUTBOX_EVENTS.DEAD_AT.isNotNull())
                .execute());
    }

    /** {@code since}: set in those that are wanted, and the order of the list. */
    private List<UndeliveredEvent> page(Field<Instant> since, @Nullable PageCursor after, int limit) {
        Condition behind = after == null
                ? DSL.noCondition()
                : since.ge(after.since()).and(since.gt(after.since()).or(OUTBOX_EVENTS.ID.gt(after.id())));
        return transactions.read(sql -> sql.select(
                        OUTBOX_EVENTS.ID,
                        OUTBOX_EVENTS.EVENT_ID,
                        OUTBOX_EVENTS.TYPE,
                        REFUND_JOBS.SCOPE,
                        REFUND_JOBS.OPERATION_KEY,
                        OUTBOX_EVENTS.CREATED_AT,
                        OUTBOX_EVENTS.TRIES,
                        OUTBOX_EVENTS.TROUBLE,
                        OUTBOX_EVENTS.NEXT_TRY_AT,
                        OUTBOX_EVENTS.DEAD_AT,
                        OUTBOX_EVENTS.REDRIVEN_BY,
                        OUTBOX_EVENTS.REDRIVEN_AT,
                        OUTBOX_EVENTS.REDRIVE_REASON)
                .from(OUTBOX_EVENTS)
                .join(REFUND_JOBS)
                .on(REFUND_JOBS.ID.eq(OUTBOX_EVENTS.JOB_ID))
                .where(since.isNotNull())
                .and(behind)
                .orderBy(since, OUTBOX_EVENTS.ID)
                .limit(limit)
                .fetch(Records.mapping(UndeliveredEvent::new)));
    }
}
