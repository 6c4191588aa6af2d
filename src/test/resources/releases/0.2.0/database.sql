CREATE PROCEDURE IF NOT EXISTS erase_refund_jobs_v2(row_id BIGINT)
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
/* [jooq ignore start] */
UPDATE refund_jobs
SET waits_for = 'unpaid', waiting_since = closed_at
WHERE state = 'failed' AND requested_by IS NOT NULL AND batch_id IS NULL AND NOT refused
AND failure_code NOT IN ('paid_another_way', 'confirm_nothing_moved');
UPDATE refund_jobs
SET waits_for = 'unpaid', waiting_since = closed_at
WHERE state = 'cancelled' AND requested_by IS NOT NULL AND batch_id IS NULL AND NOT failure_code <=> 'rejected';
UPDATE outflows SET reference = CONCAT(reference, '*') WHERE kind = 'unexplained' AND source = 'bank' AND reference LIKE '% ';
UPDATE refund_attempts a
JOIN provider_observations o ON o.job_id = a.job_id AND o.dedup_key = CONCAT('send/', a.claim_id)
SET a.outcome = o.outcome
WHERE a.outcome IS NULL AND a.called_at IS NOT NULL;
/* [jooq ignore stop] */
ALTER TABLE batches ADD COLUMN unhandled_lines INT NOT NULL DEFAULT 0;
CREATE INDEX ix_batches_unhandled ON batches (unhandled_lines);
ALTER TABLE provider_controls ADD COLUMN slowed_until DATETIME(6) NULL;
ALTER TABLE provider_controls ADD COLUMN breaker_opened_at DATETIME(6) NULL;
ALTER TABLE provider_controls ADD COLUMN breaker_failed_probes INT NOT NULL DEFAULT 0;
ALTER TABLE provider_controls ADD COLUMN breaker_probe_at DATETIME(6) NULL;
ALTER TABLE provider_controls ADD COLUMN breaker_probe_job_id BIGINT NULL;
ALTER TABLE batch_verdicts ADD COLUMN waiting_at VARCHAR(32) NULL;
CREATE INDEX ix_batch_verdicts_waiting ON batch_verdicts (batch_id, waiting_at, line);
ALTER TABLE batches DROP COLUMN trial_until;
ALTER TABLE batches ADD COLUMN check_retry_at DATETIME(6) NULL;
/* [jooq ignore start] */
UPDATE batch_verdicts v
JOIN batches b ON b.id = v.batch_id
SET v.waiting_at = IF(v.verdict IN ('ready', 'looks_repeated'), v.provider, '')
WHERE b.ended_at IS NULL AND v.line > b.accepted_lines AND v.payment_id IS NOT NULL
AND (v.verdict IN ('ready', 'looks_repeated') OR b.uploaded_by IS NULL);
/* [jooq ignore stop] */
ALTER TABLE batch_verdicts ADD COLUMN seen_money CHAR(32) NULL;
/* [jooq ignore start] */
UPDATE batches SET pause = 'many_failures' WHERE pause = 'early_failures';
/* [jooq ignore stop] */
/* [jooq ignore start] */
UPDATE batch_lines l
JOIN batches b ON b.id = l.batch_id
JOIN refund_jobs j ON j.caller = b.caller AND j.operation_key = l.operation_key AND j.batch_id = b.id
JOIN payments p ON p.caller = j.caller AND p.payment_id = j.payment_id
SET j.request_hash = SHA2(CONCAT(j.payment_id, CHAR(0), 'all', CHAR(0), j.currency), 256)
WHERE l.request LIKE '%"amountMinor":null%' OR (l.content_since IS NULL AND j.amount_minor = p.captured_minor);
/* [jooq ignore stop] */
ALTER TABLE batches ADD COLUMN pays_repeats BOOLEAN NOT NULL DEFAULT TRUE;
ALTER TABLE batches ADD COLUMN source_id BIGINT NULL;
ALTER TABLE batches ADD COLUMN first_uploaded_at DATETIME(6) NULL;
ALTER TABLE batches ADD COLUMN source_line INT NULL;
ALTER TABLE batches ADD COLUMN recount_line INT NULL;
ALTER TABLE batches ADD COLUMN recount_unpaid INT NOT NULL DEFAULT 0;
CREATE INDEX ix_batches_recount ON batches (recount_line);
ALTER TABLE batches ADD COLUMN counted_failures INT NULL;
ALTER TABLE batches ADD COLUMN handled_at DATETIME(6) NULL;
ALTER TABLE batch_verdicts ADD COLUMN first_asked_at DATETIME(6) NULL;
ALTER TABLE refund_jobs ADD COLUMN first_asked_at DATETIME(6) NULL;
ALTER TABLE batch_verdicts ADD COLUMN shown_outside_minor BIGINT NULL;
ALTER TABLE refund_jobs ADD COLUMN confirmed_outside_minor BIGINT NULL;
DROP INDEX ix_batch_verdicts_payment ON batch_verdicts;
CREATE INDEX ix_batch_verdicts_payment ON batch_verdicts (payment_id, batch_id);
/* [jooq ignore start] */
UPDATE batch_lines l JOIN batches b ON b.id = l.batch_id
SET l.fingerprint = LEFT(SHA2(l.request, 256), 32)
WHERE b.state IN ('checking', 'checked') AND l.request IS NOT NULL;
DELETE v FROM batch_verdicts v JOIN batches b ON b.id = v.batch_id WHERE b.state IN ('checking', 'checked');
UPDATE batches SET state = 'checking', checked_lines = 0, totals = '[]', digest = NULL, changed_at = UTC_TIMESTAMP(6)
WHERE state IN ('checking', 'checked');
UPDATE batches b
SET counted_failures = (SELECT COUNT(*) FROM refund_jobs j WHERE j.batch_id = b.id AND j.batch_status IN ('failed', 'cancelled'))
WHERE started_at IS NOT NULL AND ended_at IS NOT NULL;
UPDATE batches b
SET recount_line = 0, runner_until = UTC_TIMESTAMP(6)
WHERE counted_failures IS NOT NULL AND (counted_failures > 0 OR state = 'cancelled'
OR EXISTS (SELECT 1 FROM batch_verdicts v WHERE v.batch_id = b.id AND v.verdict = 'refused'));
/* [jooq ignore stop] */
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
CREATE TABLE commit_counters (
instance CHAR(36) NOT NULL,
slot INT NOT NULL,
commits BIGINT NOT NULL,
CONSTRAINT pk_commit_counters PRIMARY KEY (instance, slot)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
CREATE TABLE database_seal (
id INT NOT NULL,
token CHAR(36) NULL,
sealing_until DATETIME(6) NULL,
sealed_at DATETIME(6) NULL,
sealed_server VARCHAR(64) NULL,
keys_digest CHAR(36) NULL,
opener CHAR(36) NULL,
unsealed_at DATETIME(6) NULL,
CONSTRAINT pk_database_seal PRIMARY KEY (id),
CONSTRAINT ck_database_seal_one_row CHECK (id = 1)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
ALTER TABLE database_identity ADD COLUMN server_changed_at DATETIME(6) NULL;
ALTER TABLE heartbeats ADD COLUMN server VARCHAR(64) NULL;
ALTER TABLE heartbeats ADD COLUMN written_off_at DATETIME(6) NULL;
ALTER TABLE database_identity ADD COLUMN moves BIGINT NOT NULL DEFAULT 0;
ALTER TABLE closed_webhook_gaps ADD COLUMN closed_at DATETIME(6) NULL;
ALTER TABLE refund_jobs ADD COLUMN provider_fields JSON NULL;
ALTER TABLE refund_jobs ADD COLUMN sends_metadata BOOLEAN NOT NULL DEFAULT FALSE;
ALTER TABLE refund_jobs ADD COLUMN sent_fields_hash VARCHAR(64) NULL;
ALTER TABLE refund_jobs ADD COLUMN without_reversal BOOLEAN NOT NULL DEFAULT FALSE;
/* [jooq ignore start] */
DROP PROCEDURE IF EXISTS erase_refund_jobs;
/* [jooq ignore stop] */
ALTER TABLE payments ADD COLUMN seller VARCHAR(128) NULL;
ALTER TABLE batch_verdicts ADD COLUMN seller VARCHAR(128) NULL;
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
ALTER TABLE settlement_files ADD COLUMN open_differences BIGINT NOT NULL DEFAULT 0;
ALTER TABLE settlement_files ADD COLUMN count_due_at DATETIME(6) NULL;
CREATE INDEX ix_settlement_files_count_due ON settlement_files (count_due_at);
/* [jooq ignore start] */
UPDATE settlement_files SET count_due_at = UTC_TIMESTAMP(6) WHERE compared_at > UTC_TIMESTAMP(6) - INTERVAL 35 DAY;
/* [jooq ignore stop] */
CREATE TABLE announced_entries (
id INT NOT NULL,
entries MEDIUMTEXT NOT NULL,
notices BIGINT NOT NULL,
quiet_until DATETIME(6) NOT NULL,
CONSTRAINT pk_announced_entries PRIMARY KEY (id),
CONSTRAINT ck_announced_entries_one_row CHECK (id = 1)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
CREATE TABLE metadata_index (
job_id BIGINT NOT NULL,
entry_hash CHAR(32) NOT NULL,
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
CREATE TABLE payment_aliases (
alias VARCHAR(255) NOT NULL,
provider VARCHAR(32) NOT NULL,
provider_account VARCHAR(128) NOT NULL,
provider_payment_id VARCHAR(255) NOT NULL,
CONSTRAINT pk_payment_aliases PRIMARY KEY (alias, provider, provider_account)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
ALTER TABLE review_resolutions ADD COLUMN to_caller VARCHAR(64) NULL;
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
(1,1,2,'["line_paid","line_paid","30","EUR"]','line_paid','bb4fe131cf542214c4c055a05db05763','{"key":{"value":"line_paid"},"paymentId":"line_paid","amountMinor":3000,"currency":"EUR","payment":null,"reason":null,"metadata":{},"providerFields":{}}',NULL,NULL,'2027-01-08 07:22:02.166643'),
(1,2,3,'["line_unknown","unknown","30","EUR"]','line_unknown','9a280b3f46306c23289edd22bfefcd0e','{"key":{"value":"line_unknown"},"paymentId":"unknown","amountMinor":3000,"currency":"EUR","payment":null,"reason":null,"metadata":{},"providerFields":{}}',NULL,NULL,'2027-01-08 07:22:02.166643'),
(2,1,2,'["line_unapproved","line_unapproved","70","EUR"]','line_unapproved','395087ec0bc6dece058ad7e93eee32c6','{"key":{"value":"line_unapproved"},"paymentId":"line_unapproved","amountMinor":7000,"currency":"EUR","payment":null,"reason":null,"metadata":{},"providerFields":{}}',NULL,NULL,'2027-01-08 07:22:03.994358'),
(3,1,2,'["line_cancelled","line_cancelled","30","EUR"]','line_cancelled','3e58e0b2bb8a0b2483a1819978ee287c','{"key":{"value":"line_cancelled"},"paymentId":"line_cancelled","amountMinor":3000,"currency":"EUR","payment":null,"reason":null,"metadata":{},"providerFields":{}}',NULL,NULL,'2027-01-08 07:22:04.411141'),
(4,1,2,'["ticket_1","ticket_1","20","EUR"]','ticket_1','cf0038d18ce9eccce4d53b9d77131972','{"key":{"value":"ticket_1"},"paymentId":"ticket_1","amountMinor":2000,"currency":"EUR","payment":null,"reason":null,"metadata":{},"providerFields":{}}',NULL,NULL,'2027-01-08 07:22:05.860183'),
(4,2,3,'["ticket_2","ticket_2","20","EUR"]','ticket_2','d2244a38f90cb64b0257b5e0296441a1','{"key":{"value":"ticket_2"},"paymentId":"ticket_2","amountMinor":2000,"currency":"EUR","payment":null,"reason":null,"metadata":{},"providerFields":{}}',NULL,NULL,'2027-01-08 07:22:05.860183'),
(4,3,4,'["ticket_3","ticket_3","20","EUR"]','ticket_3','cb77176a40b5d8c252bc4a80091e1c1d','{"key":{"value":"ticket_3"},"paymentId":"ticket_3","amountMinor":2000,"currency":"EUR","payment":null,"reason":null,"metadata":{},"providerFields":{}}',NULL,NULL,'2027-01-08 07:22:05.860183'),
(4,4,5,'["ticket_4","ticket_4","20","EUR"]','ticket_4','4cda2bff635510c097549952489856a0','{"key":{"value":"ticket_4"},"paymentId":"ticket_4","amountMinor":2000,"currency":"EUR","payment":null,"reason":null,"metadata":{},"providerFields":{}}',NULL,NULL,'2027-01-08 07:22:05.860183'),
(4,5,6,'["ticket_5","ticket_5","20","EUR"]','ticket_5','a966689b32815ff041f32815166b4490','{"key":{"value":"ticket_5"},"paymentId":"ticket_5","amountMinor":2000,"currency":"EUR","payment":null,"reason":null,"metadata":{},"providerFields":{}}',NULL,NULL,'2027-01-08 07:22:05.860183'),
(4,6,7,'["ticket_6","ticket_6","20","EUR"]','ticket_6','01d2326f0787755811e83e4ac731b91e','{"key":{"value":"ticket_6"},"paymentId":"ticket_6","amountMinor":2000,"currency":"EUR","payment":null,"reason":null,"metadata":{},"providerFields":{}}',NULL,NULL,'2027-01-08 07:22:05.860183'),
(4,7,8,'["ticket_7","ticket_7","20","EUR"]','ticket_7','f889f49926421fe5fad2d2ea750e66d8','{"key":{"value":"ticket_7"},"paymentId":"ticket_7","amountMinor":2000,"currency":"EUR","payment":null,"reason":null,"metadata":{},"providerFields":{}}',NULL,NULL,'2027-01-08 07:22:05.860183'),
(4,8,9,'["ticket_8","ticket_8","20","EUR"]','ticket_8','31956943c8fe4de5be59dd89b6cf92d5','{"key":{"value":"ticket_8"},"paymentId":"ticket_8","amountMinor":2000,"currency":"EUR","payment":null,"reason":null,"metadata":{},"providerFields":{}}',NULL,NULL,'2027-01-08 07:22:05.860183'),
(4,9,10,'["ticket_9","ticket_9","20","EUR"]','ticket_9','804bf85090e18f6b769307f986b24739','{"key":{"value":"ticket_9"},"paymentId":"ticket_9","amountMinor":2000,"currency":"EUR","payment":null,"reason":null,"metadata":{},"providerFields":{}}',NULL,NULL,'2027-01-08 07:22:05.860183'),
(4,10,11,'["ticket_10","ticket_10","20","EUR"]','ticket_10','e07434b09ed9069b7110dc86d0e0117a','{"key":{"value":"ticket_10"},"paymentId":"ticket_10","amountMinor":2000,"currency":"EUR","payment":null,"reason":null,"metadata":{},"providerFields":{}}',NULL,NULL,'2027-01-08 07:22:05.860183'),
(4,11,12,'["ticket_11","ticket_11","20","EUR"]','ticket_11','dc1d9ea9b5ee6d02d770429405b38c93','{"key":{"value":"ticket_11"},"paymentId":"ticket_11","amountMinor":2000,"currency":"EUR","payment":null,"reason":null,"metadata":{},"providerFields":{}}',NULL,NULL,'2027-01-08 07:22:05.860183'),
(4,12,13,'["ticket_repeated","ticket_11","20","EUR"]','ticket_repeated','dc1d9ea9b5ee6d02d770429405b38c93','{"key":{"value":"ticket_repeated"},"paymentId":"ticket_11","amountMinor":2000,"currency":"EUR","payment":null,"reason":null,"metadata":{},"providerFields":{}}',NULL,NULL,'2027-01-08 07:22:05.860183');
DELETE FROM batch_verdicts;
INSERT INTO batch_verdicts (`batch_id`,`line`,`verdict`,`code`,`message`,`payment_id`,`provider`,`provider_account`,`provider_payment_id`,`captured_minor`,`currency`,`amount_minor`,`newest_checked`,`waiting_at`,`seen_money`,`first_asked_at`,`shown_outside_minor`,`seller`) VALUES
(1,1,'ready',NULL,NULL,'line_paid','stripe','acct_1/test','pi_line_paid',NULL,'EUR',3000,0,NULL,'4f53cda18c2baa0c0354bb5f9a3ecbe5',NULL,NULL,NULL),
(1,2,'refused','payment_unknown','payment_id: no such payment is registered; correct the id, or add provider and provider_payment_id',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL),
(2,1,'ready',NULL,NULL,'line_unapproved','stripe','acct_1/test','pi_line_unapproved',NULL,'EUR',7000,0,'stripe','4f53cda18c2baa0c0354bb5f9a3ecbe5',NULL,NULL,NULL),
(3,1,'ready',NULL,NULL,'line_cancelled','stripeuk','acct_2/test','pi_line_cancelled',NULL,'EUR',3000,0,NULL,'4f53cda18c2baa0c0354bb5f9a3ecbe5',NULL,NULL,NULL),
(4,1,'ready',NULL,NULL,'ticket_1','stripeuk','acct_2/test','pi_ticket_1',NULL,'EUR',2000,0,NULL,'4f53cda18c2baa0c0354bb5f9a3ecbe5',NULL,NULL,NULL),
(4,2,'ready',NULL,NULL,'ticket_2','stripeuk','acct_2/test','pi_ticket_2',NULL,'EUR',2000,0,NULL,'4f53cda18c2baa0c0354bb5f9a3ecbe5',NULL,NULL,NULL),
(4,3,'ready',NULL,NULL,'ticket_3','stripeuk','acct_2/test','pi_ticket_3',NULL,'EUR',2000,0,NULL,'4f53cda18c2baa0c0354bb5f9a3ecbe5',NULL,NULL,NULL),
(4,4,'ready',NULL,NULL,'ticket_4','stripeuk','acct_2/test','pi_ticket_4',NULL,'EUR',2000,0,NULL,'4f53cda18c2baa0c0354bb5f9a3ecbe5',NULL,NULL,NULL),
(4,5,'ready',NULL,NULL,'ticket_5','stripeuk','acct_2/test','pi_ticket_5',NULL,'EUR',2000,0,NULL,'4f53cda18c2baa0c0354bb5f9a3ecbe5',NULL,NULL,NULL),
(4,6,'ready',NULL,NULL,'ticket_6','stripeuk','acct_2/test','pi_ticket_6',NULL,'EUR',2000,0,NULL,'4f53cda18c2baa0c0354bb5f9a3ecbe5',NULL,NULL,NULL),
(4,7,'ready',NULL,NULL,'ticket_7','stripeuk','acct_2/test','pi_ticket_7',NULL,'EUR',2000,0,NULL,'4f53cda18c2baa0c0354bb5f9a3ecbe5',NULL,NULL,NULL),
(4,8,'ready',NULL,NULL,'ticket_8','stripeuk','acct_2/test','pi_ticket_8',NULL,'EUR',2000,0,NULL,'4f53cda18c2baa0c0354bb5f9a3ecbe5',NULL,NULL,NULL),
(4,9,'ready',NULL,NULL,'ticket_9','stripeuk','acct_2/test','pi_ticket_9',NULL,'EUR',2000,0,NULL,'4f53cda18c2baa0c0354bb5f9a3ecbe5',NULL,NULL,NULL),
(4,10,'ready',NULL,NULL,'ticket_10','stripeuk','acct_2/test','pi_ticket_10',NULL,'EUR',2000,0,NULL,'4f53cda18c2baa0c0354bb5f9a3ecbe5',NULL,NULL,NULL),
(4,11,'ready',NULL,NULL,'ticket_11','stripeuk','acct_2/test','pi_ticket_11',NULL,'EUR',2000,0,'stripeuk','4f53cda18c2baa0c0354bb5f9a3ecbe5',NULL,NULL,NULL),
(4,12,'looks_repeated','repeats_line','an earlier line has the same payment and amount','ticket_11','stripeuk','acct_2/test','pi_ticket_11',NULL,'EUR',2000,0,'stripeuk','4f53cda18c2baa0c0354bb5f9a3ecbe5',NULL,NULL,NULL);
DELETE FROM batches;
INSERT INTO batches (`id`,`caller`,`name`,`uploaded_by`,`header`,`format`,`sha256`,`state`,`pause`,`note`,`line_count`,`checked_lines`,`accepted_lines`,`cancelled_lines`,`runner`,`runner_until`,`totals`,`needs_approval`,`digest`,`approved_by`,`started_at`,`epoch`,`on_trial`,`created_at`,`changed_by`,`changed_at`,`ended_at`,`content_since`,`unhandled_lines`,`check_retry_at`,`pays_repeats`,`source_id`,`first_uploaded_at`,`source_line`,`recount_line`,`recount_unpaid`,`counted_failures`,`handled_at`) VALUES
(1,'shop','finished',NULL,'["operation_key","payment_id","amount","currency"]',',','0f352bcd2e75833eeeef1872c2c3041afadaabde2e710cc2bc9435654b8aa1a8','finished',NULL,NULL,2,2,2,0,'f1029b5a-5e06-490e-9637-97f81272a75b','2027-01-08 07:22:10.524578','[{"provider":"stripe","lines":1,"amount":{"minor":3000,"currency":"EUR"},"balanceMinor":null,"seconds":0.02,"payments":1,"repeatedLines":0,"repeatedMinor":0,"repeatsInFile":0,"paymentsWereRead":true}]',0,'feca25f11c1bb4fc46d299569315112bd69a2c6bd8ece888bd7879cbcf448550',NULL,'2027-01-08 07:22:02.810380',0,0,'2027-01-08 07:22:02.117363','refund-fence','2027-01-08 07:22:03.860890','2027-01-08 07:22:03.860671','2027-01-08 07:22:02.134733',1,NULL,1,NULL,NULL,NULL,NULL,1,0,NULL),
(2,'shop','unapproved',NULL,'["operation_key","payment_id","amount","currency"]',',','ea8fa0bd0b9e1ba3a4fcf2db2fee4c10544c335c54a45838b614b7d3acf76d05','checked',NULL,NULL,1,1,0,0,'f1029b5a-5e06-490e-9637-97f81272a75b','2027-01-08 07:22:09.300657','[{"provider":"stripe","lines":1,"amount":{"minor":7000,"currency":"EUR"},"balanceMinor":null,"seconds":0.02,"payments":1,"repeatedLines":0,"repeatedMinor":0,"repeatsInFile":0,"paymentsWereRead":true}]',1,'dcb36415291180413e3d8e850e32d23a9c65d3fc9a0a19e915385e46ab41684d',NULL,NULL,0,1,'2027-01-08 07:22:03.987168','refund-fence','2027-01-08 07:22:04.291605',NULL,'2027-01-08 07:22:03.987896',0,NULL,1,NULL,NULL,NULL,NULL,0,NULL,NULL),
(3,'shop','cancelled',NULL,'["operation_key","payment_id","amount","currency"]',',',NULL,'cancelled',NULL,NULL,1,1,1,1,'f1029b5a-5e06-490e-9637-97f81272a75b','2027-01-08 07:22:10.604590','[{"provider":"stripeuk","lines":1,"amount":{"minor":3000,"currency":"EUR"},"balanceMinor":null,"seconds":0.02,"payments":1,"repeatedLines":0,"repeatedMinor":0,"repeatsInFile":0,"paymentsWereRead":true}]',0,'e4a221f9269416c989680aadf80439511a07259685382457d492d03c88304557',NULL,'2027-01-08 07:22:04.957730',0,0,'2027-01-08 07:22:04.399195','caller shop','2027-01-08 07:22:05.493203','2027-01-08 07:22:05.574459','2027-01-08 07:22:04.401050',1,NULL,1,NULL,NULL,NULL,NULL,1,1,NULL),
(4,'shop','paused',NULL,'["operation_key","payment_id","amount","currency"]',',','774f97c18ee4ec71a3f14d1e476575c5bc7cea1ab6e42a5166d8563396baacf5','paused','caller',NULL,12,12,10,0,'f1029b5a-5e06-490e-9637-97f81272a75b','2027-01-08 07:22:11.744436','[{"provider":"stripeuk","lines":11,"amount":{"minor":22000,"currency":"EUR"},"balanceMinor":null,"seconds":0.21999999999999997,"payments":11,"repeatedLines":0,"repeatedMinor":0,"repeatsInFile":0,"paymentsWereRead":true}]',0,'2cc4f693ad5ddcec6a045c7c94b64996ac152928f4df1fdb91b1081ee9c79f8d',NULL,'2027-01-08 07:22:06.127272',0,1,'2027-01-08 07:22:05.845035','caller shop','2027-01-08 07:22:06.800923',NULL,'2027-01-08 07:22:05.845710',0,NULL,0,NULL,NULL,NULL,NULL,0,NULL,NULL);
DELETE FROM cases;
INSERT INTO cases (`id`,`caller`,`payment_id`,`job_id`,`outflow_id`,`reason`,`amount_minor`,`digest`,`opened_at`,`accepted`) VALUES
(3,'shop','open_case',11,9,'paid_twice',3000,'b51a38edf6e6703f893572cd9ceb18432b60083592013732a3214a1498b997d1','2027-01-08 07:21:53.308973',0),
(4,'shop','accepted_case',12,11,'paid_twice',3000,'6e9df2f4341aba101412c20eb8bed50227137d5400daf27e11f6e926dea4ef1c','2027-01-08 07:21:53.892268',1);
DELETE FROM commit_counters;
INSERT INTO commit_counters (`instance`,`slot`,`commits`) VALUES
('55e791bf-75ce-4022-8916-33c13b2b7bb8',0,101),
('55e791bf-75ce-4022-8916-33c13b2b7bb8',1,83);
DELETE FROM database_id;
INSERT INTO database_id (`id`) VALUES
('127c5508-0b34-11f2-98c9-02fc00000001');
DELETE FROM database_identity;
INSERT INTO database_identity (`id`,`server`,`server_group`,`epoch`,`unadopted`,`heartbeat_gap_from`,`heartbeat_gap_until`,`checked_until`,`lost_from`,`lost_until`,`cancels_lost_until`,`doubt_until`,`epoch_before_loss`,`server_changed_at`,`moves`) VALUES
(1,'0b2fc6e9-0b34-11f2-98c9-02fc00000001',NULL,0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,0);
DELETE FROM database_seal;
INSERT INTO database_seal (`id`,`token`,`sealing_until`,`sealed_at`,`sealed_server`,`keys_digest`,`opener`,`unsealed_at`) VALUES
(1,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
DELETE FROM flyway_schema_history;
INSERT INTO flyway_schema_history (`installed_rank`,`version`,`description`,`type`,`script`,`checksum`,`installed_by`,`installed_on`,`execution_time`,`success`) VALUES
(1,'1','refunds','SQL','V1__refunds.sql',1543191563,'refunds_migrate','2027-01-08 07:21:07',2851,1),
(2,'2','refunds','SQL','V2__refunds.sql',1497807873,'refunds_migrate','2027-01-08 07:21:10',2772,1);
DELETE FROM heartbeats;
INSERT INTO heartbeats (`instance`,`beat`,`at`,`checked_at`,`gone`,`server`,`written_off_at`) VALUES
('4f2c4beb-e553-4461-b9d1-c7eae7ff9272',0,'1970-01-01 00:00:00.000000',NULL,0,NULL,NULL),
('55e791bf-75ce-4022-8916-33c13b2b7bb8',10,'2027-01-08 07:22:02.588968','2027-01-08 07:22:02.588968',0,'0b2fc6e9-0b34-11f2-98c9-02fc00000001',NULL);
DELETE FROM metadata_index;
INSERT INTO metadata_index (`job_id`,`entry_hash`,`created_at`) VALUES
(23,'7d000a74c5cb57f63f0d8535eb0d465d','2027-01-08 07:22:01.443993'),
(1,'e9761694cce2dabcee0f5b5623e1e0f2','2027-01-08 07:21:33.583185');
DELETE FROM observation_matches;
INSERT INTO observation_matches (`observation_id`,`job_id`,`at`) VALUES
(42,27,'2027-01-08 07:22:02.354359');
DELETE FROM operator_actions;
INSERT INTO operator_actions (`id`,`operator`,`action`,`caller`,`operation_key`,`payment_id`,`amount_minor`,`currency`,`detail`,`reason`,`evidence`,`at`,`content_since`) VALUES
(1,'operator','erase_payment','shop',NULL,'erased',NULL,NULL,NULL,'ticket',NULL,'2027-01-08 07:21:36.585526','2027-01-08 07:21:36.585526'),
(2,'operator','propose_resolution','shop','returned_payout',NULL,3000,'EUR','paid_another_way','seen','ticket','2027-01-08 07:21:49.130689','2027-01-08 07:21:49.130689'),
(3,'second-operator','approve_resolution','shop','returned_payout',NULL,3000,'EUR','paid_another_way','seen','ticket','2027-01-08 07:21:49.557617','2027-01-08 07:21:49.557617'),
(4,'operator','propose_resolution','shop','manual_payout',NULL,3000,'EUR','paid_another_way','seen','ticket','2027-01-08 07:21:50.050570','2027-01-08 07:21:50.050570'),
(5,'second-operator','approve_resolution','shop','manual_payout',NULL,3000,'EUR','paid_another_way','seen','ticket','2027-01-08 07:21:50.275833','2027-01-08 07:21:50.275833'),
(6,'operator','propose_resolution','shop','already_paid',NULL,3000,'EUR','already_paid','seen','ticket','2027-01-08 07:21:52.157114','2027-01-08 07:21:52.157114'),
(7,'second-operator','approve_resolution','shop','already_paid',NULL,3000,'EUR','already_paid','seen','ticket','2027-01-08 07:21:52.301220','2027-01-08 07:21:52.301220'),
(8,'operator','reject_resolution','shop','not_approved',NULL,7000,'EUR','send','not owed','payment pi_not_approved at stripe, account acct_1/test','2027-01-08 07:21:52.685820','2027-01-08 07:21:52.685820'),
(9,'operator','propose_resolution','shop',NULL,'accepted_case',3000,'EUR','accept_difference','goodwill','ticket','2027-01-08 07:21:54.156714','2027-01-08 07:21:54.156714'),
(10,'second-operator','approve_resolution','shop',NULL,'accepted_case',3000,'EUR','accept_difference','goodwill','ticket','2027-01-08 07:21:54.221803','2027-01-08 07:21:54.221803'),
(11,'operator','import_settlement',NULL,NULL,NULL,NULL,NULL,'stripe, day.csv',NULL,NULL,'2027-01-08 07:21:54.324780','2027-01-08 07:21:54.324780'),
(12,'operator','propose_resolution','shop','proposed',NULL,3000,'EUR','both_owed','seen','ticket','2027-01-08 07:21:59.327400','2027-01-08 07:21:59.327400'),
(13,'operator','pause',NULL,NULL,NULL,NULL,NULL,'stripeuk','test',NULL,'2027-01-08 07:22:01.219584','2027-01-08 07:22:01.219584'),
(14,'operator','propose_resolution','shop','both_owed',NULL,3000,'EUR','both_owed','seen','ticket','2027-01-08 07:22:01.317609','2027-01-08 07:22:01.317609'),
(15,'second-operator','approve_resolution','shop','both_owed',NULL,3000,'EUR','both_owed','seen','ticket','2027-01-08 07:22:01.408102','2027-01-08 07:22:01.408102'),
(16,'second-operator','approve_resolution','shop','approved',NULL,7000,'EUR','send','','payment pi_approved at stripeuk, account acct_2/test','2027-01-08 07:22:01.695734','2027-01-08 07:22:01.695734'),
(17,'operator','request_refund','shop','by_operator',NULL,3000,'EUR',NULL,'missing part',NULL,'2027-01-08 07:22:01.742038','2027-01-08 07:22:01.742038'),
(18,'second-operator','approve_resolution','shop','by_operator',NULL,3000,'EUR','send','missing part','payment pi_by_operator at stripeuk, account acct_2/test','2027-01-08 07:22:01.842705','2027-01-08 07:22:01.842705');
DELETE FROM outbox_events;
INSERT INTO outbox_events (`id`,`event_id`,`caller`,`job_id`,`type`,`payload`,`created_at`,`tries`,`next_try_at`,`first_tried_at`,`last_error`,`delivered_at`,`dead_at`) VALUES
(1,'6be4e6c2-86fd-4dd6-976e-86114bef6735','shop',1,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:21:33.583185Z", "payment_id": "paid", "updated_at": "2027-01-08T07:21:33.583185Z", "next_action": "send", "next_run_at": "2027-01-08T07:21:33.583185Z", "amount_minor": 3000, "provider_key": "hfd3zfncevm76i7guampt3yncrti4frwbxxu2dhvi4qtbsqnocra", "operation_key": "paid"}','2027-01-08 07:21:33.583185',1,NULL,'2027-01-08 07:21:34.525077',NULL,'2027-01-08 07:21:34.837270',NULL),
(2,'3c6df105-be3f-41cc-917b-946eaa1431e6','shop',1,'refund.succeeded','{"state": "succeeded", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "closed_at": "2027-01-08T07:21:35.765910Z", "created_at": "2027-01-08T07:21:33.583185Z", "payment_id": "paid", "updated_at": "2027-01-08T07:21:35.765910Z", "moved_minor": 3000, "amount_minor": 3000, "provider_key": "hfd3zfncevm76i7guampt3yncrti4frwbxxu2dhvi4qtbsqnocra", "first_sent_at": "2027-01-08T07:21:35.342962Z", "operation_key": "paid", "provider_refund_id": "re_0"}','2027-01-08 07:21:35.765910',1,NULL,'2027-01-08 07:21:36.899318',NULL,'2027-01-08 07:21:36.954880',NULL),
(3,'efcd2be8-a57b-4967-868d-b4c86e109885','shop',2,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:21:36.047200Z", "payment_id": "erased", "updated_at": "2027-01-08T07:21:36.047200Z", "next_action": "send", "next_run_at": "2027-01-08T07:21:36.047200Z", "amount_minor": 3000, "provider_key": "dv3emsaaqkbt7eaptjgv25bgxi5dbxifp37zccgw6ly767l7kuxq", "operation_key": "erased"}','2027-01-08 07:21:36.047200',1,NULL,'2027-01-08 07:21:36.899318',NULL,'2027-01-08 07:21:36.971378',NULL),
(4,'bd6a08e4-b8f3-45f9-aaf3-b0451e42e294','shop',2,'refund.succeeded','{"state": "succeeded", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "closed_at": "2027-01-08T07:21:36.394017Z", "created_at": "2027-01-08T07:21:36.047200Z", "payment_id": "erased", "updated_at": "2027-01-08T07:21:36.394017Z", "moved_minor": 3000, "amount_minor": 3000, "provider_key": "dv3emsaaqkbt7eaptjgv25bgxi5dbxifp37zccgw6ly767l7kuxq", "first_sent_at": "2027-01-08T07:21:36.250403Z", "operation_key": "erased", "provider_refund_id": "re_1"}','2027-01-08 07:21:36.394017',1,NULL,'2027-01-08 07:21:36.999933',NULL,'2027-01-08 07:21:37.030246',NULL),
(5,'03cb9c1e-b7f1-4b33-84ec-6e01b9624243','shop',3,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:21:36.655395Z", "payment_id": "failed", "updated_at": "2027-01-08T07:21:36.655395Z", "next_action": "send", "next_run_at": "2027-01-08T07:21:36.655395Z", "amount_minor": 3000, "provider_key": "cbik6exqqzhtdp2i72qaba5pvhy357spsiz7sftnlmme7ahnsc4q", "operation_key": "failed"}','2027-01-08 07:21:36.655395',1,NULL,'2027-01-08 07:21:36.899318',NULL,'2027-01-08 07:21:36.954381',NULL),
(6,'9130296d-5e66-4356-9317-100df20ab0e4','shop',3,'refund.failed','{"state": "failed", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "closed_at": "2027-01-08T07:21:36.993973Z", "created_at": "2027-01-08T07:21:36.655395Z", "payment_id": "failed", "updated_at": "2027-01-08T07:21:36.993973Z", "amount_minor": 3000, "failure_code": "expired_card", "provider_key": "cbik6exqqzhtdp2i72qaba5pvhy357spsiz7sftnlmme7ahnsc4q", "first_sent_at": "2027-01-08T07:21:36.808487Z", "operation_key": "failed"}','2027-01-08 07:21:36.993973',1,NULL,'2027-01-08 07:21:38.049552',NULL,'2027-01-08 07:21:38.072806',NULL),
(7,'778814c4-aa80-4dbd-8993-2f18c5c7704e','shop',4,'refund.failed','{"state": "failed", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "closed_at": "2027-01-08T07:21:37.268280Z", "created_at": "2027-01-08T07:21:37.268280Z", "payment_id": "too_large", "updated_at": "2027-01-08T07:21:37.268280Z", "amount_minor": 20000, "failure_code": "exceeds_refundable", "provider_key": "mhr6yh5bqtnscwyrpoogdfsq2fojixtrffh7lxc6czfo4hdysntq", "operation_key": "too_large"}','2027-01-08 07:21:37.268280',1,NULL,'2027-01-08 07:21:38.049552',NULL,'2027-01-08 07:21:38.065657',NULL),
(8,'412ebb1c-e379-446a-b245-fccaffd1d983','shop',5,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:21:37.372153Z", "payment_id": "returned", "updated_at": "2027-01-08T07:21:37.372153Z", "next_action": "send", "next_run_at": "2027-01-08T07:21:37.372153Z", "amount_minor": 3000, "provider_key": "nwrevulk7r7fmxojrzxz2nsd4sn5u4l74cypqbkvgxa2ozqhtkjq", "operation_key": "returned"}','2027-01-08 07:21:37.372153',1,NULL,'2027-01-08 07:21:38.049552',NULL,'2027-01-08 07:21:38.076616',NULL),
(9,'acbccd26-e3e3-436c-b17a-4e440e7fdbde','shop',5,'refund.succeeded','{"state": "succeeded", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "closed_at": "2027-01-08T07:21:37.613508Z", "created_at": "2027-01-08T07:21:37.372153Z", "payment_id": "returned", "updated_at": "2027-01-08T07:21:37.613508Z", "moved_minor": 3000, "amount_minor": 3000, "provider_key": "nwrevulk7r7fmxojrzxz2nsd4sn5u4l74cypqbkvgxa2ozqhtkjq", "first_sent_at": "2027-01-08T07:21:37.487281Z", "operation_key": "returned", "provider_refund_id": "re_2"}','2027-01-08 07:21:37.613508',1,NULL,'2027-01-08 07:21:38.105283',NULL,'2027-01-08 07:21:38.123890',NULL),
(10,'4036d4f2-498e-45ca-a148-57f93063b2d0','shop',5,'refund.returned','{"state": "returned", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "closed_at": "2027-01-08T07:21:37.613508Z", "created_at": "2027-01-08T07:21:37.372153Z", "payment_id": "returned", "updated_at": "2027-01-08T07:21:37.941275Z", "moved_minor": 3000, "amount_minor": 3000, "failure_code": "failed", "provider_key": "nwrevulk7r7fmxojrzxz2nsd4sn5u4l74cypqbkvgxa2ozqhtkjq", "first_sent_at": "2027-01-08T07:21:37.487281Z", "operation_key": "returned", "provider_refund_id": "re_2"}','2027-01-08 07:21:37.941275',1,NULL,'2027-01-08 07:21:38.153391',NULL,'2027-01-08 07:21:38.167131',NULL),
(11,'07c94f81-6ba9-4544-b78b-782d4952381c','shop',6,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:21:38.179186Z", "payment_id": "returned_payout", "updated_at": "2027-01-08T07:21:38.179186Z", "next_action": "send", "next_run_at": "2027-01-08T07:21:38.179186Z", "amount_minor": 3000, "provider_key": "5j25x2oaadvenex4esz3iqsd2cwb6kj5g3wsueyyjvydk4c4yeha", "operation_key": "returned_payout"}','2027-01-08 07:21:38.179186',1,NULL,'2027-01-08 07:21:39.240651',NULL,'2027-01-08 07:21:39.260302',NULL),
(12,'e5f10671-228f-4932-ac75-da194a9436e1','shop',6,'refund.succeeded','{"state": "succeeded", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "closed_at": "2027-01-08T07:21:38.574616Z", "created_at": "2027-01-08T07:21:38.179186Z", "payment_id": "returned_payout", "updated_at": "2027-01-08T07:21:38.574616Z", "moved_minor": 3000, "amount_minor": 3000, "provider_key": "5j25x2oaadvenex4esz3iqsd2cwb6kj5g3wsueyyjvydk4c4yeha", "first_sent_at": "2027-01-08T07:21:38.451138Z", "operation_key": "returned_payout", "provider_refund_id": "re_3"}','2027-01-08 07:21:38.574616',1,NULL,'2027-01-08 07:21:39.295495',NULL,'2027-01-08 07:21:39.314085',NULL),
(13,'22f5af54-0bd0-4a41-af35-2cfb67850825','shop',6,'refund.returned','{"state": "returned", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "closed_at": "2027-01-08T07:21:38.574616Z", "created_at": "2027-01-08T07:21:38.179186Z", "payment_id": "returned_payout", "updated_at": "2027-01-08T07:21:38.781555Z", "moved_minor": 3000, "amount_minor": 3000, "failure_code": "failed", "provider_key": "5j25x2oaadvenex4esz3iqsd2cwb6kj5g3wsueyyjvydk4c4yeha", "first_sent_at": "2027-01-08T07:21:38.451138Z", "operation_key": "returned_payout", "provider_refund_id": "re_3"}','2027-01-08 07:21:38.781555',1,NULL,'2027-01-08 07:21:39.339713',NULL,'2027-01-08 07:21:39.354342',NULL),
(14,'bc95a043-898e-43c5-af9e-a75072be7ff5','shop',-5,'outside.booked','{"kind": "transfer", "state": "confirmed", "caller": "shop", "source": "operator", "currency": "EUR", "provider": "stripe", "reference": "resolution-1", "created_at": "2027-01-08T07:21:49.140693Z", "payment_id": "returned_payout", "updated_at": "2027-01-08T07:21:49.551745Z", "amount_minor": 3000}','2027-01-08 07:21:49.551745',1,NULL,'2027-01-08 07:21:50.437065',NULL,'2027-01-08 07:21:50.492741',NULL),
(15,'00f42555-711f-4280-bdd9-5a3749601cf5','shop',6,'refund.paid_another_way','{"state": "returned", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "closed_at": "2027-01-08T07:21:38.574616Z", "created_at": "2027-01-08T07:21:38.179186Z", "payment_id": "returned_payout", "updated_at": "2027-01-08T07:21:49.530343Z", "moved_minor": 3000, "amount_minor": 3000, "failure_code": "paid_another_way", "provider_key": "5j25x2oaadvenex4esz3iqsd2cwb6kj5g3wsueyyjvydk4c4yeha", "first_sent_at": "2027-01-08T07:21:38.451138Z", "operation_key": "returned_payout", "provider_refund_id": "re_3"}','2027-01-08 07:21:49.530343',1,NULL,'2027-01-08 07:21:50.437065',NULL,'2027-01-08 07:21:50.463457',NULL),
(16,'50a7edc1-371f-494b-a525-2ccb198daf46','shop',7,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:21:49.605156Z", "payment_id": "manual_payout", "updated_at": "2027-01-08T07:21:49.605156Z", "next_action": "send", "next_run_at": "2027-01-08T07:21:49.605156Z", "amount_minor": 3000, "provider_key": "b5gowqx7xyb7ie7umv6nugp4p2fxeowqag4wrvshaticgup5urqq", "operation_key": "manual_payout"}','2027-01-08 07:21:49.605156',1,NULL,'2027-01-08 07:21:50.437065',NULL,'2027-01-08 07:21:50.497642',NULL),
(17,'698b5b01-a4ea-45eb-9fac-dba468c8d023','shop',7,'refund.failed','{"state": "failed", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "closed_at": "2027-01-08T07:21:49.858568Z", "created_at": "2027-01-08T07:21:49.605156Z", "payment_id": "manual_payout", "updated_at": "2027-01-08T07:21:49.858568Z", "amount_minor": 3000, "failure_code": "expired_card", "provider_key": "b5gowqx7xyb7ie7umv6nugp4p2fxeowqag4wrvshaticgup5urqq", "first_sent_at": "2027-01-08T07:21:49.772817Z", "operation_key": "manual_payout"}','2027-01-08 07:21:49.858568',1,NULL,'2027-01-08 07:21:50.531554',NULL,'2027-01-08 07:21:50.558590',NULL),
(18,'78915d61-b460-4af6-b1e1-16887ad4bbe5','shop',-6,'outside.booked','{"kind": "transfer", "state": "confirmed", "caller": "shop", "source": "operator", "currency": "EUR", "provider": "stripe", "reference": "resolution-2", "created_at": "2027-01-08T07:21:50.052174Z", "payment_id": "manual_payout", "updated_at": "2027-01-08T07:21:50.271001Z", "amount_minor": 3000}','2027-01-08 07:21:50.271001',1,NULL,'2027-01-08 07:21:50.437065',NULL,'2027-01-08 07:21:50.490537',NULL),
(19,'ecd43139-fa59-40a0-8493-f217e68bd5f4','shop',7,'refund.paid_another_way','{"state": "failed", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "closed_at": "2027-01-08T07:21:49.858568Z", "created_at": "2027-01-08T07:21:49.605156Z", "payment_id": "manual_payout", "updated_at": "2027-01-08T07:21:50.259856Z", "amount_minor": 3000, "failure_code": "paid_another_way", "provider_key": "b5gowqx7xyb7ie7umv6nugp4p2fxeowqag4wrvshaticgup5urqq", "first_sent_at": "2027-01-08T07:21:49.772817Z", "operation_key": "manual_payout"}','2027-01-08 07:21:50.259856',1,NULL,'2027-01-08 07:21:50.571565',NULL,'2027-01-08 07:21:50.585603',NULL),
(20,'c601f621-3d6d-465e-b3a4-e2b671f7d1e0','shop',8,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:21:50.319856Z", "payment_id": "already_paid", "updated_at": "2027-01-08T07:21:50.319856Z", "next_action": "send", "next_run_at": "2027-01-08T07:21:50.319856Z", "amount_minor": 3000, "provider_key": "gdb65weyyw6b54qfpf7r4bp7556kqle4ny6xde6pht6a323fatcq", "operation_key": "already_paid"}','2027-01-08 07:21:50.319856',1,NULL,'2027-01-08 07:21:50.437065',NULL,'2027-01-08 07:21:50.490935',NULL),
(21,'efa33246-2442-49b0-b175-66488d82f5c6','shop',-7,'outside.booked','{"kind": "refund", "state": "confirmed", "caller": "shop", "source": "event", "currency": "EUR", "provider": "stripe", "reference": "re_4", "created_at": "2027-01-08T07:21:50.364330Z", "payment_id": "already_paid", "updated_at": "2027-01-08T07:21:50.563059Z", "amount_minor": 3000}','2027-01-08 07:21:50.563059',1,NULL,'2027-01-08 07:21:51.605592',NULL,'2027-01-08 07:21:51.618547',NULL),
(22,'f14711f6-9249-42bc-bbf6-fea5c77274f1','shop',8,'refund.manual_review','{"state": "manual_review", "caller": "shop", "attempt": 2, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:21:50.319856Z", "payment_id": "already_paid", "updated_at": "2027-01-08T07:21:51.918003Z", "next_action": "send", "amount_minor": 3000, "provider_key": "gdb65weyyw6b54qfpf7r4bp7556kqle4ny6xde6pht6a323fatcq", "operation_key": "already_paid", "review_reason": "refunded_outside", "pending_reason": "not sent: refund re_4 of 30.00 EUR may have paid the same debt"}','2027-01-08 07:21:51.918003',1,NULL,'2027-01-08 07:21:52.645624',NULL,'2027-01-08 07:21:52.674404',NULL),
(23,'265b660f-2a8f-457d-98c4-cae992324011','shop',8,'refund.paid_another_way','{"state": "failed", "caller": "shop", "attempt": 2, "currency": "EUR", "provider": "stripe", "closed_at": "2027-01-08T07:21:52.276791Z", "created_at": "2027-01-08T07:21:50.319856Z", "payment_id": "already_paid", "updated_at": "2027-01-08T07:21:52.276791Z", "amount_minor": 3000, "failure_code": "paid_another_way", "provider_key": "gdb65weyyw6b54qfpf7r4bp7556kqle4ny6xde6pht6a323fatcq", "operation_key": "already_paid"}','2027-01-08 07:21:52.276791',1,NULL,'2027-01-08 07:21:52.724402',NULL,'2027-01-08 07:21:52.743137',NULL),
(24,'e67343b9-72f9-4a55-820f-5085d5ad4ad9','shop',9,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:21:52.340992Z", "payment_id": "needs_approval", "updated_at": "2027-01-08T07:21:52.340992Z", "next_action": "send", "amount_minor": 7000, "provider_key": "rbxf6i5womxz7pl37zlbkzcr2q5yanbvpeujalbju246itifbgta", "operation_key": "needs_approval", "pending_reason": "held: it is sent when an operator has approved it"}','2027-01-08 07:21:52.340992',1,NULL,'2027-01-08 07:21:52.645624',NULL,'2027-01-08 07:21:52.671098',NULL),
(25,'7d0f0251-5137-4143-ae4f-0524656a8e12','shop',10,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:21:52.380394Z", "payment_id": "not_approved", "updated_at": "2027-01-08T07:21:52.380394Z", "next_action": "send", "amount_minor": 7000, "provider_key": "jejbssbw7d7lc74y4skono2y6pjdwutorrvjuo52tqrtolloxaqq", "operation_key": "not_approved", "pending_reason": "held: it is sent when an operator has approved it"}','2027-01-08 07:21:52.380394',1,NULL,'2027-01-08 07:21:52.645624',NULL,'2027-01-08 07:21:52.676930',NULL),
(26,'e9be7dbb-2a21-4023-b5a8-c4264c07127f','shop',10,'refund.cancelled','{"state": "cancelled", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "closed_at": "2027-01-08T07:21:52.583141Z", "created_at": "2027-01-08T07:21:52.380394Z", "payment_id": "not_approved", "updated_at": "2027-01-08T07:21:52.583141Z", "amount_minor": 7000, "failure_code": "rejected", "provider_key": "jejbssbw7d7lc74y4skono2y6pjdwutorrvjuo52tqrtolloxaqq", "operation_key": "not_approved"}','2027-01-08 07:21:52.583141',1,NULL,'2027-01-08 07:21:52.724402',NULL,'2027-01-08 07:21:52.749118',NULL),
(27,'7400caaf-50b5-43ef-9dd4-8722ed3b8999','shop',11,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:21:52.756387Z", "payment_id": "open_case", "updated_at": "2027-01-08T07:21:52.756387Z", "next_action": "send", "next_run_at": "2027-01-08T07:21:52.756387Z", "amount_minor": 3000, "provider_key": "4kxmn5nq2bdo3j6khnbhhaxzop4mzc6sbbwfdxkrhuqnrkmwjwsq", "operation_key": "open_case"}','2027-01-08 07:21:52.756387',1,NULL,'2027-01-08 07:21:53.771421',NULL,'2027-01-08 07:21:53.791709',NULL),
(28,'6ed447df-1ea1-450d-b922-f0234be7c00d','shop',11,'refund.succeeded','{"state": "succeeded", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "closed_at": "2027-01-08T07:21:53.043508Z", "created_at": "2027-01-08T07:21:52.756387Z", "payment_id": "open_case", "updated_at": "2027-01-08T07:21:53.043508Z", "moved_minor": 3000, "amount_minor": 3000, "provider_key": "4kxmn5nq2bdo3j6khnbhhaxzop4mzc6sbbwfdxkrhuqnrkmwjwsq", "first_sent_at": "2027-01-08T07:21:52.885801Z", "operation_key": "open_case", "provider_refund_id": "re_5"}','2027-01-08 07:21:53.043508',1,NULL,'2027-01-08 07:21:53.811000',NULL,'2027-01-08 07:21:53.832665',NULL),
(29,'9af4a9a5-2be6-4d84-a5b0-a95d57b7fb8d','shop',-9,'outside.booked','{"kind": "refund", "state": "confirmed", "caller": "shop", "source": "event", "currency": "EUR", "provider": "stripe", "reference": "re_6", "created_at": "2027-01-08T07:21:53.186455Z", "payment_id": "open_case", "updated_at": "2027-01-08T07:21:53.279579Z", "amount_minor": 3000}','2027-01-08 07:21:53.279579',1,NULL,'2027-01-08 07:21:53.771421',NULL,'2027-01-08 07:21:53.785692',NULL),
(30,'0ad55b28-809e-498a-b324-f11fa20f1035','shop',12,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:21:53.404265Z", "payment_id": "accepted_case", "updated_at": "2027-01-08T07:21:53.404265Z", "next_action": "send", "next_run_at": "2027-01-08T07:21:53.404265Z", "amount_minor": 3000, "provider_key": "wenf4t6nrm2g3srxs6o6v3lxjio2muozebt4btvvehvzxasb7h2q", "operation_key": "accepted_case"}','2027-01-08 07:21:53.404265',1,NULL,'2027-01-08 07:21:53.771421',NULL,'2027-01-08 07:21:53.789040',NULL),
(31,'d6b8f3e3-4c64-46b4-8073-8fccbcdadb5f','shop',12,'refund.succeeded','{"state": "succeeded", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "closed_at": "2027-01-08T07:21:53.591758Z", "created_at": "2027-01-08T07:21:53.404265Z", "payment_id": "accepted_case", "updated_at": "2027-01-08T07:21:53.591758Z", "moved_minor": 3000, "amount_minor": 3000, "provider_key": "wenf4t6nrm2g3srxs6o6v3lxjio2muozebt4btvvehvzxasb7h2q", "first_sent_at": "2027-01-08T07:21:53.505594Z", "operation_key": "accepted_case", "provider_refund_id": "re_7"}','2027-01-08 07:21:53.591758',1,NULL,'2027-01-08 07:21:53.811000',NULL,'2027-01-08 07:21:53.843860',NULL),
(32,'8f07ae3e-23ca-4126-8fb4-a50566b0a382','shop',-11,'outside.booked','{"kind": "refund", "state": "confirmed", "caller": "shop", "source": "event", "currency": "EUR", "provider": "stripe", "reference": "re_8", "created_at": "2027-01-08T07:21:53.664632Z", "payment_id": "accepted_case", "updated_at": "2027-01-08T07:21:53.868697Z", "amount_minor": 3000}','2027-01-08 07:21:53.868697',1,NULL,'2027-01-08 07:21:54.858839',NULL,'2027-01-08 07:21:54.873651',NULL),
(33,'d07f376a-fc4e-4858-8809-d46ae0f86f53','shop',13,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:21:54.937106Z", "payment_id": "low_balance", "updated_at": "2027-01-08T07:21:54.937106Z", "next_action": "send", "next_run_at": "2027-01-08T07:21:54.937106Z", "amount_minor": 3000, "provider_key": "wdyvgpqbtd6lhdtzvmijnzb77q337xtde3vj7imrlkivyhzvfowq", "operation_key": "low_balance"}','2027-01-08 07:21:54.937106',2,'2027-01-08 07:22:11.147309','2027-01-08 07:21:55.891215','HTTP 503',NULL,NULL),
(34,'1e50a290-b075-479f-a795-f05f07fb8fb4','shop',13,'refund.manual_review','{"state": "manual_review", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:21:54.937106Z", "payment_id": "low_balance", "updated_at": "2027-01-08T07:21:55.120516Z", "next_action": "send", "amount_minor": 3000, "provider_key": "wdyvgpqbtd6lhdtzvmijnzb77q337xtde3vj7imrlkivyhzvfowq", "first_sent_at": "2027-01-08T07:21:55.054536Z", "operation_key": "low_balance", "review_reason": "insufficient_balance", "pending_reason": "declined (balance_insufficient); our request paid nothing"}','2027-01-08 07:21:55.120516',0,'2027-01-08 07:22:25.887697',NULL,NULL,NULL,NULL),
(35,'0edf7b2c-abac-4105-9c2f-6c4db1847449','shop',14,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:21:55.223372Z", "payment_id": "not_found", "updated_at": "2027-01-08T07:21:55.223372Z", "next_action": "send", "next_run_at": "2027-01-08T07:21:55.223372Z", "amount_minor": 3000, "provider_key": "3jtgdb6nzdrvoko3a4tqxwgmporzpxs2jrqc7ft3rwhbhoilcjxa", "operation_key": "not_found"}','2027-01-08 07:21:55.223372',2,'2027-01-08 07:22:11.142435','2027-01-08 07:21:55.891215','HTTP 503',NULL,NULL),
(36,'f8d8c430-6b5e-4064-b163-1c9e6eaf87fb','shop',14,'refund.manual_review','{"state": "manual_review", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:21:55.223372Z", "payment_id": "not_found", "updated_at": "2027-01-08T07:21:55.383555Z", "next_action": "send", "amount_minor": 3000, "provider_key": "3jtgdb6nzdrvoko3a4tqxwgmporzpxs2jrqc7ft3rwhbhoilcjxa", "first_sent_at": "2027-01-08T07:21:55.325317Z", "operation_key": "not_found", "review_reason": "refused_for_now", "pending_reason": "declined (resource_missing); our request paid nothing"}','2027-01-08 07:21:55.383555',0,'2027-01-08 07:22:25.887697',NULL,NULL,NULL,NULL),
(37,'80cadba0-3fb3-41e3-bbaf-cad1d02f4723','shop',15,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:21:55.458954Z", "payment_id": "odd_decline", "updated_at": "2027-01-08T07:21:55.458954Z", "next_action": "send", "next_run_at": "2027-01-08T07:21:55.458954Z", "amount_minor": 3000, "provider_key": "h7oxavajmmeebuaaahi5robb5rsjvupm3tsl4bfdcci7a475qmlq", "operation_key": "odd_decline"}','2027-01-08 07:21:55.458954',2,'2027-01-08 07:22:11.151502','2027-01-08 07:21:55.891215','HTTP 503',NULL,NULL),
(38,'83baa57e-0ff2-4590-9f90-37fc37adb6d0','shop',15,'refund.manual_review','{"state": "manual_review", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:21:55.458954Z", "payment_id": "odd_decline", "updated_at": "2027-01-08T07:21:55.607849Z", "next_action": "send", "amount_minor": 3000, "provider_key": "h7oxavajmmeebuaaahi5robb5rsjvupm3tsl4bfdcci7a475qmlq", "first_sent_at": "2027-01-08T07:21:55.551005Z", "operation_key": "odd_decline", "review_reason": "refusal_unclear", "pending_reason": "declined (unheard_of); our request paid nothing"}','2027-01-08 07:21:55.607849',0,'2027-01-08 07:22:25.887697',NULL,NULL,NULL,NULL),
(39,'f84cd5a2-ee06-4fa2-a25a-1cff5eb9e763','shop',16,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:21:55.671407Z", "payment_id": "other_amount", "updated_at": "2027-01-08T07:21:55.671407Z", "next_action": "send", "next_run_at": "2027-01-08T07:21:55.671407Z", "amount_minor": 3000, "provider_key": "bjtpsns6fiyqnhl5xkopnzn6twbsklmpcjls5g7r4uqil33ac7wa", "operation_key": "other_amount"}','2027-01-08 07:21:55.671407',2,'2027-01-08 07:22:11.150344','2027-01-08 07:21:55.891215','HTTP 503',NULL,NULL),
(40,'c36b0a0d-296c-4d82-9c90-c8b96437a525','shop',16,'refund.manual_review','{"state": "manual_review", "caller": "shop", "attempt": 2, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:21:55.671407Z", "payment_id": "other_amount", "updated_at": "2027-01-08T07:21:56.183574Z", "next_action": "reconcile", "amount_minor": 3000, "provider_key": "bjtpsns6fiyqnhl5xkopnzn6twbsklmpcjls5g7r4uqil33ac7wa", "first_sent_at": "2027-01-08T07:21:55.788554Z", "operation_key": "other_amount", "review_reason": "amount_mismatch", "pending_reason": "not as requested: amount 30.01 EUR (re_9, succeeded)"}','2027-01-08 07:21:56.183574',0,'2027-01-08 07:22:26.957666',NULL,NULL,NULL,NULL),
(41,'dbe66588-b666-40d4-a752-9b7a6121eeb8','shop',17,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:21:56.289769Z", "payment_id": "captured_less", "updated_at": "2027-01-08T07:21:56.289769Z", "next_action": "send", "next_run_at": "2027-01-08T07:21:56.289769Z", "amount_minor": 3000, "provider_key": "ginzvbqcrcikwdurwr4akejelr5ailxhqd3y7ldcfdndetwyxr2q", "operation_key": "captured_less"}','2027-01-08 07:21:56.289769',2,'2027-01-08 07:22:12.190223','2027-01-08 07:21:56.998024','HTTP 503',NULL,NULL),
(42,'e4cb2db8-5894-4a70-a034-c6b2103bcf13','shop',17,'refund.manual_review','{"state": "manual_review", "caller": "shop", "attempt": 1, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:21:56.289769Z", "payment_id": "captured_less", "updated_at": "2027-01-08T07:21:56.396628Z", "next_action": "send", "amount_minor": 3000, "provider_key": "ginzvbqcrcikwdurwr4akejelr5ailxhqd3y7ldcfdndetwyxr2q", "operation_key": "captured_less", "review_reason": "captured_less", "pending_reason": "not sent: the provider has captured 80.00 EUR, but the payment is registered with 100.00 EUR"}','2027-01-08 07:21:56.396628',0,'2027-01-08 07:22:26.957666',NULL,NULL,NULL,NULL),
(43,'ff5c7d36-793f-4b40-8632-6f6d3c7a1e2a','shop',18,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:21:56.509382Z", "payment_id": "duplicate", "updated_at": "2027-01-08T07:21:56.509382Z", "next_action": "send", "next_run_at": "2027-01-08T07:21:56.509382Z", "amount_minor": 3000, "provider_key": "7cynaztsurazi3cja5kewcmwkiwuc67mmzpnbjv3vcl3cefgvoma", "operation_key": "duplicate"}','2027-01-08 07:21:56.509382',2,'2027-01-08 07:22:12.200462','2027-01-08 07:21:56.998024','HTTP 503',NULL,NULL),
(44,'f8b1ee41-bb58-44bd-8c4e-1d607a7ae9fa','shop',-14,'outside.booked','{"kind": "refund", "state": "confirmed", "caller": "shop", "source": "event", "currency": "EUR", "provider": "stripe", "reference": "re_10", "created_at": "2027-01-08T07:21:56.508623Z", "payment_id": "duplicate", "updated_at": "2027-01-08T07:21:56.627773Z", "amount_minor": 3000}','2027-01-08 07:21:56.627773',2,'2027-01-08 07:22:12.194599','2027-01-08 07:21:56.998024','HTTP 503',NULL,NULL),
(45,'e6743c8f-95b4-482d-a65d-65d44c46ffc0','shop',18,'refund.manual_review','{"state": "manual_review", "caller": "shop", "attempt": 2, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:21:56.509382Z", "payment_id": "duplicate", "updated_at": "2027-01-08T07:21:57.819608Z", "next_action": "send", "amount_minor": 3000, "provider_key": "7cynaztsurazi3cja5kewcmwkiwuc67mmzpnbjv3vcl3cefgvoma", "operation_key": "duplicate", "review_reason": "refunded_outside", "pending_reason": "not sent: refund re_10 of 30.00 EUR may have paid the same debt"}','2027-01-08 07:21:57.819608',0,'2027-01-08 07:22:28.021075',NULL,NULL,NULL,NULL),
(46,'0023bb56-62c5-4e2a-a6d7-5cc854812db6','shop',19,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:21:57.905117Z", "payment_id": "proposed", "updated_at": "2027-01-08T07:21:57.905117Z", "next_action": "send", "next_run_at": "2027-01-08T07:21:57.905117Z", "amount_minor": 3000, "provider_key": "6mtuebproebclfkodiryssj5imiyu6m5s6mc533xxj4vcwkb772q", "operation_key": "proposed"}','2027-01-08 07:21:57.905117',2,'2027-01-08 07:22:13.234245','2027-01-08 07:21:58.024255','HTTP 503',NULL,NULL),
(47,'8d1f09e1-5146-49af-bca8-dcf001b95910','shop',-15,'outside.booked','{"kind": "refund", "state": "confirmed", "caller": "shop", "source": "event", "currency": "EUR", "provider": "stripe", "reference": "re_11", "created_at": "2027-01-08T07:21:57.903523Z", "payment_id": "proposed", "updated_at": "2027-01-08T07:21:58.017682Z", "amount_minor": 3000}','2027-01-08 07:21:58.017682',2,'2027-01-08 07:22:14.278323','2027-01-08 07:21:59.049278','HTTP 503',NULL,NULL),
(48,'71f4ce0b-658c-4d77-8640-ea6b3aba4265','shop',19,'refund.manual_review','{"state": "manual_review", "caller": "shop", "attempt": 2, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:21:57.905117Z", "payment_id": "proposed", "updated_at": "2027-01-08T07:21:59.198811Z", "next_action": "send", "amount_minor": 3000, "provider_key": "6mtuebproebclfkodiryssj5imiyu6m5s6mc533xxj4vcwkb772q", "operation_key": "proposed", "review_reason": "refunded_outside", "pending_reason": "not sent: refund re_11 of 30.00 EUR may have paid the same debt"}','2027-01-08 07:21:59.198811',0,'2027-01-08 07:22:30.067831',NULL,NULL,NULL,NULL),
(49,'0e039256-2d8a-4370-9608-e22ba1b4f5e9','shop',20,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:21:59.388763Z", "payment_id": "disputed", "updated_at": "2027-01-08T07:21:59.388763Z", "next_action": "send", "amount_minor": 3000, "provider_key": "sy3f4fsu2hnfcksro7zpewcu5vhakrboen2tuic26bd7xfkp6msa", "operation_key": "disputed", "pending_reason": "held: the payment is disputed; it is sent if the dispute is won, and fails if it is lost"}','2027-01-08 07:21:59.388763',2,'2027-01-08 07:22:15.315332','2027-01-08 07:22:00.078960','HTTP 503',NULL,NULL),
(50,'16faa112-c5a9-483b-8263-ba3a6a247f0a','shop',21,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:21:59.444108Z", "payment_id": "pending", "updated_at": "2027-01-08T07:21:59.444108Z", "next_action": "send", "next_run_at": "2027-01-08T07:21:59.444108Z", "amount_minor": 3000, "provider_key": "4rvw4utwsfaizqxsbzlybp3o2qitnjmhg3vg7hkh2o5joj3dnnhq", "operation_key": "pending"}','2027-01-08 07:21:59.444108',2,'2027-01-08 07:22:15.309477','2027-01-08 07:22:00.078960','HTTP 503',NULL,NULL),
(51,'f9b7eead-ef6f-4c61-ae3a-ea095c12bd31','shop',22,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-08T07:21:59.783768Z", "payment_id": "both_owed", "updated_at": "2027-01-08T07:21:59.783768Z", "next_action": "send", "next_run_at": "2027-01-08T07:21:59.783768Z", "amount_minor": 3000, "provider_key": "idkscyq5hkhrvv6cnxhzagfev5xnoqyeulc7lbklifxyujgzaw5q", "operation_key": "both_owed"}','2027-01-08 07:21:59.783768',2,'2027-01-08 07:22:15.315693','2027-01-08 07:22:00.078960','HTTP 503',NULL,NULL),
(52,'e4c1be31-149d-4d20-b07b-c2425cf58d45','shop',-17,'outside.booked','{"kind": "refund", "state": "confirmed", "caller": "shop", "source": "event", "currency": "EUR", "provider": "stripeuk", "reference": "re_0", "created_at": "2027-01-08T07:21:59.804292Z", "payment_id": "both_owed", "updated_at": "2027-01-08T07:21:59.961204Z", "amount_minor": 3000}','2027-01-08 07:21:59.961204',2,'2027-01-08 07:22:15.309916','2027-01-08 07:22:00.078960','HTTP 503',NULL,NULL),
(53,'270cfb11-ee19-47cb-b6a9-9ae99f56dd31','shop',22,'refund.manual_review','{"state": "manual_review", "caller": "shop", "attempt": 2, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-08T07:21:59.783768Z", "payment_id": "both_owed", "updated_at": "2027-01-08T07:22:01.142064Z", "next_action": "send", "amount_minor": 3000, "provider_key": "idkscyq5hkhrvv6cnxhzagfev5xnoqyeulc7lbklifxyujgzaw5q", "operation_key": "both_owed", "review_reason": "refunded_outside", "pending_reason": "not sent: refund re_0 of 30.00 EUR may have paid the same debt"}','2027-01-08 07:22:01.142064',0,'2027-01-08 07:22:32.164777',NULL,NULL,NULL,NULL),
(54,'34a51570-c548-446e-8131-7dcfa5bde05d','shop',23,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-08T07:22:01.443993Z", "payment_id": "ready", "updated_at": "2027-01-08T07:22:01.443993Z", "next_action": "send", "next_run_at": "2027-01-08T07:22:01.443993Z", "amount_minor": 3000, "provider_key": "qvnytquukw4q3feuqvjtfijcfgixgm2mayd5apajdybh4twx7cta", "operation_key": "ready"}','2027-01-08 07:22:01.443993',1,'2027-01-08 07:22:07.187710','2027-01-08 07:22:02.170557','HTTP 503',NULL,NULL),
(55,'4a78e36b-cc0f-403f-aa6b-8b31573b14b8','shop',24,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-08T07:22:01.498026Z", "payment_id": "cancelled", "updated_at": "2027-01-08T07:22:01.498026Z", "next_action": "send", "next_run_at": "2027-01-08T07:22:01.498026Z", "amount_minor": 3000, "provider_key": "3fotqqzmbpr2chtdsbqkkhmidxk4bwvnnuggqxcp5tuhrp56xf2q", "operation_key": "cancelled"}','2027-01-08 07:22:01.498026',1,'2027-01-08 07:22:07.188366','2027-01-08 07:22:02.170557','HTTP 503',NULL,NULL),
(56,'8c539e5d-4fe3-4a89-ad40-e5c5a6835134','shop',24,'refund.cancelled','{"state": "cancelled", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripeuk", "closed_at": "2027-01-08T07:22:01.528606Z", "created_at": "2027-01-08T07:22:01.498026Z", "payment_id": "cancelled", "updated_at": "2027-01-08T07:22:01.528606Z", "amount_minor": 3000, "provider_key": "3fotqqzmbpr2chtdsbqkkhmidxk4bwvnnuggqxcp5tuhrp56xf2q", "operation_key": "cancelled"}','2027-01-08 07:22:01.528606',0,'2027-01-08 07:22:32.164777',NULL,NULL,NULL,NULL),
(57,'0d90df78-8a4b-414b-9f48-34d50118f413','shop',25,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-08T07:22:01.566625Z", "payment_id": "approved", "updated_at": "2027-01-08T07:22:01.566625Z", "next_action": "send", "amount_minor": 7000, "provider_key": "cbo2i7deqejzoz73rtqvwmftckh2z4pt3nbm6j3obzecixmwomza", "operation_key": "approved", "pending_reason": "held: it is sent when an operator has approved it"}','2027-01-08 07:22:01.566625',1,'2027-01-08 07:22:07.190264','2027-01-08 07:22:02.170557','HTTP 503',NULL,NULL),
(58,'2b408c12-ae3b-41b9-a0c6-98aea3c3c2db','shop',26,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-08T07:22:01.737049Z", "payment_id": "by_operator", "updated_at": "2027-01-08T07:22:01.737049Z", "next_action": "send", "amount_minor": 3000, "provider_key": "3a54atwzfrt6ifvyc6ljwj3zsnox6rssk7hii5zjyez3kwv4qjpa", "operation_key": "by_operator", "pending_reason": "held: it is sent when an operator has approved it"}','2027-01-08 07:22:01.737049',1,'2027-01-08 07:22:07.195375','2027-01-08 07:22:02.170557','HTTP 503',NULL,NULL),
(59,'6d6424db-f42c-4e20-96e7-463b3ee97fbb','shop',28,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-08T07:22:02.037896Z", "payment_id": "known_history", "updated_at": "2027-01-08T07:22:02.037896Z", "next_action": "send", "next_run_at": "2027-01-08T07:22:02.037896Z", "amount_minor": 3000, "provider_key": "nrsrty6ucprbhm4swlw6cmtvooqu7cdlyekukwnjzxv33ok4r2wa", "operation_key": "known_history"}','2027-01-08 07:22:02.037896',1,'2027-01-08 07:22:07.200344','2027-01-08 07:22:02.170557','HTTP 503',NULL,NULL),
(60,'0462adb6-3c16-412f-ada9-47b90062249a','shop',29,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "batch_id": 1, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:22:03.251721Z", "payment_id": "line_paid", "updated_at": "2027-01-08T07:22:03.251721Z", "next_action": "send", "next_run_at": "2027-01-08T07:22:03.251721Z", "amount_minor": 3000, "provider_key": "mvlo5xnpacltdoirclczokt5vf5yatx7uj6avep5f6vd6bcqccoa", "operation_key": "line_paid"}','2027-01-08 07:22:03.251721',1,'2027-01-08 07:22:09.282984','2027-01-08 07:22:04.257940','HTTP 503',NULL,NULL),
(61,'26d7116a-4dad-4cf6-9ebf-54878a6b3455','shop',29,'refund.succeeded','{"state": "succeeded", "caller": "shop", "attempt": 1, "batch_id": 1, "currency": "EUR", "provider": "stripe", "closed_at": "2027-01-08T07:22:03.537330Z", "created_at": "2027-01-08T07:22:03.251721Z", "payment_id": "line_paid", "updated_at": "2027-01-08T07:22:03.537330Z", "moved_minor": 3000, "amount_minor": 3000, "provider_key": "mvlo5xnpacltdoirclczokt5vf5yatx7uj6avep5f6vd6bcqccoa", "first_sent_at": "2027-01-08T07:22:03.428269Z", "operation_key": "line_paid", "provider_refund_id": "re_13"}','2027-01-08 07:22:03.537330',0,'2027-01-08 07:22:34.255049',NULL,NULL,NULL,NULL),
(62,'569803af-1dd1-4e0b-a91a-fddbeb7b28ca','shop',0,'batch.finished','{"lines": 2, "state": "finished", "caller": "shop", "batch_id": 1, "ended_at": "2027-01-08T07:22:03.860671Z", "outcomes": {"paid": 1, "failed": 0, "refused": 1, "skipped": 0, "waiting": 0, "cancelled": 0, "needs_person": 0}, "created_at": "2027-01-08T07:22:02.117363Z"}','2027-01-08 07:22:03.860671',1,'2027-01-08 07:22:09.279141','2027-01-08 07:22:04.257940','HTTP 503',NULL,NULL),
(63,'eaa3e17a-b83d-4198-8d1f-3bac9aa2f947','shop',30,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "batch_id": 3, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-08T07:22:05.417722Z", "payment_id": "line_cancelled", "updated_at": "2027-01-08T07:22:05.417722Z", "next_action": "send", "next_run_at": "2027-01-08T07:22:05.417722Z", "amount_minor": 3000, "provider_key": "sli6l2ytyiiin4nd5r7gfcmtzojjjqjyt5kh3datyyfu6cdfxjxa", "operation_key": "line_cancelled"}','2027-01-08 07:22:05.417722',1,'2027-01-08 07:22:11.342335','2027-01-08 07:22:06.330097','HTTP 503',NULL,NULL),
(64,'96d1920f-5fe8-472d-8728-00c9bf494278','shop',30,'refund.cancelled','{"state": "cancelled", "caller": "shop", "attempt": 0, "batch_id": 3, "currency": "EUR", "provider": "stripeuk", "closed_at": "2027-01-08T07:22:05.535364Z", "created_at": "2027-01-08T07:22:05.417722Z", "payment_id": "line_cancelled", "updated_at": "2027-01-08T07:22:05.535364Z", "amount_minor": 3000, "provider_key": "sli6l2ytyiiin4nd5r7gfcmtzojjjqjyt5kh3datyyfu6cdfxjxa", "operation_key": "line_cancelled"}','2027-01-08 07:22:05.535364',0,'2027-01-08 07:22:36.326134',NULL,NULL,NULL,NULL),
(65,'f82779b8-c871-4a3b-94b7-e557dab9751d','shop',0,'batch.finished','{"lines": 1, "state": "cancelled", "caller": "shop", "batch_id": 3, "ended_at": "2027-01-08T07:22:05.574459Z", "outcomes": {"paid": 0, "failed": 0, "refused": 0, "skipped": 0, "waiting": 0, "cancelled": 1, "needs_person": 0}, "created_at": "2027-01-08T07:22:04.399195Z"}','2027-01-08 07:22:05.574459',0,'2027-01-08 07:22:36.326134',NULL,NULL,NULL,NULL),
(66,'b6b614fa-d94c-491c-ba57-09d1dbc7e08d','shop',31,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "batch_id": 4, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-08T07:22:06.637487Z", "payment_id": "ticket_1", "updated_at": "2027-01-08T07:22:06.637487Z", "next_action": "send", "next_run_at": "2027-01-08T07:22:06.637487Z", "amount_minor": 2000, "provider_key": "ck7kithunjav3dr66idwtw5gyrqi4sakmwfaredmea7if2icce6a", "operation_key": "ticket_1"}','2027-01-08 07:22:06.637487',0,'2027-01-08 07:22:06.641800',NULL,NULL,NULL,NULL),
(67,'6845a984-eaec-4ab7-9953-3dbbb250605e','shop',32,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "batch_id": 4, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-08T07:22:06.645192Z", "payment_id": "ticket_2", "updated_at": "2027-01-08T07:22:06.645192Z", "next_action": "send", "next_run_at": "2027-01-08T07:22:06.645192Z", "amount_minor": 2000, "provider_key": "sak4kybeiqstqqjsglyj5ih5jo2acypuzasgmukr7u7uoufsrcia", "operation_key": "ticket_2"}','2027-01-08 07:22:06.645192',0,'2027-01-08 07:22:06.649186',NULL,NULL,NULL,NULL),
(68,'3ce80125-7afa-4705-a7c9-f697ccce1219','shop',33,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "batch_id": 4, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-08T07:22:06.652424Z", "payment_id": "ticket_3", "updated_at": "2027-01-08T07:22:06.652424Z", "next_action": "send", "next_run_at": "2027-01-08T07:22:06.652424Z", "amount_minor": 2000, "provider_key": "mzzz4blqhf2w6kqp5de75stbpgb3v7vfbkv6aadptidwi4kplx5a", "operation_key": "ticket_3"}','2027-01-08 07:22:06.652424',0,'2027-01-08 07:22:06.658370',NULL,NULL,NULL,NULL),
(69,'8e5c1ec0-605d-42bb-8c69-9671afee80bc','shop',34,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "batch_id": 4, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-08T07:22:06.662443Z", "payment_id": "ticket_4", "updated_at": "2027-01-08T07:22:06.662443Z", "next_action": "send", "next_run_at": "2027-01-08T07:22:06.662443Z", "amount_minor": 2000, "provider_key": "ozd2qj7powdwiltnebiphwv4dmntown3ayirm7pzcdxoz2hmyrka", "operation_key": "ticket_4"}','2027-01-08 07:22:06.662443',0,'2027-01-08 07:22:06.668776',NULL,NULL,NULL,NULL),
(70,'0b1f7086-6283-4676-8243-b79aaa9cf0fe','shop',35,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "batch_id": 4, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-08T07:22:06.679242Z", "payment_id": "ticket_5", "updated_at": "2027-01-08T07:22:06.679242Z", "next_action": "send", "next_run_at": "2027-01-08T07:22:06.679242Z", "amount_minor": 2000, "provider_key": "t2e3bcizq7vrrui5pgr4qzesrebn2ewalyyyeb7cykpp5z5rvuva", "operation_key": "ticket_5"}','2027-01-08 07:22:06.679242',0,'2027-01-08 07:22:06.685737',NULL,NULL,NULL,NULL),
(71,'1a99f76c-58fc-4d9b-9db0-542edfc7f936','shop',36,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "batch_id": 4, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-08T07:22:06.689131Z", "payment_id": "ticket_6", "updated_at": "2027-01-08T07:22:06.689131Z", "next_action": "send", "next_run_at": "2027-01-08T07:22:06.689131Z", "amount_minor": 2000, "provider_key": "a3txwrtulqbbweo44qzsdrq6um25jqxlpm7j2aedtyucx5n5477a", "operation_key": "ticket_6"}','2027-01-08 07:22:06.689131',0,'2027-01-08 07:22:06.696742',NULL,NULL,NULL,NULL),
(72,'66d2586b-be1a-4875-8169-e9881f91639f','shop',37,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "batch_id": 4, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-08T07:22:06.701089Z", "payment_id": "ticket_7", "updated_at": "2027-01-08T07:22:06.701089Z", "next_action": "send", "next_run_at": "2027-01-08T07:22:06.701089Z", "amount_minor": 2000, "provider_key": "f7i5b65ufwcjy4yn4wsd7ku4smzqhdohpxdctwdekaz7ojvioo5a", "operation_key": "ticket_7"}','2027-01-08 07:22:06.701089',0,'2027-01-08 07:22:06.706257',NULL,NULL,NULL,NULL),
(73,'513cc72c-f020-4def-af98-b2f5e7241a48','shop',38,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "batch_id": 4, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-08T07:22:06.710779Z", "payment_id": "ticket_8", "updated_at": "2027-01-08T07:22:06.710779Z", "next_action": "send", "next_run_at": "2027-01-08T07:22:06.710779Z", "amount_minor": 2000, "provider_key": "z6z6gioph4lvw7ab5teheiui4lkxxigl6kpejwmu6pypfqju7lfa", "operation_key": "ticket_8"}','2027-01-08 07:22:06.710779',0,'2027-01-08 07:22:06.715390',NULL,NULL,NULL,NULL),
(74,'821d639e-6be2-42af-8665-36fd1dd88fc2','shop',39,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "batch_id": 4, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-08T07:22:06.719576Z", "payment_id": "ticket_9", "updated_at": "2027-01-08T07:22:06.719576Z", "next_action": "send", "next_run_at": "2027-01-08T07:22:06.719576Z", "amount_minor": 2000, "provider_key": "2j7bhne3p5qcv5d64e53l7qsztvonl46ujkyxctam4tkjgeelx2a", "operation_key": "ticket_9"}','2027-01-08 07:22:06.719576',0,'2027-01-08 07:22:06.725930',NULL,NULL,NULL,NULL),
(75,'f1f66dc9-6394-4037-b2f3-cc99e8514535','shop',40,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "batch_id": 4, "currency": "EUR", "provider": "stripeuk", "created_at": "2027-01-08T07:22:06.733423Z", "payment_id": "ticket_10", "updated_at": "2027-01-08T07:22:06.733423Z", "next_action": "send", "next_run_at": "2027-01-08T07:22:06.733423Z", "amount_minor": 2000, "provider_key": "wmejvmzi3ha2o6maktmm6uwl2bozrdxkrjk6c36xlmkeapsbbzma", "operation_key": "ticket_10"}','2027-01-08 07:22:06.733423',0,'2027-01-08 07:22:06.739119',NULL,NULL,NULL,NULL),
(76,'42da226c-9c39-4bd3-b260-f90aab0cdf0f','shop',41,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:22:06.826863Z", "payment_id": "crash_paid", "updated_at": "2027-01-08T07:22:06.826863Z", "next_action": "send", "next_run_at": "2027-01-08T07:22:06.826863Z", "amount_minor": 3000, "provider_key": "gypqowdihihy3nrvcqfhuvc7kwamykiwfvt4zna7v65qenhjeoma", "operation_key": "crash_paid"}','2027-01-08 07:22:06.826863',0,'2027-01-08 07:22:06.830962',NULL,NULL,NULL,NULL),
(77,'7ad40f95-8885-44f5-86fe-f4fed4c7a225','shop',42,'refund.accepted','{"state": "ready", "caller": "shop", "attempt": 0, "currency": "EUR", "provider": "stripe", "created_at": "2027-01-08T07:22:06.866901Z", "payment_id": "crash_unpaid", "updated_at": "2027-01-08T07:22:06.866901Z", "next_action": "send", "next_run_at": "2027-01-08T07:22:06.866901Z", "amount_minor": 3000, "provider_key": "zbdwnoxgewhipbi5rhbziasiuhq6njkprnjah3ezqpdey5ij5v5a", "operation_key": "crash_unpaid"}','2027-01-08 07:22:06.866901',0,'2027-01-08 07:22:06.869960',NULL,NULL,NULL,NULL);
DELETE FROM outflows;
INSERT INTO outflows (`id`,`provider`,`provider_account`,`kind`,`reference`,`caller`,`payment_id`,`provider_payment_id`,`other_payment_id`,`job_id`,`assigned`,`amount_minor`,`currency`,`source`,`state`,`proven`,`overruled`,`hint`,`hint_refutable`,`hinted_at`,`denials`,`overdue`,`watched`,`attempt`,`next_look_up_at`,`created_no_later_than`,`counted_at`,`confirmed_at`,`booked_at`,`reversed_at`) VALUES
(1,'stripe','acct_1/test','refund','re_0','shop','paid',NULL,NULL,1,0,3000,'EUR','event','confirmed','succeeded',0,NULL,0,NULL,0,0,0,2,NULL,'2027-01-08 07:21:35.611148','2027-01-08 07:21:35.611148','2027-01-08 07:21:35.826990','2027-01-08 07:21:35.765910',NULL),
(2,'stripe','acct_1/test','refund','re_1','shop','erased',NULL,NULL,2,0,3000,'EUR','event','confirmed','succeeded',0,NULL,0,NULL,0,0,0,2,NULL,'2027-01-08 07:21:36.370594','2027-01-08 07:21:36.370594','2027-01-08 07:21:36.411449','2027-01-08 07:21:36.394017',NULL),
(3,'stripe','acct_1/test','refund','re_2','shop','returned',NULL,NULL,5,0,3000,'EUR','event','reversed','failed',0,NULL,0,NULL,0,0,0,5,NULL,'2027-01-08 07:21:37.572018','2027-01-08 07:21:37.572018','2027-01-08 07:21:37.628557','2027-01-08 07:21:37.613508','2027-01-08 07:21:37.970183'),
(4,'stripe','acct_1/test','refund','re_3','shop','returned_payout',NULL,NULL,6,0,3000,'EUR','event','reversed','failed',0,NULL,0,NULL,0,0,0,5,NULL,'2027-01-08 07:21:38.520827','2027-01-08 07:21:38.520827','2027-01-08 07:21:38.582360','2027-01-08 07:21:38.574616','2027-01-08 07:21:38.790942'),
(5,'stripe','acct_1/test','transfer','resolution-1','shop','returned_payout',NULL,NULL,6,0,3000,'EUR','operator','confirmed',NULL,1,NULL,0,NULL,0,0,1,2,NULL,'2027-01-08 07:21:49.140693','2027-01-08 07:21:49.140693','2027-01-08 07:21:49.551745',NULL,NULL),
(6,'stripe','acct_1/test','transfer','resolution-2','shop','manual_payout',NULL,NULL,7,0,3000,'EUR','operator','confirmed',NULL,1,NULL,0,NULL,0,0,1,2,NULL,'2027-01-08 07:21:50.052174','2027-01-08 07:21:50.052174','2027-01-08 07:21:50.271001',NULL,NULL),
(7,'stripe','acct_1/test','refund','re_4','shop','already_paid','pi_already_paid','ch_already_paid',NULL,0,3000,'EUR','event','confirmed','succeeded',1,NULL,0,NULL,0,0,1,4,'2027-01-08 07:31:52.552283','2027-01-08 07:21:50.364330','2027-01-08 07:21:50.364330','2027-01-08 07:21:50.563059',NULL,NULL),
(8,'stripe','acct_1/test','refund','re_5','shop','open_case',NULL,NULL,11,0,3000,'EUR','event','confirmed','succeeded',0,NULL,0,NULL,0,0,0,2,NULL,'2027-01-08 07:21:53.020539','2027-01-08 07:21:53.020539','2027-01-08 07:21:53.059744','2027-01-08 07:21:53.043508',NULL),
(9,'stripe','acct_1/test','refund','re_6','shop','open_case','pi_open_case','ch_open_case',NULL,0,3000,'EUR','event','confirmed','succeeded',0,NULL,0,NULL,0,0,0,3,NULL,'2027-01-08 07:21:53.186455','2027-01-08 07:21:53.186455','2027-01-08 07:21:53.279579',NULL,NULL),
(10,'stripe','acct_1/test','refund','re_7','shop','accepted_case',NULL,NULL,12,0,3000,'EUR','event','confirmed','succeeded',0,NULL,0,NULL,0,0,0,2,NULL,'2027-01-08 07:21:53.572553','2027-01-08 07:21:53.572553','2027-01-08 07:21:53.597733','2027-01-08 07:21:53.591758',NULL),
(11,'stripe','acct_1/test','refund','re_8','shop','accepted_case','pi_accepted_case','ch_accepted_case',NULL,0,3000,'EUR','event','confirmed','succeeded',0,NULL,0,NULL,0,0,0,3,NULL,'2027-01-08 07:21:53.664632','2027-01-08 07:21:53.664632','2027-01-08 07:21:53.868697',NULL,NULL),
(12,'stripe','acct_1/test','refund','re_unknown',NULL,NULL,NULL,NULL,NULL,0,500,'EUR','settlement','reported',NULL,0,'succeeded',1,'2027-01-08 07:21:54.394797',0,0,0,2,'2027-01-08 07:31:54.458412','2027-01-08 07:21:54.394797','2027-01-08 07:21:54.394797',NULL,NULL,NULL),
(13,'stripe','acct_1/test','refund','re_9','shop','other_amount',NULL,NULL,16,0,3001,'EUR','send','confirmed','succeeded',0,NULL,0,NULL,0,0,0,7,NULL,'2027-01-08 07:21:55.817634','2027-01-08 07:21:55.817634','2027-01-08 07:21:56.299134',NULL,NULL),
(14,'stripe','acct_1/test','refund','re_10','shop','duplicate','pi_duplicate','ch_duplicate',NULL,0,3000,'EUR','event','confirmed','succeeded',0,NULL,0,NULL,0,0,0,3,NULL,'2027-01-08 07:21:56.508623','2027-01-08 07:21:56.508623','2027-01-08 07:21:56.627773',NULL,NULL),
(15,'stripe','acct_1/test','refund','re_11','shop','proposed','pi_proposed','ch_proposed',NULL,0,3000,'EUR','event','confirmed','succeeded',0,NULL,0,NULL,0,0,0,3,NULL,'2027-01-08 07:21:57.903523','2027-01-08 07:21:57.903523','2027-01-08 07:21:58.017682',NULL,NULL),
(16,'stripe','acct_1/test','refund','re_12','shop','pending',NULL,NULL,21,0,3000,'EUR','send','confirmed','pending',0,NULL,0,NULL,0,0,0,4,'2027-01-08 07:31:59.737178','2027-01-08 07:21:59.594861','2027-01-08 07:21:59.594861','2027-01-08 07:21:59.594861',NULL,NULL),
(17,'stripeuk','acct_2/test','refund','re_0','shop','both_owed','pi_both_owed','ch_both_owed',NULL,0,3000,'EUR','event','confirmed','succeeded',0,NULL,0,NULL,0,0,0,3,NULL,'2027-01-08 07:21:59.804292','2027-01-08 07:21:59.804292','2027-01-08 07:21:59.961204',NULL,NULL),
(18,'stripeuk','acct_2/test','refund','re_1','shop','known_history','pi_known_history','ch_known_history',27,0,3000,'EUR','history','confirmed','succeeded',0,NULL,0,NULL,0,0,0,3,NULL,'2027-01-08 07:22:01.900619','2027-01-08 07:22:01.943857','2027-01-08 07:22:02.008626','2027-01-08 07:22:01.900619',NULL),
(19,'stripe','acct_1/test','refund','re_13','shop','line_paid',NULL,NULL,29,0,3000,'EUR','event','confirmed','succeeded',0,NULL,0,NULL,0,0,0,2,NULL,'2027-01-08 07:22:03.512440','2027-01-08 07:22:03.512440','2027-01-08 07:22:03.546064','2027-01-08 07:22:03.537330',NULL);
DELETE FROM payments;
INSERT INTO payments (`caller`,`payment_id`,`provider`,`provider_account`,`provider_payment_id`,`currency`,`captured_minor`,`id_corrected_at`,`reserved_minor`,`refunded_minor`,`outside_minor`,`excess_minor`,`marked_disputed`,`dispute_open`,`read_due_at`,`read_version`,`first_refused_at`,`plain`,`created_at`,`seller`) VALUES
('shop','accepted_case','stripe','acct_1/test','pi_accepted_case','EUR',10000,NULL,0,3000,3000,0,0,0,NULL,1,NULL,0,'2027-01-08 07:21:53.379496',NULL),
('shop','already_paid','stripe','acct_1/test','pi_already_paid','EUR',10000,NULL,0,0,3000,0,0,0,NULL,0,NULL,0,'2027-01-08 07:21:50.297079',NULL),
('shop','approved','stripeuk','acct_2/test','pi_approved','EUR',10000,NULL,7000,0,0,0,0,0,NULL,0,NULL,1,'2027-01-08 07:22:01.554223',NULL),
('shop','both_owed','stripeuk','acct_2/test','pi_both_owed','EUR',10000,NULL,3000,0,3000,0,0,0,NULL,0,NULL,0,'2027-01-08 07:21:59.757725',NULL),
('shop','by_operator','stripeuk','acct_2/test','pi_by_operator','EUR',10000,NULL,3000,0,0,0,0,0,NULL,0,NULL,0,'2027-01-08 07:22:01.708218',NULL),
('shop','cancelled','stripeuk','acct_2/test','pi_cancelled','EUR',10000,NULL,0,0,0,0,0,0,NULL,0,NULL,1,'2027-01-08 07:22:01.478497',NULL),
('shop','captured_less','stripe','acct_1/test','pi_captured_less','EUR',10000,NULL,3000,0,0,0,0,0,NULL,0,NULL,1,'2027-01-08 07:21:56.261494',NULL),
('shop','crash_paid','stripe','acct_1/test','pi_crash_paid','EUR',10000,NULL,3000,0,0,0,0,0,NULL,0,NULL,1,'2027-01-08 07:22:06.816109',NULL),
('shop','crash_unpaid','stripe','acct_1/test','pi_crash_unpaid','EUR',10000,NULL,3000,0,0,0,0,0,NULL,0,NULL,1,'2027-01-08 07:22:06.856262',NULL),
('shop','disputed','stripe','acct_1/test','pi_disputed','EUR',10000,NULL,3000,0,0,0,1,0,NULL,0,NULL,1,'2027-01-08 07:21:59.348485',NULL),
('shop','duplicate','stripe','acct_1/test','pi_duplicate','EUR',10000,NULL,3000,0,3000,0,0,0,NULL,0,NULL,0,'2027-01-08 07:21:56.479943',NULL),
('shop','erased','stripe','acct_1/test','pi_erased','EUR',10000,NULL,0,3000,0,0,0,0,NULL,0,NULL,1,'2027-01-08 07:21:35.993302',NULL),
('shop','failed','stripe','acct_1/test','pi_failed','EUR',10000,NULL,0,0,0,0,0,0,NULL,0,NULL,1,'2027-01-08 07:21:36.617042',NULL),
('shop','known_history','stripeuk','acct_2/test','pi_known_history','EUR',10000,NULL,3000,3000,0,0,0,0,NULL,0,NULL,1,'2027-01-08 07:22:01.936773',NULL),
('shop','line_cancelled','stripeuk','acct_2/test','pi_line_cancelled','EUR',10000,NULL,0,0,0,0,0,0,NULL,0,NULL,1,'2027-01-08 07:22:04.371177',NULL),
('shop','line_paid','stripe','acct_1/test','pi_line_paid','EUR',10000,NULL,0,3000,0,0,0,0,NULL,0,NULL,1,'2027-01-08 07:22:02.071651',NULL),
('shop','line_unapproved','stripe','acct_1/test','pi_line_unapproved','EUR',10000,NULL,0,0,0,0,0,0,NULL,0,NULL,1,'2027-01-08 07:22:03.960321',NULL),
('shop','low_balance','stripe','acct_1/test','pi_low_balance','EUR',10000,NULL,3000,0,0,0,0,0,NULL,0,NULL,1,'2027-01-08 07:21:54.916978',NULL),
('shop','manual_payout','stripe','acct_1/test','pi_manual_payout','EUR',10000,NULL,0,0,3000,0,0,0,NULL,0,NULL,0,'2027-01-08 07:21:49.584490',NULL),
('shop','needs_approval','stripe','acct_1/test','pi_needs_approval','EUR',10000,NULL,7000,0,0,0,0,0,NULL,0,NULL,1,'2027-01-08 07:21:52.327548',NULL),
('shop','not_approved','stripe','acct_1/test','pi_not_approved','EUR',10000,NULL,0,0,0,0,0,0,NULL,0,NULL,1,'2027-01-08 07:21:52.367412',NULL),
('shop','not_found','stripe','acct_1/test','pi_not_found','EUR',10000,NULL,3000,0,0,0,0,0,NULL,0,NULL,1,'2027-01-08 07:21:55.202115',NULL),
('shop','odd_decline','stripe','acct_1/test','pi_odd_decline','EUR',10000,NULL,3000,0,0,0,0,0,NULL,0,NULL,1,'2027-01-08 07:21:55.439528',NULL),
('shop','open_case','stripe','acct_1/test','pi_open_case','EUR',10000,NULL,0,3000,3000,0,0,0,NULL,1,NULL,0,'2027-01-08 07:21:52.718882',NULL),
('shop','other_amount','stripe','acct_1/test','pi_other_amount','EUR',10000,NULL,3000,0,1,0,0,0,NULL,0,NULL,0,'2027-01-08 07:21:55.653787',NULL),
('shop','paid','stripe','acct_1/test','pi_paid','EUR',10000,NULL,0,3000,0,0,0,0,NULL,0,NULL,1,'2027-01-08 07:21:33.318471',NULL),
('shop','pending','stripe','acct_1/test','pi_pending','EUR',10000,NULL,3000,0,0,0,0,0,NULL,0,NULL,1,'2027-01-08 07:21:59.421245',NULL),
('shop','proposed','stripe','acct_1/test','pi_proposed','EUR',10000,NULL,3000,0,3000,0,0,0,NULL,0,NULL,0,'2027-01-08 07:21:57.882143',NULL),
('shop','ready','stripeuk','acct_2/test','pi_ready','EUR',10000,NULL,3000,0,0,0,0,0,NULL,0,NULL,1,'2027-01-08 07:22:01.425058',NULL),
('shop','returned','stripe','acct_1/test','pi_returned','EUR',10000,NULL,0,0,0,0,0,0,NULL,1,NULL,1,'2027-01-08 07:21:37.339159',NULL),
('shop','returned_payout','stripe','acct_1/test','pi_returned_payout','EUR',10000,NULL,0,0,3000,0,0,0,NULL,1,NULL,0,'2027-01-08 07:21:38.145766',NULL),
('shop','ticket_1','stripeuk','acct_2/test','pi_ticket_1','EUR',10000,NULL,2000,0,0,0,0,0,NULL,0,NULL,1,'2027-01-08 07:22:05.605997',NULL),
('shop','ticket_10','stripeuk','acct_2/test','pi_ticket_10','EUR',10000,NULL,2000,0,0,0,0,0,NULL,0,NULL,1,'2027-01-08 07:22:05.794805',NULL),
('shop','ticket_11','stripeuk','acct_2/test','pi_ticket_11','EUR',10000,NULL,0,0,0,0,0,0,NULL,0,NULL,1,'2027-01-08 07:22:05.815966',NULL),
('shop','ticket_2','stripeuk','acct_2/test','pi_ticket_2','EUR',10000,NULL,2000,0,0,0,0,0,NULL,0,NULL,1,'2027-01-08 07:22:05.629124',NULL),
('shop','ticket_3','stripeuk','acct_2/test','pi_ticket_3','EUR',10000,NULL,2000,0,0,0,0,0,NULL,0,NULL,1,'2027-01-08 07:22:05.651115',NULL),
('shop','ticket_4','stripeuk','acct_2/test','pi_ticket_4','EUR',10000,NULL,2000,0,0,0,0,0,NULL,0,NULL,1,'2027-01-08 07:22:05.664721',NULL),
('shop','ticket_5','stripeuk','acct_2/test','pi_ticket_5','EUR',10000,NULL,2000,0,0,0,0,0,NULL,0,NULL,1,'2027-01-08 07:22:05.685147',NULL),
('shop','ticket_6','stripeuk','acct_2/test','pi_ticket_6','EUR',10000,NULL,2000,0,0,0,0,0,NULL,0,NULL,1,'2027-01-08 07:22:05.708843',NULL),
('shop','ticket_7','stripeuk','acct_2/test','pi_ticket_7','EUR',10000,NULL,2000,0,0,0,0,0,NULL,0,NULL,1,'2027-01-08 07:22:05.737094',NULL),
('shop','ticket_8','stripeuk','acct_2/test','pi_ticket_8','EUR',10000,NULL,2000,0,0,0,0,0,NULL,0,NULL,1,'2027-01-08 07:22:05.757474',NULL),
('shop','ticket_9','stripeuk','acct_2/test','pi_ticket_9','EUR',10000,NULL,2000,0,0,0,0,0,NULL,0,NULL,1,'2027-01-08 07:22:05.773110',NULL),
('shop','too_large','stripe','acct_1/test','pi_too_large','EUR',10000,NULL,0,0,0,0,0,0,NULL,0,'2027-01-08 07:21:37.285242',1,'2027-01-08 07:21:37.179399',NULL);
DELETE FROM provider_controls;
INSERT INTO provider_controls (`provider`,`sends_paused`,`pause_reason`,`requests_per_second`,`changed_by`,`changed_at`,`topped_up_at`,`topped_up_by`,`locked_until`,`slowed_until`,`breaker_opened_at`,`breaker_failed_probes`,`breaker_probe_at`,`breaker_probe_job_id`) VALUES
('stripeuk',1,'test',NULL,'operator','2027-01-08 07:22:01.219959',NULL,NULL,NULL,NULL,NULL,0,NULL,NULL);
DELETE FROM provider_observations;
INSERT INTO provider_observations (`id`,`provider`,`provider_account`,`dedup_key`,`kind`,`job_id`,`attempt`,`provider_key`,`provider_refund_id`,`outcome`,`detail`,`reason`,`review_reason`,`replayed`,`status_word`,`amount_minor`,`currency`,`bank_reference`,`is_proof`,`payload`,`received_at`,`content_since`) VALUES
(1,'stripe','acct_1/test','event/acct_1/test/evt_0','event',1,NULL,'hfd3zfncevm76i7guampt3yncrti4frwbxxu2dhvi4qtbsqnocra','re_0','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_0","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_paid","charge":"ch_paid","metadata":{"operation_key":"paid","provider_key":"hfd3zfncevm76i7guampt3yncrti4frwbxxu2dhvi4qtbsqnocra"},"status":"succeeded"}','2027-01-08 07:21:35.538546','2027-01-08 07:21:35.538546'),
(2,'stripe','acct_1/test','send/6c77a245-d882-3c6c-bd8d-58c72cef84aa','send',1,1,'hfd3zfncevm76i7guampt3yncrti4frwbxxu2dhvi4qtbsqnocra','re_0','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,1,'{"id":"re_0","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_paid","charge":"ch_paid","metadata":{"operation_key":"paid","provider_key":"hfd3zfncevm76i7guampt3yncrti4frwbxxu2dhvi4qtbsqnocra"},"status":"succeeded"}','2027-01-08 07:21:35.709953','2027-01-08 07:21:35.709953'),
(3,'stripe','acct_1/test','send/43a27fe0-6f56-3236-a065-0d9bab8ade66','send',2,1,'dv3emsaaqkbt7eaptjgv25bgxi5dbxifp37zccgw6ly767l7kuxq','re_1','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,1,'[erased]','2027-01-08 07:21:36.315055',NULL),
(4,'stripe','acct_1/test','event/acct_1/test/evt_1','event',2,NULL,'dv3emsaaqkbt7eaptjgv25bgxi5dbxifp37zccgw6ly767l7kuxq','re_1','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'[erased]','2027-01-08 07:21:36.353305',NULL),
(5,'stripe','acct_1/test','send/79a8ed6b-14a1-35e8-847f-23da46f0cba9','send',3,1,'cbik6exqqzhtdp2i72qaba5pvhy357spsiz7sftnlmme7ahnsc4q',NULL,'declined','expired_card',NULL,NULL,0,'http_400',NULL,NULL,NULL,1,'{"type":"invalid_request_error","code":"expired_card"}','2027-01-08 07:21:36.873209','2027-01-08 07:21:36.873209'),
(6,'stripe','acct_1/test','send/8c233279-bf8f-3ced-951d-bdd223f34d0b','send',5,1,'nwrevulk7r7fmxojrzxz2nsd4sn5u4l74cypqbkvgxa2ozqhtkjq','re_2','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,1,'{"id":"re_2","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_returned","charge":"ch_returned","metadata":{"operation_key":"returned","provider_key":"nwrevulk7r7fmxojrzxz2nsd4sn5u4l74cypqbkvgxa2ozqhtkjq"},"status":"succeeded"}','2027-01-08 07:21:37.542305','2027-01-08 07:21:37.542305'),
(7,'stripe','acct_1/test','event/acct_1/test/evt_2','event',5,NULL,'nwrevulk7r7fmxojrzxz2nsd4sn5u4l74cypqbkvgxa2ozqhtkjq','re_2','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_2","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_returned","charge":"ch_returned","metadata":{"operation_key":"returned","provider_key":"nwrevulk7r7fmxojrzxz2nsd4sn5u4l74cypqbkvgxa2ozqhtkjq"},"status":"succeeded"}','2027-01-08 07:21:37.564406','2027-01-08 07:21:37.564406'),
(8,'stripe','acct_1/test','event/acct_1/test/evt_3','event',5,NULL,'nwrevulk7r7fmxojrzxz2nsd4sn5u4l74cypqbkvgxa2ozqhtkjq','re_2','failed','failed',NULL,NULL,0,'failed',3000,'EUR',NULL,0,'{"id":"re_2","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_returned","charge":"ch_returned","metadata":{"operation_key":"returned","provider_key":"nwrevulk7r7fmxojrzxz2nsd4sn5u4l74cypqbkvgxa2ozqhtkjq"},"status":"failed"}','2027-01-08 07:21:37.747023','2027-01-08 07:21:37.747023'),
(9,'stripe','acct_1/test','outflow/54ac33ef-3017-41e0-9768-64ec5c23ded0','lookup',5,NULL,'nwrevulk7r7fmxojrzxz2nsd4sn5u4l74cypqbkvgxa2ozqhtkjq','re_2','failed','failed',NULL,NULL,0,'failed',3000,'EUR',NULL,1,'{"id":"re_2","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_returned","charge":"ch_returned","metadata":{"operation_key":"returned","provider_key":"nwrevulk7r7fmxojrzxz2nsd4sn5u4l74cypqbkvgxa2ozqhtkjq"},"status":"failed"}','2027-01-08 07:21:37.992838','2027-01-08 07:21:37.992838'),
(10,'stripe','acct_1/test','event/acct_1/test/evt_4','event',6,NULL,'5j25x2oaadvenex4esz3iqsd2cwb6kj5g3wsueyyjvydk4c4yeha','re_3','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_3","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_returned_payout","charge":"ch_returned_payout","metadata":{"operation_key":"returned_payout","provider_key":"5j25x2oaadvenex4esz3iqsd2cwb6kj5g3wsueyyjvydk4c4yeha"},"status":"succeeded"}','2027-01-08 07:21:38.507747','2027-01-08 07:21:38.507747'),
(11,'stripe','acct_1/test','send/6c132cde-8ab9-3625-a5e0-92c0a73ffb87','send',6,1,'5j25x2oaadvenex4esz3iqsd2cwb6kj5g3wsueyyjvydk4c4yeha','re_3','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,1,'{"id":"re_3","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_returned_payout","charge":"ch_returned_payout","metadata":{"operation_key":"returned_payout","provider_key":"5j25x2oaadvenex4esz3iqsd2cwb6kj5g3wsueyyjvydk4c4yeha"},"status":"succeeded"}','2027-01-08 07:21:38.554664','2027-01-08 07:21:38.554664'),
(12,'stripe','acct_1/test','event/acct_1/test/evt_5','event',6,NULL,'5j25x2oaadvenex4esz3iqsd2cwb6kj5g3wsueyyjvydk4c4yeha','re_3','failed','failed',NULL,NULL,0,'failed',3000,'EUR',NULL,0,'{"id":"re_3","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_returned_payout","charge":"ch_returned_payout","metadata":{"operation_key":"returned_payout","provider_key":"5j25x2oaadvenex4esz3iqsd2cwb6kj5g3wsueyyjvydk4c4yeha"},"status":"failed"}','2027-01-08 07:21:38.666102','2027-01-08 07:21:38.666102'),
(13,'stripe','acct_1/test','outflow/859d4413-7c16-4002-afcc-31513e8762e0','lookup',6,NULL,'5j25x2oaadvenex4esz3iqsd2cwb6kj5g3wsueyyjvydk4c4yeha','re_3','failed','failed',NULL,NULL,0,'failed',3000,'EUR',NULL,1,'{"id":"re_3","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_returned_payout","charge":"ch_returned_payout","metadata":{"operation_key":"returned_payout","provider_key":"5j25x2oaadvenex4esz3iqsd2cwb6kj5g3wsueyyjvydk4c4yeha"},"status":"failed"}','2027-01-08 07:21:38.818455','2027-01-08 07:21:38.818455'),
(14,'stripe','acct_1/test','send/07a8bf3d-d9fa-3c43-b3d8-3e03d829a039','send',7,1,'b5gowqx7xyb7ie7umv6nugp4p2fxeowqag4wrvshaticgup5urqq',NULL,'declined','expired_card',NULL,NULL,0,'http_400',NULL,NULL,NULL,1,'{"type":"invalid_request_error","code":"expired_card"}','2027-01-08 07:21:49.833075','2027-01-08 07:21:49.833075'),
(15,'stripe','acct_1/test','event/acct_1/test/evt_6','event',NULL,NULL,NULL,'re_4','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_4","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_already_paid","charge":"ch_already_paid","metadata":{},"status":"succeeded"}','2027-01-08 07:21:50.325379','2027-01-08 07:21:50.325379'),
(16,'stripe','acct_1/test','outflow/dc2c5577-a324-4d07-966c-804d4cbbf6ee','lookup',NULL,NULL,NULL,'re_4','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_4","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_already_paid","charge":"ch_already_paid","metadata":{},"status":"succeeded"}','2027-01-08 07:21:50.588872','2027-01-08 07:21:50.588872'),
(17,'stripe','acct_1/test','send/2cd605a1-18d9-3e01-88a7-112ee4be9527','send',11,1,'4kxmn5nq2bdo3j6khnbhhaxzop4mzc6sbbwfdxkrhuqnrkmwjwsq','re_5','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,1,'{"id":"re_5","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_open_case","charge":"ch_open_case","metadata":{"operation_key":"open_case","provider_key":"4kxmn5nq2bdo3j6khnbhhaxzop4mzc6sbbwfdxkrhuqnrkmwjwsq"},"status":"succeeded"}','2027-01-08 07:21:52.981377','2027-01-08 07:21:52.981377'),
(18,'stripe','acct_1/test','event/acct_1/test/evt_7','event',11,NULL,'4kxmn5nq2bdo3j6khnbhhaxzop4mzc6sbbwfdxkrhuqnrkmwjwsq','re_5','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_5","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_open_case","charge":"ch_open_case","metadata":{"operation_key":"open_case","provider_key":"4kxmn5nq2bdo3j6khnbhhaxzop4mzc6sbbwfdxkrhuqnrkmwjwsq"},"status":"succeeded"}','2027-01-08 07:21:53.007758','2027-01-08 07:21:53.007758'),
(19,'stripe','acct_1/test','event/acct_1/test/evt_8','event',NULL,NULL,NULL,'re_6','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_6","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_open_case","charge":"ch_open_case","metadata":{},"status":"succeeded"}','2027-01-08 07:21:53.177509','2027-01-08 07:21:53.177509'),
(20,'stripe','acct_1/test','outflow/7741ec68-5a09-458e-8253-f306d0962ade','lookup',NULL,NULL,NULL,'re_6','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_6","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_open_case","charge":"ch_open_case","metadata":{},"status":"succeeded"}','2027-01-08 07:21:53.297260','2027-01-08 07:21:53.297260'),
(21,'stripe','acct_1/test','send/2a5dcfc0-63bb-358d-b7f1-3b9094c5a75b','send',12,1,'wenf4t6nrm2g3srxs6o6v3lxjio2muozebt4btvvehvzxasb7h2q','re_7','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,1,'{"id":"re_7","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_accepted_case","charge":"ch_accepted_case","metadata":{"operation_key":"accepted_case","provider_key":"wenf4t6nrm2g3srxs6o6v3lxjio2muozebt4btvvehvzxasb7h2q"},"status":"succeeded"}','2027-01-08 07:21:53.543531','2027-01-08 07:21:53.543531'),
(22,'stripe','acct_1/test','event/acct_1/test/evt_9','event',12,NULL,'wenf4t6nrm2g3srxs6o6v3lxjio2muozebt4btvvehvzxasb7h2q','re_7','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_7","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_accepted_case","charge":"ch_accepted_case","metadata":{"operation_key":"accepted_case","provider_key":"wenf4t6nrm2g3srxs6o6v3lxjio2muozebt4btvvehvzxasb7h2q"},"status":"succeeded"}','2027-01-08 07:21:53.558331','2027-01-08 07:21:53.558331'),
(23,'stripe','acct_1/test','event/acct_1/test/evt_10','event',NULL,NULL,NULL,'re_8','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_8","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_accepted_case","charge":"ch_accepted_case","metadata":{},"status":"succeeded"}','2027-01-08 07:21:53.658443','2027-01-08 07:21:53.658443'),
(24,'stripe','acct_1/test','outflow/133df53e-89b2-4d76-bbf0-e8c2fb46b60f','lookup',NULL,NULL,NULL,'re_8','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_8","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_accepted_case","charge":"ch_accepted_case","metadata":{},"status":"succeeded"}','2027-01-08 07:21:53.884256','2027-01-08 07:21:53.884256'),
(25,'stripe','acct_1/test','settlement/7351427390127e175426334040a5762c326e9790b7fc9c4253dc4f30c3d15c3d','settlement',NULL,NULL,NULL,'re_unknown','succeeded',NULL,NULL,NULL,0,'succeeded',500,'EUR',NULL,0,'{}','2027-01-08 07:21:54.392726','2027-01-08 07:21:54.392726'),
(26,'stripe','acct_1/test','send/ebb39453-6e2f-3ed6-9ea5-d0cec54c1600','send',13,1,'wdyvgpqbtd6lhdtzvmijnzb77q337xtde3vj7imrlkivyhzvfowq',NULL,'declined','balance_insufficient',NULL,'insufficient_balance',0,'http_400',NULL,NULL,NULL,1,'{"type":"invalid_request_error","code":"balance_insufficient"}','2027-01-08 07:21:55.084294','2027-01-08 07:21:55.084294'),
(27,'stripe','acct_1/test','send/29632c9b-f48f-3986-a376-3c85e17db8f3','send',14,1,'3jtgdb6nzdrvoko3a4tqxwgmporzpxs2jrqc7ft3rwhbhoilcjxa',NULL,'declined','resource_missing',NULL,'refused_for_now',0,'http_400',NULL,NULL,NULL,1,'{"type":"invalid_request_error","code":"resource_missing"}','2027-01-08 07:21:55.357253','2027-01-08 07:21:55.357253'),
(28,'stripe','acct_1/test','send/dc4e4f68-e955-3d12-8ae8-1b5caa87697c','send',15,1,'h7oxavajmmeebuaaahi5robb5rsjvupm3tsl4bfdcci7a475qmlq',NULL,'declined','unheard_of',NULL,'refusal_unclear',0,'http_400',NULL,NULL,NULL,1,'{"type":"invalid_request_error","code":"unheard_of"}','2027-01-08 07:21:55.580962','2027-01-08 07:21:55.580962'),
(29,'stripe','acct_1/test','send/0bd4ebb8-51f3-3a7d-af5f-e64b9cb6fec1','send',16,1,'bjtpsns6fiyqnhl5xkopnzn6twbsklmpcjls5g7r4uqil33ac7wa','re_9','mismatch','amount 30.01 EUR (re_9, succeeded)',NULL,NULL,0,'succeeded',3001,'EUR',NULL,1,'{"id":"re_9","object":"refund","amount":3001,"currency":"eur","payment_intent":"pi_other_amount","charge":"ch_other_amount","metadata":{"operation_key":"other_amount","provider_key":"bjtpsns6fiyqnhl5xkopnzn6twbsklmpcjls5g7r4uqil33ac7wa"},"status":"succeeded"}','2027-01-08 07:21:55.814692','2027-01-08 07:21:55.814692'),
(30,'stripe','acct_1/test','event/acct_1/test/evt_11','event',16,NULL,'bjtpsns6fiyqnhl5xkopnzn6twbsklmpcjls5g7r4uqil33ac7wa','re_9','mismatch','amount 30.01 EUR (re_9, succeeded)',NULL,NULL,0,'succeeded',3001,'EUR',NULL,0,'{"id":"re_9","object":"refund","amount":3001,"currency":"eur","payment_intent":"pi_other_amount","charge":"ch_other_amount","metadata":{"operation_key":"other_amount","provider_key":"bjtpsns6fiyqnhl5xkopnzn6twbsklmpcjls5g7r4uqil33ac7wa"},"status":"succeeded"}','2027-01-08 07:21:55.851076','2027-01-08 07:21:55.851076'),
(31,'stripe','acct_1/test','outflow/ef3b57a0-da9d-42ed-98e5-2813df087381','lookup',16,NULL,'bjtpsns6fiyqnhl5xkopnzn6twbsklmpcjls5g7r4uqil33ac7wa','re_9','mismatch','amount 30.01 EUR (re_9, succeeded)',NULL,NULL,0,'succeeded',3001,'EUR',NULL,1,'{"id":"re_9","object":"refund","amount":3001,"currency":"eur","payment_intent":"pi_other_amount","charge":"ch_other_amount","metadata":{"operation_key":"other_amount","provider_key":"bjtpsns6fiyqnhl5xkopnzn6twbsklmpcjls5g7r4uqil33ac7wa"},"status":"succeeded"}','2027-01-08 07:21:56.044148','2027-01-08 07:21:56.044148'),
(32,'stripe','acct_1/test','lookup/da7772a2-947a-357b-ac0c-54181c147ddc','lookup',16,2,'bjtpsns6fiyqnhl5xkopnzn6twbsklmpcjls5g7r4uqil33ac7wa','re_9','mismatch','amount 30.01 EUR (re_9, succeeded)',NULL,NULL,0,'succeeded',3001,'EUR',NULL,1,'{"id":"re_9","object":"refund","amount":3001,"currency":"eur","payment_intent":"pi_other_amount","charge":"ch_other_amount","metadata":{"operation_key":"other_amount","provider_key":"bjtpsns6fiyqnhl5xkopnzn6twbsklmpcjls5g7r4uqil33ac7wa"},"status":"succeeded"}','2027-01-08 07:21:56.142904','2027-01-08 07:21:56.142904'),
(33,'stripe','acct_1/test','event/acct_1/test/evt_12','event',NULL,NULL,NULL,'re_10','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_10","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_duplicate","charge":"ch_duplicate","metadata":{},"status":"succeeded"}','2027-01-08 07:21:56.506499','2027-01-08 07:21:56.506499'),
(34,'stripe','acct_1/test','outflow/dc676a18-2ed7-4f42-a2d5-b1810ecaafae','lookup',NULL,NULL,NULL,'re_10','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_10","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_duplicate","charge":"ch_duplicate","metadata":{},"status":"succeeded"}','2027-01-08 07:21:56.638161','2027-01-08 07:21:56.638161'),
(35,'stripe','acct_1/test','event/acct_1/test/evt_13','event',NULL,NULL,NULL,'re_11','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_11","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_proposed","charge":"ch_proposed","metadata":{},"status":"succeeded"}','2027-01-08 07:21:57.898259','2027-01-08 07:21:57.898259'),
(36,'stripe','acct_1/test','outflow/8f3b897c-4f5d-442f-aa22-023d0ee5595d','lookup',NULL,NULL,NULL,'re_11','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_11","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_proposed","charge":"ch_proposed","metadata":{},"status":"succeeded"}','2027-01-08 07:21:58.030982','2027-01-08 07:21:58.030982'),
(37,'stripe','acct_1/test','send/9ac301eb-62d1-37f9-9e00-7734ad2168c6','send',21,1,'4rvw4utwsfaizqxsbzlybp3o2qitnjmhg3vg7hkh2o5joj3dnnhq','re_12','pending','pending',NULL,NULL,0,'pending',3000,'EUR',NULL,1,'{"id":"re_12","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_pending","charge":"ch_pending","metadata":{"operation_key":"pending","provider_key":"4rvw4utwsfaizqxsbzlybp3o2qitnjmhg3vg7hkh2o5joj3dnnhq"},"status":"pending"}','2027-01-08 07:21:59.584864','2027-01-08 07:21:59.584864'),
(38,'stripe','acct_1/test','event/acct_1/test/evt_14','event',21,NULL,'4rvw4utwsfaizqxsbzlybp3o2qitnjmhg3vg7hkh2o5joj3dnnhq','re_12','pending','pending',NULL,NULL,0,'pending',3000,'EUR',NULL,0,'{"id":"re_12","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_pending","charge":"ch_pending","metadata":{"operation_key":"pending","provider_key":"4rvw4utwsfaizqxsbzlybp3o2qitnjmhg3vg7hkh2o5joj3dnnhq"},"status":"pending"}','2027-01-08 07:21:59.614459','2027-01-08 07:21:59.614459'),
(39,'stripeuk','acct_2/test','event/acct_2/test/evt_0','event',NULL,NULL,NULL,'re_0','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_0","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_both_owed","charge":"ch_both_owed","metadata":{},"status":"succeeded"}','2027-01-08 07:21:59.784987','2027-01-08 07:21:59.784987'),
(40,'stripeuk','acct_2/test','outflow/16bb96fb-c4a7-4be7-891a-cbaed89794d6','lookup',NULL,NULL,NULL,'re_0','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_0","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_both_owed","charge":"ch_both_owed","metadata":{},"status":"succeeded"}','2027-01-08 07:21:59.983965','2027-01-08 07:21:59.983965'),
(41,'stripe','acct_1/test','lookup/063ccc25-c45f-3567-b60a-c29dfdf3e9bc','lookup',21,2,'4rvw4utwsfaizqxsbzlybp3o2qitnjmhg3vg7hkh2o5joj3dnnhq','re_12','pending','pending',NULL,NULL,0,'pending',3000,'EUR',NULL,1,'{"id":"re_12","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_pending","charge":"ch_pending","metadata":{"operation_key":"pending","provider_key":"4rvw4utwsfaizqxsbzlybp3o2qitnjmhg3vg7hkh2o5joj3dnnhq"},"status":"pending"}','2027-01-08 07:21:59.997406','2027-01-08 07:21:59.997406'),
(42,'stripeuk','acct_2/test','event/acct_2/test/evt_1','event',NULL,NULL,NULL,'re_1','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_1","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_known_history","charge":"ch_known_history","metadata":{},"status":"succeeded"}','2027-01-08 07:22:01.882191','2027-01-08 07:22:01.882191'),
(43,'stripe','acct_1/test','send/17b6de94-718a-3a65-83fa-32c98df00a99','send',29,1,'mvlo5xnpacltdoirclczokt5vf5yatx7uj6avep5f6vd6bcqccoa','re_13','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,1,'{"id":"re_13","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_line_paid","charge":"ch_line_paid","metadata":{"operation_key":"line_paid","provider_key":"mvlo5xnpacltdoirclczokt5vf5yatx7uj6avep5f6vd6bcqccoa"},"status":"succeeded"}','2027-01-08 07:22:03.476279','2027-01-08 07:22:03.476279'),
(44,'stripe','acct_1/test','event/acct_1/test/evt_15','event',29,NULL,'mvlo5xnpacltdoirclczokt5vf5yatx7uj6avep5f6vd6bcqccoa','re_13','succeeded',NULL,NULL,NULL,0,'succeeded',3000,'EUR',NULL,0,'{"id":"re_13","object":"refund","amount":3000,"currency":"eur","payment_intent":"pi_line_paid","charge":"ch_line_paid","metadata":{"operation_key":"line_paid","provider_key":"mvlo5xnpacltdoirclczokt5vf5yatx7uj6avep5f6vd6bcqccoa"},"status":"succeeded"}','2027-01-08 07:22:03.500254','2027-01-08 07:22:03.500254');
DELETE FROM provider_rate_limits;
INSERT INTO provider_rate_limits (`provider`,`permits_used_until`) VALUES
('stripe','2027-01-08 07:22:03.443080'),
('stripe/reads','2027-01-08 07:22:03.973339'),
('stripeuk','2027-01-08 07:22:05.969355'),
('stripeuk/reads','2027-01-08 07:22:05.844754');
DELETE FROM refund_attempts;
INSERT INTO refund_attempts (`job_id`,`attempt`,`claim_id`,`kind`,`worker`,`claimed_at`,`called_at`,`outcome`,`stop_reason`,`detail`,`retry_after_ms`,`refunded_minor`,`payment_read`,`only_refunder`,`ended_at`,`ended_as`) VALUES
(1,1,'6c77a245-d882-3c6c-bd8d-58c72cef84aa','send','9938@host','2027-01-08 07:21:34.911433','2027-01-08 07:21:35.342962','succeeded',NULL,NULL,0,NULL,NULL,0,'2027-01-08 07:21:35.765910','completed'),
(2,1,'43a27fe0-6f56-3236-a065-0d9bab8ade66','send','9938@host','2027-01-08 07:21:36.151452','2027-01-08 07:21:36.250403','succeeded',NULL,NULL,0,NULL,NULL,0,'2027-01-08 07:21:36.394017','completed'),
(3,1,'79a8ed6b-14a1-35e8-847f-23da46f0cba9','send','9938@host','2027-01-08 07:21:36.723585','2027-01-08 07:21:36.808487','declined',NULL,'expired_card',0,NULL,NULL,0,'2027-01-08 07:21:36.993973','failed'),
(5,1,'8c233279-bf8f-3ced-951d-bdd223f34d0b','send','9938@host','2027-01-08 07:21:37.430535','2027-01-08 07:21:37.487281','succeeded',NULL,NULL,0,NULL,NULL,0,'2027-01-08 07:21:37.613508','completed'),
(6,1,'6c132cde-8ab9-3625-a5e0-92c0a73ffb87','send','9938@host','2027-01-08 07:21:38.380946','2027-01-08 07:21:38.451138','succeeded',NULL,NULL,0,NULL,NULL,0,'2027-01-08 07:21:38.574616','completed'),
(7,1,'07a8bf3d-d9fa-3c43-b3d8-3e03d829a039','send','9938@host','2027-01-08 07:21:49.672583','2027-01-08 07:21:49.772817','declined',NULL,'expired_card',0,NULL,NULL,0,'2027-01-08 07:21:49.858568','failed'),
(8,1,'07c3b991-1c95-348d-aaa6-6c1c103d4c66','send','9938@host','2027-01-08 07:21:50.436878',NULL,NULL,'payment_unread','the payment has changed since its check',0,NULL,NULL,0,'2027-01-08 07:21:50.730471','rescheduled'),
(8,2,'5ff1e11e-0af9-3964-8d0d-ac2b595ab07a','send','9938@host','2027-01-08 07:21:51.858180',NULL,NULL,'refunded_outside','refund re_4 of 30.00 EUR may have paid the same debt',0,NULL,NULL,0,'2027-01-08 07:21:51.918003','review'),
(11,1,'2cd605a1-18d9-3e01-88a7-112ee4be9527','send','9938@host','2027-01-08 07:21:52.808160','2027-01-08 07:21:52.885801','succeeded',NULL,NULL,0,NULL,NULL,0,'2027-01-08 07:21:53.043508','completed'),
(12,1,'2a5dcfc0-63bb-358d-b7f1-3b9094c5a75b','send','9938@host','2027-01-08 07:21:53.468870','2027-01-08 07:21:53.505594','succeeded',NULL,NULL,0,NULL,NULL,0,'2027-01-08 07:21:53.591758','completed'),
(13,1,'ebb39453-6e2f-3ed6-9ea5-d0cec54c1600','send','9938@host','2027-01-08 07:21:54.996706','2027-01-08 07:21:55.054536','declined',NULL,'balance_insufficient',0,NULL,NULL,0,'2027-01-08 07:21:55.120516','review'),
(14,1,'29632c9b-f48f-3986-a376-3c85e17db8f3','send','9938@host','2027-01-08 07:21:55.272130','2027-01-08 07:21:55.325317','declined',NULL,'resource_missing',0,NULL,NULL,0,'2027-01-08 07:21:55.383555','review'),
(15,1,'dc4e4f68-e955-3d12-8ae8-1b5caa87697c','send','9938@host','2027-01-08 07:21:55.506977','2027-01-08 07:21:55.551005','declined',NULL,'unheard_of',0,NULL,NULL,0,'2027-01-08 07:21:55.607849','review'),
(16,1,'0bd4ebb8-51f3-3a7d-af5f-e64b9cb6fec1','send','9938@host','2027-01-08 07:21:55.740527','2027-01-08 07:21:55.788554','mismatch',NULL,'amount 30.01 EUR (re_9, succeeded)',0,NULL,NULL,0,'2027-01-08 07:21:55.880591','rescheduled'),
(16,2,'da7772a2-947a-357b-ac0c-54181c147ddc','reconcile','9938@host','2027-01-08 07:21:55.997435','2027-01-08 07:21:56.074913','mismatch',NULL,'amount 30.01 EUR (re_9, succeeded)',0,NULL,NULL,0,'2027-01-08 07:21:56.183574','review'),
(17,1,'e577214c-7fee-3690-b08c-76aa706c39d6','send','9938@host','2027-01-08 07:21:56.334720',NULL,NULL,'captured_less','the provider has captured 80.00 EUR, but the payment is registered with 100.00 EUR',0,NULL,NULL,0,'2027-01-08 07:21:56.396628','review'),
(18,1,'393ba884-76a4-3fc1-8887-12d2d3ca4d90','send','9938@host','2027-01-08 07:21:56.559817',NULL,NULL,'payment_unread','the payment has changed since its check',0,NULL,NULL,0,'2027-01-08 07:21:56.688474','rescheduled'),
(18,2,'121266f7-3715-32b2-939e-1962f1628145','send','9938@host','2027-01-08 07:21:57.772690',NULL,NULL,'refunded_outside','refund re_10 of 30.00 EUR may have paid the same debt',0,NULL,NULL,0,'2027-01-08 07:21:57.819608','review'),
(19,1,'c3ec6d25-496e-37e9-a67e-c019c5af794c','send','9938@host','2027-01-08 07:21:57.969240',NULL,NULL,'payment_unread','the payment has changed since its check',0,NULL,NULL,0,'2027-01-08 07:21:58.078621','rescheduled'),
(19,2,'c3706407-01fa-3f4c-91b2-b68af133b87d','send','9938@host','2027-01-08 07:21:59.134235',NULL,NULL,'refunded_outside','refund re_11 of 30.00 EUR may have paid the same debt',0,NULL,NULL,0,'2027-01-08 07:21:59.198811','review'),
(21,1,'9ac301eb-62d1-37f9-9e00-7734ad2168c6','send','9938@host','2027-01-08 07:21:59.499068','2027-01-08 07:21:59.551253','pending',NULL,'pending',0,NULL,NULL,0,'2027-01-08 07:21:59.685100','rescheduled'),
(21,2,'063ccc25-c45f-3567-b60a-c29dfdf3e9bc','reconcile','9938@host','2027-01-08 07:21:59.905947','2027-01-08 07:21:59.935466','pending',NULL,'pending',0,NULL,NULL,0,'2027-01-08 07:22:00.044656','rescheduled'),
(22,1,'a590521d-8ac8-330a-bb2a-a9a9e8f2e901','send','9938@host','2027-01-08 07:21:59.846844',NULL,NULL,'other_money_unconfirmed','refund re_0 of 30.00 EUR was reported for this payment, and is not confirmed yet',0,NULL,NULL,0,'2027-01-08 07:21:59.930191','rescheduled'),
(22,2,'bc84090a-f5fb-3c17-b726-059cb3bc92f3','send','9938@host','2027-01-08 07:22:01.077193',NULL,NULL,'refunded_outside','refund re_0 of 30.00 EUR may have paid the same debt',0,NULL,NULL,0,'2027-01-08 07:22:01.142064','review'),
(29,1,'17b6de94-718a-3a65-83fa-32c98df00a99','send','9938@host','2027-01-08 07:22:03.368494','2027-01-08 07:22:03.428269','succeeded',NULL,NULL,0,NULL,NULL,0,'2027-01-08 07:22:03.537330','completed'),
(41,1,'ee59766c-5be3-3180-9570-d0938d0e650f','send','9938@host','2027-01-08 07:22:06.853267','2027-01-08 07:22:06.884616',NULL,NULL,NULL,0,NULL,NULL,0,NULL,NULL),
(42,1,'a44daec0-06ce-33c1-8635-4db0d92fa609','send','9938@host','2027-01-08 07:22:06.898401','2027-01-08 07:22:06.925993',NULL,NULL,NULL,0,NULL,NULL,0,NULL,NULL);
DELETE FROM refund_jobs;
INSERT INTO refund_jobs (`id`,`caller`,`operation_key`,`request_hash`,`payment_id`,`provider`,`provider_account`,`provider_key`,`amount_minor`,`currency`,`reason`,`metadata`,`approval_required`,`requested_by`,`named_by_provider_payment_id`,`bulk`,`batch_id`,`uploaded_at`,`approved_digest`,`newest_checked`,`state`,`attempt`,`claim_id`,`lease_until`,`next_action`,`next_run_at`,`not_before`,`waits_for`,`waiting_since`,`lane`,`wake_at`,`permits`,`first_sent_at`,`sent_request`,`key_renewed_after_attempt`,`doubt_cleared_epoch`,`cancel_requested`,`provider_refund_id`,`pending_reason`,`review_reason`,`failure_code`,`moved_minor`,`moved_currency`,`refused`,`ended_unpaid`,`created_at`,`updated_at`,`closed_at`,`content_since`,`first_asked_at`,`confirmed_outside_minor`,`provider_fields`,`sends_metadata`,`sent_fields_hash`,`without_reversal`) VALUES
(1,'shop','paid','9b172867468c384ff7e9c7a5ebe3ba297735a504ac5676f52bf7cadb2421a921','paid','stripe','acct_1/test','hfd3zfncevm76i7guampt3yncrti4frwbxxu2dhvi4qtbsqnocra',3000,'EUR','Zoë\'s parcel','{"email": "paid@example.com"}',0,NULL,0,0,NULL,NULL,NULL,NULL,'succeeded',1,NULL,NULL,'send',NULL,NULL,NULL,'2027-01-08 07:21:35.765910','no_call',NULL,2,'2027-01-08 07:21:35.342962','Stripe-Version: 2026-07-29.dahlia\n\namount=3000&metadata[operation_key]=paid&metadata[provider_key]=hfd3zfncevm76i7guampt3yncrti4frwbxxu2dhvi4qtbsqnocra&payment_intent=pi_paid',0,0,0,'re_0',NULL,NULL,NULL,3000,NULL,0,0,'2027-01-08 07:21:33.583185','2027-01-08 07:21:35.765910','2027-01-08 07:21:35.765910','2027-01-08 07:21:33.675178',NULL,NULL,NULL,0,'',0),
(2,'shop','erased','790c0419a6d23110b4fc1b578075ede6d60811e5b4cedd49d8468c58a3950feb','erased','stripe','acct_1/test','dv3emsaaqkbt7eaptjgv25bgxi5dbxifp37zccgw6ly767l7kuxq',3000,'EUR',NULL,NULL,0,NULL,0,0,NULL,NULL,NULL,NULL,'succeeded',1,NULL,NULL,'send',NULL,NULL,NULL,'2027-01-08 07:21:36.394017','no_call',NULL,2,'2027-01-08 07:21:36.250403',NULL,0,0,0,'re_1',NULL,NULL,NULL,3000,NULL,0,0,'2027-01-08 07:21:36.047200','2027-01-08 07:21:36.394017','2027-01-08 07:21:36.394017',NULL,NULL,NULL,NULL,0,'',0),
(3,'shop','failed','9c83372de10c3a6b95d2302f2ed37afbf9875a03045aa047cbff63b20183f3d7','failed','stripe','acct_1/test','cbik6exqqzhtdp2i72qaba5pvhy357spsiz7sftnlmme7ahnsc4q',3000,'EUR',NULL,NULL,0,NULL,0,0,NULL,NULL,NULL,NULL,'failed',1,NULL,NULL,'send',NULL,NULL,NULL,'2027-01-08 07:21:36.993973','no_call',NULL,2,'2027-01-08 07:21:36.808487','Stripe-Version: 2026-07-29.dahlia\n\namount=3000&metadata[operation_key]=failed&metadata[provider_key]=cbik6exqqzhtdp2i72qaba5pvhy357spsiz7sftnlmme7ahnsc4q&payment_intent=pi_failed',0,0,0,NULL,NULL,NULL,'expired_card',NULL,NULL,0,1,'2027-01-08 07:21:36.655395','2027-01-08 07:21:36.993973','2027-01-08 07:21:36.993973','2027-01-08 07:21:36.657345',NULL,NULL,NULL,0,'',0),
(4,'shop','too_large','cbfa653606f2f360459ceff3fb17b776f583ec1818fb1086b4793a315d213095','too_large','stripe','acct_1/test','mhr6yh5bqtnscwyrpoogdfsq2fojixtrffh7lxc6czfo4hdysntq',20000,'EUR',NULL,NULL,0,NULL,0,0,NULL,NULL,NULL,NULL,'failed',0,NULL,NULL,'send',NULL,NULL,NULL,'2027-01-08 07:21:37.268280','single',NULL,0,NULL,NULL,0,0,0,NULL,NULL,NULL,'exceeds_refundable',NULL,NULL,1,0,'2027-01-08 07:21:37.268280','2027-01-08 07:21:37.268280','2027-01-08 07:21:37.268280','2027-01-08 07:21:37.274301',NULL,NULL,NULL,0,'',0),
(5,'shop','returned','e31f6046e0c9900e08287b7cf276b2604099b6ae2d1993b974f268c48ab2795f','returned','stripe','acct_1/test','nwrevulk7r7fmxojrzxz2nsd4sn5u4l74cypqbkvgxa2ozqhtkjq',3000,'EUR',NULL,NULL,0,NULL,0,0,NULL,NULL,NULL,NULL,'returned',1,NULL,NULL,'send',NULL,NULL,'returned','2027-01-08 07:21:37.941275','no_call',NULL,0,'2027-01-08 07:21:37.487281','Stripe-Version: 2026-07-29.dahlia\n\namount=3000&metadata[operation_key]=returned&metadata[provider_key]=nwrevulk7r7fmxojrzxz2nsd4sn5u4l74cypqbkvgxa2ozqhtkjq&payment_intent=pi_returned',0,0,0,'re_2',NULL,NULL,'failed',3000,NULL,0,1,'2027-01-08 07:21:37.372153','2027-01-08 07:21:37.941275','2027-01-08 07:21:37.613508','2027-01-08 07:21:37.374019',NULL,NULL,NULL,0,'',0),
(6,'shop','returned_payout','7348aaf87f1e650a3730bc3183a423c5dda0db7190f6da7aa1bfb952a160dc3e','returned_payout','stripe','acct_1/test','5j25x2oaadvenex4esz3iqsd2cwb6kj5g3wsueyyjvydk4c4yeha',3000,'EUR',NULL,NULL,0,NULL,0,0,NULL,NULL,NULL,NULL,'returned',1,NULL,NULL,'send',NULL,NULL,NULL,'2027-01-08 07:21:49.530343','no_call',NULL,0,'2027-01-08 07:21:38.451138','Stripe-Version: 2026-07-29.dahlia\n\namount=3000&metadata[operation_key]=returned_payout&metadata[provider_key]=5j25x2oaadvenex4esz3iqsd2cwb6kj5g3wsueyyjvydk4c4yeha&payment_intent=pi_returned_payout',0,0,0,'re_3',NULL,NULL,'paid_another_way',3000,NULL,0,1,'2027-01-08 07:21:38.179186','2027-01-08 07:21:49.530343','2027-01-08 07:21:38.574616','2027-01-08 07:21:38.190168',NULL,NULL,NULL,0,'',0),
(7,'shop','manual_payout','3efee26f4514e07478ef861c543e9aabbb47908d9a63c320bebba6c86dcccfdd','manual_payout','stripe','acct_1/test','b5gowqx7xyb7ie7umv6nugp4p2fxeowqag4wrvshaticgup5urqq',3000,'EUR',NULL,NULL,0,NULL,0,0,NULL,NULL,NULL,NULL,'failed',1,NULL,NULL,'send',NULL,NULL,NULL,'2027-01-08 07:21:50.259856','no_call',NULL,0,'2027-01-08 07:21:49.772817','Stripe-Version: 2026-07-29.dahlia\n\namount=3000&metadata[operation_key]=manual_payout&metadata[provider_key]=b5gowqx7xyb7ie7umv6nugp4p2fxeowqag4wrvshaticgup5urqq&payment_intent=pi_manual_payout',0,0,0,NULL,NULL,NULL,'paid_another_way',NULL,NULL,0,1,'2027-01-08 07:21:49.605156','2027-01-08 07:21:50.259856','2027-01-08 07:21:49.858568','2027-01-08 07:21:49.607516',NULL,NULL,NULL,0,'',0),
(8,'shop','already_paid','28571d9a581724b510e2713893708a323cf98a0a03e61d9e7fe7b6d69bf11e93','already_paid','stripe','acct_1/test','gdb65weyyw6b54qfpf7r4bp7556kqle4ny6xde6pht6a323fatcq',3000,'EUR',NULL,NULL,0,NULL,0,0,NULL,NULL,NULL,NULL,'failed',2,NULL,NULL,'send',NULL,NULL,NULL,'2027-01-08 07:21:52.276791','no_call',NULL,0,NULL,NULL,0,0,0,NULL,NULL,NULL,'paid_another_way',NULL,NULL,0,1,'2027-01-08 07:21:50.319856','2027-01-08 07:21:52.276791','2027-01-08 07:21:52.276791','2027-01-08 07:21:50.324169',NULL,NULL,NULL,0,'',0),
(9,'shop','needs_approval','9975f1a5dca194f28b29ca316806721b706bd4f88c9b1f658990b8c15e10d837','needs_approval','stripe','acct_1/test','rbxf6i5womxz7pl37zlbkzcr2q5yanbvpeujalbju246itifbgta',7000,'EUR',NULL,NULL,1,NULL,0,0,NULL,NULL,NULL,NULL,'ready',0,NULL,NULL,'send',NULL,NULL,'held_approval','2027-01-08 07:21:52.340992','no_call',NULL,0,NULL,NULL,0,0,0,NULL,'held: it is sent when an operator has approved it',NULL,NULL,NULL,NULL,0,0,'2027-01-08 07:21:52.340992','2027-01-08 07:21:52.340992',NULL,'2027-01-08 07:21:52.346275',NULL,NULL,NULL,0,'',0),
(10,'shop','not_approved','3ae917ee2e261d7d9ddbad14d7e8cafb06d5f05d5b8b1564e85bc198d1e98837','not_approved','stripe','acct_1/test','jejbssbw7d7lc74y4skono2y6pjdwutorrvjuo52tqrtolloxaqq',7000,'EUR',NULL,NULL,1,NULL,0,0,NULL,NULL,NULL,NULL,'cancelled',0,NULL,NULL,'send',NULL,NULL,NULL,'2027-01-08 07:21:52.583141','no_call',NULL,0,NULL,NULL,0,0,0,NULL,NULL,NULL,'rejected',NULL,NULL,0,1,'2027-01-08 07:21:52.380394','2027-01-08 07:21:52.583141','2027-01-08 07:21:52.583141','2027-01-08 07:21:52.383960',NULL,NULL,NULL,0,'',0),
(11,'shop','open_case','ddfe5aa0a6dac66148f8c35e6323059c281d2f53065589d5fd32a6ad6f8f2a13','open_case','stripe','acct_1/test','4kxmn5nq2bdo3j6khnbhhaxzop4mzc6sbbwfdxkrhuqnrkmwjwsq',3000,'EUR',NULL,NULL,0,NULL,0,0,NULL,NULL,NULL,NULL,'succeeded',1,NULL,NULL,'send',NULL,NULL,NULL,'2027-01-08 07:21:53.043508','no_call',NULL,2,'2027-01-08 07:21:52.885801','Stripe-Version: 2026-07-29.dahlia\n\namount=3000&metadata[operation_key]=open_case&metadata[provider_key]=4kxmn5nq2bdo3j6khnbhhaxzop4mzc6sbbwfdxkrhuqnrkmwjwsq&payment_intent=pi_open_case',0,0,0,'re_5',NULL,NULL,NULL,3000,NULL,0,0,'2027-01-08 07:21:52.756387','2027-01-08 07:21:53.043508','2027-01-08 07:21:53.043508','2027-01-08 07:21:52.758163',NULL,NULL,NULL,0,'',0),
(12,'shop','accepted_case','2e3fa1530ec9f1b4843721e7b9aa9210926f554a6d57d4f5661faa456b65e650','accepted_case','stripe','acct_1/test','wenf4t6nrm2g3srxs6o6v3lxjio2muozebt4btvvehvzxasb7h2q',3000,'EUR',NULL,NULL,0,NULL,0,0,NULL,NULL,NULL,NULL,'succeeded',1,NULL,NULL,'send',NULL,NULL,NULL,'2027-01-08 07:21:53.591758','no_call',NULL,2,'2027-01-08 07:21:53.505594','Stripe-Version: 2026-07-29.dahlia\n\namount=3000&metadata[operation_key]=accepted_case&metadata[provider_key]=wenf4t6nrm2g3srxs6o6v3lxjio2muozebt4btvvehvzxasb7h2q&payment_intent=pi_accepted_case',0,0,0,'re_7',NULL,NULL,NULL,3000,NULL,0,0,'2027-01-08 07:21:53.404265','2027-01-08 07:21:53.591758','2027-01-08 07:21:53.591758','2027-01-08 07:21:53.409114',NULL,NULL,NULL,0,'',0),
(13,'shop','low_balance','deebe86c3df4c7f56598dcb095d6e3fc7f63499f137e4a22c55288c31856704b','low_balance','stripe','acct_1/test','wdyvgpqbtd6lhdtzvmijnzb77q337xtde3vj7imrlkivyhzvfowq',3000,'EUR',NULL,NULL,0,NULL,0,0,NULL,NULL,NULL,NULL,'manual_review',1,NULL,NULL,'send',NULL,'2027-01-08 07:21:55.120516','review_insufficient_balance','2027-01-08 07:21:54.996706','no_call',NULL,2,'2027-01-08 07:21:55.054536','Stripe-Version: 2026-07-29.dahlia\n\namount=3000&metadata[operation_key]=low_balance&metadata[provider_key]=wdyvgpqbtd6lhdtzvmijnzb77q337xtde3vj7imrlkivyhzvfowq&payment_intent=pi_low_balance',0,0,0,NULL,'declined (balance_insufficient); our request paid nothing','insufficient_balance',NULL,NULL,NULL,0,0,'2027-01-08 07:21:54.937106','2027-01-08 07:21:55.120516',NULL,'2027-01-08 07:21:54.943026',NULL,NULL,NULL,0,'',0),
(14,'shop','not_found','cbf7ded6e4754c8ab04dbecd4b25a9d6e0efd98a73c1863e46807da44f545831','not_found','stripe','acct_1/test','3jtgdb6nzdrvoko3a4tqxwgmporzpxs2jrqc7ft3rwhbhoilcjxa',3000,'EUR',NULL,NULL,0,NULL,0,0,NULL,NULL,NULL,NULL,'manual_review',1,NULL,NULL,'send',NULL,'2027-01-08 07:21:55.383555','review_refused_for_now','2027-01-08 07:21:55.383555','no_call',NULL,2,'2027-01-08 07:21:55.325317','Stripe-Version: 2026-07-29.dahlia\n\namount=3000&metadata[operation_key]=not_found&metadata[provider_key]=3jtgdb6nzdrvoko3a4tqxwgmporzpxs2jrqc7ft3rwhbhoilcjxa&payment_intent=pi_not_found',0,0,0,NULL,'declined (resource_missing); our request paid nothing','refused_for_now',NULL,NULL,NULL,0,0,'2027-01-08 07:21:55.223372','2027-01-08 07:21:55.383555',NULL,'2027-01-08 07:21:55.224700',NULL,NULL,NULL,0,'',0),
(15,'shop','odd_decline','8c164481857b6306ca922bb3dabfae4dc57c7271d0fca59d32917efbb62164ab','odd_decline','stripe','acct_1/test','h7oxavajmmeebuaaahi5robb5rsjvupm3tsl4bfdcci7a475qmlq',3000,'EUR',NULL,NULL,0,NULL,0,0,NULL,NULL,NULL,NULL,'manual_review',1,NULL,NULL,'send',NULL,'2027-01-08 07:21:55.607849','review_refusal_unclear','2027-01-08 07:21:55.607849','no_call',NULL,2,'2027-01-08 07:21:55.551005','Stripe-Version: 2026-07-29.dahlia\n\namount=3000&metadata[operation_key]=odd_decline&metadata[provider_key]=h7oxavajmmeebuaaahi5robb5rsjvupm3tsl4bfdcci7a475qmlq&payment_intent=pi_odd_decline',0,0,0,NULL,'declined (unheard_of); our request paid nothing','refusal_unclear',NULL,NULL,NULL,0,0,'2027-01-08 07:21:55.458954','2027-01-08 07:21:55.607849',NULL,'2027-01-08 07:21:55.463759',NULL,NULL,NULL,0,'',0),
(16,'shop','other_amount','e115c94ef9450f354c3e7c6010dbce9edf85fbbf2db24cb4208bde5904f9fa69','other_amount','stripe','acct_1/test','bjtpsns6fiyqnhl5xkopnzn6twbsklmpcjls5g7r4uqil33ac7wa',3000,'EUR',NULL,NULL,0,NULL,0,0,NULL,NULL,NULL,NULL,'manual_review',2,NULL,NULL,'reconcile',NULL,'2027-01-08 07:21:56.183574','review_amount_mismatch','2027-01-08 07:21:56.183574','no_call',NULL,1,'2027-01-08 07:21:55.788554','Stripe-Version: 2026-07-29.dahlia\n\namount=3000&metadata[operation_key]=other_amount&metadata[provider_key]=bjtpsns6fiyqnhl5xkopnzn6twbsklmpcjls5g7r4uqil33ac7wa&payment_intent=pi_other_amount',0,0,0,NULL,'not as requested: amount 30.01 EUR (re_9, succeeded)','amount_mismatch',NULL,NULL,NULL,0,0,'2027-01-08 07:21:55.671407','2027-01-08 07:21:56.183574',NULL,'2027-01-08 07:21:55.677444',NULL,NULL,NULL,0,'',0),
(17,'shop','captured_less','b255056f40620ac855f8a77b6363e6092806a7bd4a4a72d1bd1d3435143e7627','captured_less','stripe','acct_1/test','ginzvbqcrcikwdurwr4akejelr5ailxhqd3y7ldcfdndetwyxr2q',3000,'EUR',NULL,NULL,0,NULL,0,0,NULL,NULL,NULL,NULL,'manual_review',1,NULL,NULL,'send',NULL,'2027-01-08 07:21:56.396628','review_captured_less','2027-01-08 07:21:56.396628','no_call',NULL,2,NULL,NULL,0,0,0,NULL,'not sent: the provider has captured 80.00 EUR, but the payment is registered with 100.00 EUR','captured_less',NULL,NULL,NULL,0,0,'2027-01-08 07:21:56.289769','2027-01-08 07:21:56.396628',NULL,'2027-01-08 07:21:56.292316',NULL,NULL,NULL,0,'',0),
(18,'shop','duplicate','8b0768ff3c29000ed8bce33fb157901ad876e1105dceff86f9452e0761613ffa','duplicate','stripe','acct_1/test','7cynaztsurazi3cja5kewcmwkiwuc67mmzpnbjv3vcl3cefgvoma',3000,'EUR',NULL,NULL,0,NULL,0,0,NULL,NULL,NULL,NULL,'manual_review',2,NULL,NULL,'send',NULL,'2027-01-08 07:21:57.819608','review_refunded_outside','2027-01-08 07:21:57.819608','no_call',NULL,5,NULL,NULL,0,0,0,NULL,'not sent: refund re_10 of 30.00 EUR may have paid the same debt','refunded_outside',NULL,NULL,NULL,0,0,'2027-01-08 07:21:56.509382','2027-01-08 07:21:57.819608',NULL,'2027-01-08 07:21:56.526076',NULL,NULL,NULL,0,'',0),
(19,'shop','proposed','80b53f4c9f11eab9f51a6a85caf128224fd4f68efecc39e20e71659bcaa13fca','proposed','stripe','acct_1/test','6mtuebproebclfkodiryssj5imiyu6m5s6mc533xxj4vcwkb772q',3000,'EUR',NULL,NULL,0,NULL,0,0,NULL,NULL,NULL,NULL,'manual_review',2,NULL,NULL,'send',NULL,'2027-01-08 07:21:59.198811','review_refunded_outside','2027-01-08 07:21:59.198811','no_call',NULL,5,NULL,NULL,0,0,0,NULL,'not sent: refund re_11 of 30.00 EUR may have paid the same debt','refunded_outside',NULL,NULL,NULL,0,0,'2027-01-08 07:21:57.905117','2027-01-08 07:21:59.198811',NULL,'2027-01-08 07:21:57.934039',NULL,NULL,NULL,0,'',0),
(20,'shop','disputed','eeccf7a2267a2e366e697330ae924359f938169bd014215e59f3d6425e1ebf33','disputed','stripe','acct_1/test','sy3f4fsu2hnfcksro7zpewcu5vhakrboen2tuic26bd7xfkp6msa',3000,'EUR',NULL,NULL,0,NULL,0,0,NULL,NULL,NULL,NULL,'ready',0,NULL,NULL,'send',NULL,NULL,'held_disputed','2027-01-08 07:21:59.388763','no_call',NULL,0,NULL,NULL,0,0,0,NULL,'held: the payment is disputed; it is sent if the dispute is won, and fails if it is lost',NULL,NULL,NULL,NULL,0,0,'2027-01-08 07:21:59.388763','2027-01-08 07:21:59.388763',NULL,'2027-01-08 07:21:59.390618',NULL,NULL,NULL,0,'',0),
(21,'shop','pending','7aa2b50d35b4b7e30e61acc4d911a99fe43f405f3775e754e7b065ccaed4c388','pending','stripe','acct_1/test','4rvw4utwsfaizqxsbzlybp3o2qitnjmhg3vg7hkh2o5joj3dnnhq',3000,'EUR',NULL,NULL,0,NULL,0,0,NULL,NULL,NULL,NULL,'ready',2,NULL,NULL,'reconcile','2027-01-08 07:32:00.044656','2027-01-08 07:22:00.044656','provider','2027-01-08 07:21:59.444108','poll',NULL,1,'2027-01-08 07:21:59.551253','Stripe-Version: 2026-07-29.dahlia\n\namount=3000&metadata[operation_key]=pending&metadata[provider_key]=4rvw4utwsfaizqxsbzlybp3o2qitnjmhg3vg7hkh2o5joj3dnnhq&payment_intent=pi_pending',0,0,0,'re_12','pending at the provider: pending',NULL,NULL,NULL,NULL,0,0,'2027-01-08 07:21:59.444108','2027-01-08 07:22:00.044656',NULL,'2027-01-08 07:21:59.449219',NULL,NULL,NULL,0,'',0),
(22,'shop','both_owed','7c091f26af69345a5ac9a5c801d97654e5bd70752070fd4e6e67dd93398062be','both_owed','stripeuk','acct_2/test','idkscyq5hkhrvv6cnxhzagfev5xnoqyeulc7lbklifxyujgzaw5q',3000,'EUR',NULL,NULL,0,NULL,0,0,NULL,NULL,NULL,NULL,'ready',2,NULL,NULL,'send','2027-01-08 07:22:01.387011','2027-01-08 07:22:01.142064','provider','2027-01-08 07:21:59.783768','single',NULL,5,NULL,NULL,0,0,0,NULL,'reviewed: both_owed',NULL,NULL,NULL,NULL,0,0,'2027-01-08 07:21:59.783768','2027-01-08 07:22:01.387011',NULL,'2027-01-08 07:21:59.786018',NULL,NULL,NULL,0,'',0),
(23,'shop','ready','4b98f6f6c07998c9b7fc9380ce27c199ab170149093ac16083aeb7882c3be3e0','ready','stripeuk','acct_2/test','qvnytquukw4q3feuqvjtfijcfgixgm2mayd5apajdybh4twx7cta',3000,'EUR','Zoë\'s parcel','{"email": "ready@example.com"}',0,NULL,0,0,NULL,NULL,NULL,NULL,'ready',0,NULL,NULL,'send','2027-01-08 07:22:01.443993',NULL,'provider','2027-01-08 07:22:01.443993','single',NULL,0,NULL,NULL,0,0,0,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'2027-01-08 07:22:01.443993','2027-01-08 07:22:01.443993',NULL,'2027-01-08 07:22:01.448271',NULL,NULL,NULL,0,'',0),
(24,'shop','cancelled','382cb6a3ea671bc116d212fc8357cfcb4b46c45944b6c6bab36cd6f86c476728','cancelled','stripeuk','acct_2/test','3fotqqzmbpr2chtdsbqkkhmidxk4bwvnnuggqxcp5tuhrp56xf2q',3000,'EUR',NULL,NULL,0,NULL,0,0,NULL,NULL,NULL,NULL,'cancelled',0,NULL,NULL,'send',NULL,NULL,NULL,'2027-01-08 07:22:01.528606','no_call',NULL,0,NULL,NULL,0,0,0,NULL,NULL,NULL,NULL,NULL,NULL,0,1,'2027-01-08 07:22:01.498026','2027-01-08 07:22:01.528606','2027-01-08 07:22:01.528606','2027-01-08 07:22:01.499198',NULL,NULL,NULL,0,'',0),
(25,'shop','approved','56b9e097d73880aa01381c8cc30256bdd9435e752334e9a7e25d315adb05276b','approved','stripeuk','acct_2/test','cbo2i7deqejzoz73rtqvwmftckh2z4pt3nbm6j3obzecixmwomza',7000,'EUR',NULL,NULL,1,NULL,0,0,NULL,NULL,NULL,NULL,'ready',0,NULL,NULL,'send','2027-01-08 07:22:01.680274',NULL,'provider','2027-01-08 07:22:01.566625','single',NULL,0,NULL,NULL,0,0,0,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'2027-01-08 07:22:01.566625','2027-01-08 07:22:01.680274',NULL,'2027-01-08 07:22:01.572272',NULL,NULL,NULL,0,'',0),
(26,'shop','by_operator','411851e6cee9253c09111c0bb26ebd06eae848bc9cda12a7c46d91bce5614efe','by_operator','stripeuk','acct_2/test','3a54atwzfrt6ifvyc6ljwj3zsnox6rssk7hii5zjyez3kwv4qjpa',3000,'EUR','missing part',NULL,1,'operator',0,0,NULL,NULL,NULL,NULL,'ready',0,NULL,NULL,'send','2027-01-08 07:22:01.819206',NULL,'provider','2027-01-08 07:22:01.737049','single',NULL,0,NULL,NULL,0,0,0,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'2027-01-08 07:22:01.737049','2027-01-08 07:22:01.819206',NULL,'2027-01-08 07:22:01.742896',NULL,NULL,NULL,0,'',0),
(27,'shop','old-7','5b68e9f65a63df2de560550c66337d7ec5373d8f1b4518252df7d2b41a3fe427','known_history','stripeuk','acct_2/test','jmtzlxa2m3h7u2h5v6cuqfw6ik6ahp7azubzzixxremwsmd67jaq',3000,'EUR',NULL,NULL,0,NULL,0,0,NULL,NULL,NULL,NULL,'succeeded',0,NULL,NULL,'send',NULL,NULL,NULL,'2027-01-08 07:22:01.945177','no_call',NULL,0,'2027-01-08 07:22:01.900619',NULL,0,0,0,'re_1',NULL,NULL,NULL,3000,NULL,0,0,'2027-01-08 07:22:01.945177','2027-01-08 07:22:01.945177','2027-01-08 07:22:01.900619','2027-01-08 07:22:02.011539',NULL,NULL,NULL,0,NULL,0),
(28,'shop','known_history','5b68e9f65a63df2de560550c66337d7ec5373d8f1b4518252df7d2b41a3fe427','known_history','stripeuk','acct_2/test','nrsrty6ucprbhm4swlw6cmtvooqu7cdlyekukwnjzxv33ok4r2wa',3000,'EUR',NULL,NULL,0,NULL,0,0,NULL,NULL,NULL,NULL,'ready',0,NULL,NULL,'send','2027-01-08 07:22:02.037896',NULL,'provider','2027-01-08 07:22:02.037896','single',NULL,0,NULL,NULL,0,0,0,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'2027-01-08 07:22:02.037896','2027-01-08 07:22:02.037896',NULL,'2027-01-08 07:22:02.040343',NULL,NULL,NULL,0,'',0),
(29,'shop','line_paid','8dd2b952953c29e4725a702f44452efba8acfeb85777b4555ed4dde04a4cdee2','line_paid','stripe','acct_1/test','mvlo5xnpacltdoirclczokt5vf5yatx7uj6avep5f6vd6bcqccoa',3000,'EUR',NULL,NULL,0,NULL,0,1,1,'2027-01-08 07:22:02.117363',NULL,NULL,'succeeded',1,NULL,NULL,'send',NULL,NULL,NULL,'2027-01-08 07:22:03.537330','no_call',NULL,2,'2027-01-08 07:22:03.428269','Stripe-Version: 2026-07-29.dahlia\n\namount=3000&metadata[operation_key]=line_paid&metadata[provider_key]=mvlo5xnpacltdoirclczokt5vf5yatx7uj6avep5f6vd6bcqccoa&payment_intent=pi_line_paid',0,0,0,'re_13',NULL,NULL,NULL,3000,NULL,0,0,'2027-01-08 07:22:03.251721','2027-01-08 07:22:03.537330','2027-01-08 07:22:03.537330','2027-01-08 07:22:03.264997',NULL,NULL,NULL,0,'',0),
(30,'shop','line_cancelled','477503069ea587e080938793fa5b1ef020d67107490ddc7e899fa4eee9ed8cbc','line_cancelled','stripeuk','acct_2/test','sli6l2ytyiiin4nd5r7gfcmtzojjjqjyt5kh3datyyfu6cdfxjxa',3000,'EUR',NULL,NULL,0,NULL,0,1,3,'2027-01-08 07:22:04.399195',NULL,NULL,'cancelled',0,NULL,NULL,'send',NULL,NULL,NULL,'2027-01-08 07:22:05.535364','no_call',NULL,0,NULL,NULL,0,0,0,NULL,NULL,NULL,NULL,NULL,NULL,0,1,'2027-01-08 07:22:05.417722','2027-01-08 07:22:05.535364','2027-01-08 07:22:05.535364','2027-01-08 07:22:05.421330',NULL,NULL,NULL,0,'',0),
(31,'shop','ticket_1','c002e1c7738aabb44c79bda2916ffaa587a4fa0447c274c1124d6fe44bfb32b5','ticket_1','stripeuk','acct_2/test','ck7kithunjav3dr66idwtw5gyrqi4sakmwfaredmea7if2icce6a',2000,'EUR',NULL,NULL,0,NULL,0,1,4,'2027-01-08 07:22:05.845035',NULL,NULL,'ready',0,NULL,NULL,'send','2027-01-08 07:22:06.637487',NULL,'provider','2027-01-08 07:22:06.637487','bulk',NULL,0,NULL,NULL,0,0,0,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'2027-01-08 07:22:06.637487','2027-01-08 07:22:06.637487',NULL,'2027-01-08 07:22:06.640655',NULL,NULL,NULL,0,'',0),
(32,'shop','ticket_2','459b5541116dedd8a6352181861a29969f835f283a86f2da86eb50cef8c9884f','ticket_2','stripeuk','acct_2/test','sak4kybeiqstqqjsglyj5ih5jo2acypuzasgmukr7u7uoufsrcia',2000,'EUR',NULL,NULL,0,NULL,0,1,4,'2027-01-08 07:22:05.845035',NULL,NULL,'ready',0,NULL,NULL,'send','2027-01-08 07:22:06.645192',NULL,'provider','2027-01-08 07:22:06.645192','bulk',NULL,0,NULL,NULL,0,0,0,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'2027-01-08 07:22:06.645192','2027-01-08 07:22:06.645192',NULL,'2027-01-08 07:22:06.648189',NULL,NULL,NULL,0,'',0),
(33,'shop','ticket_3','9aeabefc793c1fbd888ebed8b32d83d77a39cf4ba876325b62edb502a4cf005e','ticket_3','stripeuk','acct_2/test','mzzz4blqhf2w6kqp5de75stbpgb3v7vfbkv6aadptidwi4kplx5a',2000,'EUR',NULL,NULL,0,NULL,0,1,4,'2027-01-08 07:22:05.845035',NULL,NULL,'ready',0,NULL,NULL,'send','2027-01-08 07:22:06.652424',NULL,'provider','2027-01-08 07:22:06.652424','bulk',NULL,0,NULL,NULL,0,0,0,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'2027-01-08 07:22:06.652424','2027-01-08 07:22:06.652424',NULL,'2027-01-08 07:22:06.657054',NULL,NULL,NULL,0,'',0),
(34,'shop','ticket_4','3f4b996eb44092565f9de753dee56b3d5f8ac926dd1c389f709e2377450d7d1a','ticket_4','stripeuk','acct_2/test','ozd2qj7powdwiltnebiphwv4dmntown3ayirm7pzcdxoz2hmyrka',2000,'EUR',NULL,NULL,0,NULL,0,1,4,'2027-01-08 07:22:05.845035',NULL,NULL,'ready',0,NULL,NULL,'send','2027-01-08 07:22:06.662443',NULL,'provider','2027-01-08 07:22:06.662443','bulk',NULL,0,NULL,NULL,0,0,0,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'2027-01-08 07:22:06.662443','2027-01-08 07:22:06.662443',NULL,'2027-01-08 07:22:06.666174',NULL,NULL,NULL,0,'',0),
(35,'shop','ticket_5','f510083753d93aaf00e8015250264e557bb7a06af7779094fd58e99fc3f6abf3','ticket_5','stripeuk','acct_2/test','t2e3bcizq7vrrui5pgr4qzesrebn2ewalyyyeb7cykpp5z5rvuva',2000,'EUR',NULL,NULL,0,NULL,0,1,4,'2027-01-08 07:22:05.845035',NULL,NULL,'ready',0,NULL,NULL,'send','2027-01-08 07:22:06.679242',NULL,'provider','2027-01-08 07:22:06.679242','bulk',NULL,0,NULL,NULL,0,0,0,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'2027-01-08 07:22:06.679242','2027-01-08 07:22:06.679242',NULL,'2027-01-08 07:22:06.684601',NULL,NULL,NULL,0,'',0),
(36,'shop','ticket_6','b921ca279501ff98d1d7bdccd84bef61ca792eb272f6fadee11faffde8db0aef','ticket_6','stripeuk','acct_2/test','a3txwrtulqbbweo44qzsdrq6um25jqxlpm7j2aedtyucx5n5477a',2000,'EUR',NULL,NULL,0,NULL,0,1,4,'2027-01-08 07:22:05.845035',NULL,NULL,'ready',0,NULL,NULL,'send','2027-01-08 07:22:06.689131',NULL,'provider','2027-01-08 07:22:06.689131','bulk',NULL,0,NULL,NULL,0,0,0,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'2027-01-08 07:22:06.689131','2027-01-08 07:22:06.689131',NULL,'2027-01-08 07:22:06.692476',NULL,NULL,NULL,0,'',0),
(37,'shop','ticket_7','901289b414e504419edcdf258e75e1f49f8315dd2948d10616189107676823c3','ticket_7','stripeuk','acct_2/test','f7i5b65ufwcjy4yn4wsd7ku4smzqhdohpxdctwdekaz7ojvioo5a',2000,'EUR',NULL,NULL,0,NULL,0,1,4,'2027-01-08 07:22:05.845035',NULL,NULL,'ready',0,NULL,NULL,'send','2027-01-08 07:22:06.701089',NULL,'provider','2027-01-08 07:22:06.701089','bulk',NULL,0,NULL,NULL,0,0,0,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'2027-01-08 07:22:06.701089','2027-01-08 07:22:06.701089',NULL,'2027-01-08 07:22:06.704852',NULL,NULL,NULL,0,'',0),
(38,'shop','ticket_8','15d7a3654233632413c4cff9837380c55acb99420a58dab7cdabb14574b93d8f','ticket_8','stripeuk','acct_2/test','z6z6gioph4lvw7ab5teheiui4lkxxigl6kpejwmu6pypfqju7lfa',2000,'EUR',NULL,NULL,0,NULL,0,1,4,'2027-01-08 07:22:05.845035',NULL,NULL,'ready',0,NULL,NULL,'send','2027-01-08 07:22:06.710779',NULL,'provider','2027-01-08 07:22:06.710779','bulk',NULL,0,NULL,NULL,0,0,0,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'2027-01-08 07:22:06.710779','2027-01-08 07:22:06.710779',NULL,'2027-01-08 07:22:06.714146',NULL,NULL,NULL,0,'',0),
(39,'shop','ticket_9','460dceac72923b83ddb8260e4af1564e23838def440ac1928427f9c9a68201d8','ticket_9','stripeuk','acct_2/test','2j7bhne3p5qcv5d64e53l7qsztvonl46ujkyxctam4tkjgeelx2a',2000,'EUR',NULL,NULL,0,NULL,0,1,4,'2027-01-08 07:22:05.845035',NULL,NULL,'ready',0,NULL,NULL,'send','2027-01-08 07:22:06.719576',NULL,'provider','2027-01-08 07:22:06.719576','bulk',NULL,0,NULL,NULL,0,0,0,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'2027-01-08 07:22:06.719576','2027-01-08 07:22:06.719576',NULL,'2027-01-08 07:22:06.724401',NULL,NULL,NULL,0,'',0),
(40,'shop','ticket_10','2e8f70a58ea8c295d525359f33928085eb336ea8ba017b076ed38263b1bcc0fa','ticket_10','stripeuk','acct_2/test','wmejvmzi3ha2o6maktmm6uwl2bozrdxkrjk6c36xlmkeapsbbzma',2000,'EUR',NULL,NULL,0,NULL,0,1,4,'2027-01-08 07:22:05.845035',NULL,NULL,'ready',0,NULL,NULL,'send','2027-01-08 07:22:06.733423',NULL,'provider','2027-01-08 07:22:06.733423','bulk',NULL,0,NULL,NULL,0,0,0,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'2027-01-08 07:22:06.733423','2027-01-08 07:22:06.733423',NULL,'2027-01-08 07:22:06.737962',NULL,NULL,NULL,0,'',0),
(41,'shop','crash_paid','7aea74b36c0bd171db79595406650593dda58ffb5c73eb3f6c2005cc7c55036f','crash_paid','stripe','acct_1/test','gypqowdihihy3nrvcqfhuvc7kwamykiwfvt4zna7v65qenhjeoma',3000,'EUR',NULL,NULL,0,NULL,0,0,NULL,NULL,NULL,NULL,'running',1,'ee59766c-5be3-3180-9570-d0938d0e650f','2027-01-08 07:22:37.853267','send','2027-01-08 07:22:06.826863',NULL,'provider','2027-01-08 07:22:06.826863','look_up',NULL,2,'2027-01-08 07:22:06.884616','Stripe-Version: 2026-07-29.dahlia\n\namount=3000&metadata[operation_key]=crash_paid&metadata[provider_key]=gypqowdihihy3nrvcqfhuvc7kwamykiwfvt4zna7v65qenhjeoma&payment_intent=pi_crash_paid',0,0,0,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'2027-01-08 07:22:06.826863','2027-01-08 07:22:06.884616',NULL,'2027-01-08 07:22:06.828897',NULL,NULL,NULL,0,'',0),
(42,'shop','crash_unpaid','111998d73d7ecaa417d738f24c8adafb988f27182c683207d06833a4f9f83f25','crash_unpaid','stripe','acct_1/test','zbdwnoxgewhipbi5rhbziasiuhq6njkprnjah3ezqpdey5ij5v5a',3000,'EUR',NULL,NULL,0,NULL,0,0,NULL,NULL,NULL,NULL,'running',1,'a44daec0-06ce-33c1-8635-4db0d92fa609','2027-01-08 07:22:37.898401','send','2027-01-08 07:22:06.866901',NULL,'provider','2027-01-08 07:22:06.866901','look_up',NULL,2,'2027-01-08 07:22:06.925993','Stripe-Version: 2026-07-29.dahlia\n\namount=3000&metadata[operation_key]=crash_unpaid&metadata[provider_key]=zbdwnoxgewhipbi5rhbziasiuhq6njkprnjah3ezqpdey5ij5v5a&payment_intent=pi_crash_unpaid',0,0,0,NULL,NULL,NULL,NULL,NULL,NULL,0,0,'2027-01-08 07:22:06.866901','2027-01-08 07:22:06.925993',NULL,'2027-01-08 07:22:06.868586',NULL,NULL,NULL,0,'',0);
DELETE FROM refund_transitions;
INSERT INTO refund_transitions (`id`,`job_id`,`attempt`,`from_state`,`to_state`,`cause`,`actor`,`reason`,`review_reason`,`at`) VALUES
(1,1,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:21:33.583185'),
(2,1,1,'ready','running','claimed','9938@host','send',NULL,'2027-01-08 07:21:34.911433'),
(3,1,1,'running','succeeded','completed','9938@host','re_0',NULL,'2027-01-08 07:21:35.765910'),
(4,2,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:21:36.047200'),
(5,2,1,'ready','running','claimed','9938@host','send',NULL,'2027-01-08 07:21:36.151452'),
(6,2,1,'running','succeeded','completed','9938@host','re_1',NULL,'2027-01-08 07:21:36.394017'),
(7,3,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:21:36.655395'),
(8,3,1,'ready','running','claimed','9938@host','send',NULL,'2027-01-08 07:21:36.723585'),
(9,3,1,'running','failed','failed','9938@host','expired_card',NULL,'2027-01-08 07:21:36.993973'),
(10,4,0,NULL,'failed','refused','caller shop','exceeds_refundable',NULL,'2027-01-08 07:21:37.268280'),
(11,5,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:21:37.372153'),
(12,5,1,'ready','running','claimed','9938@host','send',NULL,'2027-01-08 07:21:37.430535'),
(13,5,1,'running','succeeded','completed','9938@host','re_2',NULL,'2027-01-08 07:21:37.613508'),
(14,5,1,'succeeded','returned','returned','refund-fence','failed',NULL,'2027-01-08 07:21:37.941275'),
(15,6,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:21:38.179186'),
(16,6,1,'ready','running','claimed','9938@host','send',NULL,'2027-01-08 07:21:38.380946'),
(17,6,1,'running','succeeded','completed','9938@host','re_3',NULL,'2027-01-08 07:21:38.574616'),
(18,6,1,'succeeded','returned','returned','refund-fence','failed',NULL,'2027-01-08 07:21:38.781555'),
(19,6,1,'returned','returned','paid_another_way','operator, approved by second-operator','resolution 1',NULL,'2027-01-08 07:21:49.530343'),
(20,7,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:21:49.605156'),
(21,7,1,'ready','running','claimed','9938@host','send',NULL,'2027-01-08 07:21:49.672583'),
(22,7,1,'running','failed','failed','9938@host','expired_card',NULL,'2027-01-08 07:21:49.858568'),
(23,7,1,'failed','failed','paid_another_way','operator, approved by second-operator','resolution 2',NULL,'2027-01-08 07:21:50.259856'),
(24,8,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:21:50.319856'),
(25,8,1,'ready','running','claimed','9938@host','send',NULL,'2027-01-08 07:21:50.436878'),
(26,8,1,'running','ready','rescheduled','9938@host','send: not sent: the payment has changed since its check',NULL,'2027-01-08 07:21:50.730471'),
(27,8,2,'ready','running','claimed','9938@host','send',NULL,'2027-01-08 07:21:51.858180'),
(28,8,2,'running','manual_review','review','9938@host','not sent: refund re_4 of 30.00 EUR may have paid the same debt','refunded_outside','2027-01-08 07:21:51.918003'),
(29,8,2,'manual_review','failed','already_paid','operator, approved by second-operator','resolution 3',NULL,'2027-01-08 07:21:52.276791'),
(30,9,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:21:52.340992'),
(31,10,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:21:52.380394'),
(32,10,0,'ready','cancelled','cancelled','operator','not owed',NULL,'2027-01-08 07:21:52.583141'),
(33,11,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:21:52.756387'),
(34,11,1,'ready','running','claimed','9938@host','send',NULL,'2027-01-08 07:21:52.808160'),
(35,11,1,'running','succeeded','completed','9938@host','re_5',NULL,'2027-01-08 07:21:53.043508'),
(36,12,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:21:53.404265'),
(37,12,1,'ready','running','claimed','9938@host','send',NULL,'2027-01-08 07:21:53.468870'),
(38,12,1,'running','succeeded','completed','9938@host','re_7',NULL,'2027-01-08 07:21:53.591758'),
(39,13,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:21:54.937106'),
(40,13,1,'ready','running','claimed','9938@host','send',NULL,'2027-01-08 07:21:54.996706'),
(41,13,1,'running','manual_review','review','9938@host','declined (balance_insufficient); our request paid nothing','insufficient_balance','2027-01-08 07:21:55.120516'),
(42,14,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:21:55.223372'),
(43,14,1,'ready','running','claimed','9938@host','send',NULL,'2027-01-08 07:21:55.272130'),
(44,14,1,'running','manual_review','review','9938@host','declined (resource_missing); our request paid nothing','refused_for_now','2027-01-08 07:21:55.383555'),
(45,15,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:21:55.458954'),
(46,15,1,'ready','running','claimed','9938@host','send',NULL,'2027-01-08 07:21:55.506977'),
(47,15,1,'running','manual_review','review','9938@host','declined (unheard_of); our request paid nothing','refusal_unclear','2027-01-08 07:21:55.607849'),
(48,16,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:21:55.671407'),
(49,16,1,'ready','running','claimed','9938@host','send',NULL,'2027-01-08 07:21:55.740527'),
(50,16,1,'running','ready','rescheduled','9938@host','reconcile: not as requested: amount 30.01 EUR (re_9, succeeded)',NULL,'2027-01-08 07:21:55.880591'),
(51,16,2,'ready','running','claimed','9938@host','reconcile',NULL,'2027-01-08 07:21:55.997435'),
(52,16,2,'running','manual_review','review','9938@host','not as requested: amount 30.01 EUR (re_9, succeeded)','amount_mismatch','2027-01-08 07:21:56.183574'),
(53,17,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:21:56.289769'),
(54,17,1,'ready','running','claimed','9938@host','send',NULL,'2027-01-08 07:21:56.334720'),
(55,17,1,'running','manual_review','review','9938@host','not sent: the provider has captured 80.00 EUR, but the payment is registered with 100.00 EUR','captured_less','2027-01-08 07:21:56.396628'),
(56,18,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:21:56.509382'),
(57,18,1,'ready','running','claimed','9938@host','send',NULL,'2027-01-08 07:21:56.559817'),
(58,18,1,'running','ready','rescheduled','9938@host','send: not sent: the payment has changed since its check',NULL,'2027-01-08 07:21:56.688474'),
(59,18,2,'ready','running','claimed','9938@host','send',NULL,'2027-01-08 07:21:57.772690'),
(60,18,2,'running','manual_review','review','9938@host','not sent: refund re_10 of 30.00 EUR may have paid the same debt','refunded_outside','2027-01-08 07:21:57.819608'),
(61,19,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:21:57.905117'),
(62,19,1,'ready','running','claimed','9938@host','send',NULL,'2027-01-08 07:21:57.969240'),
(63,19,1,'running','ready','rescheduled','9938@host','send: not sent: the payment has changed since its check',NULL,'2027-01-08 07:21:58.078621'),
(64,19,2,'ready','running','claimed','9938@host','send',NULL,'2027-01-08 07:21:59.134235'),
(65,19,2,'running','manual_review','review','9938@host','not sent: refund re_11 of 30.00 EUR may have paid the same debt','refunded_outside','2027-01-08 07:21:59.198811'),
(66,20,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:21:59.388763'),
(67,21,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:21:59.444108'),
(68,21,1,'ready','running','claimed','9938@host','send',NULL,'2027-01-08 07:21:59.499068'),
(69,21,1,'running','ready','rescheduled','9938@host','reconcile: pending at the provider: pending',NULL,'2027-01-08 07:21:59.685100'),
(70,22,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:21:59.783768'),
(71,22,1,'ready','running','claimed','9938@host','send',NULL,'2027-01-08 07:21:59.846844'),
(72,21,2,'ready','running','claimed','9938@host','reconcile',NULL,'2027-01-08 07:21:59.905947'),
(73,22,1,'running','ready','rescheduled','9938@host','send: not sent: refund re_0 of 30.00 EUR was reported for this payment, and is not confirmed yet',NULL,'2027-01-08 07:21:59.930191'),
(74,21,2,'running','ready','rescheduled','9938@host','reconcile: pending at the provider: pending',NULL,'2027-01-08 07:22:00.044656'),
(75,22,2,'ready','running','claimed','9938@host','send',NULL,'2027-01-08 07:22:01.077193'),
(76,22,2,'running','manual_review','review','9938@host','not sent: refund re_0 of 30.00 EUR may have paid the same debt','refunded_outside','2027-01-08 07:22:01.142064'),
(77,22,2,'manual_review','ready','both_owed','operator, approved by second-operator','resolution 8',NULL,'2027-01-08 07:22:01.387011'),
(78,23,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:22:01.443993'),
(79,24,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:22:01.498026'),
(80,24,0,'ready','cancelled','cancelled','caller shop','no send was begun',NULL,'2027-01-08 07:22:01.528606'),
(81,25,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:22:01.566625'),
(82,26,0,NULL,'ready','accepted','operator',NULL,NULL,'2027-01-08 07:22:01.737049'),
(83,27,0,NULL,'succeeded','declared','caller shop',NULL,NULL,'2027-01-08 07:22:01.945177'),
(84,28,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:22:02.037896'),
(85,29,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:22:03.251721'),
(86,29,1,'ready','running','claimed','9938@host','send',NULL,'2027-01-08 07:22:03.368494'),
(87,29,1,'running','succeeded','completed','9938@host','re_13',NULL,'2027-01-08 07:22:03.537330'),
(88,30,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:22:05.417722'),
(89,30,0,'ready','cancelled','cancelled','batch 3','no send was begun',NULL,'2027-01-08 07:22:05.535364'),
(90,31,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:22:06.637487'),
(91,32,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:22:06.645192'),
(92,33,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:22:06.652424'),
(93,34,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:22:06.662443'),
(94,35,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:22:06.679242'),
(95,36,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:22:06.689131'),
(96,37,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:22:06.701089'),
(97,38,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:22:06.710779'),
(98,39,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:22:06.719576'),
(99,40,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:22:06.733423'),
(100,41,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:22:06.826863'),
(101,41,1,'ready','running','claimed','9938@host','send',NULL,'2027-01-08 07:22:06.853267'),
(102,42,0,NULL,'ready','accepted','caller shop',NULL,NULL,'2027-01-08 07:22:06.866901'),
(103,42,1,'ready','running','claimed','9938@host','send',NULL,'2027-01-08 07:22:06.898401');
DELETE FROM review_resolutions;
INSERT INTO review_resolutions (`id`,`caller`,`payment_id`,`provider`,`job_id`,`attempt`,`request_hash`,`version`,`status`,`resolution`,`effect`,`effect_kind`,`effect_minor`,`effect_currency`,`outflow_id`,`case_id`,`dispute_id`,`evidence`,`reason`,`provider_refund_id`,`moved_minor`,`moved_currency`,`proposed_by`,`proposed_at`,`approved_by`,`approved_at`,`applied_at`,`newest_id_shown_to_approver`,`content_since`,`to_caller`) VALUES
(1,'shop','returned_payout',NULL,6,1,'022305fd2a7fd2b9f343e19509355110eacd087f7e70ff24e809bb38b1095fca','a3de9742e852b74bd991469cc72b9a55','applied','paid_another_way','close 30.00 EUR','close',3000,'EUR',NULL,NULL,NULL,'ticket','seen',NULL,NULL,NULL,'operator','2027-01-08 07:21:49.121839','second-operator','2027-01-08 07:21:49.547871','2027-01-08 07:21:49.547871',NULL,'2027-01-08 07:21:49.129204',NULL),
(2,'shop','manual_payout',NULL,7,1,'dd781f1f39493d89e098d95cf61f4492a99c0aad1a18e2b16eb4d1b5cf1039d0','cccf5418f6b62e7e7bb6e49b4f5f4b1c','applied','paid_another_way','close 30.00 EUR','close',3000,'EUR',NULL,NULL,NULL,'ticket','seen',NULL,NULL,NULL,'operator','2027-01-08 07:21:50.049101','second-operator','2027-01-08 07:21:50.269574','2027-01-08 07:21:50.269574',NULL,'2027-01-08 07:21:50.049817',NULL),
(3,'shop','already_paid',NULL,8,2,'1531305f50730f72189c5c3a4b7a18560b3da598a5a9bcb08db9fd93253774ea','8380c0614721a6ce69507b0290781bde','applied','already_paid','close 30.00 EUR','close',3000,'EUR',7,NULL,NULL,'ticket','seen',NULL,NULL,NULL,'operator','2027-01-08 07:21:52.155927','second-operator','2027-01-08 07:21:52.283641','2027-01-08 07:21:52.283641',NULL,'2027-01-08 07:21:52.156508',NULL),
(4,'shop','needs_approval',NULL,9,0,'67869e0476ef32d460a521a3db32456bcd54cafcde9a5d4f17064c6eca41e361','','requested','send','send 70.00 EUR',NULL,NULL,NULL,NULL,NULL,NULL,'payment pi_needs_approval at stripe, account acct_1/test','',NULL,NULL,NULL,'caller shop','2027-01-08 07:21:52.340992',NULL,NULL,NULL,NULL,'2027-01-08 07:21:52.350224',NULL),
(5,'shop','not_approved',NULL,10,0,'eb368ff306448df04d06f5c3e2996790dbc4828ea77f628fda1fbf390481f6a8','','rejected','send','send 70.00 EUR',NULL,NULL,NULL,NULL,NULL,NULL,'payment pi_not_approved at stripe, account acct_1/test','',NULL,NULL,NULL,'caller shop','2027-01-08 07:21:52.380394',NULL,NULL,NULL,NULL,'2027-01-08 07:21:52.388367',NULL),
(6,'shop','accepted_case',NULL,NULL,NULL,'67a1d0308e8883a2d3905cbc5cba8cbfd18f37e9751c23815405a8887ae4e031','b1db03c57bad44b01838aca4a0c570d9','applied','accept_difference','accept 30.00 EUR','accept',3000,'EUR',NULL,4,NULL,'ticket','goodwill',NULL,NULL,NULL,'operator','2027-01-08 07:21:54.153840','second-operator','2027-01-08 07:21:54.219876','2027-01-08 07:21:54.219876',NULL,'2027-01-08 07:21:54.154447',NULL),
(7,'shop','proposed',NULL,19,2,'9426accf55c4b7a51947def773a0fb575132cdca2cf7a7494301f597c9d7c6e3','fac9d0b5455e40a6c7015024abf452d0','waiting','both_owed','send 30.00 EUR','send',3000,'EUR',NULL,NULL,NULL,'ticket','seen',NULL,NULL,NULL,'operator','2027-01-08 07:21:59.326178',NULL,NULL,NULL,NULL,'2027-01-08 07:21:59.326757',NULL),
(8,'shop','both_owed',NULL,22,2,'ce6a13b38af236a453d242c18400fc791c4eb691cb6d8b6076f85e78cea473be','64702f3fe642e9d6573b76fcdaa3ee96','applied','both_owed','send 30.00 EUR','send',3000,'EUR',NULL,NULL,NULL,'ticket','seen',NULL,NULL,NULL,'operator','2027-01-08 07:22:01.311046','second-operator','2027-01-08 07:22:01.401926','2027-01-08 07:22:01.401926',NULL,'2027-01-08 07:22:01.316924',NULL),
(9,'shop','approved',NULL,25,0,'ac7b03f04f628699380af73d27f3b763068b5a27efd4bf059aa143cbf7679944','','applied','send','send 70.00 EUR',NULL,NULL,NULL,NULL,NULL,NULL,'payment pi_approved at stripeuk, account acct_2/test','',NULL,NULL,NULL,'caller shop','2027-01-08 07:22:01.566625','second-operator','2027-01-08 07:22:01.680274','2027-01-08 07:22:01.680274',0,'2027-01-08 07:22:01.582155',NULL),
(10,'shop','by_operator',NULL,26,0,'3981d873ddbbffa950cfe752bafc3fa8451865ed53a4ec39f8ef38a6adbcb833','','applied','send','send 30.00 EUR',NULL,NULL,NULL,NULL,NULL,NULL,'payment pi_by_operator at stripeuk, account acct_2/test','missing part',NULL,NULL,NULL,'operator','2027-01-08 07:22:01.737049','second-operator','2027-01-08 07:22:01.819206','2027-01-08 07:22:01.819206',0,'2027-01-08 07:22:01.747564',NULL);
DELETE FROM settlement_files;
INSERT INTO settlement_files (`id`,`provider`,`provider_account`,`sha256`,`format`,`name`,`refund_lines`,`period_from`,`period_until`,`ignored_warning`,`skipped_rows`,`uploaded_by`,`uploaded_at`,`lines_done`,`progress_at`,`stored_at`,`compared_at`,`open_differences`,`count_due_at`) VALUES
(1,'stripe','acct_1/test','9a903330c546d736c6119570e9f7a6380fe61b26cb8d07b226d3ec6a36bc94bc','plain','day.csv',2,NULL,NULL,NULL,NULL,'operator','2027-01-08 07:21:54.320263',2,'2027-01-08 07:21:54.402900','2027-01-08 07:21:54.352129','2027-01-08 07:21:54.415151',1,'2027-01-08 07:22:54.442185');
DELETE FROM settlement_lines;
INSERT INTO settlement_lines (`file_id`,`line`,`provider_refund_id`,`provider_key`,`provider_payment_ids`,`entry`,`status`,`amount_minor`,`currency`,`may_be_converted`,`at`) VALUES
(1,2,'re_0',NULL,'','','succeeded',3000,'EUR',0,NULL),
(1,3,'re_unknown',NULL,'','','succeeded',500,'EUR',0,NULL);
DELETE FROM suspect_answers;
INSERT INTO suspect_answers (`id`,`caller`,`payment_id`,`job_id`,`outflow_id`,`other_job_id`,`paid`,`at`) VALUES
(1,'shop','already_paid',8,7,NULL,1,'2027-01-08 07:21:52.296430'),
(2,'shop','both_owed',22,17,NULL,0,'2027-01-08 07:22:01.403270');
