package dev.refundfence.engine.books;

import static dev.refundfence.engine.StoreFixture.SHOP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.engine.Reports;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.books.Payments.StoredPayment;
import dev.refundfence.engine.books.outbox.UndeliveredEvents.UndeliveredEvent;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.ReportedRefund.Status;
import dev.refundfence.refund.IntakeResult;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("service")
class OutflowsTest {
    @AutoClose
    private static final StoreFixture store = StoreFixture.shared();

    private final String payment = store.payment();

    @Test
    void dashboard_refund_reduces_the_refundable_balance_unless_it_fails() {
        reportVerified(Status.SUCCEEDED, new Money(3_000, "EUR"));
        reportVerified(Status.SUCCEEDED, new Money(3_000, "EUR"));

        assertThat(balance().refundableMinor()).isEqualTo(7_000);
        assertThat(store.refundIntake.accept(StoreFixture.request(payment, 7_001)))
                .isNotInstanceOf(IntakeResult.Accepted.class);

        reportVerified(Status.FAILED, new Money(3_000, "EUR"));

        assertThat(balance().refundableMinor()).isEqualTo(10_000);
        assertThat(store.engine.undeliveredEvents.waiting(null, 100))
                .filteredOn(event -> event.operationKey().equals("re-" + payment))
                .extracting(UndeliveredEvent::type)
                .containsExactly("external.recorded", "external.reversed");
    }

    @Test
    void cancelling_a_queued_refund_frees_its_amount_even_if_the_balance_was_exceeded() {
        long job = store.accepted(payment);

        reportUnverified(new Money(9_000, "EUR"));
        assertThat(balance().excessMinor()).isEqualTo(500);

        store.cancel(store.rows.key(job));
        assertThat(balance().excessMinor()).isZero();
        assertThat(balance().refundableMinor()).isEqualTo(1_000);
    }

    @Test
    void dashboard_refund_of_unknown_amount_leaves_nothing_refundable() {
        reportUnverified(null);
        assertThat(balance().refundableMinor()).isZero();

        reportUnverified(new Money(1, "USD"));
        assertThat(balance().refundableMinor()).isZero();

        reportVerified(Status.SUCCEEDED, new Money(1, "EUR"));
        assertThat(balance().refundableMinor()).isEqualTo(9_999);
    }

    @Test
    void webhook_alone_cannot_lower_the_recorded_amount_of_a_refund() {
        reportUnverified(new Money(3_000, "EUR"));
        reportUnverified(new Money(1_000, "EUR"));
        assertThat(balance().externalMinor()).isEqualTo(3_000);

        reportUnverified(new Money(4_000, "EUR"));
        assertThat(balance().externalMinor()).isEqualTo(4_000);

        reportVerified(Status.SUCCEEDED, new Money(2_000, "EUR"));
        reportUnverified(new Money(5_000, "EUR"));
        assertThat(balance().externalMinor()).isEqualTo(2_000);
    }

    @Test
    void operator_is_alerted_when_provider_confirms_refund_above_captured_amount() {
        Money tooMuch = new Money(10_001, "EUR");
        reportUnverified(tooMuch);
        assertThat(store.rows.openCases(payment)).isEmpty();

        reportVerified(Status.SUCCEEDED, tooMuch);
        assertThat(store.rows.openCases(payment)).containsExactly("exceeds_captured");

        reportVerified(Status.FAILED, tooMuch);
        assertThat(store.rows.openCases(payment)).isEmpty();
    }

    private void reportUnverified(Money amount) {
        Reports.hint(store, refund(Status.SUCCEEDED, amount));
    }

    private void reportVerified(Status status, Money amount) {
        Reports.prove(store, refund(status, amount));
    }

    private ReportedRefund refund(Status status, Money amount) {
        return new ReportedRefund("re-" + payment, List.of("debit-" + payment), amount, status);
    }

    private StoredPayment balance() {
        return store.payments.find(SHOP, payment).orElseThrow();
    }
}
