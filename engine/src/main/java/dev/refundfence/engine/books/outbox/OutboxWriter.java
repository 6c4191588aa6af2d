package dev.refundfence.engine.books.outbox;
import dev.refundfence.engine.db.Tx;

import dev.refundfence.core.LowerCaseEnum;
import dev.refundfence.core.Money;
import dev.refundfence.engine.db.ReportedFailureCode;
import dev.refundfence.engine.schema.tables.records.OutboxEventsRecord;
import dev.refundfence.engine.schema.tables.records.OutflowsRecord;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import dev.refundfence.engine.types.OutflowState;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Writes outgoing events, each in the transaction of the change that it reports. They are delivered later, at least once. */
public final class OutboxWriter {
    private OutboxWriter() {}

    /**
     * Writes an event about a refund.
     *
     * @param secondPaymentId null if the payment has only one ID
     * @param moved the amount paid, which may differ from the requested one; null if nothing was paid
     * @param refundableMinor the refundable balance; null unless the request was rejected for exceeding it
     */
    public static void publish(
            Tx tx,
            String type,
            RefundJobsRecord row,
            @Nullable String secondPaymentId,
            @Nullable Money moved,
            @Nullable Long refundableMinor) {
        insert(
                tx,
                row.getCaller(),
                row.getId(),
                type,
                refundPayload(row, secondPaymentId, moved, refundableMinor),
                row.getUpdatedAt());
    }

    /**
     * Writes an event about an external refund, a chargeback or a manual payout. Events with the same {@code job_id} are delivered in
     * order. These events use the negated outflow ID as their {@code job_id}, so that it cannot collide with a refund's ID.
     */
    public static void publish(
            Tx tx,
            String type,
            OutflowsRecord row,
            @Nullable String secondPaymentId,
            OutflowState state,
            Instant now) {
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

    // Null fields are omitted. Reason and metadata are left out, because they may hold personal data.
    private static String refundPayload(
            RefundJobsRecord row,
            @Nullable String secondPaymentId,
            @Nullable Money moved,
            @Nullable Long refundableMinor) {
        boolean isOpen = row.getClosedAt() == null;
        ObjectNode refund = JsonNodeFactory.instance.objectNode();
        refund.put("operation_key", row.getOperationKey());
        refund.put("caller", row.getCaller());
        refund.put("payment_id", row.getPaymentId());
        refund.put("second_payment_id", secondPaymentId);
        refund.put("batch_id", row.getBatchId());
        refund.put("provider", row.getProvider());
        refund.put("amount_minor", row.getAmountMinor());
        refund.put("moved_minor", moved == null ? null : moved.minor());
        refund.put(
                "moved_currency",
                moved == null || moved.currency().equals(row.getCurrency()) ? null : moved.currency());
        refund.put("currency", row.getCurrency());
        refund.put("without_reversal", row.getWithoutReversal() ? Boolean.TRUE : null);
        refund.put("state", row.getState().word());
        refund.put("next_action", isOpen ? row.getNextAction().word() : null);
        refund.put("attempt", row.getAttempt());
        refund.put("pending_reason", row.getPendingReason());
        refund.put("review_reason", LowerCaseEnum.wordOrNull(row.getReviewReason()));
        refund.put("failure_code", ReportedFailureCode.of(row));
        refund.put("refundable_minor", refundableMinor);
        refund.put("provider_key", row.getProviderKey());
        refund.put("provider_refund_id", row.getProviderRefundId());
        refund.put("first_sent_at", isoTimeOrNull(row.getFirstSentAt()));
        refund.put("next_run_at", isOpen ? isoTimeOrNull(row.getNextRunAt()) : null);
        refund.put("created_at", isoTimeOrNull(row.getCreatedAt()));
        refund.put("updated_at", isoTimeOrNull(row.getUpdatedAt()));
        refund.put("closed_at", isoTimeOrNull(row.getClosedAt()));
        return refund.removeIf(JsonNode::isNull).toString();
    }

    private static @Nullable String isoTimeOrNull(@Nullable Instant time) {
        return time == null ? null : time.toString();
    }
}
