package dev.refundfence.engine.db;

import static dev.refundfence.engine.schema.Tables.PAYMENTS;
import static dev.refundfence.engine.schema.Tables.PROVIDER_OBSERVATIONS;

import dev.refundfence.sql.ServerChecks;
import dev.refundfence.sql.TransactionRunner;
import java.util.ArrayList;
import java.util.List;
import org.flywaydb.core.api.FlywayException;
import org.jooq.Query;
import org.jooq.Record;
import org.jooq.exception.DataAccessException;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * Checks at startup, through the application's own pool, the database settings which ensure that only the worker that holds a refund can
 * send it or store its outcome. A proxy or a server default can break each of them silently.
 */
public final class DatabaseChecks {

    /** Selects the session settings that {@link #sessionErrors} checks. The lock wait is in seconds. */
    static final String SESSION_SETTINGS_SQL = ServerChecks.SESSION_SQL + ", @@innodb_lock_wait_timeout AS lock_wait";

    private static final int MAX_LOCK_WAIT_SECONDS = 3;

    private static final int ER_TABLEACCESS_DENIED = 1142;
    private static final int ER_NO_SUCH_TABLE = 1146;
    private static final int ER_COLUMNACCESS_DENIED = 1143;
    private static final int ER_READ_ONLY_SERVER = 1290;
    private static final int ER_READ_ONLY_SESSION = 1792;

    private final Transactions transactions;
    private final DatabaseLogin login;

    /** Both arguments must be for the application's user, and {@code transactions} must use the pool to be checked. */
    public DatabaseChecks(Transactions transactions, DatabaseLogin login) {
        this.transactions = transactions;
        this.login = login;
    }

    /**
     * Runs all checks, and returns warnings for the operator, one line each.
     *
     * @throws IllegalStateException if a required setting or feature is missing; lists all such errors, each with its fix
     */
    public List<String> run() {
        List<String> errors = sessionErrors(transactions.read(tx -> tx.fetchSingle(SESSION_SETTINGS_SQL)));
        String schema = schemaError();
        if (schema != null) {
            errors.add(schema);
        } else if (!transactions.read(EngineProbe::countsMatchedRows)) {
            errors.add(ServerChecks.COUNTS_CHANGED_ROWS);
        }
        if (errors.isEmpty()) {
            errors.addAll(new EngineProbe(transactions).findErrors());
        }
        if (!errors.isEmpty()) {
            throw new IllegalStateException("the database needs these changes:\n  - " + String.join("\n  - ", errors));
        }
        String obstacle = transactions.read(ReplicationGroup::read).requiredFix();
        return obstacle == null
                ? List.of()
                : List.of("every failover in the replication group will turn on recovery mode: " + obstacle);
    }

    /**
     * Whether the database user may not delete providers' stored responses. A user that may is taken to own the schema, and can migrate it.
     */
    public boolean isUserDeniedDeletingResponses() {
        return isDenied(DSL.deleteFrom(PROVIDER_OBSERVATIONS).where(DSL.falseCondition()));
    }

    /** Whether the user can move a payment to another caller, which shows that it has more privileges than the migration grants. */
    public boolean hasExtraGrants() {
        return !isDenied(DSL.update(PAYMENTS).set(PAYMENTS.CALLER, "").where(DSL.falseCondition()));
    }

    private boolean isDenied(Query withoutEffect) {
        return transactions.read(tx -> {
            try {
                tx.execute(withoutEffect);
                return false;
            } catch (DataAccessException e) {
                return switch (TransactionRunner.errorCode(e)) {
                    case ER_TABLEACCESS_DENIED, ER_COLUMNACCESS_DENIED, ER_READ_ONLY_SERVER, ER_READ_ONLY_SESSION ->
                        true;
                    case ER_NO_SUCH_TABLE -> false;
                    default -> throw e;
                };
            }
        });
    }

    private @Nullable String schemaError() {
        try {
            return SchemaHistory.read(login).problem();
        } catch (FlywayException e) {
            return "cannot read the schema version: " + e.getMessage()
                    + ". Grant SELECT on flyway_schema_history, or run the migration.";
        }
    }

    /** The server's settings with which a crash of its host can lose committed transactions, each as it should be. */
    public static List<String> missingDurabilitySettings(Transactions transactions) {
        return transactions.read(ServerChecks::missingDurabilitySettings);
    }

    /** The wrong settings in a row of {@link #SESSION_SETTINGS_SQL}, each with its fix. */
    static List<String> sessionErrors(Record session) {
        List<String> errors = new ArrayList<>(ServerChecks.sessionErrors(session, "REFUNDS_DB_URL"));
        long lockWait = session.get("lock_wait", Long.class);
        if (lockWait < 1 || lockWait > MAX_LOCK_WAIT_SECONDS) {
            errors.add("innodb_lock_wait_timeout is " + lockWait + " s in the session, not 1 to "
                    + MAX_LOCK_WAIT_SECONDS + ": configure your database proxy to forward SET SESSION statements");
        }
        return errors;
    }
}
