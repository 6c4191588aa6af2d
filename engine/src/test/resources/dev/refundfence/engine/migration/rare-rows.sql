-- Rows of schema 2 for ConversionTest. Each refund is for 30.00 of its own payment of 100.00, which has the refund's key as its ID.

CREATE TEMPORARY TABLE given (id INT, name VARCHAR(64), batch_id INT) COLLATE utf8mb4_bin;
INSERT INTO given VALUES
    (1, 'cancel-requested', NULL), (2, 'cancelled-batch-unsent', 1), (3, 'cancelled-batch-unanswered', 1),
    (4, 'cancelled-batch-pending', 1), (5, 'cancelled-batch-running', 1), (6, 'paused-batch-unsent', 2),
    (7, 'paused-batch-unanswered', 2), (8, 'daily-limit-unsent', 3), (9, 'webhook-gap', NULL), (10, 'turn', NULL),
    (11, 'small-duplicate', NULL), (12, 'both-owed', NULL), (13, 'unanswered-duplicate', NULL), (14, 'failed-then-dashboard', NULL),
    (15, 'already-paid', NULL), (16, 'already-paid-reversed', NULL), (17, 'paid-twice-open', NULL), (18, 'paid-twice-accepted', NULL),
    (19, 'approved', NULL), (20, 'approval-outdated', NULL), (21, 'cancelled-by-batch', 1), (22, 'cancelled-by-caller', 1),
    (23, 'mismatch-accepted', NULL), (24, 'voucher-proposed', NULL), (25, 'small-late-duplicate', NULL),
    (26, 'too-large', NULL);

INSERT INTO payments (caller, payment_id, provider, provider_account, provider_payment_id, currency, captured_minor, plain, created_at)
SELECT 'shop', name, IF(name = 'webhook-gap', 'adyen', 'stripe'), 'acct', CONCAT('pi_', id), 'EUR', 10000, id < 11, '2026-01-01' FROM given;
INSERT INTO refund_jobs (id, caller, operation_key, request_hash, payment_id, provider, provider_account, provider_key, amount_minor,
    currency, batch_id, state, next_action, next_run_at, waits_for, waiting_since, created_at, updated_at)
SELECT id, 'shop', name, '', name, IF(name = 'webhook-gap', 'adyen', 'stripe'), 'acct', id, 3000, 'EUR', batch_id, 'ready', 'send',
    '2026-02-01', 'provider', '2026-02-01', '2026-02-01', '2026-02-01' FROM given;

INSERT INTO batches (id, caller, name, header, format, state, pause, totals, needs_approval, started_at, epoch, pays_repeats,
    created_at, changed_by, changed_at) VALUES
    (1, 'shop', 'cancelled', '[]', ',', 'cancelled', NULL, '[]', FALSE, '2026-02-01', 1, TRUE, '2026-02-01', 'ann', '2026-02-01'),
    (2, 'shop', 'paused', '[]', ',', 'paused', 'caller', '[]', FALSE, '2026-02-01', 1, FALSE, '2026-02-01', 'ann', '2026-02-01'),
    (3, 'shop', 'daily limit', '[]', ',', 'paused', 'daily_limit',
        '[{"provider":"stripe","lines":2,"amount":{"minor":900,"currency":"EUR"},"balanceMinor":null,"seconds":3.0}]',
        FALSE, '2026-02-01', 1, TRUE, '2026-02-01', 'ann', '2026-02-01'),
    (4, 'shop', 'before the loss', '[]', ',', 'running', NULL, '[]', FALSE, '2026-01-02', 0, TRUE, '2026-01-02', 'ann', '2026-01-02');
INSERT INTO batch_verdicts (batch_id, line, verdict, code, payment_id, provider, currency, amount_minor, waiting_at) VALUES
    (2, 1, 'looks_repeated', 'may_be_paid', 'a', 'stripe', 'EUR', 400, 'stripe'),
    (3, 1, 'ready', NULL, 'b', 'stripe', 'EUR', 500, 'stripe'),
    (3, 2, 'looks_repeated', 'repeats_line', 'b', 'stripe', 'EUR', 400, 'stripe');

-- Batch 6 has checked the failed line of batch 5 again.
INSERT INTO batches (id, caller, name, header, format, state, totals, needs_approval, source_id, started_at, epoch, created_at, changed_by,
    changed_at) VALUES
    (5, 'shop', 'file', '[]', ',', 'finished', '[]', FALSE, NULL, '2026-02-01', 1, '2026-02-01', 'ann', '2026-02-01'),
    (6, 'shop', 'file', '[]', ',', 'finished', '[]', FALSE, 5, '2026-02-02', 1, '2026-02-02', 'ann', '2026-02-02');
INSERT INTO batch_lines (batch_id, line, file_line, cells, operation_key, fingerprint, request) VALUES
    (5, 1, 2, '[]', 'ticket', '', '{"key":{"value":"ticket"}}'), (6, 1, 2, '[]', 'ticket:again', '', '{"key":{"value":"ticket:again"}}');
INSERT INTO batch_verdicts (batch_id, line, verdict) VALUES (5, 1, 'ready'), (6, 1, 'ready');

-- A loss of data in January, whose webhook gap is accepted only for Stripe.
INSERT INTO database_identity (id, server, epoch, lost_until, doubt_until, cancels_lost_until)
VALUES (1, 'old-server', 1, '2026-01-10', '2026-01-12', '2026-01-09');
INSERT INTO closed_webhook_gaps (provider, closed_epoch) VALUES ('stripe', 1);
INSERT INTO review_resolutions (provider, request_hash, version, status, resolution, effect, evidence, reason, proposed_by, proposed_at,
    approved_by) VALUES ('stripe', '', '1', 'applied', 'accept_gap', 'accept gap 1 at stripe', 'checked', 'restore', 'ann', '2026-01-11', 'bob');

UPDATE refund_jobs SET cancel_requested = TRUE WHERE id = 1;
UPDATE refund_jobs SET attempt = 1, first_sent_at = '2026-02-01', next_action = 'reconcile' WHERE id IN (3, 4, 7);
UPDATE refund_jobs SET provider_refund_id = 're_4' WHERE id = 4;
UPDATE refund_jobs SET attempt = 1, state = 'running', claim_id = '00000000-0000-0000-0000-000000000005', lease_until = '2026-02-02' WHERE id = 5;
UPDATE refund_jobs SET waits_for = IF(id = 9, 'held_webhook_gap', 'held_turn'), next_run_at = NULL WHERE id IN (9, 10);
UPDATE refund_jobs SET attempt = 1, state = 'manual_review', review_reason = 'refunded_outside', waits_for = 'review_refunded_outside',
    next_run_at = NULL WHERE id IN (11, 25);
UPDATE refund_jobs SET attempt = 1, state = 'manual_review', review_reason = 'exceeds_refundable', waits_for = 'review_exceeds_refundable',
    next_run_at = NULL WHERE id = 24;
INSERT INTO review_resolutions (caller, payment_id, job_id, attempt, request_hash, version, status, resolution, effect, evidence, reason,
    proposed_by, proposed_at)
VALUES ('shop', 'voucher-proposed', 24, 1, '', '', 'waiting', 'confirm_nothing_moved', 'release', 'voucher', 'voucher', 'ann', '2026-02-02');
UPDATE refund_jobs SET state = 'failed', failure_code = IF(id = 14, 'declined', 'paid_another_way'), ended_unpaid = TRUE,
    closed_at = '2026-02-02', waits_for = NULL, next_run_at = NULL WHERE id IN (14, 15, 16);
UPDATE refund_jobs SET state = 'succeeded', provider_refund_id = CONCAT('re_', id), moved_minor = 3000, first_sent_at = '2026-02-01',
    closed_at = '2026-02-02', waits_for = NULL, next_run_at = NULL WHERE id IN (17, 18, 23);
UPDATE refund_jobs SET state = 'cancelled', ended_unpaid = TRUE, closed_at = '2026-02-02', waits_for = NULL, next_run_at = NULL
WHERE id IN (21, 22);
UPDATE refund_jobs SET state = 'failed', refused = TRUE, failure_code = 'exceeds_refundable', closed_at = '2026-02-01', waits_for = NULL,
    next_run_at = NULL WHERE id = 26;
UPDATE payments p JOIN refund_jobs j USING (caller, payment_id) SET reserved_minor = 3000 WHERE closed_at IS NULL;

-- Both approvals were given for a payment of the seller acct_1.
UPDATE payments SET seller = IF(payment_id = 'approved', 'acct_1', 'acct_2') WHERE payment_id LIKE 'approv%';
UPDATE refund_jobs SET approval_required = TRUE, approved_digest = SHA2(
    CONCAT_WS(CHAR(0), 'shop', operation_key, payment_id, 'stripe', 'acct', CONCAT('pi_', id), 'seller acct_1', '3000', 'EUR'), 256)
WHERE id IN (19, 20);

INSERT INTO refund_attempts (job_id, attempt, claim_id, kind, worker, claimed_at, called_at, outcome, stop_reason, ended_at, ended_as) VALUES
    (3, 1, '3', 'send', 'w', '2026-02-01', '2026-02-01', 'unknown', NULL, '2026-02-01', 'rescheduled'),
    (4, 1, '4', 'send', 'w', '2026-02-01', '2026-02-01', 'pending', NULL, '2026-02-01', 'rescheduled'),
    (5, 1, '00000000-0000-0000-0000-000000000005', 'send', 'w', '2026-02-01', NULL, NULL, NULL, NULL, NULL),
    (7, 1, '7', 'send', 'w', '2026-02-01', '2026-02-01', 'unknown', NULL, '2026-02-01', 'rescheduled'),
    (11, 1, '11', 'send', 'w', '2026-02-01', NULL, 'not_sent', 'refunded_outside', '2026-02-01', 'review'),
    (24, 1, '24', 'send', 'w', '2026-02-01', NULL, 'not_sent', 'exceeds_refundable', '2026-02-01', 'review'),
    (25, 1, '25', 'send', 'w', '2026-02-01', NULL, 'not_sent', 'other_money_unconfirmed', '2026-02-01', 'review');
INSERT INTO refund_transitions (job_id, attempt, from_state, to_state, cause, actor, at) VALUES
    (15, 0, 'manual_review', 'failed', 'already_paid', 'ann', '2026-02-02'),
    (16, 0, 'manual_review', 'failed', 'already_paid', 'ann', '2026-02-02'),
    (21, 0, 'ready', 'cancelled', 'cancelled', 'batch 1', '2026-02-02'),
    (22, 0, 'ready', 'cancelled', 'cancelled', 'caller shop', '2026-02-02');

-- Dashboard refunds, with the ID of the refund on the same payment.
INSERT INTO outflows (id, provider, provider_account, kind, reference, caller, payment_id, amount_minor, currency, source, state, proven,
    counted_at, confirmed_at)
SELECT id, 'stripe', 'acct', 'refund', CONCAT('dashboard_', id), 'shop', name, IF(id IN (11, 25), 500, 3000), 'EUR', 'total',
    IF(id IN (16, 24), 'reversed', 'confirmed'), IF(id IN (16, 24), 'failed', 'succeeded'), '2026-02-01', '2026-02-01'
FROM given WHERE id BETWEEN 11 AND 18 OR id IN (24, 25);
INSERT INTO outflows (id, provider, provider_account, kind, reference, caller, payment_id, job_id, amount_minor, currency, source, state,
    proven, counted_at, confirmed_at, booked_at)
SELECT 100 + id, 'stripe', 'acct', 'refund', CONCAT('re_', id), 'shop', name, id, IF(id = 23, 2900, 3000), 'EUR', 'send', 'confirmed',
    'succeeded', '2026-02-02', '2026-02-02', '2026-02-02'
FROM given WHERE id IN (17, 18, 23);
INSERT INTO suspect_answers (caller, payment_id, job_id, outflow_id, paid, at) VALUES
    ('shop', 'both-owed', 12, 12, FALSE, '2026-02-01'), ('shop', 'already-paid', 15, 15, TRUE, '2026-02-02'),
    ('shop', 'already-paid-reversed', 16, 16, TRUE, '2026-02-02');
INSERT INTO cases (caller, payment_id, job_id, outflow_id, reason, amount_minor, digest, opened_at, accepted) VALUES
    ('shop', 'already-paid-reversed', 16, NULL, 'not_paid_after_all', 3000, 'old', '2026-02-03', FALSE),
    ('shop', 'paid-twice-open', 17, 17, 'paid_twice', 3000, 'old', '2026-02-03', FALSE),
    ('shop', 'paid-twice-accepted', 18, 18, 'paid_twice', 3000, 'old', '2026-02-03', TRUE),
    ('shop', 'mismatch-accepted', 23, NULL, 'booking_differs', 3000, 'old', '2026-02-03', TRUE);

INSERT INTO outbox_events (event_id, caller, job_id, type, payload, created_at) VALUES
    ('a', 'shop', 15, 'refund.paid_another_way', '{"state": "failed", "failure_code": "paid_another_way"}', '2026-02-02'),
    ('b', 'shop', 11, 'refund.manual_review', '{"review_reason": "refunded_outside"}', '2026-02-01'),
    ('c', 'shop', -11, 'outside.booked', '{"source": "total"}', '2026-02-01'),
    ('d', 'shop', 0, 'batch.finished', '{"outcomes": {"refused": 2}}', '2026-02-01');
