package dev.refundfence.ledger.book;

/** The kind of a ledger transaction. The constants' names are stored in the database and appear in the API. */
public enum Op {
    /** Takes money out of a wallet. */
    DEBIT,
    /** Refunds all or part of a debit. */
    REFUND,
    /** Makes one debit final, so it can no longer be refunded. Moves no money. */
    SETTLEMENT
}
