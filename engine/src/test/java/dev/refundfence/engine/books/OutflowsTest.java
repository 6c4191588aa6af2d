package dev.refundfence.engine.books;

import static dev.refundfence.engine.StoreFixture.SHOP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.engine.Reports;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.books.Payments.StoredPayment;
import dev.refundfence.engine.books.outbox.UndeliveredEvents;
import dev.refundfence.engine.books.outbox.UndeliveredEvents.UndeliveredEvent;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.ReportedRefund.Status;
import dev.refundfence.refund.IntakeResult;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("service")
class OutflowsTest {
    static StoreFixture store;

    private final String payment = store.payment();

    @BeforeAll
    static void open() {
        store = StoreFixture.shared();
    }

    @AfterAll
    static void close() {
        store.close();
    }

    @Test
    void outside_money_closes_the_balance_once_and_its_reversal_opens_it() {
        prove(Status.SUCCEEDED, new Money(3_000, "EUR"));
        prove(Status.SUCCEEDED, new Money(3_000, "EUR"));

        assertThat(balance().refundableMinor()).isEqualTo(7_000);
        assertThat(store.acceptances.accept(StoreFixture.request(payment, 7_001)))
                .isNotInstanceOf(IntakeResult.Accepted.class);

        prove(Status.FAILED, new Money(3_000, "EUR"));

        assertThat(balance().refundableMinor()).isEqualTo(10_000);
        assertThat(new UndeliveredEvents(store.transactions).waiting(null, 100))
                .filteredOn(event -> event.operationKey().equals("re-" + payment))
                .extracting(UndeliveredEvent::type)
                .containsExactly("outside.booked", "outside.reversed");
    }

    @Test
    void outside_money_on_top_of_a_reservation_is_excess_until_that_refund_ends() {
        long job = store.accepted(payment);

        hint(new Money(9_000, "EUR"));
        assertThat(balance().excessMinor()).isEqualTo(500);

        store.cancels.cancel(store.rows.key(job));
        assertThat(balance().excessMinor()).isZero();
        assertThat(balance().refundableMinor()).isEqualTo(1_000);
    }

    @Test
    void an_amount_that_is_unknown_or_of_another_currency_closes_the_whole_balance() {
        hint(null);
        assertThat(balance().refundableMinor()).isZero();

        hint(new Money(1, "USD"));
        assertThat(balance().refundableMinor()).isZero();

        prove(Status.SUCCEEDED, new Money(1, "EUR"));
        assertThat(balance().refundableMinor()).isEqualTo(9_999);
    }

    @Test
    void hints_only_raise_the_amount_and_a_proof_sets_it() {
        hint(new Money(3_000, "EUR"));
        hint(new Money(1_000, "EUR"));
        assertThat(balance().externalMinor()).isEqualTo(3_000);

        hint(new Money(4_000, "EUR"));
        assertThat(balance().externalMinor()).isEqualTo(4_000);

        prove(Status.SUCCEEDED, new Money(2_000, "EUR"));
        hint(new Money(5_000, "EUR"));
        assertThat(balance().externalMinor()).isEqualTo(2_000);
    }

    @Test
    void more_gone_than_captured_is_a_case_only_while_it_is_confirmed() {
        Money tooMuch = new Money(10_001, "EUR");
        hint(tooMuch);
        assertThat(store.rows.openCases(payment)).isEmpty();

        prove(Status.SUCCEEDED, tooMuch);
        assertThat(store.rows.openCases(payment)).containsExactly("exceeds_captured");

        prove(Status.FAILED, tooMuch);
        assertThat(store.rows.openCases(payment)).isEmpty();
    }

    private void hint(Money amount) {
        Reports.hint(store, refund(Status.SUCCEEDED, amount));
    }

    private void prove(Status status, Money amount) {
        Reports.prove(store, refund(status, amount));
    }

    private ReportedRefund refund(Status status, Money amount) {
        return new ReportedRefund("re-" + payment, List.of("debit-" + payment), amount, status);
    }

    private StoredPayment balance() {
        return store.payments.find(SHOP, payment).orElseThrow();
    }
}
