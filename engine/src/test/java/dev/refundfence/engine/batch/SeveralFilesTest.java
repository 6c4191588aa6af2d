package dev.refundfence.engine.batch;

import static dev.refundfence.engine.batch.BatchFixture.ANN;
import static dev.refundfence.engine.batch.BatchFixture.BOB;
import static dev.refundfence.engine.batch.BatchFixture.carrying;
import static dev.refundfence.engine.batch.BatchFixture.key;
import static dev.refundfence.engine.batch.BatchFixture.tickets;
import static dev.refundfence.engine.schema.Tables.OPERATION_KEYS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.Refunds;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.intake.Canceller;
import dev.refundfence.refund.CancellationResult;
import dev.refundfence.refund.Fence;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What happens when several files, or several lines of one file, are about the same customer. */
@Tag("service")
@Tag("slow")
@Tag("mariadb")
class SeveralFilesTest {
    @AutoClose
    private final BatchFixture shop = new BatchFixture();

    private final Refunds refunds = shop.store.engine.refunds;
    private final Withdrawals withdrawals = shop.store.engine.withdrawals;

    @Test
    void older_upload_does_not_pay_a_refund_that_a_newer_batch_cancelled() {
        long right = shop.checked(ANN, List.of(ticket("k-1", 450L)));
        long wrong = shop.cancelledWithItsFirstLinesQueued(List.of(ticket("k-1", 4_500L)));
        shop.batches.markHandled(Scope.ALL, wrong, "ann", 1, "wrong amount");

        Batches.CommandResult result = shop.start(right, BOB);
        shop.runAndSend();

        assertThat(result).isInstanceOf(Batches.CommandResult.Rejected.class);
        assertThat(shop.sends()).isZero();
        assertThat(shop.batches.listPausedOrAwaitingApproval(Scope.ALL, 10))
                .extracting(Batch::outdatedBy)
                .containsExactly(wrong);
    }

    @Test
    void refund_that_is_in_two_batches_is_paid_only_by_the_newer_batch() {
        long wrong = shop.approved(List.of(ticket("k-1", 4_500L)));
        shop.batches.pause(wrong, ANN);
        long right = shop.approved(List.of(ticket("k-1", 450L)));
        shop.batches.pause(right, ANN);

        shop.batches.resume(wrong, ANN);
        shop.runAndSend();

        assertThat(shop.sends()).isZero();
        assertThat(shop.lines(wrong)).extracting(LineResult::code).containsExactly(LineResult.IN_NEWER_FILE);
        shop.batches.resume(right, ANN);
        shop.runAndSend();
        assertThat(shop.outcomes(right)).containsEntry(LineResult.Outcome.PAID, 1);
    }

    @Test
    void refund_in_two_batches_is_reported_as_unpaid_if_the_newer_batch_is_cancelled() {
        long right = shop.approved(tickets(1));
        long second = shop.approved(tickets(2));
        shop.batches.cancel(second, ANN, "the first batch pays them");
        shop.countUnpaidLines();
        shop.batches.markHandled(Scope.ALL, second, "ann", 2, "the first batch pays them");

        shop.runAndSend();
        assertThat(shop.batch(right).unhandledLines()).isOne();

        shop.confirm(shop.checkedAgain(right, ANN), BOB, Set.of(LineWarning.LINE_WITHDRAWN));
        shop.runAndSend();
        assertThat(shop.sends()).isOne();
        assertThat(shop.batches.listWithUnhandledLines(Scope.ALL, 10)).isEmpty();
    }

    @Test
    void unpaid_refund_is_not_mistaken_for_an_unrelated_paid_refund_with_the_same_key() {
        long first = shop.approved(List.of(ticket("k-1", 4_500L)));
        shop.batches.cancel(first, ANN, "too early");

        shop.approved(List.of(carrying("k-1", "order-900", "debit-900", 2_000L)));
        shop.runAndSend();

        assertThat(shop.batch(first).unhandledLines()).isOne();
    }

    @Test
    void cancelling_a_refund_in_one_batch_also_cancels_it_in_a_batch_not_yet_started() {
        var show = new OperationKeyGenerator("show");
        long first =
                shop.approved(List.of(ticket(show.keyOf("", "order-1", null).value(), 2_000L)));
        shop.batches.cancel(first, ANN, "the tickets are missing");
        long second =
                shop.checked(ANN, List.of(ticket(show.keyOf("", "order-1", "A1").value(), 2_000L)));

        withdrawals.withdrawLine(Scope.ALL, first, 1, "ann", "took a voucher");
        shop.start(second, BOB);
        shop.runAndSend();

        assertThat(shop.sends()).isZero();
        assertThat(shop.lines(second)).extracting(LineResult::code).containsExactly(LineResult.OTHER_LINE_WITHDRAWN);
    }

    @Test
    void cancelling_a_retry_marks_the_original_refund_as_no_longer_owed() {
        shop.approved(tickets(1));
        shop.runWithoutSends();
        shop.decline("k-1");
        shop.runWithoutSends();
        long second = shop.checked(ANN, tickets(1));
        shop.confirm(second, BOB);

        withdrawals.withdrawLine(Scope.ALL, second, 1, "ann", "took a voucher");

        List<String> waived = shop.store.transactions.read(
                sql -> sql.fetchValues(OPERATION_KEYS.OPERATION_KEY, OPERATION_KEYS.WAIVED.isTrue()));
        assertThat(waived).containsExactly("k-1");
    }

    @Test
    void refunds_are_reported_as_unpaid_until_their_retry_starts() {
        long id = shop.cancelledWithItsFirstLinesQueued(tickets(3));

        long again = shop.checkedAgain(id, ANN);
        shop.countUnpaidLines();
        assertThat(shop.batch(id).unhandledLines()).isEqualTo(3);
        assertThat(shop.checkedAgain(id, ANN)).isEqualTo(again);

        shop.start(again, BOB);
        shop.runAndSend();
        assertThat(shop.batch(id).unhandledLines()).isZero();
        assertThat(shop.sends()).isEqualTo(3);
    }

    @Test
    void refund_is_paid_even_if_another_batch_containing_it_was_cancelled() {
        long right = shop.checked(ANN, List.of(ticket("k-1", 450L)));
        shop.cancelledWithItsFirstLinesQueued(List.of(ticket("k-1", 4_500L)));

        shop.start(shop.checkedAgain(right, ANN), BOB);
        shop.runAndSend();

        assertThat(shop.payouts("k-1:again")).isOne();
    }

    @Test
    void cancelling_the_refund_of_an_order_also_blocks_refunds_of_its_items() {
        var show = new OperationKeyGenerator("show");
        long first =
                shop.approved(List.of(ticket(show.keyOf("", "order-1", null).value(), 2_000L)));
        withdrawals.withdrawLine(Scope.ALL, first, 1, "ann", "took a voucher");

        long second =
                shop.approved(List.of(ticket(show.keyOf("", "order-1", "A1").value(), 2_000L)));
        shop.runAndSend();

        assertThat(shop.sends()).isZero();
        assertThat(shop.lines(second)).extracting(LineResult::code).containsExactly(LineResult.OTHER_LINE_WITHDRAWN);
    }

    @Test
    void cancelling_a_partial_refund_also_blocks_a_full_refund_of_that_payment() {
        long id = shop.checked(ANN, List.of(ticket("k-1", 3_000L), ticket("k-2", null)));
        refunds.cancel(key("k-1"), Canceller.SHOP);

        long again = shop.checkedAgain(id, ANN);
        shop.confirm(again, BOB);
        shop.runAndSend();

        assertThat(shop.sends()).isZero();
        assertThat(shop.lines(again)).extracting(LineResult::code).containsExactly(LineResult.OTHER_LINE_WITHDRAWN);
        assertThat(shop.batch(again).unhandledLines()).isOne();
    }

    @Test
    void batch_line_cannot_be_cancelled_if_another_line_shares_its_key() {
        long id = shop.approved(List.of(ticket("k-1", 4_500L), carrying("k-1", "order-2", "debit-2", 3_000L)));

        assertThat(withdrawals.withdrawLine(Scope.ALL, id, 1, "ann", "took a voucher"))
                .isInstanceOf(CancellationResult.NotFound.class);

        shop.runAndSend();
        assertThat(shop.batch(id).unhandledLines()).isEqualTo(2);
    }

    @Test
    void outdated_preview_keeps_only_the_lines_that_the_newer_batch_lacks() {
        long old = shop.checked(BatchFixture.CALLER, tickets(2));
        shop.approved(List.of(ticket("k-1", 450L)));

        assertThat(shop.start(old, BatchFixture.CALLER))
                .isInstanceOfSatisfying(
                        Batches.CommandResult.Rejected.class,
                        rejected -> assertThat(rejected.reason()).isEqualTo(Batches.RejectionReason.OUTDATED));
        assertThat(shop.lines(shop.checkedAgain(old, BatchFixture.CALLER)))
                .extracting(LineResult::key)
                .containsExactly("k-2");
    }

    @Test
    void correction_lists_a_customer_whose_shared_key_another_file_has_paid() {
        long wrong = shop.checked(ANN, List.of(ticket("k-1", 2_000L), carrying("k-1", "order-2", "debit-2", 2_000L)));
        shop.approved(List.of(ticket("k-1", 2_000L)));

        long right = shop.corrected(wrong, List.of(carrying("k-3", "order-3", "debit-3", 2_000L)));

        assertThat(shop.batches
                        .compare(Scope.ALL, right)
                        .orElseThrow()
                        .dropped()
                        .first())
                .extracting(older -> older.line().paymentId())
                .contains("order-2");
    }

    @Test
    void line_for_the_payment_of_a_cancelled_line_needs_confirmation() {
        withdrawals.withdrawLine(Scope.ALL, shop.checked(ANN, List.of(ticket("nov-1", 2_000L))), 1, "ann", "voucher");

        // The payment is not registered yet, and this file knows only the provider's ID.
        long renamed = shop.approved(List.of(carrying("november-1", "debit-1", "debit-1", 2_000L)));
        shop.runAndSend();
        assertThat(shop.sends()).isZero();

        shop.confirm(shop.checkedAgain(renamed, ANN), BOB, Set.of(LineWarning.LINE_WITHDRAWN));
        shop.runAndSend();
        assertThat(shop.payouts("november-1")).isOne();
    }

    @Test
    void confirmation_does_not_cover_a_line_that_is_cancelled_after_the_preview() {
        long first = shop.checked(ANN, List.of(ticket("nov-1", 2_000L), ticket("nov-2", 3_000L)));
        withdrawals.withdrawLine(Scope.ALL, first, 1, "ann", "voucher");
        long renamed = shop.checked(ANN, List.of(ticket("november-2", 3_000L)));
        shop.confirm(renamed, BOB);

        withdrawals.withdrawLine(Scope.ALL, first, 2, "ann", "voucher");
        shop.runAndSend();

        assertThat(shop.sends()).isZero();
        assertThat(shop.lines(renamed)).extracting(LineResult::code).containsExactly(LineResult.NOT_CONFIRMED);
        assertThat(shop.batch(renamed).unhandledLines()).isOne();
    }

    @Test
    void preview_stops_promising_a_line_whose_payment_has_a_newly_cancelled_line() {
        long first = shop.checked(ANN, List.of(ticket("nov-1", 2_000L)));
        long renamed = shop.checked(
                ANN, List.of(ticket("november-1", 2_000L), carrying("november-2", "order-2", "debit-2", 3_000L)));

        withdrawals.withdrawLine(Scope.ALL, first, 1, "ann", "voucher");
        shop.checkUploads();

        assertThat(shop.lines(renamed)).extracting(LineResult::code).containsExactly(LineResult.NOT_CONFIRMED, null);
        assertThat(previewTotal(renamed)).isEqualTo(3_000);

        withdrawals.withdrawLine(Scope.ALL, renamed, 1, "ann", "voucher");
        assertThat(previewTotal(renamed)).isEqualTo(3_000);
        shop.start(renamed, BOB);
        shop.runAndSend();
        assertThat(shop.sends()).isOne();
    }

    @Test
    void preview_leaves_out_a_line_that_was_cancelled_during_its_check() {
        long id = shop.upload(ANN, tickets(501));
        shop.runner().checkUploadedBatches();

        refunds.cancel(key("k-1"), Canceller.SHOP);
        shop.checkUploads();

        assertThat(previewTotal(id)).isEqualTo(500 * 1_500);
    }

    @Test
    void line_that_was_marked_as_handled_needs_confirmation_in_every_other_file() {
        long first = shop.approved(tickets(1));
        shop.batches.cancel(first, ANN, "too early");
        shop.runWithoutSends();
        long waiting = shop.checkedAgain(first, ANN);

        shop.batches.markHandled(Scope.ALL, first, "ann", 1, "took a voucher");
        shop.checkUploads();

        assertThat(previewTotal(waiting)).isZero();
        long correction = shop.corrected(first, List.of(carrying("k-1", "order-1", "debit-1", 1_400L)));
        shop.start(correction, BOB);
        shop.runAndSend();
        long again = shop.checkedAgain(correction, ANN);
        shop.start(again, BOB);
        shop.runAndSend();
        assertThat(shop.sends()).isZero();

        shop.confirm(shop.checkedAgain(again, ANN), BOB, Set.of(LineWarning.LINE_WITHDRAWN));
        shop.runAndSend();
        assertThat(shop.payouts("k-1")).isOne();
    }

    @Test
    void marking_lines_as_handled_does_not_stop_those_that_a_newer_batch_has_taken_over() {
        long first = shop.approved(tickets(2));
        shop.batches.cancel(first, ANN, "wrong file");
        shop.approved(tickets(1));
        shop.countUnpaidLines();

        shop.batches.markHandled(Scope.ALL, first, "ann", 1, "the second customer took a voucher");
        shop.runAndSend();

        assertThat(shop.payouts("k-1")).isOne();
    }

    @Test
    void handled_line_is_protected_even_if_its_payment_was_unknown() {
        long first = shop.approved(List.of(BatchFixture.line("k-1", "order-1", 1_500L)));
        shop.runWithoutSends();
        shop.batches.markHandled(Scope.ALL, first, "ann", 1, "took a voucher");

        assertThat(shop.lines(shop.checked(ANN, tickets(1))))
                .extracting(LineResult::warnings)
                .containsExactly(Set.of(LineWarning.LINE_WITHDRAWN));
    }

    @Test
    void handled_line_is_protected_even_if_a_correction_has_dropped_it() {
        long wrong = shop.checked(ANN, tickets(2));
        shop.start(shop.corrected(wrong, tickets(1)), BOB);
        shop.runAndSend();
        shop.batches.markHandled(Scope.ALL, wrong, "ann", 1, "took a voucher");

        assertThat(shop.lines(shop.checked(ANN, tickets(3))))
                .extracting(LineResult::warnings)
                .containsExactly(Set.of(), Set.of(LineWarning.LINE_WITHDRAWN), Set.of());
    }

    private long previewTotal(long id) {
        return shop.reports.preview(id).totals().getFirst().amount().minor();
    }

    @Test
    void other_ticket_in_the_file_of_a_cancelled_line_needs_no_confirmation() {
        long first = shop.checked(ANN, List.of(ticket("k-1", 2_000L), ticket("k-2", 3_000L)));
        withdrawals.withdrawLine(Scope.ALL, first, 1, "ann", "voucher");

        shop.approved(List.of(ticket("k-2", 3_000L)));
        shop.runAndSend();

        assertThat(shop.payouts("k-2")).isOne();
    }

    @Test
    void line_whose_refund_came_back_says_so() {
        long id = shop.approved(tickets(1));
        shop.runWithoutSends();

        Fence fence = shop.store.claimed(shop.job("k-1"));
        shop.store.callAndWrite(fence, NextAction.SEND, StoreFixture.succeeded(fence));
        shop.store.returned(fence.jobId());

        assertThat(shop.lines(id).getFirst().message()).contains("the money came back");
    }

    private static BatchLine.Request ticket(String key, Long minor) {
        return carrying(key, "order-1", "debit-1", minor);
    }
}
