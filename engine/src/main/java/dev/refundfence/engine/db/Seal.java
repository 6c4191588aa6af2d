package dev.refundfence.engine.db;

import static dev.refundfence.engine.schema.Tables.DATABASE_SEAL;

import dev.refundfence.core.LowerCaseEnum;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.time.Instant;
import org.jooq.DSLContext;
import org.jooq.Records;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * The row of {@code database_seal}. Sealing is a database's last commit before a planned move, so a server that shows the seal has every
 * commit (docs/explanation/failover.md). While the database is <em>being sealed</em>, the calls to providers end, and no new one begins.
 *
 * @param token random; null unless the database is sealed or being sealed
 * @param sealedAt null unless the database is sealed
 * @param sealedServer the server on which it was sealed; null unless it is sealed
 */
public record Seal(
        @Nullable String token,
        @Nullable Instant sealedAt,
        @Nullable String sealedServer) {

    private static final String LOCK = "SELECT CASE WHEN sealed_at IS NOT NULL THEN 'SEALED'"
            + " WHEN sealing_until > UTC_TIMESTAMP(6) THEN 'SEALING' ELSE 'OPEN' END, " + Witnesses.SERVER_NAME_SQL
            + " FROM database_seal WHERE id = 1 LOCK IN SHARE MODE";

    public enum Phase implements LowerCaseEnum {
        OPEN,
        /** No call to a provider begins, and those in flight are ending. Everything else is still written. */
        SEALING,
        SEALED
    }

    private enum Treatment {
        IGNORES_SEAL,
        CHECKS_DATABASE,
        RECORDS_CHECK,
        BEGINS_CALL
    }

    public boolean isSealed() {
        return sealedAt != null;
    }

    public Phase phase() {
        if (isSealed()) {
            return Phase.SEALED;
        }
        return token == null ? Phase.OPEN : Phase.SEALING;
    }

    /** Reads the row without a lock, and creates it on first use. */
    public static Seal read(DSLContext sql) {
        Seal seal = sql.select(
                        DSL.when(
                                DATABASE_SEAL
                                        .SEALED_AT
                                        .isNotNull()
                                        .or(DATABASE_SEAL.SEALING_UNTIL.gt(DatabaseClock.NOW)),
                                DATABASE_SEAL.TOKEN),
                        DATABASE_SEAL.SEALED_AT,
                        DATABASE_SEAL.SEALED_SERVER)
                .from(DATABASE_SEAL)
                .where(DATABASE_SEAL.ID.eq(1))
                .fetchOne(Records.mapping(Seal::new));
        if (seal == null) {
            sql.execute("INSERT INTO database_seal (id) VALUES (1) ON DUPLICATE KEY UPDATE id = id");
            return new Seal(null, null, null);
        }
        if (seal.isSealed()) {
            Transactions.of(sql).rememberSeal();
        }
        return seal;
    }

    /** Waits for all commits that are under way, keeps others from starting until the transaction ends, and reads the row. The transaction may commit whatever the row says. */
    public static Seal lock(DSLContext sql) {
        sql.data(Seal.class, Treatment.IGNORES_SEAL);
        sql.selectFrom(DATABASE_SEAL).where(DATABASE_SEAL.ID.eq(1)).forUpdate().execute();
        return read(sql);
    }

    /**
     * Lets the transaction of {@code sql} commit to a sealed database. The move may lose that commit. Use it only for what an instance needs
     * to start, and an operator to unseal.
     */
    public static void ignore(DSLContext sql) {
        Transactions.skipLostCommitCounter(sql);
        sql.data(Seal.class, Treatment.IGNORES_SEAL);
    }

    /** Refuses the transaction of {@code sql} as soon as the database is being sealed, because a call to a provider would follow. */
    public static void refuseWhileSealing(DSLContext sql) {
        sql.data(Seal.class, Treatment.BEGINS_CALL);
    }

    /** Lets the transaction of {@code sql} commit to an open database despite {@link Transactions#setSealInForce}, and on any server. */
    public static void allowCheckOfDatabase(DSLContext sql) {
        sql.data(Seal.class, Treatment.CHECKS_DATABASE);
    }

    /** Lets the transaction of {@code sql}, which only records what a check has found, commit on a server that may be a copy. */
    public static void allowOnPossibleCopy(DSLContext sql) {
        sql.data(Seal.class, Treatment.RECORDS_CHECK);
    }

    private record LockedRow(Phase phase, String server) {}

    // The shared lock lasts until the COMMIT. Without it, an instance that freezes here could commit after the seal.
    static void requireOpenUntilCommit(DSLContext sql) {
        Object treatment = sql.data(Seal.class);
        if (treatment == Treatment.IGNORES_SEAL) {
            return;
        }
        // Plain JDBC: this runs for every commit, and jOOQ would parse the text each time.
        LockedRow locked = sql.connectionResult(connection -> {
            try (PreparedStatement lock = connection.prepareStatement(LOCK);
                    ResultSet row = lock.executeQuery()) {
                return row.next()
                        ? new LockedRow(Phase.valueOf(row.getString(1)), row.getString(2))
                        : new LockedRow(Phase.OPEN, Witnesses.serverName(sql));
            }
        });
        Phase phase = locked.phase();
        // Example: the address is switched to a replica that lacks the seal, and the move is then called off. A webhook
        // that the replica had acknowledged would be lost, so no server takes a commit before this process has checked
        // it.
        boolean isUnchecked = treatment != Treatment.CHECKS_DATABASE
                && Transactions.of(sql).hasCheckedAnotherServer(sql, locked.server());
        if (phase == Phase.SEALED || isUnchecked) {
            Transactions.of(sql).rememberSeal();
            throw new DatabaseSealedException();
        }
        if (treatment != Treatment.CHECKS_DATABASE && Transactions.of(sql).isSealInForce()) {
            throw new DatabaseSealedException();
        }
        if (treatment != Treatment.CHECKS_DATABASE
                && treatment != Treatment.RECORDS_CHECK
                && Transactions.of(sql).mayBeOnCopy()) {
            throw new DatabaseSealedException();
        }
        if (phase == Phase.SEALING && treatment == Treatment.BEGINS_CALL) {
            throw new DatabaseSealedException();
        }
    }
}
