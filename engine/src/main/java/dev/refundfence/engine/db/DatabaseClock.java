package dev.refundfence.engine.db;

import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import org.jooq.Field;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * The store's only clock: that of the primary database server, in UTC, in microseconds. Read it in a statement that starts after the
 * transaction has its row locks, because a locking SELECT returns the time from before it waited.
 */
public final class DatabaseClock {

    public static final Field<Instant> NOW = DSL.field("UTC_TIMESTAMP(6)", REFUND_JOBS.CREATED_AT.getDataType());

    private DatabaseClock() {}

    public static Field<Instant> nowPlus(Duration delay) {
        return DSL.field(
                "UTC_TIMESTAMP(6) + INTERVAL ? MICROSECOND",
                REFUND_JOBS.CREATED_AT.getDataType(),
                TimeUnit.NANOSECONDS.toMicros(delay.toNanos()));
    }

    /** How long from {@code now} until {@code then}; zero if {@code then} has passed or is null. */
    public static Duration timeLeft(Instant now, @Nullable Instant then) {
        return then == null || then.isBefore(now) ? Duration.ZERO : Duration.between(now, then);
    }

    public static Instant read(Tx tx) {
        return tx.select(NOW).fetchSingle(NOW);
    }
}
