package dev.refundfence.store.payment;

import static dev.refundfence.store.StoreFixture.SHOP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.refund.AcceptAnswer;
import dev.refundfence.refund.Money;
import dev.refundfence.store.StoreFixture;
import dev.refundfence.store.operations.BookAudit;
import dev.refundfence.store.operations.BookAudit.BookDifference;
import dev.refundfence.store.outbox.UndeliveredEvents;
import dev.refundfence.store.outbox.UndeliveredEvents.UndeliveredEvent;
import dev.refundfence.store.payment.OutsideMoney.Entry;
import dev.refundfence.store.payment.OutsideMoney.Kind;
import dev.refundfence.store.payment.OutsideMoney.State;
import dev.refundfence.store.payment.Payments.StoredPayment;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("service")
class OutsideMoneyTest {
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
        put(State.BOOKED, new Money(3_000, "EUR"));
        put(State.BOOKED, new Money(3_000, "EUR"));

        assertThat(balance().refundableMinor()).isEqualTo(7_000);
        assertThat(store.acceptances.accept(StoreFixture.request(payment, 7_001)))
                .isNotInstanceOf(AcceptAnswer.Accepted.class);

        put(State.REVERSED, new Money(3_000, "EUR"));

        assertThat(balance().refundableMinor()).isEqualTo(10_000);
        assertThat(new UndeliveredEvents(store.transactions).waiting(null, 100))
                .filteredOn(event -> event.operationKey().equals("re-" + payment))
                .extracting(UndeliveredEvent::type)
                .containsExactly("outside.booked", "outside.reversed");
    }

    @Test
    void outside_money_on_top_of_a_reservation_is_excess_until_that_refund_ends() {
        long job = store.accepted(payment);

        put(State.REPORTED, new Money(9_000, "EUR"));
        assertThat(balance().excessMinor()).isEqualTo(500);

        store.cancels.cancel(store.rows.key(job));
        assertThat(balance().excessMinor()).isZero();
        assertThat(balance().refundableMinor()).isEqualTo(1_000);
    }

    @Test
    void an_amount_that_is_unknown_or_of_another_currency_closes_the_whole_balance() {
        put(State.REPORTED, null);
        assertThat(balance().refundableMinor()).isZero();

        put(State.REPORTED, new Money(1, "USD"));
        assertThat(balance().refundableMinor()).isZero();

        put(State.BOOKED, new Money(1, "EUR"));
        assertThat(balance().refundableMinor()).isEqualTo(9_999);
    }

    @Test
    void the_audit_finds_a_changed_sum_and_a_refund_that_counts_twice() {
        long job = store.closedAsSucceeded().jobId();
        String paid = store.rows.job(job).getPaymentId();
        BookAudit audit = new BookAudit(store.transactions);
        store.transactions.write(sql -> OutsideMoney.put(
                sql,
                "shop",
                paid,
                new Entry(Kind.REFUND, "pr-" + job, State.BOOKED, new Money(1, "EUR"), "event", null)));
        put(State.BOOKED, new Money(3_000, "EUR"));
        store.asOwner("UPDATE payments SET outside_minor = 1 WHERE payment_id = '" + payment + "'");

        assertThat(audit.differences())
                .containsExactly(
                        new BookDifference("outside_minor", "payment shop/" + payment, 3_000, 1),
                        new BookDifference("outside_money", "payment shop/" + paid, 0, 1));
    }

    private void put(State state, Money amount) {
        store.transactions.write(sql -> OutsideMoney.put(
                sql, "shop", payment, new Entry(Kind.REFUND, "re-" + payment, state, amount, "event", null)));
    }

    private StoredPayment balance() {
        return store.payments.find(SHOP, payment).orElseThrow();
    }
}
