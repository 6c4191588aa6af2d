package dev.refundfence.provider;

import dev.refundfence.core.Money;
import dev.refundfence.core.Truncate;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a provider's response that are stored as evidence.
 *
 * @param statusWord the provider's status, or the HTTP status
 * @param amount what the provider says it refunded; null if it does not say
 * @param payload the body without secrets and personal data, truncated. Only a webhook that we do not understand is kept whole
 * @param providerRefundId the refund in the response, even if it does not match what we sent; null if none
 * @param bankReference the refund's reference at the customer's bank, such as an ARN; null if none
 * @param hint what the response says about other refunds or chargebacks of the payment, such as "already refunded"; null if nothing
 * @param reason the provider's own message about a decline, failure or error; null if it gave none or a blank one. It is truncated to
 *     {@link #MAX_REASON_LENGTH}. The message may contain personal data, so only operators see it. Never put it in a
 *     {@link ProviderOutcome}, which reaches logs, Temporal and callers
 */
public record Response(
        String statusWord,
        @Nullable Money amount,
        String payload,
        @Nullable String providerRefundId,
        @Nullable String bankReference,
        @Nullable PaymentHint hint,
        @Nullable String reason) {

    /** In characters: the length of the database column that holds the reason. */
    public static final int MAX_REASON_LENGTH = 500;

    public Response {
        reason = reason == null || reason.isBlank() ? null : Truncate.text(reason.strip(), MAX_REASON_LENGTH);
    }

    /** A response that mentions no other refund or chargeback, and has no error text. */
    public Response(
            String statusWord,
            @Nullable Money amount,
            String payload,
            @Nullable String providerRefundId,
            @Nullable String bankReference) {
        this(statusWord, amount, payload, providerRefundId, bankReference, null, null);
    }
    /** A response without a refund id or bank reference. */
    public Response(String statusWord, @Nullable Money amount, String payload) {
        this(statusWord, amount, payload, null, null);
    }

    public Response with(PaymentHint hint) {
        return new Response(statusWord, amount, payload, providerRefundId, bankReference, hint, reason);
    }

    public Response withReason(String text) {
        return new Response(statusWord, amount, payload, providerRefundId, bankReference, hint, text);
    }
}
