-- For PostgreSQL and H2. outbox-mysql.sql explains the columns.
CREATE TABLE IF NOT EXISTS refund_outbox (
    kind                  VARCHAR(8)   NOT NULL,
    name                  VARCHAR(128) NOT NULL,
    payment_id            VARCHAR(128) NOT NULL,
    body                  TEXT         NOT NULL,
    traceparent           VARCHAR(55)  NULL,
    delivered             BOOLEAN      NOT NULL DEFAULT FALSE,
    refused               BOOLEAN      NOT NULL DEFAULT FALSE,
    last_notified_outcome VARCHAR(255) NULL,
    attempt               BIGINT       NOT NULL DEFAULT 0,
    problem               VARCHAR(500) NULL,
    waiting_since         BIGINT       NULL,
    created_at            BIGINT       NOT NULL,
    due_at                BIGINT       NULL,
    finished_at           BIGINT       NULL,
    PRIMARY KEY (kind, name)
);
CREATE INDEX IF NOT EXISTS refund_outbox_payment ON refund_outbox (payment_id, kind);
CREATE INDEX IF NOT EXISTS refund_outbox_due ON refund_outbox (due_at);
CREATE INDEX IF NOT EXISTS refund_outbox_waiting ON refund_outbox (waiting_since);
CREATE INDEX IF NOT EXISTS refund_outbox_finished ON refund_outbox (finished_at);
