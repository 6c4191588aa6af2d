package dev.refundfence.engine.failover;

import static dev.refundfence.engine.schema.Tables.HEARTBEATS;

import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.Witnesses;
import dev.refundfence.engine.failover.DatabaseIdentityRow.PossibleLoss;
import dev.refundfence.engine.failover.FailoverMonitor.Settings;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Record;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * The heartbeats of all instances, as one check has read them. An instance that was running when the database server stopped may be the
 * only one to know of a lost commit. So after a restart, sends wait until each has checked again, or has stayed away for a lease (the time
 * for which an instance may send after a check).
 *
 * @param serverStart when the database server started, in seconds since 1970
 * @param serverFirstReachedAt when this process first reached the server after that start; much later, if the server's crash recovery was long
 * @param others the last heartbeat of each other instance that is not known to have ended
 * @param lastBeat the newest heartbeat of any instance, running or not; null if there has never been one
 * @param lastBeatWithTemporal the newest heartbeat that was made while Temporal was available; null if there is none
 * @param now the database's time
 * @param flushesEachCommit whether the server flushes each commit to its disk
 */
record InstanceHeartbeats(
        Settings settings,
        long serverStart,
        Instant serverFirstReachedAt,
        Map<String, Instant> others,
        @Nullable Instant lastBeat,
        @Nullable Instant lastBeatWithTemporal,
        Instant now,
        boolean flushesEachCommit) {

    /** Reads the heartbeats. {@code last} is the result of this process's previous check, and null at its first. */
    static InstanceHeartbeats read(DSLContext sql, String self, Settings settings, @Nullable InstanceHeartbeats last) {
        Record server =
                sql.fetchSingle("SELECT " + Witnesses.SERVER_START_SQL + ", @@innodb_flush_log_at_trx_commit = 1");
        long serverStart = server.get(0, Long.class);
        var newest = sql.select(DSL.max(HEARTBEATS.AT), DSL.max(HEARTBEATS.CHECKED_AT))
                .from(HEARTBEATS)
                .where(HEARTBEATS.AT.gt(Instant.EPOCH))
                .fetchSingle();
        Instant now = DatabaseClock.read(sql);
        return new InstanceHeartbeats(
                settings,
                serverStart,
                last != null && last.serverStart == serverStart ? last.serverFirstReachedAt : now,
                sql.select(HEARTBEATS.INSTANCE, HEARTBEATS.AT)
                        .from(HEARTBEATS)
                        .where(HEARTBEATS.GONE.isFalse(), HEARTBEATS.AT.gt(Instant.EPOCH), HEARTBEATS.INSTANCE.ne(self))
                        .fetchMap(HEARTBEATS.INSTANCE, HEARTBEATS.AT),
                newest.value1(),
                newest.value2(),
                now,
                server.get(1, Boolean.class));
    }

    /** Whether all instances have checked this server since it started, or have had a whole lease to do so. */
    boolean isRestartWaitOver() {
        return instancesSilentSinceRestart().isEmpty() || !serverFirstReachedAt.isAfter(aLeaseAgo());
    }

    private Map<String, Instant> instancesSilentSinceRestart() {
        return instancesSilentSince(Instant.ofEpochSecond(serverStart));
    }

    private Map<String, Instant> instancesSilentSince(Instant time) {
        return others.entrySet().stream()
                .filter(beat -> beat.getValue().isBefore(time))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private Instant aLeaseAgo() {
        return now.minus(settings.lease());
    }

    private boolean hasRestartedSince(@Nullable Instant time) {
        return time != null && time.getEpochSecond() < serverStart;
    }

    /**
     * A loss of commits that a restart of the server may have caused, and that cannot be ruled out because whoever would have noticed it is
     * gone: an instance that has not come back, or Temporal's record of the latest heartbeat. Null if there is none.
     */
    @Nullable
    PossibleLoss possibleLossAtRestart(boolean temporalHasNoRecord) {
        if (isRestartWaitOver()
                && !instancesSilentSinceRestart().isEmpty()
                && (settings.diskMayLag() || !flushesEachCommit)) {
            return new PossibleLoss(
                    "a restart of this server can lose commits, and an instance has not come back to look for its own",
                    instancesSilentSinceRestart().keySet());
        }
        return temporalHasNoRecord
                        && hasRestartedSince(lastBeatWithTemporal)
                        && !settings.maxHeartbeatGap().isZero()
                ? new PossibleLoss("the server has restarted, and Temporal has lost its record of it", Set.of())
                : null;
    }

    /**
     * The start of a gap in the heartbeats, in which the database may have been restored or replaced unnoticed; null if
     * there is no such gap.
     *
     * @param hasOwnHeartbeat whether this process has left a heartbeat before. A gap counts even then, because this process may have been
     *     disconnected while other instances kept committing.
     */
    @Nullable
    Instant heartbeatGapStart(boolean hasOwnHeartbeat, boolean temporalHasNoRecord) {
        if (lastBeat == null || settings.maxHeartbeatGap().isZero()) {
            return null;
        }
        Instant checked = Objects.requireNonNullElse(lastBeatWithTemporal, lastBeat);
        // Temporal has lost its record of which database is in use. That record may have said that another server
        // replaced this one, so the time since the last check with Temporal is treated as a gap.
        if (temporalHasNoRecord && checked.plus(settings.maxHeartbeatGap()).isBefore(now)) {
            return checked;
        }
        // Example: Temporal fails at 10:00, and the last instance stops at 10:30. A restore to 10:15 would go
        // unnoticed, because only the instances remembered the heartbeats after 10:00.
        boolean endedWithoutTemporal = !hasOwnHeartbeat
                && lastBeat.isBefore(aLeaseAgo())
                && checked.plus(settings.lease()).isBefore(lastBeat);
        // The gap is negative after the clock has stepped back.
        Duration gap = Duration.between(lastBeat, now).abs();
        return endedWithoutTemporal || gap.compareTo(settings.maxHeartbeatGap()) > 0 ? lastBeat : null;
    }

    /**
     * Marks the instances that have been silent for a lease as gone. A frozen instance may hold its row's lock, so
     * locked rows are left for a later check.
     */
    void markSilentInstancesGone(DSLContext sql) {
        Map<String, Instant> silent = instancesSilentSince(aLeaseAgo());
        if (!isRestartWaitOver()) {
            silent.keySet().removeAll(instancesSilentSinceRestart().keySet());
        }
        silent.forEach((instance, at) -> {
            Condition stillSilent = HEARTBEATS.INSTANCE.eq(instance).and(HEARTBEATS.AT.eq(at));
            if (sql.selectFrom(HEARTBEATS)
                            .where(stillSilent)
                            .forUpdate()
                            .skipLocked()
                            .fetchOne()
                    != null) {
                sql.update(HEARTBEATS)
                        .set(HEARTBEATS.GONE, true)
                        .set(HEARTBEATS.WRITTEN_OFF_AT, now)
                        .where(stillSilent)
                        .execute();
            }
        });
    }
}
