package dev.refundfence.demo;

import dev.refundfence.services.SchemaAccess;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads the application's tables in plain SQL, so that the result does not depend on the code being demonstrated. */
final class OurRecords implements AutoCloseable {

    private final Connection connection;

    OurRecords(SchemaAccess access) throws SQLException {
        connection = DriverManager.getConnection(access.url(), access.user(), access.password());
    }

    /** Booked refunds by payment, without returned ones. */
    Map<String, Sum> bookedByPayment() throws SQLException {
        return sums("SELECT payment_id, COUNT(*), SUM(amount_minor) FROM outflows WHERE booked_at IS NOT NULL"
                + " AND state <> 'reversed' GROUP BY payment_id");
    }

    /** Refunds by state. */
    Map<String, Long> states() throws SQLException {
        return counts("SELECT state, COUNT(*) FROM refund_jobs GROUP BY state");
    }

    /** Counts the refunds that were claimed and then failed or were returned. */
    long failedOrReturned() throws SQLException {
        return count("refund_jobs WHERE state IN ('failed', 'returned') AND attempt > 0");
    }

    /** Counts how often a refund went to review. */
    long everInReview() throws SQLException {
        return count("refund_transitions WHERE to_state = 'manual_review'");
    }

    /** Counts the calls that were begun, but whose worker died before it recorded a result. */
    long callsWithoutResult() throws SQLException {
        return count("refund_attempts WHERE called_at IS NOT NULL AND outcome IS NULL");
    }

    /** The audit log's entries by action, in the order in which each first occurred. */
    Map<String, Long> operatorActions() throws SQLException {
        return counts("SELECT action, COUNT(*) FROM operator_actions GROUP BY action ORDER BY MIN(id)");
    }

    /** Counts what operators have proposed or decided in reviews, and the cases that were opened for them. */
    long resolutionsAndCases() throws SQLException {
        return count("review_resolutions") + count("cases");
    }

    /** How many of a batch's lines one of its cursors has passed. {@code column}: of the table {@code batches}. */
    long batchCursor(long batchId, String column) throws SQLException {
        return counts("SELECT 'lines', " + column + " FROM batches WHERE id = " + batchId)
                .getOrDefault("lines", 0L);
    }

    /** Counts a batch's refunds whose first send has begun. */
    long sendsBegun(long batchId) throws SQLException {
        return count("refund_jobs WHERE first_sent_at IS NOT NULL AND batch_id = " + batchId);
    }

    /** Calls that were begun, by kind. */
    Map<String, Long> calls() throws SQLException {
        return counts("SELECT kind, COUNT(*) FROM refund_attempts WHERE called_at IS NOT NULL GROUP BY kind");
    }

    /** That refund's calls and their results, as in {@code attempt 2: look-up, succeeded}. */
    List<String> calls(String operationKey) throws SQLException {
        return texts(
                "SELECT CONCAT('attempt ', a.attempt, ': ', IF(a.kind = 'send', 'send', 'look-up'), ', ', a.outcome)"
                        + " FROM refund_attempts a JOIN refund_jobs j ON j.id = a.job_id"
                        + " WHERE j.operation_key = ? AND a.outcome IS NOT NULL ORDER BY a.attempt",
                operationKey);
    }

    /** The state of that refund. */
    String state(String operationKey) throws SQLException {
        return texts("SELECT state FROM refund_jobs WHERE operation_key = ?", operationKey)
                .getFirst();
    }

    /** The demo's only write: the application starts no call to that provider for this long, which must be at most ten seconds. */
    void useUpRateLimit(String provider, Duration time) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(
                "UPDATE provider_rate_limits SET paid_until = UTC_TIMESTAMP(6) + INTERVAL ? SECOND WHERE provider = ?")) {
            statement.setLong(1, time.toSeconds());
            statement.setString(2, provider);
            statement.executeUpdate();
        }
    }

    private List<String> texts(String query, String parameter) throws SQLException {
        List<String> texts = new ArrayList<>();
        try (PreparedStatement statement = connection.prepareStatement(query)) {
            statement.setString(1, parameter);
            try (ResultSet rows = statement.executeQuery()) {
                while (rows.next()) {
                    texts.add(rows.getString(1));
                }
            }
        }
        return texts;
    }

    private long count(String rows) throws SQLException {
        return counts("SELECT 'all', COUNT(*) FROM " + rows).getOrDefault("all", 0L);
    }

    private Map<String, Long> counts(String query) throws SQLException {
        Map<String, Long> counts = new LinkedHashMap<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            while (rows.next()) {
                counts.put(rows.getString(1), rows.getLong(2));
            }
        }
        return counts;
    }

    private Map<String, Sum> sums(String query) throws SQLException {
        Map<String, Sum> sums = new LinkedHashMap<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            while (rows.next()) {
                sums.put(rows.getString(1), new Sum(rows.getLong(2), rows.getLong(3)));
            }
        }
        return sums;
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
