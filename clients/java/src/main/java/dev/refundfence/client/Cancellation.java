package dev.refundfence.client;

/** The result of cancelling a refund. */
public enum Cancellation {
    /** No money moved or will move for this key. This is also the result of a repeat. */
    CANCELLED,
    /** Too late: a send has begun, whatever its outcome. */
    ALREADY_BEGUN,
    /** The refund is closed in another state. */
    ALREADY_CLOSED,
    /** A worker holds the refund, or it is in review. Nothing was changed; try again in a few seconds. */
    IN_PROGRESS,
    /** This caller has no refund with that key. Nothing was stored, so a request that is still on its way will be accepted. */
    NOT_FOUND
}
