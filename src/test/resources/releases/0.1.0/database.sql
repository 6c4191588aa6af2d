CREATE PROCEDURE IF NOT EXISTS erase_refund_jobs(row_id BIGINT)
UPDATE refund_jobs LEFT JOIN refund_transitions cancellation ON cancellation.job_id = refund_jobs.id AND cancellation.cause = 'cancelled'
SET refund_jobs.reason = NULL, metadata = NULL, sent_request = NULL, cancellation.reason = '[erased]', content_since = NULL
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
UPDATE batch_lines SET cells = '[]', request = NULL, content_since = NULL WHERE batch_id = row_batch_id AND line = row_line;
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
approval_required BOOLEAN NOT NULL DEFAULT FALSE,
requested_by VARCHAR(128) NULL,
named_by_provider_payment_id BOOLEAN NOT NULL DEFAULT FALSE,
bulk BOOLEAN NOT NULL DEFAULT FALSE,
batch_id BIGINT NULL,
uploaded_at DATETIME(6) NULL,
approved_digest CHAR(64) NULL,
newest_checked BIGINT NULL,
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
queue_batch_id BIGINT /* [jooq ignore start] */
GENERATED ALWAYS AS (IF(lane = 'bulk', COALESCE(batch_id, 0), 0)) STORED /* [jooq ignore stop] */,
first_sent_at DATETIME(6) NULL,
sent_request MEDIUMTEXT NULL,
key_renewed_after_attempt BIGINT NOT NULL DEFAULT 0,
doubt_cleared_epoch BIGINT NOT NULL DEFAULT 0,
cancel_requested BOOLEAN NOT NULL DEFAULT FALSE,
provider_refund_id VARCHAR(255) NULL,
pending_reason VARCHAR(255) NULL,
review_reason VARCHAR(64) NULL,
failure_code VARCHAR(128) NULL,
moved_minor BIGINT NULL,
moved_currency CHAR(3) NULL,
refused BOOLEAN NOT NULL DEFAULT FALSE,
ended_unpaid BOOLEAN NOT NULL DEFAULT FALSE,
created_at DATETIME(6) NOT NULL,
updated_at DATETIME(6) NOT NULL,
closed_at DATETIME(6) NULL,
summed BOOLEAN /* [jooq ignore start] */ GENERATED ALWAYS AS (
NOT refused AND NOT ended_unpaid AND (closed_at IS NOT NULL OR first_sent_at IS NULL)) STORED /* [jooq ignore stop] */,
batch_status VARCHAR(72) /* [jooq ignore start] */ GENERATED ALWAYS AS (
IF(batch_id IS NULL, NULL, IF(closed_at IS NULL, waits_for, state))) STORED /* [jooq ignore stop] */,
content_since DATETIME(6) NULL DEFAULT (UTC_TIMESTAMP(6)),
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
CREATE INDEX ix_refund_jobs_state ON refund_jobs (state, created_at);
CREATE INDEX ix_refund_jobs_queue ON refund_jobs (provider, provider_account, lane, caller, queue_batch_id, due_at);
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
refunded_minor BIGINT NULL,
payment_read VARCHAR(1000) NULL,
only_refunder BOOLEAN NOT NULL DEFAULT FALSE,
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
at DATETIME(6) NOT NULL,
CONSTRAINT pk_refund_transitions PRIMARY KEY (id)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
CREATE INDEX ix_refund_transitions_job ON refund_transitions (job_id, id);
CREATE TABLE payments (
caller VARCHAR(64) NOT NULL,
payment_id VARCHAR(128) NOT NULL,
provider VARCHAR(32) NOT NULL,
provider_account VARCHAR(128) NOT NULL,
provider_payment_id VARCHAR(255) NOT NULL,
currency CHAR(3) NOT NULL,
captured_minor BIGINT NOT NULL,
id_corrected_at DATETIME(6) NULL,
reserved_minor BIGINT NOT NULL DEFAULT 0,
refunded_minor BIGINT NOT NULL DEFAULT 0,
outside_minor BIGINT NOT NULL DEFAULT 0,
excess_minor BIGINT NOT NULL DEFAULT 0,
marked_disputed BOOLEAN NOT NULL DEFAULT FALSE,
dispute_open BOOLEAN NOT NULL DEFAULT FALSE,
read_due_at DATETIME(6) NULL,
read_version BIGINT NOT NULL DEFAULT 0,
first_refused_at DATETIME(6) NULL,
plain BOOLEAN NOT NULL DEFAULT TRUE,
created_at DATETIME(6) NOT NULL,
CONSTRAINT pk_payments PRIMARY KEY (caller, payment_id),
CONSTRAINT uk_payments_one_owner UNIQUE (provider, provider_account, provider_payment_id),
CONSTRAINT ck_payments_captured CHECK (captured_minor > 0),
CONSTRAINT ck_payments_no_negative_part CHECK (reserved_minor >= 0 AND refunded_minor >= 0 AND excess_minor >= 0),
CONSTRAINT ck_payments_not_over_refunded CHECK
(outside_minor >= 0 AND reserved_minor + refunded_minor + outside_minor - excess_minor <= captured_minor)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
CREATE INDEX ix_payments_disputed ON payments (provider, dispute_open);
CREATE INDEX ix_payments_find_by_provider_id ON payments (provider_payment_id);
CREATE INDEX ix_payments_read_due ON payments (provider, provider_account, read_due_at);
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
next_look_up_at DATETIME(6) NULL,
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
CREATE INDEX ix_outflows_due ON outflows (provider, provider_account, next_look_up_at);
CREATE INDEX ix_outflows_provider_payment ON outflows (provider_payment_id, caller, amount_minor);
CREATE INDEX ix_outflows_outside ON outflows (state, kind, provider, provider_account, assigned, job_id, confirmed_at);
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
CREATE TABLE suspect_answers (
id BIGINT NOT NULL AUTO_INCREMENT,
caller VARCHAR(64) NOT NULL,
payment_id VARCHAR(128) NOT NULL,
job_id BIGINT NOT NULL,
outflow_id BIGINT NULL,
other_job_id BIGINT NULL,
paid BOOLEAN NOT NULL,
at DATETIME(6) NOT NULL,
CONSTRAINT pk_suspect_answers PRIMARY KEY (id)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
CREATE INDEX ix_suspect_answers_payment ON suspect_answers (caller, payment_id);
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
line_count INT NOT NULL DEFAULT 0,
checked_lines INT NOT NULL DEFAULT 0,
accepted_lines INT NOT NULL DEFAULT 0,
cancelled_lines INT NOT NULL DEFAULT 0,
runner CHAR(36) NULL,
runner_until DATETIME(6) NULL,
totals MEDIUMTEXT NOT NULL,
needs_approval BOOLEAN NOT NULL,
digest CHAR(64) NULL,
approved_by VARCHAR(128) NULL,
started_at DATETIME(6) NULL,
epoch BIGINT NOT NULL DEFAULT 0,
on_trial BOOLEAN NOT NULL DEFAULT TRUE,
trial_until DATETIME(6) NULL,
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
content_since DATETIME(6) NULL DEFAULT (UTC_TIMESTAMP(6)),
CONSTRAINT pk_batch_lines PRIMARY KEY (batch_id, line)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
CREATE INDEX ix_batch_lines_key ON batch_lines (batch_id, operation_key, fingerprint, line);
CREATE INDEX ix_batch_lines_content ON batch_lines (content_since);
CREATE TABLE batch_verdicts (
batch_id BIGINT NOT NULL,
line INT NOT NULL,
verdict VARCHAR(16) NOT NULL,
code VARCHAR(32) NULL,
message VARCHAR(500) NULL,
payment_id VARCHAR(128) NULL,
provider VARCHAR(32) NULL,
provider_account VARCHAR(128) NULL,
provider_payment_id VARCHAR(255) NULL,
captured_minor BIGINT NULL,
currency CHAR(3) NULL,
amount_minor BIGINT NULL,
newest_checked BIGINT NULL,
CONSTRAINT pk_batch_verdicts PRIMARY KEY (batch_id, line)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
CREATE INDEX ix_batch_verdicts_verdict ON batch_verdicts (batch_id, verdict, line);
CREATE INDEX ix_batch_verdicts_payment ON batch_verdicts (batch_id, payment_id);
CREATE INDEX ix_batch_verdicts_provider_payment ON batch_verdicts (batch_id, provider_payment_id);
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
CONSTRAINT pk_settlement_files PRIMARY KEY (id),
CONSTRAINT uk_settlement_files_content UNIQUE (provider, provider_account, sha256)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
CREATE INDEX ix_settlement_files_compared ON settlement_files (compared_at);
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
caller VARCHAR(64) NULL,
payment_id VARCHAR(128) NULL,
provider VARCHAR(32) NULL,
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
newest_id_shown_to_approver BIGINT NULL,
content_since DATETIME(6) NULL DEFAULT (UTC_TIMESTAMP(6)),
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
locked_until DATETIME(6) NULL,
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
CREATE TABLE database_identity (
id INT NOT NULL,
server VARCHAR(64) NOT NULL,
server_group VARCHAR(128) NULL,
epoch BIGINT NOT NULL DEFAULT 0,
unadopted BOOLEAN NOT NULL DEFAULT FALSE,
heartbeat_gap_from DATETIME(6) NULL,
heartbeat_gap_until DATETIME(6) NULL,
checked_until DATETIME(6) NULL,
lost_from DATETIME(6) NULL,
lost_until DATETIME(6) NULL,
cancels_lost_until DATETIME(6) NULL,
doubt_until DATETIME(6) NULL,
epoch_before_loss BIGINT NOT NULL DEFAULT 0,
CONSTRAINT pk_database_identity PRIMARY KEY (id),
CONSTRAINT ck_database_identity_one_row CHECK (id = 1)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
CREATE TABLE lost_periods (
epoch BIGINT NOT NULL,
lost_from DATETIME(6) NULL,
lost_until DATETIME(6) NOT NULL,
CONSTRAINT pk_lost_periods PRIMARY KEY (epoch)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
CREATE TABLE closed_webhook_gaps (
provider VARCHAR(32) NOT NULL,
closed_epoch BIGINT NOT NULL DEFAULT 0,
CONSTRAINT pk_closed_webhook_gaps PRIMARY KEY (provider)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
CREATE TABLE heartbeats (
instance CHAR(36) NOT NULL,
beat BIGINT NOT NULL,
at DATETIME(6) NOT NULL,
checked_at DATETIME(6) NULL,
gone BOOLEAN NOT NULL DEFAULT FALSE,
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
INSERT INTO batch_lines (`batch_id`,`line`,`file_line`,`cells`,`operation_key`,`fingerprint`,`request`,`error_code`,`error_message`,`content_since`) VALUES
(1,1,2,'["line_paid","line_paid","30","EUR"]','line_paid','3607357503fdf52a5c0bf1840f1f47d1','{"key":{"value":"line_paid"},"paymentId":"line_paid","amountMinor":3000,"currency":"EUR","payment":null,"reason":null,"metadata":{}}',NULL,NULL,'2027-01-08 07:30:12.199393'),
(1,2,3,'["line_unknown","unknown","30","EUR"]','line_unknown','b7c6b766952d01bbe214ccb5f522f536','{"key":{"value":"line_unknown"},"paymentId":"unknown","amountMinor":3000,"currency":"EUR","payment":null,"reason":null,"metadata":{}}',NULL,NULL,'2027-01-08 07:30:12.199393'),
(2,1,2,'["line_unapproved","line_unapproved","70","EUR"]','line_unapproved','13b26e554dd9b4703ea53d54df2dcc34','{"key":{"value":"line_unapproved"},"paymentId":"line_unapproved","amountMinor":7000,"currency":"EUR","payment":null,"reason":null,"metadata":{}}',NULL,NULL,'2027-01-08 07:30:13.706253'),
(3,1,2,'["line_cancelled","line_cancelled","30","EUR"]','line_cancelled','4bc99a0e405f58336c20d5f4ca50b126','{"key":{"value":"line_cancelled"},"paymentId":"line_cancelled","amountMinor":3000,"currency":"EUR","payment":null,"reason":null,"metadata":{}}',NULL,NULL,'2027-01-08 07:30:14.227150'),
(4,1,2,'["ticket_1","ticket_1","20","EUR"]','ticket_1','fa14d699d1b3b7decd8c93791e0bcb89','{"key":{"value":"ticket_1"},"paymentId":"ticket_1","amountMinor":2000,"currency":"EUR","payment":null,"reason":null,"metadata":{}}',NULL,NULL,'2027-01-08 07:30:15.708933'),
(4,2,3,'["ticket_2","ticket_2","20","EUR"]','ticket_2','7722860aa62c7bdac1421a43be9de931','{"key":{"value":"ticket_2"},"paymentId":"ticket_2","amountMinor":2000,"currency":"EUR","payment":null,"reason":null,"metadata":{}}',NULL,NULL,'2027-01-08 07:30:15.708933'),
(4,3,4,'["ticket_3","ticket_3","20","EUR"]','ticket_3','d30bf33b4ee9e098d752454625c2eeeb','{"key":{"value":"ticket_3"},"paymentId":"ticket_3","amountMinor":2000,"currency":"EUR","payment":null,"reason":null,"metadata":{}}',NULL,NULL,'2027-01-08 07:30:15.708933'),
(4,4,5,'["ticket_4","ticket_4","20","EUR"]','ticket_4','75c34e60295f026c19bf851b130ea794','{"key":{"value":"ticket_4"},"paymentId":"ticket_4","amountMinor":2000,"currency":"EUR","payment":null,"reason":null,"metadata":{}}',NULL,NULL,'2027-01-08 07:30:15.708933'),
(4,5,6,'["ticket_5","ticket_5","20","EUR"]','ticket_5','472498690f5edeb24d0568b25f8a5a7b','{"key":{"value":"ticket_5"},"paymentId":"ticket_5","amountMinor":2000,"currency":"EUR","payment":null,"reason":null,"metadata":{}}',NULL,NULL,'2027-01-08 07:30:15.708933'),
(4,6,7,'["ticket_6","ticket_6","20","EUR"]','ticket_6','88ed012a4dad37dbe0c83edfce7455c0','{"key":{"value":"ticket_6"},"paymentId":"ticket_6","amountMinor":2000,"currency":"EUR","payment":null,"reason":null,"metadata":{}}',NULL,NULL,'2027-01-08 07:30:15.708933'),
(4,7,8,'["ticket_7","ticket_7","20","EUR"]','ticket_7','b83fe6b1c900cbd4eb7c907858e39300','{"key":{"value":"ticket_7"},"paymentId":"ticket_7","amountMinor":2000,"currency":"EUR","payment":null,"reason":null,"metadata":{}}',NULL,NULL,'2027-01-08 07:30:15.708933'),
(4,8,9,'["ticket_8","ticket_8","20","EUR"]','ticket_8','916de433c3a7a0deb9f454c5a871220e','{"key":{"value":"ticket_8"},"paymentId":"ticket_8","amountMinor":2000,"currency":"EUR","payment":null,"reason":null,"metadata":{}}',NULL,NULL,'2027-01-08 07:30:15.708933'),
(4,9,10,'["ticket_9","ticket_9","20","EUR"]','ticket_9','297c621fd0e55acfe8b1b44c9c269043','{"key":{"value":"ticket_9"},"paymentId":"ticket_9","amountMinor":2000,"currency":"EUR","payment":null,"reason":null,"metadata":{}}',NULL,NULL,'2027-01-08 07:30:15.708933'),
(4,10,11,'["ticket_10","ticket_10","20","EUR"]','ticket_10','4cabe7e5cad650ec8d1ce9b0a13b3832','{"key":{"value":"ticket_10"},"paymentId":"ticket_10","amountMinor":2000,"currency":"EUR","payment":null,"reason":null,"metadata":{}}',NULL,NULL,'2027-01-08 07:30:15.708933'),
(4,11,12,'["ticket_11","ticket_11","20","EUR"]','ticket_11','dd645c18d0c93f2d09ce8e57b6e45b72','{"key":{"value":"ticket_11"},"paymentId":"ticket_11","amountMinor":2000,"currency":"EUR","payment":null,"reason":null,"metadata":{}}',NULL,NULL,'2027-01-08 07:30:15.708933');
DELETE FROM batch_verdicts;
INSERT INTO batch_verdicts (`batch_id`,`line`,`verdict`,`code`,`message`,`payment_id`,`provider`,`provider_account`,`provider_payment_id`,`captured_minor`,`currency`,`amount_minor`,`newest_checked`) VALUES
(1,1,'ready',NULL,NULL,'line_paid','stripe','acct_1/test','pi_line_paid',NULL,'EUR',3000,0),
(1,2,'refused','payment_unknown','payment_id: no such payment is registered; correct the id, or add provider and provider_payment_id',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL),
(2,1,'ready',NULL,NULL,'line_unapproved','stripe','acct_1/test','pi_line_unapproved',NULL,'EUR',7000,0),
(3,1,'ready',NULL,NULL,'line_cancelled','stripeuk','acct_2/test','pi_line_cancelled',NULL,'EUR',3000,0),
(4,1,'ready',NULL,NULL,'ticket_1','stripeuk','acct_2/test','pi_ticket_1',NULL,'EUR',2000,0),
(4,2,'ready',NULL,NULL,'ticket_2','stripeuk','acct_2/test','pi_ticket_2',NULL,'EUR',2000,0),
(4,3,'ready',NULL,NULL,'ticket_3','stripeuk','acct_2/test','pi_ticket_3',NULL,'EUR',2000,0),
(4,4,'ready',NULL,NULL,'ticket_4','stripeuk','acct_2/test','pi_ticket_4',NULL,'EUR',2000,0),
(4,5,'ready',NULL,NULL,'ticket_5','stripeuk','acct_2/test','pi_ticket_5',NULL,'EUR',2000,0),
(4,6,'ready',NULL,NULL,'ticket_6','stripeuk','acct_2/test','pi_ticket_6',NULL,'EUR',2000,0),
(4,7,'ready',NULL,NULL,'ticket_7','stripeuk','acct_2/test','pi_ticket_7',NULL,'EUR',2000,0),
(4,8,'ready',NULL,NULL,'ticket_8','stripeuk','acct_2/test','pi_ticket_8',NULL,'EUR',2000,0),
(4,9,'ready',NULL,NULL,'ticket_9','stripeuk','acct_2/test','pi_ticket_9',NULL,'EUR',2000,0),
(4,10,'ready',NULL,NULL,'ticket_10','stripeuk','acct_2/test','pi_ticket_10',NULL,'EUR',2000,0),
(4,11,'ready',NULL,NULL,'ticket_11','stripeuk','acct_2/test','pi_ticket_11',NULL,'EUR',2000,0);
DELETE FROM batches;
INSERT INTO batches (`id`,`caller`,`name`,`uploaded_by`,`header`,`format`,`sha256`,`state`,`pause`,`note`,`line_count`,`checked_lines`,`accepted_lines`,`cancelled_lines`,`runner`,`runner_until`,`totals`,`needs_approval`,`digest`,`approved_by`,`started_at`,`epoch`,`on_trial`,`trial_until`,`created_at`,`changed_by`,`changed_at`,`ended_at`,`content_since`) VALUES
(1,'shop','finished',NULL,'["operation_key","payment_id","amount","currency"]',',','0f352bcd2e75833eeeef1872c2c3041afadaabde2e710cc2bc9435654b8aa1a8','finished',NULL,NULL,2,2,2,0,'2f33bda7-57b3-461d-b627-5ee86fa64e56','2027-01-08 07:30:18.612872','[{"provider":"stripe","lines":1,"amount":{"minor":3000,"currency":"EUR"},"balanceMinor":null,"seconds":0.02}]',0,'95561acf714d029888395fb88278242abbba29be3aeb15c42328aadd2e9bd845',NULL,'2027-01-08 07:30:12.645023',0,0,NULL,'2027-01-08 07:30:12.158682','refund-fence','2027-01-08 07:30:13.600837','2027-01-08 07:30:13.600595','2027-01-08 07:30:12.178413'),
(2,'shop','unapproved',NULL,'["operation_key","payment_id","amount","currency"]',',','ea8fa0bd0b9e1ba3a4fcf2db2fee4c10544c335c54a45838b614b7d3acf76d05','checked',NULL,NULL,1,1,0,0,'2f33bda7-57b3-461d-b627-5ee86fa64e56','2027-01-08 07:30:19.131629','[{"provider":"stripe","lines":1,"amount":{"minor":7000,"currency":"EUR"},"balanceMinor":null,"seconds":0.02}]',1,'428e067e28b7f56c1632d7c552550eb81d5939d358975e86a2df31f626018e4f',NULL,NULL,0,1,NULL,'2027-01-08 07:30:13.687034','refund-fence','2027-01-08 07:30:14.124932',NULL,'2027-01-08 07:30:13.687854'),
(3,'shop','cancelled',NULL,'["operation_key","payment_id","amount","currency"]',',',NULL,'cancelled',NULL,NULL,1,1,1,1,'2f33bda7-57b3-461d-b627-5ee86fa64e56','2027-01-08 07:30:20.746227','[{"provider":"stripeuk","lines":1,"amount":{"minor":3000,"currency":"EUR"},"balanceMinor":null,"seconds":0.02}]',0,'4846f213a36d3ccdca95fdcb35642721e6b4b40b967c1f0f962974782f90e3cc',NULL,'2027-01-08 07:30:14.698994',0,0,NULL,'2027-01-08 07:30:14.211130','caller shop','2027-01-08 07:30:15.225170','2027-01-08 07:30:15.737708','2027-01-08 07:30:14.212691'),
(4,'shop','paused',NULL,'["operation_key","payment_id","amount","currency"]',',','ddc3738e9d2a84503259c23506f8898acffb158320e0df0c0e4f72aa1bfa5c71','paused','caller',NULL,11,11,10,0,'2f33bda7-57b3-461d-b627-5ee86fa64e56','2027-01-08 07:30:21.798182','[{"provider":"stripeuk","lines":11,"amount":{"minor":22000,"currency":"EUR"},"balanceMinor":null,"seconds":0.22}]',0,'b97435dd1ba96dbf640ef45e6b53a8b9f4eccca215a44e2c5fade1e9152359de',NULL,'2027-01-08 07:30:16.250406',0,1,'2027-01-08 07:30:16.780923','2027-01-08 07:30:15.693913','caller shop','2027-01-08 07:30:16.861653',NULL,'2027-01-08 07:30:15.694827');
DELETE FROM cases;
INSERT INTO cases (`id`,`caller`,`payment_id`,`job_id`,`outflow_id`,`reason`,`amount_minor`,`digest`,`opened_at`,`accepted`) VALUES
(3,'shop','open_case',12,9,'paid_twice',3000,'d7e99d57f54cff621e2b4f43f5f1a6332a1cd1438fd9ee0222a8f0ea662d88ab','2027-01-08 07:30:04.551711',0),
(4,'shop','accepted_case',13,11,'paid_twice',3000,'5d0a1a135b23f03fa70c1774e5047d0b2b54b3acbfee8107f2a0ade1611203a5','2027-01-08 07:30:05.067618',1);
DELETE FROM daily_totals;
INSERT INTO daily_totals (`caller`,`currency`,`utc_day`,`accepted_minor`) VALUES
('shop','EUR','2027-01-08 00:00:00.000000',119000);
DELETE FROM database_id;
INSERT INTO database_id (`id`) VALUES
('3e43f9de-0b35-11f2-8daf-02fc00000001');
DELETE FROM database_identity;
INSERT INTO database_identity (`id`,`server`,`server_group`,`epoch`,`unadopted`,`heartbeat_gap_from`,`heartbeat_gap_until`,`checked_until`,`lost_from`,`lost_until`,`cancels_lost_until`,`doubt_until`,`epoch_before_loss`) VALUES
(1,'389bd986-0b35-11f2-8daf-02fc00000001',NULL,0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0);
DELETE FROM flyway_schema_history;
INSERT INTO flyway_schema_history (`installed_rank`,`version`,`description`,`type`,`script`,`checksum`,`installed_by`,`installed_on`,`execution_time`,`success`) VALUES
(1,'1','refunds','SQL','V1__refunds.sql',1543191563,'refunds_migrate','2027-01-08 07:29:30',2025,1);
DELETE FROM heartbeats;
INSERT INTO heartbeats (`instance`,`beat`,`at`,`checked_at`,`gone`) VALUES
('b12ba80f-7e08-4ecd-9d75-3e035e84a778',0,'1970-01-01 00:00:00.000000',NULL,0),
('b1c78e04-6831-4146-a04f-35a69833c337',172,'2027-01-08 07:30:16.559868','2027-01-08 07:30:16.559868',0);
DELETE FROM observation_matches;
INSERT INTO observation_matches (`observation_id`,`job_id`,`at`) VALUES
(40,29,'2027-01-08 07:30:12.638926');
DELETE FROM operator_actions;
INSERT INTO operator_actions (`id`,`operator`,`action`,`caller`,`operation_key`,`payment_id`,`amount_minor`,`currency`,`detail`,`reason`,`evidence`,`at`,`content_since`) VALUES
(1,'operator','erase_payment','shop',NULL,'erased',NULL,NULL,NULL,'ticket',NULL,'2027-01-08 07:29:49.622642','2027-01-08 07:29:49.622642'),
(2,'operator','propose_resolution','shop','returned_payout',NULL,3000,'EUR','paid_another_way','seen','ticket','2027-01-08 07:30:01.228853','2027-01-08 07:30:01.228853'),
(3,'second-operator','approve_resolution','shop','returned_payout',NULL,3000,'EUR','paid_another_way','seen','ticket','2027-01-08 07:30:01.466683','2027-01-08 07:30:01.466683'),
(4,'operator','propose_resolution','shop','manual_payout',NULL,3000,'EUR','paid_another_way','seen','ticket','2027-01-08 07:30:01.807297','2027-01-08 07:30:01.807297'),
(5,'second-operator','approve_resolution','shop','manual_payout',NULL,3000,'EUR','paid_another_way','seen','ticket','2027-01-08 07:30:01.970313','2027-01-08 07:30:01.970313'),
(6,'operator','propose_resolution','shop','already_paid',NULL,3000,'EUR','already_paid','seen','ticket','2027-01-08 07:30:03.636203','2027-01-08 07:30:03.636203'),
(7,'second-operator','approve_resolution','shop','already_paid',NULL,3000,'EUR','already_paid','seen','ticket','2027-01-08 07:30:03.776909','2027-01-08 07:30:03.776909'),
(8,'operator','reject_resolution','shop','not_approved',NULL,7000,'EUR','send','not owed','payment pi_not_approved at stripe, account acct_1/test','2027-01-08 07:30:04.048842','2027-01-08 07:30:04.048842'),
(9,'operator','propose_resolution','shop',NULL,'accepted_case',3000,'EUR','accept_difference','goodwill','ticket','2027-01-08 07:30:05.270213','2027-01-08 07:30:05.270213'),
(10,'second-operator','approve_resolution','shop',NULL,'accepted_case',3000,'EUR','accept_difference','goodwill','ticket','2027-01-08 07:30:05.331959','2027-01-08 07:30:05.331959'),
(11,'operator','import_settlement',NULL,NULL,NULL,NULL,NULL,'stripe, day.csv',NULL,NULL,'2027-01-08 07:30:05.468904','2027-01-08 07:30:05.468904'),
(12,'operator','propose_resolution','shop','proposed',NULL,3000,'EUR','both_owed','seen','ticket','2027-01-08 07:30:09.639666','2027-01-08 07:30:09.639666'),
(13,'operator','pause',NULL,NULL,NULL,NULL,NULL,'stripeuk','test',NULL,'2027-01-08 07:30:11.395876','2027-01-08 07:30:11.395876'),
(14,'operator','propose_resolution','shop','both_owed',NULL,3000,'EUR','both_owed','seen','ticket','2027-01-08 07:30:11.482318','2027-01-08 07:30:11.482318'),
(15,'second-operator','approve_resolution','shop','both_owed',NULL,3000,'EUR','both_owed','seen','ticket','2027-01-08 07:30:11.555958','2027-01-08 07:30:11.555958'),
(16,'second-operator','approve_resolution','shop','approved',NULL,7000,'EUR','send','','payment pi_approved at stripeuk, account acct_2/test','2027-01-08 07:30:11.805542','2027-01-08 07:30:11.805542'),
(17,'operator','request_refund','shop','by_operator',NULL,3000,'EUR',NULL,'missing part',NULL,'2027-01-08 07:30:11.839093','2027-01-08 07:30:11.839093'),
(18,'second-operator','approve_resolution','shop','by_operator',NULL,3000,'EUR','send','missing part','payment pi_by_operator at stripeuk, account acct_2/test','2027-01-08 07:30:11.896185','2027-01-08 07:30:11.896185'),
(19,'operator','pause',NULL,NULL,NULL,NULL,NULL,'stripe','test',NULL,'2027-01-08 07:30:15.299921','2027-01-08 07:30:15.299921'),
(20,'operator','resume',NULL,NULL,NULL,NULL,NULL,'stripe, paused by operator: test','test',NULL,'2027-01-08 07:30:16.885960','2027-01-08 07:30:16.885960');
DELETE FROM outbox_events;
INSERT INTO outbox_events (`id`,`event_id`,`caller`,`job_id`,`type`,`payload`,`created_at`,`tries`,`next_try_at`,`first_tried_at`,`last_error`,`delivered_at`,`dead_at`) VALUES
(1,'d921a0c5-d409-4737-b9cd-c512eb7a330c','shop',1,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:29:47.508468Z", "payment_id": "paid", "updated_at": "2027-01-08T07:29:47.508468Z", "next_action": "send", "next_run_at": "2027-01-08T07:29:47.508468Z", "amount_minor": 3000, "provider_key": "hfd3zfncevm76i7guampt3yncrti4frwbxxu2dhvi4qtbsqnocra", "operation_key": "paid"}','2027-01-08 07:29:47.508468',1,NULL,'2027-01-08 07:29:47.769982',NULL,'2027-01-08 07:29:47.976630',NULL),
(2,'6d04aa40-014f-48bf-989b-3a08af9caca6','shop',1,'refund.succeeded','{"state": "succeeded", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "closed_at": "2027-01-08T07:29:48.930056Z", "created_at": "2027-01-08T07:29:47.508468Z", "payment_id": "paid", "updated_at": "2027-01-08T07:29:48.930056Z", "moved_minor": 3000, "amount_minor": 3000, "provider_key": "hfd3zfncevm76i7guampt3yncrti4frwbxxu2dhvi4qtbsqnocra", "first_sent_at": "2027-01-08T07:29:48.803690Z", "operation_key": "paid", "provider_refund_id": "re_0"}','2027-01-08 07:29:48.930056',1,NULL,'2027-01-08 07:29:49.080254',NULL,'2027-01-08 07:29:49.105584',NULL),
(3,'50e06d9c-082c-47c4-b6d9-c4844d702faf','shop',2,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:29:49.139259Z", "payment_id": "erased", "updated_at": "2027-01-08T07:29:49.139259Z", "next_action": "send", "next_run_at": "2027-01-08T07:29:49.139259Z", "amount_minor": 3000, "provider_key": "dv3emsaaqkbt7eaptjgv25bgxi5dbxifp37zccgw6ly767l7kuxq", "operation_key": "erased"}','2027-01-08 07:29:49.139259',1,NULL,'2027-01-08 07:29:50.149454',NULL,'2027-01-08 07:29:50.164473',NULL),
(4,'50f48c6d-5336-4889-9f66-b2610b411309','shop',2,'refund.succeeded','{"state": "succeeded", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "closed_at": "2027-01-08T07:29:49.403707Z", "created_at": "2027-01-08T07:29:49.139259Z", "payment_id": "erased", "updated_at": "2027-01-08T07:29:49.403707Z", "moved_minor": 3000, "amount_minor": 3000, "provider_key": "dv3emsaaqkbt7eaptjgv25bgxi5dbxifp37zccgw6ly767l7kuxq", "first_sent_at": "2027-01-08T07:29:49.273763Z", "operation_key": "erased", "provider_refund_id": "re_1"}','2027-01-08 07:29:49.403707',1,NULL,'2027-01-08 07:29:50.216106',NULL,'2027-01-08 07:29:50.230543',NULL),
(5,'72ad6d08-b264-4f03-b5a6-34eb5c277868','shop',3,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:29:49.662005Z", "payment_id": "failed", "updated_at": "2027-01-08T07:29:49.662005Z", "next_action": "send", "next_run_at": "2027-01-08T07:29:49.662005Z", "amount_minor": 3000, "provider_key": "cbik6exqqzhtdp2i72qaba5pvhy357spsiz7sftnlmme7ahnsc4q", "operation_key": "failed"}','2027-01-08 07:29:49.662005',1,NULL,'2027-01-08 07:29:50.149454',NULL,'2027-01-08 07:29:50.197114',NULL),
(6,'5b7acc9f-2974-4b39-b512-80952f110aeb','shop',3,'refund.failed','{"state": "failed", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "closed_at": "2027-01-08T07:29:49.837162Z", "created_at": "2027-01-08T07:29:49.662005Z", "payment_id": "failed", "updated_at": "2027-01-08T07:29:49.837162Z", "amount_minor": 3000, "failure_code": "expired_card", "provider_key": "cbik6exqqzhtdp2i72qaba5pvhy357spsiz7sftnlmme7ahnsc4q", "first_sent_at": "2027-01-08T07:29:49.768686Z", "operation_key": "failed"}','2027-01-08 07:29:49.837162',1,NULL,'2027-01-08 07:29:50.216106',NULL,'2027-01-08 07:29:50.249615',NULL),
(8,'1148a999-fdc0-411e-8b66-093fe8dcb0c8','shop',5,'refund.failed','{"state": "failed", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "closed_at": "2027-01-08T07:29:50.034317Z", "created_at": "2027-01-08T07:29:50.034317Z", "payment_id": "too_large", "updated_at": "2027-01-08T07:29:50.034317Z", "amount_minor": 20000, "failure_code": "exceeds_refundable", "provider_key": "mhr6yh5bqtnscwyrpoogdfsq2fojixtrffh7lxc6czfo4hdysntq", "operation_key": "too_large"}','2027-01-08 07:29:50.034317',1,NULL,'2027-01-08 07:29:50.149454',NULL,'2027-01-08 07:29:50.183142',NULL),
(9,'bda92a5d-1300-446d-8513-d4bb7580660e','shop',6,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:29:50.080028Z", "payment_id": "returned", "updated_at": "2027-01-08T07:29:50.080028Z", "next_action": "send", "next_run_at": "2027-01-08T07:29:50.080028Z", "amount_minor": 3000, "provider_key": "nwrevulk7r7fmxojrzxz2nsd4sn5u4l74cypqbkvgxa2ozqhtkjq", "operation_key": "returned"}','2027-01-08 07:29:50.080028',1,NULL,'2027-01-08 07:29:50.149454',NULL,'2027-01-08 07:29:50.188143',NULL),
(10,'5b13a694-01c0-4ef6-87eb-1fc2c99c113d','shop',6,'refund.succeeded','{"state": "succeeded", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "closed_at": "2027-01-08T07:29:50.200958Z", "created_at": "2027-01-08T07:29:50.080028Z", "payment_id": "returned", "updated_at": "2027-01-08T07:29:50.200958Z", "moved_minor": 3000, "amount_minor": 3000, "provider_key": "nwrevulk7r7fmxojrzxz2nsd4sn5u4l74cypqbkvgxa2ozqhtkjq", "first_sent_at": "2027-01-08T07:29:50.153828Z", "operation_key": "returned", "provider_refund_id": "re_2"}','2027-01-08 07:29:50.200958',1,NULL,'2027-01-08 07:29:50.262032',NULL,'2027-01-08 07:29:50.289923',NULL),
(11,'3bf692de-dbe0-41b7-8c97-44224fd839bd','shop',6,'refund.returned','{"state": "returned", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "closed_at": "2027-01-08T07:29:50.200958Z", "created_at": "2027-01-08T07:29:50.080028Z", "payment_id": "returned", "updated_at": "2027-01-08T07:29:50.460449Z", "moved_minor": 3000, "amount_minor": 3000, "failure_code": "failed", "provider_key": "nwrevulk7r7fmxojrzxz2nsd4sn5u4l74cypqbkvgxa2ozqhtkjq", "first_sent_at": "2027-01-08T07:29:50.153828Z", "operation_key": "returned", "provider_refund_id": "re_2"}','2027-01-08 07:29:50.460449',1,NULL,'2027-01-08 07:29:51.320925',NULL,'2027-01-08 07:29:51.346334',NULL),
(12,'3ad0d9dd-b87c-4813-bedf-53eb903faa89','shop',7,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:29:50.581670Z", "payment_id": "returned_payout", "updated_at": "2027-01-08T07:29:50.581670Z", "next_action": "send", "next_run_at": "2027-01-08T07:29:50.581670Z", "amount_minor": 3000, "provider_key": "5j25x2oaadvenex4esz3iqsd2cwb6kj5g3wsueyyjvydk4c4yeha", "operation_key": "returned_payout"}','2027-01-08 07:29:50.581670',1,NULL,'2027-01-08 07:29:51.320925',NULL,'2027-01-08 07:29:51.347923',NULL),
(13,'36b96260-4a10-4159-a6e0-9935857d30f1','shop',7,'refund.succeeded','{"state": "succeeded", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "closed_at": "2027-01-08T07:29:50.824757Z", "created_at": "2027-01-08T07:29:50.581670Z", "payment_id": "returned_payout", "updated_at": "2027-01-08T07:29:50.824757Z", "moved_minor": 3000, "amount_minor": 3000, "provider_key": "5j25x2oaadvenex4esz3iqsd2cwb6kj5g3wsueyyjvydk4c4yeha", "first_sent_at": "2027-01-08T07:29:50.732697Z", "operation_key": "returned_payout", "provider_refund_id": "re_3"}','2027-01-08 07:29:50.824757',1,NULL,'2027-01-08 07:29:51.371412',NULL,'2027-01-08 07:29:51.382013',NULL),
(14,'a0d7648b-b8e8-47b1-adea-8258e97f4b2d','shop',7,'refund.returned','{"state": "returned", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "closed_at": "2027-01-08T07:29:50.824757Z", "created_at": "2027-01-08T07:29:50.581670Z", "payment_id": "returned_payout", "updated_at": "2027-01-08T07:29:51.124798Z", "moved_minor": 3000, "amount_minor": 3000, "failure_code": "failed", "provider_key": "5j25x2oaadvenex4esz3iqsd2cwb6kj5g3wsueyyjvydk4c4yeha", "first_sent_at": "2027-01-08T07:29:50.732697Z", "operation_key": "returned_payout", "provider_refund_id": "re_3"}','2027-01-08 07:29:51.124798',1,NULL,'2027-01-08 07:29:51.403163',NULL,'2027-01-08 07:29:51.416286',NULL),
(15,'1dbe497d-03b5-4f68-8619-edf341d82261','shop',-5,'outside.booked','{"kind": "transfer", "state": "confirmed", "caller": "shop", "source": "operator", "currency": "EUR", "provider": "stripe", "reference": "resolution-1", "created_at": "2027-01-08T07:30:01.241331Z", "payment_id": "returned_payout", "updated_at": "2027-01-08T07:30:01.462182Z", "amount_minor": 3000}','2027-01-08 07:30:01.462182',1,NULL,'2027-01-08 07:30:02.465515',NULL,'2027-01-08 07:30:02.506050',NULL),
(16,'e0f59b6b-7d60-43c4-9f2a-a4428e208ac9','shop',7,'refund.paid_another_way','{"state": "returned", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "closed_at": "2027-01-08T07:29:50.824757Z", "created_at": "2027-01-08T07:29:50.581670Z", "payment_id": "returned_payout", "updated_at": "2027-01-08T07:30:01.451073Z", "moved_minor": 3000, "amount_minor": 3000, "failure_code": "paid_another_way", "provider_key": "5j25x2oaadvenex4esz3iqsd2cwb6kj5g3wsueyyjvydk4c4yeha", "first_sent_at": "2027-01-08T07:29:50.732697Z", "operation_key": "returned_payout", "provider_refund_id": "re_3"}','2027-01-08 07:30:01.451073',1,NULL,'2027-01-08 07:30:02.465515',NULL,'2027-01-08 07:30:02.484418',NULL),
(17,'7027791b-4aa9-4d1b-b7af-d813d4f5e68c','shop',8,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:30:01.494589Z", "payment_id": "manual_payout", "updated_at": "2027-01-08T07:30:01.494589Z", "next_action": "send", "next_run_at": "2027-01-08T07:30:01.494589Z", "amount_minor": 3000, "provider_key": "b5gowqx7xyb7ie7umv6nugp4p2fxeowqag4wrvshaticgup5urqq", "operation_key": "manual_payout"}','2027-01-08 07:30:01.494589',1,NULL,'2027-01-08 07:30:02.465515',NULL,'2027-01-08 07:30:02.495191',NULL),
(18,'79743da5-9e43-42e9-b1bb-1f11f89e5f8e','shop',8,'refund.failed','{"state": "failed", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "closed_at": "2027-01-08T07:30:01.694451Z", "created_at": "2027-01-08T07:30:01.494589Z", "payment_id": "manual_payout", "updated_at": "2027-01-08T07:30:01.694451Z", "amount_minor": 3000, "failure_code": "expired_card", "provider_key": "b5gowqx7xyb7ie7umv6nugp4p2fxeowqag4wrvshaticgup5urqq", "first_sent_at": "2027-01-08T07:30:01.609201Z", "operation_key": "manual_payout"}','2027-01-08 07:30:01.694451',1,NULL,'2027-01-08 07:30:02.517397',NULL,'2027-01-08 07:30:02.530973',NULL),
(19,'c6c9e7a1-ae29-4ece-9949-29e363abebdb','shop',-6,'outside.booked','{"kind": "transfer", "state": "confirmed", "caller": "shop", "source": "operator", "currency": "EUR", "provider": "stripe", "reference": "resolution-2", "created_at": "2027-01-08T07:30:01.809035Z", "payment_id": "manual_payout", "updated_at": "2027-01-08T07:30:01.965353Z", "amount_minor": 3000}','2027-01-08 07:30:01.965353',1,NULL,'2027-01-08 07:30:02.465515',NULL,'2027-01-08 07:30:02.489069',NULL),
(20,'1e641bce-e89b-40d2-9739-dbbff2459127','shop',8,'refund.paid_another_way','{"state": "failed", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "closed_at": "2027-01-08T07:30:01.694451Z", "created_at": "2027-01-08T07:30:01.494589Z", "payment_id": "manual_payout", "updated_at": "2027-01-08T07:30:01.953371Z", "amount_minor": 3000, "failure_code": "paid_another_way", "provider_key": "b5gowqx7xyb7ie7umv6nugp4p2fxeowqag4wrvshaticgup5urqq", "first_sent_at": "2027-01-08T07:30:01.609201Z", "operation_key": "manual_payout"}','2027-01-08 07:30:01.953371',1,NULL,'2027-01-08 07:30:02.536586',NULL,'2027-01-08 07:30:02.552677',NULL),
(21,'d0912aa3-1897-4403-83ec-790fd2b8068b','shop',9,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:30:02.010114Z", "payment_id": "already_paid", "updated_at": "2027-01-08T07:30:02.010114Z", "next_action": "send", "next_run_at": "2027-01-08T07:30:02.010114Z", "amount_minor": 3000, "provider_key": "gdb65weyyw6b54qfpf7r4bp7556kqle4ny6xde6pht6a323fatcq", "operation_key": "already_paid"}','2027-01-08 07:30:02.010114',1,NULL,'2027-01-08 07:30:02.465515',NULL,'2027-01-08 07:30:02.505585',NULL),
(22,'13f053d0-e65b-469b-8c65-7f416c9a4bca','shop',-7,'outside.booked','{"kind": "refund", "state": "confirmed", "caller": "shop", "source": "event", "currency": "EUR", "provider": "stripe", "reference": "re_4", "created_at": "2027-01-08T07:30:02.027231Z", "payment_id": "already_paid", "updated_at": "2027-01-08T07:30:02.253283Z", "amount_minor": 3000}','2027-01-08 07:30:02.253283',1,NULL,'2027-01-08 07:30:02.465515',NULL,'2027-01-08 07:30:02.496585',NULL),
(23,'5dd0ece1-234b-4a08-ad5e-4dd6a671fab1','shop',9,'refund.manual_review','{"state": "manual_review", "caller": "shop", "attempt": 2, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:30:02.010114Z", "payment_id": "already_paid", "updated_at": "2027-01-08T07:30:03.392733Z", "next_action": "send", "amount_minor": 3000, "provider_key": "gdb65weyyw6b54qfpf7r4bp7556kqle4ny6xde6pht6a323fatcq", "operation_key": "already_paid", "review_reason": "refunded_outside", "pending_reason": "not sent: refund re_4 of 30.00 EUR may have paid the same debt"}','2027-01-08 07:30:03.392733',1,NULL,'2027-01-08 07:30:03.570991',NULL,'2027-01-08 07:30:03.593605',NULL),
(24,'64ebb3f8-df74-4756-83e5-6973e966babc','shop',9,'refund.paid_another_way','{"state": "failed", "caller": "shop", "attempt": 2, "currency": "EUR", "provider": "stripe", "closed_at": "2027-01-08T07:30:03.754674Z", "created_at": "2027-01-08T07:30:02.010114Z", "payment_id": "already_paid", "updated_at": "2027-01-08T07:30:03.754674Z", "amount_minor": 3000, "failure_code": "paid_another_way", "provider_key": "gdb65weyyw6b54qfpf7r4bp7556kqle4ny6xde6pht6a323fatcq", "operation_key": "already_paid"}','2027-01-08 07:30:03.754674',1,NULL,'2027-01-08 07:30:04.631370',NULL,'2027-01-08 07:30:04.667925',NULL),
(25,'dc6f4535-84a1-4c19-a965-22b52d3b1d64','shop',10,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:30:03.832199Z", "payment_id": "needs_approval", "updated_at": "2027-01-08T07:30:03.832199Z", "next_action": "send", "amount_minor": 7000, "provider_key": "rbxf6i5womxz7pl37zlbkzcr2q5yanbvpeujalbju246itifbgta", "operation_key": "needs_approval", "pending_reason": "held: it is sent when an operator has approved it"}','2027-01-08 07:30:03.832199',1,NULL,'2027-01-08 07:30:04.631370',NULL,'2027-01-08 07:30:04.657442',NULL),
(26,'4a234973-cfeb-4269-b0e0-e67f946b5672','shop',11,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:30:03.911161Z", "payment_id": "not_approved", "updated_at": "2027-01-08T07:30:03.911161Z", "next_action": "send", "amount_minor": 7000, "provider_key": "jejbssbw7d7lc74y4skono2y6pjdwutorrvjuo52tqrtolloxaqq", "operation_key": "not_approved", "pending_reason": "held: it is sent when an operator has approved it"}','2027-01-08 07:30:03.911161',1,NULL,'2027-01-08 07:30:04.631370',NULL,'2027-01-08 07:30:04.656586',NULL),
(27,'1bd37136-03a1-4b0b-986e-dceaad6df947','shop',11,'refund.cancelled','{"state": "cancelled", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "closed_at": "2027-01-08T07:30:04.029978Z", "created_at": "2027-01-08T07:30:03.911161Z", "payment_id": "not_approved", "updated_at": "2027-01-08T07:30:04.029978Z", "amount_minor": 7000, "failure_code": "rejected", "provider_key": "jejbssbw7d7lc74y4skono2y6pjdwutorrvjuo52tqrtolloxaqq", "operation_key": "not_approved"}','2027-01-08 07:30:04.029978',1,NULL,'2027-01-08 07:30:04.704261',NULL,'2027-01-08 07:30:04.740468',NULL),
(28,'23604c41-d895-4506-ad9e-6c3da1d3d8c5','shop',12,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:30:04.084950Z", "payment_id": "open_case", "updated_at": "2027-01-08T07:30:04.084950Z", "next_action": "send", "next_run_at": "2027-01-08T07:30:04.084950Z", "amount_minor": 3000, "provider_key": "4kxmn5nq2bdo3j6khnbhhaxzop4mzc6sbbwfdxkrhuqnrkmwjwsq", "operation_key": "open_case"}','2027-01-08 07:30:04.084950',1,NULL,'2027-01-08 07:30:04.631370',NULL,'2027-01-08 07:30:04.658614',NULL),
(29,'05708654-2b88-49a6-ae56-e9dc9763c196','shop',12,'refund.succeeded','{"state": "succeeded", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "closed_at": "2027-01-08T07:30:04.252803Z", "created_at": "2027-01-08T07:30:04.084950Z", "payment_id": "open_case", "updated_at": "2027-01-08T07:30:04.252803Z", "moved_minor": 3000, "amount_minor": 3000, "provider_key": "4kxmn5nq2bdo3j6khnbhhaxzop4mzc6sbbwfdxkrhuqnrkmwjwsq", "first_sent_at": "2027-01-08T07:30:04.169678Z", "operation_key": "open_case", "provider_refund_id": "re_5"}','2027-01-08 07:30:04.252803',1,NULL,'2027-01-08 07:30:04.704261',NULL,'2027-01-08 07:30:04.739336',NULL),
(30,'a19ae680-515f-4e3a-9eba-ad03a5a13fc7','shop',-9,'outside.booked','{"kind": "refund", "state": "confirmed", "caller": "shop", "source": "event", "currency": "EUR", "provider": "stripe", "reference": "re_6", "created_at": "2027-01-08T07:30:04.349258Z", "payment_id": "open_case", "updated_at": "2027-01-08T07:30:04.515105Z", "amount_minor": 3000}','2027-01-08 07:30:04.515105',1,NULL,'2027-01-08 07:30:04.631370',NULL,'2027-01-08 07:30:04.658369',NULL),
(31,'612d11ec-d3bb-4e5c-896a-562ebe27ca74','shop',13,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:30:04.660993Z", "payment_id": "accepted_case", "updated_at": "2027-01-08T07:30:04.660993Z", "next_action": "send", "next_run_at": "2027-01-08T07:30:04.660993Z", "amount_minor": 3000, "provider_key": "wenf4t6nrm2g3srxs6o6v3lxjio2muozebt4btvvehvzxasb7h2q", "operation_key": "accepted_case"}','2027-01-08 07:30:04.660993',1,NULL,'2027-01-08 07:30:04.760132',NULL,'2027-01-08 07:30:04.775561',NULL),
(32,'6abd56c3-c3bc-4438-9544-ab38a721855b','shop',13,'refund.succeeded','{"state": "succeeded", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "closed_at": "2027-01-08T07:30:04.843651Z", "created_at": "2027-01-08T07:30:04.660993Z", "payment_id": "accepted_case", "updated_at": "2027-01-08T07:30:04.843651Z", "moved_minor": 3000, "amount_minor": 3000, "provider_key": "wenf4t6nrm2g3srxs6o6v3lxjio2muozebt4btvvehvzxasb7h2q", "first_sent_at": "2027-01-08T07:30:04.780290Z", "operation_key": "accepted_case", "provider_refund_id": "re_7"}','2027-01-08 07:30:04.843651',1,NULL,'2027-01-08 07:30:05.827390',NULL,'2027-01-08 07:30:05.841308',NULL),
(33,'f9b4d19e-95ff-4b2e-89de-be5326d63616','shop',-11,'outside.booked','{"kind": "refund", "state": "confirmed", "caller": "shop", "source": "event", "currency": "EUR", "provider": "stripe", "reference": "re_8", "created_at": "2027-01-08T07:30:04.972410Z", "payment_id": "accepted_case", "updated_at": "2027-01-08T07:30:05.048400Z", "amount_minor": 3000}','2027-01-08 07:30:05.048400',1,NULL,'2027-01-08 07:30:05.827390',NULL,'2027-01-08 07:30:05.840481',NULL),
(34,'4a8d8818-5e2b-4c22-bdbe-305efdfbbfe5','shop',14,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:30:05.889518Z", "payment_id": "low_balance", "updated_at": "2027-01-08T07:30:05.889518Z", "next_action": "send", "next_run_at": "2027-01-08T07:30:05.889518Z", "amount_minor": 3000, "provider_key": "wdyvgpqbtd6lhdtzvmijnzb77q337xtde3vj7imrlkivyhzvfowq", "operation_key": "low_balance"}','2027-01-08 07:30:05.889518',2,'2027-01-08 07:30:22.110861','2027-01-08 07:30:06.870547','HTTP 503',NULL,NULL),
(35,'6a930498-cbe6-44e4-9a4b-aa16fcf9655c','shop',14,'refund.manual_review','{"state": "manual_review", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:30:05.889518Z", "payment_id": "low_balance", "updated_at": "2027-01-08T07:30:06.004641Z", "next_action": "send", "amount_minor": 3000, "provider_key": "wdyvgpqbtd6lhdtzvmijnzb77q337xtde3vj7imrlkivyhzvfowq", "first_sent_at": "2027-01-08T07:30:05.964582Z", "operation_key": "low_balance", "review_reason": "insufficient_balance", "pending_reason": "declined (balance_insufficient); our request paid nothing"}','2027-01-08 07:30:06.004641',0,'2027-01-08 07:30:36.859060',NULL,NULL,NULL,NULL),
(36,'c91bbf2c-bc94-45c6-b999-6bd2d36ab780','shop',15,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:30:06.082613Z", "payment_id": "not_found", "updated_at": "2027-01-08T07:30:06.082613Z", "next_action": "send", "next_run_at": "2027-01-08T07:30:06.082613Z", "amount_minor": 3000, "provider_key": "3jtgdb6nzdrvoko3a4tqxwgmporzpxs2jrqc7ft3rwhbhoilcjxa", "operation_key": "not_found"}','2027-01-08 07:30:06.082613',2,'2027-01-08 07:30:22.109773','2027-01-08 07:30:06.870547','HTTP 503',NULL,NULL),
(37,'1f8a1378-763f-43b2-8196-5597574fe101','shop',15,'refund.manual_review','{"state": "manual_review", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:30:06.082613Z", "payment_id": "not_found", "updated_at": "2027-01-08T07:30:06.199832Z", "next_action": "send", "amount_minor": 3000, "provider_key": "3jtgdb6nzdrvoko3a4tqxwgmporzpxs2jrqc7ft3rwhbhoilcjxa", "first_sent_at": "2027-01-08T07:30:06.157799Z", "operation_key": "not_found", "review_reason": "refused_for_now", "pending_reason": "declined (resource_missing); our request paid nothing"}','2027-01-08 07:30:06.199832',0,'2027-01-08 07:30:36.859060',NULL,NULL,NULL,NULL),
(38,'3af1d9b3-d259-4cc7-bb27-aa2c17cede95','shop',16,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:30:06.287449Z", "payment_id": "odd_decline", "updated_at": "2027-01-08T07:30:06.287449Z", "next_action": "send", "next_run_at": "2027-01-08T07:30:06.287449Z", "amount_minor": 3000, "provider_key": "h7oxavajmmeebuaaahi5robb5rsjvupm3tsl4bfdcci7a475qmlq", "operation_key": "odd_decline"}','2027-01-08 07:30:06.287449',2,'2027-01-08 07:30:22.099078','2027-01-08 07:30:06.870547','HTTP 503',NULL,NULL),
(39,'802b8308-e449-4036-b4f7-e326604bd65c','shop',16,'refund.manual_review','{"state": "manual_review", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:30:06.287449Z", "payment_id": "odd_decline", "updated_at": "2027-01-08T07:30:06.398533Z", "next_action": "send", "amount_minor": 3000, "provider_key": "h7oxavajmmeebuaaahi5robb5rsjvupm3tsl4bfdcci7a475qmlq", "first_sent_at": "2027-01-08T07:30:06.358500Z", "operation_key": "odd_decline", "review_reason": "refusal_unclear", "pending_reason": "declined (unheard_of); our request paid nothing"}','2027-01-08 07:30:06.398533',0,'2027-01-08 07:30:36.859060',NULL,NULL,NULL,NULL),
(40,'d5fa7947-f8ba-4174-b8a2-d78bac4b355f','shop',17,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:30:06.491937Z", "payment_id": "other_amount", "updated_at": "2027-01-08T07:30:06.491937Z", "next_action": "send", "next_run_at": "2027-01-08T07:30:06.491937Z", "amount_minor": 3000, "provider_key": "bjtpsns6fiyqnhl5xkopnzn6twbsklmpcjls5g7r4uqil33ac7wa", "operation_key": "other_amount"}','2027-01-08 07:30:06.491937',2,'2027-01-08 07:30:22.107243','2027-01-08 07:30:06.870547','HTTP 503',NULL,NULL),
(41,'49a400c3-8017-4504-903e-9a32442aa29c','shop',17,'refund.manual_review','{"state": "manual_review", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:30:06.491937Z", "payment_id": "other_amount", "updated_at": "2027-01-08T07:30:06.736023Z", "next_action": "send", "amount_minor": 3000, "provider_key": "bjtpsns6fiyqnhl5xkopnzn6twbsklmpcjls5g7r4uqil33ac7wa", "first_sent_at": "2027-01-08T07:30:06.580541Z", "operation_key": "other_amount", "review_reason": "amount_mismatch", "pending_reason": "not as requested: amount 30.01 EUR (re_9, succeeded)"}','2027-01-08 07:30:06.736023',0,'2027-01-08 07:30:36.859060',NULL,NULL,NULL,NULL),
(42,'388fc40d-86a9-4b0a-a2c9-84b99fe772f1','shop',18,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:30:06.814835Z", "payment_id": "captured_less", "updated_at": "2027-01-08T07:30:06.814835Z", "next_action": "send", "next_run_at": "2027-01-08T07:30:06.814835Z", "amount_minor": 3000, "provider_key": "ginzvbqcrcikwdurwr4akejelr5ailxhqd3y7ldcfdndetwyxr2q", "operation_key": "captured_less"}','2027-01-08 07:30:06.814835',2,'2027-01-08 07:30:22.102958','2027-01-08 07:30:06.870547','HTTP 503',NULL,NULL),
(43,'ac4ac278-e036-4a3c-98a0-02e63086a807','shop',18,'refund.manual_review','{"state": "manual_review", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:30:06.814835Z", "payment_id": "captured_less", "updated_at": "2027-01-08T07:30:06.945702Z", "next_action": "send", "amount_minor": 3000, "provider_key": "ginzvbqcrcikwdurwr4akejelr5ailxhqd3y7ldcfdndetwyxr2q", "operation_key": "captured_less", "review_reason": "captured_less", "pending_reason": "not sent: the provider has captured 80.00 EUR, but the payment is registered with 100.00 EUR"}','2027-01-08 07:30:06.945702',0,'2027-01-08 07:30:37.914463',NULL,NULL,NULL,NULL),
(44,'88adf961-10fd-4a21-ab86-ab3f4d71ff7f','shop',19,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:30:07.021873Z", "payment_id": "duplicate", "updated_at": "2027-01-08T07:30:07.021873Z", "next_action": "send", "next_run_at": "2027-01-08T07:30:07.021873Z", "amount_minor": 3000, "provider_key": "7cynaztsurazi3cja5kewcmwkiwuc67mmzpnbjv3vcl3cefgvoma", "operation_key": "duplicate"}','2027-01-08 07:30:07.021873',2,'2027-01-08 07:30:23.177847','2027-01-08 07:30:07.918835','HTTP 503',NULL,NULL),
(45,'ed5a15b6-800a-4d0e-9140-22b0af3e8ad7','shop',-14,'outside.booked','{"kind": "refund", "state": "confirmed", "caller": "shop", "source": "event", "currency": "EUR", "provider": "stripe", "reference": "re_10", "created_at": "2027-01-08T07:30:07.068732Z", "payment_id": "duplicate", "updated_at": "2027-01-08T07:30:07.199733Z", "amount_minor": 3000}','2027-01-08 07:30:07.199733',2,'2027-01-08 07:30:23.173671','2027-01-08 07:30:07.918835','HTTP 503',NULL,NULL),
(46,'49ceae0a-4c9d-44f2-a6aa-01f00e1599f2','shop',19,'refund.manual_review','{"state": "manual_review", "caller": "shop", "attempt": 2, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:30:07.021873Z", "payment_id": "duplicate", "updated_at": "2027-01-08T07:30:08.277524Z", "next_action": "send", "amount_minor": 3000, "provider_key": "7cynaztsurazi3cja5kewcmwkiwuc67mmzpnbjv3vcl3cefgvoma", "operation_key": "duplicate", "review_reason": "refunded_outside", "pending_reason": "not sent: refund re_10 of 30.00 EUR may have paid the same debt"}','2027-01-08 07:30:08.277524',0,'2027-01-08 07:30:38.935238',NULL,NULL,NULL,NULL),
(47,'c5ebef72-86f8-4515-9fc6-c7ba6a703041','shop',20,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:30:08.359630Z", "payment_id": "proposed", "updated_at": "2027-01-08T07:30:08.359630Z", "next_action": "send", "next_run_at": "2027-01-08T07:30:08.359630Z", "amount_minor": 3000, "provider_key": "6mtuebproebclfkodiryssj5imiyu6m5s6mc533xxj4vcwkb772q", "operation_key": "proposed"}','2027-01-08 07:30:08.359630',2,'2027-01-08 07:30:24.223767','2027-01-08 07:30:08.937044','HTTP 503',NULL,NULL),
(48,'3be7e6f1-1305-4d9f-8676-bbdfc165b455','shop',-15,'outside.booked','{"kind": "refund", "state": "confirmed", "caller": "shop", "source": "event", "currency": "EUR", "provider": "stripe", "reference": "re_11", "created_at": "2027-01-08T07:30:08.380127Z", "payment_id": "proposed", "updated_at": "2027-01-08T07:30:08.562912Z", "amount_minor": 3000}','2027-01-08 07:30:08.562912',2,'2027-01-08 07:30:24.219786','2027-01-08 07:30:08.937044','HTTP 503',NULL,NULL),
(49,'9cfd9f4b-31ac-4834-82eb-ef55ac7e43af','shop',20,'refund.manual_review','{"state": "manual_review", "caller": "shop", "attempt": 2, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:30:08.359630Z", "payment_id": "proposed", "updated_at": "2027-01-08T07:30:09.526292Z", "next_action": "send", "amount_minor": 3000, "provider_key": "6mtuebproebclfkodiryssj5imiyu6m5s6mc533xxj4vcwkb772q", "operation_key": "proposed", "review_reason": "refunded_outside", "pending_reason": "not sent: refund re_11 of 30.00 EUR may have paid the same debt"}','2027-01-08 07:30:09.526292',0,'2027-01-08 07:30:39.974289',NULL,NULL,NULL,NULL),
(51,'763d4d02-8096-4854-914a-501d9f62ebbc','shop',22,'refund.failed','{"state": "failed", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "closed_at": "2027-01-08T07:30:09.691991Z", "created_at": "2027-01-08T07:30:09.691991Z", "payment_id": "disputed", "updated_at": "2027-01-08T07:30:09.691991Z", "amount_minor": 3000, "failure_code": "payment_disputed", "provider_key": "sy3f4fsu2hnfcksro7zpewcu5vhakrboen2tuic26bd7xfkp6msa", "operation_key": "disputed"}','2027-01-08 07:30:09.691991',2,'2027-01-08 07:30:25.264678','2027-01-08 07:30:09.980280','HTTP 503',NULL,NULL),
(52,'2b670310-ccfa-438c-ab90-958acead1673','shop',23,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:30:09.725433Z", "payment_id": "pending", "updated_at": "2027-01-08T07:30:09.725433Z", "next_action": "send", "next_run_at": "2027-01-08T07:30:09.725433Z", "amount_minor": 3000, "provider_key": "4rvw4utwsfaizqxsbzlybp3o2qitnjmhg3vg7hkh2o5joj3dnnhq", "operation_key": "pending"}','2027-01-08 07:30:09.725433',2,'2027-01-08 07:30:25.273942','2027-01-08 07:30:09.980280','HTTP 503',NULL,NULL),
(53,'7780d3d1-b917-431b-83f0-cc3696c4a145','shop',24,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-08T07:30:09.918057Z", "payment_id": "both_owed", "updated_at": "2027-01-08T07:30:09.918057Z", "next_action": "send", "next_run_at": "2027-01-08T07:30:09.918057Z", "amount_minor": 3000, "provider_key": "idkscyq5hkhrvv6cnxhzagfev5xnoqyeulc7lbklifxyujgzaw5q", "operation_key": "both_owed"}','2027-01-08 07:30:09.918057',2,'2027-01-08 07:30:25.274176','2027-01-08 07:30:09.980280','HTTP 503',NULL,NULL),
(54,'662db48b-c559-4b96-b5ea-7edaf4c864b1','shop',-17,'outside.booked','{"kind": "refund", "state": "confirmed", "caller": "shop", "source": "event", "currency": "EUR", "provider": "stripeuk", "reference": "re_0", "created_at": "2027-01-08T07:30:09.940931Z", "payment_id": "both_owed", "updated_at": "2027-01-08T07:30:10.259490Z", "amount_minor": 3000}','2027-01-08 07:30:10.259490',2,'2027-01-08 07:30:26.317743','2027-01-08 07:30:11.029834','HTTP 503',NULL,NULL),
(55,'2917db6e-ceb0-4889-a407-02b3fa80ee37','shop',24,'refund.manual_review','{"state": "manual_review", "caller": "shop", "attempt": 2, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-08T07:30:09.918057Z", "payment_id": "both_owed", "updated_at": "2027-01-08T07:30:11.347382Z", "next_action": "send", "amount_minor": 3000, "provider_key": "idkscyq5hkhrvv6cnxhzagfev5xnoqyeulc7lbklifxyujgzaw5q", "operation_key": "both_owed", "review_reason": "refunded_outside", "pending_reason": "not sent: refund re_0 of 30.00 EUR may have paid the same debt"}','2027-01-08 07:30:11.347382',0,'2027-01-08 07:30:42.047377',NULL,NULL,NULL,NULL),
(56,'4c10f775-28ca-41f7-9830-3bec18587416','shop',25,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-08T07:30:11.602500Z", "payment_id": "ready", "updated_at": "2027-01-08T07:30:11.602500Z", "next_action": "send", "next_run_at": "2027-01-08T07:30:11.602500Z", "amount_minor": 3000, "provider_key": "qvnytquukw4q3feuqvjtfijcfgixgm2mayd5apajdybh4twx7cta", "operation_key": "ready"}','2027-01-08 07:30:11.602500',1,'2027-01-08 07:30:17.082769','2027-01-08 07:30:12.060999','HTTP 503',NULL,NULL),
(57,'51928202-da48-4cf3-b312-331ad9de537f','shop',26,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-08T07:30:11.639037Z", "payment_id": "cancelled", "updated_at": "2027-01-08T07:30:11.639037Z", "next_action": "send", "next_run_at": "2027-01-08T07:30:11.639037Z", "amount_minor": 3000, "provider_key": "3fotqqzmbpr2chtdsbqkkhmidxk4bwvnnuggqxcp5tuhrp56xf2q", "operation_key": "cancelled"}','2027-01-08 07:30:11.639037',1,'2027-01-08 07:30:17.085624','2027-01-08 07:30:12.060999','HTTP 503',NULL,NULL),
(58,'88a7cb37-67e7-47a6-a641-ffa7c98ed3eb','shop',26,'refund.cancelled','{"state": "cancelled", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripeuk", "closed_at": "2027-01-08T07:30:11.674122Z", "created_at": "2027-01-08T07:30:11.639037Z", "payment_id": "cancelled", "updated_at": "2027-01-08T07:30:11.674122Z", "amount_minor": 3000, "provider_key": "3fotqqzmbpr2chtdsbqkkhmidxk4bwvnnuggqxcp5tuhrp56xf2q", "operation_key": "cancelled"}','2027-01-08 07:30:11.674122',0,'2027-01-08 07:30:42.047377',NULL,NULL,NULL,NULL),
(59,'b3bef883-90fa-4832-a7ec-a44c3ad6d70a','shop',27,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-08T07:30:11.714714Z", "payment_id": "approved", "updated_at": "2027-01-08T07:30:11.714714Z", "next_action": "send", "amount_minor": 7000, "provider_key": "cbo2i7deqejzoz73rtqvwmftckh2z4pt3nbm6j3obzecixmwomza", "operation_key": "approved", "pending_reason": "held: it is sent when an operator has approved it"}','2027-01-08 07:30:11.714714',1,'2027-01-08 07:30:17.086542','2027-01-08 07:30:12.060999','HTTP 503',NULL,NULL),
(60,'b2438662-8faa-4beb-a985-81b77cff0842','shop',28,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-08T07:30:11.838197Z", "payment_id": "by_operator", "updated_at": "2027-01-08T07:30:11.838197Z", "next_action": "send", "amount_minor": 3000, "provider_key": "3a54atwzfrt6ifvyc6ljwj3zsnox6rssk7hii5zjyez3kwv4qjpa", "operation_key": "by_operator", "pending_reason": "held: it is sent when an operator has approved it"}','2027-01-08 07:30:11.838197',1,'2027-01-08 07:30:17.089960','2027-01-08 07:30:12.060999','HTTP 503',NULL,NULL),
(61,'18c15327-d04a-4938-a2a9-53335cdcd7cf','shop',30,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-08T07:30:12.038678Z", "payment_id": "known_history", "updated_at": "2027-01-08T07:30:12.038678Z", "next_action": "send", "next_run_at": "2027-01-08T07:30:12.038678Z", "amount_minor": 3000, "provider_key": "nrsrty6ucprbhm4swlw6cmtvooqu7cdlyekukwnjzxv33ok4r2wa", "operation_key": "known_history"}','2027-01-08 07:30:12.038678',1,'2027-01-08 07:30:17.138890','2027-01-08 07:30:12.122556','HTTP 503',NULL,NULL),
(62,'0514efe1-9ce9-4ca2-85b0-5512bc88a36e','shop',31,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "batch_id": 1, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:30:13.037995Z", "payment_id": "line_paid", "updated_at": "2027-01-08T07:30:13.037995Z", "next_action": "send", "next_run_at": "2027-01-08T07:30:13.037995Z", "amount_minor": 3000, "provider_key": "mvlo5xnpacltdoirclczokt5vf5yatx7uj6avep5f6vd6bcqccoa", "operation_key": "line_paid"}','2027-01-08 07:30:13.037995',1,'2027-01-08 07:30:18.178620','2027-01-08 07:30:13.161012','HTTP 503',NULL,NULL),
(63,'75bdad99-372a-420a-8fe2-59fbd1d08c57','shop',31,'refund.succeeded','{"state": "succeeded", "caller": "shop", "attempt": 1, "batch_id": 1, "currency": "EUR", "provider": "stripe", "closed_at": "2027-01-08T07:30:13.237299Z", "created_at": "2027-01-08T07:30:13.037995Z", "payment_id": "line_paid", "updated_at": "2027-01-08T07:30:13.237299Z", "moved_minor": 3000, "amount_minor": 3000, "provider_key": "mvlo5xnpacltdoirclczokt5vf5yatx7uj6avep5f6vd6bcqccoa", "first_sent_at": "2027-01-08T07:30:13.168747Z", "operation_key": "line_paid", "provider_refund_id": "re_13"}','2027-01-08 07:30:13.237299',0,'2027-01-08 07:30:44.199577',NULL,NULL,NULL,NULL),
(64,'64b26178-755e-42ff-9ca7-9de921f9d783','shop',0,'batch.finished','{"lines": 2, "state": "finished", "caller": "shop", "batch_id": 1, "ended_at": "2027-01-08T07:30:13.600595Z", "outcomes": {"paid": 1, "failed": 0, "refused": 1, "skipped": 0, "waiting": 0, "cancelled": 0, "needs_person": 0}, "created_at": "2027-01-08T07:30:12.158682Z"}','2027-01-08 07:30:13.600595',1,'2027-01-08 07:30:19.224599','2027-01-08 07:30:14.206221','HTTP 503',NULL,NULL),
(65,'6d541d4b-16cf-4770-be6b-4bac707813b4','shop',32,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "batch_id": 3, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-08T07:30:15.130537Z", "payment_id": "line_cancelled", "updated_at": "2027-01-08T07:30:15.130537Z", "next_action": "send", "next_run_at": "2027-01-08T07:30:15.130537Z", "amount_minor": 3000, "provider_key": "sli6l2ytyiiin4nd5r7gfcmtzojjjqjyt5kh3datyyfu6cdfxjxa", "operation_key": "line_cancelled"}','2027-01-08 07:30:15.130537',1,'2027-01-08 07:30:20.273992','2027-01-08 07:30:15.250646','HTTP 503',NULL,NULL),
(66,'84e8515f-7f29-4ed5-948a-d341b7415891','shop',33,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:30:15.341347Z", "payment_id": "crash_paid", "updated_at": "2027-01-08T07:30:15.341347Z", "next_action": "send", "next_run_at": "2027-01-08T07:30:15.341347Z", "amount_minor": 3000, "provider_key": "gypqowdihihy3nrvcqfhuvc7kwamykiwfvt4zna7v65qenhjeoma", "operation_key": "crash_paid"}','2027-01-08 07:30:15.341347',1,'2027-01-08 07:30:21.315274','2027-01-08 07:30:16.295722','HTTP 503',NULL,NULL),
(67,'53e01ef5-2381-4f84-bdd7-f9a6273c9969','shop',34,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:30:15.384591Z", "payment_id": "crash_unpaid", "updated_at": "2027-01-08T07:30:15.384591Z", "next_action": "send", "next_run_at": "2027-01-08T07:30:15.384591Z", "amount_minor": 3000, "provider_key": "zbdwnoxgewhipbi5rhbziasiuhq6njkprnjah3ezqpdey5ij5v5a", "operation_key": "crash_unpaid"}','2027-01-08 07:30:15.384591',1,'2027-01-08 07:30:21.320601','2027-01-08 07:30:16.295722','HTTP 503',NULL,NULL),
(68,'c326d405-d74e-49b3-90ed-a44280e623e6','shop',32,'refund.cancelled','{"state": "cancelled", "caller": "shop", "attempt": 0, "batch_id": 3, "currency": "EUR", "provider": "stripeuk", "closed_at": "2027-01-08T07:30:15.705922Z", "created_at": "2027-01-08T07:30:15.130537Z", "payment_id": "line_cancelled", "updated_at": "2027-01-08T07:30:15.705922Z", "amount_minor": 3000, "provider_key": "sli6l2ytyiiin4nd5r7gfcmtzojjjqjyt5kh3datyyfu6cdfxjxa", "operation_key": "line_cancelled"}','2027-01-08 07:30:15.705922',0,'2027-01-08 07:30:46.292734',NULL,NULL,NULL,NULL),
(69,'1ad283d1-4939-4ebf-ae39-55a0fb0162b3','shop',0,'batch.finished','{"lines": 1, "state": "cancelled", "caller": "shop", "batch_id": 3, "ended_at": "2027-01-08T07:30:15.737708Z", "outcomes": {"paid": 0, "failed": 0, "refused": 0, "skipped": 0, "waiting": 0, "cancelled": 1, "needs_person": 0}, "created_at": "2027-01-08T07:30:14.211130Z"}','2027-01-08 07:30:15.737708',0,'2027-01-08 07:30:46.292734',NULL,NULL,NULL,NULL),
(70,'3e4697d8-6a6e-4c09-8547-e0bbfe71a99d','shop',35,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "batch_id": 4, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-08T07:30:16.765293Z", "payment_id": "ticket_1", "updated_at": "2027-01-08T07:30:16.765293Z", "next_action": "send", "next_run_at": "2027-01-08T07:30:16.765293Z", "amount_minor": 2000, "provider_key": "ck7kithunjav3dr66idwtw5gyrqi4sakmwfaredmea7if2icce6a", "operation_key": "ticket_1"}','2027-01-08 07:30:16.765293',0,'2027-01-08 07:30:16.787406',NULL,NULL,NULL,NULL),
(71,'dd180f15-5aa6-4c3a-be39-b36cd90f7258','shop',36,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "batch_id": 4, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-08T07:30:16.766161Z", "payment_id": "ticket_2", "updated_at": "2027-01-08T07:30:16.766161Z", "next_action": "send", "next_run_at": "2027-01-08T07:30:16.766161Z", "amount_minor": 2000, "provider_key": "sak4kybeiqstqqjsglyj5ih5jo2acypuzasgmukr7u7uoufsrcia", "operation_key": "ticket_2"}','2027-01-08 07:30:16.766161',0,'2027-01-08 07:30:16.787406',NULL,NULL,NULL,NULL),
(72,'99c563e5-e2d3-4149-99be-c443062d0aff','shop',37,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "batch_id": 4, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-08T07:30:16.766161Z", "payment_id": "ticket_3", "updated_at": "2027-01-08T07:30:16.766161Z", "next_action": "send", "next_run_at": "2027-01-08T07:30:16.766161Z", "amount_minor": 2000, "provider_key": "mzzz4blqhf2w6kqp5de75stbpgb3v7vfbkv6aadptidwi4kplx5a", "operation_key": "ticket_3"}','2027-01-08 07:30:16.766161',0,'2027-01-08 07:30:16.787406',NULL,NULL,NULL,NULL),
(73,'be5133b0-be55-4207-ba52-0f36428b9eb5','shop',38,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "batch_id": 4, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-08T07:30:16.766161Z", "payment_id": "ticket_4", "updated_at": "2027-01-08T07:30:16.766161Z", "next_action": "send", "next_run_at": "2027-01-08T07:30:16.766161Z", "amount_minor": 2000, "provider_key": "ozd2qj7powdwiltnebiphwv4dmntown3ayirm7pzcdxoz2hmyrka", "operation_key": "ticket_4"}','2027-01-08 07:30:16.766161',0,'2027-01-08 07:30:16.787406',NULL,NULL,NULL,NULL),
(74,'3f3565d5-c3f5-43d5-bb8e-51105401210a','shop',39,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "batch_id": 4, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-08T07:30:16.766161Z", "payment_id": "ticket_5", "updated_at": "2027-01-08T07:30:16.766161Z", "next_action": "send", "next_run_at": "2027-01-08T07:30:16.766161Z", "amount_minor": 2000, "provider_key": "t2e3bcizq7vrrui5pgr4qzesrebn2ewalyyyeb7cykpp5z5rvuva", "operation_key": "ticket_5"}','2027-01-08 07:30:16.766161',0,'2027-01-08 07:30:16.787406',NULL,NULL,NULL,NULL),
(75,'35bf9e6d-f587-486e-9740-76935d80de43','shop',40,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "batch_id": 4, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-08T07:30:16.766161Z", "payment_id": "ticket_6", "updated_at": "2027-01-08T07:30:16.766161Z", "next_action": "send", "next_run_at": "2027-01-08T07:30:16.766161Z", "amount_minor": 2000, "provider_key": "a3txwrtulqbbweo44qzsdrq6um25jqxlpm7j2aedtyucx5n5477a", "operation_key": "ticket_6"}','2027-01-08 07:30:16.766161',0,'2027-01-08 07:30:16.787406',NULL,NULL,NULL,NULL),
(76,'fad3a636-fe6b-416d-93fc-94810daa1b38','shop',41,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "batch_id": 4, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-08T07:30:16.766161Z", "payment_id": "ticket_7", "updated_at": "2027-01-08T07:30:16.766161Z", "next_action": "send", "next_run_at": "2027-01-08T07:30:16.766161Z", "amount_minor": 2000, "provider_key": "f7i5b65ufwcjy4yn4wsd7ku4smzqhdohpxdctwdekaz7ojvioo5a", "operation_key": "ticket_7"}','2027-01-08 07:30:16.766161',0,'2027-01-08 07:30:16.787406',NULL,NULL,NULL,NULL),
(77,'99e4d12d-99de-48ad-a985-417e7a780a01','shop',42,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "batch_id": 4, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-08T07:30:16.766161Z", "payment_id": "ticket_8", "updated_at": "2027-01-08T07:30:16.766161Z", "next_action": "send", "next_run_at": "2027-01-08T07:30:16.766161Z", "amount_minor": 2000, "provider_key": "z6z6gioph4lvw7ab5teheiui4lkxxigl6kpejwmu6pypfqju7lfa", "operation_key": "ticket_8"}','2027-01-08 07:30:16.766161',0,'2027-01-08 07:30:16.787406',NULL,NULL,NULL,NULL),
(78,'208748a5-2944-4bc9-9e9f-8657dba2df57','shop',43,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "batch_id": 4, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-08T07:30:16.766161Z", "payment_id": "ticket_9", "updated_at": "2027-01-08T07:30:16.766161Z", "next_action": "send", "next_run_at": "2027-01-08T07:30:16.766161Z", "amount_minor": 2000, "provider_key": "2j7bhne3p5qcv5d64e53l7qsztvonl46ujkyxctam4tkjgeelx2a", "operation_key": "ticket_9"}','2027-01-08 07:30:16.766161',0,'2027-01-08 07:30:16.787406',NULL,NULL,NULL,NULL),
(79,'a83525d1-5024-4173-a9ed-78abaaa75b8f','shop',44,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "batch_id": 4, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-08T07:30:16.766161Z", "payment_id": "ticket_10", "updated_at": "2027-01-08T07:30:16.766161Z", "next_action": "send", "next_run_at": "2027-01-08T07:30:16.766161Z", "amount_minor": 2000, "provider_key": "wmejvmzi3ha2o6maktmm6uwl2bozrdxkrjk6c36xlmkeapsbbzma", "operation_key": "ticket_10"}','2027-01-08 07:30:16.766161',0,'2027-01-08 07:30:16.787406',NULL,NULL,NULL,NULL);
DELETE FROM outflows;
INSERT INTO outflows (`id`,`provider`,`provider_account`,`kind`,`reference`,`caller`,`payment_id`,`provider_payment_id`,`other_payment_id`,`job_id`,`assigned`,`amount_minor`,`currency`,`source`,`state`,`proven`,`overruled`,`hint`,`hint_refutable`,`hinted_at`,`denials`,`overdue`,`watched`,`attempt`,`next_look_up_at`,`created_no_later_than`,`counted_at`,`confirmed_at`,`booked_at`,`reversed_at`) VALUES
(1,'stripe','acct_1/test','refund','re_0','shop','paid',NULL,NULL,1,0,3000,'EUR','send','confirmed','succeeded',0,NULL,0,NULL,0,0,0,0,NULL,'2027-01-08 07:29:48.930056','2027-01-08 07:29:48.930056','2027-01-08 07:29:48.930056','2027-01-08 07:29:48.930056',NULL),
(2,'stripe','acct_1/test','refund','re_1','shop','erased',NULL,NULL,2,0,3000,'EUR','event','confirmed','succeeded',0,NULL,0,NULL,0,0,0,2,NULL,'2027-01-08 07:29:49.354465','2027-01-08 07:29:49.354465','2027-01-08 07:29:49.426591','2027-01-08 07:29:49.403707',NULL),
(3,'stripe','acct_1/test','refund','re_2','shop','returned',NULL,NULL,6,0,3000,'EUR','send','reversed','failed',0,NULL,0,NULL,0,0,0,3,NULL,'2027-01-08 07:29:50.200958','2027-01-08 07:29:50.200958','2027-01-08 07:29:50.200958','2027-01-08 07:29:50.200958','2027-01-08 07:29:50.457905'),
(4,'stripe','acct_1/test','refund','re_3','shop','returned_payout',NULL,NULL,7,0,3000,'EUR','event','reversed','failed',0,NULL,0,NULL,0,0,0,5,NULL,'2027-01-08 07:29:50.810363','2027-01-08 07:29:50.810363','2027-01-08 07:29:50.844807','2027-01-08 07:29:50.824757','2027-01-08 07:29:51.118536'),
(5,'stripe','acct_1/test','transfer','resolution-1','shop','returned_payout',NULL,NULL,7,0,3000,'EUR','operator','confirmed',NULL,1,NULL,0,NULL,0,0,1,2,NULL,'2027-01-08 07:30:01.241331','2027-01-08 07:30:01.241331','2027-01-08 07:30:01.462182',NULL,NULL),
(6,'stripe','acct_1/test','transfer','resolution-2','shop','manual_payout',NULL,NULL,8,0,3000,'EUR','operator','confirmed',NULL,1,NULL,0,NULL,0,0,1,2,NULL,'2027-01-08 07:30:01.809035','2027-01-08 07:30:01.809035','2027-01-08 07:30:01.965353',NULL,NULL),
(7,'stripe','acct_1/test','refund','re_4','shop','already_paid','pi_already_paid','ch_already_paid',NULL,0,3000,'EUR','event','confirmed','succeeded',1,NULL,0,NULL,0,0,1,4,'2027-01-08 07:40:03.873419','2027-01-08 07:30:02.027231','2027-01-08 07:30:02.027231','2027-01-08 07:30:02.253283',NULL,NULL),
(8,'stripe','acct_1/test','refund','re_5','shop','open_case',NULL,NULL,12,0,3000,'EUR','event','confirmed','succeeded',0,NULL,0,NULL,0,0,0,2,NULL,'2027-01-08 07:30:04.231758','2027-01-08 07:30:04.231758','2027-01-08 07:30:04.261242','2027-01-08 07:30:04.252803',NULL),
(9,'stripe','acct_1/test','refund','re_6','shop','open_case','pi_open_case','ch_open_case',NULL,0,3000,'EUR','event','confirmed','succeeded',0,NULL,0,NULL,0,0,0,3,NULL,'2027-01-08 07:30:04.349258','2027-01-08 07:30:04.349258','2027-01-08 07:30:04.515105',NULL,NULL),
(10,'stripe','acct_1/test','refund','re_7','shop','accepted_case',NULL,NULL,13,0,3000,'EUR','event','confirmed','succeeded',0,NULL,0,NULL,0,0,0,2,NULL,'2027-01-08 07:30:04.831453','2027-01-08 07:30:04.831453','2027-01-08 07:30:04.856278','2027-01-08 07:30:04.843651',NULL),
(11,'stripe','acct_1/test','refund','re_8','shop','accepted_case','pi_accepted_case','ch_accepted_case',NULL,0,3000,'EUR','event','confirmed','succeeded',0,NULL,0,NULL,0,0,0,3,NULL,'2027-01-08 07:30:04.972410','2027-01-08 07:30:04.972410','2027-01-08 07:30:05.048400',NULL,NULL),
(12,'stripe','acct_1/test','refund','re_unknown',NULL,NULL,NULL,NULL,NULL,0,500,'EUR','settlement','reversed',NULL,0,NULL,0,NULL,0,0,0,3,NULL,'2027-01-08 07:30:05.546556','2027-01-08 07:30:05.546556',NULL,NULL,'2027-01-08 07:30:05.659489'),
(13,'stripe','acct_1/test','refund','re_9','shop','other_amount',NULL,NULL,17,0,3001,'EUR','send','confirmed','succeeded',0,NULL,0,NULL,0,0,0,4,NULL,'2027-01-08 07:30:06.616918','2027-01-08 07:30:06.616918','2027-01-08 07:30:06.772673',NULL,NULL),
(14,'stripe','acct_1/test','refund','re_10','shop','duplicate','pi_duplicate','ch_duplicate',NULL,0,3000,'EUR','event','confirmed','succeeded',0,NULL,0,NULL,0,0,0,3,NULL,'2027-01-08 07:30:07.068732','2027-01-08 07:30:07.068732','2027-01-08 07:30:07.199733',NULL,NULL),
(15,'stripe','acct_1/test','refund','re_11','shop','proposed','pi_proposed','ch_proposed',NULL,0,3000,'EUR','event','confirmed','succeeded',0,NULL,0,NULL,0,0,0,3,NULL,'2027-01-08 07:30:08.380127','2027-01-08 07:30:08.380127','2027-01-08 07:30:08.562912',NULL,NULL),
(16,'stripe','acct_1/test','refund','re_12','shop','pending',NULL,NULL,23,0,3000,'EUR','event','confirmed','pending',0,NULL,0,NULL,0,0,0,3,'2027-01-08 07:40:09.904621','2027-01-08 07:30:09.796504','2027-01-08 07:30:09.796504','2027-01-08 07:30:09.816718',NULL,NULL),
(17,'stripeuk','acct_2/test','refund','re_0','shop','both_owed','pi_both_owed','ch_both_owed',NULL,0,3000,'EUR','event','confirmed','succeeded',0,NULL,0,NULL,0,0,0,3,NULL,'2027-01-08 07:30:09.940931','2027-01-08 07:30:09.940931','2027-01-08 07:30:10.259490',NULL,NULL),
(18,'stripeuk','acct_2/test','refund','re_1','shop','known_history','pi_known_history','ch_known_history',29,0,3000,'EUR','history','confirmed','succeeded',0,NULL,0,NULL,0,0,0,3,NULL,'2027-01-08 07:30:11.927043','2027-01-08 07:30:11.964795','2027-01-08 07:30:11.999272','2027-01-08 07:30:11.927043',NULL),
(19,'stripe','acct_1/test','refund','re_13','shop','line_paid',NULL,NULL,31,0,3000,'EUR','event','confirmed','succeeded',0,NULL,0,NULL,0,0,0,2,NULL,'2027-01-08 07:30:13.215766','2027-01-08 07:30:13.215766','2027-01-08 07:30:13.250576','2027-01-08 07:30:13.237299',NULL);
DELETE FROM payments;
INSERT INTO payments (`caller`,`payment_id`,`provider`,`provider_account`,`provider_payment_id`,`currency`,`captured_minor`,`id_corrected_at`,`reserved_minor`,`refunded_minor`,`outside_minor`,`excess_minor`,`marked_disputed`,`dispute_open`,`read_due_at`,`read_version`,`first_refused_at`,`plain`,`created_at`) VALUES
('shop','accepted_case','stripe','acct_1/test','pi_accepted_case','EUR',10000,NULL,0,3000,3000,0,0,0,NULL,1,NULL,0,'2027-01-08 07:30:04.633692'),
('shop','already_paid','stripe','acct_1/test','pi_already_paid','EUR',10000,NULL,0,0,3000,0,0,0,NULL,0,NULL,0,'2027-01-08 07:30:01.988163'),
('shop','approved','stripeuk','acct_2/test','pi_approved','EUR',10000,NULL,7000,0,0,0,0,0,NULL,0,NULL,1,'2027-01-08 07:30:11.699956'),
('shop','both_owed','stripeuk','acct_2/test','pi_both_owed','EUR',10000,NULL,3000,0,3000,0,0,0,NULL,0,NULL,0,'2027-01-08 07:30:09.900470'),
('shop','by_operator','stripeuk','acct_2/test','pi_by_operator','EUR',10000,NULL,3000,0,0,0,0,0,NULL,0,NULL,0,'2027-01-08 07:30:11.817041'),
('shop','cancelled','stripeuk','acct_2/test','pi_cancelled','EUR',10000,NULL,0,0,0,0,0,0,NULL,0,NULL,1,'2027-01-08 07:30:11.628894'),
('shop','captured_less','stripe','acct_1/test','pi_captured_less','EUR',10000,NULL,3000,0,0,0,0,0,NULL,0,NULL,1,'2027-01-08 07:30:06.792712'),
('shop','crash_paid','stripe','acct_1/test','pi_crash_paid','EUR',10000,NULL,3000,0,0,0,0,0,NULL,0,NULL,1,'2027-01-08 07:30:15.328334'),
('shop','crash_unpaid','stripe','acct_1/test','pi_crash_unpaid','EUR',10000,NULL,3000,0,0,0,0,0,NULL,0,NULL,1,'2027-01-08 07:30:15.373405'),
('shop','disputed','stripe','acct_1/test','pi_disputed','EUR',10000,NULL,0,0,0,0,1,0,NULL,0,'2027-01-08 07:30:09.699728',1,'2027-01-08 07:30:09.651289'),
('shop','duplicate','stripe','acct_1/test','pi_duplicate','EUR',10000,NULL,3000,0,3000,0,0,0,NULL,0,NULL,0,'2027-01-08 07:30:07.002841'),
('shop','erased','stripe','acct_1/test','pi_erased','EUR',10000,NULL,0,3000,0,0,0,0,NULL,0,NULL,1,'2027-01-08 07:29:49.085783'),
('shop','failed','stripe','acct_1/test','pi_failed','EUR',10000,NULL,0,0,0,0,0,0,NULL,0,NULL,1,'2027-01-08 07:29:49.641729'),
('shop','known_history','stripeuk','acct_2/test','pi_known_history','EUR',10000,NULL,3000,3000,0,0,0,0,NULL,0,NULL,1,'2027-01-08 07:30:11.957739'),
('shop','line_cancelled','stripeuk','acct_2/test','pi_line_cancelled','EUR',10000,NULL,0,0,0,0,0,0,NULL,0,NULL,1,'2027-01-08 07:30:14.191855'),
('shop','line_paid','stripe','acct_1/test','pi_line_paid','EUR',10000,NULL,0,3000,0,0,0,0,NULL,0,NULL,1,'2027-01-08 07:30:12.116808'),
('shop','line_unapproved','stripe','acct_1/test','pi_line_unapproved','EUR',10000,NULL,0,0,0,0,0,0,NULL,0,NULL,1,'2027-01-08 07:30:13.657921'),
('shop','low_balance','stripe','acct_1/test','pi_low_balance','EUR',10000,NULL,3000,0,0,0,0,0,NULL,0,NULL,1,'2027-01-08 07:30:05.869971'),
('shop','manual_payout','stripe','acct_1/test','pi_manual_payout','EUR',10000,NULL,0,0,3000,0,0,0,NULL,0,NULL,0,'2027-01-08 07:30:01.482731'),
('shop','needs_approval','stripe','acct_1/test','pi_needs_approval','EUR',10000,NULL,7000,0,0,0,0,0,NULL,0,NULL,1,'2027-01-08 07:30:03.803728'),
('shop','not_approved','stripe','acct_1/test','pi_not_approved','EUR',10000,NULL,0,0,0,0,0,0,NULL,0,NULL,1,'2027-01-08 07:30:03.893421'),
('shop','not_found','stripe','acct_1/test','pi_not_found','EUR',10000,NULL,3000,0,0,0,0,0,NULL,0,NULL,1,'2027-01-08 07:30:06.066420'),
('shop','odd_decline','stripe','acct_1/test','pi_odd_decline','EUR',10000,NULL,3000,0,0,0,0,0,NULL,0,NULL,1,'2027-01-08 07:30:06.269397'),
('shop','open_case','stripe','acct_1/test','pi_open_case','EUR',10000,NULL,0,3000,3000,0,0,0,NULL,1,NULL,0,'2027-01-08 07:30:04.069292'),
('shop','other_amount','stripe','acct_1/test','pi_other_amount','EUR',10000,NULL,3000,0,1,0,0,0,NULL,0,NULL,0,'2027-01-08 07:30:06.477259'),
('shop','paid','stripe','acct_1/test','pi_paid','EUR',10000,NULL,0,3000,0,0,0,0,NULL,0,NULL,1,'2027-01-08 07:29:47.385040'),
('shop','pending','stripe','acct_1/test','pi_pending','EUR',10000,NULL,3000,0,0,0,0,0,NULL,0,NULL,1,'2027-01-08 07:30:09.713956'),
('shop','proposed','stripe','acct_1/test','pi_proposed','EUR',10000,NULL,3000,0,3000,0,0,0,NULL,0,NULL,0,'2027-01-08 07:30:08.347802'),
('shop','ready','stripeuk','acct_2/test','pi_ready','EUR',10000,NULL,3000,0,0,0,0,0,NULL,0,NULL,1,'2027-01-08 07:30:11.579222'),
('shop','returned','stripe','acct_1/test','pi_returned','EUR',10000,NULL,0,0,0,0,0,0,NULL,1,NULL,1,'2027-01-08 07:29:50.067328'),
('shop','returned_payout','stripe','acct_1/test','pi_returned_payout','EUR',10000,NULL,0,0,3000,0,0,0,NULL,1,NULL,0,'2027-01-08 07:29:50.570054'),
('shop','ticket_1','stripeuk','acct_2/test','pi_ticket_1','EUR',10000,NULL,2000,0,0,0,0,0,NULL,0,NULL,1,'2027-01-08 07:30:15.419083'),
('shop','ticket_10','stripeuk','acct_2/test','pi_ticket_10','EUR',10000,NULL,2000,0,0,0,0,0,NULL,0,NULL,1,'2027-01-08 07:30:15.625101'),
('shop','ticket_11','stripeuk','acct_2/test','pi_ticket_11','EUR',10000,NULL,0,0,0,0,0,0,NULL,0,NULL,1,'2027-01-08 07:30:15.654829'),
('shop','ticket_2','stripeuk','acct_2/test','pi_ticket_2','EUR',10000,NULL,2000,0,0,0,0,0,NULL,0,NULL,1,'2027-01-08 07:30:15.445023'),
('shop','ticket_3','stripeuk','acct_2/test','pi_ticket_3','EUR',10000,NULL,2000,0,0,0,0,0,NULL,0,NULL,1,'2027-01-08 07:30:15.471115'),
('shop','ticket_4','stripeuk','acct_2/test','pi_ticket_4','EUR',10000,NULL,2000,0,0,0,0,0,NULL,0,NULL,1,'2027-01-08 07:30:15.490572'),
('shop','ticket_5','stripeuk','acct_2/test','pi_ticket_5','EUR',10000,NULL,2000,0,0,0,0,0,NULL,0,NULL,1,'2027-01-08 07:30:15.513559'),
('shop','ticket_6','stripeuk','acct_2/test','pi_ticket_6','EUR',10000,NULL,2000,0,0,0,0,0,NULL,0,NULL,1,'2027-01-08 07:30:15.542518'),
('shop','ticket_7','stripeuk','acct_2/test','pi_ticket_7','EUR',10000,NULL,2000,0,0,0,0,0,NULL,0,NULL,1,'2027-01-08 07:30:15.565018'),
('shop','ticket_8','stripeuk','acct_2/test','pi_ticket_8','EUR',10000,NULL,2000,0,0,0,0,0,NULL,0,NULL,1,'2027-01-08 07:30:15.580701'),
('shop','ticket_9','stripeuk','acct_2/test','pi_ticket_9','EUR',10000,NULL,2000,0,0,0,0,0,NULL,0,NULL,1,'2027-01-08 07:30:15.603968'),
('shop','too_large','stripe','acct_1/test','pi_too_large','EUR',10000,NULL,0,0,0,0,0,0,NULL,0,'2027-01-08 07:29:50.044448',1,'2027-01-08 07:29:49.944059');
DELETE FROM provider_controls;
INSERT INTO provider_controls (`provider`,`sends_paused`,`pause_reason`,`requests_per_second`,`changed_by`,`changed_at`,`topped_up_at`,`topped_up_by`,`locked_until`) VALUES
('stripe',0,NULL,NULL,'operator','2027-01-08 07:30:16.886295',NULL,NULL,NULL),
('stripeuk',1,'test',NULL,'operator','2027-01-08 07:30:11.397894',NULL,NULL,NULL);
DELETE FROM provider_observations;
INSERT INTO provider_observations (`id`,`provider`,`provider_account`,`dedup_key`,`kind`,`job_id`,`attempt`,`provider_key`,`provider_refund_id`,`outcome`,`detail`,`reason`,`review_reason`,`replayed`,`status_word`,`amount_minor`,`currency`,`bank_reference`,`is_proof`,`payload`,`received_at`,`content_since`) VALUES
(1,'stripe','acct_1/test','send/dfdd7d63-89ad-38f9-ad88-3e4031d6ba66','send',1,1,'hfd3zfncevm76i7guampt3yncrti4frwbxxu2dhvi4qtbsqnocra','re_0','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,1,'{"id":"re_0","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_paid","charge":"ch_paid","metadata":{"operation_key":"paid","provider_key":"hfd3zfncevm76i7guampt3yncrti4frwbxxu2dhvi4qtbsqnocra"},"status":"succeeded"}','2027-01-08 07:29:48.906924','2027-01-08 07:29:48.906924'),
(2,'stripe','acct_1/test','event/acct_1/test/evt_0','event',1,NULL,'hfd3zfncevm76i7guampt3yncrti4frwbxxu2dhvi4qtbsqnocra','re_0','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_0","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_paid","charge":"ch_paid","metadata":{"operation_key":"paid","provider_key":"hfd3zfncevm76i7guampt3yncrti4frwbxxu2dhvi4qtbsqnocra"},"status":"succeeded"}','2027-01-08 07:29:49.002515','2027-01-08 07:29:49.002515'),
(3,'stripe','acct_1/test','event/acct_1/test/evt_1','event',2,NULL,'dv3emsaaqkbt7eaptjgv25bgxi5dbxifp37zccgw6ly767l7kuxq','re_1','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'[erased]','2027-01-08 07:29:49.329668',NULL),
(4,'stripe','acct_1/test','send/e404e2d4-92b5-3002-bb4a-cf8040c7ebb9','send',2,1,'dv3emsaaqkbt7eaptjgv25bgxi5dbxifp37zccgw6ly767l7kuxq','re_1','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,1,'[erased]','2027-01-08 07:29:49.333075',NULL),
(5,'stripe','acct_1/test','send/cba6bb90-3a2d-34e6-980d-3409af3304ce','send',3,1,'cbik6exqqzhtdp2i72qaba5pvhy357spsiz7sftnlmme7ahnsc4q',NULL,'declined','expired_card',NULL,NULL,0,'http_400',NULL,NULL,NULL,1,'{"type":"invalid_request_error","code":"expired_card"}','2027-01-08 07:29:49.801595','2027-01-08 07:29:49.801595'),
(6,'stripe','acct_1/test','send/bed2bef7-cc80-3759-b1e2-d1ce86376a44','send',6,1,'nwrevulk7r7fmxojrzxz2nsd4sn5u4l74cypqbkvgxa2ozqhtkjq','re_2','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,1,'{"id":"re_2","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_returned","charge":"ch_returned","metadata":{"operation_key":"returned","provider_key":"nwrevulk7r7fmxojrzxz2nsd4sn5u4l74cypqbkvgxa2ozqhtkjq"},"status":"succeeded"}','2027-01-08 07:29:50.180527','2027-01-08 07:29:50.180527'),
(7,'stripe','acct_1/test','event/acct_1/test/evt_2','event',6,NULL,'nwrevulk7r7fmxojrzxz2nsd4sn5u4l74cypqbkvgxa2ozqhtkjq','re_2','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_2","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_returned","charge":"ch_returned","metadata":{"operation_key":"returned","provider_key":"nwrevulk7r7fmxojrzxz2nsd4sn5u4l74cypqbkvgxa2ozqhtkjq"},"status":"succeeded"}','2027-01-08 07:29:50.213011','2027-01-08 07:29:50.213011'),
(8,'stripe','acct_1/test','event/acct_1/test/evt_3','event',6,NULL,'nwrevulk7r7fmxojrzxz2nsd4sn5u4l74cypqbkvgxa2ozqhtkjq','re_2','failed','failed',NULL,NULL,0,'failed',3000,'EUR',NULL,0,'{"id":"re_2","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_returned","charge":"ch_returned","metadata":{"operation_key":"returned","provider_key":"nwrevulk7r7fmxojrzxz2nsd4sn5u4l74cypqbkvgxa2ozqhtkjq"},"status":"failed"}','2027-01-08 07:29:50.279068','2027-01-08 07:29:50.279068'),
(9,'stripe','acct_1/test','outflow/568577c9-60df-49e8-9a22-0a18e67f2561','lookup',6,NULL,'nwrevulk7r7fmxojrzxz2nsd4sn5u4l74cypqbkvgxa2ozqhtkjq','re_2','failed','failed',NULL,NULL,0,'failed',3000,'EUR',NULL,1,'{"id":"re_2","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_returned","charge":"ch_returned","metadata":{"operation_key":"returned","provider_key":"nwrevulk7r7fmxojrzxz2nsd4sn5u4l74cypqbkvgxa2ozqhtkjq"},"status":"failed"}','2027-01-08 07:29:50.476749','2027-01-08 07:29:50.476749'),
(10,'stripe','acct_1/test','send/fc526e87-fde9-3571-ac38-961bf734ae40','send',7,1,'5j25x2oaadvenex4esz3iqsd2cwb6kj5g3wsueyyjvydk4c4yeha','re_3','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,1,'{"id":"re_3","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_returned_payout","charge":"ch_returned_payout","metadata":{"operation_key":"returned_payout","provider_key":"5j25x2oaadvenex4esz3iqsd2cwb6kj5g3wsueyyjvydk4c4yeha"},"status":"succeeded"}','2027-01-08 07:29:50.771740','2027-01-08 07:29:50.771740'),
(11,'stripe','acct_1/test','event/acct_1/test/evt_4','event',7,NULL,'5j25x2oaadvenex4esz3iqsd2cwb6kj5g3wsueyyjvydk4c4yeha','re_3','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_3","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_returned_payout","charge":"ch_returned_payout","metadata":{"operation_key":"returned_payout","provider_key":"5j25x2oaadvenex4esz3iqsd2cwb6kj5g3wsueyyjvydk4c4yeha"},"status":"succeeded"}','2027-01-08 07:29:50.795699','2027-01-08 07:29:50.795699'),
(12,'stripe','acct_1/test','event/acct_1/test/evt_5','event',7,NULL,'5j25x2oaadvenex4esz3iqsd2cwb6kj5g3wsueyyjvydk4c4yeha','re_3','failed','failed',NULL,NULL,0,'failed',3000,'EUR',NULL,0,'{"id":"re_3","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_returned_payout","charge":"ch_returned_payout","metadata":{"operation_key":"returned_payout","provider_key":"5j25x2oaadvenex4esz3iqsd2cwb6kj5g3wsueyyjvydk4c4yeha"},"status":"failed"}','2027-01-08 07:29:50.982934','2027-01-08 07:29:50.982934'),
(13,'stripe','acct_1/test','outflow/635fb7c8-86cf-47b0-be9d-de36b3c71be2','lookup',7,NULL,'5j25x2oaadvenex4esz3iqsd2cwb6kj5g3wsueyyjvydk4c4yeha','re_3','failed','failed',NULL,NULL,0,'failed',3000,'EUR',NULL,1,'{"id":"re_3","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_returned_payout","charge":"ch_returned_payout","metadata":{"operation_key":"returned_payout","provider_key":"5j25x2oaadvenex4esz3iqsd2cwb6kj5g3wsueyyjvydk4c4yeha"},"status":"failed"}','2027-01-08 07:29:51.130775','2027-01-08 07:29:51.130775'),
(14,'stripe','acct_1/test','send/99b6cf90-be24-354f-b643-7b6ceea1fa04','send',8,1,'b5gowqx7xyb7ie7umv6nugp4p2fxeowqag4wrvshaticgup5urqq',NULL,'declined','expired_card',NULL,NULL,0,'http_400',NULL,NULL,NULL,1,'{"type":"invalid_request_error","code":"expired_card"}','2027-01-08 07:30:01.654246','2027-01-08 07:30:01.654246'),
(15,'stripe','acct_1/test','event/acct_1/test/evt_6','event',NULL,NULL,NULL,'re_4','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_4","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_already_paid","charge":"ch_already_paid","metadata":{},"status":"succeeded"}','2027-01-08 07:30:02.011425','2027-01-08 07:30:02.011425'),
(16,'stripe','acct_1/test','outflow/b612bba3-f704-47f8-994f-b8fe25b6d5aa','lookup',NULL,NULL,NULL,'re_4','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_4","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_already_paid","charge":"ch_already_paid","metadata":{},"status":"succeeded"}','2027-01-08 07:30:02.259832','2027-01-08 07:30:02.259832'),
(17,'stripe','acct_1/test','send/2aac70e1-5476-3703-9d5a-c7019eab2464','send',12,1,'4kxmn5nq2bdo3j6khnbhhaxzop4mzc6sbbwfdxkrhuqnrkmwjwsq','re_5','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,1,'{"id":"re_5","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_open_case","charge":"ch_open_case","metadata":{"operation_key":"open_case","provider_key":"4kxmn5nq2bdo3j6khnbhhaxzop4mzc6sbbwfdxkrhuqnrkmwjwsq"},"status":"succeeded"}','2027-01-08 07:30:04.209211','2027-01-08 07:30:04.209211'),
(18,'stripe','acct_1/test','event/acct_1/test/evt_7','event',12,NULL,'4kxmn5nq2bdo3j6khnbhhaxzop4mzc6sbbwfdxkrhuqnrkmwjwsq','re_5','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_5","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_open_case","charge":"ch_open_case","metadata":{"operation_key":"open_case","provider_key":"4kxmn5nq2bdo3j6khnbhhaxzop4mzc6sbbwfdxkrhuqnrkmwjwsq"},"status":"succeeded"}','2027-01-08 07:30:04.221383','2027-01-08 07:30:04.221383'),
(19,'stripe','acct_1/test','event/acct_1/test/evt_8','event',NULL,NULL,NULL,'re_6','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_6","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_open_case","charge":"ch_open_case","metadata":{},"status":"succeeded"}','2027-01-08 07:30:04.344875','2027-01-08 07:30:04.344875'),
(20,'stripe','acct_1/test','outflow/cece0f18-535c-4373-a728-203cca4ec260','lookup',NULL,NULL,NULL,'re_6','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_6","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_open_case","charge":"ch_open_case","metadata":{},"status":"succeeded"}','2027-01-08 07:30:04.534322','2027-01-08 07:30:04.534322'),
(21,'stripe','acct_1/test','send/8f1d479d-48ce-3a63-9646-0326cf517636','send',13,1,'wenf4t6nrm2g3srxs6o6v3lxjio2muozebt4btvvehvzxasb7h2q','re_7','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,1,'{"id":"re_7","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_accepted_case","charge":"ch_accepted_case","metadata":{"operation_key":"accepted_case","provider_key":"wenf4t6nrm2g3srxs6o6v3lxjio2muozebt4btvvehvzxasb7h2q"},"status":"succeeded"}','2027-01-08 07:30:04.809708','2027-01-08 07:30:04.809708'),
(22,'stripe','acct_1/test','event/acct_1/test/evt_9','event',13,NULL,'wenf4t6nrm2g3srxs6o6v3lxjio2muozebt4btvvehvzxasb7h2q','re_7','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_7","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_accepted_case","charge":"ch_accepted_case","metadata":{"operation_key":"accepted_case","provider_key":"wenf4t6nrm2g3srxs6o6v3lxjio2muozebt4btvvehvzxasb7h2q"},"status":"succeeded"}','2027-01-08 07:30:04.824581','2027-01-08 07:30:04.824581'),
(23,'stripe','acct_1/test','event/acct_1/test/evt_10','event',NULL,NULL,NULL,'re_8','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_8","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_accepted_case","charge":"ch_accepted_case","metadata":{},"status":"succeeded"}','2027-01-08 07:30:04.969581','2027-01-08 07:30:04.969581'),
(24,'stripe','acct_1/test','outflow/e92c7d7c-a5d0-4c7f-a28c-2eb1c1605c3d','lookup',NULL,NULL,NULL,'re_8','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_8","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_accepted_case","charge":"ch_accepted_case","metadata":{},"status":"succeeded"}','2027-01-08 07:30:05.059112','2027-01-08 07:30:05.059112'),
(25,'stripe','acct_1/test','settlement/7351427390127e175426334040a5762c326e9790b7fc9c4253dc4f30c3d15c3d','settlement',NULL,NULL,NULL,'re_unknown','succeeded',NULL,NULL,NULL,0,'succeeded',500,'EUR',NULL,0,'{}','2027-01-08 07:30:05.544328','2027-01-08 07:30:05.544328'),
(26,'stripe','acct_1/test','send/8d93346b-ba70-3bdf-a464-afe06ac7d24e','send',14,1,'wdyvgpqbtd6lhdtzvmijnzb77q337xtde3vj7imrlkivyhzvfowq',NULL,'declined','balance_insufficient',NULL,'insufficient_balance',0,'http_400',NULL,NULL,NULL,1,'{"type":"invalid_request_error","code":"balance_insufficient"}','2027-01-08 07:30:05.984337','2027-01-08 07:30:05.984337'),
(27,'stripe','acct_1/test','send/9d134785-9470-3273-8d95-0b50ed0064c2','send',15,1,'3jtgdb6nzdrvoko3a4tqxwgmporzpxs2jrqc7ft3rwhbhoilcjxa',NULL,'declined','resource_missing',NULL,'refused_for_now',0,'http_400',NULL,NULL,NULL,1,'{"type":"invalid_request_error","code":"resource_missing"}','2027-01-08 07:30:06.177636','2027-01-08 07:30:06.177636'),
(28,'stripe','acct_1/test','send/6eeed4ca-a51d-3b3a-8144-5a6936ec3b13','send',16,1,'h7oxavajmmeebuaaahi5robb5rsjvupm3tsl4bfdcci7a475qmlq',NULL,'declined','unheard_of',NULL,'refusal_unclear',0,'http_400',NULL,NULL,NULL,1,'{"type":"invalid_request_error","code":"unheard_of"}','2027-01-08 07:30:06.376529','2027-01-08 07:30:06.376529'),
(29,'stripe','acct_1/test','send/a8773766-e877-36ed-b8f5-7a5fa43179c0','send',17,1,'bjtpsns6fiyqnhl5xkopnzn6twbsklmpcjls5g7r4uqil33ac7wa','re_9','mismatch','amount 30.01 EUR (re_9, succeeded)',NULL,NULL,0,'succeeded',3001,'EUR',NULL,1,'{"id":"re_9","object":"refund","amount":3001,"currency":"eur","payment_intent":"pi_other_amount","charge":"ch_other_amount","metadata":{"operation_key":"other_amount","provider_key":"bjtpsns6fiyqnhl5xkopnzn6twbsklmpcjls5g7r4uqil33ac7wa"},"status":"succeeded"}','2027-01-08 07:30:06.613880','2027-01-08 07:30:06.613880'),
(30,'stripe','acct_1/test','event/acct_1/test/evt_11','event',17,NULL,'bjtpsns6fiyqnhl5xkopnzn6twbsklmpcjls5g7r4uqil33ac7wa','re_9','mismatch','amount 30.01 EUR (re_9, succeeded)',NULL,NULL,0,'succeeded',3001,'EUR',NULL,0,'{"id":"re_9","object":"refund","amount":3001,"currency":"eur","payment_intent":"pi_other_amount","charge":"ch_other_amount","metadata":{"operation_key":"other_amount","provider_key":"bjtpsns6fiyqnhl5xkopnzn6twbsklmpcjls5g7r4uqil33ac7wa"},"status":"succeeded"}','2027-01-08 07:30:06.646242','2027-01-08 07:30:06.646242'),
(31,'stripe','acct_1/test','outflow/172743ba-91e1-42b0-9e6d-88e49a3b47e0','lookup',17,NULL,'bjtpsns6fiyqnhl5xkopnzn6twbsklmpcjls5g7r4uqil33ac7wa','re_9','mismatch','amount 30.01 EUR (re_9, succeeded)',NULL,NULL,0,'succeeded',3001,'EUR',NULL,1,'{"id":"re_9","object":"refund","amount":3001,"currency":"eur","payment_intent":"pi_other_amount","charge":"ch_other_amount","metadata":{"operation_key":"other_amount","provider_key":"bjtpsns6fiyqnhl5xkopnzn6twbsklmpcjls5g7r4uqil33ac7wa"},"status":"succeeded"}','2027-01-08 07:30:06.781161','2027-01-08 07:30:06.781161'),
(32,'stripe','acct_1/test','event/acct_1/test/evt_12','event',NULL,NULL,NULL,'re_10','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_10","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_duplicate","charge":"ch_duplicate","metadata":{},"status":"succeeded"}','2027-01-08 07:30:07.036983','2027-01-08 07:30:07.036983'),
(33,'stripe','acct_1/test','outflow/40bcab4b-424f-4290-8e36-ad3fed6b9e1b','lookup',NULL,NULL,NULL,'re_10','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_10","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_duplicate","charge":"ch_duplicate","metadata":{},"status":"succeeded"}','2027-01-08 07:30:07.212385','2027-01-08 07:30:07.212385'),
(34,'stripe','acct_1/test','event/acct_1/test/evt_13','event',NULL,NULL,NULL,'re_11','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_11","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_proposed","charge":"ch_proposed","metadata":{},"status":"succeeded"}','2027-01-08 07:30:08.368503','2027-01-08 07:30:08.368503'),
(35,'stripe','acct_1/test','outflow/b5a8dd5f-74fa-4644-b0f4-0007bc65333e','lookup',NULL,NULL,NULL,'re_11','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_11","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_proposed","charge":"ch_proposed","metadata":{},"status":"succeeded"}','2027-01-08 07:30:08.572294','2027-01-08 07:30:08.572294'),
(36,'stripe','acct_1/test','event/acct_1/test/evt_14','event',23,NULL,'4rvw4utwsfaizqxsbzlybp3o2qitnjmhg3vg7hkh2o5joj3dnnhq','re_12','pending','pending',NULL,NULL,0,'pending',3000,'EUR',NULL,0,'{"id":"re_12","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_pending","charge":"ch_pending","metadata":{"operation_key":"pending","provider_key":"4rvw4utwsfaizqxsbzlybp3o2qitnjmhg3vg7hkh2o5joj3dnnhq"},"status":"pending"}','2027-01-08 07:30:09.789728','2027-01-08 07:30:09.789728'),
(37,'stripe','acct_1/test','send/c2f3f9a8-ad1a-3f1c-8fc2-96f9fab752d7','send',23,1,'4rvw4utwsfaizqxsbzlybp3o2qitnjmhg3vg7hkh2o5joj3dnnhq','re_12','pending','pending',NULL,NULL,0,'pending',3000,'EUR',NULL,1,'{"id":"re_12","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_pending","charge":"ch_pending","metadata":{"operation_key":"pending","provider_key":"4rvw4utwsfaizqxsbzlybp3o2qitnjmhg3vg7hkh2o5joj3dnnhq"},"status":"pending"}','2027-01-08 07:30:09.816269','2027-01-08 07:30:09.816269'),
(38,'stripeuk','acct_2/test','event/acct_2/test/evt_0','event',NULL,NULL,NULL,'re_0','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_0","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_both_owed","charge":"ch_both_owed","metadata":{},"status":"succeeded"}','2027-01-08 07:30:09.925486','2027-01-08 07:30:09.925486'),
(39,'stripeuk','acct_2/test','outflow/2bf72633-7df1-4460-ab2e-a1c3ad6b6002','lookup',NULL,NULL,NULL,'re_0','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_0","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_both_owed","charge":"ch_both_owed","metadata":{},"status":"succeeded"}','2027-01-08 07:30:10.272425','2027-01-08 07:30:10.272425'),
(40,'stripeuk','acct_2/test','event/acct_2/test/evt_1','event',NULL,NULL,NULL,'re_1','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_1","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_known_history","charge":"ch_known_history","metadata":{},"status":"succeeded"}','2027-01-08 07:30:11.924785','2027-01-08 07:30:11.924785'),
(41,'stripe','acct_1/test','event/acct_1/test/evt_15','event',31,NULL,'mvlo5xnpacltdoirclczokt5vf5yatx7uj6avep5f6vd6bcqccoa','re_13','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_13","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_line_paid","charge":"ch_line_paid","metadata":{"operation_key":"line_paid","provider_key":"mvlo5xnpacltdoirclczokt5vf5yatx7uj6avep5f6vd6bcqccoa"},"status":"succeeded"}','2027-01-08 07:30:13.206054','2027-01-08 07:30:13.206054'),
(42,'stripe','acct_1/test','send/3ac1febf-de36-3dcd-aec3-2144412eb96e','send',31,1,'mvlo5xnpacltdoirclczokt5vf5yatx7uj6avep5f6vd6bcqccoa','re_13','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,1,'{"id":"re_13","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_line_paid","charge":"ch_line_paid","metadata":{"operation_key":"line_paid","provider_key":"mvlo5xnpacltdoirclczokt5vf5yatx7uj6avep5f6vd6bcqccoa"},"status":"succeeded"}','2027-01-08 07:30:13.205118','2027-01-08 07:30:13.205118');
DELETE FROM provider_rate_limits;
INSERT INTO provider_rate_limits (`provider`,`permits_used_until`) VALUES
('stripe','2027-01-08 07:30:16.838930'),
('stripe/reads','2027-01-08 07:29:49.717099'),
('stripeuk','2027-01-08 07:30:16.172306'),
('stripeuk/reads','2027-01-08 07:30:11.689657');
DELETE FROM refund_attempts;
INSERT INTO refund_attempts (`job_id`,`attempt`,`claim_id`,`kind`,`worker`,`claimed_at`,`called_at`,`outcome`,`stop_reason`,`detail`,`retry_after_ms`,`refunded_minor`,`payment_read`,`only_refunder`,`ended_at`,`ended_as`) VALUES
(1,1,'dfdd7d63-89ad-38f9-ad88-3e4031d6ba66','send','22191@host','2027-01-08 07:29:48.517909','2027-01-08 07:29:48.803690','succeeded',NULL,NULL,0,NULL,NULL,0,'2027-01-08 07:29:48.930056','completed'),
(2,1,'e404e2d4-92b5-3002-bb4a-cf8040c7ebb9','send','22191@host','2027-01-08 07:29:49.227575','2027-01-08 07:29:49.273763','succeeded',NULL,NULL,0,NULL,NULL,0,'2027-01-08 07:29:49.403707','completed'),
(3,1,'cba6bb90-3a2d-34e6-980d-3409af3304ce','send','22191@host','2027-01-08 07:29:49.727180','2027-01-08 07:29:49.768686','declined',NULL,'expired_card',0,NULL,NULL,0,'2027-01-08 07:29:49.837162','failed'),
(6,1,'bed2bef7-cc80-3759-b1e2-d1ce86376a44','send','22191@host','2027-01-08 07:29:50.124487','2027-01-08 07:29:50.153828','succeeded',NULL,NULL,0,NULL,NULL,0,'2027-01-08 07:29:50.200958','completed'),
(7,1,'fc526e87-fde9-3571-ac38-961bf734ae40','send','22191@host','2027-01-08 07:29:50.634462','2027-01-08 07:29:50.732697','succeeded',NULL,NULL,0,NULL,NULL,0,'2027-01-08 07:29:50.824757','completed'),
(8,1,'99b6cf90-be24-354f-b643-7b6ceea1fa04','send','22191@host','2027-01-08 07:30:01.528560','2027-01-08 07:30:01.609201','declined',NULL,'expired_card',0,NULL,NULL,0,'2027-01-08 07:30:01.694451','failed'),
(9,1,'471db67e-0f74-3847-8c4c-45172c5afb99','send','22191@host','2027-01-08 07:30:02.125790',NULL,NULL,'other_money_unconfirmed','refund re_4 of 30.00 EUR was reported for this payment, and is not confirmed yet',0,NULL,NULL,0,'2027-01-08 07:30:02.181914','rescheduled'),
(9,2,'c0d6e1e3-43e8-35c1-aaa1-8c9e58e9d712','send','22191@host','2027-01-08 07:30:03.336551',NULL,NULL,'refunded_outside','refund re_4 of 30.00 EUR may have paid the same debt',0,NULL,NULL,0,'2027-01-08 07:30:03.392733','review'),
(12,1,'2aac70e1-5476-3703-9d5a-c7019eab2464','send','22191@host','2027-01-08 07:30:04.129698','2027-01-08 07:30:04.169678','succeeded',NULL,NULL,0,NULL,NULL,0,'2027-01-08 07:30:04.252803','completed'),
(13,1,'8f1d479d-48ce-3a63-9646-0326cf517636','send','22191@host','2027-01-08 07:30:04.737749','2027-01-08 07:30:04.780290','succeeded',NULL,NULL,0,NULL,NULL,0,'2027-01-08 07:30:04.843651','completed'),
(14,1,'8d93346b-ba70-3bdf-a464-afe06ac7d24e','send','22191@host','2027-01-08 07:30:05.938640','2027-01-08 07:30:05.964582','declined',NULL,'balance_insufficient',0,NULL,NULL,0,'2027-01-08 07:30:06.004641','review'),
(15,1,'9d134785-9470-3273-8d95-0b50ed0064c2','send','22191@host','2027-01-08 07:30:06.128471','2027-01-08 07:30:06.157799','declined',NULL,'resource_missing',0,NULL,NULL,0,'2027-01-08 07:30:06.199832','review'),
(16,1,'6eeed4ca-a51d-3b3a-8144-5a6936ec3b13','send','22191@host','2027-01-08 07:30:06.328537','2027-01-08 07:30:06.358500','declined',NULL,'unheard_of',0,NULL,NULL,0,'2027-01-08 07:30:06.398533','review'),
(17,1,'a8773766-e877-36ed-b8f5-7a5fa43179c0','send','22191@host','2027-01-08 07:30:06.549548','2027-01-08 07:30:06.580541','mismatch',NULL,'amount 30.01 EUR (re_9, succeeded)',0,NULL,NULL,0,'2027-01-08 07:30:06.736023','review'),
(18,1,'81a9ee5a-24a7-3220-8fa3-2f31d8d7b860','send','22191@host','2027-01-08 07:30:06.876267',NULL,NULL,'captured_less','the provider has captured 80.00 EUR, but the payment is registered with 100.00 EUR',0,NULL,NULL,0,'2027-01-08 07:30:06.945702','review'),
(19,1,'abec992c-5b03-333c-9ea9-070a30eee52a','send','22191@host','2027-01-08 07:30:07.098141',NULL,NULL,'other_money_unconfirmed','refund re_10 of 30.00 EUR was reported for this payment, and is not confirmed yet',0,NULL,NULL,0,'2027-01-08 07:30:07.142518','rescheduled'),
(19,2,'8a08f0d1-a138-3ef0-98bd-645406fb6fd9','send','22191@host','2027-01-08 07:30:08.238613',NULL,NULL,'refunded_outside','refund re_10 of 30.00 EUR may have paid the same debt',0,NULL,NULL,0,'2027-01-08 07:30:08.277524','review'),
(20,1,'4a80cf2c-da2f-3650-a568-8efdb9ea046f','send','22191@host','2027-01-08 07:30:08.421469',NULL,NULL,'other_money_unconfirmed','refund re_11 of 30.00 EUR was reported for this payment, and is not confirmed yet',0,NULL,NULL,0,'2027-01-08 07:30:08.446567','rescheduled'),
(20,2,'789ff3d8-c87b-37ff-9e2b-fed6de0616f8','send','22191@host','2027-01-08 07:30:09.497896',NULL,NULL,'refunded_outside','refund re_11 of 30.00 EUR may have paid the same debt',0,NULL,NULL,0,'2027-01-08 07:30:09.526292','review'),
(23,1,'c2f3f9a8-ad1a-3f1c-8fc2-96f9fab752d7','send','22191@host','2027-01-08 07:30:09.753669','2027-01-08 07:30:09.777639','pending',NULL,'pending',0,NULL,NULL,0,'2027-01-08 07:30:09.845652','rescheduled'),
(24,1,'12df5008-8dee-39e2-bfe4-adbef7228632','send','22191@host','2027-01-08 07:30:09.990910',NULL,NULL,'other_money_unconfirmed','refund re_0 of 30.00 EUR was reported for this payment, and is not confirmed yet',0,NULL,NULL,0,'2027-01-08 07:30:10.247143','rescheduled'),
(24,2,'2fe78ade-8432-3d4b-b607-b10e6dad02e0','send','22191@host','2027-01-08 07:30:11.320096',NULL,NULL,'refunded_outside','refund re_0 of 30.00 EUR may have paid the same debt',0,NULL,NULL,0,'2027-01-08 07:30:11.347382','review'),
(31,1,'3ac1febf-de36-3dcd-aec3-2144412eb96e','send','22191@host','2027-01-08 07:30:13.142995','2027-01-08 07:30:13.168747','succeeded',NULL,NULL,0,NULL,NULL,0,'2027-01-08 07:30:13.237299','completed'),
(33,1,'e5ac41ff-0b58-3e0c-b5f5-8307a880c8fa','send','22191@host','2027-01-08 07:30:16.923371','2027-01-08 07:30:16.952261',NULL,NULL,NULL,0,NULL,NULL,0,NULL,NULL),
(34,1,'f62ce8e8-35d5-3d03-8bfe-e1ae20951b23','send','22191@host','2027-01-08 07:30:16.922601','2027-01-08 07:30:16.952513',NULL,NULL,NULL,0,NULL,NULL,0,NULL,NULL);
DELETE FROM refund_jobs;
INSERT INTO refund_jobs (`id`,`caller`,`operation_key`,`request_hash`,`payment_id`,`provider`,`provider_account`,`provider_key`,`amount_minor`,`currency`,`reason`,`metadata`,`approval_required`,`requested_by`,`named_by_provider_payment_id`,`bulk`,`batch_id`,`uploaded_at`,`approved_digest`,`newest_checked`,`state`,`attempt`,`claim_id`,`lease_until`,`next_action`,`next_run_at`,`not_before`,`waits_for`,`waiting_since`,`lane`,`wake_at`,`permits`,`first_sent_at`,`sent_request`,`key_renewed_after_attempt`,`doubt_cleared_epoch`,`cancel_requested`,`provider_refund_id`,`pending_reason`,`review_reason`,`failure_code`,`moved_minor`,`moved_currency`,`refused`,`ended_unpaid`,`created_at`,`updated_at`,`closed_at`,`content_since`) VALUES
(1,'shop','paid','9b172867468c384ff7e9c7a5ebe3ba297735a504ac5676f52bf7cadb2421a921','paid','stripe','acct_1/test','hfd3zfncevm76i7guampt3yncrti4frwbxxu2dhvi4qtbsqnocra',3000,'EUR','Zoë\'s parcel','{"email": "paid@example.com"}',0,NULL,0,0,NULL,NULL,NULL,NULL,'succeeded',1,NULL,NULL,'send',NULL,NULL,NULL,'2027-01-08 07:29:48.930056','no_call',NULL,2,'2027-01-08 07:29:48.803690','Stripe-Version: 2026-07-29.dahlia\n\namount=3000&metadata[operation_key]=paid&metadata[provider_key]=hfd3zfncevm76i7guampt3yncrti4frwbxxu2dhvi4qtbsqnocra&payment_intent=pi_paid',0,0,0,'re_0',NULL,NULL,NULL,3000,NULL,0,0,'2027-01-08 07:29:47.508468','2027-01-08 07:29:48.930056','2027-01-08 07:29:48.930056','2027-01-08 07:29:47.531972'),
(2,'shop','erased','790c0419a6d23110b4fc1b578075ede6d60811e5b4cedd49d8468c58a3950feb','erased','stripe','acct_1/test','dv3emsaaqkbt7eaptjgv25bgxi5dbxifp37zccgw6ly767l7kuxq',3000,'EUR',NULL,NULL,0,NULL,0,0,NULL,NULL,NULL,NULL,'succeeded',1,NULL,NULL,'send',NULL,NULL,NULL,'2027-01-08 07:29:49.403707','no_call',NULL,2,'2027-01-08 07:29:49.273763',NULL,0,0,0,'re_1',NULL,NULL,NULL,3000,NULL,0,0,'2027-01-08 07:29:49.139259','2027-01-08 07:29:49.403707','2027-01-08 07:29:49.403707',NULL),
(3,'shop','failed','9c83372de10c3a6b95d2302f2ed37afbf9875a03045aa047cbff63b20183f3d7','failed','stripe','acct_1/test','cbik6exqqzhtdp2i72qaba5pvhy357spsiz7sftnlmme7ahnsc4q',3000,'EUR',NULL,NULL,0,NULL,0,0,NULL,NULL,NULL,NULL,'failed',1,NULL,NULL,'send',NULL,NULL,NULL,'2027-01-08 07:29:49.837162','no_call',NULL,2,'2027-01-08 07:29:49.768686','Stripe-Version: 2026-07-29.dahlia\n\namount=3000&metadata[operation_key]=failed&metadata[provider_key]=cbik6exqqzhtdp2i72qaba5pvhy357spsiz7sftnlmme7ahnsc4q&payment_intent=pi_failed',0,0,0,NULL,NULL,NULL,'expired_card',NULL,NULL,0,1,'2027-01-08 07:29:49.662005','2027-01-08 07:29:49.837162','2027-01-08 07:29:49.837162','2027-01-08 07:29:49.663648'),
(5,'shop','too_large','cbfa653606f2f360459ceff3fb17b776f583ec1818fb1086b4793a315d213095','too_large','stripe','acct_1/test','mhr6yh5bqtnscwyrpoogdfsq2fojixtrffh7lxc6czfo4hdysntq',20000,'EUR',NULL,NULL,0,NULL,0,0,NULL,NULL,NULL,NULL,'failed',0,NULL,NULL,'send',NULL,NULL,NULL,'2027-01-08 07:29:50.034317','single',NULL,0,NULL,NULL,0,0,0,NULL,NULL,NULL,'exceeds_refundable',NULL,NULL,1,0,'2027-01-08 07:29:50.034317','2027-01-08 07:29:50.034317','2027-01-08 07:29:50.034317','2027-01-08 07:29:50.038626'),
(6,'shop','returned','e31f6046e0c9900e08287b7cf276b2604099b6ae2d1993b974f268c48ab2795f','returned','stripe','acct_1/test','nwrevulk7r7fmxojrzxz2nsd4sn5u4l74cypqbkvgxa2ozqhtkjq',3000,'EUR',NULL,NULL,0,NULL,0,0,NULL,NULL,NULL,NULL,'returned',1,NULL,NULL,'send',NULL,NULL,'returned','2027-01-08 07:29:50.460449','no_call',NULL,0,'2027-01-08 07:29:50.153828','Stripe-Version: 2026-07-29.dahlia\n\namount=3000&metadata[operation_key]=returned&metadata[provider_key]=nwrevulk7r7fmxojrzxz2nsd4sn5u4l74cypqbkvgxa2ozqhtkjq&payment_intent=pi_returned',0,0,0,'re_2',NULL,NULL,'failed',3000,NULL,0,1,'2027-01-08 07:29:50.080028','2027-01-08 07:29:50.460449','2027-01-08 07:29:50.200958','2027-01-08 07:29:50.081240'),
(7,'shop','returned_payout','7348aaf87f1e650a3730bc3183a423c5dda0db7190f6da7aa1bfb952a160dc3e','returned_payout','stripe','acct_1/test','5j25x2oaadvenex4esz3iqsd2cwb6kj5g3wsueyyjvydk4c4yeha',3000,'EUR',NULL,NULL,0,NULL,0,0,NULL,NULL,NULL,NULL,'returned',1,NULL,NULL,'send',NULL,NULL,NULL,'2027-01-08 07:30:01.451073','no_call',NULL,0,'2027-01-08 07:29:50.732697','Stripe-Version: 2026-07-29.dahlia\n\namount=3000&metadata[operation_key]=returned_payout&metadata[provider_key]=5j25x2oaadvenex4esz3iqsd2cwb6kj5g3wsueyyjvydk4c4yeha&payment_intent=pi_returned_payout',0,0,0,'re_3',NULL,NULL,'paid_another_way',3000,NULL,0,1,'2027-01-08 07:29:50.581670','2027-01-08 07:30:01.451073','2027-01-08 07:29:50.824757','2027-01-08 07:29:50.582836'),
(8,'shop','manual_payout','3efee26f4514e07478ef861c543e9aabbb47908d9a63c320bebba6c86dcccfdd','manual_payout','stripe','acct_1/test','b5gowqx7xyb7ie7umv6nugp4p2fxeowqag4wrvshaticgup5urqq',3000,'EUR',NULL,NULL,0,NULL,0,0,NULL,NULL,NULL,NULL,'failed',1,NULL,NULL,'send',NULL,NULL,NULL,'2027-01-08 07:30:01.953371','no_call',NULL,0,'2027-01-08 07:30:01.609201','Stripe-Version: 2026-07-29.dahlia\n\namount=3000&metadata[operation_key]=manual_payout&metadata[provider_key]=b5gowqx7xyb7ie7umv6nugp4p2fxeowqag4wrvshaticgup5urqq&payment_intent=pi_manual_payout',0,0,0,NULL,NULL,NULL,'paid_another_way',NULL,NULL,0,1,'2027-01-08 07:30:01.494589','2027-01-08 07:30:01.953371','2027-01-08 07:30:01.694451','2027-01-08 07:30:01.496470'),
(9,'shop','already_paid','28571d9a581724b510e2713893708a323cf98a0a03e61d9e7fe7b6d69bf11e93','already_paid','stripe','acct_1/test','gdb65weyyw6b54qfpf7r4bp7556kqle4ny6xde6pht6a323fatcq',3000,'EUR',NULL,NULL,0,NULL,0,0,NULL,NULL,NULL,NULL,'failed',2,NULL,NULL,'send',NULL,NULL,NULL,'2027-01-08 07:30:03.754674','no_call',NULL,0,NULL,NULL,0,0,0,NULL,NULL,NULL,'paid_another_way',NULL,NULL,0,1,'2027-01-08 07:30:02.010114','2027-01-08 07:30:03.754674','2027-01-08 07:30:03.754674','2027-01-08 07:30:02.013338'),
(10,'shop','needs_approval','9975f1a5dca194f28b29ca316806721b706bd4f88c9b1f658990b8c15e10d837','needs_approval','stripe','acct_1/test','rbxf6i5womxz7pl37zlbkzcr2q5yanbvpeujalbju246itifbgta',7000,'EUR',NULL,NULL,1,NULL,0,0,NULL,NULL,NULL,NULL,'ready',0,NULL,NULL,'send',NULL,NULL,'held_approval','2027-01-08 07:30:03.832199','no_call',NULL,0,NULL,NULL,0,0,0,NULL,'held: it is sent when an operator has approved it',NULL,NULL,NULL,NULL,0,0,'2027-01-08 07:30:03.832199','2027-01-08 07:30:03.832199',NULL,'2027-01-08 07:30:03.834771'),
(11,'shop','not_approved','3ae917ee2e261d7d9ddbad14d7e8cafb06d5f05d5b8b1564e85bc198d1e98837','not_approved','stripe','acct_1/test','jejbssbw7d7lc74y4skono2y6pjdwutorrvjuo52tqrtolloxaqq',7000,'EUR',NULL,NULL,1,NULL,0,0,NULL,NULL,NULL,NULL,'cancelled',0,NULL,NULL,'send',NULL,NULL,NULL,'2027-01-08 07:30:04.029978','no_call',NULL,0,NULL,NULL,0,0,0,NULL,NULL,NULL,'rejected',NULL,NULL,0,1,'2027-01-08 07:30:03.911161','2027-01-08 07:30:04.029978','2027-01-08 07:30:04.029978','2027-01-08 07:30:03.916796'),
(12,'shop','open_case','ddfe5aa0a6dac66148f8c35e6323059c281d2f53065589d5fd32a6ad6f8f2a13','open_case','stripe','acct_1/test','4kxmn5nq2bdo3j6khnbhhaxzop4mzc6sbbwfdxkrhuqnrkmwjwsq',3000,'EUR',NULL,NULL,0,NULL,0,0,NULL,NULL,NULL,NULL,'succeeded',1,NULL,NULL,'send',NULL,NULL,NULL,'2027-01-08 07:30:04.252803','no_call',NULL,2,'2027-01-08 07:30:04.169678','Stripe-Version: 2026-07-29.dahlia\n\namount=3000&metadata[operation_key]=open_case&metadata[provider_key]=4kxmn5nq2bdo3j6khnbhhaxzop4mzc6sbbwfdxkrhuqnrkmwjwsq&payment_intent=pi_open_case',0,0,0,'re_5',NULL,NULL,NULL,3000,NULL,0,0,'2027-01-08 07:30:04.084950','2027-01-08 07:30:04.252803','2027-01-08 07:30:04.252803','2027-01-08 07:30:04.086462'),
(13,'shop','accepted_case','2e3fa1530ec9f1b4843721e7b9aa9210926f554a6d57d4f5661faa456b65e650','accepted_case','stripe','acct_1/test','wenf4t6nrm2g3srxs6o6v3lxjio2muozebt4btvvehvzxasb7h2q',3000,'EUR',NULL,NULL,0,NULL,0,0,NULL,NULL,NULL,NULL,'succeeded',1,NULL,NULL,'send',NULL,NULL,NULL,'2027-01-08 07:30:04.843651','no_call',NULL,2,'2027-01-08 07:30:04.780290','Stripe-Version: 2026-07-29.dahlia\n\namount=3000&metadata[operation_key]=accepted_case&metadata[provider_key]=wenf4t6nrm2g3srxs6o6v3lxjio2muozebt4btvvehvzxasb7h2q&payment_intent=pi_accepted_case',0,0,0,'re_7',NULL,NULL,NULL,3000,NULL,0,0,'2027-01-08 07:30:04.660993','2027-01-08 07:30:04.843651','2027-01-08 07:30:04.843651','2027-01-08 07:30:04.666601'),
(14,'shop','low_balance','deebe86c3df4c7f56598dcb095d6e3fc7f63499f137e4a22c55288c31856704b','low_balance','stripe','acct_1/test','wdyvgpqbtd6lhdtzvmijnzb77q337xtde3vj7imrlkivyhzvfowq',3000,'EUR',NULL,NULL,0,NULL,0,0,NULL,NULL,NULL,NULL,'manual_review',1,NULL,NULL,'send',NULL,'2027-01-08 07:30:06.004641','review_insufficient_balance','2027-01-08 07:30:05.938640','no_call',NULL,2,'2027-01-08 07:30:05.964582','Stripe-Version: 2026-07-29.dahlia\n\namount=3000&metadata[operation_key]=low_balance&metadata[provider_key]=wdyvgpqbtd6lhdtzvmijnzb77q337xtde3vj7imrlkivyhzvfowq&payment_intent=pi_low_balance',0,0,0,NULL,'declined (balance_insufficient); our request paid nothing','insufficient_balance',NULL,NULL,NULL,0,0,'2027-01-08 07:30:05.889518','2027-01-08 07:30:06.004641',NULL,'2027-01-08 07:30:05.890421'),
(15,'shop','not_found','cbf7ded6e4754c8ab04dbecd4b25a9d6e0efd98a73c1863e46807da44f545831','not_found','stripe','acct_1/test','3jtgdb6nzdrvoko3a4tqxwgmporzpxs2jrqc7ft3rwhbhoilcjxa',3000,'EUR',NULL,NULL,0,NULL,0,0,NULL,NULL,NULL,NULL,'manual_review',1,NULL,NULL,'send',NULL,'2027-01-08 07:30:06.199832','review_refused_for_now','2027-01-08 07:30:06.199832','no_call',NULL,2,'2027-01-08 07:30:06.157799','Stripe-Version: 2026-07-29.dahlia\n\namount=3000&metadata[operation_key]=not_found&metadata[provider_key]=3jtgdb6nzdrvoko3a4tqxwgmporzpxs2jrqc7ft3rwhbhoilcjxa&payment_intent=pi_not_found',0,0,0,NULL,'declined (resource_missing); our request paid nothing','refused_for_now',NULL,NULL,NULL,0,0,'2027-01-08 07:30:06.082613','2027-01-08 07:30:06.199832',NULL,'2027-01-08 07:30:06.083571'),
(16,'shop','odd_decline','8c164481857b6306ca922bb3dabfae4dc57c7271d0fca59d32917efbb62164ab','odd_decline','stripe','acct_1/test','h7oxavajmmeebuaaahi5robb5rsjvupm3tsl4bfdcci7a475qmlq',3000,'EUR',NULL,NULL,0,NULL,0,0,NULL,NULL,NULL,NULL,'manual_review',1,NULL,NULL,'send',NULL,'2027-01-08 07:30:06.398533','review_refusal_unclear','2027-01-08 07:30:06.398533','no_call',NULL,2,'2027-01-08 07:30:06.358500','Stripe-Version: 2026-07-29.dahlia\n\namount=3000&metadata[operation_key]=odd_decline&metadata[provider_key]=h7oxavajmmeebuaaahi5robb5rsjvupm3tsl4bfdcci7a475qmlq&payment_intent=pi_odd_decline',0,0,0,NULL,'declined (unheard_of); our request paid nothing','refusal_unclear',NULL,NULL,NULL,0,0,'2027-01-08 07:30:06.287449','2027-01-08 07:30:06.398533',NULL,'2027-01-08 07:30:06.288431'),
(17,'shop','other_amount','e115c94ef9450f354c3e7c6010dbce9edf85fbbf2db24cb4208bde5904f9fa69','other_amount','stripe','acct_1/test','bjtpsns6fiyqnhl5xkopnzn6twbsklmpcjls5g7r4uqil33ac7wa',3000,'EUR',NULL,NULL,0,NULL,0,0,NULL,NULL,NULL,NULL,'manual_review',1,NULL,NULL,'send',NULL,'2027-01-08 07:30:06.736023','review_amount_mismatch','2027-01-08 07:30:06.736023','no_call',NULL,2,'2027-01-08 07:30:06.580541','Stripe-Version: 2026-07-29.dahlia\n\namount=3000&metadata[operation_key]=other_amount&metadata[provider_key]=bjtpsns6fiyqnhl5xkopnzn6twbsklmpcjls5g7r4uqil33ac7wa&payment_intent=pi_other_amount',0,0,0,NULL,'not as requested: amount 30.01 EUR (re_9, succeeded)','amount_mismatch',NULL,NULL,NULL,0,0,'2027-01-08 07:30:06.491937','2027-01-08 07:30:06.736023',NULL,'2027-01-08 07:30:06.494058'),
(18,'shop','captured_less','b255056f40620ac855f8a77b6363e6092806a7bd4a4a72d1bd1d3435143e7627','captured_less','stripe','acct_1/test','ginzvbqcrcikwdurwr4akejelr5ailxhqd3y7ldcfdndetwyxr2q',3000,'EUR',NULL,NULL,0,NULL,0,0,NULL,NULL,NULL,NULL,'manual_review',1,NULL,NULL,'send',NULL,'2027-01-08 07:30:06.945702','review_captured_less','2027-01-08 07:30:06.945702','no_call',NULL,2,NULL,NULL,0,0,0,NULL,'not sent: the provider has captured 80.00 EUR, but the payment is registered with 100.00 EUR','captured_less',NULL,NULL,NULL,0,0,'2027-01-08 07:30:06.814835','2027-01-08 07:30:06.945702',NULL,'2027-01-08 07:30:06.821657'),
(19,'shop','duplicate','8b0768ff3c29000ed8bce33fb157901ad876e1105dceff86f9452e0761613ffa','duplicate','stripe','acct_1/test','7cynaztsurazi3cja5kewcmwkiwuc67mmzpnbjv3vcl3cefgvoma',3000,'EUR',NULL,NULL,0,NULL,0,0,NULL,NULL,NULL,NULL,'manual_review',2,NULL,NULL,'send',NULL,'2027-01-08 07:30:08.277524','review_refunded_outside','2027-01-08 07:30:08.277524','no_call',NULL,5,NULL,NULL,0,0,0,NULL,'not sent: refund re_10 of 30.00 EUR may have paid the same debt','refunded_outside',NULL,NULL,NULL,0,0,'2027-01-08 07:30:07.021873','2027-01-08 07:30:08.277524',NULL,'2027-01-08 07:30:07.022803'),
(20,'shop','proposed','80b53f4c9f11eab9f51a6a85caf128224fd4f68efecc39e20e71659bcaa13fca','proposed','stripe','acct_1/test','6mtuebproebclfkodiryssj5imiyu6m5s6mc533xxj4vcwkb772q',3000,'EUR',NULL,NULL,0,NULL,0,0,NULL,NULL,NULL,NULL,'manual_review',2,NULL,NULL,'send',NULL,'2027-01-08 07:30:09.526292','review_refunded_outside','2027-01-08 07:30:09.526292','no_call',NULL,5,NULL,NULL,0,0,0,NULL,'not sent: refund re_11 of 30.00 EUR may have paid the same debt','refunded_outside',NULL,NULL,NULL,0,0,'2027-01-08 07:30:08.359630','2027-01-08 07:30:09.526292',NULL,'2027-01-08 07:30:08.363060'),
(22,'shop','disputed','eeccf7a2267a2e366e697330ae924359f938169bd014215e59f3d6425e1ebf33','disputed','stripe','acct_1/test','sy3f4fsu2hnfcksro7zpewcu5vhakrboen2tuic26bd7xfkp6msa',3000,'EUR',NULL,NULL,0,NULL,0,0,NULL,NULL,NULL,NULL,'failed',0,NULL,NULL,'send',NULL,NULL,NULL,'2027-01-08 07:30:09.691991','single',NULL,0,NULL,NULL,0,0,0,NULL,NULL,NULL,'payment_disputed',NULL,NULL,1,0,'2027-01-08 07:30:09.691991','2027-01-08 07:30:09.691991','2027-01-08 07:30:09.691991','2027-01-08 07:30:09.694521'),
(23,'shop','pending','7aa2b50d35b4b7e30e61acc4d911a99fe43f405f3775e754e7b065ccaed4c388','pending','stripe','acct_1/test','4rvw4utwsfaizqxsbzlybp3o2qitnjmhg3vg7hkh2o5joj3dnnhq',3000,'EUR',NULL,NULL,0,NULL,0,0,NULL,NULL,NULL,NULL,'ready',1,NULL,NULL,'reconcile','2027-01-08 07:40:09.845652','2027-01-08 07:30:09.845652','provider','2027-01-08 07:30:09.725433','poll',NULL,2,'2027-01-08 07:30:09.777639','Stripe-Version: 2026-07-29.dahlia\n\namount=3000&metadata[operation_key]=pending&metadata[provider_key]=4rvw4utwsfaizqxsbzlybp3o2qitnjmhg3vg7hkh2o5joj3dnnhq&payment_intent=pi_pending',0,0,0,'re_12','pending at the provider: pending',NULL,NULL,NULL,NULL,0,0,'2027-01-08 07:30:09.725433','2027-01-08 07:30:09.845652',NULL,'2027-01-08 07:30:09.726747'),
(24,'shop','both_owed','7c091f26af69345a5ac9a5c801d97654e5bd70752070fd4e6e67dd93398062be','both_owed','stripeuk','acct_2/test','idkscyq5hkhrvv6cnxhzagfev5xnoqyeulc7lbklifxyujgzaw5q',3000,'EUR',NULL,NULL,0,NULL,0,0,NULL,NULL,NULL,NULL,'ready',2,NULL,NULL,'send','2027-01-08 07:30:11.535699','2027-01-08 07:30:11.347382','provider','2027-01-08 07:30:09.918057','single',NULL,5,NULL,NULL,0,0,0,NULL,'reviewed: both_owed',NULL,NULL,NULL,NULL,0,0,'2027-01-08 07:30:09.918057','2027-01-08 07:30:11.535699',NULL,'2027-01-08 07:30:09.923231'),
(25,'shop','ready','4b98f6f6c07998c9b7fc9380ce27c199ab170149093ac16083aeb7882c3be3e0','ready','stripeuk','acct_2/test','qvnytquukw4q3feuqvjtfijcfgixgm2mayd5apajdybh4twx7cta',3000,'EUR','Zoë\'s parcel','{"email": "ready@example.com"}',0,NULL,0,0,NULL,NULL,NULL,NULL,'ready',0,NULL,NULL,'send','2027-01-08 07:30:11.602500',NULL,'provider','2027-01-08 07:30:11.602500','single',NULL,0,NULL,NULL,0,0,0,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'2027-01-08 07:30:11.602500','2027-01-08 07:30:11.602500',NULL,'2027-01-08 07:30:11.604022'),
(26,'shop','cancelled','382cb6a3ea671bc116d212fc8357cfcb4b46c45944b6c6bab36cd6f86c476728','cancelled','stripeuk','acct_2/test','3fotqqzmbpr2chtdsbqkkhmidxk4bwvnnuggqxcp5tuhrp56xf2q',3000,'EUR',NULL,NULL,0,NULL,0,0,NULL,NULL,NULL,NULL,'cancelled',0,NULL,NULL,'send',NULL,NULL,NULL,'2027-01-08 07:30:11.674122','no_call',NULL,0,NULL,NULL,0,0,0,NULL,NULL,NULL,NULL,NULL,NULL,0,1,'2027-01-08 07:30:11.639037','2027-01-08 07:30:11.674122','2027-01-08 07:30:11.674122','2027-01-08 07:30:11.640009'),
(27,'shop','approved','56b9e097d73880aa01381c8cc30256bdd9435e752334e9a7e25d315adb05276b','approved','stripeuk','acct_2/test','cbo2i7deqejzoz73rtqvwmftckh2z4pt3nbm6j3obzecixmwomza',7000,'EUR',NULL,NULL,1,NULL,0,0,NULL,NULL,NULL,NULL,'ready',0,NULL,NULL,'send','2027-01-08 07:30:11.796313',NULL,'provider','2027-01-08 07:30:11.714714','single',NULL,0,NULL,NULL,0,0,0,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'2027-01-08 07:30:11.714714','2027-01-08 07:30:11.796313',NULL,'2027-01-08 07:30:11.715891'),
(28,'shop','by_operator','411851e6cee9253c09111c0bb26ebd06eae848bc9cda12a7c46d91bce5614efe','by_operator','stripeuk','acct_2/test','3a54atwzfrt6ifvyc6ljwj3zsnox6rssk7hii5zjyez3kwv4qjpa',3000,'EUR','missing part',NULL,1,'operator',0,0,NULL,NULL,NULL,NULL,'ready',0,NULL,NULL,'send','2027-01-08 07:30:11.888724',NULL,'provider','2027-01-08 07:30:11.838197','single',NULL,0,NULL,NULL,0,0,0,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'2027-01-08 07:30:11.838197','2027-01-08 07:30:11.888724',NULL,'2027-01-08 07:30:11.840911'),
(29,'shop','old-7','5b68e9f65a63df2de560550c66337d7ec5373d8f1b4518252df7d2b41a3fe427','known_history','stripeuk','acct_2/test','jmtzlxa2m3h7u2h5v6cuqfw6ik6ahp7azubzzixxremwsmd67jaq',3000,'EUR',NULL,NULL,0,NULL,0,0,NULL,NULL,NULL,NULL,'succeeded',0,NULL,NULL,'send',NULL,NULL,NULL,'2027-01-08 07:30:11.965862','no_call',NULL,0,'2027-01-08 07:30:11.927043',NULL,0,0,0,'re_1',NULL,NULL,NULL,3000,NULL,0,0,'2027-01-08 07:30:11.965862','2027-01-08 07:30:11.965862','2027-01-08 07:30:11.927043','2027-01-08 07:30:12.003628'),
(30,'shop','known_history','5b68e9f65a63df2de560550c66337d7ec5373d8f1b4518252df7d2b41a3fe427','known_history','stripeuk','acct_2/test','nrsrty6ucprbhm4swlw6cmtvooqu7cdlyekukwnjzxv33ok4r2wa',3000,'EUR',NULL,NULL,0,NULL,0,0,NULL,NULL,NULL,NULL,'ready',0,NULL,NULL,'send','2027-01-08 07:30:12.038678',NULL,'provider','2027-01-08 07:30:12.038678','single',NULL,0,NULL,NULL,0,0,0,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'2027-01-08 07:30:12.038678','2027-01-08 07:30:12.038678',NULL,'2027-01-08 07:30:12.040772'),
(31,'shop','line_paid','8dd2b952953c29e4725a702f44452efba8acfeb85777b4555ed4dde04a4cdee2','line_paid','stripe','acct_1/test','mvlo5xnpacltdoirclczokt5vf5yatx7uj6avep5f6vd6bcqccoa',3000,'EUR',NULL,NULL,0,NULL,0,1,1,'2027-01-08 07:30:12.158682',NULL,NULL,'succeeded',1,NULL,NULL,'send',NULL,NULL,NULL,'2027-01-08 07:30:13.237299','no_call',NULL,2,'2027-01-08 07:30:13.168747','Stripe-Version: 2026-07-29.dahlia\n\namount=3000&metadata[operation_key]=line_paid&metadata[provider_key]=mvlo5xnpacltdoirclczokt5vf5yatx7uj6avep5f6vd6bcqccoa&payment_intent=pi_line_paid',0,0,0,'re_13',NULL,NULL,NULL,3000,NULL,0,0,'2027-01-08 07:30:13.037995','2027-01-08 07:30:13.237299','2027-01-08 07:30:13.237299','2027-01-08 07:30:13.053336'),
(32,'shop','line_cancelled','477503069ea587e080938793fa5b1ef020d67107490ddc7e899fa4eee9ed8cbc','line_cancelled','stripeuk','acct_2/test','sli6l2ytyiiin4nd5r7gfcmtzojjjqjyt5kh3datyyfu6cdfxjxa',3000,'EUR',NULL,NULL,0,NULL,0,1,3,'2027-01-08 07:30:14.211130',NULL,NULL,'cancelled',0,NULL,NULL,'send',NULL,NULL,NULL,'2027-01-08 07:30:15.705922','no_call',NULL,0,NULL,NULL,0,0,0,NULL,NULL,NULL,NULL,NULL,NULL,0,1,'2027-01-08 07:30:15.130537','2027-01-08 07:30:15.705922','2027-01-08 07:30:15.705922','2027-01-08 07:30:15.133526'),
(33,'shop','crash_paid','7aea74b36c0bd171db79595406650593dda58ffb5c73eb3f6c2005cc7c55036f','crash_paid','stripe','acct_1/test','gypqowdihihy3nrvcqfhuvc7kwamykiwfvt4zna7v65qenhjeoma',3000,'EUR',NULL,NULL,0,NULL,0,0,NULL,NULL,NULL,NULL,'running',1,'e5ac41ff-0b58-3e0c-b5f5-8307a880c8fa','2027-01-08 07:30:47.923371','send','2027-01-08 07:30:15.341347',NULL,'provider','2027-01-08 07:30:15.341347','look_up',NULL,2,'2027-01-08 07:30:16.952261','Stripe-Version: 2026-07-29.dahlia\n\namount=3000&metadata[operation_key]=crash_paid&metadata[provider_key]=gypqowdihihy3nrvcqfhuvc7kwamykiwfvt4zna7v65qenhjeoma&payment_intent=pi_crash_paid',0,0,0,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'2027-01-08 07:30:15.341347','2027-01-08 07:30:16.952261',NULL,'2027-01-08 07:30:15.342266'),
(34,'shop','crash_unpaid','111998d73d7ecaa417d738f24c8adafb988f27182c683207d06833a4f9f83f25','crash_unpaid','stripe','acct_1/test','zbdwnoxgewhipbi5rhbziasiuhq6njkprnjah3ezqpdey5ij5v5a',3000,'EUR',NULL,NULL,0,NULL,0,0,NULL,NULL,NULL,NULL,'running',1,'f62ce8e8-35d5-3d03-8bfe-e1ae20951b23','2027-01-08 07:30:47.922601','send','2027-01-08 07:30:15.384591',NULL,'provider','2027-01-08 07:30:15.384591','look_up',NULL,2,'2027-01-08 07:30:16.952513','Stripe-Version: 2026-07-29.dahlia\n\namount=3000&metadata[operation_key]=crash_unpaid&metadata[provider_key]=zbdwnoxgewhipbi5rhbziasiuhq6njkprnjah3ezqpdey5ij5v5a&payment_intent=pi_crash_unpaid',0,0,0,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'2027-01-08 07:30:15.384591','2027-01-08 07:30:16.952513',NULL,'2027-01-08 07:30:15.385571'),
(35,'shop','ticket_1','c002e1c7738aabb44c79bda2916ffaa587a4fa0447c274c1124d6fe44bfb32b5','ticket_1','stripeuk','acct_2/test','ck7kithunjav3dr66idwtw5gyrqi4sakmwfaredmea7if2icce6a',2000,'EUR',NULL,NULL,0,NULL,0,1,4,'2027-01-08 07:30:15.693913',NULL,NULL,'ready',0,NULL,NULL,'send','2027-01-08 07:30:16.765293',NULL,'provider','2027-01-08 07:30:16.765293','bulk',NULL,0,NULL,NULL,0,0,0,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'2027-01-08 07:30:16.765293','2027-01-08 07:30:16.765293',NULL,'2027-01-08 07:30:16.770446'),
(36,'shop','ticket_2','459b5541116dedd8a6352181861a29969f835f283a86f2da86eb50cef8c9884f','ticket_2','stripeuk','acct_2/test','sak4kybeiqstqqjsglyj5ih5jo2acypuzasgmukr7u7uoufsrcia',2000,'EUR',NULL,NULL,0,NULL,0,1,4,'2027-01-08 07:30:15.693913',NULL,NULL,'ready',0,NULL,NULL,'send','2027-01-08 07:30:16.766161',NULL,'provider','2027-01-08 07:30:16.766161','bulk',NULL,0,NULL,NULL,0,0,0,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'2027-01-08 07:30:16.766161','2027-01-08 07:30:16.766161',NULL,'2027-01-08 07:30:16.771322'),
(37,'shop','ticket_3','9aeabefc793c1fbd888ebed8b32d83d77a39cf4ba876325b62edb502a4cf005e','ticket_3','stripeuk','acct_2/test','mzzz4blqhf2w6kqp5de75stbpgb3v7vfbkv6aadptidwi4kplx5a',2000,'EUR',NULL,NULL,0,NULL,0,1,4,'2027-01-08 07:30:15.693913',NULL,NULL,'ready',0,NULL,NULL,'send','2027-01-08 07:30:16.766161',NULL,'provider','2027-01-08 07:30:16.766161','bulk',NULL,0,NULL,NULL,0,0,0,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'2027-01-08 07:30:16.766161','2027-01-08 07:30:16.766161',NULL,'2027-01-08 07:30:16.772361'),
(38,'shop','ticket_4','3f4b996eb44092565f9de753dee56b3d5f8ac926dd1c389f709e2377450d7d1a','ticket_4','stripeuk','acct_2/test','ozd2qj7powdwiltnebiphwv4dmntown3ayirm7pzcdxoz2hmyrka',2000,'EUR',NULL,NULL,0,NULL,0,1,4,'2027-01-08 07:30:15.693913',NULL,NULL,'ready',0,NULL,NULL,'send','2027-01-08 07:30:16.766161',NULL,'provider','2027-01-08 07:30:16.766161','bulk',NULL,0,NULL,NULL,0,0,0,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'2027-01-08 07:30:16.766161','2027-01-08 07:30:16.766161',NULL,'2027-01-08 07:30:16.774105'),
(39,'shop','ticket_5','f510083753d93aaf00e8015250264e557bb7a06af7779094fd58e99fc3f6abf3','ticket_5','stripeuk','acct_2/test','t2e3bcizq7vrrui5pgr4qzesrebn2ewalyyyeb7cykpp5z5rvuva',2000,'EUR',NULL,NULL,0,NULL,0,1,4,'2027-01-08 07:30:15.693913',NULL,NULL,'ready',0,NULL,NULL,'send','2027-01-08 07:30:16.766161',NULL,'provider','2027-01-08 07:30:16.766161','bulk',NULL,0,NULL,NULL,0,0,0,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'2027-01-08 07:30:16.766161','2027-01-08 07:30:16.766161',NULL,'2027-01-08 07:30:16.775315'),
(40,'shop','ticket_6','b921ca279501ff98d1d7bdccd84bef61ca792eb272f6fadee11faffde8db0aef','ticket_6','stripeuk','acct_2/test','a3txwrtulqbbweo44qzsdrq6um25jqxlpm7j2aedtyucx5n5477a',2000,'EUR',NULL,NULL,0,NULL,0,1,4,'2027-01-08 07:30:15.693913',NULL,NULL,'ready',0,NULL,NULL,'send','2027-01-08 07:30:16.766161',NULL,'provider','2027-01-08 07:30:16.766161','bulk',NULL,0,NULL,NULL,0,0,0,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'2027-01-08 07:30:16.766161','2027-01-08 07:30:16.766161',NULL,'2027-01-08 07:30:16.775889'),
(41,'shop','ticket_7','901289b414e504419edcdf258e75e1f49f8315dd2948d10616189107676823c3','ticket_7','stripeuk','acct_2/test','f7i5b65ufwcjy4yn4wsd7ku4smzqhdohpxdctwdekaz7ojvioo5a',2000,'EUR',NULL,NULL,0,NULL,0,1,4,'2027-01-08 07:30:15.693913',NULL,NULL,'ready',0,NULL,NULL,'send','2027-01-08 07:30:16.766161',NULL,'provider','2027-01-08 07:30:16.766161','bulk',NULL,0,NULL,NULL,0,0,0,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'2027-01-08 07:30:16.766161','2027-01-08 07:30:16.766161',NULL,'2027-01-08 07:30:16.776559'),
(42,'shop','ticket_8','15d7a3654233632413c4cff9837380c55acb99420a58dab7cdabb14574b93d8f','ticket_8','stripeuk','acct_2/test','z6z6gioph4lvw7ab5teheiui4lkxxigl6kpejwmu6pypfqju7lfa',2000,'EUR',NULL,NULL,0,NULL,0,1,4,'2027-01-08 07:30:15.693913',NULL,NULL,'ready',0,NULL,NULL,'send','2027-01-08 07:30:16.766161',NULL,'provider','2027-01-08 07:30:16.766161','bulk',NULL,0,NULL,NULL,0,0,0,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'2027-01-08 07:30:16.766161','2027-01-08 07:30:16.766161',NULL,'2027-01-08 07:30:16.777470'),
(43,'shop','ticket_9','460dceac72923b83ddb8260e4af1564e23838def440ac1928427f9c9a68201d8','ticket_9','stripeuk','acct_2/test','2j7bhne3p5qcv5d64e53l7qsztvonl46ujkyxctam4tkjgeelx2a',2000,'EUR',NULL,NULL,0,NULL,0,1,4,'2027-01-08 07:30:15.693913',NULL,NULL,'ready',0,NULL,NULL,'send','2027-01-08 07:30:16.766161',NULL,'provider','2027-01-08 07:30:16.766161','bulk',NULL,0,NULL,NULL,0,0,0,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'2027-01-08 07:30:16.766161','2027-01-08 07:30:16.766161',NULL,'2027-01-08 07:30:16.779215'),
(44,'shop','ticket_10','2e8f70a58ea8c295d525359f33928085eb336ea8ba017b076ed38263b1bcc0fa','ticket_10','stripeuk','acct_2/test','wmejvmzi3ha2o6maktmm6uwl2bozrdxkrjk6c36xlmkeapsbbzma',2000,'EUR',NULL,NULL,0,NULL,0,1,4,'2027-01-08 07:30:15.693913',NULL,NULL,'ready',0,NULL,NULL,'send','2027-01-08 07:30:16.766161',NULL,'provider','2027-01-08 07:30:16.766161','bulk',NULL,0,NULL,NULL,0,0,0,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'2027-01-08 07:30:16.766161','2027-01-08 07:30:16.766161',NULL,'2027-01-08 07:30:16.779746');
DELETE FROM refund_transitions;
INSERT INTO refund_transitions (`id`,`job_id`,`attempt`,`from_state`,`to_state`,`cause`,`actor`,`reason`,`review_reason`,`at`) VALUES
(1,1,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:29:47.508468'),
(2,1,1,'ready','running','claimed','22191@host','send',NULL,'2027-01-08 07:29:48.517909'),
(3,1,1,'running','succeeded','completed','22191@host','re_0',NULL,'2027-01-08 07:29:48.930056'),
(4,2,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:29:49.139259'),
(5,2,1,'ready','running','claimed','22191@host','send',NULL,'2027-01-08 07:29:49.227575'),
(6,2,1,'running','succeeded','completed','22191@host','re_1',NULL,'2027-01-08 07:29:49.403707'),
(7,3,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:29:49.662005'),
(8,3,1,'ready','running','claimed','22191@host','send',NULL,'2027-01-08 07:29:49.727180'),
(9,3,1,'running','failed','failed','22191@host','expired_card',NULL,'2027-01-08 07:29:49.837162'),
(11,5,0,NULL,'failed','refused','caller shop','exceeds_refundable',NULL,'2027-01-08 07:29:50.034317'),
(12,6,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:29:50.080028'),
(13,6,1,'ready','running','claimed','22191@host','send',NULL,'2027-01-08 07:29:50.124487'),
(14,6,1,'running','succeeded','completed','22191@host','re_2',NULL,'2027-01-08 07:29:50.200958'),
(15,6,1,'succeeded','returned','returned','refund-fence','failed',NULL,'2027-01-08 07:29:50.460449'),
(16,7,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:29:50.581670'),
(17,7,1,'ready','running','claimed','22191@host','send',NULL,'2027-01-08 07:29:50.634462'),
(18,7,1,'running','succeeded','completed','22191@host','re_3',NULL,'2027-01-08 07:29:50.824757'),
(19,7,1,'succeeded','returned','returned','refund-fence','failed',NULL,'2027-01-08 07:29:51.124798'),
(20,7,1,'returned','returned','paid_another_way','operator, approved by second-operator','resolution 1',NULL,'2027-01-08 07:30:01.451073'),
(21,8,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:30:01.494589'),
(22,8,1,'ready','running','claimed','22191@host','send',NULL,'2027-01-08 07:30:01.528560'),
(23,8,1,'running','failed','failed','22191@host','expired_card',NULL,'2027-01-08 07:30:01.694451'),
(24,8,1,'failed','failed','paid_another_way','operator, approved by second-operator','resolution 2',NULL,'2027-01-08 07:30:01.953371'),
(25,9,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:30:02.010114'),
(26,9,1,'ready','running','claimed','22191@host','send',NULL,'2027-01-08 07:30:02.125790'),
(27,9,1,'running','ready','rescheduled','22191@host','send: not sent: refund re_4 of 30.00 EUR was reported for this payment, and is not confirmed yet',NULL,'2027-01-08 07:30:02.181914'),
(28,9,2,'ready','running','claimed','22191@host','send',NULL,'2027-01-08 07:30:03.336551'),
(29,9,2,'running','manual_review','review','22191@host','not sent: refund re_4 of 30.00 EUR may have paid the same debt','refunded_outside','2027-01-08 07:30:03.392733'),
(30,9,2,'manual_review','failed','already_paid','operator, approved by second-operator','resolution 3',NULL,'2027-01-08 07:30:03.754674'),
(31,10,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:30:03.832199'),
(32,11,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:30:03.911161'),
(33,11,0,'ready','cancelled','cancelled','operator','not owed',NULL,'2027-01-08 07:30:04.029978'),
(34,12,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:30:04.084950'),
(35,12,1,'ready','running','claimed','22191@host','send',NULL,'2027-01-08 07:30:04.129698'),
(36,12,1,'running','succeeded','completed','22191@host','re_5',NULL,'2027-01-08 07:30:04.252803'),
(37,13,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:30:04.660993'),
(38,13,1,'ready','running','claimed','22191@host','send',NULL,'2027-01-08 07:30:04.737749'),
(39,13,1,'running','succeeded','completed','22191@host','re_7',NULL,'2027-01-08 07:30:04.843651'),
(40,14,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:30:05.889518'),
(41,14,1,'ready','running','claimed','22191@host','send',NULL,'2027-01-08 07:30:05.938640'),
(42,14,1,'running','manual_review','review','22191@host','declined (balance_insufficient); our request paid nothing','insufficient_balance','2027-01-08 07:30:06.004641'),
(43,15,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:30:06.082613'),
(44,15,1,'ready','running','claimed','22191@host','send',NULL,'2027-01-08 07:30:06.128471'),
(45,15,1,'running','manual_review','review','22191@host','declined (resource_missing); our request paid nothing','refused_for_now','2027-01-08 07:30:06.199832'),
(46,16,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:30:06.287449'),
(47,16,1,'ready','running','claimed','22191@host','send',NULL,'2027-01-08 07:30:06.328537'),
(48,16,1,'running','manual_review','review','22191@host','declined (unheard_of); our request paid nothing','refusal_unclear','2027-01-08 07:30:06.398533'),
(49,17,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:30:06.491937'),
(50,17,1,'ready','running','claimed','22191@host','send',NULL,'2027-01-08 07:30:06.549548'),
(51,17,1,'running','manual_review','review','22191@host','not as requested: amount 30.01 EUR (re_9, succeeded)','amount_mismatch','2027-01-08 07:30:06.736023'),
(52,18,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:30:06.814835'),
(53,18,1,'ready','running','claimed','22191@host','send',NULL,'2027-01-08 07:30:06.876267'),
(54,18,1,'running','manual_review','review','22191@host','not sent: the provider has captured 80.00 EUR, but the payment is registered with 100.00 EUR','captured_less','2027-01-08 07:30:06.945702'),
(55,19,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:30:07.021873'),
(56,19,1,'ready','running','claimed','22191@host','send',NULL,'2027-01-08 07:30:07.098141'),
(57,19,1,'running','ready','rescheduled','22191@host','send: not sent: refund re_10 of 30.00 EUR was reported for this payment, and is not confirmed yet',NULL,'2027-01-08 07:30:07.142518'),
(58,19,2,'ready','running','claimed','22191@host','send',NULL,'2027-01-08 07:30:08.238613'),
(59,19,2,'running','manual_review','review','22191@host','not sent: refund re_10 of 30.00 EUR may have paid the same debt','refunded_outside','2027-01-08 07:30:08.277524'),
(60,20,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:30:08.359630'),
(61,20,1,'ready','running','claimed','22191@host','send',NULL,'2027-01-08 07:30:08.421469'),
(62,20,1,'running','ready','rescheduled','22191@host','send: not sent: refund re_11 of 30.00 EUR was reported for this payment, and is not confirmed yet',NULL,'2027-01-08 07:30:08.446567'),
(63,20,2,'ready','running','claimed','22191@host','send',NULL,'2027-01-08 07:30:09.497896'),
(64,20,2,'running','manual_review','review','22191@host','not sent: refund re_11 of 30.00 EUR may have paid the same debt','refunded_outside','2027-01-08 07:30:09.526292'),
(66,22,0,NULL,'failed','refused','caller shop','payment_disputed',NULL,'2027-01-08 07:30:09.691991'),
(67,23,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:30:09.725433'),
(68,23,1,'ready','running','claimed','22191@host','send',NULL,'2027-01-08 07:30:09.753669'),
(69,23,1,'running','ready','rescheduled','22191@host','reconcile: pending at the provider: pending',NULL,'2027-01-08 07:30:09.845652'),
(70,24,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:30:09.918057'),
(71,24,1,'ready','running','claimed','22191@host','send',NULL,'2027-01-08 07:30:09.990910'),
(72,24,1,'running','ready','rescheduled','22191@host','send: not sent: refund re_0 of 30.00 EUR was reported for this payment, and is not confirmed yet',NULL,'2027-01-08 07:30:10.247143'),
(73,24,2,'ready','running','claimed','22191@host','send',NULL,'2027-01-08 07:30:11.320096'),
(74,24,2,'running','manual_review','review','22191@host','not sent: refund re_0 of 30.00 EUR may have paid the same debt','refunded_outside','2027-01-08 07:30:11.347382'),
(75,24,2,'manual_review','ready','both_owed','operator, approved by second-operator','resolution 8',NULL,'2027-01-08 07:30:11.535699'),
(76,25,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:30:11.602500'),
(77,26,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:30:11.639037'),
(78,26,0,'ready','cancelled','cancelled','caller shop','no send was begun',NULL,'2027-01-08 07:30:11.674122'),
(79,27,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:30:11.714714'),
(80,28,0,NULL,'ready','accepted','operator',NULL,NULL,'2027-01-08 07:30:11.838197'),
(81,29,0,NULL,'succeeded','declared','caller shop',NULL,NULL,'2027-01-08 07:30:11.965862'),
(82,30,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:30:12.038678'),
(83,31,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:30:13.037995'),
(84,31,1,'ready','running','claimed','22191@host','send',NULL,'2027-01-08 07:30:13.142995'),
(85,31,1,'running','succeeded','completed','22191@host','re_13',NULL,'2027-01-08 07:30:13.237299'),
(86,32,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:30:15.130537'),
(87,33,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:30:15.341347'),
(88,34,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:30:15.384591'),
(89,32,0,'ready','cancelled','cancelled','batch 3','no send was begun',NULL,'2027-01-08 07:30:15.705922'),
(90,35,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:30:16.765293'),
(91,36,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:30:16.766161'),
(92,37,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:30:16.766161'),
(93,38,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:30:16.766161'),
(94,39,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:30:16.766161'),
(95,40,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:30:16.766161'),
(96,41,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:30:16.766161'),
(97,42,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:30:16.766161'),
(98,43,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:30:16.766161'),
(99,44,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:30:16.766161'),
(100,33,1,'ready','running','claimed','22191@host','send',NULL,'2027-01-08 07:30:16.923371'),
(101,34,1,'ready','running','claimed','22191@host','send',NULL,'2027-01-08 07:30:16.922601');
DELETE FROM review_resolutions;
INSERT INTO review_resolutions (`id`,`caller`,`payment_id`,`provider`,`job_id`,`attempt`,`request_hash`,`version`,`status`,`resolution`,`effect`,`effect_kind`,`effect_minor`,`effect_currency`,`outflow_id`,`case_id`,`dispute_id`,`evidence`,`reason`,`provider_refund_id`,`moved_minor`,`moved_currency`,`proposed_by`,`proposed_at`,`approved_by`,`approved_at`,`applied_at`,`newest_id_shown_to_approver`,`content_since`) VALUES
(1,'shop','returned_payout',NULL,7,1,'02af7fdc7ac1e9fc4b71b530657f6b2695b2f83be699b61bc2573816174308ff','18ced934499b1d9ee90b72ae0f3fce68','applied','paid_another_way','close 30.00 EUR','close',3000,'EUR',NULL,NULL,NULL,'ticket','seen',NULL,NULL,NULL,'operator','2027-01-08 07:30:01.222926','second-operator','2027-01-08 07:30:01.458668','2027-01-08 07:30:01.458668',NULL,'2027-01-08 07:30:01.226888'),
(2,'shop','manual_payout',NULL,8,1,'78c9be0ef8321c241408a5e902dcf5864a1d53e02668d133467341b030dce1cc','2c3414616753b8953ac8289ec8a464ad','applied','paid_another_way','close 30.00 EUR','close',3000,'EUR',NULL,NULL,NULL,'ticket','seen',NULL,NULL,NULL,'operator','2027-01-08 07:30:01.804583','second-operator','2027-01-08 07:30:01.962985','2027-01-08 07:30:01.962985',NULL,'2027-01-08 07:30:01.805812'),
(3,'shop','already_paid',NULL,9,2,'979f793c5c329b20aadc70334907f4af97fb683f7c744329b915bf96a3d9098e','3e3c415aa09da50321eeda0c948e70bf','applied','already_paid','close 30.00 EUR','close',3000,'EUR',7,NULL,NULL,'ticket','seen',NULL,NULL,NULL,'operator','2027-01-08 07:30:03.631471','second-operator','2027-01-08 07:30:03.767434','2027-01-08 07:30:03.767434',NULL,'2027-01-08 07:30:03.632059'),
(4,'shop','needs_approval',NULL,10,0,'67869e0476ef32d460a521a3db32456bcd54cafcde9a5d4f17064c6eca41e361','','requested','send','send 70.00 EUR',NULL,NULL,NULL,NULL,NULL,NULL,'payment pi_needs_approval at stripe, account acct_1/test','',NULL,NULL,NULL,'caller shop','2027-01-08 07:30:03.832199',NULL,NULL,NULL,NULL,'2027-01-08 07:30:03.850217'),
(5,'shop','not_approved',NULL,11,0,'eb368ff306448df04d06f5c3e2996790dbc4828ea77f628fda1fbf390481f6a8','','rejected','send','send 70.00 EUR',NULL,NULL,NULL,NULL,NULL,NULL,'payment pi_not_approved at stripe, account acct_1/test','',NULL,NULL,NULL,'caller shop','2027-01-08 07:30:03.911161',NULL,NULL,NULL,NULL,'2027-01-08 07:30:03.924172'),
(6,'shop','accepted_case',NULL,NULL,NULL,'a25302607ec2e6978dd432f94360e53cbab07e240a6907a67e9c595dcf751101','f68746f674295332c5054590de085a66','applied','accept_difference','accept 30.00 EUR','accept',3000,'EUR',NULL,4,NULL,'ticket','goodwill',NULL,NULL,NULL,'operator','2027-01-08 07:30:05.269036','second-operator','2027-01-08 07:30:05.330160','2027-01-08 07:30:05.330160',NULL,'2027-01-08 07:30:05.269607'),
(7,'shop','proposed',NULL,20,2,'72568daab30c53613f855469b62fba337c428b12c4955c860a61779e3e894836','32f054bb8a92073f11a1e4889d93cad1','waiting','both_owed','send 30.00 EUR','send',3000,'EUR',NULL,NULL,NULL,'ticket','seen',NULL,NULL,NULL,'operator','2027-01-08 07:30:09.638281',NULL,NULL,NULL,NULL,'2027-01-08 07:30:09.639052'),
(8,'shop','both_owed',NULL,24,2,'75bc2a79e05480a798dcada28d87a88c838037fc723ad27f6d406bab87216b07','2d924d69d2c02abf892f67d6555b8a51','applied','both_owed','send 30.00 EUR','send',3000,'EUR',NULL,NULL,NULL,'ticket','seen',NULL,NULL,NULL,'operator','2027-01-08 07:30:11.481157','second-operator','2027-01-08 07:30:11.546328','2027-01-08 07:30:11.546328',NULL,'2027-01-08 07:30:11.481661'),
(9,'shop','approved',NULL,27,0,'ac7b03f04f628699380af73d27f3b763068b5a27efd4bf059aa143cbf7679944','','applied','send','send 70.00 EUR',NULL,NULL,NULL,NULL,NULL,NULL,'payment pi_approved at stripeuk, account acct_2/test','',NULL,NULL,NULL,'caller shop','2027-01-08 07:30:11.714714','second-operator','2027-01-08 07:30:11.796313','2027-01-08 07:30:11.796313',0,'2027-01-08 07:30:11.719555'),
(10,'shop','by_operator',NULL,28,0,'3981d873ddbbffa950cfe752bafc3fa8451865ed53a4ec39f8ef38a6adbcb833','','applied','send','send 30.00 EUR',NULL,NULL,NULL,NULL,NULL,NULL,'payment pi_by_operator at stripeuk, account acct_2/test','missing part',NULL,NULL,NULL,'operator','2027-01-08 07:30:11.838197','second-operator','2027-01-08 07:30:11.888724','2027-01-08 07:30:11.888724',0,'2027-01-08 07:30:11.843213');
DELETE FROM settlement_files;
INSERT INTO settlement_files (`id`,`provider`,`provider_account`,`sha256`,`format`,`name`,`refund_lines`,`period_from`,`period_until`,`ignored_warning`,`skipped_rows`,`uploaded_by`,`uploaded_at`,`lines_done`,`progress_at`,`stored_at`,`compared_at`) VALUES
(1,'stripe','acct_1/test','9a903330c546d736c6119570e9f7a6380fe61b26cb8d07b226d3ec6a36bc94bc','plain','day.csv',2,NULL,NULL,NULL,NULL,'operator','2027-01-08 07:30:05.463687',2,'2027-01-08 07:30:05.551363','2027-01-08 07:30:05.506740','2027-01-08 07:30:05.554808');
DELETE FROM settlement_lines;
INSERT INTO settlement_lines (`file_id`,`line`,`provider_refund_id`,`provider_key`,`provider_payment_ids`,`entry`,`status`,`amount_minor`,`currency`,`may_be_converted`,`at`) VALUES
(1,2,'re_0',NULL,'','','succeeded',3000,'EUR',0,NULL),
(1,3,'re_unknown',NULL,'','','succeeded',500,'EUR',0,NULL);
DELETE FROM suspect_answers;
INSERT INTO suspect_answers (`id`,`caller`,`payment_id`,`job_id`,`outflow_id`,`other_job_id`,`paid`,`at`) VALUES
(1,'shop','already_paid',9,7,NULL,1,'2027-01-08 07:30:03.774476'),
(2,'shop','both_owed',24,17,NULL,0,'2027-01-08 07:30:11.551616');
