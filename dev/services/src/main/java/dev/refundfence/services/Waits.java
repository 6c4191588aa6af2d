package dev.refundfence.services;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.awaitility.core.ConditionTimeoutException;

/** Awaitility with the defaults that our tests need. A module that uses it declares Awaitility itself. Thread-safe. */
public final class Waits {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private Waits() {}

    /**
     * Checks at once, and then every 50 ms for up to a minute. It checks in the calling thread, whose locks and connections a condition may
     * need. It ignores other threads' uncaught exceptions, because tests inject faults into those threads.
     */
    public static ConditionFactory await() {
        return Awaitility.await()
                .pollInSameThread()
                .dontCatchUncaughtExceptions()
                .pollDelay(Duration.ZERO)
                .pollInterval(POLL_INTERVAL)
                .atMost(Duration.ofMinutes(1));
    }

    /** Waits as {@link #await} does. {@code what} is read only for the {@link AssertionError}, so it can describe the last state. */
    public static void awaitUntil(Supplier<String> what, BooleanSupplier condition) {
        try {
            await().until(condition::getAsBoolean);
        } catch (ConditionTimeoutException timedOut) {
            throw new AssertionError("waited for " + what.get(), timedOut);
        }
    }

    /**
     * Waits until the count is zero or less, and reads it once each {@code interval}.
     *
     * @throws ConditionTimeoutException only if the count has not fallen for three minutes, so that a slow machine fails no test
     */
    public static void awaitZero(String what, Duration interval, LongSupplier count) {
        long left = count.getAsLong();
        while (left > 0) {
            long least = left;
            left = await().alias(least + " " + what + ", and the number is not falling")
                    .pollDelay(interval)
                    .pollInterval(interval)
                    .atMost(Duration.ofMinutes(3))
                    .until(count::getAsLong, now -> now < least);
        }
    }
}
