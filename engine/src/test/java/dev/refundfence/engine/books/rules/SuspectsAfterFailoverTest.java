package dev.refundfence.engine.books.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.engine.books.rules.SameDebt.Verdict;
import dev.refundfence.engine.fence.rules.ClaimFacts;
import dev.refundfence.engine.trust.rules.DatabaseTrust;
import dev.refundfence.engine.trust.rules.LostPeriod;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.OutflowState;
import dev.refundfence.engine.types.ReportSource;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.refund.RefundState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A failover has lost one hour of commits, and a refund of 25 is accepted two months later. Hours count from the start of the loss. */
class SuspectsAfterFailoverTest {

    private static final Instant LOSS_BEGINS = Instant.parse("2026-03-01T12:00:00Z");
    private static final DatabaseTrust.Loss LOSS = new DatabaseTrust.Loss(LOSS_BEGINS, hour(1), false);
    private static final PaymentBooks.Refund REFUND = ClaimFacts.unsent(2, 25, LOSS_BEGINS.plus(Duration.ofDays(60)));

    @ParameterizedTest
    @CsvSource({"-1000, SUCCEEDED, true", "-1, READY, true", "-1, FAILED, false", "2, SUCCEEDED, false"})
    void only_a_refund_from_before_the_loss_can_have_a_failure_that_we_no_longer_know(
            int acceptedAt, RefundState state, boolean mayBeReplaced) {
        var other = refund(1, hour(acceptedAt), state, false, true, null);

        assertThat(suspects(List.of(other, REFUND), List.of()).mayReplaceRefundWhoseFailureIsLost())
                .isEqualTo(mayBeReplaced);
    }

    @ParameterizedTest
    @CsvSource({"true, false", "false, true"})
    void a_refund_may_be_a_replacement_also_if_an_operator_requested_it_or_it_was_sent_before(
            boolean byOperator, boolean sent) {
        var older = refund(1, hour(-1), RefundState.SUCCEEDED, false, true, null);
        var newer = refund(2, hour(2), RefundState.RUNNING, byOperator, sent, null);

        assertThat(suspects(List.of(older, newer), List.of()).mayReplaceRefundWhoseFailureIsLost())
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource({"1, false", "2, true"})
    void a_line_of_a_file_replaces_no_line_of_the_same_file(long batch, boolean mayReplace) {
        var older =
                refund(1, hour(0), RefundState.SUCCEEDED, true, true, new PaymentBooks.InBatch(1, hour(0), null, null));
        var newer = refund(
                2, hour(0), RefundState.RUNNING, true, false, new PaymentBooks.InBatch(batch, hour(0), null, null));

        assertThat(suspects(List.of(older, newer), List.of()).mayReplaceRefundWhoseFailureIsLost())
                .isEqualTo(mayReplace);
    }

    @ParameterizedTest
    @CsvSource({"0, 100, true", "-23, 100, true", "24, 100, true", "-25, 100, false", "26, 100, false", "-2, -1, false"
    })
    void an_outside_refund_may_be_a_lost_send_only_if_it_was_made_near_the_loss_and_unknown_before(
            int madeAt, int heardAt, boolean isSuspect) {
        var paid = new OutflowStatus(OutflowState.CONFIRMED, ReportedRefund.Status.SUCCEEDED, false, null);
        var outside = new Outflow(
                1,
                OutflowKind.REFUND,
                "re_1",
                null,
                false,
                new Money(30, "EUR"),
                paid,
                ReportSource.EVENT,
                false,
                hour(madeAt),
                hour(heardAt),
                hour(heardAt));

        assertThat(suspects(List.of(REFUND), List.of(outside)).outflows(Verdict.LIKELY))
                .hasSize(isSuspect ? 1 : 0);
    }

    private static PaymentBooks.Refund refund(
            long id,
            Instant acceptedAt,
            RefundState state,
            boolean byOperator,
            boolean sent,
            PaymentBooks.InBatch batch) {
        boolean endedUnpaid = state == RefundState.FAILED;
        return new PaymentBooks.Refund(
                id,
                "key-" + id,
                30,
                acceptedAt,
                null,
                state,
                byOperator,
                sent,
                false,
                null,
                false,
                endedUnpaid,
                false,
                null,
                batch,
                false,
                false);
    }

    /** The suspects of the last of these refunds. */
    private static SameDebt suspects(List<PaymentBooks.Refund> refunds, List<Outflow> outflows) {
        var books = new PaymentBooks(
                new Money(100, "EUR"),
                null,
                refunds,
                outflows,
                List.of(),
                List.of(new LostPeriod(LOSS.from(), LOSS.until())),
                PaymentBooks.SummedRefunds.NONE,
                PaymentBooks.ReadState.NOT_NEEDED);
        return new SameDebt(books, refunds.getLast(), LOSS);
    }

    private static Instant hour(int hours) {
        return LOSS_BEGINS.plus(Duration.ofHours(hours));
    }
}
