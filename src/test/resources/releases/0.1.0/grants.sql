GRANT SELECT, INSERT, UPDATE (provider, provider_account, provider_payment_id, currency, captured_minor, id_corrected_at,
reserved_minor, refunded_minor, outside_minor, excess_minor, marked_disputed, dispute_open, read_due_at, read_version, first_refused_at, plain) ON `${schema}`.payments TO ${accounts};
GRANT SELECT, INSERT, UPDATE (state, next_action, attempt, claim_id, lease_until, next_run_at, first_sent_at, sent_request,
provider_refund_id, pending_reason, review_reason, failure_code, moved_minor, moved_currency, refused, ended_unpaid,
lane, wake_at, permits, provider_key, key_renewed_after_attempt, waits_for, waiting_since,
not_before, doubt_cleared_epoch, cancel_requested, updated_at, closed_at) ON `${schema}`.refund_jobs TO ${accounts};
GRANT SELECT, INSERT, UPDATE ON `${schema}`.refund_attempts TO ${accounts};
GRANT SELECT, INSERT ON `${schema}`.refund_transitions TO ${accounts};
GRANT SELECT, INSERT, UPDATE (sha256, state, pause, note, line_count, checked_lines, accepted_lines, cancelled_lines, runner, runner_until,
totals, needs_approval, digest, approved_by, started_at, epoch, on_trial, trial_until, changed_by, changed_at, ended_at), DELETE ON `${schema}`.batches TO ${accounts};
GRANT SELECT, INSERT, DELETE ON `${schema}`.batch_lines TO ${accounts};
GRANT SELECT, INSERT, UPDATE (verdict, code, message) ON `${schema}`.batch_verdicts TO ${accounts};
GRANT SELECT, INSERT ON `${schema}`.provider_observations TO ${accounts};
GRANT SELECT, INSERT, UPDATE (lines_done, progress_at, stored_at, compared_at) ON `${schema}`.settlement_files TO ${accounts};
GRANT SELECT, INSERT ON `${schema}`.settlement_lines TO ${accounts};
GRANT SELECT, INSERT ON `${schema}`.settlement_explanations TO ${accounts};
GRANT SELECT, INSERT ON `${schema}`.observation_matches TO ${accounts};
GRANT SELECT, INSERT, DELETE ON `${schema}`.unread_evidence TO ${accounts};
GRANT SELECT, INSERT, UPDATE ON `${schema}`.outflows TO ${accounts};
GRANT SELECT, INSERT, UPDATE, DELETE ON `${schema}`.read_requests TO ${accounts};
GRANT SELECT, INSERT, UPDATE (accepted), DELETE ON `${schema}`.cases TO ${accounts};
GRANT SELECT, INSERT ON `${schema}`.suspect_answers TO ${accounts};
GRANT SELECT, INSERT, UPDATE, DELETE ON `${schema}`.outbox_events TO ${accounts};
GRANT SELECT, INSERT, UPDATE (version, status, approved_by, approved_at, applied_at, newest_id_shown_to_approver) ON `${schema}`.review_resolutions TO ${accounts};
GRANT SELECT, INSERT, UPDATE ON `${schema}`.provider_controls TO ${accounts};
GRANT SELECT, INSERT, UPDATE ON `${schema}`.database_identity TO ${accounts};
GRANT SELECT, INSERT ON `${schema}`.lost_periods TO ${accounts};
GRANT SELECT, INSERT, UPDATE ON `${schema}`.closed_webhook_gaps TO ${accounts};
GRANT SELECT, INSERT, UPDATE ON `${schema}`.heartbeats TO ${accounts};
GRANT SELECT, INSERT, DELETE ON `${schema}`.request_nonces TO ${accounts};
GRANT SELECT, INSERT, UPDATE ON `${schema}`.daily_totals TO ${accounts};
GRANT SELECT, INSERT, UPDATE, DELETE ON `${schema}`.SPRING_SESSION TO ${accounts};
GRANT SELECT, INSERT, UPDATE, DELETE ON `${schema}`.SPRING_SESSION_ATTRIBUTES TO ${accounts};
GRANT SELECT, INSERT, UPDATE (roles, issued_at) ON `${schema}`.sso_accounts TO ${accounts};
GRANT SELECT ON `${schema}`.flyway_schema_history TO ${accounts};
GRANT SELECT ON `${schema}`.database_id TO ${accounts};
GRANT SELECT, INSERT, UPDATE ON `${schema}`.dispute_reports TO ${accounts};
GRANT SELECT, INSERT ON `${schema}`.dismissed_orphans TO ${accounts};
GRANT SELECT, INSERT, UPDATE ON `${schema}`.provider_rate_limits TO ${accounts};
GRANT SELECT, INSERT ON `${schema}`.operator_actions TO ${accounts};
GRANT EXECUTE ON PROCEDURE `${schema}`.erase_refund_jobs TO ${accounts};
GRANT EXECUTE ON PROCEDURE `${schema}`.erase_provider_observations TO ${accounts};
GRANT EXECUTE ON PROCEDURE `${schema}`.erase_review_resolutions TO ${accounts};
GRANT EXECUTE ON PROCEDURE `${schema}`.erase_operator_actions TO ${accounts};
GRANT EXECUTE ON PROCEDURE `${schema}`.erase_settlement_explanations TO ${accounts};
GRANT EXECUTE ON PROCEDURE `${schema}`.erase_batches TO ${accounts};
GRANT EXECUTE ON PROCEDURE `${schema}`.erase_batch_lines TO ${accounts};
