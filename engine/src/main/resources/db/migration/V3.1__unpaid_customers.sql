-- Version 0.4.0: every customer who is owed money and was not paid is in the inbox.
-- Version 0.3.0 starts on this schema. The changelog says what to do if it runs after 0.4.0, which stores new codes in rejected_requests.
-- The conventions of V3__baseline.sql apply.

-- The operation key of the inbox item whose place this refund took (UnpaidItems); null for any other refund.
ALTER TABLE refund_jobs ADD COLUMN made_from_key VARCHAR(128) NULL;

-- True if the refund was stored as cancelled, because operators had dismissed its request or made a refund from it. This is not a
-- failure_code, because a file may pay a refund again that was cancelled with a code (SuccessorKeys).
ALTER TABLE refund_jobs ADD COLUMN taken_over BOOLEAN NOT NULL DEFAULT FALSE;

-- Requests whose key already belongs to a different refund (ConflictingRequests). They are not in rejected_requests, because one key can
-- have several, and because a row there ends when its key is taken. The columns mean the same in both tables.
CREATE TABLE conflicting_requests (
    caller            VARCHAR(64)  NOT NULL,
    operation_key     VARCHAR(128) NOT NULL,
    -- A hash of the next three columns.
    request_hash      CHAR(64)     NOT NULL,
    payment_id        VARCHAR(128) NULL,
    amount_minor      BIGINT       NULL,
    currency          CHAR(3)      NULL,
    message           VARCHAR(500) NOT NULL,
    first_rejected_at DATETIME(6)  NOT NULL,
    last_rejected_at  DATETIME(6)  NOT NULL,
    -- When the request left the inbox. The row stays, so that the caller's retries do not bring it back.
    closed_at         DATETIME(6)  NULL,
    CONSTRAINT pk_conflicting_requests PRIMARY KEY (caller, operation_key, request_hash)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

CREATE INDEX ix_conflicting_requests_open ON conflicting_requests (closed_at, caller, payment_id);

-- Earlier versions kept most failed refunds out of the inbox. They enter it now, except:
--  * a batch's refunds, which their batch lists;
--  * those that an operator has marked as handled, or that were waived;
--  * those of a payment that has been given back in full; and
--  * those whose exact amount was refunded afterward. One such refund settles one failed refund, the newest first. A request that was
--    rejected as balance_changed is also settled by a refund of the ten minutes before it, as after a double click.
-- DISTINCT makes MySQL read the subquery before it changes the table.
/* [jooq ignore start] */
UPDATE refund_jobs j
JOIN (
    SELECT DISTINCT f.id
    FROM refund_jobs f
    JOIN payments p ON p.caller = f.caller AND p.payment_id = f.payment_id
    WHERE f.state = 'failed' AND f.waits_for IS NULL AND f.batch_id IS NULL
        AND p.refunded_minor + p.external_minor < p.captured_minor
        AND NOT EXISTS (
            SELECT 1 FROM operator_actions a
            WHERE a.operation_key = f.operation_key AND a.caller = f.caller AND a.action = 'handle_return' AND a.at >= f.closed_at)
        AND NOT EXISTS (SELECT 1 FROM operation_keys k WHERE k.caller = f.caller AND k.operation_key = f.operation_key AND k.waived)
        AND (
            SELECT COUNT(*) FROM refund_jobs r
            WHERE r.caller = f.caller AND r.payment_id = f.payment_id AND r.amount_minor = f.amount_minor
                AND r.state NOT IN ('failed', 'cancelled', 'paid_another_way')
                AND r.created_at >= f.created_at - INTERVAL IF(f.failure_code = 'balance_changed', 10, 0) MINUTE
        ) + (
            SELECT COUNT(*) FROM outflows o
            WHERE o.caller = f.caller AND o.payment_id = f.payment_id AND o.job_id IS NULL AND o.amount_minor = f.amount_minor
                AND o.state = 'confirmed' AND o.kind IN ('refund', 'transfer') AND o.counted_at >= f.created_at
        ) <= (
            SELECT COUNT(*) FROM refund_jobs n
            WHERE n.caller = f.caller AND n.payment_id = f.payment_id AND n.amount_minor = f.amount_minor
                AND n.state = 'failed' AND NOT n.rejected AND n.id > f.id
        )
) unpaid ON unpaid.id = j.id
SET j.waits_for = 'unpaid', j.waiting_since = j.closed_at;
/* [jooq ignore stop] */
