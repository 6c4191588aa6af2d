package dev.refundfence.workflow.contract;

import java.time.Duration;

/** What an order service hears when it takes a refund back. */
public sealed interface Cancellation {

    /** No money moved and none will for this key; the amount may be refunded under another. Also the answer to a repeated cancel. */
    record Cancelled() implements Cancellation {}

    /** A send was begun once, whatever came of it: the refund takes its course. {@code state}: where it stands now. */
    record AlreadyBegun(String state) implements Cancellation {}

    /** Somebody holds the refund at this moment. Ask again after {@code retryAfter}; zero means at once. */
    record InProgress(Duration retryAfter) implements Cancellation {}

    /** It ended before, and otherwise. {@code state}: how. */
    record Closed(String state) implements Cancellation {}

    /** This caller has no refund of that key, and none was made by asking. */
    record NotFound() implements Cancellation {}

    /** The client lacks this scope's secret. Nothing was cancelled. */
    record SignatureInvalid() implements Cancellation {}
}
