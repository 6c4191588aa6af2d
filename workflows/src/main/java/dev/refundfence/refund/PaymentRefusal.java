package dev.refundfence.refund;

import dev.refundfence.core.Worded;
import java.util.Locale;

/** Why a payment is not registered, in the order of checking. A refusal is not stored. */
public enum PaymentRefusal implements Worded {
    /** A field is malformed. */
    BODY_INVALID,
    /** It came through Temporal without a signature. */
    SIGNATURE_MISSING,
    /** The signature does not match this payment under any of the scope's secrets. */
    SIGNATURE_INVALID,
    /** No provider of this name is configured, or it is configured with another account. */
    PROVIDER_UNKNOWN,
    /** The currency is not an upper-case ISO 4217 code. */
    CURRENCY_INVALID,
    /** The amount is not positive, or too large. */
    AMOUNT_INVALID,
    /** The id belongs to a different payment, or the provider's payment is already registered. */
    PAYMENT_CONFLICT;

    /** Parses a code. Throws {@link IllegalArgumentException} for an unknown one. */
    public static PaymentRefusal of(String word) {
        return valueOf(word.toUpperCase(Locale.ROOT));
    }
}
