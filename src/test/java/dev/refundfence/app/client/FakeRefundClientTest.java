package dev.refundfence.app.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.client.NewRefund;
import dev.refundfence.client.Refund;
import dev.refundfence.client.RefundClient;
import dev.refundfence.client.testkit.FakeRefundClient;
import dev.refundfence.core.Money;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The test kit's fake passes the suite of the real clients. */
class FakeRefundClientTest extends RefundClientSuite {

    private final FakeRefundClient fake = new FakeRefundClient();

    @Test
    void refund_counts_as_paid_if_the_customer_gets_the_money_through_a_chargeback() {
        fake.dispute(id);
        fake.request(new NewRefund(id, id, new Money(3_000, "EUR")));

        fake.loseDispute(id);

        assertThat(fake.status(id).orElseThrow())
                .extracting(Refund::state, Refund::failureCode)
                .containsExactly(Refund.State.PAID_ANOTHER_WAY, "dispute_lost");
    }

    @Override
    RefundClient client() {
        return fake;
    }

    @Override
    RefundClient clientWithAWrongSecret() {
        fake.rejectCredentials(true);
        return fake;
    }

    @Override
    String capture(Money amount) {
        return "debit";
    }

    @Override
    List<Long> paid() {
        return fake.paidRefunds().stream()
                .map(refund -> refund.amount().minor())
                .toList();
    }

    @Override
    void pauseSends(boolean paused) {
        fake.pauseSends(paused);
    }

    @Override
    void declineAtProvider(String key) {
        fake.fail(key, "declined");
    }

    @Override
    void comeBack(String key) {
        fake.returnRefund(key);
    }

    @Override
    void ageEvents(String key) {
        // The fake lists an outcome at once.
    }

    @Override
    void dispute() {
        fake.dispute(id);
    }

    @Override
    void captureAtStripe(Money total) {
        fake.setCapturedTotal(intent, total);
    }

    @Override
    void refundElsewhere(Money amount, Instant at) {
        // The fake believes what is declared.
    }

    @Override
    List<Long> paidAtStripe() {
        return paid();
    }
}
