package dev.refundfence.workflow.contract;

import java.time.Duration;

/** The result of cancelling a refund. */
public sealed interface Cancellation {

    /** No money moved or will move for this key, and the amount may be refunded under another. Also the result of a repeat. */
    record Cancelled() implements Cancellation {}

    /** Too late: a send has begun, whatever its outcome. {@code state}: the refund's current state. */
    record AlreadyBegun(String state) implements Cancellation {}

    /** The refund is claimed or in review. Try again after {@code retryAfter}; zero means at once. */
    record InProgress(Duration retryAfter) implements Cancellation {}

    /** The refund is already closed, in {@code state}. */
    record Closed(String state) implements Cancellation {}

    /** This caller has no refund with that key. Nothing was stored. */
    record NotFound() implements Cancellation {}

    /** The client lacks this scope's secret. Nothing was cancelled. */
    record SignatureInvalid() implements Cancellation {}
}
