package dev.refundfence.refund;

import java.time.Duration;

/** The result of trying to cancel a refund. */
public sealed interface CancellationResult {

    /**
     * The refund is cancelled: nothing was or will be paid, and the amount is refundable again. A repeated cancel also returns this result.
     */
    record Cancelled(RefundStatus status) implements CancellationResult {}

    /**
     * No refund has this key yet. If the request arrives later, its result is {@code cancelled} and it is never paid.
     *
     * @param isTakenOver whether operators had taken the request out of the inbox, so that they may have refunded the customer under
     *     another key
     */
    record CancelledBeforeRequest(boolean isTakenOver) implements CancellationResult {}

    /** It is too late to cancel, because the refund may have reached the provider. */
    record AlreadySent(RefundStatus status) implements CancellationResult {}

    /** A worker is processing the refund, or the refund may already be paid. Retry after {@code retryAfter}; zero means immediately. */
    record InProgress(Duration retryAfter) implements CancellationResult {}

    /** The refund is already in a final state other than cancelled. */
    record Closed(RefundStatus status) implements CancellationResult {}

    /** No refund has the key that an operator tried to cancel. In the same situation, a caller gets {@link CancelledBeforeRequest}. */
    record NotFound() implements CancellationResult {}
}
