package dev.refundfence.store.database;

import static dev.refundfence.schema.Tables.PAYMENTS;
import static dev.refundfence.schema.Tables.PROVIDER_CONTROLS;
import static dev.refundfence.schema.Tables.PROVIDER_OBSERVATIONS;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.output.ValidateResult;
import org.jooq.DSLContext;
import org.jooq.Query;
import org.jooq.Record;
import org.jooq.exception.DataAccessException;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * Checks at start-up, through the application's own pool, the database settings that the fence depends on. A proxy or a
 * server default can break each of them silently (docs/reference/sql.md, MySQL rules).
 */
public final class DatabaseChecks {

    private static final int COMMAND_DENIED = 1142;
    private static final int NO_SUCH_TABLE = 1146;
    private static final int COLUMN_DENIED = 1143;
    private static final int READ_ONLY_SERVER = 1290;
    private static final int READ_ONLY_SESSION = 1792;

    private final Transactions transactions;
    private final DatabaseLogin login;

    /** Both arguments must be for the application's user, and {@code transactions} must use the pool to be checked. */
    public DatabaseChecks(Transactions transactions, DatabaseLogin login) {
        this.transactions = transactions;
        this.login = login;
    }

    /**
     * Runs all checks.
     *
     * @return warnings for the operator, one line each; may be empty
     * @throws DatabaseRefusedException with all faults at once
     */
    public List<String> run() {
        List<String> faults =
                new ArrayList<>(transactions.read(SessionRules::read).faults());
        String schema = schemaFault();
        if (schema != null) {
            faults.add(schema);
        } else if (!transactions.read(DatabaseChecks::countsMatchedRows)) {
            faults.add("changed rows are counted instead of matched ones, so that a repeated write looks fenced out:"
                    + " set useAffectedRows=false, also in any proxy between us and the server");
        }
        if (faults.isEmpty()) {
            faults.addAll(new EngineProbe(transactions).faults());
        }
        if (!faults.isEmpty()) {
            throw new DatabaseRefusedException(faults);
        }
        return transactions.read(DatabaseChecks::durabilityWarnings);
    }

    /** Whether the user is denied changes to the evidence log. If not, it owns the schema and can migrate it. */
    public boolean isRestricted() {
        return isDenied(DSL.deleteFrom(PROVIDER_OBSERVATIONS).where(DSL.falseCondition()));
    }

    /** Whether the user can change a payment's captured amount, because somebody granted it more than the migration does. */
    public boolean canChangeOrders() {
        return !isDenied(DSL.update(PAYMENTS).set(PAYMENTS.CAPTURED_MINOR, 1L).where(DSL.falseCondition()));
    }

    private boolean isDenied(Query withoutEffect) {
        return transactions.read(sql -> {
            try {
                sql.execute(withoutEffect);
                return false;
            } catch (DataAccessException e) {
                SQLException cause = e.getCause(SQLException.class);
                return switch (cause == null ? 0 : cause.getErrorCode()) {
                    case COMMAND_DENIED, COLUMN_DENIED, READ_ONLY_SERVER, READ_ONLY_SESSION -> true;
                    case NO_SUCH_TABLE -> false;
                    default -> throw e;
                };
            }
        });
    }

    private @Nullable String schemaFault() {
        try {
            ValidateResult found = Schema.known(login).validateWithResult();
            return found.validationSuccessful
                    ? null
                    : "the schema is not the one that this version knows: " + found.getAllErrorMessages()
                            + " Run ./refunds migrate of this very version.";
        } catch (FlywayException e) {
            return "the schema's version cannot be read: " + e.getMessage()
                    + ". Grant SELECT on flyway_schema_history, or run the migration.";
        }
    }

    // Updates a row to the value that it already has. The row is inserted here and never committed, because any table
    // may be empty.
    private static boolean countsMatchedRows(DSLContext sql) {
        String probe = "?" + UUID.randomUUID().toString().substring(0, 30);
        sql.insertInto(PROVIDER_CONTROLS)
                .set(PROVIDER_CONTROLS.PROVIDER, probe)
                .set(PROVIDER_CONTROLS.CHANGED_BY, "start-up check")
                .set(PROVIDER_CONTROLS.CHANGED_AT, DatabaseClock.NOW)
                .execute();
        int rows = sql.update(PROVIDER_CONTROLS)
                .set(PROVIDER_CONTROLS.CHANGED_BY, "start-up check")
                .where(PROVIDER_CONTROLS.PROVIDER.eq(probe))
                .execute();
        return rows == 1;
    }

    private static List<String> durabilityWarnings(DSLContext sql) {
        Record server = sql.fetchSingle("SELECT @@innodb_flush_log_at_trx_commit, @@sync_binlog, @@log_bin");
        List<String> warnings = new ArrayList<>();
        if (server.get(0, Integer.class) != 1) {
            warnings.add(
                    "a crash of the database's machine can lose confirmed commits: set innodb_flush_log_at_trx_commit=1");
        }
        if (server.get(2, Boolean.class) && server.get(1, Integer.class) != 1) {
            warnings.add(
                    "a crash of the database's machine can keep confirmed commits from its replicas: set sync_binlog=1");
        }
        String obstacle = ReplicationGroup.read(sql).obstacle();
        if (obstacle != null) {
            warnings.add(
                    "each failover of the replication group will pause sends until an operator adopts it: " + obstacle);
        }
        return warnings;
    }

    /**
     * The session settings that the fence depends on.
     *
     * @param readOnly whether the server takes no writes
     * @param isolation the isolation level, as the server names it
     * @param zone the time zone, as the server names it
     * @param zoneOffset its distance from UTC in seconds
     * @param lockWait how many seconds a statement waits for a lock
     */
    record SessionRules(boolean readOnly, String isolation, String zone, long zoneOffset, long lockWait) {

        private static final int LONGEST_LOCK_WAIT = 3;

        static SessionRules read(DSLContext sql) {
            Record session =
                    sql.fetchSingle("SELECT @@read_only AS read_only, @@transaction_isolation AS isolation_level,"
                            + " @@session.time_zone AS zone,"
                            + " TIMESTAMPDIFF(SECOND, UTC_TIMESTAMP(), CURRENT_TIMESTAMP()) AS zone_offset,"
                            + " @@innodb_lock_wait_timeout AS lock_wait");
            return new SessionRules(
                    session.get("read_only", Boolean.class),
                    session.get("isolation_level", String.class),
                    session.get("zone", String.class),
                    session.get("zone_offset", Long.class),
                    session.get("lock_wait", Long.class));
        }

        /** The wrong settings, each with its fix. */
        List<String> faults() {
            List<String> faults = new ArrayList<>();
            if (readOnly) {
                faults.add(
                        "the server is read-only: name the primary in REFUNDS_DB_URL; nothing is read from replicas");
            }
            if (!isolation.equals("READ-COMMITTED")) {
                faults.add("the isolation level is " + isolation + ", not READ-COMMITTED: a proxy or an init statement"
                        + " changes it; take that out");
            }
            if (zoneOffset != 0) {
                faults.add("the session's time zone is " + zone + ", not UTC: set connectionTimeZone=UTC and"
                        + " forceConnectionTimeZoneToSession=true, also in any proxy");
            }
            if (lockWait < 1 || lockWait > LONGEST_LOCK_WAIT) {
                faults.add("innodb_lock_wait_timeout is " + lockWait + " s in the session, not 1 to "
                        + LONGEST_LOCK_WAIT + ": a proxy drops our SET SESSION; let it through");
            }
            return faults;
        }
    }
}
