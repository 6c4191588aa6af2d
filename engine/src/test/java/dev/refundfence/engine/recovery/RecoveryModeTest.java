package dev.refundfence.engine.recovery;

import static dev.refundfence.engine.StoreFixture.LEDGER;
import static dev.refundfence.engine.recovery.RecoveryFixture.ANN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.ResultCode;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.db.RecoveryModeException;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.dispatch.Admissions;
import dev.refundfence.engine.dispatch.ProviderControls;
import dev.refundfence.engine.dispatch.ProviderControls.ProviderControl.AuditInfo;
import dev.refundfence.engine.dispatch.ProviderControls.ProviderControl.Change;
import dev.refundfence.engine.intake.Canceller;
import dev.refundfence.engine.recovery.DataLossDetector.WorkflowResult;
import dev.refundfence.engine.recovery.Recovery.RejectedException;
import dev.refundfence.engine.review.ReviewFixture;
import dev.refundfence.engine.types.Requester;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.StopReason;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.ValidRefundRequest;
import java.time.Instant;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What waits, is rejected and continues in recovery mode, and the commands that start and end it. */
@Tag("service")
class RecoveryModeTest {
    @AutoClose
    private final RecoveryFixture fixture = new RecoveryFixture();

    private final StoreFixture store = fixture.store;
    private final Recovery recovery = fixture.recovery;
    private final ReviewFixture desk = fixture.desk;
    private final ProviderControls controls = fixture.controls;

    @Test
    void accepts_requests_and_sends_them_after_recovery() {
        recovery.start(ANN);
        long job = store.accepted();

        assertThat(store.claim(job).refund().reason()).isEqualTo("paused: recovery_mode");
        fixture.work(job);
        assertThat(fixture.payouts(job)).isZero();

        recovery.endWithNothingLost(ANN);
        fixture.work(job);
        assertThat(fixture.payouts(job)).isOne();
        assertThat(recovery.status().lastDataLossAt()).isNull();
    }

    @Test
    void refund_claimed_before_recovery_mode_is_not_sent() {
        Fence fence = store.newClaim();

        recovery.start(ANN);

        assertThat(store.begin(fence, NextAction.SEND)).satisfies(ResultCode.stoppedBy(StopReason.PAUSED));
    }

    @Test
    void sending_stops_as_soon_as_the_database_moves_to_another_server() {
        recovery.detector().checkDatabase();
        long job = store.accepted();
        store.rows.execute("UPDATE recovery_state SET server = 'the old server'");

        fixture.work(job);
        assertThat(fixture.payouts(job)).isZero();

        recovery.endWithNothingLost(ANN);
        fixture.work(job);
        assertThat(fixture.payouts(job)).isOne();
    }

    @Test
    void recovery_mode_allows_lookups_but_does_not_send_refunds() {
        long unanswered = store.newStartedSend().jobId();
        store.rows.expireLease(unanswered);
        store.accepted();

        recovery.start(ANN);

        assertThat(StoreFixture.started(store.engine).admissions.admitDueWork())
                .map(work -> ((Admissions.AdmittedRefund) work).jobId())
                .containsExactly(unanswered);
    }

    @Test
    void lookups_and_webhooks_still_work_during_recovery() {
        Fence unanswered = store.newStartedSend();
        long job = unanswered.jobId();
        fixture.provider.payLostSend(store.rows.key(job), desk.paymentOf(job), 1_500);
        store.rows.expireLease(job);
        long returned = store.closedAsSucceeded().jobId();
        recovery.start(ANN);

        fixture.work(job);
        store.returned(returned);
        controls.change(LEDGER, Change.PAUSE, ANN);

        assertThat(fixture.state(job)).isEqualTo(RefundState.SUCCEEDED);
        assertThat(fixture.state(returned)).isEqualTo(RefundState.RETURNED);
        assertThat(controls.get(LEDGER).sendsPaused()).isTrue();
    }

    @Test
    void refunds_cannot_be_cancelled_during_recovery() {
        long job = store.accepted();
        ValidRefundRequest atDesk = StoreFixture.request(store.payment(), 1_500);
        store.refundIntake.accept(atDesk, new Requester.Operator("ann"));
        recovery.start(ANN);

        assertRejectedByMode(() -> store.cancel(store.rows.key(job)));
        assertRejectedByMode(() -> store.cancels.cancel(atDesk.key(), new Canceller.Operator("ann")));

        assertThat(fixture.state(job)).isEqualTo(RefundState.READY);
    }

    @Test
    void operator_decisions_are_rejected() {
        long job = desk.inReview();
        long proposal = desk.waiting(desk.proposal(job, Resolution.CONFIRM_NOTHING_MOVED));
        recovery.start(ANN);

        assertRejectedByMode(() -> desk.propose(desk.proposal(job, Resolution.LOOK_UP_AGAIN)));
        assertRejectedByMode(() -> store.approve(proposal, "bob"));
        assertRejectedByMode(() -> store.resolutions.reject(Scope.ALL, proposal, "wrong refund", "bob"));

        assertThat(fixture.state(job)).isEqualTo(RefundState.MANUAL_REVIEW);
    }

    @Test
    void operator_cannot_restart_sending_during_recovery() {
        Instant pausedAt = controls.change(LEDGER, Change.PAUSE, ANN).changedAt();
        recovery.start(ANN);

        assertRejectedByMode(() -> controls.change(LEDGER, Change.resume(pausedAt), ANN));
        assertRejectedByMode(() -> controls.reportTopUp(LEDGER, ANN));

        assertThat(controls.get(LEDGER).sendsPaused()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"false, MANUAL_REVIEW", "true, READY"})
    void retry_deadline_is_reset_when_recovery_mode_ends(boolean wasInRecoveryMode, RefundState expected) {
        long job = store.accepted();
        store.callAndWrite(store.claimed(job), NextAction.SEND, new ProviderOutcome.NotSent("connection refused"));
        store.rows.advanceTime(job, "25 HOUR");
        if (wasInRecoveryMode) {
            recovery.start(ANN);
            recovery.endWithNothingLost(ANN);
        }

        store.callAndWrite(store.claimed(job), NextAction.SEND, new ProviderOutcome.NotSent("connection refused"));

        assertThat(fixture.state(job)).isEqualTo(expected);
    }

    @Test
    void data_loss_pauses_providers_until_they_are_resumed() {
        recovery.start(ANN);
        recovery.endWithDataLoss(ANN);
        long newRefund = store.accepted();

        fixture.work(newRefund);
        assertThat(fixture.payouts(newRefund)).isZero();
        assertThat(controls.get(LEDGER).pauseReason()).startsWith("data_loss:").doesNotContain("earlier pause");

        controls.change(LEDGER, Change.resume(controls.get(LEDGER).changedAt()), ANN);
        fixture.work(newRefund);
        assertThat(fixture.payouts(newRefund)).isOne();
    }

    @Test
    void data_loss_does_not_hide_that_a_provider_was_already_paused() {
        controls.change(LEDGER, Change.PAUSE, new AuditInfo("bob", "suspected fraud"));

        for (int loss = 0; loss < 2; loss++) {
            recovery.start(ANN);
            recovery.endWithDataLoss(ANN);

            assertThat(controls.get(LEDGER).pauseReason())
                    .startsWith("data_loss:")
                    .contains("earlier pause");
        }
    }

    @Test
    void cannot_end_recovery_without_admitting_detected_data_loss() {
        recovery.detector().checkDatabase();
        recovery.start(ANN);
        // No periodic check has seen this yet.
        store.asOwner("DELETE FROM heartbeats");

        assertThatThrownBy(() -> recovery.endWithNothingLost(ANN))
                .isInstanceOf(RejectedException.class)
                .hasMessageContaining("data was lost");

        assertThat(recovery.status().isOn()).isTrue();
    }

    @Test
    void detects_data_loss_if_a_refund_succeeded_in_temporal_but_not_in_the_database() {
        recovery.detector()
                .checkWorkflowResults(
                        List.of(new WorkflowResult(store.rows.key(store.accepted()), RefundState.SUCCEEDED)));

        assertRejectedWithoutChange(() -> recovery.endWithNothingLost(ANN), "data was lost");
    }

    @Test
    void starting_or_ending_recovery_mode_twice_is_rejected() {
        recovery.start(ANN);
        assertRejectedWithoutChange(() -> recovery.start(ANN), "already on");

        recovery.endWithNothingLost(ANN);
        long job = store.accepted();
        assertRejectedWithoutChange(() -> recovery.endWithNothingLost(ANN), "not on");
        assertRejectedWithoutChange(() -> recovery.endWithDataLoss(ANN), "not on");

        fixture.work(job);
        assertThat(fixture.payouts(job)).isOne();
    }

    @Test
    void starting_and_ending_recovery_mode_are_written_to_audit_log() {
        recovery.start(new AuditInfo("ann", "moving"));
        recovery.endWithNothingLost(new AuditInfo("bob", "moved"));
        recovery.start(new AuditInfo("ann", "restoring"));
        recovery.endWithDataLoss(new AuditInfo("bob", "restored"));

        assertThat(auditLog())
                .startsWith(
                        "ann start_recovery null: moving",
                        "bob end_recovery nothing was lost: moved",
                        "ann start_recovery null: restoring",
                        "bob end_recovery data may be lost: restored");
    }

    private static void assertRejectedByMode(ThrowingCallable change) {
        assertThatThrownBy(change).isInstanceOf(RecoveryModeException.class);
    }

    private void assertRejectedWithoutChange(ThrowingCallable command, String message) {
        Recovery.Status status = recovery.status();
        List<String> log = auditLog();

        assertThatThrownBy(command).isInstanceOf(RejectedException.class).hasMessageContaining(message);

        assertThat(recovery.status()).isEqualTo(status);
        assertThat(auditLog()).isEqualTo(log);
    }

    private List<String> auditLog() {
        return store.transactions.read(
                sql -> sql.fetch("SELECT operator, action, detail, reason FROM operator_actions ORDER BY id")
                        .map(row -> "%s %s %s: %s".formatted(row.intoArray())));
    }
}
