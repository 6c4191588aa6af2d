package dev.refundfence.engine.books.outbox;

import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.schema.tables.records.OutboxEventsRecord;
import dev.refundfence.engine.schema.tables.records.OutflowsRecord;
import dev.refundfence.engine.types.OutflowState;
import dev.refundfence.engine.types.OwnRefund;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Writes outgoing events, each in the transaction of the change that it reports. They are delivered later, at least once. */
public final class OutboxWriter {
    private OutboxWriter() {}

    /** Writes an event about a refund. Events about one refund are delivered in order. */
    public static void publishRefund(Tx tx, String type, OwnRefund refund, ObjectNode payload, Instant at) {
        insert(tx, refund.caller(), refund.id(), type, payload.toString(), at);
    }

    /**
     * Writes an event about an external refund, a chargeback or a manual payout. Events with the same {@code job_id} are delivered in
     * order. These events use the negated outflow ID as their {@code job_id}, so that it cannot collide with a refund's ID.
     */
    public static void publish(
            Tx tx, String type, OutflowsRecord row, @Nullable String secondPaymentId, OutflowState state, Instant now) {
        ObjectNode money = JsonNodeFactory.instance.objectNode();
        money.put("caller", row.getCaller());
        money.put("payment_id", row.getPaymentId());
        money.put("second_payment_id", secondPaymentId);
        money.put("provider", row.getProvider());
        money.put("kind", row.getKind().word());
        money.put("reference", row.getReference());
        money.put("state", state.word());
        money.put("amount_minor", row.getAmountMinor());
        money.put("currency", row.getCurrency());
        money.put("source", row.getSource().word());
        money.put("created_at", isoTimeOrNull(row.getCountedAt()));
        money.put("updated_at", isoTimeOrNull(now));
        insert(
                tx,
                row.getCaller(),
                -row.getId(),
                type,
                money.removeIf(JsonNode::isNull).toString(),
                now);
    }

    /** All events about batches have the {@code job_id} 0, so each caller receives them in the order of writing. */
    public static void publishBatch(Tx tx, String type, String caller, ObjectNode batch, Instant now) {
        insert(tx, caller, 0, type, batch.toString(), now);
    }

    private static void insert(Tx tx, String caller, long jobId, String type, String payload, Instant at) {
        var event = new OutboxEventsRecord();
        event.setEventId(UUID.randomUUID().toString());
        event.setCaller(caller);
        event.setJobId(jobId);
        event.setType(type);
        event.setPayload(payload);
        event.setCreatedAt(at);
        tx.executeInsert(event);
    }

    public static @Nullable String isoTimeOrNull(@Nullable Instant time) {
        return time == null ? null : time.toString();
    }
}
