package dev.refundfence.engine.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.engine.types.HoldReason;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.engine.types.WaitsFor;
import dev.refundfence.provider.Dispute;
import dev.refundfence.provider.ReportedRefund;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Disputes whose results change, while events are lost or dated by another clock than our reads. */
@Tag("service")
@Tag("slow")
class ChangingDisputesTest extends ReadablePayment {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    @Test
    void a_dispute_that_is_lost_won_and_lost_again_counts_with_its_newest_amount() {
        Instant start = Instant.parse("2026-01-01T00:00:00Z");
        List<String> payment = List.of(provider.name);
        books.inbox.store(books.source(), new Dispute("dp", payment, Dispute.Status.LOST, THIRTY, start));
        books.inbox.store(books.source(), new Dispute("dp", payment, Dispute.Status.WON, THIRTY, start.plusSeconds(1)));
        assertThat(books.balance().externalMinor()).isZero();

        Money less = new Money(2_000, "EUR");
        books.inbox.store(books.source(), new Dispute("dp", payment, Dispute.Status.LOST, less, start.plusSeconds(2)));
        books.inbox.store(books.source(), new Dispute("dp", payment, Dispute.Status.LOST, THIRTY, start));

        assertThat(books.balance().externalMinor()).isEqualTo(2_000);
    }

    @Test
    void a_win_that_is_not_dated_after_the_loss_causes_a_read_which_decides() {
        Instant second = Instant.parse("2026-01-01T00:00:00Z");
        List<String> payment = List.of(provider.name);
        books.inbox.store(books.source(), new Dispute("dp", payment, Dispute.Status.LOST, THIRTY, second));
        books.inbox.store(books.source(), new Dispute("dp", payment, Dispute.Status.WON, THIRTY, second));
        assertThat(books.balance().externalMinor()).isEqualTo(3_000);

        disputes = List.of(new Dispute("dp", payment, Dispute.Status.WON, THIRTY, second.plusSeconds(5)));
        books.lookUp();

        assertThat(books.balance().externalMinor()).isZero();
    }

    @Test
    void an_open_dispute_is_read_once_in_each_interval_until_it_ends() {
        long job = books.accept(3_000);
        disputes = List.of(dispute(Dispute.Status.OPEN));
        books.inbox.store(books.source(), disputes.getFirst());

        assertThat(List.of(readsAfter(5), readsAfter(2), readsAfter(5))).containsExactly(0, 1, 1);
        assertThat(store.rows.job(job).getWaitsFor()).isEqualTo(new WaitsFor.Held(HoldReason.DISPUTED));

        disputes = List.of(dispute(Dispute.Status.WON));
        assertThat(List.of(readsAfter(2), readsAfter(7))).containsExactly(3, 3);
        assertThat(turn(job)).isEqualTo("succeeded");
        assertThat(books.entries()).isEmpty();
    }

    @Test
    void a_win_that_comes_during_a_read_of_the_loss_is_found_by_a_second_read() {
        report(Dispute.Status.LOST, 0);
        disputes = List.of(dispute(Dispute.Status.LOST));
        duringRead = () -> {
            report(Dispute.Status.WON, 1);
            disputes = List.of(dispute(Dispute.Status.WON));
        };

        hint(0);
        books.lookUp();

        assertThat(books.entries()).containsExactly("reversed 0");
        assertThat(books.lookUp()).isFalse();
    }

    @Test
    void a_second_loss_that_seems_older_than_the_last_read_causes_another() {
        report(Dispute.Status.LOST, 0);
        disputes = List.of(dispute(Dispute.Status.WON));
        hint(0);
        books.lookUp();
        assertThat(books.balance().externalMinor()).isZero();

        disputes = List.of(dispute(Dispute.Status.LOST));
        report(Dispute.Status.LOST, 1);
        books.lookUp();

        assertThat(books.balance().externalMinor()).isEqualTo(3_000);
    }

    @Test
    void a_won_dispute_that_opens_again_holds_refunds_and_is_read_until_it_ends() {
        report(Dispute.Status.OPEN, 0);
        report(Dispute.Status.WON, 1);
        disputes = List.of(dispute(Dispute.Status.OPEN));
        report(Dispute.Status.OPEN, 2);
        books.lookUp();
        assertThat(books.balance().disputed()).isTrue();

        disputes = List.of(dispute(Dispute.Status.LOST));
        readsAfter(7);

        assertThat(books.balance().externalMinor()).isEqualTo(3_000);
        assertThat(books.balance().disputed()).isFalse();
    }

    @Test
    void an_open_dispute_is_still_read_after_the_caller_has_cleared_the_flag() {
        report(Dispute.Status.OPEN, 0);
        store.disputes.setDisputed(StoreFixture.SHOP, provider.name, false);

        disputes = List.of(dispute(Dispute.Status.LOST));
        readsAfter(7);

        assertThat(books.balance().externalMinor()).isEqualTo(3_000);
    }

    @Test
    void a_loss_that_the_caller_has_reported_is_a_case_once_the_provider_reports_a_win() {
        store.disputes.reportLoss(StoreFixture.SHOP, provider.name, "cb-1", 3_000L, false);
        report(Dispute.Status.WON, 0);

        books.aDayPasses();
        books.lookUp();

        assertThat(books.cases()).containsExactly("report_unconfirmed");
    }

    @Test
    void a_read_decides_against_a_loss_without_a_date() {
        books.inbox.store(books.source(), dispute(Dispute.Status.LOST));
        disputes = List.of(dispute(Dispute.Status.WON));

        hint(0);
        books.lookUp();

        assertThat(books.balance().externalMinor()).isZero();
    }

    @Test
    void a_loss_that_the_caller_repeats_counts_again_after_a_dismissal_and_with_its_highest_amount() {
        store.disputes.reportLoss(StoreFixture.SHOP, provider.name, "cb-1", 1_000L, false);
        store.disputes.reportLoss(StoreFixture.SHOP, provider.name, "cb-1", 1_000L, false);
        assertThat(books.entries()).containsExactly("confirmed 1000");
        overrule(Resolution.DISMISS_OUTFLOW, OutflowKind.DISPUTE);

        store.disputes.reportLoss(StoreFixture.SHOP, provider.name, "cb-1", 3_000L, false);

        assertThat(books.entries()).containsExactly("reported 3000");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_chargeback_that_operators_dismissed_without_a_proof_is_still_asked_for(boolean afterAWin) {
        if (afterAWin) {
            report(Dispute.Status.LOST, 0);
            report(Dispute.Status.WON, 1);
        }
        books.importChargeback(
                new ReportedRefund("dp", List.of(provider.name), THIRTY, ReportedRefund.Status.SUCCEEDED));
        overrule(Resolution.DISMISS_OUTFLOW, OutflowKind.DISPUTE);

        disputes = List.of(dispute(Dispute.Status.LOST));
        books.lookUp();

        assertThat(books.entries()).containsExactly("confirmed 3000");
    }

    @Test
    void a_repeat_of_the_old_win_does_not_reverse_a_second_chargeback() {
        report(Dispute.Status.LOST, 0);
        report(Dispute.Status.WON, 1);
        books.importChargeback(
                new ReportedRefund("dp", List.of(provider.name), THIRTY, ReportedRefund.Status.SUCCEEDED));

        report(Dispute.Status.WON, 1);

        assertThat(books.entries()).contains("reported 3000");
    }

    @Test
    void a_late_win_is_followed_by_a_read_that_finds_the_second_loss() {
        report(Dispute.Status.LOST, 0);
        disputes = List.of(dispute(Dispute.Status.LOST));

        report(Dispute.Status.WON, 1);
        books.lookUp();

        assertThat(books.balance().externalMinor()).isEqualTo(3_000);
    }

    @Test
    void a_slow_read_of_the_old_win_is_followed_by_one_that_finds_the_second_loss() {
        report(Dispute.Status.LOST, 0);
        report(Dispute.Status.WON, 1);
        books.lookUp();
        books.importChargeback(
                new ReportedRefund("dp", List.of(provider.name), THIRTY, ReportedRefund.Status.SUCCEEDED));
        disputes = List.of(dispute(Dispute.Status.LOST));

        books.show(dispute(Dispute.Status.WON));
        books.lookUp();

        assertThat(books.balance().externalMinor()).isEqualTo(3_000);
    }

    @Test
    void a_slow_read_of_a_win_is_followed_by_one_that_finds_the_dispute_open_again() {
        report(Dispute.Status.OPEN, 0);
        disputes = List.of(dispute(Dispute.Status.OPEN));

        books.show(dispute(Dispute.Status.WON));
        books.lookUp();

        assertThat(books.balance().disputed()).isTrue();
    }

    @Test
    void an_event_of_another_amount_causes_a_read_although_it_seems_too_old() {
        books.show(dispute(Dispute.Status.LOST));
        var grown = new Dispute("dp", List.of(provider.name), Dispute.Status.LOST, new Money(5_000, "EUR"), START);
        disputes = List.of(grown);

        books.inbox.store(books.source(), grown);
        books.lookUp();

        assertThat(books.balance().externalMinor()).isEqualTo(5_000);
    }

    @Test
    void an_opening_that_seems_older_than_the_last_read_causes_another() {
        books.show(dispute(Dispute.Status.WON));
        disputes = List.of(dispute(Dispute.Status.OPEN));

        report(Dispute.Status.OPEN, 0);
        books.lookUp();

        assertThat(books.balance().disputed()).isTrue();
    }

    @Test
    void a_chargeback_that_names_no_payment_counts_for_the_one_whose_dispute_was_won() {
        report(Dispute.Status.WON, 0);
        disputes = List.of(dispute(Dispute.Status.LOST));

        books.importChargeback(new ReportedRefund("dp", List.of(), THIRTY, ReportedRefund.Status.SUCCEEDED));
        books.lookUp();

        assertThat(books.entries()).contains("confirmed 3000");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_confirmed_chargeback_leaves_the_payment_when_the_provider_names_another(boolean registered) {
        var other = new Payment.ProviderRef(StoreFixture.LEDGER, provider.name, "not-" + provider.name);
        if (registered) {
            store.paymentIntake.register(new Payment(StoreFixture.SHOP, other.providerPaymentId(), other, THIRTY));
        }
        chargeBack();
        confirm(OutflowKind.DISPUTE);

        loseOnOtherPayment();

        assertThat(books.balance().externalMinor()).isZero();
        assertThatAReadFindsItsOwnLoss();
    }

    @Test
    void a_chargeback_does_not_count_for_the_payment_of_its_line_after_the_provider_has_named_another() {
        loseOnOtherPayment();

        chargeBack();

        assertThat(books.balance().externalMinor()).isZero();
        assertThatAReadFindsItsOwnLoss();
    }

    private void assertThatAReadFindsItsOwnLoss() {
        disputes = List.of(new Dispute("own", List.of(provider.name), Dispute.Status.LOST, THIRTY, null));
        books.lookUp();
        assertThat(books.balance().externalMinor()).isEqualTo(3_000);
    }

    private void chargeBack() {
        books.importChargeback(
                new ReportedRefund("dp", List.of(provider.name), THIRTY, ReportedRefund.Status.SUCCEEDED));
    }

    private void loseOnOtherPayment() {
        books.inbox.store(
                books.source(), new Dispute("dp", List.of("not-" + provider.name), Dispute.Status.LOST, THIRTY, START));
    }

    @Test
    void a_read_of_a_loss_of_another_amount_beats_a_dismissal() {
        report(Dispute.Status.LOST, 0);
        overrule(Resolution.DISMISS_OUTFLOW, OutflowKind.DISPUTE);

        books.show(new Dispute("dp", List.of(provider.name), Dispute.Status.LOST, new Money(2_000, "EUR"), null));

        assertThat(books.entries()).contains("confirmed 2000");
    }

    private void report(Dispute.Status status, int second) {
        books.inbox.store(
                books.source(), new Dispute("dp", List.of(provider.name), status, THIRTY, START.plusSeconds(second)));
    }

    @Test
    void a_repeat_of_an_old_loss_leaves_the_flag_of_a_newer_dispute() {
        store.disputes.setDisputed(StoreFixture.SHOP, provider.name, true);
        store.disputes.reportLoss(StoreFixture.SHOP, provider.name, "cb-1", 1_000L, false);
        assertThat(books.balance().disputed()).isFalse();
        store.disputes.setDisputed(StoreFixture.SHOP, provider.name, true);

        store.disputes.reportLoss(StoreFixture.SHOP, provider.name, "cb-1", 1_000L, false);

        assertThat(books.balance().disputed()).isTrue();
    }

    @Test
    void a_second_win_beats_operators_who_confirmed_the_unreported_second_loss() {
        for (Dispute.Status status : List.of(Dispute.Status.LOST, Dispute.Status.WON)) {
            books.show(dispute(status));
        }
        confirm(OutflowKind.DISPUTE);
        assertThat(books.entries()).contains("confirmed 3000");

        books.show(dispute(Dispute.Status.WON));

        assertThat(books.entries()).doesNotContain("confirmed 3000");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_second_loss_beats_a_dismissal_that_was_made_before_its_event_arrived(boolean readFirst) {
        report(Dispute.Status.LOST, 0);
        overrule(Resolution.DISMISS_OUTFLOW, OutflowKind.DISPUTE);
        if (readFirst) {
            books.show(dispute(Dispute.Status.LOST));
        }
        report(Dispute.Status.LOST, 0);
        assertThat(books.entries()).as("after a repeat of the first").containsExactly("reversed 0");

        report(Dispute.Status.LOST, 2);

        assertThat(books.entries()).contains("confirmed 3000");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_loss_that_both_the_caller_and_the_provider_report_is_a_case(boolean callerFirst) {
        List<Runnable> reports = List.of(
                () -> store.disputes.reportLoss(StoreFixture.SHOP, provider.name, "cb-1", 3_000L, false),
                () -> report(Dispute.Status.LOST, 0));
        (callerFirst ? reports : reports.reversed()).forEach(Runnable::run);

        books.aDayPasses();
        books.lookUp();

        assertThat(books.cases()).containsExactly("report_unconfirmed");
    }
}
