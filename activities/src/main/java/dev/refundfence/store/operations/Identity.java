package dev.refundfence.store.operations;

import static dev.refundfence.schema.Tables.DATABASE_ID;
import static dev.refundfence.schema.Tables.DATABASE_IDENTITY;
import static dev.refundfence.schema.Tables.HEARTBEATS;
import static dev.refundfence.schema.Tables.OUTFLOWS;

import dev.refundfence.provider.ProviderContract;
import dev.refundfence.rules.Outflow;
import dev.refundfence.schema.tables.records.DatabaseIdentityRecord;
import dev.refundfence.store.database.DatabaseClock;
import dev.refundfence.store.database.ReplicationGroup;
import dev.refundfence.store.database.Witnesses;
import dev.refundfence.store.database.Witnesses.Heartbeat;
import dev.refundfence.store.operations.DatabaseWatch.State;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.Set;
import org.jooq.DSLContext;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/** The row of {@code database_identity}, read in one transaction, beside the server that this transaction runs on. */
final class Identity {

    /**
     * Two losses within this time count as one, however short the post-failover window is. Otherwise a key that a send of the first loss
     * has used would count from the second, and be sent after the provider has forgotten it. A refund that was first sent just before such
     * a key expired lives on that key for as long again, so this must be at least twice the life of a key: Adyen's is seven days.
     */
    private static final Duration SAME_LOSS_WITHIN = Duration.ofDays(30);

    final DatabaseIdentityRecord row;
    final String server;

    private final DSLContext sql;
    private final @Nullable String group;

    private Identity(DSLContext sql, String server, @Nullable String group, DatabaseIdentityRecord row) {
        this.sql = sql;
        this.server = server;
        this.group = group;
        this.row = row;
    }

    /** Locks the row. The first use records the present server. Fails on a server that takes no writes, whose tables may be behind. */
    static Identity lock(DSLContext sql) {
        String server = server(sql);
        String group = ReplicationGroup.read(sql).id();
        sql.execute(
                "INSERT INTO database_identity (id, server, server_group) VALUES (1, ?, ?) ON DUPLICATE KEY UPDATE id = id",
                server,
                group);
        return new Identity(
                sql,
                server,
                group,
                sql.selectFrom(DATABASE_IDENTITY).forUpdate().fetchSingle());
    }

    /** Reads the row without a lock; null unless it is adopted and names this very server and group. */
    static @Nullable Identity readIfSettled(DSLContext sql) {
        String server = server(sql);
        String group = ReplicationGroup.read(sql).id();
        DatabaseIdentityRecord row = sql.selectFrom(DATABASE_IDENTITY).fetchOne();
        return row != null
                        && !row.getUnadopted()
                        && server.equals(row.getServer())
                        && Objects.equals(group, row.getServerGroup())
                ? new Identity(sql, server, group, row)
                : null;
    }

    private static String server(DSLContext sql) {
        return "" + sql.fetchValue("SELECT " + Witnesses.SERVER);
    }

    /** Why commits may be lost, for people. {@code instances}: whose commits they would be. */
    record Loss(String sign, Set<String> instances) {}

    /** {@link State#INTACT}, {@link State#QUESTIONED} or {@link State#UNADOPTED}. */
    State state() {
        if (!row.getUnadopted()) {
            return State.INTACT;
        }
        return row.getSilentSince() == null ? State.UNADOPTED : State.QUESTIONED;
    }

    /** This database, with that heartbeat. Unless it is intact, it may lack some of the {@code transfersSeen} earlier. */
    Owner asOwner(Heartbeat heartbeat, long transfersSeen) {
        long transfers = Math.max(countTransfers(sql), row.getUnadopted() ? transfersSeen : 0);
        return new Owner(tables(), server, row.getEpoch(), heartbeat.instance(), heartbeat.beat(), transfers, false);
    }

    static int countTransfers(DSLContext sql) {
        return sql.fetchCount(
                OUTFLOWS,
                OUTFLOWS.REFERENCE.like(Outflow.TRANSFER_PREFIX + "%"),
                OUTFLOWS.KIND.eq(Outflow.Kind.TRANSFER.word()));
    }

    private String tables() {
        return "schema " + sql.fetchValue("SELECT DATABASE()") + " (id "
                + sql.select(DSL.max(DATABASE_ID.ID))
                        .from(DATABASE_ID)
                        .fetchSingle()
                        .value1() + ")";
    }

    /** Whether this is the recorded server, or one that its group has elected. */
    private boolean isAtHome() {
        return server.equals(row.getServer()) || (group != null && group.equals(row.getServerGroup()));
    }

    /** Whether this is an old primary, and {@code owner} the server that was adopted in its place. */
    boolean isReplacedBy(Owner owner) {
        return owner.epoch() > row.getEpoch() && isAtHome() && !owner.server().equals(server);
    }

    /** Null unless this is another server, or a witness is missing. {@code owner}: Temporal's record; null if there is none at hand. */
    @Nullable
    Loss loss(Witnesses witnesses, Heartbeat heartbeat, @Nullable Owner owner) {
        Set<String> self = Set.of(heartbeat.instance());
        if (!isAtHome()) {
            return new Loss("it is on another server (" + row.getServer() + " then, " + server + " now)", self);
        }
        if (!heartbeat.findsTransitions(sql, row.getEpoch())
                || !sql.fetchExists(
                        DATABASE_IDENTITY.as("i"),
                        DSL.condition(Witnesses.ARE_PRESENT, witnesses.values().toArray()))) {
            return new Loss("it lacks a commit that this instance has made", self);
        }
        boolean lacksOwners = owner != null
                && (owner.epoch() > row.getEpoch() || (owner.epoch() == row.getEpoch() && !hasHeartbeat(owner)));
        return lacksOwners ? new Loss("it lacks a commit that is recorded in Temporal", self) : null;
    }

    boolean hasHeartbeat(Owner owner) {
        return sql.fetchExists(HEARTBEATS, HEARTBEATS.INSTANCE.eq(owner.instance()), HEARTBEATS.BEAT.ge(owner.beat()));
    }

    /** Stops all sends until an adoption. An open question can no longer be answered with "no". */
    void markUnadopted(Loss loss, Duration lease) {
        // Whatever was lost came after every check that has survived. But others may have checked since the loss.
        Instant from = sql.fetchValue(DSL.select(DSL.coalesce(
                        DSL.min(DSL.when(HEARTBEATS.INSTANCE.in(loss.instances()), HEARTBEATS.CHECKED_AT)),
                        DSL.max(HEARTBEATS.CHECKED_AT)))
                .from(HEARTBEATS));
        recordLossFrom(row.getSilentSince() == null ? from : row.getCheckedUntil());
        otherMayCancelFor(lease);
    }

    private void recordLossFrom(@Nullable Instant from) {
        row.setUnadopted(true);
        closeQuestion();
        Instant now = DatabaseClock.read(sql);
        // Refunds that are in doubt from an earlier loss stay so.
        boolean continuesEarlierLoss = row.getLostUntil() != null
                && (now.isBefore(row.getDoubtUntil())
                        || now.isBefore(row.getLostUntil().plus(SAME_LOSS_WITHIN)));
        if (!continuesEarlierLoss) {
            row.setLostFrom(from);
            row.setEpochBeforeLoss(row.getEpoch());
        }
    }

    private void closeQuestion() {
        row.setSilentSince(null);
        row.setSilentUntil(null);
        row.setCheckedUntil(null);
    }

    /** Stops all sends until an operator answers. The times of an earlier loss stay as they are, so that a "no" leaves no trace in them. */
    void askWhetherRestoredSince(Instant since) {
        Instant now = DatabaseClock.read(sql).truncatedTo(ChronoUnit.SECONDS);
        row.setUnadopted(true);
        row.setSilentUntil(now);
        if (row.getSilentSince() == null) {
            row.setSilentSince(since.isBefore(now) ? since.truncatedTo(ChronoUnit.SECONDS) : now);
            row.setCheckedUntil(
                    sql.fetchValue(DSL.select(DSL.max(HEARTBEATS.CHECKED_AT)).from(HEARTBEATS)));
        }
    }

    /** After the clock has stepped back, heartbeats from the future would raise the question again at each check. */
    void forgetFutureHeartbeats() {
        sql.execute("UPDATE heartbeats SET checked_at = LEAST(checked_at, UTC_TIMESTAMP(6)), at = UTC_TIMESTAMP(6)"
                + " WHERE at > UTC_TIMESTAMP(6)");
    }

    /** An instance of the old database may confirm cancels until its lease ends. */
    void otherMayCancelFor(Duration lease) {
        row.setOldBefore(DatabaseClock.read(sql).plus(lease));
    }

    /** Begins that epoch on this server, with every open refund in doubt. */
    void adopt(long epoch, DatabaseWatch.Settings settings) {
        if (state() == State.QUESTIONED) {
            row.setOldBefore(row.getSilentUntil().plus(settings.lease()));
            recordLossFrom(row.getCheckedUntil());
        }
        Instant lostUntil = DatabaseClock.read(sql).plus(settings.lease()).plus(ProviderContract.SLACK);
        row.setEpoch(epoch);
        row.setLostUntil(lostUntil);
        row.setDoubtUntil(lostUntil.plus(settings.postFailoverWindow()));
        moveHere();
    }

    /** Lets sends go on, and saves the row. */
    void settle() {
        row.setUnadopted(false);
        closeQuestion();
        save();
    }

    /** Records this server as the one that the tables live on. Returns whether that was another. */
    boolean moveHere() {
        boolean moves = !server.equals(row.getServer());
        row.setServer(server);
        row.setServerGroup(group);
        return moves;
    }

    void beat(Heartbeat heartbeat, boolean temporalWorks) {
        sql.execute(
                "INSERT INTO heartbeats (instance, beat, at, checked_at) VALUES (?, ?, UTC_TIMESTAMP(6), IF(?, UTC_TIMESTAMP(6), NULL))"
                        + " ON DUPLICATE KEY UPDATE beat = GREATEST(beat, ?), at = UTC_TIMESTAMP(6),"
                        + " checked_at = IF(?, UTC_TIMESTAMP(6), checked_at), gone = FALSE",
                heartbeat.instance(),
                heartbeat.beat(),
                temporalWorks,
                heartbeat.beat(),
                temporalWorks);
    }

    void leave(String instance) {
        sql.update(HEARTBEATS)
                .set(HEARTBEATS.GONE, true)
                .where(HEARTBEATS.INSTANCE.eq(instance))
                .execute();
    }

    /** Writes a dummy row, so that the COMMIT fails on a server that takes no writes. Dated 1970, it counts as no instance's heartbeat. */
    void touch() {
        sql.execute("INSERT INTO heartbeats (instance, beat, at) VALUES ('refused', 0, '1970-01-01')"
                + " ON DUPLICATE KEY UPDATE beat = beat + 1");
    }

    int save() {
        return sql.update(DATABASE_IDENTITY).set(row).execute();
    }
}
