package dev.refundfence.store.operations;

import static dev.refundfence.schema.Tables.DATABASE_ID;
import static dev.refundfence.schema.Tables.DATABASE_IDENTITY;
import static dev.refundfence.schema.Tables.PROVIDER_SWITCHES;
import static dev.refundfence.schema.Tables.REFUND_JOBS;

import dev.refundfence.schema.tables.records.DatabaseIdentityRecord;
import dev.refundfence.sql.TransactionResult;
import dev.refundfence.store.database.DatabaseChecks;
import dev.refundfence.store.database.DatabaseClock;
import dev.refundfence.store.database.Transactions;
import dev.refundfence.store.job.LostCommits;
import dev.refundfence.store.operations.ProviderControls.ProviderControl.By;
import dev.refundfence.store.operations.ProviderControls.ProviderControl.Change;
import java.util.List;
import java.util.Objects;
import org.jooq.DSLContext;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * Whether the tables still live on the server on which they were first used, and what follows if not. A failover that loses commits can lose a
 * claim and the call that it had begun: sends wait on a new server until an operator adopts it, and look-ups go first for a while. Thread-safe.
 */
public final class ServerIdentity {

    private static final int PAGE = 1_000;
    private static final int ONLY_ROW = 1;

    private final Transactions transactions;

    /** Over the database of {@code transactions}. */
    public ServerIdentity(Transactions transactions) {
        this.transactions = transactions;
    }

    /** Whether it is another server than the noted one. Never on MariaDB, which names no server. */
    public boolean isNew() {
        return transactions.read(ServerIdentity::isNew);
    }

    /** Names a database. A restored backup has the same id, so schema and server are part of the name. */
    public record DatabaseName(String id, String schema, String server) {
        /** Whether the two differ at most in their server. */
        public boolean hasSameTables(DatabaseName other) {
            return id.equals(other.id) && schema.equals(other.schema);
        }

        /** Stored in Temporal and compared there: the form must not change. */
        @Override
        public String toString() {
            return "schema " + schema + " (id " + id + ") on server " + server;
        }
    }

    /** The name of the database that answers now. */
    public DatabaseName databaseName() {
        return transactions.read(sql -> new DatabaseName(
                sql.fetchSingle(DATABASE_ID).getId(),
                "" + sql.fetchValue("SELECT DATABASE()"),
                Objects.requireNonNullElseGet(
                        DatabaseChecks.serverUuid(sql), () -> "" + sql.fetchValue("SELECT @@hostname"))));
    }

    private static boolean isNew(DSLContext sql) {
        return isNew(sql, sql.selectFrom(DATABASE_IDENTITY).fetchOne());
    }

    /**
     * Pauses sends to that provider if it is another server, unless they are paused already.
     *
     * @return whether they were not
     */
    public boolean pauseIfNew(String provider) {
        // Under the lock: else a look from before the adoption would pause what an operator has just resumed.
        return transactions.run(sql -> isNew(sql, lock(sql))
                ? ProviderControls.pauseBecause(sql, LostCommits.DATABASE_CHANGED, provider)
                : TransactionResult.rollBack(false));
    }

    /**
     * Takes this server for the one from now on, and lets sends go on that were paused because of it. Before that, every refund that was about
     * to be sent is to be looked up first: what is known of it may be older than what was done. Also to be used where an older state was
     * restored on the same server, which nothing here can notice.
     *
     * @return how many refunds are looked up instead of sent
     */
    public int adopt(By by) {
        transactions.write(ServerIdentity::doubt);
        // The server takes writes, and a backlog may need longer than a request's time limits.
        transactions.endRequest();
        List<Long> waiting = transactions.read(LostCommits::plannedSends);
        int turned = 0;
        // By their ids, and a page at a time: a backlog is neither searched for again with each page nor locked at
        // once.
        for (int from = 0; from < waiting.size(); from += PAGE) {
            List<Long> page = waiting.subList(from, Math.min(from + PAGE, waiting.size()));
            turned += transactions.write(sql -> LostCommits.lookUpBeforeSending(sql, REFUND_JOBS.ID.in(page)));
        }
        return turned + transactions.write(sql -> adoptServer(sql, by));
    }

    // Before the others are turned: whoever is accepted from now on is looked up first anyway.
    private static int doubt(DSLContext sql) {
        var insert = sql.insertInto(DATABASE_IDENTITY)
                .set(DATABASE_IDENTITY.ID, ONLY_ROW)
                .set(DATABASE_IDENTITY.SERVER_UUID, name(sql))
                .set(DATABASE_IDENTITY.NOTED_AT, DatabaseClock.NOW)
                .set(DATABASE_IDENTITY.ADOPTED_AT, DatabaseClock.NOW);
        // In words, because MariaDB does not read what jOOQ writes for MySQL.
        return sql.execute("{0} ON DUPLICATE KEY UPDATE adopted_at = {1}", insert, DatabaseClock.NOW);
    }

    private static boolean isNew(DSLContext sql, @Nullable DatabaseIdentityRecord noted) {
        return noted != null && !noted.getServerUuid().equals(name(sql));
    }

    private static @Nullable DatabaseIdentityRecord lock(DSLContext sql) {
        return sql.selectFrom(DATABASE_IDENTITY).forUpdate().fetchOne();
    }

    /** Empty where the server has no name for itself. */
    private static String name(DSLContext sql) {
        return Objects.requireNonNullElse(DatabaseChecks.serverUuid(sql), "");
    }

    private static int adoptServer(DSLContext sql, By by) {
        lock(sql);
        // What turned ready since the pages.
        int turned = LostCommits.lookUpBeforeSending(sql, DSL.noCondition());
        LostCommits.markClaimedSendsBegun(sql);
        sql.select(PROVIDER_SWITCHES.PROVIDER)
                .from(PROVIDER_SWITCHES)
                .where(PROVIDER_SWITCHES.SENDS_PAUSED.isTrue())
                .and(PROVIDER_SWITCHES.PAUSE_REASON.eq(LostCommits.DATABASE_CHANGED))
                .fetch(PROVIDER_SWITCHES.PROVIDER)
                .forEach(provider -> ProviderControls.change(sql, provider, new Change(false, null), by));
        sql.update(DATABASE_IDENTITY)
                .set(DATABASE_IDENTITY.SERVER_UUID, name(sql))
                .set(DATABASE_IDENTITY.NOTED_AT, DatabaseClock.NOW)
                .execute();
        return turned;
    }
}
