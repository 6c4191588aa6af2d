-- All tables of the ledger.
-- This file was released with version 0.1.0 and never changes. Change a table in a new migration (CONTRIBUTING.md).
-- Text is compared byte by byte (utf8mb4_bin), so keys are case-sensitive. All times are in UTC.
-- jOOQ's code generator also reads this file, so it avoids what the generator cannot parse: inline keys, unsigned
-- numbers and COMMENT clauses.

CREATE TABLE wallets (
    caller        VARCHAR(64)  NOT NULL,
    account_id    VARCHAR(128) NOT NULL,
    currency      CHAR(3)      NOT NULL,
    -- The opening balance. `ledger verify` recomputes the balance from it and the entries.
    opening_minor BIGINT       NOT NULL,
    balance_minor BIGINT       NOT NULL,
    created_at    DATETIME(6)  NOT NULL DEFAULT (UTC_TIMESTAMP(6)),
    PRIMARY KEY (caller, account_id),
    CONSTRAINT ck_wallets_not_overdrawn CHECK (balance_minor >= 0),
    CONSTRAINT ck_wallets_opening_in_range CHECK (opening_minor >= 0 AND opening_minor <= 1000000000000000)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

-- One row for each debit, refund and settlement (an entry). Rows are never deleted. There is no foreign key to the wallet
-- or from a refund to its debit, because it would break the lock order: first the entry, then its debit, then the wallet.
CREATE TABLE wallet_tx (
    caller         VARCHAR(64)   NOT NULL,
    tx_id          VARCHAR(128)  NOT NULL,
    op             VARCHAR(16)   NOT NULL,
    account_id     VARCHAR(128)  NOT NULL,
    -- The requested amount. It is 0 in a tombstone: the cancelled debit that a refund inserts if its debit has not arrived.
    amount_minor   BIGINT        NOT NULL,
    currency       CHAR(3)       NOT NULL,
    -- SHA-256 of the request's fields, to detect a reused key. Null in a tombstone, which matches any debit.
    request_hash   CHAR(64)      NULL,
    -- PENDING until the inserting transaction has decided the entry. Only a refund can be committed as PENDING.
    status         VARCHAR(32)   NOT NULL,
    -- The result as JSON, which a repeated request gets again.
    response       VARCHAR(2000) NULL,
    ref_tx         VARCHAR(128)  NULL,
    -- Of a debit: the sum of what its refunds moved. Of a refund: what it moved itself.
    refunded_minor BIGINT        NOT NULL DEFAULT 0,
    -- Of a debit: the sum of its pending refunds. They have moved nothing yet, but their amount is reserved.
    pending_minor  BIGINT        NOT NULL DEFAULT 0,
    settled_at     DATETIME(6)   NULL,
    created_at     DATETIME(6)   NOT NULL DEFAULT (UTC_TIMESTAMP(6)),
    -- This key makes a request book once: the first insert executes it, and every later one reads the stored result.
    PRIMARY KEY (caller, tx_id),
    CONSTRAINT ck_wallet_tx_op_known CHECK (op IN ('DEBIT', 'REFUND', 'SETTLEMENT')),
    -- These checks repeat what StateTable and Rules imply, so that a bug there causes an error and not a wrong row.
    CONSTRAINT ck_wallet_tx_status_of_its_op CHECK (
        (op = 'DEBIT' AND status IN ('PENDING', 'OK', 'INSUFFICIENT_FUNDS', 'CANCELLED'))
        OR (op = 'REFUND' AND status IN ('PENDING', 'OK', 'FAILED', 'RETURNED', 'NOTHING_TO_REFUND', 'EXCEEDS_REFUNDABLE',
            'ALREADY_SETTLED'))
        OR (op = 'SETTLEMENT' AND status IN ('PENDING', 'OK', 'NOTHING_TO_SETTLE', 'ALREADY_REFUNDED', 'ALREADY_SETTLED'))),
    -- A settlement has its debit's amount, which is 0 for a tombstone. It is also 0 until the debit has been read.
    CONSTRAINT ck_wallet_tx_amount_in_range CHECK (amount_minor <= 1000000000000000
        AND (amount_minor >= 1 OR (amount_minor = 0 AND (status = 'CANCELLED'
            OR (op = 'SETTLEMENT' AND status IN ('PENDING', 'NOTHING_TO_SETTLE')))))),
    CONSTRAINT ck_wallet_tx_not_over_refunded CHECK (refunded_minor >= 0 AND pending_minor >= 0
        AND refunded_minor + pending_minor <= amount_minor),
    CONSTRAINT ck_wallet_tx_only_debits_stand_alone CHECK ((op = 'DEBIT' AND ref_tx IS NULL)
        OR (op <> 'DEBIT' AND ref_tx IS NOT NULL)),
    CONSTRAINT ck_wallet_tx_only_tombstones_have_no_hash CHECK ((status = 'CANCELLED' AND request_hash IS NULL)
        OR (status <> 'CANCELLED' AND request_hash IS NOT NULL)),
    -- PENDING is exempt, because an entry is inserted before its result is known.
    CONSTRAINT ck_wallet_tx_decided_with_an_answer CHECK (status = 'PENDING' OR response IS NOT NULL),
    CONSTRAINT ck_wallet_tx_settled_or_refunded CHECK (settled_at IS NULL OR (refunded_minor = 0 AND pending_minor = 0)),
    CONSTRAINT ck_wallet_tx_only_booked_entries_move CHECK (status = 'OK'
        OR (refunded_minor = 0 AND pending_minor = 0 AND settled_at IS NULL)),
    -- Only a debit has refunds pending or is settled, and a refund moves all of its amount or nothing.
    CONSTRAINT ck_wallet_tx_moves_what_its_op_moves CHECK (op = 'DEBIT'
        OR (pending_minor = 0 AND settled_at IS NULL
            AND (refunded_minor = 0 OR (op = 'REFUND' AND refunded_minor = amount_minor))))
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

CREATE INDEX ix_wallet_tx_refunds_of_a_debit ON wallet_tx (caller, ref_tx, tx_id);
-- For the recomputation of one wallet's balance.
CREATE INDEX ix_wallet_tx_entries_of_a_wallet ON wallet_tx (caller, account_id);

-- The nonces of accepted signatures, so that a recorded request cannot be replayed. The same nonce on another path is
-- another request. A row is deleted once its signature is too old to be accepted.
CREATE TABLE request_nonces (
    caller  VARCHAR(64)  NOT NULL,
    path    VARCHAR(512) NOT NULL,
    nonce   VARCHAR(64)  NOT NULL,
    seen_at DATETIME(6)  NOT NULL DEFAULT (UTC_TIMESTAMP(6)),
    PRIMARY KEY (caller, path, nonce)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

-- For deleting the oldest rows without a table scan.
CREATE INDEX ix_request_nonces_oldest ON request_nonces (seen_at);

-- The outbox of webhooks. A row is written in the transaction that decides its refund, and sent after that commit.
CREATE TABLE webhook_events (
    -- The header webhook-id. It is the same in every try, so that a receiver can drop duplicates.
    id           CHAR(36)      NOT NULL,
    caller       VARCHAR(64)   NOT NULL,
    type         VARCHAR(32)   NOT NULL,
    -- JSON as it is sent; no personal data.
    data         VARCHAR(1000) NOT NULL,
    tries        INT           NOT NULL DEFAULT 0,
    -- When the next try is due. Null once the event is delivered, or given up (then delivered_at is null too).
    next_try_at  DATETIME(6)   NULL DEFAULT (UTC_TIMESTAMP(6)),
    delivered_at DATETIME(6)   NULL,
    -- Why the last try failed.
    last_error   VARCHAR(200)  NULL,
    created_at   DATETIME(6)   NOT NULL DEFAULT (UTC_TIMESTAMP(6)),
    PRIMARY KEY (id),
    CONSTRAINT ck_webhook_events_type_known CHECK (type IN ('refund.succeeded', 'refund.failed')),
    CONSTRAINT ck_webhook_events_delivered_is_over CHECK (delivered_at IS NULL OR next_try_at IS NULL)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

-- For one caller's due events, without reading another caller's backlog.
CREATE INDEX ix_webhook_events_due ON webhook_events (caller, next_try_at);
-- For deleting the oldest rows without a table scan.
CREATE INDEX ix_webhook_events_oldest ON webhook_events (created_at);
