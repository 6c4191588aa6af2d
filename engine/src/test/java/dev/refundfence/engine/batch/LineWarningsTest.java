package dev.refundfence.engine.batch;

import static dev.refundfence.engine.StoreFixture.ACCOUNT;
import static dev.refundfence.engine.StoreFixture.LEDGER;
import static dev.refundfence.engine.batch.BatchFixture.ANN;
import static dev.refundfence.engine.batch.BatchFixture.BOB;
import static dev.refundfence.engine.batch.BatchFixture.CALLER;
import static dev.refundfence.engine.batch.BatchFixture.carrying;
import static dev.refundfence.engine.batch.BatchFixture.line;
import static dev.refundfence.engine.batch.LineResult.Outcome.PAID;
import static dev.refundfence.engine.batch.LineResult.Outcome.REJECTED;
import static dev.refundfence.engine.batch.LineWarning.KEY_USED;
import static dev.refundfence.engine.batch.LineWarning.MAY_BE_PAID;
import static dev.refundfence.engine.batch.LineWarning.REPEATS_LINE;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.refundfence.core.Money;
import dev.refundfence.core.OperationKey;
import dev.refundfence.engine.Reports;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.batch.BatchLine.ExportFacts;
import dev.refundfence.engine.batch.BatchReports.Total;
import dev.refundfence.engine.books.BooksReader;
import dev.refundfence.engine.books.PaymentTables;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.scenarios.DashboardProvider;
import dev.refundfence.engine.worker.Providers;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ReportedRefund;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A line is paid only if each of its warnings is confirmed, and that covers only the money that its check saw. */
@Tag("service")
class LineWarningsTest {
    @AutoClose
    private final BatchFixture shop = new BatchFixture();

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "LINE_WITHDRAWN") // SeveralFilesTest covers that one.
    void confirming_one_kind_of_warning_does_not_confirm_other_kinds(LineWarning confirmed) {
        String paidInDashboard = shop.store.payment();
        refundInDashboard(paidInDashboard, "by-support", 2_000);
        String rejected = shop.store.payment();
        shop.store.refundIntake.accept(StoreFixture.request("key_used", rejected, new Money(20_000, "EUR")));
        var showsRefund = new ExportFacts(false, null, true);
        long id = shop.checked(
                ANN,
                List.of(
                        attempt("ready"),
                        attempt("repeats_line"),
                        line("may_be_paid", paidInDashboard, 2_000L),
                        exported("refunded_in_file", shop.store.payment(), 2_000L, showsRefund),
                        exported("more_than_shown", shop.store.payment(), null, new ExportFacts(false, 4_500L, false)),
                        line("key_used", rejected, 2_000L),
                        exported(
                                "may_be_cut_off",
                                shop.store.payment(),
                                1_000L,
                                new ExportFacts(false, null, false, true)),
                        exported("two_warnings", paidInDashboard, 2_500L, showsRefund)));

        shop.confirm(id, BOB, Set.of(confirmed));
        shop.runAndSend();

        assertThat(shop.outcomes(id)).containsOnly(entry(PAID, 2), entry(REJECTED, 6));
        assertThat(shop.payouts(confirmed == KEY_USED ? "key_used:again" : confirmed.word()))
                .isOne();
        assertThat(shop.sends()).isEqualTo(2);
        assertThat(shop.batch(id).unhandledLines()).isEqualTo(6);
    }

    @Test
    void equal_refunds_for_different_items_of_one_payment_are_both_paid() {
        String payment = shop.store.payment();
        var numbered = new ExportFacts(true, null, false);

        long id = shop.approved(
                List.of(exported("a", payment, 2_000L, numbered), exported("b", payment, 2_000L, numbered)));
        shop.runAndSend();

        assertThat(shop.outcomes(id)).containsOnly(entry(PAID, 2));
    }

    @Test
    void duplicate_check_adds_up_the_amounts_of_several_dashboard_refunds() {
        String payment = shop.store.payment();
        refundInDashboard(payment, "before-the-check", 800);
        long id = shop.checked(ANN, List.of(line("a", payment, 2_000L)));
        refundInDashboard(payment, "after-the-check", 800);

        shop.confirm(id, BOB);
        shop.runAndSend();

        assertThat(shop.lines(id)).extracting(LineResult::code).containsExactly("possible_duplicate");
        assertThat(shop.sends()).isZero();
    }

    @Test
    void order_listed_three_times_is_refunded_once() {
        long id = shop.checked(CALLER, List.of(attempt("a"), attempt("b"), attempt("c")));
        assertThat(shop.reports.preview(id).totals())
                .extracting(Total::lines, Total::payments, Total::warned)
                .containsExactly(tuple(3, 1, List.of(new BatchReports.WarnedLines(Set.of(REPEATS_LINE), 2, 4_000))));

        shop.start(id, CALLER);
        assertThat(shop.start(id, CALLER)).isInstanceOf(Batches.CommandResult.Done.class);
        assertThat(shop.confirm(id, CALLER)).isInstanceOf(Batches.CommandResult.Rejected.class);
        shop.runAndSend();

        assertThat(shop.outcomes(id)).containsOnly(entry(PAID, 1), entry(REJECTED, 2));
        assertThat(shop.sends()).isOne();
        assertThat(shop.reports.preview(id).totals())
                .extracting(Total::amount)
                .containsExactly(new Money(2_000, "EUR"));
        assertThat(shop.batch(id).unhandledLines()).isEqualTo(2);
    }

    @Test
    void csv_line_with_a_warning_is_paid_only_after_an_operator_confirms_it() {
        long first = shop.approved(List.of(attempt("a"), attempt("b"), line("rest", "order-1", null)));
        shop.runAndSend();
        assertThat(shop.lines(first))
                .extracting(LineResult::code)
                .containsExactly(null, "not_confirmed", "not_confirmed");

        long again = shop.checkedAgain(first, ANN);
        shop.confirm(again, BOB);
        shop.runAndSend();

        assertThat(shop.outcomes(again)).containsOnly(entry(PAID, 2));
        assertThat(books("order-1").cases()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void batch_refund_is_sent_once_its_duplicate_warning_is_confirmed(boolean byOperator) {
        String payment = shop.store.payment();
        refundInDashboard(payment, "part", 2_000);
        long id = shop.checked(byOperator ? ANN : CALLER, List.of(line("a", payment, 3_000L)));
        assertThat(shop.lines(id)).extracting(LineResult::warnings).containsExactly(Set.of(MAY_BE_PAID));

        shop.confirm(id, byOperator ? BOB : CALLER);
        shop.runAndSend();

        assertThat(shop.outcomes(id)).containsOnly(entry(PAID, 1));
        assertThat(books(payment).cases()).isEmpty();
    }

    @Test
    void remainder_of_a_partly_refunded_payment_is_not_treated_as_a_duplicate() {
        String payment = shop.store.payment();
        refundInDashboard(payment, "part", 6_000);
        long id = shop.approved(List.of(line("rest", payment, null)));

        shop.runAndSend();

        assertThat(shop.outcomes(id)).containsOnly(entry(PAID, 1));
        assertThat(books(payment).cases()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void csv_line_is_not_paid_if_the_customer_was_refunded_after_the_preview(boolean byShop) {
        String payment = shop.store.payment();
        long id = shop.checked(ANN, List.of(line("a", payment, 1_500L)));
        if (byShop) {
            shop.store.accepted(payment);
            shop.runAndSend();
        } else {
            refundInDashboard(payment, "by-support", 1_500);
        }

        shop.confirm(id, BOB);
        shop.runAndSend();

        assertThat(shop.lines(id)).extracting(LineResult::code).containsExactly("possible_duplicate");
        assertThat(shop.payouts("a")).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void overriding_a_warning_covers_only_the_duplicates_that_the_preview_showed(boolean hasMore) {
        var dashboard = new DashboardProvider(ACCOUNT) {
            @Override
            public ProviderContract contract() {
                return super.contract().with(new ProviderContract.Capabilities(true, true, Map.of(), true));
            }
        };
        dashboard.make(null, 5_000);
        shop.providers = new Providers(Map.of(LEDGER, dashboard));
        shop.sendTo(dashboard);
        long id = shop.checked(CALLER, List.of(carrying("part", "order-1", ACCOUNT, 2_000L)));

        if (hasMore) {
            dashboard.make(null, 1_000);
        }

        shop.confirm(id, CALLER);
        shop.runAndSend();

        assertThat(books("order-1").balance().external()).isEqualTo(hasMore ? 6_000 : 5_000);
        assertThat(shop.lines(id)).extracting(LineResult::code).containsExactly(hasMore ? "possible_duplicate" : null);
        assertThat(dashboard.refunds).hasSize(2);
    }

    private static BatchLine.Request attempt(String key) {
        return carrying(key, "order-1", "debit-1", 2_000L);
    }

    private static BatchLine.Request exported(String key, String payment, Long minor, ExportFacts facts) {
        return new BatchLine.Request(
                new OperationKey(key), payment, minor, "EUR", null, null, Map.of(), Map.of(), facts);
    }

    private PaymentBooks books(String paymentId) {
        return shop.store.transactions.read(
                sql -> BooksReader.readBooks(sql, PaymentTables.find(sql, "shop", paymentId)));
    }

    private void refundInDashboard(String payment, String id, long minor) {
        Reports.prove(
                shop.store,
                new ReportedRefund(
                        id, List.of("debit-" + payment), new Money(minor, "EUR"), ReportedRefund.Status.SUCCEEDED));
    }
}
