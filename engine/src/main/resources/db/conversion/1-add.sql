-- The conversion of schema 2 to schema 3, part 1 of 3: the new tables and columns (SchemaConversion).
-- Columns take the positions that they have in V3__baseline.sql.

ALTER TABLE refund_jobs
    DROP CONSTRAINT ck_refund_jobs_state,
    DROP CONSTRAINT ck_refund_jobs_closed_has_its_time,
    DROP INDEX ix_refund_jobs_queue,
    DROP INDEX ix_refund_jobs_batch,
    DROP INDEX ix_refund_jobs_payment,
    DROP COLUMN queue_batch_id,
    DROP COLUMN summed,
    DROP COLUMN batch_status;

ALTER TABLE refund_jobs
    RENAME COLUMN refused TO rejected,
    ADD COLUMN seen_minor BIGINT NOT NULL DEFAULT 0 AFTER approved_digest;

ALTER TABLE refund_transitions ADD COLUMN refundable_minor BIGINT NULL AFTER review_reason;

ALTER TABLE payments DROP CONSTRAINT ck_payments_not_over_refunded;

ALTER TABLE payments
    RENAME COLUMN outside_minor TO external_minor,
    RENAME COLUMN plain TO only_ordinary_refunds;

ALTER TABLE payments
    DROP COLUMN first_refused_at,
    ADD COLUMN second_id VARCHAR(128) NULL AFTER payment_id,
    ADD COLUMN newest_id VARCHAR(128) GENERATED ALWAYS AS (COALESCE(second_id, payment_id)) STORED AFTER second_id,
    ADD COLUMN id_from_file BOOLEAN NOT NULL DEFAULT FALSE AFTER newest_id,
    ADD COLUMN amount_from_file BOOLEAN NOT NULL DEFAULT FALSE AFTER id_from_file,
    MODIFY COLUMN seller VARCHAR(128) NULL AFTER provider_payment_id,
    ADD COLUMN provider_limit_minor BIGINT NULL AFTER excess_minor,
    ADD COLUMN unrefundable_minor BIGINT NOT NULL DEFAULT 0 AFTER provider_limit_minor,
    ADD CONSTRAINT uk_payments_newest_id UNIQUE (caller, newest_id),
    ADD CONSTRAINT ck_payments_not_over_refunded CHECK
        (external_minor >= 0 AND reserved_minor + refunded_minor + external_minor - excess_minor <= captured_minor),
    ADD INDEX ix_payments_amount (captured_minor, currency, caller, created_at);

ALTER TABLE outflows
    RENAME COLUMN next_look_up_at TO next_lookup_at,
    DROP INDEX ix_outflows_outside,
    ADD INDEX ix_outflows_reversed (reversed_at);

ALTER TABLE batches
    RENAME COLUMN handled_at TO handled_until,
    ADD COLUMN confirmed_warnings VARCHAR(128) NOT NULL DEFAULT '' AFTER started_at,
    ADD COLUMN needs_count BOOLEAN NOT NULL DEFAULT FALSE;

ALTER TABLE batch_lines
    ADD COLUMN order_number VARCHAR(128) COLLATE utf8mb4_general_ci NULL AFTER error_message,
    ADD COLUMN customer VARCHAR(254) COLLATE utf8mb4_general_ci NULL AFTER order_number,
    DROP INDEX ix_batch_lines_key,
    ADD INDEX ix_batch_lines_key (operation_key, batch_id, fingerprint, line),
    ADD INDEX ix_batch_lines_order_number (order_number),
    ADD INDEX ix_batch_lines_customer (customer);

ALTER TABLE batch_verdicts
    MODIFY COLUMN verdict VARCHAR(24) NOT NULL,
    ADD COLUMN warnings VARCHAR(128) NOT NULL DEFAULT '' AFTER message,
    ADD COLUMN refund_key VARCHAR(128) NULL AFTER warnings,
    MODIFY COLUMN seller VARCHAR(128) NULL AFTER provider_payment_id,
    CHANGE COLUMN shown_outside_minor seen_minor BIGINT NULL AFTER amount_minor,
    DROP COLUMN newest_checked,
    DROP COLUMN seen_money,
    DROP COLUMN first_asked_at,
    DROP INDEX ix_batch_verdicts_provider_payment,
    ADD INDEX ix_batch_verdicts_provider_payment (provider_payment_id, batch_id),
    ADD INDEX ix_batch_verdicts_refund_key (refund_key, batch_id);

CREATE TABLE operation_keys (
    caller        VARCHAR(64)  NOT NULL,
    operation_key VARCHAR(128) NOT NULL,
    waived        BOOLEAN      NOT NULL DEFAULT FALSE,
    created_at    DATETIME(6)  NOT NULL,
    CONSTRAINT pk_operation_keys PRIMARY KEY (caller, operation_key)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

CREATE TABLE rejected_requests (
    caller            VARCHAR(64)  NOT NULL,
    operation_key     VARCHAR(128) NOT NULL,
    payment_id        VARCHAR(128) NULL,
    amount_minor      BIGINT       NULL,
    currency          CHAR(3)      NULL,
    code              VARCHAR(32)  NOT NULL,
    message           VARCHAR(500) NOT NULL,
    first_rejected_at DATETIME(6)  NOT NULL,
    last_rejected_at  DATETIME(6)  NOT NULL,
    CONSTRAINT pk_rejected_requests PRIMARY KEY (caller, operation_key),
    INDEX ix_rejected_requests_code (caller, code, payment_id)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

CREATE TABLE recovery_state (
    id                INT          NOT NULL,
    server            VARCHAR(64)  NULL,
    server_group      VARCHAR(128) NULL,
    cause             VARCHAR(32)  NULL,
    detail            VARCHAR(500) NULL,
    changed_at        DATETIME(6)  NULL,
    last_data_loss_at DATETIME(6)  NULL,
    CONSTRAINT pk_recovery_state PRIMARY KEY (id),
    CONSTRAINT ck_recovery_state_one_row CHECK (id = 1)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

-- The next two tables hold the work that is left for ConvertedPayments, which drops them.

-- The open refunds that schema 2 kept from being sent by a rule that schema 3 lacks. They move to review.
CREATE TABLE conversion_refunds (
    job_id        BIGINT       NOT NULL,
    reason        VARCHAR(500) NOT NULL,
    -- Null if the refund was in review already.
    review_reason VARCHAR(32)  NULL,
    -- Who has asked to cancel the refund; null if nobody has.
    cancelled_by  VARCHAR(128) NULL,
    PRIMARY KEY (job_id)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

-- The payments whose cases and refunds only the rules can convert.
CREATE TABLE conversion_payments (
    caller     VARCHAR(64)  NOT NULL,
    payment_id VARCHAR(128) NOT NULL,
    PRIMARY KEY (caller, payment_id)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
