package dev.refundfence.engine.books.outbox;

import static dev.refundfence.engine.schema.Tables.OUTBOX_EVENTS;
import static dev.refundfence.engine.schema.Tables.OUTFLOWS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.OperatorActions;
import dev.refundfence.engine.db.OperatorActions.Action;
import dev.refundfence.engine.db.OperatorActions.ActionTarget;
import dev.refundfence.engine.db.OperatorActions.Kind;
import dev.refundfence.engine.db.PageCursor;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.schema.tables.records.OutboxEventsRecord;
import java.time.Instant;
import java.util.List;
import org.jooq.Condition;
import org.jooq.Field;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/** Lets operators list undelivered events and retry dead ones, whose delivery was given up. Thread-safe. */
public final class UndeliveredEvents {

    private final Transactions transactions;

    public UndeliveredEvents(Transactions transactions) {
        this.transactions = transactions;
    }

    /**
     * An undelivered event, as the review API lists it.
     *
     * @param eventId its {@code webhook-id} header
     * @param operationKey the operation key of its refund; for money that left a payment outside our refunds, that money's reference; empty
     *     for a batch
     * @param happenedAt when the change was made
     * @param tries the number of tries since it was created or an operator last retried it
     * @param lastError why the last try failed; null if none did
     * @param nextTryAt when it is due; null if it is dead
     * @param deadAt when it was given up; null if it is still tried
     */
    public record UndeliveredEvent(
            long id,
            String eventId,
            String type,
            String caller,
            String operationKey,
            Instant happenedAt,
            int tries,
            @Nullable String lastError,
            @Nullable Instant nextTryAt,
            @Nullable Instant deadAt) {}

    /** Events still to be delivered, in the order in which they are due. {@code after} is null for the first page. */
    public List<UndeliveredEvent> waiting(@Nullable PageCursor after, int limit) {
        return page(OUTBOX_EVENTS.NEXT_TRY_AT, after, limit);
    }

    /** Events that were given up, the longest dead first. {@code after}: as in {@link #waiting}. */
    public List<UndeliveredEvent> dead(@Nullable PageCursor after, int limit) {
        return page(OUTBOX_EVENTS.DEAD_AT, after, limit);
    }

    /**
     * Makes dead events due again with their tries reset; later undelivered events of the same refund wait for them.
     * The audit log says who did it and why. Skips events that are not dead, so it is idempotent.
     *
     * @return how many were dead
     */
    public int retryDeadEvents(List<String> eventIds, String operator, String reason) {
        return transactions.write(sql -> {
            List<OutboxEventsRecord> dead = sql.selectFrom(OUTBOX_EVENTS)
                    .where(OUTBOX_EVENTS.EVENT_ID.in(eventIds), OUTBOX_EVENTS.DEAD_AT.isNotNull())
                    .forUpdate()
                    .fetch();
            Instant now = DatabaseClock.read(sql);
            for (OutboxEventsRecord event : dead) {
                // Null for an event about a batch, or about money that left a payment outside our refunds.
                ActionTarget refund = sql.fetchOptional(REFUND_JOBS, REFUND_JOBS.ID.eq(event.getJobId()))
                        .map(ActionTarget::refund)
                        .orElse(null);
                OperatorActions.record(
                        sql,
                        new Action(operator, Kind.REDRIVE, refund, event.getType() + " " + event.getEventId(), reason));
                event.setDeadAt(null);
                event.setNextTryAt(now);
                event.setTries(0);
                event.setFirstTriedAt(null);
                event.update();
            }
            return dead.size();
        });
    }

    private List<UndeliveredEvent> page(Field<Instant> sortTime, @Nullable PageCursor after, int limit) {
        Condition afterCursor = PageCursor.newerThan(after, sortTime, OUTBOX_EVENTS.ID);
        return transactions.read(sql -> sql.select(OUTBOX_EVENTS.fields())
                .select(OUTBOX_EVENTS.CREATED_AT.as("happened_at"))
                .select(DSL.coalesce(REFUND_JOBS.OPERATION_KEY, OUTFLOWS.REFERENCE, DSL.inline(""))
                        .as("operation_key"))
                .from(OUTBOX_EVENTS)
                .leftJoin(OUTFLOWS)
                .on(OUTFLOWS.ID.eq(OUTBOX_EVENTS.JOB_ID.neg()))
                .leftJoin(REFUND_JOBS)
                .on(REFUND_JOBS.ID.eq(OUTBOX_EVENTS.JOB_ID))
                .where(sortTime.isNotNull())
                .and(afterCursor)
                .orderBy(sortTime, OUTBOX_EVENTS.ID)
                .limit(limit)
                .fetchInto(UndeliveredEvent.class));
    }
}
