package dev.refundfence.benchmark;

import com.zaxxer.hikari.HikariDataSource;
import dev.refundfence.benchmark.BaselineMain.Refund;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import tools.jackson.databind.node.ObjectNode;

/**
 * Stores, sends and completes a refund in plain JDBC and HTTP, for the benchmark's naive workflows. The database writes are
 * idempotent. A repeated send pays again unless the provider honours its idempotency key. Thread-safe.
 */
final class BaselineSteps implements NaiveWorkflow.Steps {
    private final HikariDataSource pool = new HikariDataSource();
    private final BenchHttp http =
            new BenchHttp(BaselineMain.environmentVariable("REFUNDS_CALLERS_SHOP_SECRETS_0"), FakeLedger.READ_TIMEOUT);
    private final String providerUrl = BaselineMain.environmentVariable("REFUNDS_PROVIDERS_LEDGER_BASE_URL");

    BaselineSteps() throws SQLException {
        pool.setJdbcUrl(BaselineMain.environmentVariable("REFUNDS_DB_URL"));
        pool.setUsername(BaselineMain.environmentVariable("REFUNDS_DB_USER"));
        pool.setPassword(BaselineMain.environmentVariable("REFUNDS_DB_PASSWORD"));
        // The same settings as Refund Fence's pool for writes, so that the comparison is fair.
        pool.setMaximumPoolSize(30);
        pool.setAutoCommit(false);
        pool.setTransactionIsolation("TRANSACTION_READ_COMMITTED");
        pool.addDataSourceProperty("readOnlyPropagatesToServer", "false");
        pool.addDataSourceProperty("useServerPrepStmts", "true");
        pool.addDataSourceProperty("cachePrepStmts", "true");
        pool.addDataSourceProperty("openTelemetry", "DISABLED");
        createTable("""
                CREATE TABLE IF NOT EXISTS payments (
                    payment_id VARCHAR(128) PRIMARY KEY, caller VARCHAR(64), provider VARCHAR(32), provider_account VARCHAR(128),
                    provider_payment_id VARCHAR(255), currency CHAR(3), captured_minor BIGINT, created_at DATETIME(6),
                    reserved_minor BIGINT DEFAULT 0, refunded_minor BIGINT DEFAULT 0,
                    CHECK (reserved_minor + refunded_minor <= captured_minor))""");
        createTable("""
                CREATE TABLE IF NOT EXISTS refund_jobs (
                    operation_key VARCHAR(128) PRIMARY KEY, caller VARCHAR(64), payment_id VARCHAR(128), amount_minor BIGINT,
                    state VARCHAR(16) DEFAULT 'ready', receipt TEXT,
                    INDEX by_state (caller, state))""");
    }

    @Override
    public void store(Refund refund) throws SQLException {
        String insert =
                "INSERT IGNORE INTO refund_jobs (caller, operation_key, payment_id, amount_minor) VALUES (?, ?, ?, ?)";
        String reserve = "UPDATE payments SET reserved_minor = reserved_minor + ? WHERE payment_id = ?";
        try (Connection connection = pool.getConnection()) {
            if (updateOneRow(
                    connection, insert, BenchHttp.CALLER, refund.key(), refund.payment(), refund.amountMinor())) {
                updateOneRow(connection, reserve, refund.amountMinor(), refund.payment());
            }
            connection.commit();
        }
    }

    @Override
    public String send(Refund refund) throws IOException, InterruptedException {
        ObjectNode body = BenchHttp.JSON
                .createObjectNode()
                .put("ref_tx", refund.payment())
                .put("account_id", "wallet")
                .put("amount_minor", refund.amountMinor())
                .put("currency", "EUR");
        return http.postExpectingCreated(providerUrl + FakeLedger.SEND_PATH, refund.key(), body.toString());
    }

    @Override
    public void complete(Refund refund, String receipt) throws SQLException {
        String close =
                "UPDATE refund_jobs SET state = 'succeeded', receipt = ? WHERE operation_key = ? AND state <> 'succeeded'";
        String moveToRefunded =
                "UPDATE payments SET reserved_minor = reserved_minor - ?, refunded_minor = refunded_minor + ?"
                        + " WHERE payment_id = ?";
        try (Connection connection = pool.getConnection()) {
            if (updateOneRow(connection, close, receipt, refund.key())) {
                updateOneRow(connection, moveToRefunded, refund.amountMinor(), refund.amountMinor(), refund.payment());
            }
            connection.commit();
        }
    }

    private void createTable(String sql) throws SQLException {
        try (Connection connection = pool.getConnection();
                PreparedStatement statement = connection.prepareStatement(sql)) {
            statement.execute();
        }
    }

    private static boolean updateOneRow(Connection connection, String sql, Object... values) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < values.length; i++) {
                statement.setObject(i + 1, values[i]);
            }
            return statement.executeUpdate() == 1;
        }
    }
}
