package dev.refundfence.provider;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** How one HTTP request ended, before an adapter interprets it. */
public sealed interface HttpResult {

    /**
     * A complete reply arrived in time.
     *
     * @param status the HTTP status
     * @param retryAfter the header {@code Retry-After}; null if it is missing or a date, which would depend on two clocks
     * @param body read as UTF-8; its size is bounded by {@link SingleAttemptHttpClient}
     * @param replayed whether the header {@code Idempotent-Replayed} marks it as the stored reply to an earlier request
     */
    record Replied(int status, @Nullable Duration retryAfter, String body, boolean replayed) implements HttpResult {
        /** Not replayed. */
        public Replied(int status, @Nullable Duration retryAfter, String body) {
            this(status, retryAfter, body, false);
        }
    }

    /** No byte of the request was sent, and none will be. {@code why}: a short code. */
    record NeverSent(String why) implements HttpResult {}

    /** The request may have arrived, but no complete reply came. {@code why}: a short code. */
    record NoReply(String why) implements HttpResult {}
}
