-- Version 0.4.0. Version 0.3.0 would pay a replaced batch, so this is a major version, on which it does not start.

-- For an export: its occasion, its column mapping as JSON, and the waiting file that it was read from at the desk.
-- corrects_id: the batch that this one replaces when it is approved. replaced_by: the correction that has replaced this one.
-- outdated_by: a newer batch with one of this one's keys, which started first. This batch can then no longer start.
-- updated_lines: how far a preview has been compared with the lines that were withdrawn since its check; NULL if that is not due.
ALTER TABLE batches
    ADD COLUMN occasion     VARCHAR(100) NULL,
    ADD COLUMN mapping      MEDIUMTEXT   NULL,
    ADD COLUMN waiting_file CHAR(36)     NULL,
    ADD COLUMN corrects_id  BIGINT       NULL,
    ADD COLUMN replaced_by  BIGINT       NULL,
    ADD COLUMN outdated_by  BIGINT       NULL,
    ADD COLUMN updated_lines INT         NULL;

-- fixed_in_batch, fixed_in_line: the line of a later version that has taken over this line under another key.
-- seen_withdrawn: how many withdrawn lines of the payment the preview warned of.
-- handled_at: when an operator marked this unpaid line as handled.
ALTER TABLE batch_verdicts
    ADD COLUMN fixed_in_batch BIGINT NULL,
    ADD COLUMN fixed_in_line  INT NULL,
    ADD COLUMN seen_withdrawn INT NULL,
    ADD COLUMN handled_at     DATETIME(6) NULL;

-- GROUP BY makes MySQL read the subquery before it changes the table.
/* [jooq ignore start] */
UPDATE batches b
JOIN (
    SELECT preview.id, MAX(newer.id) AS newer_id
    FROM batches preview
    STRAIGHT_JOIN batch_lines own ON own.batch_id = preview.id
    STRAIGHT_JOIN batch_lines other ON other.operation_key = own.operation_key AND other.batch_id > preview.id
    STRAIGHT_JOIN batches newer ON newer.id = other.batch_id AND newer.caller = preview.caller AND newer.started_at IS NOT NULL
    WHERE preview.state IN ('checking', 'checked')
    GROUP BY preview.id
) outdated ON outdated.id = b.id
SET b.outdated_by = outdated.newer_id;
/* [jooq ignore stop] */

-- The host to which an account's refunds are sent, for providers that only their idempotency keys protect (UsedSettings).
CREATE TABLE provider_hosts (
    provider         VARCHAR(32)  NOT NULL,
    provider_account VARCHAR(128) NOT NULL,
    host             VARCHAR(255) NOT NULL,
    CONSTRAINT pk_provider_hosts PRIMARY KEY (provider, provider_account)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

-- The successful captures that a provider has reported by webhook, if its API cannot show a payment (Captures).
CREATE TABLE captures (
    provider            VARCHAR(32)  NOT NULL,
    provider_account    VARCHAR(128) NOT NULL,
    provider_payment_id VARCHAR(255) NOT NULL,
    capture_id          VARCHAR(255) NOT NULL,
    amount_minor        BIGINT       NOT NULL,
    currency            CHAR(3)      NOT NULL,
    CONSTRAINT pk_captures PRIMARY KEY (provider, provider_account, provider_payment_id, capture_id)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

-- The ID that the caller registered, if we have replaced it with the payment's canonical ID (PaymentRegistry).
ALTER TABLE payments ADD COLUMN registered_provider_id VARCHAR(255) NULL;

-- Whether the rules may load the refunds whose column summed is true as one sum (PaymentBooks.canSumRefunds).
ALTER TABLE payments ADD COLUMN can_sum_refunds BOOLEAN NOT NULL DEFAULT TRUE;
UPDATE payments SET can_sum_refunds = FALSE WHERE NOT only_ordinary_refunds;
