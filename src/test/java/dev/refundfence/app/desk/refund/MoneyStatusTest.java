package dev.refundfence.app.desk.refund;

import static dev.refundfence.app.desk.refund.SampleRefund.failed;
import static dev.refundfence.app.desk.refund.SampleRefund.held;
import static dev.refundfence.app.desk.refund.SampleRefund.inReview;
import static dev.refundfence.app.desk.refund.SampleRefund.paidAnotherWay;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.engine.report.QueuePositions.QueuePosition;
import dev.refundfence.engine.situation.rules.MoneyStatus;
import dev.refundfence.engine.situation.rules.SituationFacts.Mark;
import dev.refundfence.engine.types.CaseReason;
import dev.refundfence.engine.types.HoldReason;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.TransitionCause;
import dev.refundfence.engine.types.WaitsFor;
import dev.refundfence.provider.BankDetailsWait;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.provider.StopReason;
import dev.refundfence.refund.RefundState;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** What support is told to say in cases that are hard to bring about in a browser. */
class MoneyStatusTest {

    @Test
    void refund_with_unknown_outcome_is_never_shown_as_not_refunded() {
        for (HoldReason hold : HoldReason.values()) {
            assertThat(held(hold).sent("unknown").status()).isEqualTo(MoneyStatus.OUTCOME_UNKNOWN);
        }
        for (StopReason reason : StopReason.values()) {
            assertThat(ready().sent("unknown")
                            .with(it -> it.waitsFor = new WaitsFor.Stopped(reason))
                            .status())
                    .isEqualTo(MoneyStatus.OUTCOME_UNKNOWN);
        }
        assertThat(inReview(ReviewReason.CHECK_PAYMENT).status()).isEqualTo(MoneyStatus.IN_REVIEW_UNPAID);
        assertThat(inReview(ReviewReason.CHECK_PAYMENT).sent("unknown").status())
                .isEqualTo(MoneyStatus.IN_REVIEW_UNKNOWN);
    }

    @Test
    void operator_is_warned_not_to_mark_possibly_paid_refund_as_failed() {
        String warning = "Do not mark this refund as failed";

        assertThat(inReview(ReviewReason.CHECK_PAYMENT).summary().nextStep()).doesNotContain(warning);
        assertThat(inReview(ReviewReason.CHECK_PAYMENT)
                        .sent("unknown")
                        .summary()
                        .nextStep())
                .contains(warning);
    }

    @Test
    void status_text_shows_amount_provider_paid_instead_of_amount_requested() {
        RefundSummary summary = inReview(ReviewReason.AMOUNT_MISMATCH)
                .answered("mismatch", 1501)
                .summary();

        assertThat(summary.status()).isEqualTo(MoneyStatus.REPORTED_PAID);
        assertThat(summary.where()).contains("€15.01");
    }

    @Test
    void unconfirmed_refund_is_not_shown_as_refunded() {
        assertThat(new SampleRefund(RefundState.SUCCEEDED)
                        .withCase(CaseReason.NOT_PAID_AFTER_ALL)
                        .status())
                .isEqualTo(MoneyStatus.IN_REVIEW_UNKNOWN);
    }

    @Test
    void desk_does_not_suggest_paying_customer_after_lost_dispute() {
        SampleRefund lost = paidAnotherWay(TransitionCause.DISPUTE_LOST).withOtherMoney(OutflowKind.DISPUTE, 1500);
        SampleRefund partly = failed("card_closed").withOtherMoney(OutflowKind.DISPUTE, 1499);

        assertThat(failed("card_closed").summary().nextStep()).contains("create a new refund");
        assertThat(lost.summary().where()).contains("your bank or payment service charged back the whole payment");
        assertThat(lost.summary().nextStep()).contains("No action is needed");
        assertThat(partly.summary().nextStep()).contains("Do not refund anything more");
    }

    @Test
    void desk_warns_that_a_large_chargeback_may_already_have_paid_the_customer() {
        assertThat(ready().withOtherMoney(OutflowKind.DISPUTE, 200).status()).isEqualTo(MoneyStatus.SCHEDULED);
        assertThat(ready().withOtherMoney(OutflowKind.DISPUTE, 1000).status())
                .isEqualTo(MoneyStatus.MAYBE_PAID_OTHERWISE);
    }

    @Test
    void refund_in_review_for_a_missing_approval_is_shown_as_unpaid() {
        assertThat(inReview(ReviewReason.DECISION_UNAPPROVED).status()).isEqualTo(MoneyStatus.IN_REVIEW_UNPAID);
    }

    @Test
    void expected_time_of_queued_refund_is_labeled_as_estimate() {
        var place = new QueuePosition(3_000, SampleRefund.NOW.plusSeconds(120));

        assertThat(ready().with(it -> it.place = place).summary().when())
                .contains("around 1 Jan 1970, 00:02", "an estimate");
    }

    @Test
    void unsent_refund_of_a_cancelled_batch_is_shown_as_being_cancelled() {

        assertThat(ready().with(it -> it.marks.add(Mark.BATCH_CANCELLED)).status())
                .isEqualTo(MoneyStatus.CANCELLING);
    }

    @Test
    void refund_listed_only_in_settlement_file_is_not_shown_as_confirmed() {
        RefundViewModel view = inReview(ReviewReason.AMOUNT_MISMATCH)
                .observed("send", "mismatch", null, 1501)
                .observed("event", "mismatch", null, 7)
                .observed("settlement", "mismatch", null, 9)
                .view();

        assertThat(view.reports().latest().amountMinor()).isEqualTo(1501);
        assertThat(view.reports().differingLine().amountMinor()).isEqualTo(9);
    }

    @Test
    void customer_is_told_the_deadline_for_providing_bank_details() {
        String until = new BankDetailsWait(Instant.parse("2027-02-06T04:26:40Z")).reason();
        SampleRefund refund = ready().observed("lookup", "pending", until, 1500);

        assertThat(refund.summary().when()).endsWith("Please respond by 6 Feb 2027, 04:26.");
        assertThat(refund.observed("event", "pending", "pending", 1500)
                        .summary()
                        .where())
                .as("a late webhook")
                .contains("bank details");
        assertThat(refund.observed("lookup", "pending", "processing", 1500).status())
                .isEqualTo(MoneyStatus.PENDING);
        assertThat(refund.observed("lookup", "pending", new BankDetailsWait(null).reason(), 1500)
                        .summary()
                        .when())
                .endsWith("the refund fails.");
    }

    @Test
    void desk_explains_that_a_refund_is_waiting_for_the_payment_to_be_captured() {
        assertThat(ready().with(it -> it.waitsFor = new WaitsFor.Stopped(StopReason.NOT_CAPTURED))
                        .summary()
                        .when())
                .contains("once the payment is collected");
    }

    @Test
    void review_form_is_prefilled_only_with_values_that_the_provider_confirmed() {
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
    void desk_tells_the_operator_if_a_possible_duplicate_is_still_unconfirmed() {
        SampleRefund refund = inReview(ReviewReason.POSSIBLE_DUPLICATE).withUnconfirmedOtherMoney();

        assertThat(refund.summary().nextStep()).contains("not confirmed yet");
        assertThat(refund.withOtherMoney(OutflowKind.REFUND, 1500).summary().nextStep())
                .contains("whether both are owed");
    }

    private static SampleRefund ready() {
        return new SampleRefund(RefundState.READY);
    }

    @Test
    void failed_refund_of_a_disputed_payment_is_not_shown_as_merely_delayed() {
        SampleRefund rejected = failed("exceeds_refundable").with(it -> it.isDisputed = true);

        assertThat(rejected.summary().when()).contains("will not be sent").doesNotContain("resume");
    }
}
