package dev.refundfence.demo;

import dev.refundfence.services.SchemaAccess;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.RowCallbackHandler;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** Reads the application's tables in plain SQL, so that the result does not depend on the code being demonstrated. */
final class ApplicationTables implements AutoCloseable {

    private final SingleConnectionDataSource connection;
    private final JdbcTemplate jdbc;

    ApplicationTables(SchemaAccess access) {
        connection = new SingleConnectionDataSource(access.url(), access.user(), access.password(), true);
        jdbc = new JdbcTemplate(connection);
    }

    /** The refunds that the application has recorded as paid, totalled by payment id, without those that the bank has sent back. */
    Map<String, RefundTotal> recordedAsPaidByPayment() {
        String query = "SELECT payment_id, COUNT(*), SUM(amount_minor) FROM outflows WHERE booked_at IS NOT NULL"
                + " AND state <> 'reversed' GROUP BY payment_id";
        return byFirstColumn(query, (row, number) -> new RefundTotal(row.getLong(2), row.getLong(3)));
    }

    Map<String, Long> countRefundsByState() {
        return queryCounts("SELECT state, COUNT(*) FROM refund_jobs GROUP BY state");
    }

    /** Counts the refunds that a worker has attempted, and that then failed or were sent back by the bank. */
    long countAttemptedThenFailedOrReturned() {
        return count("refund_jobs WHERE state IN ('failed', 'returned') AND attempt > 0");
    }

    long countManualReviews() {
        return count("refund_transitions WHERE to_state = 'manual_review'");
    }

    boolean isWaitingForSlowResponse() {
        return count("refund_attempts WHERE kind = 'send' AND outcome IS NULL AND ended_at IS NULL"
                        + " AND called_at < UTC_TIMESTAMP(6) - INTERVAL 1 SECOND")
                > 0;
    }

    /** Counts the audit log's entries for each action, ordered by the action's first occurrence. */
    Map<String, Long> countOperatorActions() {
        return queryCounts("SELECT action, COUNT(*) FROM operator_actions GROUP BY action ORDER BY MIN(id)");
    }

    /** Counts what needed an operator's judgement: decisions of manual reviews, approved or not, plus cases (questions for an operator). */
    long countResolutionsAndCases() {
        return count("review_resolutions") + count("cases");
    }

    /** How many lines of the uploaded refund file are done. {@code column} is {@code checked_lines} or {@code accepted_lines}. */
    long countBatchLinesDone(long batchId, String column) {
        return queryNumber("SELECT " + column + " FROM batches WHERE id = " + batchId);
    }

    /** Counts the batch's lines that have become refunds. */
    long countSubmittedLines(long batchId) {
        return count("refund_jobs WHERE batch_id = " + batchId);
    }

    /**
     * Counts the refunds by their state and their provider calls, as in {@code succeeded: send (unknown), lookup (succeeded)}, the
     * commonest first. A lookup that only repeats the previous call's result is left out, and a call whose worker died is "interrupted".
     */
    Map<String, Long> countRefundsByCourse() {
        return queryCounts("""
                WITH calls AS (
                    SELECT job_id, attempt, kind,
                        CONCAT(IF(kind = 'send', 'send', 'lookup'), ' (', REPLACE(COALESCE(outcome, 'interrupted'), '_', ' '), ')') AS label
                    FROM refund_attempts WHERE called_at IS NOT NULL),
                steps AS (
                    SELECT calls.*, LAG(label) OVER (PARTITION BY job_id ORDER BY attempt) AS previous FROM calls),
                courses AS (
                    SELECT CONCAT(j.state, ': ', GROUP_CONCAT(s.label ORDER BY s.attempt SEPARATOR ', ')) AS course
                    FROM steps s JOIN refund_jobs j ON j.id = s.job_id
                    WHERE s.kind = 'send' OR NOT s.label <=> s.previous
                    GROUP BY j.id, j.state)
                SELECT course, COUNT(*) FROM courses GROUP BY course ORDER BY COUNT(*) DESC, course
                """);
    }

    /** That refund's calls and their results, as in {@code attempt 2: lookup, succeeded}. */
    List<String> describeProviderCalls(String operationKey) {
        return queryTexts(
                "SELECT CONCAT('attempt ', a.attempt, ': ', IF(a.kind = 'send', 'send', 'lookup'), ', ', a.outcome)"
                        + " FROM refund_attempts a JOIN refund_jobs j ON j.id = a.job_id"
                        + " WHERE j.operation_key = ? AND a.outcome IS NOT NULL ORDER BY a.attempt",
                operationKey);
    }

    String refundState(String operationKey) {
        return queryTexts("SELECT state FROM refund_jobs WHERE operation_key = ?", operationKey)
                .getFirst();
    }

    private List<String> queryTexts(String query, String parameter) {
        return jdbc.query(query, (row, number) -> row.getString(1), parameter);
    }

    private long count(String tableAndCondition) {
        return queryNumber("SELECT COUNT(*) FROM " + tableAndCondition);
    }

    private long queryNumber(String query) {
        return Objects.requireNonNull(jdbc.queryForObject(query, Long.class));
    }

    private Map<String, Long> queryCounts(String query) {
        return byFirstColumn(query, (row, number) -> row.getLong(2));
    }

    private <T> Map<String, T> byFirstColumn(String query, RowMapper<T> value) {
        Map<String, T> values = new LinkedHashMap<>();
        jdbc.query(query, (RowCallbackHandler) row -> values.put(row.getString(1), value.mapRow(row, values.size())));
        return values;
    }

    @Override
    public void close() {
        connection.destroy();
    }
}
