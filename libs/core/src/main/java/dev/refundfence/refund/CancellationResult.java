package dev.refundfence.refund;

import java.time.Duration;

public sealed interface CancellationResult {

    /** Nothing was paid or will be, and the amount is refundable again. A repeated cancel gets this result too. */
    record Cancelled(RefundStatus status) implements CancellationResult {}

    /** No refund has this key yet. If its request still arrives, it is answered {@code cancelled} and never paid. */
    record CancelledBeforeRequest() implements CancellationResult {}

    /** Too late: a request to pay the refund may have reached the provider. */
    record AlreadySent(RefundStatus status) implements CancellationResult {}

    /** A worker is processing the refund, or it may be paid already. Try again after {@code retryAfter}; zero means at once. */
    record InProgress(Duration retryAfter) implements CancellationResult {}

    /** The refund has already ended, and not by a cancellation. */
    record Closed(RefundStatus status) implements CancellationResult {}

    /** An operator has named a key that no refund has. A caller gets {@link CancelledBeforeRequest} instead. */
    record NotFound() implements CancellationResult {}
}
