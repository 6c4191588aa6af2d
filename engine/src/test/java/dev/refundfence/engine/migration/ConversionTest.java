package dev.refundfence.engine.migration;

import static dev.refundfence.engine.schema.Tables.PAYMENTS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;
import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.refundfence.core.Money;
import dev.refundfence.engine.Engine;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.batch.BatchReports.Total;
import dev.refundfence.engine.batch.BatchReports.WarnedLines;
import dev.refundfence.engine.batch.LineWarning;
import dev.refundfence.engine.db.Databases;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.intake.RequestSource;
import dev.refundfence.engine.refund.Holds;
import dev.refundfence.engine.refund.Jobs;
import dev.refundfence.engine.report.ConsistencyCheck;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.refund.RejectionCode;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rules by which schema 2 is converted, on {@code rare-rows.sql}. {@code UpgradeIT} converts what the releases really wrote. */
@Tag("service")
class ConversionTest {

    private static TestDatabase database;
    private static HikariDataSource pool;
    private static Engine engine;
    private static Transactions transactions;

    @BeforeAll
    static void convert() {
        database = TestDatabase.withRareRows();
        database.migrate();
        pool = Databases.pool(database.login(), "converted", 1);
        engine = StoreFixture.engineOn(pool);
        transactions = engine.transactions;
    }

    @AfterAll
    static void close() {
        pool.close();
        database.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cancel-requested           | cancelled null null
            cancelled-batch-unsent     | cancelled null batch_cancelled
            cancelled-batch-running    | cancelled null batch_cancelled
            cancelled-batch-unanswered | manual_review review_outcome_unknown null
            cancelled-batch-pending    | ready provider null
            cancelled-by-batch         | cancelled null batch_cancelled
            cancelled-by-caller        | cancelled null null
            paused-batch-unsent        | manual_review review_fix_and_resend null
            paused-batch-unanswered    | ready provider null
            daily-limit-unsent         | ready provider null
            webhook-gap                | manual_review review_data_loss null
            turn                       | ready provider null
            small-duplicate            | manual_review review_possible_duplicate null
            small-late-duplicate       | manual_review review_possible_duplicate null
            voucher-proposed           | manual_review review_decision_unapproved null
            already-paid               | paid_another_way null already_paid
            """)
    void refund_that_was_stopped_stays_stopped(String key, String expected) {
        assertThat(database.rows(
                        "SELECT state, waits_for, failure_code FROM refund_jobs WHERE operation_key = '" + key + "'"))
                .containsExactly(expected);
    }

    @Test
    void every_open_refund_gets_a_workflow_and_no_claim_is_left_open() {
        assertThat(database.rows("SELECT operation_key FROM refund_jobs WHERE closed_at IS NULL AND due_at IS NULL"))
                .isEmpty();
        assertThat(database.rows("SELECT job_id FROM refund_attempts WHERE ended_at IS NULL"))
                .isEmpty();
    }

    @Test
    void only_money_that_operators_have_judged_counts_as_seen_by_an_unpaid_refund() {
        assertThat(database.rows(
                        "SELECT operation_key, seen_minor FROM refund_jobs WHERE id BETWEEN 11 AND 14 ORDER BY id"))
                .containsExactly(
                        "small-duplicate 0", "both-owed 3000", "unanswered-duplicate 0", "failed-then-dashboard 0");
    }

    @Test
    void open_cases_stay_open_and_settled_ones_do_not_reopen() {
        assertThat(database.rows("SELECT payment_id, reason, accepted, DATE(opened_at) FROM cases"))
                .containsExactlyInAnyOrder(
                        "already-paid-reversed not_paid_after_all false 2026-02-03",
                        "paid-twice-open paid_twice false 2026-02-03",
                        "mismatch-accepted recorded_refund_mismatch true 2026-02-03");
        assertThat(new ConsistencyCheck(transactions).findInconsistencies()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"approved, false", "approval-outdated, true"})
    void approval_stays_as_valid_as_it_was(String key, boolean lacksApproval) {
        assertThat(transactions.<Boolean>read(sql -> Holds.lacksApproval(
                        sql,
                        Jobs.toRefund(sql.fetchSingle(REFUND_JOBS, REFUND_JOBS.OPERATION_KEY.eq(key))),
                        sql.fetchSingle(PAYMENTS, PAYMENTS.PAYMENT_ID.eq(key)))))
                .isEqualTo(lacksApproval);
    }

    @Test
    void earlier_data_loss_still_stops_what_it_stopped() {
        assertThat(database.rows("SELECT server, cause, DATE(last_data_loss_at) FROM recovery_state"))
                .containsExactly("old-server null 2026-01-12");
        assertThat(database.rows("SELECT provider FROM provider_controls WHERE sends_paused"))
                .containsExactly("adyen");
        assertThat(database.rows("SELECT state, pause FROM batches WHERE name = 'before the loss'"))
                .containsExactly("paused operator");
        assertThat(database.rows("SELECT operator, action, detail FROM operator_actions"))
                .containsExactly("ann accept_gap accept gap 1 at stripe, applied, approved by bob");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            's', TRUE, NULL         | commit_missing
            's', TRUE, '2026-01-01' | operator
            'restored', FALSE, NULL | commit_missing
            """, quoteCharacter = '"')
    @Tag("slow")
    void database_whose_sends_were_stopped_starts_in_recovery_mode(String identity, String cause) {
        try (TestDatabase old = TestDatabase.ofSchema(1)) {
            old.sql()
                    .execute("INSERT INTO database_identity (id, server, unadopted, heartbeat_gap_from) VALUES (1, "
                            + identity + ")");
            old.migrate();
            assertThat(old.rows("SELECT cause FROM recovery_state")).containsExactly(cause);
        }
    }

    @Test
    void line_that_looked_repeated_waits_only_if_it_was_confirmed() {
        assertThat(database.rows("SELECT batch_id, verdict, code, waiting_at FROM batch_verdicts WHERE warnings <> ''"))
                .containsExactlyInAnyOrder("2 rejected not_confirmed null", "3 needs_confirmation null stripe");
        var warned = List.of(new WarnedLines(Set.of(LineWarning.REPEATS_LINE), 1, 400));
        assertThat(engine.batchReports.preview(3).totals())
                .containsExactly(new Total("stripe", 2, new Money(900, "EUR"), null, 1.5, 1, warned, false));
    }

    @Test
    void line_that_was_checked_again_has_the_key_of_its_file_and_keeps_its_refund() {
        assertThat(database.rows("""
                        SELECT operation_key, JSON_VALUE(request, '$.key.value'), refund_key
                        FROM batch_lines JOIN batch_verdicts USING (batch_id, line) WHERE batch_id = 6""")).containsExactly("ticket ticket ticket:again");
    }

    @Test
    void repeated_rejection_claims_no_balance_because_none_was_stored() {
        var repeat = StoreFixture.request("too-large", "too-large", new Money(3000, "EUR"));

        assertThat(engine.refundIntake.accept(repeat, RequestSource.HTTP))
                .isInstanceOfSatisfying(IntakeResult.Rejected.class, rejected -> {
                    assertThat(rejected.code()).isEqualTo(RejectionCode.EXCEEDS_REFUNDABLE);
                    assertThat(rejected.refundableMinor()).isNull();
                    assertThat(rejected.message()).doesNotContain("zero");
                });
    }

    @Test
    void events_keep_their_ids_and_use_the_new_words() {
        assertThat(database.rows("SELECT event_id, type, payload FROM outbox_events WHERE id <= 4 ORDER BY id"))
                .satisfiesExactly(
                        paid -> assertThat(paid)
                                .contains("a refund.", "\"state\": \"paid_another_way\"", "\"already_paid\""),
                        review -> assertThat(review).contains("b refund.", "\"possible_duplicate\""),
                        external -> assertThat(external).contains("c external.recorded", "\"lookup\""),
                        batch -> assertThat(batch).contains("\"rejected\": 2").doesNotContain("refused"));
    }

    @Test
    void callers_are_told_of_each_change_that_the_conversion_made() {
        assertThat(database.rows("SELECT job_id, type FROM outbox_events WHERE id > 4 ORDER BY job_id"))
                .containsExactly(
                        "1 refund.cancelled",
                        "2 refund.cancelled",
                        "3 refund.manual_review",
                        "5 refund.cancelled",
                        "6 refund.manual_review",
                        "9 refund.manual_review");
    }
}
