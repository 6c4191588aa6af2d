package dev.refundfence.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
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
        boolean endedUnpaid = state == RefundState.FAILED;
        var other = new PaymentBooks.Refund(
                1,
                "other",
                30,
                hour(acceptedAt),
                null,
                state,
                false,
                true,
                false,
                false,
                null,
                false,
                endedUnpaid,
                false,
                null,
                null);

        assertThat(suspects(List.of(other, REFUND), List.of()).mayReplaceRefundWhoseFailureIsLost())
                .isEqualTo(mayBeReplaced);
    }

    @ParameterizedTest
    @CsvSource({"0, 100, true", "-23, 100, true", "24, 100, true", "-25, 100, false", "26, 100, false", "-2, -1, false"
    })
    void an_outside_refund_may_be_a_lost_send_only_if_it_was_made_near_the_loss_and_unknown_before(
            int madeAt, int heardAt, boolean isSuspect) {
        var paid = new OutflowStatus(Outflow.State.CONFIRMED, ReportedRefund.Status.SUCCEEDED, false, null);
        var outside = new Outflow(
                1,
                Outflow.Kind.REFUND,
                "re_1",
                null,
                false,
                new Money(30, "EUR"),
                paid,
                Outflow.Source.EVENT,
                false,
                hour(madeAt),
                hour(heardAt),
                hour(heardAt));

        assertThat(suspects(List.of(REFUND), List.of(outside)).outflowsBlockingSend())
                .hasSize(isSuspect ? 1 : 0);
    }

    private static Suspects suspects(List<PaymentBooks.Refund> refunds, List<Outflow> outflows) {
        var books = new PaymentBooks(
                new Money(100, "EUR"),
                null,
                refunds,
                outflows,
                List.of(),
                PaymentBooks.SummedRefunds.NONE,
                PaymentBooks.ReadState.NOT_NEEDED);
        return new Suspects(books, REFUND, LOSS);
    }

    private static Instant hour(int hours) {
        return LOSS_BEGINS.plus(Duration.ofHours(hours));
    }
}
