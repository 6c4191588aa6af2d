package dev.refundfence.provider;

import java.time.Instant;

/**
 * What differs between the sends of one order, and so is not in its stored request.
 *
 * @param begunAt the time of begin-call, by the database's clock. A request that is signed with it expires even if its sender stalls
 * @param refusedBefore how many earlier sends the provider has declined, for one at which a refusal uses the key up
 */
public record Sending(Instant begunAt, int refusedBefore) {

    /** A first send by this machine's clock, where there is no database. */
    public static Sending now() {
        return new Sending(Instant.now(), 0);
    }
}
