package dev.refundfence.engine.books.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.refundfence.core.Money;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.ReportSource;
import dev.refundfence.engine.types.Requester;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.refund.RefundState;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class PaymentBooksTest {

    @Test
    void sums_saturate_instead_of_overflowing() {
        Instant now = Instant.EPOCH;
        OutflowStatus status = OutflowStatus.NONE.afterHint(ReportedRefund.Status.SUCCEEDED, true, true, now);
        Money largest = new Money(Money.MAX_MINOR, "EUR");
        var line = new Outflow(
                1,
                OutflowKind.REFUND,
                "re-1",
                null,
                false,
                largest,
                status,
                ReportSource.SETTLEMENT,
                false,
                null,
                now,
                null);

        var books = new PaymentBooks(
                new Money(10_000, "EUR"),
                50,
                List.of(),
                Collections.nCopies(10_000, line),
                PaymentBooks.SummedRefunds.NONE,
                PaymentBooks.ReadState.NOT_NEEDED);

        assertThat(books.balance().external()).isEqualTo(1_000 * Money.MAX_MINOR);
    }

    @Test
    void balance_is_recalculated_when_settlement_file_mentions_a_finished_refund() {
        Money amount = new Money(3_000, "EUR");

        assertThat(isOrdinaryAfterHint(amount, RefundState.RUNNING, null)).isTrue();
        assertThat(isOrdinaryAfterHint(amount, RefundState.SUCCEEDED, new PaymentBooks.RecordedPayout("re-1", amount)))
                .isFalse();
    }

    @Test
    void throws_if_refund_history_is_needed_but_was_not_loaded() {
        var all = new CompleteBooks(
                new Money(10_000, "EUR"), null, 50, List.of(), List.of(), PaymentBooks.ReadState.NOT_NEEDED);
        PaymentBooks summed = all.withStoredBalance(0, 3_000);

        assertThat(all.requireComplete()).isSameAs(all);
        assertThatIllegalStateException().isThrownBy(summed::requireComplete);
    }

    private static boolean isOrdinaryAfterHint(
            Money amount, RefundState state, PaymentBooks.RecordedPayout recordedPayout) {
        Instant now = Instant.EPOCH;
        var refund = new PaymentBooks.Refund(
                7,
                "ours",
                amount.minor(),
                Requester.SHOP,
                0,
                state,
                true,
                false,
                null,
                false,
                false,
                recordedPayout,
                now,
                null);
        OutflowStatus hinted = OutflowStatus.NONE.afterHint(ReportedRefund.Status.SUCCEEDED, true, true, now);
        var outflow = new Outflow(
                1,
                OutflowKind.REFUND,
                "re-1",
                7L,
                false,
                amount,
                hinted,
                ReportSource.SETTLEMENT,
                false,
                null,
                now,
                null);
        return new PaymentBooks(
                        new Money(10_000, "EUR"),
                        50,
                        List.of(refund),
                        List.of(outflow),
                        PaymentBooks.SummedRefunds.NONE,
                        PaymentBooks.ReadState.NOT_NEEDED)
                .hasOnlyOrdinaryRefunds();
    }

    @Test
    void refunds_are_not_summed_while_one_has_seen_more_than_the_external_money() {
        assertThat(withDashboardRefundOf500AndRefundThatSaw(500).canSumRefunds())
                .isTrue();
        assertThat(withDashboardRefundOf500AndRefundThatSaw(501).canSumRefunds())
                .isFalse();
    }

    private static PaymentBooks withDashboardRefundOf500AndRefundThatSaw(long seenMinor) {
        Instant now = Instant.EPOCH;
        var refund = new PaymentBooks.Refund(
                7,
                "ours",
                3_000,
                Requester.SHOP,
                seenMinor,
                RefundState.READY,
                false,
                false,
                null,
                false,
                false,
                null,
                now,
                null);
        OutflowStatus paid = OutflowStatus.NONE.afterProof(ReportedRefund.Status.SUCCEEDED, true, true, now);
        var outflow = new Outflow(
                1,
                OutflowKind.REFUND,
                "re-1",
                null,
                false,
                new Money(500, "EUR"),
                paid,
                ReportSource.LOOKUP,
                false,
                null,
                now,
                now);
        return new CompleteBooks(
                new Money(10_000, "EUR"),
                null,
                50,
                List.of(refund),
                List.of(outflow),
                PaymentBooks.ReadState.NOT_NEEDED);
    }
}
