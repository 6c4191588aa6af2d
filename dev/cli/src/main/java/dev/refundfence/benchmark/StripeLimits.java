package dev.refundfence.benchmark;

import java.util.HashMap;
import java.util.Map;

/**
 * The rate limits of a live Stripe account: 25 requests a second for each endpoint, and four times as many in all
 * (https://docs.stripe.com/rate-limits). Stripe does not document its bursts, so we assume token buckets that hold one second's worth.
 * Thread-safe.
 */
final class StripeLimits {
    private static final int ENDPOINTS_IN_ACCOUNT_LIMIT = 4;

    private final Bucket account = new Bucket();
    private final Map<String, Bucket> endpoints = new HashMap<>();
    private double perEndpoint;

    /** {@code perEndpoint} takes the place of Stripe's 25. */
    StripeLimits(double perEndpoint) {
        this.perEndpoint = perEndpoint;
    }

    /** From now on, the account's other programs leave only this share of each limit. */
    synchronized void shrinkTo(double share) {
        perEndpoint *= share;
    }

    /** Whether a request that arrives at this {@link System#nanoTime} is within both limits. A rejected one uses neither. */
    synchronized boolean tryToPass(String endpoint, long nanoTime) {
        Bucket own = endpoints.computeIfAbsent(endpoint, first -> new Bucket());
        own.refill(perEndpoint, nanoTime);
        account.refill(ENDPOINTS_IN_ACCOUNT_LIMIT * perEndpoint, nanoTime);
        if (own.tokens < 1 || account.tokens < 1) {
            return false;
        }
        own.tokens--;
        account.tokens--;
        return true;
    }

    private static final class Bucket {
        double tokens = Double.POSITIVE_INFINITY;
        long refilledAt;

        void refill(double perSecond, long nanoTime) {
            tokens = Math.min(Math.max(1, perSecond), tokens + (nanoTime - refilledAt) / 1e9 * perSecond);
            refilledAt = nanoTime;
        }
    }
}
