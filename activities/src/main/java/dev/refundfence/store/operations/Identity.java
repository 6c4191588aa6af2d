package dev.refundfence.store.operations;

import static dev.refundfence.schema.Tables.DATABASE_ID;
import static dev.refundfence.schema.Tables.DATABASE_IDENTITY;
import static dev.refundfence.schema.Tables.HEARTBEATS;
import static dev.refundfence.schema.Tables.OUTFLOWS;

import dev.refundfence.rules.Outflow;
import dev.refundfence.schema.tables.records.DatabaseIdentityRecord;
import dev.refundfence.store.database.DatabaseClock;
import dev.refundfence.store.database.ReplicationGroup;
import dev.refundfence.store.database.Witnesses;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jooq.DSLContext;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/** The row of {@code database_identity}, read in one transaction, beside the server that this transaction runs on. */
final class Identity {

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

    /** This database, with that heartbeat. */
    Owner asOwner(String instance, long beat) {
        return new Owner(tables(), server, row.getEpoch(), instance, beat, transfers());
    }

    private int transfers() {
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
    boolean isAtHome() {
        return server.equals(row.getServer()) || (group != null && group.equals(row.getServerGroup()));
    }

    /** Why commits may have been lost, for people; null if nothing suggests it. */
    @Nullable
    String signOfLoss(Witnesses witnesses, @Nullable Owner owner) {
        if (!isAtHome()) {
            return "it is on another server (" + row.getServer() + " then, " + server + " now)";
        }
        if (!sql.fetchExists(
                DATABASE_IDENTITY.as("i"),
                DSL.condition(Witnesses.ARE_PRESENT, witnesses.values().toArray()))) {
            return "it lacks a commit that this instance has made";
        }
        boolean lacksOwners = owner != null
                && (owner.epoch() > row.getEpoch() || (owner.epoch() == row.getEpoch() && !hasHeartbeat(owner)));
        return lacksOwners ? "it lacks a commit that is recorded in Temporal" : null;
    }

    boolean hasHeartbeat(Owner owner) {
        return sql.fetchExists(HEARTBEATS, HEARTBEATS.INSTANCE.eq(owner.instance()), HEARTBEATS.BEAT.ge(owner.beat()));
    }

    /** Stops all sends. {@code witnesses}: the instances whose commits may be missing. */
    void markUnadopted(Duration lease, List<String> witnesses) {
        row.setUnadopted(true);
        // Refunds that are in doubt from an earlier loss stay so.
        if (row.getDoubtUntil() == null || row.getDoubtUntil().isBefore(DatabaseClock.read(sql))) {
            // Whatever was lost came after every heartbeat that has survived. But others may have beaten since the
            // loss.
            Instant from = sql.fetchValue(DSL.select(DSL.min(HEARTBEATS.AT))
                    .from(HEARTBEATS)
                    .where(HEARTBEATS.INSTANCE.in(witnesses), HEARTBEATS.AT.gt(Instant.EPOCH)));
            row.setLostFrom(
                    from == null
                            ? sql.fetchValue(DSL.select(DSL.max(HEARTBEATS.AT)).from(HEARTBEATS))
                            : from);
        }
        otherMayCancelFor(lease);
    }

    /** An instance of the old database may confirm cancels until its lease ends. */
    void otherMayCancelFor(Duration lease) {
        row.setOldBefore(DatabaseClock.read(sql).plus(lease));
    }

    /** Records this server as the one that the tables live on. */
    void moveHere() {
        row.setServer(server);
        row.setServerGroup(group);
    }

    void beat(String instance, long beat) {
        sql.execute(
                "INSERT INTO heartbeats (instance, beat, at) VALUES (?, ?, UTC_TIMESTAMP(6))"
                        + " ON DUPLICATE KEY UPDATE beat = GREATEST(beat, ?), at = UTC_TIMESTAMP(6), gone = FALSE",
                instance,
                beat,
                beat);
    }

    void leave(String instance) {
        sql.update(HEARTBEATS)
                .set(HEARTBEATS.GONE, true)
                .where(HEARTBEATS.INSTANCE.eq(instance))
                .execute();
    }

    /** Gives the transaction something to commit that does not pass for a sign of life. */
    void touch() {
        sql.execute("INSERT INTO heartbeats (instance, beat, at) VALUES ('refused', 0, '1970-01-01')"
                + " ON DUPLICATE KEY UPDATE beat = beat + 1");
    }

    void save() {
        sql.update(DATABASE_IDENTITY).set(row).execute();
    }
}
