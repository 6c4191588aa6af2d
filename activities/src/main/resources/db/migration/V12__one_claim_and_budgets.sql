-- A look-up of a closed refund is held like every other claim.
ALTER TABLE refund_jobs DROP CONSTRAINT ck_refund_jobs_only_running_is_held;
ALTER TABLE refund_jobs ADD CONSTRAINT ck_refund_jobs_claim CHECK ((claim_id IS NULL) = (lease_until IS NULL)
    AND (state IN ('succeeded', 'failed') OR (state = 'running') = (claim_id IS NOT NULL)));

-- New evidence makes the refund due no earlier than this.
ALTER TABLE refund_jobs ADD COLUMN not_before DATETIME(6) NULL;

-- Why the claim's call was not begun or brought no answer, and the wait that the provider asked for.
ALTER TABLE refund_attempts ADD COLUMN detail VARCHAR(500) NULL;
ALTER TABLE refund_attempts ADD COLUMN retry_after_ms BIGINT NULL;

-- Each call to a provider moves paid_until on by 1 / (its calls a second).
CREATE TABLE provider_budgets (
    provider   VARCHAR(32) NOT NULL,
    paid_until DATETIME(6) NOT NULL,
    CONSTRAINT pk_provider_budgets PRIMARY KEY (provider)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

-- Evidence that is unread now: its refund is looked up. A review keeps it until a person resolves with look_up_again.
/* [jooq ignore start] */
DELETE FROM unread_evidence WHERE job_id IN (SELECT id FROM refund_jobs WHERE state IN ('returned', 'cancelled'));
UPDATE refund_jobs SET next_action = 'reconcile', next_run_at = UTC_TIMESTAMP(6)
    WHERE state IN ('ready', 'succeeded', 'failed') AND id IN (SELECT job_id FROM unread_evidence);
UPDATE refund_attempts SET ended_as = 'taken_over', ended_at = UTC_TIMESTAMP(6) WHERE kind = 'verify' AND ended_as IS NULL;
/* [jooq ignore stop] */
