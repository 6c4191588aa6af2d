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
import static dev.refundfence.engine.batch.LineResult.Outcome.PAID;
import static dev.refundfence.engine.batch.LineResult.Outcome.REJECTED;
import static dev.refundfence.engine.batch.LineResult.Outcome.SKIPPED;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.refundfence.core.Money;
import dev.refundfence.core.OperationKey;
import dev.refundfence.engine.Reports;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.refund.LockedRefund;
import dev.refundfence.engine.refund.UnclaimedRefund;
import dev.refundfence.engine.situation.rules.NextStep;
import dev.refundfence.engine.types.LineVerdict;
import dev.refundfence.engine.types.WaitsFor;
import dev.refundfence.provider.ReportedRefund;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a batch has not paid stays in the inbox, and checking it again pays each line once. */
@Tag("service")
@Tag("slow")
@Tag("mariadb")
class UnpaidLinesTest {
    @AutoClose
    private final BatchFixture shop = new BatchFixture();

    @Test
    void retrying_cancelled_batch_gives_its_refunds_new_operation_keys() {
        long id = shop.cancelledWithItsFirstLinesQueued(tickets(11));
        assertThat(shop.batch(id).unhandledLines()).isEqualTo(11);

        long again = shop.checkedAgain(id, ANN);

        assertThat(shop.checkedAgain(id, ANN)).isEqualTo(again);
        assertThat(shop.lines(again))
                .extracting(LineResult::key)
                .startsWith("k-1:again")
                .endsWith("k-10:again", "k-11");
        assertThat(shop.start(again, ANN)).isInstanceOf(Batches.CommandResult.Rejected.class);
        assertThat(shop.start(again, CALLER)).isInstanceOf(Batches.CommandResult.Rejected.class);
        shop.start(again, BOB);
        shop.runAndSend();
        assertThat(shop.outcomes(again)).containsOnly(entry(PAID, 11));
        assertThat(shop.batches.listWithUnhandledLines(Scope.ALL, 10)).isEmpty();
    }

    @Test
    void refund_retried_by_several_batches_is_paid_once() {
        long original = shop.cancelledWithItsFirstLinesQueued(tickets(1));

        for (long id : List.of(shop.checked(ANN, tickets(1)), shop.checkedAgain(original, ANN))) {
            shop.confirm(id, BOB);
        }
        shop.runAndSend();
        long secondExport = shop.approved(List.of(line("k-1", "order-1", 1_500L)));
        shop.runAndSend();

        assertThat(shop.sends()).isOne();
        assertThat(shop.payouts("k-1:again")).isOne();
        assertThat(shop.outcomes(secondExport)).containsOnly(entry(SKIPPED, 1));
        assertThat(shop.batch(shop.checkedAgain(secondExport, ANN)).lines()).isZero();
        assertThat(shop.lines(original).getFirst().message()).endsWith("submitted as k-1:again");
    }

    @Test
    void operation_key_generated_for_a_retry_is_never_too_long() {
        String longKey = "k".repeat(120);
        long id = shop.cancelledWithItsFirstLinesQueued(List.of(carrying(longKey, "order-1", "debit-1", 1_500L)));
        long second = shop.checkedAgain(id, ANN);
        shop.start(second, BOB);
        shop.runWithoutSends();
        shop.batches.cancel(second, ANN, "too early");
        shop.runWithoutSends();

        long third = shop.checkedAgain(second, ANN);

        assertThat(shop.lines(third)).singleElement().satisfies(line -> {
            assertThat(line.verdict()).isEqualTo(LineVerdict.READY);
            assertThat(line.key()).matches(OperationKey::isValid).isNotIn(longKey, longKey + ":again");
        });
    }

    @Test
    void refund_that_was_cancelled_with_its_batch_leads_to_the_batch_until_that_is_handled() {
        long id = shop.cancelledWithItsFirstLinesQueued(tickets(1));
        var situations = shop.store.engine.situations;
        assertThat(situations.find(Scope.ALL, BatchFixture.key("k-1")).next()).isEqualTo(NextStep.SEE_BATCH);

        shop.batches.markHandled(Scope.ALL, id, "ann", 1, "took a voucher");

        assertThat(situations.find(Scope.ALL, BatchFixture.key("k-1")).next()).isEqualTo(NextStep.NONE);
    }

    @Test
    void refund_paid_another_way_is_not_retried() {
        long id = shop.cancelledWithItsFirstLinesQueued(tickets(2));
        shop.store.asOwner("UPDATE refund_jobs SET state = 'paid_another_way', failure_code = 'already_paid'"
                + " WHERE operation_key = 'k-1'");

        assertThat(shop.lines(shop.checkedAgain(id, ANN)))
                .extracting(LineResult::key)
                .containsExactly("k-2:again");
    }

    @Test
    void corrected_csv_reveals_a_customer_who_was_refunded_too_little() {
        long wrong = shop.approved(ticketsOf(450, 12));
        shop.runWithoutSends();
        shop.finish(shop.store.claim(shop.job("k-1")));
        shop.batches.cancel(wrong, ANN, "4.50 for 15.00");
        shop.runWithoutSends();
        assertThat(shop.batches.markHandled(Scope.ALL, wrong, "ann", 11, "a corrected file follows"))
                .isInstanceOf(Batches.CommandResult.Done.class);

        long corrected = shop.checked(ANN, tickets(12));
        shop.confirm(corrected, BOB);
        shop.runAndSend();

        assertThat(shop.outcomes(corrected)).containsOnly(entry(PAID, 11), entry(REJECTED, 1));
        assertThat(shop.sends()).isEqualTo(12);
        assertThat(shop.batches.listWithUnhandledLines(Scope.ALL, 10))
                .as("the customer who got only 4.50")
                .extracting(Batch::id, Batch::unhandledLines)
                .containsExactly(tuple(corrected, 1));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void operator_must_confirm_before_a_batch_retries_a_rejected_refund(boolean byOperator) {
        String payment = shop.store.payment();
        shop.store.refundIntake.accept(
                StoreFixture.request("a", payment, new Money(byOperator ? 1_500 : 20_000, "EUR")));
        if (byOperator) {
            shop.store.transactions.write(sql -> {
                LockedRefund refund = LockedRefund.lock(sql, key("a"));
                new UnclaimedRefund(refund, "bob", "not owed").reject();
                return true;
            });
        }

        long id = shop.approved(List.of(line("a", payment, 1_500L)));
        shop.runAndSend();
        assertThat(shop.sends()).isZero();
        assertThat(shop.batch(id).unhandledLines()).isOne();

        shop.confirm(shop.checkedAgain(id, ANN), BOB, Set.of(LineWarning.KEY_USED));
        shop.runAndSend();
        assertThat(shop.payouts("a:again")).isOne();
        assertThat(shop.batches.listWithUnhandledLines(Scope.ALL, 10)).isEmpty();
    }

    private static List<BatchLine.Request> ticketsOf(long minor, int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(n -> carrying("k-" + n, "order-" + n, "debit-" + n, minor))
                .toList();
    }

    @Test
    void underpaid_refund_is_still_reported_after_its_csv_is_corrected() {
        long wrong = shop.approved(
                List.of(carrying("a", "order-1", "debit-1", 450L), carrying("b", "order-2", "debit-2", 45_000L)));
        shop.runAndSend();
        assertThat(shop.batch(wrong).unhandledLines()).isOne();

        long corrected =
                shop.approved(List.of(line("a", "order-1", 4_500L), carrying("b", "order-2", "debit-2", 4_500L)));
        shop.runAndSend();

        assertThat(shop.batches.listWithUnhandledLines(Scope.ALL, 10))
                .extracting(Batch::id, Batch::unhandledLines)
                .containsExactly(tuple(corrected, 1));
    }

    @Test
    void shops_failed_refund_is_not_listed_again_by_a_batch_that_has_its_key() {
        String payment = shop.store.payment();
        shop.store.refundIntake.accept(StoreFixture.request("k-1", payment, new Money(1_500, "EUR")));
        long id = shop.approved(List.of(line("k-1", payment, 1_500L), line("k-2", shop.store.payment(), 100L)));
        shop.runWithoutSends();

        shop.decline("k-1");
        shop.runAndSend();

        assertThat(shop.store.rows.job(shop.job("k-1")).getWaitsFor()).isEqualTo(WaitsFor.Simple.UNPAID);
        assertThat(shop.batch(id).unhandledLines()).isZero();
    }

    @Test
    void new_failure_is_reported_even_after_an_operator_marked_the_batch_as_handled() {
        long id = shop.approved(
                List.of(tickets(1).getFirst(), line("b", "order-1", 100L), line("c", "no-such-order", 100L)));
        shop.runWithoutSends();
        assertThat(shop.batches.markHandled(Scope.ALL, id, "ann", 1, "not ours"))
                .isInstanceOf(Batches.CommandResult.Done.class);
        shop.runWithoutSends();
        assertThat(shop.batch(id).unhandledLines()).isZero();

        shop.decline("k-1");
        shop.runWithoutSends();

        assertThat(shop.batch(id).endedAt()).isNull();
        assertThat(shop.batch(id).unhandledLines()).isOne();
        assertThat(shop.store.rows.job(shop.job("k-1")).getWaitsFor()).isNull();
        assertThat(shop.lines(shop.checkedAgain(id, ANN)))
                .extracting(LineResult::key)
                .containsExactly("k-1:again");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void rejected_csv_can_be_uploaded_again_once_its_payment_is_registered(boolean wasStarted) {
        List<BatchLine.Request> file = List.of(line("a", "order-1", 1_500L));
        long first = shop.checked(CALLER, file);
        if (wasStarted) {
            shop.start(first, CALLER);
            shop.runAndSend();
        }
        shop.store.paymentIntake.register(new Payment(
                SHOP, "order-1", new Payment.ProviderRef(LEDGER, ACCOUNT, "debit-1"), new Money(10_000, "EUR")));

        long again = shop.checked(CALLER, file);
        shop.start(again, CALLER);
        shop.runAndSend();

        assertThat(shop.upload(CALLER, file)).isEqualTo(again);
        assertThat(shop.outcomes(again)).containsOnly(entry(PAID, 1));
        assertThat(shop.batches.listWithUnhandledLines(Scope.ALL, 10)).isEmpty();
    }

    @Test
    void retrying_a_batch_pays_the_rest_to_a_customer_who_got_too_little() {
        String key = new OperationKeyGenerator("festival")
                .keyOf(LEDGER, "debit-1", null)
                .value();
        shop.approved(List.of(carrying(key, "order-1", "debit-1", 1_000L)));
        shop.runAndSend();
        List<BatchLine.Request> file = List.of(line(key, "order-1", null));
        long corrected = shop.approved(file);
        shop.runAndSend();
        assertThat(shop.batch(corrected).unhandledLines()).isOne();

        long again = shop.checkedAgain(corrected, ANN);
        shop.confirm(again, BOB, Set.of(LineWarning.KEY_USED));
        shop.runAndSend();

        assertThat(shop.lines(again))
                .extracting(LineResult::key, LineResult::amount, LineResult::outcome)
                .containsExactly(tuple(key + ":again", new Money(9_000, "EUR"), PAID));
        assertThat(shop.lines(shop.checked(ANN, List.of(line(key, "order-1", null), line("b", "order-1", 1L)))))
                .extracting(LineResult::verdict)
                .containsExactly(LineVerdict.KNOWN, LineVerdict.REJECTED);
    }

    @Test
    void retrying_a_batch_skips_lines_that_a_corrected_csv_replaced() {
        long wrong = shop.cancelledWithItsFirstLinesQueued(List.of(carrying("a", "order-1", "debit-1", 4_500L)));

        long corrected = shop.approved(List.of(line("a", "order-1", 450L)));
        shop.batches.cancel(corrected, ANN, "too early");
        shop.runAndSend();

        assertThat(shop.batches.listWithUnhandledLines(Scope.ALL, 10))
                .extracting(Batch::id)
                .containsExactly(corrected);
        assertThat(shop.batch(shop.checkedAgain(wrong, ANN)).lines()).isZero();
    }

    @Test
    void operator_cannot_dismiss_failures_that_they_have_not_seen() {
        long id = shop.approved(List.of(tickets(1).getFirst(), line("b", "no-such-order", 100L)));
        shop.runWithoutSends();
        shop.decline("k-1");

        assertThat(shop.batches.markHandled(Scope.ALL, id, "ann", 1, "not ours"))
                .isInstanceOf(Batches.CommandResult.Rejected.class);

        assertThat(shop.batch(id).unhandledLines()).isEqualTo(2);
    }

    @Test
    void failed_refund_that_is_in_two_batches_is_reported_only_in_the_newer_one() {
        shop.approved(tickets(1));
        shop.runWithoutSends();
        long newer = shop.approved(List.of(line("k-1", "order-1", 1_500L), line("b", "no-such-order", 100L)));
        shop.runWithoutSends();
        assertThat(shop.batches.markHandled(Scope.ALL, newer, "ann", 1, "b is not ours"))
                .isInstanceOf(Batches.CommandResult.Done.class);
        shop.runWithoutSends();

        shop.decline("k-1");
        shop.runWithoutSends();

        assertThat(shop.batches.listWithUnhandledLines(Scope.ALL, 10))
                .extracting(Batch::id, Batch::unhandledLines)
                .containsExactly(tuple(newer, 1));
    }

    @Test
    void refunds_are_still_reported_as_unpaid_if_their_retry_is_cancelled() {
        long id = shop.cancelledWithItsFirstLinesQueued(tickets(2));

        shop.batches.cancel(shop.checkedAgain(id, ANN), BOB, "one line looks odd");
        shop.runWithoutSends();

        assertThat(shop.batches.listWithUnhandledLines(Scope.ALL, 10))
                .extracting(Batch::id, Batch::unhandledLines)
                .containsExactly(tuple(id, 2));
    }

    @Test
    void uploader_cannot_approve_own_csv_even_after_colleague_resubmits_it() {
        long again = shop.checkedAgain(shop.checked(ANN, tickets(1)), BOB);

        assertThat(shop.start(again, ANN)).hasFieldOrPropertyWithValue("reason", Batches.RejectionReason.OWN_BATCH);
        assertThat(shop.start(again, BOB)).isInstanceOf(Batches.CommandResult.Done.class);
    }

    @Test
    void batch_cannot_be_retried_while_it_is_running_or_without_permission() {
        long id = shop.approved(tickets(1));

        assertThat(List.of(
                        shop.batches.checkAgain(id, CALLER),
                        shop.batches.checkAgain(id, Batches.Actor.operator(Scope.ALL, "removed")),
                        shop.batches.checkAgain(id, ANN)))
                .extracting(answer ->
                        ((Batches.CommandResult.Rejected) answer).reason().word())
                .containsExactly("not_allowed", "not_allowed", "wrong_state");
    }

    @Test
    void retrying_large_batch_copies_all_its_unpaid_lines() {
        List<BatchLine.Request> lines = new ArrayList<>(tickets(1));
        IntStream.range(0, 501).forEach(n -> lines.add(line("unknown-" + n, "no-such-order", 100L)));
        long id = shop.checked(CALLER, lines);
        shop.start(id, CALLER);
        shop.runAndSend();
        assertThat(shop.batch(id).unhandledLines()).isEqualTo(501);
        shop.store.asOwner("CALL erase_batch_lines(" + id + ", 502)");

        long again = shop.checkedAgain(id, CALLER);

        assertThat(shop.reports.lines(again, null, 499, 10))
                .extracting(LineResult::number, LineResult::cells, LineResult::code)
                .containsExactly(
                        tuple(502L, List.of("unknown-499"), "payment_unknown"),
                        tuple(503L, List.of("unknown-500"), "line_erased"));
    }

    @Test
    void dashboard_refund_missed_by_preview_still_blocks_batch_refund() {
        long wrong = shop.approved(tickets(1));
        shop.batches.cancel(wrong, ANN, "wrong file");
        shop.runWithoutSends();
        Reports.prove(
                shop.store,
                new ReportedRefund(
                        "re-1", List.of("debit-1"), new Money(1_000, "EUR"), ReportedRefund.Status.SUCCEEDED));

        long corrected = shop.approved(List.of(carrying("new-key", "order-1", "debit-1", 1_500L)));
        shop.runAndSend();

        assertThat(shop.sends()).isZero();
        assertThat(shop.lines(corrected)).extracting(LineResult::code).containsExactly("possible_duplicate");
    }
}
