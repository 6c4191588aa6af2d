package dev.refundfence.engine.db;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.books.PaymentTables;
import dev.refundfence.engine.fence.MetadataIndex;
import dev.refundfence.engine.types.OutcomeKind;
import dev.refundfence.engine.types.WaitsFor;
import dev.refundfence.refund.Fence;
import dev.refundfence.services.DatabaseServer;
import dev.refundfence.services.SchemaAccess;
import dev.refundfence.sql.StatementRefusedException;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("service")
class SchemaTest {
    static StoreFixture store;

    @BeforeAll
    static void migrate() {
        store = StoreFixture.on(DatabaseServer.shared());
    }

    @AfterAll
    static void close() {
        store.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "UPDATE refund_transitions SET actor = 'me'",
                "DELETE FROM refund_transitions",
                "UPDATE provider_observations SET outcome = 'succeeded'",
                "DELETE FROM provider_observations",
                "UPDATE observation_matches SET job_id = 1",
                "DELETE FROM observation_matches",
                "UPDATE settlement_files SET uploaded_by = 'me'",
                "UPDATE settlement_lines SET amount_minor = 1",
                "DELETE FROM settlement_lines",
                "DELETE FROM settlement_explanations",
                "DELETE FROM refund_jobs",
                "DELETE FROM payments",
                "DELETE FROM outflows",
                "UPDATE cases SET digest = 'x'",
                "UPDATE suspect_answers SET paid = TRUE",
                "DELETE FROM suspect_answers",
                "DELETE FROM lost_periods",
                "UPDATE payments SET caller = 'x'",
                "UPDATE payments SET payment_id = 'x'",
                "UPDATE refund_jobs SET amount_minor = 1",
                "UPDATE refund_jobs SET payment_id = 'x'",
                "UPDATE review_resolutions SET moved_minor = 1",
                "UPDATE refund_jobs SET reason = 'forged'",
                "UPDATE refund_jobs SET metadata = '{}'",
                "UPDATE refund_jobs SET content_since = NULL",
                "UPDATE provider_observations SET payload = 'forged'",
                "UPDATE provider_observations SET amount_minor = 1",
                "UPDATE review_resolutions SET evidence = 'forged'",
                "UPDATE operator_actions SET reason = 'forged'",
                "DELETE FROM operator_actions",
                "UPDATE settlement_explanations SET reason = 'forged'",
                "UPDATE batch_lines SET cells = 'forged'",
                "DROP PROCEDURE erase_provider_observations",
                "CREATE PROCEDURE forge() UPDATE provider_observations SET payload = 'forged'",
                "DROP TABLE refund_transitions",
                "UPDATE flyway_schema_history SET success = 0"
            })
    void application_is_refused_what_would_change_the_records(String statement) {
        assertThatThrownBy(() -> store.rows.execute(statement))
                .isInstanceOf(StatementRefusedException.class)
                .hasMessageContaining("denied");
    }

    @Test
    void migrating_again_changes_nothing_and_works_with_a_single_user() {
        DatabaseLogin migrating =
                new DatabaseLogin(store.access.url(), store.access.migrationUser(), store.access.migrationPassword());
        assertThatCode(() -> Schema.migrate(migrating, store.access.user(), List.of("%")))
                .doesNotThrowAnyException();
        assertThatCode(() -> Schema.migrate(migrating, null, List.of("%"))).doesNotThrowAnyException();
        assertThatCode(() -> Schema.migrate(migrating, migrating.user(), List.of("%")))
                .doesNotThrowAnyException();
    }

    @Test
    void url_names_its_schema() {
        assertThat(Schema.schemaNameIn("jdbc:mysql://h:3306/refunds?a=b/c")).isEqualTo("refunds");
        assertThat(Schema.schemaNameIn("jdbc:mysql://h/refunds")).isEqualTo("refunds");
        assertThatThrownBy(() -> Schema.schemaNameIn("jdbc:mysql://h:3306/?a=b"))
                .hasMessageContaining("must name a schema");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "ck_refund_jobs_amount|amount_minor = 0",
                "ck_refund_jobs_attempt|attempt = -1",
                "ck_refund_jobs_state|state = 'lost'",
                "ck_refund_jobs_next_action|next_action = 'wait'",
                "ck_refund_jobs_claim|state = 'running'",
                "ck_refund_jobs_claim|claim_id = 'x'",
                "ck_refund_jobs_claim|lease_until = UTC_TIMESTAMP(6)",
                "ck_refund_jobs_claim|claim_id = 'x', lease_until = UTC_TIMESTAMP(6)",
                "ck_refund_jobs_success_has_its_refund|state = 'succeeded', closed_at = UTC_TIMESTAMP(6)",
                "ck_refund_jobs_review_has_its_reason|state = 'manual_review'",
                "ck_refund_jobs_review_has_its_reason|review_reason = 'outcome_unknown'",
                "ck_refund_jobs_closed_has_its_time|state = 'failed'",
                "ck_refund_jobs_closed_has_its_time|closed_at = UTC_TIMESTAMP(6)",
            })
    void check_of_a_refund_refuses_what_the_table_of_transitions_does_not_have(String check, String change) {
        long job = store.accepted();
        assertThatThrownBy(() -> store.asOwner("UPDATE refund_jobs SET " + change + " WHERE id = " + job))
                .isInstanceOf(StatementRefusedException.class)
                .hasMessageContaining(check);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "ck_payments_captured|captured_minor = 0",
                "ck_payments_no_negative_part|reserved_minor = -1",
                "ck_payments_not_over_refunded|reserved_minor = 5000, refunded_minor = 5001",
            })
    void check_of_a_payment_refuses_an_impossible_balance(String check, String change) {
        String payment = store.payment();
        assertThatThrownBy(
                        () -> store.asOwner("UPDATE payments SET " + change + " WHERE payment_id = '" + payment + "'"))
                .isInstanceOf(StatementRefusedException.class)
                .hasMessageContaining(check);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "ck_outflows_kind|kind = 'gift'",
                "ck_outflows_state|state = 'lost'",
                "ck_outflows_amount|amount_minor = -1",
                "ck_outflows_refund_has_its_payment|payment_id = NULL",
            })
    void check_of_an_outflow_refuses_an_impossible_row(String check, String change) {
        long job = store.closedAsSucceeded().jobId();
        assertThatThrownBy(() -> store.asOwner("UPDATE outflows SET " + change + " WHERE job_id = " + job))
                .isInstanceOf(StatementRefusedException.class)
                .hasMessageContaining(check);
    }

    @Test
    void owner_of_a_schema_is_distinguished_from_the_restricted_user_also_before_there_are_tables() {
        assertThat(new DatabaseChecks(store.transactions, store.login()).isUserDeniedDeletingReplies())
                .isTrue();
        assertThat(new DatabaseChecks(store.transactions, store.login()).hasExtraGrants())
                .isFalse();
        for (SchemaAccess access : List.of(store.access, store.server.freshSchema())) {
            DatabaseLogin owner = new DatabaseLogin(access.url(), access.migrationUser(), access.migrationPassword());
            try (var pool = Databases.pool(owner, "owner", 1)) {
                assertThat(new DatabaseChecks(new Transactions(pool), owner).isUserDeniedDeletingReplies())
                        .isFalse();
            }
        }
    }

    @Test
    void version_2_waits_for_stopped_instances_and_then_brings_the_old_rows_up_to_date() {
        try (StoreFixture old = StoreFixture.on(DatabaseServer.shared())) {
            long callers = old.closedAsFailed().jobId();
            long operators = old.closedAsFailed().jobId();
            long single = old.closedAsFailed().jobId();
            long cancelled = cancelledOperatorsRefund(old, "NULL");
            long rejected = cancelledOperatorsRefund(old, "'rejected'");
            Fence answered = old.sending();
            old.answered(answered, NextAction.SEND, StoreFixture.succeeded(answered));
            old.asOwner(
                    "UPDATE refund_jobs SET requested_by = 'ann' WHERE id IN (%d, %d)".formatted(operators, single));
            old.asOwner("UPDATE refund_attempts SET outcome = NULL WHERE job_id = " + answered.jobId());
            old.asOwner(
                    "ALTER TABLE provider_controls DROP COLUMN slowed_until, DROP COLUMN breaker_opened_at,"
                            + " DROP COLUMN breaker_failed_probes, DROP COLUMN breaker_probe_at, DROP COLUMN breaker_probe_job_id");
            old.asOwner("""
                    INSERT INTO batches (id, caller, name, header, format, state, line_count, checked_lines, accepted_lines, totals,
                        needs_approval, created_at, changed_by, changed_at)
                    VALUES (1, 'shop', 'a.csv', '[]', ',', 'running', 4, 4, 1, '[]', FALSE, NOW(), 'shop', NOW())""");
            old.asOwner("""
                    INSERT INTO batch_verdicts (batch_id, line, verdict, payment_id, provider) VALUES (1, 1, 'ready', 'a', 'ledger'),
                        (1, 2, 'ready', 'b', 'ledger'), (1, 3, 'refused', 'c', 'ledger'), (1, 4, 'refused', NULL, NULL)""");
            old.asOwner("DROP TABLE waiting_files");
            old.asOwner("DROP TABLE commit_counters");
            old.asOwner("DROP TABLE acts_alone, daily_totals_alone");
            old.asOwner("DROP TABLE announced_entries");
            old.asOwner("ALTER TABLE settlement_files DROP COLUMN open_differences, DROP COLUMN count_due_at");
            old.asOwner("DROP TABLE metadata_index, payment_aliases");
            old.asOwner("ALTER TABLE review_resolutions DROP COLUMN to_caller");
            old.asOwner(
                    "UPDATE refund_jobs SET metadata = JSON_OBJECT('e.Mail', ' Zoë@Example.com', 'n', '7') WHERE id = "
                            + callers);
            old.asOwner("ALTER TABLE database_identity DROP COLUMN server_changed_at, DROP COLUMN moves");
            old.asOwner("ALTER TABLE heartbeats DROP COLUMN server, DROP COLUMN written_off_at");
            old.asOwner("ALTER TABLE closed_webhook_gaps DROP COLUMN closed_at");
            old.asOwner("""
                    INSERT INTO batches (id, caller, name, header, format, state, line_count, checked_lines, totals, needs_approval,
                        digest, created_at, changed_by, changed_at)
                    VALUES (2, 'shop', 'b.csv', '[]', ',', 'checked', 1, 1, '[]', FALSE, 'old', NOW(), 'shop', NOW())""");
            old.asOwner("INSERT INTO batch_verdicts (batch_id, line, verdict) VALUES (2, 1, 'ready')");
            old.asOwner("""
                    ALTER TABLE batches DROP COLUMN pays_repeats, DROP COLUMN source_id, DROP COLUMN first_uploaded_at,
                        DROP COLUMN source_line, DROP COLUMN recount_line, DROP COLUMN recount_unpaid, DROP COLUMN counted_failures""");
            old.asOwner("ALTER TABLE batch_verdicts DROP COLUMN first_asked_at, DROP COLUMN shown_outside_minor");
            old.asOwner("ALTER TABLE refund_jobs DROP COLUMN first_asked_at, DROP COLUMN confirmed_outside_minor");
            old.asOwner("""
                    ALTER TABLE refund_jobs DROP COLUMN provider_fields, DROP COLUMN sends_metadata, DROP COLUMN sent_fields_hash,
                        DROP COLUMN without_reversal""");
            old.asOwner("CREATE PROCEDURE erase_refund_jobs(row_id BIGINT) DO row_id");
            old.asOwner("UPDATE refund_jobs SET batch_id = 1, uploaded_at = created_at WHERE id IN (%d, %d)"
                    .formatted(callers, operators));
            old.asOwner("""
                    INSERT INTO batch_lines (batch_id, line, file_line, cells, operation_key, fingerprint, request)
                    SELECT 1, id, id, '[]', operation_key, '', CONCAT('{"amountMinor":', IF(id = %d, 'null', '100'), '}')
                    FROM refund_jobs WHERE batch_id = 1""".formatted(callers));
            old.asOwner(
                    "ALTER TABLE batches DROP COLUMN unhandled_lines, DROP COLUMN check_retry_at, DROP COLUMN handled_at, ADD COLUMN trial_until DATETIME(6)");
            old.asOwner("DROP INDEX ix_batch_verdicts_waiting ON batch_verdicts");
            old.asOwner("ALTER TABLE batch_verdicts DROP COLUMN waiting_at, DROP COLUMN seen_money");
            old.asOwner("DELETE FROM flyway_schema_history WHERE version = '2'");
            old.asOwner(
                    "INSERT INTO heartbeats (instance, beat, at) VALUES ('old', 1, UTC_TIMESTAMP() + INTERVAL 1 HOUR)");
            var owner = new DatabaseLogin(old.access.url(), old.access.migrationUser(), old.access.migrationPassword());

            old.asOwner("REPLACE INTO database_seal (id, sealed_at) VALUES (1, UTC_TIMESTAMP())");
            assertThatThrownBy(() -> Schema.migrate(owner, null, List.of())).hasMessageContaining("is sealed");
            old.asOwner("ALTER TABLE payments DROP COLUMN seller");
            old.asOwner("ALTER TABLE batch_verdicts DROP COLUMN seller");
            old.asOwner("DROP TABLE database_seal");
            assertThatThrownBy(() -> Schema.migrate(owner, null, List.of())).hasMessageContaining("stop all instances");
            old.asOwner("UPDATE heartbeats SET at = at - INTERVAL 2 HOUR");
            assertThat(Schema.migrate(owner, null, List.of())).isTrue();

            assertThat(old.rows.job(single).getWaitsFor()).isEqualTo(WaitsFor.Simple.UNPAID);
            assertThat(old.rows.job(operators).getWaitsFor())
                    .as("a batch's line")
                    .isNull();
            assertThat(old.rows.job(callers).getWaitsFor()).isNull();
            assertThat(old.rows.job(cancelled).getWaitsFor()).isEqualTo(WaitsFor.Simple.UNPAID);
            assertThat(old.rows.job(rejected).getWaitsFor()).isNull();
            assertThat(old.rows.attempt(answered).getOutcome()).isEqualTo(OutcomeKind.SUCCEEDED);
            assertThat(PaymentTables.asksForAll(old.rows.job(callers))).isTrue();
            assertThat(PaymentTables.asksForAll(old.rows.job(operators))).isFalse();
            List<String> indexed = old.transactions.read(
                    sql -> sql.fetch("SELECT entry_hash FROM metadata_index WHERE job_id = " + callers)
                            .getValues(0, String.class));
            assertThat(indexed)
                    .containsExactlyInAnyOrder(
                            MetadataIndex.hash("e.Mail", "ZOË@example.com"), MetadataIndex.hash("n", "7"));
            List<String> waitingAt =
                    old.transactions.read(sql -> sql.fetch("SELECT waiting_at FROM batch_verdicts ORDER BY line")
                            .getValues(0, String.class));
            assertThat(waitingAt).containsExactly(null, "ledger", "", null);
            List<String> batches = old.transactions.read(sql -> sql.fetch(
                            "SELECT CONCAT_WS(' ', state, checked_lines, pays_repeats) FROM batches ORDER BY id")
                    .getValues(0, String.class));
            assertThat(batches).containsExactly("running 4 1", "checking 0 1");
        }
    }

    private static long cancelledOperatorsRefund(StoreFixture old, String failureCode) {
        long job = old.closedAsFailed().jobId();
        old.asOwner("UPDATE refund_jobs SET requested_by = 'ann', state = 'cancelled', failure_code = %s WHERE id = %d"
                .formatted(failureCode, job));
        return job;
    }
}
