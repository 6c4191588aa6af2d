CREATE PROCEDURE IF NOT EXISTS erase_refund_jobs(row_id BIGINT)
UPDATE refund_jobs LEFT JOIN refund_transitions cancellation ON cancellation.job_id = refund_jobs.id AND cancellation.cause = 'cancelled'
SET refund_jobs.reason = NULL, metadata = NULL, provider_fields = NULL, sent_request = NULL,
cancellation.reason = '[erased]', content_since = NULL
WHERE refund_jobs.id = row_id AND closed_at IS NOT NULL;
CREATE PROCEDURE IF NOT EXISTS erase_provider_observations(row_id BIGINT)
UPDATE provider_observations SET payload = '[erased]', reason = NULL, content_since = NULL WHERE id = row_id;
CREATE PROCEDURE IF NOT EXISTS erase_review_resolutions(row_id BIGINT)
UPDATE review_resolutions SET reason = '[erased]', evidence = '[erased]', content_since = NULL WHERE id = row_id;
CREATE PROCEDURE IF NOT EXISTS erase_operator_actions(row_id BIGINT)
UPDATE operator_actions
SET reason = IF(reason IS NULL, NULL, '[erased]'), evidence = IF(evidence IS NULL, NULL, '[erased]'), content_since = NULL
WHERE id = row_id;
CREATE PROCEDURE IF NOT EXISTS erase_settlement_explanations(row_id BIGINT)
UPDATE settlement_explanations SET reason = '[erased]', content_since = NULL WHERE id = row_id;
CREATE PROCEDURE IF NOT EXISTS erase_batches(row_id BIGINT)
UPDATE batches SET note = NULL, content_since = NULL WHERE id = row_id;
CREATE PROCEDURE IF NOT EXISTS erase_batch_lines(row_batch_id BIGINT, row_line INT)
UPDATE batch_lines SET cells = '[]', request = NULL, order_number = NULL, customer = NULL, content_since = NULL
WHERE batch_id = row_batch_id AND line = row_line;
CREATE TABLE refund_jobs (
id BIGINT NOT NULL AUTO_INCREMENT,
caller VARCHAR(64) NOT NULL,
operation_key VARCHAR(128) NOT NULL,
request_hash CHAR(64) NOT NULL,
payment_id VARCHAR(128) NOT NULL,
provider VARCHAR(32) NOT NULL,
provider_account VARCHAR(128) NOT NULL,
provider_key VARCHAR(64) NOT NULL,
amount_minor BIGINT NOT NULL,
currency CHAR(3) NOT NULL,
reason VARCHAR(500) NULL,
metadata JSON NULL,
provider_fields JSON NULL,
sends_metadata BOOLEAN NOT NULL DEFAULT FALSE,
sent_fields_hash VARCHAR(64) NULL,
approval_required BOOLEAN NOT NULL DEFAULT FALSE,
requested_by VARCHAR(128) NULL,
named_by_provider_payment_id BOOLEAN NOT NULL DEFAULT FALSE,
bulk BOOLEAN NOT NULL DEFAULT FALSE,
batch_id BIGINT NULL,
approved_digest CHAR(64) NULL,
seen_minor BIGINT NOT NULL DEFAULT 0,
state VARCHAR(16) NOT NULL,
attempt BIGINT NOT NULL DEFAULT 0,
claim_id CHAR(36) NULL,
lease_until DATETIME(6) NULL,
next_action VARCHAR(16) NOT NULL,
next_run_at DATETIME(6) NULL,
not_before DATETIME(6) NULL,
waits_for VARCHAR(72) NULL,
waiting_since DATETIME(6) NULL,
lane VARCHAR(8) NOT NULL DEFAULT 'single',
wake_at DATETIME(6) NULL,
permits INT NOT NULL DEFAULT 0,
due_at DATETIME(6) /* [jooq ignore start] */
GENERATED ALWAYS AS (COALESCE(wake_at, lease_until, next_run_at)) STORED /* [jooq ignore stop] */,
first_sent_at DATETIME(6) NULL,
sent_request MEDIUMTEXT NULL,
key_renewed_after_attempt BIGINT NOT NULL DEFAULT 0,
without_reversal BOOLEAN NOT NULL DEFAULT FALSE,
provider_refund_id VARCHAR(255) NULL,
pending_reason VARCHAR(255) NULL,
review_reason VARCHAR(64) NULL,
failure_code VARCHAR(128) NULL,
moved_minor BIGINT NULL,
moved_currency CHAR(3) NULL,
rejected BOOLEAN NOT NULL DEFAULT FALSE,
ended_unpaid BOOLEAN NOT NULL DEFAULT FALSE,
created_at DATETIME(6) NOT NULL,
updated_at DATETIME(6) NOT NULL,
closed_at DATETIME(6) NULL,
summed BOOLEAN /* [jooq ignore start] */ GENERATED ALWAYS AS (
NOT rejected AND NOT ended_unpaid AND (closed_at IS NOT NULL OR first_sent_at IS NULL)) STORED /* [jooq ignore stop] */,
batch_status VARCHAR(72) /* [jooq ignore start] */ GENERATED ALWAYS AS (CASE
WHEN batch_id IS NULL THEN NULL
WHEN state = 'cancelled' AND failure_code IS NULL THEN 'withdrawn'
WHEN closed_at IS NOT NULL THEN state
WHEN waits_for = 'provider' AND provider_refund_id IS NOT NULL THEN 'pending'
ELSE waits_for END) STORED /* [jooq ignore stop] */,
content_since DATETIME(6) NULL DEFAULT (UTC_TIMESTAMP(6)),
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
CREATE INDEX ix_refund_jobs_state ON refund_jobs (state, created_at);
CREATE INDEX ix_refund_jobs_queue ON refund_jobs (provider, provider_account, lane, caller, due_at);
CREATE INDEX ix_refund_jobs_batch_created ON refund_jobs (batch_id, created_at);
CREATE INDEX ix_refund_jobs_batch ON refund_jobs (batch_id, batch_status, closed_at);
CREATE INDEX ix_refund_jobs_payment ON refund_jobs (caller, payment_id, summed);
CREATE INDEX ix_refund_jobs_caller_state ON refund_jobs (caller, state, created_at);
CREATE INDEX ix_refund_jobs_caller ON refund_jobs (caller, created_at);
CREATE INDEX ix_refund_jobs_created ON refund_jobs (created_at);
CREATE INDEX ix_refund_jobs_provider_state ON refund_jobs (provider, state, created_at);
CREATE INDEX ix_refund_jobs_waiting ON refund_jobs (waits_for, provider, waiting_since, id);
CREATE INDEX ix_refund_jobs_find_by_provider_id ON refund_jobs (provider_refund_id, caller);
CREATE INDEX ix_refund_jobs_amount ON refund_jobs (amount_minor, created_at);
CREATE INDEX ix_refund_jobs_content ON refund_jobs (content_since);
CREATE TABLE refund_attempts (
job_id BIGINT NOT NULL,
attempt BIGINT NOT NULL,
claim_id CHAR(36) NOT NULL,
kind VARCHAR(16) NOT NULL,
worker VARCHAR(128) NOT NULL,
claimed_at DATETIME(6) NOT NULL,
called_at DATETIME(6) NULL,
outcome VARCHAR(32) NULL,
stop_reason VARCHAR(32) NULL,
detail VARCHAR(500) NULL,
retry_after_ms BIGINT NULL,
ended_at DATETIME(6) NULL,
ended_as VARCHAR(32) NULL,
CONSTRAINT pk_refund_attempts PRIMARY KEY (job_id, attempt),
CONSTRAINT uk_refund_attempts_claim UNIQUE (claim_id),
CONSTRAINT ck_refund_attempts_kind CHECK (kind IN ('send', 'reconcile')),
CONSTRAINT ck_refund_attempts_end CHECK ((ended_at IS NULL) = (ended_as IS NULL))
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
CREATE INDEX ix_refund_attempts_ended ON refund_attempts (ended_at);
CREATE TABLE refund_transitions (
id BIGINT NOT NULL AUTO_INCREMENT,
job_id BIGINT NOT NULL,
attempt BIGINT NOT NULL,
from_state VARCHAR(16) NULL,
to_state VARCHAR(16) NOT NULL,
cause VARCHAR(32) NOT NULL,
actor VARCHAR(128) NOT NULL,
reason VARCHAR(500) NULL,
review_reason VARCHAR(32) NULL,
refundable_minor BIGINT NULL,
at DATETIME(6) NOT NULL,
CONSTRAINT pk_refund_transitions PRIMARY KEY (id)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
CREATE INDEX ix_refund_transitions_job ON refund_transitions (job_id, id);
CREATE TABLE metadata_index (
job_id BIGINT NOT NULL,
entry_hash CHAR(32) NOT NULL,
created_at DATETIME(6) NOT NULL,
CONSTRAINT pk_metadata_index PRIMARY KEY (job_id, entry_hash)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
CREATE INDEX ix_metadata_index_entry ON metadata_index (entry_hash, created_at, job_id);
CREATE TABLE payments (
caller VARCHAR(64) NOT NULL,
payment_id VARCHAR(128) NOT NULL,
second_id VARCHAR(128) NULL,
newest_id VARCHAR(128) /* [jooq ignore start] */
GENERATED ALWAYS AS (COALESCE(second_id, payment_id)) STORED /* [jooq ignore stop] */,
id_from_file BOOLEAN NOT NULL DEFAULT FALSE,
amount_from_file BOOLEAN NOT NULL DEFAULT FALSE,
provider VARCHAR(32) NOT NULL,
provider_account VARCHAR(128) NOT NULL,
provider_payment_id VARCHAR(255) NOT NULL,
seller VARCHAR(128) NULL,
currency CHAR(3) NOT NULL,
captured_minor BIGINT NOT NULL,
id_corrected_at DATETIME(6) NULL,
reserved_minor BIGINT NOT NULL DEFAULT 0,
refunded_minor BIGINT NOT NULL DEFAULT 0,
external_minor BIGINT NOT NULL DEFAULT 0,
excess_minor BIGINT NOT NULL DEFAULT 0,
provider_limit_minor BIGINT NULL,
unrefundable_minor BIGINT NOT NULL DEFAULT 0,
marked_disputed BOOLEAN NOT NULL DEFAULT FALSE,
dispute_open BOOLEAN NOT NULL DEFAULT FALSE,
read_due_at DATETIME(6) NULL,
read_version BIGINT NOT NULL DEFAULT 0,
only_ordinary_refunds BOOLEAN NOT NULL DEFAULT TRUE,
created_at DATETIME(6) NOT NULL,
CONSTRAINT pk_payments PRIMARY KEY (caller, payment_id),
CONSTRAINT uk_payments_one_owner UNIQUE (provider, provider_account, provider_payment_id),
CONSTRAINT uk_payments_newest_id UNIQUE (caller, newest_id),
CONSTRAINT ck_payments_captured CHECK (captured_minor > 0),
CONSTRAINT ck_payments_no_negative_part CHECK (reserved_minor >= 0 AND refunded_minor >= 0 AND excess_minor >= 0),
CONSTRAINT ck_payments_not_over_refunded CHECK
(external_minor >= 0 AND reserved_minor + refunded_minor + external_minor - excess_minor <= captured_minor)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
CREATE INDEX ix_payments_disputed ON payments (provider, dispute_open);
CREATE INDEX ix_payments_find_by_provider_id ON payments (provider_payment_id);
CREATE INDEX ix_payments_amount ON payments (captured_minor, currency, caller, created_at);
CREATE INDEX ix_payments_read_due ON payments (provider, provider_account, read_due_at);
CREATE TABLE payment_aliases (
alias VARCHAR(255) NOT NULL,
provider VARCHAR(32) NOT NULL,
provider_account VARCHAR(128) NOT NULL,
provider_payment_id VARCHAR(255) NOT NULL,
CONSTRAINT pk_payment_aliases PRIMARY KEY (alias, provider, provider_account)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
CREATE TABLE read_requests (
provider VARCHAR(32) NOT NULL,
provider_account VARCHAR(128) NOT NULL,
provider_payment_id VARCHAR(255) NOT NULL,
requested_at DATETIME(6) NOT NULL,
overdue BOOLEAN NOT NULL DEFAULT FALSE,
CONSTRAINT pk_read_requests PRIMARY KEY (provider, provider_account, provider_payment_id)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
CREATE TABLE outflows (
id BIGINT NOT NULL AUTO_INCREMENT,
provider VARCHAR(32) NOT NULL,
provider_account VARCHAR(128) NOT NULL,
kind VARCHAR(16) NOT NULL,
reference VARCHAR(330) NOT NULL,
caller VARCHAR(64) NULL,
payment_id VARCHAR(128) NULL,
provider_payment_id VARCHAR(255) NULL,
other_payment_id VARCHAR(255) NULL,
job_id BIGINT NULL,
assigned BOOLEAN NOT NULL DEFAULT FALSE,
amount_minor BIGINT NULL,
currency CHAR(3) NULL,
source VARCHAR(16) NOT NULL,
state VARCHAR(16) NOT NULL,
proven VARCHAR(16) NULL,
overruled BOOLEAN NOT NULL DEFAULT FALSE,
hint VARCHAR(16) NULL,
hint_refutable BOOLEAN NOT NULL DEFAULT FALSE,
hinted_at DATETIME(6) NULL,
denials INT NOT NULL DEFAULT 0,
overdue BOOLEAN NOT NULL DEFAULT FALSE,
watched BOOLEAN NOT NULL DEFAULT FALSE,
attempt BIGINT NOT NULL DEFAULT 0,
next_lookup_at DATETIME(6) NULL,
created_no_later_than DATETIME(6) NULL,
counted_at DATETIME(6) NULL,
confirmed_at DATETIME(6) NULL,
booked_at DATETIME(6) NULL,
reversed_at DATETIME(6) NULL,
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
CREATE INDEX ix_outflows_provider_payment ON outflows (provider_payment_id, caller, amount_minor);
CREATE INDEX ix_outflows_other_payment ON outflows (other_payment_id);
CREATE TABLE cases (
id BIGINT NOT NULL AUTO_INCREMENT,
caller VARCHAR(64) NOT NULL,
payment_id VARCHAR(128) NOT NULL,
job_id BIGINT NULL,
outflow_id BIGINT NULL,
reason VARCHAR(32) NOT NULL,
amount_minor BIGINT NOT NULL,
digest CHAR(64) NOT NULL,
opened_at DATETIME(6) NOT NULL,
accepted BOOLEAN NOT NULL DEFAULT FALSE,
CONSTRAINT pk_cases PRIMARY KEY (id),
CONSTRAINT uk_cases_once UNIQUE (caller, payment_id, digest)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
CREATE INDEX ix_cases_open ON cases (accepted, reason, opened_at, job_id);
CREATE TABLE operation_keys (
caller VARCHAR(64) NOT NULL,
operation_key VARCHAR(128) NOT NULL,
waived BOOLEAN NOT NULL DEFAULT FALSE,
created_at DATETIME(6) NOT NULL,
CONSTRAINT pk_operation_keys PRIMARY KEY (caller, operation_key)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
CREATE TABLE rejected_requests (
caller VARCHAR(64) NOT NULL,
operation_key VARCHAR(128) NOT NULL,
payment_id VARCHAR(128) NULL,
amount_minor BIGINT NULL,
currency CHAR(3) NULL,
code VARCHAR(32) NOT NULL,
message VARCHAR(500) NOT NULL,
first_rejected_at DATETIME(6) NOT NULL,
last_rejected_at DATETIME(6) NOT NULL,
CONSTRAINT pk_rejected_requests PRIMARY KEY (caller, operation_key)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
CREATE INDEX ix_rejected_requests_code ON rejected_requests (caller, code, payment_id);
CREATE TABLE dispute_reports (
provider VARCHAR(32) NOT NULL,
provider_account VARCHAR(128) NOT NULL,
provider_payment_id VARCHAR(255) NOT NULL,
dispute_id VARCHAR(255) NOT NULL,
status VARCHAR(8) NOT NULL,
amount_minor BIGINT NULL,
currency CHAR(3) NULL,
reported_at DATETIME(6) NULL,
event_at DATETIME(6) NULL,
received_at DATETIME(6) NOT NULL,
closed BOOLEAN NOT NULL DEFAULT FALSE,
CONSTRAINT pk_dispute_reports PRIMARY KEY (provider, provider_account, provider_payment_id, dispute_id, status),
CONSTRAINT ck_dispute_reports_status CHECK (status IN ('open', 'won', 'lost'))
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
CREATE INDEX ix_dispute_reports_dispute ON dispute_reports (dispute_id);
CREATE TABLE batches (
id BIGINT NOT NULL AUTO_INCREMENT,
caller VARCHAR(64) NOT NULL,
name VARCHAR(200) NOT NULL,
uploaded_by VARCHAR(128) NULL,
header MEDIUMTEXT NOT NULL,
format VARCHAR(64) NOT NULL,
sha256 CHAR(64) NULL,
state VARCHAR(16) NOT NULL,
pause VARCHAR(16) NULL,
note VARCHAR(500) NULL,
source_id BIGINT NULL,
source_line INT NULL,
line_count INT NOT NULL DEFAULT 0,
checked_lines INT NOT NULL DEFAULT 0,
accepted_lines INT NOT NULL DEFAULT 0,
runner CHAR(36) NULL,
runner_until DATETIME(6) NULL,
check_retry_at DATETIME(6) NULL,
totals MEDIUMTEXT NOT NULL,
needs_approval BOOLEAN NOT NULL,
digest CHAR(64) NULL,
approved_by VARCHAR(128) NULL,
started_at DATETIME(6) NULL,
confirmed_warnings VARCHAR(128) NOT NULL DEFAULT '',
on_trial BOOLEAN NOT NULL DEFAULT TRUE,
unhandled_lines INT NOT NULL DEFAULT 0,
needs_count BOOLEAN NOT NULL DEFAULT FALSE,
handled_until DATETIME(6) NULL,
created_at DATETIME(6) NOT NULL,
changed_by VARCHAR(128) NOT NULL,
changed_at DATETIME(6) NOT NULL,
ended_at DATETIME(6) NULL,
content_since DATETIME(6) NULL DEFAULT (UTC_TIMESTAMP(6)),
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
CREATE TABLE batch_lines (
batch_id BIGINT NOT NULL,
line INT NOT NULL,
file_line BIGINT NOT NULL,
cells MEDIUMTEXT NOT NULL,
operation_key VARCHAR(128) NULL,
fingerprint CHAR(32) NOT NULL,
request MEDIUMTEXT NULL,
error_code VARCHAR(32) NULL,
error_message VARCHAR(500) NULL,
order_number VARCHAR(128) /* [jooq ignore start] */ COLLATE utf8mb4_general_ci /* [jooq ignore stop] */ NULL,
customer VARCHAR(254) /* [jooq ignore start] */ COLLATE utf8mb4_general_ci /* [jooq ignore stop] */ NULL,
content_since DATETIME(6) NULL DEFAULT (UTC_TIMESTAMP(6)),
CONSTRAINT pk_batch_lines PRIMARY KEY (batch_id, line)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
CREATE INDEX ix_batch_lines_key ON batch_lines (operation_key, batch_id, fingerprint, line);
CREATE INDEX ix_batch_lines_order_number ON batch_lines (order_number);
CREATE INDEX ix_batch_lines_customer ON batch_lines (customer);
CREATE INDEX ix_batch_lines_content ON batch_lines (content_since);
CREATE TABLE batch_verdicts (
batch_id BIGINT NOT NULL,
line INT NOT NULL,
verdict VARCHAR(24) NOT NULL,
code VARCHAR(32) NULL,
message VARCHAR(500) NULL,
warnings VARCHAR(128) NOT NULL DEFAULT '',
refund_key VARCHAR(128) NULL,
payment_id VARCHAR(128) NULL,
provider VARCHAR(32) NULL,
provider_account VARCHAR(128) NULL,
provider_payment_id VARCHAR(255) NULL,
seller VARCHAR(128) NULL,
captured_minor BIGINT NULL,
currency CHAR(3) NULL,
amount_minor BIGINT NULL,
seen_minor BIGINT NULL,
waiting_at VARCHAR(32) NULL,
CONSTRAINT pk_batch_verdicts PRIMARY KEY (batch_id, line)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
CREATE INDEX ix_batch_verdicts_verdict ON batch_verdicts (batch_id, verdict, line);
CREATE INDEX ix_batch_verdicts_provider_payment ON batch_verdicts (provider_payment_id, batch_id);
CREATE INDEX ix_batch_verdicts_waiting ON batch_verdicts (batch_id, waiting_at, line);
CREATE INDEX ix_batch_verdicts_refund_key ON batch_verdicts (refund_key, batch_id);
CREATE INDEX ix_batch_verdicts_payment ON batch_verdicts (payment_id, batch_id);
CREATE TABLE waiting_files (
uploaded_by VARCHAR(128) NOT NULL,
id CHAR(36) NOT NULL,
part INT NOT NULL,
name VARCHAR(200) NOT NULL,
content MEDIUMBLOB NOT NULL,
created_at DATETIME(6) NOT NULL,
CONSTRAINT pk_waiting_files PRIMARY KEY (uploaded_by, id, part)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
CREATE INDEX ix_waiting_files_created ON waiting_files (created_at);
CREATE TABLE provider_observations (
id BIGINT NOT NULL AUTO_INCREMENT,
provider VARCHAR(32) NOT NULL,
provider_account VARCHAR(128) NOT NULL,
dedup_key VARCHAR(255) NOT NULL,
kind VARCHAR(16) NOT NULL,
job_id BIGINT NULL,
attempt BIGINT NULL,
provider_key VARCHAR(64) NULL,
provider_refund_id VARCHAR(255) NULL,
outcome VARCHAR(32) NOT NULL,
detail VARCHAR(500) NULL,
reason VARCHAR(500) NULL,
review_reason VARCHAR(32) NULL,
replayed BOOLEAN NOT NULL DEFAULT FALSE,
status_word VARCHAR(64) NULL,
amount_minor BIGINT NULL,
currency CHAR(3) NULL,
bank_reference VARCHAR(255) NULL,
is_proof BOOLEAN NOT NULL,
payload MEDIUMTEXT NOT NULL,
received_at DATETIME(6) NOT NULL,
content_since DATETIME(6) NULL DEFAULT (UTC_TIMESTAMP(6)),
CONSTRAINT pk_provider_observations PRIMARY KEY (id),
CONSTRAINT uk_provider_observations_dedup UNIQUE (provider, dedup_key),
CONSTRAINT ck_provider_observations_kind CHECK (kind IN ('send', 'lookup', 'event', 'settlement'))
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
CREATE INDEX ix_provider_observations_job ON provider_observations (job_id, id);
CREATE INDEX ix_provider_observations_provider_key ON provider_observations (provider, provider_account, provider_key);
CREATE INDEX ix_provider_observations_refund_id ON provider_observations (provider, provider_account, provider_refund_id);
CREATE INDEX ix_provider_observations_bank_reference ON provider_observations (bank_reference);
CREATE INDEX ix_provider_observations_content ON provider_observations (content_since);
CREATE TABLE observation_matches (
observation_id BIGINT NOT NULL,
job_id BIGINT NOT NULL,
at DATETIME(6) NOT NULL,
CONSTRAINT pk_observation_matches PRIMARY KEY (observation_id)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
CREATE INDEX ix_observation_matches_job ON observation_matches (job_id);
CREATE TABLE unread_evidence (
observation_id BIGINT NOT NULL,
job_id BIGINT NOT NULL,
since DATETIME(6) NOT NULL,
CONSTRAINT pk_unread_evidence PRIMARY KEY (job_id, observation_id)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
CREATE TABLE settlement_files (
id BIGINT NOT NULL AUTO_INCREMENT,
provider VARCHAR(32) NOT NULL,
provider_account VARCHAR(128) NOT NULL,
sha256 CHAR(64) NOT NULL,
format VARCHAR(16) NOT NULL,
name VARCHAR(200) NOT NULL,
refund_lines BIGINT NOT NULL,
period_from DATETIME(6) NULL,
period_until DATETIME(6) NULL,
ignored_warning VARCHAR(300) NULL,
skipped_rows VARCHAR(300) NULL,
uploaded_by VARCHAR(128) NOT NULL,
uploaded_at DATETIME(6) NOT NULL,
lines_done BIGINT NOT NULL DEFAULT 0,
progress_at DATETIME(6) NOT NULL,
stored_at DATETIME(6) NULL,
compared_at DATETIME(6) NULL,
open_differences BIGINT NOT NULL DEFAULT 0,
count_due_at DATETIME(6) NULL,
CONSTRAINT pk_settlement_files PRIMARY KEY (id),
CONSTRAINT uk_settlement_files_content UNIQUE (provider, provider_account, sha256)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
CREATE INDEX ix_settlement_files_compared ON settlement_files (compared_at);
CREATE INDEX ix_settlement_files_count_due ON settlement_files (count_due_at);
CREATE TABLE settlement_lines (
file_id BIGINT NOT NULL,
line BIGINT NOT NULL,
provider_refund_id VARCHAR(255) NOT NULL,
provider_key VARCHAR(255) NULL,
provider_payment_ids VARCHAR(511) NOT NULL,
entry VARCHAR(255) NOT NULL,
status VARCHAR(32) NOT NULL,
amount_minor BIGINT NOT NULL,
currency CHAR(3) NOT NULL,
may_be_converted BOOLEAN NOT NULL,
at DATETIME(6) NULL,
CONSTRAINT pk_settlement_lines PRIMARY KEY (file_id, line)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
CREATE INDEX ix_settlement_lines_refund ON settlement_lines (provider_refund_id);
CREATE TABLE settlement_explanations (
id BIGINT NOT NULL AUTO_INCREMENT,
provider VARCHAR(32) NOT NULL,
provider_account VARCHAR(128) NOT NULL,
provider_refund_id VARCHAR(255) NOT NULL,
difference VARCHAR(32) NOT NULL,
digest CHAR(32) NOT NULL,
explained_by VARCHAR(128) NOT NULL,
reason VARCHAR(500) NOT NULL,
at DATETIME(6) NOT NULL,
content_since DATETIME(6) NULL DEFAULT (UTC_TIMESTAMP(6)),
CONSTRAINT pk_settlement_explanations PRIMARY KEY (id),
CONSTRAINT uk_settlement_explanations_once UNIQUE (provider, provider_account, provider_refund_id, digest)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
CREATE INDEX ix_settlement_explanations_content ON settlement_explanations (content_since);
CREATE TABLE review_resolutions (
id BIGINT NOT NULL AUTO_INCREMENT,
caller VARCHAR(64) NOT NULL,
payment_id VARCHAR(128) NOT NULL,
job_id BIGINT NULL,
attempt BIGINT NULL,
request_hash CHAR(64) NOT NULL,
version CHAR(32) NOT NULL,
status VARCHAR(16) NOT NULL,
resolution VARCHAR(32) NOT NULL,
effect VARCHAR(500) NOT NULL,
effect_kind VARCHAR(16) NULL,
effect_minor BIGINT NULL,
effect_currency CHAR(3) NULL,
outflow_id BIGINT NULL,
case_id BIGINT NULL,
dispute_id VARCHAR(255) NULL,
seen_minor BIGINT NULL,
to_caller VARCHAR(64) NULL,
evidence VARCHAR(1000) NOT NULL,
reason VARCHAR(1000) NOT NULL,
provider_refund_id VARCHAR(255) NULL,
moved_minor BIGINT NULL,
moved_currency CHAR(3) NULL,
proposed_by VARCHAR(128) NOT NULL,
proposed_at DATETIME(6) NOT NULL,
approved_by VARCHAR(128) NULL,
approved_at DATETIME(6) NULL,
applied_at DATETIME(6) NULL,
content_since DATETIME(6) NULL DEFAULT (UTC_TIMESTAMP(6)),
CONSTRAINT pk_review_resolutions PRIMARY KEY (id),
CONSTRAINT ck_review_resolutions_status CHECK (status IN ('waiting', 'requested', 'applied', 'rejected', 'outdated')),
CONSTRAINT ck_review_resolutions_four_eyes CHECK (approved_by IS NULL OR approved_by <> proposed_by),
CONSTRAINT ck_review_resolutions_moved CHECK (moved_minor IS NULL OR moved_minor > 0)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
CREATE INDEX ix_review_resolutions_job ON review_resolutions (job_id, id);
CREATE INDEX ix_review_resolutions_payment ON review_resolutions (caller, payment_id, job_id);
CREATE INDEX ix_review_resolutions_status ON review_resolutions (status);
CREATE INDEX ix_review_resolutions_content ON review_resolutions (content_since);
CREATE TABLE acts_alone (
id BIGINT NOT NULL AUTO_INCREMENT,
provider VARCHAR(32) NOT NULL,
provider_account VARCHAR(128) NOT NULL,
provider_payment_id VARCHAR(255) NOT NULL,
operation_key VARCHAR(128) NULL,
amount_minor BIGINT NOT NULL,
currency CHAR(3) NOT NULL,
CONSTRAINT pk_acts_alone PRIMARY KEY (id),
CONSTRAINT ck_acts_alone_amount CHECK (amount_minor > 0)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
CREATE INDEX ix_acts_alone_payment ON acts_alone (provider_payment_id);
CREATE TABLE daily_totals_alone (
currency CHAR(3) NOT NULL,
utc_day DATETIME(6) NOT NULL,
total_minor BIGINT NOT NULL,
CONSTRAINT pk_daily_totals_alone PRIMARY KEY (currency, utc_day)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
CREATE TABLE dismissed_orphans (
observation_id BIGINT NOT NULL,
dismissed_by VARCHAR(128) NOT NULL,
at DATETIME(6) NOT NULL,
CONSTRAINT pk_dismissed_orphans PRIMARY KEY (observation_id)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
CREATE TABLE operator_actions (
id BIGINT NOT NULL AUTO_INCREMENT,
operator VARCHAR(128) NOT NULL,
action VARCHAR(32) NOT NULL,
caller VARCHAR(64) NULL,
operation_key VARCHAR(128) NULL,
payment_id VARCHAR(128) NULL,
amount_minor BIGINT NULL,
currency CHAR(3) NULL,
detail VARCHAR(500) NULL,
reason VARCHAR(1000) NULL,
evidence VARCHAR(1000) NULL,
at DATETIME(6) NOT NULL,
content_since DATETIME(6) NULL DEFAULT (UTC_TIMESTAMP(6)),
CONSTRAINT pk_operator_actions PRIMARY KEY (id)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
CREATE INDEX ix_operator_actions_at ON operator_actions (at);
CREATE INDEX ix_operator_actions_operator ON operator_actions (operator, at);
CREATE INDEX ix_operator_actions_action ON operator_actions (action, at);
CREATE INDEX ix_operator_actions_refund ON operator_actions (operation_key, at);
CREATE INDEX ix_operator_actions_payment ON operator_actions (payment_id);
CREATE INDEX ix_operator_actions_content ON operator_actions (content_since);
CREATE TABLE announced_entries (
id INT NOT NULL,
entries MEDIUMTEXT NOT NULL,
notices BIGINT NOT NULL,
quiet_until DATETIME(6) NOT NULL,
CONSTRAINT pk_announced_entries PRIMARY KEY (id),
CONSTRAINT ck_announced_entries_one_row CHECK (id = 1)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
CREATE TABLE SPRING_SESSION (
PRIMARY_ID CHAR(36) NOT NULL,
SESSION_ID CHAR(36) NOT NULL,
CREATION_TIME BIGINT NOT NULL,
LAST_ACCESS_TIME BIGINT NOT NULL,
MAX_INACTIVE_INTERVAL INT NOT NULL,
EXPIRY_TIME BIGINT NOT NULL,
PRINCIPAL_NAME VARCHAR(100) NULL,
CONSTRAINT pk_spring_session PRIMARY KEY (PRIMARY_ID),
CONSTRAINT uk_spring_session_id UNIQUE (SESSION_ID)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
CREATE INDEX ix_spring_session_expiry ON SPRING_SESSION (EXPIRY_TIME);
CREATE TABLE SPRING_SESSION_ATTRIBUTES (
SESSION_PRIMARY_ID CHAR(36) NOT NULL,
ATTRIBUTE_NAME VARCHAR(200) NOT NULL,
ATTRIBUTE_BYTES BLOB NOT NULL,
CONSTRAINT pk_spring_session_attributes PRIMARY KEY (SESSION_PRIMARY_ID, ATTRIBUTE_NAME),
CONSTRAINT fk_spring_session_attributes FOREIGN KEY (SESSION_PRIMARY_ID) REFERENCES SPRING_SESSION (PRIMARY_ID) ON DELETE CASCADE
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
CREATE TABLE sso_accounts (
issuer CHAR(64) NOT NULL,
subject CHAR(64) NOT NULL,
person VARCHAR(128) NOT NULL,
roles TEXT NOT NULL,
issued_at DATETIME(6) NOT NULL,
CONSTRAINT pk_sso_accounts PRIMARY KEY (issuer, subject)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
CREATE INDEX ix_sso_accounts_person ON sso_accounts (person);
CREATE TABLE provider_controls (
provider VARCHAR(32) NOT NULL,
sends_paused BOOLEAN NOT NULL DEFAULT FALSE,
pause_reason VARCHAR(500) NULL,
requests_per_second DECIMAL(10,3) NULL,
changed_by VARCHAR(128) NOT NULL,
changed_at DATETIME(6) NOT NULL,
topped_up_at DATETIME(6) NULL,
topped_up_by VARCHAR(128) NULL,
slowed_until DATETIME(6) NULL,
breaker_opened_at DATETIME(6) NULL,
breaker_failed_probes INT NOT NULL DEFAULT 0,
breaker_probe_at DATETIME(6) NULL,
breaker_probe_job_id BIGINT NULL,
CONSTRAINT pk_provider_controls PRIMARY KEY (provider),
CONSTRAINT ck_provider_controls_rate CHECK (requests_per_second IS NULL OR requests_per_second >= 0)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
CREATE TABLE provider_rate_limits (
provider VARCHAR(40) NOT NULL,
permits_used_until DATETIME(6) NOT NULL,
CONSTRAINT pk_provider_rate_limits PRIMARY KEY (provider)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
CREATE TABLE outbox_events (
id BIGINT NOT NULL AUTO_INCREMENT,
event_id CHAR(36) NOT NULL,
caller VARCHAR(64) NOT NULL,
job_id BIGINT NOT NULL,
type VARCHAR(64) NOT NULL,
payload JSON NOT NULL,
created_at DATETIME(6) NOT NULL,
tries INT NOT NULL DEFAULT 0,
next_try_at DATETIME(6) NULL DEFAULT (UTC_TIMESTAMP(6)),
first_tried_at DATETIME(6) NULL,
last_error VARCHAR(200) NULL,
delivered_at DATETIME(6) NULL,
dead_at DATETIME(6) NULL,
CONSTRAINT pk_outbox_events PRIMARY KEY (id),
CONSTRAINT uk_outbox_events_event UNIQUE (event_id),
CONSTRAINT ck_outbox_events_waiting_delivered_or_dead CHECK
((next_try_at IS NULL) = (delivered_at IS NOT NULL OR dead_at IS NOT NULL)
AND (delivered_at IS NULL OR dead_at IS NULL))
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
CREATE INDEX ix_outbox_events_job ON outbox_events (job_id, id);
CREATE INDEX ix_outbox_events_callers_due ON outbox_events (caller, next_try_at, id);
CREATE INDEX ix_outbox_events_due ON outbox_events (next_try_at, id);
CREATE INDEX ix_outbox_events_dead ON outbox_events (dead_at, id);
CREATE INDEX ix_outbox_events_oldest ON outbox_events (created_at);
CREATE TABLE request_nonces (
caller VARCHAR(64) NOT NULL,
path VARCHAR(512) NOT NULL,
nonce VARCHAR(64) NOT NULL,
seen_at DATETIME(6) NOT NULL,
CONSTRAINT pk_request_nonces PRIMARY KEY (caller, path, nonce)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
CREATE INDEX ix_request_nonces_oldest ON request_nonces (seen_at);
CREATE TABLE daily_totals (
caller VARCHAR(64) NOT NULL,
currency CHAR(3) NOT NULL,
utc_day DATETIME(6) NOT NULL,
accepted_minor BIGINT NOT NULL,
CONSTRAINT pk_daily_totals PRIMARY KEY (caller, currency, utc_day)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
CREATE TABLE database_id (
id CHAR(36) NOT NULL,
CONSTRAINT pk_database_id PRIMARY KEY (id)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
/* [jooq ignore start] */
INSERT INTO database_id VALUES (UUID());
/* [jooq ignore stop] */
CREATE TABLE recovery_state (
id INT NOT NULL,
server VARCHAR(64) NULL,
server_group VARCHAR(128) NULL,
cause VARCHAR(32) NULL,
detail VARCHAR(500) NULL,
changed_at DATETIME(6) NULL,
last_data_loss_at DATETIME(6) NULL,
CONSTRAINT pk_recovery_state PRIMARY KEY (id),
CONSTRAINT ck_recovery_state_one_row CHECK (id = 1)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
/* [jooq ignore start] */
INSERT INTO recovery_state (id) VALUES (1);
/* [jooq ignore stop] */
CREATE TABLE heartbeats (
instance CHAR(36) NOT NULL,
beat BIGINT NOT NULL,
CONSTRAINT pk_heartbeats PRIMARY KEY (instance)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
CREATE TABLE `flyway_schema_history` (
  `installed_rank` int NOT NULL,
  `version` varchar(50) COLLATE utf8mb4_bin DEFAULT NULL,
  `description` varchar(200) COLLATE utf8mb4_bin NOT NULL,
  `type` varchar(20) COLLATE utf8mb4_bin NOT NULL,
  `script` varchar(1000) COLLATE utf8mb4_bin NOT NULL,
  `checksum` int DEFAULT NULL,
  `installed_by` varchar(100) COLLATE utf8mb4_bin NOT NULL,
  `installed_on` timestamp NOT NULL DEFAULT CURRENT_TIMESTAMP,
  `execution_time` int NOT NULL,
  `success` tinyint(1) NOT NULL,
  PRIMARY KEY (`installed_rank`),
  KEY `flyway_schema_history_s_idx` (`success`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
SET FOREIGN_KEY_CHECKS = 0;
DELETE FROM batch_lines;
INSERT INTO batch_lines (`batch_id`,`line`,`file_line`,`cells`,`operation_key`,`fingerprint`,`request`,`error_code`,`error_message`,`order_number`,`customer`,`content_since`) VALUES
(1,1,2,'["line_paid","line_paid","30","EUR"]','line_paid','bb4fe131cf542214c4c055a05db05763','{"key":{"value":"line_paid"},"paymentId":"line_paid","amountMinor":3000,"currency":"EUR","payment":null,"reason":null,"metadata":{},"providerFields":{},"export":{"hasItem":false,"shownMinor":null,"showsRefund":false}}',NULL,NULL,NULL,NULL,'2027-01-08 07:23:47.576328'),
(1,2,3,'["line_unknown","unknown","30","EUR"]','line_unknown','9a280b3f46306c23289edd22bfefcd0e','{"key":{"value":"line_unknown"},"paymentId":"unknown","amountMinor":3000,"currency":"EUR","payment":null,"reason":null,"metadata":{},"providerFields":{},"export":{"hasItem":false,"shownMinor":null,"showsRefund":false}}',NULL,NULL,NULL,NULL,'2027-01-08 07:23:47.576328'),
(2,1,2,'["line_unapproved","line_unapproved","70","EUR"]','line_unapproved','395087ec0bc6dece058ad7e93eee32c6','{"key":{"value":"line_unapproved"},"paymentId":"line_unapproved","amountMinor":7000,"currency":"EUR","payment":null,"reason":null,"metadata":{},"providerFields":{},"export":{"hasItem":false,"shownMinor":null,"showsRefund":false}}',NULL,NULL,NULL,NULL,'2027-01-08 07:23:49.037530'),
(3,1,2,'["line_cancelled","line_cancelled","30","EUR"]','line_cancelled','3e58e0b2bb8a0b2483a1819978ee287c','{"key":{"value":"line_cancelled"},"paymentId":"line_cancelled","amountMinor":3000,"currency":"EUR","payment":null,"reason":null,"metadata":{},"providerFields":{},"export":{"hasItem":false,"shownMinor":null,"showsRefund":false}}',NULL,NULL,NULL,NULL,'2027-01-08 07:23:49.653188'),
(4,1,2,'["ticket_1","ticket_1","20","EUR"]','ticket_1','cf0038d18ce9eccce4d53b9d77131972','{"key":{"value":"ticket_1"},"paymentId":"ticket_1","amountMinor":2000,"currency":"EUR","payment":null,"reason":null,"metadata":{},"providerFields":{},"export":{"hasItem":false,"shownMinor":null,"showsRefund":false}}',NULL,NULL,NULL,NULL,'2027-01-08 07:23:50.828865'),
(4,2,3,'["ticket_2","ticket_2","20","EUR"]','ticket_2','d2244a38f90cb64b0257b5e0296441a1','{"key":{"value":"ticket_2"},"paymentId":"ticket_2","amountMinor":2000,"currency":"EUR","payment":null,"reason":null,"metadata":{},"providerFields":{},"export":{"hasItem":false,"shownMinor":null,"showsRefund":false}}',NULL,NULL,NULL,NULL,'2027-01-08 07:23:50.828865'),
(4,3,4,'["ticket_3","ticket_3","20","EUR"]','ticket_3','cb77176a40b5d8c252bc4a80091e1c1d','{"key":{"value":"ticket_3"},"paymentId":"ticket_3","amountMinor":2000,"currency":"EUR","payment":null,"reason":null,"metadata":{},"providerFields":{},"export":{"hasItem":false,"shownMinor":null,"showsRefund":false}}',NULL,NULL,NULL,NULL,'2027-01-08 07:23:50.828865'),
(4,4,5,'["ticket_4","ticket_4","20","EUR"]','ticket_4','4cda2bff635510c097549952489856a0','{"key":{"value":"ticket_4"},"paymentId":"ticket_4","amountMinor":2000,"currency":"EUR","payment":null,"reason":null,"metadata":{},"providerFields":{},"export":{"hasItem":false,"shownMinor":null,"showsRefund":false}}',NULL,NULL,NULL,NULL,'2027-01-08 07:23:50.828865'),
(4,5,6,'["ticket_5","ticket_5","20","EUR"]','ticket_5','a966689b32815ff041f32815166b4490','{"key":{"value":"ticket_5"},"paymentId":"ticket_5","amountMinor":2000,"currency":"EUR","payment":null,"reason":null,"metadata":{},"providerFields":{},"export":{"hasItem":false,"shownMinor":null,"showsRefund":false}}',NULL,NULL,NULL,NULL,'2027-01-08 07:23:50.828865'),
(4,6,7,'["ticket_6","ticket_6","20","EUR"]','ticket_6','01d2326f0787755811e83e4ac731b91e','{"key":{"value":"ticket_6"},"paymentId":"ticket_6","amountMinor":2000,"currency":"EUR","payment":null,"reason":null,"metadata":{},"providerFields":{},"export":{"hasItem":false,"shownMinor":null,"showsRefund":false}}',NULL,NULL,NULL,NULL,'2027-01-08 07:23:50.828865'),
(4,7,8,'["ticket_7","ticket_7","20","EUR"]','ticket_7','f889f49926421fe5fad2d2ea750e66d8','{"key":{"value":"ticket_7"},"paymentId":"ticket_7","amountMinor":2000,"currency":"EUR","payment":null,"reason":null,"metadata":{},"providerFields":{},"export":{"hasItem":false,"shownMinor":null,"showsRefund":false}}',NULL,NULL,NULL,NULL,'2027-01-08 07:23:50.828865'),
(4,8,9,'["ticket_8","ticket_8","20","EUR"]','ticket_8','31956943c8fe4de5be59dd89b6cf92d5','{"key":{"value":"ticket_8"},"paymentId":"ticket_8","amountMinor":2000,"currency":"EUR","payment":null,"reason":null,"metadata":{},"providerFields":{},"export":{"hasItem":false,"shownMinor":null,"showsRefund":false}}',NULL,NULL,NULL,NULL,'2027-01-08 07:23:50.828865'),
(4,9,10,'["ticket_9","ticket_9","20","EUR"]','ticket_9','804bf85090e18f6b769307f986b24739','{"key":{"value":"ticket_9"},"paymentId":"ticket_9","amountMinor":2000,"currency":"EUR","payment":null,"reason":null,"metadata":{},"providerFields":{},"export":{"hasItem":false,"shownMinor":null,"showsRefund":false}}',NULL,NULL,NULL,NULL,'2027-01-08 07:23:50.828865'),
(4,10,11,'["ticket_10","ticket_10","20","EUR"]','ticket_10','e07434b09ed9069b7110dc86d0e0117a','{"key":{"value":"ticket_10"},"paymentId":"ticket_10","amountMinor":2000,"currency":"EUR","payment":null,"reason":null,"metadata":{},"providerFields":{},"export":{"hasItem":false,"shownMinor":null,"showsRefund":false}}',NULL,NULL,NULL,NULL,'2027-01-08 07:23:50.828865'),
(4,11,12,'["ticket_11","ticket_11","20","EUR"]','ticket_11','dc1d9ea9b5ee6d02d770429405b38c93','{"key":{"value":"ticket_11"},"paymentId":"ticket_11","amountMinor":2000,"currency":"EUR","payment":null,"reason":null,"metadata":{},"providerFields":{},"export":{"hasItem":false,"shownMinor":null,"showsRefund":false}}',NULL,NULL,NULL,NULL,'2027-01-08 07:23:50.828865'),
(4,12,13,'["ticket_repeated","ticket_11","20","EUR"]','ticket_repeated','dc1d9ea9b5ee6d02d770429405b38c93','{"key":{"value":"ticket_repeated"},"paymentId":"ticket_11","amountMinor":2000,"currency":"EUR","payment":null,"reason":null,"metadata":{},"providerFields":{},"export":{"hasItem":false,"shownMinor":null,"showsRefund":false}}',NULL,NULL,NULL,NULL,'2027-01-08 07:23:50.828865');
DELETE FROM batch_verdicts;
INSERT INTO batch_verdicts (`batch_id`,`line`,`verdict`,`code`,`message`,`warnings`,`refund_key`,`payment_id`,`provider`,`provider_account`,`provider_payment_id`,`seller`,`captured_minor`,`currency`,`amount_minor`,`seen_minor`,`waiting_at`) VALUES
(1,1,'ready',NULL,NULL,'','line_paid','line_paid','stripe','acct_1/test','pi_line_paid',NULL,NULL,'EUR',3000,NULL,NULL),
(1,2,'rejected','payment_unknown','payment_id: no such payment is registered; correct the ID, or add provider and provider_payment_id','','line_unknown',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL),
(2,1,'ready',NULL,NULL,'','line_unapproved','line_unapproved','stripe','acct_1/test','pi_line_unapproved',NULL,NULL,'EUR',7000,NULL,'stripe'),
(3,1,'ready',NULL,NULL,'','line_cancelled','line_cancelled','stripeuk','acct_2/test','pi_line_cancelled',NULL,NULL,'EUR',3000,NULL,NULL),
(4,1,'ready',NULL,NULL,'','ticket_1','ticket_1','stripeuk','acct_2/test','pi_ticket_1',NULL,NULL,'EUR',2000,NULL,NULL),
(4,2,'ready',NULL,NULL,'','ticket_2','ticket_2','stripeuk','acct_2/test','pi_ticket_2',NULL,NULL,'EUR',2000,NULL,NULL),
(4,3,'ready',NULL,NULL,'','ticket_3','ticket_3','stripeuk','acct_2/test','pi_ticket_3',NULL,NULL,'EUR',2000,NULL,NULL),
(4,4,'ready',NULL,NULL,'','ticket_4','ticket_4','stripeuk','acct_2/test','pi_ticket_4',NULL,NULL,'EUR',2000,NULL,NULL),
(4,5,'ready',NULL,NULL,'','ticket_5','ticket_5','stripeuk','acct_2/test','pi_ticket_5',NULL,NULL,'EUR',2000,NULL,NULL),
(4,6,'ready',NULL,NULL,'','ticket_6','ticket_6','stripeuk','acct_2/test','pi_ticket_6',NULL,NULL,'EUR',2000,NULL,NULL),
(4,7,'ready',NULL,NULL,'','ticket_7','ticket_7','stripeuk','acct_2/test','pi_ticket_7',NULL,NULL,'EUR',2000,NULL,NULL),
(4,8,'ready',NULL,NULL,'','ticket_8','ticket_8','stripeuk','acct_2/test','pi_ticket_8',NULL,NULL,'EUR',2000,NULL,NULL),
(4,9,'ready',NULL,NULL,'','ticket_9','ticket_9','stripeuk','acct_2/test','pi_ticket_9',NULL,NULL,'EUR',2000,NULL,NULL),
(4,10,'ready',NULL,NULL,'','ticket_10','ticket_10','stripeuk','acct_2/test','pi_ticket_10',NULL,NULL,'EUR',2000,NULL,NULL),
(4,11,'ready',NULL,NULL,'','ticket_11','ticket_11','stripeuk','acct_2/test','pi_ticket_11',NULL,NULL,'EUR',2000,NULL,'stripeuk'),
(4,12,'rejected','not_confirmed','this line has a warning that was not confirmed when the batch was started; if the refund is owed, check the batch again and confirm the warning','repeats_line','ticket_repeated','ticket_11','stripeuk','acct_2/test','pi_ticket_11',NULL,NULL,'EUR',2000,NULL,NULL);
DELETE FROM batches;
INSERT INTO batches (`id`,`caller`,`name`,`uploaded_by`,`header`,`format`,`sha256`,`state`,`pause`,`note`,`source_id`,`source_line`,`line_count`,`checked_lines`,`accepted_lines`,`runner`,`runner_until`,`check_retry_at`,`totals`,`needs_approval`,`digest`,`approved_by`,`started_at`,`confirmed_warnings`,`on_trial`,`unhandled_lines`,`needs_count`,`handled_until`,`created_at`,`changed_by`,`changed_at`,`ended_at`,`content_since`) VALUES
(1,'shop','finished',NULL,'["operation_key","payment_id","amount","currency"]',',','0f352bcd2e75833eeeef1872c2c3041afadaabde2e710cc2bc9435654b8aa1a8','finished',NULL,NULL,NULL,NULL,2,2,2,'c6f6a3cc-9995-4003-9296-633fc2223993','2027-01-08 07:23:53.951025',NULL,'[{"provider":"stripe","lines":1,"amount":{"minor":3000,"currency":"EUR"},"balanceMinor":null,"secondsPerLine":0.02,"payments":1,"warned":[],"paymentsWereRead":true}]',0,'72bb6cc7e27e6a8791418e1017ab2f9d2e240ea5d975aca6a24e7a4f3a9ae59b',NULL,'2027-01-08 07:23:48.049094','',0,1,1,NULL,'2027-01-08 07:23:47.546364','refund-fence','2027-01-08 07:23:48.944472','2027-01-08 07:23:48.941870','2027-01-08 07:23:47.558199'),
(2,'shop','unapproved',NULL,'["operation_key","payment_id","amount","currency"]',',','ea8fa0bd0b9e1ba3a4fcf2db2fee4c10544c335c54a45838b614b7d3acf76d05','checked',NULL,NULL,NULL,NULL,1,1,0,'c6f6a3cc-9995-4003-9296-633fc2223993','2027-01-08 07:23:54.561255',NULL,'[{"provider":"stripe","lines":1,"amount":{"minor":7000,"currency":"EUR"},"balanceMinor":null,"secondsPerLine":0.02,"payments":1,"warned":[],"paymentsWereRead":true}]',1,'fa873f517b6b00a60a1182c513bf2c2c70e0dd5b8a2f51f4c43153577212a04a',NULL,NULL,'',1,0,0,NULL,'2027-01-08 07:23:49.034190','refund-fence','2027-01-08 07:23:49.550984',NULL,'2027-01-08 07:23:49.034772'),
(3,'shop','cancelled',NULL,'["operation_key","payment_id","amount","currency"]',',',NULL,'cancelled',NULL,NULL,NULL,NULL,1,1,1,'c6f6a3cc-9995-4003-9296-633fc2223993','2027-01-08 07:23:56.052256',NULL,'[{"provider":"stripeuk","lines":1,"amount":{"minor":3000,"currency":"EUR"},"balanceMinor":null,"secondsPerLine":0.02,"payments":1,"warned":[],"paymentsWereRead":true}]',0,'418d7392c47b87ba04be0c5b8a464e5050b7536176c020229698162b3b50e488',NULL,'2027-01-08 07:23:50.193467','',0,1,1,NULL,'2027-01-08 07:23:49.645444','caller shop','2027-01-08 07:23:50.530458','2027-01-08 07:23:51.026013','2027-01-08 07:23:49.646094'),
(4,'shop','paused',NULL,'["operation_key","payment_id","amount","currency"]',',','774f97c18ee4ec71a3f14d1e476575c5bc7cea1ab6e42a5166d8563396baacf5','paused','caller',NULL,NULL,NULL,12,12,10,'c6f6a3cc-9995-4003-9296-633fc2223993','2027-01-08 07:23:56.768585',NULL,'[{"provider":"stripeuk","lines":11,"amount":{"minor":22000,"currency":"EUR"},"balanceMinor":null,"secondsPerLine":0.02,"payments":11,"warned":[],"paymentsWereRead":true}]',0,'28dd752c5f2d27f2d3dd681211e035b2436cd67b9ad97226399a3e082608d823',NULL,'2027-01-08 07:23:51.356049','',1,0,1,NULL,'2027-01-08 07:23:50.818253','caller shop','2027-01-08 07:23:51.817180',NULL,'2027-01-08 07:23:50.818881');
DELETE FROM cases;
INSERT INTO cases (`id`,`caller`,`payment_id`,`job_id`,`outflow_id`,`reason`,`amount_minor`,`digest`,`opened_at`,`accepted`) VALUES
(3,'shop','open_case',11,9,'paid_twice',3000,'cca2634650e738639486866555ec749a90380ec616cc1434dff45de1eb9bc68a','2027-01-08 07:23:42.231943',0),
(4,'shop','accepted_case',12,11,'paid_twice',3000,'76fad7764db53b00ed42f771b57967756643a396a5c8a4a2463d63e42e77c373','2027-01-08 07:23:42.708928',1);
DELETE FROM database_id;
INSERT INTO database_id (`id`) VALUES
('61d5eb06-0b34-11f2-a793-02fc00000001');
DELETE FROM flyway_schema_history;
INSERT INTO flyway_schema_history (`installed_rank`,`version`,`description`,`type`,`script`,`checksum`,`installed_by`,`installed_on`,`execution_time`,`success`) VALUES
(1,'3','baseline','SQL','V3__baseline.sql',353198928,'refunds_migrate','2027-01-08 07:23:20',930,1);
DELETE FROM heartbeats;
INSERT INTO heartbeats (`instance`,`beat`) VALUES
('31dbbe45-06af-4403-977f-d95307a3c6fd',5),
('aee5c751-eb8b-4374-b512-b874c8d21951',0);
DELETE FROM metadata_index;
INSERT INTO metadata_index (`job_id`,`entry_hash`,`created_at`) VALUES
(23,'7d000a74c5cb57f63f0d8535eb0d465d','2027-01-08 07:23:46.974567'),
(1,'e9761694cce2dabcee0f5b5623e1e0f2','2027-01-08 07:23:35.434040');
DELETE FROM observation_matches;
INSERT INTO observation_matches (`observation_id`,`job_id`,`at`) VALUES
(42,27,'2027-01-08 07:23:47.748709');
DELETE FROM operation_keys;
INSERT INTO operation_keys (`caller`,`operation_key`,`waived`,`created_at`) VALUES
('shop','accepted_case',0,'2027-01-08 07:23:42.338681'),
('shop','already_paid',0,'2027-01-08 07:23:40.814367'),
('shop','approved',0,'2027-01-08 07:23:47.124185'),
('shop','both_owed',0,'2027-01-08 07:23:46.345330'),
('shop','by_operator',0,'2027-01-08 07:23:47.240413'),
('shop','cancelled',0,'2027-01-08 07:23:47.035320'),
('shop','cancelled_first',0,'2027-01-08 07:23:38.278580'),
('shop','captured_less',0,'2027-01-08 07:23:45.117376'),
('shop','crash_paid',0,'2027-01-08 07:23:51.842132'),
('shop','crash_unpaid',0,'2027-01-08 07:23:51.890184'),
('shop','disputed',0,'2027-01-08 07:23:45.935333'),
('shop','duplicate',0,'2027-01-08 07:23:45.314675'),
('shop','erased',0,'2027-01-08 07:23:37.249856'),
('shop','failed',0,'2027-01-08 07:23:37.714376'),
('shop','known_history',0,'2027-01-08 07:23:47.465355'),
('shop','line_cancelled',0,'2027-01-08 07:23:50.487460'),
('shop','line_paid',0,'2027-01-08 07:23:48.393398'),
('shop','low_balance',0,'2027-01-08 07:23:43.760896'),
('shop','manual_payout',0,'2027-01-08 07:23:40.059526'),
('shop','needs_approval',0,'2027-01-08 07:23:41.494899'),
('shop','not_approved',0,'2027-01-08 07:23:41.599790'),
('shop','not_found',0,'2027-01-08 07:23:43.929802'),
('shop','odd_decline',0,'2027-01-08 07:23:44.136102'),
('shop','old-7',0,'2027-01-08 07:23:47.430544'),
('shop','open_case',0,'2027-01-08 07:23:41.773662'),
('shop','other_amount',0,'2027-01-08 07:23:44.418392'),
('shop','paid',0,'2027-01-08 07:23:35.454407'),
('shop','pending',0,'2027-01-08 07:23:45.972120'),
('shop','proposed',0,'2027-01-08 07:23:45.584042'),
('shop','ready',0,'2027-01-08 07:23:46.977068'),
('shop','returned',0,'2027-01-08 07:23:38.356926'),
('shop','returned_payout',0,'2027-01-08 07:23:38.960049'),
('shop','ticket_1',0,'2027-01-08 07:23:51.580325'),
('shop','ticket_10',0,'2027-01-08 07:23:51.739643'),
('shop','ticket_2',0,'2027-01-08 07:23:51.593589'),
('shop','ticket_3',0,'2027-01-08 07:23:51.604717'),
('shop','ticket_4',0,'2027-01-08 07:23:51.626077'),
('shop','ticket_5',0,'2027-01-08 07:23:51.647106'),
('shop','ticket_6',0,'2027-01-08 07:23:51.660052'),
('shop','ticket_7',0,'2027-01-08 07:23:51.680992'),
('shop','ticket_8',0,'2027-01-08 07:23:51.698934'),
('shop','ticket_9',0,'2027-01-08 07:23:51.712660'),
('shop','too_large',0,'2027-01-08 07:23:38.226654');
DELETE FROM operator_actions;
INSERT INTO operator_actions (`id`,`operator`,`action`,`caller`,`operation_key`,`payment_id`,`amount_minor`,`currency`,`detail`,`reason`,`evidence`,`at`,`content_since`) VALUES
(1,'operator','erase_payment','shop',NULL,'erased',NULL,NULL,NULL,'ticket',NULL,'2027-01-08 07:23:37.660375','2027-01-08 07:23:37.660375'),
(2,'operator','propose_resolution','shop','returned_payout',NULL,3000,'EUR','paid_another_way','seen','ticket','2027-01-08 07:23:39.832509','2027-01-08 07:23:39.832509'),
(3,'second-operator','approve_resolution','shop','returned_payout',NULL,3000,'EUR','paid_another_way','seen','ticket','2027-01-08 07:23:40.010378','2027-01-08 07:23:40.010378'),
(4,'operator','propose_resolution','shop','manual_payout',NULL,3000,'EUR','paid_another_way','seen','ticket','2027-01-08 07:23:40.591480','2027-01-08 07:23:40.591480'),
(5,'second-operator','approve_resolution','shop','manual_payout',NULL,3000,'EUR','paid_another_way','seen','ticket','2027-01-08 07:23:40.765545','2027-01-08 07:23:40.765545'),
(6,'operator','propose_resolution','shop','already_paid',NULL,3000,'EUR','already_paid','seen','ticket','2027-01-08 07:23:41.286852','2027-01-08 07:23:41.286852'),
(7,'second-operator','approve_resolution','shop','already_paid',NULL,3000,'EUR','already_paid','seen','ticket','2027-01-08 07:23:41.441081','2027-01-08 07:23:41.441081'),
(8,'operator','reject_resolution','shop','not_approved',NULL,7000,'EUR','send','not owed','payment pi_not_approved at stripe, account acct_1/test','2027-01-08 07:23:41.739157','2027-01-08 07:23:41.739157'),
(9,'operator','propose_resolution','shop',NULL,'accepted_case',3000,'EUR','accept_difference','goodwill','ticket','2027-01-08 07:23:42.884405','2027-01-08 07:23:42.884405'),
(10,'second-operator','approve_resolution','shop',NULL,'accepted_case',3000,'EUR','accept_difference','goodwill','ticket','2027-01-08 07:23:42.955178','2027-01-08 07:23:42.955178'),
(11,'operator','import_settlement',NULL,NULL,NULL,NULL,NULL,'stripe, day.csv',NULL,NULL,'2027-01-08 07:23:43.036740','2027-01-08 07:23:43.036740'),
(12,'operator','propose_resolution','shop','proposed',NULL,3000,'EUR','both_owed','seen','ticket','2027-01-08 07:23:45.873204','2027-01-08 07:23:45.873204'),
(13,'operator','pause',NULL,NULL,NULL,NULL,NULL,'stripeuk','test',NULL,'2027-01-08 07:23:46.738089','2027-01-08 07:23:46.738089'),
(14,'operator','propose_resolution','shop','both_owed',NULL,3000,'EUR','both_owed','seen','ticket','2027-01-08 07:23:46.852662','2027-01-08 07:23:46.852662'),
(15,'second-operator','approve_resolution','shop','both_owed',NULL,3000,'EUR','both_owed','seen','ticket','2027-01-08 07:23:46.947162','2027-01-08 07:23:46.947162'),
(16,'second-operator','approve_resolution','shop','approved',NULL,7000,'EUR','send','','payment pi_approved at stripeuk, account acct_2/test','2027-01-08 07:23:47.199018','2027-01-08 07:23:47.199018'),
(17,'operator','request_refund','shop','by_operator',NULL,3000,'EUR',NULL,'missing part',NULL,'2027-01-08 07:23:47.243680','2027-01-08 07:23:47.243680'),
(18,'second-operator','approve_resolution','shop','by_operator',NULL,3000,'EUR','send','missing part','payment pi_by_operator at stripeuk, account acct_2/test','2027-01-08 07:23:47.320447','2027-01-08 07:23:47.320447');
DELETE FROM outbox_events;
INSERT INTO outbox_events (`id`,`event_id`,`caller`,`job_id`,`type`,`payload`,`created_at`,`tries`,`next_try_at`,`first_tried_at`,`last_error`,`delivered_at`,`dead_at`) VALUES
(1,'0d938c65-5b73-40e6-9d4d-a15991e876d3','shop',1,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:23:35.434040Z", "payment_id": "paid", "updated_at": "2027-01-08T07:23:35.434040Z", "next_action": "send", "next_run_at": "2027-01-08T07:23:35.434040Z", "amount_minor": 3000, "provider_key": "hfd3zfncevm76i7guampt3yncrti4frwbxxu2dhvi4qtbsqnocra", "operation_key": "paid"}','2027-01-08 07:23:35.434040',1,NULL,'2027-01-08 07:23:35.808184',NULL,'2027-01-08 07:23:35.991734',NULL),
(2,'8c1c6be1-d658-4fac-893c-1dc463360d71','shop',1,'refund.succeeded','{"state": "succeeded", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "closed_at": "2027-01-08T07:23:37.018327Z", "created_at": "2027-01-08T07:23:35.434040Z", "payment_id": "paid", "updated_at": "2027-01-08T07:23:37.018327Z", "moved_minor": 3000, "amount_minor": 3000, "provider_key": "hfd3zfncevm76i7guampt3yncrti4frwbxxu2dhvi4qtbsqnocra", "first_sent_at": "2027-01-08T07:23:36.660590Z", "operation_key": "paid", "provider_refund_id": "re_0"}','2027-01-08 07:23:37.018327',1,NULL,'2027-01-08 07:23:38.017067',NULL,'2027-01-08 07:23:38.055460',NULL),
(3,'92854385-fa6d-48f7-ba45-fa5f81a0b30b','shop',2,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:23:37.246168Z", "payment_id": "erased", "updated_at": "2027-01-08T07:23:37.246168Z", "next_action": "send", "next_run_at": "2027-01-08T07:23:37.246168Z", "amount_minor": 3000, "provider_key": "dv3emsaaqkbt7eaptjgv25bgxi5dbxifp37zccgw6ly767l7kuxq", "operation_key": "erased"}','2027-01-08 07:23:37.246168',1,NULL,'2027-01-08 07:23:38.017067',NULL,'2027-01-08 07:23:38.060804',NULL),
(4,'6b4d4a49-e685-4048-ac29-bf6110fd7d0c','shop',2,'refund.succeeded','{"state": "succeeded", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "closed_at": "2027-01-08T07:23:37.510091Z", "created_at": "2027-01-08T07:23:37.246168Z", "payment_id": "erased", "updated_at": "2027-01-08T07:23:37.510091Z", "moved_minor": 3000, "amount_minor": 3000, "provider_key": "dv3emsaaqkbt7eaptjgv25bgxi5dbxifp37zccgw6ly767l7kuxq", "first_sent_at": "2027-01-08T07:23:37.408259Z", "operation_key": "erased", "provider_refund_id": "re_1"}','2027-01-08 07:23:37.510091',1,NULL,'2027-01-08 07:23:38.088131',NULL,'2027-01-08 07:23:38.129660',NULL),
(5,'44980794-a237-4eec-8972-c111de69faf3','shop',3,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:23:37.712027Z", "payment_id": "failed", "updated_at": "2027-01-08T07:23:37.712027Z", "next_action": "send", "next_run_at": "2027-01-08T07:23:37.712027Z", "amount_minor": 3000, "provider_key": "cbik6exqqzhtdp2i72qaba5pvhy357spsiz7sftnlmme7ahnsc4q", "operation_key": "failed"}','2027-01-08 07:23:37.712027',1,NULL,'2027-01-08 07:23:38.017067',NULL,'2027-01-08 07:23:38.051239',NULL),
(6,'57962225-38d8-411f-9dd6-e71455c92121','shop',3,'refund.failed','{"state": "failed", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "closed_at": "2027-01-08T07:23:37.944784Z", "created_at": "2027-01-08T07:23:37.712027Z", "payment_id": "failed", "updated_at": "2027-01-08T07:23:37.944784Z", "amount_minor": 3000, "failure_code": "expired_card", "provider_key": "cbik6exqqzhtdp2i72qaba5pvhy357spsiz7sftnlmme7ahnsc4q", "first_sent_at": "2027-01-08T07:23:37.851949Z", "operation_key": "failed"}','2027-01-08 07:23:37.944784',1,NULL,'2027-01-08 07:23:38.088131',NULL,'2027-01-08 07:23:38.129015',NULL),
(7,'426b95fb-d81d-47c9-9959-bcdf3e777296','shop',4,'refund.failed','{"state": "failed", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "closed_at": "2027-01-08T07:23:38.220189Z", "created_at": "2027-01-08T07:23:38.220189Z", "payment_id": "too_large", "updated_at": "2027-01-08T07:23:38.220189Z", "amount_minor": 20000, "failure_code": "exceeds_refundable", "provider_key": "mhr6yh5bqtnscwyrpoogdfsq2fojixtrffh7lxc6czfo4hdysntq", "operation_key": "too_large", "refundable_minor": 10000}','2027-01-08 07:23:38.220189',1,NULL,'2027-01-08 07:23:39.184972',NULL,'2027-01-08 07:23:39.205714',NULL),
(8,'e855f09f-6e60-4854-813d-02ab03bffbae','shop',5,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:23:38.354883Z", "payment_id": "returned", "updated_at": "2027-01-08T07:23:38.354883Z", "next_action": "send", "next_run_at": "2027-01-08T07:23:38.354883Z", "amount_minor": 3000, "provider_key": "nwrevulk7r7fmxojrzxz2nsd4sn5u4l74cypqbkvgxa2ozqhtkjq", "operation_key": "returned"}','2027-01-08 07:23:38.354883',1,NULL,'2027-01-08 07:23:39.184972',NULL,'2027-01-08 07:23:39.208055',NULL),
(9,'8535a86a-9625-4093-8581-c650a24772c8','shop',5,'refund.succeeded','{"state": "succeeded", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "closed_at": "2027-01-08T07:23:38.537290Z", "created_at": "2027-01-08T07:23:38.354883Z", "payment_id": "returned", "updated_at": "2027-01-08T07:23:38.537290Z", "moved_minor": 3000, "amount_minor": 3000, "provider_key": "nwrevulk7r7fmxojrzxz2nsd4sn5u4l74cypqbkvgxa2ozqhtkjq", "first_sent_at": "2027-01-08T07:23:38.451741Z", "operation_key": "returned", "provider_refund_id": "re_2"}','2027-01-08 07:23:38.537290',1,NULL,'2027-01-08 07:23:39.250474',NULL,'2027-01-08 07:23:39.267891',NULL),
(10,'5b392973-f781-45aa-bde0-94071723023d','shop',5,'refund.returned','{"state": "returned", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "closed_at": "2027-01-08T07:23:38.537290Z", "created_at": "2027-01-08T07:23:38.354883Z", "payment_id": "returned", "updated_at": "2027-01-08T07:23:38.754879Z", "moved_minor": 3000, "amount_minor": 3000, "failure_code": "failed", "provider_key": "nwrevulk7r7fmxojrzxz2nsd4sn5u4l74cypqbkvgxa2ozqhtkjq", "first_sent_at": "2027-01-08T07:23:38.451741Z", "operation_key": "returned", "provider_refund_id": "re_2"}','2027-01-08 07:23:38.754879',1,NULL,'2027-01-08 07:23:39.284109',NULL,'2027-01-08 07:23:39.296315',NULL),
(11,'cb9e73b8-0bd2-4cb2-a774-f6f660997c06','shop',6,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:23:38.957906Z", "payment_id": "returned_payout", "updated_at": "2027-01-08T07:23:38.957906Z", "next_action": "send", "next_run_at": "2027-01-08T07:23:38.957906Z", "amount_minor": 3000, "provider_key": "5j25x2oaadvenex4esz3iqsd2cwb6kj5g3wsueyyjvydk4c4yeha", "operation_key": "returned_payout"}','2027-01-08 07:23:38.957906',1,NULL,'2027-01-08 07:23:39.184972',NULL,'2027-01-08 07:23:39.208261',NULL),
(12,'84cf63f7-3a07-4884-ae9a-4aaf274eeee7','shop',6,'refund.succeeded','{"state": "succeeded", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "closed_at": "2027-01-08T07:23:39.124658Z", "created_at": "2027-01-08T07:23:38.957906Z", "payment_id": "returned_payout", "updated_at": "2027-01-08T07:23:39.124658Z", "moved_minor": 3000, "amount_minor": 3000, "provider_key": "5j25x2oaadvenex4esz3iqsd2cwb6kj5g3wsueyyjvydk4c4yeha", "first_sent_at": "2027-01-08T07:23:39.048367Z", "operation_key": "returned_payout", "provider_refund_id": "re_3"}','2027-01-08 07:23:39.124658',1,NULL,'2027-01-08 07:23:39.250474',NULL,'2027-01-08 07:23:39.270354',NULL),
(13,'4550f003-1200-41e5-9b61-77a8534db9cb','shop',6,'refund.returned','{"state": "returned", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "closed_at": "2027-01-08T07:23:39.124658Z", "created_at": "2027-01-08T07:23:38.957906Z", "payment_id": "returned_payout", "updated_at": "2027-01-08T07:23:39.305032Z", "moved_minor": 3000, "amount_minor": 3000, "failure_code": "failed", "provider_key": "5j25x2oaadvenex4esz3iqsd2cwb6kj5g3wsueyyjvydk4c4yeha", "first_sent_at": "2027-01-08T07:23:39.048367Z", "operation_key": "returned_payout", "provider_refund_id": "re_3"}','2027-01-08 07:23:39.305032',1,NULL,'2027-01-08 07:23:40.327662',NULL,'2027-01-08 07:23:40.354716',NULL),
(14,'70bc855d-e841-4ca4-899f-7f9171544ba5','shop',-5,'external.recorded','{"kind": "transfer", "state": "confirmed", "caller": "shop", "source": "operator", "currency": "EUR", "provider": "stripe", "reference": "resolution-1", "created_at": "2027-01-08T07:23:39.837795Z", "payment_id": "returned_payout", "updated_at": "2027-01-08T07:23:39.991939Z", "amount_minor": 3000}','2027-01-08 07:23:39.991939',1,NULL,'2027-01-08 07:23:40.327662',NULL,'2027-01-08 07:23:40.352269',NULL),
(15,'92271c30-672e-4a3e-8d7b-ba81077ec7c0','shop',6,'refund.paid_another_way','{"state": "paid_another_way", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "closed_at": "2027-01-08T07:23:39.974029Z", "created_at": "2027-01-08T07:23:38.957906Z", "payment_id": "returned_payout", "updated_at": "2027-01-08T07:23:39.974029Z", "moved_minor": 3000, "amount_minor": 3000, "failure_code": "manual_payout", "provider_key": "5j25x2oaadvenex4esz3iqsd2cwb6kj5g3wsueyyjvydk4c4yeha", "first_sent_at": "2027-01-08T07:23:39.048367Z", "operation_key": "returned_payout", "provider_refund_id": "re_3"}','2027-01-08 07:23:39.974029',1,NULL,'2027-01-08 07:23:40.406648',NULL,'2027-01-08 07:23:40.416269',NULL),
(16,'83bc8e2b-9947-4963-90cf-b295cec2013d','shop',7,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:23:40.057637Z", "payment_id": "manual_payout", "updated_at": "2027-01-08T07:23:40.057637Z", "next_action": "send", "next_run_at": "2027-01-08T07:23:40.057637Z", "amount_minor": 3000, "provider_key": "b5gowqx7xyb7ie7umv6nugp4p2fxeowqag4wrvshaticgup5urqq", "operation_key": "manual_payout"}','2027-01-08 07:23:40.057637',1,NULL,'2027-01-08 07:23:40.327662',NULL,'2027-01-08 07:23:40.373934',NULL),
(17,'30850f5d-7e65-4bc1-892d-ae441c6eaadf','shop',7,'refund.failed','{"state": "failed", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "closed_at": "2027-01-08T07:23:40.397598Z", "created_at": "2027-01-08T07:23:40.057637Z", "payment_id": "manual_payout", "updated_at": "2027-01-08T07:23:40.397598Z", "amount_minor": 3000, "failure_code": "expired_card", "provider_key": "b5gowqx7xyb7ie7umv6nugp4p2fxeowqag4wrvshaticgup5urqq", "first_sent_at": "2027-01-08T07:23:40.255170Z", "operation_key": "manual_payout"}','2027-01-08 07:23:40.397598',1,NULL,'2027-01-08 07:23:41.439368',NULL,'2027-01-08 07:23:41.466996',NULL),
(18,'28637c82-6920-411b-a592-d9ffb5acb6a7','shop',-6,'external.recorded','{"kind": "transfer", "state": "confirmed", "caller": "shop", "source": "operator", "currency": "EUR", "provider": "stripe", "reference": "resolution-2", "created_at": "2027-01-08T07:23:40.594588Z", "payment_id": "manual_payout", "updated_at": "2027-01-08T07:23:40.756459Z", "amount_minor": 3000}','2027-01-08 07:23:40.756459',1,NULL,'2027-01-08 07:23:41.439368',NULL,'2027-01-08 07:23:41.470409',NULL),
(19,'46efbb96-f111-4fea-a782-f4ed1ded5f00','shop',7,'refund.paid_another_way','{"state": "paid_another_way", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "closed_at": "2027-01-08T07:23:40.735922Z", "created_at": "2027-01-08T07:23:40.057637Z", "payment_id": "manual_payout", "updated_at": "2027-01-08T07:23:40.735922Z", "amount_minor": 3000, "failure_code": "manual_payout", "provider_key": "b5gowqx7xyb7ie7umv6nugp4p2fxeowqag4wrvshaticgup5urqq", "first_sent_at": "2027-01-08T07:23:40.255170Z", "operation_key": "manual_payout"}','2027-01-08 07:23:40.735922',1,NULL,'2027-01-08 07:23:41.485621',NULL,'2027-01-08 07:23:41.495185',NULL),
(20,'7b7c463e-4f71-44a6-a732-5bde20792bf3','shop',8,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:23:40.812979Z", "payment_id": "already_paid", "updated_at": "2027-01-08T07:23:40.812979Z", "next_action": "send", "next_run_at": "2027-01-08T07:23:40.812979Z", "amount_minor": 3000, "provider_key": "gdb65weyyw6b54qfpf7r4bp7556kqle4ny6xde6pht6a323fatcq", "operation_key": "already_paid"}','2027-01-08 07:23:40.812979',1,NULL,'2027-01-08 07:23:41.439368',NULL,'2027-01-08 07:23:41.461257',NULL),
(21,'3fabbdce-eb89-4125-a3a9-936dbceaa49f','shop',-7,'external.recorded','{"kind": "refund", "state": "confirmed", "caller": "shop", "source": "event", "currency": "EUR", "provider": "stripe", "reference": "re_4", "created_at": "2027-01-08T07:23:40.883869Z", "payment_id": "already_paid", "updated_at": "2027-01-08T07:23:40.996346Z", "amount_minor": 3000}','2027-01-08 07:23:40.996346',1,NULL,'2027-01-08 07:23:41.439368',NULL,'2027-01-08 07:23:41.469031',NULL),
(22,'b1fdd1ee-0683-4acf-b31b-59e52507073a','shop',8,'refund.manual_review','{"state": "manual_review", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:23:40.812979Z", "payment_id": "already_paid", "updated_at": "2027-01-08T07:23:41.105204Z", "next_action": "send", "amount_minor": 3000, "provider_key": "gdb65weyyw6b54qfpf7r4bp7556kqle4ny6xde6pht6a323fatcq", "operation_key": "already_paid", "review_reason": "possible_duplicate", "pending_reason": "not sent: 30.00 EUR has left the payment or is about to, and the requester has not seen that amount"}','2027-01-08 07:23:41.105204',1,NULL,'2027-01-08 07:23:41.485621',NULL,'2027-01-08 07:23:41.492694',NULL),
(23,'5b3de69f-3bb1-4715-9a05-fceb2621f9e2','shop',8,'refund.paid_another_way','{"state": "paid_another_way", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "closed_at": "2027-01-08T07:23:41.420700Z", "created_at": "2027-01-08T07:23:40.812979Z", "payment_id": "already_paid", "updated_at": "2027-01-08T07:23:41.420700Z", "amount_minor": 3000, "failure_code": "already_paid", "provider_key": "gdb65weyyw6b54qfpf7r4bp7556kqle4ny6xde6pht6a323fatcq", "operation_key": "already_paid"}','2027-01-08 07:23:41.420700',1,NULL,'2027-01-08 07:23:41.506421',NULL,'2027-01-08 07:23:41.520282',NULL),
(24,'bfdae2fd-2927-4385-a65f-fae2ba78aaa9','shop',9,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:23:41.488354Z", "payment_id": "needs_approval", "updated_at": "2027-01-08T07:23:41.488354Z", "next_action": "send", "amount_minor": 7000, "provider_key": "rbxf6i5womxz7pl37zlbkzcr2q5yanbvpeujalbju246itifbgta", "operation_key": "needs_approval", "pending_reason": "held: the refund needs an operator\'s approval before it is sent"}','2027-01-08 07:23:41.488354',1,NULL,'2027-01-08 07:23:41.548258',NULL,'2027-01-08 07:23:41.569821',NULL),
(25,'e626f979-3126-4e3b-b65d-6c68df166ea8','shop',10,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:23:41.597679Z", "payment_id": "not_approved", "updated_at": "2027-01-08T07:23:41.597679Z", "next_action": "send", "amount_minor": 7000, "provider_key": "jejbssbw7d7lc74y4skono2y6pjdwutorrvjuo52tqrtolloxaqq", "operation_key": "not_approved", "pending_reason": "held: the refund needs an operator\'s approval before it is sent"}','2027-01-08 07:23:41.597679',1,NULL,'2027-01-08 07:23:42.593939',NULL,'2027-01-08 07:23:42.609269',NULL),
(26,'a5094803-f95a-4da6-95e9-c4bdfdf8714f','shop',10,'refund.cancelled','{"state": "cancelled", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "closed_at": "2027-01-08T07:23:41.718077Z", "created_at": "2027-01-08T07:23:41.597679Z", "payment_id": "not_approved", "updated_at": "2027-01-08T07:23:41.718077Z", "amount_minor": 7000, "failure_code": "rejected", "provider_key": "jejbssbw7d7lc74y4skono2y6pjdwutorrvjuo52tqrtolloxaqq", "operation_key": "not_approved"}','2027-01-08 07:23:41.718077',1,NULL,'2027-01-08 07:23:42.623290',NULL,'2027-01-08 07:23:42.637435',NULL),
(27,'2b86c5e0-b921-4973-a64b-9bc5e6612d57','shop',11,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:23:41.772160Z", "payment_id": "open_case", "updated_at": "2027-01-08T07:23:41.772160Z", "next_action": "send", "next_run_at": "2027-01-08T07:23:41.772160Z", "amount_minor": 3000, "provider_key": "4kxmn5nq2bdo3j6khnbhhaxzop4mzc6sbbwfdxkrhuqnrkmwjwsq", "operation_key": "open_case"}','2027-01-08 07:23:41.772160',1,NULL,'2027-01-08 07:23:42.593939',NULL,'2027-01-08 07:23:42.608837',NULL),
(28,'96cb2d2b-1347-4a75-898f-740ff5308a90','shop',11,'refund.succeeded','{"state": "succeeded", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "closed_at": "2027-01-08T07:23:42.002716Z", "created_at": "2027-01-08T07:23:41.772160Z", "payment_id": "open_case", "updated_at": "2027-01-08T07:23:42.002716Z", "moved_minor": 3000, "amount_minor": 3000, "provider_key": "4kxmn5nq2bdo3j6khnbhhaxzop4mzc6sbbwfdxkrhuqnrkmwjwsq", "first_sent_at": "2027-01-08T07:23:41.858563Z", "operation_key": "open_case", "provider_refund_id": "re_5"}','2027-01-08 07:23:42.002716',1,NULL,'2027-01-08 07:23:42.623290',NULL,'2027-01-08 07:23:42.642826',NULL),
(29,'e9f0a336-2d04-439d-b9bf-c0e0818ca54e','shop',-9,'external.recorded','{"kind": "refund", "state": "confirmed", "caller": "shop", "source": "event", "currency": "EUR", "provider": "stripe", "reference": "re_6", "created_at": "2027-01-08T07:23:42.125592Z", "payment_id": "open_case", "updated_at": "2027-01-08T07:23:42.216646Z", "amount_minor": 3000}','2027-01-08 07:23:42.216646',1,NULL,'2027-01-08 07:23:42.593939',NULL,'2027-01-08 07:23:42.609740',NULL),
(30,'3210642c-6a3d-4271-b2f1-dd57a777b42b','shop',12,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:23:42.335896Z", "payment_id": "accepted_case", "updated_at": "2027-01-08T07:23:42.335896Z", "next_action": "send", "next_run_at": "2027-01-08T07:23:42.335896Z", "amount_minor": 3000, "provider_key": "wenf4t6nrm2g3srxs6o6v3lxjio2muozebt4btvvehvzxasb7h2q", "operation_key": "accepted_case"}','2027-01-08 07:23:42.335896',1,NULL,'2027-01-08 07:23:42.593939',NULL,'2027-01-08 07:23:42.606890',NULL),
(31,'ee25cbf5-78e5-4ce4-85f2-7b922c73d4a4','shop',12,'refund.succeeded','{"state": "succeeded", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "closed_at": "2027-01-08T07:23:42.516613Z", "created_at": "2027-01-08T07:23:42.335896Z", "payment_id": "accepted_case", "updated_at": "2027-01-08T07:23:42.516613Z", "moved_minor": 3000, "amount_minor": 3000, "provider_key": "wenf4t6nrm2g3srxs6o6v3lxjio2muozebt4btvvehvzxasb7h2q", "first_sent_at": "2027-01-08T07:23:42.429318Z", "operation_key": "accepted_case", "provider_refund_id": "re_7"}','2027-01-08 07:23:42.516613',1,NULL,'2027-01-08 07:23:42.623290',NULL,'2027-01-08 07:23:42.636569',NULL),
(32,'8d6b034e-34b0-413c-a772-a2c14dae5cb4','shop',-11,'external.recorded','{"kind": "refund", "state": "confirmed", "caller": "shop", "source": "event", "currency": "EUR", "provider": "stripe", "reference": "re_8", "created_at": "2027-01-08T07:23:42.591951Z", "payment_id": "accepted_case", "updated_at": "2027-01-08T07:23:42.691006Z", "amount_minor": 3000}','2027-01-08 07:23:42.691006',1,NULL,'2027-01-08 07:23:43.667865',NULL,'2027-01-08 07:23:43.682004',NULL),
(33,'4894843d-a6eb-4627-a04d-901cda83b04b','shop',13,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:23:43.760082Z", "payment_id": "low_balance", "updated_at": "2027-01-08T07:23:43.760082Z", "next_action": "send", "next_run_at": "2027-01-08T07:23:43.760082Z", "amount_minor": 3000, "provider_key": "wdyvgpqbtd6lhdtzvmijnzb77q337xtde3vj7imrlkivyhzvfowq", "operation_key": "low_balance"}','2027-01-08 07:23:43.760082',2,'2027-01-08 07:23:59.959367','2027-01-08 07:23:44.704702','HTTP 503',NULL,NULL),
(34,'29b7a742-b7a2-4ce5-bd4a-1760d9024354','shop',13,'refund.manual_review','{"state": "manual_review", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:23:43.760082Z", "payment_id": "low_balance", "updated_at": "2027-01-08T07:23:43.881712Z", "next_action": "send", "amount_minor": 3000, "provider_key": "wdyvgpqbtd6lhdtzvmijnzb77q337xtde3vj7imrlkivyhzvfowq", "first_sent_at": "2027-01-08T07:23:43.836564Z", "operation_key": "low_balance", "review_reason": "insufficient_balance", "pending_reason": "declined (balance_insufficient); our request paid nothing"}','2027-01-08 07:23:43.881712',0,'2027-01-08 07:24:14.697272',NULL,NULL,NULL,NULL),
(35,'957fed48-f0c5-415f-8658-e91707b11ac5','shop',14,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:23:43.928935Z", "payment_id": "not_found", "updated_at": "2027-01-08T07:23:43.928935Z", "next_action": "send", "next_run_at": "2027-01-08T07:23:43.928935Z", "amount_minor": 3000, "provider_key": "3jtgdb6nzdrvoko3a4tqxwgmporzpxs2jrqc7ft3rwhbhoilcjxa", "operation_key": "not_found"}','2027-01-08 07:23:43.928935',2,'2027-01-08 07:23:59.963290','2027-01-08 07:23:44.704702','HTTP 503',NULL,NULL),
(36,'7de2a27a-d870-4036-9a07-84ddd94b4a64','shop',14,'refund.manual_review','{"state": "manual_review", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:23:43.928935Z", "payment_id": "not_found", "updated_at": "2027-01-08T07:23:44.073503Z", "next_action": "send", "amount_minor": 3000, "provider_key": "3jtgdb6nzdrvoko3a4tqxwgmporzpxs2jrqc7ft3rwhbhoilcjxa", "first_sent_at": "2027-01-08T07:23:44.000961Z", "operation_key": "not_found", "review_reason": "fix_and_resend", "pending_reason": "declined (resource_missing); our request paid nothing"}','2027-01-08 07:23:44.073503',0,'2027-01-08 07:24:14.697272',NULL,NULL,NULL,NULL),
(37,'17a18ffc-fa25-4d84-8739-eb6e9fe99c32','shop',15,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:23:44.135049Z", "payment_id": "odd_decline", "updated_at": "2027-01-08T07:23:44.135049Z", "next_action": "send", "next_run_at": "2027-01-08T07:23:44.135049Z", "amount_minor": 3000, "provider_key": "h7oxavajmmeebuaaahi5robb5rsjvupm3tsl4bfdcci7a475qmlq", "operation_key": "odd_decline"}','2027-01-08 07:23:44.135049',2,'2027-01-08 07:23:59.952275','2027-01-08 07:23:44.704702','HTTP 503',NULL,NULL),
(38,'59927bdc-fa8d-469a-be42-fb5aaee25b28','shop',15,'refund.manual_review','{"state": "manual_review", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:23:44.135049Z", "payment_id": "odd_decline", "updated_at": "2027-01-08T07:23:44.313411Z", "next_action": "send", "amount_minor": 3000, "provider_key": "h7oxavajmmeebuaaahi5robb5rsjvupm3tsl4bfdcci7a475qmlq", "first_sent_at": "2027-01-08T07:23:44.238525Z", "operation_key": "odd_decline", "review_reason": "decline_unclear", "pending_reason": "declined (unheard_of); our request paid nothing"}','2027-01-08 07:23:44.313411',0,'2027-01-08 07:24:14.697272',NULL,NULL,NULL,NULL),
(39,'cd5cf7fc-442e-47ea-9f3a-ff480024534d','shop',16,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:23:44.411403Z", "payment_id": "other_amount", "updated_at": "2027-01-08T07:23:44.411403Z", "next_action": "send", "next_run_at": "2027-01-08T07:23:44.411403Z", "amount_minor": 3000, "provider_key": "bjtpsns6fiyqnhl5xkopnzn6twbsklmpcjls5g7r4uqil33ac7wa", "operation_key": "other_amount"}','2027-01-08 07:23:44.411403',2,'2027-01-08 07:23:59.947469','2027-01-08 07:23:44.704702','HTTP 503',NULL,NULL),
(40,'451cb436-71ee-46bc-a035-a84f7bcd88f0','shop',16,'refund.manual_review','{"state": "manual_review", "caller": "shop", "attempt": 2, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:23:44.411403Z", "payment_id": "other_amount", "updated_at": "2027-01-08T07:23:45.021275Z", "next_action": "reconcile", "amount_minor": 3000, "provider_key": "bjtpsns6fiyqnhl5xkopnzn6twbsklmpcjls5g7r4uqil33ac7wa", "first_sent_at": "2027-01-08T07:23:44.532461Z", "operation_key": "other_amount", "review_reason": "amount_mismatch", "pending_reason": "the provider\'s refund differs from the request: amount 30.01 EUR (re_9, succeeded)"}','2027-01-08 07:23:45.021275',0,'2027-01-08 07:24:15.752106',NULL,NULL,NULL,NULL),
(41,'439ab0d4-5f11-4d64-bd96-3f4bbf07661c','shop',17,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:23:45.114064Z", "payment_id": "captured_less", "updated_at": "2027-01-08T07:23:45.114064Z", "next_action": "send", "next_run_at": "2027-01-08T07:23:45.114064Z", "amount_minor": 3000, "provider_key": "ginzvbqcrcikwdurwr4akejelr5ailxhqd3y7ldcfdndetwyxr2q", "operation_key": "captured_less"}','2027-01-08 07:23:45.114064',2,'2027-01-08 07:24:01.004415','2027-01-08 07:23:45.761068','HTTP 503',NULL,NULL),
(42,'4a4d1688-9cc2-427d-8458-05a1c77c03c7','shop',17,'refund.manual_review','{"state": "manual_review", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:23:45.114064Z", "payment_id": "captured_less", "updated_at": "2027-01-08T07:23:45.255461Z", "next_action": "send", "amount_minor": 3000, "provider_key": "ginzvbqcrcikwdurwr4akejelr5ailxhqd3y7ldcfdndetwyxr2q", "operation_key": "captured_less", "review_reason": "check_payment", "pending_reason": "not sent: the provider has captured 80.00 EUR, but the payment is registered with 100.00 EUR"}','2027-01-08 07:23:45.255461',0,'2027-01-08 07:24:15.752106',NULL,NULL,NULL,NULL),
(43,'62550f61-f9bf-424a-84e4-c15e9734d3de','shop',18,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:23:45.309877Z", "payment_id": "duplicate", "updated_at": "2027-01-08T07:23:45.309877Z", "next_action": "send", "next_run_at": "2027-01-08T07:23:45.309877Z", "amount_minor": 3000, "provider_key": "7cynaztsurazi3cja5kewcmwkiwuc67mmzpnbjv3vcl3cefgvoma", "operation_key": "duplicate"}','2027-01-08 07:23:45.309877',2,'2027-01-08 07:24:01.004145','2027-01-08 07:23:45.761068','HTTP 503',NULL,NULL),
(44,'24aca178-740f-4e25-9ad5-75e4b9d7bd38','shop',-14,'external.recorded','{"kind": "refund", "state": "confirmed", "caller": "shop", "source": "event", "currency": "EUR", "provider": "stripe", "reference": "re_10", "created_at": "2027-01-08T07:23:45.352198Z", "payment_id": "duplicate", "updated_at": "2027-01-08T07:23:45.444945Z", "amount_minor": 3000}','2027-01-08 07:23:45.444945',2,'2027-01-08 07:24:01.000074','2027-01-08 07:23:45.761068','HTTP 503',NULL,NULL),
(45,'1e95b279-4dab-4c8f-ad19-653c8ebf0f94','shop',18,'refund.manual_review','{"state": "manual_review", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:23:45.309877Z", "payment_id": "duplicate", "updated_at": "2027-01-08T07:23:45.515231Z", "next_action": "send", "amount_minor": 3000, "provider_key": "7cynaztsurazi3cja5kewcmwkiwuc67mmzpnbjv3vcl3cefgvoma", "operation_key": "duplicate", "review_reason": "possible_duplicate", "pending_reason": "not sent: 30.00 EUR has left the payment or is about to, and the requester has not seen that amount"}','2027-01-08 07:23:45.515231',0,'2027-01-08 07:24:15.752106',NULL,NULL,NULL,NULL),
(46,'5ae35d40-9ef2-4ea7-b23d-9a7ec989dca3','shop',19,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:23:45.581606Z", "payment_id": "proposed", "updated_at": "2027-01-08T07:23:45.581606Z", "next_action": "send", "next_run_at": "2027-01-08T07:23:45.581606Z", "amount_minor": 3000, "provider_key": "6mtuebproebclfkodiryssj5imiyu6m5s6mc533xxj4vcwkb772q", "operation_key": "proposed"}','2027-01-08 07:23:45.581606',2,'2027-01-08 07:24:01.005562','2027-01-08 07:23:45.761068','HTTP 503',NULL,NULL),
(47,'03f54cac-3adb-4432-b97b-4ece15731c60','shop',-15,'external.recorded','{"kind": "refund", "state": "confirmed", "caller": "shop", "source": "event", "currency": "EUR", "provider": "stripe", "reference": "re_11", "created_at": "2027-01-08T07:23:45.594985Z", "payment_id": "proposed", "updated_at": "2027-01-08T07:23:45.710632Z", "amount_minor": 3000}','2027-01-08 07:23:45.710632',2,'2027-01-08 07:24:01.006256','2027-01-08 07:23:45.761068','HTTP 503',NULL,NULL),
(48,'0c913cf7-b544-4967-8ac4-4087110f9a8e','shop',19,'refund.manual_review','{"state": "manual_review", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:23:45.581606Z", "payment_id": "proposed", "updated_at": "2027-01-08T07:23:45.789787Z", "next_action": "send", "amount_minor": 3000, "provider_key": "6mtuebproebclfkodiryssj5imiyu6m5s6mc533xxj4vcwkb772q", "operation_key": "proposed", "review_reason": "possible_duplicate", "pending_reason": "not sent: 30.00 EUR has left the payment or is about to, and the requester has not seen that amount"}','2027-01-08 07:23:45.789787',0,'2027-01-08 07:24:16.794028',NULL,NULL,NULL,NULL),
(49,'2493f9c5-5475-438f-9d31-9f20e567258b','shop',20,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:23:45.930851Z", "payment_id": "disputed", "updated_at": "2027-01-08T07:23:45.930851Z", "next_action": "send", "amount_minor": 3000, "provider_key": "sy3f4fsu2hnfcksro7zpewcu5vhakrboen2tuic26bd7xfkp6msa", "operation_key": "disputed", "pending_reason": "held: the payment is disputed; the refund waits until the dispute is decided"}','2027-01-08 07:23:45.930851',1,'2027-01-08 07:23:51.832940','2027-01-08 07:23:46.806876','HTTP 503',NULL,NULL),
(50,'bb1d6616-c46f-4b16-8b50-852a21eb557a','shop',21,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:23:45.971183Z", "payment_id": "pending", "updated_at": "2027-01-08T07:23:45.971183Z", "next_action": "send", "next_run_at": "2027-01-08T07:23:45.971183Z", "amount_minor": 3000, "provider_key": "4rvw4utwsfaizqxsbzlybp3o2qitnjmhg3vg7hkh2o5joj3dnnhq", "operation_key": "pending"}','2027-01-08 07:23:45.971183',1,'2027-01-08 07:23:51.828909','2027-01-08 07:23:46.806876','HTTP 503',NULL,NULL),
(51,'0321f944-3135-4dcf-a6ad-a6a3337c8f6e','shop',22,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-08T07:23:46.339277Z", "payment_id": "both_owed", "updated_at": "2027-01-08T07:23:46.339277Z", "next_action": "send", "next_run_at": "2027-01-08T07:23:46.339277Z", "amount_minor": 3000, "provider_key": "idkscyq5hkhrvv6cnxhzagfev5xnoqyeulc7lbklifxyujgzaw5q", "operation_key": "both_owed"}','2027-01-08 07:23:46.339277',1,'2027-01-08 07:23:51.832694','2027-01-08 07:23:46.806876','HTTP 503',NULL,NULL),
(52,'baa76657-c189-423e-861a-a474cd9a5f75','shop',-17,'external.recorded','{"kind": "refund", "state": "confirmed", "caller": "shop", "source": "event", "currency": "EUR", "provider": "stripeuk", "reference": "re_0", "created_at": "2027-01-08T07:23:46.379421Z", "payment_id": "both_owed", "updated_at": "2027-01-08T07:23:46.563191Z", "amount_minor": 3000}','2027-01-08 07:23:46.563191',1,'2027-01-08 07:23:51.828588','2027-01-08 07:23:46.806876','HTTP 503',NULL,NULL),
(53,'8a8f72b9-2b5d-4c47-a093-89da0755fa00','shop',22,'refund.manual_review','{"state": "manual_review", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-08T07:23:46.339277Z", "payment_id": "both_owed", "updated_at": "2027-01-08T07:23:46.648798Z", "next_action": "send", "amount_minor": 3000, "provider_key": "idkscyq5hkhrvv6cnxhzagfev5xnoqyeulc7lbklifxyujgzaw5q", "operation_key": "both_owed", "review_reason": "possible_duplicate", "pending_reason": "not sent: 30.00 EUR has left the payment or is about to, and the requester has not seen that amount"}','2027-01-08 07:23:46.648798',0,'2027-01-08 07:24:16.794028',NULL,NULL,NULL,NULL),
(54,'816528f8-6e49-440f-bc6a-508c215a427e','shop',23,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-08T07:23:46.974567Z", "payment_id": "ready", "updated_at": "2027-01-08T07:23:46.974567Z", "next_action": "send", "next_run_at": "2027-01-08T07:23:46.974567Z", "amount_minor": 3000, "provider_key": "qvnytquukw4q3feuqvjtfijcfgixgm2mayd5apajdybh4twx7cta", "operation_key": "ready"}','2027-01-08 07:23:46.974567',1,'2027-01-08 07:23:52.881264','2027-01-08 07:23:47.852549','HTTP 503',NULL,NULL),
(55,'c3373379-7cb0-40c2-9996-7bb3a461ee89','shop',24,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-08T07:23:47.031623Z", "payment_id": "cancelled", "updated_at": "2027-01-08T07:23:47.031623Z", "next_action": "send", "next_run_at": "2027-01-08T07:23:47.031623Z", "amount_minor": 3000, "provider_key": "3fotqqzmbpr2chtdsbqkkhmidxk4bwvnnuggqxcp5tuhrp56xf2q", "operation_key": "cancelled"}','2027-01-08 07:23:47.031623',1,'2027-01-08 07:23:52.867790','2027-01-08 07:23:47.852549','HTTP 503',NULL,NULL),
(56,'cd603e08-4859-431f-9526-8937cbafa23d','shop',24,'refund.cancelled','{"state": "cancelled", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripeuk", "closed_at": "2027-01-08T07:23:47.071767Z", "created_at": "2027-01-08T07:23:47.031623Z", "payment_id": "cancelled", "updated_at": "2027-01-08T07:23:47.071767Z", "amount_minor": 3000, "provider_key": "3fotqqzmbpr2chtdsbqkkhmidxk4bwvnnuggqxcp5tuhrp56xf2q", "operation_key": "cancelled"}','2027-01-08 07:23:47.071767',0,'2027-01-08 07:24:17.849495',NULL,NULL,NULL,NULL),
(57,'c4a0b95c-f24c-4d24-b634-2e0e8ac6c9db','shop',25,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-08T07:23:47.122845Z", "payment_id": "approved", "updated_at": "2027-01-08T07:23:47.122845Z", "next_action": "send", "amount_minor": 7000, "provider_key": "cbo2i7deqejzoz73rtqvwmftckh2z4pt3nbm6j3obzecixmwomza", "operation_key": "approved", "pending_reason": "held: the refund needs an operator\'s approval before it is sent"}','2027-01-08 07:23:47.122845',1,'2027-01-08 07:23:52.871118','2027-01-08 07:23:47.852549','HTTP 503',NULL,NULL),
(58,'9d174e00-111b-4c1c-b652-93447847919c','shop',26,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-08T07:23:47.239745Z", "payment_id": "by_operator", "updated_at": "2027-01-08T07:23:47.239745Z", "next_action": "send", "amount_minor": 3000, "provider_key": "3a54atwzfrt6ifvyc6ljwj3zsnox6rssk7hii5zjyez3kwv4qjpa", "operation_key": "by_operator", "pending_reason": "held: the refund needs an operator\'s approval before it is sent"}','2027-01-08 07:23:47.239745',1,'2027-01-08 07:23:52.878724','2027-01-08 07:23:47.852549','HTTP 503',NULL,NULL),
(59,'4130e032-c3f8-4683-9c98-626291457a10','shop',28,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-08T07:23:47.464502Z", "payment_id": "known_history", "updated_at": "2027-01-08T07:23:47.464502Z", "next_action": "send", "next_run_at": "2027-01-08T07:23:47.464502Z", "amount_minor": 3000, "provider_key": "nrsrty6ucprbhm4swlw6cmtvooqu7cdlyekukwnjzxv33ok4r2wa", "operation_key": "known_history"}','2027-01-08 07:23:47.464502',1,'2027-01-08 07:23:52.881853','2027-01-08 07:23:47.852549','HTTP 503',NULL,NULL),
(60,'d258acba-91a6-46a7-9fd9-ab92a5759cf0','shop',29,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "batch_id": 1, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:23:48.388295Z", "payment_id": "line_paid", "updated_at": "2027-01-08T07:23:48.388295Z", "next_action": "send", "next_run_at": "2027-01-08T07:23:48.388295Z", "amount_minor": 3000, "provider_key": "mvlo5xnpacltdoirclczokt5vf5yatx7uj6avep5f6vd6bcqccoa", "operation_key": "line_paid"}','2027-01-08 07:23:48.388295',1,'2027-01-08 07:23:53.907255','2027-01-08 07:23:48.902671','HTTP 503',NULL,NULL),
(61,'272ac0de-687d-478d-81a4-51610a1f1b27','shop',29,'refund.succeeded','{"state": "succeeded", "caller": "shop", "attempt": 1, "batch_id": 1, "currency": "EUR", "provider": "stripe", "closed_at": "2027-01-08T07:23:48.632259Z", "created_at": "2027-01-08T07:23:48.388295Z", "payment_id": "line_paid", "updated_at": "2027-01-08T07:23:48.632259Z", "moved_minor": 3000, "amount_minor": 3000, "provider_key": "mvlo5xnpacltdoirclczokt5vf5yatx7uj6avep5f6vd6bcqccoa", "first_sent_at": "2027-01-08T07:23:48.561740Z", "operation_key": "line_paid", "provider_refund_id": "re_13"}','2027-01-08 07:23:48.632259',0,'2027-01-08 07:24:18.899282',NULL,NULL,NULL,NULL),
(62,'4b8a8966-9904-4e88-87e4-b1ddf4a2e286','shop',0,'batch.finished','{"lines": 2, "state": "finished", "caller": "shop", "batch_id": 1, "ended_at": "2027-01-08T07:23:48.941870Z", "outcomes": {"paid": 1, "failed": 0, "skipped": 0, "waiting": 0, "rejected": 1, "cancelled": 0, "withdrawn": 0, "needs_person": 0}, "created_at": "2027-01-08T07:23:47.546364Z"}','2027-01-08 07:23:48.941870',1,'2027-01-08 07:23:54.946781','2027-01-08 07:23:49.923746','HTTP 503',NULL,NULL),
(63,'aeec6ac9-ca1b-4e1c-9d74-2b6f520cf16c','shop',30,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "batch_id": 3, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-08T07:23:50.482338Z", "payment_id": "line_cancelled", "updated_at": "2027-01-08T07:23:50.482338Z", "next_action": "send", "next_run_at": "2027-01-08T07:23:50.482338Z", "amount_minor": 3000, "provider_key": "sli6l2ytyiiin4nd5r7gfcmtzojjjqjyt5kh3datyyfu6cdfxjxa", "operation_key": "line_cancelled"}','2027-01-08 07:23:50.482338',1,'2027-01-08 07:23:55.999319','2027-01-08 07:23:50.980453','HTTP 503',NULL,NULL),
(64,'898d91ca-acd7-4743-89f8-acacf552b5b5','shop',30,'refund.cancelled','{"state": "cancelled", "caller": "shop", "attempt": 0, "batch_id": 3, "currency": "EUR", "provider": "stripeuk", "closed_at": "2027-01-08T07:23:50.543734Z", "created_at": "2027-01-08T07:23:50.482338Z", "payment_id": "line_cancelled", "updated_at": "2027-01-08T07:23:50.543734Z", "amount_minor": 3000, "failure_code": "batch_cancelled", "provider_key": "sli6l2ytyiiin4nd5r7gfcmtzojjjqjyt5kh3datyyfu6cdfxjxa", "operation_key": "line_cancelled"}','2027-01-08 07:23:50.543734',0,'2027-01-08 07:24:20.973907',NULL,NULL,NULL,NULL),
(65,'4f115aa2-2a37-494d-b103-3ec00b9df55f','shop',0,'batch.finished','{"lines": 1, "state": "cancelled", "caller": "shop", "batch_id": 3, "ended_at": "2027-01-08T07:23:51.026013Z", "outcomes": {"paid": 0, "failed": 0, "skipped": 0, "waiting": 0, "rejected": 0, "cancelled": 1, "withdrawn": 0, "needs_person": 0}, "created_at": "2027-01-08T07:23:49.645444Z"}','2027-01-08 07:23:51.026013',0,'2027-01-08 07:23:51.031888',NULL,NULL,NULL,NULL),
(66,'3c0143ac-e776-4e34-992c-aa8540ce4090','shop',31,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "batch_id": 4, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-08T07:23:51.578943Z", "payment_id": "ticket_1", "updated_at": "2027-01-08T07:23:51.578943Z", "next_action": "send", "next_run_at": "2027-01-08T07:23:51.578943Z", "amount_minor": 2000, "provider_key": "ck7kithunjav3dr66idwtw5gyrqi4sakmwfaredmea7if2icce6a", "operation_key": "ticket_1"}','2027-01-08 07:23:51.578943',0,'2027-01-08 07:23:51.582190',NULL,NULL,NULL,NULL),
(67,'211f35d0-3190-47af-af56-a96660a26673','shop',32,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "batch_id": 4, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-08T07:23:51.591331Z", "payment_id": "ticket_2", "updated_at": "2027-01-08T07:23:51.591331Z", "next_action": "send", "next_run_at": "2027-01-08T07:23:51.591331Z", "amount_minor": 2000, "provider_key": "sak4kybeiqstqqjsglyj5ih5jo2acypuzasgmukr7u7uoufsrcia", "operation_key": "ticket_2"}','2027-01-08 07:23:51.591331',0,'2027-01-08 07:23:51.595723',NULL,NULL,NULL,NULL),
(68,'38b3934b-e9da-4e10-8617-f9ee23aaac2d','shop',33,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "batch_id": 4, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-08T07:23:51.601981Z", "payment_id": "ticket_3", "updated_at": "2027-01-08T07:23:51.601981Z", "next_action": "send", "next_run_at": "2027-01-08T07:23:51.601981Z", "amount_minor": 2000, "provider_key": "mzzz4blqhf2w6kqp5de75stbpgb3v7vfbkv6aadptidwi4kplx5a", "operation_key": "ticket_3"}','2027-01-08 07:23:51.601981',0,'2027-01-08 07:23:51.606763',NULL,NULL,NULL,NULL),
(69,'9a9e379b-285f-4680-80b4-28347cf00c8d','shop',34,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "batch_id": 4, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-08T07:23:51.623873Z", "payment_id": "ticket_4", "updated_at": "2027-01-08T07:23:51.623873Z", "next_action": "send", "next_run_at": "2027-01-08T07:23:51.623873Z", "amount_minor": 2000, "provider_key": "ozd2qj7powdwiltnebiphwv4dmntown3ayirm7pzcdxoz2hmyrka", "operation_key": "ticket_4"}','2027-01-08 07:23:51.623873',0,'2027-01-08 07:23:51.628668',NULL,NULL,NULL,NULL),
(70,'a5dc4162-7016-47ae-80fe-b5ca97a366b9','shop',35,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "batch_id": 4, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-08T07:23:51.644585Z", "payment_id": "ticket_5", "updated_at": "2027-01-08T07:23:51.644585Z", "next_action": "send", "next_run_at": "2027-01-08T07:23:51.644585Z", "amount_minor": 2000, "provider_key": "t2e3bcizq7vrrui5pgr4qzesrebn2ewalyyyeb7cykpp5z5rvuva", "operation_key": "ticket_5"}','2027-01-08 07:23:51.644585',0,'2027-01-08 07:23:51.650355',NULL,NULL,NULL,NULL),
(71,'31b1151d-f743-4958-ab36-cb7bf5fbb8ae','shop',36,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "batch_id": 4, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-08T07:23:51.657913Z", "payment_id": "ticket_6", "updated_at": "2027-01-08T07:23:51.657913Z", "next_action": "send", "next_run_at": "2027-01-08T07:23:51.657913Z", "amount_minor": 2000, "provider_key": "a3txwrtulqbbweo44qzsdrq6um25jqxlpm7j2aedtyucx5n5477a", "operation_key": "ticket_6"}','2027-01-08 07:23:51.657913',0,'2027-01-08 07:23:51.662082',NULL,NULL,NULL,NULL),
(72,'97e169e0-68c9-4f26-9ef3-88a263ab2713','shop',37,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "batch_id": 4, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-08T07:23:51.679080Z", "payment_id": "ticket_7", "updated_at": "2027-01-08T07:23:51.679080Z", "next_action": "send", "next_run_at": "2027-01-08T07:23:51.679080Z", "amount_minor": 2000, "provider_key": "f7i5b65ufwcjy4yn4wsd7ku4smzqhdohpxdctwdekaz7ojvioo5a", "operation_key": "ticket_7"}','2027-01-08 07:23:51.679080',0,'2027-01-08 07:23:51.683577',NULL,NULL,NULL,NULL),
(73,'bbbd4990-4144-49be-a245-4e41d47cc700','shop',38,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "batch_id": 4, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-08T07:23:51.697703Z", "payment_id": "ticket_8", "updated_at": "2027-01-08T07:23:51.697703Z", "next_action": "send", "next_run_at": "2027-01-08T07:23:51.697703Z", "amount_minor": 2000, "provider_key": "z6z6gioph4lvw7ab5teheiui4lkxxigl6kpejwmu6pypfqju7lfa", "operation_key": "ticket_8"}','2027-01-08 07:23:51.697703',0,'2027-01-08 07:23:51.701731',NULL,NULL,NULL,NULL),
(74,'dc768609-1c0b-45cc-a9fd-47daaa1c920f','shop',39,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "batch_id": 4, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-08T07:23:51.709474Z", "payment_id": "ticket_9", "updated_at": "2027-01-08T07:23:51.709474Z", "next_action": "send", "next_run_at": "2027-01-08T07:23:51.709474Z", "amount_minor": 2000, "provider_key": "2j7bhne3p5qcv5d64e53l7qsztvonl46ujkyxctam4tkjgeelx2a", "operation_key": "ticket_9"}','2027-01-08 07:23:51.709474',0,'2027-01-08 07:23:51.714190',NULL,NULL,NULL,NULL),
(75,'abc9ecff-e6d9-4872-b9ca-ad028627eeb6','shop',40,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "batch_id": 4, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-08T07:23:51.733654Z", "payment_id": "ticket_10", "updated_at": "2027-01-08T07:23:51.733654Z", "next_action": "send", "next_run_at": "2027-01-08T07:23:51.733654Z", "amount_minor": 2000, "provider_key": "wmejvmzi3ha2o6maktmm6uwl2bozrdxkrjk6c36xlmkeapsbbzma", "operation_key": "ticket_10"}','2027-01-08 07:23:51.733654',0,'2027-01-08 07:23:51.744214',NULL,NULL,NULL,NULL),
(76,'c53582f1-84f6-4c63-aef8-15f9b259aebc','shop',41,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:23:51.841475Z", "payment_id": "crash_paid", "updated_at": "2027-01-08T07:23:51.841475Z", "next_action": "send", "next_run_at": "2027-01-08T07:23:51.841475Z", "amount_minor": 3000, "provider_key": "gypqowdihihy3nrvcqfhuvc7kwamykiwfvt4zna7v65qenhjeoma", "operation_key": "crash_paid"}','2027-01-08 07:23:51.841475',0,'2027-01-08 07:23:51.844218',NULL,NULL,NULL,NULL),
(77,'7ab85a3c-6453-4c96-bcea-1d43140d235a','shop',42,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:23:51.889323Z", "payment_id": "crash_unpaid", "updated_at": "2027-01-08T07:23:51.889323Z", "next_action": "send", "next_run_at": "2027-01-08T07:23:51.889323Z", "amount_minor": 3000, "provider_key": "zbdwnoxgewhipbi5rhbziasiuhq6njkprnjah3ezqpdey5ij5v5a", "operation_key": "crash_unpaid"}','2027-01-08 07:23:51.889323',0,'2027-01-08 07:23:51.892126',NULL,NULL,NULL,NULL);
DELETE FROM outflows;
INSERT INTO outflows (`id`,`provider`,`provider_account`,`kind`,`reference`,`caller`,`payment_id`,`provider_payment_id`,`other_payment_id`,`job_id`,`assigned`,`amount_minor`,`currency`,`source`,`state`,`proven`,`overruled`,`hint`,`hint_refutable`,`hinted_at`,`denials`,`overdue`,`watched`,`attempt`,`next_lookup_at`,`created_no_later_than`,`counted_at`,`confirmed_at`,`booked_at`,`reversed_at`) VALUES
(1,'stripe','acct_1/test','refund','re_0','shop','paid',NULL,NULL,1,0,3000,'EUR','send','confirmed','succeeded',0,NULL,0,NULL,0,0,0,0,NULL,NULL,'2027-01-08 07:23:37.018327','2027-01-08 07:23:37.018327','2027-01-08 07:23:37.018327',NULL),
(2,'stripe','acct_1/test','refund','re_1','shop','erased',NULL,NULL,2,0,3000,'EUR','send','confirmed','succeeded',0,NULL,0,NULL,0,0,0,0,NULL,NULL,'2027-01-08 07:23:37.510091','2027-01-08 07:23:37.510091','2027-01-08 07:23:37.510091',NULL),
(3,'stripe','acct_1/test','refund','re_2','shop','returned',NULL,NULL,5,0,3000,'EUR','send','reversed','failed',0,NULL,0,NULL,0,0,0,3,NULL,'2027-01-08 07:23:38.537290','2027-01-08 07:23:38.537290','2027-01-08 07:23:38.537290','2027-01-08 07:23:38.537290','2027-01-08 07:23:38.764449'),
(4,'stripe','acct_1/test','refund','re_3','shop','returned_payout',NULL,NULL,6,0,3000,'EUR','send','reversed','failed',0,NULL,0,NULL,0,0,0,3,NULL,'2027-01-08 07:23:39.124658','2027-01-08 07:23:39.124658','2027-01-08 07:23:39.124658','2027-01-08 07:23:39.124658','2027-01-08 07:23:39.310483'),
(5,'stripe','acct_1/test','transfer','resolution-1','shop','returned_payout',NULL,NULL,6,0,3000,'EUR','operator','confirmed',NULL,1,NULL,0,NULL,0,0,1,2,NULL,'2027-01-08 07:23:39.837795','2027-01-08 07:23:39.837795','2027-01-08 07:23:39.991939',NULL,NULL),
(6,'stripe','acct_1/test','transfer','resolution-2','shop','manual_payout',NULL,NULL,7,0,3000,'EUR','operator','confirmed',NULL,1,NULL,0,NULL,0,0,1,2,NULL,'2027-01-08 07:23:40.594588','2027-01-08 07:23:40.594588','2027-01-08 07:23:40.756459',NULL,NULL),
(7,'stripe','acct_1/test','refund','re_4','shop','already_paid','pi_already_paid','ch_already_paid',NULL,0,3000,'EUR','event','confirmed','succeeded',0,NULL,0,NULL,0,0,1,5,'2027-01-08 07:33:41.579124','2027-01-08 07:23:40.883869','2027-01-08 07:23:40.883869','2027-01-08 07:23:40.996346',NULL,NULL),
(8,'stripe','acct_1/test','refund','re_5','shop','open_case',NULL,NULL,11,0,3000,'EUR','event','confirmed','succeeded',0,NULL,0,NULL,0,0,0,2,NULL,'2027-01-08 07:23:41.920678','2027-01-08 07:23:41.920678','2027-01-08 07:23:42.006011','2027-01-08 07:23:42.002716',NULL),
(9,'stripe','acct_1/test','refund','re_6','shop','open_case','pi_open_case','ch_open_case',NULL,0,3000,'EUR','event','confirmed','succeeded',0,NULL,0,NULL,0,0,0,3,NULL,'2027-01-08 07:23:42.125592','2027-01-08 07:23:42.125592','2027-01-08 07:23:42.216646',NULL,NULL),
(10,'stripe','acct_1/test','refund','re_7','shop','accepted_case',NULL,NULL,12,0,3000,'EUR','send','confirmed','succeeded',0,NULL,0,NULL,0,0,0,0,NULL,NULL,'2027-01-08 07:23:42.516613','2027-01-08 07:23:42.516613','2027-01-08 07:23:42.516613',NULL),
(11,'stripe','acct_1/test','refund','re_8','shop','accepted_case','pi_accepted_case','ch_accepted_case',NULL,0,3000,'EUR','event','confirmed','succeeded',0,NULL,0,NULL,0,0,0,3,NULL,'2027-01-08 07:23:42.591951','2027-01-08 07:23:42.591951','2027-01-08 07:23:42.691006',NULL,NULL),
(12,'stripe','acct_1/test','refund','re_unknown',NULL,NULL,NULL,NULL,NULL,0,500,'EUR','settlement','reversed',NULL,0,NULL,0,NULL,0,0,0,3,NULL,'2027-01-08 07:23:43.107834','2027-01-08 07:23:43.107834',NULL,NULL,'2027-01-08 07:23:43.207878'),
(13,'stripe','acct_1/test','refund','re_9','shop','other_amount',NULL,NULL,16,0,3001,'EUR','send','confirmed','succeeded',0,NULL,0,NULL,0,0,0,7,NULL,'2027-01-08 07:23:44.616482','2027-01-08 07:23:44.616482','2027-01-08 07:23:44.799930',NULL,NULL),
(14,'stripe','acct_1/test','refund','re_10','shop','duplicate','pi_duplicate','ch_duplicate',NULL,0,3000,'EUR','event','confirmed','succeeded',0,NULL,0,NULL,0,0,0,2,NULL,'2027-01-08 07:23:45.352198','2027-01-08 07:23:45.352198','2027-01-08 07:23:45.444945',NULL,NULL),
(15,'stripe','acct_1/test','refund','re_11','shop','proposed','pi_proposed','ch_proposed',NULL,0,3000,'EUR','event','confirmed','succeeded',0,NULL,0,NULL,0,0,0,3,NULL,'2027-01-08 07:23:45.594985','2027-01-08 07:23:45.594985','2027-01-08 07:23:45.710632',NULL,NULL),
(16,'stripe','acct_1/test','refund','re_12','shop','pending',NULL,NULL,21,0,3000,'EUR','send','confirmed','pending',0,NULL,0,NULL,0,0,0,4,'2027-01-08 07:33:46.344946','2027-01-08 07:23:46.159819','2027-01-08 07:23:46.159819','2027-01-08 07:23:46.159819',NULL,NULL),
(17,'stripeuk','acct_2/test','refund','re_0','shop','both_owed','pi_both_owed','ch_both_owed',NULL,0,3000,'EUR','event','confirmed','succeeded',0,NULL,0,NULL,0,0,0,3,NULL,'2027-01-08 07:23:46.379421','2027-01-08 07:23:46.379421','2027-01-08 07:23:46.563191',NULL,NULL),
(18,'stripeuk','acct_2/test','refund','re_1','shop','known_history','pi_known_history','ch_known_history',27,0,3000,'EUR','history','confirmed','succeeded',0,NULL,0,NULL,0,0,0,3,NULL,'2027-01-08 07:23:47.360049','2027-01-08 07:23:47.388611','2027-01-08 07:23:47.428818','2027-01-08 07:23:47.360049',NULL),
(19,'stripe','acct_1/test','refund','re_13','shop','line_paid',NULL,NULL,29,0,3000,'EUR','send','confirmed','succeeded',0,NULL,0,NULL,0,0,0,0,NULL,NULL,'2027-01-08 07:23:48.632259','2027-01-08 07:23:48.632259','2027-01-08 07:23:48.632259',NULL);
DELETE FROM payments;
INSERT INTO payments (`caller`,`payment_id`,`second_id`,`id_from_file`,`amount_from_file`,`provider`,`provider_account`,`provider_payment_id`,`seller`,`currency`,`captured_minor`,`id_corrected_at`,`reserved_minor`,`refunded_minor`,`external_minor`,`excess_minor`,`provider_limit_minor`,`unrefundable_minor`,`marked_disputed`,`dispute_open`,`read_due_at`,`read_version`,`only_ordinary_refunds`,`created_at`) VALUES
('shop','accepted_case',NULL,0,0,'stripe','acct_1/test','pi_accepted_case',NULL,'EUR',10000,NULL,0,3000,3000,0,NULL,0,0,0,NULL,1,0,'2027-01-08 07:23:42.316732'),
('shop','already_paid',NULL,0,0,'stripe','acct_1/test','pi_already_paid',NULL,'EUR',10000,NULL,0,0,3000,0,NULL,0,0,0,NULL,0,0,'2027-01-08 07:23:40.793172'),
('shop','approved',NULL,0,0,'stripeuk','acct_2/test','pi_approved',NULL,'EUR',10000,NULL,7000,0,0,0,NULL,0,0,0,NULL,0,1,'2027-01-08 07:23:47.113434'),
('shop','both_owed',NULL,0,0,'stripeuk','acct_2/test','pi_both_owed',NULL,'EUR',10000,NULL,3000,0,3000,0,NULL,0,0,0,NULL,0,0,'2027-01-08 07:23:46.311197'),
('shop','by_operator',NULL,0,0,'stripeuk','acct_2/test','pi_by_operator',NULL,'EUR',10000,NULL,3000,0,0,0,NULL,0,0,0,NULL,0,0,'2027-01-08 07:23:47.208622'),
('shop','cancelled',NULL,0,0,'stripeuk','acct_2/test','pi_cancelled',NULL,'EUR',10000,NULL,0,0,0,0,NULL,0,0,0,NULL,0,1,'2027-01-08 07:23:47.018854'),
('shop','cancelled_first',NULL,0,0,'stripe','acct_1/test','pi_cancelled_first',NULL,'EUR',10000,NULL,0,0,0,0,NULL,0,0,0,NULL,0,1,'2027-01-08 07:23:38.318272'),
('shop','captured_less',NULL,0,0,'stripe','acct_1/test','pi_captured_less',NULL,'EUR',10000,NULL,3000,0,0,0,NULL,0,0,0,NULL,0,1,'2027-01-08 07:23:45.088451'),
('shop','crash_paid',NULL,0,0,'stripe','acct_1/test','pi_crash_paid',NULL,'EUR',10000,NULL,3000,0,0,0,NULL,0,0,0,NULL,0,1,'2027-01-08 07:23:51.834823'),
('shop','crash_unpaid',NULL,0,0,'stripe','acct_1/test','pi_crash_unpaid',NULL,'EUR',10000,NULL,3000,0,0,0,NULL,0,0,0,NULL,0,1,'2027-01-08 07:23:51.877827'),
('shop','disputed',NULL,0,0,'stripe','acct_1/test','pi_disputed',NULL,'EUR',10000,NULL,3000,0,0,0,NULL,0,1,0,NULL,0,1,'2027-01-08 07:23:45.897149'),
('shop','duplicate',NULL,0,0,'stripe','acct_1/test','pi_duplicate',NULL,'EUR',10000,NULL,3000,0,3000,0,NULL,0,0,0,NULL,0,0,'2027-01-08 07:23:45.295635'),
('shop','erased',NULL,0,0,'stripe','acct_1/test','pi_erased',NULL,'EUR',10000,NULL,0,3000,0,0,NULL,0,0,0,NULL,0,1,'2027-01-08 07:23:37.227741'),
('shop','failed',NULL,0,0,'stripe','acct_1/test','pi_failed',NULL,'EUR',10000,NULL,0,0,0,0,NULL,0,0,0,NULL,0,1,'2027-01-08 07:23:37.692190'),
('shop','known_history',NULL,0,0,'stripeuk','acct_2/test','pi_known_history',NULL,'EUR',10000,NULL,3000,3000,0,0,NULL,0,0,0,NULL,0,1,'2027-01-08 07:23:47.385742'),
('shop','line_cancelled',NULL,0,0,'stripeuk','acct_2/test','pi_line_cancelled',NULL,'EUR',10000,NULL,0,0,0,0,NULL,0,0,0,NULL,0,1,'2027-01-08 07:23:49.624174'),
('shop','line_paid',NULL,0,0,'stripe','acct_1/test','pi_line_paid',NULL,'EUR',10000,NULL,0,3000,0,0,NULL,0,0,0,NULL,0,0,'2027-01-08 07:23:47.495648'),
('shop','line_unapproved',NULL,0,0,'stripe','acct_1/test','pi_line_unapproved',NULL,'EUR',10000,NULL,0,0,0,0,NULL,0,0,0,NULL,0,1,'2027-01-08 07:23:49.020654'),
('shop','low_balance',NULL,0,0,'stripe','acct_1/test','pi_low_balance',NULL,'EUR',10000,NULL,3000,0,0,0,NULL,0,0,0,NULL,0,1,'2027-01-08 07:23:43.740284'),
('shop','manual_payout',NULL,0,0,'stripe','acct_1/test','pi_manual_payout',NULL,'EUR',10000,NULL,0,0,3000,0,NULL,0,0,0,NULL,0,0,'2027-01-08 07:23:40.038491'),
('shop','needs_approval',NULL,0,0,'stripe','acct_1/test','pi_needs_approval',NULL,'EUR',10000,NULL,7000,0,0,0,NULL,0,0,0,NULL,0,1,'2027-01-08 07:23:41.472516'),
('shop','not_approved',NULL,0,0,'stripe','acct_1/test','pi_not_approved',NULL,'EUR',10000,NULL,0,0,0,0,NULL,0,0,0,NULL,0,1,'2027-01-08 07:23:41.560277'),
('shop','not_found',NULL,0,0,'stripe','acct_1/test','pi_not_found',NULL,'EUR',10000,NULL,3000,0,0,0,NULL,0,0,0,NULL,0,1,'2027-01-08 07:23:43.919547'),
('shop','odd_decline',NULL,0,0,'stripe','acct_1/test','pi_odd_decline',NULL,'EUR',10000,NULL,3000,0,0,0,NULL,0,0,0,NULL,0,1,'2027-01-08 07:23:44.117932'),
('shop','open_case',NULL,0,0,'stripe','acct_1/test','pi_open_case',NULL,'EUR',10000,NULL,0,3000,3000,0,NULL,0,0,0,NULL,1,0,'2027-01-08 07:23:41.755247'),
('shop','other_amount',NULL,0,0,'stripe','acct_1/test','pi_other_amount',NULL,'EUR',10000,NULL,3000,0,1,0,NULL,0,0,0,NULL,0,0,'2027-01-08 07:23:44.391824'),
('shop','paid',NULL,0,0,'stripe','acct_1/test','pi_paid',NULL,'EUR',10000,NULL,0,3000,0,0,NULL,0,0,0,NULL,0,1,'2027-01-08 07:23:35.304552'),
('shop','pending',NULL,0,0,'stripe','acct_1/test','pi_pending',NULL,'EUR',10000,NULL,3000,0,0,0,NULL,0,0,0,NULL,0,1,'2027-01-08 07:23:45.954783'),
('shop','proposed',NULL,0,0,'stripe','acct_1/test','pi_proposed',NULL,'EUR',10000,NULL,3000,0,3000,0,NULL,0,0,0,NULL,0,0,'2027-01-08 07:23:45.563238'),
('shop','ready',NULL,0,0,'stripeuk','acct_2/test','pi_ready',NULL,'EUR',10000,NULL,3000,0,0,0,NULL,0,0,0,NULL,0,1,'2027-01-08 07:23:46.962903'),
('shop','returned',NULL,0,0,'stripe','acct_1/test','pi_returned',NULL,'EUR',10000,NULL,0,0,0,0,NULL,0,0,0,NULL,1,1,'2027-01-08 07:23:38.336620'),
('shop','returned_payout',NULL,0,0,'stripe','acct_1/test','pi_returned_payout',NULL,'EUR',10000,NULL,0,0,3000,0,NULL,0,0,0,NULL,1,0,'2027-01-08 07:23:38.926451'),
('shop','ticket_1',NULL,0,0,'stripeuk','acct_2/test','pi_ticket_1',NULL,'EUR',10000,NULL,2000,0,0,0,NULL,0,0,0,NULL,0,0,'2027-01-08 07:23:50.620214'),
('shop','ticket_10',NULL,0,0,'stripeuk','acct_2/test','pi_ticket_10',NULL,'EUR',10000,NULL,2000,0,0,0,NULL,0,0,0,NULL,0,0,'2027-01-08 07:23:50.780896'),
('shop','ticket_11',NULL,0,0,'stripeuk','acct_2/test','pi_ticket_11',NULL,'EUR',10000,NULL,0,0,0,0,NULL,0,0,0,NULL,0,1,'2027-01-08 07:23:50.805786'),
('shop','ticket_2',NULL,0,0,'stripeuk','acct_2/test','pi_ticket_2',NULL,'EUR',10000,NULL,2000,0,0,0,NULL,0,0,0,NULL,0,0,'2027-01-08 07:23:50.648851'),
('shop','ticket_3',NULL,0,0,'stripeuk','acct_2/test','pi_ticket_3',NULL,'EUR',10000,NULL,2000,0,0,0,NULL,0,0,0,NULL,0,0,'2027-01-08 07:23:50.669007'),
('shop','ticket_4',NULL,0,0,'stripeuk','acct_2/test','pi_ticket_4',NULL,'EUR',10000,NULL,2000,0,0,0,NULL,0,0,0,NULL,0,0,'2027-01-08 07:23:50.685822'),
('shop','ticket_5',NULL,0,0,'stripeuk','acct_2/test','pi_ticket_5',NULL,'EUR',10000,NULL,2000,0,0,0,NULL,0,0,0,NULL,0,0,'2027-01-08 07:23:50.697738'),
('shop','ticket_6',NULL,0,0,'stripeuk','acct_2/test','pi_ticket_6',NULL,'EUR',10000,NULL,2000,0,0,0,NULL,0,0,0,NULL,0,0,'2027-01-08 07:23:50.715280'),
('shop','ticket_7',NULL,0,0,'stripeuk','acct_2/test','pi_ticket_7',NULL,'EUR',10000,NULL,2000,0,0,0,NULL,0,0,0,NULL,0,0,'2027-01-08 07:23:50.731493'),
('shop','ticket_8',NULL,0,0,'stripeuk','acct_2/test','pi_ticket_8',NULL,'EUR',10000,NULL,2000,0,0,0,NULL,0,0,0,NULL,0,0,'2027-01-08 07:23:50.756616'),
('shop','ticket_9',NULL,0,0,'stripeuk','acct_2/test','pi_ticket_9',NULL,'EUR',10000,NULL,2000,0,0,0,NULL,0,0,0,NULL,0,0,'2027-01-08 07:23:50.770169'),
('shop','too_large',NULL,0,0,'stripe','acct_1/test','pi_too_large',NULL,'EUR',10000,NULL,0,0,0,0,NULL,0,0,0,NULL,0,1,'2027-01-08 07:23:38.073793');
DELETE FROM provider_controls;
INSERT INTO provider_controls (`provider`,`sends_paused`,`pause_reason`,`requests_per_second`,`changed_by`,`changed_at`,`topped_up_at`,`topped_up_by`,`slowed_until`,`breaker_opened_at`,`breaker_failed_probes`,`breaker_probe_at`,`breaker_probe_job_id`) VALUES
('stripeuk',1,'test',NULL,'operator','2027-01-08 07:23:46.738480',NULL,NULL,NULL,NULL,0,NULL,NULL);
DELETE FROM provider_observations;
INSERT INTO provider_observations (`id`,`provider`,`provider_account`,`dedup_key`,`kind`,`job_id`,`attempt`,`provider_key`,`provider_refund_id`,`outcome`,`detail`,`reason`,`review_reason`,`replayed`,`status_word`,`amount_minor`,`currency`,`bank_reference`,`is_proof`,`payload`,`received_at`,`content_since`) VALUES
(1,'stripe','acct_1/test','send/dac375b0-eeda-39e3-a44c-91f78b1e8d76','send',1,1,'hfd3zfncevm76i7guampt3yncrti4frwbxxu2dhvi4qtbsqnocra','re_0','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,1,'{"id":"re_0","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_paid","charge":"ch_paid","metadata":{"operation_key":"paid","provider_key":"hfd3zfncevm76i7guampt3yncrti4frwbxxu2dhvi4qtbsqnocra"},"status":"succeeded"}','2027-01-08 07:23:36.883543','2027-01-08 07:23:36.883543'),
(2,'stripe','acct_1/test','event/acct_1/test/evt_0','event',1,NULL,'hfd3zfncevm76i7guampt3yncrti4frwbxxu2dhvi4qtbsqnocra','re_0','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_0","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_paid","charge":"ch_paid","metadata":{"operation_key":"paid","provider_key":"hfd3zfncevm76i7guampt3yncrti4frwbxxu2dhvi4qtbsqnocra"},"status":"succeeded"}','2027-01-08 07:23:36.911240','2027-01-08 07:23:36.911240'),
(3,'stripe','acct_1/test','send/a6603912-3b29-3d8c-99f2-35ec2abfe6c4','send',2,1,'dv3emsaaqkbt7eaptjgv25bgxi5dbxifp37zccgw6ly767l7kuxq','re_1','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,1,'[erased]','2027-01-08 07:23:37.449546',NULL),
(4,'stripe','acct_1/test','event/acct_1/test/evt_1','event',2,NULL,'dv3emsaaqkbt7eaptjgv25bgxi5dbxifp37zccgw6ly767l7kuxq','re_1','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'[erased]','2027-01-08 07:23:37.484317',NULL),
(5,'stripe','acct_1/test','send/bc93c15f-7372-3436-aac1-925624b48abc','send',3,1,'cbik6exqqzhtdp2i72qaba5pvhy357spsiz7sftnlmme7ahnsc4q',NULL,'declined','expired_card',NULL,NULL,0,'http_400',NULL,NULL,NULL,1,'{"type":"invalid_request_error","code":"expired_card"}','2027-01-08 07:23:37.901994','2027-01-08 07:23:37.901994'),
(6,'stripe','acct_1/test','send/4e4ad175-99a0-33a5-bcfe-b71364b1ec9a','send',5,1,'nwrevulk7r7fmxojrzxz2nsd4sn5u4l74cypqbkvgxa2ozqhtkjq','re_2','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,1,'{"id":"re_2","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_returned","charge":"ch_returned","metadata":{"operation_key":"returned","provider_key":"nwrevulk7r7fmxojrzxz2nsd4sn5u4l74cypqbkvgxa2ozqhtkjq"},"status":"succeeded"}','2027-01-08 07:23:38.490495','2027-01-08 07:23:38.490495'),
(7,'stripe','acct_1/test','event/acct_1/test/evt_2','event',5,NULL,'nwrevulk7r7fmxojrzxz2nsd4sn5u4l74cypqbkvgxa2ozqhtkjq','re_2','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_2","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_returned","charge":"ch_returned","metadata":{"operation_key":"returned","provider_key":"nwrevulk7r7fmxojrzxz2nsd4sn5u4l74cypqbkvgxa2ozqhtkjq"},"status":"succeeded"}','2027-01-08 07:23:38.523304','2027-01-08 07:23:38.523304'),
(8,'stripe','acct_1/test','event/acct_1/test/evt_3','event',5,NULL,'nwrevulk7r7fmxojrzxz2nsd4sn5u4l74cypqbkvgxa2ozqhtkjq','re_2','failed','failed',NULL,NULL,0,'failed',3000,'EUR',NULL,0,'{"id":"re_2","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_returned","charge":"ch_returned","metadata":{"operation_key":"returned","provider_key":"nwrevulk7r7fmxojrzxz2nsd4sn5u4l74cypqbkvgxa2ozqhtkjq"},"status":"failed"}','2027-01-08 07:23:38.658595','2027-01-08 07:23:38.658595'),
(9,'stripe','acct_1/test','outflow/30ffd86e-53f2-49f0-acdd-981881da5674','lookup',5,NULL,'nwrevulk7r7fmxojrzxz2nsd4sn5u4l74cypqbkvgxa2ozqhtkjq','re_2','failed','failed',NULL,NULL,0,'failed',3000,'EUR',NULL,1,'{"id":"re_2","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_returned","charge":"ch_returned","metadata":{"operation_key":"returned","provider_key":"nwrevulk7r7fmxojrzxz2nsd4sn5u4l74cypqbkvgxa2ozqhtkjq"},"status":"failed"}','2027-01-08 07:23:38.781502','2027-01-08 07:23:38.781502'),
(10,'stripe','acct_1/test','send/49830ab9-5472-3180-b8c3-dceb1db02dbb','send',6,1,'5j25x2oaadvenex4esz3iqsd2cwb6kj5g3wsueyyjvydk4c4yeha','re_3','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,1,'{"id":"re_3","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_returned_payout","charge":"ch_returned_payout","metadata":{"operation_key":"returned_payout","provider_key":"5j25x2oaadvenex4esz3iqsd2cwb6kj5g3wsueyyjvydk4c4yeha"},"status":"succeeded"}','2027-01-08 07:23:39.082689','2027-01-08 07:23:39.082689'),
(11,'stripe','acct_1/test','event/acct_1/test/evt_4','event',6,NULL,'5j25x2oaadvenex4esz3iqsd2cwb6kj5g3wsueyyjvydk4c4yeha','re_3','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_3","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_returned_payout","charge":"ch_returned_payout","metadata":{"operation_key":"returned_payout","provider_key":"5j25x2oaadvenex4esz3iqsd2cwb6kj5g3wsueyyjvydk4c4yeha"},"status":"succeeded"}','2027-01-08 07:23:39.101281','2027-01-08 07:23:39.101281'),
(12,'stripe','acct_1/test','event/acct_1/test/evt_5','event',6,NULL,'5j25x2oaadvenex4esz3iqsd2cwb6kj5g3wsueyyjvydk4c4yeha','re_3','failed','failed',NULL,NULL,0,'failed',3000,'EUR',NULL,0,'{"id":"re_3","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_returned_payout","charge":"ch_returned_payout","metadata":{"operation_key":"returned_payout","provider_key":"5j25x2oaadvenex4esz3iqsd2cwb6kj5g3wsueyyjvydk4c4yeha"},"status":"failed"}','2027-01-08 07:23:39.243113','2027-01-08 07:23:39.243113'),
(13,'stripe','acct_1/test','outflow/7088dedd-481c-486a-a27a-26105228f27c','lookup',6,NULL,'5j25x2oaadvenex4esz3iqsd2cwb6kj5g3wsueyyjvydk4c4yeha','re_3','failed','failed',NULL,NULL,0,'failed',3000,'EUR',NULL,1,'{"id":"re_3","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_returned_payout","charge":"ch_returned_payout","metadata":{"operation_key":"returned_payout","provider_key":"5j25x2oaadvenex4esz3iqsd2cwb6kj5g3wsueyyjvydk4c4yeha"},"status":"failed"}','2027-01-08 07:23:39.328606','2027-01-08 07:23:39.328606'),
(14,'stripe','acct_1/test','send/f77a3c01-5182-38dc-9d4a-415b647e6a12','send',7,1,'b5gowqx7xyb7ie7umv6nugp4p2fxeowqag4wrvshaticgup5urqq',NULL,'declined','expired_card',NULL,NULL,0,'http_400',NULL,NULL,NULL,1,'{"type":"invalid_request_error","code":"expired_card"}','2027-01-08 07:23:40.299502','2027-01-08 07:23:40.299502'),
(15,'stripe','acct_1/test','event/acct_1/test/evt_6','event',NULL,NULL,NULL,'re_4','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_4","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_already_paid","charge":"ch_already_paid","metadata":{},"status":"succeeded"}','2027-01-08 07:23:40.867931','2027-01-08 07:23:40.867931'),
(16,'stripe','acct_1/test','outflow/4b17914e-ba75-47ce-91b8-5a300d24c83c','lookup',NULL,NULL,NULL,'re_4','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_4","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_already_paid","charge":"ch_already_paid","metadata":{},"status":"succeeded"}','2027-01-08 07:23:41.010262','2027-01-08 07:23:41.010262'),
(17,'stripe','acct_1/test','event/acct_1/test/evt_7','event',11,NULL,'4kxmn5nq2bdo3j6khnbhhaxzop4mzc6sbbwfdxkrhuqnrkmwjwsq','re_5','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_5","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_open_case","charge":"ch_open_case","metadata":{"operation_key":"open_case","provider_key":"4kxmn5nq2bdo3j6khnbhhaxzop4mzc6sbbwfdxkrhuqnrkmwjwsq"},"status":"succeeded"}','2027-01-08 07:23:41.911595','2027-01-08 07:23:41.911595'),
(18,'stripe','acct_1/test','send/4d26b20b-d684-3276-94f2-1f5357076325','send',11,1,'4kxmn5nq2bdo3j6khnbhhaxzop4mzc6sbbwfdxkrhuqnrkmwjwsq','re_5','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,1,'{"id":"re_5","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_open_case","charge":"ch_open_case","metadata":{"operation_key":"open_case","provider_key":"4kxmn5nq2bdo3j6khnbhhaxzop4mzc6sbbwfdxkrhuqnrkmwjwsq"},"status":"succeeded"}','2027-01-08 07:23:41.956983','2027-01-08 07:23:41.956983'),
(19,'stripe','acct_1/test','event/acct_1/test/evt_8','event',NULL,NULL,NULL,'re_6','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_6","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_open_case","charge":"ch_open_case","metadata":{},"status":"succeeded"}','2027-01-08 07:23:42.123030','2027-01-08 07:23:42.123030'),
(20,'stripe','acct_1/test','outflow/25754ca3-0445-47e0-954e-ca201e563375','lookup',NULL,NULL,NULL,'re_6','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_6","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_open_case","charge":"ch_open_case","metadata":{},"status":"succeeded"}','2027-01-08 07:23:42.226717','2027-01-08 07:23:42.226717'),
(21,'stripe','acct_1/test','send/6fde1435-295d-38af-8eaf-cdcf4f577c42','send',12,1,'wenf4t6nrm2g3srxs6o6v3lxjio2muozebt4btvvehvzxasb7h2q','re_7','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,1,'{"id":"re_7","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_accepted_case","charge":"ch_accepted_case","metadata":{"operation_key":"accepted_case","provider_key":"wenf4t6nrm2g3srxs6o6v3lxjio2muozebt4btvvehvzxasb7h2q"},"status":"succeeded"}','2027-01-08 07:23:42.464200','2027-01-08 07:23:42.464200'),
(22,'stripe','acct_1/test','event/acct_1/test/evt_9','event',12,NULL,'wenf4t6nrm2g3srxs6o6v3lxjio2muozebt4btvvehvzxasb7h2q','re_7','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_7","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_accepted_case","charge":"ch_accepted_case","metadata":{"operation_key":"accepted_case","provider_key":"wenf4t6nrm2g3srxs6o6v3lxjio2muozebt4btvvehvzxasb7h2q"},"status":"succeeded"}','2027-01-08 07:23:42.486239','2027-01-08 07:23:42.486239'),
(23,'stripe','acct_1/test','event/acct_1/test/evt_10','event',NULL,NULL,NULL,'re_8','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_8","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_accepted_case","charge":"ch_accepted_case","metadata":{},"status":"succeeded"}','2027-01-08 07:23:42.586176','2027-01-08 07:23:42.586176'),
(24,'stripe','acct_1/test','outflow/faf59367-21f7-4ef3-8f7e-e7820ddd0a74','lookup',NULL,NULL,NULL,'re_8','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_8","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_accepted_case","charge":"ch_accepted_case","metadata":{},"status":"succeeded"}','2027-01-08 07:23:42.702845','2027-01-08 07:23:42.702845'),
(25,'stripe','acct_1/test','settlement/7351427390127e175426334040a5762c326e9790b7fc9c4253dc4f30c3d15c3d','settlement',NULL,NULL,NULL,'re_unknown','succeeded',NULL,NULL,NULL,0,'succeeded',500,'EUR',NULL,0,'{}','2027-01-08 07:23:43.106199','2027-01-08 07:23:43.106199'),
(26,'stripe','acct_1/test','send/fc16c4ad-a7a3-326d-8621-c0513380d8cd','send',13,1,'wdyvgpqbtd6lhdtzvmijnzb77q337xtde3vj7imrlkivyhzvfowq',NULL,'declined','balance_insufficient',NULL,'insufficient_balance',0,'http_400',NULL,NULL,NULL,1,'{"type":"invalid_request_error","code":"balance_insufficient"}','2027-01-08 07:23:43.858967','2027-01-08 07:23:43.858967'),
(27,'stripe','acct_1/test','send/6dab4152-a541-39a6-a4bb-20049c6caf56','send',14,1,'3jtgdb6nzdrvoko3a4tqxwgmporzpxs2jrqc7ft3rwhbhoilcjxa',NULL,'declined','resource_missing',NULL,'fix_and_resend',0,'http_400',NULL,NULL,NULL,1,'{"type":"invalid_request_error","code":"resource_missing"}','2027-01-08 07:23:44.016967','2027-01-08 07:23:44.016967'),
(28,'stripe','acct_1/test','send/de680acb-a4c3-3f8f-92e8-3bac900e6166','send',15,1,'h7oxavajmmeebuaaahi5robb5rsjvupm3tsl4bfdcci7a475qmlq',NULL,'declined','unheard_of',NULL,'decline_unclear',0,'http_400',NULL,NULL,NULL,1,'{"type":"invalid_request_error","code":"unheard_of"}','2027-01-08 07:23:44.266818','2027-01-08 07:23:44.266818'),
(29,'stripe','acct_1/test','send/c257b9b5-61c5-30d5-89d9-c1d5937d2838','send',16,1,'bjtpsns6fiyqnhl5xkopnzn6twbsklmpcjls5g7r4uqil33ac7wa','re_9','mismatch','amount 30.01 EUR (re_9, succeeded)',NULL,NULL,0,'succeeded',3001,'EUR',NULL,1,'{"id":"re_9","object":"refund","amount":3001,"currency":"eur","payment_intent":"pi_other_amount","charge":"ch_other_amount","metadata":{"operation_key":"other_amount","provider_key":"bjtpsns6fiyqnhl5xkopnzn6twbsklmpcjls5g7r4uqil33ac7wa"},"status":"succeeded"}','2027-01-08 07:23:44.597459','2027-01-08 07:23:44.597459'),
(30,'stripe','acct_1/test','event/acct_1/test/evt_11','event',16,NULL,'bjtpsns6fiyqnhl5xkopnzn6twbsklmpcjls5g7r4uqil33ac7wa','re_9','mismatch','amount 30.01 EUR (re_9, succeeded)',NULL,NULL,0,'succeeded',3001,'EUR',NULL,0,'{"id":"re_9","object":"refund","amount":3001,"currency":"eur","payment_intent":"pi_other_amount","charge":"ch_other_amount","metadata":{"operation_key":"other_amount","provider_key":"bjtpsns6fiyqnhl5xkopnzn6twbsklmpcjls5g7r4uqil33ac7wa"},"status":"succeeded"}','2027-01-08 07:23:44.638237','2027-01-08 07:23:44.638237'),
(31,'stripe','acct_1/test','outflow/993989ca-ae64-4210-9f2c-23edd13bd61d','lookup',16,NULL,'bjtpsns6fiyqnhl5xkopnzn6twbsklmpcjls5g7r4uqil33ac7wa','re_9','mismatch','amount 30.01 EUR (re_9, succeeded)',NULL,NULL,0,'succeeded',3001,'EUR',NULL,1,'{"id":"re_9","object":"refund","amount":3001,"currency":"eur","payment_intent":"pi_other_amount","charge":"ch_other_amount","metadata":{"operation_key":"other_amount","provider_key":"bjtpsns6fiyqnhl5xkopnzn6twbsklmpcjls5g7r4uqil33ac7wa"},"status":"succeeded"}','2027-01-08 07:23:44.813543','2027-01-08 07:23:44.813543'),
(32,'stripe','acct_1/test','lookup/4f67b75c-5bb1-394c-b4dc-a35e959954d0','lookup',16,2,'bjtpsns6fiyqnhl5xkopnzn6twbsklmpcjls5g7r4uqil33ac7wa','re_9','mismatch','amount 30.01 EUR (re_9, succeeded)',NULL,NULL,0,'succeeded',3001,'EUR',NULL,1,'{"id":"re_9","object":"refund","amount":3001,"currency":"eur","payment_intent":"pi_other_amount","charge":"ch_other_amount","metadata":{"operation_key":"other_amount","provider_key":"bjtpsns6fiyqnhl5xkopnzn6twbsklmpcjls5g7r4uqil33ac7wa"},"status":"succeeded"}','2027-01-08 07:23:44.973385','2027-01-08 07:23:44.973385'),
(33,'stripe','acct_1/test','event/acct_1/test/evt_12','event',NULL,NULL,NULL,'re_10','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_10","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_duplicate","charge":"ch_duplicate","metadata":{},"status":"succeeded"}','2027-01-08 07:23:45.335302','2027-01-08 07:23:45.335302'),
(34,'stripe','acct_1/test','outflow/de627017-9314-404c-9122-45a45ca310e7','lookup',NULL,NULL,NULL,'re_10','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_10","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_duplicate","charge":"ch_duplicate","metadata":{},"status":"succeeded"}','2027-01-08 07:23:45.451237','2027-01-08 07:23:45.451237'),
(35,'stripe','acct_1/test','event/acct_1/test/evt_13','event',NULL,NULL,NULL,'re_11','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_11","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_proposed","charge":"ch_proposed","metadata":{},"status":"succeeded"}','2027-01-08 07:23:45.587380','2027-01-08 07:23:45.587380'),
(36,'stripe','acct_1/test','outflow/ea568b16-3915-42c5-aee2-7db95f724a45','lookup',NULL,NULL,NULL,'re_11','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_11","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_proposed","charge":"ch_proposed","metadata":{},"status":"succeeded"}','2027-01-08 07:23:45.722018','2027-01-08 07:23:45.722018'),
(37,'stripe','acct_1/test','send/372150aa-4fc4-39ae-b077-5baa81e8e97c','send',21,1,'4rvw4utwsfaizqxsbzlybp3o2qitnjmhg3vg7hkh2o5joj3dnnhq','re_12','pending','pending',NULL,NULL,0,'pending',3000,'EUR',NULL,1,'{"id":"re_12","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_pending","charge":"ch_pending","metadata":{"operation_key":"pending","provider_key":"4rvw4utwsfaizqxsbzlybp3o2qitnjmhg3vg7hkh2o5joj3dnnhq"},"status":"pending"}','2027-01-08 07:23:46.152879','2027-01-08 07:23:46.152879'),
(38,'stripe','acct_1/test','event/acct_1/test/evt_14','event',21,NULL,'4rvw4utwsfaizqxsbzlybp3o2qitnjmhg3vg7hkh2o5joj3dnnhq','re_12','pending','pending',NULL,NULL,0,'pending',3000,'EUR',NULL,0,'{"id":"re_12","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_pending","charge":"ch_pending","metadata":{"operation_key":"pending","provider_key":"4rvw4utwsfaizqxsbzlybp3o2qitnjmhg3vg7hkh2o5joj3dnnhq"},"status":"pending"}','2027-01-08 07:23:46.174608','2027-01-08 07:23:46.174608'),
(39,'stripeuk','acct_2/test','event/acct_2/test/evt_0','event',NULL,NULL,NULL,'re_0','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_0","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_both_owed","charge":"ch_both_owed","metadata":{},"status":"succeeded"}','2027-01-08 07:23:46.360359','2027-01-08 07:23:46.360359'),
(40,'stripe','acct_1/test','lookup/a225e4a5-c1d4-343f-b9b4-36c6d7f18237','lookup',21,2,'4rvw4utwsfaizqxsbzlybp3o2qitnjmhg3vg7hkh2o5joj3dnnhq','re_12','pending','pending',NULL,NULL,0,'pending',3000,'EUR',NULL,1,'{"id":"re_12","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_pending","charge":"ch_pending","metadata":{"operation_key":"pending","provider_key":"4rvw4utwsfaizqxsbzlybp3o2qitnjmhg3vg7hkh2o5joj3dnnhq"},"status":"pending"}','2027-01-08 07:23:46.421238','2027-01-08 07:23:46.421238'),
(41,'stripeuk','acct_2/test','outflow/251a4e56-eba4-4ea8-89f6-2573b8323032','lookup',NULL,NULL,NULL,'re_0','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_0","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_both_owed","charge":"ch_both_owed","metadata":{},"status":"succeeded"}','2027-01-08 07:23:46.570265','2027-01-08 07:23:46.570265'),
(42,'stripeuk','acct_2/test','event/acct_2/test/evt_1','event',NULL,NULL,NULL,'re_1','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_1","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_known_history","charge":"ch_known_history","metadata":{},"status":"succeeded"}','2027-01-08 07:23:47.357351','2027-01-08 07:23:47.357351'),
(43,'stripe','acct_1/test','send/55dedf69-fde4-3bfc-a559-4c9204a7a026','send',29,1,'mvlo5xnpacltdoirclczokt5vf5yatx7uj6avep5f6vd6bcqccoa','re_13','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,1,'{"id":"re_13","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_line_paid","charge":"ch_line_paid","metadata":{"operation_key":"line_paid","provider_key":"mvlo5xnpacltdoirclczokt5vf5yatx7uj6avep5f6vd6bcqccoa"},"status":"succeeded"}','2027-01-08 07:23:48.583631','2027-01-08 07:23:48.583631'),
(44,'stripe','acct_1/test','event/acct_1/test/evt_15','event',29,NULL,'mvlo5xnpacltdoirclczokt5vf5yatx7uj6avep5f6vd6bcqccoa','re_13','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_13","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_line_paid","charge":"ch_line_paid","metadata":{"operation_key":"line_paid","provider_key":"mvlo5xnpacltdoirclczokt5vf5yatx7uj6avep5f6vd6bcqccoa"},"status":"succeeded"}','2027-01-08 07:23:48.602232','2027-01-08 07:23:48.602232');
DELETE FROM provider_rate_limits;
INSERT INTO provider_rate_limits (`provider`,`permits_used_until`) VALUES
('stripe','2027-01-08 07:23:51.865376'),
('stripe/reads','2027-01-08 07:23:49.246706'),
('stripeuk','2027-01-08 07:23:51.130898'),
('stripeuk/reads','2027-01-08 07:23:51.070950');
DELETE FROM recovery_state;
INSERT INTO recovery_state (`id`,`server`,`server_group`,`cause`,`detail`,`changed_at`,`last_data_loss_at`) VALUES
(1,'5e4f9de2-0b34-11f2-a793-02fc00000001',NULL,NULL,NULL,NULL,NULL);
DELETE FROM refund_attempts;
INSERT INTO refund_attempts (`job_id`,`attempt`,`claim_id`,`kind`,`worker`,`claimed_at`,`called_at`,`outcome`,`stop_reason`,`detail`,`retry_after_ms`,`ended_at`,`ended_as`) VALUES
(1,1,'dac375b0-eeda-39e3-a44c-91f78b1e8d76','send','11484@host','2027-01-08 07:23:36.245154','2027-01-08 07:23:36.660590','succeeded',NULL,NULL,0,'2027-01-08 07:23:37.018327','completed'),
(2,1,'a6603912-3b29-3d8c-99f2-35ec2abfe6c4','send','11484@host','2027-01-08 07:23:37.336748','2027-01-08 07:23:37.408259','succeeded',NULL,NULL,0,'2027-01-08 07:23:37.510091','completed'),
(3,1,'bc93c15f-7372-3436-aac1-925624b48abc','send','11484@host','2027-01-08 07:23:37.770092','2027-01-08 07:23:37.851949','declined',NULL,'expired_card',0,'2027-01-08 07:23:37.944784','failed'),
(5,1,'4e4ad175-99a0-33a5-bcfe-b71364b1ec9a','send','11484@host','2027-01-08 07:23:38.405361','2027-01-08 07:23:38.451741','succeeded',NULL,NULL,0,'2027-01-08 07:23:38.537290','completed'),
(6,1,'49830ab9-5472-3180-b8c3-dceb1db02dbb','send','11484@host','2027-01-08 07:23:39.002685','2027-01-08 07:23:39.048367','succeeded',NULL,NULL,0,'2027-01-08 07:23:39.124658','completed'),
(7,1,'f77a3c01-5182-38dc-9d4a-415b647e6a12','send','11484@host','2027-01-08 07:23:40.114911','2027-01-08 07:23:40.255170','declined',NULL,'expired_card',0,'2027-01-08 07:23:40.397598','failed'),
(8,1,'18e5a051-93c2-3856-a964-5a3c92b27d04','send','11484@host','2027-01-08 07:23:40.907483',NULL,NULL,'possible_duplicate','30.00 EUR has left the payment or is about to, and the requester has not seen that amount',0,'2027-01-08 07:23:41.105204','review'),
(11,1,'4d26b20b-d684-3276-94f2-1f5357076325','send','11484@host','2027-01-08 07:23:41.810216','2027-01-08 07:23:41.858563','succeeded',NULL,NULL,0,'2027-01-08 07:23:42.002716','completed'),
(12,1,'6fde1435-295d-38af-8eaf-cdcf4f577c42','send','11484@host','2027-01-08 07:23:42.380593','2027-01-08 07:23:42.429318','succeeded',NULL,NULL,0,'2027-01-08 07:23:42.516613','completed'),
(13,1,'fc16c4ad-a7a3-326d-8621-c0513380d8cd','send','11484@host','2027-01-08 07:23:43.793350','2027-01-08 07:23:43.836564','declined',NULL,'balance_insufficient',0,'2027-01-08 07:23:43.881712','review'),
(14,1,'6dab4152-a541-39a6-a4bb-20049c6caf56','send','11484@host','2027-01-08 07:23:43.959885','2027-01-08 07:23:44.000961','declined',NULL,'resource_missing',0,'2027-01-08 07:23:44.073503','review'),
(15,1,'de680acb-a4c3-3f8f-92e8-3bac900e6166','send','11484@host','2027-01-08 07:23:44.179030','2027-01-08 07:23:44.238525','declined',NULL,'unheard_of',0,'2027-01-08 07:23:44.313411','review'),
(16,1,'c257b9b5-61c5-30d5-89d9-c1d5937d2838','send','11484@host','2027-01-08 07:23:44.460723','2027-01-08 07:23:44.532461','mismatch',NULL,'amount 30.01 EUR (re_9, succeeded)',0,'2027-01-08 07:23:44.746761','rescheduled'),
(16,2,'4f67b75c-5bb1-394c-b4dc-a35e959954d0','reconcile','11484@host','2027-01-08 07:23:44.874325','2027-01-08 07:23:44.928857','mismatch',NULL,'amount 30.01 EUR (re_9, succeeded)',0,'2027-01-08 07:23:45.021275','review'),
(17,1,'4b30247a-9dca-332c-a622-9c819b67a690','send','11484@host','2027-01-08 07:23:45.161857',NULL,NULL,'captured_less','the provider has captured 80.00 EUR, but the payment is registered with 100.00 EUR',0,'2027-01-08 07:23:45.255461','review'),
(18,1,'98ceedff-2795-34cb-ad6f-3a8f839a463a','send','11484@host','2027-01-08 07:23:45.373709',NULL,NULL,'possible_duplicate','30.00 EUR has left the payment or is about to, and the requester has not seen that amount',0,'2027-01-08 07:23:45.515231','review'),
(19,1,'f466270f-2d6b-3c32-a910-c04580114dbf','send','11484@host','2027-01-08 07:23:45.619675',NULL,NULL,'possible_duplicate','30.00 EUR has left the payment or is about to, and the requester has not seen that amount',0,'2027-01-08 07:23:45.789787','review'),
(21,1,'372150aa-4fc4-39ae-b077-5baa81e8e97c','send','11484@host','2027-01-08 07:23:46.015257','2027-01-08 07:23:46.104462','pending',NULL,'pending',0,'2027-01-08 07:23:46.233515','rescheduled'),
(21,2,'a225e4a5-c1d4-343f-b9b4-36c6d7f18237','reconcile','11484@host','2027-01-08 07:23:46.262051','2027-01-08 07:23:46.373332','pending',NULL,'pending',0,'2027-01-08 07:23:46.504090','rescheduled'),
(22,1,'b314db6a-2b58-3538-b243-96591ddef361','send','11484@host','2027-01-08 07:23:46.419297',NULL,NULL,'possible_duplicate','30.00 EUR has left the payment or is about to, and the requester has not seen that amount',0,'2027-01-08 07:23:46.648798','review'),
(29,1,'55dedf69-fde4-3bfc-a559-4c9204a7a026','send','11484@host','2027-01-08 07:23:48.533455','2027-01-08 07:23:48.561740','succeeded',NULL,NULL,0,'2027-01-08 07:23:48.632259','completed'),
(41,1,'d5fad55e-2021-388a-81ca-2f4174ab130a','send','11484@host','2027-01-08 07:23:51.880098','2027-01-08 07:23:51.952356',NULL,NULL,NULL,0,NULL,NULL),
(42,1,'6ba9267c-c4c2-378b-bb23-746d86109325','send','11484@host','2027-01-08 07:23:51.923020','2027-01-08 07:23:51.979904',NULL,NULL,NULL,0,NULL,NULL);
DELETE FROM refund_jobs;
INSERT INTO refund_jobs (`id`,`caller`,`operation_key`,`request_hash`,`payment_id`,`provider`,`provider_account`,`provider_key`,`amount_minor`,`currency`,`reason`,`metadata`,`provider_fields`,`sends_metadata`,`sent_fields_hash`,`approval_required`,`requested_by`,`named_by_provider_payment_id`,`bulk`,`batch_id`,`approved_digest`,`seen_minor`,`state`,`attempt`,`claim_id`,`lease_until`,`next_action`,`next_run_at`,`not_before`,`waits_for`,`waiting_since`,`lane`,`wake_at`,`permits`,`first_sent_at`,`sent_request`,`key_renewed_after_attempt`,`without_reversal`,`provider_refund_id`,`pending_reason`,`review_reason`,`failure_code`,`moved_minor`,`moved_currency`,`rejected`,`ended_unpaid`,`created_at`,`updated_at`,`closed_at`,`content_since`) VALUES
(1,'shop','paid','9b172867468c384ff7e9c7a5ebe3ba297735a504ac5676f52bf7cadb2421a921','paid','stripe','acct_1/test','hfd3zfncevm76i7guampt3yncrti4frwbxxu2dhvi4qtbsqnocra',3000,'EUR','Zoë\'s parcel','{"email": "paid@example.com"}',NULL,0,'',0,NULL,0,0,NULL,NULL,0,'succeeded',1,NULL,NULL,'send',NULL,NULL,NULL,'2027-01-08 07:23:37.018327','no_call',NULL,2,'2027-01-08 07:23:36.660590','Stripe-Version: 2026-07-29.dahlia\n\namount=3000&metadata[operation_key]=paid&metadata[provider_key]=hfd3zfncevm76i7guampt3yncrti4frwbxxu2dhvi4qtbsqnocra&payment_intent=pi_paid',0,0,'re_0',NULL,NULL,NULL,3000,NULL,0,0,'2027-01-08 07:23:35.434040','2027-01-08 07:23:37.018327','2027-01-08 07:23:37.018327','2027-01-08 07:23:35.478520'),
(2,'shop','erased','790c0419a6d23110b4fc1b578075ede6d60811e5b4cedd49d8468c58a3950feb','erased','stripe','acct_1/test','dv3emsaaqkbt7eaptjgv25bgxi5dbxifp37zccgw6ly767l7kuxq',3000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,0,NULL,NULL,0,'succeeded',1,NULL,NULL,'send',NULL,NULL,NULL,'2027-01-08 07:23:37.510091','no_call',NULL,2,'2027-01-08 07:23:37.408259',NULL,0,0,'re_1',NULL,NULL,NULL,3000,NULL,0,0,'2027-01-08 07:23:37.246168','2027-01-08 07:23:37.510091','2027-01-08 07:23:37.510091',NULL),
(3,'shop','failed','9c83372de10c3a6b95d2302f2ed37afbf9875a03045aa047cbff63b20183f3d7','failed','stripe','acct_1/test','cbik6exqqzhtdp2i72qaba5pvhy357spsiz7sftnlmme7ahnsc4q',3000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,0,NULL,NULL,0,'failed',1,NULL,NULL,'send',NULL,NULL,NULL,'2027-01-08 07:23:37.944784','no_call',NULL,2,'2027-01-08 07:23:37.851949','Stripe-Version: 2026-07-29.dahlia\n\namount=3000&metadata[operation_key]=failed&metadata[provider_key]=cbik6exqqzhtdp2i72qaba5pvhy357spsiz7sftnlmme7ahnsc4q&payment_intent=pi_failed',0,0,NULL,NULL,NULL,'expired_card',NULL,NULL,0,1,'2027-01-08 07:23:37.712027','2027-01-08 07:23:37.944784','2027-01-08 07:23:37.944784','2027-01-08 07:23:37.715608'),
(4,'shop','too_large','cbfa653606f2f360459ceff3fb17b776f583ec1818fb1086b4793a315d213095','too_large','stripe','acct_1/test','mhr6yh5bqtnscwyrpoogdfsq2fojixtrffh7lxc6czfo4hdysntq',20000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,0,NULL,NULL,0,'failed',0,NULL,NULL,'send',NULL,NULL,NULL,'2027-01-08 07:23:38.220189','single',NULL,0,NULL,NULL,0,0,NULL,NULL,NULL,'exceeds_refundable',NULL,NULL,1,0,'2027-01-08 07:23:38.220189','2027-01-08 07:23:38.220189','2027-01-08 07:23:38.220189','2027-01-08 07:23:38.228815'),
(5,'shop','returned','e31f6046e0c9900e08287b7cf276b2604099b6ae2d1993b974f268c48ab2795f','returned','stripe','acct_1/test','nwrevulk7r7fmxojrzxz2nsd4sn5u4l74cypqbkvgxa2ozqhtkjq',3000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,0,NULL,NULL,0,'returned',1,NULL,NULL,'send',NULL,NULL,'returned','2027-01-08 07:23:38.754879','no_call',NULL,0,'2027-01-08 07:23:38.451741','Stripe-Version: 2026-07-29.dahlia\n\namount=3000&metadata[operation_key]=returned&metadata[provider_key]=nwrevulk7r7fmxojrzxz2nsd4sn5u4l74cypqbkvgxa2ozqhtkjq&payment_intent=pi_returned',0,0,'re_2',NULL,NULL,'failed',3000,NULL,0,1,'2027-01-08 07:23:38.354883','2027-01-08 07:23:38.754879','2027-01-08 07:23:38.537290','2027-01-08 07:23:38.358255'),
(6,'shop','returned_payout','7348aaf87f1e650a3730bc3183a423c5dda0db7190f6da7aa1bfb952a160dc3e','returned_payout','stripe','acct_1/test','5j25x2oaadvenex4esz3iqsd2cwb6kj5g3wsueyyjvydk4c4yeha',3000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,0,NULL,NULL,3000,'paid_another_way',1,NULL,NULL,'send',NULL,NULL,NULL,'2027-01-08 07:23:39.974029','no_call',NULL,0,'2027-01-08 07:23:39.048367','Stripe-Version: 2026-07-29.dahlia\n\namount=3000&metadata[operation_key]=returned_payout&metadata[provider_key]=5j25x2oaadvenex4esz3iqsd2cwb6kj5g3wsueyyjvydk4c4yeha&payment_intent=pi_returned_payout',0,0,'re_3',NULL,NULL,'manual_payout',3000,NULL,0,1,'2027-01-08 07:23:38.957906','2027-01-08 07:23:39.974029','2027-01-08 07:23:39.974029','2027-01-08 07:23:38.961617'),
(7,'shop','manual_payout','3efee26f4514e07478ef861c543e9aabbb47908d9a63c320bebba6c86dcccfdd','manual_payout','stripe','acct_1/test','b5gowqx7xyb7ie7umv6nugp4p2fxeowqag4wrvshaticgup5urqq',3000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,0,NULL,NULL,3000,'paid_another_way',1,NULL,NULL,'send',NULL,NULL,NULL,'2027-01-08 07:23:40.735922','no_call',NULL,0,'2027-01-08 07:23:40.255170','Stripe-Version: 2026-07-29.dahlia\n\namount=3000&metadata[operation_key]=manual_payout&metadata[provider_key]=b5gowqx7xyb7ie7umv6nugp4p2fxeowqag4wrvshaticgup5urqq&payment_intent=pi_manual_payout',0,0,NULL,NULL,NULL,'manual_payout',NULL,NULL,0,1,'2027-01-08 07:23:40.057637','2027-01-08 07:23:40.735922','2027-01-08 07:23:40.735922','2027-01-08 07:23:40.065332'),
(8,'shop','already_paid','28571d9a581724b510e2713893708a323cf98a0a03e61d9e7fe7b6d69bf11e93','already_paid','stripe','acct_1/test','gdb65weyyw6b54qfpf7r4bp7556kqle4ny6xde6pht6a323fatcq',3000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,0,NULL,NULL,3000,'paid_another_way',1,NULL,NULL,'send',NULL,NULL,NULL,'2027-01-08 07:23:41.420700','no_call',NULL,0,NULL,NULL,0,0,NULL,NULL,NULL,'already_paid',NULL,NULL,0,1,'2027-01-08 07:23:40.812979','2027-01-08 07:23:41.420700','2027-01-08 07:23:41.420700','2027-01-08 07:23:40.815853'),
(9,'shop','needs_approval','9975f1a5dca194f28b29ca316806721b706bd4f88c9b1f658990b8c15e10d837','needs_approval','stripe','acct_1/test','rbxf6i5womxz7pl37zlbkzcr2q5yanbvpeujalbju246itifbgta',7000,'EUR',NULL,NULL,NULL,0,'',1,NULL,0,0,NULL,NULL,0,'ready',0,NULL,NULL,'send',NULL,NULL,'held_approval','2027-01-08 07:23:41.488354','no_call',NULL,0,NULL,NULL,0,0,NULL,'held: the refund needs an operator\'s approval before it is sent',NULL,NULL,NULL,NULL,0,0,'2027-01-08 07:23:41.488354','2027-01-08 07:23:41.488354',NULL,'2027-01-08 07:23:41.500169'),
(10,'shop','not_approved','3ae917ee2e261d7d9ddbad14d7e8cafb06d5f05d5b8b1564e85bc198d1e98837','not_approved','stripe','acct_1/test','jejbssbw7d7lc74y4skono2y6pjdwutorrvjuo52tqrtolloxaqq',7000,'EUR',NULL,NULL,NULL,0,'',1,NULL,0,0,NULL,NULL,0,'cancelled',0,NULL,NULL,'send',NULL,NULL,NULL,'2027-01-08 07:23:41.718077','no_call',NULL,0,NULL,NULL,0,0,NULL,NULL,NULL,'rejected',NULL,NULL,0,1,'2027-01-08 07:23:41.597679','2027-01-08 07:23:41.718077','2027-01-08 07:23:41.718077','2027-01-08 07:23:41.605125'),
(11,'shop','open_case','ddfe5aa0a6dac66148f8c35e6323059c281d2f53065589d5fd32a6ad6f8f2a13','open_case','stripe','acct_1/test','4kxmn5nq2bdo3j6khnbhhaxzop4mzc6sbbwfdxkrhuqnrkmwjwsq',3000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,0,NULL,NULL,0,'succeeded',1,NULL,NULL,'send',NULL,NULL,NULL,'2027-01-08 07:23:42.002716','no_call',NULL,2,'2027-01-08 07:23:41.858563','Stripe-Version: 2026-07-29.dahlia\n\namount=3000&metadata[operation_key]=open_case&metadata[provider_key]=4kxmn5nq2bdo3j6khnbhhaxzop4mzc6sbbwfdxkrhuqnrkmwjwsq&payment_intent=pi_open_case',0,0,'re_5',NULL,NULL,NULL,3000,NULL,0,0,'2027-01-08 07:23:41.772160','2027-01-08 07:23:42.002716','2027-01-08 07:23:42.002716','2027-01-08 07:23:41.776869'),
(12,'shop','accepted_case','2e3fa1530ec9f1b4843721e7b9aa9210926f554a6d57d4f5661faa456b65e650','accepted_case','stripe','acct_1/test','wenf4t6nrm2g3srxs6o6v3lxjio2muozebt4btvvehvzxasb7h2q',3000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,0,NULL,NULL,0,'succeeded',1,NULL,NULL,'send',NULL,NULL,NULL,'2027-01-08 07:23:42.516613','no_call',NULL,2,'2027-01-08 07:23:42.429318','Stripe-Version: 2026-07-29.dahlia\n\namount=3000&metadata[operation_key]=accepted_case&metadata[provider_key]=wenf4t6nrm2g3srxs6o6v3lxjio2muozebt4btvvehvzxasb7h2q&payment_intent=pi_accepted_case',0,0,'re_7',NULL,NULL,NULL,3000,NULL,0,0,'2027-01-08 07:23:42.335896','2027-01-08 07:23:42.516613','2027-01-08 07:23:42.516613','2027-01-08 07:23:42.339457'),
(13,'shop','low_balance','deebe86c3df4c7f56598dcb095d6e3fc7f63499f137e4a22c55288c31856704b','low_balance','stripe','acct_1/test','wdyvgpqbtd6lhdtzvmijnzb77q337xtde3vj7imrlkivyhzvfowq',3000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,0,NULL,NULL,0,'manual_review',1,NULL,NULL,'send',NULL,'2027-01-08 07:23:43.881712','review_insufficient_balance','2027-01-08 07:23:43.793350','no_call',NULL,2,'2027-01-08 07:23:43.836564','Stripe-Version: 2026-07-29.dahlia\n\namount=3000&metadata[operation_key]=low_balance&metadata[provider_key]=wdyvgpqbtd6lhdtzvmijnzb77q337xtde3vj7imrlkivyhzvfowq&payment_intent=pi_low_balance',0,0,NULL,'declined (balance_insufficient); our request paid nothing','insufficient_balance',NULL,NULL,NULL,0,0,'2027-01-08 07:23:43.760082','2027-01-08 07:23:43.881712',NULL,'2027-01-08 07:23:43.762696'),
(14,'shop','not_found','cbf7ded6e4754c8ab04dbecd4b25a9d6e0efd98a73c1863e46807da44f545831','not_found','stripe','acct_1/test','3jtgdb6nzdrvoko3a4tqxwgmporzpxs2jrqc7ft3rwhbhoilcjxa',3000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,0,NULL,NULL,0,'manual_review',1,NULL,NULL,'send',NULL,'2027-01-08 07:23:44.073503','review_fix_and_resend','2027-01-08 07:23:44.073503','no_call',NULL,2,'2027-01-08 07:23:44.000961','Stripe-Version: 2026-07-29.dahlia\n\namount=3000&metadata[operation_key]=not_found&metadata[provider_key]=3jtgdb6nzdrvoko3a4tqxwgmporzpxs2jrqc7ft3rwhbhoilcjxa&payment_intent=pi_not_found',0,0,NULL,'declined (resource_missing); our request paid nothing','fix_and_resend',NULL,NULL,NULL,0,0,'2027-01-08 07:23:43.928935','2027-01-08 07:23:44.073503',NULL,'2027-01-08 07:23:43.930559'),
(15,'shop','odd_decline','8c164481857b6306ca922bb3dabfae4dc57c7271d0fca59d32917efbb62164ab','odd_decline','stripe','acct_1/test','h7oxavajmmeebuaaahi5robb5rsjvupm3tsl4bfdcci7a475qmlq',3000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,0,NULL,NULL,0,'manual_review',1,NULL,NULL,'send',NULL,'2027-01-08 07:23:44.313411','review_decline_unclear','2027-01-08 07:23:44.313411','no_call',NULL,2,'2027-01-08 07:23:44.238525','Stripe-Version: 2026-07-29.dahlia\n\namount=3000&metadata[operation_key]=odd_decline&metadata[provider_key]=h7oxavajmmeebuaaahi5robb5rsjvupm3tsl4bfdcci7a475qmlq&payment_intent=pi_odd_decline',0,0,NULL,'declined (unheard_of); our request paid nothing','decline_unclear',NULL,NULL,NULL,0,0,'2027-01-08 07:23:44.135049','2027-01-08 07:23:44.313411',NULL,'2027-01-08 07:23:44.136871'),
(16,'shop','other_amount','e115c94ef9450f354c3e7c6010dbce9edf85fbbf2db24cb4208bde5904f9fa69','other_amount','stripe','acct_1/test','bjtpsns6fiyqnhl5xkopnzn6twbsklmpcjls5g7r4uqil33ac7wa',3000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,0,NULL,NULL,0,'manual_review',2,NULL,NULL,'reconcile',NULL,'2027-01-08 07:33:45.021275','review_amount_mismatch','2027-01-08 07:23:45.021275','no_call',NULL,1,'2027-01-08 07:23:44.532461','Stripe-Version: 2026-07-29.dahlia\n\namount=3000&metadata[operation_key]=other_amount&metadata[provider_key]=bjtpsns6fiyqnhl5xkopnzn6twbsklmpcjls5g7r4uqil33ac7wa&payment_intent=pi_other_amount',0,0,NULL,'the provider\'s refund differs from the request: amount 30.01 EUR (re_9, succeeded)','amount_mismatch',NULL,NULL,NULL,0,0,'2027-01-08 07:23:44.411403','2027-01-08 07:23:45.021275',NULL,'2027-01-08 07:23:44.419337'),
(17,'shop','captured_less','b255056f40620ac855f8a77b6363e6092806a7bd4a4a72d1bd1d3435143e7627','captured_less','stripe','acct_1/test','ginzvbqcrcikwdurwr4akejelr5ailxhqd3y7ldcfdndetwyxr2q',3000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,0,NULL,NULL,0,'manual_review',1,NULL,NULL,'send',NULL,'2027-01-08 07:23:45.255461','review_check_payment','2027-01-08 07:23:45.255461','no_call',NULL,2,NULL,NULL,0,0,NULL,'not sent: the provider has captured 80.00 EUR, but the payment is registered with 100.00 EUR','check_payment',NULL,NULL,NULL,0,0,'2027-01-08 07:23:45.114064','2027-01-08 07:23:45.255461',NULL,'2027-01-08 07:23:45.118284'),
(18,'shop','duplicate','8b0768ff3c29000ed8bce33fb157901ad876e1105dceff86f9452e0761613ffa','duplicate','stripe','acct_1/test','7cynaztsurazi3cja5kewcmwkiwuc67mmzpnbjv3vcl3cefgvoma',3000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,0,NULL,NULL,0,'manual_review',1,NULL,NULL,'send',NULL,'2027-01-08 07:23:45.515231','review_possible_duplicate','2027-01-08 07:23:45.515231','no_call',NULL,2,NULL,NULL,0,0,NULL,'not sent: 30.00 EUR has left the payment or is about to, and the requester has not seen that amount','possible_duplicate',NULL,NULL,NULL,0,0,'2027-01-08 07:23:45.309877','2027-01-08 07:23:45.515231',NULL,'2027-01-08 07:23:45.315926'),
(19,'shop','proposed','80b53f4c9f11eab9f51a6a85caf128224fd4f68efecc39e20e71659bcaa13fca','proposed','stripe','acct_1/test','6mtuebproebclfkodiryssj5imiyu6m5s6mc533xxj4vcwkb772q',3000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,0,NULL,NULL,0,'manual_review',1,NULL,NULL,'send',NULL,'2027-01-08 07:23:45.789787','review_possible_duplicate','2027-01-08 07:23:45.789787','no_call',NULL,2,NULL,NULL,0,0,NULL,'not sent: 30.00 EUR has left the payment or is about to, and the requester has not seen that amount','possible_duplicate',NULL,NULL,NULL,0,0,'2027-01-08 07:23:45.581606','2027-01-08 07:23:45.789787',NULL,'2027-01-08 07:23:45.584983'),
(20,'shop','disputed','eeccf7a2267a2e366e697330ae924359f938169bd014215e59f3d6425e1ebf33','disputed','stripe','acct_1/test','sy3f4fsu2hnfcksro7zpewcu5vhakrboen2tuic26bd7xfkp6msa',3000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,0,NULL,NULL,0,'ready',0,NULL,NULL,'send',NULL,NULL,'held_disputed','2027-01-08 07:23:45.930851','no_call',NULL,0,NULL,NULL,0,0,NULL,'held: the payment is disputed; the refund waits until the dispute is decided',NULL,NULL,NULL,NULL,0,0,'2027-01-08 07:23:45.930851','2027-01-08 07:23:45.930851',NULL,'2027-01-08 07:23:45.938933'),
(21,'shop','pending','7aa2b50d35b4b7e30e61acc4d911a99fe43f405f3775e754e7b065ccaed4c388','pending','stripe','acct_1/test','4rvw4utwsfaizqxsbzlybp3o2qitnjmhg3vg7hkh2o5joj3dnnhq',3000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,0,NULL,NULL,0,'ready',2,NULL,NULL,'reconcile','2027-01-08 07:33:46.504090','2027-01-08 07:23:46.504090','provider','2027-01-08 07:23:45.971183','poll','2027-01-08 07:33:49.504090',1,'2027-01-08 07:23:46.104462','Stripe-Version: 2026-07-29.dahlia\n\namount=3000&metadata[operation_key]=pending&metadata[provider_key]=4rvw4utwsfaizqxsbzlybp3o2qitnjmhg3vg7hkh2o5joj3dnnhq&payment_intent=pi_pending',0,0,'re_12','pending at the provider: pending',NULL,NULL,NULL,NULL,0,0,'2027-01-08 07:23:45.971183','2027-01-08 07:23:46.504090',NULL,'2027-01-08 07:23:45.972964'),
(22,'shop','both_owed','7c091f26af69345a5ac9a5c801d97654e5bd70752070fd4e6e67dd93398062be','both_owed','stripeuk','acct_2/test','idkscyq5hkhrvv6cnxhzagfev5xnoqyeulc7lbklifxyujgzaw5q',3000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,0,NULL,NULL,3000,'ready',1,NULL,NULL,'send','2027-01-08 07:23:46.935603','2027-01-08 07:23:46.648798','provider','2027-01-08 07:23:46.339277','single',NULL,2,NULL,NULL,0,0,NULL,'reviewed: both_owed',NULL,NULL,NULL,NULL,0,0,'2027-01-08 07:23:46.339277','2027-01-08 07:23:46.935603',NULL,'2027-01-08 07:23:46.347102'),
(23,'shop','ready','4b98f6f6c07998c9b7fc9380ce27c199ab170149093ac16083aeb7882c3be3e0','ready','stripeuk','acct_2/test','qvnytquukw4q3feuqvjtfijcfgixgm2mayd5apajdybh4twx7cta',3000,'EUR','Zoë\'s parcel','{"email": "ready@example.com"}',NULL,0,'',0,NULL,0,0,NULL,NULL,0,'ready',0,NULL,NULL,'send','2027-01-08 07:23:46.974567',NULL,'provider','2027-01-08 07:23:46.974567','single',NULL,0,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'2027-01-08 07:23:46.974567','2027-01-08 07:23:46.974567',NULL,'2027-01-08 07:23:46.980370'),
(24,'shop','cancelled','382cb6a3ea671bc116d212fc8357cfcb4b46c45944b6c6bab36cd6f86c476728','cancelled','stripeuk','acct_2/test','3fotqqzmbpr2chtdsbqkkhmidxk4bwvnnuggqxcp5tuhrp56xf2q',3000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,0,NULL,NULL,0,'cancelled',0,NULL,NULL,'send',NULL,NULL,NULL,'2027-01-08 07:23:47.071767','no_call',NULL,0,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,NULL,0,1,'2027-01-08 07:23:47.031623','2027-01-08 07:23:47.071767','2027-01-08 07:23:47.071767','2027-01-08 07:23:47.041098'),
(25,'shop','approved','56b9e097d73880aa01381c8cc30256bdd9435e752334e9a7e25d315adb05276b','approved','stripeuk','acct_2/test','cbo2i7deqejzoz73rtqvwmftckh2z4pt3nbm6j3obzecixmwomza',7000,'EUR',NULL,NULL,NULL,0,'',1,NULL,0,0,NULL,NULL,0,'ready',0,NULL,NULL,'send','2027-01-08 07:23:47.192163',NULL,'provider','2027-01-08 07:23:47.122845','single',NULL,0,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'2027-01-08 07:23:47.122845','2027-01-08 07:23:47.192163',NULL,'2027-01-08 07:23:47.124858'),
(26,'shop','by_operator','411851e6cee9253c09111c0bb26ebd06eae848bc9cda12a7c46d91bce5614efe','by_operator','stripeuk','acct_2/test','3a54atwzfrt6ifvyc6ljwj3zsnox6rssk7hii5zjyez3kwv4qjpa',3000,'EUR','missing part',NULL,NULL,0,'',1,'operator',0,0,NULL,NULL,0,'ready',0,NULL,NULL,'send','2027-01-08 07:23:47.309396',NULL,'provider','2027-01-08 07:23:47.239745','single',NULL,0,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'2027-01-08 07:23:47.239745','2027-01-08 07:23:47.309396',NULL,'2027-01-08 07:23:47.244376'),
(27,'shop','old-7','5b68e9f65a63df2de560550c66337d7ec5373d8f1b4518252df7d2b41a3fe427','known_history','stripeuk','acct_2/test','jmtzlxa2m3h7u2h5v6cuqfw6ik6ahp7azubzzixxremwsmd67jaq',3000,'EUR',NULL,NULL,NULL,0,NULL,0,NULL,0,0,NULL,NULL,0,'succeeded',0,NULL,NULL,'send',NULL,NULL,NULL,'2027-01-08 07:23:47.389184','no_call',NULL,0,'2027-01-08 07:23:47.360049',NULL,0,0,'re_1',NULL,NULL,NULL,3000,NULL,0,0,'2027-01-08 07:23:47.389184','2027-01-08 07:23:47.389184','2027-01-08 07:23:47.360049','2027-01-08 07:23:47.432487'),
(28,'shop','known_history','5b68e9f65a63df2de560550c66337d7ec5373d8f1b4518252df7d2b41a3fe427','known_history','stripeuk','acct_2/test','nrsrty6ucprbhm4swlw6cmtvooqu7cdlyekukwnjzxv33ok4r2wa',3000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,0,NULL,NULL,0,'ready',0,NULL,NULL,'send','2027-01-08 07:23:47.464502',NULL,'provider','2027-01-08 07:23:47.464502','single',NULL,0,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'2027-01-08 07:23:47.464502','2027-01-08 07:23:47.464502',NULL,'2027-01-08 07:23:47.466033'),
(29,'shop','line_paid','8dd2b952953c29e4725a702f44452efba8acfeb85777b4555ed4dde04a4cdee2','line_paid','stripe','acct_1/test','mvlo5xnpacltdoirclczokt5vf5yatx7uj6avep5f6vd6bcqccoa',3000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,1,1,NULL,0,'succeeded',1,NULL,NULL,'send',NULL,NULL,NULL,'2027-01-08 07:23:48.632259','no_call',NULL,2,'2027-01-08 07:23:48.561740','Stripe-Version: 2026-07-29.dahlia\n\namount=3000&metadata[operation_key]=line_paid&metadata[provider_key]=mvlo5xnpacltdoirclczokt5vf5yatx7uj6avep5f6vd6bcqccoa&payment_intent=pi_line_paid',0,0,'re_13',NULL,NULL,NULL,3000,NULL,0,0,'2027-01-08 07:23:48.388295','2027-01-08 07:23:48.632259','2027-01-08 07:23:48.632259','2027-01-08 07:23:48.394374'),
(30,'shop','line_cancelled','477503069ea587e080938793fa5b1ef020d67107490ddc7e899fa4eee9ed8cbc','line_cancelled','stripeuk','acct_2/test','sli6l2ytyiiin4nd5r7gfcmtzojjjqjyt5kh3datyyfu6cdfxjxa',3000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,1,3,NULL,0,'cancelled',0,NULL,NULL,'send',NULL,NULL,NULL,'2027-01-08 07:23:50.543734','no_call',NULL,0,NULL,NULL,0,0,NULL,NULL,NULL,'batch_cancelled',NULL,NULL,0,1,'2027-01-08 07:23:50.482338','2027-01-08 07:23:50.543734','2027-01-08 07:23:50.543734','2027-01-08 07:23:50.488617'),
(31,'shop','ticket_1','c002e1c7738aabb44c79bda2916ffaa587a4fa0447c274c1124d6fe44bfb32b5','ticket_1','stripeuk','acct_2/test','ck7kithunjav3dr66idwtw5gyrqi4sakmwfaredmea7if2icce6a',2000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,1,4,NULL,0,'ready',0,NULL,NULL,'send','2027-01-08 07:23:51.578943',NULL,'provider','2027-01-08 07:23:51.578943','bulk',NULL,0,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'2027-01-08 07:23:51.578943','2027-01-08 07:23:51.578943',NULL,'2027-01-08 07:23:51.581026'),
(32,'shop','ticket_2','459b5541116dedd8a6352181861a29969f835f283a86f2da86eb50cef8c9884f','ticket_2','stripeuk','acct_2/test','sak4kybeiqstqqjsglyj5ih5jo2acypuzasgmukr7u7uoufsrcia',2000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,1,4,NULL,0,'ready',0,NULL,NULL,'send','2027-01-08 07:23:51.591331',NULL,'provider','2027-01-08 07:23:51.591331','bulk',NULL,0,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'2027-01-08 07:23:51.591331','2027-01-08 07:23:51.591331',NULL,'2027-01-08 07:23:51.594239'),
(33,'shop','ticket_3','9aeabefc793c1fbd888ebed8b32d83d77a39cf4ba876325b62edb502a4cf005e','ticket_3','stripeuk','acct_2/test','mzzz4blqhf2w6kqp5de75stbpgb3v7vfbkv6aadptidwi4kplx5a',2000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,1,4,NULL,0,'ready',0,NULL,NULL,'send','2027-01-08 07:23:51.601981',NULL,'provider','2027-01-08 07:23:51.601981','bulk',NULL,0,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'2027-01-08 07:23:51.601981','2027-01-08 07:23:51.601981',NULL,'2027-01-08 07:23:51.605594'),
(34,'shop','ticket_4','3f4b996eb44092565f9de753dee56b3d5f8ac926dd1c389f709e2377450d7d1a','ticket_4','stripeuk','acct_2/test','ozd2qj7powdwiltnebiphwv4dmntown3ayirm7pzcdxoz2hmyrka',2000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,1,4,NULL,0,'ready',0,NULL,NULL,'send','2027-01-08 07:23:51.623873',NULL,'provider','2027-01-08 07:23:51.623873','bulk',NULL,0,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'2027-01-08 07:23:51.623873','2027-01-08 07:23:51.623873',NULL,'2027-01-08 07:23:51.626680'),
(35,'shop','ticket_5','f510083753d93aaf00e8015250264e557bb7a06af7779094fd58e99fc3f6abf3','ticket_5','stripeuk','acct_2/test','t2e3bcizq7vrrui5pgr4qzesrebn2ewalyyyeb7cykpp5z5rvuva',2000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,1,4,NULL,0,'ready',0,NULL,NULL,'send','2027-01-08 07:23:51.644585',NULL,'provider','2027-01-08 07:23:51.644585','bulk',NULL,0,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'2027-01-08 07:23:51.644585','2027-01-08 07:23:51.644585',NULL,'2027-01-08 07:23:51.649114'),
(36,'shop','ticket_6','b921ca279501ff98d1d7bdccd84bef61ca792eb272f6fadee11faffde8db0aef','ticket_6','stripeuk','acct_2/test','a3txwrtulqbbweo44qzsdrq6um25jqxlpm7j2aedtyucx5n5477a',2000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,1,4,NULL,0,'ready',0,NULL,NULL,'send','2027-01-08 07:23:51.657913',NULL,'provider','2027-01-08 07:23:51.657913','bulk',NULL,0,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'2027-01-08 07:23:51.657913','2027-01-08 07:23:51.657913',NULL,'2027-01-08 07:23:51.660639'),
(37,'shop','ticket_7','901289b414e504419edcdf258e75e1f49f8315dd2948d10616189107676823c3','ticket_7','stripeuk','acct_2/test','f7i5b65ufwcjy4yn4wsd7ku4smzqhdohpxdctwdekaz7ojvioo5a',2000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,1,4,NULL,0,'ready',0,NULL,NULL,'send','2027-01-08 07:23:51.679080',NULL,'provider','2027-01-08 07:23:51.679080','bulk',NULL,0,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'2027-01-08 07:23:51.679080','2027-01-08 07:23:51.679080',NULL,'2027-01-08 07:23:51.682458'),
(38,'shop','ticket_8','15d7a3654233632413c4cff9837380c55acb99420a58dab7cdabb14574b93d8f','ticket_8','stripeuk','acct_2/test','z6z6gioph4lvw7ab5teheiui4lkxxigl6kpejwmu6pypfqju7lfa',2000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,1,4,NULL,0,'ready',0,NULL,NULL,'send','2027-01-08 07:23:51.697703',NULL,'provider','2027-01-08 07:23:51.697703','bulk',NULL,0,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'2027-01-08 07:23:51.697703','2027-01-08 07:23:51.697703',NULL,'2027-01-08 07:23:51.700701'),
(39,'shop','ticket_9','460dceac72923b83ddb8260e4af1564e23838def440ac1928427f9c9a68201d8','ticket_9','stripeuk','acct_2/test','2j7bhne3p5qcv5d64e53l7qsztvonl46ujkyxctam4tkjgeelx2a',2000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,1,4,NULL,0,'ready',0,NULL,NULL,'send','2027-01-08 07:23:51.709474',NULL,'provider','2027-01-08 07:23:51.709474','bulk',NULL,0,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'2027-01-08 07:23:51.709474','2027-01-08 07:23:51.709474',NULL,'2027-01-08 07:23:51.713182'),
(40,'shop','ticket_10','2e8f70a58ea8c295d525359f33928085eb336ea8ba017b076ed38263b1bcc0fa','ticket_10','stripeuk','acct_2/test','wmejvmzi3ha2o6maktmm6uwl2bozrdxkrjk6c36xlmkeapsbbzma',2000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,1,4,NULL,0,'ready',0,NULL,NULL,'send','2027-01-08 07:23:51.733654',NULL,'provider','2027-01-08 07:23:51.733654','bulk',NULL,0,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'2027-01-08 07:23:51.733654','2027-01-08 07:23:51.733654',NULL,'2027-01-08 07:23:51.741483'),
(41,'shop','crash_paid','7aea74b36c0bd171db79595406650593dda58ffb5c73eb3f6c2005cc7c55036f','crash_paid','stripe','acct_1/test','gypqowdihihy3nrvcqfhuvc7kwamykiwfvt4zna7v65qenhjeoma',3000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,0,NULL,NULL,0,'running',1,'d5fad55e-2021-388a-81ca-2f4174ab130a','2027-01-08 07:24:49.880098','send','2027-01-08 07:23:51.841475',NULL,'provider','2027-01-08 07:23:51.841475','lookup',NULL,2,'2027-01-08 07:23:51.952356','Stripe-Version: 2026-07-29.dahlia\n\namount=3000&metadata[operation_key]=crash_paid&metadata[provider_key]=gypqowdihihy3nrvcqfhuvc7kwamykiwfvt4zna7v65qenhjeoma&payment_intent=pi_crash_paid',0,0,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'2027-01-08 07:23:51.841475','2027-01-08 07:23:51.952356',NULL,'2027-01-08 07:23:51.843090'),
(42,'shop','crash_unpaid','111998d73d7ecaa417d738f24c8adafb988f27182c683207d06833a4f9f83f25','crash_unpaid','stripe','acct_1/test','zbdwnoxgewhipbi5rhbziasiuhq6njkprnjah3ezqpdey5ij5v5a',3000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,0,NULL,NULL,0,'running',1,'6ba9267c-c4c2-378b-bb23-746d86109325','2027-01-08 07:24:49.923020','send','2027-01-08 07:23:51.889323',NULL,'provider','2027-01-08 07:23:51.889323','lookup',NULL,2,'2027-01-08 07:23:51.979904','Stripe-Version: 2026-07-29.dahlia\n\namount=3000&metadata[operation_key]=crash_unpaid&metadata[provider_key]=zbdwnoxgewhipbi5rhbziasiuhq6njkprnjah3ezqpdey5ij5v5a&payment_intent=pi_crash_unpaid',0,0,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'2027-01-08 07:23:51.889323','2027-01-08 07:23:51.979904',NULL,'2027-01-08 07:23:51.890951');
DELETE FROM refund_transitions;
INSERT INTO refund_transitions (`id`,`job_id`,`attempt`,`from_state`,`to_state`,`cause`,`actor`,`reason`,`review_reason`,`refundable_minor`,`at`) VALUES
(1,1,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-08 07:23:35.434040'),
(2,1,1,'ready','running','claimed','11484@host','send',NULL,NULL,'2027-01-08 07:23:36.245154'),
(3,1,1,'running','succeeded','completed','11484@host','re_0',NULL,NULL,'2027-01-08 07:23:37.018327'),
(4,2,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-08 07:23:37.246168'),
(5,2,1,'ready','running','claimed','11484@host','send',NULL,NULL,'2027-01-08 07:23:37.336748'),
(6,2,1,'running','succeeded','completed','11484@host','re_1',NULL,NULL,'2027-01-08 07:23:37.510091'),
(7,3,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-08 07:23:37.712027'),
(8,3,1,'ready','running','claimed','11484@host','send',NULL,NULL,'2027-01-08 07:23:37.770092'),
(9,3,1,'running','failed','failed','11484@host','expired_card',NULL,NULL,'2027-01-08 07:23:37.944784'),
(10,4,0,NULL,'failed','rejected','caller shop','exceeds_refundable',NULL,10000,'2027-01-08 07:23:38.220189'),
(11,5,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-08 07:23:38.354883'),
(12,5,1,'ready','running','claimed','11484@host','send',NULL,NULL,'2027-01-08 07:23:38.405361'),
(13,5,1,'running','succeeded','completed','11484@host','re_2',NULL,NULL,'2027-01-08 07:23:38.537290'),
(14,5,1,'succeeded','returned','returned','refund-fence','failed',NULL,NULL,'2027-01-08 07:23:38.754879'),
(15,6,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-08 07:23:38.957906'),
(16,6,1,'ready','running','claimed','11484@host','send',NULL,NULL,'2027-01-08 07:23:39.002685'),
(17,6,1,'running','succeeded','completed','11484@host','re_3',NULL,NULL,'2027-01-08 07:23:39.124658'),
(18,6,1,'succeeded','returned','returned','refund-fence','failed',NULL,NULL,'2027-01-08 07:23:39.305032'),
(19,6,1,'returned','paid_another_way','manual_payout','operator, approved by second-operator','resolution 1',NULL,NULL,'2027-01-08 07:23:39.974029'),
(20,7,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-08 07:23:40.057637'),
(21,7,1,'ready','running','claimed','11484@host','send',NULL,NULL,'2027-01-08 07:23:40.114911'),
(22,7,1,'running','failed','failed','11484@host','expired_card',NULL,NULL,'2027-01-08 07:23:40.397598'),
(23,7,1,'failed','paid_another_way','manual_payout','operator, approved by second-operator','resolution 2',NULL,NULL,'2027-01-08 07:23:40.735922'),
(24,8,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-08 07:23:40.812979'),
(25,8,1,'ready','running','claimed','11484@host','send',NULL,NULL,'2027-01-08 07:23:40.907483'),
(26,8,1,'running','manual_review','review','11484@host','not sent: 30.00 EUR has left the payment or is about to, and the requester has not seen that amount','possible_duplicate',NULL,'2027-01-08 07:23:41.105204'),
(27,8,1,'manual_review','paid_another_way','already_paid','operator, approved by second-operator','resolution 3',NULL,NULL,'2027-01-08 07:23:41.420700'),
(28,9,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-08 07:23:41.488354'),
(29,10,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-08 07:23:41.597679'),
(30,10,0,'ready','cancelled','cancelled','operator','not owed',NULL,NULL,'2027-01-08 07:23:41.718077'),
(31,11,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-08 07:23:41.772160'),
(32,11,1,'ready','running','claimed','11484@host','send',NULL,NULL,'2027-01-08 07:23:41.810216'),
(33,11,1,'running','succeeded','completed','11484@host','re_5',NULL,NULL,'2027-01-08 07:23:42.002716'),
(34,12,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-08 07:23:42.335896'),
(35,12,1,'ready','running','claimed','11484@host','send',NULL,NULL,'2027-01-08 07:23:42.380593'),
(36,12,1,'running','succeeded','completed','11484@host','re_7',NULL,NULL,'2027-01-08 07:23:42.516613'),
(37,13,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-08 07:23:43.760082'),
(38,13,1,'ready','running','claimed','11484@host','send',NULL,NULL,'2027-01-08 07:23:43.793350'),
(39,13,1,'running','manual_review','review','11484@host','declined (balance_insufficient); our request paid nothing','insufficient_balance',NULL,'2027-01-08 07:23:43.881712'),
(40,14,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-08 07:23:43.928935'),
(41,14,1,'ready','running','claimed','11484@host','send',NULL,NULL,'2027-01-08 07:23:43.959885'),
(42,14,1,'running','manual_review','review','11484@host','declined (resource_missing); our request paid nothing','fix_and_resend',NULL,'2027-01-08 07:23:44.073503'),
(43,15,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-08 07:23:44.135049'),
(44,15,1,'ready','running','claimed','11484@host','send',NULL,NULL,'2027-01-08 07:23:44.179030'),
(45,15,1,'running','manual_review','review','11484@host','declined (unheard_of); our request paid nothing','decline_unclear',NULL,'2027-01-08 07:23:44.313411'),
(46,16,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-08 07:23:44.411403'),
(47,16,1,'ready','running','claimed','11484@host','send',NULL,NULL,'2027-01-08 07:23:44.460723'),
(48,16,1,'running','ready','rescheduled','11484@host','reconcile: the provider\'s refund differs from the request: amount 30.01 EUR (re_9, succeeded)',NULL,NULL,'2027-01-08 07:23:44.746761'),
(49,16,2,'ready','running','claimed','11484@host','reconcile',NULL,NULL,'2027-01-08 07:23:44.874325'),
(50,16,2,'running','manual_review','review','11484@host','the provider\'s refund differs from the request: amount 30.01 EUR (re_9, succeeded)','amount_mismatch',NULL,'2027-01-08 07:23:45.021275'),
(51,17,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-08 07:23:45.114064'),
(52,17,1,'ready','running','claimed','11484@host','send',NULL,NULL,'2027-01-08 07:23:45.161857'),
(53,17,1,'running','manual_review','review','11484@host','not sent: the provider has captured 80.00 EUR, but the payment is registered with 100.00 EUR','check_payment',NULL,'2027-01-08 07:23:45.255461'),
(54,18,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-08 07:23:45.309877'),
(55,18,1,'ready','running','claimed','11484@host','send',NULL,NULL,'2027-01-08 07:23:45.373709'),
(56,18,1,'running','manual_review','review','11484@host','not sent: 30.00 EUR has left the payment or is about to, and the requester has not seen that amount','possible_duplicate',NULL,'2027-01-08 07:23:45.515231'),
(57,19,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-08 07:23:45.581606'),
(58,19,1,'ready','running','claimed','11484@host','send',NULL,NULL,'2027-01-08 07:23:45.619675'),
(59,19,1,'running','manual_review','review','11484@host','not sent: 30.00 EUR has left the payment or is about to, and the requester has not seen that amount','possible_duplicate',NULL,'2027-01-08 07:23:45.789787'),
(60,20,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-08 07:23:45.930851'),
(61,21,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-08 07:23:45.971183'),
(62,21,1,'ready','running','claimed','11484@host','send',NULL,NULL,'2027-01-08 07:23:46.015257'),
(63,21,1,'running','ready','rescheduled','11484@host','reconcile: pending at the provider: pending',NULL,NULL,'2027-01-08 07:23:46.233515'),
(64,21,2,'ready','running','claimed','11484@host','reconcile',NULL,NULL,'2027-01-08 07:23:46.262051'),
(65,22,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-08 07:23:46.339277'),
(66,22,1,'ready','running','claimed','11484@host','send',NULL,NULL,'2027-01-08 07:23:46.419297'),
(67,21,2,'running','ready','rescheduled','11484@host','reconcile: pending at the provider: pending',NULL,NULL,'2027-01-08 07:23:46.504090'),
(68,22,1,'running','manual_review','review','11484@host','not sent: 30.00 EUR has left the payment or is about to, and the requester has not seen that amount','possible_duplicate',NULL,'2027-01-08 07:23:46.648798'),
(69,22,1,'manual_review','ready','both_owed','operator, approved by second-operator','resolution 8',NULL,NULL,'2027-01-08 07:23:46.935603'),
(70,23,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-08 07:23:46.974567'),
(71,24,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-08 07:23:47.031623'),
(72,24,0,'ready','cancelled','cancelled','caller shop','the refund was never sent',NULL,NULL,'2027-01-08 07:23:47.071767'),
(73,25,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-08 07:23:47.122845'),
(74,26,0,NULL,'ready','accepted','operator',NULL,NULL,NULL,'2027-01-08 07:23:47.239745'),
(75,27,0,NULL,'succeeded','declared','caller shop',NULL,NULL,NULL,'2027-01-08 07:23:47.389184'),
(76,28,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-08 07:23:47.464502'),
(77,29,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-08 07:23:48.388295'),
(78,29,1,'ready','running','claimed','11484@host','send',NULL,NULL,'2027-01-08 07:23:48.533455'),
(79,29,1,'running','succeeded','completed','11484@host','re_13',NULL,NULL,'2027-01-08 07:23:48.632259'),
(80,30,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-08 07:23:50.482338'),
(81,30,0,'ready','cancelled','cancelled','batch 3','the refund was never sent',NULL,NULL,'2027-01-08 07:23:50.543734'),
(82,31,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-08 07:23:51.578943'),
(83,32,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-08 07:23:51.591331'),
(84,33,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-08 07:23:51.601981'),
(85,34,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-08 07:23:51.623873'),
(86,35,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-08 07:23:51.644585'),
(87,36,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-08 07:23:51.657913'),
(88,37,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-08 07:23:51.679080'),
(89,38,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-08 07:23:51.697703'),
(90,39,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-08 07:23:51.709474'),
(91,40,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-08 07:23:51.733654'),
(92,41,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-08 07:23:51.841475'),
(93,41,1,'ready','running','claimed','11484@host','send',NULL,NULL,'2027-01-08 07:23:51.880098'),
(94,42,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-08 07:23:51.889323'),
(95,42,1,'ready','running','claimed','11484@host','send',NULL,NULL,'2027-01-08 07:23:51.923020');
DELETE FROM review_resolutions;
INSERT INTO review_resolutions (`id`,`caller`,`payment_id`,`job_id`,`attempt`,`request_hash`,`version`,`status`,`resolution`,`effect`,`effect_kind`,`effect_minor`,`effect_currency`,`outflow_id`,`case_id`,`dispute_id`,`seen_minor`,`to_caller`,`evidence`,`reason`,`provider_refund_id`,`moved_minor`,`moved_currency`,`proposed_by`,`proposed_at`,`approved_by`,`approved_at`,`applied_at`,`content_since`) VALUES
(1,'shop','returned_payout',6,1,'4c0b419f45487443ac1383c6ff7646bad96feac73910357de2d5557d44e3335c','d6b45f576fba0b017268e0c920b6b650','applied','paid_another_way','close 30.00 EUR','close',3000,'EUR',NULL,NULL,NULL,NULL,NULL,'ticket','seen',NULL,NULL,NULL,'operator','2027-01-08 07:23:39.828636','second-operator','2027-01-08 07:23:39.986124','2027-01-08 07:23:39.986124','2027-01-08 07:23:39.831189'),
(2,'shop','manual_payout',7,1,'dd781f1f39493d89e098d95cf61f4492a99c0aad1a18e2b16eb4d1b5cf1039d0','cccf5418f6b62e7e7bb6e49b4f5f4b1c','applied','paid_another_way','close 30.00 EUR','close',3000,'EUR',NULL,NULL,NULL,NULL,NULL,'ticket','seen',NULL,NULL,NULL,'operator','2027-01-08 07:23:40.587925','second-operator','2027-01-08 07:23:40.752651','2027-01-08 07:23:40.752651','2027-01-08 07:23:40.589627'),
(3,'shop','already_paid',8,1,'df3044dd3d8c71cf16b0073fe0c9a470ce168c42bf5c2c4cb5d3732dc9c49ddb','f24036b5bd237fc573843dd4a92b2027','applied','already_paid','close 30.00 EUR','close',3000,'EUR',NULL,NULL,NULL,0,NULL,'ticket','seen',NULL,NULL,NULL,'operator','2027-01-08 07:23:41.283181','second-operator','2027-01-08 07:23:41.427478','2027-01-08 07:23:41.427478','2027-01-08 07:23:41.285941'),
(4,'shop','needs_approval',9,0,'7c7bb98f36a7ec80a9b96abceee86f84da2cb1832256c72770fa61c155342f60','','requested','send','send 70.00 EUR',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'payment pi_needs_approval at stripe, account acct_1/test','',NULL,NULL,NULL,'caller shop','2027-01-08 07:23:41.488354',NULL,NULL,NULL,'2027-01-08 07:23:41.511462'),
(5,'shop','not_approved',10,0,'9aabeefb1670a36200f250b2cc854b1539e0314942f659e6d74e5c2a59589c0e','','rejected','send','send 70.00 EUR',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'payment pi_not_approved at stripe, account acct_1/test','',NULL,NULL,NULL,'caller shop','2027-01-08 07:23:41.597679',NULL,NULL,NULL,'2027-01-08 07:23:41.611676'),
(6,'shop','accepted_case',NULL,NULL,'82162a50ce9e2696447f08b3d22fd189e79652f6b3f0f6682d342d594afb427e','7b7fe28e0932fe9254c386f2a70bcd5c','applied','accept_difference','accept 30.00 EUR','accept',3000,'EUR',NULL,4,NULL,NULL,NULL,'ticket','goodwill',NULL,NULL,NULL,'operator','2027-01-08 07:23:42.883049','second-operator','2027-01-08 07:23:42.951682','2027-01-08 07:23:42.951682','2027-01-08 07:23:42.883692'),
(7,'shop','proposed',19,1,'f0974971069f7ccf53a15871a70809fc55526bc2c575fcdf9a122ffea0731bc8','5b340428feb6bcaffde9689fe10c9015','waiting','both_owed','send 30.00 EUR','send',3000,'EUR',NULL,NULL,NULL,3000,NULL,'ticket','seen',NULL,NULL,NULL,'operator','2027-01-08 07:23:45.871973',NULL,NULL,NULL,'2027-01-08 07:23:45.872496'),
(8,'shop','both_owed',22,1,'9dec5fe35146aa5c355a8e88eb5bb77df11bae3d5a0cb49b1e3119722350a2bf','3036bbbbacc65e4397bfcb58d557a1d9','applied','both_owed','send 30.00 EUR','send',3000,'EUR',NULL,NULL,NULL,3000,NULL,'ticket','seen',NULL,NULL,NULL,'operator','2027-01-08 07:23:46.848637','second-operator','2027-01-08 07:23:46.942867','2027-01-08 07:23:46.942867','2027-01-08 07:23:46.849198'),
(9,'shop','approved',25,0,'4afd67b8fadcfdf8c1ec95bb6139490c0a4249a9d5adfa9f1f7a52a3f491a170','','applied','send','send 70.00 EUR',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'payment pi_approved at stripeuk, account acct_2/test','',NULL,NULL,NULL,'caller shop','2027-01-08 07:23:47.122845','second-operator','2027-01-08 07:23:47.192163','2027-01-08 07:23:47.192163','2027-01-08 07:23:47.127499'),
(10,'shop','by_operator',26,0,'ee4055e91183ac826c94aaf469496e7730ca33c740eeb8e78796cc3705dcbef3','','applied','send','send 30.00 EUR',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'payment pi_by_operator at stripeuk, account acct_2/test','missing part',NULL,NULL,NULL,'operator','2027-01-08 07:23:47.239745','second-operator','2027-01-08 07:23:47.309396','2027-01-08 07:23:47.309396','2027-01-08 07:23:47.246936');
DELETE FROM settlement_files;
INSERT INTO settlement_files (`id`,`provider`,`provider_account`,`sha256`,`format`,`name`,`refund_lines`,`period_from`,`period_until`,`ignored_warning`,`skipped_rows`,`uploaded_by`,`uploaded_at`,`lines_done`,`progress_at`,`stored_at`,`compared_at`,`open_differences`,`count_due_at`) VALUES
(1,'stripe','acct_1/test','9a903330c546d736c6119570e9f7a6380fe61b26cb8d07b226d3ec6a36bc94bc','plain','day.csv',2,NULL,NULL,NULL,NULL,'operator','2027-01-08 07:23:43.036006',2,'2027-01-08 07:23:43.123803','2027-01-08 07:23:43.067020','2027-01-08 07:23:43.135284',1,'2027-01-08 07:24:43.153765');
DELETE FROM settlement_lines;
INSERT INTO settlement_lines (`file_id`,`line`,`provider_refund_id`,`provider_key`,`provider_payment_ids`,`entry`,`status`,`amount_minor`,`currency`,`may_be_converted`,`at`) VALUES
(1,2,'re_0',NULL,'','','succeeded',3000,'EUR',0,NULL),
(1,3,'re_unknown',NULL,'','','succeeded',500,'EUR',0,NULL);
