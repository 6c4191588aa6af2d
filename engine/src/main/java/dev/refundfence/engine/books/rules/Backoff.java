package dev.refundfence.engine.books.rules;

import dev.refundfence.provider.ProviderOutcome;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Capped exponential backoff. There is no jitter, because the rate limiter already spreads refunds that are due together. */
public final class Backoff {

    // The first wait: about as long as a lost packet or a provider's restart takes.
    public static final Duration MIN_WAIT = Duration.ofSeconds(1);

    // The cap: a dozen calls an hour for each refund during an outage, and at most five minutes' delay after it.
    static final Duration MAX_WAIT = Duration.ofMinutes(5);

    /** The longest Retry-After that is obeyed, so that a provider cannot delay a refund indefinitely. */
    private static final Duration LONGEST_RETRY_AFTER = Duration.ofHours(1);

    // 2^9 seconds already exceed MAX_WAIT; more doublings could overflow.
    private static final int MAX_DOUBLINGS = 9;

    private Backoff() {}

    /** The wait after {@code tries} failed tries, counted from 1. */
    public static Duration delayAfterTries(int tries) {
        int doublings = Math.clamp(tries - 1L, 0, MAX_DOUBLINGS);
        return shorter(MIN_WAIT.multipliedBy(1L << doublings), MAX_WAIT);
    }

    /**
     * Returns a delay equal to the elapsed time, between one second and one hour. Use it for retries that become less and less likely to
     * succeed.
     */
    public static Duration equalToElapsed(Duration elapsed) {
        return longer(MIN_WAIT, shorter(elapsed, LONGEST_RETRY_AFTER));
    }

    public static Duration longer(Duration a, Duration b) {
        return a.compareTo(b) >= 0 ? a : b;
    }

    public static Duration shorter(Duration a, Duration b) {
        return a.compareTo(b) <= 0 ? a : b;
    }

    public static Duration atLeastRetryAfter(Duration wait, @Nullable ProviderOutcome outcome) {
        return longer(wait, retryAfter(outcome));
    }

    /** The provider's Retry-After, capped at one hour; zero if the outcome has none. */
    public static Duration retryAfter(@Nullable ProviderOutcome outcome) {
        return outcome instanceof ProviderOutcome.NotSent notSent && notSent.retryAfter() != null
                ? shorter(notSent.retryAfter(), LONGEST_RETRY_AFTER)
                : Duration.ZERO;
    }
}
