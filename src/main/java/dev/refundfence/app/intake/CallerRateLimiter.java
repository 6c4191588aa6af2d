package dev.refundfence.app.intake;

import dev.refundfence.app.limits.Bulkhead;
import dev.refundfence.http.CallerRequestLimits;
import dev.refundfence.http.ProblemException;
import io.github.bucket4j.Bucket;
import io.github.bucket4j.ConsumptionProbe;
import jakarta.servlet.http.HttpServletRequest;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Limits each caller's requests per second on this instance, with bursts of twice that size, and the number of its concurrent requests, so
 * that one caller cannot slow down the others. Thread-safe.
 */
final class CallerRateLimiter implements CallerRequestLimits {

    private static final int BURST_FACTOR = 2;

    private final Map<String, Bucket> buckets;
    private final Bulkhead bulkhead;

    /** {@code perSecond}: each caller's requests per second, by the caller's name; more than zero. */
    CallerRateLimiter(Map<String, Integer> perSecond, Bulkhead bulkhead) {
        this.bulkhead = bulkhead;
        buckets = perSecond.entrySet().stream()
                .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, client -> newBucket(client.getValue())));
    }

    private static Bucket newBucket(int perSecond) {
        return Bucket.builder()
                .addLimit(limit ->
                        limit.capacity((long) BURST_FACTOR * perSecond).refillGreedy(perSecond, Duration.ofSeconds(1)))
                .build();
    }

    @Override
    public void countOrReject(String caller, HttpServletRequest request) {
        Bucket bucket = buckets.get(caller);
        if (bucket == null) {
            throw new IllegalArgumentException("client " + caller + " has a secret but no request limit");
        }
        ConsumptionProbe spent = bucket.tryConsumeAndReturnRemaining(1);
        if (!spent.isConsumed()) {
            throw new ProblemException(
                    IntakeProblem.RATE_LIMITED,
                    "too many requests; retry the same request after the delay in the Retry-After header",
                    Duration.ofNanos(spent.getNanosToWaitForRefill()));
        }
        bulkhead.acquireForRequest(Bulkhead.Principal.caller(caller), request);
    }
}
