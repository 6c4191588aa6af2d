package dev.refundfence.ledger;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.core.NestedExceptionUtils;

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
        try (Connection connection = database.getConnection()) {
            requireSetting(connection, "SELECT @@global.read_only", "0", "is read-only");
            requireSetting(
                    connection,
                    "SELECT @@session.transaction_isolation",
                    "READ-COMMITTED",
                    "does not run this session at READ COMMITTED");
            requireSetting(
                    connection,
                    "SELECT TIMESTAMPDIFF(SECOND, UTC_TIMESTAMP(), NOW())",
                    "0",
                    "does not run this session in UTC");
            connection.rollback();
        } catch (SQLException failure) {
            throw startFailure("is unreachable: " + rootCauseSummary(failure), failure);
        }
    }

    /** Checks that a crash of the server's host cannot lose a commit. MariaDB's value 3 flushes even more often than 1. */
    void checkDurability() {
        try (Connection connection = database.getConnection()) {
            requireSetting(
                    connection,
                    "SELECT @@innodb_flush_log_at_trx_commit IN (1, 3) AND (NOT @@log_bin OR @@sync_binlog = 1)",
                    "1",
                    "can lose committed entries in a crash. Set innodb_flush_log_at_trx_commit=1 and sync_binlog=1 on the server."
                            + " If this is intended, set LEDGER_ACCEPTED_RISKS=lost-commits");
            connection.rollback();
        } catch (SQLException failure) {
            throw startFailure("is unreachable: " + rootCauseSummary(failure), failure);
        }
    }

    /** Checks that the ledger's tables exist. The {@code verify} command needs this, because it runs no migrations. */
    void checkTables() {
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement()) {
            statement.executeQuery("SELECT 1 FROM wallet_tx LIMIT 1");
            connection.rollback();
        } catch (SQLException failure) {
            throw startFailure("has no ledger tables: " + rootCauseSummary(failure), failure);
        }
    }

    /**
     * Checks that an UPDATE reports the rows that it matched, not only those that it changed, because the ledger's writes fail unless they
     * report exactly one row. The test write is rolled back.
     */
    void checkCountsMatchedRows() {
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement()) {
            statement.executeUpdate("INSERT INTO wallets (caller, account_id, currency, opening_minor, balance_minor)"
                    + " VALUES ('', '', 'XXX', 0, 0)");
            int matched = statement.executeUpdate("UPDATE wallets SET balance_minor = 0 WHERE caller = ''");
            connection.rollback();
            if (matched != 1) {
                throw startFailure(
                        "reports changed rows instead of matched rows; check the settings of any database proxy", null);
            }
        } catch (SQLException failure) {
            throw startFailure("rejects a write: " + rootCauseSummary(failure), failure);
        }
    }

    LedgerStartException startFailure(String why, @Nullable Throwable cause) {
        return LedgerStartException.unsuitableDatabase("The ledger's database at " + address + " " + why, cause);
    }

    /** The first line of the innermost cause's message, because the driver's own message runs to five lines. */
    private static String rootCauseSummary(Throwable failure) {
        Throwable innermost = NestedExceptionUtils.getMostSpecificCause(failure);
        return String.valueOf(innermost.getMessage()).lines().findFirst().orElse("no reason given");
    }

    private void requireSetting(Connection connection, String query, String expected, String complaint)
            throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery(query)) {
            result.next();
            if (!expected.equals(result.getString(1))) {
                throw startFailure(complaint + " (" + query + " says " + result.getString(1) + ")", null);
            }
        }
    }
}
