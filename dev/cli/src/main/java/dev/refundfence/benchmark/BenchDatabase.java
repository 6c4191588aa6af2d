package dev.refundfence.benchmark;

import dev.refundfence.benchmark.BaselineMain.Refund;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/**
 * The benchmark's own database connection, with which it prepares payments and reads results. Every measured {@link Design} has a schema
 * with the tables {@code payments} and {@code refund_jobs}; Refund Fence's is named {@code product}. Thread-safe.
 */
final class BenchDatabase {
    /** SQL values of a payment's provider, provider account and provider payment id, in which {@code #} stands for the payment's id. */
    static final String LEDGER_PAYMENT_SQL = "'ledger', 'default', 'wallet/#'";

    static final String STRIPE_PAYMENT_SQL = "'stripe', 'acct_1/test', '#'";
    static final long CAPTURED_MINOR = 5000;

    private final JdbcTemplate jdbc;

    BenchDatabase(Connection connection) {
        jdbc = new JdbcTemplate(new SingleConnectionDataSource(connection, true));
    }

    /** Inserts payments of 50.00 EUR directly, because registering payments is not part of the measurement. */
    synchronized void addPayments(Design design, String caller, String providerValuesSql, List<String> ids) {
        String row = "('" + caller + "', '#', " + providerValuesSql + ", 'EUR', " + CAPTURED_MINOR + ", NOW(6))";
        jdbc.execute("INSERT INTO `" + design + "`.payments (caller, payment_id, provider, provider_account,"
                + " provider_payment_id, currency, captured_minor, created_at) VALUES "
                + ids.stream().map(id -> row.replace("#", id)).collect(Collectors.joining(",")));
    }

    /**
     * Copies Refund Fence's row of this refund into a temporary table, as the template for {@link #addCopiesOfTemplateRefund}. Throws
     * if a worker has already claimed the refund, because the copies must look like refunds that are still waiting.
     */
    synchronized void saveRefundAsTemplate(String key) {
        // At READ COMMITTED, CREATE TABLE ... SELECT does not lock the row that it reads.
        jdbc.execute("SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED");
        jdbc.execute("CREATE TEMPORARY TABLE product.template AS SELECT * FROM product.refund_jobs WHERE "
                + keyCondition(key));
        if (queryNumber("SELECT COUNT(*) FROM product.template WHERE attempt = 0") != 1) {
            throw new IllegalStateException(key + " did not wait, so it cannot be copied; lower --limit");
        }
    }

    /**
     * Fills the backlog without HTTP: inserts these refunds as copies of the row saved by {@link #saveRefundAsTemplate}, and reserves their
     * amounts on their payments. No other refund may be in state {@code ready}, or its amount would be reserved twice.
     */
    synchronized void addCopiesOfTemplateRefund(List<Refund> refunds) {
        Map<String, String> values = new LinkedHashMap<>();
        for (String column : queryColumn(
                "SELECT column_name FROM information_schema.columns WHERE table_schema = 'product'"
                        + " AND table_name = 'refund_jobs' AND extra NOT REGEXP 'auto_increment|(VIRTUAL|STORED) GENERATED'")) {
            values.put(column, "template." + column);
        }
        values.put("operation_key", "copy.operation_key");
        values.put("payment_id", "copy.payment_id");
        values.put("amount_minor", "copy.amount_minor");
        values.put("provider_key", "LEFT(SHA2(copy.operation_key, 256), 52)");
        String insert = "INSERT INTO product.refund_jobs (" + String.join(", ", values.keySet()) + ") SELECT "
                + String.join(", ", values.values()) + """
                 FROM product.template, JSON_TABLE(?, '$[*]' COLUMNS (
                    place FOR ORDINALITY, operation_key VARCHAR(128) PATH '$.key',
                    payment_id VARCHAR(128) PATH '$.payment', amount_minor BIGINT PATH '$.amountMinor')) AS copy
                ORDER BY copy.place""";
        jdbc.execute("START TRANSACTION");
        jdbc.update(insert, BenchHttp.JSON.writeValueAsString(refunds));
        jdbc.execute("UPDATE product.payments JOIN product.refund_jobs USING (caller, payment_id)"
                + " SET reserved_minor = reserved_minor + amount_minor WHERE state = 'ready'");
        jdbc.execute("COMMIT");
    }

    long succeededCount(Design design) {
        return queryNumber(succeededCountSql(design) + "caller = '" + BenchHttp.CALLER + "'");
    }

    boolean hasSucceeded(Design design, String key) {
        return queryNumber(succeededCountSql(design) + keyCondition(key)) == 1;
    }

    private static String succeededCountSql(Design design) {
        return "SELECT COUNT(*) FROM `" + design + "`.refund_jobs WHERE state = 'succeeded' AND ";
    }

    private static String keyCondition(String key) {
        return "caller IN ('" + BenchHttp.CALLER + "', '" + BenchHttp.OTHER_CALLER + "') AND operation_key = '" + key
                + "'";
    }

    List<String> succeededKeys(Design design) {
        return queryColumn("SELECT operation_key FROM `" + design + "`.refund_jobs WHERE state = 'succeeded'");
    }

    List<String> unfinishedRefundKeys() {
        return queryColumn("SELECT operation_key FROM product.refund_jobs WHERE closed_at IS NULL");
    }

    /** Counts Refund Fence's refunds that ever went to manual review, plus its cases (questions for an operator). */
    long countManualReviewsAndCases() {
        return queryNumber("SELECT COUNT(DISTINCT job_id) + (SELECT COUNT(*) FROM product.cases)"
                + " FROM product.refund_transitions WHERE to_state = 'manual_review'");
    }

    /**
     * A MySQL status counter such as {@code Com_commit}, less what this connection has added. It counts from the
     * server's start, so subtract an earlier reading.
     */
    double statusCounter(String name) {
        return (double) (queryNumber("SHOW GLOBAL STATUS LIKE '" + name + "'")
                - queryNumber("SHOW SESSION STATUS LIKE '" + name + "'"));
    }

    String durabilitySettings() {
        List<String> settings = new ArrayList<>();
        for (String name : List.of("log_bin", "sync_binlog", "innodb_flush_log_at_trx_commit")) {
            settings.add(name + "=" + queryNumber("SELECT @@" + name));
        }
        return String.join(", ", settings);
    }

    private synchronized List<String> queryColumn(String query) {
        return jdbc.query(query, (row, index) -> row.getString(1));
    }

    /** The last column of the first row, which is where {@code SHOW STATUS} has its value. */
    private synchronized long queryNumber(String query) {
        return jdbc.query(query, (row, index) -> row.getLong(row.getMetaData().getColumnCount()))
                .getFirst();
    }
}
