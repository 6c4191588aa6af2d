package dev.refundfence.engine.books.outbox;

import static dev.refundfence.engine.schema.Tables.OUTBOX_EVENTS;
import static dev.refundfence.engine.schema.Tables.OUTFLOWS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.core.Money;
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

/**
 * Lets operators list the events that are not delivered yet, and retry undeliverable events. An event is undeliverable once its automatic
 * retries have stopped.
 */
public final class UndeliveredEvents {

    private final Transactions transactions;

    public UndeliveredEvents(Transactions transactions) {
        this.transactions = transactions;
    }

    /**
     * An undelivered event, as the operator API lists it.
     *
     * @param eventId the value of its {@code webhook-id} header
     * @param operationKey the refund's operation key. For an external refund, chargeback or manual payout, this is the outflow's reference.
     *     Empty for a batch
     * @param happenedAt when the change was made
     * @param tries the number of tries since the event was created, or since an operator last retried it
     * @param lastError why the last try failed; null if no try has failed
     * @param nextTryAt when the next try is due; null if the event is undeliverable
     * @param deadAt when the event became undeliverable; null while it is still being retried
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

    /** Undeliverable events, in the order in which their retries stopped. {@code after} is null for the first page. */
    public List<UndeliveredEvent> undeliverable(@Nullable PageCursor after, int limit) {
        return page(OUTBOX_EVENTS.DEAD_AT, after, limit);
    }

    /**
     * Schedules undeliverable events for delivery again, and resets their tries. Later undelivered events of the same refund wait for them.
     * The operator and the reason are written to the audit log. Other events are skipped, so the call is idempotent.
     *
     * @return the number of events that were rescheduled
     */
    public int retryUndeliverable(List<String> eventIds, String operator, String reason) {
        return transactions.write(tx -> {
            List<OutboxEventsRecord> dead = tx.selectFrom(OUTBOX_EVENTS)
                    .where(OUTBOX_EVENTS.EVENT_ID.in(eventIds), OUTBOX_EVENTS.DEAD_AT.isNotNull())
                    .forUpdate()
                    .fetch();
            Instant now = DatabaseClock.read(tx);
            for (OutboxEventsRecord event : dead) {
                // Null for an event about a batch, an external refund, a chargeback or a manual payout.
                ActionTarget refund = tx.select(
                                REFUND_JOBS.OPERATION_KEY, REFUND_JOBS.AMOUNT_MINOR, REFUND_JOBS.CURRENCY)
                        .from(REFUND_JOBS)
                        .where(REFUND_JOBS.ID.eq(event.getJobId()))
                        .fetchOne(row -> new ActionTarget(
                                event.getCaller(), row.value1(), null, new Money(row.value2(), row.value3())));
                OperatorActions.record(
                        tx,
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
        return transactions.read(tx -> tx.select(OUTBOX_EVENTS.fields())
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
