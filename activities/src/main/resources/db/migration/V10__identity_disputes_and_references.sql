-- Tells this database from every other that uses the same Temporal server (one row).
CREATE TABLE database_id (
    id CHAR(36) NOT NULL,
    CONSTRAINT pk_database_id PRIMARY KEY (id)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
/* [jooq ignore start] */
INSERT INTO database_id VALUES (UUID());
/* [jooq ignore stop] */

-- What providers told of disputes: at most one row for "opened" and one for "won", in any order. Append-only.
CREATE TABLE payment_disputes (
    provider            VARCHAR(32)  NOT NULL,
    provider_account    VARCHAR(128) NOT NULL,
    provider_payment_id VARCHAR(255) NOT NULL,
    dispute_id          VARCHAR(255) NOT NULL,
    won                 BOOLEAN      NOT NULL,
    heard_at            DATETIME(6)  NOT NULL,
    CONSTRAINT pk_payment_disputes PRIMARY KEY (provider, provider_account, provider_payment_id, dispute_id, won)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

-- Orphans that a person has explained. Append-only.
CREATE TABLE dismissed_orphans (
    observation_id BIGINT       NOT NULL,
    dismissed_by   VARCHAR(128) NOT NULL,
    reason         VARCHAR(500) NOT NULL,
    at             DATETIME(6)  NOT NULL,
    CONSTRAINT pk_dismissed_orphans PRIMARY KEY (observation_id)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

-- The number by which the customer's bank finds the refund, such as an ARN.
ALTER TABLE provider_observations ADD COLUMN bank_reference VARCHAR(255) NULL;
CREATE INDEX ix_provider_observations_bank_reference ON provider_observations (bank_reference);

-- Both are null unless the money moved in another currency than was ordered.
-- counted_minor is what the refund then takes from the payment's balance, in the payment's currency.
ALTER TABLE review_resolutions ADD COLUMN moved_currency CHAR(3) NULL;
ALTER TABLE payment_refunds ADD COLUMN counted_minor BIGINT NULL;
