package dev.refundfence.engine.batch;

import static dev.refundfence.engine.batch.BatchFixture.ANN;
import static dev.refundfence.engine.batch.BatchFixture.BOB;
import static dev.refundfence.engine.batch.BatchFixture.carrying;
import static dev.refundfence.engine.batch.BatchFixture.tickets;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Sha256;
import dev.refundfence.engine.Concurrently;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.batch.Batches.CommandResult;
import dev.refundfence.engine.batch.Batches.RejectionReason;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.types.BatchState;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A corrected file replaces what its batch has not submitted, and no customer drops out unnoticed. Ann uploads, and Bob approves. */
@Tag("service")
@Tag("slow")
@Tag("mariadb")
class CorrectionsTest {

    @AutoClose
    private final BatchFixture shop = new BatchFixture();

    @Test
    void removed_customer_is_not_paid_by_the_replaced_preview() {
        long wrong = shop.checked(ANN, tickets(3));
        long right = shop.corrected(wrong, tickets(2));
        assertRejected(shop.start(wrong, BOB), RejectionReason.BEING_CORRECTED);

        shop.start(right, BOB);
        assertRejected(shop.start(wrong, BOB), RejectionReason.WRONG_STATE);
        shop.runAndSend();

        assertThat(shop.sends()).isEqualTo(2);
        assertThat(shop.batch(wrong).unhandledLines()).isOne();
        assertThat(shop.lines(wrong)).extracting(LineResult::code).containsOnly(LineResult.REPLACED);
        assertThat(shop.upload(ANN, tickets(3))).isEqualTo(wrong);
    }

    @Test
    void lines_that_a_short_correction_lacks_can_still_be_paid() {
        long wrong = shop.checked(ANN, tickets(4));
        shop.start(shop.corrected(wrong, List.of(ticket(1, 450))), BOB);
        shop.runAndSend();

        shop.start(shop.checkedAgain(wrong, ANN), BOB);
        shop.runAndSend();

        assertThat(shop.sends()).isEqualTo(4);
        assertInboxIsEmpty();
    }

    @Test
    void confirmed_drop_leaves_the_inbox_without_a_tombstone() {
        long wrong = shop.checked(ANN, tickets(3));
        long right = shop.corrected(wrong, tickets(1));
        String seen = changes(right).dropped().digest();
        assertThat(seen).isEqualTo("2, 30.00 EUR");
        shop.store.engine.withdrawals.withdrawLine(Scope.ALL, wrong, 3, "ann", "voucher");

        assertRejected(approve(right, seen), RejectionReason.DIGEST_MISMATCH);
        approve(right, "1, 15.00 EUR");
        shop.runAndSend();
        assertInboxIsEmpty();
        assertThat(shop.payouts("k-2")).isZero();

        shop.approved(List.of(ticket(2, 1_500)));
        shop.runAndSend();
        assertThat(shop.payouts("k-2")).isOne();
    }

    @Test
    void submitted_lines_continue_and_waiting_lines_are_replaced() {
        long wrong = shop.approved(tickets(13));
        shop.runWithoutSends();
        long right = shop.corrected(wrong, List.of(ticket(1, 450), ticket(2, 1_500), ticket(11, 450), ticket(14, 450)));
        shop.runWithoutSends();

        FileChanges changes = changes(right);
        assertThat(changes.tooLate().first())
                .extracting(change -> change.after().key())
                .containsExactly("k-1");
        assertThat(changes.changed().first())
                .extracting(change -> change.after().key())
                .containsExactly("k-11");
        assertThat(changes.dropped().first())
                .extracting(older -> older.line().key())
                .containsExactly("k-12", "k-13");
        assertThat(changes.addedLines()).isOne();
        approve(right, changes.dropped().digest());
        shop.decline("k-3");
        shop.runAndSend();

        assertThat(shop.outcomes(wrong))
                .containsEntry(LineResult.Outcome.PAID, 9)
                .containsEntry(LineResult.Outcome.REJECTED, 3);
        assertThat(List.of(shop.payouts("k-11"), shop.payouts("k-12"), shop.payouts("k-14")))
                .containsExactly(1L, 0L, 1L);
        assertThat(status(wrong, 12)).isEqualTo(FoundLine.Status.HANDLED);
        assertThat(shop.batch(wrong).unhandledLines())
                .as("k-3 failed after the approval")
                .isOne();
        assertThat(shop.batch(right).unhandledLines())
                .as("k-1 got another amount")
                .isOne();
    }

    @Test
    void no_line_is_submitted_after_the_correction_is_uploaded() {
        long wrong = shop.approved(tickets(30));
        BatchRunner runner = shop.runner();
        var running = CompletableFuture.runAsync(runner::advanceStartedBatches);

        long right = shop.corrected(wrong, List.of(ticket(30, 450)));
        int submitted = shop.reports.countOpenRefunds(wrong);
        shop.start(right, BOB);
        running.join();
        shop.runAndSend();

        assertThat(shop.sends()).isEqualTo(submitted + 1);
        assertThat(shop.batch(wrong).unhandledLines()).isEqualTo(29 - submitted);
    }

    @Test
    void batch_stays_paused_after_its_correction_is_cancelled() {
        long first = shop.approved(tickets(2));
        long correction = shop.corrected(first, tickets(1));
        assertRejected(shop.batches.resume(first, ANN), RejectionReason.BEING_CORRECTED);

        shop.batches.cancel(correction, BOB, "the first file was right");
        shop.runAndSend();
        assertThat(shop.batch(first).state()).isEqualTo(BatchState.PAUSED);

        shop.batches.resume(first, ANN);
        shop.runAndSend();
        assertThat(shop.sends()).isEqualTo(2);
    }

    @Test
    void second_correction_replaces_the_first_and_its_batch() {
        long original = shop.approved(tickets(3));
        long first = shop.corrected(original, List.of(ticket(1, 450), ticket(2, 450), ticket(4, 450)));
        long second = shop.corrected(original, List.of(ticket(1, 500)));
        assertRejected(shop.start(first, BOB), RejectionReason.BEING_CORRECTED);
        assertThat(changes(second).dropped().digest()).isEqualTo("3, 24.00 EUR");

        approve(second, "3, 24.00 EUR");
        shop.runAndSend();

        assertThat(shop.sends()).isOne();
        assertThat(shop.batch(original).replacedBy()).isEqualTo(second);
        assertInboxIsEmpty();
    }

    @Test
    void lines_that_both_versions_list_are_retried_with_the_later_amount() {
        long original = shop.checked(ANN, tickets(2));
        long whole = shop.corrected(original, List.of(ticket(1, 450), ticket(2, 450)));
        shop.start(shop.corrected(whole, List.of(ticket(1, 500))), BOB);
        shop.runAndSend();

        assertThat(shop.batches.listWithUnhandledLines(Scope.ALL, 10))
                .extracting(Batch::id)
                .containsExactly(whole);
    }

    @Test
    void batch_cannot_resume_while_the_correction_of_its_cancelled_correction_waits() {
        long original = shop.approved(tickets(3));
        long first = shop.corrected(original, tickets(2));
        shop.corrected(first, tickets(1));
        shop.batches.cancel(first, ANN, "wrong again");

        assertRejected(shop.batches.resume(original, ANN), RejectionReason.BEING_CORRECTED);
    }

    @Test
    void cancelling_a_corrected_preview_drops_no_line_unnoticed() {
        long wrong = shop.checked(ANN, tickets(3));
        long right = shop.corrected(wrong, List.of(ticket(1, 450)));
        shop.batches.cancel(wrong, ANN, "corrected");

        assertThat(changes(right).dropped().lines()).isEqualTo(2);
        shop.start(right, BOB);
        shop.runAndSend();
        assertThat(shop.batch(wrong).unhandledLines()).isEqualTo(2);
    }

    @Test
    void caller_cannot_pay_the_dropped_lines_by_checking_again() {
        long wrong = shop.checked(BatchFixture.CALLER, tickets(2));
        shop.start(shop.corrected(wrong, tickets(1)), BOB);

        assertRejected(shop.batches.checkAgain(wrong, BatchFixture.CALLER), RejectionReason.NOT_ALLOWED);
    }

    @Test
    void customer_who_shared_a_key_does_not_drop_out_with_it() {
        BatchLine second =
                new BatchLine.Parsed(3, List.of("k-1", "order-2"), carrying("k-1", "order-2", "debit-2", 1_500L));
        long wrong = upload(null, withKey(1), second);

        shop.start(upload(wrong, withKey(1)), BOB);
        shop.runAndSend();

        assertThat(List.of(status(wrong, 1), status(wrong, 2)))
                .containsExactly(FoundLine.Status.REPLACED, FoundLine.Status.DROPPED);
        assertThat(shop.batch(wrong).unhandledLines()).isOne();
    }

    @Test
    void correction_that_is_checked_again_still_replaces_its_batch() {
        long wrong = shop.approved(tickets(2));

        shop.start(shop.checkedAgain(shop.corrected(wrong, tickets(1)), ANN), BOB);
        shop.runAndSend();

        assertThat(shop.sends()).isOne();
        assertThat(shop.batch(wrong).state()).isEqualTo(BatchState.FINISHED);
    }

    @Test
    void correction_also_replaces_a_retry_of_its_batch() {
        long wrong = shop.approved(tickets(2));
        shop.batches.cancel(wrong, ANN, "too early");
        shop.start(shop.checkedAgain(wrong, ANN), BOB);

        shop.start(shop.corrected(wrong, tickets(1)), BOB);
        shop.runAndSend();

        assertThat(shop.sends()).isOne();
    }

    @Test
    void correction_and_its_preview_are_never_both_started() {
        long wrong = shop.checked(ANN, tickets(3));
        long right = shop.corrected(wrong, tickets(2));

        var approvals = Concurrently.run(List.<Callable<CommandResult>>of(
                () -> shop.start(wrong, BOB), () -> shop.start(right, BOB), () -> shop.start(right, BOB)));
        shop.runAndSend();

        assertThat(approvals)
                .extracting(result -> result instanceof CommandResult.Done)
                .containsExactly(false, true, true);
        assertThat(shop.sends()).isEqualTo(2);
    }

    @Test
    void line_with_a_new_key_and_a_larger_amount_needs_confirmation() {
        long wrong = shop.approved(List.of(ticket(1, 450)));
        shop.runAndSend();

        long right = shop.corrected(wrong, List.of(carrying("new-1", "order-1", "debit-1", 4_500L)));

        assertThat(shop.lines(right).getFirst().warnings()).containsExactly(LineWarning.MAY_BE_PAID);
    }

    @Test
    void unconfirmed_line_with_a_new_key_still_needs_confirmation_when_checked_again() {
        long wrong = shop.approved(List.of(ticket(1, 450)));
        shop.runAndSend();
        long right = shop.corrected(wrong, List.of(carrying("new-1", "order-1", "debit-1", 4_500L)));
        shop.start(right, BOB);
        shop.runAndSend();

        assertThat(shop.lines(shop.checkedAgain(right, ANN)).getFirst().warnings())
                .containsExactly(LineWarning.MAY_BE_PAID);
    }

    @Test
    void withdrawn_line_protects_a_payment_that_was_not_registered() {
        long first = shop.checked(ANN, List.of(BatchFixture.line("old-1", "order-1", 1_500L)));
        shop.store.engine.withdrawals.withdrawLine(Scope.ALL, first, 1, "ann", "voucher");

        assertThat(shop.lines(shop.checked(ANN, tickets(1))).getFirst().warnings())
                .containsExactly(LineWarning.LINE_WITHDRAWN);
    }

    @Test
    void withdrawn_line_with_a_mistyped_id_protects_its_order() {
        List<String> header = List.of("operation_key", "order_number");
        long wrong = upload(
                header,
                null,
                new BatchLine.Parsed(2, List.of("typo", "order-1"), BatchFixture.line("typo", "ordre-1", 1_500L)));
        shop.store.engine.withdrawals.withdrawLine(Scope.ALL, wrong, 1, "ann", "voucher");

        assertThat(shop.lines(upload(header, wrong, withKey(1), withKey(2))))
                .extracting(BatchFixture::codeOrWarnings)
                .containsExactly("line_withdrawn", null);
    }

    @ParameterizedTest
    @CsvSource({"h1, true, false", "h1, true, true", "h1, false, false", "h1, false, true", "'', true, false"})
    void withdrawn_export_row_stays_unpaid_when_its_id_is_corrected(
            String hash, boolean asCorrection, boolean isWithdrawnAfterTheCheck) {
        List<String> header = List.of("operation_key", BatchLine.ROW_HASH_COLUMN);
        var listedInBoth = new BatchLine.Parsed(3, List.of("k-2", hash), ticket(2, 1_500));
        long wrong = upload(
                header,
                null,
                new BatchLine.Parsed(2, List.of("typo", hash), BatchFixture.line("typo", "ordre-1", 1_500L)),
                listedInBoth);
        Runnable withdraw = () -> shop.store.engine.withdrawals.withdrawLine(Scope.ALL, wrong, 1, "ann", "voucher");
        if (!isWithdrawnAfterTheCheck) {
            withdraw.run();
        }
        long right = upload(
                header,
                asCorrection ? wrong : null,
                new BatchLine.Parsed(2, List.of("k-1", hash), ticket(1, 1_500)),
                listedInBoth,
                new BatchLine.Parsed(4, List.of("k-3", "h3"), ticket(3, 1_500)));
        if (isWithdrawnAfterTheCheck) {
            withdraw.run();
        }

        shop.start(right, BOB);
        shop.runAndSend();

        assertThat(shop.lines(right).getFirst().warnings()).containsExactly(LineWarning.LINE_WITHDRAWN);
        assertThat(shop.sends()).isEqualTo(2);

        shop.confirm(shop.checkedAgain(right, ANN), BOB);
        shop.runAndSend();
        assertThat(shop.sends()).isEqualTo(3);
    }

    @Test
    void line_that_one_correction_drops_leaves_the_inbox_when_the_next_one_fixes_it() {
        long wrong = upload(null, withKey(1), withoutKey(2));
        long shorter = upload(wrong, withKey(1));
        shop.start(shorter, BOB);
        shop.runAndSend();
        assertThat(shop.batch(wrong).unhandledLines()).isOne();

        long right = upload(shorter, withKey(2));
        assertThat(changes(right).changed().lines()).isOne();
        shop.start(right, BOB);
        shop.runAndSend();

        assertThat(shop.sends()).isEqualTo(2);
        assertInboxIsEmpty();
    }

    @Test
    void handled_row_without_an_id_needs_confirmation_and_then_points_to_its_fix() {
        List<String> header = List.of("operation_key", BatchLine.ROW_HASH_COLUMN);
        var valid = new BatchLine.Parsed(3, List.of("k-2", "h2"), ticket(2, 1_500));
        long wrong = upload(
                header,
                null,
                new BatchLine.Invalid(2, List.of("", "h1"), null, "key_invalid", "the ID is empty"),
                valid);
        shop.start(wrong, BOB);
        shop.runAndSend();
        shop.batches.markHandled(Scope.ALL, wrong, "ann", 1, "voucher");
        LineSearch search = shop.store.engine.lineSearch;
        FoundLine old = search.find(Scope.ALL, new FoundLine.Position(wrong, 1)).orElseThrow();

        long right = upload(header, null, new BatchLine.Parsed(2, List.of("k-1", "h1"), ticket(1, 1_500)), valid);
        assertThat(shop.lines(right).getFirst().warnings()).containsExactly(LineWarning.LINE_WITHDRAWN);
        assertThat(search.findPossibleFix(old)).isEmpty();

        shop.confirm(right, BOB);
        shop.runAndSend();
        assertThat(shop.sends()).isEqualTo(2);
        assertThat(search.findPossibleFix(old)).contains(new FoundLine.Position(right, 1));
    }

    @Test
    void lines_cannot_be_marked_as_handled_while_a_correction_may_pay_them() {
        long wrong = upload(null, withKey(1), withoutKey(2));
        shop.start(wrong, BOB);
        shop.runAndSend();
        long right = upload(wrong, withKey(2));

        assertRejected(
                shop.batches.markHandled(Scope.ALL, wrong, "ann", 1, "voucher"), RejectionReason.BEING_CORRECTED);

        shop.batches.cancel(right, BOB, "took a voucher");
        shop.batches.markHandled(Scope.ALL, wrong, "ann", 1, "voucher");
        assertInboxIsEmpty();
    }

    @Test
    void export_row_that_an_older_version_has_paid_is_no_fix_of_a_retried_row() {
        List<String> header = List.of("operation_key", "export.line");
        var paid = new BatchLine.Parsed(2, List.of("k-1", "2"), ticket(1, 1_500));
        long wrong = upload(
                header,
                null,
                paid,
                new BatchLine.Parsed(3, List.of("typo", "3"), BatchFixture.line("typo", "ordre-2", 1_500L)));
        shop.start(wrong, BOB);
        shop.runAndSend();

        assertThat(changes(upload(header, shop.checkedAgain(wrong, ANN), paid))
                        .dropped()
                        .lines())
                .isOne();
    }

    @Test
    void preview_needs_an_approval_after_its_correction_is_cancelled() {
        long wrong = shop.checked(BatchFixture.CALLER, tickets(2));
        long correction = shop.corrected(wrong, tickets(1));
        shop.batches.cancel(correction, BOB, "a typo");

        assertRejected(shop.start(wrong, BatchFixture.CALLER), RejectionReason.APPROVAL_REQUIRED);
        assertThat(shop.batches.findAbandonedCorrection(Scope.ALL, wrong))
                .map(Batch::id)
                .contains(correction);
    }

    @Test
    void line_that_is_not_owed_leaves_the_batch_whose_retry_was_corrected() {
        long wrong = shop.checked(ANN, tickets(3));
        shop.start(shop.corrected(wrong, List.of(ticket(1, 450))), BOB);
        shop.runAndSend();

        approve(shop.corrected(shop.checkedAgain(wrong, ANN), List.of(ticket(2, 1_500))), "1, 15.00 EUR");
        shop.runAndSend();

        assertThat(shop.sends()).isEqualTo(2);
        assertInboxIsEmpty();
    }

    @Test
    void line_that_an_unapproved_correction_has_fixed_is_dropped_once() {
        long wrong = upload(null, withoutKey(1), withKey(2));
        long fixed = upload(wrong, withKey(1));
        long last = upload(fixed, withKey(2));
        assertThat(changes(last).dropped().digest()).isEqualTo("1, 15.00 EUR");

        shop.start(last, BOB);
        shop.runAndSend();
        shop.start(shop.checkedAgain(fixed, ANN), BOB);
        shop.runAndSend();

        assertThat(status(wrong, 1)).isEqualTo(FoundLine.Status.REPLACED);
        assertInboxIsEmpty();
    }

    @Test
    void valid_line_with_a_wrong_key_or_provider_id_is_changed_and_not_dropped() {
        long wrong = shop.checked(
                ANN,
                List.of(carrying("typo", "order-1", "debit-1", 1_500L), carrying("k-2", "order-2", "debit-9", 1_500L)));

        FileChanges changes = changes(shop.corrected(wrong, tickets(2)));

        assertThat(List.of(
                        changes.addedLines(),
                        changes.changed().lines(),
                        changes.dropped().lines()))
                .containsExactly(0, 2, 0);
    }

    @Test
    void dropped_line_that_was_paid_under_a_new_key_needs_confirmation() {
        long wrong = shop.checked(ANN, List.of(ticket(1, 4_500)));
        shop.start(shop.corrected(wrong, List.of(carrying("new-1", "order-1", "debit-1", 450L))), BOB);
        shop.runAndSend();

        assertThat(shop.lines(shop.checkedAgain(wrong, ANN)).getFirst().warnings())
                .containsExactly(LineWarning.MAY_BE_PAID);
    }

    @Test
    void line_without_a_key_is_replaced_only_by_its_own_fix() {
        long wrong = upload(null, withoutKey(1), withoutKey(2));
        shop.start(wrong, BOB);
        shop.runAndSend();

        shop.start(upload(wrong, withKey(1), withKey(3)), BOB);
        shop.runAndSend();

        assertThat(shop.sends()).isEqualTo(2);
        assertThat(List.of(status(wrong, 1), status(wrong, 2)))
                .containsExactly(FoundLine.Status.REPLACED, FoundLine.Status.DROPPED);
        assertThat(shop.batch(wrong).unhandledLines()).isOne();
    }

    @Test
    void file_in_which_nothing_is_owed_does_not_await_approval() {
        shop.approved(tickets(2));
        shop.runAndSend();

        shop.checked(ANN, tickets(1));

        assertInboxIsEmpty();
    }

    private static BatchLine.Request ticket(int number, long minor) {
        return carrying("k-" + number, "order-" + number, "debit-" + number, minor);
    }

    private static BatchLine withoutKey(int number) {
        return new BatchLine.Invalid(
                number + 1, List.of("k " + number, "order-" + number), null, "key_invalid", "operation_key is invalid");
    }

    private static BatchLine withKey(int number) {
        return new BatchLine.Parsed(number + 1, List.of("k-" + number, "order-" + number), ticket(number, 1_500));
    }

    private long upload(Long correctsId, BatchLine... lines) {
        return upload(List.of("operation_key", "payment_id"), correctsId, lines);
    }

    private long upload(List<String> header, Long correctsId, BatchLine... lines) {
        var file = new BatchUploads.FileInfo(StoreFixture.SHOP, "ann", "festival.csv", header, ",", null, correctsId);
        long id = shop.store
                .engine
                .batchUploads
                .upload(
                        file,
                        List.of(lines).iterator(),
                        Sha256.hex(List.of(lines).toString()))
                .batch()
                .id();
        shop.checkUploads();
        return id;
    }

    private FileChanges changes(long id) {
        return shop.batches.compare(Scope.ALL, id).orElseThrow();
    }

    private CommandResult approve(long id, String droppedSeen) {
        return shop.batches.start(id, BOB, shop.batch(id).digest(), Set.of(), droppedSeen);
    }

    private FoundLine.Status status(long id, int line) {
        return new LineSearch(shop.store.transactions)
                .find(Scope.ALL, new FoundLine.Position(id, line))
                .orElseThrow()
                .status();
    }

    private void assertInboxIsEmpty() {
        assertThat(shop.batches.listWithUnhandledLines(Scope.ALL, 10)).isEmpty();
        assertThat(shop.batches.listPausedOrAwaitingApproval(Scope.ALL, 10)).isEmpty();
    }

    private static void assertRejected(CommandResult result, RejectionReason reason) {
        assertThat(result)
                .isInstanceOfSatisfying(
                        CommandResult.Rejected.class,
                        rejected -> assertThat(rejected.reason()).isEqualTo(reason));
    }
}
