-- Why a refund that is ready may not be sent yet. It has no due time meanwhile, so nothing polls it.
ALTER TABLE refund_jobs ADD COLUMN hold VARCHAR(16) NULL;
ALTER TABLE refund_jobs ADD CONSTRAINT ck_refund_jobs_hold CHECK (hold IS NULL OR (state = 'ready' AND next_run_at IS NULL));
CREATE INDEX ix_refund_jobs_hold ON refund_jobs (hold);

-- When we learnt of the payment's newest lost dispute. A refund that was accepted before then is not sent.
ALTER TABLE payments ADD COLUMN dispute_lost_at DATETIME(6) NULL;

-- What providers reported of disputes: at most one row for each status, in any order. Append-only.
-- The amount is null if the report had none; reported_at is by the provider's clock.
CREATE TABLE dispute_reports (
    provider            VARCHAR(32)  NOT NULL,
    provider_account    VARCHAR(128) NOT NULL,
    provider_payment_id VARCHAR(255) NOT NULL,
    dispute_id          VARCHAR(255) NOT NULL,
    status              VARCHAR(8)   NOT NULL,
    amount_minor        BIGINT       NULL,
    currency            CHAR(3)      NULL,
    reported_at         DATETIME(6)  NULL,
    heard_at            DATETIME(6)  NOT NULL,
    CONSTRAINT pk_dispute_reports PRIMARY KEY (provider, provider_account, provider_payment_id, dispute_id, status),
    CONSTRAINT ck_dispute_reports_status CHECK (status IN ('open', 'won', 'lost'))
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

-- The old table did not tell a lost dispute from an open one, so those payments stay disputed.
/* [jooq ignore start] */
INSERT INTO dispute_reports (provider, provider_account, provider_payment_id, dispute_id, status, heard_at)
    SELECT provider, provider_account, provider_payment_id, dispute_id, IF(won, 'won', 'open'), heard_at FROM payment_disputes;
/* [jooq ignore stop] */
DROP TABLE payment_disputes;
