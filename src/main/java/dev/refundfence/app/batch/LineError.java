package dev.refundfence.app.batch;

import dev.refundfence.core.LowerCaseEnum;

/** The validation errors of one line of an uploaded file of refunds. In lower case, each is a stable code that is shown with the line. */
public enum LineError implements LowerCaseEnum {
    /** A spreadsheet has turned an id into a number such as 8.81E+15. */
    ID_CORRUPTED,
    /** The operation key is missing or malformed. */
    KEY_INVALID,
    /** The line has no payment id, or a column that describes the payment is malformed. */
    PAYMENT_INVALID,
    /** The currency is missing, or is not an ISO 4217 code. */
    CURRENCY_INVALID,
    /** The amount or the captured amount is not clearly one number above zero. */
    AMOUNT_UNREADABLE,
    /** A row of an export has an item or an amount, but no status. */
    STATUS_EMPTY,
    /** An export has several captures of the line's payment, so no row has the whole amount. */
    SEVERAL_CAPTURES,
    /** The row shows the amount after the provider's fees, which is less than the customer paid. */
    NET_AMOUNT,
    /** The reason has more than 500 characters. */
    REASON_TOO_LONG
}
