package dev.refundfence.client;

import dev.refundfence.core.Money;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of a refund. Immutable.
 *
 * @param request the original request, with the reason, metadata and {@code bulk} that were sent first. Its {@code payment} and seen
 *     balance are always null. Its {@code paymentId} is the ID under which Refund Fence stored the payment, which may differ from the ID in
 *     the {@link NewRefund#payment} that was sent. A request for the whole remaining balance shows the calculated amount
 * @param paidAmount the amount that the customer received; null unless the refund succeeded. It differs from the requested amount if the
 *     provider paid a different amount and operators accepted it
 * @param providerRefundId the provider's refund ID; null until it is known
 * @param failureCode why the refund failed or was cancelled, such as {@code exceeds_refundable}; null if there is no code. In the state
 *     {@code PAID_ANOTHER_WAY}, the code is {@code already_paid}, {@code manual_payout} or {@code dispute_lost}
 * @param waitReason why the refund is not finished yet, for display only; null if it is finished or no reason is known
 * @param withoutReversal whether operators decided not to recover the refunded amount from the payment's seller, regardless of the
 *     request's provider fields
 * @param refundable the payment's refundable balance when the request was rejected as {@code exceeds_refundable}; otherwise null
 */
public record Refund(
        NewRefund request,
        State state,
        @Nullable Money paidAmount,
        @Nullable String providerRefundId,
        @Nullable String failureCode,
        @Nullable String waitReason,
        boolean withoutReversal,
        @Nullable Money refundable) {

    /** Creates a refund with {@code withoutReversal} false and {@code refundable} null. */
    public Refund(
            NewRefund request,
            State state,
            @Nullable Money paidAmount,
            @Nullable String providerRefundId,
            @Nullable String failureCode,
            @Nullable String waitReason) {
        this(request, state, paidAmount, providerRefundId, failureCode, waitReason, false, null);
    }

    /** A refund's state. A final state can still change, for example from {@code SUCCEEDED} to {@code RETURNED} (docs/how-to/events.md). */
    public enum State {
        /** The refund is waiting for its next call to the provider. */
        READY,
        /** A worker is calling the provider. */
        RUNNING,
        /** The refund needs an operator's decision. The customer may already have been paid. */
        MANUAL_REVIEW,
        /** The provider has paid the refund. */
        SUCCEEDED,
        /** No money was paid. If the customer is still owed the money, request a new refund with a new key. */
        FAILED,
        /** The provider paid the refund, but the money did not stay with the customer, for example because their bank returned it. */
        RETURNED,
        /** The refund was cancelled before the provider accepted it. */
        CANCELLED,
        /**
         * The customer received the money through an external refund, a manual payout or a lost dispute. Do not request the refund again.
         */
        PAID_ANOTHER_WAY,
        /** A state that was added after this client's version. {@link #isClosed} is false for it. */
        UNKNOWN;

        /** Parses the API's name of a state, such as {@code manual_review}; {@link #UNKNOWN} for any other name. */
        public static State fromName(String word) {
            return Arrays.stream(values())
                    .filter(state -> state.name().equalsIgnoreCase(word))
                    .findAny()
                    .orElse(UNKNOWN);
        }

        /** Whether this is a final state. */
        public boolean isClosed() {
            return switch (this) {
                case SUCCEEDED, FAILED, RETURNED, CANCELLED, PAID_ANOTHER_WAY -> true;
                case READY, RUNNING, MANUAL_REVIEW, UNKNOWN -> false;
            };
        }
    }

    /** The idempotency key under which the refund was requested. */
    public String key() {
        return request.key();
    }

    /**
     * Parses the response body of {@code GET /v1/refunds/{key}}. Unknown fields are ignored.
     *
     * @throws IllegalArgumentException if the JSON does not describe a refund
     */
    public static Refund fromJson(String json) {
        return fromFields(JsonFields.parse(json));
    }

    static Refund fromFields(JsonFields fields) {
        String currency = fields.text("currency");

        State state = State.fromName(fields.text("state"));

        return new Refund(
                new NewRefund(
                                fields.text("operation_key"),
                                fields.text("payment_id"),
                                new Money(fields.integer("amount_minor"), currency),
                                fields.optionalText("reason"),
                                fields.textMap("metadata"),
                                fields.isTrue("bulk"),
                                null)
                        .withProviderFields(fields.object("provider_fields").values()),
                state,
                state == State.SUCCEEDED
                        ? new Money(
                                fields.integer("moved_minor"),
                                Objects.requireNonNullElse(fields.optionalText("moved_currency"), currency))
                        : null,
                fields.optionalText("provider_refund_id"),
                fields.optionalText("failure_code"),
                state.isClosed()
                        ? null
                        : fields.optionalText(state == State.MANUAL_REVIEW ? "review_reason" : "pending_reason"),
                fields.isTrue("without_reversal"),
                fields.optionalMoney("refundable_minor", currency));
    }
}
