package dev.refundfence.engine.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.core.Money;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.engine.books.PaymentLocks;
import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.types.HoldReason;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.engine.types.WaitsFor;
import dev.refundfence.provider.Dispute;
import dev.refundfence.provider.ReportedRefund;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Disputes whose results change, while events are lost or dated by another clock than our reads. */
@Tag("service")
@Tag("slow")
class ChangingDisputesTest extends ReadablePayment {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    @ParameterizedTest
    @CsvSource({"EUR, true", "USD, false"})
    void win_of_less_than_was_disputed_is_checked_only_in_the_same_currency(String currency, boolean isChecked) {
        List<String> payment = List.of(provider.name);
        books.inbox.store(
                books.source(), new Dispute("dp", payment, Dispute.Status.OPEN, new Money(3_300, currency), START));
        books.inbox.store(books.source(), new Dispute("dp", payment, Dispute.Status.WON, THIRTY, START.plusSeconds(1)));

        assertThat(books.lookUp()).isEqualTo(isChecked);
    }

    @Test
    void loss_in_another_currency_counts_with_the_amount_that_was_disputed() {
        List<String> payment = List.of(provider.name);
        books.inbox.store(books.source(), new Dispute("dp", payment, Dispute.Status.OPEN, THIRTY, START));

        books.inbox.store(
                books.source(),
                new Dispute("dp", payment, Dispute.Status.LOST, new Money(3_300, "USD"), START.plusSeconds(2)));
        books.inbox.store(
                books.source(), new Dispute("dp", payment, Dispute.Status.LOST, THIRTY, START.plusSeconds(1)));

        assertThat(books.balance().externalMinor()).isEqualTo(3_000);
        assertThat(books.lookUp()).isFalse();
    }

    @Test
    void open_dispute_is_polled_until_it_closes() {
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
    void outdated_lookup_does_not_change_a_won_dispute_back_to_lost() {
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
    void reopened_dispute_marks_payment_disputed_until_it_closes_again() {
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
    void caller_cannot_stop_the_polling_of_an_open_dispute() {
        report(Dispute.Status.OPEN, 0);
        store.disputes.setDisputed(StoreFixture.SHOP, provider.name, false);

        disputes = List.of(dispute(Dispute.Status.LOST));
        readsAfter(7);

        assertThat(books.balance().externalMinor()).isEqualTo(3_000);
    }

    @Test
    void dispute_status_fetched_from_provider_overrides_undated_webhook() {
        books.inbox.store(books.source(), dispute(Dispute.Status.LOST));
        disputes = List.of(dispute(Dispute.Status.WON));

        hint(0);
        books.lookUp();

        assertThat(books.balance().externalMinor()).isZero();
    }

    @Test
    void dismissed_chargeback_reduces_balance_again_when_caller_reports_it_again() {
        store.disputes.reportLoss(StoreFixture.SHOP, provider.name, "cb-1", 1_000L, false);
        store.disputes.reportLoss(StoreFixture.SHOP, provider.name, "cb-1", 1_000L, false);
        assertThat(books.entries()).containsExactly("confirmed 1000");
        overrule(Resolution.DISMISS_OUTFLOW, OutflowKind.DISPUTE);

        store.disputes.reportLoss(StoreFixture.SHOP, provider.name, "cb-1", 3_000L, false);

        assertThat(books.entries()).containsExactly("reported 3000");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void chargeback_dismissed_by_operators_is_restored_if_provider_confirms_it(boolean afterAWin) {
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
    void redelivered_old_webhook_does_not_undo_a_new_chargeback() {
        report(Dispute.Status.LOST, 0);
        report(Dispute.Status.WON, 1);
        books.importChargeback(
                new ReportedRefund("dp", List.of(provider.name), THIRTY, ReportedRefund.Status.SUCCEEDED));

        report(Dispute.Status.WON, 1);

        assertThat(books.entries()).contains("reported 3000");
    }

    @Test
    void chargeback_stays_if_a_webhook_wrongly_says_that_the_dispute_was_won() {
        report(Dispute.Status.LOST, 0);
        disputes = List.of(dispute(Dispute.Status.LOST));

        report(Dispute.Status.WON, 1);
        books.lookUp();

        assertThat(books.balance().externalMinor()).isEqualTo(3_000);
    }

    @Test
    void outdated_response_does_not_undo_a_new_chargeback() {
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
    void outdated_response_does_not_close_an_open_dispute() {
        report(Dispute.Status.OPEN, 0);
        disputes = List.of(dispute(Dispute.Status.OPEN));

        books.show(dispute(Dispute.Status.WON));
        books.lookUp();

        assertThat(books.balance().disputed()).isTrue();
    }

    @Test
    void chargeback_is_rechecked_when_an_old_webhook_shows_a_different_amount() {
        books.show(dispute(Dispute.Status.LOST));
        var grown = new Dispute("dp", List.of(provider.name), Dispute.Status.LOST, new Money(5_000, "EUR"), START);
        disputes = List.of(grown);

        books.inbox.store(books.source(), grown);
        books.lookUp();

        assertThat(books.balance().externalMinor()).isEqualTo(5_000);
    }

    @Test
    void won_dispute_is_rechecked_when_an_old_webhook_says_it_is_open() {
        books.show(dispute(Dispute.Status.WON));
        disputes = List.of(dispute(Dispute.Status.OPEN));

        report(Dispute.Status.OPEN, 0);
        books.lookUp();

        assertThat(books.balance().disputed()).isTrue();
    }

    @Test
    void chargeback_without_payment_id_is_matched_by_dispute_id() {
        report(Dispute.Status.WON, 0);
        disputes = List.of(dispute(Dispute.Status.LOST));

        books.importChargeback(new ReportedRefund("dp", List.of(), THIRTY, ReportedRefund.Status.SUCCEEDED));
        books.lookUp();

        assertThat(books.entries()).contains("confirmed 3000");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void chargeback_recorded_on_wrong_payment_is_removed_when_provider_corrects_it(boolean registered) {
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
    void chargeback_is_ignored_if_the_provider_says_it_belongs_to_another_payment() {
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
    void dismissed_chargeback_is_restored_if_provider_reports_different_amount() {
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
    void reporting_an_old_chargeback_again_does_not_close_a_new_dispute() {
        store.disputes.setDisputed(StoreFixture.SHOP, provider.name, true);
        store.disputes.reportLoss(StoreFixture.SHOP, provider.name, "cb-1", 1_000L, false);
        assertThat(books.balance().disputed()).isFalse();
        store.disputes.setDisputed(StoreFixture.SHOP, provider.name, true);

        store.disputes.reportLoss(StoreFixture.SHOP, provider.name, "cb-1", 1_000L, false);

        assertThat(books.balance().disputed()).isTrue();
    }

    @Test
    void chargeback_confirmed_by_operators_is_reversed_when_dispute_is_won() {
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
    void dismissed_chargeback_is_restored_when_dispute_is_lost_again(boolean readFirst) {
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
    void operator_is_alerted_if_a_chargeback_may_have_been_counted_twice(boolean callerFirst) {
        List<Runnable> reports = List.of(
                () -> store.disputes.reportSeparateLoss(StoreFixture.SHOP, provider.name, "cb-1", 3_000L, false),
                () -> report(Dispute.Status.LOST, 0));
        (callerFirst ? reports : reports.reversed()).forEach(Runnable::run);

        books.aDayPasses();
        books.lookUp();

        assertThat(books.cases()).containsExactly("report_unconfirmed");
    }

    /** The caller reports 50.00, the provider and a file 30.00, and a large file 50.00. */
    @ParameterizedTest
    @CsvSource({
        "caller lost, 3000",
        "lost caller, 3000",
        "caller lost caller, 3000",
        "open caller, 5000",
        "open caller lost, 3000",
        "caller read, 3000",
        "caller large-file, 5000",
        "large-file caller, 5000",
        "caller file lost, 3000",
        "file caller lost, 3000",
        "caller lost won, 0"
    })
    void loss_that_the_caller_reports_under_the_providers_id_counts_once(String steps, long externalMinor) {
        for (String step : steps.split(" ", -1)) {
            switch (step) {
                case "caller" -> store.disputes.reportLoss(StoreFixture.SHOP, provider.name, "dp", 5_000L, false);
                case "open" -> report(Dispute.Status.OPEN, 0);
                case "lost" -> report(Dispute.Status.LOST, 1);
                case "won" -> report(Dispute.Status.WON, 2);
                case "read" -> books.show(dispute(Dispute.Status.LOST));
                case "file" -> chargeBack();
                case "large-file" ->
                    books.importChargeback(new ReportedRefund(
                            "dp", List.of(provider.name), new Money(5_000, "EUR"), ReportedRefund.Status.SUCCEEDED));
                default -> throw new IllegalArgumentException(step);
            }
        }

        assertThat(books.balance().externalMinor()).isEqualTo(externalMinor);
        assertThat(books.cases()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void chargeback_that_replaces_the_callers_report_is_confirmed_and_as_old(boolean inAFile) {
        store.disputes.reportLoss(StoreFixture.SHOP, provider.name, "dp", 3_000L, false);
        Instant reportedAt = countedOutflow().countedAt();

        if (inAFile) {
            chargeBack();
        } else {
            report(Dispute.Status.LOST, 0);
        }

        assertThat(countedOutflow())
                .extracting(Outflow::reference, Outflow::hasLeft, Outflow::countedAt)
                .containsExactly("dp", true, reportedAt);
    }

    private Outflow countedOutflow() {
        return store.transactions.write(tx ->
                PaymentLocks.lockExisting(tx, StoreFixture.SHOP.value(), provider.name).allBooks().outflows().stream()
                        .filter(Outflow::lowersBalance)
                        .collect(Collectors.collectingAndThen(
                                Collectors.toList(),
                                all -> assertThat(all).singleElement().actual())));
    }

    @Test
    void only_the_first_report_of_a_loss_that_the_provider_has_reported_clears_the_callers_mark() {
        report(Dispute.Status.LOST, 0);
        for (boolean isRepeat : List.of(false, true)) {
            store.disputes.setDisputed(StoreFixture.SHOP, provider.name, true);

            store.disputes.reportLoss(StoreFixture.SHOP, provider.name, "dp", null, false);

            assertThat(books.balance().disputed()).isEqualTo(isRepeat);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void new_loss_under_another_id_is_rejected_once_the_provider_has_reported_a_dispute(boolean inAFile) {
        store.disputes.reportLoss(StoreFixture.SHOP, provider.name, "earlier", 100L, false);
        if (inAFile) {
            chargeBack();
        } else {
            report(Dispute.Status.OPEN, 0);
        }
        long before = books.balance().externalMinor();

        store.disputes.reportLoss(StoreFixture.SHOP, provider.name, "earlier", 100L, false);
        assertThatThrownBy(() -> store.disputes.reportLoss(StoreFixture.SHOP, provider.name, "cb-1", 3_000L, false))
                .hasMessageContainingAll("already has the dispute dp", "separate_dispute");

        assertThat(books.balance().externalMinor()).isEqualTo(before);
    }
}
