package dev.refundfence.ledger.book;

/** What an entry does. The names are stored and appear in the API. */
public enum Op {
    /** Takes money out of a wallet. */
    DEBIT,
    /** Gives back money of one debit. */
    REFUND,
    /** Makes one debit final, so it can no longer be refunded. Moves no money. */
    SETTLEMENT
}
