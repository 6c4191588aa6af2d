package dev.refundfence.ledger.book;

/**
 * Why an invalid request was not booked. Nothing is stored, so the key can be used again.
 *
 * @param reason the rule that it breaks
 * @param detail a sentence that names the field and the fix
 */
public record Refusal(Reason reason, String detail) {

    /** The rules that a request can break. */
    public enum Reason {
        /** The key was used for a different request. */
        IDEMPOTENCY_KEY_CONFLICT,
        /** The amount is out of range. */
        AMOUNT_INVALID,
        /** The currency is not an ISO 4217 code with a minor unit. */
        CURRENCY_INVALID,
        /** The client has no such wallet. */
        ACCOUNT_UNKNOWN,
        /** The referenced entry belongs to another wallet. */
        ACCOUNT_MISMATCH,
        /** The wallet, or the referenced entry, is in another currency. */
        CURRENCY_MISMATCH,
        /** The referenced entry is not a debit. */
        REF_TX_INVALID,
        /** The referenced debit has not arrived. */
        REF_TX_UNKNOWN
    }
}
