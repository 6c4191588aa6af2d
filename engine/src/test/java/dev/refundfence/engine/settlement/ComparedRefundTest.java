package dev.refundfence.engine.settlement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.provider.SettlementLine;
import dev.refundfence.provider.SettlementLine.Status;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A refund has failed as {@code re_1}, and was paid as {@code re_2} under a new provider key. */
class ComparedRefundTest {
    private static final Money AMOUNT = new Money(4_500, "EUR");

    @Test
    void refund_paid_twice_needs_attention_unless_the_extra_money_came_back() {
        assertThat(compared(Status.SUCCEEDED).difference()).isEqualTo(DifferenceKind.TWICE);

        ComparedRefund returned = compared(Status.SUCCEEDED, Status.RETURNED);

        assertThat(returned.difference()).isEqualTo(DifferenceKind.CAME_BACK);
        assertThat(returned.needsAttention()).isFalse();
    }

    private static ComparedRefund compared(Status... statuses) {
        List<SettlementLine> lines = Stream.of(statuses)
                .map(status -> new SettlementLine(1, null, "re_1", AMOUNT, status, List.of(), "", false, null))
                .toList();
        var booked = new RecordMatcher.Refund(
                new Statement.InBooks("shop", "refund-1", "pay-1", "succeeded", AMOUNT), "re_2", Instant.EPOCH);
        return new ComparedRefund(lines, lines, booked, null);
    }
}
