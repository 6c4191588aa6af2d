-- From 0.1.0 to 0.2. All instances must be stopped, which Schema checks: 0.1.0 cannot read what this version writes.
-- This file was released with version 0.2.0 and never changes. Change a table in a new migration (CONTRIBUTING.md).
-- The jooq comments hide changes of data from the code generator.

/* [jooq ignore start] */

-- An operator's refund that has ended unpaid stays in the inbox. Those that operators ended themselves do not.
-- A batch has one item for all its lines: see counted_failures below.
UPDATE refund_jobs
SET waits_for = 'unpaid', waiting_since = closed_at
WHERE state = 'failed' AND requested_by IS NOT NULL AND batch_id IS NULL AND NOT refused
  AND failure_code NOT IN ('paid_another_way', 'confirm_nothing_moved');

UPDATE refund_jobs
SET waits_for = 'unpaid', waiting_since = closed_at
WHERE state = 'cancelled' AND requested_by IS NOT NULL AND batch_id IS NULL AND NOT failure_code <=> 'rejected';

-- The reference of an unnamed chargeback ended in a space, so it shared its row with the payment's unexplained refunds.
UPDATE outflows SET reference = CONCAT(reference, '*') WHERE kind = 'unexplained' AND source = 'bank' AND reference LIKE '% ';

-- 0.1.0 kept the outcome of a successful send only in its reply, until the claim ended.
UPDATE refund_attempts a
JOIN provider_observations o ON o.job_id = a.job_id AND o.dedup_key = CONCAT('send/', a.claim_id)
SET a.outcome = o.outcome
WHERE a.outcome IS NULL AND a.called_at IS NOT NULL;

/* [jooq ignore stop] */

-- How many lines the batch has left unpaid (UnpaidLines). 0 again once somebody has checked them again, or marked them as handled.
ALTER TABLE batches ADD COLUMN unhandled_lines INT NOT NULL DEFAULT 0;
CREATE INDEX ix_batches_unhandled ON batches (unhandled_lines);

-- When the rate, which the provider's 429s have lowered, is back at the limit (Slowdown); null if it was never lowered.
ALTER TABLE provider_controls ADD COLUMN slowed_until DATETIME(6) NULL;

-- The circuit breaker (CircuitBreaker). Since when first sends wait; null while it is closed.
ALTER TABLE provider_controls ADD COLUMN breaker_opened_at DATETIME(6) NULL;
ALTER TABLE provider_controls ADD COLUMN breaker_failed_probes INT NOT NULL DEFAULT 0;
-- When the next probe is due, or else when the latest was admitted; null if the breaker never opened.
ALTER TABLE provider_controls ADD COLUMN breaker_probe_at DATETIME(6) NULL;
-- The refund whose send is the probe, until its result is known.
ALTER TABLE provider_controls ADD COLUMN breaker_probe_job_id BIGINT NULL;

-- A line becomes a refund shortly before its send. Until then, waiting_at is the provider for which it waits, or is empty
-- for a caller's unpaid line whose payment has no note of that yet. batches.accepted_lines counts the lines before the
-- first that waits. batches.cancelled_lines is now set to line_count in one step, when the unsent refunds are closed.
ALTER TABLE batch_verdicts ADD COLUMN waiting_at VARCHAR(32) NULL;
CREATE INDEX ix_batch_verdicts_waiting ON batch_verdicts (batch_id, waiting_at, line);
ALTER TABLE batches DROP COLUMN trial_until;
-- When the check next asks for a payment that its provider has not shown.
ALTER TABLE batches ADD COLUMN check_retry_at DATETIME(6) NULL;

/* [jooq ignore start] */
UPDATE batch_verdicts v
JOIN batches b ON b.id = v.batch_id
SET v.waiting_at = IF(v.verdict IN ('ready', 'looks_repeated'), v.provider, '')
WHERE b.ended_at IS NULL AND v.line > b.accepted_lines AND v.payment_id IS NOT NULL
  AND (v.verdict IN ('ready', 'looks_repeated') OR b.uploaded_by IS NULL);
/* [jooq ignore stop] */

-- A hash of the refunds and outflows that the line's check saw (SeenMoney). Null if the payment was not registered then.
ALTER TABLE batch_verdicts ADD COLUMN seen_money CHAR(32) NULL;

/* [jooq ignore start] */
-- Failures now pause a batch at any time, and not only among its first ten refunds.
UPDATE batches SET pause = 'many_failures' WHERE pause = 'early_failures';
/* [jooq ignore stop] */

-- The hash of a request for all that is left has the word instead of the amount (ValidRefundRequest.hash). The lines of
-- earlier batches get that hash, so that the same line is still a repeat. An erased line no longer says what it asked for,
-- and gets that hash if its refund is of the whole payment.
/* [jooq ignore start] */
UPDATE batch_lines l
JOIN batches b ON b.id = l.batch_id
JOIN refund_jobs j ON j.caller = b.caller AND j.operation_key = l.operation_key AND j.batch_id = b.id
JOIN payments p ON p.caller = j.caller AND p.payment_id = j.payment_id
SET j.request_hash = SHA2(CONCAT(j.payment_id, CHAR(0), 'all', CHAR(0), j.currency), 256)
WHERE l.request LIKE '%"amountMinor":null%' OR (l.content_since IS NULL AND j.amount_minor = p.captured_minor);
/* [jooq ignore stop] */

-- Whether the start has confirmed the lines that look repeated. Batches that 0.1.0 has started pay them.
ALTER TABLE batches ADD COLUMN pays_repeats BOOLEAN NOT NULL DEFAULT TRUE;
-- For a batch that checks another's unpaid lines again: that batch, when the first of the chain was uploaded, and
-- the last of that batch's lines that was looked at. source_line is null once all unpaid lines are copied.
ALTER TABLE batches ADD COLUMN source_id BIGINT NULL;
ALTER TABLE batches ADD COLUMN first_uploaded_at DATETIME(6) NULL;
ALTER TABLE batches ADD COLUMN source_line INT NULL;
-- While unhandled_lines is being counted anew: the last line that was looked at, and the count so far.
ALTER TABLE batches ADD COLUMN recount_line INT NULL;
ALTER TABLE batches ADD COLUMN recount_unpaid INT NOT NULL DEFAULT 0;
CREATE INDEX ix_batches_recount ON batches (recount_line);
-- How many of the batch's refunds had failed or were cancelled at the last count. Null while lines wait for their turn.
ALTER TABLE batches ADD COLUMN counted_failures INT NULL;
-- When an operator last marked the unpaid lines as handled.
ALTER TABLE batches ADD COLUMN handled_at DATETIME(6) NULL;

-- When an earlier batch, which has left a line of this payment unpaid, was uploaded; null if there is none.
ALTER TABLE batch_verdicts ADD COLUMN first_asked_at DATETIME(6) NULL;
ALTER TABLE refund_jobs ADD COLUMN first_asked_at DATETIME(6) NULL;
-- Null unless the preview has warned that the line may be paid already. Then it is the sum that the check saw to have
-- left the payment without us. The refund has that sum only if the start has confirmed the line (ConfirmedMoney).
ALTER TABLE batch_verdicts ADD COLUMN shown_outside_minor BIGINT NULL;
ALTER TABLE refund_jobs ADD COLUMN confirmed_outside_minor BIGINT NULL;
-- Now also finds a payment's lines in all batches.
DROP INDEX ix_batch_verdicts_payment ON batch_verdicts;
CREATE INDEX ix_batch_verdicts_payment ON batch_verdicts (payment_id, batch_id);

/* [jooq ignore start] */
-- A preview of 0.1.0 has not compared its own lines, so a batch that has not started is checked anew.
-- Its fingerprints leave out reason and metadata, and would make two seats of one order look like one line twice.
UPDATE batch_lines l JOIN batches b ON b.id = l.batch_id
SET l.fingerprint = LEFT(SHA2(l.request, 256), 32)
WHERE b.state IN ('checking', 'checked') AND l.request IS NOT NULL;
DELETE v FROM batch_verdicts v JOIN batches b ON b.id = v.batch_id WHERE b.state IN ('checking', 'checked');
UPDATE batches SET state = 'checking', checked_lines = 0, totals = '[]', digest = NULL, changed_at = UTC_TIMESTAMP(6)
WHERE state IN ('checking', 'checked');

-- The batches that have ended get the count of their unpaid lines, as by UnpaidLines.beginCountIfDue. The application does the counting.
UPDATE batches b
SET counted_failures = (SELECT COUNT(*) FROM refund_jobs j WHERE j.batch_id = b.id AND j.batch_status IN ('failed', 'cancelled'))
WHERE started_at IS NOT NULL AND ended_at IS NOT NULL;
UPDATE batches b
SET recount_line = 0, runner_until = UTC_TIMESTAMP(6)
WHERE counted_failures IS NOT NULL AND (counted_failures > 0 OR state = 'cancelled'
    OR EXISTS (SELECT 1 FROM batch_verdicts v WHERE v.batch_id = b.id AND v.verdict = 'refused'));
/* [jooq ignore stop] */

-- A file that waits at the desk while its uploader says which column is which (WaitingFiles). An operator has at most one.
-- It holds personal data, and is deleted when it becomes a batch, or after an hour.
CREATE TABLE waiting_files (
    uploaded_by VARCHAR(128) NOT NULL,
    id          CHAR(36)     NOT NULL,
    -- Counts from 0. The last part is empty, and shows that the file is complete.
    part        INT          NOT NULL,
    name        VARCHAR(200) NOT NULL,
    content     MEDIUMBLOB   NOT NULL,
    created_at  DATETIME(6)  NOT NULL,
    CONSTRAINT pk_waiting_files PRIMARY KEY (uploaded_by, id, part)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

CREATE INDEX ix_waiting_files_created ON waiting_files (created_at);

-- Witnesses of commits (Witnesses). Each transaction of a process raises a counter that no other transaction is using, so
-- a process has as many rows as it has had commits under way at once. A lower value than the process remembers proves a loss.
CREATE TABLE commit_counters (
    instance CHAR(36) NOT NULL,
    slot     INT      NOT NULL,
    commits  BIGINT   NOT NULL,
    CONSTRAINT pk_commit_counters PRIMARY KEY (instance, slot)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

-- One row, which each transaction reads under a shared lock before it commits (Seal). It stops all writes for a planned move.
CREATE TABLE database_seal (
    id            INT         NOT NULL,
    -- Random. Temporal gets it while the calls in flight end, so before sealed_at is set.
    token         CHAR(36)    NULL,
    -- Until then no refund is claimed. A seal that is not completed by then is forgotten.
    sealing_until DATETIME(6) NULL,
    -- Both are null unless the database is sealed.
    sealed_at     DATETIME(6) NULL,
    sealed_server VARCHAR(64) NULL,
    -- A digest of each table's highest key at the seal. A dump whose loading broke off has other keys.
    keys_digest   CHAR(36)    NULL,
    -- Random, and written when unsealing begins. Temporal gives the token to this value, which a reloaded backup lacks.
    opener        CHAR(36)    NULL,
    -- The end of the latest seal; null if there was none.
    unsealed_at   DATETIME(6) NULL,
    CONSTRAINT pk_database_seal PRIMARY KEY (id),
    CONSTRAINT ck_database_seal_one_row CHECK (id = 1)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

-- When an instance found the tables on another server. Set only while that is the sole reason for unadopted, so while every
-- instance may yet find all its commits there. checked_until then says where a loss would begin.
ALTER TABLE database_identity ADD COLUMN server_changed_at DATETIME(6) NULL;
-- The server on which the process last looked for its commits.
ALTER TABLE heartbeats ADD COLUMN server VARCHAR(64) NULL;
-- When another process marked this one as gone for its silence. Null if it runs, or has stopped in order.
ALTER TABLE heartbeats ADD COLUMN written_off_at DATETIME(6) NULL;
-- How often the tables have changed their server without a loss. Temporal has the count too, which stops an old primary.
ALTER TABLE database_identity ADD COLUMN moves BIGINT NOT NULL DEFAULT 0;

-- When the gap of closed_epoch was closed. Null if version 0.1.0 closed it, whose operators vouched for no repeated requests.
ALTER TABLE closed_webhook_gaps ADD COLUMN closed_at DATETIME(6) NULL;

-- The fields that the provider's adapter has declared, such as reverse_transfer. An erasure removes them.
ALTER TABLE refund_jobs ADD COLUMN provider_fields JSON NULL;
-- Whether the account sent metadata to its provider when the refund was accepted.
ALTER TABLE refund_jobs ADD COLUMN sends_metadata BOOLEAN NOT NULL DEFAULT FALSE;
-- Tells a repeated request from one with other fields for the provider, also after an erasure (SentFields). Empty if the
-- request had none. Null if they are not compared, because 0.1.0 has stored the refund or another system has made it.
ALTER TABLE refund_jobs ADD COLUMN sent_fields_hash VARCHAR(64) NULL;
-- Two operators have decided that the refund takes nothing back from the payment's seller.
ALTER TABLE refund_jobs ADD COLUMN without_reversal BOOLEAN NOT NULL DEFAULT FALSE;

/* [jooq ignore start] */
-- Replaced by erase_refund_jobs_v2.
DROP PROCEDURE IF EXISTS erase_refund_jobs;
/* [jooq ignore stop] */

-- The seller's account at the provider that holds the payment, such as a Stripe Connect account; null for the merchant's own payment.
-- Every call about the payment names it. It cannot change once a refund was sent.
ALTER TABLE payments ADD COLUMN seller VARCHAR(128) NULL;
ALTER TABLE batch_verdicts ADD COLUMN seller VARCHAR(128) NULL;

-- Each refund and decision that one operator has made without a second (AloneLimits). The audit log says who and when.
CREATE TABLE acts_alone (
    id                  BIGINT       NOT NULL AUTO_INCREMENT,
    -- The payment as its provider knows it, so that registering it under another caller or id does not renew its limit.
    provider            VARCHAR(32)  NOT NULL,
    provider_account    VARCHAR(128) NOT NULL,
    provider_payment_id VARCHAR(255) NOT NULL,
    -- Null for a decision about the payment.
    operation_key       VARCHAR(128) NULL,
    amount_minor        BIGINT       NOT NULL,
    currency            CHAR(3)      NOT NULL,
    CONSTRAINT pk_acts_alone PRIMARY KEY (id),
    CONSTRAINT ck_acts_alone_amount CHECK (amount_minor > 0)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

CREATE INDEX ix_acts_alone_payment ON acts_alone (provider_payment_id);

-- The sum of one day's acts_alone. utc_day is the midnight at which the day begins.
CREATE TABLE daily_totals_alone (
    currency    CHAR(3)     NOT NULL,
    utc_day     DATETIME(6) NOT NULL,
    total_minor BIGINT      NOT NULL,
    CONSTRAINT pk_daily_totals_alone PRIMARY KEY (currency, utc_day)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

-- How many differences the file's statement had open at its last count, for the inbox (OpenDifferences).
ALTER TABLE settlement_files ADD COLUMN open_differences BIGINT NOT NULL DEFAULT 0;
-- When they are next counted. Null before the comparison has ended, and once none is open or may yet open by the passing of time.
ALTER TABLE settlement_files ADD COLUMN count_due_at DATETIME(6) NULL;
CREATE INDEX ix_settlement_files_count_due ON settlement_files (count_due_at);

/* [jooq ignore start] */
UPDATE settlement_files SET count_due_at = UTC_TIMESTAMP(6) WHERE compared_at > UTC_TIMESTAMP(6) - INTERVAL 35 DAY;
/* [jooq ignore stop] */

-- One row: which of the inbox's entries the chat has been told of (AnnouncedEntries).
CREATE TABLE announced_entries (
    id          INT         NOT NULL,
    -- A line for each entry, with a hash of its identity and its size.
    entries     MEDIUMTEXT  NOT NULL,
    -- How many notices were begun. Every update names it, so that of several instances only one sends the next.
    notices     BIGINT      NOT NULL,
    -- No further notice is begun before this time.
    quiet_until DATETIME(6) NOT NULL,
    CONSTRAINT pk_announced_entries PRIMARY KEY (id),
    CONSTRAINT ck_announced_entries_one_row CHECK (id = 1)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

-- One row for each entry of a refund's metadata, by which operators find the refund (MetadataIndex). The hash covers the entry's
-- name and its value in lower case. created_at is the refund's. An erasure deletes the refund's rows.
CREATE TABLE metadata_index (
    job_id     BIGINT      NOT NULL,
    entry_hash CHAR(32)    NOT NULL,
    created_at DATETIME(6) NOT NULL,
    CONSTRAINT pk_metadata_index PRIMARY KEY (job_id, entry_hash)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

/* [jooq ignore start] */
INSERT INTO metadata_index (job_id, entry_hash, created_at)
SELECT DISTINCT j.id, LEFT(SHA2(CONCAT(entry.name, '=',
    LOWER(TRIM(JSON_UNQUOTE(JSON_EXTRACT(j.metadata, CONCAT('$.', JSON_QUOTE(entry.name))))))), 256), 32), j.created_at
FROM refund_jobs j,
    JSON_TABLE(JSON_KEYS(j.metadata), '$[*]' COLUMNS (name VARCHAR(500) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin PATH '$')) entry
WHERE j.metadata IS NOT NULL;
/* [jooq ignore stop] */

CREATE INDEX ix_metadata_index_entry ON metadata_index (entry_hash, created_at, job_id);

-- Another id by which somebody has named a payment, such as Stripe's ch_1 for pi_1. Only the search reads it. Append-only.
CREATE TABLE payment_aliases (
    alias               VARCHAR(255) NOT NULL,
    provider            VARCHAR(32)  NOT NULL,
    provider_account    VARCHAR(128) NOT NULL,
    provider_payment_id VARCHAR(255) NOT NULL,
    CONSTRAINT pk_payment_aliases PRIMARY KEY (alias, provider, provider_account)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

-- The caller to which move_payment gives the payment; null for every other resolution.
ALTER TABLE review_resolutions ADD COLUMN to_caller VARCHAR(64) NULL;
