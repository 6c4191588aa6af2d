package dev.refundfence.engine.db;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.engine.Engine;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.migration.Schema;
import dev.refundfence.engine.types.Policy;
import dev.refundfence.services.DatabaseServer;
import dev.refundfence.services.SchemaAccess;
import dev.refundfence.sql.StatementRejectedException;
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
                "UPDATE money_movements SET amount_minor = 1",
                "DELETE FROM money_movements",
                "UPDATE cases SET digest = 'x'",
                "UPDATE operation_keys SET operation_key = 'x'",
                "DELETE FROM operation_keys",
                "DELETE FROM recovery_state",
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
    void application_user_cannot_alter_recorded_history(String statement) {
        assertThatThrownBy(() -> store.rows.execute(statement))
                .isInstanceOf(StatementRejectedException.class)
                .hasMessageContaining("denied");
    }

    @Test
    void migration_can_be_rerun_with_or_without_separate_application_user() {
        DatabaseLogin migrating =
                new DatabaseLogin(store.access.url(), store.access.migrationUser(), store.access.migrationPassword());
        assertThatCode(() -> Schema.migrate(migrating, store.access.user(), List.of("%")))
                .doesNotThrowAnyException();
        assertThatCode(() -> Schema.migrate(migrating, null, List.of("%"))).doesNotThrowAnyException();
        assertThatCode(() -> Schema.migrate(migrating, migrating.user(), List.of("%")))
                .doesNotThrowAnyException();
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
    void refund_constraints_reject_invalid_states(String check, String change) {
        long job = store.accepted();
        assertThatThrownBy(() -> store.asOwner("UPDATE refund_jobs SET " + change + " WHERE id = " + job))
                .isInstanceOf(StatementRejectedException.class)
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
    void payment_constraints_reject_impossible_balance(String check, String change) {
        String payment = store.payment();
        assertThatThrownBy(
                        () -> store.asOwner("UPDATE payments SET " + change + " WHERE payment_id = '" + payment + "'"))
                .isInstanceOf(StatementRejectedException.class)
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
    void database_rejects_invalid_payout_rows(String check, String change) {
        long job = store.closedAsSucceeded().jobId();
        assertThatThrownBy(() -> store.asOwner("UPDATE outflows SET " + change + " WHERE job_id = " + job))
                .isInstanceOf(StatementRejectedException.class)
                .hasMessageContaining(check);
    }

    @Test
    void detects_whether_the_database_user_has_restricted_privileges() {
        assertThat(new DatabaseChecks(store.transactions, store.login()).isUserDeniedDeletingResponses())
                .isTrue();
        assertThat(new DatabaseChecks(store.transactions, store.login()).hasExtraGrants())
                .isFalse();
        for (SchemaAccess access : List.of(store.access, store.server.freshSchema())) {
            DatabaseLogin owner = new DatabaseLogin(access.url(), access.migrationUser(), access.migrationPassword());
            try (var pool = Databases.pool(owner, "owner", 1)) {
                assertThat(new DatabaseChecks(Engine.transactions(pool, Policy.DEFAULT), owner)
                                .isUserDeniedDeletingResponses())
                        .isFalse();
            }
        }
    }
}
