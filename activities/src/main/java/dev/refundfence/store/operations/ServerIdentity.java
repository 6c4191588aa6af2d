package dev.refundfence.store.operations;

import static dev.refundfence.schema.Tables.DATABASE_ID;
import static dev.refundfence.schema.Tables.DATABASE_IDENTITY;
import static dev.refundfence.schema.Tables.PROVIDER_SWITCHES;
import static dev.refundfence.schema.Tables.REFUND_ATTEMPTS;
import static dev.refundfence.schema.Tables.REFUND_JOBS;

import dev.refundfence.refund.NextAction;
import dev.refundfence.refund.ProviderOutcome;
import dev.refundfence.refund.RefundState;
import dev.refundfence.schema.tables.records.DatabaseIdentityRecord;
import dev.refundfence.sql.TransactionResult;
import dev.refundfence.store.database.DatabaseChecks;
import dev.refundfence.store.database.DatabaseClock;
import dev.refundfence.store.database.Transactions;
import dev.refundfence.store.operations.ProviderControl.By;
import dev.refundfence.store.operations.ProviderControl.Change;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * Whether the tables still live on the server on which they were first used, and what follows if not. A failover that loses commits can lose a
 * claim and the call that it had begun: sends wait on a new server until an operator adopts it, and look-ups go first for a while. Thread-safe.
 */
public final class ServerIdentity {

    /** Why sends are paused on a server that nobody adopted. */
    public static final String DATABASE_CHANGED = "database_changed";

    private static final int PAGE = 1_000;
    private static final int ONLY_ROW = 1;

    // Longer than anybody repeats a request that had no answer.
    private static final Duration DOUBT = Duration.ofDays(30);

    private static final Condition IS_TO_BE_SENT =
            REFUND_JOBS.STATE.eq(RefundState.READY.word()).and(REFUND_JOBS.NEXT_ACTION.eq(NextAction.SEND.word()));

    /**
     * What a new refund begins with. A refund that was lost with its send comes back as a new one when its caller asks again, and by then the
     * provider may have forgotten the key. So for thirty days after an adoption new ones are looked up first. The shared lock makes an
     * adoption wait for refunds that are being accepted.
     */
    public static final String FIRST_ACTION = "IF((SELECT adopted_at > UTC_TIMESTAMP(6) - INTERVAL " + DOUBT.toDays()
            + " DAY FROM database_identity WHERE id = 1 LOCK IN SHARE MODE), 'reconcile', 'send')";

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
                ? ProviderControls.pauseBecause(sql, DATABASE_CHANGED, provider)
                : TransactionResult.rollBack(false));
    }

    /** Whether a refund of which we know no send may have been sent all the same. */
    public static boolean isInDoubt(DSLContext sql) {
        return sql.fetchExists(DATABASE_IDENTITY, isRecent());
    }

    /** Whether commits may have been lost since the provider last said that it does not have this refund. */
    public static boolean needsLookUp(DSLContext sql, long jobId) {
        return sql.fetchExists(
                DATABASE_IDENTITY,
                isRecent(),
                DATABASE_IDENTITY
                        .ADOPTED_AT
                        .gt(DSL.select(REFUND_JOBS.CREATED_AT).from(REFUND_JOBS).where(REFUND_JOBS.ID.eq(jobId)))
                        .andNotExists(DSL.selectOne()
                                .from(REFUND_ATTEMPTS)
                                .where(REFUND_ATTEMPTS.JOB_ID.eq(jobId))
                                .and(REFUND_ATTEMPTS.HEARD.eq(new ProviderOutcome.NotFound("").word()))
                                .and(REFUND_ATTEMPTS.CALLED_AT.gt(DATABASE_IDENTITY.ADOPTED_AT))));
    }

    private static Condition isRecent() {
        return DATABASE_IDENTITY.ADOPTED_AT.gt(DatabaseClock.in(DOUBT.negated()));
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
        List<Long> waiting = transactions.read(sql -> sql.select(REFUND_JOBS.ID)
                .from(REFUND_JOBS)
                .where(IS_TO_BE_SENT)
                .fetch(REFUND_JOBS.ID));
        int turned = 0;
        // By their ids, and a page at a time: a backlog is neither searched for again with each page nor locked at
        // once.
        for (int from = 0; from < waiting.size(); from += PAGE) {
            List<Long> page = waiting.subList(from, Math.min(from + PAGE, waiting.size()));
            turned += transactions.write(sql -> askBeforeSending(sql, REFUND_JOBS.ID.in(page)));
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

    private static int askBeforeSending(DSLContext sql, Condition these) {
        return sql.update(REFUND_JOBS)
                .set(REFUND_JOBS.NEXT_ACTION, NextAction.RECONCILE.word())
                .where(IS_TO_BE_SENT)
                .and(these)
                .execute();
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
        int turned = askBeforeSending(sql, DSL.noCondition());
        settleClaims(sql);
        sql.select(PROVIDER_SWITCHES.PROVIDER)
                .from(PROVIDER_SWITCHES)
                .where(PROVIDER_SWITCHES.SENDS_PAUSED.isTrue())
                .and(PROVIDER_SWITCHES.PAUSE_REASON.eq(DATABASE_CHANGED))
                .fetch(PROVIDER_SWITCHES.PROVIDER)
                .forEach(provider -> ProviderControls.change(sql, provider, new Change(false, null), by));
        sql.update(DATABASE_IDENTITY)
                .set(DATABASE_IDENTITY.SERVER_UUID, name(sql))
                .set(DATABASE_IDENTITY.NOTED_AT, DatabaseClock.NOW)
                .execute();
        return turned;
    }

    // Claims that were given before must not lead to a send that nobody looked up either.
    private static void settleClaims(DSLContext sql) {
        // One for a send: its call counts as begun, so that it makes none and is looked up.
        sql.update(REFUND_JOBS.join(REFUND_ATTEMPTS).on(isNewestSend()))
                .set(REFUND_ATTEMPTS.CALLED_AT, DatabaseClock.NOW)
                .set(REFUND_JOBS.FIRST_SENT_AT, DSL.coalesce(REFUND_JOBS.FIRST_SENT_AT, DatabaseClock.NOW))
                .where(REFUND_JOBS.STATE.eq(RefundState.RUNNING.word()))
                .and(REFUND_ATTEMPTS.CALLED_AT.isNull())
                .execute();
    }

    private static Condition isNewestSend() {
        return REFUND_ATTEMPTS
                .JOB_ID
                .eq(REFUND_JOBS.ID)
                .and(REFUND_ATTEMPTS.ATTEMPT.eq(REFUND_JOBS.ATTEMPT))
                .and(REFUND_ATTEMPTS.KIND.eq(NextAction.SEND.word()));
    }
}
