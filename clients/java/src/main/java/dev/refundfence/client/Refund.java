package dev.refundfence.client;

import dev.refundfence.core.Money;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of a refund. Immutable.
 *
 * @param request what was requested, with the reason, metadata and {@code bulk} of the first request. Its {@code payment} is always null.
 *     Its {@code paymentId} is the id under which the service has stored the payment, which may differ from the id in the
 *     {@link NewRefund#payment} that was sent. It has no seen balance, and states the amount that "all that is left" has come to
 * @param paidAmount the amount that the customer received if the refund has succeeded, and otherwise null. It differs from the requested amount
 *     if the provider paid another amount and operators accepted that
 * @param providerRefundId the provider's id of the refund; null while none is known
 * @param failureCode why the refund has failed or was cancelled, such as {@code exceeds_refundable}; null if there is no code.
 *     In the state {@code PAID_ANOTHER_WAY} it says how: {@code already_paid}, {@code manual_payout} or {@code dispute_lost}
 * @param waitReason why the refund is still open, for display only; null if it is closed or no reason is known
 * @param withoutReversal whether operators have decided that the refund takes nothing back from the payment's seller, whatever the
 *     request's provider fields say
 * @param refundable what was left of the payment when the request was rejected as {@code exceeds_refundable}; otherwise null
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

    /** A refund whose reversal, if it has one, was not dropped. */
    public Refund(
            NewRefund request,
            State state,
            @Nullable Money paidAmount,
            @Nullable String providerRefundId,
            @Nullable String failureCode,
            @Nullable String waitReason) {
        this(request, state, paidAmount, providerRefundId, failureCode, waitReason, false, null);
    }

    /** A refund's state. An outcome can still change later, as from {@code SUCCEEDED} to {@code RETURNED} (docs/how-to/events.md). */
    public enum State {
        /** The refund waits for its next call to the provider. */
        READY,
        /** A worker is calling the provider. */
        RUNNING,
        /** An operator must decide. The money may have moved. */
        MANUAL_REVIEW,
        /** The provider has paid it. */
        SUCCEEDED,
        /** No money was paid. If the customer is still owed it, request a new refund with a new key. */
        FAILED,
        /** The provider paid the refund, but the money did not stay with the customer, for example because their bank returned it. */
        RETURNED,
        /** The refund was cancelled before the provider took it. */
        CANCELLED,
        /** The customer got the money through an external refund, a manual payout or a lost dispute. Do not request it again. */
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

        /** Whether the refund has an outcome. */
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
