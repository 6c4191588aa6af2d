package dev.refundfence.engine.refund;

import static dev.refundfence.provider.Dispute.Status.LOST;
import static dev.refundfence.provider.Dispute.Status.OPEN;
import static dev.refundfence.provider.Dispute.Status.WON;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.Engine;
import dev.refundfence.engine.Reports;
import dev.refundfence.engine.ResultCode;
import dev.refundfence.engine.Rows;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.books.LockedPayment;
import dev.refundfence.engine.books.PaymentLocks;
import dev.refundfence.engine.db.Databases;
import dev.refundfence.engine.dispatch.ProviderControls.ProviderControl;
import dev.refundfence.engine.refund.rules.Decision;
import dev.refundfence.engine.types.BeginCallResult;
import dev.refundfence.engine.types.HoldReason;
import dev.refundfence.engine.types.Lane;
import dev.refundfence.engine.types.Policy;
import dev.refundfence.engine.types.Requester;
import dev.refundfence.engine.types.WaitsFor;
import dev.refundfence.provider.Dispute;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.StopReason;
import dev.refundfence.refund.CancellationResult;
import dev.refundfence.refund.ClaimResult.Status;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.RefundStatus;
import dev.refundfence.refund.ValidRefundRequest;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("service")
class HoldsTest {
    @AutoClose
    private final StoreFixture store = StoreFixture.shared();

    private final String payment = store.payment();
    private final long job = store.accepted(payment);

    @Test
    void refund_is_held_until_dispute_is_won() {
        report(OPEN);

        assertThat(store.rows.dueLane(job)).isEqualTo(Lane.NO_CALL);
        assertThat(store.rows.job(job).getPendingReason()).isEqualTo(HoldReason.DISPUTED.text());
        assertThat(store.claim(job).result()).isEqualTo(Status.HELD);
        assertThat(store.rows.attempts(job)).isEmpty();

        report(WON);

        assertThat(store.rows.dueLane(job)).isEqualTo(Lane.SINGLE);
        assertThat(store.rows.job(job).getPendingReason()).isNull();
        assertThat(store.begin(store.claimed(job), NextAction.SEND)).isInstanceOf(BeginCallResult.Begun.class);
    }

    @Test
    void refund_waiting_for_dispute_is_excluded_from_backlog_age_metric() {
        store.asOwner("UPDATE refund_jobs SET created_at = created_at - INTERVAL 9 DAY, next_run_at = created_at");
        report(OPEN);
        store.claim(job);

        assertThat(store.rows.job(job).getDueAt()).isNull();
        assertThat(store.engine.backlogCounts.read().oldestAgeSeconds()).containsEntry("ledger", 0L);
    }

    @Test
    void metric_shows_how_long_refund_has_waited_for_dispute() {
        report(OPEN);
        store.rows.execute("UPDATE refund_jobs SET waiting_since = waiting_since - INTERVAL 31 DAY");

        assertThat(store.engine.backlogCounts.read().longestHoldSeconds())
                .containsEntry("approval", 0L)
                .hasEntrySatisfying("disputed", seconds -> assertThat(seconds).isGreaterThan(30 * 86_400));
    }

    @Test
    void refund_waits_while_caller_marks_payment_as_disputed() {
        store.disputes.setDisputed(StoreFixture.SHOP, payment, true);
        assertThat(store.rows.job(job).getWaitsFor()).isEqualTo(new WaitsFor.Held(HoldReason.DISPUTED));

        store.disputes.setDisputed(StoreFixture.SHOP, payment, false);
        assertThat(store.rows.dueLane(job)).isEqualTo(Lane.SINGLE);
    }

    @Test
    void full_chargeback_closes_refund_without_sending_it() {
        Reports.dispute(store, payment, OPEN, 10_000);
        Reports.dispute(store, payment, LOST, 10_000);
        assertThat(store.rows.dueLane(job)).isEqualTo(Lane.SINGLE);

        Fence fence = store.claimed(job);
        assertThat(store.begin(fence, NextAction.SEND)).satisfies(ResultCode.stoppedBy(StopReason.DISPUTE_LOST));
        assertThat(store.writes.write(fence).refund().state()).isEqualTo(RefundState.PAID_ANOTHER_WAY);

        assertThat(store.rows.job(job).getFailureCode()).isEqualTo("dispute_lost");
        assertThat(store.rows.events(job)).endsWith("refund.paid_another_way");
        assertThat(store.rows.paymentOf(job).getReservedMinor()).isZero();
        assertThat(store.rows.openCases(payment)).isEmpty();
    }

    /** The refund is for 15.00 of 100.00. */
    @ParameterizedTest
    @CsvSource({"749, begun", "750, possible_duplicate", "9999, exceeds_refundable"})
    void partial_chargeback_blocks_refund_only_if_large_enough(long lostMinor, String result) {
        Reports.dispute(store, payment, OPEN, lostMinor);
        Reports.dispute(store, payment, LOST, lostMinor);

        assertThat(ResultCode.of(store.begin(store.claimed(job), NextAction.SEND)))
                .isEqualTo(result);
    }

    @Test
    void full_chargeback_closes_all_unsent_refunds_without_review() {
        ValidRefundRequest atDesk = StoreFixture.request(payment, 500);
        store.refundIntake.accept(atDesk, new Requester.Operator("ann"));
        Reports.dispute(store, payment, LOST, 10_000);

        for (long refund : List.of(job, store.rows.jobId(atDesk.key()))) {
            Fence fence = store.claimed(refund);
            store.begin(fence, NextAction.SEND);
            assertThat(store.writes.write(fence).refund().state()).isEqualTo(RefundState.PAID_ANOTHER_WAY);
        }

        assertThat(store.rows.openCases(payment)).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"DISPUTE_LOST", "POSSIBLE_DUPLICATE", "LOOK_UP_FIRST"})
    void text_of_the_pause_reason_does_not_affect_refunds(StopReason words) {
        Fence fence = store.claimed(job);
        store.engine.providerControls.change(
                StoreFixture.LEDGER, ProviderControl.Change.PAUSE, new ProviderControl.AuditInfo("ann", words.word()));
        store.begin(fence, NextAction.SEND);

        RefundStatus refund = store.writes.write(fence).refund();

        assertThat(refund.state()).isEqualTo(RefundState.READY);
        assertThat(refund.nextAction()).isEqualTo(NextAction.SEND);
        assertThat(refund.reason()).isEqualTo("not sent: paused: " + words.word());
    }

    @Test
    void dispute_does_not_affect_refund_that_was_already_sent() {
        Fence first = store.claimed(job);
        store.begin(first, NextAction.SEND);
        store.write(
                first, new Decision.Reschedule(NextAction.SEND, Duration.ZERO, Decision.Explanation.because("resend")));

        Reports.dispute(store, payment, OPEN, 10_000);
        assertThat(store.rows.job(job).getWaitsFor()).isEqualTo(WaitsFor.Simple.PROVIDER);
        Reports.dispute(store, payment, LOST, 10_000);

        Fence resend = store.claimed(job);
        assertThat(store.begin(resend, NextAction.SEND)).satisfies(ResultCode.stoppedBy(StopReason.DISPUTE_LOST));
        assertThat(store.writes.write(resend).refund().state()).isEqualTo(RefundState.READY);
    }

    @Test
    void refund_waiting_for_dispute_can_be_cancelled() {
        report(OPEN);

        assertThat(store.cancel(store.rows.key(job))).isInstanceOf(CancellationResult.Cancelled.class);
        assertThat(store.rows.job(job).getWaitsFor()).isNull();
    }

    @Test
    void webhook_triggers_lookup_even_while_refund_waits_for_dispute() {
        report(OPEN);

        store.storeWebhook(job, new ProviderOutcome.Succeeded("pr-1"), false);

        assertThat(store.claim(job).refund().nextAction()).isEqualTo(NextAction.RECONCILE);
    }

    private void report(Dispute.Status status) {
        Reports.dispute(store, payment, status, 1_500);
    }

    @Test
    void dispute_handling_scales_linearly_with_the_number_of_refunds() {
        assertThat(rowsReadToHold(40)).isLessThan(5 * rowsReadToHold(10));
    }

    private long rowsReadToHold(int refunds) {
        String paymentId = store.payment(100_000, "EUR");
        for (int i = 0; i < refunds; i++) {
            store.accepted(paymentId);
        }
        try (var one = Databases.pool(store.login(), "one", 1)) {
            var session = Engine.transactions(one, Policy.DEFAULT);
            long before = new Rows(session).rowsRead();
            session.read(sql -> {
                LockedPayment payment = PaymentLocks.lockExisting(sql, StoreFixture.SHOP.value(), paymentId);
                payment.setMarkedDisputed(true);
                payment.markForRecount();

                return payment;
            });
            return new Rows(session).rowsRead() - before;
        }
    }
}
