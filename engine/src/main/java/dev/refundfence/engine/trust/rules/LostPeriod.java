package dev.refundfence.engine.trust.rules;

import java.time.Instant;

/**
 * A period whose commits a database failover or restore may have lost (docs/explanation/failover.md). Times are the database's.
 *
 * @param from {@link Instant#EPOCH} if the start is unknown
 */
public record LostPeriod(Instant from, Instant until) {}
