-- All tables of the refund processor, for MySQL 8.4 or newer and MariaDB 11.4 or newer. Start with refund_jobs.
-- This file was released with version 0.1.0 and never changes. Change a table in a new migration (CONTRIBUTING.md).
--
-- Text is compared byte for byte (utf8mb4_bin), so A and a are two keys.
-- Times are UTC and come from the database's own clock. Amounts are integer minor units, such as cents.
-- There are no foreign keys, because their shared locks deadlock concurrent refunds of one payment (docs/reference/sql.md).
-- ./refunds verify checks what they would.
-- The application's user may neither update nor delete the rows of a table that is called append-only here
-- (db/grants/afterMigrate.sql).
-- A table with content_since has text that may be personal. The column says when that text was stored, and is null once a
-- procedure of db/procedures has erased the text (docs/how-to/retention.md). Nothing else changes an append-only row.
-- jOOQ generates its classes from this file, and skips what is marked for it to ignore.


-- Refunds and their fence -------------------------------------------------------------------------------------------

-- One refund, identified by its caller and its operation key.
-- Each claim raises attempt, and every later write names state, attempt and claim_id in its WHERE clause: the fence.
CREATE TABLE refund_jobs (
    id                 BIGINT       NOT NULL AUTO_INCREMENT,

    -- The refund request. Only an erasure changes it, by removing reason and metadata.
    -- request_hash tells a repeated request from a different one under the same key.
    caller             VARCHAR(64)  NOT NULL,
    operation_key      VARCHAR(128) NOT NULL,
    request_hash       CHAR(64)     NOT NULL,
    payment_id         VARCHAR(128) NOT NULL,
    provider           VARCHAR(32)  NOT NULL,
    provider_account   VARCHAR(128) NOT NULL,
    -- The idempotency key that the provider sees. It is replaced only if it would just get the old refusal again (KeyRenewal).
    provider_key       VARCHAR(64)  NOT NULL,
    amount_minor       BIGINT       NOT NULL,
    currency           CHAR(3)      NOT NULL,
    reason             VARCHAR(500) NULL,
    metadata           JSON         NULL,
    approval_required  BOOLEAN      NOT NULL DEFAULT FALSE,
    -- The operator who requested the refund; null if its caller did.
    requested_by       VARCHAR(128) NULL,
    -- The request named its payment by the provider's id, so the refund must not move to another payment if that id is corrected.
    named_by_provider_payment_id BOOLEAN      NOT NULL DEFAULT FALSE,
    -- The request was marked as one of many that can wait, so single refunds are sent first.
    bulk               BOOLEAN      NOT NULL DEFAULT FALSE,
    -- The batch that the refund is a line of, and when that batch was uploaded; null for a single refund.
    batch_id           BIGINT       NULL,
    uploaded_at        DATETIME(6)  NULL,
    -- If an approver has approved that batch: the digest of what is sent (Holds), and the id of the payment's newest refund
    -- when the line was checked, or 0. A single refund has both in review_resolutions.
    approved_digest    CHAR(64)     NULL,
    newest_checked     BIGINT       NULL,

    -- The fence. Another claim may take the refund over after lease_until.
    state              VARCHAR(16)  NOT NULL,
    attempt            BIGINT       NOT NULL DEFAULT 0,
    claim_id           CHAR(36)     NULL,
    lease_until        DATETIME(6)  NULL,

    -- What comes next, and when. New evidence makes the refund due, but no earlier than not_before.
    next_action        VARCHAR(16)  NOT NULL,
    next_run_at        DATETIME(6)  NULL,
    not_before         DATETIME(6)  NULL,
    -- What the refund waits for, and since when (Waits). waits_for is null if nothing is left to do.
    -- Neither changes between an ordinary refund's acceptance and its end, so their index is not written meanwhile.
    waits_for          VARCHAR(72)  NULL,
    waiting_since      DATETIME(6)  NULL,

    -- The refund's place in the dispatcher's queue (Lane, Admissions). No decision about money reads these columns.
    lane               VARCHAR(8)   NOT NULL DEFAULT 'single',
    -- When the dispatcher wakes the workflow unless a claim comes first: when an admission runs out, or at once after a change
    -- that needs no call, such as a cancel.
    wake_at            DATETIME(6)  NULL,
    -- How many requests of the provider's rate limit the last admission has reserved.
    permits            INT          NOT NULL DEFAULT 0,
    -- When the dispatcher takes the refund next; null if the dispatcher has nothing to do for it.
    due_at             DATETIME(6) /* [jooq ignore start] */
        GENERATED ALWAYS AS (COALESCE(wake_at, lease_until, next_run_at)) STORED /* [jooq ignore stop] */,
    -- Each batch has its own queue in the lane bulk. 0 in every other lane, so that a finished batch leaves no queue behind.
    queue_batch_id     BIGINT /* [jooq ignore start] */
        GENERATED ALWAYS AS (IF(lane = 'bulk', COALESCE(batch_id, 0), 0)) STORED /* [jooq ignore stop] */,

    -- What happened. A resend under the same provider key repeats sent_request byte for byte.
    first_sent_at      DATETIME(6)  NULL,
    sent_request       MEDIUMTEXT   NULL,
    -- The last attempt under an earlier provider key; 0 if the key was never replaced.
    key_renewed_after_attempt BIGINT       NOT NULL DEFAULT 0,
    -- The newest failover (database_identity.epoch) that is known not to have lost a send of this refund.
    doubt_cleared_epoch BIGINT       NOT NULL DEFAULT 0,
    -- A cancel came while a failover may have lost a send. The refund is not sent, and is closed once no send is found.
    cancel_requested   BOOLEAN      NOT NULL DEFAULT FALSE,
    provider_refund_id VARCHAR(255) NULL,
    pending_reason     VARCHAR(255) NULL,
    review_reason      VARCHAR(64)  NULL,
    failure_code       VARCHAR(128) NULL,
    -- The amount that the caller was told is paid. The currency is null unless it differs from the requested one.
    moved_minor        BIGINT       NULL,
    moved_currency     CHAR(3)      NULL,
    -- refused: the request was refused at acceptance. ended_unpaid: the caller was at some time told that the refund is not paid.
    refused            BOOLEAN      NOT NULL DEFAULT FALSE,
    ended_unpaid       BOOLEAN      NOT NULL DEFAULT FALSE,
    created_at         DATETIME(6)  NOT NULL,
    updated_at         DATETIME(6)  NOT NULL,
    closed_at          DATETIME(6)  NULL,

    -- The refund has succeeded or was never sent, and was never reported as unpaid. If its payment has only ordinary refunds,
    -- the rules read such refunds as one sum, and not row by row.
    summed             BOOLEAN /* [jooq ignore start] */ GENERATED ALWAYS AS (
        NOT refused AND NOT ended_unpaid AND (closed_at IS NOT NULL OR first_sent_at IS NULL)) STORED /* [jooq ignore stop] */,
    -- What a batch's progress counts: waits_for while the refund is open, and then its state. Null for a single refund.
    batch_status       VARCHAR(72) /* [jooq ignore start] */ GENERATED ALWAYS AS (
        IF(batch_id IS NULL, NULL, IF(closed_at IS NULL, waits_for, state))) STORED /* [jooq ignore stop] */,
    content_since      DATETIME(6)  NULL DEFAULT (UTC_TIMESTAMP(6)),
    CONSTRAINT pk_refund_jobs PRIMARY KEY (id),
    CONSTRAINT uk_refund_jobs_caller_operation_key UNIQUE (caller, operation_key),
    CONSTRAINT uk_refund_jobs_provider_key UNIQUE (provider_key, provider, provider_account),
    CONSTRAINT uk_refund_jobs_provider_refund_id UNIQUE (provider, provider_account, provider_refund_id),
    CONSTRAINT ck_refund_jobs_amount CHECK (amount_minor > 0),
    CONSTRAINT ck_refund_jobs_attempt CHECK (attempt >= 0),
    CONSTRAINT ck_refund_jobs_state CHECK (state IN
        ('ready', 'running', 'succeeded', 'failed', 'manual_review', 'returned', 'cancelled')),
    CONSTRAINT ck_refund_jobs_next_action CHECK (next_action IN ('send', 'reconcile')),
    CONSTRAINT ck_refund_jobs_claim CHECK ((claim_id IS NULL) = (lease_until IS NULL)
        AND (state = 'running') = (claim_id IS NOT NULL)),
    CONSTRAINT ck_refund_jobs_hold CHECK (waits_for NOT LIKE 'held%' OR (state = 'ready' AND next_run_at IS NULL)),
    CONSTRAINT ck_refund_jobs_success_has_its_refund CHECK
        (state NOT IN ('succeeded', 'returned') OR provider_refund_id IS NOT NULL),
    CONSTRAINT ck_refund_jobs_review_has_its_reason CHECK ((state = 'manual_review') = (review_reason IS NOT NULL)),
    CONSTRAINT ck_refund_jobs_closed_has_its_time CHECK
        ((state IN ('succeeded', 'failed', 'returned', 'cancelled')) = (closed_at IS NOT NULL))
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

-- The refunds of all providers in one state, such as those in review.
CREATE INDEX ix_refund_jobs_state ON refund_jobs (state, created_at);
-- The dispatcher's queues: one for each lane, caller and batch of an account.
CREATE INDEX ix_refund_jobs_queue ON refund_jobs (provider, provider_account, lane, caller, queue_batch_id, due_at);
-- A batch's refunds in searches, and its progress.
CREATE INDEX ix_refund_jobs_batch_created ON refund_jobs (batch_id, created_at);
CREATE INDEX ix_refund_jobs_batch ON refund_jobs (batch_id, batch_status, closed_at);
-- A payment's refunds, and among them those that the rules read row by row.
CREATE INDEX ix_refund_jobs_payment ON refund_jobs (caller, payment_id, summed);
-- A caller's own lists.
CREATE INDEX ix_refund_jobs_caller_state ON refund_jobs (caller, state, created_at);
CREATE INDEX ix_refund_jobs_caller ON refund_jobs (caller, created_at);
-- Operators' lists and searches. Whoever searches by the provider's id may not know the account.
CREATE INDEX ix_refund_jobs_created ON refund_jobs (created_at);
CREATE INDEX ix_refund_jobs_provider_state ON refund_jobs (provider, state, created_at);
CREATE INDEX ix_refund_jobs_waiting ON refund_jobs (waits_for, provider, waiting_since, id);
CREATE INDEX ix_refund_jobs_find_by_provider_id ON refund_jobs (provider_refund_id, caller);
CREATE INDEX ix_refund_jobs_amount ON refund_jobs (amount_minor, created_at);
CREATE INDEX ix_refund_jobs_content ON refund_jobs (content_since);

-- Every claim that was ever granted, with its one call to the provider.
CREATE TABLE refund_attempts (
    job_id         BIGINT       NOT NULL,
    attempt        BIGINT       NOT NULL,
    claim_id       CHAR(36)     NOT NULL,
    -- The claim's call: send, or reconcile for a look-up.
    kind           VARCHAR(16)  NOT NULL,
    worker         VARCHAR(128) NOT NULL,
    claimed_at     DATETIME(6)  NOT NULL,
    -- Committed before the call is made. With a time here and no outcome, nobody knows what the call did.
    called_at      DATETIME(6)  NULL,
    outcome        VARCHAR(32)  NULL,
    -- Why the call did not reach the provider; decisions read this. detail is for people, and no decision reads it.
    stop_reason    VARCHAR(32)  NULL,
    detail         VARCHAR(500) NULL,
    -- The provider's Retry-After, in milliseconds.
    retry_after_ms BIGINT       NULL,
    -- At a provider without keys: the payment's refunded total as this claim has read it, and the reply's fields.
    -- A send commits the total from before the call with called_at, and look-ups compare their totals with it.
    refunded_minor BIGINT       NULL,
    payment_read   VARCHAR(1000) NULL,
    -- Whether the setting only-refunder said, when this send began, that nobody else refunds on this account.
    only_refunder  BOOLEAN       NOT NULL DEFAULT FALSE,
    ended_at       DATETIME(6)  NULL,
    ended_as       VARCHAR(32)  NULL,
    CONSTRAINT pk_refund_attempts PRIMARY KEY (job_id, attempt),
    CONSTRAINT uk_refund_attempts_claim UNIQUE (claim_id),
    CONSTRAINT ck_refund_attempts_kind CHECK (kind IN ('send', 'reconcile')),
    CONSTRAINT ck_refund_attempts_end CHECK ((ended_at IS NULL) = (ended_as IS NULL))
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

-- The claims that have not ended, and the newest of the others.
CREATE INDEX ix_refund_attempts_ended ON refund_attempts (ended_at);

-- Who moved a refund, from which state to which, and why. Append-only.
CREATE TABLE refund_transitions (
    id            BIGINT       NOT NULL AUTO_INCREMENT,
    job_id        BIGINT       NOT NULL,
    attempt       BIGINT       NOT NULL,
    from_state    VARCHAR(16)  NULL,
    to_state      VARCHAR(16)  NOT NULL,
    cause         VARCHAR(32)  NOT NULL,
    actor         VARCHAR(128) NOT NULL,
    reason        VARCHAR(500) NULL,
    -- Null unless to_state is manual_review.
    review_reason VARCHAR(32)  NULL,
    at            DATETIME(6)  NOT NULL,
    CONSTRAINT pk_refund_transitions PRIMARY KEY (id)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

CREATE INDEX ix_refund_transitions_job ON refund_transitions (job_id, id);


-- Payments and what left them ---------------------------------------------------------------------------------------

-- One payment of one caller, and its balance. It can still refund captured - reserved - refunded - outside.
-- Every transaction that can move or stop its money locks this row first (LockedPayment).
CREATE TABLE payments (
    caller              VARCHAR(64)  NOT NULL,
    payment_id          VARCHAR(128) NOT NULL,
    provider            VARCHAR(32)  NOT NULL,
    provider_account    VARCHAR(128) NOT NULL,
    provider_payment_id VARCHAR(255) NOT NULL,
    currency            CHAR(3)      NOT NULL,
    captured_minor      BIGINT       NOT NULL,
    -- When the caller last corrected the provider or its payment id; null if never. Checks before then saw another payment.
    id_corrected_at     DATETIME(6)  NULL,
    -- The requested amounts of its open refunds, the outflows of its succeeded refunds, and all other outflows (PaymentBooks).
    reserved_minor      BIGINT       NOT NULL DEFAULT 0,
    refunded_minor      BIGINT       NOT NULL DEFAULT 0,
    outside_minor       BIGINT       NOT NULL DEFAULT 0,
    -- By how much these three exceed captured_minor. Money that has already left is recorded even if it is too much.
    excess_minor        BIGINT       NOT NULL DEFAULT 0,
    -- The payment is disputed while either is true: the caller's own mark, and whether the provider reports a dispute as open.
    marked_disputed     BOOLEAN      NOT NULL DEFAULT FALSE,
    dispute_open        BOOLEAN      NOT NULL DEFAULT FALSE,
    -- When the payment is next read at its provider; null if never. A read is void if read_version rose after it began.
    read_due_at         DATETIME(6)  NULL,
    read_version        BIGINT       NOT NULL DEFAULT 0,
    -- When a request of the caller was first refused, stored or not, so that the caller may still repeat it.
    -- A request under the key of an operator's open refund counts as refused, because operators can still reject that.
    first_refused_at    DATETIME(6)  NULL,
    -- True if only the caller's own, trouble-free refunds took money, so that most need not be loaded (PaymentBooks.isPlain).
    plain               BOOLEAN      NOT NULL DEFAULT TRUE,
    created_at          DATETIME(6)  NOT NULL,
    CONSTRAINT pk_payments PRIMARY KEY (caller, payment_id),
    -- Otherwise any caller who knows a payment's id at the provider could register and refund it again.
    CONSTRAINT uk_payments_one_owner UNIQUE (provider, provider_account, provider_payment_id),
    CONSTRAINT ck_payments_captured CHECK (captured_minor > 0),
    CONSTRAINT ck_payments_no_negative_part CHECK (reserved_minor >= 0 AND refunded_minor >= 0 AND excess_minor >= 0),
    CONSTRAINT ck_payments_not_over_refunded CHECK
        (outside_minor >= 0 AND reserved_minor + refunded_minor + outside_minor - excess_minor <= captured_minor)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
CREATE INDEX ix_payments_disputed ON payments (provider, dispute_open);
-- Whoever searches by the provider's id may not know the account.
CREATE INDEX ix_payments_find_by_provider_id ON payments (provider_payment_id);
CREATE INDEX ix_payments_read_due ON payments (provider, provider_account, read_due_at);

-- Payments, registered or not, that must be read at their provider because a report contradicts our records (PaymentReads).
-- No refund of such a payment is sent.
CREATE TABLE read_requests (
    provider            VARCHAR(32)  NOT NULL,
    provider_account    VARCHAR(128) NOT NULL,
    provider_payment_id VARCHAR(255) NOT NULL,
    requested_at        DATETIME(6)  NOT NULL,
    -- Whether the provider cannot be asked or has not answered in time, so that operators must look.
    overdue             BOOLEAN      NOT NULL DEFAULT FALSE,
    CONSTRAINT pk_read_requests PRIMARY KEY (provider, provider_account, provider_payment_id)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

-- One movement of money to a customer, whoever caused it (docs/explanation/outflows.md). This is a refund's business row: it is
-- booked in the transaction that ends the refund. A row changes only under its payment's lock.
CREATE TABLE outflows (
    id                  BIGINT       NOT NULL AUTO_INCREMENT,
    provider            VARCHAR(32)  NOT NULL,
    provider_account    VARCHAR(128) NOT NULL,
    kind                VARCHAR(16)  NOT NULL,
    -- The provider's id of the refund or dispute, or a name that we made up, such as resolution-17 for a transfer.
    reference           VARCHAR(330) NOT NULL,

    -- Its payment; null until that is known and registered. The two provider ids are those by which a report named the payment.
    caller              VARCHAR(64)  NULL,
    payment_id          VARCHAR(128) NULL,
    provider_payment_id VARCHAR(255) NULL,
    other_payment_id    VARCHAR(255) NULL,
    -- The refund that it pays, and whether it was made outside and assigned to that refund by an operator or the caller.
    job_id              BIGINT       NULL,
    assigned            BOOLEAN      NOT NULL DEFAULT FALSE,
    -- As reported; null if unknown.
    amount_minor        BIGINT       NULL,
    currency            CHAR(3)      NULL,
    source              VARCHAR(16)  NOT NULL,

    -- What is known (OutflowStatus): the provider's last proof, whether operators have set the state, and an open hint.
    state               VARCHAR(16)  NOT NULL,
    proven              VARCHAR(16)  NULL,
    overruled           BOOLEAN      NOT NULL DEFAULT FALSE,
    hint                VARCHAR(16)  NULL,
    hint_refutable      BOOLEAN      NOT NULL DEFAULT FALSE,
    hinted_at           DATETIME(6)  NULL,
    denials             INT          NOT NULL DEFAULT 0,
    overdue             BOOLEAN      NOT NULL DEFAULT FALSE,

    -- Whether operators have ever decided on it or relied on it. It is then polled, even after a proof.
    watched             BOOLEAN      NOT NULL DEFAULT FALSE,
    -- The fencing token of its look-ups: each claim and each change raises it, which discards older look-ups' results.
    attempt             BIGINT       NOT NULL DEFAULT 0,
    next_look_up_at     DATETIME(6)  NULL,

    -- The provider had made it by this time; null if unknown. For a late report this is earlier than counted_at.
    created_no_later_than DATETIME(6)  NULL,
    counted_at          DATETIME(6)  NULL,
    confirmed_at        DATETIME(6)  NULL,
    -- When its refund succeeded under this id. At most one outflow of a refund has this time.
    booked_at           DATETIME(6)  NULL,
    reversed_at         DATETIME(6)  NULL,
    CONSTRAINT pk_outflows PRIMARY KEY (id),
    CONSTRAINT uk_outflows_once UNIQUE (reference, provider, provider_account, kind),
    CONSTRAINT ck_outflows_kind CHECK (kind IN ('refund', 'dispute', 'transfer', 'unexplained')),
    CONSTRAINT ck_outflows_state CHECK (state IN ('reported', 'confirmed', 'reversed')),
    CONSTRAINT ck_outflows_amount CHECK (amount_minor >= 0),
    CONSTRAINT ck_outflows_refund_has_its_payment CHECK (job_id IS NULL OR payment_id IS NOT NULL)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

CREATE INDEX ix_outflows_payment ON outflows (caller, payment_id, job_id);
CREATE INDEX ix_outflows_booked ON outflows (booked_at, job_id);
CREATE INDEX ix_outflows_due ON outflows (provider, provider_account, next_look_up_at);
-- Finds the outflows that were reported before their payment was registered, and by amount those that name no payment.
CREATE INDEX ix_outflows_provider_payment ON outflows (provider_payment_id, caller, amount_minor);
-- Finds an account's newest refund from outside, which ends its only-refunder declaration.
CREATE INDEX ix_outflows_outside ON outflows (state, kind, provider, provider_account, assigned, job_id, confirmed_at);
CREATE INDEX ix_outflows_other_payment ON outflows (other_payment_id);

-- Questions for operators about a payment's outflows. Each recount of the payment adds the new ones and deletes the settled ones.
-- A refund in review is not repeated here. digest covers the facts, so an accepted case opens anew when they change.
CREATE TABLE cases (
    id           BIGINT       NOT NULL AUTO_INCREMENT,
    caller       VARCHAR(64)  NOT NULL,
    payment_id   VARCHAR(128) NOT NULL,
    job_id       BIGINT       NULL,
    outflow_id   BIGINT       NULL,
    reason       VARCHAR(32)  NOT NULL,
    amount_minor BIGINT       NOT NULL,
    digest       CHAR(64)     NOT NULL,
    opened_at    DATETIME(6)  NOT NULL,
    accepted     BOOLEAN      NOT NULL DEFAULT FALSE,
    CONSTRAINT pk_cases PRIMARY KEY (id),
    CONSTRAINT uk_cases_once UNIQUE (caller, payment_id, digest)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

CREATE INDEX ix_cases_open ON cases (accepted, reason, opened_at, job_id);

-- Two operators' answer to whether a refund (job_id) duplicates an outflow or another refund (other_job_id). paid is true for
-- already_paid, with other_job_id if the outflow pays a refund of the same debt, and false for both_owed. Append-only.
CREATE TABLE suspect_answers (
    id           BIGINT       NOT NULL AUTO_INCREMENT,
    caller       VARCHAR(64)  NOT NULL,
    payment_id   VARCHAR(128) NOT NULL,
    job_id       BIGINT       NOT NULL,
    outflow_id   BIGINT       NULL,
    other_job_id BIGINT       NULL,
    paid         BOOLEAN      NOT NULL,
    at           DATETIME(6)  NOT NULL,
    CONSTRAINT pk_suspect_answers PRIMARY KEY (id)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

CREATE INDEX ix_suspect_answers_payment ON suspect_answers (caller, payment_id);

-- What providers reported of disputes: the newest report of each status, in whatever order they came.
-- The amount is null if the report had none; reported_at is by the provider's clock for an event, and by ours for a read.
CREATE TABLE dispute_reports (
    provider            VARCHAR(32)  NOT NULL,
    provider_account    VARCHAR(128) NOT NULL,
    provider_payment_id VARCHAR(255) NOT NULL,
    dispute_id          VARCHAR(255) NOT NULL,
    status              VARCHAR(8)   NOT NULL,
    amount_minor        BIGINT       NULL,
    currency            CHAR(3)      NULL,
    reported_at         DATETIME(6)  NULL,
    -- The date of the newest event. Unlike reported_at, no read of the payment changes it.
    event_at            DATETIME(6)  NULL,
    -- When the newest report of this status came, by our clock.
    received_at         DATETIME(6)  NOT NULL,
    -- Whether two operators have closed this report of an open dispute. A newer report resets it.
    closed              BOOLEAN      NOT NULL DEFAULT FALSE,
    CONSTRAINT pk_dispute_reports PRIMARY KEY (provider, provider_account, provider_payment_id, dispute_id, status),
    CONSTRAINT ck_dispute_reports_status CHECK (status IN ('open', 'won', 'lost'))
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

CREATE INDEX ix_dispute_reports_dispute ON dispute_reports (dispute_id);


-- Batches -----------------------------------------------------------------------------------------------------------

-- One uploaded file of refunds (docs/explanation/batches.md). Every change of a batch or of its lines locks this row first.
CREATE TABLE batches (
    id              BIGINT       NOT NULL AUTO_INCREMENT,
    caller          VARCHAR(64)  NOT NULL,
    name            VARCHAR(200) NOT NULL,
    -- The operator who uploaded it; null if its caller did.
    uploaded_by     VARCHAR(128) NULL,
    -- The file's first row as a JSON array, and its column separator. The result file reuses both.
    header          MEDIUMTEXT   NOT NULL,
    format          VARCHAR(64)  NOT NULL,
    -- The hash of the file's bytes, by which a repeated upload finds its batch. Null during the upload, and again after
    -- a cancel, so that the same file may start a new batch.
    sha256          CHAR(64)     NULL,
    state           VARCHAR(16)  NOT NULL,
    pause           VARCHAR(16)  NULL,
    -- Why the batch is paused or cancelled, or why its check is waiting.
    note            VARCHAR(500) NULL,

    -- How many lines are stored, and three cursors: how many lines are checked, turned into refunds, and cancelled.
    line_count      INT          NOT NULL DEFAULT 0,
    checked_lines   INT          NOT NULL DEFAULT 0,
    accepted_lines  INT          NOT NULL DEFAULT 0,
    cancelled_lines INT          NOT NULL DEFAULT 0,
    -- The instance that last advanced the batch, and the end of its lease. This only avoids duplicate work: a step commits
    -- only if its cursor is unchanged. A lease that ended long ago, while work is left, shows that the batch is stuck.
    runner          CHAR(36)     NULL,
    runner_until    DATETIME(6)  NULL,

    -- The result of the check: the sums as a JSON array, and the digest that an approval must repeat.
    totals          MEDIUMTEXT   NOT NULL,
    needs_approval  BOOLEAN      NOT NULL,
    digest          CHAR(64)     NULL,
    -- The operator who approved the batch; null before the start, and if its caller has started it.
    approved_by     VARCHAR(128) NULL,
    started_at      DATETIME(6)  NULL,
    -- The epoch of database_identity at the start, or at an operator's last resume. A later loss of commits stops the batch.
    epoch           BIGINT       NOT NULL DEFAULT 0,
    -- A batch starts on trial: its first ten refunds are sent, and it pauses if six of them fail for one cause.
    -- trial_until is when those ten were accepted. Until they have results, no refund that became due later is sent.
    on_trial        BOOLEAN      NOT NULL DEFAULT TRUE,
    trial_until     DATETIME(6)  NULL,

    created_at      DATETIME(6)  NOT NULL,
    -- The last change of state; during the upload, the last stored chunk.
    changed_by      VARCHAR(128) NOT NULL,
    changed_at      DATETIME(6)  NOT NULL,
    -- When the last line got its final outcome; null until then.
    ended_at        DATETIME(6)  NULL,
    content_since   DATETIME(6)  NULL DEFAULT (UTC_TIMESTAMP(6)),
    CONSTRAINT pk_batches PRIMARY KEY (id),
    CONSTRAINT uk_batches_content UNIQUE (caller, sha256),
    CONSTRAINT ck_batches_state CHECK (state IN
        ('uploading', 'checking', 'checked', 'running', 'paused', 'finished', 'cancelled')),
    CONSTRAINT ck_batches_pause CHECK ((state = 'paused') = (pause IS NOT NULL)),
    CONSTRAINT ck_batches_approval CHECK (started_at IS NULL OR approved_by IS NOT NULL OR NOT needs_approval),
    CONSTRAINT ck_batches_four_eyes CHECK (approved_by <> uploaded_by)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

CREATE INDEX ix_batches_open ON batches (ended_at, state);
CREATE INDEX ix_batches_caller ON batches (caller, id);
CREATE INDEX ix_batches_content ON batches (content_since);

-- A line as it was uploaded. line counts from 1 without gaps; file_line is the number that a spreadsheet shows.
-- Only the lines of an upload that did not become a batch are deleted.
CREATE TABLE batch_lines (
    batch_id      BIGINT       NOT NULL,
    line          INT          NOT NULL,
    file_line     BIGINT       NOT NULL,
    cells         MEDIUMTEXT   NOT NULL,
    operation_key VARCHAR(128) NULL,
    -- Equal for two lines that ask for the same refund.
    fingerprint   CHAR(32)     NOT NULL,
    -- Either what the line asks for, as JSON, or why it cannot be read.
    request       MEDIUMTEXT   NULL,
    error_code    VARCHAR(32)  NULL,
    error_message VARCHAR(500) NULL,
    content_since DATETIME(6)  NULL DEFAULT (UTC_TIMESTAMP(6)),
    CONSTRAINT pk_batch_lines PRIMARY KEY (batch_id, line)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

CREATE INDEX ix_batch_lines_key ON batch_lines (batch_id, operation_key, fingerprint, line);
CREATE INDEX ix_batch_lines_content ON batch_lines (content_since);

-- The result of checking a line. The line can still be refused when it is to become a refund, but its payment and its
-- amount never change.
CREATE TABLE batch_verdicts (
    batch_id            BIGINT       NOT NULL,
    line                INT          NOT NULL,
    verdict             VARCHAR(16)  NOT NULL,
    code                VARCHAR(32)  NULL,
    message             VARCHAR(500) NULL,
    -- The payment as it is registered, or will be; null if the check did not get that far.
    -- captured_minor is null unless this line registers the payment, or raises its captured amount.
    payment_id          VARCHAR(128) NULL,
    provider            VARCHAR(32)  NULL,
    provider_account    VARCHAR(128) NULL,
    provider_payment_id VARCHAR(255) NULL,
    captured_minor      BIGINT       NULL,
    currency            CHAR(3)      NULL,
    amount_minor        BIGINT       NULL,
    -- The id of the payment's newest refund at the check, or 0. The preview did not include any refund with a higher id.
    newest_checked      BIGINT       NULL,
    CONSTRAINT pk_batch_verdicts PRIMARY KEY (batch_id, line)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

CREATE INDEX ix_batch_verdicts_verdict ON batch_verdicts (batch_id, verdict, line);
-- These two find a batch's earlier lines for the same payment, by the caller's id or the provider's.
CREATE INDEX ix_batch_verdicts_payment ON batch_verdicts (batch_id, payment_id);
CREATE INDEX ix_batch_verdicts_provider_payment ON batch_verdicts (batch_id, provider_payment_id);


-- Evidence ----------------------------------------------------------------------------------------------------------

-- Whatever a provider or a person said about a refund, however late it came. Append-only.
CREATE TABLE provider_observations (
    id                  BIGINT       NOT NULL AUTO_INCREMENT,
    provider            VARCHAR(32)  NOT NULL,
    provider_account    VARCHAR(128) NOT NULL,
    -- The same in every delivery of the same message.
    dedup_key           VARCHAR(255) NOT NULL,
    kind                VARCHAR(16)  NOT NULL,
    -- Null for an orphan, which matched no refund when it came.
    job_id              BIGINT       NULL,
    -- The claim whose call got this reply; null if it is no reply.
    attempt             BIGINT       NULL,
    provider_key        VARCHAR(64)  NULL,
    provider_refund_id  VARCHAR(255) NULL,
    outcome             VARCHAR(32)  NOT NULL,
    detail              VARCHAR(500) NULL,
    -- The provider's own sentence about a refusal, a failure or an error. For operators only: it may quote personal data.
    reason              VARCHAR(500) NULL,
    -- Why a refused or failed refund needs an operator; null if the refusal is final. Also insufficient_balance for a refund
    -- that the provider has queued until a top-up.
    -- replayed: whether a refusal only repeats the provider's stored reply to an earlier request with the same key.
    review_reason       VARCHAR(32)  NULL,
    replayed            BOOLEAN      NOT NULL DEFAULT FALSE,
    -- The refund's status as the provider spells it.
    status_word         VARCHAR(64)  NULL,
    amount_minor        BIGINT       NULL,
    currency            CHAR(3)      NULL,
    -- The number by which the customer's bank finds the refund, such as an ARN.
    bank_reference      VARCHAR(255) NULL,
    -- True for a proof. False for a hint, which only causes a look-up.
    is_proof            BOOLEAN      NOT NULL,
    payload             MEDIUMTEXT   NOT NULL,
    received_at         DATETIME(6)  NOT NULL,
    content_since       DATETIME(6)  NULL DEFAULT (UTC_TIMESTAMP(6)),
    CONSTRAINT pk_provider_observations PRIMARY KEY (id),
    CONSTRAINT uk_provider_observations_dedup UNIQUE (provider, dedup_key),
    CONSTRAINT ck_provider_observations_kind CHECK (kind IN ('send', 'lookup', 'event', 'settlement'))
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

CREATE INDEX ix_provider_observations_job ON provider_observations (job_id, id);
-- An orphan is matched later by our key, or by the provider's id of the refund.
CREATE INDEX ix_provider_observations_provider_key ON provider_observations (provider, provider_account, provider_key);
CREATE INDEX ix_provider_observations_refund_id ON provider_observations (provider, provider_account, provider_refund_id);
CREATE INDEX ix_provider_observations_bank_reference ON provider_observations (bank_reference);
CREATE INDEX ix_provider_observations_content ON provider_observations (content_since);

-- The refund that an orphan was matched to later. The observation's own job_id stays null. Append-only.
CREATE TABLE observation_matches (
    observation_id BIGINT      NOT NULL,
    job_id         BIGINT      NOT NULL,
    at             DATETIME(6) NOT NULL,
    CONSTRAINT pk_observation_matches PRIMARY KEY (observation_id)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

CREATE INDEX ix_observation_matches_job ON observation_matches (job_id);

-- Observations that no decision has evaluated yet. The fenced write deletes those that it has evaluated.
CREATE TABLE unread_evidence (
    observation_id BIGINT      NOT NULL,
    job_id         BIGINT      NOT NULL,
    since          DATETIME(6) NOT NULL,
    CONSTRAINT pk_unread_evidence PRIMARY KEY (job_id, observation_id)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;


-- Settlement files --------------------------------------------------------------------------------------------------

-- A settlement file that passed the checks. Its lines count only once stored_at is set; compared_at is set when all
-- evidence from it is stored. period_from and period_until are null for a file without dates.
-- ignored_warning is the warning that the operator overrode with force. skipped_rows names the types of row that were not read.
CREATE TABLE settlement_files (
    id               BIGINT       NOT NULL AUTO_INCREMENT,
    provider         VARCHAR(32)  NOT NULL,
    provider_account VARCHAR(128) NOT NULL,
    sha256           CHAR(64)     NOT NULL,
    format           VARCHAR(16)  NOT NULL,
    name             VARCHAR(200) NOT NULL,
    refund_lines     BIGINT       NOT NULL,
    period_from      DATETIME(6)  NULL,
    period_until     DATETIME(6)  NULL,
    ignored_warning  VARCHAR(300) NULL,
    skipped_rows     VARCHAR(300) NULL,
    uploaded_by      VARCHAR(128) NOT NULL,
    uploaded_at      DATETIME(6)  NOT NULL,
    lines_done       BIGINT       NOT NULL DEFAULT 0,
    progress_at      DATETIME(6)  NOT NULL,
    stored_at        DATETIME(6)  NULL,
    compared_at      DATETIME(6)  NULL,
    CONSTRAINT pk_settlement_files PRIMARY KEY (id),
    CONSTRAINT uk_settlement_files_content UNIQUE (provider, provider_account, sha256)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

CREATE INDEX ix_settlement_files_compared ON settlement_files (compared_at);

-- A file's lines about refunds; payments, fees and payouts are not kept. Append-only.
-- provider_payment_ids is separated by blanks. entry identifies one booking at the provider, in every report that has it.
CREATE TABLE settlement_lines (
    file_id              BIGINT       NOT NULL,
    line                 BIGINT       NOT NULL,
    provider_refund_id   VARCHAR(255) NOT NULL,
    provider_key         VARCHAR(255) NULL,
    provider_payment_ids VARCHAR(511) NOT NULL,
    entry                VARCHAR(255) NOT NULL,
    status               VARCHAR(32)  NOT NULL,
    amount_minor         BIGINT       NOT NULL,
    currency             CHAR(3)      NOT NULL,
    may_be_converted     BOOLEAN      NOT NULL,
    at                   DATETIME(6)  NULL,
    CONSTRAINT pk_settlement_lines PRIMARY KEY (file_id, line)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

CREATE INDEX ix_settlement_lines_refund ON settlement_lines (provider_refund_id);

-- Differences that a person has explained. digest covers the facts that they saw. Append-only.
CREATE TABLE settlement_explanations (
    id                 BIGINT       NOT NULL AUTO_INCREMENT,
    provider           VARCHAR(32)  NOT NULL,
    provider_account   VARCHAR(128) NOT NULL,
    provider_refund_id VARCHAR(255) NOT NULL,
    difference         VARCHAR(32)  NOT NULL,
    digest             CHAR(32)     NOT NULL,
    explained_by       VARCHAR(128) NOT NULL,
    reason             VARCHAR(500) NOT NULL,
    at                 DATETIME(6)  NOT NULL,
    content_since      DATETIME(6)  NULL DEFAULT (UTC_TIMESTAMP(6)),
    CONSTRAINT pk_settlement_explanations PRIMARY KEY (id),
    CONSTRAINT uk_settlement_explanations_once UNIQUE (provider, provider_account, provider_refund_id, digest)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

CREATE INDEX ix_settlement_explanations_content ON settlement_explanations (content_since);


-- What operators did ------------------------------------------------------------------------------------------------
-- The audit log reads these tables newest first, which is what their indexes on times are for.

-- What was decided about a refund or a payment, who proposed it and who approved it. A refund that needs an approval
-- proposes its own 'send'. That proposal waits as 'requested', not as 'waiting', because it does not lapse.
CREATE TABLE review_resolutions (
    id                 BIGINT        NOT NULL AUTO_INCREMENT,
    -- The payment, or else the provider whose webhook gap it accepts.
    caller             VARCHAR(64)   NULL,
    payment_id         VARCHAR(128)  NULL,
    provider           VARCHAR(32)   NULL,
    -- The refund and its attempt at the time; null for a decision about the payment.
    job_id             BIGINT        NULL,
    attempt            BIGINT        NULL,
    -- request_hash recognises a repeated request; for 'send' it is the digest of what would be sent. Any other
    -- resolution can be approved only while the facts have this version.
    request_hash       CHAR(64)      NOT NULL,
    version            CHAR(32)      NOT NULL,
    status             VARCHAR(16)   NOT NULL,
    resolution         VARCHAR(32)   NOT NULL,
    -- What it does to the money, in the words that an approval repeats.
    effect             VARCHAR(500)  NOT NULL,
    -- The same as values (MoneyEffect); null for 'send' and for a webhook gap.
    effect_kind        VARCHAR(16)   NULL,
    effect_minor       BIGINT        NULL,
    effect_currency    CHAR(3)       NULL,
    outflow_id         BIGINT        NULL,
    case_id            BIGINT        NULL,
    dispute_id         VARCHAR(255)  NULL,
    evidence           VARCHAR(1000) NOT NULL,
    reason             VARCHAR(1000) NOT NULL,
    -- The provider's refund and the amount that operators name. Amount and currency are null where they are as requested.
    provider_refund_id VARCHAR(255)  NULL,
    moved_minor        BIGINT        NULL,
    moved_currency     CHAR(3)       NULL,
    proposed_by        VARCHAR(128)  NOT NULL,
    proposed_at        DATETIME(6)   NOT NULL,
    approved_by        VARCHAR(128)  NULL,
    approved_at        DATETIME(6)   NULL,
    applied_at         DATETIME(6)   NULL,
    -- For an approved 'send': the id of the payment's newest other refund that the approver was shown, or 0.
    newest_id_shown_to_approver BIGINT        NULL,
    content_since      DATETIME(6)   NULL DEFAULT (UTC_TIMESTAMP(6)),
    CONSTRAINT pk_review_resolutions PRIMARY KEY (id),
    CONSTRAINT ck_review_resolutions_subject CHECK ((provider IS NULL) = (caller IS NOT NULL AND payment_id IS NOT NULL)),
    CONSTRAINT ck_review_resolutions_status CHECK (status IN ('waiting', 'requested', 'applied', 'rejected', 'outdated')),
    CONSTRAINT ck_review_resolutions_four_eyes CHECK (approved_by IS NULL OR approved_by <> proposed_by),
    CONSTRAINT ck_review_resolutions_moved CHECK (moved_minor IS NULL OR moved_minor > 0)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

CREATE INDEX ix_review_resolutions_job ON review_resolutions (job_id, id);
CREATE INDEX ix_review_resolutions_payment ON review_resolutions (caller, payment_id, job_id);
CREATE INDEX ix_review_resolutions_status ON review_resolutions (status);
CREATE INDEX ix_review_resolutions_content ON review_resolutions (content_since);

-- Orphans that a person has explained. The explanation is in operator_actions. Append-only.
CREATE TABLE dismissed_orphans (
    observation_id BIGINT       NOT NULL,
    dismissed_by   VARCHAR(128) NOT NULL,
    at             DATETIME(6)  NOT NULL,
    CONSTRAINT pk_dismissed_orphans PRIMARY KEY (observation_id)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

-- The audit log: every command of an operator, written in the command's own transaction. An action about a refund has
-- caller and operation_key, and one about a payment has caller and payment_id. Append-only.
CREATE TABLE operator_actions (
    id            BIGINT        NOT NULL AUTO_INCREMENT,
    operator      VARCHAR(128)  NOT NULL,
    action        VARCHAR(32)   NOT NULL,
    caller        VARCHAR(64)   NULL,
    operation_key VARCHAR(128)  NULL,
    payment_id    VARCHAR(128)  NULL,
    amount_minor  BIGINT        NULL,
    currency      CHAR(3)       NULL,
    detail        VARCHAR(500)  NULL,
    reason        VARCHAR(1000) NULL,
    evidence      VARCHAR(1000) NULL,
    at            DATETIME(6)   NOT NULL,
    content_since DATETIME(6)   NULL DEFAULT (UTC_TIMESTAMP(6)),
    CONSTRAINT pk_operator_actions PRIMARY KEY (id)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

CREATE INDEX ix_operator_actions_at ON operator_actions (at);
CREATE INDEX ix_operator_actions_operator ON operator_actions (operator, at);
CREATE INDEX ix_operator_actions_action ON operator_actions (action, at);
CREATE INDEX ix_operator_actions_refund ON operator_actions (operation_key, at);
CREATE INDEX ix_operator_actions_payment ON operator_actions (payment_id);
CREATE INDEX ix_operator_actions_content ON operator_actions (content_since);

-- The desk's sessions, in the tables of Spring Session JDBC. Times are milliseconds since 1970.
-- The cookie and the attributes are encrypted with a key that the database does not have, so these rows let nobody log in.
CREATE TABLE SPRING_SESSION (
    PRIMARY_ID            CHAR(36)     NOT NULL,
    SESSION_ID            CHAR(36)     NOT NULL,
    CREATION_TIME         BIGINT       NOT NULL,
    LAST_ACCESS_TIME      BIGINT       NOT NULL,
    MAX_INACTIVE_INTERVAL INT          NOT NULL,
    EXPIRY_TIME           BIGINT       NOT NULL,
    PRINCIPAL_NAME        VARCHAR(100) NULL,
    CONSTRAINT pk_spring_session PRIMARY KEY (PRIMARY_ID),
    CONSTRAINT uk_spring_session_id UNIQUE (SESSION_ID)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

CREATE INDEX ix_spring_session_expiry ON SPRING_SESSION (EXPIRY_TIME);

CREATE TABLE SPRING_SESSION_ATTRIBUTES (
    SESSION_PRIMARY_ID CHAR(36)     NOT NULL,
    ATTRIBUTE_NAME     VARCHAR(200) NOT NULL,
    ATTRIBUTE_BYTES    BLOB         NOT NULL,
    CONSTRAINT pk_spring_session_attributes PRIMARY KEY (SESSION_PRIMARY_ID, ATTRIBUTE_NAME),
    CONSTRAINT fk_spring_session_attributes FOREIGN KEY (SESSION_PRIMARY_ID) REFERENCES SPRING_SESSION (PRIMARY_ID) ON DELETE CASCADE
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

-- The newest token that was seen of each account of the single sign-on: whose account it is, and its roles and
-- callers, separated by commas: "reviewer,caller:shop".
-- issuer and subject are SHA-256 hashes. The person never changes.
CREATE TABLE sso_accounts (
    issuer    CHAR(64)     NOT NULL,
    subject   CHAR(64)     NOT NULL,
    person    VARCHAR(128) NOT NULL,
    roles     TEXT         NOT NULL,
    issued_at DATETIME(6)  NOT NULL,
    CONSTRAINT pk_sso_accounts PRIMARY KEY (issuer, subject)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

CREATE INDEX ix_sso_accounts_person ON sso_accounts (person);


-- Providers ---------------------------------------------------------------------------------------------------------

-- Whether sends to a provider are paused, and the rate limit that an operator has set. No row means neither.
CREATE TABLE provider_controls (
    provider         VARCHAR(32)   NOT NULL,
    sends_paused     BOOLEAN       NOT NULL DEFAULT FALSE,
    pause_reason     VARCHAR(500)  NULL,
    requests_per_second DECIMAL(10,3) NULL,
    changed_by       VARCHAR(128)  NOT NULL,
    changed_at       DATETIME(6)   NOT NULL,
    -- When an operator last said that the merchant's balance there is topped up, and who; null if nobody has.
    topped_up_at     DATETIME(6)   NULL,
    topped_up_by     VARCHAR(128)  NULL,
    -- Until when the provider refuses all our calls because we called too often; null if it never did.
    locked_until     DATETIME(6)   NULL,
    CONSTRAINT pk_provider_controls PRIMARY KEY (provider),
    CONSTRAINT ck_provider_controls_rate CHECK (requests_per_second IS NULL OR requests_per_second >= 0)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

-- The rate limit that all instances share, as a token bucket. At 25 requests a second, each request moves permits_used_until on by
-- 40 ms, and no call is admitted while that time is in the future.
-- A second row, such as stripe/reads, limits the reads that callers wait for (PaymentReadQuota).
CREATE TABLE provider_rate_limits (
    provider   VARCHAR(40) NOT NULL,
    permits_used_until DATETIME(6) NOT NULL,
    CONSTRAINT pk_provider_rate_limits PRIMARY KEY (provider)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;


-- Callers -----------------------------------------------------------------------------------------------------------

-- Outgoing events, each written in the transaction of the change that it reports.
-- Each is exactly one of these: waiting (next_try_at says from when it is due), delivered, or dead.
CREATE TABLE outbox_events (
    id             BIGINT       NOT NULL AUTO_INCREMENT,
    event_id       CHAR(36)     NOT NULL,
    -- The caller to which the event is delivered.
    caller         VARCHAR(64)  NOT NULL,
    -- The refund; for an event about an outflow, the negative of that row's id; 0 for an event about a batch.
    job_id         BIGINT       NOT NULL,
    type           VARCHAR(64)  NOT NULL,
    payload        JSON         NOT NULL,
    created_at     DATETIME(6)  NOT NULL,
    tries          INT          NOT NULL DEFAULT 0,
    next_try_at    DATETIME(6)  NULL DEFAULT (UTC_TIMESTAMP(6)),
    -- Delivery is given up three days after this time. Reset to null when an operator retries a dead event.
    first_tried_at DATETIME(6)  NULL,
    last_error     VARCHAR(200) NULL,
    delivered_at   DATETIME(6)  NULL,
    dead_at        DATETIME(6)  NULL,
    CONSTRAINT pk_outbox_events PRIMARY KEY (id),
    CONSTRAINT uk_outbox_events_event UNIQUE (event_id),
    CONSTRAINT ck_outbox_events_waiting_delivered_or_dead CHECK
        ((next_try_at IS NULL) = (delivered_at IS NOT NULL OR dead_at IS NOT NULL)
            AND (delivered_at IS NULL OR dead_at IS NULL))
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

CREATE INDEX ix_outbox_events_job ON outbox_events (job_id, id);
-- A relay's next page, the lists of waiting and dead events, and the oldest for deletion.
CREATE INDEX ix_outbox_events_callers_due ON outbox_events (caller, next_try_at, id);
CREATE INDEX ix_outbox_events_due ON outbox_events (next_try_at, id);
CREATE INDEX ix_outbox_events_dead ON outbox_events (dead_at, id);
CREATE INDEX ix_outbox_events_oldest ON outbox_events (created_at);

-- The nonces of signed requests, so that a recorded request cannot be replayed.
CREATE TABLE request_nonces (
    caller  VARCHAR(64)  NOT NULL,
    path    VARCHAR(512) NOT NULL,
    nonce   VARCHAR(64)  NOT NULL,
    seen_at DATETIME(6)  NOT NULL,
    CONSTRAINT pk_request_nonces PRIMARY KEY (caller, path, nonce)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

CREATE INDEX ix_request_nonces_oldest ON request_nonces (seen_at);

-- The sum of the refunds accepted in one day from a caller that has daily limits. utc_day is the midnight at which the day begins.
CREATE TABLE daily_totals (
    caller         VARCHAR(64) NOT NULL,
    currency       CHAR(3)     NOT NULL,
    utc_day        DATETIME(6) NOT NULL,
    accepted_minor BIGINT      NOT NULL,
    CONSTRAINT pk_daily_totals PRIMARY KEY (caller, currency, utc_day)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;


-- Which database this is --------------------------------------------------------------------------------------------

-- One row, which tells these tables from all others that use the same Temporal server.
CREATE TABLE database_id (
    id CHAR(36) NOT NULL,
    CONSTRAINT pk_database_id PRIMARY KEY (id)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
/* [jooq ignore start] */
INSERT INTO database_id VALUES (UUID());
/* [jooq ignore stop] */

-- One row: the server that these tables live on, and what they may have lost (docs/explanation/failover.md).
CREATE TABLE database_identity (
    id              INT          NOT NULL,
    server          VARCHAR(64)  NOT NULL,
    -- The replication group of that server, as it was last bootstrapped; null if there is none, or it cannot be read.
    server_group    VARCHAR(128) NULL,
    -- How often an operator has adopted the database, that is accepted it although it may have lost commits.
    epoch           BIGINT       NOT NULL DEFAULT 0,
    -- Whether commits may have been lost since the last adoption. Nothing is sent meanwhile.
    unadopted       BOOLEAN      NOT NULL DEFAULT FALSE,
    -- A period without heartbeats. Set only while that gap is the sole reason for unadopted: an operator may then confirm
    -- that the database was not restored, instead of adopting it.
    heartbeat_gap_from DATETIME(6)  NULL,
    heartbeat_gap_until DATETIME(6)  NULL,
    -- The newest heartbeats.checked_at before that gap. It becomes lost_from if the database is adopted.
    checked_until   DATETIME(6)  NULL,
    -- No lost send began before lost_from (null if no heartbeat has survived), or after lost_until.
    lost_from       DATETIME(6)  NULL,
    lost_until      DATETIME(6)  NULL,
    -- A refund that was accepted before cancels_lost_until may have lost a cancel or an operator's decision.
    -- A refund that was accepted before doubt_until may have been sent already, by a send whose record is lost.
    cancels_lost_until DATETIME(6)  NULL,
    doubt_until     DATETIME(6)  NULL,
    -- The epoch in which lost_from was set. lost_from covers the losses of all later adoptions.
    epoch_before_loss BIGINT NOT NULL DEFAULT 0,
    CONSTRAINT pk_database_identity PRIMARY KEY (id),
    CONSTRAINT ck_database_identity_one_row CHECK (id = 1)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

-- Append-only: lost_from and lost_until of database_identity at each adoption. That row keeps only the latest period, but a
-- refund whose every record was lost can be taken for a dashboard refund years later.
CREATE TABLE lost_periods (
    epoch      BIGINT      NOT NULL,
    lost_from  DATETIME(6) NULL,
    lost_until DATETIME(6) NOT NULL,
    CONSTRAINT pk_lost_periods PRIMARY KEY (epoch)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

-- Each adoption opens a gap in every provider's webhooks (WebhookGaps). A provider without a row has closed none.
CREATE TABLE closed_webhook_gaps (
    provider          VARCHAR(32) NOT NULL,
    -- The newest epoch of database_identity whose gap two operators have accepted.
    closed_epoch      BIGINT      NOT NULL DEFAULT 0,
    CONSTRAINT pk_closed_webhook_gaps PRIMARY KEY (provider)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

-- One row for each start of the application. Only that process raises its beat, so a lower one proves that commits were lost.
CREATE TABLE heartbeats (
    instance   CHAR(36)    NOT NULL,
    beat       BIGINT      NOT NULL,
    at         DATETIME(6) NOT NULL,
    -- The time of its last heartbeat while Temporal was available for reads and writes; null if there was none.
    checked_at DATETIME(6) NULL,
    -- Whether the process is known to have ended, so that none of its commits can be newer than this row.
    gone       BOOLEAN     NOT NULL DEFAULT FALSE,
    CONSTRAINT pk_heartbeats PRIMARY KEY (instance)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
