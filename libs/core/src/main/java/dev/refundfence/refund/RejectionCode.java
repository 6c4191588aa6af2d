package dev.refundfence.refund;

import dev.refundfence.core.LowerCaseEnum;
import java.util.Locale;

/** Why a request for a refund, or the registration of a payment, is rejected. Only two rejections are {@linkplain #isStoredAsFailedRefund stored}. */
public enum RejectionCode implements LowerCaseEnum {
    /** The caller's name or the operation key is malformed. */
    IDEMPOTENCY_KEY_INVALID,
    /** A field of the request is malformed. */
    BODY_INVALID,
    /** The request came through Temporal without a signature. */
    SIGNATURE_MISSING,
    /** The signature does not match this request under any of the caller's secrets. */
    SIGNATURE_INVALID,
    /** This caller has no such payment, or the provider shows no captured payment of this id and seller. */
    PAYMENT_UNKNOWN,
    /** The caller already uses this payment id for another payment, or the provider's payment is registered under another id or caller. */
    PAYMENT_CONFLICT,
    /** The refunds that the caller declares as already made exceed the captured amount, or contradict the provider or our records. */
    HISTORY_INVALID,
    /** The payment's currency is not an ISO 4217 code, is not money, or was withdrawn long ago. */
    CURRENCY_INVALID,
    /** The payment was taken in another currency. */
    CURRENCY_MISMATCH,
    /** The payment's provider is not configured in the process that received the request, or not with that account. */
    PROVIDER_UNKNOWN,
    /** The provider had to be asked about the payment, and did not answer. The request may be repeated. */
    PROVIDER_UNAVAILABLE,
    /** The amount is not positive, too large, or not expressible at the payment's provider. */
    AMOUNT_INVALID,
    /** The payment's refundable balance is not the one that the request says its sender has seen. */
    BALANCE_CHANGED,
    /** The amount is more than is left to refund of the payment. */
    EXCEEDS_REFUNDABLE,
    /**
     * The amount exceeds what is left of the payment only because of another refund that awaits approval or is not yet confirmed. Or the
     * request is for all that is left, and another refund may still fail.
     */
    BALANCE_RESERVED,
    /** The amount is more than the caller may still refund today (UTC) in this currency. */
    DAILY_LIMIT_EXCEEDED,
    /** The request would get another of these codes, but its key was cancelled, so correcting it is pointless. */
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
