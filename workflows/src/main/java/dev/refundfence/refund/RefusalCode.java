package dev.refundfence.refund;

import dev.refundfence.core.Worded;
import java.util.Locale;

/** Why a request for a refund is refused, in the order in which it is checked. */
public enum RefusalCode implements Worded {
    /** The scope or the operation key is malformed. Not stored. */
    IDEMPOTENCY_KEY_INVALID,
    /** A field of the request is malformed. Not stored. */
    BODY_INVALID,
    /** The order came through Temporal without a signature. Not stored. */
    SIGNATURE_MISSING,
    /** The signature does not match this order under any of the scope's secrets. Not stored. */
    SIGNATURE_INVALID,
    /** This scope has no such payment. Not stored. */
    PAYMENT_UNKNOWN,
    /** The payment was taken in another currency. Not stored. */
    CURRENCY_MISMATCH,
    /** The payment's provider is not configured in the process that received the request. Not stored. */
    PROVIDER_UNKNOWN,
    /** The amount is not positive, too large, or not expressible at the payment's provider. Not stored. */
    AMOUNT_INVALID,
    /** The payment is disputed. Stored: the same request is always refused. */
    PAYMENT_DISPUTED,
    /** More than is left of the payment. Stored: the same request is always refused. */
    EXCEEDS_REFUNDABLE,
    /** It would fit without a refund that awaits its approval, or one that is reported and not confirmed. Not stored. */
    BALANCE_UNDECIDED,
    /** More than the caller may still refund today (UTC) in this currency. Not stored. */
    DAILY_LIMIT_EXCEEDED;

    /** Parses a stored value. Throws {@link IllegalArgumentException} for an unknown one. */
    public static RefusalCode of(String word) {
        return valueOf(word.toUpperCase(Locale.ROOT));
    }

    /** Whether the refusal is stored as a failed refund. That is so where the payment's state caused it. */
    public boolean isStored() {
        return switch (this) {
            case PAYMENT_DISPUTED, EXCEEDS_REFUNDABLE -> true;
            case IDEMPOTENCY_KEY_INVALID,
                    BODY_INVALID,
                    PAYMENT_UNKNOWN,
                    CURRENCY_MISMATCH,
                    PROVIDER_UNKNOWN,
                    AMOUNT_INVALID,
                    SIGNATURE_MISSING,
                    SIGNATURE_INVALID,
                    BALANCE_UNDECIDED,
                    DAILY_LIMIT_EXCEEDED -> false;
        };
    }
}
