package dev.refundfence.provider;

import java.time.Instant;

/**
 * The values that differ between the sends of one refund, and so are not in its stored request.
 *
 * @param begunAt when this send was recorded, by the database's clock. Use it as the request's timestamp: the request
 *     of a worker that stalls then expires at the provider
 * @param refusedBefore how many earlier sends were declined, for a provider that takes no key again after a refusal
 */
public record Sending(Instant begunAt, int refusedBefore) {

    /** A first send at this machine's time, for use without a database, as in {@code ./refunds provider check}. */
    public static Sending now() {
        return new Sending(Instant.now(), 0);
    }
}
