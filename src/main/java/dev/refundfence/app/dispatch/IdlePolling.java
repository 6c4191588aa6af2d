package dev.refundfence.app.dispatch;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Lets a task poll the database less often while this instance is idle. New work normally comes with a commit of this instance, and is
 * then found by the next poll. Work from another process is found within the idle interval. Not thread-safe.
 */
final class IdlePolling {
    private final Duration idleInterval;
    private final LongSupplier commitCount;
    private final LongSupplier nanoClock;
    private long commitsAtLastPoll = -1;
    private long lastPollAtNanos;

    IdlePolling(Duration idleInterval, LongSupplier commitCount, LongSupplier nanoClock) {
        this.idleInterval = idleInterval;
        this.commitCount = commitCount;
        this.nanoClock = nanoClock;
    }

    /** Returns true, and counts a poll, if this instance has committed since the last poll or the idle interval has passed. */
    boolean tryToPoll() {
        long commits = commitCount.getAsLong();
        long now = nanoClock.getAsLong();
        if (commits == commitsAtLastPoll && now - lastPollAtNanos < idleInterval.toNanos()) {
            return false;
        }
        commitsAtLastPoll = commits;
        lastPollAtNanos = now;
        return true;
    }
}
