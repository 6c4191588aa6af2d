package dev.refundfence.ledger.fault;

import dev.refundfence.ledger.book.Book.Ending;
import dev.refundfence.ledger.fault.FaultKind.Moment;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** One fault of a plan, and how often it was injected. Thread-safe. */
final class Fault {

    final FaultKind kind;
    final Moment moment;
    final FaultSpec spec;

    private final long seed;

    // How often each request was drawn for. A draw depends only on the seed, the request and this count, so that the
    // order of concurrent requests does not change which of them get the fault.
    private final Map<String, Integer> draws = new HashMap<>();

    private long requests;
    private long injected;

    /** {@code spec} is already validated. {@code seed} is used by this fault alone. */
    Fault(FaultKind kind, Moment moment, FaultSpec spec, long seed) {
        this.kind = kind;
        this.moment = moment;
        this.spec = spec;
        this.seed = seed;
    }

    /** The duration in milliseconds; 0 if not given. */
    long ms() {
        return Objects.requireNonNullElse(spec.ms(), 0L);
    }

    /** The error added to a reported amount, in minor units. */
    long byMinor() {
        return Objects.requireNonNullElse(spec.byMinor(), 1L);
    }

    /** How a pending refund ends. */
    Ending end() {
        return "failed".equals(spec.end()) ? Ending.FAILED : Ending.OK;
    }

    synchronized long injected() {
        return injected;
    }

    /** Whether to inject the fault into this request. Call it once per request, because it updates the counters. */
    synchronized boolean applies(Target target) {
        boolean isUsedUp = spec.times() != null && injected >= spec.times();
        if (isUsedUp || !selects(target)) {
            return false;
        }
        injected++;
        return true;
    }

    private boolean selects(Target target) {
        if (spec.every() != null) {
            return !target.replay() && ++requests % spec.every() == 0;
        }
        if (spec.probability() != null) {
            return draw(target.key() + "/" + target.refTx()) < spec.probability();
        }
        return spec.forKey() != null
                ? spec.forKey().equals(target.key())
                : Objects.equals(spec.forRefTx(), target.refTx());
    }

    private double draw(String request) {
        int times = draws.merge(request, 1, Integer::sum);
        return new SplittableRandom(seed * 31 + (request + "/" + times).hashCode()).nextDouble();
    }

    /**
     * The properties of a request that decide whether a fault applies to it.
     *
     * @param key the entry's idempotency key; null when a debit's refunds are listed
     * @param refTx the debit that is refunded, or whose refunds are listed; null in the look-up of a debit
     * @param replay whether the request executes nothing, because it is a look-up or repeats an earlier request
     */
    record Target(@Nullable String key, @Nullable String refTx, boolean replay) {}
}
