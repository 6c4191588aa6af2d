package dev.refundfence.ledger.book;

import static dev.refundfence.ledger.schema.Tables.WEBHOOK_EVENTS;

import dev.refundfence.http.webhook.DueEvent;
import dev.refundfence.http.webhook.EventSource;
import dev.refundfence.ledger.book.LedgerTransactions.Busy;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.DatabaseFailedException;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Record;
import org.jooq.impl.DSL;
import org.jooq.impl.SQLDataType;
import org.jspecify.annotations.Nullable;

/**
 * The outbox of webhook events. Each event is written in the transaction that causes it. No lock is held while it is sent: the delivery
 * task (the relay) takes an event by postponing its next try, so the event becomes due again if that task dies. Thread-safe; the public
 * methods throw what {@link LedgerTransactions#run} throws.
 */
public final class WebhookEvents {

    // Limits how many row locks one pruning transaction holds.
    private static final int PRUNE_BATCH_SIZE = 1_000;

    private static final Field<LocalDateTime> NOW = DSL.field("UTC_TIMESTAMP(6)", SQLDataType.LOCALDATETIME);
    private static final Field<Long> AGE_SECONDS =
            DSL.field("TIMESTAMPDIFF(SECOND, {0}, UTC_TIMESTAMP(6))", SQLDataType.BIGINT, WEBHOOK_EVENTS.CREATED_AT);

    private final LedgerTransactions transactions;

    public WebhookEvents(LedgerTransactions transactions) {
        this.transactions = transactions;
    }

    /** One caller's events, for the task that delivers its webhooks. */
    public EventSource forCaller(String caller) {
        return new CallerEvents(caller);
    }

    /** An event's data, with the field names of {@link EntryResult}. The balance is left out, because it would be stale on arrival. */
    record EventData(
            String txId,
            @Nullable String refTx,
            String accountId,
            long amountMinor,
            long refundedMinor,
            String currency,
            Status status) {}

    /** Queues a webhook event in the transaction of {@code sql}, if {@code answer} is about a refund that is not pending. */
    static void enqueueIfRefundEnded(DSLContext sql, EntryKey key, EntryResult answer) {
        eventType(answer)
                .ifPresent(type -> sql.insertInto(WEBHOOK_EVENTS)
                        .set(WEBHOOK_EVENTS.ID, UUID.randomUUID().toString())
                        .set(WEBHOOK_EVENTS.CALLER, key.caller())
                        .set(WEBHOOK_EVENTS.TYPE, type)
                        .set(WEBHOOK_EVENTS.DATA, StoredJson.write(toEventData(answer)))
                        .execute());
    }

    /** Deletes the events older than {@code age}, delivered or not, and returns how many. */
    public int prune(Duration age) {
        int total = 0;
        int deleted;
        do {
            deleted = transactions.write(sql -> sql.deleteFrom(WEBHOOK_EVENTS)
                    .where(WEBHOOK_EVENTS.CREATED_AT.lt(nowPlus(age.negated())))
                    .orderBy(WEBHOOK_EVENTS.CREATED_AT)
                    .limit(PRUNE_BATCH_SIZE)
                    .execute());
            total += deleted;
        } while (deleted == PRUNE_BATCH_SIZE);
        return total;
    }

    private static List<DueEvent> lockDueEvents(DSLContext sql, String caller, int atMost) {
        return sql.select(
                        WEBHOOK_EVENTS.ID,
                        WEBHOOK_EVENTS.TYPE,
                        WEBHOOK_EVENTS.CREATED_AT,
                        WEBHOOK_EVENTS.DATA,
                        WEBHOOK_EVENTS.TRIES,
                        AGE_SECONDS)
                .from(WEBHOOK_EVENTS)
                .where(WEBHOOK_EVENTS.CALLER.eq(caller))
                .and(WEBHOOK_EVENTS.NEXT_TRY_AT.le(NOW))
                .orderBy(WEBHOOK_EVENTS.NEXT_TRY_AT)
                .limit(atMost)
                .forUpdate()
                .skipLocked()
                .fetch(WebhookEvents::toDueEvent);
    }

    private void stopRetrying(Condition which, Field<LocalDateTime> deliveredAt, @Nullable String error) {
        transactions.write(sql -> sql.update(WEBHOOK_EVENTS)
                .set(WEBHOOK_EVENTS.NEXT_TRY_AT, (LocalDateTime) null)
                .set(WEBHOOK_EVENTS.DELIVERED_AT, deliveredAt)
                .set(WEBHOOK_EVENTS.LAST_ERROR, error)
                .where(which)
                .execute());
    }

    private static Condition isCurrentTry(DueEvent event) {
        return WEBHOOK_EVENTS
                .ID
                .eq(event.id())
                .and(WEBHOOK_EVENTS.TRIES.eq(event.tries()))
                .and(WEBHOOK_EVENTS.NEXT_TRY_AT.isNotNull());
    }

    private static Field<LocalDateTime> nowPlus(Duration delay) {
        return DSL.field(
                "UTC_TIMESTAMP(6) + INTERVAL {0} SECOND", SQLDataType.LOCALDATETIME, DSL.inline(delay.toSeconds()));
    }

    private static EventData toEventData(EntryResult answer) {
        return new EventData(
                answer.txId(),
                answer.refTx(),
                answer.accountId(),
                answer.amountMinor(),
                answer.refundedMinor(),
                answer.currency(),
                answer.status());
    }

    private static DueEvent toDueEvent(Record row) {
        return new DueEvent(
                row.get(WEBHOOK_EVENTS.ID),
                row.get(WEBHOOK_EVENTS.TYPE),
                row.get(WEBHOOK_EVENTS.CREATED_AT).toInstant(ZoneOffset.UTC),
                row.get(WEBHOOK_EVENTS.DATA),
                row.get(WEBHOOK_EVENTS.TRIES) + 1,
                Duration.ofSeconds(row.get(AGE_SECONDS)));
    }

    /** Hands one caller's due events to its delivery task, longest due first, skipping rows that another instance has locked. */
    private final class CallerEvents implements EventSource {

        private final String caller;

        CallerEvents(String caller) {
            this.caller = caller;
        }

        @Override
        public List<DueEvent> takeDue(int atMost, Duration postponeBy) {
            return transactions.write(sql -> {
                List<DueEvent> due = lockDueEvents(sql, caller, atMost);
                if (due.isEmpty()) {
                    return due;
                }
                sql.update(WEBHOOK_EVENTS)
                        .set(WEBHOOK_EVENTS.TRIES, WEBHOOK_EVENTS.TRIES.plus(1))
                        .set(WEBHOOK_EVENTS.NEXT_TRY_AT, nowPlus(postponeBy))
                        .where(WEBHOOK_EVENTS.ID.in(
                                due.stream().map(DueEvent::id).toList()))
                        .execute();
                return due;
            });
        }

        @Override
        public void markDelivered(DueEvent event) {
            stopRetrying(WEBHOOK_EVENTS.ID.eq(event.id()), NOW, null);
        }

        @Override
        public void retryLater(DueEvent event, String error, Duration delay) {
            transactions.write(sql -> sql.update(WEBHOOK_EVENTS)
                    .set(WEBHOOK_EVENTS.NEXT_TRY_AT, nowPlus(delay))
                    .set(WEBHOOK_EVENTS.LAST_ERROR, error)
                    .where(isCurrentTry(event))
                    .execute());
        }

        @Override
        public void markDead(DueEvent event, String error) {
            stopRetrying(isCurrentTry(event), DSL.inline((LocalDateTime) null), error);
        }

        @Override
        public boolean isOutage(RuntimeException failure) {
            return failure instanceof DatabaseFailedException
                    || failure instanceof CommitUnknownException
                    || failure instanceof Busy;
        }
    }

    /** The webhook event type for a refund that has ended. Empty while pending, and for debits and settlements, whose response is final. */
    private static Optional<String> eventType(EntryResult answer) {
        if (answer.op() != Op.REFUND) {
            return Optional.empty();
        }
        return switch (answer.status()) {
            case OK -> Optional.of("refund.succeeded");
            // The refund was rejected, failed or was reversed after success; the event's status field says which.
            case FAILED, RETURNED, NOTHING_TO_REFUND, EXCEEDS_REFUNDABLE, ALREADY_SETTLED ->
                Optional.of("refund.failed");
            // No event yet: one is queued when the refund succeeds or fails.
            case PENDING -> Optional.empty();
            // A refund never has these statuses.
            case INSUFFICIENT_FUNDS, CANCELLED, ALREADY_REFUNDED, NOTHING_TO_SETTLE -> Optional.empty();
        };
    }
}
