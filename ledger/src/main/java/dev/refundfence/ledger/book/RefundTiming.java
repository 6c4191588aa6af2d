package dev.refundfence.ledger.book;

/**
 * Whether a refund moves its money during the request or later. Only a refund that would pay money can be deferred. Every other request,
 * such as a refund that exceeds the refundable amount, gets its final status immediately.
 */
public enum RefundTiming {
    /** The money moves during the request. */
    AT_ONCE,
    /** The refund is accepted now and ended later by {@link Bookkeeper#finishPendingRefund}. */
    PENDING
}
