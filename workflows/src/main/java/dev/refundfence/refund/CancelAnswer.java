package dev.refundfence.refund;

import java.time.Duration;

/** The result of cancelling a refund. */
public sealed interface CancelAnswer {

    /** Nothing was sent or will be, and the amount is released. A repeated cancel gets this result too. */
    record Cancelled(RefundStatus status) implements CancelAnswer {}

    /** Too late: a send has begun, whatever its outcome. */
    record AlreadyBegun(RefundStatus status) implements CancelAnswer {}

    /** The refund is claimed or in review. Try again after {@code retryAfter}; zero means at once. */
    record InProgress(Duration retryAfter) implements CancelAnswer {}

    /** The refund is already closed in another state. */
    record Closed(RefundStatus status) implements CancelAnswer {}

    /** This caller has no refund with that key. */
    record NotFound() implements CancelAnswer {}

    /** The request came through Temporal without a valid signature. */
    record SignatureInvalid() implements CancelAnswer {}
}
