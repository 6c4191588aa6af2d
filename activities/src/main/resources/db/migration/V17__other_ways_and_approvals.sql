-- Finds the refunds that were paid another way.
CREATE INDEX ix_review_resolutions_resolution ON review_resolutions (resolution, job_id);

-- Set at acceptance, and never changed: the refund is not sent until an operator has approved it.
-- requested_by is the operator who asked for it; null if its caller did.
ALTER TABLE refund_jobs ADD COLUMN approval_required BOOLEAN NOT NULL DEFAULT FALSE;
ALTER TABLE refund_jobs ADD COLUMN requested_by VARCHAR(128) NULL;

-- Who approved or rejected a refund before it was sent. digest covers what the operator saw. Append-only.
CREATE TABLE refund_approvals (
    id       BIGINT       NOT NULL AUTO_INCREMENT,
    job_id   BIGINT       NOT NULL,
    decision VARCHAR(16)  NOT NULL,
    digest   CHAR(64)     NOT NULL,
    operator VARCHAR(128) NOT NULL,
    reason   VARCHAR(500) NULL,
    at       DATETIME(6)  NOT NULL,
    CONSTRAINT pk_refund_approvals PRIMARY KEY (id),
    CONSTRAINT uk_refund_approvals_once UNIQUE (job_id, digest),
    CONSTRAINT ck_refund_approvals_decision CHECK (decision IN ('approved', 'rejected'))
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
