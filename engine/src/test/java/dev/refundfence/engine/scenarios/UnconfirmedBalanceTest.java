package dev.refundfence.engine.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.engine.DirectIntake;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.scenarios.DashboardProvider.Form;
import dev.refundfence.provider.ReportedRefund.Status;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.refund.RejectionCode;
import dev.refundfence.refund.ValidRefundRequest;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A webhook reports a dashboard refund of 30.00 EUR, and the shop then asks for the whole payment of 100.00 EUR. */
@Tag("service")
@Tag("slow")
class UnconfirmedBalanceTest {
    @AutoClose
    private final StoreFixture store = StoreFixture.shared();

    private final DashboardProvider provider = new DashboardProvider("undecided");
    private final OnePayment books = new OnePayment(store, provider).register();
    private final DashboardProvider.Refund reported = provider.make(null, 3_000);
    private final DirectIntake intake = store.refundIntake;
    private final ValidRefundRequest whole =
            StoreFixture.request(books.balance().payment().paymentId(), 10_000);

    @Test
    void refund_blocked_by_a_dashboard_refund_can_be_retried_after_that_one_fails() {
        books.tell(provider.event(reported, Form.FULL));
        assertThat(rejection()).isEqualTo(RejectionCode.BALANCE_RESERVED);

        reported.status = Status.FAILED;
        books.lookUp();

        assertThat(intake.accept(whole)).isInstanceOf(IntakeResult.Accepted.class);
    }

    @Test
    void full_refund_is_rejected_after_the_provider_confirms_a_dashboard_refund() {
        books.tell(provider.event(reported, Form.FULL));
        books.lookUp();

        assertThat(rejection()).isEqualTo(RejectionCode.EXCEEDS_REFUNDABLE);
    }

    private RejectionCode rejection() {
        return ((IntakeResult.Rejected) intake.accept(whole)).code();
    }
}
