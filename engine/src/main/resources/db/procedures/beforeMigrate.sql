-- Each procedure erases the text in one row that may contain personal data (docs/how-to/retention.md). PersonalDataEraser chooses the
-- rows.
--
-- A procedure runs with the privileges of the migration user, who creates it. So the application's user needs no UPDATE on these
-- columns: it can erase a provider's response, but cannot replace the response or change an amount.
--
-- This file runs before every migration, because a database dump omits procedures by default.
-- An existing procedure is replaced only if another user created it (see Schema). To change a procedure, give it a new name, so that
-- the previous version of the application keeps working.

-- Open refunds are skipped, because a resend needs reason, metadata, provider_fields and sent_request. A finished refund is never
-- resent.
-- The only transition that can hold an operator's note is a cancellation: the reason for rejecting a refund that was awaiting
-- approval.
CREATE PROCEDURE IF NOT EXISTS erase_refund_jobs(row_id BIGINT)
    UPDATE refund_jobs LEFT JOIN refund_transitions cancellation ON cancellation.job_id = refund_jobs.id AND cancellation.cause = 'cancelled'
    SET refund_jobs.reason = NULL, metadata = NULL, provider_fields = NULL, sent_request = NULL,
        cancellation.reason = '[erased]', content_since = NULL
    WHERE refund_jobs.id = row_id AND closed_at IS NOT NULL;

CREATE PROCEDURE IF NOT EXISTS erase_provider_observations(row_id BIGINT)
    UPDATE provider_observations SET payload = '[erased]', reason = NULL, content_since = NULL WHERE id = row_id;

CREATE PROCEDURE IF NOT EXISTS erase_review_resolutions(row_id BIGINT)
    UPDATE review_resolutions SET reason = '[erased]', evidence = '[erased]', content_since = NULL WHERE id = row_id;

CREATE PROCEDURE IF NOT EXISTS erase_operator_actions(row_id BIGINT)
    UPDATE operator_actions
    SET reason = IF(reason IS NULL, NULL, '[erased]'), evidence = IF(evidence IS NULL, NULL, '[erased]'), content_since = NULL
    WHERE id = row_id;

CREATE PROCEDURE IF NOT EXISTS erase_settlement_explanations(row_id BIGINT)
    UPDATE settlement_explanations SET reason = '[erased]', content_since = NULL WHERE id = row_id;

CREATE PROCEDURE IF NOT EXISTS erase_batches(row_id BIGINT)
    UPDATE batches SET note = NULL, content_since = NULL WHERE id = row_id;

CREATE PROCEDURE IF NOT EXISTS erase_batch_lines(row_batch_id BIGINT, row_line INT)
    UPDATE batch_lines SET cells = '[]', request = NULL, order_number = NULL, customer = NULL, content_since = NULL
    WHERE batch_id = row_batch_id AND line = row_line;
