package dev.refundfence.engine.dispatch;

import static dev.refundfence.engine.schema.Tables.PROVIDER_RATE_LIMITS;

import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.dispatch.rules.TokenBucket;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * Paces the payment queries that skip the refunds' queue: those of a batch's check, and those that a caller waits for, as when it registers
 * 10,000 payments that were partly refunded elsewhere. They use the same rate limit as refunds, so they get only a part of it. All instances
 * share the quota. Thread-safe.
 */
public record PaymentReadQuota(Transactions transactions) {

    /**
     * Reserves the HTTP requests of one payment query, and returns how long to wait before making them. Empty, and nothing is reserved, if
     * that would be longer than {@code longestWait}.
     *
     * @param requestsPerSecond the part of the provider's rate limit that such queries may use
     */
    public Optional<Duration> reserve(String provider, double requestsPerSecond, int requests, Duration longestWait) {
        String name = provider + "/reads";
        return transactions.write(tx -> {
            // The update changes nothing, but takes the exclusive lock.
            tx.execute(
                    "INSERT INTO provider_rate_limits (provider, permits_used_until) VALUES (?, '1970-01-01')"
                            + " ON DUPLICATE KEY UPDATE provider = provider",
                    name);
            var row = tx.fetchSingle(PROVIDER_RATE_LIMITS, PROVIDER_RATE_LIMITS.PROVIDER.eq(name));
            Instant now = DatabaseClock.read(tx);
            TokenBucket bucket = TokenBucket.restore(requestsPerSecond, row.getPermitsUsedUntil(), now);
            Duration wait = DatabaseClock.timeLeft(now, bucket.permitsUsedUntil(now));
            boolean fits = wait.compareTo(longestWait) <= 0;
            row.setPermitsUsedUntil(bucket.minus(fits ? requests : 0).permitsUsedUntil(now));
            row.update();
            return Optional.of(wait).filter(any -> fits);
        });
    }

    /** Counts HTTP requests that were made without a reservation, so that later queries wait for them. */
    public void countMadeRequests(String provider, double requestsPerSecond, int requests) {
        var unused = reserve(provider, requestsPerSecond, requests, ChronoUnit.FOREVER.getDuration());
    }
}
