package dev.refundfence.app.desk.refund;

import static dev.refundfence.app.desk.refund.SampleRefund.failed;
import static dev.refundfence.app.desk.refund.SampleRefund.held;
import static dev.refundfence.app.desk.refund.SampleRefund.inReview;
import static dev.refundfence.app.desk.refund.SampleRefund.paidAnotherWay;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.engine.report.QueuePositions.QueuePosition;
import dev.refundfence.engine.types.BatchState;
import dev.refundfence.engine.types.CaseReason;
import dev.refundfence.engine.types.HoldReason;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.TransitionCause;
import dev.refundfence.provider.BankDetailsWait;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.provider.StopReason;
import dev.refundfence.refund.RefundState;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** What support is told to say in cases that are hard to bring about in a browser. */
class MoneyStatusTest {

    @Test
    void after_a_lost_response_no_reason_makes_the_refund_unpaid() {
        for (HoldReason hold : HoldReason.values()) {
            assertThat(held(hold).sent("unknown").status()).isEqualTo(MoneyStatus.OUTCOME_UNKNOWN);
        }
        for (StopReason reason : StopReason.values()) {
            assertThat(ready().sent("unknown")
                            .with(it -> it.stopReason = reason)
                            .status())
                    .isEqualTo(MoneyStatus.OUTCOME_UNKNOWN);
        }
        assertThat(inReview(ReviewReason.CHECK_PAYMENT).status()).isEqualTo(MoneyStatus.IN_REVIEW_UNPAID);
        assertThat(inReview(ReviewReason.CHECK_PAYMENT).sent("unknown").status())
                .isEqualTo(MoneyStatus.IN_REVIEW_UNKNOWN);
    }

    @Test
    void after_a_lost_response_every_review_warns_against_ending_the_refund() {
        String warning = "Do not end it as failed";

        assertThat(inReview(ReviewReason.CHECK_PAYMENT).summary().nextStep()).doesNotContain(warning);
        assertThat(inReview(ReviewReason.CHECK_PAYMENT)
                        .sent("unknown")
                        .summary()
                        .nextStep())
                .contains(warning);
    }

    @Test
    void the_customer_hears_the_amount_that_the_provider_has_paid() {
        RefundSummary summary = inReview(ReviewReason.AMOUNT_MISMATCH)
                .answered("mismatch", 1501)
                .summary();

        assertThat(summary.status()).isEqualTo(MoneyStatus.REPORTED_PAID);
        assertThat(summary.where()).contains("€15.01");
    }

    @Test
    void a_booking_that_is_in_doubt_is_not_called_refunded() {
        assertThat(new SampleRefund(RefundState.SUCCEEDED)
                        .withCase(CaseReason.NOT_PAID_AFTER_ALL)
                        .status())
                .isEqualTo(MoneyStatus.IN_REVIEW_UNKNOWN);
    }

    @Test
    void after_a_lost_dispute_no_payment_is_invited() {
        SampleRefund lost = paidAnotherWay(TransitionCause.DISPUTE_LOST).withOtherMoney(OutflowKind.DISPUTE, 1500);
        SampleRefund partly = failed("card_closed").withOtherMoney(OutflowKind.DISPUTE, 1499);

        assertThat(failed("card_closed").summary().nextStep()).contains("create a new refund");
        assertThat(lost.summary().where()).contains("your bank has taken back the whole payment");
        assertThat(lost.summary().nextStep()).contains("No action is needed");
        assertThat(partly.summary().nextStep()).contains("Pay nothing more");
    }

    @Test
    void small_external_money_does_not_put_a_refund_in_doubt() {
        assertThat(ready().withOtherMoney(OutflowKind.DISPUTE, 200).status()).isEqualTo(MoneyStatus.SCHEDULED);
        assertThat(ready().withOtherMoney(OutflowKind.DISPUTE, 1000).status())
                .isEqualTo(MoneyStatus.MAYBE_PAID_OTHERWISE);
    }

    @Test
    void unapproved_decision_is_not_called_a_transfer() {
        assertThat(inReview(ReviewReason.DECISION_UNAPPROVED).status()).isEqualTo(MoneyStatus.IN_REVIEW_UNPAID);
    }

    @Test
    void expected_time_of_a_queued_refund_is_called_an_estimate() {
        var place = new QueuePosition(3_000, SampleRefund.NOW.plusSeconds(120));

        assertThat(ready().with(it -> it.place = place).summary().when())
                .contains("around 1 Jan 1970, 00:02", "an estimate");
    }

    @Test
    void open_refund_is_stopped_by_a_batch_cancel_but_not_by_a_pause() {
        assertThat(ready().with(it -> it.batchState = BatchState.PAUSED).status())
                .isEqualTo(MoneyStatus.SCHEDULED);
        assertThat(ready().with(it -> it.batchState = BatchState.CANCELLED).status())
                .isEqualTo(MoneyStatus.CANCELLING);
    }

    @Test
    void a_line_of_a_settlement_file_is_a_warning_but_not_what_the_provider_said() {
        RefundViewModel view = inReview(ReviewReason.AMOUNT_MISMATCH)
                .observed("send", "mismatch", null, 1501)
                .observed("event", "mismatch", null, 7)
                .observed("settlement", "mismatch", null, 9)
                .view();

        assertThat(view.providerReport().amountMinor()).isEqualTo(1501);
        assertThat(view.differingLine().amountMinor()).isEqualTo(9);
    }

    @Test
    void while_the_provider_waits_for_bank_details_the_customer_is_told_so_with_the_date() {
        String until = new BankDetailsWait(Instant.parse("2027-02-06T04:26:40Z")).reason();
        SampleRefund refund = ready().observed("reconcile", "pending", until, 1500);

        assertThat(refund.summary().when()).endsWith("Please answer by 6 Feb 2027, 04:26.");
        assertThat(refund.observed("event", "pending", "pending", 1500)
                        .summary()
                        .where())
                .as("a late webhook")
                .contains("bank details");
        assertThat(refund.observed("reconcile", "pending", "processing", 1500).status())
                .isEqualTo(MoneyStatus.PENDING);
        assertThat(refund.observed("reconcile", "pending", new BankDetailsWait(null).reason(), 1500)
                        .summary()
                        .when())
                .endsWith("the refund fails.");
    }

    @Test
    void a_refund_that_waits_for_the_capture_says_so() {
        assertThat(ready().with(it -> it.stopReason = StopReason.NOT_CAPTURED)
                        .summary()
                        .when())
                .contains("once the payment is collected");
    }

    @Test
    void a_booking_is_prefilled_only_with_the_one_payout_that_the_provider_has_proven() {
        SampleRefund proven = inReview(ReviewReason.AMOUNT_MISMATCH).answered("mismatch", 1510);
        assertThat(DecisionForm.prefilledFor(proven.view()))
                .extracting(DecisionForm::providerRefundId, DecisionForm::amount)
                .containsExactly("re1", "15.10");

        SampleRefund unproven = inReview(ReviewReason.OUTCOME_UNKNOWN)
                .observed("settlement", "succeeded", null, 1500)
                .withUnconfirmed(OutflowKind.REFUND);
        assertThat(DecisionForm.prefilledFor(unproven.view())).isEqualTo(DecisionForm.EMPTY);
        assertThat(DecisionForm.prefilledFor(
                        proven.withUnconfirmed(OutflowKind.REFUND).view()))
                .isEqualTo(DecisionForm.EMPTY);
    }

    @Test
    void nobody_is_asked_whether_both_are_owed_before_the_other_money_is_confirmed() {
        SampleRefund refund = inReview(ReviewReason.POSSIBLE_DUPLICATE);

        assertThat(refund.summary().nextStep()).contains("not confirmed yet");
        assertThat(refund.withOtherMoney(OutflowKind.REFUND, 1500).summary().nextStep())
                .contains("whether both are owed");
    }

    private static SampleRefund ready() {
        return new SampleRefund(RefundState.READY);
    }

    @Test
    void a_closed_refund_of_a_disputed_payment_is_not_promised_to_go_on() {
        SampleRefund rejected = failed("exceeds_refundable").with(it -> it.isDisputed = true);

        assertThat(rejected.summary().when()).contains("will not be sent").doesNotContain("take up");
    }
}
