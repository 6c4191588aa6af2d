GRANT SELECT, INSERT, UPDATE (provider, provider_account, provider_payment_id, seller, currency, captured_minor, id_corrected_at,
second_id, id_from_file, amount_from_file, provider_limit_minor, unrefundable_minor,
reserved_minor, refunded_minor, external_minor, excess_minor, marked_disputed, dispute_open, read_due_at, read_version,
only_ordinary_refunds, can_sum_refunds, registered_provider_id) ON `${schema}`.payments TO ${accounts};
GRANT SELECT, INSERT, UPDATE (state, next_action, attempt, claim_id, lease_until, next_run_at, first_sent_at, sent_request,
provider_refund_id, pending_reason, review_reason, failure_code, moved_minor, moved_currency, rejected, ended_unpaid, seen_minor,
lane, wake_at, permits, provider_key, key_renewed_after_attempt, waits_for, waiting_since,
not_before, without_reversal, updated_at, closed_at) ON `${schema}`.refund_jobs TO ${accounts};
GRANT SELECT, INSERT, UPDATE ON `${schema}`.refund_attempts TO ${accounts};
GRANT SELECT, INSERT ON `${schema}`.refund_transitions TO ${accounts};
GRANT SELECT, INSERT, DELETE ON `${schema}`.metadata_index TO ${accounts};
GRANT SELECT, INSERT ON `${schema}`.payment_aliases TO ${accounts};
GRANT SELECT, INSERT ON `${schema}`.captures TO ${accounts};
GRANT SELECT, INSERT, UPDATE (sha256, state, pause, note, line_count, checked_lines, accepted_lines, runner, runner_until,
totals, needs_approval, digest, approved_by, started_at, on_trial, changed_by, changed_at, ended_at,
unhandled_lines, check_retry_at, confirmed_warnings, source_line, needs_count, handled_until,
corrects_id, replaced_by, outdated_by, updated_lines), DELETE ON `${schema}`.batches TO ${accounts};
GRANT SELECT, INSERT, DELETE ON `${schema}`.batch_lines TO ${accounts};
GRANT SELECT, INSERT, DELETE ON `${schema}`.waiting_files TO ${accounts};
GRANT SELECT, INSERT, UPDATE (verdict, code, message, warnings, payment_id, waiting_at, fixed_in_batch, fixed_in_line, handled_at) ON `${schema}`.batch_verdicts TO ${accounts};
GRANT SELECT, INSERT ON `${schema}`.provider_observations TO ${accounts};
GRANT SELECT, INSERT, UPDATE (lines_done, progress_at, stored_at, compared_at, open_differences, count_due_at) ON `${schema}`.settlement_files TO ${accounts};
GRANT SELECT, INSERT ON `${schema}`.settlement_lines TO ${accounts};
GRANT SELECT, INSERT ON `${schema}`.settlement_explanations TO ${accounts};
GRANT SELECT, INSERT ON `${schema}`.observation_matches TO ${accounts};
GRANT SELECT, INSERT, DELETE ON `${schema}`.unread_evidence TO ${accounts};
GRANT SELECT, INSERT, UPDATE ON `${schema}`.outflows TO ${accounts};
GRANT SELECT, INSERT ON `${schema}`.money_movements TO ${accounts};
GRANT SELECT, INSERT, UPDATE, DELETE ON `${schema}`.read_requests TO ${accounts};
GRANT SELECT, INSERT, UPDATE (accepted), DELETE ON `${schema}`.cases TO ${accounts};
GRANT SELECT, INSERT, UPDATE (waived) ON `${schema}`.operation_keys TO ${accounts};
GRANT SELECT, INSERT, UPDATE, DELETE ON `${schema}`.rejected_requests TO ${accounts};
GRANT SELECT, INSERT, UPDATE ON `${schema}`.conflicting_requests TO ${accounts};
GRANT SELECT, INSERT, UPDATE, DELETE ON `${schema}`.outbox_events TO ${accounts};
GRANT SELECT, INSERT, UPDATE (version, status, approved_by, approved_at, applied_at) ON `${schema}`.review_resolutions TO ${accounts};
GRANT SELECT, INSERT, UPDATE ON `${schema}`.provider_controls TO ${accounts};
GRANT SELECT, INSERT, UPDATE ON `${schema}`.provider_hosts TO ${accounts};
GRANT SELECT, INSERT, UPDATE ON `${schema}`.recovery_state TO ${accounts};
GRANT SELECT, INSERT, UPDATE ON `${schema}`.heartbeats TO ${accounts};
GRANT SELECT, INSERT, DELETE ON `${schema}`.request_nonces TO ${accounts};
GRANT SELECT, INSERT, UPDATE ON `${schema}`.daily_totals TO ${accounts};
GRANT SELECT, INSERT, UPDATE ON `${schema}`.daily_totals_alone TO ${accounts};
GRANT SELECT, INSERT ON `${schema}`.acts_alone TO ${accounts};
GRANT SELECT, INSERT, UPDATE, DELETE ON `${schema}`.SPRING_SESSION TO ${accounts};
GRANT SELECT, INSERT, UPDATE, DELETE ON `${schema}`.SPRING_SESSION_ATTRIBUTES TO ${accounts};
GRANT SELECT, INSERT, UPDATE, DELETE ON `${schema}`.desk_forms TO ${accounts};
GRANT SELECT, INSERT, UPDATE (roles, issued_at) ON `${schema}`.sso_accounts TO ${accounts};
GRANT SELECT ON `${schema}`.flyway_schema_history TO ${accounts};
GRANT SELECT ON `${schema}`.database_id TO ${accounts};
GRANT SELECT, INSERT, UPDATE ON `${schema}`.dispute_reports TO ${accounts};
GRANT SELECT, INSERT, UPDATE ON `${schema}`.announced_entries TO ${accounts};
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
