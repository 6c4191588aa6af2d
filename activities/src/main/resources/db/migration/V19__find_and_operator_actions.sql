-- The desk finds refunds by amount, and by the day on which they were given back. Each entry is written once and never changes.
CREATE INDEX ix_refund_jobs_amount ON refund_jobs (amount_minor);

-- What operators did that no other table keeps. scope and operation_key are null unless it concerns one refund. Append-only.
CREATE TABLE operator_actions (
    id            BIGINT        NOT NULL AUTO_INCREMENT,
    operator      VARCHAR(128)  NOT NULL,
    action        VARCHAR(32)   NOT NULL,
    scope         VARCHAR(64)   NULL,
    operation_key VARCHAR(128)  NULL,
    detail        VARCHAR(500)  NULL,
    reason        VARCHAR(1000) NULL,
    at            DATETIME(6)   NOT NULL,
    CONSTRAINT pk_operator_actions PRIMARY KEY (id)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

-- The audit log reads each of these tables newest first. Only operators write them.
CREATE INDEX ix_operator_actions_at ON operator_actions (at);
CREATE INDEX ix_review_resolutions_proposed ON review_resolutions (proposed_at);
CREATE INDEX ix_review_resolutions_approved ON review_resolutions (approved_at);
CREATE INDEX ix_dismissed_orphans_at ON dismissed_orphans (at);
CREATE INDEX ix_handled_returns_at ON handled_returns (at);
CREATE INDEX ix_refund_approvals_at ON refund_approvals (at);
-- Its filters, on the two tables that grow most.
CREATE INDEX ix_operator_actions_operator ON operator_actions (operator, at);
CREATE INDEX ix_operator_actions_action ON operator_actions (action, at);
CREATE INDEX ix_operator_actions_refund ON operator_actions (scope, operation_key);
CREATE INDEX ix_review_resolutions_proposer ON review_resolutions (proposed_by, proposed_at);
CREATE INDEX ix_review_resolutions_approver ON review_resolutions (approved_by, approved_at);

-- Until now only an event's row had its last redrive, and that row is deleted in time.
/* [jooq ignore start] */
INSERT INTO operator_actions (operator, action, scope, operation_key, detail, reason, at)
    SELECT redriven_by, 'redrive', scope, operation_key, CONCAT(type, ' ', event_id), redrive_reason, redriven_at
    FROM outbox_events JOIN refund_jobs ON refund_jobs.id = job_id WHERE redriven_at IS NOT NULL;
/* [jooq ignore stop] */
CREATE INDEX ix_settlement_files_brought ON settlement_files (brought_at);
CREATE INDEX ix_settlement_explanations_at ON settlement_explanations (at);
