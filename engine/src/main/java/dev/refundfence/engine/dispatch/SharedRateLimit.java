package dev.refundfence.engine.dispatch;

import static dev.refundfence.engine.schema.Tables.PROVIDER_CONTROLS;
import static dev.refundfence.engine.schema.Tables.PROVIDER_RATE_LIMITS;

import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.RecoveryMode;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.dispatch.rules.TokenBucket;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jooq.Records;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * The rate limit that all instances share at a provider: its row of {@code provider_rate_limits}, joined to {@code provider_controls}.
 * {@code perSecond} is null unless an operator has set a limit.
 */
record SharedRateLimit(
        String provider,
        Instant now,
        Instant permitsUsedUntil,
        @Nullable Double perSecond,
        @Nullable Instant slowedUntil,
        boolean paused,
        @Nullable Instant breakerOpenedAt,
        int failedProbes,
        @Nullable Instant probeAt,
        @Nullable Long probeJobId) {

    static List<SharedRateLimit> readAll(Tx tx, Set<String> providers) {
        return tx.select(
                        PROVIDER_RATE_LIMITS.PROVIDER,
                        DatabaseClock.NOW,
                        PROVIDER_RATE_LIMITS.PERMITS_USED_UNTIL,
                        PROVIDER_CONTROLS.REQUESTS_PER_SECOND.coerce(Double.class),
                        PROVIDER_CONTROLS.SLOWED_UNTIL,
                        RecoveryMode.IS_ON.or(DSL.coalesce(PROVIDER_CONTROLS.SENDS_PAUSED, false)),
                        PROVIDER_CONTROLS.BREAKER_OPENED_AT,
                        DSL.coalesce(PROVIDER_CONTROLS.BREAKER_FAILED_PROBES, 0),
                        PROVIDER_CONTROLS.BREAKER_PROBE_AT,
                        PROVIDER_CONTROLS.BREAKER_PROBE_JOB_ID)
                .from(PROVIDER_RATE_LIMITS)
                .leftJoin(PROVIDER_CONTROLS)
                .on(PROVIDER_CONTROLS.PROVIDER.eq(PROVIDER_RATE_LIMITS.PROVIDER))
                .where(PROVIDER_RATE_LIMITS.PROVIDER.in(providers))
                .fetch(Records.mapping(SharedRateLimit::new));
    }

    static void createMissing(Transactions transactions, Set<String> providers) {
        for (String provider : providers) {
            transactions.write(tx -> tx.insertInto(PROVIDER_RATE_LIMITS)
                    .values(provider, Instant.EPOCH)
                    .onDuplicateKeyIgnore()
                    .execute());
        }
    }

    @Nullable
    CircuitBreaker openBreaker() {
        return breakerOpenedAt == null
                ? null
                : new CircuitBreaker(provider, failedProbes, Objects.requireNonNull(probeAt), probeJobId);
    }

    /**
     * Stores what is left of the limit. Returns false if another instance has drawn permits since this row was read. Make this the last
     * statement, because the row stays locked until the commit.
     */
    boolean tryToReplace(Tx tx, TokenBucket left) {
        int updated = tx.update(PROVIDER_RATE_LIMITS)
                .set(PROVIDER_RATE_LIMITS.PERMITS_USED_UNTIL, left.permitsUsedUntil(now))
                .where(PROVIDER_RATE_LIMITS.PROVIDER.eq(provider))
                .and(PROVIDER_RATE_LIMITS.PERMITS_USED_UNTIL.eq(permitsUsedUntil))
                .execute();
        return updated == 1;
    }
}
