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
