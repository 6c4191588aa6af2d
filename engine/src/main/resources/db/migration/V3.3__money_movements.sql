-- Version 0.4.0: one list of money movements, which every total of paid money sums (docs/how-to/export-movements.md).
-- Version 0.3.0 starts on this schema, but adds no movements. Running migrate again adds those that it left out.
-- The conventions of V3__baseline.sql apply.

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
