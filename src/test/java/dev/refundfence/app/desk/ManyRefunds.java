package dev.refundfence.app.desk;

import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/**
 * Fills the tables with a year of refunds by set-based statements, with keys in the order of their indexes. Of 1,000
 * refunds, 10 failed, 5 wait in review, 1 for an approval, 1 came back and 1 is pending; 10 were decided by operators.
 * The last 40 days have a settlement file each. The balances are not kept.
 */
final class ManyRefunds {

    private static final int BATCH = 50_000;

    private static final List<String> TABLES = List.of(
            "refund_jobs",
            "payments",
            "outflows",
            "money_movements",
            "refund_attempts",
            "refund_transitions",
            "provider_observations",
            "review_resolutions",
            "operator_actions",
            "metadata_index",
            "settlement_files",
            "settlement_lines");

    private static final String JOBS = """
            INSERT INTO refund_jobs (id, caller, operation_key, request_hash, payment_id, provider, provider_account, provider_key,
                amount_minor, currency, reason, state, next_action, attempt, next_run_at, first_sent_at,
                provider_refund_id, review_reason, failure_code, waits_for, approval_required, waiting_since, created_at, updated_at, closed_at,
                moved_minor, ended_unpaid)
            WITH RECURSIVE few (i) AS (SELECT 0 UNION ALL SELECT i + 1 FROM few WHERE i < 249),
                numbers AS (SELECT @low + a.i * 250 + b.i AS n FROM few a, few b WHERE @low + a.i * 250 + b.i <= @high),
                refunds AS (SELECT n, LPAD(n, 8, '0') AS name, IF(n % 1000 BETWEEN 16 AND 18, 11, n % 1000) AS kind,
                    @now - INTERVAL (@count - n) * (31536000 DIV @count) SECOND AS at FROM numbers)
            SELECT n, IF(n % 10 = 0, 'kiosk', 'shop'), CONCAT('return-', name), REPEAT('0', 64), CONCAT('order-', name),
                IF(n % 4 = 0, 'stripe', 'ledger'), 'default', CONCAT('k', LPAD(n, 31, '0')),
                IF(n % 23 = 0, 1999, 100 + n * 7919 % 30011), ELT(1 + n % 7, 'EUR', 'EUR', 'EUR', 'EUR', 'USD', 'GBP', 'JPY'),
                'the parcel came back',
                CASE WHEN kind BETWEEN 1 AND 10 THEN 'failed' WHEN kind IN (11, 12) THEN 'manual_review'
                    WHEN kind IN (13, 14) THEN 'ready' WHEN kind = 15 THEN 'returned' ELSE 'succeeded' END,
                IF(kind = 14, 'reconcile', 'send'), 1, IF(kind = 14, @now + INTERVAL 1 DAY, NULL), IF(kind = 13, NULL, at),
                IF(kind BETWEEN 1 AND 13, NULL, CONCAT('re_', name)), IF(kind IN (11, 12), 'outcome_unknown', NULL),
                IF(kind BETWEEN 1 AND 10, 'card_closed', NULL),
                ELT(kind - 10, 'review_outcome_unknown', 'review_outcome_unknown', 'held_approval', 'provider', 'returned'),
                kind = 13, at, at, at,
                IF(kind BETWEEN 11 AND 14, NULL, at),
                IF(kind BETWEEN 1 AND 14, NULL, IF(n % 23 = 0, 1999, 100 + n * 7919 % 30011)), kind BETWEEN 1 AND 10 OR kind = 15
            FROM refunds ORDER BY n""";

    // Each selects from refund_jobs; "@jobs" stands for the batch.
    private static final List<String> OTHER_TABLES = List.of("""
            INSERT INTO payments (caller, payment_id, provider, provider_account, provider_payment_id, currency, captured_minor, created_at)
            SELECT caller, payment_id, provider, provider_account, CONCAT('pi_', payment_id), currency, 100000, created_at @jobs""", """
            INSERT INTO outflows (provider, provider_account, kind, reference, caller, payment_id, job_id, amount_minor, currency,
                source, state, proven, counted_at, confirmed_at, booked_at, reversed_at)
            SELECT provider, provider_account, 'refund', provider_refund_id, caller, payment_id, id, amount_minor, currency,
                'send', IF(state = 'returned', 'reversed', 'confirmed'), IF(state = 'returned', 'failed', 'succeeded'),
                closed_at, closed_at, closed_at, IF(state = 'returned', closed_at, NULL)
            @jobs AND state IN ('succeeded', 'returned')""", """
            INSERT INTO refund_attempts (job_id, attempt, claim_id, kind, claimed_at, called_at, outcome, ended_at, ended_as, worker)
            SELECT id, 1, LPAD(id, 36, '0'), 'send', created_at, created_at, 'succeeded', created_at, 'completed', 'worker' @jobs""", """
            INSERT INTO metadata_index (job_id, entry_hash, created_at)
            SELECT id, LEFT(SHA2(CONCAT('email=c', id, '@example.com'), 256), 32), created_at @jobs AND id % 10 = 1""", """
            INSERT INTO refund_transitions (job_id, attempt, to_state, cause, actor, at)
            SELECT id, 0, 'ready', 'accepted', 'caller shop', created_at @jobs""", """
            INSERT INTO provider_observations (provider, provider_account, dedup_key, kind, job_id, attempt, provider_key,
                provider_refund_id, outcome, is_proof, payload, received_at, bank_reference)
            SELECT provider, provider_account, operation_key, 'send', id, 1, provider_key, provider_refund_id, 'succeeded', TRUE,
                '{}', created_at, CONCAT('74', LPAD(id, 21, '0')) @jobs AND provider_refund_id IS NOT NULL""", """
            INSERT INTO review_resolutions (caller, payment_id, job_id, attempt, request_hash, version, status, resolution, effect,
                evidence, reason, proposed_by, proposed_at)
            SELECT caller, payment_id, id, attempt, request_hash, '', 'requested', 'send', 'send 15.00 EUR', '', '', 'ann', created_at
            @jobs AND waits_for = 'held_approval'""", """
            INSERT INTO review_resolutions (caller, payment_id, job_id, attempt, request_hash, version, status, resolution, effect,
                evidence, reason, proposed_by, proposed_at, approved_by, approved_at, applied_at)
            SELECT caller, payment_id, id, 1, REPEAT('0', 64), REPEAT('0', 32), 'applied', 'send_again', 'send 1.00 EUR',
                REPEAT('e', 500), REPEAT('r', 500), 'ann', created_at, 'bob', created_at, created_at
            @jobs AND id % 100 = 50""", """
            INSERT INTO operator_actions (operator, action, caller, operation_key, amount_minor, currency, reason, at)
            SELECT 'cy', 'request_refund', caller, operation_key, amount_minor, currency, reason, created_at @jobs AND id % 100 = 13""", """
            INSERT INTO operator_actions (operator, action, caller, operation_key, amount_minor, currency, detail, reason, evidence, at)
            SELECT who, did, caller, operation_key, amount_minor, currency, 'send_again', REPEAT('r', 500), REPEAT('e', 500), created_at
            FROM (SELECT 'ann' AS who, 'propose_resolution' AS did UNION SELECT 'bob', 'approve_resolution') steps,
                (SELECT caller, operation_key, amount_minor, currency, created_at @jobs AND id % 100 = 50) reviewed""");

    // File n has the ledger's bookings of n days ago. It lacks one refund in 500. One in 100 has another amount,
    // so that every day has one in a smaller run too.
    private static final List<String> FILES = List.of("""
            INSERT INTO money_movements (outflow_id, kind, type, caller, payment_id, job_id, amount_minor, currency, recorded_at,
                occurred_at)
            SELECT id, 'refund', IF(sign > 0, 'paid', 'returned'), caller, payment_id, job_id, sign * amount_minor, currency, booked_at,
                booked_at
            FROM outflows JOIN (SELECT 1 AS sign UNION SELECT -1) signs ON sign > 0 OR state = 'reversed' ORDER BY id, sign DESC""", """
            INSERT INTO settlement_files (id, provider, provider_account, sha256, format, name, refund_lines, period_from,
                period_until, uploaded_by, uploaded_at, progress_at, stored_at, compared_at, open_differences, count_due_at)
            WITH RECURSIVE days (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM days WHERE n < 40)
            SELECT n, 'ledger', 'default', LPAD(n, 64, '0'), 'plain', CONCAT(DATE(@now) - INTERVAL n DAY, '.csv'), 0,
                DATE(@now) - INTERVAL n DAY, DATE(@now) - INTERVAL n - 1 DAY - INTERVAL 1 MICROSECOND, 'ann', @now, @now, @now, @now,
                25, @now + INTERVAL 1 DAY
            FROM days""", """
            INSERT INTO settlement_lines (file_id, line, provider_refund_id, provider_payment_ids, entry, status, amount_minor,
                currency, may_be_converted, at)
            SELECT DATEDIFF(@now, booked_at), job_id, reference, '', '', 'succeeded',
                amount_minor + (job_id % 100 = 21), currency, FALSE, booked_at
            FROM outflows WHERE booked_at >= DATE(@now) - INTERVAL 40 DAY AND booked_at < DATE(@now)
                AND job_id % 4 <> 0 AND job_id % 500 <> 22""");

    private ManyRefunds() {}

    /** Empties the tables first. The refunds get the ids 1 to {@code count}, and the last was asked for now. */
    static void replaceAll(Statement sql, int count) throws SQLException {
        sql.execute("SET foreign_key_checks = 0");
        for (String table : TABLES) {
            sql.execute("TRUNCATE TABLE " + table);
        }
        sql.execute("SET foreign_key_checks = 1");
        sql.execute("SET sql_log_bin = 0, @now = UTC_TIMESTAMP(), @count = " + count);
        for (int low = 1; low <= count; low += BATCH) {
            int high = Math.min(count, low + BATCH - 1);
            sql.execute("SET @low = " + low + ", @high = " + high);
            sql.execute(JOBS);
            for (String insert : OTHER_TABLES) {
                sql.execute(insert.replace("@jobs", "FROM refund_jobs WHERE id BETWEEN " + low + " AND " + high));
            }
        }
        for (String insert : FILES) {
            sql.execute(insert);
        }
        sql.execute("ANALYZE TABLE " + String.join(", ", TABLES));
    }
}
