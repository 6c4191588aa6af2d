package dev.refundfence.refund;

import dev.refundfence.core.LowerCaseEnum;
import java.util.Locale;

/**
 * Why a refund request or a payment registration was rejected. Only two kinds of rejection are {@linkplain #isStoredAsFailedRefund stored}.
 */
public enum RejectionCode implements LowerCaseEnum {
    /** The caller's name or the operation key is malformed. */
    IDEMPOTENCY_KEY_INVALID,
    /** A field of the request is malformed. */
    BODY_INVALID,
    /** The request's workflow was started with an ID that does not match its caller and operation key. */
    WORKFLOW_ID_INVALID,
    /** The request's workflow was started with a timeout. */
    WORKFLOW_TIMEOUT_INVALID,
    /** The request came through Temporal without a signature. */
    SIGNATURE_MISSING,
    /** The signature does not match the request for any of the caller's secrets. */
    SIGNATURE_INVALID,
    /** The caller has not registered this payment, or the provider has no captured payment with this ID and seller. */
    PAYMENT_UNKNOWN,
    /**
     * The caller already uses this payment ID for a different payment, or the provider's payment is registered under a different ID or
     * caller.
     */
    PAYMENT_CONFLICT,
    /** The earlier refunds that the caller declared exceed the captured amount, or contradict the provider's records or ours. */
    HISTORY_INVALID,
    /** The payment's currency is not an ISO 4217 code, is not real money (such as XXX), or was withdrawn long ago. */
    CURRENCY_INVALID,
    /** The refund's currency differs from the payment's currency. */
    CURRENCY_MISMATCH,
    /** The payment's provider or merchant account is not configured in the process that received the request. */
    PROVIDER_UNKNOWN,
    /** We needed to read the payment from the provider, but the provider did not respond. The request can be retried. */
    PROVIDER_UNAVAILABLE,
    /** The amount is not positive, is too large, or cannot be represented at the payment's provider. */
    AMOUNT_INVALID,
    /** The payment's refundable balance differs from the balance that the request expects ({@code seen_refundable_minor}). */
    BALANCE_CHANGED,
    /** The amount exceeds the payment's refundable balance. */
    EXCEEDS_REFUNDABLE,
    /**
     * The amount exceeds the refundable balance only because another refund is awaiting approval or is unconfirmed. Also used when the
     * request is for the whole remaining balance and another refund may still fail.
     */
    BALANCE_RESERVED,
    /** The amount exceeds the remainder of the caller's daily limit in this currency. Days are in UTC. */
    DAILY_LIMIT_EXCEEDED,
    /** The request has another error too, but its key was cancelled, so there is no point in correcting it. */
    OPERATION_KEY_CANCELLED;

    /** Parses a stored value. Throws {@link IllegalArgumentException} for an unknown one. */
    public static RejectionCode of(String word) {
        return valueOf(word.toUpperCase(Locale.ROOT));
    }

    /** Whether the rejection is stored as a failed refund, so that a repeat is rejected even if the payment changes. */
    public boolean isStoredAsFailedRefund() {
        return this == EXCEEDS_REFUNDABLE || this == BALANCE_CHANGED;
    }
}
