-- All tables of Refund Fence, for MySQL 8.4 or newer and MariaDB 11.4 or newer. Start with refund_jobs.
-- This file was released in 0.3.0 and must not change. To change a table, add a migration (CONTRIBUTING.md).
-- The numbering starts at 3, so that this schema can never be mistaken for one of the unsupported schemas 1 and 2.
--
-- Text is compared byte for byte (utf8mb4_bin), so A and a are different keys.
-- Times are UTC and come from the database's own clock. Amounts are integer minor units, such as cents.
-- Our own tables have no foreign keys, because their shared locks would deadlock concurrent refunds of one payment.
-- ./refunds verify checks the references instead.
-- The application's user cannot update or delete the rows of an append-only table (db/grants/afterMigrate.sql).
-- A table with a content_since column holds text that may contain personal data. The column says when that text was stored, and
-- becomes null when a procedure in db/procedures erases the text (docs/how-to/retention.md).
-- jOOQ generates its classes from this file, and skips the parts that are marked "jooq ignore".


-- Refunds and their fence -------------------------------------------------------------------------------------------

-- One refund, identified by its caller and its operation key.
-- Each claim increments attempt, and every later write has state, attempt and claim_id in its WHERE clause. That is the fence.
CREATE TABLE refund_jobs (
    id                 BIGINT       NOT NULL AUTO_INCREMENT,

    -- The refund request. Only an erasure changes it, by removing reason, metadata and provider_fields. request_hash distinguishes a
    -- retry from a different request under the same key.
    caller             VARCHAR(64)  NOT NULL,
    operation_key      VARCHAR(128) NOT NULL,
    request_hash       CHAR(64)     NOT NULL,
    payment_id         VARCHAR(128) NOT NULL,
    provider           VARCHAR(32)  NOT NULL,
    provider_account   VARCHAR(128) NOT NULL,
    -- The idempotency key sent to the provider. It is replaced only if reusing it would replay the same decline (KeyRenewal).
    provider_key       VARCHAR(64)  NOT NULL,
    amount_minor       BIGINT       NOT NULL,
    currency           CHAR(3)      NOT NULL,
    reason             VARCHAR(500) NULL,
    metadata           JSON         NULL,
    -- Extra fields for the provider, such as reverse_transfer.
    provider_fields    JSON         NULL,
    -- Whether the account was configured to send metadata to its provider when the refund was accepted.
    sends_metadata     BOOLEAN      NOT NULL DEFAULT FALSE,
    -- A hash of the metadata and fields that go to the provider, for comparing a repeated request even after an erasure
    -- (SentFields). Empty if there are none. Null for a refund that another system made, whose fields are not compared.
    sent_fields_hash   VARCHAR(64)  NULL,
    approval_required  BOOLEAN      NOT NULL DEFAULT FALSE,
    -- The operator who requested the refund; null if its caller did.
    requested_by       VARCHAR(128) NULL,
    -- True if the request identified its payment by provider ID. Correcting that ID must not move the refund to another payment.
    named_by_provider_payment_id BOOLEAN      NOT NULL DEFAULT FALSE,
    -- True for a low-priority request that is one of many. Single refunds are sent first.
    bulk               BOOLEAN      NOT NULL DEFAULT FALSE,
    -- The batch that requested the refund; null for a single refund. The rules use it only to identify the requester.
    batch_id           BIGINT       NULL,
    -- For a refund approved together with its request, a hash of what will be sent (Holds). Later approvals are in review_resolutions.
    approved_digest    CHAR(64)     NULL,
    -- How much of the payment's external money the requester or operators have seen (DuplicateRule).
    seen_minor         BIGINT       NOT NULL DEFAULT 0,

    -- The fence. Another claim may take the refund over after lease_until.
    state              VARCHAR(16)  NOT NULL,
    attempt            BIGINT       NOT NULL DEFAULT 0,
    claim_id           CHAR(36)     NULL,
    lease_until        DATETIME(6)  NULL,

    -- The next step and when it is due. New evidence makes the refund due sooner, but never before not_before.
    next_action        VARCHAR(16)  NOT NULL,
    next_run_at        DATETIME(6)  NULL,
    not_before         DATETIME(6)  NULL,
    -- What the refund is waiting for, and since when (Waits). waits_for is null if there is nothing left to do.
    -- For an ordinary refund, neither column changes between acceptance and completion, which avoids writes to their index.
    waits_for          VARCHAR(72)  NULL,
    waiting_since      DATETIME(6)  NULL,

    -- The refund's place in the dispatcher's queue (Lane, Admissions). No decision about money reads these columns.
    lane               VARCHAR(8)   NOT NULL DEFAULT 'single',
    -- When the dispatcher should signal the workflow, unless the refund is claimed first. This is when an admission expires, or
    -- immediately after a change that needs no provider call, such as a cancellation.
    wake_at            DATETIME(6)  NULL,
    -- How many requests of the provider's rate limit the last admission has reserved.
    permits            INT          NOT NULL DEFAULT 0,
    -- When the dispatcher next handles the refund; null if the dispatcher has nothing to do for it.
    due_at             DATETIME(6) /* [jooq ignore start] */
        GENERATED ALWAYS AS (COALESCE(wake_at, lease_until, next_run_at)) STORED /* [jooq ignore stop] */,

    -- The outcome. A resend under the same idempotency key repeats sent_request byte for byte.
    first_sent_at      DATETIME(6)  NULL,
    sent_request       MEDIUMTEXT   NULL,
    -- The last attempt under an earlier provider key; 0 if the key was never replaced.
    key_renewed_after_attempt BIGINT       NOT NULL DEFAULT 0,
    -- True if operators decided to refund without reversing the transfer to the payment's seller.
    without_reversal   BOOLEAN      NOT NULL DEFAULT FALSE,
    provider_refund_id VARCHAR(255) NULL,
    pending_reason     VARCHAR(255) NULL,
    review_reason      VARCHAR(64)  NULL,
    failure_code       VARCHAR(128) NULL,
    -- The amount that we reported to the caller as paid. The currency is null unless it differs from the requested currency.
    moved_minor        BIGINT       NULL,
    moved_currency     CHAR(3)      NULL,
    -- rejected: the request was rejected at intake. ended_unpaid: at some point we reported the refund to the caller as unpaid.
    rejected            BOOLEAN      NOT NULL DEFAULT FALSE,
    ended_unpaid       BOOLEAN      NOT NULL DEFAULT FALSE,
    created_at         DATETIME(6)  NOT NULL,
    updated_at         DATETIME(6)  NOT NULL,
    closed_at          DATETIME(6)  NULL,

    -- True if the refund succeeded or was never sent, and was never reported as unpaid. If the payment has only ordinary refunds, the
    -- rules load such refunds as one sum instead of row by row.
    summed             BOOLEAN /* [jooq ignore start] */ GENERATED ALWAYS AS (
        NOT rejected AND NOT ended_unpaid AND (closed_at IS NOT NULL OR first_sent_at IS NULL)) STORED /* [jooq ignore stop] */,
    -- Lets a batch count its refunds from an index alone (BatchRefunds). No rule reads it.
    batch_status       VARCHAR(72) /* [jooq ignore start] */ GENERATED ALWAYS AS (CASE
        WHEN batch_id IS NULL THEN NULL
        WHEN state = 'cancelled' AND failure_code IS NULL THEN 'withdrawn'
        WHEN closed_at IS NOT NULL THEN state
        WHEN waits_for = 'provider' AND provider_refund_id IS NOT NULL THEN 'pending'
        ELSE waits_for END) STORED /* [jooq ignore stop] */,
    content_since      DATETIME(6)  NULL DEFAULT (UTC_TIMESTAMP(6)),
    CONSTRAINT pk_refund_jobs PRIMARY KEY (id),
    CONSTRAINT uk_refund_jobs_caller_operation_key UNIQUE (caller, operation_key),
    CONSTRAINT uk_refund_jobs_provider_key UNIQUE (provider_key, provider, provider_account),
    CONSTRAINT uk_refund_jobs_provider_refund_id UNIQUE (provider, provider_account, provider_refund_id),
    CONSTRAINT ck_refund_jobs_amount CHECK (amount_minor > 0),
    CONSTRAINT ck_refund_jobs_attempt CHECK (attempt >= 0),
    CONSTRAINT ck_refund_jobs_state CHECK (state IN
        ('ready', 'running', 'succeeded', 'failed', 'manual_review', 'returned', 'cancelled', 'paid_another_way')),
    CONSTRAINT ck_refund_jobs_next_action CHECK (next_action IN ('send', 'reconcile')),
    CONSTRAINT ck_refund_jobs_claim CHECK ((claim_id IS NULL) = (lease_until IS NULL)
        AND (state = 'running') = (claim_id IS NOT NULL)),
    CONSTRAINT ck_refund_jobs_hold CHECK (waits_for NOT LIKE 'held%' OR (state = 'ready' AND next_run_at IS NULL)),
    CONSTRAINT ck_refund_jobs_success_has_its_refund CHECK
        (state NOT IN ('succeeded', 'returned') OR provider_refund_id IS NOT NULL),
    CONSTRAINT ck_refund_jobs_review_has_its_reason CHECK ((state = 'manual_review') = (review_reason IS NOT NULL)),
    CONSTRAINT ck_refund_jobs_closed_has_its_time CHECK
        ((state IN ('succeeded', 'failed', 'returned', 'cancelled', 'paid_another_way')) = (closed_at IS NOT NULL))
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

-- The refunds of all providers in one state, such as those in review.
CREATE INDEX ix_refund_jobs_state ON refund_jobs (state, created_at);
-- The dispatcher's queues: one for each lane and caller of an account.
CREATE INDEX ix_refund_jobs_queue ON refund_jobs (provider, provider_account, lane, caller, due_at);
-- A batch's refunds in searches, and its progress.
CREATE INDEX ix_refund_jobs_batch_created ON refund_jobs (batch_id, created_at);
CREATE INDEX ix_refund_jobs_batch ON refund_jobs (batch_id, batch_status, closed_at);
-- A payment's refunds, including a quick way to find those that the rules load row by row.
CREATE INDEX ix_refund_jobs_payment ON refund_jobs (caller, payment_id, summed);
-- A caller's own lists.
CREATE INDEX ix_refund_jobs_caller_state ON refund_jobs (caller, state, created_at);
CREATE INDEX ix_refund_jobs_caller ON refund_jobs (caller, created_at);
-- Operators' lists and searches. A search by provider ID does not always specify the account.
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
    -- The claim's call: send, or reconcile for a lookup.
    kind           VARCHAR(16)  NOT NULL,
    worker         VARCHAR(128) NOT NULL,
    claimed_at     DATETIME(6)  NOT NULL,
    -- Committed before the call is made. If this is set and outcome is null, the result of the call is unknown.
    called_at      DATETIME(6)  NULL,
    outcome        VARCHAR(32)  NULL,
    -- stop_reason says why the call did not reach the provider, and the rules use it. detail is only for display.
    stop_reason    VARCHAR(32)  NULL,
    detail         VARCHAR(500) NULL,
    -- The provider's Retry-After, in milliseconds.
    retry_after_ms BIGINT       NULL,
    ended_at       DATETIME(6)  NULL,
    ended_as       VARCHAR(32)  NULL,
    CONSTRAINT pk_refund_attempts PRIMARY KEY (job_id, attempt),
    CONSTRAINT uk_refund_attempts_claim UNIQUE (claim_id),
    CONSTRAINT ck_refund_attempts_kind CHECK (kind IN ('send', 'reconcile')),
    CONSTRAINT ck_refund_attempts_end CHECK ((ended_at IS NULL) = (ended_as IS NULL))
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

-- The claims that have not ended, and the newest of the others.
CREATE INDEX ix_refund_attempts_ended ON refund_attempts (ended_at);

-- Every state change of a refund, with who made it and why. Append-only.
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
    -- The refundable balance. Null unless this row rejects a request as exceeds_refundable.
    refundable_minor BIGINT    NULL,
    at            DATETIME(6)  NOT NULL,
    CONSTRAINT pk_refund_transitions PRIMARY KEY (id)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

CREATE INDEX ix_refund_transitions_job ON refund_transitions (job_id, id);

-- Lets operators search refunds by metadata (MetadataIndex). One row for each entry, with a hash of its name and its value
-- in lower case. created_at is the refund's. An erasure deletes the refund's rows.
CREATE TABLE metadata_index (
    job_id     BIGINT      NOT NULL,
    entry_hash CHAR(32)    NOT NULL,
    created_at DATETIME(6) NOT NULL,
    CONSTRAINT pk_metadata_index PRIMARY KEY (job_id, entry_hash)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

CREATE INDEX ix_metadata_index_entry ON metadata_index (entry_hash, created_at, job_id);


-- Payments and what left them ---------------------------------------------------------------------------------------

-- One payment of one caller, and its balance. The refundable balance is captured - reserved - refunded - external.
-- Every transaction that can move or stop the payment's money locks this row first (LockedPayment).
CREATE TABLE payments (
    caller              VARCHAR(64)  NOT NULL,
    payment_id          VARCHAR(128) NOT NULL,
    -- The caller's own ID, if the payment was first stored under the provider's ID or an ID from a file. It is set at most once.
    -- Requests can use either ID, but other tables refer only to payment_id.
    second_id           VARCHAR(128) NULL,
    -- The unique key on this column stops a new payment from taking another payment's second ID, and vice versa.
    newest_id           VARCHAR(128) /* [jooq ignore start] */
        GENERATED ALWAYS AS (COALESCE(second_id, payment_id)) STORED /* [jooq ignore stop] */,
    -- Whether payment_id, or the captured amount and currency, came only from an uploaded file. The caller's registration corrects
    -- them.
    id_from_file        BOOLEAN      NOT NULL DEFAULT FALSE,
    amount_from_file    BOOLEAN      NOT NULL DEFAULT FALSE,
    provider            VARCHAR(32)  NOT NULL,
    provider_account    VARCHAR(128) NOT NULL,
    provider_payment_id VARCHAR(255) NOT NULL,
    -- The seller's account that holds the payment, such as a Stripe Connect account; null for the merchant's own payment.
    -- It cannot change once a refund was sent.
    seller              VARCHAR(128) NULL,
    currency            CHAR(3)      NOT NULL,
    captured_minor      BIGINT       NOT NULL,
    -- When the caller last corrected the provider or its payment ID; null if never. Earlier checks were for a different payment.
    id_corrected_at     DATETIME(6)  NULL,
    -- The requested amounts of its open refunds, the outflows of its succeeded refunds, and all other outflows (PaymentBooks).
    reserved_minor      BIGINT       NOT NULL DEFAULT 0,
    refunded_minor      BIGINT       NOT NULL DEFAULT 0,
    external_minor       BIGINT       NOT NULL DEFAULT 0,
    -- The amount by which those three together exceed captured_minor. Money that has already left is recorded even if it is too much.
    excess_minor        BIGINT       NOT NULL DEFAULT 0,
    -- The maximum total that the provider will refund, such as 55.00 if a voucher paid 25.00 of 80.00. Null if there is no known
    -- limit.
    provider_limit_minor BIGINT      NULL,
    -- The part of captured_minor above that limit, minus any manual payouts (PaymentBooks).
    unrefundable_minor  BIGINT       NOT NULL DEFAULT 0,
    -- The payment is disputed if the caller has marked it as disputed, or if the provider reports an open dispute.
    marked_disputed     BOOLEAN      NOT NULL DEFAULT FALSE,
    dispute_open        BOOLEAN      NOT NULL DEFAULT FALSE,
    -- When to fetch the payment from its provider next; null if no read is due. A read is stale if read_version changed after it
    -- started.
    read_due_at         DATETIME(6)  NULL,
    read_version        BIGINT       NOT NULL DEFAULT 0,
    -- True if the payment has only ordinary refunds by its caller, so that most of them need not be loaded
    -- (PaymentBooks.hasOnlyOrdinaryRefunds).
    only_ordinary_refunds BOOLEAN    NOT NULL DEFAULT TRUE,
    created_at          DATETIME(6)  NOT NULL,
    CONSTRAINT pk_payments PRIMARY KEY (caller, payment_id),
    -- Without this key, any caller that knows a payment's provider ID could register and refund the payment again.
    CONSTRAINT uk_payments_one_owner UNIQUE (provider, provider_account, provider_payment_id),
    CONSTRAINT uk_payments_newest_id UNIQUE (caller, newest_id),
    CONSTRAINT ck_payments_captured CHECK (captured_minor > 0),
    CONSTRAINT ck_payments_no_negative_part CHECK (reserved_minor >= 0 AND refunded_minor >= 0 AND excess_minor >= 0),
    CONSTRAINT ck_payments_not_over_refunded CHECK
        (external_minor >= 0 AND reserved_minor + refunded_minor + external_minor - excess_minor <= captured_minor)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

CREATE INDEX ix_payments_disputed ON payments (provider, dispute_open);
-- A search by provider ID does not always specify the account.
CREATE INDEX ix_payments_find_by_provider_id ON payments (provider_payment_id);
-- The desk's search by amount reads the newest payments of each currency and caller.
CREATE INDEX ix_payments_amount ON payments (captured_minor, currency, caller, created_at);
CREATE INDEX ix_payments_read_due ON payments (provider, provider_account, read_due_at);

-- Another provider ID for a payment, such as Stripe's ch_1 for pi_1. Only the search and error messages read it. Append-only.
CREATE TABLE payment_aliases (
    alias               VARCHAR(255) NOT NULL,
    provider            VARCHAR(32)  NOT NULL,
    provider_account    VARCHAR(128) NOT NULL,
    provider_payment_id VARCHAR(255) NOT NULL,
    CONSTRAINT pk_payment_aliases PRIMARY KEY (alias, provider, provider_account)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

-- Payments, registered or not, that must be read at their provider because a report contradicts our records (PaymentReads).
-- No refund of such a payment is sent.
CREATE TABLE read_requests (
    provider            VARCHAR(32)  NOT NULL,
    provider_account    VARCHAR(128) NOT NULL,
    provider_payment_id VARCHAR(255) NOT NULL,
    requested_at        DATETIME(6)  NOT NULL,
    -- Whether the provider cannot be read or has not responded in time, so that operators must check the payment.
    overdue             BOOLEAN      NOT NULL DEFAULT FALSE,
    CONSTRAINT pk_read_requests PRIMARY KEY (provider, provider_account, provider_payment_id)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

-- One refund, chargeback or manual payout, whoever caused it (docs/explanation/outflows.md). The outflow of one of our refunds is
-- recorded as its payout in the transaction that completes the refund. A row changes only while its payment is locked.
CREATE TABLE outflows (
    id                  BIGINT       NOT NULL AUTO_INCREMENT,
    provider            VARCHAR(32)  NOT NULL,
    provider_account    VARCHAR(128) NOT NULL,
    kind                VARCHAR(16)  NOT NULL,
    -- The provider's ID of the refund or dispute, or an ID that we generated, such as resolution-17 for a manual payout.
    reference           VARCHAR(330) NOT NULL,

    -- The outflow's payment; null until the payment is known and registered. The two provider IDs are the ones that the report
    -- contained.
    caller              VARCHAR(64)  NULL,
    payment_id          VARCHAR(128) NULL,
    provider_payment_id VARCHAR(255) NULL,
    other_payment_id    VARCHAR(255) NULL,
    -- The refund that this outflow pays. assigned is true if we did not send the money, but an operator or the caller linked it.
    job_id              BIGINT       NULL,
    assigned            BOOLEAN      NOT NULL DEFAULT FALSE,
    -- As reported; null if unknown.
    amount_minor        BIGINT       NULL,
    currency            CHAR(3)      NULL,
    source              VARCHAR(16)  NOT NULL,

    -- What we know (OutflowStatus): the status that the provider last confirmed, whether operators set the state, and any unverified
    -- report.
    state               VARCHAR(16)  NOT NULL,
    proven              VARCHAR(16)  NULL,
    overruled           BOOLEAN      NOT NULL DEFAULT FALSE,
    hint                VARCHAR(16)  NULL,
    hint_refutable      BOOLEAN      NOT NULL DEFAULT FALSE,
    hinted_at           DATETIME(6)  NULL,
    denials             INT          NOT NULL DEFAULT 0,
    overdue             BOOLEAN      NOT NULL DEFAULT FALSE,

    -- Whether operators have ever decided on or relied on this outflow. If so, it is polled even after the provider has confirmed it.
    watched             BOOLEAN      NOT NULL DEFAULT FALSE,
    -- The fencing token for lookups. Every claim and every change increments it, which discards the results of older lookups.
    attempt             BIGINT       NOT NULL DEFAULT 0,
    next_lookup_at     DATETIME(6)  NULL,

    -- The provider had created the outflow by this time; null if unknown. For a late report, this is earlier than counted_at.
    created_no_later_than DATETIME(6)  NULL,
    counted_at          DATETIME(6)  NULL,
    confirmed_at        DATETIME(6)  NULL,
    -- When the refund succeeded through this outflow. At most one outflow of a refund has this column set.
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
CREATE INDEX ix_outflows_reversed ON outflows (reversed_at);
CREATE INDEX ix_outflows_due ON outflows (provider, provider_account, next_lookup_at);
-- Finds the outflows that were reported before their payment was registered, and finds outflows without a payment by amount.
CREATE INDEX ix_outflows_provider_payment ON outflows (provider_payment_id, caller, amount_minor);
CREATE INDEX ix_outflows_other_payment ON outflows (other_payment_id);

-- Problems with a payment's money that operators must resolve. Recomputing the payment inserts new cases and deletes resolved ones.
-- Refunds in manual review are not listed here. digest is a hash of the facts, so an accepted case reopens when they change.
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

-- A request and a cancellation both insert their operation key here, so the primary key decides which came first. A key without a
-- refund is a tombstone: when its request arrives, it is stored as cancelled (OperationKeys).
-- waived: the refund failed or was returned, and its requester has said that it is no longer owed.
CREATE TABLE operation_keys (
    caller        VARCHAR(64)  NOT NULL,
    operation_key VARCHAR(128) NOT NULL,
    waived        BOOLEAN      NOT NULL DEFAULT FALSE,
    created_at    DATETIME(6)  NOT NULL,
    CONSTRAINT pk_operation_keys PRIMARY KEY (caller, operation_key)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

-- The latest rejection of each request that stored no refund (RejectedRequests). A row is listed only until its key appears in
-- operation_keys, and the sweep then deletes it. The request's free text is not stored.
-- payment_id and the amount are null if they were missing or invalid.
CREATE TABLE rejected_requests (
    caller            VARCHAR(64)  NOT NULL,
    operation_key     VARCHAR(128) NOT NULL,
    payment_id        VARCHAR(128) NULL,
    amount_minor      BIGINT       NULL,
    currency          CHAR(3)      NULL,
    code              VARCHAR(32)  NOT NULL,
    message           VARCHAR(500) NOT NULL,
    first_rejected_at DATETIME(6)  NOT NULL,
    last_rejected_at  DATETIME(6)  NOT NULL,
    CONSTRAINT pk_rejected_requests PRIMARY KEY (caller, operation_key)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

CREATE INDEX ix_rejected_requests_code ON rejected_requests (caller, code, payment_id);

-- Dispute reports from providers: the newest report of each status, in whatever order the reports arrived.
-- The amount is null if the report had none. reported_at uses the provider's clock for a webhook, and our clock for a read.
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
    -- When the newest report of this status arrived, by our clock.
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
    -- Set if this batch retries another's unpaid lines: that batch, and the last source line that was examined.
    -- source_line is null once all unpaid lines are copied.
    source_id       BIGINT       NULL,
    source_line     INT          NULL,

    -- How many lines are stored, how many are checked, and how many come before the first line that has not become a refund yet.
    line_count      INT          NOT NULL DEFAULT 0,
    checked_lines   INT          NOT NULL DEFAULT 0,
    accepted_lines  INT          NOT NULL DEFAULT 0,
    -- The instance that last advanced the batch, and the end of its lease. This only avoids duplicate work: a step commits
    -- only if its cursor is unchanged. A lease that ended long ago, while work is left, shows that the batch is stuck.
    runner          CHAR(36)     NULL,
    runner_until    DATETIME(6)  NULL,
    -- When the batch check retries fetching a payment that the provider did not return.
    check_retry_at  DATETIME(6)  NULL,

    -- The result of the check: the sums as a JSON array, and the digest that an approval must repeat.
    totals          MEDIUMTEXT   NOT NULL,
    needs_approval  BOOLEAN      NOT NULL,
    digest          CHAR(64)     NULL,
    -- The operator who approved the batch; null before the start, and if its caller has started it.
    approved_by     VARCHAR(128) NULL,
    started_at      DATETIME(6)  NULL,
    -- The warnings that were confirmed when the batch was started (LineWarning), separated by commas.
    confirmed_warnings VARCHAR(128) NOT NULL DEFAULT '',
    -- A batch starts with a trial: its first ten refunds are sent, and it pauses if six of them fail for the same reason.
    on_trial        BOOLEAN      NOT NULL DEFAULT TRUE,

    -- How many lines are left unpaid (UnpaidLines), and whether that number may still change and must be recounted.
    unhandled_lines INT          NOT NULL DEFAULT 0,
    needs_count     BOOLEAN      NOT NULL DEFAULT FALSE,
    -- Operators have dealt with the lines that were unpaid by this time; null if they have not.
    handled_until   DATETIME(6)  NULL,

    created_at      DATETIME(6)  NOT NULL,
    -- The last change of state; during the upload, the last stored chunk.
    changed_by      VARCHAR(128) NOT NULL,
    changed_at      DATETIME(6)  NOT NULL,
    -- When the last line reached its final outcome; null until then.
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
CREATE INDEX ix_batches_unhandled ON batches (unhandled_lines);
CREATE INDEX ix_batches_count ON batches (needs_count);

-- A line as it was uploaded. line counts from 1 without gaps; file_line is the number that a spreadsheet shows.
-- Only the lines of an upload that did not become a batch are deleted.
CREATE TABLE batch_lines (
    batch_id      BIGINT       NOT NULL,
    line          INT          NOT NULL,
    file_line     BIGINT       NOT NULL,
    cells         MEDIUMTEXT   NOT NULL,
    operation_key VARCHAR(128) NULL,
    -- Equal for two lines that request the same refund.
    fingerprint   CHAR(32)     NOT NULL,
    -- Either the line's request, as JSON, or why it cannot be read.
    request       MEDIUMTEXT   NULL,
    error_code    VARCHAR(32)  NULL,
    error_message VARCHAR(500) NULL,
    -- Copies of two cells, so that support can search for the line. They are case-insensitive, and are erased with the cells.
    order_number  VARCHAR(128) /* [jooq ignore start] */ COLLATE utf8mb4_general_ci /* [jooq ignore stop] */ NULL,
    customer      VARCHAR(254) /* [jooq ignore start] */ COLLATE utf8mb4_general_ci /* [jooq ignore stop] */ NULL,
    content_since DATETIME(6)  NULL DEFAULT (UTC_TIMESTAMP(6)),
    CONSTRAINT pk_batch_lines PRIMARY KEY (batch_id, line)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

CREATE INDEX ix_batch_lines_key ON batch_lines (operation_key, batch_id, fingerprint, line);
CREATE INDEX ix_batch_lines_order_number ON batch_lines (order_number);
CREATE INDEX ix_batch_lines_customer ON batch_lines (customer);
CREATE INDEX ix_batch_lines_content ON batch_lines (content_since);

-- The result of checking a line. The line can still be rejected when it becomes a refund, but its payment and amount never change.
CREATE TABLE batch_verdicts (
    batch_id            BIGINT       NOT NULL,
    line                INT          NOT NULL,
    verdict             VARCHAR(24)  NOT NULL,
    code                VARCHAR(32)  NULL,
    message             VARCHAR(500) NULL,
    -- The warnings that must be confirmed before the line is paid (LineWarning), separated by commas.
    warnings            VARCHAR(128) NOT NULL DEFAULT '',
    -- The line's operation key, or its replacement if that key was already used (SuccessorKeys). Null if the check did not get that
    -- far.
    refund_key          VARCHAR(128) NULL,
    -- The payment as it is registered, or will be; null if the check did not get that far.
    -- captured_minor is null if the payment was already registered at the check.
    payment_id          VARCHAR(128) NULL,
    provider            VARCHAR(32)  NULL,
    provider_account    VARCHAR(128) NULL,
    provider_payment_id VARCHAR(255) NULL,
    seller              VARCHAR(128) NULL,
    captured_minor      BIGINT       NULL,
    currency            CHAR(3)      NULL,
    amount_minor        BIGINT       NULL,
    -- The external money that the preview warned of, or subtracted from "all"; null if it did neither.
    seen_minor          BIGINT       NULL,
    -- A line becomes a refund shortly before its send. Until then, this is the provider that it waits for.
    waiting_at          VARCHAR(32)  NULL,
    CONSTRAINT pk_batch_verdicts PRIMARY KEY (batch_id, line)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

CREATE INDEX ix_batch_verdicts_verdict ON batch_verdicts (batch_id, verdict, line);
-- A payment's lines in all batches, by the provider's ID.
CREATE INDEX ix_batch_verdicts_provider_payment ON batch_verdicts (provider_payment_id, batch_id);
CREATE INDEX ix_batch_verdicts_waiting ON batch_verdicts (batch_id, waiting_at, line);
-- A refund's line.
CREATE INDEX ix_batch_verdicts_refund_key ON batch_verdicts (refund_key, batch_id);
-- A payment's lines in all batches.
CREATE INDEX ix_batch_verdicts_payment ON batch_verdicts (payment_id, batch_id);

-- An uploaded file that waits at the desk until its columns are mapped (PendingUploads). An operator has at most one.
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


-- Evidence ----------------------------------------------------------------------------------------------------------

-- Everything that a provider or an operator reported about a refund, however late it arrived. Append-only.
CREATE TABLE provider_observations (
    id                  BIGINT       NOT NULL AUTO_INCREMENT,
    provider            VARCHAR(32)  NOT NULL,
    provider_account    VARCHAR(128) NOT NULL,
    -- The same in every delivery of the same message.
    dedup_key           VARCHAR(255) NOT NULL,
    kind                VARCHAR(16)  NOT NULL,
    -- Null for an orphan, which matched no refund when it arrived.
    job_id              BIGINT       NULL,
    -- The claim whose call got this response; null for a webhook or a settlement line.
    attempt             BIGINT       NULL,
    provider_key        VARCHAR(64)  NULL,
    provider_refund_id  VARCHAR(255) NULL,
    outcome             VARCHAR(32)  NOT NULL,
    detail              VARCHAR(500) NULL,
    -- The provider's own message about a decline, a failure or an error. For operators only: it may quote personal data.
    reason              VARCHAR(500) NULL,
    -- review_reason: why a declined or failed refund needs an operator; null if the failure is final. It is also insufficient_balance
    -- for a refund that the provider has queued until a top-up.
    -- replayed: whether a decline only repeats the provider's stored response to an earlier request with the same key.
    review_reason       VARCHAR(32)  NULL,
    replayed            BOOLEAN      NOT NULL DEFAULT FALSE,
    -- The refund's status as the provider spells it.
    status_word         VARCHAR(64)  NULL,
    amount_minor        BIGINT       NULL,
    currency            CHAR(3)      NULL,
    -- The reference by which the customer's bank finds the refund, such as an acquirer reference number (ARN).
    bank_reference      VARCHAR(255) NULL,
    -- True for a trusted report (a proof). False for an unverified report (a hint), which only triggers a lookup.
    is_proof            BOOLEAN      NOT NULL,
    payload             MEDIUMTEXT   NOT NULL,
    received_at         DATETIME(6)  NOT NULL,
    content_since       DATETIME(6)  NULL DEFAULT (UTC_TIMESTAMP(6)),
    CONSTRAINT pk_provider_observations PRIMARY KEY (id),
    CONSTRAINT uk_provider_observations_dedup UNIQUE (provider, dedup_key),
    CONSTRAINT ck_provider_observations_kind CHECK (kind IN ('send', 'lookup', 'event', 'settlement'))
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

CREATE INDEX ix_provider_observations_job ON provider_observations (job_id, id);
-- An orphan is matched later by idempotency key, or by the provider's ID of the refund.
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

-- A settlement file that passed the checks. Its lines count only once stored_at is set; compared_at is set when all evidence from it
-- is stored. period_from and period_until are null for a file without dates. ignored_warning is the warning that the operator overrode
-- with force. skipped_rows lists the row types that were not read.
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
    -- How many differences were open at the last count, for the inbox (OpenDifferences).
    open_differences BIGINT       NOT NULL DEFAULT 0,
    -- When they are next counted. Null until the comparison ends, and again once none is open or can still open.
    count_due_at     DATETIME(6)  NULL,
    CONSTRAINT pk_settlement_files PRIMARY KEY (id),
    CONSTRAINT uk_settlement_files_content UNIQUE (provider, provider_account, sha256)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

CREATE INDEX ix_settlement_files_compared ON settlement_files (compared_at);
CREATE INDEX ix_settlement_files_count_due ON settlement_files (count_due_at);

-- A file's lines about refunds; payments, fees and payouts are not kept. Append-only. provider_payment_ids is separated by spaces.
-- entry identifies one transaction at the provider, and is the same in every file.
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

-- Reconciliation differences that an operator has explained. digest is a hash of the facts that the operator saw. Append-only.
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

-- Decisions about a refund or a payment, with who proposed and who approved each one. A refund that needs an approval automatically
-- gets a 'send' proposal. Its status is 'requested' instead of 'waiting', because it never expires.
CREATE TABLE review_resolutions (
    id                 BIGINT        NOT NULL AUTO_INCREMENT,
    caller             VARCHAR(64)   NOT NULL,
    payment_id         VARCHAR(128)  NOT NULL,
    -- The refund and its attempt at the time; null for a decision about the payment.
    job_id             BIGINT        NULL,
    attempt            BIGINT        NULL,
    -- request_hash recognizes a repeated request; for 'send' it is the digest of what would be sent. Any other
    -- resolution can be approved only while the facts have this version.
    request_hash       CHAR(64)      NOT NULL,
    version            CHAR(32)      NOT NULL,
    status             VARCHAR(16)   NOT NULL,
    resolution         VARCHAR(32)   NOT NULL,
    -- The decision's effect on the money, as text that the approval must repeat.
    effect             VARCHAR(500)  NOT NULL,
    -- The same effect as structured values (MoneyEffect); null for 'send'.
    effect_kind        VARCHAR(16)   NULL,
    effect_minor       BIGINT        NULL,
    effect_currency    CHAR(3)       NULL,
    outflow_id         BIGINT        NULL,
    case_id            BIGINT        NULL,
    dispute_id         VARCHAR(255)  NULL,
    -- For both_owed and already_paid: how much of the external money was for something other than this refund.
    seen_minor         BIGINT        NULL,
    -- The caller to which move_payment moves the payment; null for every other resolution.
    to_caller          VARCHAR(64)   NULL,
    evidence           VARCHAR(1000) NOT NULL,
    reason             VARCHAR(1000) NOT NULL,
    -- The provider refund and the amount that operators entered. The amount and currency are null if they equal the requested ones.
    provider_refund_id VARCHAR(255)  NULL,
    moved_minor        BIGINT        NULL,
    moved_currency     CHAR(3)       NULL,
    proposed_by        VARCHAR(128)  NOT NULL,
    proposed_at        DATETIME(6)   NOT NULL,
    approved_by        VARCHAR(128)  NULL,
    approved_at        DATETIME(6)   NULL,
    applied_at         DATETIME(6)   NULL,
    content_since      DATETIME(6)   NULL DEFAULT (UTC_TIMESTAMP(6)),
    CONSTRAINT pk_review_resolutions PRIMARY KEY (id),
    CONSTRAINT ck_review_resolutions_status CHECK (status IN ('waiting', 'requested', 'applied', 'rejected', 'outdated')),
    CONSTRAINT ck_review_resolutions_four_eyes CHECK (approved_by IS NULL OR approved_by <> proposed_by),
    CONSTRAINT ck_review_resolutions_moved CHECK (moved_minor IS NULL OR moved_minor > 0)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

CREATE INDEX ix_review_resolutions_job ON review_resolutions (job_id, id);
CREATE INDEX ix_review_resolutions_payment ON review_resolutions (caller, payment_id, job_id);
CREATE INDEX ix_review_resolutions_status ON review_resolutions (status);
CREATE INDEX ix_review_resolutions_content ON review_resolutions (content_since);

-- Each refund or decision that one operator made without a second approval (SingleOperatorLimits). The audit log says who and when.
CREATE TABLE acts_alone (
    id                  BIGINT       NOT NULL AUTO_INCREMENT,
    -- The payment is identified by its provider ID, so that registering it under another caller or ID does not reset its limit.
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

-- The sum of one day's acts_alone. utc_day is the midnight at which the day starts.
CREATE TABLE daily_totals_alone (
    currency    CHAR(3)     NOT NULL,
    utc_day     DATETIME(6) NOT NULL,
    total_minor BIGINT      NOT NULL,
    CONSTRAINT pk_daily_totals_alone PRIMARY KEY (currency, utc_day)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

-- Unmatched provider events that an operator has explained. The explanation is in operator_actions. Append-only.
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

-- One row: which inbox entries have been announced in the operators' chat (ChatNotificationState).
CREATE TABLE announced_entries (
    id          INT         NOT NULL,
    -- A line for each entry, with a hash of its identity and its size.
    entries     MEDIUMTEXT  NOT NULL,
    -- The number of notices started. Every update checks this value, so that only one instance sends the next notice.
    notices     BIGINT      NOT NULL,
    -- No further notice is sent before this time.
    quiet_until DATETIME(6) NOT NULL,
    CONSTRAINT pk_announced_entries PRIMARY KEY (id),
    CONSTRAINT ck_announced_entries_one_row CHECK (id = 1)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;


-- Logins ------------------------------------------------------------------------------------------------------------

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

-- The latest token seen for each single sign-on account. issuer and subject are SHA-256 hashes, and person never changes.
-- roles lists the roles and callers, as in "reviewer,caller:shop".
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
    -- When an operator last confirmed a top-up of the merchant's balance at this provider, and who did; null if nobody has.
    topped_up_at     DATETIME(6)   NULL,
    topped_up_by     VARCHAR(128)  NULL,
    -- When the request rate returns to the full limit after 429 responses lowered it (Slowdown); null if it was never lowered.
    slowed_until     DATETIME(6)   NULL,
    -- When the circuit breaker opened (CircuitBreaker); null while it is closed.
    breaker_opened_at     DATETIME(6) NULL,
    breaker_failed_probes INT         NOT NULL DEFAULT 0,
    -- When the next probe is due, or else when the latest was admitted; null if the breaker never opened.
    breaker_probe_at      DATETIME(6) NULL,
    -- The refund whose send is the probe, until its result is known.
    breaker_probe_job_id  BIGINT      NULL,
    CONSTRAINT pk_provider_controls PRIMARY KEY (provider),
    CONSTRAINT ck_provider_controls_rate CHECK (requests_per_second IS NULL OR requests_per_second >= 0)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

-- The rate limit that all instances share, as a token bucket. At 25 requests a second, each request advances permits_used_until by
-- 40 ms, and no call is admitted while that time is in the future.
-- A second row, such as stripe/reads, limits the reads that callers wait for (PaymentReadQuota).
CREATE TABLE provider_rate_limits (
    provider   VARCHAR(40) NOT NULL,
    permits_used_until DATETIME(6) NOT NULL,
    CONSTRAINT pk_provider_rate_limits PRIMARY KEY (provider)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;


-- Callers -----------------------------------------------------------------------------------------------------------

-- Outgoing events, each written in the same transaction as the change that it reports.
-- An event is in exactly one state: waiting (due at next_try_at), delivered, or undeliverable (dead_at is set).
CREATE TABLE outbox_events (
    id             BIGINT       NOT NULL AUTO_INCREMENT,
    event_id       CHAR(36)     NOT NULL,
    -- The caller to which the event is delivered.
    caller         VARCHAR(64)  NOT NULL,
    -- The refund; for an event about an outflow, the negative of that row's ID; 0 for an event about a batch.
    job_id         BIGINT       NOT NULL,
    type           VARCHAR(64)  NOT NULL,
    payload        JSON         NOT NULL,
    created_at     DATETIME(6)  NOT NULL,
    tries          INT          NOT NULL DEFAULT 0,
    next_try_at    DATETIME(6)  NULL DEFAULT (UTC_TIMESTAMP(6)),
    -- Retries stop three days after this time. Reset to null when an operator retries an undeliverable event.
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
-- A relay's next page, the lists of waiting and undeliverable events, and the oldest for deletion.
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

-- The sum of the refunds accepted in one day from a caller that has daily limits. utc_day is the midnight at which the day starts.
CREATE TABLE daily_totals (
    caller         VARCHAR(64) NOT NULL,
    currency       CHAR(3)     NOT NULL,
    utc_day        DATETIME(6) NOT NULL,
    accepted_minor BIGINT      NOT NULL,
    CONSTRAINT pk_daily_totals PRIMARY KEY (caller, currency, utc_day)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;


-- Database identity and recovery ------------------------------------------------------------------------------------

-- One row, which distinguishes this database from all others that use the same Temporal server.
CREATE TABLE database_id (
    id CHAR(36) NOT NULL,
    CONSTRAINT pk_database_id PRIMARY KEY (id)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
/* [jooq ignore start] */
INSERT INTO database_id VALUES (UUID());
/* [jooq ignore stop] */

-- One row: the server that these tables are on, and whether recovery mode is on (docs/how-to/restore.md).
CREATE TABLE recovery_state (
    id                INT          NOT NULL,
    -- Null until the first instance starts.
    server            VARCHAR(64)  NULL,
    -- The replication group of that server; null if there is none, or if its elections may lose commits.
    server_group      VARCHAR(128) NULL,
    -- Why recovery mode is on (RecoveryCause); null while it is off.
    cause             VARCHAR(32)  NULL,
    detail            VARCHAR(500) NULL,
    -- When recovery mode was last turned on or off.
    changed_at        DATETIME(6)  NULL,
    -- When an approver last declared that data may be lost.
    last_data_loss_at DATETIME(6)  NULL,
    CONSTRAINT pk_recovery_state PRIMARY KEY (id),
    CONSTRAINT ck_recovery_state_one_row CHECK (id = 1)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
/* [jooq ignore start] */
INSERT INTO recovery_state (id) VALUES (1);
/* [jooq ignore stop] */

-- A counter for each instance, which it increments every few seconds. If a counter goes backward, the database has lost commits.
CREATE TABLE heartbeats (
    instance CHAR(36) NOT NULL,
    beat     BIGINT   NOT NULL,
    CONSTRAINT pk_heartbeats PRIMARY KEY (instance)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
