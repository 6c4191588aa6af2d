package dev.refundfence.ledger;

import dev.refundfence.core.Causes;
import dev.refundfence.sql.ServerChecks;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Function;
import javax.sql.DataSource;
import org.jooq.DSLContext;
import org.jooq.SQLDialect;
import org.jooq.conf.Settings;
import org.jooq.exception.DataAccessException;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/** Refuses to start on a database whose settings, or a proxy in front of it, would break the ledger's guarantees. */
final class DatabaseCheck {

    private final DataSource database;
    private final String address;

    DatabaseCheck(DataSource database, String address) {
        this.database = database;
        // The query string and the user info can contain a password, and the address appears in messages.
        this.address = address.replaceFirst("\\?.*", "").replaceFirst("//[^/]*@", "//");
    }

    /** Checks that the server is reachable and writable, and that the session is READ COMMITTED in UTC. */
    void checkServer() {
        List<String> errors = ServerChecks.sessionErrors(
                runAndRollBack("is unreachable", sql -> sql.fetchSingle(ServerChecks.SESSION_SQL)), "LEDGER_DB_URL");
        if (!errors.isEmpty()) {
            throw startFailure("cannot be used: " + String.join("; ", errors), null);
        }
    }

    void checkDurability() {
        List<String> missing = runAndRollBack("is unreachable", ServerChecks::missingDurabilitySettings);
        if (!missing.isEmpty()) {
            throw startFailure(
                    "can lose committed entries in a crash. Set " + String.join(" and ", missing)
                            + " on the server. If this is intended, set LEDGER_ACCEPTED_RISKS=lost-commits",
                    null);
        }
    }

    /** Checks that the ledger's tables exist. The {@code verify} command needs this, because it runs no migrations. */
    void checkTables() {
        runAndRollBack("has no ledger tables", sql -> sql.fetch("SELECT 1 FROM wallet_tx LIMIT 1"));
    }

    /** Checks that an UPDATE counts the rows that it matched, because the ledger's writes fail unless they report exactly one row. */
    void checkCountsMatchedRows() {
        int matched = runAndRollBack("rejects a write", sql -> {
            sql.execute("INSERT INTO wallets (caller, account_id, currency, opening_minor, balance_minor)"
                    + " VALUES ('', '', 'XXX', 0, 0)");
            return sql.execute("UPDATE wallets SET balance_minor = 0 WHERE caller = ''");
        });
        if (matched != 1) {
            throw startFailure("cannot be used: " + ServerChecks.COUNTS_CHANGED_ROWS, null);
        }
    }

    LedgerStartException startFailure(String why, @Nullable Throwable cause) {
        return LedgerStartException.unsuitableDatabase("The ledger's database at " + address + " " + why, cause);
    }

    private <T> T runAndRollBack(String complaint, Function<DSLContext, T> work) {
        try (Connection connection = database.getConnection()) {
            T result = work.apply(DSL.using(connection, SQLDialect.MYSQL, new Settings().withFetchWarnings(false)));
            connection.rollback();
            return result;
        } catch (SQLException | DataAccessException failure) {
            // Only the first line, because the driver's own message runs to five.
            String why = String.valueOf(Causes.of(failure).getLast().getMessage());
            throw startFailure(complaint + ": " + why.lines().findFirst().orElse("no reason given"), failure);
        }
    }
}
