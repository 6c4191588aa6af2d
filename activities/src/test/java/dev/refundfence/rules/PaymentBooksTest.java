package dev.refundfence.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.provider.ReportedRefund;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class PaymentBooksTest {

    @Test
    void sums_saturate_instead_of_overflowing() {
        Instant now = Instant.EPOCH;
        OutflowStatus status = OutflowStatus.NONE.hinted(ReportedRefund.Status.SUCCEEDED, true, true, now);
        Money largest = new Money(Money.MAX_MINOR, "EUR");
        var line = new Outflow(
                1,
                Outflow.Kind.REFUND,
                "re-1",
                null,
                false,
                largest,
                status,
                Outflow.Source.SETTLEMENT,
                false,
                null,
                now,
                null);

        var books = new PaymentBooks(
                new Money(10_000, "EUR"), null, List.of(), Collections.nCopies(10_000, line), List.of());

        assertThat(books.sums().outside()).isEqualTo(1_000 * Money.MAX_MINOR);
    }
}
