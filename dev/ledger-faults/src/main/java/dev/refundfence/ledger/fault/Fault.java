package dev.refundfence.ledger.fault;

import dev.refundfence.ledger.book.Bookkeeper.PendingOutcome;
import dev.refundfence.ledger.fault.FaultKind.InjectionPoint;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** One failure that a test asked the ledger to simulate: selects the requests that get it, and counts them. Thread-safe. */
final class Fault {

    final FaultKind kind;
    final InjectionPoint injectionPoint;
    final FaultSpec spec;

    private final long seed;

    // How many random numbers were drawn so far for each request (key and debit). The next one depends only on the
    // seed, the request and this count, so that the order of concurrent requests does not change which of them get the
    // fault.
    private final Map<String, Integer> drawsByRequest = new HashMap<>();

    private long newRequestCount;
    private long injectedCount;

    /** {@code spec} must be validated already. {@code seed} drives this fault's random choice of requests, and differs for each fault. */
    Fault(FaultKind kind, InjectionPoint point, FaultSpec spec, long seed) {
        this.kind = kind;
        this.injectionPoint = point;
        this.spec = spec;
        this.seed = seed;
    }

    long delayMillis() {
        return Objects.requireNonNullElse(spec.ms(), 0L);
    }

    /** The error that this fault adds to the amounts in the ledger's response, in minor units. */
    long amountErrorMinor() {
        return Objects.requireNonNullElse(spec.byMinor(), 1L);
    }

    /** Whether a refund that this fault left pending later succeeds or fails. */
    PendingOutcome pendingOutcome() {
        return "failed".equals(spec.end()) ? PendingOutcome.FAILED : PendingOutcome.OK;
    }

    synchronized long injectedCount() {
        return injectedCount;
    }

    /** Whether to inject the fault into this request. Call it once per request, because it updates the counters. */
    synchronized boolean selectAndCount(CandidateRequest target) {
        boolean isUsedUp = spec.times() != null && injectedCount >= spec.times();
        if (isUsedUp || !selects(target)) {
            return false;
        }
        injectedCount++;
        return true;
    }

    private boolean selects(CandidateRequest target) {
        if (spec.every() != null) {
            return !target.executesNothing() && ++newRequestCount % spec.every() == 0;
        }
        if (spec.probability() != null) {
            return drawRandomFor(target.key() + "/" + target.refTx()) < spec.probability();
        }
        return spec.forKey() != null
                ? spec.forKey().equals(target.key())
                : Objects.equals(spec.forRefTx(), target.refTx());
    }

    private double drawRandomFor(String request) {
        int times = drawsByRequest.merge(request, 1, Integer::sum);
        return new SplittableRandom(seed * 31 + (request + "/" + times).hashCode()).nextDouble();
    }

    /**
     * The properties of a request that decide whether a fault applies to it.
     *
     * @param key the idempotency key that is sent or looked up; null when a debit's refunds are listed
     * @param refTx the debit that is refunded, or whose refunds are listed; null in the lookup of a debit
     * @param executesNothing whether the request executes nothing, because it is a lookup or repeats an earlier request
     */
    record CandidateRequest(@Nullable String key, @Nullable String refTx, boolean executesNothing) {}
}
