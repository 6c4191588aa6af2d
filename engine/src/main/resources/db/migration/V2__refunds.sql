-- From 0.1.0 to 0.2. All instances must be stopped, which Schema checks: 0.1.0 cannot read what this version writes.
-- The jooq comments hide changes of data from the code generator.

/* [jooq ignore start] */

-- An operator's refund that has ended unpaid stays in the inbox. Those that operators ended themselves do not.
UPDATE refund_jobs
SET waits_for = 'unpaid', waiting_since = closed_at
WHERE state = 'failed' AND requested_by IS NOT NULL AND NOT refused
  AND failure_code NOT IN ('paid_another_way', 'confirm_nothing_moved', 'batch_cancelled');

UPDATE refund_jobs j
LEFT JOIN batches b ON b.id = j.batch_id
SET j.waits_for = 'unpaid', j.waiting_since = j.closed_at
WHERE j.state = 'cancelled' AND j.requested_by IS NOT NULL
  AND NOT j.failure_code <=> 'rejected' AND NOT b.state <=> 'cancelled';

-- The reference of an unnamed chargeback ended in a space, so it shared its row with the payment's unexplained refunds.
UPDATE outflows SET reference = CONCAT(reference, '*') WHERE kind = 'unexplained' AND source = 'bank' AND reference LIKE '% ';

-- 0.1.0 kept the outcome of a successful send only in its reply, until the claim ended.
UPDATE refund_attempts a
JOIN provider_observations o ON o.job_id = a.job_id AND o.dedup_key = CONCAT('send/', a.claim_id)
SET a.outcome = o.outcome
WHERE a.outcome IS NULL AND a.called_at IS NOT NULL;

/* [jooq ignore stop] */

-- How many lines of an operator's batch were refused after its approval, and are not marked as handled yet.
ALTER TABLE batches ADD COLUMN unhandled_lines INT NOT NULL DEFAULT 0;
CREATE INDEX ix_batches_unhandled ON batches (unhandled_lines);

-- When the rate, which the provider's 429s have lowered, is back at the limit (Slowdown); null if it was never lowered.
ALTER TABLE provider_controls ADD COLUMN slowed_until DATETIME(6) NULL;

-- The circuit breaker (CircuitBreaker). Since when first sends wait; null while it is closed.
ALTER TABLE provider_controls ADD COLUMN breaker_opened_at DATETIME(6) NULL;
ALTER TABLE provider_controls ADD COLUMN breaker_failed_probes INT NOT NULL DEFAULT 0;
-- When the next probe is due, or else when the latest was admitted; null if the breaker never opened.
ALTER TABLE provider_controls ADD COLUMN breaker_probe_at DATETIME(6) NULL;
-- The refund whose send is the probe, until its result is known.
ALTER TABLE provider_controls ADD COLUMN breaker_probe_job_id BIGINT NULL;
