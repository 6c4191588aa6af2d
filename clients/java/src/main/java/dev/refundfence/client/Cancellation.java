package dev.refundfence.client;

/** The result of cancelling a refund. */
public enum Cancellation {
    /** The refund is cancelled, by this call or an earlier one. No money was or will be paid under its key. */
    CANCELLED,
    /** Too late: the payment provider may have taken the refund. */
    ALREADY_BEGUN,
    /** The refund already has an outcome other than cancelled, such as succeeded or failed. */
    ALREADY_CLOSED,
    /** The service is processing the refund right now, or it may be paid already. Nothing was changed; try again in a few seconds. */
    IN_PROGRESS,
    /**
     * This caller has no refund with that key. The cancellation is not remembered, so a delayed request for that refund is still accepted.
     */
    NOT_FOUND
}
