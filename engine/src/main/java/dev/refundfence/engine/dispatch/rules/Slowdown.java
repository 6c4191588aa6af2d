package dev.refundfence.engine.dispatch.rules;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/**
 * How much a provider's rate limit errors (HTTP 429) have lowered our request rate. For example, our limit is 25 requests per second, but
 * the shop's checkout uses the same account and leaves us only two. Each 429 lowers the rate by half a request per second, so after 46 of
 * them the rate is two. The rate also doubles every 30 seconds, so it is back at 25 about two minutes after the last 429.
 *
 * <p>These two effects balance out when about one request in twenty gets a 429. Occasional 429s hardly lower the rate. The database stores
 * only the time at which the rate will be back at the limit. Immutable.
 *
 * @param left how long the rate needs to rise to the limit; zero if it is not lowered
 */
public record Slowdown(Duration left) {

    public static final Slowdown NONE = new Slowdown(Duration.ZERO);

    private static final double DOUBLING_MICROS = 30e6;

    // In requests a second. Requests beyond the provider's limit are all rejected, so the excess shrinks by about two
    // fifths each second. A larger step would overshoot, because some requests are already under way.
    private static final double STEP_PER_REJECTION = 0.5;
    // At a low rate, one rejection takes at most this share of it.
    private static final double MAX_STEP_SHARE = 0.25;
    // In requests a second. Bounds the time to recover from an hour in which every request was rejected.
    private static final double MIN_RATE = 0.25;

    /** The slowdown at {@code now}, if the rate is back at the limit at {@code until}; null means that it was never lowered. */
    public static Slowdown restore(@Nullable Instant until, Instant now) {
        return until == null || !until.isAfter(now) ? NONE : new Slowdown(Duration.between(now, until));
    }

    /** The share of the limit that may be used: 1 if the rate is not lowered. */
    public double share() {
        return Math.pow(2, -left.dividedBy(ChronoUnit.MICROS.getDuration()) / DOUBLING_MICROS);
    }

    /** The rate that applies now, for this limit. Both are in requests a second, and more than zero. */
    public double rate(double limit) {
        return Math.max(limit * share(), Math.min(limit, MIN_RATE));
    }

    /** The slowdown after that many more rejections, for a {@code limit} in requests a second. */
    public Slowdown afterRejections(int rejections, double limit) {
        double rate = rate(limit);
        for (int n = 0; n < rejections; n++) {
            rate -= Math.min(STEP_PER_REJECTION, MAX_STEP_SHARE * rate);
        }
        double doublings = Math.log(limit / Math.max(rate, Math.min(limit, MIN_RATE))) / Math.log(2);
        return new Slowdown(Duration.of(Math.round(doublings * DOUBLING_MICROS), ChronoUnit.MICROS));
    }
}
