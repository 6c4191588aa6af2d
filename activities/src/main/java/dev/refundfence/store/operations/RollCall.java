package dev.refundfence.store.operations;

import static dev.refundfence.schema.Tables.HEARTBEATS;

import dev.refundfence.store.database.DatabaseClock;
import dev.refundfence.store.database.Witnesses;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Record;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * The other instances that have fallen silent. One that was running when the server stopped may be the only witness of a loss.
 *
 * @param serverStart {@link Witnesses#SERVER_START}
 * @param firstReached when this process first reached the server after that start, which may have been followed by a long recovery
 * @param isOver whether all have checked this server since it started, or have had a whole lease to do so
 * @param missing those whose last heartbeat is from before that start, with its time
 * @param dead those that fell silent on this running server more than a lease ago
 * @param lastHeard the newest heartbeat of any instance, running or not; null if there has never been one
 * @param now the database's time
 * @param flushes whether the server flushes each commit to its disk
 */
record RollCall(
        long serverStart,
        Instant firstReached,
        boolean isOver,
        Map<String, Instant> missing,
        Map<String, Instant> dead,
        @Nullable Instant lastHeard,
        Instant now,
        boolean flushes) {

    /** Why commits may be lost although no witness is known to be missing. {@code instances}: those whose commits they would be. */
    record Gap(String sign, Set<String> instances) {}

    /** {@code last}: this process's previous one; null if none. */
    static RollCall take(DSLContext sql, String self, Duration lease, @Nullable RollCall last) {
        Record server = sql.fetchSingle("SELECT " + Witnesses.SERVER_START + ", @@innodb_flush_log_at_trx_commit = 1");
        Instant started = Instant.ofEpochSecond(server.get(0, Long.class));
        Instant now = DatabaseClock.read(sql);
        Instant aLeaseAgo = now.minus(lease);
        Instant firstReached = last != null && last.serverStart == started.getEpochSecond() ? last.firstReached : now;
        Map<String, Instant> others = sql.select(HEARTBEATS.INSTANCE, HEARTBEATS.AT)
                .from(HEARTBEATS)
                .where(HEARTBEATS.GONE.isFalse(), HEARTBEATS.AT.gt(Instant.EPOCH), HEARTBEATS.INSTANCE.ne(self))
                .fetchMap(HEARTBEATS.INSTANCE, HEARTBEATS.AT);
        Instant lastHeard = sql.fetchValue(
                DSL.select(DSL.max(HEARTBEATS.AT)).from(HEARTBEATS).where(HEARTBEATS.AT.gt(Instant.EPOCH)));
        Map<String, Instant> missing = between(others, Instant.EPOCH, started);
        return new RollCall(
                started.getEpochSecond(),
                firstReached,
                missing.isEmpty() || !firstReached.isAfter(aLeaseAgo),
                missing,
                between(others, started, aLeaseAgo),
                lastHeard,
                now,
                server.get(1, Boolean.class));
    }

    private static Map<String, Instant> between(Map<String, Instant> beats, Instant from, Instant until) {
        return beats.entrySet().stream()
                .filter(beat ->
                        !beat.getValue().isBefore(from) && beat.getValue().isBefore(until))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /**
     * Null unless commits may be lost together with everything that could tell. A process that has run all the time cannot rule that
     * out, because it may have been cut off while others went on.
     *
     * @param temporalKnows whether Temporal has a heartbeat of this database
     */
    @Nullable
    Gap gap(DatabaseWatch.Settings settings, boolean temporalKnows) {
        if (isOver && !missing.isEmpty() && (settings.diskMayLag() || !flushes)) {
            return new Gap(
                    "a restart of this server can lose commits, and an instance has not come back to look for its own",
                    missing.keySet());
        }
        if (lastHeard == null || settings.longestSilence().isZero()) {
            return null;
        }
        if (lastHeard.plus(settings.longestSilence()).isBefore(now)) {
            return new Gap(
                    "no instance has left a heartbeat since " + lastHeard
                            + ", so it may have been restored together with Temporal (refunds.db.longest-silence)",
                    Set.of());
        }
        return !temporalKnows && lastHeard.getEpochSecond() < serverStart
                ? new Gap("the server has restarted, and Temporal has lost its record of it", Set.of())
                : null;
    }

    /** Stops waiting for the silent ones. A frozen instance may hold its row's lock, and is left for a later check. */
    void close(DSLContext sql) {
        markGone(sql, dead);
        if (isOver) {
            markGone(sql, missing);
        }
    }

    private static void markGone(DSLContext sql, Map<String, Instant> lastBeats) {
        lastBeats.forEach((instance, at) -> {
            Condition stillSilent = HEARTBEATS.INSTANCE.eq(instance).and(HEARTBEATS.AT.eq(at));
            if (sql.selectFrom(HEARTBEATS)
                            .where(stillSilent)
                            .forUpdate()
                            .skipLocked()
                            .fetchOne()
                    != null) {
                sql.update(HEARTBEATS)
                        .set(HEARTBEATS.GONE, true)
                        .where(stillSilent)
                        .execute();
            }
        });
    }
}
