package dev.refundfence.refund;

import java.time.Duration;

public sealed interface CancelAnswer {

    /** Nothing was paid or will be, and the amount is refundable again. A repeated cancel gets this result too. */
    record Cancelled(RefundStatus status) implements CancelAnswer {}

    /** Too late: a request to pay the refund may have reached the provider. */
    record AlreadyBegun(RefundStatus status) implements CancelAnswer {}

    /** A worker is processing the refund, or it may be paid already. Try again after {@code retryAfter}; zero means at once. */
    record InProgress(Duration retryAfter) implements CancelAnswer {}

    /** The refund has already ended, and not by a cancellation. */
    record Closed(RefundStatus status) implements CancelAnswer {}

    /** This caller has no refund with that key. */
    record NotFound() implements CancelAnswer {}

    /** The request came through Temporal without a valid signature. */
    record SignatureInvalid() implements CancelAnswer {}
}
