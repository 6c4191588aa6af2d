package dev.refundfence.refund;

import java.util.Locale;

/** Why a payment is not registered, in the order in which it is checked. Nothing of it is stored. */
public enum PaymentRefusal {
    /** A field is malformed. */
    BODY_INVALID,
    /** It came through Temporal without a signature. */
    SIGNATURE_MISSING,
    /** The signature was not made for this payment with one of its scope's secrets. */
    SIGNATURE_INVALID,
    /** No provider of this name is configured. */
    PROVIDER_UNKNOWN,
    /** The currency is no upper-case ISO 4217 code. */
    CURRENCY_INVALID,
    /** The amount is not positive, or too large. */
    AMOUNT_INVALID,
    /** The id stands for a payment that differs, or the provider's payment is registered already. */
    PAYMENT_CONFLICT;

    /** The word that is logged and shown. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The code of a word. Refuses an unknown one with an {@link IllegalArgumentException}. */
    public static PaymentRefusal of(String word) {
        return valueOf(word.toUpperCase(Locale.ROOT));
    }
}
