package dev.refundfence.engine.refund;

import dev.refundfence.core.LowerCaseEnum;
import dev.refundfence.core.Money;
import dev.refundfence.engine.books.outbox.OutboxWriter;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** The events that tell a caller about its refund (docs/how-to/events.md). */
public final class RefundEvents {

    private RefundEvents() {}

    /**
     * Writes the event to the outbox.
     *
     * @param secondPaymentId null if the payment has only one ID
     * @param refundableMinor the refundable balance; null unless the request was rejected for exceeding it
     */
    public static void publish(
            Tx tx, String type, Refund refund, @Nullable String secondPaymentId, @Nullable Long refundableMinor) {
        OutboxWriter.publishRefund(
                tx, type, refund, payload(refund, secondPaymentId, refundableMinor), refund.updatedAt());
    }

    // Null fields are omitted. Reason and metadata are left out, because they may hold personal data.
    private static ObjectNode payload(Refund stored, @Nullable String secondPaymentId, @Nullable Long refundableMinor) {

        RefundJobsRecord row = stored.row;
        Money moved = stored.moved();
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
        refund.put("failure_code", stored.reportedFailureCode());
        refund.put("refundable_minor", refundableMinor);
        refund.put("provider_key", row.getProviderKey());
        refund.put("provider_refund_id", row.getProviderRefundId());
        refund.put("first_sent_at", OutboxWriter.isoTimeOrNull(row.getFirstSentAt()));
        refund.put("next_run_at", isOpen ? OutboxWriter.isoTimeOrNull(row.getNextRunAt()) : null);
        refund.put("created_at", OutboxWriter.isoTimeOrNull(row.getCreatedAt()));
        refund.put("updated_at", OutboxWriter.isoTimeOrNull(row.getUpdatedAt()));
        refund.put("closed_at", OutboxWriter.isoTimeOrNull(row.getClosedAt()));
        return refund.removeIf(JsonNode::isNull);
    }
}
