-- A payment at a provider has one owner: else any caller who knows its id could register and refund it.
-- Fails, and names the payment, where two callers have registered one already (docs/security.md says what to do).
ALTER TABLE payments ADD CONSTRAINT uk_payments_one_owner UNIQUE (provider, provider_account, provider_payment_id);
ALTER TABLE payments DROP CONSTRAINT uk_payments_at_provider;

-- What was accepted from a caller that has limits. utc_day is the midnight at which the day begins.
CREATE TABLE daily_totals (
    scope          VARCHAR(64) NOT NULL,
    currency       CHAR(3)     NOT NULL,
    utc_day        DATETIME(6) NOT NULL,
    accepted_minor BIGINT      NOT NULL,
    CONSTRAINT pk_daily_totals PRIMARY KEY (scope, currency, utc_day)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
