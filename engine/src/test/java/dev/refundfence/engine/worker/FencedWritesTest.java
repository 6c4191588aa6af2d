package dev.refundfence.engine.worker;

import static dev.refundfence.core.NextAction.RECONCILE;
import static dev.refundfence.core.NextAction.SEND;
import static dev.refundfence.engine.schema.Tables.OUTFLOWS;
import static dev.refundfence.refund.WriteResult.Status.ALREADY_APPLIED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.race.RaceMeeting;
import dev.refundfence.engine.refund.rules.Decision;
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
import dev.refundfence.refund.CallReport.Verdict;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.RefundStatus;
import dev.refundfence.refund.WriteResult;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("service")
class FencedWritesTest {
    @AutoClose
    private static final StoreFixture store = StoreFixture.shared();

    /** The four decisions, each with a response that leads to it. */
    enum Write {
        COMPLETE,
        RESCHEDULE,
        FAIL,
        REVIEW;

        WriteResult by(Fence fence) {
            ProviderOutcome outcome = switch (this) {
                case COMPLETE -> StoreFixture.succeeded(fence);
                case RESCHEDULE -> new Pending("pr-" + fence.jobId(), "in_transit");
                case FAIL -> new Declined("card_gone");
                case REVIEW -> new Mismatch("amount");
            };
            store.storeResponse(fence, SEND, outcome);
            return store.writes.write(fence);
        }
    }

    @ParameterizedTest
    @EnumSource(Write.class)
    void stale_worker_cannot_overwrite_completed_refund(Write write) {
        Fence stale = store.newStartedSend();
        Fence successor = store.takeOver(stale);
        Write.COMPLETE.by(successor);
        RefundJobsRecord before = store.rows.job(stale.jobId());
        assertThat(write.by(stale)).isEqualTo(WriteResult.SUPERSEDED);
        assertThat(store.rows.job(stale.jobId())).isEqualTo(before);
        assertThat(store.rows.paymentOf(stale.jobId()).getRefundedMinor()).isEqualTo(1_500);
        assertThat(store.rows.causes(stale.jobId())).containsExactly("accepted", "claimed", "taken_over", "completed");
    }

    @Test
    void stale_worker_cannot_change_the_refunded_total() {
        Fence fence = store.newStartedSend();

        WriteResult result = store.writes.fenced().write(fence, Verdict.COMPLETE, (refund, contract) -> {
            // Simulates a takeover that the lock failed to prevent.
            refund.tx.execute("UPDATE refund_jobs SET attempt = 2 WHERE id = ?", fence.jobId());
            return new Decision.Complete("pr-" + fence.jobId());
        });

        assertThat(result).isEqualTo(WriteResult.SUPERSEDED);
        assertThat(store.rows.count(OUTFLOWS, fence.jobId())).isZero();
        assertThat(store.rows.paymentOf(fence.jobId()).getRefundedMinor()).isZero();
    }

    @ParameterizedTest
    @EnumSource(Write.class)
    void repeated_write_reports_that_it_was_already_applied(Write write) {
        Fence fence = store.newStartedSend();
        WriteResult first = write.by(fence);
        RefundJobsRecord before = store.rows.job(fence.jobId());
        WriteResult again = store.writes.write(fence);
        assertThat(again.result()).isEqualTo(ALREADY_APPLIED);
        assertThat(again.refund().state()).isEqualTo(first.refund().state());
        assertThat(store.rows.job(fence.jobId())).isEqualTo(before);
    }

    @Test
    void worker_can_write_only_one_result_per_claim() {
        Fence fence = store.newStartedSend();
        store.writes.write(fence);
        assertThat(Write.COMPLETE.by(fence).result()).isEqualTo(ALREADY_APPLIED);
        assertThat(store.rows.job(fence.jobId()).getState()).isEqualTo(RefundState.READY);
    }

    @Test
    void worker_cannot_use_its_claim_on_another_refund() {
        Fence own = store.newClaim();
        Fence other = store.newClaim();
        RefundJobsRecord before = store.rows.job(other.jobId());
        for (long row : List.of(other.jobId(), Long.MAX_VALUE)) {
            Fence restored = new Fence(row, own.attempt(), own.claimId());
            assertThat(store.begin(restored, SEND)).isEqualTo(new BeginCallResult.Superseded());
            assertThat(store.writes.write(restored)).isEqualTo(WriteResult.SUPERSEDED);
        }
        assertThat(store.rows.job(other.jobId())).isEqualTo(before);
    }

    @Test
    void completing_refund_commits_state_balance_and_event_together() {
        Fence fence = store.newStartedSend();
        WriteResult applied = Write.COMPLETE.by(fence);
        long job = fence.jobId();
        assertThat(applied.refund().providerRefundId()).isEqualTo("pr-" + job);
        assertThat(store.rows.paymentOf(job).getReservedMinor()).isZero();
        assertThat(store.rows.paymentOf(job).getRefundedMinor()).isEqualTo(1_500);
        assertThat(store.rows.payoutCount(job)).isEqualTo(1);
        assertThat(store.rows.attempt(fence).getEndedAs()).isEqualTo(TransitionCause.COMPLETED);
        assertThat(store.rows.job(job).getClosedAt()).isNotNull();
        assertThat(store.rows.events(job)).containsExactly("refund.accepted", "refund.succeeded");
    }

    @Test
    void completing_refund_rolls_back_if_last_statement_fails() {
        try (StoreFixture own = StoreFixture.on(store.server)) {
            Fence fence = own.newStartedSend();
            long job = fence.jobId();
            own.asOwner("ALTER TABLE outbox_events ADD CONSTRAINT ck_no_success CHECK (type <> 'refund.succeeded')");

            assertThatThrownBy(() -> own.write(fence, new Decision.Complete("pr-" + job)))
                    .hasMessageContaining("ck_no_success");

            assertThat(own.rows.job(job).getState()).isEqualTo(RefundState.RUNNING);
            assertThat(own.rows.payoutCount(job)).isZero();
            assertThat(own.rows.paymentOf(job).getRefundedMinor()).isZero();
        }
    }

    @Test
    void completing_a_refund_corrects_a_corrupt_payment_balance() {
        Fence fence = store.newStartedSend();
        store.rows.execute("UPDATE payments SET reserved_minor = 0 WHERE payment_id = '"
                + store.rows.job(fence.jobId()).getPaymentId() + "'");

        Write.COMPLETE.by(fence);

        assertThat(store.rows.paymentOf(fence.jobId()).getReservedMinor()).isZero();
        assertThat(store.rows.paymentOf(fence.jobId()).getRefundedMinor()).isEqualTo(1_500);
    }

    @Test
    void failing_refund_releases_its_reserved_amount() {
        Fence fence = store.newStartedSend();
        WriteResult applied = Write.FAIL.by(fence);
        assertThat(applied.refund().reason()).isEqualTo("card_gone");
        assertThat(store.rows.paymentOf(fence.jobId()).getReservedMinor()).isZero();
        assertThat(store.rows.paymentOf(fence.jobId()).getRefundedMinor()).isZero();
        assertThat(store.rows.events(fence.jobId())).containsExactly("refund.accepted", "refund.failed");
    }

    @Test
    void refund_in_manual_review_keeps_its_amount_reserved() {
        Fence fence = store.newStartedSend();
        WriteResult applied = Write.REVIEW.by(fence);
        assertThat(applied.refund().reason()).isEqualTo("amount_mismatch");
        assertThat(store.rows.paymentOf(fence.jobId()).getReservedMinor()).isEqualTo(1_500);
        assertThat(store.rows.events(fence.jobId())).containsExactly("refund.accepted", "refund.manual_review");
    }

    @Test
    void pending_refund_is_scheduled_for_a_lookup() {
        Fence fence = store.newStartedSend();
        RefundStatus refund = Write.RESCHEDULE.by(fence).refund();
        assertThat(refund.state()).isEqualTo(RefundState.READY);
        assertThat(refund.nextAction()).isEqualTo(RECONCILE);
        assertThat(refund.dueIn()).isEqualTo(Duration.ofSeconds(5));
        assertThat(refund.providerRefundId()).isEqualTo("pr-" + fence.jobId());
        assertThat(store.rows.events(fence.jobId())).containsExactly("refund.accepted");
    }

    @Test
    void refund_is_looked_up_if_a_duplicate_activity_may_have_sent_it() {
        Fence fence = store.newClaim();
        assertThat(store.calls.begin(fence, SEND, PaymentRead.NOT_READ, 0, send -> null))
                .isInstanceOf(Rejected.class);
        store.begin(fence, SEND);
        RefundStatus refund = store.writes.write(fence).refund();
        assertThat(refund.state()).isEqualTo(RefundState.READY);
        assertThat(refund.nextAction()).isEqualTo(RECONCILE);
    }

    @Test
    void refund_is_looked_up_if_sending_it_got_no_response() {
        Fence fence = store.newStartedSend();
        store.storeResultWithoutResponse(fence, new Unknown("timeout"));
        RefundStatus refund = store.writes.write(fence).refund();
        assertThat(refund.nextAction()).isEqualTo(RECONCILE);
        assertThat(refund.reason()).isEqualTo("outcome unknown: timeout");
    }

    @ParameterizedTest
    @CsvSource({"PT10M, PT10M", "P999999999999D, PT1H"})
    void throttled_refund_is_retried_after_the_delay_that_the_provider_requested(
            Duration retryAfter, Duration expectedDelay) {
        Fence fence = store.newStartedSend();
        store.storeResultWithoutResponse(fence, new NotSent("rate_limited", retryAfter));
        RefundStatus refund = store.writes.write(fence).refund();
        assertThat(refund.nextAction()).isEqualTo(SEND);
        assertThat(refund.dueIn()).isEqualTo(expectedDelay);
    }

    @Test
    void call_cannot_start_after_claim_has_ended() {
        Fence fence = store.newClaim();
        assertThat(store.writes.write(fence).refund().nextAction()).isEqualTo(SEND);
        assertThat(store.begin(fence, SEND)).isEqualTo(new BeginCallResult.Superseded());
    }

    @ParameterizedTest
    @EnumSource
    void verified_success_webhook_overrides_a_concurrent_decline(RaceMeeting meeting) throws Exception {
        Fence fence = store.newStartedSend();
        store.storeResponse(fence, SEND, new Declined("card_gone"));
        assertThat(store.writes.fenced().preview(fence)).isEqualTo(CallReport.Verdict.FAIL);
        List<String> results = meeting.of(
                store,
                () -> "told " + store.storeWebhook(fence.jobId(), StoreFixture.succeeded(fence), true),
                () -> store.writes.write(fence).refund().state().word());
        assertThat(results).endsWith("succeeded");
        assertThat(store.rows.unread(fence.jobId())).isEmpty();
    }

    @Test
    void refund_needs_review_if_provider_returns_the_id_of_another_refund() {
        store.callAndWrite(store.newClaim(), SEND, new Succeeded("pr-taken"));
        for (ProviderOutcome outcome : List.of(new Succeeded("pr-taken"), new Pending("pr-taken", "in_transit"))) {
            Fence fence = store.newClaim();
            assertThat(store.callAndWrite(fence, SEND, outcome).refund().reason())
                    .isEqualTo("outcome_unknown");
            assertThat(store.rows.paymentOf(fence.jobId()).getRefundedMinor()).isZero();
        }
    }
}
