package dev.refundfence.engine.batch;

import static dev.refundfence.engine.batch.BatchFixture.ANN;
import static dev.refundfence.engine.batch.BatchFixture.BOB;
import static dev.refundfence.engine.batch.BatchFixture.key;
import static dev.refundfence.engine.batch.BatchFixture.line;
import static dev.refundfence.engine.batch.BatchFixture.tickets;
import static dev.refundfence.engine.batch.LineResult.Outcome.PAID;
import static dev.refundfence.engine.batch.LineResult.Outcome.WITHDRAWN;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.engine.Refunds;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.intake.Canceller;
import dev.refundfence.engine.types.BatchState;
import dev.refundfence.refund.CancellationResult;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A withdrawn line is never paid, by any file, and is not in the inbox. */
@Tag("service")
@Tag("slow")
@Tag("mariadb")
class WithdrawalsTest {
    @AutoClose
    private final BatchFixture shop = new BatchFixture();

    private final Refunds refunds = shop.store.engine.refunds;
    private final Withdrawals withdrawals = shop.store.engine.withdrawals;

    enum Way {
        CALLER_BY_KEY,
        OPERATOR_BY_KEY,
        OPERATOR_BY_LINE
    }

    @ParameterizedTest
    @CsvSource({
        "CALLER_BY_KEY, false",
        "CALLER_BY_KEY, true",
        "OPERATOR_BY_KEY, false",
        "OPERATOR_BY_KEY, true",
        "OPERATOR_BY_LINE, false",
        "OPERATOR_BY_LINE, true"
    })
    void cancels_line_of_paused_batch(Way way, boolean isSubmitted) {
        long id = shop.approved(tickets(2));
        if (isSubmitted) {
            shop.runWithoutSends();
        }
        shop.batches.pause(id, ANN);

        CancellationResult answer = switch (way) {
            case CALLER_BY_KEY -> refunds.cancel(key("k-1"), Canceller.SHOP);
            case OPERATOR_BY_KEY -> refunds.cancel(key("k-1"), new Canceller.Operator("ann"));
            case OPERATOR_BY_LINE -> withdrawals.withdrawLine(Scope.ALL, id, 1, "ann", "took a voucher");
        };
        assertThat(answer)
                .isInstanceOf(
                        isSubmitted
                                ? CancellationResult.Cancelled.class
                                : CancellationResult.CancelledBeforeRequest.class);
        assertThat(shop.outcomes(id)).containsEntry(WITHDRAWN, 1);
        shop.batches.resume(id, ANN);
        shop.runAndSend();

        assertThat(shop.outcomes(id)).containsOnly(entry(WITHDRAWN, 1), entry(PAID, 1));
        assertThat(shop.sends()).isOne();
        assertThat(shop.batch(id).state()).isEqualTo(BatchState.FINISHED);
        assertThat(shop.batch(id).unhandledLines()).isZero();
    }

    @Test
    void cancelled_line_reduces_preview_total() {
        long id = shop.checked(ANN, tickets(2));

        refunds.cancel(key("k-1"), Canceller.SHOP);
        refunds.cancel(key("k-1"), Canceller.SHOP);

        assertThat(shop.reports.preview(id).totals())
                .extracting(BatchReports.Total::amount)
                .containsExactly(new Money(1_500, "EUR"));
        shop.start(id, BOB);
        shop.runAndSend();
        assertThat(shop.sends()).isOne();
    }

    @Test
    void batch_skips_refund_whose_operation_key_was_cancelled() {
        long id = shop.approved(tickets(2));

        // As if the process had died before it marked the line.
        shop.store.cancel(key("k-1"));
        shop.runAndSend();

        assertThat(shop.outcomes(id)).containsOnly(entry(WITHDRAWN, 1), entry(PAID, 1));
        assertThat(shop.batch(id).unhandledLines()).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void cancelled_refund_stays_cancelled_when_its_batch_is_retried_or_uploaded_again(boolean isSubmitted) {
        long id = shop.approved(tickets(2));
        if (isSubmitted) {
            shop.runWithoutSends();
        }
        refunds.cancel(key("k-1"), Canceller.SHOP);
        shop.batches.cancel(id, ANN, "too early");
        shop.runWithoutSends();

        long again = shop.checkedAgain(id, ANN);
        shop.confirm(again, BOB);
        shop.runAndSend();
        long newFile = shop.checked(ANN, List.of(tickets(1).getFirst()));
        shop.confirm(newFile, BOB);
        shop.runAndSend();

        assertThat(shop.outcomes(again)).containsOnly(entry(PAID, 1));
        assertThat(shop.outcomes(newFile)).containsOnly(entry(WITHDRAWN, 1));
        assertThat(shop.sends()).isOne();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void cancelling_failed_refund_prevents_later_batch_from_retrying_it(boolean hasFailed) {
        long id = shop.approved(tickets(1));
        shop.runWithoutSends();
        if (hasFailed) {
            shop.decline("k-1");
        } else {
            shop.batches.cancel(id, ANN, "too early");
        }
        shop.runWithoutSends();
        assertThat(shop.batch(id).unhandledLines()).isOne();

        refunds.cancel(key("k-1"), Canceller.SHOP);
        shop.countUnpaidLines();
        assertThat(shop.batch(id).unhandledLines()).isZero();

        long newFile = shop.checked(ANN, List.of(line("k-1", "order-1", 1_500L)));
        shop.confirm(newFile, BOB);
        shop.runAndSend();
        assertThat(shop.outcomes(newFile)).containsOnly(entry(WITHDRAWN, 1));
        assertThat(shop.sends()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"k-1, false", "k-1, true", "k-1:again, false", "k-1:again, true"})
    void retried_refund_can_be_cancelled_using_its_original_or_its_new_operation_key(String key, boolean isSubmitted) {
        long again = shop.checkedAgain(shop.cancelledWithItsFirstLinesQueued(tickets(1)), ANN);
        shop.start(again, BOB);
        if (isSubmitted) {
            shop.runWithoutSends();
        }

        refunds.cancel(key(key), Canceller.SHOP);
        shop.runAndSend();

        assertThat(shop.outcomes(again)).containsOnly(entry(WITHDRAWN, 1));
        assertThat(shop.sends()).isZero();
        assertThat(shop.batches.listWithUnhandledLines(Scope.ALL, 10)).isEmpty();
    }

    @Test
    void refund_cannot_be_cancelled_once_its_retry_has_been_paid() {
        shop.start(shop.checkedAgain(shop.cancelledWithItsFirstLinesQueued(tickets(1)), ANN), BOB);
        shop.runAndSend();

        assertThat(refunds.cancel(key("k-1"), Canceller.SHOP)).isInstanceOf(CancellationResult.Closed.class);
        assertThat(shop.payouts("k-1:again")).isOne();
    }

    @Test
    void operator_cannot_cancel_a_batch_line_that_does_not_exist() {
        long id = shop.approved(tickets(1));

        assertThat(refunds.cancel(key("k-2"), new Canceller.Operator("ann")))
                .isInstanceOf(CancellationResult.NotFound.class);
        assertThat(withdrawals.withdrawLine(Scope.ALL, id, 2, "ann", "a typo"))
                .isInstanceOf(CancellationResult.NotFound.class);
    }
}
