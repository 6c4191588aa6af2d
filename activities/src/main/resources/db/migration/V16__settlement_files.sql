-- A settlement file that passed the checks. Its lines count only once stored_at is set; compared_at is set when all
-- evidence from it is stored. period_from and period_until are null for a file without dates.
-- overruled is the doubt in spite of which the file was taken.
CREATE TABLE settlement_files (
    id               BIGINT       NOT NULL AUTO_INCREMENT,
    provider         VARCHAR(32)  NOT NULL,
    provider_account VARCHAR(128) NOT NULL,
    sha256           CHAR(64)     NOT NULL,
    format           VARCHAR(16)  NOT NULL,
    name             VARCHAR(200) NOT NULL,
    refund_lines     BIGINT       NOT NULL,
    period_from      DATETIME(6)  NULL,
    period_until     DATETIME(6)  NULL,
    overruled        VARCHAR(300) NULL,
    brought_by       VARCHAR(128) NOT NULL,
    brought_at       DATETIME(6)  NOT NULL,
    lines_done       BIGINT       NOT NULL DEFAULT 0,
    progress_at      DATETIME(6)  NOT NULL,
    stored_at        DATETIME(6)  NULL,
    compared_at      DATETIME(6)  NULL,
    CONSTRAINT pk_settlement_files PRIMARY KEY (id),
    CONSTRAINT uk_settlement_files_content UNIQUE (provider, provider_account, sha256)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

-- The lines about refunds; payments, fees and payouts are not kept. Append-only.
-- provider_payment_ids has a blank between the ids.
CREATE TABLE settlement_lines (
    file_id              BIGINT       NOT NULL,
    line                 BIGINT       NOT NULL,
    provider_refund_id   VARCHAR(255) NOT NULL,
    provider_key         VARCHAR(255) NULL,
    provider_payment_ids VARCHAR(511) NOT NULL,
    entry                VARCHAR(255) NOT NULL,
    status               VARCHAR(16)  NOT NULL,
    amount_minor         BIGINT       NOT NULL,
    currency             CHAR(3)      NOT NULL,
    may_be_converted     BOOLEAN      NOT NULL,
    at                   DATETIME(6)  NULL,
    CONSTRAINT pk_settlement_lines PRIMARY KEY (file_id, line)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

CREATE INDEX ix_settlement_lines_refund ON settlement_lines (provider_refund_id);

-- Differences that a person has explained. digest covers the facts that they saw. Append-only.
CREATE TABLE settlement_explanations (
    id                 BIGINT       NOT NULL AUTO_INCREMENT,
    provider           VARCHAR(32)  NOT NULL,
    provider_account   VARCHAR(128) NOT NULL,
    provider_refund_id VARCHAR(255) NOT NULL,
    difference         VARCHAR(32)  NOT NULL,
    digest             CHAR(32)     NOT NULL,
    explained_by       VARCHAR(128) NOT NULL,
    reason             VARCHAR(500) NOT NULL,
    at                 DATETIME(6)  NOT NULL,
    CONSTRAINT pk_settlement_explanations PRIMARY KEY (id),
    CONSTRAINT uk_settlement_explanations_once UNIQUE (provider, provider_account, provider_refund_id, digest)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

-- What was booked in a period.
CREATE INDEX ix_payment_refunds_completed ON payment_refunds (completed_at);
