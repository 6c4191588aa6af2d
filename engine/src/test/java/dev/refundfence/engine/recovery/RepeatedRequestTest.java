package dev.refundfence.engine.recovery;

import static dev.refundfence.provider.ReportedRefund.Status.FAILED;
import static dev.refundfence.provider.ReportedRefund.Status.SUCCEEDED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.DirectIntake;
import dev.refundfence.engine.Reports;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.RejectionCode;
import dev.refundfence.refund.ValidRefundRequest;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A caller repeats a request that the database has lost, after the provider has reported its refund. The payment is 100.00 EUR. */
@Tag("service")
class RepeatedRequestTest {
    private static final RefundKey KEY = new RefundKey(StoreFixture.SHOP, new OperationKey("RMA-5"));
    private static final String PROVIDER_KEY =
            StoreFixture.CONTRACT.key().keyOf(KEY).value();

    @AutoClose
    private final RecoveryFixture fixture = new RecoveryFixture();

    private final StoreFixture store = fixture.store;
    private final String payment = store.payment();

    @ParameterizedTest
    @CsvSource(textBlock = """
            # paid, asks for all, seen_refundable_minor
            10000,  false,
            10000,  true,
            6000,   true,
            3000,   false,        10000
            """)
    void refund_lost_from_database_is_recorded_as_paid_without_resending(long paidMinor, boolean all, Long seenMinor) {
        Reports.deliver(store, PROVIDER_KEY, fixture.provider.payLostSend(KEY, payment, paidMinor), true);

        IntakeResult answer = repeat(all ? 0 : paidMinor, all, seenMinor);

        assertBooked(answer, paidMinor);
        assertThat(fixture.desk.refundable(payment)).isEqualTo(10_000 - paidMinor);
        assertThat(fixture.desk.reasons()).isEmpty();
    }

    @Test
    void request_repeated_after_data_loss_finds_its_paid_refund_even_if_the_balance_is_zero() {
        store.refundIntake.accept(StoreFixture.request(payment, 10_000));
        Reports.deliver(store, PROVIDER_KEY, fixture.provider.payLostSend(KEY, payment, 3_000), true);

        assertBooked(repeat(3_000, false, null), 3_000);
    }

    @Test
    void paid_refund_lost_from_database_is_restored_without_new_approval() {
        Reports.deliver(store, PROVIDER_KEY, fixture.provider.payLostSend(KEY, payment, 10_000), false);
        DirectIntake intake =
                new DirectIntake(store.engine(StoreFixture.POLICY.withApprovalAbove(Map.of("EUR", 100L))));

        assertBooked(intake.accept(StoreFixture.request("RMA-5", payment, new Money(10_000, "EUR"))), 10_000);
    }

    @Test
    void request_is_not_matched_to_a_refund_with_a_different_idempotency_key() {
        Reports.deliver(store, "another-key", refund("re-1", payment, SUCCEEDED), true);

        assertExceedsBalance();
    }

    @Test
    void request_is_not_matched_to_refund_of_another_payment() {
        Reports.deliver(store, PROVIDER_KEY, refund("re-1", store.payment(), SUCCEEDED), true);
        Reports.prove(store, refund("re-2", payment, SUCCEEDED));

        assertExceedsBalance();
    }

    @Test
    void request_is_not_matched_to_a_refund_that_failed_at_the_provider() {
        Reports.deliver(store, PROVIDER_KEY, refund("re-1", payment, FAILED), true);
        Reports.prove(store, refund("re-2", payment, SUCCEEDED));

        assertExceedsBalance();
    }

    private static ReportedRefund refund(String id, String payment, ReportedRefund.Status status) {
        return new ReportedRefund(id, List.of("debit-" + payment), new Money(10_000, "EUR"), status, null);
    }

    private IntakeResult repeat(long minor, boolean all, Long seenMinor) {
        return store.refundIntake.accept(new ValidRefundRequest(
                KEY, payment, new Money(minor, "EUR"), ValidRefundRequest.Extras.NONE, null, all, seenMinor));
    }

    private void assertBooked(IntakeResult answer, long minor) {
        assertThat(answer).isInstanceOf(IntakeResult.Accepted.class);
        long job = store.rows.jobId(KEY);
        fixture.work(job);
        assertThat(fixture.state(job)).isEqualTo(RefundState.SUCCEEDED);
        assertThat(store.rows.job(job).getAmountMinor()).isEqualTo(minor);
        assertThat(fixture.payouts(job)).isOne();
    }

    private void assertExceedsBalance() {
        assertThat(repeat(10_000, false, null))
                .isInstanceOfSatisfying(
                        IntakeResult.Rejected.class,
                        rejected -> assertThat(rejected.code()).isEqualTo(RejectionCode.EXCEEDS_REFUNDABLE));
    }
}
