package dev.refundfence.client;

/** The result of cancelling a refund. */
public enum Cancellation {
    /**
     * No money was or will be paid under this key. That includes a key whose request has not arrived yet: if it arrives, it is stored as
     * cancelled.
     */
    CANCELLED,
    /** Too late: the payment provider may have taken the refund. */
    ALREADY_SENT,
    /** The refund already has an outcome other than cancelled, such as succeeded or failed. */
    ALREADY_CLOSED,
    /** The service is processing the refund right now, or it may be paid already. Nothing was changed; try again in a few seconds. */
    IN_PROGRESS
}
