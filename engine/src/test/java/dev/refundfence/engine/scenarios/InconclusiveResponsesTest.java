package dev.refundfence.engine.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.engine.review.rules.Proposal.Details;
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
class InconclusiveResponsesTest extends ReadablePayment {

    @Test
    void incomplete_lookup_is_retried_if_the_refunded_total_is_lower_than_expected() {
        long paid = books.accept(3_000);
        assertThat(turn(paid)).isEqualTo("succeeded");
        answer = new PaymentRead.NoResponse(
                new ProviderOutcome.NotSent("no list"), new PaymentHint(List.of(provider.name), new Money(0, "EUR")));
        turn(books.accept(1_000));

        assertThat(store.rows.dueReads(StoreFixture.LEDGER, provider.name)).hasSize(1);
    }

    @Test
    void unexplained_refunded_amount_reduces_the_balance_until_operators_dismiss_it() {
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
    void outdated_report_of_a_lost_dispute_does_not_block_a_refund() {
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
    void success_after_resend_is_verified_by_lookup() {
        rejection = new ProviderOutcome.Unknown("timed out");
        long job = books.accept(3_000);
        turn(job);
        store.rows.backdateSends(job, "2 HOUR");
        turn(job);
        rejection = null;
        assertThat(turn(job)).isEqualTo("succeeded");
        provider.refunds.getFirst().status = ReportedRefund.Status.FAILED;

        books.lookUp();

        assertThat(store.rows.job(job).getState()).isEqualTo(RefundState.RETURNED);
    }

    @Test
    void refund_returned_by_the_bank_is_detected_even_if_the_provider_omits_some_refunds() {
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
    void payment_is_fetched_only_if_the_provider_reports_an_unexpected_refunded_total(long total) {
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
    void alerts_if_the_provider_does_not_recognize_a_refund_id_entered_by_an_operator() {
        rejection = new ProviderOutcome.Declined("empty", ReviewReason.INSUFFICIENT_BALANCE, false);
        long job = books.accept(3_000);
        assertThat(turn(job)).isEqualTo("manual_review");
        restOf = provider.name;
        books.resolve(job, Resolution.CONFIRM_SUCCEEDED, Details.forConfirmSucceeded("rest", null));

        books.lookUp();

        assertThat(books.cases()).containsExactly("report_unconfirmed");
    }

    @Test
    void chargeback_reversal_for_an_unknown_payment_is_checked_once_the_payment_is_registered() {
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
    void provider_is_queried_when_a_settlement_file_reverses_an_unknown_chargeback() {
        disputes = List.of(dispute(Dispute.Status.LOST));
        books.importChargeback(new ReportedRefund(
                "dp", List.of(provider.name), new Money(1_000, "EUR"), ReportedRefund.Status.FAILED));

        books.lookUp();

        assertThat(books.entries()).contains("confirmed 3000");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void webhook_removes_a_chargeback_that_was_recorded_on_the_wrong_payment(boolean eventIsFirst) {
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
    void payment_is_rechecked_if_a_settlement_file_assigns_its_chargeback_to_another_payment() {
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
    void alerts_if_refund_confirmed_by_operators_belongs_to_another_payment(boolean ofAnother) {
        books.tell(provider.event(provider.make(null, 3_000), DashboardProvider.Form.FULL));
        confirm(OutflowKind.REFUND);
        restOf = ofAnother ? "another" : provider.name;

        books.aDayPasses();
        books.lookUp();

        assertThat(books.entries()).containsExactly("confirmed 3000");
        assertThat(books.cases()).isEqualTo(ofAnother ? List.of("report_unconfirmed") : List.of());
    }
}
