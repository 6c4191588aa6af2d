package dev.refundfence.benchmark;

import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/**
 * The benchmark's own database connection, with which it prepares payments and reads results. Every measured {@link Design} has a schema
 * with the tables {@code payments} and {@code refund_jobs}; Refund Fence's is named {@code product}. Thread-safe.
 */
final class BenchDatabase {
    static final long CAPTURED_MINOR = 5000;

    private final JdbcTemplate jdbc;

    BenchDatabase(Connection connection) {
        jdbc = new JdbcTemplate(new SingleConnectionDataSource(connection, true));
    }

    /** Inserts payments of 50.00 EUR directly, because registering payments is not part of the measurement. */
    synchronized void addPayments(Design design, List<String> ids) {
        String row = "('" + BenchHttp.CALLER + "', '#', 'ledger', 'default', 'wallet/#', 'EUR', " + CAPTURED_MINOR
                + ", NOW(6))";
        jdbc.execute("INSERT INTO `" + design + "`.payments (caller, payment_id, provider, provider_account,"
                + " provider_payment_id, currency, captured_minor, created_at) VALUES "
                + ids.stream().map(id -> row.replace("#", id)).collect(Collectors.joining(",")));
    }

    long succeededCount(Design design) {
        return queryNumber(succeededCountSql(design));
    }

    boolean hasSucceeded(Design design, String key) {
        return queryNumber(succeededCountSql(design) + " AND operation_key = '" + key + "'") == 1;
    }

    private static String succeededCountSql(Design design) {
        return "SELECT COUNT(*) FROM `" + design + "`.refund_jobs WHERE state = 'succeeded' AND caller = '"
                + BenchHttp.CALLER + "'";
    }

    long countClaims() {
        return queryNumber("SELECT SUM(attempt) FROM product.refund_jobs");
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

    /** The last column of the first row, which is where {@code SHOW STATUS} has its value. */
    private synchronized long queryNumber(String query) {
        return jdbc.query(query, (row, index) -> row.getLong(row.getMetaData().getColumnCount()))
                .getFirst();
    }
}
