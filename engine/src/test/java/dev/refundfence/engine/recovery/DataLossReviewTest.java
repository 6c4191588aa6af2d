package dev.refundfence.engine.recovery;

import static dev.refundfence.engine.StoreFixture.LEDGER;
import static dev.refundfence.engine.recovery.RecoveryFixture.ANN;
import static dev.refundfence.engine.types.Resolution.LOOK_UP_AGAIN;
import static dev.refundfence.engine.types.Resolution.SEND_AGAIN;
import static dev.refundfence.provider.ReviewReason.INSUFFICIENT_BALANCE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.core.NextAction;
import dev.refundfence.engine.Reports;
import dev.refundfence.engine.ResultCode;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.refund.rules.Decision;
import dev.refundfence.engine.review.Approver;
import dev.refundfence.engine.review.Resolutions.DecisionMode;
import dev.refundfence.engine.review.ReviewFixture;
import dev.refundfence.engine.review.rules.ResolutionResult;
import dev.refundfence.engine.types.BeginCallResult;
import dev.refundfence.engine.types.Requester;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.provider.Dispute;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.provider.StopReason;
import dev.refundfence.refund.CancellationResult;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.ValidRefundRequest;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** After "data may be lost", no refund from before the loss is sent until operators decide so. */
@Tag("service")
class DataLossReviewTest {
    @AutoClose
    private final RecoveryFixture fixture = new RecoveryFixture();

    private final StoreFixture store = fixture.store;
    private final ReviewFixture desk = fixture.desk;
    private final String payment = store.payment();
    private final long job = store.accepted(payment);

    @Test
    void after_data_loss_unsent_refunds_wait_until_operators_approve_sending_them() {
        List<Long> jobs = List.of(job, store.accepted());
        store.closedAsSucceeded();
        fixture.recovery.start(ANN);

        assertThat(fixture.recovery.endWithDataLoss(ANN)).isEqualTo(2);
        assertThat(desk.reasons()).containsExactly("data_loss", "data_loss");

        store.rows.resumeSends();
        for (long each : jobs) {
            ResolutionResult proposed =
                    store.resolutions.propose(Scope.ALL, desk.proposal(each, SEND_AGAIN), DecisionMode.BULK);
            long proposal = ((ResolutionResult.AwaitingApproval) proposed).id();
            assertUnsentInReview(each);

            store.resolutions.approve(
                    Scope.ALL, proposal, store.reviewState(each).effect(), "bob", DecisionMode.BULK);
            assertPaidOnce(each);
        }
    }

    @Test
    void data_loss_review_does_not_replace_approval_of_a_refund() {
        ValidRefundRequest request = StoreFixture.request(store.payment(), 1_500);
        store.refundIntake.accept(request, new Requester.Operator("ann"));
        long held = store.rows.jobId(request.key());
        store.recoverFromDataLoss();
        assertUnsentInReview(held);

        desk.apply(desk.proposal(held, SEND_AGAIN));
        fixture.work(held);
        assertThat(fixture.payouts(held)).isZero();

        var approver = new Approver(store.engine);
        assertThat(approver.approve(approver.look(request.key()), "bob")).isEqualTo("applied");
        assertPaidOnce(held);
    }

    @Test
    void winning_a_dispute_does_not_let_a_refund_skip_data_loss_review() {
        desk.dispute(payment, Dispute.Status.OPEN);
        store.recoverFromDataLoss();

        desk.dispute(payment, Dispute.Status.WON);

        assertUnsentInReview(job);
    }

    @Test
    void refund_that_a_worker_had_claimed_needs_review_after_data_loss() {
        store.claimed(job);
        store.recoverFromDataLoss();
        assertThat(fixture.state(job)).isEqualTo(RefundState.RUNNING);

        store.rows.expireLease(job);

        assertUnsentInReview(job);
    }

    @Test
    void topping_up_the_provider_account_does_not_let_a_refund_skip_data_loss_review() {
        Fence fence = store.claimed(job);
        store.begin(fence, NextAction.SEND);
        store.storeResponse(fence, NextAction.SEND, new ProviderOutcome.Declined("low", INSUFFICIENT_BALANCE, false));
        store.write(fence, new Decision.ManualReview(INSUFFICIENT_BALANCE, Decision.Explanation.because("low")));
        store.recoverFromDataLoss();
        assertThat(store.rows.job(job).getReviewReason()).isEqualTo(INSUFFICIENT_BALANCE);

        fixture.controls.reportTopUp(LEDGER, ANN);
        assertThat(store.engine.lowBalances.releaseToppedUp(10)).containsExactly(job);

        assertUnsentInReview(job);
        assertThat(store.cancel(store.rows.key(job))).isInstanceOf(CancellationResult.Cancelled.class);
    }

    @Test
    void refund_stays_in_review_when_a_lookup_finds_nothing() {
        store.recoverFromDataLoss();

        desk.apply(desk.proposal(job, LOOK_UP_AGAIN));

        assertUnsentInReview(job);
        assertThat(fixture.provider.requests()).isNotEmpty();
    }

    @Test
    void lookup_requested_by_operator_finds_refund_sent_before_data_loss() {
        fixture.provider.payLostSend(store.rows.key(job), payment, 1_500);
        store.recoverFromDataLoss();

        desk.apply(desk.proposal(job, LOOK_UP_AGAIN));

        assertPaidOnce(job);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void refund_needs_no_review_if_a_stored_webhook_shows_that_it_was_paid(boolean isProof) {
        ReportedRefund paid = fixture.provider.payLostSend(store.rows.key(job), payment, 1_500);
        Reports.deliver(store, store.rows.job(job).getProviderKey(), paid, isProof);

        store.recoverFromDataLoss();

        assertPaidOnce(job);
    }

    @Test
    void pending_refund_needs_no_review() {
        store.callAndWrite(store.claimed(job), NextAction.SEND, new ProviderOutcome.Pending("pr-1", "processing"));

        store.recoverFromDataLoss();

        assertThat(fixture.state(job)).isEqualTo(RefundState.READY);
    }

    @Test
    void replacement_of_a_cancelled_refund_needs_review() {
        store.recoverFromDataLoss();
        store.cancel(store.rows.key(job));
        long replacement = store.accepted(payment);

        assertUnsentInReview(replacement);

        desk.apply(desk.proposal(replacement, SEND_AGAIN));
        assertPaidOnce(replacement);
    }

    @Test
    void cancelling_a_refund_after_data_loss_does_not_let_its_replacement_skip_review() {
        store.recoverFromDataLoss();
        String other = store.payment();
        store.cancel(store.rows.key(store.accepted(other)));

        assertUnsentInReview(store.accepted(other));
    }

    @Test
    void new_refund_needs_no_review_if_the_previous_one_was_cancelled_before_data_loss() {
        store.cancel(store.rows.key(job));
        store.recoverFromDataLoss();

        assertPaidOnce(store.accepted(payment));
    }

    @Test
    void reviewed_refund_needs_a_new_review_after_a_second_data_loss() {
        store.recoverFromDataLoss();
        desk.apply(desk.proposal(job, SEND_AGAIN));

        store.recoverFromDataLoss();

        assertUnsentInReview(job);
    }

    @Test
    void possible_duplicate_is_sent_after_operators_confirm_that_both_refunds_are_owed() {
        desk.outside(payment, 1_500, true);
        fixture.work(job);
        store.recoverFromDataLoss();

        desk.apply(desk.proposal(job, Resolution.BOTH_OWED));

        assertPaidOnce(job);
    }

    @Test
    void ruling_out_a_duplicate_does_not_let_a_refund_skip_data_loss_review() {
        store.recoverFromDataLoss();
        desk.outside(payment, 1_500, true);

        desk.apply(desk.proposal(job, Resolution.BOTH_OWED));
        desk.apply(desk.proposal(job, LOOK_UP_AGAIN));

        assertUnsentInReview(job);
    }

    @Test
    void refund_approved_after_data_loss_is_still_checked_for_duplicates() {
        // Overruled stops are only looked for once a worker has sent the refund to review.
        store.moveToReview(store.claimed(job));
        desk.apply(desk.proposal(job, SEND_AGAIN));
        assertThat(sendWithUnexplainedRefunds()).satisfies(ResultCode.stoppedBy(StopReason.REFUNDS_UNEXPLAINED));
        store.recoverFromDataLoss();

        desk.apply(desk.proposal(job, SEND_AGAIN));

        assertThat(sendWithUnexplainedRefunds()).satisfies(ResultCode.stoppedBy(StopReason.REFUNDS_UNEXPLAINED));
    }

    private BeginCallResult sendWithUnexplainedRefunds() {
        var read = new PaymentRead.Described(
                new Money(10_000, "EUR"), null, false, PaymentRead.RefundCoverage.UNEXPLAINED);
        Fence fence = store.claimed(job);
        BeginCallResult answer = store.calls.begin(
                fence, NextAction.SEND, read, store.rows.paymentOf(job).getReadVersion(), send -> "request");
        store.writes.write(fence);
        return answer;
    }

    private void assertUnsentInReview(long refund) {
        fixture.work(refund);
        assertThat(fixture.payouts(refund)).isZero();
        assertThat(store.rows.job(refund).getReviewReason()).isEqualTo(ReviewReason.DATA_LOSS);
    }

    private void assertPaidOnce(long refund) {
        fixture.work(refund);
        assertThat(fixture.payouts(refund)).isOne();
        assertThat(fixture.state(refund)).isEqualTo(RefundState.SUCCEEDED);
    }
}
