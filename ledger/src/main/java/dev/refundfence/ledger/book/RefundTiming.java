package dev.refundfence.ledger.book;

/**
 * Whether a refund moves its money during the request or later. Only a refund that will pay can be deferred: debits, settlements, refused
 * refunds and refunds that arrive before their debit always get their final result during the request.
 */
public enum RefundTiming {
    /** The money moves during the request. */
    AT_ONCE,
    /** The refund is accepted now and ended later by {@link Bookkeeper#finishPendingRefund}. */
    PENDING
}
