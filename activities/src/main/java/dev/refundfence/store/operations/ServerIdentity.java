package dev.refundfence.store.operations;

import static dev.refundfence.schema.Tables.DATABASE_ID;
import static dev.refundfence.schema.Tables.DATABASE_IDENTITY;
import static dev.refundfence.schema.Tables.PROVIDER_CONTROLS;
import static dev.refundfence.schema.Tables.REFUND_JOBS;

import dev.refundfence.provider.StopReason;
import dev.refundfence.schema.tables.records.DatabaseIdentityRecord;
import dev.refundfence.sql.TransactionResult;
import dev.refundfence.store.database.DatabaseChecks;
import dev.refundfence.store.database.DatabaseClock;
import dev.refundfence.store.database.OperatorActions;
import dev.refundfence.store.database.OperatorActions.Action;
import dev.refundfence.store.database.Transactions;
import dev.refundfence.store.job.LostCommits;
import dev.refundfence.store.job.Transitions;
import dev.refundfence.store.operations.ProviderControls.ProviderControl.By;
import dev.refundfence.store.operations.ProviderControls.ProviderControl.Change;
import java.util.List;
import java.util.Objects;
import org.jooq.DSLContext;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * Detects that the tables have moved to another database server. A failover can lose a claim and the call that it
 * began, so sends wait until an operator adopts the new server. {@link LostCommits} then puts look-ups first.
 * Thread-safe.
 */
public final class ServerIdentity {

    private static final int PAGE = 1_000;
    private static final int ONLY_ROW = 1;

    private final Transactions transactions;

    public ServerIdentity(Transactions transactions) {
        this.transactions = transactions;
    }

    /**
     * Whether the server differs from the recorded one. MariaDB has no server UUID, so a move between two MariaDB
     * servers is not detected.
     */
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

    /** The name of the connected database. */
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
     * Pauses sends to that provider if the server has changed.
     *
     * @return whether this call paused them
     */
    public boolean pauseIfNew(String provider) {
        // Under the lock: otherwise a check from before the adoption could pause what an operator has just resumed.
        return transactions.run(sql -> isNew(sql, lock(sql))
                ? ProviderControls.pauseBecause(sql, StopReason.DATABASE_CHANGED.word(), provider)
                : TransactionResult.rollBack(false));
    }

    /**
     * Records this server as the current one and resumes the sends that were paused because of the change. First turns
     * every planned send into a look-up, because the refund may have been sent already. Also needed after restoring a
     * backup on the same server, which cannot be detected.
     *
     * @return how many refunds are looked up instead of sent
     */
    public int adopt(By by) {
        transactions.write(sql -> recordAdoption(sql, by));
        // The server takes writes, and a backlog may need longer than a request's time limits.
        transactions.endRequest();
        List<Long> waiting = transactions.read(LostCommits::plannedSends);
        int turned = 0;
        // By id and in pages, so that a backlog is neither scanned repeatedly nor locked all at once.
        for (int from = 0; from < waiting.size(); from += PAGE) {
            List<Long> page = waiting.subList(from, Math.min(from + PAGE, waiting.size()));
            turned += transactions.write(sql -> LostCommits.lookUpBeforeSending(sql, REFUND_JOBS.ID.in(page)));
        }
        return turned + transactions.write(sql -> adoptServer(sql, by));
    }

    // Comes first, so that refunds accepted from now on start with a look-up.
    private static int recordAdoption(DSLContext sql, By by) {
        OperatorActions.record(sql, new Action(by.who(), OperatorActions.Kind.ADOPT_DATABASE, null, null, by.why()));
        var insert = sql.insertInto(DATABASE_IDENTITY)
                .set(DATABASE_IDENTITY.ID, ONLY_ROW)
                .set(DATABASE_IDENTITY.SERVER_UUID, name(sql))
                .set(DATABASE_IDENTITY.NOTED_AT, DatabaseClock.NOW)
                .set(DATABASE_IDENTITY.ADOPTED_AT, DatabaseClock.NOW);
        // Plain SQL, because MariaDB rejects what jOOQ generates for MySQL.
        return sql.execute("{0} ON DUPLICATE KEY UPDATE adopted_at = {1}", insert, DatabaseClock.NOW);
    }

    private static boolean isNew(DSLContext sql, @Nullable DatabaseIdentityRecord recorded) {
        return recorded != null && !recorded.getServerUuid().equals(name(sql));
    }

    private static @Nullable DatabaseIdentityRecord lock(DSLContext sql) {
        return sql.selectFrom(DATABASE_IDENTITY).forUpdate().fetchOne();
    }

    /** Empty if the server has no UUID. */
    private static String name(DSLContext sql) {
        return Objects.requireNonNullElse(DatabaseChecks.serverUuid(sql), "");
    }

    private static int adoptServer(DSLContext sql, By by) {
        lock(sql);
        // Refunds that became ready after the pages were read.
        int turned = LostCommits.lookUpBeforeSending(sql, DSL.noCondition());
        LostCommits.markClaimedSendsBegun(sql);
        sql.select(PROVIDER_CONTROLS.PROVIDER, PROVIDER_CONTROLS.CHANGED_AT)
                .from(PROVIDER_CONTROLS)
                .where(PROVIDER_CONTROLS.SENDS_PAUSED.isTrue())
                // An operator's pause stays, whatever its words.
                .and(PROVIDER_CONTROLS.CHANGED_BY.eq(Transitions.SYSTEM_ACTOR))
                .and(PROVIDER_CONTROLS.PAUSE_REASON.eq(StopReason.DATABASE_CHANGED.word()))
                .fetch()
                .forEach(pause -> ProviderControls.change(sql, pause.value1(), Change.resume(pause.value2()), by));
        sql.update(DATABASE_IDENTITY)
                .set(DATABASE_IDENTITY.SERVER_UUID, name(sql))
                .set(DATABASE_IDENTITY.NOTED_AT, DatabaseClock.NOW)
                .execute();
        return turned;
    }
}
