package dev.refundfence.store;

import static dev.refundfence.refund.ClaimAnswer.Result.CLAIMED;
import static dev.refundfence.refund.ClaimAnswer.Result.NEEDS_GATE;
import static dev.refundfence.refund.WriteAnswer.Result.ALREADY_APPLIED;
import static dev.refundfence.schema.Tables.REFUND_JOBS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.refund.AcceptAnswer.Conflict;
import dev.refundfence.refund.BeginAnswer.Begun;
import dev.refundfence.refund.BeginAnswer.Reason;
import dev.refundfence.refund.BeginAnswer.Refused;
import dev.refundfence.refund.Decision;
import dev.refundfence.refund.ExpectedVersion;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.Money;
import dev.refundfence.refund.NextAction;
import dev.refundfence.refund.ProviderOutcome.Failed;
import dev.refundfence.refund.RefundKey;
import dev.refundfence.refund.RefundRequest;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.WriteAnswer;
import dev.refundfence.services.DatabaseServer;
import dev.refundfence.store.database.DatabaseChecks;
import dev.refundfence.store.job.RateLimitedClaims;
import dev.refundfence.store.operations.BookAudit;
import dev.refundfence.store.operations.OverdueRefunds;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Runs the normal path and each operation once on the embedded MariaDB, the fallback where no database is installed.
 * {@link StoreOnMariaDbTest} runs the other store tests on it.
 */
@Tag("service")
class MariaDbTest {
    static StoreFixture store;

    @BeforeAll
    static void migrate() {
        store = StoreFixture.on(DatabaseServer.sharedEmbedded());
    }

    @AfterAll
    static void close() {
        store.close();
    }

    @Test
    void start_up_says_that_a_change_of_the_server_is_not_watched() {
        assertThat(new DatabaseChecks(store.transactions, store.login()).run())
                .singleElement()
                .asString()
                .contains("MariaDB");
    }

    @Test
    void refund_goes_its_main_way_and_the_books_agree() {
        Fence lost = store.sending();
        Fence fence = store.takenOver(lost);
        assertThat(store.begin(fence, NextAction.RECONCILE)).isInstanceOf(Begun.class);
        store.answered(fence, NextAction.RECONCILE, StoreFixture.succeeded(fence));
        assertThat(store.writes.write(fence).refund().state()).isEqualTo(RefundState.SUCCEEDED);
        assertThat(store.writes.write(fence).result()).isEqualTo(ALREADY_APPLIED);
        assertThat(store.writes.write(lost)).isEqualTo(WriteAnswer.SUPERSEDED);
        assertThat(new BookAudit(store.transactions).differences()).isEmpty();
    }

    @Test
    void refusal_is_stored_and_a_request_is_swept_without_its_labels() {
        RefundRequest tooMuch = StoreFixture.request(store.payment(), 10_001);
        assertThat(store.acceptances.accept(tooMuch)).isEqualTo(store.acceptances.accept(tooMuch));
        RefundRequest request =
                new RefundRequest(tooMuch.key(), store.payment(), new Money(1, "EUR"), RefundRequest.Extras.NONE);
        assertThat(store.acceptances.accept(request)).isInstanceOf(Conflict.class);
        RefundRequest labelled = new RefundRequest(
                StoreFixture.request(store.payment(), 1).key(),
                store.payment(),
                new Money(1, "EUR"),
                new RefundRequest.Extras("broken", 1, Map.of("a", "b")));
        store.acceptances.accept(labelled);
        store.rows.changeTime(
                store.rows.jobId(labelled.key()), REFUND_JOBS.NEXT_RUN_AT, "UTC_TIMESTAMP(6) - INTERVAL 1 HOUR");
        assertThat(new OverdueRefunds(store.transactions, StoreFixture::account).overdue(10, Duration.ofSeconds(30)))
                .extracting(OverdueRefunds.Overdue::refund)
                .containsExactly(new RefundRequest(
                        labelled.key(), labelled.paymentId(), labelled.amount(), RefundRequest.Extras.NONE));
    }

    @Test
    void both_lanes_share_one_rate_limit() {
        RateLimitedClaims lanes =
                new RateLimitedClaims(store.transactions, store.claims, Map.of(StoreFixture.LEDGER, 0.001));
        assertThat(lanes.claimAtGate(StoreFixture.LEDGER, store.rows.key(store.accepted()), UUID.randomUUID())
                        .result())
                .isEqualTo(CLAIMED);
        assertThat(lanes.claim(store.rows.key(store.accepted()), UUID.randomUUID())
                        .result())
                .isEqualTo(NEEDS_GATE);
    }

    @Test
    void contradicted_refund_is_swept() {
        ExpectedVersion success = store.closedAsSucceeded();
        store.evidenceArrived(success.jobId(), new Failed("pr-" + success.jobId(), "bounced"), false);
        RefundKey key = store.rows.key(success.jobId());
        assertThat(new OverdueRefunds(store.transactions, StoreFixture::account).contradicted(1_000, Duration.ZERO))
                .extracting(overdue -> overdue.refund().key())
                .contains(key);
    }

    @ParameterizedTest
    @EnumSource
    void every_operation_answers_as_it_should_the_first_time_and_again(Operation operation) {
        Operation.Question question = operation.prepared(store);
        operation.assertFirst(question.ask().apply(store));
        operation.assertAgain(question.ask().apply(store));
    }

    @Test
    void tables_that_came_from_a_mysql_begin_no_send_because_commits_may_be_lost() {
        try (StoreFixture moved = StoreFixture.on(DatabaseServer.sharedEmbedded())) {
            moved.rows.execute("INSERT INTO database_identity (id, server_uuid, noted_at)"
                    + " VALUES (1, 'a server_uuid', UTC_TIMESTAMP(6))");
            Fence send = moved.held();
            assertThat(moved.begin(send, NextAction.SEND)).isEqualTo(new Refused(Reason.PAUSED, "database_changed"));
            assertThat(moved.begin(moved.takenOver(send), NextAction.RECONCILE)).isInstanceOf(Begun.class);
        }
    }

    @Test
    void refund_id_of_another_refund_goes_to_review_by_the_name_of_its_key() {
        Fence first = store.sending();
        store.write(first, new Decision.Complete("pr-taken"));
        Fence second = store.sending();
        WriteAnswer applied = store.write(second, new Decision.Complete("pr-taken"));
        assertThat(applied.refund().reason()).isEqualTo("ambiguous_lookup");
    }

    @Test
    void application_is_refused_what_would_change_the_records() {
        assertThatThrownBy(() -> store.rows.execute("DELETE FROM refund_transitions"))
                .hasMessageContaining("denied");
        assertThatThrownBy(() -> store.rows.execute("UPDATE provider_observations SET outcome = 'x'"))
                .hasMessageContaining("denied");
    }
}
