package dev.refundfence.engine.dispatch;

import java.time.Duration;

/**
 * How many of a provider's refunds may be on their way to a call: admitted, or claimed without having started the call. The window follows
 * how long a claim takes to reach a worker. So when workers are short of CPU, the backlog stays in the database, and claims do not expire
 * in Temporal's task queue. Thread-safe.
 */
final class StartWindow {

    private static final Duration TARGET_DELAY = Duration.ofSeconds(1);
    private static final int MIN_SIZE = 8;
    private static final int USUAL_SIZE = 64;

    private double size = USUAL_SIZE;

    /** A worker has picked up a send this long after its claim. At 0 s the window grows by a half; at 3 s it shrinks by one. */
    synchronized void noteDelay(Duration sinceClaim) {
        double spare = 1 - (double) sinceClaim.toMillis() / TARGET_DELAY.toMillis();
        size = Math.max(MIN_SIZE, size + Math.max(-1, spare / 2));
    }

    /** The window grows beyond its usual size only while it is used, as when a provider is slow to show payments. */
    synchronized int sizeFor(int inUse) {
        size = Math.min(size, Math.max(USUAL_SIZE, 2 * inUse));
        return (int) size;
    }
}
