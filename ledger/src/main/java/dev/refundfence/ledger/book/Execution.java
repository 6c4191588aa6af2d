package dev.refundfence.ledger.book;

/**
 * Whether a refund moves its money during the request or later. Debits, settlements, refusals and refunds that cancel a missing debit
 * are always decided during the request.
 */
public enum Execution {
    /** The money moves during the request. */
    AT_ONCE,
    /** The refund is accepted now and ended later by {@link Book#finish}. */
    PENDING
}
