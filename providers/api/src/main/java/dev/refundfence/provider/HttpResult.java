package dev.refundfence.provider;

import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** How one HTTP request ended, before an adapter interprets it. */
public sealed interface HttpResult {

    /**
     * A complete response arrived in time.
     *
     * @param headers by name in lower case; of a repeated header, the first
     * @param body read as UTF-8; its size is bounded by {@link SingleAttemptHttpClient}
     */
    record Replied(int status, Map<String, String> headers, String body) implements HttpResult {

        public Replied {
            headers = Map.copyOf(headers);
        }

        /** The header {@code Retry-After}; null if it is missing, implausibly long, or a date, which would depend on two clocks. */
        public @Nullable Duration retryAfter() {
            String seconds = headers.getOrDefault("retry-after", "").strip();
            return seconds.matches("[0-9]{1,9}") ? Duration.ofSeconds(Long.parseLong(seconds)) : null;
        }
    }

    /** No byte of the request was sent, and none will be. {@code why} is a code such as {@code connect_refused}. */
    record NeverSent(String why) implements HttpResult {}

    /** The request may have arrived, but no complete response came. {@code why} is a code such as {@code read_timeout}. */
    record NoResponse(String why) implements HttpResult {}
}
