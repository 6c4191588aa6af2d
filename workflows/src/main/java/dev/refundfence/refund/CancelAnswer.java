package dev.refundfence.refund;

import java.time.Duration;

/** What a cancel answers. */
public sealed interface CancelAnswer {

    /** Nothing was ever sent and nothing will be; the amount is free again. Also the answer to a cancel that is repeated. */
    record Cancelled(RefundStatus status) implements CancelAnswer {}

    /** A send was begun once, whatever came of it: the refund takes its course. */
    record AlreadyBegun(RefundStatus status) implements CancelAnswer {}

    /** A claim holds it, or a person has it. Look again after {@code retryAfter}; zero: at once. */
    record InProgress(Duration retryAfter) implements CancelAnswer {}

    /** It ended otherwise before. */
    record Closed(RefundStatus status) implements CancelAnswer {}

    /** This caller has no refund of that key. */
    record NotFound() implements CancelAnswer {}

    /** It came through Temporal without its caller's signature. */
    record SignatureInvalid() implements CancelAnswer {}
}
