-- All tables of the ledger. Until the first release, a change of the tables is made in this file.
-- Every text compares byte by byte (utf8mb4_bin): two keys that differ in case are two keys. Every time is UTC.
-- The file is read by the server and by the code generator; what the generator cannot read stays out of it
-- (inline keys, unsigned numbers, comments on columns).

CREATE TABLE wallets (
    scope         VARCHAR(64)  NOT NULL,
    account_id    VARCHAR(128) NOT NULL,
    currency      CHAR(3)      NOT NULL,
    -- What the wallet was made with. Without it the balance could not be recomputed from the entries.
    opening_minor BIGINT       NOT NULL,
    balance_minor BIGINT       NOT NULL,
    created_at    DATETIME(6)  NOT NULL DEFAULT (UTC_TIMESTAMP(6)),
    PRIMARY KEY (scope, account_id),
    CONSTRAINT ck_wallets_not_overdrawn CHECK (balance_minor >= 0),
    CONSTRAINT ck_wallets_opening_in_range CHECK (opening_minor >= 0 AND opening_minor <= 1000000000000000)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

-- The ledger itself: kept for ever, and no row's meaning ever changes. There is deliberately no foreign key to the
-- wallet or from a refund to its debit: one would take locks outside the order own entry, debit, wallet.
CREATE TABLE wallet_tx (
    scope          VARCHAR(64)   NOT NULL,
    tx_id          VARCHAR(128)  NOT NULL,
    op             VARCHAR(16)   NOT NULL,
    account_id     VARCHAR(128)  NOT NULL,
    -- What was asked for. A tombstone stands for a debit that nobody has seen yet: its amount is 0.
    amount_minor   BIGINT        NOT NULL,
    currency       CHAR(3)       NOT NULL,
    -- SHA-256 of the request's meaning in hexadecimal; null in a tombstone, which answers any debit.
    request_hash   CHAR(64)      NULL,
    -- PENDING from the insert until the decision.
    status         VARCHAR(32)   NOT NULL,
    -- The answer as JSON, so that a replay says what was said the first time.
    response       VARCHAR(2000) NULL,
    ref_tx         VARCHAR(128)  NULL,
    -- Of a debit: the sum of what its refunds moved. Of a refund: what it moved itself.
    refunded_minor BIGINT        NOT NULL DEFAULT 0,
    -- Of a debit: the sum of its pending refunds. They have moved nothing yet, but no other refund may take their room.
    pending_minor  BIGINT        NOT NULL DEFAULT 0,
    settled_at     DATETIME(6)   NULL,
    created_at     DATETIME(6)   NOT NULL DEFAULT (UTC_TIMESTAMP(6)),
    -- The one line that makes a key book once: whoever inserts first executes, everyone else reads the answer.
    PRIMARY KEY (scope, tx_id),
    CONSTRAINT ck_wallet_tx_op_known CHECK (op IN ('DEBIT', 'REFUND', 'SETTLEMENT')),
    -- These checks repeat what StateTable and Rules imply, so that a bug there ends in an error and not in a row.
    CONSTRAINT ck_wallet_tx_status_of_its_op CHECK (
        (op = 'DEBIT' AND status IN ('PENDING', 'OK', 'INSUFFICIENT_FUNDS', 'CANCELLED'))
        OR (op = 'REFUND' AND status IN ('PENDING', 'OK', 'FAILED', 'RETURNED', 'NOTHING_TO_REFUND', 'EXCEEDS_REFUNDABLE',
            'ALREADY_SETTLED'))
        OR (op = 'SETTLEMENT' AND status IN ('PENDING', 'OK', 'NOTHING_TO_SETTLE', 'ALREADY_REFUNDED', 'ALREADY_SETTLED'))),
    -- A settlement has its debit's amount, which is 0 for a tombstone, and is not known while its key is being taken.
    CONSTRAINT ck_wallet_tx_amount_in_range CHECK (amount_minor <= 1000000000000000
        AND (amount_minor >= 1 OR (amount_minor = 0 AND (status = 'CANCELLED'
            OR (op = 'SETTLEMENT' AND status IN ('PENDING', 'NOTHING_TO_SETTLE')))))),
    CONSTRAINT ck_wallet_tx_not_over_refunded CHECK (refunded_minor >= 0 AND pending_minor >= 0
        AND refunded_minor + pending_minor <= amount_minor),
    CONSTRAINT ck_wallet_tx_only_debits_stand_alone CHECK ((op = 'DEBIT' AND ref_tx IS NULL)
        OR (op <> 'DEBIT' AND ref_tx IS NOT NULL)),
    CONSTRAINT ck_wallet_tx_only_tombstones_have_no_hash CHECK ((status = 'CANCELLED' AND request_hash IS NULL)
        OR (status <> 'CANCELLED' AND request_hash IS NOT NULL)),
    -- A committed entry that is still pending has an answer too, so that a replay has one.
    CONSTRAINT ck_wallet_tx_decided_with_an_answer CHECK (status = 'PENDING' OR response IS NOT NULL),
    CONSTRAINT ck_wallet_tx_settled_or_refunded CHECK (settled_at IS NULL OR (refunded_minor = 0 AND pending_minor = 0)),
    CONSTRAINT ck_wallet_tx_only_booked_entries_move CHECK (status = 'OK'
        OR (refunded_minor = 0 AND pending_minor = 0 AND settled_at IS NULL)),
    -- Only a debit has refunds pending or is settled, and a refund moves all of its amount or nothing.
    CONSTRAINT ck_wallet_tx_moves_what_its_op_moves CHECK (op = 'DEBIT'
        OR (pending_minor = 0 AND settled_at IS NULL
            AND (refunded_minor = 0 OR (op = 'REFUND' AND refunded_minor = amount_minor))))
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

CREATE INDEX ix_wallet_tx_refunds_of_a_debit ON wallet_tx (scope, ref_tx, tx_id);
-- For the recomputation of one wallet's balance.
CREATE INDEX ix_wallet_tx_entries_of_a_wallet ON wallet_tx (scope, account_id);

-- Signatures that were accepted, so that a recorded request cannot be played again. By path as well: the same nonce on
-- another path is another request. Rows are needed as long as the signature would still be taken, and deleted then.
CREATE TABLE request_nonces (
    client  VARCHAR(64)  NOT NULL,
    path    VARCHAR(512) NOT NULL,
    nonce   VARCHAR(64)  NOT NULL,
    seen_at DATETIME(6)  NOT NULL DEFAULT (UTC_TIMESTAMP(6)),
    PRIMARY KEY (client, path, nonce)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

-- For deleting the oldest without reading the others.
CREATE INDEX ix_request_nonces_oldest ON request_nonces (seen_at);

-- What clients are told by webhook. A row is written in the transaction that makes it true, and sent after that commit.
CREATE TABLE webhook_events (
    -- The webhook-id: the same in every try, so that a receiver can tell a repetition.
    id           CHAR(36)      NOT NULL,
    scope        VARCHAR(64)   NOT NULL,
    type         VARCHAR(32)   NOT NULL,
    -- JSON as it is sent; no personal data.
    data         VARCHAR(1000) NOT NULL,
    tries        INT           NOT NULL DEFAULT 0,
    -- When it is due. Null when it is over: delivered, or dead if delivered_at is null as well.
    next_try_at  DATETIME(6)   NULL DEFAULT (UTC_TIMESTAMP(6)),
    delivered_at DATETIME(6)   NULL,
    -- Why the last try failed.
    last_error   VARCHAR(200)  NULL,
    created_at   DATETIME(6)   NOT NULL DEFAULT (UTC_TIMESTAMP(6)),
    PRIMARY KEY (id),
    CONSTRAINT ck_webhook_events_type_known CHECK (type IN ('refund.succeeded', 'refund.failed')),
    CONSTRAINT ck_webhook_events_delivered_is_over CHECK (delivered_at IS NULL OR next_try_at IS NULL)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

-- For the next page of one client: another's backlog is not read.
CREATE INDEX ix_webhook_events_due ON webhook_events (scope, next_try_at);
-- For deleting the oldest without reading the others.
CREATE INDEX ix_webhook_events_oldest ON webhook_events (created_at);
