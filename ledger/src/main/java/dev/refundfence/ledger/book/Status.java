package dev.refundfence.ledger.book;

/** The business result of an entry. Refusals are stored and replayed like any other result. */
public enum Status {
    /**
     * Accepted but not finished: the amount is reserved on the debit and no balance has changed. Every entry also has this status inside
     * its inserting transaction, where no other session can see it.
     */
    PENDING,
    /** Booked. For a refund, {@code refunded_minor} is the amount moved; it is 0 if the refund cancelled its debit. */
    OK,
    /** The refund was accepted and then failed without moving money. */
    FAILED,
    /** The refund was booked and then returned: its money left the wallet again. */
    RETURNED,
    /** The balance was lower than the debit. */
    INSUFFICIENT_FUNDS,
    /** A refund arrived before this debit and cancelled it; the debit never moves money. */
    CANCELLED,
    /** Booked and pending refunds already cover the debit, or the debit moved no money. */
    NOTHING_TO_REFUND,
    /** The amount exceeds what is left to refund; nothing moved. */
    EXCEEDS_REFUNDABLE,
    /** The debit is settled, so it cannot be refunded or settled again. */
    ALREADY_SETTLED,
    /** The debit has booked or pending refunds, so it cannot be settled. */
    ALREADY_REFUNDED,
    /** The debit moved no money, so there is nothing to settle. */
    NOTHING_TO_SETTLE
}
