package dev.refundfence.engine.dispatch.rules;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * A provider's rate limit at one moment. A permit allows one HTTP request. The database stores only the time up to which the permits are
 * used. For example, at 25 requests a second, a bucket that is used up to 200 ms ago holds 5 permits. Taking 7 leaves a debt of 2 permits,
 * and no further call is allowed for 80 ms. Immutable.
 *
 * @param perSecond the limit, in requests; more than zero
 * @param permits negative while in debt
 */
public record TokenBucket(double perSecond, double permits) {

    // The bucket holds at most this many seconds' worth of permits, so the loop that starts calls can be that late and
    // waste none.
    private static final double BURST_SECONDS = 0.3;

    // The debt is capped, which bounds the wait after operators have raised a very low limit or the clock was set back.
    private static final double DEBT_CAP_SECONDS = 10;
    // The cap on the debt is at least this many permits. At 0.2 requests a second, ten seconds are only two permits,
    // and one refund can need more.
    private static final double MIN_DEBT_CAP_PERMITS = 5;

    private static final double MICROS_PER_SECOND = 1e6;

    /** The bucket at {@code now}, if all permits up to the stored time {@code usedUntil} are used. */
    public static TokenBucket restore(double perSecond, Instant usedUntil, Instant now) {
        double seconds = ChronoUnit.MICROS.between(usedUntil, now) / MICROS_PER_SECOND;
        return new TokenBucket(
                perSecond, Math.clamp(seconds * perSecond, -debtCap(perSecond), BURST_SECONDS * perSecond));
    }

    /** Whether one more provider call may start, however many HTTP requests it takes. */
    public boolean allowsAnotherCall() {
        return permits >= 0;
    }

    /** Whether the debt is at its cap, so that the stored debt may be larger than this bucket's. */
    public boolean isAtDebtCap() {
        return permits <= -debtCap(perSecond);
    }

    private static double debtCap(double perSecond) {
        return Math.max(DEBT_CAP_SECONDS * perSecond, MIN_DEBT_CAP_PERMITS);
    }

    /** The bucket after {@code taken} permits are used; a negative number gives permits back. */
    public TokenBucket minus(double taken) {
        return new TokenBucket(perSecond, Math.min(permits - taken, BURST_SECONDS * perSecond));
    }

    /** The time to store; the inverse of {@link #restore}. */
    public Instant permitsUsedUntil(Instant now) {
        return now.minus(Duration.of((long) (permits / perSecond * MICROS_PER_SECOND), ChronoUnit.MICROS));
    }
}
