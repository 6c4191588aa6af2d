package dev.refundfence.engine;

import dev.refundfence.engine.schema.DefaultSchema;
import java.util.List;
import java.util.stream.Collectors;
import org.jooq.Table;

/** Bulk-inserts thousands of refunds of every kind, with their related rows. Does not maintain the payments' balances. */
record ManyRows(StoreFixture store) {

    /** A kind of refund, defined by some columns and their values. {@code name} is unique. */
    private record Kind(String name, String columns, String values) {}

    private static final Kind SUCCEEDED =
            new Kind("succeeded", "state, provider_refund_id, closed_at", "'succeeded', name, at");
    private static final Kind IN_REVIEW = new Kind(
            "unknown",
            "state, review_reason, waits_for",
            "'manual_review', 'outcome_unknown', 'review_outcome_unknown'");
    private static final Kind QUEUED = new Kind("queued", "state, next_run_at, waits_for", "'ready', at, 'provider'");

    private static final List<Kind> RARER = List.of(
            new Kind("approval", "state, waits_for, approval_required", "'ready', 'held_approval', TRUE"),
            new Kind("disputed", "state, waits_for", "'ready', 'held_disputed'"),
            new Kind(
                    "pending",
                    "state, provider_refund_id, next_run_at, waits_for",
                    "'ready', name, at + INTERVAL 1 DAY, 'provider'"),
            new Kind("top-up", "state, waits_for, next_run_at", "'ready', 'top_up', at + INTERVAL 1 DAY"),
            new Kind(
                    "rejected",
                    "state, review_reason, waits_for",
                    "'manual_review', 'insufficient_balance', 'review_insufficient_balance'"),
            new Kind("returned", "state, provider_refund_id, closed_at, waits_for", "'returned', name, at, 'returned'"),
            new Kind(
                    "repaid",
                    "state, provider_refund_id, closed_at, failure_code",
                    "'returned', name, at, 'paid_another_way'"));

    // "@jobs" stands for the new refunds.
    private static final List<String> OTHER_TABLES = List.of("""
            INSERT INTO payments (caller, payment_id, provider, provider_account, provider_payment_id, currency, captured_minor,
                marked_disputed, created_at)
            SELECT caller, payment_id, provider, provider_account, payment_id, currency, 10000,
                waits_for <=> 'held_disputed', UTC_TIMESTAMP(6) @jobs""", """
            INSERT INTO refund_attempts (job_id, attempt, claim_id, kind, worker, claimed_at, called_at, outcome, ended_at, ended_as)
            SELECT id, 1, LPAD(id, 36, '0'), 'send', 'worker-1', closed_at, closed_at, 'succeeded', closed_at, 'completed'
            @jobs AND state = 'succeeded'""", """
            INSERT INTO outflows (provider, provider_account, kind, reference, caller, payment_id, job_id, source, state, booked_at)
            SELECT provider, provider_account, 'refund', provider_refund_id, caller, payment_id, id, 'send', 'confirmed', closed_at
            @jobs AND state = 'succeeded'""", """
            INSERT INTO outflows (provider, provider_account, kind, reference, provider_payment_id, source, state, next_lookup_at)
            SELECT 'other', provider_account, 'refund', operation_key, payment_id, 'event', 'reported', created_at
            @jobs AND waits_for = 'held_disputed'""", """
            INSERT INTO provider_observations (provider, provider_account, dedup_key, kind, provider_refund_id, outcome, is_proof,
                payload, received_at)
            SELECT provider, provider_account, operation_key, 'event', CONCAT('foreign-', id), 'succeeded', FALSE, '{}', created_at
            @jobs AND state = 'succeeded'""", """
            INSERT IGNORE INTO dismissed_orphans (observation_id, dismissed_by, at)
            SELECT id, 'ann', received_at FROM provider_observations WHERE job_id IS NULL""", """
            INSERT INTO cases (caller, payment_id, job_id, reason, amount_minor, digest, opened_at)
            SELECT caller, payment_id, id, 'paid_twice', amount_minor, request_hash, created_at
            @jobs AND failure_code = 'paid_another_way'""", """
            INSERT INTO outbox_events (event_id, caller, job_id, type, payload, created_at, next_try_at, dead_at)
            SELECT LPAD(id, 36, '0'), caller, id, 'refund.accepted', '{}', created_at,
                IF(waits_for = 'held_disputed', created_at, NULL), IF(waits_for = 'held_disputed', NULL, created_at) @jobs AND waits_for IN ('held_disputed', 'held_approval')""", """
            INSERT INTO review_resolutions (caller, payment_id, job_id, attempt, request_hash, version, status, resolution, effect,
                evidence, reason, proposed_by, proposed_at)
            SELECT caller, payment_id, id, attempt, request_hash, '', 'requested', 'send', 'send 15.00 EUR', '', '', 'ann', created_at
            @jobs AND waits_for = 'held_approval'""", """
            INSERT INTO review_resolutions (caller, payment_id, job_id, attempt, request_hash, version, status, resolution, effect,
                effect_kind, effect_minor, effect_currency, evidence, reason, proposed_by, proposed_at)
            SELECT caller, payment_id, id, attempt, request_hash, REPEAT('0', 32), 'waiting', 'send_again', 'send 15.00 EUR',
                'send', 1500, 'EUR', 'seen', 'checked', 'ann', created_at @jobs AND waits_for = 'returned'""", """
            INSERT INTO operator_actions (operator, action, caller, operation_key, at)
            SELECT 'ann', 'request_refund', caller, operation_key, created_at @jobs AND waits_for = 'held_approval'""");

    /**
     * Adds {@code common} succeeded refunds, then {@code rarer} refunds of each rare kind, then {@code common} refunds in review and as
     * many queued ones. Keys and payment IDs look like {@code approval-a-7}, where {@code a} is the {@code batch}. Each count is at most a
     * million.
     */
    void add(String batch, int common, int rarer) {
        long before = store.transactions.read(sql ->
                sql.fetchSingle("SELECT COALESCE(MAX(id), 0) FROM refund_jobs").get(0, Long.class));
        insert(SUCCEEDED, batch, common);
        RARER.forEach(kind -> insert(kind, batch, rarer));
        insert(IN_REVIEW, batch, common);
        insert(QUEUED, batch, common);
        OTHER_TABLES.forEach(insert -> store.asOwner(insert.replace("@jobs", "FROM refund_jobs WHERE id > " + before)));
        store.asOwner(DefaultSchema.DEFAULT_SCHEMA.getTables().stream()
                .map(Table::getName)
                .collect(Collectors.joining(", ", "ANALYZE TABLE ", "")));
    }

    private void insert(Kind kind, String batch, int count) {
        store.asOwner("""
                INSERT INTO refund_jobs (caller, operation_key, request_hash, payment_id, provider, provider_account, provider_key,
                    amount_minor, currency, next_action, created_at, updated_at, waiting_since, %s)
                WITH RECURSIVE few (i) AS (SELECT 0 UNION ALL SELECT i + 1 FROM few WHERE i < 999),
                    names AS (SELECT CONCAT('%s-%s-', a.i * 1000 + b.i) AS name,
                        UTC_TIMESTAMP(6) + INTERVAL a.i * 1000 + b.i MICROSECOND AS at
                        FROM few a, few b WHERE a.i * 1000 < %d AND a.i * 1000 + b.i < %d)
                SELECT 'shop', name, REPEAT('0', 64), name, 'ledger', 'default', LEFT(SHA2(name, 256), 32), 1500, 'EUR', 'send', at, at, at, %s FROM names
                """.formatted(kind.columns(), kind.name(), batch, count, count, kind.values()));
    }
}
