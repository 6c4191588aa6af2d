-- Money that left a payment other than by one of our refunds.
ALTER TABLE payments ADD COLUMN outside_minor BIGINT NOT NULL DEFAULT 0;
ALTER TABLE payments DROP CONSTRAINT ck_payments_not_over_refunded;
ALTER TABLE payments ADD CONSTRAINT ck_payments_not_over_refunded CHECK
    (outside_minor >= 0 AND reserved_minor + refunded_minor + outside_minor - excess_minor <= captured_minor);

-- The business rows of payments.outside_minor. Written under the payment's lock.
-- reference is the id of the provider's refund, of the dispute or of the transfer.
-- counted_minor is what the row takes from the balance unless it is reversed or ours; counted_at is when that began.
-- A row's outgoing events have the negative of its id in outbox_events.job_id.
CREATE TABLE outside_money (
    id             BIGINT       NOT NULL AUTO_INCREMENT,
    scope          VARCHAR(64)  NOT NULL,
    payment_id     VARCHAR(128) NOT NULL,
    kind           VARCHAR(16)  NOT NULL,
    reference      VARCHAR(255) NOT NULL,
    state          VARCHAR(16)  NOT NULL,
    amount_minor   BIGINT       NULL,
    currency       CHAR(3)      NULL,
    counted_minor  BIGINT       NOT NULL,
    source         VARCHAR(16)  NOT NULL,
    observation_id BIGINT       NULL,
    counted_at     DATETIME(6)  NOT NULL,
    created_at     DATETIME(6)  NOT NULL,
    updated_at     DATETIME(6)  NOT NULL,
    CONSTRAINT pk_outside_money PRIMARY KEY (id),
    CONSTRAINT uk_outside_money_once UNIQUE (scope, payment_id, kind, reference),
    CONSTRAINT ck_outside_money_kind CHECK (kind IN ('refund', 'dispute', 'transfer')),
    CONSTRAINT ck_outside_money_state CHECK (state IN ('reported', 'booked', 'unconfirmed', 'reversed', 'ours')),
    CONSTRAINT ck_outside_money_counted CHECK (counted_minor > 0)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

CREATE INDEX ix_outside_money_reference ON outside_money (reference);

-- A provider's refunds that matched none of ours when they were reported, and their look-ups.
-- A refund may name its payment by two ids, such as Stripe's payment intent and charge.
-- attempt is the fencing token: each look-up and each hint increments it.
CREATE TABLE reported_refunds (
    provider            VARCHAR(32)  NOT NULL,
    provider_account    VARCHAR(128) NOT NULL,
    provider_refund_id  VARCHAR(255) NOT NULL,
    provider_payment_id VARCHAR(255) NULL,
    other_payment_id    VARCHAR(255) NULL,
    amount_minor        BIGINT       NULL,
    currency            CHAR(3)      NULL,
    state               VARCHAR(16)  NOT NULL,
    source              VARCHAR(16)  NOT NULL,
    observation_id      BIGINT       NULL,
    failure_reported    BOOLEAN      NOT NULL DEFAULT FALSE,
    attempt             BIGINT       NOT NULL DEFAULT 0,
    next_look_up_at     DATETIME(6)  NULL,
    first_look_up_at    DATETIME(6)  NULL,
    CONSTRAINT pk_reported_refunds PRIMARY KEY (provider, provider_account, provider_refund_id)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

CREATE INDEX ix_reported_refunds_due ON reported_refunds (provider, provider_account, next_look_up_at);
CREATE INDEX ix_reported_refunds_payment ON reported_refunds (provider_payment_id);
CREATE INDEX ix_reported_refunds_other_payment ON reported_refunds (other_payment_id);

-- Earlier orphans were stored without their payment. A look-up finds it.
/* [jooq ignore start] */
INSERT INTO reported_refunds (provider, provider_account, provider_refund_id, state, source, observation_id, next_look_up_at)
    SELECT o.provider, o.provider_account, o.provider_refund_id, 'reported', MIN(o.kind), MIN(o.id), UTC_TIMESTAMP(6)
    FROM provider_observations o
    WHERE o.job_id IS NULL AND o.provider_refund_id IS NOT NULL AND o.kind IN ('event', 'settlement')
        AND NOT EXISTS (SELECT 1 FROM observation_matches m WHERE m.observation_id = o.id)
    GROUP BY o.provider, o.provider_account, o.provider_refund_id;
/* [jooq ignore stop] */
