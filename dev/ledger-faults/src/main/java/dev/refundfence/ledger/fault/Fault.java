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

    private final FaultKind kind;
    private final Moment moment;
    private final Choice choice;
    private final FaultBody written;
    private final long seed;
    // Draws per request name, so that the random choice does not depend on the order of concurrent requests.
    private final Map<String, Integer> draws = new HashMap<>();
    private long seen;
    private long struck;

    /** {@code seed}: of this fault alone. */
    Fault(FaultKind kind, Moment moment, Choice choice, FaultBody written, long seed) {
        this.kind = kind;
        this.moment = moment;
        this.choice = choice;
        this.written = written;
        this.seed = seed;
    }

    FaultKind kind() {
        return kind;
    }

    Moment moment() {
        return moment;
    }

    /** The fault as it was configured, already validated. */
    FaultBody written() {
        return written;
    }

    /** The duration in milliseconds; 0 if not given. */
    long ms() {
        return Objects.requireNonNullElse(written.ms, 0L);
    }

    long retryAfterSeconds() {
        return Objects.requireNonNullElse(written.retryAfterS, 1L);
    }

    /** The error added to a reported amount, in minor units. */
    long byMinor() {
        return Objects.requireNonNullElse(written.byMinor, 1L);
    }

    /** How a pending refund ends. */
    Ending end() {
        return "failed".equals(written.end) ? Ending.FAILED : Ending.OK;
    }

    synchronized long struck() {
        return struck;
    }

    /** Whether to inject it into this request. Call once per request, because it counts. */
    synchronized boolean applies(Target target) {
        boolean over = written.times != null && struck >= written.times;
        if (over || !isChosen(target)) {
            return false;
        }
        struck++;
        return true;
    }

    private boolean isChosen(Target target) {
        return switch (choice) {
            case Choice.OfKey named -> named.key().equals(target.key());
            case Choice.OfDebit named -> named.refTx().equals(target.refTx());
            case Choice.Chance chance -> draw(target.name()) < chance.probability();
            case Choice.EveryNth every -> !target.replay() && ++seen % every.n() == 0;
        };
    }

    private double draw(String name) {
        int times = draws.merge(name, 1, Integer::sum);
        return new SplittableRandom(seed * 31 + (name + "/" + times).hashCode()).nextDouble();
    }

    /** Selects the requests that a fault applies to. */
    sealed interface Choice {

        /** Those of one key. */
        record OfKey(String key) implements Choice {}

        /** Those that name one debit. */
        record OfDebit(String refTx) implements Choice {}

        /** Each with this probability, above 0 and at most 1. */
        record Chance(double probability) implements Choice {}

        /** Every n-th request; replays are neither counted nor affected. */
        record EveryNth(long n) implements Choice {}
    }

    /**
     * The properties of a request that decide whether a fault applies to it.
     *
     * @param key the refund's; null in a list
     * @param refTx the debit that it names, or whose refunds are listed; null in the look-up of a debit
     * @param replay whether it repeats an earlier request, so that nothing is executed
     */
    record Target(@Nullable String key, @Nullable String refTx, boolean replay) {

        /** Seeds the random choice for this request. */
        String name() {
            return key + "/" + refTx;
        }
    }
}
