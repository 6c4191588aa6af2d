package dev.refundfence.app.temporal;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/**
 * Slows the starts of a backlog while Temporal is slow. It accepts a workflow faster than it can run one, so thousands of starts at full
 * speed make the tasks of the older refunds time out. Thread-safe.
 */
public final class Backpressure {

    private static final int BACKLOG = 50;
    private static final Duration SLOW = Duration.ofMillis(150);
    private static final int PAUSE_FACTOR = 8;
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(5);

    private Backpressure() {}

    /** Call it after a request that began at {@code startedNanos}, by {@link System#nanoTime}. {@code waiting}: how many more are to be made. */
    public static void relieve(long startedNanos, int waiting) {
        LockSupport.parkNanos(pause(Duration.ofNanos(System.nanoTime() - startedNanos), waiting)
                .toNanos());
    }

    static Duration pause(Duration took, int waiting) {
        return waiting < BACKLOG || took.compareTo(SLOW) < 0
                ? Duration.ZERO
                : Collections.min(List.of(took.multipliedBy(PAUSE_FACTOR), LONGEST_PAUSE));
    }
}
