package dev.refundfence.engine.fence;

import static dev.refundfence.core.NextAction.RECONCILE;
import static dev.refundfence.core.NextAction.SEND;
import static dev.refundfence.refund.ClaimResult.Result.CLOSED;
import static dev.refundfence.refund.WriteResult.Result.ALREADY_APPLIED;
import static dev.refundfence.refund.WriteResult.Result.APPLIED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.engine.Rows;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.fence.rules.Decision;
import dev.refundfence.engine.race.RaceMeeting;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import dev.refundfence.engine.types.BeginCallResult;
import dev.refundfence.engine.types.BeginCallResult.Rejected;
import dev.refundfence.engine.types.TransitionCause;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.Declined;
import dev.refundfence.provider.ProviderOutcome.Mismatch;
import dev.refundfence.provider.ProviderOutcome.NotSent;
import dev.refundfence.provider.ProviderOutcome.Pending;
import dev.refundfence.provider.ProviderOutcome.Succeeded;
import dev.refundfence.provider.ProviderOutcome.Unknown;
import dev.refundfence.refund.CallReport;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.RefundStatus;
import dev.refundfence.refund.WriteResult;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("service")
class FencedWritesTest {
    static StoreFixture store;

    @BeforeAll
    static void migrate() {
        store = StoreFixture.shared();
    }

    @AfterAll
    static void close() {
        store.close();
    }

    /** The four decisions, each with a response that leads to it. */
    enum Write {
        COMPLETE,
        RESCHEDULE,
        FAIL,
        REVIEW;

        WriteResult by(Fence fence) {
            ProviderOutcome heard = switch (this) {
                case COMPLETE -> StoreFixture.succeeded(fence);
                case RESCHEDULE -> new Pending("pr-" + fence.jobId(), "in_transit");
                case FAIL -> new Declined("card_gone");
                case REVIEW -> new Mismatch("amount");
            };
            store.answered(fence, SEND, heard);
            return store.writes.write(fence);
        }
    }

    @ParameterizedTest
    @EnumSource(Write.class)
    void zombie_that_wakes_after_its_successor_closed_changes_no_row(Write write) {
        Fence zombie = store.sending();
        Fence successor = store.takenOver(zombie);
        Write.COMPLETE.by(successor);
        RefundJobsRecord before = store.rows.job(zombie.jobId());
        assertThat(write.by(zombie)).isEqualTo(WriteResult.SUPERSEDED);
        assertThat(store.rows.job(zombie.jobId())).isEqualTo(before);
        assertThat(store.rows.paymentOf(zombie.jobId()).getRefundedMinor()).isEqualTo(1_500);
        assertThat(store.rows.causes(zombie.jobId())).containsExactly("accepted", "claimed", "taken_over", "completed");
    }

    @ParameterizedTest
    @EnumSource(Write.class)
    void zombie_that_wakes_while_its_successor_works_changes_no_row(Write write) {
        Fence zombie = store.sending();
        store.takenOver(zombie);
        RefundJobsRecord before = store.rows.job(zombie.jobId());
        assertThat(write.by(zombie)).isEqualTo(WriteResult.SUPERSEDED);
        assertThat(store.rows.job(zombie.jobId())).isEqualTo(before);
    }

    // The attempt is not enough: after a restore of the database, another claim may have the same number.
    @ParameterizedTest
    @EnumSource(Write.class)
    void claim_of_the_same_number_and_another_id_changes_no_row(Write write) {
        Fence fence = store.held();
        assertThat(write.by(Rows.foreign(fence))).isEqualTo(WriteResult.SUPERSEDED);
        assertThat(store.rows.job(fence.jobId()).getState()).isEqualTo(RefundState.RUNNING);
    }

    // The claim id is not enough either: it must not match with an older attempt.
    @ParameterizedTest
    @EnumSource(Write.class)
    void claim_of_the_same_id_and_another_number_changes_no_row(Write write) {
        Fence fence = store.held();
        store.rows.execute("UPDATE refund_jobs SET attempt = attempt + 1 WHERE id = " + fence.jobId());
        assertThat(write.by(fence)).isEqualTo(WriteResult.SUPERSEDED);
        assertThat(store.rows.job(fence.jobId()).getState()).isEqualTo(RefundState.RUNNING);
    }

    @ParameterizedTest
    @EnumSource(Write.class)
    void expired_lease_without_a_takeover_still_belongs_to_its_holder(Write write) {
        Fence fence = store.sending();
        store.rows.leaseIsOver(fence.jobId());
        assertThat(write.by(fence).result()).isEqualTo(APPLIED);
    }

    @Test
    void late_claimer_finds_the_refund_closed_by_its_old_holder() {
        Fence fence = store.sending();
        store.rows.leaseIsOver(fence.jobId());
        Write.COMPLETE.by(fence);
        assertThat(store.claim(fence.jobId()).result()).isEqualTo(CLOSED);
        assertThat(store.rows.job(fence.jobId()).getAttempt()).isEqualTo(1);
    }

    @ParameterizedTest
    @EnumSource(Write.class)
    void write_whose_commit_was_done_and_whose_answer_was_lost_is_already_applied(Write write) {
        Fence fence = store.sending();
        WriteResult first = write.by(fence);
        RefundJobsRecord before = store.rows.job(fence.jobId());
        WriteResult again = store.writes.write(fence);
        assertThat(again.result()).isEqualTo(ALREADY_APPLIED);
        assertThat(again.refund().state()).isEqualTo(first.refund().state());
        assertThat(store.rows.job(fence.jobId())).isEqualTo(before);
    }

    @Test
    void claim_writes_once_whatever_is_stored_afterwards() {
        Fence fence = store.sending();
        store.writes.write(fence);
        assertThat(Write.COMPLETE.by(fence).result()).isEqualTo(ALREADY_APPLIED);
        assertThat(store.rows.job(fence.jobId()).getState()).isEqualTo(RefundState.READY);
    }

    @Test
    void fence_whose_row_number_means_another_refund_or_none_calls_and_writes_nothing() {
        Fence own = store.held();
        Fence other = store.held();
        RefundJobsRecord before = store.rows.job(other.jobId());
        for (long row : List.of(other.jobId(), Long.MAX_VALUE)) {
            Fence restored = new Fence(row, own.attempt(), own.claimId());
            assertThat(store.begin(restored, SEND)).isEqualTo(new BeginCallResult.Superseded());
            assertThat(store.writes.write(restored)).isEqualTo(WriteResult.SUPERSEDED);
        }
        assertThat(store.rows.job(other.jobId())).isEqualTo(before);
    }

    @Test
    void complete_books_the_money_the_booking_the_record_and_the_event_together() {
        Fence fence = store.sending();
        WriteResult applied = Write.COMPLETE.by(fence);
        long job = fence.jobId();
        assertThat(applied.refund().providerRefundId()).isEqualTo("pr-" + job);
        assertThat(store.rows.paymentOf(job).getReservedMinor()).isZero();
        assertThat(store.rows.paymentOf(job).getRefundedMinor()).isEqualTo(1_500);
        assertThat(store.rows.bookings(job)).isEqualTo(1);
        assertThat(store.rows.attempt(fence).getEndedAs()).isEqualTo(TransitionCause.COMPLETED);
        assertThat(store.rows.job(job).getClosedAt()).isNotNull();
        assertThat(store.rows.events(job)).containsExactly("refund.accepted", "refund.succeeded");
    }

    @Test
    void nothing_of_complete_stays_when_its_last_statement_fails() {
        try (StoreFixture own = StoreFixture.on(store.server)) {
            Fence fence = own.sending();
            long job = fence.jobId();
            own.asOwner("ALTER TABLE outbox_events ADD CONSTRAINT ck_no_success CHECK (type <> 'refund.succeeded')");

            assertThatThrownBy(() -> own.write(fence, new Decision.Complete("pr-" + job)))
                    .hasMessageContaining("ck_no_success");

            assertThat(own.rows.job(job).getState()).isEqualTo(RefundState.RUNNING);
            assertThat(own.rows.bookings(job)).isZero();
            assertThat(own.rows.paymentOf(job).getRefundedMinor()).isZero();
        }
    }

    @Test
    void complete_recounts_a_payment_whose_reservation_is_missing() {
        Fence fence = store.sending();
        store.rows.execute("UPDATE payments SET reserved_minor = 0 WHERE payment_id = '"
                + store.rows.job(fence.jobId()).getPaymentId() + "'");

        Write.COMPLETE.by(fence);

        assertThat(store.rows.paymentOf(fence.jobId()).getReservedMinor()).isZero();
        assertThat(store.rows.paymentOf(fence.jobId()).getRefundedMinor()).isEqualTo(1_500);
    }

    @Test
    void fail_releases_what_was_reserved() {
        Fence fence = store.sending();
        WriteResult applied = Write.FAIL.by(fence);
        assertThat(applied.refund().reason()).isEqualTo("card_gone");
        assertThat(store.rows.paymentOf(fence.jobId()).getReservedMinor()).isZero();
        assertThat(store.rows.paymentOf(fence.jobId()).getRefundedMinor()).isZero();
        assertThat(store.rows.events(fence.jobId())).containsExactly("refund.accepted", "refund.failed");
    }

    @Test
    void review_keeps_the_reservation_and_says_its_reason() {
        Fence fence = store.sending();
        WriteResult applied = Write.REVIEW.by(fence);
        assertThat(applied.refund().reason()).isEqualTo("amount_mismatch");
        assertThat(store.rows.paymentOf(fence.jobId()).getReservedMinor()).isEqualTo(1_500);
        assertThat(store.rows.events(fence.jobId())).containsExactly("refund.accepted", "refund.manual_review");
    }

    @Test
    void reschedule_says_when_and_for_what_and_keeps_a_pending_refunds_id() {
        Fence fence = store.sending();
        RefundStatus refund = Write.RESCHEDULE.by(fence).refund();
        assertThat(refund.state()).isEqualTo(RefundState.READY);
        assertThat(refund.nextAction()).isEqualTo(RECONCILE);
        assertThat(refund.dueIn()).isEqualTo(Duration.ofSeconds(5));
        assertThat(refund.providerRefundId()).isEqualTo("pr-" + fence.jobId());
        assertThat(store.rows.events(fence.jobId())).containsExactly("refund.accepted");
    }

    @Test
    void copy_that_was_rejected_is_not_believed_over_one_that_began() {
        Fence fence = store.held();
        assertThat(store.calls.begin(fence, SEND, PaymentRead.NOT_READ, 0, send -> null))
                .isInstanceOf(Rejected.class);
        store.begin(fence, SEND);
        RefundStatus refund = store.writes.write(fence).refund();
        assertThat(refund.state()).isEqualTo(RefundState.READY);
        assertThat(refund.nextAction()).isEqualTo(RECONCILE);
    }

    @Test
    void send_without_a_response_is_looked_up() {
        Fence fence = store.sending();
        store.endedWithoutResponse(fence, new Unknown("timeout"));
        RefundStatus refund = store.writes.write(fence).refund();
        assertThat(refund.nextAction()).isEqualTo(RECONCILE);
        assertThat(refund.reason()).isEqualTo("outcome unknown: timeout");
    }

    @ParameterizedTest
    @CsvSource({"PT10M, PT10M", "P999999999999D, PT1H"})
    void send_that_never_left_is_repeated_after_the_wait_that_was_asked_for(Duration asked, Duration obeyed) {
        Fence fence = store.sending();
        store.endedWithoutResponse(fence, new NotSent("rate_limited", asked));
        RefundStatus refund = store.writes.write(fence).refund();
        assertThat(refund.nextAction()).isEqualTo(SEND);
        assertThat(refund.dueIn()).isEqualTo(obeyed);
    }

    @Test
    void call_that_was_never_begun_is_not_sent_and_no_copy_can_begin_after_the_write() {
        Fence fence = store.held();
        assertThat(store.writes.write(fence).refund().nextAction()).isEqualTo(SEND);
        assertThat(store.begin(fence, SEND)).isEqualTo(new BeginCallResult.Superseded());
    }

    @ParameterizedTest
    @EnumSource
    void proof_that_is_committed_while_the_write_waits_turns_a_failure_into_a_success(RaceMeeting meeting)
            throws Exception {
        Fence fence = store.sending();
        store.answered(fence, SEND, new Declined("card_gone"));
        assertThat(store.writes.fenced().preview(fence)).isEqualTo(CallReport.Verdict.FAIL);
        List<String> answers = meeting.of(
                store,
                () -> "told " + store.evidenceArrived(fence.jobId(), StoreFixture.succeeded(fence), true),
                () -> store.writes.write(fence).refund().state().word());
        assertThat(answers).endsWith("succeeded");
        assertThat(store.rows.unread(fence.jobId())).isEmpty();
    }

    @Test
    void provider_refund_id_of_another_refund_goes_to_review_by_complete_and_by_reschedule() {
        store.conclude(store.held(), SEND, new Succeeded("pr-taken"));
        for (ProviderOutcome heard : List.of(new Succeeded("pr-taken"), new Pending("pr-taken", "in_transit"))) {
            Fence fence = store.held();
            assertThat(store.conclude(fence, SEND, heard).refund().reason()).isEqualTo("outcome_unknown");
            assertThat(store.rows.paymentOf(fence.jobId()).getRefundedMinor()).isZero();
        }
    }
}
