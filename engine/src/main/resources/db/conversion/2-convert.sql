-- The conversion of schema 2 to schema 3, part 2 of 3: the rows. RenamedWords has already replaced the renamed words.
-- Each statement runs exactly once. Where the old rows do not decide, a refund waits for an operator.


-- Finished refunds --------------------------------------------------------------------------------------------------

INSERT INTO operation_keys (caller, operation_key, created_at) SELECT caller, operation_key, created_at FROM refund_jobs;

-- "Paid another way" was a failure code. As a failed refund, callers and batches would request the money again.
UPDATE refund_transitions SET to_state = 'paid_another_way' WHERE cause IN ('manual_payout', 'already_paid');

UPDATE refund_transitions t
JOIN (SELECT id, LAG(to_state) OVER (PARTITION BY job_id ORDER BY id) AS state
      FROM refund_transitions
      WHERE job_id IN (SELECT job_id FROM refund_transitions WHERE to_state = 'paid_another_way')) earlier ON earlier.id = t.id
SET t.from_state = earlier.state
WHERE earlier.state = 'paid_another_way';

UPDATE refund_jobs j
JOIN (SELECT job_id, MAX(id) AS id FROM refund_transitions WHERE to_state = 'paid_another_way' GROUP BY job_id) latest
    ON latest.job_id = j.id
JOIN refund_transitions t ON t.id = latest.id
SET j.state = 'paid_another_way', j.failure_code = t.cause, j.closed_at = t.at, j.waits_for = NULL
WHERE j.failure_code = 'paid_another_way' AND j.state IN ('failed', 'returned');

-- Without a code, a cancelled refund counts as withdrawn, and no later file can pay its line.
UPDATE refund_jobs j
JOIN refund_transitions t ON t.job_id = j.id AND t.cause = 'cancelled' AND t.actor = CONCAT('batch ', j.batch_id)
SET j.failure_code = 'batch_cancelled'
WHERE j.state = 'cancelled';

-- Only 0.1 rejected a request for a dispute. A repeated request is answered from one of two codes.
UPDATE refund_jobs SET failure_code = 'balance_changed' WHERE rejected AND failure_code = 'payment_disputed';


-- Approvals and proposals -------------------------------------------------------------------------------------------

-- A digest is replaced only if it matches the old formula, so an approval that was outdated stays invalid (Holds.approvalDigest).
UPDATE refund_jobs j
JOIN payments p ON p.caller = j.caller AND p.payment_id = j.payment_id
SET j.approved_digest = SHA2(CONCAT_WS(CHAR(0), j.caller, j.operation_key, j.payment_id, j.provider, j.provider_account,
    p.provider_payment_id, COALESCE(p.seller, ''), j.amount_minor, j.currency, COALESCE(j.sent_fields_hash, '')), 256)
WHERE j.approved_digest = SHA2(CONCAT_WS(CHAR(0), j.caller, j.operation_key, j.payment_id, j.provider, j.provider_account,
    p.provider_payment_id, CONCAT('seller ', p.seller), j.amount_minor, j.currency, NULLIF(j.sent_fields_hash, '')), 256);

UPDATE review_resolutions r
JOIN refund_jobs j ON j.id = r.job_id
JOIN payments p ON p.caller = j.caller AND p.payment_id = j.payment_id
SET r.request_hash = SHA2(CONCAT_WS(CHAR(0), j.caller, j.operation_key, j.payment_id, j.provider, j.provider_account,
    p.provider_payment_id, COALESCE(p.seller, ''), j.amount_minor, j.currency, COALESCE(j.sent_fields_hash, '')), 256)
WHERE r.resolution = 'send'
    AND r.request_hash = SHA2(CONCAT_WS(CHAR(0), j.caller, j.operation_key, j.payment_id, j.provider, j.provider_account,
        p.provider_payment_id, CONCAT('seller ', p.seller), j.amount_minor, j.currency, NULLIF(j.sent_fields_hash, '')), 256);

-- A proposal can be approved only for the version of the facts that its author saw, and that version is computed differently.
UPDATE review_resolutions SET status = 'outdated' WHERE status = 'waiting';

INSERT INTO operator_actions (operator, action, detail, reason, evidence, at, content_since)
SELECT proposed_by, resolution, CONCAT_WS(', ', effect, status, CONCAT('approved by ', approved_by)), reason, evidence,
    COALESCE(applied_at, proposed_at), content_since
FROM review_resolutions WHERE resolution = 'accept_gap';

DELETE FROM review_resolutions WHERE resolution = 'accept_gap';


-- Lost data ---------------------------------------------------------------------------------------------------------

-- The time of the loss must not be in the future, because only a decision after that time allows a send.
INSERT INTO recovery_state (id, server, server_group, cause, detail, changed_at, last_data_loss_at)
SELECT 1, i.server, i.server_group,
    CASE WHEN i.server = 'restored' THEN 'commit_missing'
         WHEN i.unadopted AND COALESCE(i.heartbeat_gap_from, i.server_changed_at) IS NOT NULL THEN 'operator'
         WHEN i.unadopted THEN 'commit_missing' END,
    IF(i.unadopted OR i.server = 'restored', 'sends were stopped before the upgrade, because data may have been lost', NULL),
    IF(i.unadopted OR i.server = 'restored', UTC_TIMESTAMP(6), NULL),
    LEAST(UTC_TIMESTAMP(6), GREATEST(
        COALESCE(i.doubt_until, i.lost_until, i.cancels_lost_until), COALESCE(i.cancels_lost_until, i.lost_until)))
FROM (SELECT 1) one LEFT JOIN database_identity i ON TRUE;

-- Each provider whose gap in the webhooks nobody has accepted.
INSERT INTO provider_controls (provider, sends_paused, pause_reason, changed_by, changed_at)
SELECT DISTINCT p.provider, TRUE, 'data_loss: complete the checklist in docs/how-to/restore.md before you resume', 'migrate',
    UTC_TIMESTAMP(6)
FROM payments p
JOIN database_identity i ON i.lost_until IS NOT NULL
LEFT JOIN closed_webhook_gaps gap ON gap.provider = p.provider
WHERE i.epoch > COALESCE(gap.closed_epoch, 0)
ON DUPLICATE KEY UPDATE
    pause_reason = LEFT(CONCAT_WS('; ', VALUES(pause_reason), provider_controls.pause_reason), 500),
    sends_paused = TRUE, changed_by = 'migrate', changed_at = UTC_TIMESTAMP(6);

-- The loss may include a batch's pause or cancel, or sends of the lines that it seems not to have submitted.
UPDATE batches b
JOIN database_identity i ON b.epoch < i.epoch OR b.created_at < i.lost_until
SET b.state = 'paused', b.pause = 'operator', b.changed_by = 'migrate', b.changed_at = UTC_TIMESTAMP(6),
    b.note = 'data_loss: complete the checklist in docs/how-to/restore.md before you resume'
WHERE b.state IN ('running', 'paused');


-- Open refunds ------------------------------------------------------------------------------------------------------

INSERT INTO conversion_refunds (job_id, reason, review_reason, cancelled_by)
SELECT id,
    CASE WHEN is_cancelled THEN 'a cancel was requested before the upgrade'
         WHEN has_gap THEN 'the database has lost data, so reports about this payment may be missing from our records'
         ELSE 'the refund''s batch was paused at the upgrade, and a pause no longer stops refunds that were submitted' END,
    CASE WHEN state = 'manual_review' THEN NULL
         WHEN may_be_paid THEN 'outcome_unknown'
         WHEN has_gap THEN 'data_loss'
         ELSE 'fix_and_resend' END,
    CASE WHEN batch_state = 'cancelled' THEN CONCAT('batch ', batch_id) WHEN is_cancelled THEN CONCAT('caller ', caller) END
FROM (SELECT j.id, j.caller, j.state, j.batch_id, b.state AS batch_state,
        j.cancel_requested OR b.state <=> 'cancelled' AS is_cancelled,
        j.waits_for <=> 'held_webhook_gap' AS has_gap,
        COALESCE(b.pause <> 'daily_limit', FALSE) AS is_paused,
        EXISTS (SELECT 1 FROM refund_attempts a
                WHERE a.job_id = j.id AND a.attempt > j.key_renewed_after_attempt AND a.kind = 'send' AND a.called_at IS NOT NULL
                    AND COALESCE(a.outcome, 'unknown') NOT IN ('not_sent', 'declined', 'failed')) AS may_be_paid,
        -- The provider has the refund, so the next step only records its result.
        EXISTS (SELECT 1 FROM refund_attempts a
                WHERE a.job_id = j.id AND a.attempt > j.key_renewed_after_attempt AND a.outcome IN ('pending', 'succeeded'))
            OR EXISTS (SELECT 1 FROM unread_evidence e JOIN provider_observations o ON o.id = e.observation_id
                WHERE e.job_id = j.id AND o.is_proof AND o.outcome IN ('pending', 'succeeded')) AS is_accepted
    FROM refund_jobs j LEFT JOIN batches b ON b.id = j.batch_id
    WHERE j.closed_at IS NULL) open_refunds
WHERE (state = 'manual_review' AND is_cancelled)
    OR (state <> 'manual_review' AND (has_gap OR (NOT is_accepted AND (is_cancelled OR (is_paused AND NOT may_be_paid)))));

INSERT INTO refund_transitions (job_id, attempt, from_state, to_state, cause, actor, reason, review_reason, at)
SELECT j.id, j.attempt, j.state, 'manual_review', 'review', 'migrate', c.reason, c.review_reason, UTC_TIMESTAMP(6)
FROM conversion_refunds c JOIN refund_jobs j ON j.id = c.job_id
WHERE c.review_reason IS NOT NULL;

-- No instance is running, so these claims have no worker.
UPDATE refund_attempts a JOIN conversion_refunds c ON c.job_id = a.job_id
SET a.ended_at = UTC_TIMESTAMP(6), a.ended_as = 'review'
WHERE a.ended_at IS NULL;

UPDATE refund_jobs j JOIN conversion_refunds c ON c.job_id = j.id
SET j.state = 'manual_review', j.review_reason = c.review_reason, j.pending_reason = c.reason,
    j.waits_for = CONCAT('review_', c.review_reason), j.waiting_since = UTC_TIMESTAMP(6),
    j.next_action = IF(c.review_reason = 'outcome_unknown', 'reconcile', j.next_action),
    j.claim_id = NULL, j.lease_until = NULL, j.next_run_at = NULL, j.updated_at = UTC_TIMESTAMP(6)
WHERE c.review_reason IS NOT NULL;

UPDATE refund_jobs
SET waits_for = 'provider', waiting_since = created_at, pending_reason = NULL, next_run_at = UTC_TIMESTAMP(6)
WHERE waits_for = 'held_turn';

-- A review ends by itself once the rule that stopped the last call no longer applies. The duplicate rule has changed, and must
-- not release a refund that the old rule has given to an operator.
UPDATE refund_attempts a JOIN refund_jobs j ON j.id = a.job_id AND j.attempt = a.attempt
SET a.stop_reason = NULL
WHERE j.review_reason = 'possible_duplicate';

-- Nor may a review end by itself after an operator has proposed to close the refund, for example because of a voucher. Only a
-- waiting proposal prevents that now, and these are outdated.
UPDATE refund_jobs j SET review_reason = 'decision_unapproved', waits_for = 'review_decision_unapproved'
WHERE review_reason IN ('exceeds_refundable', 'payment_disputed', 'not_captured', 'check_payment', 'fix_and_resend',
        'insufficient_balance', 'seller_balance_low', 'seller_disconnected')
    AND EXISTS (SELECT 1 FROM review_resolutions r WHERE r.job_id = j.id AND r.attempt = j.attempt AND r.status = 'outdated'
        AND r.resolution IN ('already_paid', 'paid_another_way', 'confirm_succeeded', 'confirm_nothing_moved'));

-- The workflows stay behind in the old Temporal namespace. The dispatcher starts a new one for each refund that is due or woken.
UPDATE refund_jobs SET lane = 'no_call', permits = 0, wake_at = UTC_TIMESTAMP(6)
WHERE closed_at IS NULL AND next_run_at IS NULL AND lease_until IS NULL;

-- The external money that a batch's approver has confirmed. If any has come back since, other money may have taken its place.
UPDATE refund_jobs j SET seen_minor = confirmed_outside_minor
WHERE confirmed_outside_minor IS NOT NULL AND NOT EXISTS (
    SELECT 1 FROM outflows o WHERE o.caller = j.caller AND o.payment_id = j.payment_id AND o.reversed_at >= j.uploaded_at);


-- Payments ----------------------------------------------------------------------------------------------------------

-- Only the caller's own single requests are ordinary now.
UPDATE payments p JOIN refund_jobs j ON j.caller = p.caller AND j.payment_id = p.payment_id
SET p.only_ordinary_refunds = FALSE
WHERE j.batch_id IS NOT NULL OR j.requested_by IS NOT NULL OR j.state = 'paid_another_way';

-- The rules have nothing to compare for a payment with one refund and its payout, such as most lines of a batch.
INSERT INTO conversion_payments
SELECT caller, payment_id FROM payments p
WHERE NOT only_ordinary_refunds AND (
    (SELECT COUNT(*) FROM refund_jobs j WHERE j.caller = p.caller AND j.payment_id = p.payment_id) > 1
    OR EXISTS (SELECT 1 FROM outflows o WHERE o.caller = p.caller AND o.payment_id = p.payment_id
        AND (o.booked_at IS NULL OR o.assigned OR o.state <> 'confirmed')))
UNION SELECT caller, payment_id FROM cases
UNION SELECT caller, payment_id FROM refund_jobs WHERE state = 'paid_another_way' OR seen_minor > 0
UNION SELECT j.caller, j.payment_id FROM conversion_refunds c JOIN refund_jobs j ON j.id = c.job_id;


-- Batches -----------------------------------------------------------------------------------------------------------

-- A preview is checked again by the new rules.
DELETE v FROM batch_verdicts v JOIN batches b ON b.id = v.batch_id WHERE b.state IN ('checking', 'checked');

UPDATE batches
SET state = 'checking', checked_lines = 0, totals = '[]', digest = NULL, note = NULL, check_retry_at = NULL,
    changed_at = UTC_TIMESTAMP(6)
WHERE state IN ('checking', 'checked');

UPDATE batch_lines
SET request = JSON_MERGE_PATCH('{"providerFields": {}, "export": {"hasItem": false, "showsRefund": false}}', request)
WHERE request IS NOT NULL;

UPDATE batch_verdicts v JOIN batch_lines l ON l.batch_id = v.batch_id AND l.line = v.line
SET v.refund_key = IF(l.error_code IS NULL, l.operation_key, NULL), v.waiting_at = NULLIF(v.waiting_at, '');

-- Checking a batch again used to copy a failed line under its successor key, such as ticket-7:again. A copy now keeps the file's key,
-- by which it takes the original line out of the inbox. Only refund_key has the successor.
UPDATE batch_lines copy
JOIN batches b ON b.id = copy.batch_id AND b.source_id IS NOT NULL
JOIN batch_lines original ON original.operation_key = TRIM(TRAILING ':again' FROM copy.operation_key)
    AND original.batch_id < copy.batch_id AND original.file_line = copy.file_line
JOIN batches upload ON upload.id = original.batch_id AND upload.caller = b.caller AND upload.source_id IS NULL
SET copy.operation_key = original.operation_key, copy.request = JSON_SET(copy.request, '$.key.value', original.operation_key)
WHERE copy.operation_key LIKE '%:again';

UPDATE batch_verdicts SET warnings = IF(code IN ('repeats_line', 'follows_repeat'), 'repeats_line', 'may_be_paid')
WHERE verdict = 'needs_confirmation';

UPDATE batch_verdicts SET code = NULL, message = NULL WHERE verdict = 'needs_confirmation';

-- An unconfirmed line was rejected when its turn came. That now happens at the start, so a line that still waits would be paid.
UPDATE batch_verdicts v JOIN batches b ON b.id = v.batch_id
SET v.verdict = 'rejected', v.code = 'not_confirmed', v.waiting_at = NULL,
    v.message = 'this line has a warning that was not confirmed when the batch was started; if the refund is owed, check the batch again and confirm the warning'
WHERE v.verdict = 'needs_confirmation' AND NOT b.pays_repeats AND v.waiting_at IS NOT NULL;

UPDATE batches b
SET needs_count = started_at IS NOT NULL OR unhandled_lines > 0 OR recount_line IS NOT NULL,
    confirmed_warnings = COALESCE((
        SELECT GROUP_CONCAT(DISTINCT v.warnings ORDER BY v.warnings) FROM batch_verdicts v
        WHERE v.batch_id = b.id AND v.warnings <> '' AND b.started_at IS NOT NULL AND b.pays_repeats), '');


-- Events keep their IDs, so a receiver recognizes one that it already has -------------------------------------------

UPDATE outbox_events e
JOIN refund_transitions t ON t.job_id = e.job_id AND t.at = e.created_at AND t.to_state = 'paid_another_way'
SET e.type = 'refund.paid_another_way', e.payload = JSON_SET(e.payload, '$.state', t.to_state, '$.failure_code', t.cause)
WHERE JSON_VALUE(e.payload, '$.failure_code') = 'paid_another_way';

UPDATE outbox_events e JOIN refund_jobs j ON j.id = e.job_id
SET e.payload = JSON_SET(e.payload, '$.failure_code', j.failure_code)
WHERE (e.type = 'refund.cancelled' AND j.failure_code = 'batch_cancelled') OR (e.type = 'refund.failed' AND j.rejected);

UPDATE outbox_events
SET payload = JSON_REMOVE(JSON_SET(payload, '$.outcomes.rejected', JSON_EXTRACT(payload, '$.outcomes.refused'),
    '$.outcomes.withdrawn', 0), '$.outcomes.refused')
WHERE type = 'batch.finished';


-- A session holds serialized classes of the old version, so operators log in again.
DELETE FROM SPRING_SESSION;
