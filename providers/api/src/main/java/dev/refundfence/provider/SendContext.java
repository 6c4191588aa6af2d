package dev.refundfence.provider;

import java.time.Instant;

/**
 * The values that differ between the sends of one refund, and so are not in its stored request.
 *
 * @param begunAt when this send was recorded, by the database's clock. Use it as the request's timestamp: the request
 *     of a worker that stalls then expires at the provider
 * @param earlierRefusals how many earlier sends were declined, for a provider that takes no key again after a refusal
 */
public record SendContext(Instant begunAt, int earlierRefusals) {

    /** A first send at this machine's time, for use without a database, as in {@code ./refunds provider check}. */
    public static SendContext now() {
        return new SendContext(Instant.now(), 0);
    }
}
