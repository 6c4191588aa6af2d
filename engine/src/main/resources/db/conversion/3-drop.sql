-- The conversion of schema 2 to schema 3, part 3 of 3: drops what schema 3 lacks, and restores the checks and indexes.

ALTER TABLE refund_jobs
    DROP COLUMN uploaded_at,
    DROP COLUMN newest_checked,
    DROP COLUMN doubt_cleared_epoch,
    DROP COLUMN cancel_requested,
    DROP COLUMN first_asked_at,
    DROP COLUMN confirmed_outside_minor,
    MODIFY COLUMN provider_fields JSON NULL AFTER metadata,
    MODIFY COLUMN sends_metadata BOOLEAN NOT NULL DEFAULT FALSE AFTER provider_fields,
    MODIFY COLUMN sent_fields_hash VARCHAR(64) NULL AFTER sends_metadata,
    MODIFY COLUMN without_reversal BOOLEAN NOT NULL DEFAULT FALSE AFTER key_renewed_after_attempt,
    ADD COLUMN summed BOOLEAN GENERATED ALWAYS AS (
        NOT rejected AND NOT ended_unpaid AND (closed_at IS NOT NULL OR first_sent_at IS NULL)) STORED AFTER closed_at,
    ADD COLUMN batch_status VARCHAR(72) GENERATED ALWAYS AS (CASE
        WHEN batch_id IS NULL THEN NULL
        WHEN state = 'cancelled' AND failure_code IS NULL THEN 'withdrawn'
        WHEN closed_at IS NOT NULL THEN state
        WHEN waits_for = 'provider' AND provider_refund_id IS NOT NULL THEN 'pending'
        ELSE waits_for END) STORED AFTER summed,
    ADD CONSTRAINT ck_refund_jobs_state CHECK (state IN
        ('ready', 'running', 'succeeded', 'failed', 'manual_review', 'returned', 'cancelled', 'paid_another_way')),
    ADD CONSTRAINT ck_refund_jobs_closed_has_its_time CHECK
        ((state IN ('succeeded', 'failed', 'returned', 'cancelled', 'paid_another_way')) = (closed_at IS NOT NULL)),
    ADD INDEX ix_refund_jobs_queue (provider, provider_account, lane, caller, due_at),
    ADD INDEX ix_refund_jobs_batch (batch_id, batch_status, closed_at),
    ADD INDEX ix_refund_jobs_payment (caller, payment_id, summed);

ALTER TABLE refund_attempts DROP COLUMN refunded_minor, DROP COLUMN payment_read, DROP COLUMN only_refunder;

ALTER TABLE batches
    DROP INDEX ix_batches_recount,
    DROP COLUMN cancelled_lines,
    DROP COLUMN epoch,
    DROP COLUMN pays_repeats,
    DROP COLUMN first_uploaded_at,
    DROP COLUMN recount_line,
    DROP COLUMN recount_unpaid,
    DROP COLUMN counted_failures,
    MODIFY COLUMN source_id BIGINT NULL AFTER note,
    MODIFY COLUMN source_line INT NULL AFTER source_id,
    MODIFY COLUMN check_retry_at DATETIME(6) NULL AFTER runner_until,
    MODIFY COLUMN unhandled_lines INT NOT NULL DEFAULT 0 AFTER on_trial,
    MODIFY COLUMN needs_count BOOLEAN NOT NULL DEFAULT FALSE AFTER unhandled_lines,
    MODIFY COLUMN handled_until DATETIME(6) NULL AFTER needs_count,
    ADD INDEX ix_batches_count (needs_count);

ALTER TABLE review_resolutions DROP CONSTRAINT ck_review_resolutions_subject;

ALTER TABLE review_resolutions
    DROP COLUMN provider,
    DROP COLUMN newest_id_shown_to_approver,
    MODIFY COLUMN caller VARCHAR(64) NOT NULL,
    MODIFY COLUMN payment_id VARCHAR(128) NOT NULL,
    ADD COLUMN seen_minor BIGINT NULL AFTER dispute_id,
    MODIFY COLUMN to_caller VARCHAR(64) NULL AFTER seen_minor;

ALTER TABLE provider_controls DROP COLUMN locked_until;

ALTER TABLE heartbeats DROP COLUMN at, DROP COLUMN checked_at, DROP COLUMN gone, DROP COLUMN server, DROP COLUMN written_off_at;

DROP TABLE database_identity;
DROP TABLE database_seal;
DROP TABLE lost_periods;
DROP TABLE closed_webhook_gaps;
DROP TABLE commit_counters;
