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
ALTER TABLE refund_jobs ADD COLUMN made_from_key VARCHAR(128) NULL;
ALTER TABLE refund_jobs ADD COLUMN taken_over BOOLEAN NOT NULL DEFAULT FALSE;
CREATE TABLE conflicting_requests (
caller VARCHAR(64) NOT NULL,
operation_key VARCHAR(128) NOT NULL,
request_hash CHAR(64) NOT NULL,
payment_id VARCHAR(128) NULL,
amount_minor BIGINT NULL,
currency CHAR(3) NULL,
message VARCHAR(500) NOT NULL,
first_rejected_at DATETIME(6) NOT NULL,
last_rejected_at DATETIME(6) NOT NULL,
closed_at DATETIME(6) NULL,
CONSTRAINT pk_conflicting_requests PRIMARY KEY (caller, operation_key, request_hash)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
CREATE INDEX ix_conflicting_requests_open ON conflicting_requests (closed_at, caller, payment_id);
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
CREATE TABLE desk_forms (
id CHAR(64) NOT NULL,
outcome MEDIUMBLOB NULL,
expires_at DATETIME(6) NOT NULL,
CONSTRAINT pk_desk_forms PRIMARY KEY (id)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
CREATE INDEX ix_desk_forms_expires ON desk_forms (expires_at);
CREATE TABLE money_movements (
id BIGINT NOT NULL AUTO_INCREMENT,
outflow_id BIGINT NOT NULL,
kind VARCHAR(16) NOT NULL,
type VARCHAR(16) NOT NULL,
caller VARCHAR(64) NOT NULL,
payment_id VARCHAR(128) NOT NULL,
job_id BIGINT NULL,
amount_minor BIGINT NOT NULL,
currency CHAR(3) NOT NULL,
unrequested_minor BIGINT NULL,
recorded_at DATETIME(6) NOT NULL,
occurred_at DATETIME(6) NOT NULL,
CONSTRAINT pk_money_movements PRIMARY KEY (id)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
CREATE INDEX ix_money_movements_recorded ON money_movements (recorded_at);
CREATE INDEX ix_money_movements_caller ON money_movements (caller, recorded_at);
CREATE INDEX ix_money_movements_occurred ON money_movements (occurred_at);
CREATE INDEX ix_money_movements_outflow ON money_movements (outflow_id);
CREATE INDEX ix_money_movements_payment ON money_movements (caller, payment_id, job_id);
CREATE INDEX ix_money_movements_unrequested ON money_movements (unrequested_minor);
/* [jooq ignore start] */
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
ALTER TABLE batches
ADD COLUMN occasion VARCHAR(100) NULL,
ADD COLUMN mapping MEDIUMTEXT NULL,
ADD COLUMN waiting_file CHAR(36) NULL,
ADD COLUMN corrects_id BIGINT NULL,
ADD COLUMN replaced_by BIGINT NULL,
ADD COLUMN outdated_by BIGINT NULL,
ADD COLUMN updated_lines INT NULL;
ALTER TABLE batch_verdicts
ADD COLUMN fixed_in_batch BIGINT NULL,
ADD COLUMN fixed_in_line INT NULL,
ADD COLUMN seen_withdrawn INT NULL,
ADD COLUMN handled_at DATETIME(6) NULL;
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
CREATE TABLE provider_hosts (
provider VARCHAR(32) NOT NULL,
provider_account VARCHAR(128) NOT NULL,
host VARCHAR(255) NOT NULL,
CONSTRAINT pk_provider_hosts PRIMARY KEY (provider, provider_account)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
CREATE TABLE captures (
provider VARCHAR(32) NOT NULL,
provider_account VARCHAR(128) NOT NULL,
provider_payment_id VARCHAR(255) NOT NULL,
capture_id VARCHAR(255) NOT NULL,
amount_minor BIGINT NOT NULL,
currency CHAR(3) NOT NULL,
CONSTRAINT pk_captures PRIMARY KEY (provider, provider_account, provider_payment_id, capture_id)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
ALTER TABLE payments ADD COLUMN registered_provider_id VARCHAR(255) NULL;
ALTER TABLE payments ADD COLUMN can_sum_refunds BOOLEAN NOT NULL DEFAULT TRUE;
UPDATE payments SET can_sum_refunds = FALSE WHERE NOT only_ordinary_refunds;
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
DELETE FROM SPRING_SESSION;
INSERT INTO SPRING_SESSION (`PRIMARY_ID`,`SESSION_ID`,`CREATION_TIME`,`LAST_ACCESS_TIME`,`MAX_INACTIVE_INTERVAL`,`EXPIRY_TIME`,`PRINCIPAL_NAME`) VALUES
('9f52ccc1-5a5b-4031-aa83-1835fc6c807b','0a284558-1d97-4bfd-82f7-9b1605aeed92',1799542040796,1799542041489,3600,1799545641489,'second-operator'),
('fb614e81-ecf6-4b65-81a4-9bcf179fd31f','725ae2a7-ec39-4ad5-aa6c-b1aad89c3395',1799542030717,1799542031384,3600,1799545631384,'operator'),
('fbc684c8-9612-4968-8478-eee81fcc7aef','8ce9b666-ae3a-4f4a-bde9-d5ee979ee6ce',1799542040261,1799542040261,3600,1799545640261,'operator');
DELETE FROM SPRING_SESSION_ATTRIBUTES;
INSERT INTO SPRING_SESSION_ATTRIBUTES (`SESSION_PRIMARY_ID`,`ATTRIBUTE_NAME`,`ATTRIBUTE_BYTES`) VALUES
('9f52ccc1-5a5b-4031-aa83-1835fc6c807b','login',X'FEBEF123190FA724CBD01E51D8B8D95821577938F63327011AFF2DEC56CED902AB646D0FCC39E4A91C12D1ADB010159DDC9A2662BF333A49ECD9185FD10D9B8950F12ECE30AB3422A08048EC4F0FB75D055FEA5A1574A00EE5883CF22FB437F45A9CC206C400931587F684D877142D33294A06E1288938BE6AF84C8C030203C4E08D40623C39B521F5ACCFDAF3050801E347443F67E25BDA9BE1F94B32C51AA8A58F57CF55AB1A4375BB531277D17A0F9D1C5ECA26CA0745D728E0AD142A28708779DC2A873C6D924EEAE0C95FB2E7BC4EA2EC3404CF470FF4B91806E905B05F581CB735E57E13676A816B4CE0C73BC6C3081BFAC1CFBE57D7F6D8469EDCCEE10A65667583C2C5CFB8660A626E001389BE2C9D1B2422E767438872B0A09304767A5DFDC6AD72E5A0C54972'),
('9f52ccc1-5a5b-4031-aa83-1835fc6c807b','org.springframework.session.FindByIndexNameSessionRepository.PRINCIPAL_NAME_INDEX_NAME',X'195C0C4AD771554C651B0FA0EB7289664DBD3CABD3038EC11DBC6035D8320FAA101D657B11BDA13AFF5D8546976150D06E92B63D3E7A'),
('fb614e81-ecf6-4b65-81a4-9bcf179fd31f','login',X'C26F28EF18C5EBA5CB1E1726077FA145D8BD64C33794462F2DFF641BE365B707CCA72B3E0B90891F7C3735810EE7731AC54180E64F64E44A3CD6BF61E6FCAF59A505313BDA082AFAC6C210E586A05E6DCF347DAC95C736334804DD6C5A90699131CCF351AF232116D25BB70211E2402992B9EA9588903585ED2D342608C6951413A101EA7172A9EE9BEA61558078B76D4AF4D4F08A83CA758F418184D6FEB5E552E9F0B1BE545F0E13F00E5AAEB306EE9D87D59B40BA71AFDABC0087ED870940E59FC14227D7E4981A864164DEFD55247208BE3B23E96CDE2A511D823B574FF05FBB75EB9A254879EC502305423CE01F52E9A94C71897D11BACAC502860F1BB6E23D310484ED1A778C43F41E29405041B34CA1BDBCC61F7F48347B859D7713CA4156F454'),
('fb614e81-ecf6-4b65-81a4-9bcf179fd31f','org.springframework.session.FindByIndexNameSessionRepository.PRINCIPAL_NAME_INDEX_NAME',X'1D62AF1EBD0950D512A56A67B09BBE2349DF2561C939076640978FD51CFE9F875E730BB76A8D23382D79FC244E028D'),
('fbc684c8-9612-4968-8478-eee81fcc7aef','login',X'10C3F50A66A8FC4F91EDFFE823CEC1AA5969209C5DED5A2E6D260765091A16226BE352982AD3BF86A76213C3332464761CA69E3005E4C971586307870BF9CECE183A422A89D328C4E88417219C5EB7687986CDA954CD7BA897AD201158128A072D6ED30A63BEA46FD94555ACBBFAFFD4F16FBAECBB2F5A932993D6ADFA99AA455A82202CD94B8666FE96F6D01406CB87586CC5DE538DA0116D23F12FF021A92283329E1F72B7381DA3EB766EFF23821E06A68F480CAD263F0AA22546B353F2D590F616FDD62394A5B6281340707B00E75097997A9689648BE6576C0FF4BAF1ED1250E819C1F72F25F057086D6A2E017FC0400F8E9A84E4C01D0133B42D7CA299B783DD4CC1C612272156B71A97AF8833EA7605A111C9D63DDA1D6E6D9C042DC96FA82521'),
('fbc684c8-9612-4968-8478-eee81fcc7aef','org.springframework.session.FindByIndexNameSessionRepository.PRINCIPAL_NAME_INDEX_NAME',X'056B18AFB1CB6A527A847E9BD66EF0610B9B094AE04C006E194658C1205D4D457F68D87CDCF49C035A445BB45361F3');
DELETE FROM batch_lines;
INSERT INTO batch_lines (`batch_id`,`line`,`file_line`,`cells`,`operation_key`,`fingerprint`,`request`,`error_code`,`error_message`,`order_number`,`customer`,`content_since`) VALUES
(1,1,2,'["line_paid","line_paid","30","EUR"]','line_paid','bb4fe131cf542214c4c055a05db05763','{"key":{"value":"line_paid"},"paymentId":"line_paid","amountMinor":3000,"currency":"EUR","payment":null,"reason":null,"metadata":{},"providerFields":{},"export":{"hasItem":false,"shownMinor":null,"showsRefund":false}}',NULL,NULL,NULL,NULL,'2027-01-10 00:47:17.776499'),
(1,2,3,'["line_unknown","unknown","30","EUR"]','line_unknown','9a280b3f46306c23289edd22bfefcd0e','{"key":{"value":"line_unknown"},"paymentId":"unknown","amountMinor":3000,"currency":"EUR","payment":null,"reason":null,"metadata":{},"providerFields":{},"export":{"hasItem":false,"shownMinor":null,"showsRefund":false}}',NULL,NULL,NULL,NULL,'2027-01-10 00:47:17.776499'),
(2,1,2,'["line_unapproved","line_unapproved","70","EUR"]','line_unapproved','395087ec0bc6dece058ad7e93eee32c6','{"key":{"value":"line_unapproved"},"paymentId":"line_unapproved","amountMinor":7000,"currency":"EUR","payment":null,"reason":null,"metadata":{},"providerFields":{},"export":{"hasItem":false,"shownMinor":null,"showsRefund":false}}',NULL,NULL,NULL,NULL,'2027-01-10 00:47:19.105669'),
(3,1,2,'["line_corrected","line_corrected","3","EUR"]','line_corrected','55f78ea9192364a411f5536fd7183d42','{"key":{"value":"line_corrected"},"paymentId":"line_corrected","amountMinor":300,"currency":"EUR","payment":null,"reason":null,"metadata":{},"providerFields":{},"export":{"hasItem":false,"shownMinor":null,"showsRefund":false}}',NULL,NULL,NULL,NULL,'2027-01-10 00:47:19.713878'),
(4,1,2,'["line_corrected","line_corrected","30","EUR"]','line_corrected','7492f266e1ed5e83ac87dc99ecd9dd5a','{"key":{"value":"line_corrected"},"paymentId":"line_corrected","amountMinor":3000,"currency":"EUR","payment":null,"reason":null,"metadata":{},"providerFields":{},"export":{"hasItem":false,"shownMinor":null,"showsRefund":false}}',NULL,NULL,NULL,NULL,'2027-01-10 00:47:20.566677'),
(5,1,2,'["line_cancelled","line_cancelled","30","EUR"]','line_cancelled','3e58e0b2bb8a0b2483a1819978ee287c','{"key":{"value":"line_cancelled"},"paymentId":"line_cancelled","amountMinor":3000,"currency":"EUR","payment":null,"reason":null,"metadata":{},"providerFields":{},"export":{"hasItem":false,"shownMinor":null,"showsRefund":false}}',NULL,NULL,NULL,NULL,'2027-01-10 00:47:22.341094'),
(6,1,2,'["ticket_1","ticket_1","20","EUR"]','ticket_1','cf0038d18ce9eccce4d53b9d77131972','{"key":{"value":"ticket_1"},"paymentId":"ticket_1","amountMinor":2000,"currency":"EUR","payment":null,"reason":null,"metadata":{},"providerFields":{},"export":{"hasItem":false,"shownMinor":null,"showsRefund":false}}',NULL,NULL,NULL,NULL,'2027-01-10 00:47:23.684171'),
(6,2,3,'["ticket_2","ticket_2","20","EUR"]','ticket_2','d2244a38f90cb64b0257b5e0296441a1','{"key":{"value":"ticket_2"},"paymentId":"ticket_2","amountMinor":2000,"currency":"EUR","payment":null,"reason":null,"metadata":{},"providerFields":{},"export":{"hasItem":false,"shownMinor":null,"showsRefund":false}}',NULL,NULL,NULL,NULL,'2027-01-10 00:47:23.684171'),
(6,3,4,'["ticket_3","ticket_3","20","EUR"]','ticket_3','cb77176a40b5d8c252bc4a80091e1c1d','{"key":{"value":"ticket_3"},"paymentId":"ticket_3","amountMinor":2000,"currency":"EUR","payment":null,"reason":null,"metadata":{},"providerFields":{},"export":{"hasItem":false,"shownMinor":null,"showsRefund":false}}',NULL,NULL,NULL,NULL,'2027-01-10 00:47:23.684171'),
(6,4,5,'["ticket_4","ticket_4","20","EUR"]','ticket_4','4cda2bff635510c097549952489856a0','{"key":{"value":"ticket_4"},"paymentId":"ticket_4","amountMinor":2000,"currency":"EUR","payment":null,"reason":null,"metadata":{},"providerFields":{},"export":{"hasItem":false,"shownMinor":null,"showsRefund":false}}',NULL,NULL,NULL,NULL,'2027-01-10 00:47:23.684171'),
(6,5,6,'["ticket_5","ticket_5","20","EUR"]','ticket_5','a966689b32815ff041f32815166b4490','{"key":{"value":"ticket_5"},"paymentId":"ticket_5","amountMinor":2000,"currency":"EUR","payment":null,"reason":null,"metadata":{},"providerFields":{},"export":{"hasItem":false,"shownMinor":null,"showsRefund":false}}',NULL,NULL,NULL,NULL,'2027-01-10 00:47:23.684171'),
(6,6,7,'["ticket_6","ticket_6","20","EUR"]','ticket_6','01d2326f0787755811e83e4ac731b91e','{"key":{"value":"ticket_6"},"paymentId":"ticket_6","amountMinor":2000,"currency":"EUR","payment":null,"reason":null,"metadata":{},"providerFields":{},"export":{"hasItem":false,"shownMinor":null,"showsRefund":false}}',NULL,NULL,NULL,NULL,'2027-01-10 00:47:23.684171'),
(6,7,8,'["ticket_7","ticket_7","20","EUR"]','ticket_7','f889f49926421fe5fad2d2ea750e66d8','{"key":{"value":"ticket_7"},"paymentId":"ticket_7","amountMinor":2000,"currency":"EUR","payment":null,"reason":null,"metadata":{},"providerFields":{},"export":{"hasItem":false,"shownMinor":null,"showsRefund":false}}',NULL,NULL,NULL,NULL,'2027-01-10 00:47:23.684171'),
(6,8,9,'["ticket_8","ticket_8","20","EUR"]','ticket_8','31956943c8fe4de5be59dd89b6cf92d5','{"key":{"value":"ticket_8"},"paymentId":"ticket_8","amountMinor":2000,"currency":"EUR","payment":null,"reason":null,"metadata":{},"providerFields":{},"export":{"hasItem":false,"shownMinor":null,"showsRefund":false}}',NULL,NULL,NULL,NULL,'2027-01-10 00:47:23.684171'),
(6,9,10,'["ticket_9","ticket_9","20","EUR"]','ticket_9','804bf85090e18f6b769307f986b24739','{"key":{"value":"ticket_9"},"paymentId":"ticket_9","amountMinor":2000,"currency":"EUR","payment":null,"reason":null,"metadata":{},"providerFields":{},"export":{"hasItem":false,"shownMinor":null,"showsRefund":false}}',NULL,NULL,NULL,NULL,'2027-01-10 00:47:23.684171'),
(6,10,11,'["ticket_10","ticket_10","20","EUR"]','ticket_10','e07434b09ed9069b7110dc86d0e0117a','{"key":{"value":"ticket_10"},"paymentId":"ticket_10","amountMinor":2000,"currency":"EUR","payment":null,"reason":null,"metadata":{},"providerFields":{},"export":{"hasItem":false,"shownMinor":null,"showsRefund":false}}',NULL,NULL,NULL,NULL,'2027-01-10 00:47:23.684171'),
(6,11,12,'["ticket_11","ticket_11","20","EUR"]','ticket_11','dc1d9ea9b5ee6d02d770429405b38c93','{"key":{"value":"ticket_11"},"paymentId":"ticket_11","amountMinor":2000,"currency":"EUR","payment":null,"reason":null,"metadata":{},"providerFields":{},"export":{"hasItem":false,"shownMinor":null,"showsRefund":false}}',NULL,NULL,NULL,NULL,'2027-01-10 00:47:23.684171'),
(6,12,13,'["ticket_repeated","ticket_11","20","EUR"]','ticket_repeated','dc1d9ea9b5ee6d02d770429405b38c93','{"key":{"value":"ticket_repeated"},"paymentId":"ticket_11","amountMinor":2000,"currency":"EUR","payment":null,"reason":null,"metadata":{},"providerFields":{},"export":{"hasItem":false,"shownMinor":null,"showsRefund":false}}',NULL,NULL,NULL,NULL,'2027-01-10 00:47:23.684171');
DELETE FROM batch_verdicts;
INSERT INTO batch_verdicts (`batch_id`,`line`,`verdict`,`code`,`message`,`warnings`,`refund_key`,`payment_id`,`provider`,`provider_account`,`provider_payment_id`,`seller`,`captured_minor`,`currency`,`amount_minor`,`seen_minor`,`waiting_at`,`fixed_in_batch`,`fixed_in_line`,`seen_withdrawn`,`handled_at`) VALUES
(1,1,'ready',NULL,NULL,'','line_paid','line_paid','stripe','acct_1/test','pi_line_paid',NULL,NULL,'EUR',3000,NULL,NULL,NULL,NULL,NULL,NULL),
(1,2,'rejected','payment_unknown','payment_id: no such payment is registered; correct the ID, or add provider and provider_payment_id','','line_unknown','unknown',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL),
(2,1,'ready',NULL,NULL,'','line_unapproved','line_unapproved','stripe','acct_1/test','pi_line_unapproved',NULL,NULL,'EUR',7000,NULL,'stripe',NULL,NULL,NULL,NULL),
(3,1,'ready',NULL,NULL,'','line_corrected','line_corrected','stripe','acct_1/test','pi_line_corrected',NULL,NULL,'EUR',300,NULL,'stripe',NULL,NULL,NULL,NULL),
(4,1,'ready',NULL,NULL,'','line_corrected','line_corrected','stripe','acct_1/test','pi_line_corrected',NULL,NULL,'EUR',3000,NULL,NULL,NULL,NULL,NULL,NULL),
(5,1,'ready',NULL,NULL,'','line_cancelled','line_cancelled','stripeuk','acct_2/test','pi_line_cancelled',NULL,NULL,'EUR',3000,NULL,NULL,NULL,NULL,NULL,NULL),
(6,1,'ready',NULL,NULL,'','ticket_1','ticket_1','stripeuk','acct_2/test','pi_ticket_1',NULL,NULL,'EUR',2000,NULL,NULL,NULL,NULL,NULL,NULL),
(6,2,'ready',NULL,NULL,'','ticket_2','ticket_2','stripeuk','acct_2/test','pi_ticket_2',NULL,NULL,'EUR',2000,NULL,NULL,NULL,NULL,NULL,NULL),
(6,3,'ready',NULL,NULL,'','ticket_3','ticket_3','stripeuk','acct_2/test','pi_ticket_3',NULL,NULL,'EUR',2000,NULL,NULL,NULL,NULL,NULL,NULL),
(6,4,'ready',NULL,NULL,'','ticket_4','ticket_4','stripeuk','acct_2/test','pi_ticket_4',NULL,NULL,'EUR',2000,NULL,NULL,NULL,NULL,NULL,NULL),
(6,5,'ready',NULL,NULL,'','ticket_5','ticket_5','stripeuk','acct_2/test','pi_ticket_5',NULL,NULL,'EUR',2000,NULL,NULL,NULL,NULL,NULL,NULL),
(6,6,'ready',NULL,NULL,'','ticket_6','ticket_6','stripeuk','acct_2/test','pi_ticket_6',NULL,NULL,'EUR',2000,NULL,NULL,NULL,NULL,NULL,NULL),
(6,7,'ready',NULL,NULL,'','ticket_7','ticket_7','stripeuk','acct_2/test','pi_ticket_7',NULL,NULL,'EUR',2000,NULL,NULL,NULL,NULL,NULL,NULL),
(6,8,'ready',NULL,NULL,'','ticket_8','ticket_8','stripeuk','acct_2/test','pi_ticket_8',NULL,NULL,'EUR',2000,NULL,NULL,NULL,NULL,NULL,NULL),
(6,9,'ready',NULL,NULL,'','ticket_9','ticket_9','stripeuk','acct_2/test','pi_ticket_9',NULL,NULL,'EUR',2000,NULL,NULL,NULL,NULL,NULL,NULL),
(6,10,'ready',NULL,NULL,'','ticket_10','ticket_10','stripeuk','acct_2/test','pi_ticket_10',NULL,NULL,'EUR',2000,NULL,NULL,NULL,NULL,NULL,NULL),
(6,11,'ready',NULL,NULL,'','ticket_11','ticket_11','stripeuk','acct_2/test','pi_ticket_11',NULL,NULL,'EUR',2000,NULL,'stripeuk',NULL,NULL,NULL,NULL),
(6,12,'rejected','not_confirmed','this line has a warning that was not confirmed when the batch was started; if the refund is owed, check the batch again and confirm the warning','repeats_line','ticket_repeated','ticket_11','stripeuk','acct_2/test','pi_ticket_11',NULL,NULL,'EUR',2000,NULL,NULL,NULL,NULL,NULL,NULL);
DELETE FROM batches;
INSERT INTO batches (`id`,`caller`,`name`,`uploaded_by`,`header`,`format`,`sha256`,`state`,`pause`,`note`,`source_id`,`source_line`,`line_count`,`checked_lines`,`accepted_lines`,`runner`,`runner_until`,`check_retry_at`,`totals`,`needs_approval`,`digest`,`approved_by`,`started_at`,`confirmed_warnings`,`on_trial`,`unhandled_lines`,`needs_count`,`handled_until`,`created_at`,`changed_by`,`changed_at`,`ended_at`,`content_since`,`occasion`,`mapping`,`waiting_file`,`corrects_id`,`replaced_by`,`outdated_by`,`updated_lines`) VALUES
(1,'shop','finished',NULL,'["operation_key","payment_id","amount","currency"]',',','0f352bcd2e75833eeeef1872c2c3041afadaabde2e710cc2bc9435654b8aa1a8','finished',NULL,NULL,NULL,NULL,2,2,2,'1c1a8cc0-a482-4315-891c-f9711fd53c98','2027-01-10 00:47:23.978516',NULL,'[{"provider":"stripe","lines":1,"amount":{"minor":3000,"currency":"EUR"},"balanceMinor":null,"secondsPerLine":0.02,"payments":1,"warned":[],"paymentsWereRead":true}]',0,'72bb6cc7e27e6a8791418e1017ab2f9d2e240ea5d975aca6a24e7a4f3a9ae59b',NULL,'2027-01-10 00:47:18.272715','',0,1,1,NULL,'2027-01-10 00:47:17.737464','refund-fence','2027-01-10 00:47:18.963125','2027-01-10 00:47:18.962297','2027-01-10 00:47:17.748916',NULL,NULL,NULL,NULL,NULL,NULL,NULL),
(2,'shop','unapproved',NULL,'["operation_key","payment_id","amount","currency"]',',','ea8fa0bd0b9e1ba3a4fcf2db2fee4c10544c335c54a45838b614b7d3acf76d05','checked',NULL,NULL,NULL,NULL,1,1,0,'1c1a8cc0-a482-4315-891c-f9711fd53c98','2027-01-10 00:47:24.632717',NULL,'[{"provider":"stripe","lines":1,"amount":{"minor":7000,"currency":"EUR"},"balanceMinor":null,"secondsPerLine":0.02,"payments":1,"warned":[],"paymentsWereRead":true}]',1,'fa873f517b6b00a60a1182c513bf2c2c70e0dd5b8a2f51f4c43153577212a04a',NULL,NULL,'',1,0,0,NULL,'2027-01-10 00:47:19.099928','refund-fence','2027-01-10 00:47:19.630605',NULL,'2027-01-10 00:47:19.101814',NULL,NULL,NULL,NULL,NULL,NULL,NULL),
(3,'shop','wrong',NULL,'["operation_key","payment_id","amount","currency"]',',','1af8bd9b628d2e6c4ba5d9c1f8ce50a402ddd3322e9e1a2e5339801e0db3264e','cancelled',NULL,'replaced by batch 4',NULL,NULL,1,1,0,'1c1a8cc0-a482-4315-891c-f9711fd53c98','2027-01-10 00:47:27.064102',NULL,'[{"provider":"stripe","lines":1,"amount":{"minor":300,"currency":"EUR"},"balanceMinor":null,"secondsPerLine":0.02,"payments":1,"warned":[],"paymentsWereRead":true}]',1,'51f74ebd08ac3c4decf3a5ab0abbdcddba05d6ea18f8a7bf4673d2c540caeb3a',NULL,NULL,'',0,0,0,NULL,'2027-01-10 00:47:19.708651','second-operator','2027-01-10 00:47:21.449688','2027-01-10 00:47:21.513361','2027-01-10 00:47:19.709862',NULL,NULL,NULL,NULL,4,NULL,NULL),
(4,'shop','a.csv','operator','["operation_key","payment_id","amount","currency"]',',','864cc1c93ae4a25d07da61f54c53b7a5b5f018ab95f545dffaab8a40bb19f0ed','finished',NULL,NULL,NULL,NULL,1,1,1,'1c1a8cc0-a482-4315-891c-f9711fd53c98','2027-01-10 00:47:27.195386',NULL,'[{"provider":"stripe","lines":1,"amount":{"minor":3000,"currency":"EUR"},"balanceMinor":null,"secondsPerLine":0.02,"payments":1,"warned":[],"paymentsWereRead":true}]',1,'0031ca746a5cb17d02355fb3b74076d1d09ba6e2e04f2acd1aeeaf03ff9d4f08','second-operator','2027-01-10 00:47:21.460348','',0,0,0,NULL,'2027-01-10 00:47:20.562872','refund-fence','2027-01-10 00:47:22.189221','2027-01-10 00:47:22.188765','2027-01-10 00:47:20.563534',NULL,NULL,NULL,3,NULL,NULL,NULL),
(5,'shop','cancelled',NULL,'["operation_key","payment_id","amount","currency"]',',',NULL,'cancelled',NULL,NULL,NULL,NULL,1,1,1,'1c1a8cc0-a482-4315-891c-f9711fd53c98','2027-01-10 00:47:28.759912',NULL,'[{"provider":"stripeuk","lines":1,"amount":{"minor":3000,"currency":"EUR"},"balanceMinor":null,"secondsPerLine":0.02,"payments":1,"warned":[],"paymentsWereRead":true}]',0,'418d7392c47b87ba04be0c5b8a464e5050b7536176c020229698162b3b50e488',NULL,'2027-01-10 00:47:22.869802','',0,1,1,NULL,'2027-01-10 00:47:22.335266','caller shop','2027-01-10 00:47:23.325338','2027-01-10 00:47:23.753419','2027-01-10 00:47:22.336641',NULL,NULL,NULL,NULL,NULL,NULL,NULL),
(6,'shop','paused',NULL,'["operation_key","payment_id","amount","currency"]',',','774f97c18ee4ec71a3f14d1e476575c5bc7cea1ab6e42a5166d8563396baacf5','paused','caller',NULL,NULL,NULL,12,12,10,'1c1a8cc0-a482-4315-891c-f9711fd53c98','2027-01-10 00:47:29.443391',NULL,'[{"provider":"stripeuk","lines":11,"amount":{"minor":22000,"currency":"EUR"},"balanceMinor":null,"secondsPerLine":0.02,"payments":11,"warned":[],"paymentsWereRead":true}]',0,'28dd752c5f2d27f2d3dd681211e035b2436cd67b9ad97226399a3e082608d823',NULL,'2027-01-10 00:47:24.076280','',1,0,1,NULL,'2027-01-10 00:47:23.669969','caller shop','2027-01-10 00:47:24.512359',NULL,'2027-01-10 00:47:23.671128',NULL,NULL,NULL,NULL,NULL,NULL,NULL);
DELETE FROM cases;
INSERT INTO cases (`id`,`caller`,`payment_id`,`job_id`,`outflow_id`,`reason`,`amount_minor`,`digest`,`opened_at`,`accepted`) VALUES
(3,'shop','open_case',14,10,'paid_twice',3000,'79d1b2d9c57472b91af95e148279d686513b3ae50a66d6e9994cb1aab9634f0f','2027-01-10 00:47:12.168132',0),
(4,'shop','accepted_case',15,12,'paid_twice',3000,'061f47b0b8975fbc874ef0dd1fef24528b920ec6bb1cb7e90ad6a7eafc6b3d73','2027-01-10 00:47:12.778138',1);
DELETE FROM conflicting_requests;
INSERT INTO conflicting_requests (`caller`,`operation_key`,`request_hash`,`payment_id`,`amount_minor`,`currency`,`message`,`first_rejected_at`,`last_rejected_at`,`closed_at`) VALUES
('shop','reused_key','a656bc3abc69ee432de709e5b5cff7d49e1a2d13166d4366c622849abcc4d716','reused_key',1000,'EUR','operation_key: this key was already used for a refund of 30.00 EUR for payment reused_key (state: succeeded). This request is for 10.00 EUR, so nothing was changed. A new key would request a second refund, so use one only if the customer is owed that as well','2027-01-10 00:47:09.993575','2027-01-10 00:47:09.993575',NULL);
DELETE FROM database_id;
INSERT INTO database_id (`id`) VALUES
('4dba2439-0c8f-11f2-b7da-02fc00000001');
DELETE FROM desk_forms;
INSERT INTO desk_forms (`id`,`outcome`,`expires_at`) VALUES
('448fccb80e0ab187d41ddfdac2995f61433d064571ff5bae5d459455690cf1cf',X'EAE89B1747E75F8E8D33A4C5F3B2A46F599281D6480653E5EEBEFCEEBCA83A472120159F908F3D4C784FD996D21032BE32C28D87A326A6EE5364E05751B9BE34146DA1EF00E85855101006F881EA39FAF38499F473B23916437E7428BD2B40623ECB8E4B09DE3635D34E7E1944E55A3D8776EE247DE71C754817317A23919F0FB13FC92996121FC2A01ABECD09AB8E3F069821898AD19CE509249110CA0B6CCF68DF46B7901A24EFD94B1DD4E7C10EA1D241BF2ABCF02C45227B161B2D8794B3238FD97079A9A8831556F03FD76595BD30BD899C15067B499829F08461771D176EC7D81851FFBC0CCBFCEBC85E142AB00C60D137A350DCCD380906058472A7A29F437E7EAC1D72A5FDF346BBE5623946BD5163E19DCFC4D0C05B42E31F0031F85B0B018AD551DA1D06AC9E1BA3EB988E96BCB5EF7232D7D6DF01938FA2C8620163D5A56787215E','2027-01-10 01:47:20.583781'),
('c2020b2400c857ea1616042f37de24a26ea73bc7a80e1ac2ebd7e8cf7a33b51b',X'8624EBF52567981C3BC2ACD4CAAF9CE74119D452C39891B8FBF68B3B09DC1DA144CCC209706F882376DE96C23528E3E02D407347AF2E5DDC60F4858FE4EB3F076E837B2186C4CB7C08884ABA736AC844075E3CB3BD347BD928F00408E83686C94B4BD9F35E09E6B8EE624B01344B4043D75853C9840DD4DFF433E4B56A2A198EFF4C69C02A352FB41BCA532BF1E9245615EBDAB8C0E350BD8CE12830330EAD57E6CA2F91D922F8A9E0A77F145BF918768B58F4B16AF61DC5D2B052420F9A713350720017042B9200520A188BF2E3A2B61806A2546266CF64A59D24BBA2AC5CD9BE2FFA709E8227242CBB303BB5740854003EC70839B8073FB0977DEB1B573F92E1F2A808462094E590F031E742580ECFC83E87280912BE47480A605986706361E3AE6CD4404762A240514CB83CDE9F4B4287BD338990EC55ED04562AADEE0729DBA15922A5EB942B8AC284799318D867488C16EF86DDA6DAC6A2774A32E0B347F618B3BFDADDC30A58C41BD3B7E28BA4C0B882D62824173B1C33A2E276F5090AAD5293B6D8588AA962C4ACBF3C59A207D8EF28DF4A4D56F0AD00D88890D8DE08DE1AB2E302F69F73ADCF31EEC0BAE4FA7CB3B3BD7DB4BDAC2BB2889C3F57E17237A5A16A1BC02EAC30A2F8E3F32F3B1A0B3FAA61EEE72BEB33CC2CC5D0BBAEF07B13D828069671ECE0A43A080FB344EB094B7028596070885104D9355621C15086075CCB1BA379BE510625A01A47CD60C62570A5082336AAAED2C94356B4F7429C14A7AE60FFE748D7C8D45AC0AD1A07C309BAB0FE9D060075D812C3465846016C925615BE18DF20FDC5A69CBFB75757F1ACB12BDE670EE9B1F45B89549E14C907AE2AD686D9D140BF6D87A84FFD10874FC28B9F25D4EFF6F3C64CA1EF352E072090DD38DE807681028972603B7E303F1216E57A0422202C3C0A651FE4CC6644FC52D60BF00F65A3EC2F8A2465C76951F74515A46B42FDB6798442352D656D134447833E7CEDBB5AD5F083E78F1083E4A981A66C7934BAFDB97893D59093EFA763E309123F2B52DCC2F1738F7FC5504BC5A4FDF97366AF8545342FA51E467659B4DE480BE9294BE5A4FD77D79895732D1F3349','2027-01-10 01:47:21.474737'),
('fb496980a278a133e935369975f6185524b42e47902c850a3dafed814b1c21f8',X'D93A6B71023C3183DB2C897614A68784A36842969F43F965B637774EF84885432D3279D86E68ECAF12D19E3F95722D510E8800BEB46D68AECF6E70855F82636D0DAF6E4FF7B0E653C9DC21E7DFF98DB8E93A3C71F8B90CF0F730E0ECB5A90492D60DFF4CC55FA14266F764DAAA48F55FFC6C4CE73ADB153487F3D9FA4DB1F14168A0B5F13CD75C9D9CF1634BB317D1731833E86AAF97394002D688D4862512DA00B3F5C8C3218CCA51B429D7F85FEDE0CB4D82A6D4CA053BCD8DA027829F35F00B1990CE79F5B13156407ED4DA22AFD79E5600EDE6A5F03A83821EC9C87827591E691A7FA7CDCC5C306515A5D64661E7F38FC7786E3A309D1372B14D5700DA61E830ADFD825A243E215E530A4FFEB4204F21DBC959611C54C860565B1365473BDA1CDA5BB1EB950253B15A4DCA67C27904AA5005CDF14E35C6AF00F1CA8AA48DA4449F321ADE46A0FEF818491168CE3463EF9295547A31AFFBCDA190F0B93C4625E6DC64FB706F2204524E0AC6F1F582EBDD05F8B6F519181A38CFECFC1C696F99F1174D280D12B7510CC2660463EAE2D66150A6FA4BE3EFED7025D06EE6E2DF22299ED5B2D19214C59BEFE57CA278F4008377A6D0469E28E96F7B940981C63D5BE5E1562D154729037EB183FDDBC3325DB5C866BA150ABD8F73FA42525283ECAEE34184556F358A9830951B21F82A7B4A69CB4AE77BC9C29D67D4A6DBE7994752ACC99F2211B4E6CE55523C4B45DDBB316D55BA6B399B90884652347D390AC8EF024D466C068A9F4242D95CCA81A99F7F96B64BFD07CD14134A72D73B6CAB41F238BE16AFAE7F22554AFBA07BF24D12D9BC5B17B1824DFF5501F33148748A6B1E6B8779E2C380FB2A209093413C793FD32E37E0FD888FEA7501B5791ED3785976F28E5C570ABABF50C6EDB148D5263CEF8ED3E4E9222FD5E8505EE109B0ACB5DEB1D3F43FA929EA236F72D1A34A4EC57C1A22F4B455967DD2004601921E41BBCAF430B2EEF0F7D21DAB164C50DE151C0C03212264F168138E66','2027-01-10 01:47:11.367904');
DELETE FROM flyway_schema_history;
INSERT INTO flyway_schema_history (`installed_rank`,`version`,`description`,`type`,`script`,`checksum`,`installed_by`,`installed_on`,`execution_time`,`success`) VALUES
(1,'3','baseline','SQL','V3__baseline.sql',353198928,'refunds_migrate','2027-01-10 00:46:36',0,1),
(2,'4','inbox movements corrections','SQL','V4__inbox_movements_corrections.sql',-1732711247,'refunds_migrate','2027-01-10 00:46:36',0,1);
DELETE FROM heartbeats;
INSERT INTO heartbeats (`instance`,`beat`) VALUES
('6bbd1a56-4325-43af-8dd3-1430e12a59fb',0),
('c0042758-d11b-47e4-83df-c4a10383e4b2',6);
DELETE FROM metadata_index;
INSERT INTO metadata_index (`job_id`,`entry_hash`,`created_at`) VALUES
(26,'7d000a74c5cb57f63f0d8535eb0d465d','2027-01-10 00:47:17.125991'),
(1,'e9761694cce2dabcee0f5b5623e1e0f2','2027-01-10 00:47:03.848905');
DELETE FROM money_movements;
INSERT INTO money_movements (`id`,`outflow_id`,`kind`,`type`,`caller`,`payment_id`,`job_id`,`amount_minor`,`currency`,`unrequested_minor`,`recorded_at`,`occurred_at`) VALUES
(1,1,'refund','paid','shop','paid',1,3000,'EUR',NULL,'2027-01-10 00:47:05.730583','2027-01-10 00:47:05.395470'),
(2,2,'refund','paid','shop','erased',2,3000,'EUR',NULL,'2027-01-10 00:47:06.064712','2027-01-10 00:47:05.991251'),
(3,3,'refund','paid','shop','returned',5,3000,'EUR',NULL,'2027-01-10 00:47:06.995002','2027-01-10 00:47:06.931832'),
(4,3,'refund','returned','shop','returned',5,-3000,'EUR',NULL,'2027-01-10 00:47:07.159778','2027-01-10 00:47:07.052599'),
(5,4,'refund','paid','shop','returned_payout',6,3000,'EUR',NULL,'2027-01-10 00:47:07.506107','2027-01-10 00:47:07.433877'),
(6,4,'refund','returned','shop','returned_payout',6,-3000,'EUR',NULL,'2027-01-10 00:47:07.684597','2027-01-10 00:47:07.621429'),
(7,5,'manual_payout','paid','shop','returned_payout',6,3000,'EUR',NULL,'2027-01-10 00:47:08.373843','2027-01-10 00:47:08.150095'),
(8,6,'manual_payout','paid','shop','manual_payout',7,3000,'EUR',NULL,'2027-01-10 00:47:09.131272','2027-01-10 00:47:08.990053'),
(9,7,'external_refund','paid','shop','already_paid',NULL,3000,'EUR',3000,'2027-01-10 00:47:09.347008','2027-01-10 00:47:09.230316'),
(10,8,'refund','paid','shop','reused_key',9,3000,'EUR',NULL,'2027-01-10 00:47:09.898788','2027-01-10 00:47:09.799275'),
(11,9,'refund','paid','shop','open_case',14,3000,'EUR',NULL,'2027-01-10 00:47:11.933809','2027-01-10 00:47:11.869343'),
(12,10,'external_refund','paid','shop','open_case',NULL,3000,'EUR',3000,'2027-01-10 00:47:12.147342','2027-01-10 00:47:12.001257'),
(13,11,'refund','paid','shop','accepted_case',15,3000,'EUR',NULL,'2027-01-10 00:47:12.530523','2027-01-10 00:47:12.412910'),
(14,12,'external_refund','paid','shop','accepted_case',NULL,3000,'EUR',3000,'2027-01-10 00:47:12.746136','2027-01-10 00:47:12.619300'),
(15,14,'refund','paid','shop','other_amount',19,3001,'EUR',3001,'2027-01-10 00:47:15.003141','2027-01-10 00:47:14.705338'),
(16,15,'external_refund','paid','shop','duplicate',NULL,3000,'EUR',3000,'2027-01-10 00:47:15.479584','2027-01-10 00:47:15.381510'),
(17,16,'external_refund','paid','shop','proposed',NULL,3000,'EUR',3000,'2027-01-10 00:47:15.749818','2027-01-10 00:47:15.651135'),
(18,18,'external_refund','paid','shop','both_owed',NULL,3000,'EUR',3000,'2027-01-10 00:47:16.708018','2027-01-10 00:47:16.576394'),
(19,19,'earlier_refund','paid','shop','known_history',30,3000,'EUR',NULL,'2027-01-10 00:47:17.633229','2027-01-10 00:47:17.547443'),
(20,20,'refund','paid','shop','line_paid',32,3000,'EUR',NULL,'2027-01-10 00:47:18.736711','2027-01-10 00:47:18.641561'),
(21,21,'refund','paid','shop','line_corrected',33,3000,'EUR',NULL,'2027-01-10 00:47:21.964112','2027-01-10 00:47:21.883350');
DELETE FROM observation_matches;
INSERT INTO observation_matches (`observation_id`,`job_id`,`at`) VALUES
(44,30,'2027-01-10 00:47:18.177536');
DELETE FROM operation_keys;
INSERT INTO operation_keys (`caller`,`operation_key`,`waived`,`created_at`) VALUES
('shop','accepted_case',0,'2027-01-10 00:47:12.316197'),
('shop','already_paid',0,'2027-01-10 00:47:09.173194'),
('shop','approved',0,'2027-01-10 00:47:17.266094'),
('shop','both_owed',0,'2027-01-10 00:47:16.544327'),
('shop','by_operator',0,'2027-01-10 00:47:17.438337'),
('shop','cancelled',0,'2027-01-10 00:47:17.181588'),
('shop','cancelled_first',0,'2027-01-10 00:47:06.807293'),
('shop','captured_less',0,'2027-01-10 00:47:15.152096'),
('shop','crash_paid',0,'2027-01-10 00:47:24.542701'),
('shop','crash_unpaid',0,'2027-01-10 00:47:24.597403'),
('shop','dismissed',0,'2027-01-10 00:47:11.323373'),
('shop','disputed',0,'2027-01-10 00:47:16.064488'),
('shop','duplicate',0,'2027-01-10 00:47:15.361405'),
('shop','erased',0,'2027-01-10 00:47:05.863275'),
('shop','failed',0,'2027-01-10 00:47:06.327349'),
('shop','known_history',0,'2027-01-10 00:47:17.657443'),
('shop','line_cancelled',0,'2027-01-10 00:47:23.225714'),
('shop','line_corrected',0,'2027-01-10 00:47:21.633901'),
('shop','line_paid',0,'2027-01-10 00:47:18.406218'),
('shop','low_balance',0,'2027-01-10 00:47:13.795625'),
('shop','manual_payout',0,'2027-01-10 00:47:08.499385'),
('shop','needs_approval',0,'2027-01-10 00:47:11.560460'),
('shop','not_approved',0,'2027-01-10 00:47:11.594616'),
('shop','not_found',0,'2027-01-10 00:47:14.091755'),
('shop','odd_decline',0,'2027-01-10 00:47:14.345218'),
('shop','old-7',0,'2027-01-10 00:47:17.623054'),
('shop','open_case',0,'2027-01-10 00:47:11.790351'),
('shop','other_amount',0,'2027-01-10 00:47:14.614621'),
('shop','paid',0,'2027-01-10 00:47:03.878497'),
('shop','pending',0,'2027-01-10 00:47:16.106615'),
('shop','proposed',0,'2027-01-10 00:47:15.642001'),
('shop','ready',0,'2027-01-10 00:47:17.130320'),
('shop','returned',0,'2027-01-10 00:47:06.865088'),
('shop','returned_payout',0,'2027-01-10 00:47:07.327309'),
('shop','reused_key',0,'2027-01-10 00:47:09.698392'),
('shop','ticket_1',0,'2027-01-10 00:47:24.297058'),
('shop','ticket_10',0,'2027-01-10 00:47:24.425752'),
('shop','ticket_2',0,'2027-01-10 00:47:24.314713'),
('shop','ticket_3',0,'2027-01-10 00:47:24.335942'),
('shop','ticket_4',0,'2027-01-10 00:47:24.349248'),
('shop','ticket_5',0,'2027-01-10 00:47:24.363346'),
('shop','ticket_6',0,'2027-01-10 00:47:24.378207'),
('shop','ticket_7',0,'2027-01-10 00:47:24.387736'),
('shop','ticket_8',0,'2027-01-10 00:47:24.402073'),
('shop','ticket_9',0,'2027-01-10 00:47:24.413948'),
('shop','too_large',0,'2027-01-10 00:47:06.767738');
DELETE FROM operator_actions;
INSERT INTO operator_actions (`id`,`operator`,`action`,`caller`,`operation_key`,`payment_id`,`amount_minor`,`currency`,`detail`,`reason`,`evidence`,`at`,`content_since`) VALUES
(1,'operator','erase_payment','shop',NULL,'erased',NULL,NULL,NULL,'ticket',NULL,'2027-01-10 00:47:06.274369','2027-01-10 00:47:06.274369'),
(2,'operator','propose_resolution','shop','returned_payout',NULL,3000,'EUR','paid_another_way','seen','ticket','2027-01-10 00:47:08.145107','2027-01-10 00:47:08.145107'),
(3,'second-operator','approve_resolution','shop','returned_payout',NULL,3000,'EUR','paid_another_way','seen','ticket','2027-01-10 00:47:08.384540','2027-01-10 00:47:08.384540'),
(4,'operator','propose_resolution','shop','manual_payout',NULL,3000,'EUR','paid_another_way','seen','ticket','2027-01-10 00:47:08.987025','2027-01-10 00:47:08.987025'),
(5,'second-operator','approve_resolution','shop','manual_payout',NULL,3000,'EUR','paid_another_way','seen','ticket','2027-01-10 00:47:09.138761','2027-01-10 00:47:09.138761'),
(6,'operator','propose_resolution','shop','already_paid',NULL,3000,'EUR','already_paid','seen','ticket','2027-01-10 00:47:09.563379','2027-01-10 00:47:09.563379'),
(7,'second-operator','approve_resolution','shop','already_paid',NULL,3000,'EUR','already_paid','seen','ticket','2027-01-10 00:47:09.666436','2027-01-10 00:47:09.666436'),
(8,'operator','log_in',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-10 00:47:10.684761','2027-01-10 00:47:10.684761'),
(9,'operator','dismiss_request','shop','dismissed','dismissed',3000,'EUR','payment_unknown','gave a voucher',NULL,'2027-01-10 00:47:11.324113','2027-01-10 00:47:11.324113'),
(10,'operator','reject_resolution','shop','not_approved',NULL,7000,'EUR','send','not owed','payment pi_not_approved at stripe, account acct_1/test','2027-01-10 00:47:11.737346','2027-01-10 00:47:11.737346'),
(11,'operator','propose_resolution','shop',NULL,'accepted_case',3000,'EUR','accept_difference','goodwill','ticket','2027-01-10 00:47:12.950016','2027-01-10 00:47:12.950016'),
(12,'second-operator','approve_resolution','shop',NULL,'accepted_case',3000,'EUR','accept_difference','goodwill','ticket','2027-01-10 00:47:13.059313','2027-01-10 00:47:13.059313'),
(13,'operator','import_settlement',NULL,NULL,NULL,NULL,NULL,'stripe, day.csv',NULL,NULL,'2027-01-10 00:47:13.191332','2027-01-10 00:47:13.191332'),
(14,'operator','propose_resolution','shop','proposed',NULL,3000,'EUR','both_owed','seen','ticket','2027-01-10 00:47:15.987106','2027-01-10 00:47:15.987106'),
(15,'operator','pause',NULL,NULL,NULL,NULL,NULL,'stripeuk','test',NULL,'2027-01-10 00:47:16.883145','2027-01-10 00:47:16.883145'),
(16,'operator','propose_resolution','shop','both_owed',NULL,3000,'EUR','both_owed','seen','ticket','2027-01-10 00:47:16.987671','2027-01-10 00:47:16.987671'),
(17,'second-operator','approve_resolution','shop','both_owed',NULL,3000,'EUR','both_owed','seen','ticket','2027-01-10 00:47:17.094585','2027-01-10 00:47:17.094585'),
(18,'second-operator','approve_resolution','shop','approved',NULL,7000,'EUR','send','','payment pi_approved at stripeuk, account acct_2/test','2027-01-10 00:47:17.364409','2027-01-10 00:47:17.364409'),
(19,'operator','request_refund','shop','by_operator',NULL,3000,'EUR',NULL,'missing part',NULL,'2027-01-10 00:47:17.458916','2027-01-10 00:47:17.458916'),
(20,'second-operator','approve_resolution','shop','by_operator',NULL,3000,'EUR','send','missing part','payment pi_by_operator at stripeuk, account acct_2/test','2027-01-10 00:47:17.525144','2027-01-10 00:47:17.525144'),
(21,'operator','log_in',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-10 00:47:20.258370','2027-01-10 00:47:20.258370'),
(22,'operator','upload_batch',NULL,NULL,NULL,NULL,NULL,'batch 4 of shop, 1 lines',NULL,NULL,'2027-01-10 00:47:20.579320','2027-01-10 00:47:20.579320'),
(23,'second-operator','log_in',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-10 00:47:20.786132','2027-01-10 00:47:20.786132'),
(24,'second-operator','approve_batch',NULL,NULL,NULL,NULL,NULL,'batch 4 of shop, 1 lines, 30.00 EUR at stripe',NULL,NULL,'2027-01-10 00:47:21.462774','2027-01-10 00:47:21.462774');
DELETE FROM outbox_events;
INSERT INTO outbox_events (`id`,`event_id`,`caller`,`job_id`,`type`,`payload`,`created_at`,`tries`,`next_try_at`,`first_tried_at`,`last_error`,`delivered_at`,`dead_at`) VALUES
(1,'f8ce9c66-a0aa-4e57-b8e6-2fbeaf0a3c75','shop',1,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-10T00:47:03.848905Z", "payment_id": "paid", "updated_at": "2027-01-10T00:47:03.848905Z", "next_action": "send", "next_run_at": "2027-01-10T00:47:03.848905Z", "amount_minor": 3000, "provider_key": "hfd3zfncevm76i7guampt3yncrti4frwbxxu2dhvi4qtbsqnocra", "operation_key": "paid"}','2027-01-10 00:47:03.848905',1,NULL,'2027-01-10 00:47:04.881219',NULL,'2027-01-10 00:47:05.149559',NULL),
(2,'db6eef10-5e03-4d93-971d-6380e6626378','shop',1,'refund.succeeded','{"state": "succeeded", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "closed_at": "2027-01-10T00:47:05.676860Z", "created_at": "2027-01-10T00:47:03.848905Z", "payment_id": "paid", "updated_at": "2027-01-10T00:47:05.676860Z", "moved_minor": 3000, "amount_minor": 3000, "provider_key": "hfd3zfncevm76i7guampt3yncrti4frwbxxu2dhvi4qtbsqnocra", "first_sent_at": "2027-01-10T00:47:05.395470Z", "operation_key": "paid", "provider_refund_id": "re_0"}','2027-01-10 00:47:05.676860',1,NULL,'2027-01-10 00:47:06.180812',NULL,'2027-01-10 00:47:06.195562',NULL),
(3,'83968539-71ae-48bb-bdab-5fcefdbee537','shop',2,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-10T00:47:05.855437Z", "payment_id": "erased", "updated_at": "2027-01-10T00:47:05.855437Z", "next_action": "send", "next_run_at": "2027-01-10T00:47:05.855437Z", "amount_minor": 3000, "provider_key": "dv3emsaaqkbt7eaptjgv25bgxi5dbxifp37zccgw6ly767l7kuxq", "operation_key": "erased"}','2027-01-10 00:47:05.855437',1,NULL,'2027-01-10 00:47:06.180812',NULL,'2027-01-10 00:47:06.202368',NULL),
(4,'9909305a-30d2-4a5e-bace-5a69c2ec72df','shop',2,'refund.succeeded','{"state": "succeeded", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "closed_at": "2027-01-10T00:47:06.057869Z", "created_at": "2027-01-10T00:47:05.855437Z", "payment_id": "erased", "updated_at": "2027-01-10T00:47:06.057869Z", "moved_minor": 3000, "amount_minor": 3000, "provider_key": "dv3emsaaqkbt7eaptjgv25bgxi5dbxifp37zccgw6ly767l7kuxq", "first_sent_at": "2027-01-10T00:47:05.991251Z", "operation_key": "erased", "provider_refund_id": "re_1"}','2027-01-10 00:47:06.057869',1,NULL,'2027-01-10 00:47:06.214961',NULL,'2027-01-10 00:47:06.230705',NULL),
(5,'a0315b5b-b835-4818-81df-8e09a39f3275','shop',3,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-10T00:47:06.325702Z", "payment_id": "failed", "updated_at": "2027-01-10T00:47:06.325702Z", "next_action": "send", "next_run_at": "2027-01-10T00:47:06.325702Z", "amount_minor": 3000, "provider_key": "cbik6exqqzhtdp2i72qaba5pvhy357spsiz7sftnlmme7ahnsc4q", "operation_key": "failed"}','2027-01-10 00:47:06.325702',1,NULL,'2027-01-10 00:47:07.256121',NULL,'2027-01-10 00:47:07.270578',NULL),
(6,'998db8cf-0dc6-4e62-99c4-f7987a2348f9','shop',3,'refund.failed','{"state": "failed", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "closed_at": "2027-01-10T00:47:06.568295Z", "created_at": "2027-01-10T00:47:06.325702Z", "payment_id": "failed", "updated_at": "2027-01-10T00:47:06.568295Z", "amount_minor": 3000, "failure_code": "expired_card", "provider_key": "cbik6exqqzhtdp2i72qaba5pvhy357spsiz7sftnlmme7ahnsc4q", "first_sent_at": "2027-01-10T00:47:06.468407Z", "operation_key": "failed"}','2027-01-10 00:47:06.568295',1,NULL,'2027-01-10 00:47:07.339650',NULL,'2027-01-10 00:47:07.360203',NULL),
(7,'8bd60839-4a43-412e-b6f9-0ad04b1f9c05','shop',4,'refund.failed','{"state": "failed", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "closed_at": "2027-01-10T00:47:06.762635Z", "created_at": "2027-01-10T00:47:06.762635Z", "payment_id": "too_large", "updated_at": "2027-01-10T00:47:06.762635Z", "amount_minor": 20000, "failure_code": "exceeds_refundable", "provider_key": "mhr6yh5bqtnscwyrpoogdfsq2fojixtrffh7lxc6czfo4hdysntq", "operation_key": "too_large", "refundable_minor": 10000}','2027-01-10 00:47:06.762635',1,NULL,'2027-01-10 00:47:07.256121',NULL,'2027-01-10 00:47:07.296943',NULL),
(8,'44eb1713-f112-4b2b-85ea-9e63558479d0','shop',5,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-10T00:47:06.863678Z", "payment_id": "returned", "updated_at": "2027-01-10T00:47:06.863678Z", "next_action": "send", "next_run_at": "2027-01-10T00:47:06.863678Z", "amount_minor": 3000, "provider_key": "nwrevulk7r7fmxojrzxz2nsd4sn5u4l74cypqbkvgxa2ozqhtkjq", "operation_key": "returned"}','2027-01-10 00:47:06.863678',1,NULL,'2027-01-10 00:47:07.256121',NULL,'2027-01-10 00:47:07.284720',NULL),
(9,'df8e8292-3e70-4f41-9db8-db681eaaa780','shop',5,'refund.succeeded','{"state": "succeeded", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "closed_at": "2027-01-10T00:47:06.988938Z", "created_at": "2027-01-10T00:47:06.863678Z", "payment_id": "returned", "updated_at": "2027-01-10T00:47:06.988938Z", "moved_minor": 3000, "amount_minor": 3000, "provider_key": "nwrevulk7r7fmxojrzxz2nsd4sn5u4l74cypqbkvgxa2ozqhtkjq", "first_sent_at": "2027-01-10T00:47:06.931832Z", "operation_key": "returned", "provider_refund_id": "re_2"}','2027-01-10 00:47:06.988938',1,NULL,'2027-01-10 00:47:07.339650',NULL,'2027-01-10 00:47:07.361768',NULL),
(10,'405f76ff-b0aa-420b-9f0c-ed877263d458','shop',5,'refund.returned','{"state": "returned", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "closed_at": "2027-01-10T00:47:06.988938Z", "created_at": "2027-01-10T00:47:06.863678Z", "payment_id": "returned", "updated_at": "2027-01-10T00:47:07.140725Z", "moved_minor": 3000, "amount_minor": 3000, "failure_code": "failed", "provider_key": "nwrevulk7r7fmxojrzxz2nsd4sn5u4l74cypqbkvgxa2ozqhtkjq", "first_sent_at": "2027-01-10T00:47:06.931832Z", "operation_key": "returned", "provider_refund_id": "re_2"}','2027-01-10 00:47:07.140725',1,NULL,'2027-01-10 00:47:07.377950',NULL,'2027-01-10 00:47:07.386822',NULL),
(11,'d6465f57-38a6-484d-8f72-f74e4d2d2da6','shop',6,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-10T00:47:07.321320Z", "payment_id": "returned_payout", "updated_at": "2027-01-10T00:47:07.321320Z", "next_action": "send", "next_run_at": "2027-01-10T00:47:07.321320Z", "amount_minor": 3000, "provider_key": "5j25x2oaadvenex4esz3iqsd2cwb6kj5g3wsueyyjvydk4c4yeha", "operation_key": "returned_payout"}','2027-01-10 00:47:07.321320',1,NULL,'2027-01-10 00:47:07.377950',NULL,'2027-01-10 00:47:07.385866',NULL),
(12,'d4f15769-ebb2-40d7-b588-2cbdf7b9aa42','shop',6,'refund.succeeded','{"state": "succeeded", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "closed_at": "2027-01-10T00:47:07.500174Z", "created_at": "2027-01-10T00:47:07.321320Z", "payment_id": "returned_payout", "updated_at": "2027-01-10T00:47:07.500174Z", "moved_minor": 3000, "amount_minor": 3000, "provider_key": "5j25x2oaadvenex4esz3iqsd2cwb6kj5g3wsueyyjvydk4c4yeha", "first_sent_at": "2027-01-10T00:47:07.433877Z", "operation_key": "returned_payout", "provider_refund_id": "re_3"}','2027-01-10 00:47:07.500174',1,NULL,'2027-01-10 00:47:08.401529',NULL,'2027-01-10 00:47:08.415443',NULL),
(13,'2c1abde0-957e-43e6-a203-fb0df055824e','shop',6,'refund.returned','{"state": "returned", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "closed_at": "2027-01-10T00:47:07.500174Z", "created_at": "2027-01-10T00:47:07.321320Z", "payment_id": "returned_payout", "updated_at": "2027-01-10T00:47:07.678196Z", "moved_minor": 3000, "amount_minor": 3000, "failure_code": "failed", "provider_key": "5j25x2oaadvenex4esz3iqsd2cwb6kj5g3wsueyyjvydk4c4yeha", "first_sent_at": "2027-01-10T00:47:07.433877Z", "operation_key": "returned_payout", "provider_refund_id": "re_3"}','2027-01-10 00:47:07.678196',1,NULL,'2027-01-10 00:47:08.440184',NULL,'2027-01-10 00:47:08.452290',NULL),
(14,'8af1b426-e4b0-4eb7-afce-6c4212152a4a','shop',-5,'external.recorded','{"kind": "transfer", "state": "confirmed", "caller": "shop", "source": "operator", "currency": "EUR", "provider": "stripe", "reference": "resolution-1", "created_at": "2027-01-10T00:47:08.150095Z", "payment_id": "returned_payout", "updated_at": "2027-01-10T00:47:08.367874Z", "amount_minor": 3000}','2027-01-10 00:47:08.367874',1,NULL,'2027-01-10 00:47:08.440184',NULL,'2027-01-10 00:47:08.455337',NULL),
(15,'6fe90c97-d256-4696-b774-f3775516f26c','shop',6,'refund.paid_another_way','{"state": "paid_another_way", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "closed_at": "2027-01-10T00:47:08.352771Z", "created_at": "2027-01-10T00:47:07.321320Z", "payment_id": "returned_payout", "updated_at": "2027-01-10T00:47:08.352771Z", "moved_minor": 3000, "amount_minor": 3000, "failure_code": "manual_payout", "provider_key": "5j25x2oaadvenex4esz3iqsd2cwb6kj5g3wsueyyjvydk4c4yeha", "first_sent_at": "2027-01-10T00:47:07.433877Z", "operation_key": "returned_payout", "provider_refund_id": "re_3"}','2027-01-10 00:47:08.352771',1,NULL,'2027-01-10 00:47:08.472175',NULL,'2027-01-10 00:47:08.493581',NULL),
(16,'054e41d0-f552-4970-ab32-a89d0c0d1d71','shop',7,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-10T00:47:08.493188Z", "payment_id": "manual_payout", "updated_at": "2027-01-10T00:47:08.493188Z", "next_action": "send", "next_run_at": "2027-01-10T00:47:08.493188Z", "amount_minor": 3000, "provider_key": "b5gowqx7xyb7ie7umv6nugp4p2fxeowqag4wrvshaticgup5urqq", "operation_key": "manual_payout"}','2027-01-10 00:47:08.493188',1,NULL,'2027-01-10 00:47:09.515497',NULL,'2027-01-10 00:47:09.530335',NULL),
(17,'d53e72ea-5e93-45ff-a7c6-235538fef0cc','shop',7,'refund.failed','{"state": "failed", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "closed_at": "2027-01-10T00:47:08.734Z", "created_at": "2027-01-10T00:47:08.493188Z", "payment_id": "manual_payout", "updated_at": "2027-01-10T00:47:08.734Z", "amount_minor": 3000, "failure_code": "expired_card", "provider_key": "b5gowqx7xyb7ie7umv6nugp4p2fxeowqag4wrvshaticgup5urqq", "first_sent_at": "2027-01-10T00:47:08.657653Z", "operation_key": "manual_payout"}','2027-01-10 00:47:08.734000',1,NULL,'2027-01-10 00:47:09.539835',NULL,'2027-01-10 00:47:09.544535',NULL),
(18,'71ac7e8b-4e92-4cf8-8fde-46a51d14cc1f','shop',-6,'external.recorded','{"kind": "transfer", "state": "confirmed", "caller": "shop", "source": "operator", "currency": "EUR", "provider": "stripe", "reference": "resolution-2", "created_at": "2027-01-10T00:47:08.990053Z", "payment_id": "manual_payout", "updated_at": "2027-01-10T00:47:09.124473Z", "amount_minor": 3000}','2027-01-10 00:47:09.124473',1,NULL,'2027-01-10 00:47:09.515497',NULL,'2027-01-10 00:47:09.523083',NULL),
(19,'9598b90a-0eb1-4d68-9ee5-09f020b07e6c','shop',7,'refund.paid_another_way','{"state": "paid_another_way", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "closed_at": "2027-01-10T00:47:09.109848Z", "created_at": "2027-01-10T00:47:08.493188Z", "payment_id": "manual_payout", "updated_at": "2027-01-10T00:47:09.109848Z", "amount_minor": 3000, "failure_code": "manual_payout", "provider_key": "b5gowqx7xyb7ie7umv6nugp4p2fxeowqag4wrvshaticgup5urqq", "first_sent_at": "2027-01-10T00:47:08.657653Z", "operation_key": "manual_payout"}','2027-01-10 00:47:09.109848',1,NULL,'2027-01-10 00:47:09.550409',NULL,'2027-01-10 00:47:09.556706',NULL),
(20,'5c67c33c-8427-44f0-a4d7-d6d0a9e0088c','shop',8,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-10T00:47:09.172191Z", "payment_id": "already_paid", "updated_at": "2027-01-10T00:47:09.172191Z", "next_action": "send", "next_run_at": "2027-01-10T00:47:09.172191Z", "amount_minor": 3000, "provider_key": "gdb65weyyw6b54qfpf7r4bp7556kqle4ny6xde6pht6a323fatcq", "operation_key": "already_paid"}','2027-01-10 00:47:09.172191',1,NULL,'2027-01-10 00:47:09.515497',NULL,'2027-01-10 00:47:09.533150',NULL),
(21,'5bb95eb6-e993-43d4-bce0-c7bf3b6e2ea5','shop',-7,'external.recorded','{"kind": "refund", "state": "confirmed", "caller": "shop", "source": "event", "currency": "EUR", "provider": "stripe", "reference": "re_4", "created_at": "2027-01-10T00:47:09.230316Z", "payment_id": "already_paid", "updated_at": "2027-01-10T00:47:09.336746Z", "amount_minor": 3000}','2027-01-10 00:47:09.336746',1,NULL,'2027-01-10 00:47:09.515497',NULL,'2027-01-10 00:47:09.528294',NULL),
(22,'581b58b9-6b25-4c7e-bd3d-20586aae5c80','shop',8,'refund.manual_review','{"state": "manual_review", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-10T00:47:09.172191Z", "payment_id": "already_paid", "updated_at": "2027-01-10T00:47:09.395108Z", "next_action": "send", "amount_minor": 3000, "provider_key": "gdb65weyyw6b54qfpf7r4bp7556kqle4ny6xde6pht6a323fatcq", "operation_key": "already_paid", "review_reason": "possible_duplicate", "pending_reason": "not sent: 30.00 EUR has left the payment or is about to, and the requester has not seen that amount"}','2027-01-10 00:47:09.395108',1,NULL,'2027-01-10 00:47:09.539835',NULL,'2027-01-10 00:47:09.545522',NULL),
(23,'35bdee0b-0cc6-4a08-b5da-f869df8e00f8','shop',8,'refund.paid_another_way','{"state": "paid_another_way", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "closed_at": "2027-01-10T00:47:09.647868Z", "created_at": "2027-01-10T00:47:09.172191Z", "payment_id": "already_paid", "updated_at": "2027-01-10T00:47:09.647868Z", "amount_minor": 3000, "failure_code": "already_paid", "provider_key": "gdb65weyyw6b54qfpf7r4bp7556kqle4ny6xde6pht6a323fatcq", "operation_key": "already_paid"}','2027-01-10 00:47:09.647868',1,NULL,'2027-01-10 00:47:10.568301',NULL,'2027-01-10 00:47:10.582553',NULL),
(24,'6707df90-62a0-4bca-b9ac-81a8bd81ff2c','shop',9,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-10T00:47:09.696807Z", "payment_id": "reused_key", "updated_at": "2027-01-10T00:47:09.696807Z", "next_action": "send", "next_run_at": "2027-01-10T00:47:09.696807Z", "amount_minor": 3000, "provider_key": "dtxgwrxnkmif6ergploxssn4qvxkgd776bienygvxpis5nsxgxeq", "operation_key": "reused_key"}','2027-01-10 00:47:09.696807',1,NULL,'2027-01-10 00:47:10.568301',NULL,'2027-01-10 00:47:10.586031',NULL),
(25,'6824d43b-aa45-4161-80c6-01bba8d2ab5b','shop',9,'refund.succeeded','{"state": "succeeded", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "closed_at": "2027-01-10T00:47:09.892776Z", "created_at": "2027-01-10T00:47:09.696807Z", "payment_id": "reused_key", "updated_at": "2027-01-10T00:47:09.892776Z", "moved_minor": 3000, "amount_minor": 3000, "provider_key": "dtxgwrxnkmif6ergploxssn4qvxkgd776bienygvxpis5nsxgxeq", "first_sent_at": "2027-01-10T00:47:09.799275Z", "operation_key": "reused_key", "provider_refund_id": "re_5"}','2027-01-10 00:47:09.892776',1,NULL,'2027-01-10 00:47:10.594288',NULL,'2027-01-10 00:47:10.607131',NULL),
(27,'0e6d13d1-2920-47cd-9ed7-504a50f88039','shop',11,'refund.cancelled','{"state": "cancelled", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "closed_at": "2027-01-10T00:47:11.507599Z", "created_at": "2027-01-10T00:47:11.507599Z", "payment_id": "dismissed", "updated_at": "2027-01-10T00:47:11.507599Z", "amount_minor": 3000, "failure_code": "taken_over", "provider_key": "d7xxg4abnvxvog2c77oysiqlvzlfpf4lcbe5gsdzvdvye3uomspa", "operation_key": "dismissed"}','2027-01-10 00:47:11.507599',1,NULL,'2027-01-10 00:47:11.620365',NULL,'2027-01-10 00:47:11.634462',NULL),
(28,'3c1ed81a-2823-480d-844b-69e7cd6e0a82','shop',12,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-10T00:47:11.559581Z", "payment_id": "needs_approval", "updated_at": "2027-01-10T00:47:11.559581Z", "next_action": "send", "amount_minor": 7000, "provider_key": "rbxf6i5womxz7pl37zlbkzcr2q5yanbvpeujalbju246itifbgta", "operation_key": "needs_approval", "pending_reason": "held: the refund needs an operator\'s approval before it is sent"}','2027-01-10 00:47:11.559581',1,NULL,'2027-01-10 00:47:11.620365',NULL,'2027-01-10 00:47:11.633519',NULL),
(29,'86094c47-c227-4978-9549-302d05cb240e','shop',13,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-10T00:47:11.593597Z", "payment_id": "not_approved", "updated_at": "2027-01-10T00:47:11.593597Z", "next_action": "send", "amount_minor": 7000, "provider_key": "jejbssbw7d7lc74y4skono2y6pjdwutorrvjuo52tqrtolloxaqq", "operation_key": "not_approved", "pending_reason": "held: the refund needs an operator\'s approval before it is sent"}','2027-01-10 00:47:11.593597',1,NULL,'2027-01-10 00:47:11.620365',NULL,'2027-01-10 00:47:11.644499',NULL),
(30,'d249c8eb-0ff8-445f-a34c-dc7715f4b60c','shop',13,'refund.cancelled','{"state": "cancelled", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "closed_at": "2027-01-10T00:47:11.693992Z", "created_at": "2027-01-10T00:47:11.593597Z", "payment_id": "not_approved", "updated_at": "2027-01-10T00:47:11.693992Z", "amount_minor": 7000, "failure_code": "rejected", "provider_key": "jejbssbw7d7lc74y4skono2y6pjdwutorrvjuo52tqrtolloxaqq", "operation_key": "not_approved"}','2027-01-10 00:47:11.693992',1,NULL,'2027-01-10 00:47:12.660679',NULL,'2027-01-10 00:47:12.667266',NULL),
(31,'5baecbf5-b6f5-4145-96e3-053a6ac6629c','shop',14,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-10T00:47:11.789215Z", "payment_id": "open_case", "updated_at": "2027-01-10T00:47:11.789215Z", "next_action": "send", "next_run_at": "2027-01-10T00:47:11.789215Z", "amount_minor": 3000, "provider_key": "4kxmn5nq2bdo3j6khnbhhaxzop4mzc6sbbwfdxkrhuqnrkmwjwsq", "operation_key": "open_case"}','2027-01-10 00:47:11.789215',1,NULL,'2027-01-10 00:47:12.660679',NULL,'2027-01-10 00:47:12.677423',NULL),
(32,'f082216d-aeaa-4846-b6d6-6d35c9dfbbc7','shop',14,'refund.succeeded','{"state": "succeeded", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "closed_at": "2027-01-10T00:47:11.926826Z", "created_at": "2027-01-10T00:47:11.789215Z", "payment_id": "open_case", "updated_at": "2027-01-10T00:47:11.926826Z", "moved_minor": 3000, "amount_minor": 3000, "provider_key": "4kxmn5nq2bdo3j6khnbhhaxzop4mzc6sbbwfdxkrhuqnrkmwjwsq", "first_sent_at": "2027-01-10T00:47:11.869343Z", "operation_key": "open_case", "provider_refund_id": "re_6"}','2027-01-10 00:47:11.926826',1,NULL,'2027-01-10 00:47:12.686808',NULL,'2027-01-10 00:47:12.705961',NULL),
(33,'197950a1-955f-45bb-8f16-750fb9b557b3','shop',-10,'external.recorded','{"kind": "refund", "state": "confirmed", "caller": "shop", "source": "event", "currency": "EUR", "provider": "stripe", "reference": "re_7", "created_at": "2027-01-10T00:47:12.001257Z", "payment_id": "open_case", "updated_at": "2027-01-10T00:47:12.138558Z", "amount_minor": 3000}','2027-01-10 00:47:12.138558',1,NULL,'2027-01-10 00:47:12.660679',NULL,'2027-01-10 00:47:12.672602',NULL),
(34,'c52d84d6-3139-4a7f-b28b-798cba0b8c98','shop',15,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-10T00:47:12.314848Z", "payment_id": "accepted_case", "updated_at": "2027-01-10T00:47:12.314848Z", "next_action": "send", "next_run_at": "2027-01-10T00:47:12.314848Z", "amount_minor": 3000, "provider_key": "wenf4t6nrm2g3srxs6o6v3lxjio2muozebt4btvvehvzxasb7h2q", "operation_key": "accepted_case"}','2027-01-10 00:47:12.314848',1,NULL,'2027-01-10 00:47:12.660679',NULL,'2027-01-10 00:47:12.675036',NULL),
(35,'a448a9ff-04a2-488a-9d9e-a5986aeb5882','shop',15,'refund.succeeded','{"state": "succeeded", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "closed_at": "2027-01-10T00:47:12.516214Z", "created_at": "2027-01-10T00:47:12.314848Z", "payment_id": "accepted_case", "updated_at": "2027-01-10T00:47:12.516214Z", "moved_minor": 3000, "amount_minor": 3000, "provider_key": "wenf4t6nrm2g3srxs6o6v3lxjio2muozebt4btvvehvzxasb7h2q", "first_sent_at": "2027-01-10T00:47:12.412910Z", "operation_key": "accepted_case", "provider_refund_id": "re_8"}','2027-01-10 00:47:12.516214',1,NULL,'2027-01-10 00:47:12.686808',NULL,'2027-01-10 00:47:12.695209',NULL),
(36,'1b4f9c96-70fb-4e1f-94bc-7edaf0227435','shop',-12,'external.recorded','{"kind": "refund", "state": "confirmed", "caller": "shop", "source": "event", "currency": "EUR", "provider": "stripe", "reference": "re_9", "created_at": "2027-01-10T00:47:12.619300Z", "payment_id": "accepted_case", "updated_at": "2027-01-10T00:47:12.740429Z", "amount_minor": 3000}','2027-01-10 00:47:12.740429',1,NULL,'2027-01-10 00:47:13.715980',NULL,'2027-01-10 00:47:13.724279',NULL),
(37,'e9699900-6749-4136-b957-d6c7d00600bc','shop',16,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-10T00:47:13.789321Z", "payment_id": "low_balance", "updated_at": "2027-01-10T00:47:13.789321Z", "next_action": "send", "next_run_at": "2027-01-10T00:47:13.789321Z", "amount_minor": 3000, "provider_key": "wdyvgpqbtd6lhdtzvmijnzb77q337xtde3vj7imrlkivyhzvfowq", "operation_key": "low_balance"}','2027-01-10 00:47:13.789321',2,'2027-01-10 00:47:29.955337','2027-01-10 00:47:14.741405','HTTP 503',NULL,NULL),
(38,'1b8a9058-5ad1-41ad-b78d-36ea92c5269d','shop',16,'refund.manual_review','{"state": "manual_review", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-10T00:47:13.789321Z", "payment_id": "low_balance", "updated_at": "2027-01-10T00:47:13.987042Z", "next_action": "send", "amount_minor": 3000, "provider_key": "wdyvgpqbtd6lhdtzvmijnzb77q337xtde3vj7imrlkivyhzvfowq", "first_sent_at": "2027-01-10T00:47:13.926821Z", "operation_key": "low_balance", "review_reason": "insufficient_balance", "pending_reason": "declined (balance_insufficient); our request paid nothing"}','2027-01-10 00:47:13.987042',0,'2027-01-10 00:47:44.731840',NULL,NULL,NULL,NULL),
(39,'309f76a6-fc46-44a5-b669-e1ef7987ac89','shop',17,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-10T00:47:14.088970Z", "payment_id": "not_found", "updated_at": "2027-01-10T00:47:14.088970Z", "next_action": "send", "next_run_at": "2027-01-10T00:47:14.088970Z", "amount_minor": 3000, "provider_key": "3jtgdb6nzdrvoko3a4tqxwgmporzpxs2jrqc7ft3rwhbhoilcjxa", "operation_key": "not_found"}','2027-01-10 00:47:14.088970',2,'2027-01-10 00:47:29.959479','2027-01-10 00:47:14.741405','HTTP 503',NULL,NULL),
(40,'85071615-7cb8-4b93-bff2-ea814fe63e00','shop',17,'refund.manual_review','{"state": "manual_review", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-10T00:47:14.088970Z", "payment_id": "not_found", "updated_at": "2027-01-10T00:47:14.248468Z", "next_action": "send", "amount_minor": 3000, "provider_key": "3jtgdb6nzdrvoko3a4tqxwgmporzpxs2jrqc7ft3rwhbhoilcjxa", "first_sent_at": "2027-01-10T00:47:14.188912Z", "operation_key": "not_found", "review_reason": "fix_and_resend", "pending_reason": "declined (resource_missing); our request paid nothing"}','2027-01-10 00:47:14.248468',0,'2027-01-10 00:47:44.731840',NULL,NULL,NULL,NULL),
(41,'873ddd35-df1d-4142-84b2-cd3db3396c7d','shop',18,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-10T00:47:14.344023Z", "payment_id": "odd_decline", "updated_at": "2027-01-10T00:47:14.344023Z", "next_action": "send", "next_run_at": "2027-01-10T00:47:14.344023Z", "amount_minor": 3000, "provider_key": "h7oxavajmmeebuaaahi5robb5rsjvupm3tsl4bfdcci7a475qmlq", "operation_key": "odd_decline"}','2027-01-10 00:47:14.344023',2,'2027-01-10 00:47:29.956422','2027-01-10 00:47:14.741405','HTTP 503',NULL,NULL),
(42,'06953d82-7ff4-4a37-b18f-81f813e1e258','shop',18,'refund.manual_review','{"state": "manual_review", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-10T00:47:14.344023Z", "payment_id": "odd_decline", "updated_at": "2027-01-10T00:47:14.504445Z", "next_action": "send", "amount_minor": 3000, "provider_key": "h7oxavajmmeebuaaahi5robb5rsjvupm3tsl4bfdcci7a475qmlq", "first_sent_at": "2027-01-10T00:47:14.427734Z", "operation_key": "odd_decline", "review_reason": "decline_unclear", "pending_reason": "declined (unheard_of); our request paid nothing"}','2027-01-10 00:47:14.504445',0,'2027-01-10 00:47:44.731840',NULL,NULL,NULL,NULL),
(43,'d67f8d08-8bd5-4975-b222-05c73be6a0c3','shop',19,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-10T00:47:14.613288Z", "payment_id": "other_amount", "updated_at": "2027-01-10T00:47:14.613288Z", "next_action": "send", "next_run_at": "2027-01-10T00:47:14.613288Z", "amount_minor": 3000, "provider_key": "bjtpsns6fiyqnhl5xkopnzn6twbsklmpcjls5g7r4uqil33ac7wa", "operation_key": "other_amount"}','2027-01-10 00:47:14.613288',2,'2027-01-10 00:47:29.952029','2027-01-10 00:47:14.741405','HTTP 503',NULL,NULL),
(44,'5941f762-5a37-43e3-b550-04eccd1cf54a','shop',19,'refund.manual_review','{"state": "manual_review", "caller": "shop", "attempt": 2, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-10T00:47:14.613288Z", "payment_id": "other_amount", "updated_at": "2027-01-10T00:47:15.062299Z", "next_action": "reconcile", "amount_minor": 3000, "provider_key": "bjtpsns6fiyqnhl5xkopnzn6twbsklmpcjls5g7r4uqil33ac7wa", "first_sent_at": "2027-01-10T00:47:14.705338Z", "operation_key": "other_amount", "review_reason": "amount_mismatch", "pending_reason": "the provider\'s refund differs from the request: amount 30.01 EUR (re_10, succeeded)"}','2027-01-10 00:47:15.062299',0,'2027-01-10 00:47:45.780320',NULL,NULL,NULL,NULL),
(45,'d0e7ad48-7d1a-4328-baf1-2a31d8295b79','shop',20,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-10T00:47:15.151323Z", "payment_id": "captured_less", "updated_at": "2027-01-10T00:47:15.151323Z", "next_action": "send", "next_run_at": "2027-01-10T00:47:15.151323Z", "amount_minor": 3000, "provider_key": "ginzvbqcrcikwdurwr4akejelr5ailxhqd3y7ldcfdndetwyxr2q", "operation_key": "captured_less"}','2027-01-10 00:47:15.151323',2,'2027-01-10 00:47:30.996942','2027-01-10 00:47:15.782707','HTTP 503',NULL,NULL),
(46,'024edda7-457e-4e09-aed2-c7e0b0c6b79f','shop',20,'refund.manual_review','{"state": "manual_review", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-10T00:47:15.151323Z", "payment_id": "captured_less", "updated_at": "2027-01-10T00:47:15.303078Z", "next_action": "send", "amount_minor": 3000, "provider_key": "ginzvbqcrcikwdurwr4akejelr5ailxhqd3y7ldcfdndetwyxr2q", "operation_key": "captured_less", "review_reason": "check_payment", "pending_reason": "not sent: the provider has captured 80.00 EUR, but the payment is registered with 100.00 EUR"}','2027-01-10 00:47:15.303078',0,'2027-01-10 00:47:45.780320',NULL,NULL,NULL,NULL),
(47,'67885599-1e18-41c4-8f0a-216453d521c5','shop',21,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-10T00:47:15.359119Z", "payment_id": "duplicate", "updated_at": "2027-01-10T00:47:15.359119Z", "next_action": "send", "next_run_at": "2027-01-10T00:47:15.359119Z", "amount_minor": 3000, "provider_key": "7cynaztsurazi3cja5kewcmwkiwuc67mmzpnbjv3vcl3cefgvoma", "operation_key": "duplicate"}','2027-01-10 00:47:15.359119',2,'2027-01-10 00:47:30.984724','2027-01-10 00:47:15.782707','HTTP 503',NULL,NULL),
(48,'d603302b-9a06-4f0b-9113-44636911ca77','shop',-15,'external.recorded','{"kind": "refund", "state": "confirmed", "caller": "shop", "source": "event", "currency": "EUR", "provider": "stripe", "reference": "re_11", "created_at": "2027-01-10T00:47:15.381510Z", "payment_id": "duplicate", "updated_at": "2027-01-10T00:47:15.472527Z", "amount_minor": 3000}','2027-01-10 00:47:15.472527',2,'2027-01-10 00:47:30.988274','2027-01-10 00:47:15.782707','HTTP 503',NULL,NULL),
(49,'851a123f-9372-4af3-8ca3-3e949094de0e','shop',21,'refund.manual_review','{"state": "manual_review", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-10T00:47:15.359119Z", "payment_id": "duplicate", "updated_at": "2027-01-10T00:47:15.528703Z", "next_action": "send", "amount_minor": 3000, "provider_key": "7cynaztsurazi3cja5kewcmwkiwuc67mmzpnbjv3vcl3cefgvoma", "operation_key": "duplicate", "review_reason": "possible_duplicate", "pending_reason": "not sent: 30.00 EUR has left the payment or is about to, and the requester has not seen that amount"}','2027-01-10 00:47:15.528703',0,'2027-01-10 00:47:45.780320',NULL,NULL,NULL,NULL),
(50,'4e3b50f0-3fb4-4267-8f0c-e5706ad0d1ea','shop',22,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-10T00:47:15.641196Z", "payment_id": "proposed", "updated_at": "2027-01-10T00:47:15.641196Z", "next_action": "send", "next_run_at": "2027-01-10T00:47:15.641196Z", "amount_minor": 3000, "provider_key": "6mtuebproebclfkodiryssj5imiyu6m5s6mc533xxj4vcwkb772q", "operation_key": "proposed"}','2027-01-10 00:47:15.641196',2,'2027-01-10 00:47:30.991083','2027-01-10 00:47:15.782707','HTTP 503',NULL,NULL),
(51,'670a592f-1439-4839-8abf-e3370fa835fa','shop',-16,'external.recorded','{"kind": "refund", "state": "confirmed", "caller": "shop", "source": "event", "currency": "EUR", "provider": "stripe", "reference": "re_12", "created_at": "2027-01-10T00:47:15.651135Z", "payment_id": "proposed", "updated_at": "2027-01-10T00:47:15.740243Z", "amount_minor": 3000}','2027-01-10 00:47:15.740243',2,'2027-01-10 00:47:30.997851','2027-01-10 00:47:15.782707','HTTP 503',NULL,NULL),
(52,'2daab60a-4896-40e9-89ef-5db75ea43aa5','shop',22,'refund.manual_review','{"state": "manual_review", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-10T00:47:15.641196Z", "payment_id": "proposed", "updated_at": "2027-01-10T00:47:15.821243Z", "next_action": "send", "amount_minor": 3000, "provider_key": "6mtuebproebclfkodiryssj5imiyu6m5s6mc533xxj4vcwkb772q", "operation_key": "proposed", "review_reason": "possible_duplicate", "pending_reason": "not sent: 30.00 EUR has left the payment or is about to, and the requester has not seen that amount"}','2027-01-10 00:47:15.821243',0,'2027-01-10 00:47:46.823140',NULL,NULL,NULL,NULL),
(53,'abbee9df-1d15-40e1-b233-8ebf8419ff8e','shop',23,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-10T00:47:16.063419Z", "payment_id": "disputed", "updated_at": "2027-01-10T00:47:16.063419Z", "next_action": "send", "amount_minor": 3000, "provider_key": "sy3f4fsu2hnfcksro7zpewcu5vhakrboen2tuic26bd7xfkp6msa", "operation_key": "disputed", "pending_reason": "held: the payment is disputed; the refund waits until the dispute is decided"}','2027-01-10 00:47:16.063419',2,'2027-01-10 00:47:32.033169','2027-01-10 00:47:16.827907','HTTP 503',NULL,NULL),
(54,'e9a3adce-e299-4346-a4d7-e9f41e5f1ae0','shop',24,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-10T00:47:16.105478Z", "payment_id": "pending", "updated_at": "2027-01-10T00:47:16.105478Z", "next_action": "send", "next_run_at": "2027-01-10T00:47:16.105478Z", "amount_minor": 3000, "provider_key": "4rvw4utwsfaizqxsbzlybp3o2qitnjmhg3vg7hkh2o5joj3dnnhq", "operation_key": "pending"}','2027-01-10 00:47:16.105478',2,'2027-01-10 00:47:32.033443','2027-01-10 00:47:16.827907','HTTP 503',NULL,NULL),
(55,'99a65017-bb51-42ce-bc24-0335b107929f','shop',25,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-10T00:47:16.526307Z", "payment_id": "both_owed", "updated_at": "2027-01-10T00:47:16.526307Z", "next_action": "send", "next_run_at": "2027-01-10T00:47:16.526307Z", "amount_minor": 3000, "provider_key": "idkscyq5hkhrvv6cnxhzagfev5xnoqyeulc7lbklifxyujgzaw5q", "operation_key": "both_owed"}','2027-01-10 00:47:16.526307',2,'2027-01-10 00:47:32.030830','2027-01-10 00:47:16.827907','HTTP 503',NULL,NULL),
(56,'0aff65e9-e496-4467-ae9c-188c9ad17dff','shop',-18,'external.recorded','{"kind": "refund", "state": "confirmed", "caller": "shop", "source": "event", "currency": "EUR", "provider": "stripeuk", "reference": "re_0", "created_at": "2027-01-10T00:47:16.576394Z", "payment_id": "both_owed", "updated_at": "2027-01-10T00:47:16.702643Z", "amount_minor": 3000}','2027-01-10 00:47:16.702643',2,'2027-01-10 00:47:32.032961','2027-01-10 00:47:16.827907','HTTP 503',NULL,NULL),
(57,'e8459cd8-3c99-4bb6-981c-b3dd7f950a10','shop',25,'refund.manual_review','{"state": "manual_review", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-10T00:47:16.526307Z", "payment_id": "both_owed", "updated_at": "2027-01-10T00:47:16.773082Z", "next_action": "send", "amount_minor": 3000, "provider_key": "idkscyq5hkhrvv6cnxhzagfev5xnoqyeulc7lbklifxyujgzaw5q", "operation_key": "both_owed", "review_reason": "possible_duplicate", "pending_reason": "not sent: 30.00 EUR has left the payment or is about to, and the requester has not seen that amount"}','2027-01-10 00:47:16.773082',0,'2027-01-10 00:47:46.823140',NULL,NULL,NULL,NULL),
(58,'243babee-2422-465d-a43d-25d794703b76','shop',26,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-10T00:47:17.125991Z", "payment_id": "ready", "updated_at": "2027-01-10T00:47:17.125991Z", "next_action": "send", "next_run_at": "2027-01-10T00:47:17.125991Z", "amount_minor": 3000, "provider_key": "qvnytquukw4q3feuqvjtfijcfgixgm2mayd5apajdybh4twx7cta", "operation_key": "ready"}','2027-01-10 00:47:17.125991',2,'2027-01-10 00:47:33.075936','2027-01-10 00:47:17.861038','HTTP 503',NULL,NULL),
(59,'f853972e-764a-492a-8647-6b559d770a2b','shop',27,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-10T00:47:17.180521Z", "payment_id": "cancelled", "updated_at": "2027-01-10T00:47:17.180521Z", "next_action": "send", "next_run_at": "2027-01-10T00:47:17.180521Z", "amount_minor": 3000, "provider_key": "3fotqqzmbpr2chtdsbqkkhmidxk4bwvnnuggqxcp5tuhrp56xf2q", "operation_key": "cancelled"}','2027-01-10 00:47:17.180521',2,'2027-01-10 00:47:33.081749','2027-01-10 00:47:17.861038','HTTP 503',NULL,NULL),
(60,'a665dea9-b139-4429-ad6d-69bb50381caa','shop',27,'refund.cancelled','{"state": "cancelled", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripeuk", "closed_at": "2027-01-10T00:47:17.217255Z", "created_at": "2027-01-10T00:47:17.180521Z", "payment_id": "cancelled", "updated_at": "2027-01-10T00:47:17.217255Z", "amount_minor": 3000, "provider_key": "3fotqqzmbpr2chtdsbqkkhmidxk4bwvnnuggqxcp5tuhrp56xf2q", "operation_key": "cancelled"}','2027-01-10 00:47:17.217255',0,'2027-01-10 00:47:47.858103',NULL,NULL,NULL,NULL),
(61,'7f0714b9-02be-4ac0-b6d8-5f9b3a17a3d2','shop',28,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-10T00:47:17.264748Z", "payment_id": "approved", "updated_at": "2027-01-10T00:47:17.264748Z", "next_action": "send", "amount_minor": 7000, "provider_key": "cbo2i7deqejzoz73rtqvwmftckh2z4pt3nbm6j3obzecixmwomza", "operation_key": "approved", "pending_reason": "held: the refund needs an operator\'s approval before it is sent"}','2027-01-10 00:47:17.264748',2,'2027-01-10 00:47:33.077341','2027-01-10 00:47:17.861038','HTTP 503',NULL,NULL),
(62,'719f221a-4c87-46be-94c0-9a0dd9043fdc','shop',29,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-10T00:47:17.437286Z", "payment_id": "by_operator", "updated_at": "2027-01-10T00:47:17.437286Z", "next_action": "send", "amount_minor": 3000, "provider_key": "3a54atwzfrt6ifvyc6ljwj3zsnox6rssk7hii5zjyez3kwv4qjpa", "operation_key": "by_operator", "pending_reason": "held: the refund needs an operator\'s approval before it is sent"}','2027-01-10 00:47:17.437286',2,'2027-01-10 00:47:33.074585','2027-01-10 00:47:17.861038','HTTP 503',NULL,NULL),
(63,'d3a056d7-8cd9-4957-9561-67c0e86b5443','shop',31,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-10T00:47:17.654554Z", "payment_id": "known_history", "updated_at": "2027-01-10T00:47:17.654554Z", "next_action": "send", "next_run_at": "2027-01-10T00:47:17.654554Z", "amount_minor": 3000, "provider_key": "nrsrty6ucprbhm4swlw6cmtvooqu7cdlyekukwnjzxv33ok4r2wa", "operation_key": "known_history"}','2027-01-10 00:47:17.654554',2,'2027-01-10 00:47:33.071979','2027-01-10 00:47:17.861038','HTTP 503',NULL,NULL),
(64,'e92e58ba-6f63-44bf-b297-b5b1650f8e14','shop',32,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "batch_id": 1, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-10T00:47:18.398658Z", "payment_id": "line_paid", "updated_at": "2027-01-10T00:47:18.398658Z", "next_action": "send", "next_run_at": "2027-01-10T00:47:18.398658Z", "amount_minor": 3000, "provider_key": "mvlo5xnpacltdoirclczokt5vf5yatx7uj6avep5f6vd6bcqccoa", "operation_key": "line_paid"}','2027-01-10 00:47:18.398658',2,'2027-01-10 00:47:34.108539','2027-01-10 00:47:18.921170','HTTP 503',NULL,NULL),
(65,'eb89efd1-aa6d-4152-9979-fcd83de6e840','shop',32,'refund.succeeded','{"state": "succeeded", "caller": "shop", "attempt": 1, "batch_id": 1, "currency": "EUR", "provider": "stripe", "closed_at": "2027-01-10T00:47:18.725850Z", "created_at": "2027-01-10T00:47:18.398658Z", "payment_id": "line_paid", "updated_at": "2027-01-10T00:47:18.725850Z", "moved_minor": 3000, "amount_minor": 3000, "provider_key": "mvlo5xnpacltdoirclczokt5vf5yatx7uj6avep5f6vd6bcqccoa", "first_sent_at": "2027-01-10T00:47:18.641561Z", "operation_key": "line_paid", "provider_refund_id": "re_14"}','2027-01-10 00:47:18.725850',0,'2027-01-10 00:47:48.917613',NULL,NULL,NULL,NULL),
(66,'ad6f98aa-9fd0-4730-92c3-52d0e8e11efa','shop',0,'batch.finished','{"lines": 2, "state": "finished", "caller": "shop", "batch_id": 1, "ended_at": "2027-01-10T00:47:18.962297Z", "outcomes": {"paid": 1, "failed": 0, "skipped": 0, "waiting": 0, "rejected": 1, "cancelled": 0, "withdrawn": 0, "needs_person": 0}, "created_at": "2027-01-10T00:47:17.737464Z"}','2027-01-10 00:47:18.962297',1,'2027-01-10 00:47:24.953247','2027-01-10 00:47:19.941835','HTTP 503',NULL,NULL),
(67,'d6e6e02b-a873-461b-af95-d13a143e1183','shop',0,'batch.finished','{"lines": 1, "state": "cancelled", "caller": "shop", "batch_id": 3, "ended_at": "2027-01-10T00:47:21.513361Z", "outcomes": {"paid": 0, "failed": 0, "skipped": 0, "waiting": 0, "rejected": 0, "cancelled": 1, "withdrawn": 0, "needs_person": 0}, "created_at": "2027-01-10T00:47:19.708651Z"}','2027-01-10 00:47:21.513361',0,'2027-01-10 00:47:52.012608',NULL,NULL,NULL,NULL),
(68,'15a9b198-064c-48d2-b89f-838f29070c30','shop',33,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "batch_id": 4, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-10T00:47:21.627063Z", "payment_id": "line_corrected", "updated_at": "2027-01-10T00:47:21.627063Z", "next_action": "send", "next_run_at": "2027-01-10T00:47:21.627063Z", "amount_minor": 3000, "provider_key": "cai6idgfbdpxfz56myfsnvxpy3tec4rsed7u4p75eftty46znltq", "operation_key": "line_corrected"}','2027-01-10 00:47:21.627063',1,'2027-01-10 00:47:27.032527','2027-01-10 00:47:22.017112','HTTP 503',NULL,NULL),
(69,'3cf96a57-5fbf-4651-b1cb-2f390d143b8b','shop',33,'refund.succeeded','{"state": "succeeded", "caller": "shop", "attempt": 1, "batch_id": 4, "currency": "EUR", "provider": "stripe", "closed_at": "2027-01-10T00:47:21.956471Z", "created_at": "2027-01-10T00:47:21.627063Z", "payment_id": "line_corrected", "updated_at": "2027-01-10T00:47:21.956471Z", "moved_minor": 3000, "amount_minor": 3000, "provider_key": "cai6idgfbdpxfz56myfsnvxpy3tec4rsed7u4p75eftty46znltq", "first_sent_at": "2027-01-10T00:47:21.883350Z", "operation_key": "line_corrected", "provider_refund_id": "re_15"}','2027-01-10 00:47:21.956471',0,'2027-01-10 00:47:52.012608',NULL,NULL,NULL,NULL),
(70,'c5d5a5d8-6aa8-4aa5-8da4-0e5a71c21752','shop',0,'batch.finished','{"lines": 1, "state": "finished", "caller": "shop", "batch_id": 4, "ended_at": "2027-01-10T00:47:22.188765Z", "outcomes": {"paid": 1, "failed": 0, "skipped": 0, "waiting": 0, "rejected": 0, "cancelled": 0, "withdrawn": 0, "needs_person": 0}, "created_at": "2027-01-10T00:47:20.562872Z"}','2027-01-10 00:47:22.188765',0,'2027-01-10 00:47:53.045940',NULL,NULL,NULL,NULL),
(71,'7367a49c-9037-4d01-8e41-b7e899b48151','shop',34,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "batch_id": 5, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-10T00:47:23.222992Z", "payment_id": "line_cancelled", "updated_at": "2027-01-10T00:47:23.222992Z", "next_action": "send", "next_run_at": "2027-01-10T00:47:23.222992Z", "amount_minor": 3000, "provider_key": "sli6l2ytyiiin4nd5r7gfcmtzojjjqjyt5kh3datyyfu6cdfxjxa", "operation_key": "line_cancelled"}','2027-01-10 00:47:23.222992',1,'2027-01-10 00:47:29.101254','2027-01-10 00:47:24.092733','HTTP 503',NULL,NULL),
(72,'739178ed-b3a3-43ee-a34e-1540c803c4ea','shop',34,'refund.cancelled','{"state": "cancelled", "caller": "shop", "attempt": 0, "batch_id": 5, "currency": "EUR", "provider": "stripeuk", "closed_at": "2027-01-10T00:47:23.338092Z", "created_at": "2027-01-10T00:47:23.222992Z", "payment_id": "line_cancelled", "updated_at": "2027-01-10T00:47:23.338092Z", "amount_minor": 3000, "failure_code": "batch_cancelled", "provider_key": "sli6l2ytyiiin4nd5r7gfcmtzojjjqjyt5kh3datyyfu6cdfxjxa", "operation_key": "line_cancelled"}','2027-01-10 00:47:23.338092',0,'2027-01-10 00:47:54.087187',NULL,NULL,NULL,NULL),
(73,'18f26895-80a6-4be8-a8ae-c2d45e4a46cb','shop',0,'batch.finished','{"lines": 1, "state": "cancelled", "caller": "shop", "batch_id": 5, "ended_at": "2027-01-10T00:47:23.753419Z", "outcomes": {"paid": 0, "failed": 0, "skipped": 0, "waiting": 0, "rejected": 0, "cancelled": 1, "withdrawn": 0, "needs_person": 0}, "created_at": "2027-01-10T00:47:22.335266Z"}','2027-01-10 00:47:23.753419',0,'2027-01-10 00:47:54.087187',NULL,NULL,NULL,NULL),
(74,'199a712e-acad-40d0-b20d-16ffcc5f8f16','shop',35,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "batch_id": 6, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-10T00:47:24.295052Z", "payment_id": "ticket_1", "updated_at": "2027-01-10T00:47:24.295052Z", "next_action": "send", "next_run_at": "2027-01-10T00:47:24.295052Z", "amount_minor": 2000, "provider_key": "ck7kithunjav3dr66idwtw5gyrqi4sakmwfaredmea7if2icce6a", "operation_key": "ticket_1"}','2027-01-10 00:47:24.295052',0,'2027-01-10 00:47:24.299689',NULL,NULL,NULL,NULL),
(75,'6fe960cd-e56f-4da9-9564-994bdade290c','shop',36,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "batch_id": 6, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-10T00:47:24.311247Z", "payment_id": "ticket_2", "updated_at": "2027-01-10T00:47:24.311247Z", "next_action": "send", "next_run_at": "2027-01-10T00:47:24.311247Z", "amount_minor": 2000, "provider_key": "sak4kybeiqstqqjsglyj5ih5jo2acypuzasgmukr7u7uoufsrcia", "operation_key": "ticket_2"}','2027-01-10 00:47:24.311247',0,'2027-01-10 00:47:24.322300',NULL,NULL,NULL,NULL),
(76,'9036412e-e8f0-491e-95b9-95bb15c0d561','shop',37,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "batch_id": 6, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-10T00:47:24.332513Z", "payment_id": "ticket_3", "updated_at": "2027-01-10T00:47:24.332513Z", "next_action": "send", "next_run_at": "2027-01-10T00:47:24.332513Z", "amount_minor": 2000, "provider_key": "mzzz4blqhf2w6kqp5de75stbpgb3v7vfbkv6aadptidwi4kplx5a", "operation_key": "ticket_3"}','2027-01-10 00:47:24.332513',0,'2027-01-10 00:47:24.338525',NULL,NULL,NULL,NULL),
(77,'beb8ba3e-9256-45cf-b72e-166ab39ac381','shop',38,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "batch_id": 6, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-10T00:47:24.346119Z", "payment_id": "ticket_4", "updated_at": "2027-01-10T00:47:24.346119Z", "next_action": "send", "next_run_at": "2027-01-10T00:47:24.346119Z", "amount_minor": 2000, "provider_key": "ozd2qj7powdwiltnebiphwv4dmntown3ayirm7pzcdxoz2hmyrka", "operation_key": "ticket_4"}','2027-01-10 00:47:24.346119',0,'2027-01-10 00:47:24.354125',NULL,NULL,NULL,NULL),
(78,'191f4e27-b697-45fd-bad9-15885444c623','shop',39,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "batch_id": 6, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-10T00:47:24.361815Z", "payment_id": "ticket_5", "updated_at": "2027-01-10T00:47:24.361815Z", "next_action": "send", "next_run_at": "2027-01-10T00:47:24.361815Z", "amount_minor": 2000, "provider_key": "t2e3bcizq7vrrui5pgr4qzesrebn2ewalyyyeb7cykpp5z5rvuva", "operation_key": "ticket_5"}','2027-01-10 00:47:24.361815',0,'2027-01-10 00:47:24.365810',NULL,NULL,NULL,NULL),
(79,'b31d6537-2141-4d33-bf3b-e0e08f096915','shop',40,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "batch_id": 6, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-10T00:47:24.376841Z", "payment_id": "ticket_6", "updated_at": "2027-01-10T00:47:24.376841Z", "next_action": "send", "next_run_at": "2027-01-10T00:47:24.376841Z", "amount_minor": 2000, "provider_key": "a3txwrtulqbbweo44qzsdrq6um25jqxlpm7j2aedtyucx5n5477a", "operation_key": "ticket_6"}','2027-01-10 00:47:24.376841',0,'2027-01-10 00:47:24.380370',NULL,NULL,NULL,NULL),
(80,'db2780a3-7377-4d74-a954-2ec327dee2f1','shop',41,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "batch_id": 6, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-10T00:47:24.386088Z", "payment_id": "ticket_7", "updated_at": "2027-01-10T00:47:24.386088Z", "next_action": "send", "next_run_at": "2027-01-10T00:47:24.386088Z", "amount_minor": 2000, "provider_key": "f7i5b65ufwcjy4yn4wsd7ku4smzqhdohpxdctwdekaz7ojvioo5a", "operation_key": "ticket_7"}','2027-01-10 00:47:24.386088',0,'2027-01-10 00:47:24.389384',NULL,NULL,NULL,NULL),
(81,'83bafc11-f5c1-465f-a9f2-e8b19e58a791','shop',42,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "batch_id": 6, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-10T00:47:24.400185Z", "payment_id": "ticket_8", "updated_at": "2027-01-10T00:47:24.400185Z", "next_action": "send", "next_run_at": "2027-01-10T00:47:24.400185Z", "amount_minor": 2000, "provider_key": "z6z6gioph4lvw7ab5teheiui4lkxxigl6kpejwmu6pypfqju7lfa", "operation_key": "ticket_8"}','2027-01-10 00:47:24.400185',0,'2027-01-10 00:47:24.404424',NULL,NULL,NULL,NULL),
(82,'b5cb3b55-5591-4e57-99cc-ac565a550623','shop',43,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "batch_id": 6, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-10T00:47:24.412076Z", "payment_id": "ticket_9", "updated_at": "2027-01-10T00:47:24.412076Z", "next_action": "send", "next_run_at": "2027-01-10T00:47:24.412076Z", "amount_minor": 2000, "provider_key": "2j7bhne3p5qcv5d64e53l7qsztvonl46ujkyxctam4tkjgeelx2a", "operation_key": "ticket_9"}','2027-01-10 00:47:24.412076',0,'2027-01-10 00:47:24.416553',NULL,NULL,NULL,NULL),
(83,'367d6ab1-1f32-4a91-a7ac-b2956f3c0f71','shop',44,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "batch_id": 6, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-10T00:47:24.423691Z", "payment_id": "ticket_10", "updated_at": "2027-01-10T00:47:24.423691Z", "next_action": "send", "next_run_at": "2027-01-10T00:47:24.423691Z", "amount_minor": 2000, "provider_key": "wmejvmzi3ha2o6maktmm6uwl2bozrdxkrjk6c36xlmkeapsbbzma", "operation_key": "ticket_10"}','2027-01-10 00:47:24.423691',0,'2027-01-10 00:47:24.431844',NULL,NULL,NULL,NULL),
(84,'f3162484-06c4-4c64-a6c7-54e410d9ccae','shop',45,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-10T00:47:24.541786Z", "payment_id": "crash_paid", "updated_at": "2027-01-10T00:47:24.541786Z", "next_action": "send", "next_run_at": "2027-01-10T00:47:24.541786Z", "amount_minor": 3000, "provider_key": "gypqowdihihy3nrvcqfhuvc7kwamykiwfvt4zna7v65qenhjeoma", "operation_key": "crash_paid"}','2027-01-10 00:47:24.541786',0,'2027-01-10 00:47:24.545005',NULL,NULL,NULL,NULL),
(85,'4434e35c-cb8d-48ce-91e3-7b051fc1ac49','shop',46,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-10T00:47:24.594300Z", "payment_id": "crash_unpaid", "updated_at": "2027-01-10T00:47:24.594300Z", "next_action": "send", "next_run_at": "2027-01-10T00:47:24.594300Z", "amount_minor": 3000, "provider_key": "zbdwnoxgewhipbi5rhbziasiuhq6njkprnjah3ezqpdey5ij5v5a", "operation_key": "crash_unpaid"}','2027-01-10 00:47:24.594300',0,'2027-01-10 00:47:24.603137',NULL,NULL,NULL,NULL);
DELETE FROM outflows;
INSERT INTO outflows (`id`,`provider`,`provider_account`,`kind`,`reference`,`caller`,`payment_id`,`provider_payment_id`,`other_payment_id`,`job_id`,`assigned`,`amount_minor`,`currency`,`source`,`state`,`proven`,`overruled`,`hint`,`hint_refutable`,`hinted_at`,`denials`,`overdue`,`watched`,`attempt`,`next_lookup_at`,`created_no_later_than`,`counted_at`,`confirmed_at`,`booked_at`,`reversed_at`) VALUES
(1,'stripe','acct_1/test','refund','re_0','shop','paid',NULL,NULL,1,0,3000,'EUR','send','confirmed','succeeded',0,NULL,0,NULL,0,0,0,0,NULL,NULL,'2027-01-10 00:47:05.676860','2027-01-10 00:47:05.676860','2027-01-10 00:47:05.676860',NULL),
(2,'stripe','acct_1/test','refund','re_1','shop','erased',NULL,NULL,2,0,3000,'EUR','send','confirmed','succeeded',0,NULL,0,NULL,0,0,0,0,NULL,NULL,'2027-01-10 00:47:06.057869','2027-01-10 00:47:06.057869','2027-01-10 00:47:06.057869',NULL),
(3,'stripe','acct_1/test','refund','re_2','shop','returned',NULL,NULL,5,0,3000,'EUR','send','reversed','failed',0,NULL,0,NULL,0,0,0,3,NULL,'2027-01-10 00:47:06.988938','2027-01-10 00:47:06.988938','2027-01-10 00:47:06.988938','2027-01-10 00:47:06.988938','2027-01-10 00:47:07.150166'),
(4,'stripe','acct_1/test','refund','re_3','shop','returned_payout',NULL,NULL,6,0,3000,'EUR','send','reversed','failed',0,NULL,0,NULL,0,0,0,3,NULL,'2027-01-10 00:47:07.500174','2027-01-10 00:47:07.500174','2027-01-10 00:47:07.500174','2027-01-10 00:47:07.500174','2027-01-10 00:47:07.680638'),
(5,'stripe','acct_1/test','transfer','resolution-1','shop','returned_payout',NULL,NULL,6,0,3000,'EUR','operator','confirmed',NULL,1,NULL,0,NULL,0,0,1,2,NULL,'2027-01-10 00:47:08.150095','2027-01-10 00:47:08.150095','2027-01-10 00:47:08.367874',NULL,NULL),
(6,'stripe','acct_1/test','transfer','resolution-2','shop','manual_payout',NULL,NULL,7,0,3000,'EUR','operator','confirmed',NULL,1,NULL,0,NULL,0,0,1,2,NULL,'2027-01-10 00:47:08.990053','2027-01-10 00:47:08.990053','2027-01-10 00:47:09.124473',NULL,NULL),
(7,'stripe','acct_1/test','refund','re_4','shop','already_paid','pi_already_paid','ch_already_paid',NULL,0,3000,'EUR','event','confirmed','succeeded',0,NULL,0,NULL,0,0,1,5,'2027-01-10 00:57:09.782142','2027-01-10 00:47:09.230316','2027-01-10 00:47:09.230316','2027-01-10 00:47:09.336746',NULL,NULL),
(8,'stripe','acct_1/test','refund','re_5','shop','reused_key',NULL,NULL,9,0,3000,'EUR','send','confirmed','succeeded',0,NULL,0,NULL,0,0,0,0,NULL,NULL,'2027-01-10 00:47:09.892776','2027-01-10 00:47:09.892776','2027-01-10 00:47:09.892776',NULL),
(9,'stripe','acct_1/test','refund','re_6','shop','open_case',NULL,NULL,14,0,3000,'EUR','send','confirmed','succeeded',0,NULL,0,NULL,0,0,0,0,NULL,NULL,'2027-01-10 00:47:11.926826','2027-01-10 00:47:11.926826','2027-01-10 00:47:11.926826',NULL),
(10,'stripe','acct_1/test','refund','re_7','shop','open_case','pi_open_case','ch_open_case',NULL,0,3000,'EUR','event','confirmed','succeeded',0,NULL,0,NULL,0,0,0,3,NULL,'2027-01-10 00:47:12.001257','2027-01-10 00:47:12.001257','2027-01-10 00:47:12.138558',NULL,NULL),
(11,'stripe','acct_1/test','refund','re_8','shop','accepted_case',NULL,NULL,15,0,3000,'EUR','send','confirmed','succeeded',0,NULL,0,NULL,0,0,0,0,NULL,NULL,'2027-01-10 00:47:12.516214','2027-01-10 00:47:12.516214','2027-01-10 00:47:12.516214',NULL),
(12,'stripe','acct_1/test','refund','re_9','shop','accepted_case','pi_accepted_case','ch_accepted_case',NULL,0,3000,'EUR','event','confirmed','succeeded',0,NULL,0,NULL,0,0,0,3,NULL,'2027-01-10 00:47:12.619300','2027-01-10 00:47:12.619300','2027-01-10 00:47:12.740429',NULL,NULL),
(13,'stripe','acct_1/test','refund','re_unknown',NULL,NULL,NULL,NULL,NULL,0,500,'EUR','settlement','reversed',NULL,0,NULL,0,NULL,0,0,0,3,NULL,'2027-01-10 00:47:13.290643','2027-01-10 00:47:13.290643',NULL,NULL,'2027-01-10 00:47:13.408465'),
(14,'stripe','acct_1/test','refund','re_10','shop','other_amount',NULL,NULL,19,0,3001,'EUR','send','confirmed','succeeded',0,NULL,0,NULL,0,0,0,7,NULL,'2027-01-10 00:47:14.751905','2027-01-10 00:47:14.751905','2027-01-10 00:47:14.992756',NULL,NULL),
(15,'stripe','acct_1/test','refund','re_11','shop','duplicate','pi_duplicate','ch_duplicate',NULL,0,3000,'EUR','event','confirmed','succeeded',0,NULL,0,NULL,0,0,0,3,NULL,'2027-01-10 00:47:15.381510','2027-01-10 00:47:15.381510','2027-01-10 00:47:15.472527',NULL,NULL),
(16,'stripe','acct_1/test','refund','re_12','shop','proposed','pi_proposed','ch_proposed',NULL,0,3000,'EUR','event','confirmed','succeeded',0,NULL,0,NULL,0,0,0,2,NULL,'2027-01-10 00:47:15.651135','2027-01-10 00:47:15.651135','2027-01-10 00:47:15.740243',NULL,NULL),
(17,'stripe','acct_1/test','refund','re_13','shop','pending',NULL,NULL,24,0,3000,'EUR','send','confirmed','pending',0,NULL,0,NULL,0,0,0,4,'2027-01-10 00:57:16.460335','2027-01-10 00:47:16.332515','2027-01-10 00:47:16.332515','2027-01-10 00:47:16.332515',NULL,NULL),
(18,'stripeuk','acct_2/test','refund','re_0','shop','both_owed','pi_both_owed','ch_both_owed',NULL,0,3000,'EUR','event','confirmed','succeeded',0,NULL,0,NULL,0,0,0,3,NULL,'2027-01-10 00:47:16.576394','2027-01-10 00:47:16.576394','2027-01-10 00:47:16.702643',NULL,NULL),
(19,'stripeuk','acct_2/test','refund','re_1','shop','known_history','pi_known_history','ch_known_history',30,0,3000,'EUR','history','confirmed','succeeded',0,NULL,0,NULL,0,0,0,3,NULL,'2027-01-10 00:47:17.547443','2027-01-10 00:47:17.584142','2027-01-10 00:47:17.620950','2027-01-10 00:47:17.547443',NULL),
(20,'stripe','acct_1/test','refund','re_14','shop','line_paid',NULL,NULL,32,0,3000,'EUR','send','confirmed','succeeded',0,NULL,0,NULL,0,0,0,0,NULL,NULL,'2027-01-10 00:47:18.725850','2027-01-10 00:47:18.725850','2027-01-10 00:47:18.725850',NULL),
(21,'stripe','acct_1/test','refund','re_15','shop','line_corrected',NULL,NULL,33,0,3000,'EUR','send','confirmed','succeeded',0,NULL,0,NULL,0,0,0,0,NULL,NULL,'2027-01-10 00:47:21.956471','2027-01-10 00:47:21.956471','2027-01-10 00:47:21.956471',NULL);
DELETE FROM payments;
INSERT INTO payments (`caller`,`payment_id`,`second_id`,`id_from_file`,`amount_from_file`,`provider`,`provider_account`,`provider_payment_id`,`seller`,`currency`,`captured_minor`,`id_corrected_at`,`reserved_minor`,`refunded_minor`,`external_minor`,`excess_minor`,`provider_limit_minor`,`unrefundable_minor`,`marked_disputed`,`dispute_open`,`read_due_at`,`read_version`,`only_ordinary_refunds`,`created_at`,`registered_provider_id`,`can_sum_refunds`) VALUES
('shop','accepted_case',NULL,0,0,'stripe','acct_1/test','pi_accepted_case',NULL,'EUR',10000,NULL,0,3000,3000,0,NULL,0,0,0,NULL,1,0,'2027-01-10 00:47:12.291371',NULL,0),
('shop','already_paid',NULL,0,0,'stripe','acct_1/test','pi_already_paid',NULL,'EUR',10000,NULL,0,0,3000,0,NULL,0,0,0,NULL,0,0,'2027-01-10 00:47:09.162778',NULL,0),
('shop','approved',NULL,0,0,'stripeuk','acct_2/test','pi_approved',NULL,'EUR',10000,NULL,7000,0,0,0,NULL,0,0,0,NULL,0,1,'2027-01-10 00:47:17.245955',NULL,1),
('shop','both_owed',NULL,0,0,'stripeuk','acct_2/test','pi_both_owed',NULL,'EUR',10000,NULL,3000,0,3000,0,NULL,0,0,0,NULL,0,0,'2027-01-10 00:47:16.495316',NULL,1),
('shop','by_operator',NULL,0,0,'stripeuk','acct_2/test','pi_by_operator',NULL,'EUR',10000,NULL,3000,0,0,0,NULL,0,0,0,NULL,0,0,'2027-01-10 00:47:17.380284',NULL,0),
('shop','cancelled',NULL,0,0,'stripeuk','acct_2/test','pi_cancelled',NULL,'EUR',10000,NULL,0,0,0,0,NULL,0,0,0,NULL,0,1,'2027-01-10 00:47:17.170165',NULL,1),
('shop','cancelled_first',NULL,0,0,'stripe','acct_1/test','pi_cancelled_first',NULL,'EUR',10000,NULL,0,0,0,0,NULL,0,0,0,NULL,0,1,'2027-01-10 00:47:06.835945',NULL,1),
('shop','captured_less',NULL,0,0,'stripe','acct_1/test','pi_captured_less',NULL,'EUR',10000,NULL,3000,0,0,0,NULL,0,0,0,NULL,0,1,'2027-01-10 00:47:15.131419',NULL,1),
('shop','crash_paid',NULL,0,0,'stripe','acct_1/test','pi_crash_paid',NULL,'EUR',10000,NULL,3000,0,0,0,NULL,0,0,0,NULL,0,1,'2027-01-10 00:47:24.532298',NULL,1),
('shop','crash_unpaid',NULL,0,0,'stripe','acct_1/test','pi_crash_unpaid',NULL,'EUR',10000,NULL,3000,0,0,0,NULL,0,0,0,NULL,0,1,'2027-01-10 00:47:24.580673',NULL,1),
('shop','dismissed',NULL,0,0,'stripe','acct_1/test','pi_dismissed',NULL,'EUR',10000,NULL,0,0,0,0,NULL,0,0,0,NULL,0,1,'2027-01-10 00:47:11.483763',NULL,1),
('shop','disputed',NULL,0,0,'stripe','acct_1/test','pi_disputed',NULL,'EUR',10000,NULL,3000,0,0,0,NULL,0,1,0,NULL,0,1,'2027-01-10 00:47:16.026757',NULL,1),
('shop','duplicate',NULL,0,0,'stripe','acct_1/test','pi_duplicate',NULL,'EUR',10000,NULL,3000,0,3000,0,NULL,0,0,0,NULL,0,0,'2027-01-10 00:47:15.343398',NULL,1),
('shop','erased',NULL,0,0,'stripe','acct_1/test','pi_erased',NULL,'EUR',10000,NULL,0,3000,0,0,NULL,0,0,0,NULL,0,1,'2027-01-10 00:47:05.816137',NULL,1),
('shop','failed',NULL,0,0,'stripe','acct_1/test','pi_failed',NULL,'EUR',10000,NULL,0,0,0,0,NULL,0,0,0,NULL,0,1,'2027-01-10 00:47:06.301181',NULL,1),
('shop','known_history',NULL,0,0,'stripeuk','acct_2/test','pi_known_history',NULL,'EUR',10000,NULL,3000,3000,0,0,NULL,0,0,0,NULL,0,1,'2027-01-10 00:47:17.579372',NULL,1),
('shop','line_cancelled',NULL,0,0,'stripeuk','acct_2/test','pi_line_cancelled',NULL,'EUR',10000,NULL,0,0,0,0,NULL,0,0,0,NULL,0,1,'2027-01-10 00:47:22.309497',NULL,1),
('shop','line_corrected',NULL,0,0,'stripe','acct_1/test','pi_line_corrected',NULL,'EUR',10000,NULL,0,3000,0,0,NULL,0,0,0,NULL,0,0,'2027-01-10 00:47:19.688590',NULL,0),
('shop','line_paid',NULL,0,0,'stripe','acct_1/test','pi_line_paid',NULL,'EUR',10000,NULL,0,3000,0,0,NULL,0,0,0,NULL,0,0,'2027-01-10 00:47:17.690853',NULL,0),
('shop','line_unapproved',NULL,0,0,'stripe','acct_1/test','pi_line_unapproved',NULL,'EUR',10000,NULL,0,0,0,0,NULL,0,0,0,NULL,0,1,'2027-01-10 00:47:19.077401',NULL,1),
('shop','low_balance',NULL,0,0,'stripe','acct_1/test','pi_low_balance',NULL,'EUR',10000,NULL,3000,0,0,0,NULL,0,0,0,NULL,0,1,'2027-01-10 00:47:13.774495',NULL,1),
('shop','manual_payout',NULL,0,0,'stripe','acct_1/test','pi_manual_payout',NULL,'EUR',10000,NULL,0,0,3000,0,NULL,0,0,0,NULL,0,0,'2027-01-10 00:47:08.431579',NULL,0),
('shop','needs_approval',NULL,0,0,'stripe','acct_1/test','pi_needs_approval',NULL,'EUR',10000,NULL,7000,0,0,0,NULL,0,0,0,NULL,0,1,'2027-01-10 00:47:11.546662',NULL,1),
('shop','not_approved',NULL,0,0,'stripe','acct_1/test','pi_not_approved',NULL,'EUR',10000,NULL,0,0,0,0,NULL,0,0,0,NULL,0,1,'2027-01-10 00:47:11.582602',NULL,1),
('shop','not_found',NULL,0,0,'stripe','acct_1/test','pi_not_found',NULL,'EUR',10000,NULL,3000,0,0,0,NULL,0,0,0,NULL,0,1,'2027-01-10 00:47:14.062623',NULL,1),
('shop','odd_decline',NULL,0,0,'stripe','acct_1/test','pi_odd_decline',NULL,'EUR',10000,NULL,3000,0,0,0,NULL,0,0,0,NULL,0,1,'2027-01-10 00:47:14.320729',NULL,1),
('shop','open_case',NULL,0,0,'stripe','acct_1/test','pi_open_case',NULL,'EUR',10000,NULL,0,3000,3000,0,NULL,0,0,0,NULL,1,0,'2027-01-10 00:47:11.763309',NULL,0),
('shop','other_amount',NULL,0,0,'stripe','acct_1/test','pi_other_amount',NULL,'EUR',10000,NULL,3000,0,1,0,NULL,0,0,0,NULL,0,0,'2027-01-10 00:47:14.597977',NULL,0),
('shop','paid',NULL,0,0,'stripe','acct_1/test','pi_paid',NULL,'EUR',10000,NULL,0,3000,0,0,NULL,0,0,0,NULL,0,1,'2027-01-10 00:47:03.699903',NULL,1),
('shop','pending',NULL,0,0,'stripe','acct_1/test','pi_pending',NULL,'EUR',10000,NULL,3000,0,0,0,NULL,0,0,0,NULL,0,1,'2027-01-10 00:47:16.087640',NULL,1),
('shop','proposed',NULL,0,0,'stripe','acct_1/test','pi_proposed',NULL,'EUR',10000,NULL,3000,0,3000,0,NULL,0,0,0,NULL,0,0,'2027-01-10 00:47:15.629496',NULL,1),
('shop','ready',NULL,0,0,'stripeuk','acct_2/test','pi_ready',NULL,'EUR',10000,NULL,3000,0,0,0,NULL,0,0,0,NULL,0,1,'2027-01-10 00:47:17.113401',NULL,1),
('shop','returned',NULL,0,0,'stripe','acct_1/test','pi_returned',NULL,'EUR',10000,NULL,0,0,0,0,NULL,0,0,0,NULL,1,1,'2027-01-10 00:47:06.850905',NULL,1),
('shop','returned_payout',NULL,0,0,'stripe','acct_1/test','pi_returned_payout',NULL,'EUR',10000,NULL,0,0,3000,0,NULL,0,0,0,NULL,1,0,'2027-01-10 00:47:07.269754',NULL,0),
('shop','reused_key',NULL,0,0,'stripe','acct_1/test','pi_reused_key',NULL,'EUR',10000,NULL,0,3000,0,0,NULL,0,0,0,NULL,0,1,'2027-01-10 00:47:09.684443',NULL,1),
('shop','ticket_1',NULL,0,0,'stripeuk','acct_2/test','pi_ticket_1',NULL,'EUR',10000,NULL,2000,0,0,0,NULL,0,0,0,NULL,0,0,'2027-01-10 00:47:23.449930',NULL,0),
('shop','ticket_10',NULL,0,0,'stripeuk','acct_2/test','pi_ticket_10',NULL,'EUR',10000,NULL,2000,0,0,0,NULL,0,0,0,NULL,0,0,'2027-01-10 00:47:23.633596',NULL,0),
('shop','ticket_11',NULL,0,0,'stripeuk','acct_2/test','pi_ticket_11',NULL,'EUR',10000,NULL,0,0,0,0,NULL,0,0,0,NULL,0,1,'2027-01-10 00:47:23.651617',NULL,1),
('shop','ticket_2',NULL,0,0,'stripeuk','acct_2/test','pi_ticket_2',NULL,'EUR',10000,NULL,2000,0,0,0,NULL,0,0,0,NULL,0,0,'2027-01-10 00:47:23.488347',NULL,0),
('shop','ticket_3',NULL,0,0,'stripeuk','acct_2/test','pi_ticket_3',NULL,'EUR',10000,NULL,2000,0,0,0,NULL,0,0,0,NULL,0,0,'2027-01-10 00:47:23.514501',NULL,0),
('shop','ticket_4',NULL,0,0,'stripeuk','acct_2/test','pi_ticket_4',NULL,'EUR',10000,NULL,2000,0,0,0,NULL,0,0,0,NULL,0,0,'2027-01-10 00:47:23.531092',NULL,0),
('shop','ticket_5',NULL,0,0,'stripeuk','acct_2/test','pi_ticket_5',NULL,'EUR',10000,NULL,2000,0,0,0,NULL,0,0,0,NULL,0,0,'2027-01-10 00:47:23.542590',NULL,0),
('shop','ticket_6',NULL,0,0,'stripeuk','acct_2/test','pi_ticket_6',NULL,'EUR',10000,NULL,2000,0,0,0,NULL,0,0,0,NULL,0,0,'2027-01-10 00:47:23.554919',NULL,0),
('shop','ticket_7',NULL,0,0,'stripeuk','acct_2/test','pi_ticket_7',NULL,'EUR',10000,NULL,2000,0,0,0,NULL,0,0,0,NULL,0,0,'2027-01-10 00:47:23.568682',NULL,0),
('shop','ticket_8',NULL,0,0,'stripeuk','acct_2/test','pi_ticket_8',NULL,'EUR',10000,NULL,2000,0,0,0,NULL,0,0,0,NULL,0,0,'2027-01-10 00:47:23.581228',NULL,0),
('shop','ticket_9',NULL,0,0,'stripeuk','acct_2/test','pi_ticket_9',NULL,'EUR',10000,NULL,2000,0,0,0,NULL,0,0,0,NULL,0,0,'2027-01-10 00:47:23.600450',NULL,0),
('shop','too_large',NULL,0,0,'stripe','acct_1/test','pi_too_large',NULL,'EUR',10000,NULL,0,0,0,0,NULL,0,0,0,NULL,0,1,'2027-01-10 00:47:06.665762',NULL,1);
DELETE FROM provider_controls;
INSERT INTO provider_controls (`provider`,`sends_paused`,`pause_reason`,`requests_per_second`,`changed_by`,`changed_at`,`topped_up_at`,`topped_up_by`,`slowed_until`,`breaker_opened_at`,`breaker_failed_probes`,`breaker_probe_at`,`breaker_probe_job_id`) VALUES
('stripeuk',1,'test',NULL,'operator','2027-01-10 00:47:16.883848',NULL,NULL,NULL,NULL,0,NULL,NULL);
DELETE FROM provider_observations;
INSERT INTO provider_observations (`id`,`provider`,`provider_account`,`dedup_key`,`kind`,`job_id`,`attempt`,`provider_key`,`provider_refund_id`,`outcome`,`detail`,`reason`,`review_reason`,`replayed`,`status_word`,`amount_minor`,`currency`,`bank_reference`,`is_proof`,`payload`,`received_at`,`content_since`) VALUES
(1,'stripe','acct_1/test','send/598686a9-e955-3f46-9390-04d504c20e40','send',1,1,'hfd3zfncevm76i7guampt3yncrti4frwbxxu2dhvi4qtbsqnocra','re_0','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,1,'{"id":"re_0","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_paid","charge":"ch_paid","metadata":{"operation_key":"paid","provider_key":"hfd3zfncevm76i7guampt3yncrti4frwbxxu2dhvi4qtbsqnocra"},"status":"succeeded"}','2027-01-10 00:47:05.564301','2027-01-10 00:47:05.564301'),
(2,'stripe','acct_1/test','event/acct_1/test/evt_0','event',1,NULL,'hfd3zfncevm76i7guampt3yncrti4frwbxxu2dhvi4qtbsqnocra','re_0','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_0","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_paid","charge":"ch_paid","metadata":{"operation_key":"paid","provider_key":"hfd3zfncevm76i7guampt3yncrti4frwbxxu2dhvi4qtbsqnocra"},"status":"succeeded"}','2027-01-10 00:47:05.661282','2027-01-10 00:47:05.661282'),
(3,'stripe','acct_1/test','send/da85dcdb-3b5a-3404-b34c-a07e5e887883','send',2,1,'dv3emsaaqkbt7eaptjgv25bgxi5dbxifp37zccgw6ly767l7kuxq','re_1','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,1,'[erased]','2027-01-10 00:47:06.020771',NULL),
(4,'stripe','acct_1/test','event/acct_1/test/evt_1','event',2,NULL,'dv3emsaaqkbt7eaptjgv25bgxi5dbxifp37zccgw6ly767l7kuxq','re_1','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'[erased]','2027-01-10 00:47:06.041886',NULL),
(5,'stripe','acct_1/test','send/9c8f5555-bddd-332b-9dd5-2e484bbd4c5c','send',3,1,'cbik6exqqzhtdp2i72qaba5pvhy357spsiz7sftnlmme7ahnsc4q',NULL,'declined','expired_card',NULL,NULL,0,'http_400',NULL,NULL,NULL,1,'{"type":"invalid_request_error","code":"expired_card"}','2027-01-10 00:47:06.505058','2027-01-10 00:47:06.505058'),
(6,'stripe','acct_1/test','send/e8bd3c1c-9c65-3a75-b300-6fd068c74704','send',5,1,'nwrevulk7r7fmxojrzxz2nsd4sn5u4l74cypqbkvgxa2ozqhtkjq','re_2','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,1,'{"id":"re_2","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_returned","charge":"ch_returned","metadata":{"operation_key":"returned","provider_key":"nwrevulk7r7fmxojrzxz2nsd4sn5u4l74cypqbkvgxa2ozqhtkjq"},"status":"succeeded"}','2027-01-10 00:47:06.955528','2027-01-10 00:47:06.955528'),
(7,'stripe','acct_1/test','event/acct_1/test/evt_2','event',5,NULL,'nwrevulk7r7fmxojrzxz2nsd4sn5u4l74cypqbkvgxa2ozqhtkjq','re_2','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_2","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_returned","charge":"ch_returned","metadata":{"operation_key":"returned","provider_key":"nwrevulk7r7fmxojrzxz2nsd4sn5u4l74cypqbkvgxa2ozqhtkjq"},"status":"succeeded"}','2027-01-10 00:47:06.979222','2027-01-10 00:47:06.979222'),
(8,'stripe','acct_1/test','event/acct_1/test/evt_3','event',5,NULL,'nwrevulk7r7fmxojrzxz2nsd4sn5u4l74cypqbkvgxa2ozqhtkjq','re_2','failed','failed',NULL,NULL,0,'failed',3000,'EUR',NULL,0,'{"id":"re_2","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_returned","charge":"ch_returned","metadata":{"operation_key":"returned","provider_key":"nwrevulk7r7fmxojrzxz2nsd4sn5u4l74cypqbkvgxa2ozqhtkjq"},"status":"failed"}','2027-01-10 00:47:07.049922','2027-01-10 00:47:07.049922'),
(9,'stripe','acct_1/test','outflow/3bda056c-e4e2-4d4b-89dc-1599cc5450f6','lookup',5,NULL,'nwrevulk7r7fmxojrzxz2nsd4sn5u4l74cypqbkvgxa2ozqhtkjq','re_2','failed','failed',NULL,NULL,0,'failed',3000,'EUR',NULL,1,'{"id":"re_2","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_returned","charge":"ch_returned","metadata":{"operation_key":"returned","provider_key":"nwrevulk7r7fmxojrzxz2nsd4sn5u4l74cypqbkvgxa2ozqhtkjq"},"status":"failed"}','2027-01-10 00:47:07.173133','2027-01-10 00:47:07.173133'),
(10,'stripe','acct_1/test','send/7693818a-6d58-3325-9d6c-8a59e4d99f08','send',6,1,'5j25x2oaadvenex4esz3iqsd2cwb6kj5g3wsueyyjvydk4c4yeha','re_3','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,1,'{"id":"re_3","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_returned_payout","charge":"ch_returned_payout","metadata":{"operation_key":"returned_payout","provider_key":"5j25x2oaadvenex4esz3iqsd2cwb6kj5g3wsueyyjvydk4c4yeha"},"status":"succeeded"}','2027-01-10 00:47:07.459391','2027-01-10 00:47:07.459391'),
(11,'stripe','acct_1/test','event/acct_1/test/evt_4','event',6,NULL,'5j25x2oaadvenex4esz3iqsd2cwb6kj5g3wsueyyjvydk4c4yeha','re_3','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_3","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_returned_payout","charge":"ch_returned_payout","metadata":{"operation_key":"returned_payout","provider_key":"5j25x2oaadvenex4esz3iqsd2cwb6kj5g3wsueyyjvydk4c4yeha"},"status":"succeeded"}','2027-01-10 00:47:07.483083','2027-01-10 00:47:07.483083'),
(12,'stripe','acct_1/test','event/acct_1/test/evt_5','event',6,NULL,'5j25x2oaadvenex4esz3iqsd2cwb6kj5g3wsueyyjvydk4c4yeha','re_3','failed','failed',NULL,NULL,0,'failed',3000,'EUR',NULL,0,'{"id":"re_3","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_returned_payout","charge":"ch_returned_payout","metadata":{"operation_key":"returned_payout","provider_key":"5j25x2oaadvenex4esz3iqsd2cwb6kj5g3wsueyyjvydk4c4yeha"},"status":"failed"}','2027-01-10 00:47:07.619267','2027-01-10 00:47:07.619267'),
(13,'stripe','acct_1/test','outflow/3e602f22-ae94-45de-9e16-283598d01ca0','lookup',6,NULL,'5j25x2oaadvenex4esz3iqsd2cwb6kj5g3wsueyyjvydk4c4yeha','re_3','failed','failed',NULL,NULL,0,'failed',3000,'EUR',NULL,1,'{"id":"re_3","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_returned_payout","charge":"ch_returned_payout","metadata":{"operation_key":"returned_payout","provider_key":"5j25x2oaadvenex4esz3iqsd2cwb6kj5g3wsueyyjvydk4c4yeha"},"status":"failed"}','2027-01-10 00:47:07.691053','2027-01-10 00:47:07.691053'),
(14,'stripe','acct_1/test','send/42437069-ae09-3db4-b7d5-bd4d1b12ca93','send',7,1,'b5gowqx7xyb7ie7umv6nugp4p2fxeowqag4wrvshaticgup5urqq',NULL,'declined','expired_card',NULL,NULL,0,'http_400',NULL,NULL,NULL,1,'{"type":"invalid_request_error","code":"expired_card"}','2027-01-10 00:47:08.686871','2027-01-10 00:47:08.686871'),
(15,'stripe','acct_1/test','event/acct_1/test/evt_6','event',NULL,NULL,NULL,'re_4','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_4","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_already_paid","charge":"ch_already_paid","metadata":{},"status":"succeeded"}','2027-01-10 00:47:09.217448','2027-01-10 00:47:09.217448'),
(16,'stripe','acct_1/test','outflow/830f03a5-3ba1-4efb-bfab-608727f5eb2d','lookup',NULL,NULL,NULL,'re_4','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_4","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_already_paid","charge":"ch_already_paid","metadata":{},"status":"succeeded"}','2027-01-10 00:47:09.351175','2027-01-10 00:47:09.351175'),
(17,'stripe','acct_1/test','send/87048fd9-0e34-3621-9eb3-8addcbbc5b0c','send',9,1,'dtxgwrxnkmif6ergploxssn4qvxkgd776bienygvxpis5nsxgxeq','re_5','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,1,'{"id":"re_5","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_reused_key","charge":"ch_reused_key","metadata":{"operation_key":"reused_key","provider_key":"dtxgwrxnkmif6ergploxssn4qvxkgd776bienygvxpis5nsxgxeq"},"status":"succeeded"}','2027-01-10 00:47:09.837136','2027-01-10 00:47:09.837136'),
(18,'stripe','acct_1/test','event/acct_1/test/evt_7','event',9,NULL,'dtxgwrxnkmif6ergploxssn4qvxkgd776bienygvxpis5nsxgxeq','re_5','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_5","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_reused_key","charge":"ch_reused_key","metadata":{"operation_key":"reused_key","provider_key":"dtxgwrxnkmif6ergploxssn4qvxkgd776bienygvxpis5nsxgxeq"},"status":"succeeded"}','2027-01-10 00:47:09.866918','2027-01-10 00:47:09.866918'),
(19,'stripe','acct_1/test','send/8109153a-38f4-3620-b521-0be083bbe52b','send',14,1,'4kxmn5nq2bdo3j6khnbhhaxzop4mzc6sbbwfdxkrhuqnrkmwjwsq','re_6','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,1,'{"id":"re_6","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_open_case","charge":"ch_open_case","metadata":{"operation_key":"open_case","provider_key":"4kxmn5nq2bdo3j6khnbhhaxzop4mzc6sbbwfdxkrhuqnrkmwjwsq"},"status":"succeeded"}','2027-01-10 00:47:11.893527','2027-01-10 00:47:11.893527'),
(20,'stripe','acct_1/test','event/acct_1/test/evt_8','event',14,NULL,'4kxmn5nq2bdo3j6khnbhhaxzop4mzc6sbbwfdxkrhuqnrkmwjwsq','re_6','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_6","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_open_case","charge":"ch_open_case","metadata":{"operation_key":"open_case","provider_key":"4kxmn5nq2bdo3j6khnbhhaxzop4mzc6sbbwfdxkrhuqnrkmwjwsq"},"status":"succeeded"}','2027-01-10 00:47:11.916147','2027-01-10 00:47:11.916147'),
(21,'stripe','acct_1/test','event/acct_1/test/evt_9','event',NULL,NULL,NULL,'re_7','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_7","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_open_case","charge":"ch_open_case","metadata":{},"status":"succeeded"}','2027-01-10 00:47:11.990122','2027-01-10 00:47:11.990122'),
(22,'stripe','acct_1/test','outflow/a5891db0-0656-4344-8ba3-a99ba7afe090','lookup',NULL,NULL,NULL,'re_7','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_7","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_open_case","charge":"ch_open_case","metadata":{},"status":"succeeded"}','2027-01-10 00:47:12.149137','2027-01-10 00:47:12.149137'),
(23,'stripe','acct_1/test','send/fd895498-2e26-3182-b45d-5d85a2aa4646','send',15,1,'wenf4t6nrm2g3srxs6o6v3lxjio2muozebt4btvvehvzxasb7h2q','re_8','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,1,'{"id":"re_8","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_accepted_case","charge":"ch_accepted_case","metadata":{"operation_key":"accepted_case","provider_key":"wenf4t6nrm2g3srxs6o6v3lxjio2muozebt4btvvehvzxasb7h2q"},"status":"succeeded"}','2027-01-10 00:47:12.476195','2027-01-10 00:47:12.476195'),
(24,'stripe','acct_1/test','event/acct_1/test/evt_10','event',15,NULL,'wenf4t6nrm2g3srxs6o6v3lxjio2muozebt4btvvehvzxasb7h2q','re_8','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_8","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_accepted_case","charge":"ch_accepted_case","metadata":{"operation_key":"accepted_case","provider_key":"wenf4t6nrm2g3srxs6o6v3lxjio2muozebt4btvvehvzxasb7h2q"},"status":"succeeded"}','2027-01-10 00:47:12.484921','2027-01-10 00:47:12.484921'),
(25,'stripe','acct_1/test','event/acct_1/test/evt_11','event',NULL,NULL,NULL,'re_9','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_9","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_accepted_case","charge":"ch_accepted_case","metadata":{},"status":"succeeded"}','2027-01-10 00:47:12.615072','2027-01-10 00:47:12.615072'),
(26,'stripe','acct_1/test','outflow/da7eddac-15ce-4e46-a10f-bb3e9df8897b','lookup',NULL,NULL,NULL,'re_9','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_9","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_accepted_case","charge":"ch_accepted_case","metadata":{},"status":"succeeded"}','2027-01-10 00:47:12.751059','2027-01-10 00:47:12.751059'),
(27,'stripe','acct_1/test','settlement/7351427390127e175426334040a5762c326e9790b7fc9c4253dc4f30c3d15c3d','settlement',NULL,NULL,NULL,'re_unknown','succeeded',NULL,NULL,NULL,0,'succeeded',500,'EUR',NULL,0,'{}','2027-01-10 00:47:13.281003','2027-01-10 00:47:13.281003'),
(28,'stripe','acct_1/test','send/9ffacec5-e337-397a-87fb-84e24814fb0c','send',16,1,'wdyvgpqbtd6lhdtzvmijnzb77q337xtde3vj7imrlkivyhzvfowq',NULL,'declined','balance_insufficient',NULL,'insufficient_balance',0,'http_400',NULL,NULL,NULL,1,'{"type":"invalid_request_error","code":"balance_insufficient"}','2027-01-10 00:47:13.943247','2027-01-10 00:47:13.943247'),
(29,'stripe','acct_1/test','send/574db6ab-0d91-3bb5-a966-cc25ca77ae03','send',17,1,'3jtgdb6nzdrvoko3a4tqxwgmporzpxs2jrqc7ft3rwhbhoilcjxa',NULL,'declined','resource_missing',NULL,'fix_and_resend',0,'http_400',NULL,NULL,NULL,1,'{"type":"invalid_request_error","code":"resource_missing"}','2027-01-10 00:47:14.210456','2027-01-10 00:47:14.210456'),
(30,'stripe','acct_1/test','send/f9d51b1d-0153-3331-8cae-1182bca3065a','send',18,1,'h7oxavajmmeebuaaahi5robb5rsjvupm3tsl4bfdcci7a475qmlq',NULL,'declined','unheard_of',NULL,'decline_unclear',0,'http_400',NULL,NULL,NULL,1,'{"type":"invalid_request_error","code":"unheard_of"}','2027-01-10 00:47:14.462048','2027-01-10 00:47:14.462048'),
(31,'stripe','acct_1/test','send/06f9a900-ff23-3791-891c-b7cced754f69','send',19,1,'bjtpsns6fiyqnhl5xkopnzn6twbsklmpcjls5g7r4uqil33ac7wa','re_10','mismatch','amount 30.01 EUR (re_10, succeeded)',NULL,NULL,0,'succeeded',3001,'EUR',NULL,1,'{"id":"re_10","object":"refund","amount":3001,"currency":"eur","payment_intent":"pi_other_amount","charge":"ch_other_amount","metadata":{"operation_key":"other_amount","provider_key":"bjtpsns6fiyqnhl5xkopnzn6twbsklmpcjls5g7r4uqil33ac7wa"},"status":"succeeded"}','2027-01-10 00:47:14.743372','2027-01-10 00:47:14.743372'),
(32,'stripe','acct_1/test','event/acct_1/test/evt_12','event',19,NULL,'bjtpsns6fiyqnhl5xkopnzn6twbsklmpcjls5g7r4uqil33ac7wa','re_10','mismatch','amount 30.01 EUR (re_10, succeeded)',NULL,NULL,0,'succeeded',3001,'EUR',NULL,0,'{"id":"re_10","object":"refund","amount":3001,"currency":"eur","payment_intent":"pi_other_amount","charge":"ch_other_amount","metadata":{"operation_key":"other_amount","provider_key":"bjtpsns6fiyqnhl5xkopnzn6twbsklmpcjls5g7r4uqil33ac7wa"},"status":"succeeded"}','2027-01-10 00:47:14.785145','2027-01-10 00:47:14.785145'),
(33,'stripe','acct_1/test','lookup/cf466ce0-2db8-3b4c-9c56-30c2ee2018d1','lookup',19,2,'bjtpsns6fiyqnhl5xkopnzn6twbsklmpcjls5g7r4uqil33ac7wa','re_10','mismatch','amount 30.01 EUR (re_10, succeeded)',NULL,NULL,0,'succeeded',3001,'EUR',NULL,1,'{"id":"re_10","object":"refund","amount":3001,"currency":"eur","payment_intent":"pi_other_amount","charge":"ch_other_amount","metadata":{"operation_key":"other_amount","provider_key":"bjtpsns6fiyqnhl5xkopnzn6twbsklmpcjls5g7r4uqil33ac7wa"},"status":"succeeded"}','2027-01-10 00:47:14.962210','2027-01-10 00:47:14.962210'),
(34,'stripe','acct_1/test','outflow/2172a8dc-48c0-43e8-ad59-a898ae7cdff5','lookup',19,NULL,'bjtpsns6fiyqnhl5xkopnzn6twbsklmpcjls5g7r4uqil33ac7wa','re_10','mismatch','amount 30.01 EUR (re_10, succeeded)',NULL,NULL,0,'succeeded',3001,'EUR',NULL,1,'{"id":"re_10","object":"refund","amount":3001,"currency":"eur","payment_intent":"pi_other_amount","charge":"ch_other_amount","metadata":{"operation_key":"other_amount","provider_key":"bjtpsns6fiyqnhl5xkopnzn6twbsklmpcjls5g7r4uqil33ac7wa"},"status":"succeeded"}','2027-01-10 00:47:15.007519','2027-01-10 00:47:15.007519'),
(35,'stripe','acct_1/test','event/acct_1/test/evt_13','event',NULL,NULL,NULL,'re_11','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_11","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_duplicate","charge":"ch_duplicate","metadata":{},"status":"succeeded"}','2027-01-10 00:47:15.359140','2027-01-10 00:47:15.359140'),
(36,'stripe','acct_1/test','outflow/0cbd47be-40df-43e1-824e-e6e1e710aac2','lookup',NULL,NULL,NULL,'re_11','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_11","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_duplicate","charge":"ch_duplicate","metadata":{},"status":"succeeded"}','2027-01-10 00:47:15.481293','2027-01-10 00:47:15.481293'),
(37,'stripe','acct_1/test','event/acct_1/test/evt_14','event',NULL,NULL,NULL,'re_12','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_12","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_proposed","charge":"ch_proposed","metadata":{},"status":"succeeded"}','2027-01-10 00:47:15.644352','2027-01-10 00:47:15.644352'),
(38,'stripe','acct_1/test','outflow/114b91c2-5140-4385-ac11-1d8efbb6c08f','lookup',NULL,NULL,NULL,'re_12','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_12","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_proposed","charge":"ch_proposed","metadata":{},"status":"succeeded"}','2027-01-10 00:47:15.751539','2027-01-10 00:47:15.751539'),
(39,'stripe','acct_1/test','send/db804524-3dba-348f-aad2-fc5b3c3ec017','send',24,1,'4rvw4utwsfaizqxsbzlybp3o2qitnjmhg3vg7hkh2o5joj3dnnhq','re_13','pending','pending',NULL,NULL,0,'pending',3000,'EUR',NULL,1,'{"id":"re_13","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_pending","charge":"ch_pending","metadata":{"operation_key":"pending","provider_key":"4rvw4utwsfaizqxsbzlybp3o2qitnjmhg3vg7hkh2o5joj3dnnhq"},"status":"pending"}','2027-01-10 00:47:16.325741','2027-01-10 00:47:16.325741'),
(40,'stripe','acct_1/test','event/acct_1/test/evt_15','event',24,NULL,'4rvw4utwsfaizqxsbzlybp3o2qitnjmhg3vg7hkh2o5joj3dnnhq','re_13','pending','pending',NULL,NULL,0,'pending',3000,'EUR',NULL,0,'{"id":"re_13","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_pending","charge":"ch_pending","metadata":{"operation_key":"pending","provider_key":"4rvw4utwsfaizqxsbzlybp3o2qitnjmhg3vg7hkh2o5joj3dnnhq"},"status":"pending"}','2027-01-10 00:47:16.344119','2027-01-10 00:47:16.344119'),
(41,'stripe','acct_1/test','lookup/3d8bf525-0b15-3f94-9a20-4e1aec17d674','lookup',24,2,'4rvw4utwsfaizqxsbzlybp3o2qitnjmhg3vg7hkh2o5joj3dnnhq','re_13','pending','pending',NULL,NULL,0,'pending',3000,'EUR',NULL,1,'{"id":"re_13","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_pending","charge":"ch_pending","metadata":{"operation_key":"pending","provider_key":"4rvw4utwsfaizqxsbzlybp3o2qitnjmhg3vg7hkh2o5joj3dnnhq"},"status":"pending"}','2027-01-10 00:47:16.505846','2027-01-10 00:47:16.505846'),
(42,'stripeuk','acct_2/test','event/acct_2/test/evt_0','event',NULL,NULL,NULL,'re_0','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_0","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_both_owed","charge":"ch_both_owed","metadata":{},"status":"succeeded"}','2027-01-10 00:47:16.558713','2027-01-10 00:47:16.558713'),
(43,'stripeuk','acct_2/test','outflow/adad16cc-bddd-4e7b-9f90-809c7685a98e','lookup',NULL,NULL,NULL,'re_0','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_0","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_both_owed","charge":"ch_both_owed","metadata":{},"status":"succeeded"}','2027-01-10 00:47:16.710474','2027-01-10 00:47:16.710474'),
(44,'stripeuk','acct_2/test','event/acct_2/test/evt_1','event',NULL,NULL,NULL,'re_1','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_1","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_known_history","charge":"ch_known_history","metadata":{},"status":"succeeded"}','2027-01-10 00:47:17.543178','2027-01-10 00:47:17.543178'),
(45,'stripe','acct_1/test','send/82610506-96d9-33ac-941c-c0528f02dea7','send',32,1,'mvlo5xnpacltdoirclczokt5vf5yatx7uj6avep5f6vd6bcqccoa','re_14','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,1,'{"id":"re_14","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_line_paid","charge":"ch_line_paid","metadata":{"operation_key":"line_paid","provider_key":"mvlo5xnpacltdoirclczokt5vf5yatx7uj6avep5f6vd6bcqccoa"},"status":"succeeded"}','2027-01-10 00:47:18.676082','2027-01-10 00:47:18.676082'),
(46,'stripe','acct_1/test','event/acct_1/test/evt_16','event',32,NULL,'mvlo5xnpacltdoirclczokt5vf5yatx7uj6avep5f6vd6bcqccoa','re_14','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_14","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_line_paid","charge":"ch_line_paid","metadata":{"operation_key":"line_paid","provider_key":"mvlo5xnpacltdoirclczokt5vf5yatx7uj6avep5f6vd6bcqccoa"},"status":"succeeded"}','2027-01-10 00:47:18.690643','2027-01-10 00:47:18.690643'),
(47,'stripe','acct_1/test','send/d6fbdf5d-9b45-3b62-950d-6ac046c9d436','send',33,1,'cai6idgfbdpxfz56myfsnvxpy3tec4rsed7u4p75eftty46znltq','re_15','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,1,'{"id":"re_15","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_line_corrected","charge":"ch_line_corrected","metadata":{"operation_key":"line_corrected","provider_key":"cai6idgfbdpxfz56myfsnvxpy3tec4rsed7u4p75eftty46znltq"},"status":"succeeded"}','2027-01-10 00:47:21.913138','2027-01-10 00:47:21.913138'),
(48,'stripe','acct_1/test','event/acct_1/test/evt_17','event',33,NULL,'cai6idgfbdpxfz56myfsnvxpy3tec4rsed7u4p75eftty46znltq','re_15','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_15","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_line_corrected","charge":"ch_line_corrected","metadata":{"operation_key":"line_corrected","provider_key":"cai6idgfbdpxfz56myfsnvxpy3tec4rsed7u4p75eftty46znltq"},"status":"succeeded"}','2027-01-10 00:47:21.936050','2027-01-10 00:47:21.936050');
DELETE FROM provider_rate_limits;
INSERT INTO provider_rate_limits (`provider`,`permits_used_until`) VALUES
('stripe','2027-01-10 00:47:21.683990'),
('stripe/reads','2027-01-10 00:47:20.411636'),
('stripeuk','2027-01-10 00:47:23.832031'),
('stripeuk/reads','2027-01-10 00:47:23.771852');
DELETE FROM recovery_state;
INSERT INTO recovery_state (`id`,`server`,`server_group`,`cause`,`detail`,`changed_at`,`last_data_loss_at`) VALUES
(1,'43f257ef-0c8f-11f2-b7da-02fc00000001',NULL,NULL,NULL,NULL,NULL);
DELETE FROM refund_attempts;
INSERT INTO refund_attempts (`job_id`,`attempt`,`claim_id`,`kind`,`worker`,`claimed_at`,`called_at`,`outcome`,`stop_reason`,`detail`,`retry_after_ms`,`ended_at`,`ended_as`) VALUES
(1,1,'598686a9-e955-3f46-9390-04d504c20e40','send','5447@host','2027-01-10 00:47:04.995664','2027-01-10 00:47:05.395470','succeeded',NULL,NULL,0,'2027-01-10 00:47:05.676860','completed'),
(2,1,'da85dcdb-3b5a-3404-b34c-a07e5e887883','send','5447@host','2027-01-10 00:47:05.929269','2027-01-10 00:47:05.991251','succeeded',NULL,NULL,0,'2027-01-10 00:47:06.057869','completed'),
(3,1,'9c8f5555-bddd-332b-9dd5-2e484bbd4c5c','send','5447@host','2027-01-10 00:47:06.369913','2027-01-10 00:47:06.468407','declined',NULL,'expired_card',0,'2027-01-10 00:47:06.568295','failed'),
(5,1,'e8bd3c1c-9c65-3a75-b300-6fd068c74704','send','5447@host','2027-01-10 00:47:06.897783','2027-01-10 00:47:06.931832','succeeded',NULL,NULL,0,'2027-01-10 00:47:06.988938','completed'),
(6,1,'7693818a-6d58-3325-9d6c-8a59e4d99f08','send','5447@host','2027-01-10 00:47:07.388205','2027-01-10 00:47:07.433877','succeeded',NULL,NULL,0,'2027-01-10 00:47:07.500174','completed'),
(7,1,'42437069-ae09-3db4-b7d5-bd4d1b12ca93','send','5447@host','2027-01-10 00:47:08.582696','2027-01-10 00:47:08.657653','declined',NULL,'expired_card',0,'2027-01-10 00:47:08.734000','failed'),
(8,1,'a1e93c7a-61a2-3a54-88c6-5250d7949c58','send','5447@host','2027-01-10 00:47:09.260551',NULL,NULL,'possible_duplicate','30.00 EUR has left the payment or is about to, and the requester has not seen that amount',0,'2027-01-10 00:47:09.395108','review'),
(9,1,'87048fd9-0e34-3621-9eb3-8addcbbc5b0c','send','5447@host','2027-01-10 00:47:09.733008','2027-01-10 00:47:09.799275','succeeded',NULL,NULL,0,'2027-01-10 00:47:09.892776','completed'),
(14,1,'8109153a-38f4-3620-b521-0be083bbe52b','send','5447@host','2027-01-10 00:47:11.821839','2027-01-10 00:47:11.869343','succeeded',NULL,NULL,0,'2027-01-10 00:47:11.926826','completed'),
(15,1,'fd895498-2e26-3182-b45d-5d85a2aa4646','send','5447@host','2027-01-10 00:47:12.364786','2027-01-10 00:47:12.412910','succeeded',NULL,NULL,0,'2027-01-10 00:47:12.516214','completed'),
(16,1,'9ffacec5-e337-397a-87fb-84e24814fb0c','send','5447@host','2027-01-10 00:47:13.858709','2027-01-10 00:47:13.926821','declined',NULL,'balance_insufficient',0,'2027-01-10 00:47:13.987042','review'),
(17,1,'574db6ab-0d91-3bb5-a966-cc25ca77ae03','send','5447@host','2027-01-10 00:47:14.142641','2027-01-10 00:47:14.188912','declined',NULL,'resource_missing',0,'2027-01-10 00:47:14.248468','review'),
(18,1,'f9d51b1d-0153-3331-8cae-1182bca3065a','send','5447@host','2027-01-10 00:47:14.384463','2027-01-10 00:47:14.427734','declined',NULL,'unheard_of',0,'2027-01-10 00:47:14.504445','review'),
(19,1,'06f9a900-ff23-3791-891c-b7cced754f69','send','5447@host','2027-01-10 00:47:14.653340','2027-01-10 00:47:14.705338','mismatch',NULL,'amount 30.01 EUR (re_10, succeeded)',0,'2027-01-10 00:47:14.831205','rescheduled'),
(19,2,'cf466ce0-2db8-3b4c-9c56-30c2ee2018d1','reconcile','5447@host','2027-01-10 00:47:14.851970','2027-01-10 00:47:14.892053','mismatch',NULL,'amount 30.01 EUR (re_10, succeeded)',0,'2027-01-10 00:47:15.062299','review'),
(20,1,'3e9a6731-c798-358a-b45a-c5aab3c34de8','send','5447@host','2027-01-10 00:47:15.190331',NULL,NULL,'captured_less','the provider has captured 80.00 EUR, but the payment is registered with 100.00 EUR',0,'2027-01-10 00:47:15.303078','review'),
(21,1,'ac6883d2-084f-3fc1-9220-0fde87149375','send','5447@host','2027-01-10 00:47:15.406012',NULL,NULL,'possible_duplicate','30.00 EUR has left the payment or is about to, and the requester has not seen that amount',0,'2027-01-10 00:47:15.528703','review'),
(22,1,'da618e12-8a8b-3a0c-b522-62848abffd63','send','5447@host','2027-01-10 00:47:15.680638',NULL,NULL,'possible_duplicate','30.00 EUR has left the payment or is about to, and the requester has not seen that amount',0,'2027-01-10 00:47:15.821243','review'),
(24,1,'db804524-3dba-348f-aad2-fc5b3c3ec017','send','5447@host','2027-01-10 00:47:16.156520','2027-01-10 00:47:16.211058','pending',NULL,'pending',0,'2027-01-10 00:47:16.403334','rescheduled'),
(24,2,'3d8bf525-0b15-3f94-9a20-4e1aec17d674','reconcile','5447@host','2027-01-10 00:47:16.423362','2027-01-10 00:47:16.482936','pending',NULL,'pending',0,'2027-01-10 00:47:16.562006','rescheduled'),
(25,1,'19445433-ec4e-3225-a0dd-69834df14b1a','send','5447@host','2027-01-10 00:47:16.618935',NULL,NULL,'possible_duplicate','30.00 EUR has left the payment or is about to, and the requester has not seen that amount',0,'2027-01-10 00:47:16.773082','review'),
(32,1,'82610506-96d9-33ac-941c-c0528f02dea7','send','5447@host','2027-01-10 00:47:18.575066','2027-01-10 00:47:18.641561','succeeded',NULL,NULL,0,'2027-01-10 00:47:18.725850','completed'),
(33,1,'d6fbdf5d-9b45-3b62-950d-6ac046c9d436','send','5447@host','2027-01-10 00:47:21.820880','2027-01-10 00:47:21.883350','succeeded',NULL,NULL,0,'2027-01-10 00:47:21.956471','completed'),
(45,1,'382e7447-270a-35fe-9dd5-37241b8740e0','send','5447@host','2027-01-10 00:47:24.579589','2027-01-10 00:47:24.633256',NULL,NULL,NULL,0,NULL,NULL),
(46,1,'3ecc29bf-1968-3da5-8d42-bc028c95ff6b','send','5447@host','2027-01-10 00:47:24.644848','2027-01-10 00:47:24.681974',NULL,NULL,NULL,0,NULL,NULL);
DELETE FROM refund_jobs;
INSERT INTO refund_jobs (`id`,`caller`,`operation_key`,`request_hash`,`payment_id`,`provider`,`provider_account`,`provider_key`,`amount_minor`,`currency`,`reason`,`metadata`,`provider_fields`,`sends_metadata`,`sent_fields_hash`,`approval_required`,`requested_by`,`named_by_provider_payment_id`,`bulk`,`batch_id`,`approved_digest`,`seen_minor`,`state`,`attempt`,`claim_id`,`lease_until`,`next_action`,`next_run_at`,`not_before`,`waits_for`,`waiting_since`,`lane`,`wake_at`,`permits`,`first_sent_at`,`sent_request`,`key_renewed_after_attempt`,`without_reversal`,`provider_refund_id`,`pending_reason`,`review_reason`,`failure_code`,`moved_minor`,`moved_currency`,`rejected`,`ended_unpaid`,`created_at`,`updated_at`,`closed_at`,`content_since`,`made_from_key`,`taken_over`) VALUES
(1,'shop','paid','9b172867468c384ff7e9c7a5ebe3ba297735a504ac5676f52bf7cadb2421a921','paid','stripe','acct_1/test','hfd3zfncevm76i7guampt3yncrti4frwbxxu2dhvi4qtbsqnocra',3000,'EUR','Zoë\'s parcel','{"email": "paid@example.com"}',NULL,0,'',0,NULL,0,0,NULL,NULL,0,'succeeded',1,NULL,NULL,'send',NULL,NULL,NULL,'2027-01-10 00:47:05.676860','no_call',NULL,2,'2027-01-10 00:47:05.395470','Stripe-Version: 2026-10-28.endive\n\namount=3000&metadata[operation_key]=paid&metadata[provider_key]=hfd3zfncevm76i7guampt3yncrti4frwbxxu2dhvi4qtbsqnocra&payment_intent=pi_paid',0,0,'re_0',NULL,NULL,NULL,3000,NULL,0,0,'2027-01-10 00:47:03.848905','2027-01-10 00:47:05.676860','2027-01-10 00:47:05.676860','2027-01-10 00:47:03.908256',NULL,0),
(2,'shop','erased','790c0419a6d23110b4fc1b578075ede6d60811e5b4cedd49d8468c58a3950feb','erased','stripe','acct_1/test','dv3emsaaqkbt7eaptjgv25bgxi5dbxifp37zccgw6ly767l7kuxq',3000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,0,NULL,NULL,0,'succeeded',1,NULL,NULL,'send',NULL,NULL,NULL,'2027-01-10 00:47:06.057869','no_call',NULL,2,'2027-01-10 00:47:05.991251',NULL,0,0,'re_1',NULL,NULL,NULL,3000,NULL,0,0,'2027-01-10 00:47:05.855437','2027-01-10 00:47:06.057869','2027-01-10 00:47:06.057869',NULL,NULL,0),
(3,'shop','failed','9c83372de10c3a6b95d2302f2ed37afbf9875a03045aa047cbff63b20183f3d7','failed','stripe','acct_1/test','cbik6exqqzhtdp2i72qaba5pvhy357spsiz7sftnlmme7ahnsc4q',3000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,0,NULL,NULL,0,'failed',1,NULL,NULL,'send',NULL,NULL,'unpaid','2027-01-10 00:47:06.568295','no_call',NULL,2,'2027-01-10 00:47:06.468407','Stripe-Version: 2026-10-28.endive\n\namount=3000&metadata[operation_key]=failed&metadata[provider_key]=cbik6exqqzhtdp2i72qaba5pvhy357spsiz7sftnlmme7ahnsc4q&payment_intent=pi_failed',0,0,NULL,NULL,NULL,'expired_card',NULL,NULL,0,1,'2027-01-10 00:47:06.325702','2027-01-10 00:47:06.568295','2027-01-10 00:47:06.568295','2027-01-10 00:47:06.328578',NULL,0),
(4,'shop','too_large','cbfa653606f2f360459ceff3fb17b776f583ec1818fb1086b4793a315d213095','too_large','stripe','acct_1/test','mhr6yh5bqtnscwyrpoogdfsq2fojixtrffh7lxc6czfo4hdysntq',20000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,0,NULL,NULL,0,'failed',0,NULL,NULL,'send',NULL,NULL,'unpaid','2027-01-10 00:47:06.762635','single',NULL,0,NULL,NULL,0,0,NULL,NULL,NULL,'exceeds_refundable',NULL,NULL,1,0,'2027-01-10 00:47:06.762635','2027-01-10 00:47:06.762635','2027-01-10 00:47:06.762635','2027-01-10 00:47:06.769341',NULL,0),
(5,'shop','returned','e31f6046e0c9900e08287b7cf276b2604099b6ae2d1993b974f268c48ab2795f','returned','stripe','acct_1/test','nwrevulk7r7fmxojrzxz2nsd4sn5u4l74cypqbkvgxa2ozqhtkjq',3000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,0,NULL,NULL,0,'returned',1,NULL,NULL,'send',NULL,NULL,'returned','2027-01-10 00:47:07.140725','no_call',NULL,0,'2027-01-10 00:47:06.931832','Stripe-Version: 2026-10-28.endive\n\namount=3000&metadata[operation_key]=returned&metadata[provider_key]=nwrevulk7r7fmxojrzxz2nsd4sn5u4l74cypqbkvgxa2ozqhtkjq&payment_intent=pi_returned',0,0,'re_2',NULL,NULL,'failed',3000,NULL,0,1,'2027-01-10 00:47:06.863678','2027-01-10 00:47:07.140725','2027-01-10 00:47:06.988938','2027-01-10 00:47:06.866379',NULL,0),
(6,'shop','returned_payout','7348aaf87f1e650a3730bc3183a423c5dda0db7190f6da7aa1bfb952a160dc3e','returned_payout','stripe','acct_1/test','5j25x2oaadvenex4esz3iqsd2cwb6kj5g3wsueyyjvydk4c4yeha',3000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,0,NULL,NULL,3000,'paid_another_way',1,NULL,NULL,'send',NULL,NULL,NULL,'2027-01-10 00:47:08.352771','no_call',NULL,0,'2027-01-10 00:47:07.433877','Stripe-Version: 2026-10-28.endive\n\namount=3000&metadata[operation_key]=returned_payout&metadata[provider_key]=5j25x2oaadvenex4esz3iqsd2cwb6kj5g3wsueyyjvydk4c4yeha&payment_intent=pi_returned_payout',0,0,'re_3',NULL,NULL,'manual_payout',3000,NULL,0,1,'2027-01-10 00:47:07.321320','2027-01-10 00:47:08.352771','2027-01-10 00:47:08.352771','2027-01-10 00:47:07.335768',NULL,0),
(7,'shop','manual_payout','3efee26f4514e07478ef861c543e9aabbb47908d9a63c320bebba6c86dcccfdd','manual_payout','stripe','acct_1/test','b5gowqx7xyb7ie7umv6nugp4p2fxeowqag4wrvshaticgup5urqq',3000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,0,NULL,NULL,3000,'paid_another_way',1,NULL,NULL,'send',NULL,NULL,NULL,'2027-01-10 00:47:09.109848','no_call',NULL,0,'2027-01-10 00:47:08.657653','Stripe-Version: 2026-10-28.endive\n\namount=3000&metadata[operation_key]=manual_payout&metadata[provider_key]=b5gowqx7xyb7ie7umv6nugp4p2fxeowqag4wrvshaticgup5urqq&payment_intent=pi_manual_payout',0,0,NULL,NULL,NULL,'manual_payout',NULL,NULL,0,1,'2027-01-10 00:47:08.493188','2027-01-10 00:47:09.109848','2027-01-10 00:47:09.109848','2027-01-10 00:47:08.500959',NULL,0),
(8,'shop','already_paid','28571d9a581724b510e2713893708a323cf98a0a03e61d9e7fe7b6d69bf11e93','already_paid','stripe','acct_1/test','gdb65weyyw6b54qfpf7r4bp7556kqle4ny6xde6pht6a323fatcq',3000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,0,NULL,NULL,3000,'paid_another_way',1,NULL,NULL,'send',NULL,NULL,NULL,'2027-01-10 00:47:09.647868','no_call',NULL,0,NULL,NULL,0,0,NULL,NULL,NULL,'already_paid',NULL,NULL,0,1,'2027-01-10 00:47:09.172191','2027-01-10 00:47:09.647868','2027-01-10 00:47:09.647868','2027-01-10 00:47:09.174106',NULL,0),
(9,'shop','reused_key','91102c30ab9b69d1402c467b580c16974cdcf18b65df07b080e18f60cee22e97','reused_key','stripe','acct_1/test','dtxgwrxnkmif6ergploxssn4qvxkgd776bienygvxpis5nsxgxeq',3000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,0,NULL,NULL,0,'succeeded',1,NULL,NULL,'send',NULL,NULL,NULL,'2027-01-10 00:47:09.892776','no_call',NULL,2,'2027-01-10 00:47:09.799275','Stripe-Version: 2026-10-28.endive\n\namount=3000&metadata[operation_key]=reused_key&metadata[provider_key]=dtxgwrxnkmif6ergploxssn4qvxkgd776bienygvxpis5nsxgxeq&payment_intent=pi_reused_key',0,0,'re_5',NULL,NULL,NULL,3000,NULL,0,0,'2027-01-10 00:47:09.696807','2027-01-10 00:47:09.892776','2027-01-10 00:47:09.892776','2027-01-10 00:47:09.699825',NULL,0),
(11,'shop','dismissed','973457a8636178cc5a19891432d934bcbf0be4c9a24ed1447bfe038867c1ce90','dismissed','stripe','acct_1/test','d7xxg4abnvxvog2c77oysiqlvzlfpf4lcbe5gsdzvdvye3uomspa',3000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,0,NULL,NULL,0,'cancelled',0,NULL,NULL,'send',NULL,NULL,NULL,'2027-01-10 00:47:11.507599','single',NULL,0,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,NULL,0,1,'2027-01-10 00:47:11.507599','2027-01-10 00:47:11.507599','2027-01-10 00:47:11.507599','2027-01-10 00:47:11.509740',NULL,1),
(12,'shop','needs_approval','9975f1a5dca194f28b29ca316806721b706bd4f88c9b1f658990b8c15e10d837','needs_approval','stripe','acct_1/test','rbxf6i5womxz7pl37zlbkzcr2q5yanbvpeujalbju246itifbgta',7000,'EUR',NULL,NULL,NULL,0,'',1,NULL,0,0,NULL,NULL,0,'ready',0,NULL,NULL,'send',NULL,NULL,'held_approval','2027-01-10 00:47:11.559581','no_call',NULL,0,NULL,NULL,0,0,NULL,'held: the refund needs an operator\'s approval before it is sent',NULL,NULL,NULL,NULL,0,0,'2027-01-10 00:47:11.559581','2027-01-10 00:47:11.559581',NULL,'2027-01-10 00:47:11.561831',NULL,0),
(13,'shop','not_approved','3ae917ee2e261d7d9ddbad14d7e8cafb06d5f05d5b8b1564e85bc198d1e98837','not_approved','stripe','acct_1/test','jejbssbw7d7lc74y4skono2y6pjdwutorrvjuo52tqrtolloxaqq',7000,'EUR',NULL,NULL,NULL,0,'',1,NULL,0,0,NULL,NULL,0,'cancelled',0,NULL,NULL,'send',NULL,NULL,NULL,'2027-01-10 00:47:11.693992','no_call',NULL,0,NULL,NULL,0,0,NULL,NULL,NULL,'rejected',NULL,NULL,0,1,'2027-01-10 00:47:11.593597','2027-01-10 00:47:11.693992','2027-01-10 00:47:11.693992','2027-01-10 00:47:11.595544',NULL,0),
(14,'shop','open_case','ddfe5aa0a6dac66148f8c35e6323059c281d2f53065589d5fd32a6ad6f8f2a13','open_case','stripe','acct_1/test','4kxmn5nq2bdo3j6khnbhhaxzop4mzc6sbbwfdxkrhuqnrkmwjwsq',3000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,0,NULL,NULL,0,'succeeded',1,NULL,NULL,'send',NULL,NULL,NULL,'2027-01-10 00:47:11.926826','no_call',NULL,2,'2027-01-10 00:47:11.869343','Stripe-Version: 2026-10-28.endive\n\namount=3000&metadata[operation_key]=open_case&metadata[provider_key]=4kxmn5nq2bdo3j6khnbhhaxzop4mzc6sbbwfdxkrhuqnrkmwjwsq&payment_intent=pi_open_case',0,0,'re_6',NULL,NULL,NULL,3000,NULL,0,0,'2027-01-10 00:47:11.789215','2027-01-10 00:47:11.926826','2027-01-10 00:47:11.926826','2027-01-10 00:47:11.791322',NULL,0),
(15,'shop','accepted_case','2e3fa1530ec9f1b4843721e7b9aa9210926f554a6d57d4f5661faa456b65e650','accepted_case','stripe','acct_1/test','wenf4t6nrm2g3srxs6o6v3lxjio2muozebt4btvvehvzxasb7h2q',3000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,0,NULL,NULL,0,'succeeded',1,NULL,NULL,'send',NULL,NULL,NULL,'2027-01-10 00:47:12.516214','no_call',NULL,2,'2027-01-10 00:47:12.412910','Stripe-Version: 2026-10-28.endive\n\namount=3000&metadata[operation_key]=accepted_case&metadata[provider_key]=wenf4t6nrm2g3srxs6o6v3lxjio2muozebt4btvvehvzxasb7h2q&payment_intent=pi_accepted_case',0,0,'re_8',NULL,NULL,NULL,3000,NULL,0,0,'2027-01-10 00:47:12.314848','2027-01-10 00:47:12.516214','2027-01-10 00:47:12.516214','2027-01-10 00:47:12.317526',NULL,0),
(16,'shop','low_balance','deebe86c3df4c7f56598dcb095d6e3fc7f63499f137e4a22c55288c31856704b','low_balance','stripe','acct_1/test','wdyvgpqbtd6lhdtzvmijnzb77q337xtde3vj7imrlkivyhzvfowq',3000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,0,NULL,NULL,0,'manual_review',1,NULL,NULL,'send',NULL,'2027-01-10 00:47:13.987042','review_insufficient_balance','2027-01-10 00:47:13.858709','no_call',NULL,2,'2027-01-10 00:47:13.926821','Stripe-Version: 2026-10-28.endive\n\namount=3000&metadata[operation_key]=low_balance&metadata[provider_key]=wdyvgpqbtd6lhdtzvmijnzb77q337xtde3vj7imrlkivyhzvfowq&payment_intent=pi_low_balance',0,0,NULL,'declined (balance_insufficient); our request paid nothing','insufficient_balance',NULL,NULL,NULL,0,0,'2027-01-10 00:47:13.789321','2027-01-10 00:47:13.987042',NULL,'2027-01-10 00:47:13.798631',NULL,0),
(17,'shop','not_found','cbf7ded6e4754c8ab04dbecd4b25a9d6e0efd98a73c1863e46807da44f545831','not_found','stripe','acct_1/test','3jtgdb6nzdrvoko3a4tqxwgmporzpxs2jrqc7ft3rwhbhoilcjxa',3000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,0,NULL,NULL,0,'manual_review',1,NULL,NULL,'send',NULL,'2027-01-10 00:47:14.248468','review_fix_and_resend','2027-01-10 00:47:14.248468','no_call',NULL,2,'2027-01-10 00:47:14.188912','Stripe-Version: 2026-10-28.endive\n\namount=3000&metadata[operation_key]=not_found&metadata[provider_key]=3jtgdb6nzdrvoko3a4tqxwgmporzpxs2jrqc7ft3rwhbhoilcjxa&payment_intent=pi_not_found',0,0,NULL,'declined (resource_missing); our request paid nothing','fix_and_resend',NULL,NULL,NULL,0,0,'2027-01-10 00:47:14.088970','2027-01-10 00:47:14.248468',NULL,'2027-01-10 00:47:14.093903',NULL,0),
(18,'shop','odd_decline','8c164481857b6306ca922bb3dabfae4dc57c7271d0fca59d32917efbb62164ab','odd_decline','stripe','acct_1/test','h7oxavajmmeebuaaahi5robb5rsjvupm3tsl4bfdcci7a475qmlq',3000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,0,NULL,NULL,0,'manual_review',1,NULL,NULL,'send',NULL,'2027-01-10 00:47:14.504445','review_decline_unclear','2027-01-10 00:47:14.504445','no_call',NULL,2,'2027-01-10 00:47:14.427734','Stripe-Version: 2026-10-28.endive\n\namount=3000&metadata[operation_key]=odd_decline&metadata[provider_key]=h7oxavajmmeebuaaahi5robb5rsjvupm3tsl4bfdcci7a475qmlq&payment_intent=pi_odd_decline',0,0,NULL,'declined (unheard_of); our request paid nothing','decline_unclear',NULL,NULL,NULL,0,0,'2027-01-10 00:47:14.344023','2027-01-10 00:47:14.504445',NULL,'2027-01-10 00:47:14.346558',NULL,0),
(19,'shop','other_amount','e115c94ef9450f354c3e7c6010dbce9edf85fbbf2db24cb4208bde5904f9fa69','other_amount','stripe','acct_1/test','bjtpsns6fiyqnhl5xkopnzn6twbsklmpcjls5g7r4uqil33ac7wa',3000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,0,NULL,NULL,0,'manual_review',2,NULL,NULL,'reconcile',NULL,'2027-01-10 00:47:15.062299','review_amount_mismatch','2027-01-10 00:47:15.062299','no_call',NULL,1,'2027-01-10 00:47:14.705338','Stripe-Version: 2026-10-28.endive\n\namount=3000&metadata[operation_key]=other_amount&metadata[provider_key]=bjtpsns6fiyqnhl5xkopnzn6twbsklmpcjls5g7r4uqil33ac7wa&payment_intent=pi_other_amount',0,0,NULL,'the provider\'s refund differs from the request: amount 30.01 EUR (re_10, succeeded)','amount_mismatch',NULL,NULL,NULL,0,0,'2027-01-10 00:47:14.613288','2027-01-10 00:47:15.062299',NULL,'2027-01-10 00:47:14.616118',NULL,0),
(20,'shop','captured_less','b255056f40620ac855f8a77b6363e6092806a7bd4a4a72d1bd1d3435143e7627','captured_less','stripe','acct_1/test','ginzvbqcrcikwdurwr4akejelr5ailxhqd3y7ldcfdndetwyxr2q',3000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,0,NULL,NULL,0,'manual_review',1,NULL,NULL,'send',NULL,'2027-01-10 00:47:15.303078','review_check_payment','2027-01-10 00:47:15.303078','no_call',NULL,2,NULL,NULL,0,0,NULL,'not sent: the provider has captured 80.00 EUR, but the payment is registered with 100.00 EUR','check_payment',NULL,NULL,NULL,0,0,'2027-01-10 00:47:15.151323','2027-01-10 00:47:15.303078',NULL,'2027-01-10 00:47:15.152910',NULL,0),
(21,'shop','duplicate','8b0768ff3c29000ed8bce33fb157901ad876e1105dceff86f9452e0761613ffa','duplicate','stripe','acct_1/test','7cynaztsurazi3cja5kewcmwkiwuc67mmzpnbjv3vcl3cefgvoma',3000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,0,NULL,NULL,0,'manual_review',1,NULL,NULL,'send',NULL,'2027-01-10 00:47:15.528703','review_possible_duplicate','2027-01-10 00:47:15.528703','no_call',NULL,2,NULL,NULL,0,0,NULL,'not sent: 30.00 EUR has left the payment or is about to, and the requester has not seen that amount','possible_duplicate',NULL,NULL,NULL,0,0,'2027-01-10 00:47:15.359119','2027-01-10 00:47:15.528703',NULL,'2027-01-10 00:47:15.365051',NULL,0),
(22,'shop','proposed','80b53f4c9f11eab9f51a6a85caf128224fd4f68efecc39e20e71659bcaa13fca','proposed','stripe','acct_1/test','6mtuebproebclfkodiryssj5imiyu6m5s6mc533xxj4vcwkb772q',3000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,0,NULL,NULL,0,'manual_review',1,NULL,NULL,'send',NULL,'2027-01-10 00:47:15.821243','review_possible_duplicate','2027-01-10 00:47:15.821243','no_call',NULL,2,NULL,NULL,0,0,NULL,'not sent: 30.00 EUR has left the payment or is about to, and the requester has not seen that amount','possible_duplicate',NULL,NULL,NULL,0,0,'2027-01-10 00:47:15.641196','2027-01-10 00:47:15.821243',NULL,'2027-01-10 00:47:15.643007',NULL,0),
(23,'shop','disputed','eeccf7a2267a2e366e697330ae924359f938169bd014215e59f3d6425e1ebf33','disputed','stripe','acct_1/test','sy3f4fsu2hnfcksro7zpewcu5vhakrboen2tuic26bd7xfkp6msa',3000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,0,NULL,NULL,0,'ready',0,NULL,NULL,'send',NULL,NULL,'held_disputed','2027-01-10 00:47:16.063419','no_call',NULL,0,NULL,NULL,0,0,NULL,'held: the payment is disputed; the refund waits until the dispute is decided',NULL,NULL,NULL,NULL,0,0,'2027-01-10 00:47:16.063419','2027-01-10 00:47:16.063419',NULL,'2027-01-10 00:47:16.065652',NULL,0),
(24,'shop','pending','7aa2b50d35b4b7e30e61acc4d911a99fe43f405f3775e754e7b065ccaed4c388','pending','stripe','acct_1/test','4rvw4utwsfaizqxsbzlybp3o2qitnjmhg3vg7hkh2o5joj3dnnhq',3000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,0,NULL,NULL,0,'ready',2,NULL,NULL,'reconcile','2027-01-10 00:57:16.562006','2027-01-10 00:47:16.562006','provider','2027-01-10 00:47:16.105478','poll','2027-01-10 00:57:19.562006',1,'2027-01-10 00:47:16.211058','Stripe-Version: 2026-10-28.endive\n\namount=3000&metadata[operation_key]=pending&metadata[provider_key]=4rvw4utwsfaizqxsbzlybp3o2qitnjmhg3vg7hkh2o5joj3dnnhq&payment_intent=pi_pending',0,0,'re_13','pending at the provider: pending',NULL,NULL,NULL,NULL,0,0,'2027-01-10 00:47:16.105478','2027-01-10 00:47:16.562006',NULL,'2027-01-10 00:47:16.107766',NULL,0),
(25,'shop','both_owed','7c091f26af69345a5ac9a5c801d97654e5bd70752070fd4e6e67dd93398062be','both_owed','stripeuk','acct_2/test','idkscyq5hkhrvv6cnxhzagfev5xnoqyeulc7lbklifxyujgzaw5q',3000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,0,NULL,NULL,3000,'ready',1,NULL,NULL,'send','2027-01-10 00:47:17.083474','2027-01-10 00:47:16.773082','provider','2027-01-10 00:47:16.526307','single',NULL,2,NULL,NULL,0,0,NULL,'reviewed: both_owed',NULL,NULL,NULL,NULL,0,0,'2027-01-10 00:47:16.526307','2027-01-10 00:47:17.083474',NULL,'2027-01-10 00:47:16.549014',NULL,0),
(26,'shop','ready','4b98f6f6c07998c9b7fc9380ce27c199ab170149093ac16083aeb7882c3be3e0','ready','stripeuk','acct_2/test','qvnytquukw4q3feuqvjtfijcfgixgm2mayd5apajdybh4twx7cta',3000,'EUR','Zoë\'s parcel','{"email": "ready@example.com"}',NULL,0,'',0,NULL,0,0,NULL,NULL,0,'ready',0,NULL,NULL,'send','2027-01-10 00:47:17.125991',NULL,'provider','2027-01-10 00:47:17.125991','single',NULL,0,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'2027-01-10 00:47:17.125991','2027-01-10 00:47:17.125991',NULL,'2027-01-10 00:47:17.132139',NULL,0),
(27,'shop','cancelled','382cb6a3ea671bc116d212fc8357cfcb4b46c45944b6c6bab36cd6f86c476728','cancelled','stripeuk','acct_2/test','3fotqqzmbpr2chtdsbqkkhmidxk4bwvnnuggqxcp5tuhrp56xf2q',3000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,0,NULL,NULL,0,'cancelled',0,NULL,NULL,'send',NULL,NULL,NULL,'2027-01-10 00:47:17.217255','no_call',NULL,0,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,NULL,0,1,'2027-01-10 00:47:17.180521','2027-01-10 00:47:17.217255','2027-01-10 00:47:17.217255','2027-01-10 00:47:17.182642',NULL,0),
(28,'shop','approved','56b9e097d73880aa01381c8cc30256bdd9435e752334e9a7e25d315adb05276b','approved','stripeuk','acct_2/test','cbo2i7deqejzoz73rtqvwmftckh2z4pt3nbm6j3obzecixmwomza',7000,'EUR',NULL,NULL,NULL,0,'',1,NULL,0,0,NULL,NULL,0,'ready',0,NULL,NULL,'send','2027-01-10 00:47:17.330465',NULL,'provider','2027-01-10 00:47:17.264748','single',NULL,0,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'2027-01-10 00:47:17.264748','2027-01-10 00:47:17.330465',NULL,'2027-01-10 00:47:17.267113',NULL,0),
(29,'shop','by_operator','411851e6cee9253c09111c0bb26ebd06eae848bc9cda12a7c46d91bce5614efe','by_operator','stripeuk','acct_2/test','3a54atwzfrt6ifvyc6ljwj3zsnox6rssk7hii5zjyez3kwv4qjpa',3000,'EUR','missing part',NULL,NULL,0,'',1,'operator',0,0,NULL,NULL,0,'ready',0,NULL,NULL,'send','2027-01-10 00:47:17.517662',NULL,'provider','2027-01-10 00:47:17.437286','single',NULL,0,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'2027-01-10 00:47:17.437286','2027-01-10 00:47:17.517662',NULL,'2027-01-10 00:47:17.460253',NULL,0),
(30,'shop','old-7','5b68e9f65a63df2de560550c66337d7ec5373d8f1b4518252df7d2b41a3fe427','known_history','stripeuk','acct_2/test','jmtzlxa2m3h7u2h5v6cuqfw6ik6ahp7azubzzixxremwsmd67jaq',3000,'EUR',NULL,NULL,NULL,0,NULL,0,NULL,0,0,NULL,NULL,0,'succeeded',0,NULL,NULL,'send',NULL,NULL,NULL,'2027-01-10 00:47:17.584913','no_call',NULL,0,'2027-01-10 00:47:17.547443',NULL,0,0,'re_1',NULL,NULL,NULL,3000,NULL,0,0,'2027-01-10 00:47:17.584913','2027-01-10 00:47:17.584913','2027-01-10 00:47:17.547443','2027-01-10 00:47:17.624693',NULL,0),
(31,'shop','known_history','5b68e9f65a63df2de560550c66337d7ec5373d8f1b4518252df7d2b41a3fe427','known_history','stripeuk','acct_2/test','nrsrty6ucprbhm4swlw6cmtvooqu7cdlyekukwnjzxv33ok4r2wa',3000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,0,NULL,NULL,0,'ready',0,NULL,NULL,'send','2027-01-10 00:47:17.654554',NULL,'provider','2027-01-10 00:47:17.654554','single',NULL,0,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'2027-01-10 00:47:17.654554','2027-01-10 00:47:17.654554',NULL,'2027-01-10 00:47:17.660293',NULL,0),
(32,'shop','line_paid','8dd2b952953c29e4725a702f44452efba8acfeb85777b4555ed4dde04a4cdee2','line_paid','stripe','acct_1/test','mvlo5xnpacltdoirclczokt5vf5yatx7uj6avep5f6vd6bcqccoa',3000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,1,1,NULL,0,'succeeded',1,NULL,NULL,'send',NULL,NULL,NULL,'2027-01-10 00:47:18.725850','no_call',NULL,2,'2027-01-10 00:47:18.641561','Stripe-Version: 2026-10-28.endive\n\namount=3000&metadata[operation_key]=line_paid&metadata[provider_key]=mvlo5xnpacltdoirclczokt5vf5yatx7uj6avep5f6vd6bcqccoa&payment_intent=pi_line_paid',0,0,'re_14',NULL,NULL,NULL,3000,NULL,0,0,'2027-01-10 00:47:18.398658','2027-01-10 00:47:18.725850','2027-01-10 00:47:18.725850','2027-01-10 00:47:18.407722',NULL,0),
(33,'shop','line_corrected','64ff894f832a5567b4c4f2f849ecffc5147c78af5fc2a03f2f01184f144bac00','line_corrected','stripe','acct_1/test','cai6idgfbdpxfz56myfsnvxpy3tec4rsed7u4p75eftty46znltq',3000,'EUR',NULL,NULL,NULL,0,'',1,'operator',0,1,4,'8fac9edb3c124e13430d370f355efa8565eb8ba176a0c5a2cb3317879c39a8f1',0,'succeeded',1,NULL,NULL,'send',NULL,NULL,NULL,'2027-01-10 00:47:21.956471','no_call',NULL,2,'2027-01-10 00:47:21.883350','Stripe-Version: 2026-10-28.endive\n\namount=3000&metadata[operation_key]=line_corrected&metadata[provider_key]=cai6idgfbdpxfz56myfsnvxpy3tec4rsed7u4p75eftty46znltq&payment_intent=pi_line_corrected',0,0,'re_15',NULL,NULL,NULL,3000,NULL,0,0,'2027-01-10 00:47:21.627063','2027-01-10 00:47:21.956471','2027-01-10 00:47:21.956471','2027-01-10 00:47:21.637873',NULL,0),
(34,'shop','line_cancelled','477503069ea587e080938793fa5b1ef020d67107490ddc7e899fa4eee9ed8cbc','line_cancelled','stripeuk','acct_2/test','sli6l2ytyiiin4nd5r7gfcmtzojjjqjyt5kh3datyyfu6cdfxjxa',3000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,1,5,NULL,0,'cancelled',0,NULL,NULL,'send',NULL,NULL,NULL,'2027-01-10 00:47:23.338092','no_call',NULL,0,NULL,NULL,0,0,NULL,NULL,NULL,'batch_cancelled',NULL,NULL,0,1,'2027-01-10 00:47:23.222992','2027-01-10 00:47:23.338092','2027-01-10 00:47:23.338092','2027-01-10 00:47:23.228054',NULL,0),
(35,'shop','ticket_1','c002e1c7738aabb44c79bda2916ffaa587a4fa0447c274c1124d6fe44bfb32b5','ticket_1','stripeuk','acct_2/test','ck7kithunjav3dr66idwtw5gyrqi4sakmwfaredmea7if2icce6a',2000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,1,6,NULL,0,'ready',0,NULL,NULL,'send','2027-01-10 00:47:24.295052',NULL,'provider','2027-01-10 00:47:24.295052','bulk',NULL,0,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'2027-01-10 00:47:24.295052','2027-01-10 00:47:24.295052',NULL,'2027-01-10 00:47:24.297780',NULL,0),
(36,'shop','ticket_2','459b5541116dedd8a6352181861a29969f835f283a86f2da86eb50cef8c9884f','ticket_2','stripeuk','acct_2/test','sak4kybeiqstqqjsglyj5ih5jo2acypuzasgmukr7u7uoufsrcia',2000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,1,6,NULL,0,'ready',0,NULL,NULL,'send','2027-01-10 00:47:24.311247',NULL,'provider','2027-01-10 00:47:24.311247','bulk',NULL,0,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'2027-01-10 00:47:24.311247','2027-01-10 00:47:24.311247',NULL,'2027-01-10 00:47:24.315563',NULL,0),
(37,'shop','ticket_3','9aeabefc793c1fbd888ebed8b32d83d77a39cf4ba876325b62edb502a4cf005e','ticket_3','stripeuk','acct_2/test','mzzz4blqhf2w6kqp5de75stbpgb3v7vfbkv6aadptidwi4kplx5a',2000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,1,6,NULL,0,'ready',0,NULL,NULL,'send','2027-01-10 00:47:24.332513',NULL,'provider','2027-01-10 00:47:24.332513','bulk',NULL,0,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'2027-01-10 00:47:24.332513','2027-01-10 00:47:24.332513',NULL,'2027-01-10 00:47:24.336700',NULL,0),
(38,'shop','ticket_4','3f4b996eb44092565f9de753dee56b3d5f8ac926dd1c389f709e2377450d7d1a','ticket_4','stripeuk','acct_2/test','ozd2qj7powdwiltnebiphwv4dmntown3ayirm7pzcdxoz2hmyrka',2000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,1,6,NULL,0,'ready',0,NULL,NULL,'send','2027-01-10 00:47:24.346119',NULL,'provider','2027-01-10 00:47:24.346119','bulk',NULL,0,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'2027-01-10 00:47:24.346119','2027-01-10 00:47:24.346119',NULL,'2027-01-10 00:47:24.349988',NULL,0),
(39,'shop','ticket_5','f510083753d93aaf00e8015250264e557bb7a06af7779094fd58e99fc3f6abf3','ticket_5','stripeuk','acct_2/test','t2e3bcizq7vrrui5pgr4qzesrebn2ewalyyyeb7cykpp5z5rvuva',2000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,1,6,NULL,0,'ready',0,NULL,NULL,'send','2027-01-10 00:47:24.361815',NULL,'provider','2027-01-10 00:47:24.361815','bulk',NULL,0,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'2027-01-10 00:47:24.361815','2027-01-10 00:47:24.361815',NULL,'2027-01-10 00:47:24.363901',NULL,0),
(40,'shop','ticket_6','b921ca279501ff98d1d7bdccd84bef61ca792eb272f6fadee11faffde8db0aef','ticket_6','stripeuk','acct_2/test','a3txwrtulqbbweo44qzsdrq6um25jqxlpm7j2aedtyucx5n5477a',2000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,1,6,NULL,0,'ready',0,NULL,NULL,'send','2027-01-10 00:47:24.376841',NULL,'provider','2027-01-10 00:47:24.376841','bulk',NULL,0,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'2027-01-10 00:47:24.376841','2027-01-10 00:47:24.376841',NULL,'2027-01-10 00:47:24.379067',NULL,0),
(41,'shop','ticket_7','901289b414e504419edcdf258e75e1f49f8315dd2948d10616189107676823c3','ticket_7','stripeuk','acct_2/test','f7i5b65ufwcjy4yn4wsd7ku4smzqhdohpxdctwdekaz7ojvioo5a',2000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,1,6,NULL,0,'ready',0,NULL,NULL,'send','2027-01-10 00:47:24.386088',NULL,'provider','2027-01-10 00:47:24.386088','bulk',NULL,0,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'2027-01-10 00:47:24.386088','2027-01-10 00:47:24.386088',NULL,'2027-01-10 00:47:24.388335',NULL,0),
(42,'shop','ticket_8','15d7a3654233632413c4cff9837380c55acb99420a58dab7cdabb14574b93d8f','ticket_8','stripeuk','acct_2/test','z6z6gioph4lvw7ab5teheiui4lkxxigl6kpejwmu6pypfqju7lfa',2000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,1,6,NULL,0,'ready',0,NULL,NULL,'send','2027-01-10 00:47:24.400185',NULL,'provider','2027-01-10 00:47:24.400185','bulk',NULL,0,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'2027-01-10 00:47:24.400185','2027-01-10 00:47:24.400185',NULL,'2027-01-10 00:47:24.402928',NULL,0),
(43,'shop','ticket_9','460dceac72923b83ddb8260e4af1564e23838def440ac1928427f9c9a68201d8','ticket_9','stripeuk','acct_2/test','2j7bhne3p5qcv5d64e53l7qsztvonl46ujkyxctam4tkjgeelx2a',2000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,1,6,NULL,0,'ready',0,NULL,NULL,'send','2027-01-10 00:47:24.412076',NULL,'provider','2027-01-10 00:47:24.412076','bulk',NULL,0,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'2027-01-10 00:47:24.412076','2027-01-10 00:47:24.412076',NULL,'2027-01-10 00:47:24.414805',NULL,0),
(44,'shop','ticket_10','2e8f70a58ea8c295d525359f33928085eb336ea8ba017b076ed38263b1bcc0fa','ticket_10','stripeuk','acct_2/test','wmejvmzi3ha2o6maktmm6uwl2bozrdxkrjk6c36xlmkeapsbbzma',2000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,1,6,NULL,0,'ready',0,NULL,NULL,'send','2027-01-10 00:47:24.423691',NULL,'provider','2027-01-10 00:47:24.423691','bulk',NULL,0,NULL,NULL,0,0,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'2027-01-10 00:47:24.423691','2027-01-10 00:47:24.423691',NULL,'2027-01-10 00:47:24.426636',NULL,0),
(45,'shop','crash_paid','7aea74b36c0bd171db79595406650593dda58ffb5c73eb3f6c2005cc7c55036f','crash_paid','stripe','acct_1/test','gypqowdihihy3nrvcqfhuvc7kwamykiwfvt4zna7v65qenhjeoma',3000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,0,NULL,NULL,0,'running',1,'382e7447-270a-35fe-9dd5-37241b8740e0','2027-01-10 00:48:22.579589','send','2027-01-10 00:47:24.541786',NULL,'provider','2027-01-10 00:47:24.541786','lookup',NULL,2,'2027-01-10 00:47:24.633256','Stripe-Version: 2026-10-28.endive\n\namount=3000&metadata[operation_key]=crash_paid&metadata[provider_key]=gypqowdihihy3nrvcqfhuvc7kwamykiwfvt4zna7v65qenhjeoma&payment_intent=pi_crash_paid',0,0,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'2027-01-10 00:47:24.541786','2027-01-10 00:47:24.633256',NULL,'2027-01-10 00:47:24.543853',NULL,0),
(46,'shop','crash_unpaid','111998d73d7ecaa417d738f24c8adafb988f27182c683207d06833a4f9f83f25','crash_unpaid','stripe','acct_1/test','zbdwnoxgewhipbi5rhbziasiuhq6njkprnjah3ezqpdey5ij5v5a',3000,'EUR',NULL,NULL,NULL,0,'',0,NULL,0,0,NULL,NULL,0,'running',1,'3ecc29bf-1968-3da5-8d42-bc028c95ff6b','2027-01-10 00:48:22.644848','send','2027-01-10 00:47:24.594300',NULL,'provider','2027-01-10 00:47:24.594300','lookup',NULL,2,'2027-01-10 00:47:24.681974','Stripe-Version: 2026-10-28.endive\n\namount=3000&metadata[operation_key]=crash_unpaid&metadata[provider_key]=zbdwnoxgewhipbi5rhbziasiuhq6njkprnjah3ezqpdey5ij5v5a&payment_intent=pi_crash_unpaid',0,0,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'2027-01-10 00:47:24.594300','2027-01-10 00:47:24.681974',NULL,'2027-01-10 00:47:24.600864',NULL,0);
DELETE FROM refund_transitions;
INSERT INTO refund_transitions (`id`,`job_id`,`attempt`,`from_state`,`to_state`,`cause`,`actor`,`reason`,`review_reason`,`refundable_minor`,`at`) VALUES
(1,1,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-10 00:47:03.848905'),
(2,1,1,'ready','running','claimed','5447@host','send',NULL,NULL,'2027-01-10 00:47:04.995664'),
(3,1,1,'running','succeeded','completed','5447@host','re_0',NULL,NULL,'2027-01-10 00:47:05.676860'),
(4,2,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-10 00:47:05.855437'),
(5,2,1,'ready','running','claimed','5447@host','send',NULL,NULL,'2027-01-10 00:47:05.929269'),
(6,2,1,'running','succeeded','completed','5447@host','re_1',NULL,NULL,'2027-01-10 00:47:06.057869'),
(7,3,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-10 00:47:06.325702'),
(8,3,1,'ready','running','claimed','5447@host','send',NULL,NULL,'2027-01-10 00:47:06.369913'),
(9,3,1,'running','failed','failed','5447@host','expired_card',NULL,NULL,'2027-01-10 00:47:06.568295'),
(10,4,0,NULL,'failed','rejected','caller shop','exceeds_refundable',NULL,10000,'2027-01-10 00:47:06.762635'),
(11,5,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-10 00:47:06.863678'),
(12,5,1,'ready','running','claimed','5447@host','send',NULL,NULL,'2027-01-10 00:47:06.897783'),
(13,5,1,'running','succeeded','completed','5447@host','re_2',NULL,NULL,'2027-01-10 00:47:06.988938'),
(14,5,1,'succeeded','returned','returned','refund-fence','failed',NULL,NULL,'2027-01-10 00:47:07.140725'),
(15,6,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-10 00:47:07.321320'),
(16,6,1,'ready','running','claimed','5447@host','send',NULL,NULL,'2027-01-10 00:47:07.388205'),
(17,6,1,'running','succeeded','completed','5447@host','re_3',NULL,NULL,'2027-01-10 00:47:07.500174'),
(18,6,1,'succeeded','returned','returned','refund-fence','failed',NULL,NULL,'2027-01-10 00:47:07.678196'),
(19,6,1,'returned','paid_another_way','manual_payout','operator, approved by second-operator','resolution 1',NULL,NULL,'2027-01-10 00:47:08.352771'),
(20,7,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-10 00:47:08.493188'),
(21,7,1,'ready','running','claimed','5447@host','send',NULL,NULL,'2027-01-10 00:47:08.582696'),
(22,7,1,'running','failed','failed','5447@host','expired_card',NULL,NULL,'2027-01-10 00:47:08.734000'),
(23,7,1,'failed','paid_another_way','manual_payout','operator, approved by second-operator','resolution 2',NULL,NULL,'2027-01-10 00:47:09.109848'),
(24,8,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-10 00:47:09.172191'),
(25,8,1,'ready','running','claimed','5447@host','send',NULL,NULL,'2027-01-10 00:47:09.260551'),
(26,8,1,'running','manual_review','review','5447@host','not sent: 30.00 EUR has left the payment or is about to, and the requester has not seen that amount','possible_duplicate',NULL,'2027-01-10 00:47:09.395108'),
(27,8,1,'manual_review','paid_another_way','already_paid','operator, approved by second-operator','resolution 3',NULL,NULL,'2027-01-10 00:47:09.647868'),
(28,9,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-10 00:47:09.696807'),
(29,9,1,'ready','running','claimed','5447@host','send',NULL,NULL,'2027-01-10 00:47:09.733008'),
(30,9,1,'running','succeeded','completed','5447@host','re_5',NULL,NULL,'2027-01-10 00:47:09.892776'),
(32,11,0,NULL,'cancelled','cancelled','caller shop',NULL,NULL,NULL,'2027-01-10 00:47:11.507599'),
(33,12,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-10 00:47:11.559581'),
(34,13,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-10 00:47:11.593597'),
(35,13,0,'ready','cancelled','cancelled','operator','not owed',NULL,NULL,'2027-01-10 00:47:11.693992'),
(36,14,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-10 00:47:11.789215'),
(37,14,1,'ready','running','claimed','5447@host','send',NULL,NULL,'2027-01-10 00:47:11.821839'),
(38,14,1,'running','succeeded','completed','5447@host','re_6',NULL,NULL,'2027-01-10 00:47:11.926826'),
(39,15,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-10 00:47:12.314848'),
(40,15,1,'ready','running','claimed','5447@host','send',NULL,NULL,'2027-01-10 00:47:12.364786'),
(41,15,1,'running','succeeded','completed','5447@host','re_8',NULL,NULL,'2027-01-10 00:47:12.516214'),
(42,16,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-10 00:47:13.789321'),
(43,16,1,'ready','running','claimed','5447@host','send',NULL,NULL,'2027-01-10 00:47:13.858709'),
(44,16,1,'running','manual_review','review','5447@host','declined (balance_insufficient); our request paid nothing','insufficient_balance',NULL,'2027-01-10 00:47:13.987042'),
(45,17,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-10 00:47:14.088970'),
(46,17,1,'ready','running','claimed','5447@host','send',NULL,NULL,'2027-01-10 00:47:14.142641'),
(47,17,1,'running','manual_review','review','5447@host','declined (resource_missing); our request paid nothing','fix_and_resend',NULL,'2027-01-10 00:47:14.248468'),
(48,18,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-10 00:47:14.344023'),
(49,18,1,'ready','running','claimed','5447@host','send',NULL,NULL,'2027-01-10 00:47:14.384463'),
(50,18,1,'running','manual_review','review','5447@host','declined (unheard_of); our request paid nothing','decline_unclear',NULL,'2027-01-10 00:47:14.504445'),
(51,19,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-10 00:47:14.613288'),
(52,19,1,'ready','running','claimed','5447@host','send',NULL,NULL,'2027-01-10 00:47:14.653340'),
(53,19,1,'running','ready','rescheduled','5447@host','reconcile: the provider\'s refund differs from the request: amount 30.01 EUR (re_10, succeeded)',NULL,NULL,'2027-01-10 00:47:14.831205'),
(54,19,2,'ready','running','claimed','5447@host','reconcile',NULL,NULL,'2027-01-10 00:47:14.851970'),
(55,19,2,'running','manual_review','review','5447@host','the provider\'s refund differs from the request: amount 30.01 EUR (re_10, succeeded)','amount_mismatch',NULL,'2027-01-10 00:47:15.062299'),
(56,20,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-10 00:47:15.151323'),
(57,20,1,'ready','running','claimed','5447@host','send',NULL,NULL,'2027-01-10 00:47:15.190331'),
(58,20,1,'running','manual_review','review','5447@host','not sent: the provider has captured 80.00 EUR, but the payment is registered with 100.00 EUR','check_payment',NULL,'2027-01-10 00:47:15.303078'),
(59,21,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-10 00:47:15.359119'),
(60,21,1,'ready','running','claimed','5447@host','send',NULL,NULL,'2027-01-10 00:47:15.406012'),
(61,21,1,'running','manual_review','review','5447@host','not sent: 30.00 EUR has left the payment or is about to, and the requester has not seen that amount','possible_duplicate',NULL,'2027-01-10 00:47:15.528703'),
(62,22,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-10 00:47:15.641196'),
(63,22,1,'ready','running','claimed','5447@host','send',NULL,NULL,'2027-01-10 00:47:15.680638'),
(64,22,1,'running','manual_review','review','5447@host','not sent: 30.00 EUR has left the payment or is about to, and the requester has not seen that amount','possible_duplicate',NULL,'2027-01-10 00:47:15.821243'),
(65,23,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-10 00:47:16.063419'),
(66,24,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-10 00:47:16.105478'),
(67,24,1,'ready','running','claimed','5447@host','send',NULL,NULL,'2027-01-10 00:47:16.156520'),
(68,24,1,'running','ready','rescheduled','5447@host','reconcile: pending at the provider: pending',NULL,NULL,'2027-01-10 00:47:16.403334'),
(69,24,2,'ready','running','claimed','5447@host','reconcile',NULL,NULL,'2027-01-10 00:47:16.423362'),
(70,25,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-10 00:47:16.526307'),
(71,24,2,'running','ready','rescheduled','5447@host','reconcile: pending at the provider: pending',NULL,NULL,'2027-01-10 00:47:16.562006'),
(72,25,1,'ready','running','claimed','5447@host','send',NULL,NULL,'2027-01-10 00:47:16.618935'),
(73,25,1,'running','manual_review','review','5447@host','not sent: 30.00 EUR has left the payment or is about to, and the requester has not seen that amount','possible_duplicate',NULL,'2027-01-10 00:47:16.773082'),
(74,25,1,'manual_review','ready','both_owed','operator, approved by second-operator','resolution 8',NULL,NULL,'2027-01-10 00:47:17.083474'),
(75,26,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-10 00:47:17.125991'),
(76,27,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-10 00:47:17.180521'),
(77,27,0,'ready','cancelled','cancelled','caller shop','the refund was never sent',NULL,NULL,'2027-01-10 00:47:17.217255'),
(78,28,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-10 00:47:17.264748'),
(79,29,0,NULL,'ready','accepted','operator',NULL,NULL,NULL,'2027-01-10 00:47:17.437286'),
(80,30,0,NULL,'succeeded','declared','caller shop',NULL,NULL,NULL,'2027-01-10 00:47:17.584913'),
(81,31,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-10 00:47:17.654554'),
(82,32,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-10 00:47:18.398658'),
(83,32,1,'ready','running','claimed','5447@host','send',NULL,NULL,'2027-01-10 00:47:18.575066'),
(84,32,1,'running','succeeded','completed','5447@host','re_14',NULL,NULL,'2027-01-10 00:47:18.725850'),
(85,33,0,NULL,'ready','accepted','operator',NULL,NULL,NULL,'2027-01-10 00:47:21.627063'),
(86,33,1,'ready','running','claimed','5447@host','send',NULL,NULL,'2027-01-10 00:47:21.820880'),
(87,33,1,'running','succeeded','completed','5447@host','re_15',NULL,NULL,'2027-01-10 00:47:21.956471'),
(88,34,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-10 00:47:23.222992'),
(89,34,0,'ready','cancelled','cancelled','batch 5','the refund was never sent',NULL,NULL,'2027-01-10 00:47:23.338092'),
(90,35,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-10 00:47:24.295052'),
(91,36,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-10 00:47:24.311247'),
(92,37,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-10 00:47:24.332513'),
(93,38,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-10 00:47:24.346119'),
(94,39,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-10 00:47:24.361815'),
(95,40,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-10 00:47:24.376841'),
(96,41,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-10 00:47:24.386088'),
(97,42,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-10 00:47:24.400185'),
(98,43,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-10 00:47:24.412076'),
(99,44,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-10 00:47:24.423691'),
(100,45,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-10 00:47:24.541786'),
(101,45,1,'ready','running','claimed','5447@host','send',NULL,NULL,'2027-01-10 00:47:24.579589'),
(102,46,0,NULL,'ready','accepted','caller shop',NULL,NULL,NULL,'2027-01-10 00:47:24.594300'),
(103,46,1,'ready','running','claimed','5447@host','send',NULL,NULL,'2027-01-10 00:47:24.644848');
DELETE FROM review_resolutions;
INSERT INTO review_resolutions (`id`,`caller`,`payment_id`,`job_id`,`attempt`,`request_hash`,`version`,`status`,`resolution`,`effect`,`effect_kind`,`effect_minor`,`effect_currency`,`outflow_id`,`case_id`,`dispute_id`,`seen_minor`,`to_caller`,`evidence`,`reason`,`provider_refund_id`,`moved_minor`,`moved_currency`,`proposed_by`,`proposed_at`,`approved_by`,`approved_at`,`applied_at`,`content_since`) VALUES
(1,'shop','returned_payout',6,1,'f9ebcd0be9d972e4bb37f6abc0a5cf8d775d3da7ef13e5d053b68ab9561eae8c','1296efd8ed33e89c5eee59158f4c79e5','applied','paid_another_way','close 30.00 EUR','close',3000,'EUR',NULL,NULL,NULL,NULL,NULL,'ticket','seen',NULL,NULL,NULL,'operator','2027-01-10 00:47:08.141056','second-operator','2027-01-10 00:47:08.363279','2027-01-10 00:47:08.363279','2027-01-10 00:47:08.143427'),
(2,'shop','manual_payout',7,1,'dd781f1f39493d89e098d95cf61f4492a99c0aad1a18e2b16eb4d1b5cf1039d0','cccf5418f6b62e7e7bb6e49b4f5f4b1c','applied','paid_another_way','close 30.00 EUR','close',3000,'EUR',NULL,NULL,NULL,NULL,NULL,'ticket','seen',NULL,NULL,NULL,'operator','2027-01-10 00:47:08.984612','second-operator','2027-01-10 00:47:09.121528','2027-01-10 00:47:09.121528','2027-01-10 00:47:08.985561'),
(3,'shop','already_paid',8,1,'bcfb6d55a68c015ea20fca6dd223693461a1cd488dc3c49dac8c3183ccdbd1e0','e998e95420c5da16024dc459e648908f','applied','already_paid','close 30.00 EUR','close',3000,'EUR',NULL,NULL,NULL,0,NULL,'ticket','seen',NULL,NULL,NULL,'operator','2027-01-10 00:47:09.562215','second-operator','2027-01-10 00:47:09.653338','2027-01-10 00:47:09.653338','2027-01-10 00:47:09.562780'),
(4,'shop','needs_approval',12,0,'7c7bb98f36a7ec80a9b96abceee86f84da2cb1832256c72770fa61c155342f60','','requested','send','send 70.00 EUR',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'payment pi_needs_approval at stripe, account acct_1/test','',NULL,NULL,NULL,'caller shop','2027-01-10 00:47:11.559581',NULL,NULL,NULL,'2027-01-10 00:47:11.565288'),
(5,'shop','not_approved',13,0,'9aabeefb1670a36200f250b2cc854b1539e0314942f659e6d74e5c2a59589c0e','','rejected','send','send 70.00 EUR',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'payment pi_not_approved at stripe, account acct_1/test','',NULL,NULL,NULL,'caller shop','2027-01-10 00:47:11.593597',NULL,NULL,NULL,'2027-01-10 00:47:11.598932'),
(6,'shop','accepted_case',NULL,NULL,'1c1e99751702224df4ffe93d46fc5db7fd05e7b1ab4f548214a4b02ff27d0820','94056498690b1a90872f97e7c5dae4fb','applied','accept_difference','accept 30.00 EUR','accept',3000,'EUR',NULL,4,NULL,NULL,NULL,'ticket','goodwill',NULL,NULL,NULL,'operator','2027-01-10 00:47:12.947831','second-operator','2027-01-10 00:47:13.057150','2027-01-10 00:47:13.057150','2027-01-10 00:47:12.949181'),
(7,'shop','proposed',22,1,'382d01fed0f0b65bdfb6b70d935b25470858461b45d428aad683e652c75abed8','0c5c03804a9a12da849be50f97eac413','waiting','both_owed','send 30.00 EUR','send',3000,'EUR',NULL,NULL,NULL,3000,NULL,'ticket','seen',NULL,NULL,NULL,'operator','2027-01-10 00:47:15.985788',NULL,NULL,NULL,'2027-01-10 00:47:15.986356'),
(8,'shop','both_owed',25,1,'941211ee54203547c83b4bf2e48df73e05aacbda61482b3d270a6d7f19ef7ebd','377e7d5dc2ee09a2e75aa8aa789cc300','applied','both_owed','send 30.00 EUR','send',3000,'EUR',NULL,NULL,NULL,3000,NULL,'ticket','seen',NULL,NULL,NULL,'operator','2027-01-10 00:47:16.985213','second-operator','2027-01-10 00:47:17.090442','2027-01-10 00:47:17.090442','2027-01-10 00:47:16.986875'),
(9,'shop','approved',28,0,'4afd67b8fadcfdf8c1ec95bb6139490c0a4249a9d5adfa9f1f7a52a3f491a170','','applied','send','send 70.00 EUR',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'payment pi_approved at stripeuk, account acct_2/test','',NULL,NULL,NULL,'caller shop','2027-01-10 00:47:17.264748','second-operator','2027-01-10 00:47:17.330465','2027-01-10 00:47:17.330465','2027-01-10 00:47:17.270186'),
(10,'shop','by_operator',29,0,'ee4055e91183ac826c94aaf469496e7730ca33c740eeb8e78796cc3705dcbef3','','applied','send','send 30.00 EUR',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,'payment pi_by_operator at stripeuk, account acct_2/test','missing part',NULL,NULL,NULL,'operator','2027-01-10 00:47:17.437286','second-operator','2027-01-10 00:47:17.517662','2027-01-10 00:47:17.517662','2027-01-10 00:47:17.465682');
DELETE FROM settlement_files;
INSERT INTO settlement_files (`id`,`provider`,`provider_account`,`sha256`,`format`,`name`,`refund_lines`,`period_from`,`period_until`,`ignored_warning`,`skipped_rows`,`uploaded_by`,`uploaded_at`,`lines_done`,`progress_at`,`stored_at`,`compared_at`,`open_differences`,`count_due_at`) VALUES
(1,'stripe','acct_1/test','9a903330c546d736c6119570e9f7a6380fe61b26cb8d07b226d3ec6a36bc94bc','plain','day.csv',2,NULL,NULL,NULL,NULL,'operator','2027-01-10 00:47:13.190490',2,'2027-01-10 00:47:13.296336','2027-01-10 00:47:13.222478','2027-01-10 00:47:13.301417',1,'2027-01-10 00:48:13.315795');
DELETE FROM settlement_lines;
INSERT INTO settlement_lines (`file_id`,`line`,`provider_refund_id`,`provider_key`,`provider_payment_ids`,`entry`,`status`,`amount_minor`,`currency`,`may_be_converted`,`at`) VALUES
(1,2,'re_0',NULL,'','','succeeded',3000,'EUR',0,NULL),
(1,3,'re_unknown',NULL,'','','succeeded',500,'EUR',0,NULL);
