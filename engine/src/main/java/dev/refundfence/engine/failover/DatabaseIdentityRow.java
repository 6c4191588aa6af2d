package dev.refundfence.engine.failover;

import static dev.refundfence.engine.schema.Tables.DATABASE_ID;
import static dev.refundfence.engine.schema.Tables.DATABASE_IDENTITY;
import static dev.refundfence.engine.schema.Tables.HEARTBEATS;
import static dev.refundfence.engine.schema.Tables.LOST_PERIODS;
import static dev.refundfence.engine.schema.Tables.OUTFLOWS;

import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.ReplicationGroup;
import dev.refundfence.engine.db.Seal;
import dev.refundfence.engine.db.Witnesses;
import dev.refundfence.engine.db.Witnesses.Heartbeat;
import dev.refundfence.engine.failover.FailoverMonitor.State;
import dev.refundfence.engine.schema.tables.records.DatabaseIdentityRecord;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.provider.ProviderContract;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.Set;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * The single row of {@code database_identity}, for the length of one transaction. The row says which server the tables live on, and which
 * period of commits they may have lost. This class compares it with the server that the transaction really runs on
 * (docs/explanation/failover.md). After a possible loss, nothing is sent until an operator <em>adopts</em> the database, that is accepts it
 * as it is; the <em>epoch</em> counts the adoptions. A <em>lease</em> is the time for which an instance may send and cancel refunds after
 * it has checked the database.
 */
final class DatabaseIdentityRow {

    /**
     * Two losses of commits within this time are treated as one, which starts with the first. The reason: a send whose record is lost may
     * be repeated only while the provider remembers its idempotency key, and that time must be measured from the first loss. A refund that
     * is sent just before the end of that time needs its key for as long again. So this must be at least twice the life of a key, which is
     * seven days at Adyen.
     */
    private static final Duration MERGE_LOSSES_WITHIN = Duration.ofDays(30);

    private static final Condition HAS_NOT_ENDED = HEARTBEATS.GONE.isFalse().and(HEARTBEATS.AT.gt(Instant.EPOCH));

    /** For this long, an instance that was written off for its silence may only be frozen, and may wake up and acknowledge a webhook. */
    private static final Duration LONGEST_FREEZE = Duration.ofHours(1);

    final DatabaseIdentityRecord row;
    final String server;
    final @Nullable String group;

    private final DSLContext sql;

    private DatabaseIdentityRow(DSLContext sql, String server, @Nullable String group, DatabaseIdentityRecord row) {
        this.sql = sql;
        this.server = server;
        this.group = group;
        this.row = row;
    }

    /**
     * Locks the row, and creates it with the present server on first use. Fails on a read-only server, whose tables may
     * be out of date.
     */
    static DatabaseIdentityRow lock(DSLContext sql) {
        String server = server(sql);
        String group = ReplicationGroup.read(sql).id();
        sql.execute(
                "INSERT INTO database_identity (id, server, server_group) VALUES (1, ?, ?) ON DUPLICATE KEY UPDATE id = id",
                server,
                group);
        return new DatabaseIdentityRow(
                sql,
                server,
                group,
                sql.selectFrom(DATABASE_IDENTITY).forUpdate().fetchSingle());
    }

    /** Reads the row without a lock. Null if no instance has checked the database yet. */
    static @Nullable DatabaseIdentityRow read(DSLContext sql) {
        DatabaseIdentityRecord row = sql.selectFrom(DATABASE_IDENTITY).fetchOne();
        return row == null
                ? null
                : new DatabaseIdentityRow(
                        sql, server(sql), ReplicationGroup.read(sql).id(), row);
    }

    /** Reads the row without a lock. Null if an operator must first judge a possible loss of commits, or the server or group changed. */
    static @Nullable DatabaseIdentityRow readIfUnchanged(DSLContext sql) {
        DatabaseIdentityRow identity = read(sql);
        return identity != null
                        && !identity.row.getUnadopted()
                        && identity.server.equals(identity.row.getServer())
                        && Objects.equals(identity.group, identity.row.getServerGroup())
                ? identity
                : null;
    }

    static String server(DSLContext sql) {
        return Witnesses.serverName(sql);
    }

    /** A sign that commits may be lost, in words for the log, and the instances whose commits they would be. */
    record PossibleLoss(String sign, Set<String> instances) {}

    State state() {
        if (!row.getUnadopted()) {
            return State.INTACT;
        }
        if (row.getServerChangedAt() != null) {
            return State.ON_ANOTHER_SERVER;
        }
        return row.getHeartbeatGapFrom() == null ? State.UNADOPTED : State.RESTORE_SUSPECTED;
    }

    /**
     * Describes this database for the record that Temporal keeps of it. While commits may be lost, its count of bank transfers to customers
     * does not fall below the previous check's, {@code bankTransfersSeen}, so that lost transfers can still be counted.
     */
    NamespaceBinding toBinding(Heartbeat heartbeat, long bankTransfersSeen, Seal seal) {
        long transfers = Math.max(countBankTransfers(sql), row.getUnadopted() ? bankTransfersSeen : 0);
        return new NamespaceBinding(
                describeSchema(),
                server,
                row.getEpoch(),
                heartbeat.instance(),
                heartbeat.beat(),
                transfers,
                false,
                seal.token(),
                row.getMoves());
    }

    static int countBankTransfers(DSLContext sql) {
        return sql.fetchCount(
                OUTFLOWS,
                OUTFLOWS.REFERENCE
                        .like(Outflow.TRANSFER_PREFIX + "%")
                        .or(OUTFLOWS.REFERENCE.like(Outflow.DECLARED_TRANSFER_PREFIX + "%")),
                OUTFLOWS.KIND.eq(OutflowKind.TRANSFER));
    }

    private String describeSchema() {
        return "schema " + sql.fetchValue("SELECT DATABASE()") + " (id "
                + sql.select(DSL.max(DATABASE_ID.ID))
                        .from(DATABASE_ID)
                        .fetchSingle()
                        .value1() + ")";
    }

    /** Whether this is the recorded server, or another member of the recorded replication group. */
    private boolean isOnRecordedServer() {
        return server.equals(row.getServer()) || (group != null && group.equals(row.getServerGroup()));
    }

    /** Whether this is an old primary, and Temporal's record, {@code owner}, names another server that operators accepted in its place. */
    boolean isReplacedBy(NamespaceBinding owner) {
        return owner.isLaterThan(row.getEpoch(), row.getMoves())
                && isOnRecordedServer()
                && !owner.server().equals(server);
    }

    /** Whether an operator has said that this is a backup which is to be adopted (docs/how-to/restore.md). */
    boolean isMarkedAsRestored() {
        return row.getServer().equals("restored");
    }

    /** Whether this is a copy on another server, and Temporal's record shows a seal that it lacks, whether that still stands or not. */
    boolean isCopyFromBeforeSealOf(NamespaceBinding owner) {
        return !isOnRecordedServer()
                && (owner.seal() != null || (owner.epoch() == row.getEpoch() && owner.moves() > row.getMoves()));
    }

    /**
     * Looks for a loss of commits: another server, or a missing commit that this process or Temporal remembers. Returns
     * null if there is no sign of one. {@code owner} is Temporal's record, and null if there is none.
     */
    @Nullable
    PossibleLoss findLoss(Witnesses witnesses, Heartbeat heartbeat, @Nullable NamespaceBinding owner) {
        if (!isOnRecordedServer()) {
            return new PossibleLoss(
                    "it is on another server (" + row.getServer() + " then, " + server + " now)",
                    Set.of(heartbeat.instance()));
        }
        return findMissingCommit(witnesses, heartbeat, owner);
    }

    /** Like {@link #findLoss}, whatever the server's name. */
    @Nullable
    PossibleLoss findMissingCommit(Witnesses witnesses, Heartbeat heartbeat, @Nullable NamespaceBinding owner) {
        Set<String> self = Set.of(heartbeat.instance());
        if (!heartbeat.areTransitionsStoredOrLossAccepted(sql, row.getEpoch())
                || !sql.fetchExists(DATABASE_IDENTITY, witnesses.noCommitIsLost())) {
            return new PossibleLoss("it lacks a commit that this instance has made", self);
        }
        if (owner != null && owner.isSealVoid() && owner.epoch() == row.getEpoch()) {
            return new PossibleLoss("a restored copy has been opened beside it", self);
        }
        boolean lacksCommitKnownToTemporal = owner != null
                && (owner.epoch() > row.getEpoch() || (owner.epoch() == row.getEpoch() && !containsHeartbeatOf(owner)));
        return lacksCommitKnownToTemporal
                ? new PossibleLoss("it lacks a commit that is recorded in Temporal", self)
                : null;
    }

    boolean containsHeartbeatOf(NamespaceBinding owner) {
        return sql.fetchExists(HEARTBEATS, HEARTBEATS.INSTANCE.eq(owner.instance()), HEARTBEATS.BEAT.ge(owner.beat()));
    }

    /**
     * Whether the database is on another server than the recorded one, and this instance has worked on that one. A backup that is marked
     * as restored names a server on which no instance has worked.
     */
    boolean hasMovedUnder(String instance) {
        return state() == State.INTACT
                && !isOnRecordedServer()
                && sql.fetchExists(HEARTBEATS, HEARTBEATS.INSTANCE.eq(instance), HEARTBEATS.SERVER.eq(row.getServer()));
    }

    /** Stops all sends while the instances look for their commits on the present server. The times of an earlier loss are left alone. */
    void recordServerChangeAndStopSends(String instance) {
        row.setUnadopted(true);
        row.setServerChangedAt(DatabaseClock.read(sql));
        row.setCheckedUntil(lastSurvivingHeartbeat(Set.of(instance)));
        recordPresentServer();
    }

    /** Whether each instance besides {@code self} has ended, or has looked for its commits on this server within the last lease. */
    boolean haveAllInstancesCheckedThisServer(String self, Duration lease) {
        Instant now = DatabaseClock.read(sql);
        return !sql.fetchExists(
                HEARTBEATS,
                HAS_NOT_ENDED.or(HEARTBEATS.WRITTEN_OFF_AT.gt(now.minus(LONGEST_FREEZE))),
                HEARTBEATS.INSTANCE.ne(self),
                HEARTBEATS.SERVER.isDistinctFrom(server).or(HEARTBEATS.AT.lt(now.minus(lease))));
    }

    /** Whether the server changed more than a lease ago, and an instance that may know of a lost commit has not checked it. */
    boolean hasInstanceStayedAway(String self, Duration lease) {
        return row.getServerChangedAt().plus(lease).isBefore(DatabaseClock.read(sql))
                && !haveAllInstancesCheckedThisServer(self, lease);
    }

    /** Stops all sends until an operator accepts the loss of commits. This replaces an open question about a heartbeat gap or a new server. */
    void recordLossAndStopSends(PossibleLoss loss, Duration lease) {
        recordLossFrom(state() == State.INTACT ? lastSurvivingHeartbeat(loss.instances()) : row.getCheckedUntil());
        recordCancelsLostUntil(lease);
    }

    // The lost period starts at the last surviving heartbeat of the instances whose commits are lost. Other instances'
    // heartbeats are only a fallback, because they may have been written after the loss.
    private @Nullable Instant lastSurvivingHeartbeat(Set<String> instances) {
        return sql.fetchValue(DSL.select(DSL.coalesce(
                        DSL.min(DSL.when(HEARTBEATS.INSTANCE.in(instances), HEARTBEATS.CHECKED_AT)),
                        DSL.max(HEARTBEATS.CHECKED_AT)))
                .from(HEARTBEATS));
    }

    private void recordLossFrom(@Nullable Instant from) {
        row.setUnadopted(true);
        clearOpenQuestion();
        Instant now = DatabaseClock.read(sql);
        // Keep the start of a recent earlier loss, so that refunds which may have been sent in that period are still
        // treated as possibly sent.
        boolean continuesEarlierLoss = row.getLostUntil() != null
                && (now.isBefore(row.getDoubtUntil())
                        || now.isBefore(row.getLostUntil().plus(MERGE_LOSSES_WITHIN)));
        if (!continuesEarlierLoss) {
            row.setLostFrom(from);
            row.setEpochBeforeLoss(row.getEpoch());
        }
    }

    private void clearOpenQuestion() {
        row.setServerChangedAt(null);
        row.setHeartbeatGapFrom(null);
        row.setHeartbeatGapUntil(null);
        row.setCheckedUntil(null);
    }

    /**
     * Records a gap in the heartbeats, which stops all sends until an operator says whether the database was restored. The times of an
     * earlier loss are left alone, so that they still apply if the operator answers "not restored".
     */
    void recordHeartbeatGapAndStopSends(Instant since) {
        Instant now = DatabaseClock.read(sql).truncatedTo(ChronoUnit.SECONDS);
        row.setUnadopted(true);
        row.setHeartbeatGapUntil(now);
        if (row.getHeartbeatGapFrom() == null) {
            row.setHeartbeatGapFrom(since.isBefore(now) ? since.truncatedTo(ChronoUnit.SECONDS) : now);
            row.setCheckedUntil(
                    sql.fetchValue(DSL.select(DSL.max(HEARTBEATS.CHECKED_AT)).from(HEARTBEATS)));
        }
    }

    /** Moves future heartbeats to now. After the clock has stepped back, they would look like a gap at every check. */
    void moveFutureHeartbeatsToNow() {
        sql.execute("UPDATE heartbeats SET checked_at = LEAST(checked_at, UTC_TIMESTAMP(6)), at = UTC_TIMESTAMP(6)"
                + " WHERE at > UTC_TIMESTAMP(6)");
    }

    /** Records that cancels may be lost until {@code lease} from now: for that long, an instance on the old database can confirm them. */
    void recordCancelsLostUntil(Duration lease) {
        // A change of server that turns out to be harmless must leave the times of an earlier loss as they are.
        if (state() != State.ON_ANOTHER_SERVER) {
            row.setCancelsLostUntil(DatabaseClock.read(sql).plus(lease));
        }
    }

    /** Records that an operator has accepted the loss. Open refunds are then treated as possibly sent, as a send's record may be lost. */
    void adopt(long epoch, FailoverMonitor.Settings settings) {
        if (state() == State.RESTORE_SUSPECTED) {
            row.setCancelsLostUntil(row.getHeartbeatGapUntil().plus(settings.lease()));
            recordLossFrom(row.getCheckedUntil());
        }
        Instant lostUntil = DatabaseClock.read(sql).plus(settings.lease()).plus(ProviderContract.MAX_START_DELAY);
        row.setEpoch(epoch);
        row.setLostUntil(lostUntil);
        row.setDoubtUntil(lostUntil.plus(settings.postFailoverWindow()));
        sql.insertInto(LOST_PERIODS, LOST_PERIODS.EPOCH, LOST_PERIODS.LOST_FROM, LOST_PERIODS.LOST_UNTIL)
                .values(epoch, row.getLostFrom(), lostUntil)
                .execute();
        recordPresentServer();
    }

    void allowSends() {
        row.setUnadopted(false);
        clearOpenQuestion();
        save();
    }

    /** Records the present server as the one that the tables live on. Returns whether the server has changed. */
    boolean recordPresentServer() {
        boolean hasMoved = !server.equals(row.getServer());
        row.setServer(server);
        row.setServerGroup(group);
        return hasMoved;
    }

    void writeHeartbeat(Heartbeat heartbeat, boolean temporalWorks) {
        sql.execute(
                "INSERT INTO heartbeats (instance, beat, at, checked_at, server)"
                        + " VALUES (?, ?, UTC_TIMESTAMP(6), IF(?, UTC_TIMESTAMP(6), NULL), ?)"
                        + " ON DUPLICATE KEY UPDATE beat = GREATEST(beat, ?), at = UTC_TIMESTAMP(6),"
                        + " checked_at = IF(?, UTC_TIMESTAMP(6), checked_at), gone = FALSE, written_off_at = NULL,"
                        + " server = ?",
                heartbeat.instance(),
                heartbeat.beat(),
                temporalWorks,
                server,
                heartbeat.beat(),
                temporalWorks,
                server);
    }

    /**
     * Dates the last heartbeat of each instance that has not ended to now. A seal shows that none of their commits is lost, so neither the
     * time under it nor the start of the new server raises a question.
     */
    void renewHeartbeatsAfterSeal() {
        sql.update(HEARTBEATS)
                .set(HEARTBEATS.AT, DatabaseClock.NOW)
                .set(HEARTBEATS.CHECKED_AT, DatabaseClock.NOW)
                .where(HAS_NOT_ENDED)
                .execute();
    }

    void markInstanceGone(String instance) {
        sql.update(HEARTBEATS)
                .set(HEARTBEATS.GONE, true)
                .setNull(HEARTBEATS.WRITTEN_OFF_AT)
                .where(HEARTBEATS.INSTANCE.eq(instance))
                .execute();
    }

    /** Writes a dummy row, so that the COMMIT fails on a server that takes no writes. Dated 1970, it counts as no instance's heartbeat. */
    void requireWritable() {
        sql.execute("INSERT INTO heartbeats (instance, beat, at) VALUES ('refused', 0, '1970-01-01')"
                + " ON DUPLICATE KEY UPDATE beat = beat + 1");
    }

    int save() {
        return sql.update(DATABASE_IDENTITY).set(row).execute();
    }
}
