package dev.refundfence.rules;

import java.time.Duration;
import java.time.Instant;

/** A time in which a provider takes no call of the account, by the database's clock. Those of one provider do not overlap. */
public record LockOut(Instant from, Instant until) {

    /** How much of it lies between the two times. */
    Duration between(Instant start, Instant end) {
        Duration overlap = Duration.between(start.isAfter(from) ? start : from, end.isBefore(until) ? end : until);
        return overlap.isNegative() ? Duration.ZERO : overlap;
    }
}
