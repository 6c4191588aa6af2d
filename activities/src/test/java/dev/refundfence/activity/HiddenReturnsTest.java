package dev.refundfence.activity;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.refund.ReportedRefund.Status;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Our refund of 30.00 EUR comes back, and support refunds 30.00 in the dashboard. The provider's total does not change. */
@Tag("service")
class HiddenReturnsTest extends ReadablePayment {
    @Test
    void the_report_of_the_dashboard_refund_causes_a_read_that_finds_the_return() {
        long job = books.accept(3_000);
        turn(job);
        provider.refunds.getFirst().status = Status.FAILED;

        refundInDashboard();

        assertThat(store.rows.job(job).getState()).isEqualTo("returned");
    }

    @Test
    void a_send_does_not_expect_a_refund_in_the_total_whose_return_was_reported() {
        turn(books.accept(3_000));
        provider.refunds.getFirst().status = Status.FAILED;
        books.tell(provider.event(provider.refunds.getFirst(), DashboardProvider.Form.FULL));

        turn(books.accept(3_000));

        assertThat(lastQuery.knownRefundedMinor()).isZero();
    }
}
