-- Version 0.4.0. Version 0.3.0 would pay a replaced batch, so this is a major version, on which it does not start.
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

-- The forms that were submitted at the desk, so that a repeat gets the outcome of the first submission (SubmittedForms).
CREATE TABLE desk_forms (
    -- A SHA-256 hash of the form's random ID, its operator and its content.
    id         CHAR(64)    NOT NULL,
    -- Encrypted like a session. Null while the form is being processed, or if it has failed.
    outcome    MEDIUMBLOB  NULL,
    expires_at DATETIME(6) NOT NULL,
    CONSTRAINT pk_desk_forms PRIMARY KEY (id)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

CREATE INDEX ix_desk_forms_expires ON desk_forms (expires_at);

-- Money that went to a customer (a positive amount), or a negative row that takes such a row back in full (Movement). So the rows of one
-- outflow alternate in sign, and its last row says what it counts for now. Append-only, and free of personal data.
CREATE TABLE money_movements (
    id                BIGINT       NOT NULL AUTO_INCREMENT,
    outflow_id        BIGINT       NOT NULL,
    kind              VARCHAR(16)  NOT NULL,
    type              VARCHAR(16)  NOT NULL,
    caller            VARCHAR(64)  NOT NULL,
    payment_id        VARCHAR(128) NOT NULL,
    -- The refund that the money pays; null if it pays none of ours.
    job_id            BIGINT       NULL,
    amount_minor      BIGINT       NOT NULL,
    currency          CHAR(3)      NOT NULL,
    -- A copy of a positive amount that no refund requested, such as 30.01 paid for 30.00. Only the search by amount reads it.
    unrequested_minor BIGINT       NULL,
    recorded_at       DATETIME(6)  NOT NULL,
    -- The earliest time by which we know that the money had moved.
    occurred_at       DATETIME(6)  NOT NULL,
    CONSTRAINT pk_money_movements PRIMARY KEY (id)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

CREATE INDEX ix_money_movements_recorded ON money_movements (recorded_at);
CREATE INDEX ix_money_movements_caller ON money_movements (caller, recorded_at);
CREATE INDEX ix_money_movements_occurred ON money_movements (occurred_at);
CREATE INDEX ix_money_movements_outflow ON money_movements (outflow_id);
CREATE INDEX ix_money_movements_payment ON money_movements (caller, payment_id, job_id);
CREATE INDEX ix_money_movements_unrequested ON money_movements (unrequested_minor);

/* [jooq ignore start] */
-- The money that earlier versions recorded. An outflow has up to three steps:
--  1. it was paid, and
--  2. it came back, or was dismissed. A refund that failed without ever succeeding has neither step;
--  3. it counts now.
-- An outflow keeps only its latest times. If a returned refund was paid after all, refund_transitions has the earlier ones.
-- The transaction that records a return reads the clock for the refund before it does so for the outflow, hence the five seconds.
INSERT INTO money_movements
    (outflow_id, kind, type, caller, payment_id, job_id, amount_minor, currency, unrequested_minor, recorded_at, occurred_at)
SELECT id, movement_kind,
    CASE
        WHEN step <> 2 THEN 'paid'
        WHEN proven = 'failed' OR kind = 'transfer' OR (kind = 'refund' AND job_id IS NOT NULL) THEN 'returned'
        ELSE 'corrected' END,
    caller, payment_id, job_id, IF(step = 2, -amount_minor, amount_minor), currency,
    IF(step = 2 OR is_as_requested, NULL, amount_minor), step_at,
    IF(step = 1 OR (step = 3 AND NOT is_paid_again), LEAST(step_at, COALESCE(created_no_later_than, step_at)), step_at)
FROM (
    SELECT known.*, step,
        CASE
            WHEN is_paid_again THEN CASE step WHEN 1 THEN succeeded_at WHEN 2 THEN returned_at ELSE IF(counts, confirmed_at, NULL) END
            WHEN step = 3 THEN IF(counts, paid_at, NULL)
            WHEN has_come_back THEN IF(step = 1, LEAST(paid_at, ended_at), ended_at) END AS step_at
    FROM (
        SELECT o.*, r.succeeded_at, r.returned_at,
            CASE
                WHEN o.source = 'history' THEN 'earlier_refund'
                WHEN o.kind = 'dispute' THEN 'chargeback'
                WHEN o.kind = 'transfer' THEN 'manual_payout'
                WHEN o.kind = 'unexplained' THEN 'unexplained'
                WHEN o.job_id IS NULL OR o.source = 'caller' THEN 'external_refund'
                ELSE 'refund' END AS movement_kind,
            j.amount_minor <=> o.amount_minor AND j.currency <=> o.currency AS is_as_requested,
            o.state = 'confirmed' AND (o.kind = 'dispute' OR NOT o.proven <=> 'pending') AS counts,
            IF(o.source IN ('history', 'caller'), o.confirmed_at, COALESCE(o.booked_at, o.confirmed_at)) AS paid_at,
            COALESCE(o.reversed_at, r.returned_at, o.counted_at) AS ended_at,
            o.state <> 'confirmed' AND (o.job_id IS NULL OR o.kind <> 'refund' OR o.booked_at IS NOT NULL
                OR o.reversed_at BETWEEN r.succeeded_at AND r.returned_at + INTERVAL 5 SECOND)
                AND NOT (o.job_id IS NULL AND o.kind = 'refund' AND o.proven <=> 'failed' AND (
                    SELECT MAX(seen.outcome = 'pending') AND NOT MAX(seen.outcome = 'succeeded') FROM provider_observations seen
                    WHERE seen.provider = o.provider AND seen.provider_account = o.provider_account
                        AND seen.provider_refund_id = o.reference) IS TRUE) AS has_come_back,
            (o.state = 'confirmed' AND o.booked_at IS NOT NULL AND o.confirmed_at > r.returned_at AND NOT EXISTS (
                SELECT 1 FROM outflows other
                WHERE other.caller = o.caller AND other.payment_id = o.payment_id AND other.job_id = o.job_id
                    AND other.reversed_at BETWEEN r.succeeded_at AND r.returned_at + INTERVAL 5 SECOND)) IS TRUE AS is_paid_again
        FROM outflows o
        LEFT JOIN refund_jobs j ON j.id = o.job_id
        LEFT JOIN (
            SELECT job_id, MIN(IF(to_state = 'succeeded', at, NULL)) AS succeeded_at, MIN(IF(to_state = 'returned', at, NULL)) AS returned_at
            FROM refund_transitions
            GROUP BY job_id
            HAVING succeeded_at <= returned_at
        ) r ON r.job_id = o.job_id
        WHERE o.caller IS NOT NULL AND o.confirmed_at IS NOT NULL AND o.amount_minor > 0 AND o.source <> 'uncollected'
    ) known
    CROSS JOIN (SELECT 1 AS step UNION SELECT 2 UNION SELECT 3) steps
) earlier
WHERE step_at IS NOT NULL
ORDER BY step_at, step;
/* [jooq ignore stop] */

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
