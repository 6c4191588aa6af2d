package dev.refundfence.client;

/** The result of cancelling a refund. */
public enum Cancellation {
    /** No money was or will be paid for this key. If the refund request has not arrived yet, it is stored as cancelled when it arrives. */
    CANCELLED,
    /** It is too late to cancel, because the payment provider may have accepted the refund. */
    ALREADY_SENT,
    /** The refund is already in a final state other than cancelled, such as succeeded or failed. */
    ALREADY_CLOSED,
    /** Refund Fence is processing the refund, or the refund may already be paid. Nothing was changed. Try again in a few seconds. */
    IN_PROGRESS
}
