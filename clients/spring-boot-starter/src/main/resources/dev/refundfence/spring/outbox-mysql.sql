-- The payments and refunds that this service has decided, and how far each has come. Times are milliseconds since 1970.
CREATE TABLE IF NOT EXISTS refund_outbox (
    -- 'payment' or 'refund'.
    kind          VARCHAR(8)   NOT NULL,
    -- The refund's key, or a hash of the payment's body. Case matters.
    name          VARCHAR(128) NOT NULL,
    payment_id    VARCHAR(128) NOT NULL,
    -- The order, as JSON.
    body          MEDIUMTEXT   NOT NULL,
    -- The W3C trace in which the row was added, if any.
    traceparent   VARCHAR(55)  NULL,
    -- Whether the refund service has stored it.
    delivered     BOOLEAN      NOT NULL DEFAULT FALSE,
    -- Whether the service has refused it without storing anything, so that the shop may correct it.
    refused       BOOLEAN      NOT NULL DEFAULT FALSE,
    -- The outcome that the listeners heard last.
    heard         VARCHAR(255) NULL,
    -- Raised by each claim. A write names its attempt, so a relay that wakes late changes nothing.
    attempt       BIGINT       NOT NULL DEFAULT 0,
    -- Why the last attempt failed.
    problem       VARCHAR(500) NULL,
    -- Set while it is undelivered or has a problem.
    waiting_since BIGINT       NULL,
    created_at    BIGINT       NOT NULL,
    -- Null when nothing is left to do.
    due_at        BIGINT       NULL,
    -- When due_at last became null. The retention counts from then.
    finished_at   BIGINT       NULL,
    PRIMARY KEY (kind, name),
    INDEX refund_outbox_payment (payment_id, kind),
    INDEX refund_outbox_due (due_at),
    INDEX refund_outbox_waiting (waiting_since),
    INDEX refund_outbox_finished (finished_at)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
