package dev.refundfence.ledger.book;

/** The result of a debit, refund or settlement (an entry). Rejections are stored too, so a repeated request gets the same rejection. */
public enum Status {
    /**
     * A refund that is accepted but not paid yet: its amount counts against the debit's refundable amount, and no balance has changed. A
     * new entry also has this status until its transaction stores the real result, but no other session can see that.
     */
    PENDING,
    /** Succeeded. A refund that arrived before its debit is also OK, with {@code refunded_minor} 0: it only cancelled that debit. */
    OK,
    /** The refund was accepted and then failed without moving money. */
    FAILED,
    /** The refund succeeded and was later reversed: its money was taken out of the wallet again. */
    RETURNED,
    /** The balance was lower than the debit. */
    INSUFFICIENT_FUNDS,
    /** A refund arrived before this debit and cancelled it; the debit never moves money. */
    CANCELLED,
    /** Successful and pending refunds already cover the debit, or the debit moved no money. */
    NOTHING_TO_REFUND,
    /** The amount exceeds the debit's refundable amount. No money moved. */
    EXCEEDS_REFUNDABLE,
    /** The debit is settled, so it cannot be refunded or settled again. */
    ALREADY_SETTLED,
    /** The debit has successful or pending refunds, so it cannot be settled. */
    ALREADY_REFUNDED,
    /** The debit moved no money, so there is nothing to settle. */
    NOTHING_TO_SETTLE
}
