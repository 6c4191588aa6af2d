package dev.refundfence.app.batch;

import dev.refundfence.core.Worded;

/** Why one line of a file cannot be read. The word is the line's code in the preview and in the result, and is stable. */
public enum LineFault implements Worded {
    /** A spreadsheet has turned an id into a number such as 8.81E+15. */
    ID_DAMAGED,
    /** The operation key is missing or malformed. */
    KEY_INVALID,
    /** The payment is not named, or one of its columns is malformed. */
    PAYMENT_INVALID,
    /** The currency is missing, or is no ISO 4217 code. */
    CURRENCY_INVALID,
    /** The amount or the captured amount is not clearly one number above zero. */
    AMOUNT_UNREADABLE,
    /** The reason has more than 500 characters. */
    REASON_TOO_LONG
}
