package dev.refundfence.refund;

import java.util.Locale;

/** Why a request for a refund is refused, in the order in which it is checked. */
public enum RefusalCode {
    /** The scope or the operation key is malformed. Not stored. */
    IDEMPOTENCY_KEY_INVALID,
    /** The order only names a refund, and this caller has none of that key. Not stored. */
    NOT_FOUND,
    /** A field of the request is malformed. Not stored. */
    BODY_INVALID,
    /** The order came through Temporal without a signature. Not stored. */
    SIGNATURE_MISSING,
    /** The signature was not made for this order with one of its scope's secrets. Not stored. */
    SIGNATURE_INVALID,
    /** This scope has no such payment. Not stored. */
    PAYMENT_UNKNOWN,
    /** The payment was taken in another currency. Not stored. */
    CURRENCY_MISMATCH,
    /** The provider with which the payment was taken is not configured where the request came in. Not stored. */
    PROVIDER_UNKNOWN,
    /** The amount is not positive, too large, or not expressible at the payment's provider. Not stored. */
    AMOUNT_INVALID,
    /** A disputed payment accepts no new refunds. Stored: the same request gets this answer for ever. */
    PAYMENT_DISPUTED,
    /** More than what is left of the payment. Stored: the same request gets this answer for ever. */
    EXCEEDS_REFUNDABLE,
    /** More than the caller may still refund today (UTC) in this currency. Not stored. */
    DAILY_LIMIT_EXCEEDED;

    /** The word that is stored, logged and shown. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The code of a stored word. Refuses an unknown one with an {@link IllegalArgumentException}. */
    public static RefusalCode of(String word) {
        return valueOf(word.toUpperCase(Locale.ROOT));
    }

    /** Whether circumstances refused, not the request itself: such an answer is stored with the refund. */
    public boolean isStored() {
        return switch (this) {
            case PAYMENT_DISPUTED, EXCEEDS_REFUNDABLE -> true;
            case IDEMPOTENCY_KEY_INVALID,
                    NOT_FOUND,
                    BODY_INVALID,
                    PAYMENT_UNKNOWN,
                    CURRENCY_MISMATCH,
                    PROVIDER_UNKNOWN,
                    AMOUNT_INVALID,
                    SIGNATURE_MISSING,
                    SIGNATURE_INVALID,
                    DAILY_LIMIT_EXCEEDED -> false;
        };
    }

    /** Whether the same order may be accepted later: once the payment is registered, a setting is mended, or the day is over. */
    public boolean isTemporary() {
        return switch (this) {
            case SIGNATURE_MISSING, SIGNATURE_INVALID, PAYMENT_UNKNOWN, PROVIDER_UNKNOWN, DAILY_LIMIT_EXCEEDED -> true;
            case IDEMPOTENCY_KEY_INVALID,
                    NOT_FOUND,
                    BODY_INVALID,
                    CURRENCY_MISMATCH,
                    AMOUNT_INVALID,
                    PAYMENT_DISPUTED,
                    EXCEEDS_REFUNDABLE -> false;
        };
    }
}
