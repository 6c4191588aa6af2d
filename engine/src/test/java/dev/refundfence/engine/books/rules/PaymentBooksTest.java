package dev.refundfence.engine.books.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.engine.types.CaseReason;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.OutflowState;
import dev.refundfence.engine.types.ReportSource;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.refund.RefundState;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
                null,
                List.of(),
                Collections.nCopies(10_000, line),
                List.of(),
                PaymentBooks.SummedRefunds.NONE,
                PaymentBooks.ReadState.NOT_NEEDED);

        assertThat(books.balance().outside()).isEqualTo(1_000 * Money.MAX_MINOR);
    }

    @Test
    void a_mere_hint_about_our_own_send_leaves_the_payment_plain_unless_the_refund_is_booked() {
        Money amount = new Money(3_000, "EUR");

        assertThat(isPlainAfterHint(amount, RefundState.RUNNING, null)).isTrue();
        assertThat(isPlainAfterHint(
                        amount, RefundState.SUCCEEDED, new PaymentBooks.Booking("re-1", amount, Instant.EPOCH)))
                .isFalse();
    }

    /** Support refunded two days before the request for 30.00, and we heard of that only after our send. */
    @ParameterizedTest
    @CsvSource({"3000, true", "500, false"})
    void an_old_payout_that_we_learn_of_late_is_a_case_if_it_would_have_stopped_the_send(long minor, boolean isCase) {
        Instant asked = Instant.parse("2026-03-04T12:00:00Z");
        Instant later = asked.plusSeconds(60);
        Money thirty = new Money(3_000, "EUR");
        var paid = new OutflowStatus(OutflowState.CONFIRMED, ReportedRefund.Status.SUCCEEDED, false, null);
        var booking = new PaymentBooks.Booking("ours", thirty, asked);
        var refund = new PaymentBooks.Refund(
                7,
                "return",
                3_000,
                asked,
                null,
                RefundState.SUCCEEDED,
                false,
                true,
                false,
                null,
                false,
                false,
                false,
                booking,
                null,
                false,
                false);
        var ours = new Outflow(
                1, OutflowKind.REFUND, "ours", 7L, false, thirty, paid, ReportSource.SEND, false, null, asked, asked);
        var theirs = new Outflow(
                2,
                OutflowKind.REFUND,
                "theirs",
                null,
                false,
                new Money(minor, "EUR"),
                paid,
                ReportSource.EVENT,
                false,
                asked.minus(Duration.ofDays(2)),
                later,
                later);

        var books = new PaymentBooks(
                new Money(10_000, "EUR"),
                null,
                List.of(refund),
                List.of(ours, theirs),
                List.of(),
                PaymentBooks.SummedRefunds.NONE,
                PaymentBooks.ReadState.NOT_NEEDED);

        assertThat(books.cases())
                .extracting(PaymentBooks.Case::reason)
                .isEqualTo(isCase ? List.of(CaseReason.PAID_TWICE) : List.of());
    }

    private static boolean isPlainAfterHint(Money amount, RefundState state, PaymentBooks.Booking booking) {
        Instant now = Instant.EPOCH;
        var refund = new PaymentBooks.Refund(
                7,
                "ours",
                amount.minor(),
                now,
                null,
                state,
                false,
                true,
                false,
                null,
                false,
                false,
                false,
                booking,
                null,
                false,
                false);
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
                        null,
                        List.of(refund),
                        List.of(outflow),
                        List.of(),
                        PaymentBooks.SummedRefunds.NONE,
                        PaymentBooks.ReadState.NOT_NEEDED)
                .isPlain();
    }
}
