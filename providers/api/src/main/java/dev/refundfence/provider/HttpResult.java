package dev.refundfence.provider;

import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** How one HTTP request ended, before an adapter interprets it. */
public sealed interface HttpResult {

    /**
     * A complete response arrived in time.
     *
     * @param headers keyed by lowercase name; for a repeated header, the first value
     * @param body read as UTF-8; its size is bounded by {@link SingleAttemptHttpClient}
     */
    record Replied(int status, Map<String, String> headers, String body) implements HttpResult {

        public Replied {
            headers = Map.copyOf(headers);
        }

        /**
         * Returns the {@code Retry-After} header. Returns null if the header is missing, implausibly long, or a date. Dates are ignored
         * because the two clocks may differ.
         */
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
