package dev.refundfence.engine.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.engine.review.rules.Proposal.Details;
import dev.refundfence.engine.review.rules.ResolutionResult;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.provider.Dispute;
import dev.refundfence.provider.PaymentHint;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.refund.RefundState;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Answers of the provider that prove nothing, and must still not be forgotten. */
@Tag("service")
@Tag("slow")
class HalfAnswersTest extends ReadablePayment {

    @Test
    void a_read_that_saw_a_lower_total_and_broke_off_is_made_again() {
        long paid = books.accept(3_000);
        assertThat(turn(paid)).isEqualTo("succeeded");
        answer = new PaymentRead.NoResponse(
                new ProviderOutcome.NotSent("no list"), new PaymentHint(List.of(provider.name), new Money(0, "EUR")));
        turn(books.accept(1_000));

        assertThat(store.rows.dueReads(StoreFixture.LEDGER, provider.name)).hasSize(1);
    }

    @Test
    void a_total_above_the_list_counts_until_operators_dismiss_it() {
        var total = new PaymentHint(List.of(provider.name), new Money(2_000, "EUR"));
        answer = new PaymentRead.Described(
                new Money(OnePayment.CAPTURED, "EUR"),
                null,
                false,
                PaymentRead.RefundCoverage.UNEXPLAINED,
                total,
                PaymentRead.Split.NONE);
        turn(books.accept(1_000));
        assertThat(books.entries()).containsExactly("reported 2000");

        overrule(Resolution.DISMISS_OUTFLOW, OutflowKind.UNEXPLAINED);
        turn(books.accept(1_000));

        assertThat(books.balance().externalMinor()).isZero();
    }

    @Test
    void a_read_of_a_loss_that_the_win_has_overtaken_fails_no_refund() {
        books.inbox.store(books.source(), dispute(Dispute.Status.LOST));
        books.show(dispute(Dispute.Status.WON));
        long job = books.accept(2_000);

        books.inbox.storeDisputeFromPaymentRead(
                StoreFixture.LEDGER, provider.name, dispute(Dispute.Status.LOST), Duration.ofHours(1));

        assertThat(books.balance().externalMinor()).isZero();
        disputes = List.of(dispute(Dispute.Status.WON));
        books.lookUp();
        assertThat(turn(job)).isEqualTo("succeeded");
    }

    @Test
    void a_success_that_answers_a_resend_is_looked_up_because_it_may_be_a_stored_response() {
        rejection = new ProviderOutcome.Unknown("timed out");
        long job = books.accept(3_000);
        turn(job);
        store.rows.sendsWereBegun(job, "2 HOUR");
        turn(job);
        rejection = null;
        assertThat(turn(job)).isEqualTo("succeeded");
        provider.refunds.getFirst().status = ReportedRefund.Status.FAILED;

        books.lookUp();

        assertThat(store.rows.job(job).getState()).isEqualTo(RefundState.RETURNED);
    }

    @Test
    void a_return_is_found_although_the_list_ends_before_it() {
        long paid = books.accept(3_000);
        turn(paid);
        provider.refunds.getFirst().status = ReportedRefund.Status.FAILED;
        unlisted = 1;
        answer = shown("EUR", PaymentRead.RefundCoverage.UNEXPLAINED);
        turn(books.accept(1_000));

        books.lookUp();

        assertThat(store.rows.job(paid).getState()).isEqualTo(RefundState.RETURNED);
    }

    @ParameterizedTest
    @ValueSource(longs = {500, 3_500, 4_000})
    void the_poll_of_another_refund_makes_a_read_only_if_it_sees_another_total(long total) {
        boolean cameBack = total == 500;
        long paid = books.accept(3_000);
        turn(paid);
        var other = provider.make(null, 500);
        other.status = ReportedRefund.Status.PENDING;
        books.tell(provider.event(other, DashboardProvider.Form.FULL));
        books.lookUp();
        lastQuery = null;
        provider.refunds.getFirst().status = cameBack ? ReportedRefund.Status.FAILED : ReportedRefund.Status.SUCCEEDED;
        totalSeenByFind = new Money(total, "EUR");

        books.lookUp();

        assertThat(lastQuery != null).isEqualTo(total != 3_500);
        assertThat(store.rows.job(paid).getState().word()).isEqualTo(cameBack ? "returned" : "succeeded");
    }

    @Test
    void a_refund_that_operators_booked_has_not_arrived_until_the_provider_says_so() {
        rejection = new ProviderOutcome.Unknown("timed out");
        long job = books.accept(3_000);
        turn(job);
        store.rows.sendsWereBegun(job, "2 HOUR");
        turn(job);
        putInReview(job);
        var ours = provider.make(store.rows.job(job).getProviderKey(), 3_000);
        unanswered = ours.id;
        assertThat(books.resolve(job, Resolution.CONFIRM_SUCCEEDED, Details.forConfirmSucceeded(ours.id, null)))
                .isInstanceOf(ResolutionResult.Applied.class);
        unlisted = 1;
        books.tell(provider.event(provider.make(null, 2_900), DashboardProvider.Form.FULL));
        books.lookUp();
        assertThat(books.cases()).containsExactly("paid_twice");

        unanswered = null;
        books.lookUp();

        assertThat(books.cases()).as("after the proof").containsExactly("paid_twice");
    }

    @Test
    void an_id_that_operators_booked_is_a_case_if_it_is_probably_no_refund() {
        rejection = new ProviderOutcome.Declined("empty", ReviewReason.INSUFFICIENT_BALANCE, false);
        long job = books.accept(3_000);
        assertThat(turn(job)).isEqualTo("manual_review");
        restOf = provider.name;
        books.resolve(job, Resolution.CONFIRM_SUCCEEDED, Details.forConfirmSucceeded("rest", null));

        books.lookUp();

        assertThat(books.cases()).containsExactly("report_unconfirmed");
    }

    @Test
    void a_reversal_of_an_unknown_dispute_makes_a_read_at_the_registration() {
        String late = provider.name + "-late";
        disputes = List.of(new Dispute("dp", List.of(late), Dispute.Status.LOST, THIRTY, null));
        books.importChargeback(
                new ReportedRefund("dp", List.of(late), new Money(1_000, "EUR"), ReportedRefund.Status.FAILED));
        var at = new Payment.ProviderRef(StoreFixture.LEDGER, provider.name, late);
        store.paymentIntake.register(new Payment(StoreFixture.SHOP, late, at, new Money(10_000, "EUR")));

        books.lookUp();

        assertThat(store.payments.find(StoreFixture.SHOP, late).orElseThrow().externalMinor())
                .isEqualTo(3_000);
    }

    @Test
    void a_reversal_of_an_unknown_dispute_makes_a_read() {
        disputes = List.of(dispute(Dispute.Status.LOST));
        books.importChargeback(new ReportedRefund(
                "dp", List.of(provider.name), new Money(1_000, "EUR"), ReportedRefund.Status.FAILED));

        books.lookUp();

        assertThat(books.entries()).contains("confirmed 3000");
    }

    @Test
    void and_so_does_a_reversal_of_a_won_dispute_because_it_may_have_been_lost_in_part_since() {
        books.inbox.store(books.source(), dispute(Dispute.Status.LOST));
        disputes = List.of(dispute(Dispute.Status.WON));
        books.show(disputes.getFirst());
        books.lookUp();
        disputes = List.of(dispute(Dispute.Status.LOST));

        books.importChargeback(new ReportedRefund(
                "dp", List.of(provider.name), new Money(1_000, "EUR"), ReportedRefund.Status.FAILED));
        books.lookUp();

        assertThat(books.entries()).contains("confirmed 3000");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_line_with_the_right_charge_beside_the_wrong_payment_is_corrected_by_the_event(boolean eventIsFirst) {
        String charge = "charge-" + provider.name;
        var lost = new Dispute("dp", List.of("not-" + provider.name, charge), Dispute.Status.LOST, THIRTY, null);
        if (eventIsFirst) {
            books.inbox.store(books.source(), lost);
        }
        books.importChargeback(
                new ReportedRefund("dp", List.of(provider.name, charge), THIRTY, ReportedRefund.Status.SUCCEEDED));
        if (!eventIsFirst) {
            confirm(OutflowKind.DISPUTE);
            books.inbox.store(books.source(), lost);
        }

        assertThat(books.balance().externalMinor()).isZero();
    }

    @Test
    void a_payment_is_read_when_its_dismissed_line_moves_to_another() {
        books.importChargeback(
                new ReportedRefund("other", List.of(provider.name), THIRTY, ReportedRefund.Status.SUCCEEDED));
        overrule(Resolution.DISMISS_OUTFLOW, OutflowKind.DISPUTE);
        books.importChargeback(
                new ReportedRefund("other", List.of("another"), THIRTY, ReportedRefund.Status.SUCCEEDED));
        disputes = List.of(dispute(Dispute.Status.LOST));

        books.lookUp();

        assertThat(books.entries()).contains("confirmed 3000");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_confirmed_entry_that_is_probably_no_refund_is_a_case_only_if_it_is_of_another_payment(boolean ofAnother) {
        books.tell(provider.event(provider.make(null, 3_000), DashboardProvider.Form.FULL));
        confirm(OutflowKind.REFUND);
        restOf = ofAnother ? "another" : provider.name;

        books.aDayPasses();
        books.lookUp();

        assertThat(books.entries()).containsExactly("confirmed 3000");
        assertThat(books.cases()).isEqualTo(ofAnother ? List.of("report_unconfirmed") : List.of());
    }
}
