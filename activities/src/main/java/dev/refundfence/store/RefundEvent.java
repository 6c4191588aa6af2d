package dev.refundfence.store;

import static dev.refundfence.schema.Tables.OUTBOX_EVENTS;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.refundfence.refund.Money;
import dev.refundfence.refund.RefundState;
import dev.refundfence.schema.tables.records.RefundJobsRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import org.jooq.DSLContext;
import org.jspecify.annotations.Nullable;

/** Outgoing events. Each is written in the transaction that makes it true, and delivered later, at least once. */
enum RefundEvent {
    ACCEPTED("refund.accepted"),
    SUCCEEDED("refund.succeeded"),
    FAILED("refund.failed"),
    MANUAL_REVIEW("refund.manual_review"),
    RETURNED("refund.returned"),
    CANCELLED("refund.cancelled");

    private final String type;

    RefundEvent(String type) {
        this.type = type;
    }

    /** Tells it of the refund as its row stands now, this transaction's own changes included. For what moved no money. */
    void publish(DSLContext sql, RefundJobsRecord row) {
        publish(sql, row, null);
    }

    /** As above. {@code moved}: what was booked, which may be another amount than the ordered one. */
    void publish(DSLContext sql, RefundJobsRecord row, @Nullable Money moved) {
        if (this != ACCEPTED && !wasRefused(row)) {
            Duration sinceAccepted = Duration.between(row.getCreatedAt(), row.getUpdatedAt());
            Transactions.tellOnceCommitted(
                    sql, new RefundNews.Moved(RefundState.of(row.getState()), row.getReviewReason(), sinceAccepted));
        }
        sql.insertInto(OUTBOX_EVENTS)
                .set(OUTBOX_EVENTS.EVENT_ID, UUID.randomUUID().toString())
                .set(OUTBOX_EVENTS.JOB_ID, row.getId())
                .set(OUTBOX_EVENTS.TYPE, type)
                .set(OUTBOX_EVENTS.PAYLOAD, payload(row, moved))
                .set(OUTBOX_EVENTS.CREATED_AT, DatabaseClock.NOW)
                .execute();
    }

    // By acceptance: it was stored as failed, and nobody ever claimed it.
    private static boolean wasRefused(RefundJobsRecord row) {
        return row.getState().equals(RefundState.FAILED.word()) && row.getAttempt() == 0;
    }

    // As callers see a refund: what says nothing is left out. No reason and no metadata: callers may have written
    // personal data there, and events go to many.
    private static String payload(RefundJobsRecord row, @Nullable Money moved) {
        boolean isOpen = row.getClosedAt() == null;
        ObjectNode refund = JsonNodeFactory.instance.objectNode();
        refund.put("operation_key", row.getOperationKey());
        refund.put("scope", row.getScope());
        refund.put("payment_id", row.getPaymentId());
        refund.put("provider", row.getProvider());
        refund.put("amount_minor", row.getAmountMinor());
        refund.put("moved_minor", moved == null ? null : moved.minor());
        refund.put(
                "moved_currency",
                moved == null || moved.currency().equals(row.getCurrency()) ? null : moved.currency());
        refund.put("currency", row.getCurrency());
        refund.put("state", row.getState());
        refund.put("next_action", isOpen ? row.getNextAction() : null);
        refund.put("attempt", row.getAttempt());
        refund.put("pending_reason", row.getPendingReason());
        refund.put("review_reason", row.getReviewReason());
        refund.put("failure_code", row.getFailureCode());
        refund.put("provider_key", row.getProviderKey());
        refund.put("provider_refund_id", row.getProviderRefundId());
        refund.put("first_sent_at", text(row.getFirstSentAt()));
        refund.put("next_run_at", isOpen ? text(row.getNextRunAt()) : null);
        refund.put("created_at", text(row.getCreatedAt()));
        refund.put("updated_at", text(row.getUpdatedAt()));
        refund.put("closed_at", text(row.getClosedAt()));
        return refund.removeIf(JsonNode::isNull).toString();
    }

    private static @Nullable String text(@Nullable Instant time) {
        return time == null ? null : time.toString();
    }
}
