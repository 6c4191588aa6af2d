package dev.refundfence.provider;

import java.time.Instant;

/**
 * The values that change each time a refund is sent to its provider, and so are not part of the request text that we store once.
 *
 * @param begunAt when this send was recorded, by the database's clock. Use it as the request's timestamp, so that the provider rejects the
 *     request as too old if our worker stalls before sending it
 * @param earlierRefusals how many earlier sends were declined, for a provider that needs a new idempotency key after each refusal
 */
public record SendContext(Instant begunAt, int earlierRefusals) {

    /** A first send at this machine's time, for use without a database, as in {@code ./refunds provider check}. */
    public static SendContext now() {
        return new SendContext(Instant.now(), 0);
    }
}
