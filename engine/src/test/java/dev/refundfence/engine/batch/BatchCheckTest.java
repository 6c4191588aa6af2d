package dev.refundfence.engine.batch;

import static dev.refundfence.engine.StoreFixture.ACCOUNT;
import static dev.refundfence.engine.StoreFixture.LEDGER;
import static dev.refundfence.engine.StoreFixture.SHOP;
import static dev.refundfence.engine.batch.BatchFixture.ANN;
import static dev.refundfence.engine.batch.BatchFixture.BOB;
import static dev.refundfence.engine.batch.BatchFixture.CALLER;
import static dev.refundfence.engine.batch.BatchFixture.carrying;
import static dev.refundfence.engine.batch.BatchFixture.key;
import static dev.refundfence.engine.batch.BatchFixture.line;
import static dev.refundfence.engine.batch.BatchFixture.tickets;
import static dev.refundfence.engine.batch.LineResult.Outcome.NEEDS_PERSON;
import static dev.refundfence.engine.batch.LineResult.Outcome.PAID;
import static dev.refundfence.engine.batch.LineResult.Outcome.REJECTED;
import static dev.refundfence.engine.batch.LineResult.Outcome.SKIPPED;
import static dev.refundfence.engine.batch.LineWarning.MAY_BE_PAID;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.refundfence.core.Caller;
import dev.refundfence.core.Money;
import dev.refundfence.core.OperationKey;
import dev.refundfence.engine.Reports;
import dev.refundfence.engine.batch.Batches.Actor;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.scenarios.DashboardProvider;
import dev.refundfence.engine.types.LineVerdict;
import dev.refundfence.engine.worker.Providers;
import dev.refundfence.provider.PaymentQuery;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.refund.RefundState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A batch pays what its approver saw, and nothing that somebody else has paid since. */
@Tag("service")
@Tag("slow")
@Tag("mariadb")
class BatchCheckTest {
    @AutoClose
    private final BatchFixture shop = new BatchFixture();

    @Test
    void rejects_csv_lines_that_share_a_key_but_differ_in_metadata() {
        String order = shop.store.payment();

        long id = shop.checked(
                ANN,
                List.of(
                        ticket("by-metadata", order, null, Map.of("seat", "A1")),
                        ticket("by-metadata", order, null, Map.of("seat", "A2")),
                        ticket("by-reason", order, "seat B1", Map.of()),
                        ticket("by-reason", order, "seat B2", Map.of()),
                        ticket("same", order, "festival", Map.of("seat", "C1")),
                        ticket("same", order, "festival", Map.of("seat", "C1"))));

        assertThat(shop.lines(id))
                .extracting(line -> line.code() == null ? line.verdict().word() : line.code())
                .containsExactly("key_repeated", "key_repeated", "key_repeated", "key_repeated", "ready", "duplicate");
    }

    private static BatchLine.Request ticket(String key, String order, String reason, Map<String, String> metadata) {
        return new BatchLine.Request(new OperationKey(key), order, 1_500L, "EUR", null, reason, metadata);
    }

    @Test
    void csv_lines_for_one_payment_cannot_together_exceed_its_refundable_balance() {
        String refunded = shop.store.payment();
        shop.store.accepted(refunded);

        long id = shop.checked(
                ANN,
                List.of(
                        carrying("part", "order-1", "debit-1", 3_000L),
                        line("rest", "order-1", null),
                        line("too-much", "order-1", 500L),
                        carrying("other-name", "order-2", "debit-1", 100L),
                        line("unknown", "order-3", 100L),
                        line("again", refunded, 1_500L),
                        line("again", refunded, 1_500L),
                        line("differs", refunded, 100L),
                        line("differs", refunded, 200L)));

        assertThat(shop.lines(id))
                .extracting(LineResult::verdict, BatchFixture::codeOrWarnings)
                .containsExactly(
                        tuple(LineVerdict.READY, null),
                        tuple(LineVerdict.READY, null),
                        tuple(LineVerdict.REJECTED, "exceeds_refundable"),
                        tuple(LineVerdict.REJECTED, "payment_conflict"),
                        tuple(LineVerdict.REJECTED, "payment_unknown"),
                        tuple(LineVerdict.NEEDS_CONFIRMATION, "may_be_paid"),
                        tuple(LineVerdict.DUPLICATE, null),
                        tuple(LineVerdict.REJECTED, "key_repeated"),
                        tuple(LineVerdict.REJECTED, "key_repeated"));
        assertThat(shop.reports.preview(id).totals())
                .extracting(BatchReports.Total::lines, BatchReports.Total::amount)
                .containsExactly(tuple(3, new Money(11_500, "EUR")));
        assertThat(shop.store.payments.find(SHOP, "order-1")).isEmpty();
    }

    @Test
    void csv_lines_are_checked_against_each_other_even_in_a_long_file() {
        List<BatchLine.Request> lines = new ArrayList<>(tickets(500));
        lines.add(line("rest", "order-1", null));
        lines.add(carrying("other-name", "order-0", "debit-2", 100L));
        lines.add(line("twice", "order-3", 1_500L));

        long id = shop.checked(ANN, lines);

        assertThat(shop.reports.lines(id, null, 500, 3))
                .extracting(LineResult::amount, BatchFixture::codeOrWarnings)
                .containsExactly(
                        tuple(new Money(8_500, "EUR"), null),
                        tuple(null, "payment_conflict"),
                        tuple(new Money(1_500, "EUR"), "repeats_line"));
    }

    @Test
    void open_dispute_does_not_reduce_the_amount_of_a_full_refund() {
        String payment = shop.store.payment();
        shop.store.disputes.setDisputed(SHOP, payment, true);
        shop.store.disputes.storeChargeback(
                LEDGER,
                ACCOUNT,
                new ReportedRefund(
                        "dp", List.of("debit-" + payment), new Money(4_000, "EUR"), ReportedRefund.Status.SUCCEEDED));

        long id = shop.checked(ANN, List.of(line("all", payment, null)));

        assertThat(shop.lines(id)).extracting(LineResult::amount).containsExactly(new Money(10_000, "EUR"));
    }

    @Test
    void balance_of_an_unregistered_payment_is_fetched_from_the_provider() {
        var dashboard = new DashboardProvider("debit-1");
        dashboard.make(null, 2_500);
        shop.providers = new Providers(Map.of(LEDGER, dashboard));

        long id = shop.checked(ANN, List.of(carrying("rest", "order-1", "debit-1", null)));

        assertThat(shop.lines(id)).extracting(LineResult::amount).containsExactly(new Money(7_500, "EUR"));
    }

    @Test
    void failure_to_fetch_one_payment_rejects_only_that_csv_line() {
        failReadsOf("debit-2"::equals);
        long id = shop.upload(ANN, linesForAll(3));
        shop.checkUploads();
        shop.checkUploads();
        assertThat(shop.batch(id).note())
                .startsWith("checking is delayed at line 3: could not fetch the payment from ledger");

        checkAMinuteLater();

        assertThat(shop.batch(id).digest()).isNotNull();
        assertThat(shop.lines(id)).extracting(LineResult::code).containsExactly(null, "provider_unavailable", null);
    }

    @Test
    void preview_stops_checking_csv_lines_during_a_provider_outage() {
        failReadsOf(any -> true);
        long id = shop.upload(ANN, linesForAll(12));

        for (int minute = 0; minute < 13; minute++) {
            checkAMinuteLater();
        }

        assertThat(shop.batch(id).checkedLines()).isEqualTo(10);
    }

    @Test
    void preview_finishes_even_if_most_payments_cannot_be_fetched() {
        failReadsOf(id -> !id.equals("debit-11"));
        long id = shop.upload(ANN, linesForAll(12));

        for (int minute = 0; minute < 13; minute++) {
            checkAMinuteLater();
        }

        assertThat(shop.batch(id).checkedLines()).isEqualTo(12);
    }

    @Test
    void invalid_csv_lines_do_not_prevent_detecting_a_provider_outage() {
        failReadsOf(any -> true);
        List<BatchLine.Request> lines = new ArrayList<>();
        for (BatchLine.Request forAll : linesForAll(12)) {
            lines.add(forAll);
            lines.add(line("unknown-" + lines.size(), "no-such-order", 100L));
        }
        long id = shop.upload(ANN, lines);

        for (int minute = 0; minute < 25; minute++) {
            checkAMinuteLater();
        }

        assertThat(shop.batch(id).checkedLines()).isEqualTo(20);
    }

    @Test
    void duplicate_check_notices_a_dashboard_refund_that_replaced_a_cancelled_refund() {
        String payment = shop.store.payment();
        long confirmed = shop.store.accepted(payment);
        long id = shop.checked(CALLER, List.of(line("a", payment, 1_500L)));
        assertThat(shop.lines(id)).extracting(LineResult::warnings).containsExactly(Set.of(MAY_BE_PAID));
        shop.store.cancel(shop.store.rows.key(confirmed));
        refundInDashboard("debit-" + payment, 1_500);

        shop.confirm(id, CALLER);
        shop.runAndSend();

        assertThat(shop.sends()).isZero();
        assertThat(shop.lines(id)).extracting(LineResult::state).containsExactly(RefundState.MANUAL_REVIEW);
    }

    @Test
    void duplicate_check_notices_a_dashboard_refund_that_replaced_a_failed_refund() {
        String payment = shop.store.payment();
        String confirmed = Reports.dashboardRefund(shop.store, payment, 1_500);
        long id = shop.checked(CALLER, List.of(line("a", payment, 1_500L)));
        assertThat(shop.lines(id)).extracting(LineResult::warnings).containsExactly(Set.of(MAY_BE_PAID));
        Reports.prove(
                shop.store,
                new ReportedRefund(
                        confirmed, List.of("debit-" + payment), new Money(1_500, "EUR"), ReportedRefund.Status.FAILED));
        refundInDashboard("debit-" + payment, 1_500);

        shop.confirm(id, CALLER);
        shop.runAndSend();

        assertThat(shop.sends()).isZero();
        assertThat(shop.lines(id)).extracting(LineResult::state).containsExactly(RefundState.MANUAL_REVIEW);
    }

    private static List<BatchLine.Request> linesForAll(int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(n -> carrying("k-" + n, "order-" + n, "debit-" + n, null))
                .toList();
    }

    private void failReadsOf(Predicate<String> providerPaymentId) {
        shop.providers = new Providers(Map.of(LEDGER, new DashboardProvider(ACCOUNT) {
            @Override
            public PaymentResult readPayment(PaymentQuery query) {
                return providerPaymentId.test(query.providerPaymentId())
                        ? new PaymentResult(new PaymentRead.NoResponse(new ProviderOutcome.NotSent("status 500")))
                        : super.readPayment(query);
            }
        }));
    }

    private void checkAMinuteLater() {
        shop.store.asOwner(
                "UPDATE batches SET changed_at = changed_at - INTERVAL 1 MINUTE, runner_until = runner_until - INTERVAL 1 MINUTE,"
                        + " check_retry_at = check_retry_at - INTERVAL 1 MINUTE");
        shop.checkUploads();
    }

    @Test
    void batch_uploaded_by_one_operator_must_be_approved_by_another() {
        long id = shop.checked(ANN, tickets(1));

        assertThat(List.of(
                        shop.start(id, Actor.operator(Scope.ALL, "Ann")),
                        shop.start(id, Actor.operator(Scope.ALL, "stranger")),
                        shop.start(id, CALLER),
                        shop.start(id, Actor.caller(new Caller("kiosk"))),
                        shop.batches.start(id, BOB, "another digest", Set.of())))
                .extracting(answer ->
                        ((Batches.CommandResult.Rejected) answer).reason().word())
                .containsExactly("own_batch", "not_allowed", "approval_required", "not_found", "digest_mismatch");
        shop.runAndSend();
        assertThat(shop.sends()).isZero();
    }

    @Test
    void batch_cannot_be_approved_after_uploader_loses_reviewer_role() {
        long id = shop.checked(Actor.operator(Scope.ALL, "removed"), tickets(1));

        Batches.CommandResult answer = shop.start(id, BOB);
        shop.runAndSend();

        assertThat(shop.sends()).isZero();
        assertThat(((Batches.CommandResult.Rejected) answer).reason().word()).isEqualTo("author_removed");
    }

    @Test
    void large_batch_from_calling_service_needs_operator_approval() {
        shop.approvalAbove = Map.of("EUR", 5_000L);
        long id = shop.checked(
                CALLER, List.of(carrying("a", "order-1", "debit-1", 3_000L), line("b", "order-1", 3_000L)));
        assertThat(shop.start(id, CALLER)).isInstanceOf(Batches.CommandResult.Rejected.class);

        shop.confirm(id, BOB);
        shop.runAndSend();

        assertThat(shop.outcomes(id)).containsOnly(entry(PAID, 2));
    }

    @Test
    void lowering_the_approval_threshold_also_affects_batches_already_uploaded() {
        long id = shop.checked(CALLER, List.of(line("a", shop.store.payment(), 4_000L)));
        shop.approvalAbove = Map.of("EUR", 3_000L);

        shop.start(id, CALLER);
        shop.runAndSend();

        assertThat(shop.outcomes(id)).containsOnly(entry(NEEDS_PERSON, 1));
        assertThat(shop.store
                        .engine
                        .situations
                        .find(Scope.ALL, key("a"))
                        .cause()
                        .word())
                .isEqualTo("held_approval");
    }

    @Test
    void dispute_opened_after_preview_puts_refund_on_hold() {
        String payment = shop.store.payment();
        shop.approved(List.of(line("line", payment, 2_000L)));
        shop.store.disputes.setDisputed(SHOP, payment, true);
        shop.store.disputes.storeChargeback(
                LEDGER,
                ACCOUNT,
                new ReportedRefund(
                        "dp", List.of("debit-" + payment), new Money(4_000, "EUR"), ReportedRefund.Status.PENDING));

        shop.runAndSend();

        assertThat(shop.store
                        .engine
                        .situations
                        .find(Scope.ALL, key("line"))
                        .cause()
                        .word())
                .isEqualTo("held_disputed");
    }

    @Test
    void full_refund_is_rejected_while_another_batch_has_partial_refund_queued() {
        long wrong = shop.approved(List.of(carrying("wrong", "order-1", "debit-1", 450L)));
        shop.runWithoutSends();

        long early = shop.checked(ANN, List.of(line("early", "order-1", null)));
        shop.batches.cancel(wrong, ANN, "4.50 instead of 45.00");
        long later = shop.checked(ANN, List.of(line("later", "order-1", null)));

        assertThat(shop.lines(early)).extracting(LineResult::code).containsExactly("balance_reserved");
        assertThat(shop.lines(later)).extracting(LineResult::amount).containsExactly(new Money(10_000, "EUR"));
    }

    private void refundInDashboard(String providerPaymentId, long... amounts) {
        var dashboard = new DashboardProvider(providerPaymentId);
        for (long minor : amounts) {
            shop.store.engine.evidenceInbox.store(
                    Reports.webhooks(LEDGER, ACCOUNT, true),
                    dashboard.event(dashboard.make(null, minor), DashboardProvider.Form.FULL));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void possible_duplicate_is_detected_across_two_batches(boolean isFirstSentBeforeSecondStarts) {
        long first = shop.checked(ANN, List.of(carrying("monday", "order-1", "debit-1", 1_500L)));
        long second = shop.checked(ANN, List.of(carrying("tuesday", "order-1", "debit-1", 1_500L)));

        shop.confirm(first, BOB);
        shop.runWithoutSends();
        if (isFirstSentBeforeSecondStarts) {
            shop.runAndSend();
        }
        shop.confirm(second, BOB);
        shop.runWithoutSends();
        shop.runAndSend();

        // While both refunds wait, each is external money to the other.
        assertThat(shop.outcomes(first)).containsOnly(entry(isFirstSentBeforeSecondStarts ? PAID : NEEDS_PERSON, 1));
        assertThat(shop.outcomes(second)).containsOnly(entry(NEEDS_PERSON, 1));
        assertThat(shop.lines(second)).extracting(LineResult::code).containsExactly("possible_duplicate");
    }

    @Test
    void same_operation_key_in_two_batches_is_refunded_once() {
        long first = shop.checked(ANN, tickets(1));
        long second = shop.checked(ANN, tickets(2));

        shop.start(first, BOB);
        shop.start(second, BOB);
        shop.runAndSend();

        assertThat(List.of("k-1", "k-2")).map(shop::payouts).containsExactly(1L, 1L);
        assertThat(shop.batches.listWithUnhandledLines(Scope.ALL, 10)).isEmpty();
    }

    @Test
    void csv_line_is_rejected_if_payment_changed_after_batch_approval() {
        String shrunk = shop.store.payment();
        String moved = shop.store.payment();
        long id = shop.approved(List.of(line("rest", shrunk, null), line("moved", moved, 100L)));
        shop.store.paymentIntake.correct(new Payment(
                SHOP, shrunk, new Payment.ProviderRef(LEDGER, ACCOUNT, "debit-" + shrunk), new Money(5_000, "EUR")));
        shop.store.paymentIntake.correct(new Payment(
                SHOP, moved, new Payment.ProviderRef(LEDGER, ACCOUNT, "debit-other"), new Money(10_000, "EUR")));

        shop.runAndSend();

        assertThat(shop.lines(id))
                .extracting(LineResult::code)
                .containsExactly("exceeds_refundable", "payment_conflict");
        assertThat(shop.payouts("rest") + shop.payouts("moved")).isZero();
    }

    @Test
    void batch_refund_needs_review_if_it_was_already_paid_in_the_provider_dashboard() {
        refundInDashboard("debit-1", 1_500);
        long id = shop.approved(tickets(2));

        shop.runAndSend();

        assertThat(shop.outcomes(id)).containsOnly(entry(NEEDS_PERSON, 1), entry(PAID, 1));
    }

    @Test
    void corrected_file_refunds_only_new_lines() {
        BatchLine.Request good = carrying("good", "order-1", "debit-1", null);
        long wrong = shop.approved(List.of(good, carrying("typo", "order-2", "debit-9", 15_000L)));
        shop.runAndSend();
        assertThat(shop.outcomes(wrong)).containsOnly(entry(PAID, 1), entry(REJECTED, 1));

        long corrected = shop.approved(List.of(good, carrying("typo", "order-2", "debit-2", 1_500L)));
        shop.runAndSend();

        assertThat(shop.outcomes(corrected)).containsOnly(entry(SKIPPED, 1), entry(PAID, 1));
        assertThat(shop.sends()).isEqualTo(2);
    }
}
