package dev.refundfence.provider;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** How one request over the wire ended, before anyone reads what it means. */
public sealed interface HttpResult {

    /**
     * A whole answer came in time.
     *
     * @param status the HTTP status
     * @param retryAfter the wait that the header {@code Retry-After} asks for in seconds; null if none, or if it names a date: two
     *     clocks would have to agree
     * @param body read as UTF-8; its size is bounded by {@link SingleAttemptHttpClient}
     * @param replayed whether the header {@code Idempotent-Replayed} marks it as the stored answer to an earlier request
     */
    record Answered(int status, @Nullable Duration retryAfter, String body, boolean replayed) implements HttpResult {
        /** Not replayed. */
        public Answered(int status, @Nullable Duration retryAfter, String body) {
            this(status, retryAfter, body, false);
        }
    }

    /** No byte of the request left, and none will. {@code why}: one word. */
    record NotDeparted(String why) implements HttpResult {}

    /** The request may have arrived, and no whole answer came. {@code why}: one word. */
    record Unanswered(String why) implements HttpResult {}
}
