package dev.refundfence.provider.stripe;

import static dev.refundfence.store.StoreFixture.ACCOUNT;
import static dev.refundfence.store.StoreFixture.LEDGER;
import static dev.refundfence.store.StoreFixture.SHOP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.provider.HttpResult.Replied;
import dev.refundfence.refund.Dispute;
import dev.refundfence.refund.Money;
import dev.refundfence.store.StoreFixture;
import dev.refundfence.store.inbox.EvidenceInbox;
import dev.refundfence.store.payment.Payment;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A dispute of 30.00 EUR is lost and later won, and only the event of the loss arrives. */
@Tag("service")
class StripeLateWinTest {
    private static final String INTENT = """
            {"id":"pi_1","amount_received":9000,"currency":"eur",\
            "latest_charge":{"amount":9000,"amount_captured":9000,"amount_refunded":0,"disputed":true}}""";
    private static final String WON = """
            {"id":"dp_1","payment_intent":"pi_1","amount":3000,"currency":"eur","status":"won","created":1600000000}""";

    @Test
    void a_win_that_the_read_shows_reverses_the_earlier_loss() {
        try (StoreFixture store = StoreFixture.shared()) {
            store.payments.register(
                    new Payment(SHOP, "pay", new Payment.At(LEDGER, ACCOUNT, "pi_1"), new Money(9_000, "EUR")));
            var inbox = new EvidenceInbox(store.transactions);
            var source = new EvidenceInbox.EvidenceSource(LEDGER, ACCOUNT, false);
            Instant lostAt = Instant.ofEpochSecond(1_605_000_000);
            inbox.store(
                    source, new Dispute("dp_1", List.of("pi_1"), Dispute.Status.LOST, new Money(3_000, "EUR"), lostAt));
            assertThat(store.payments.find(SHOP, "pay").orElseThrow().outsideMinor())
                    .isEqualTo(3_000);

            var read = StripePayments.read(
                    StripeOrders.query(new Money(1_500, "EUR"), 0L),
                    1,
                    path -> new Replied(
                            200, null, path.startsWith("/v1/disputes") ? StripeOrders.page(false, WON) : INTENT));
            read.disputes().forEach(dispute -> inbox.storeShown(LEDGER, ACCOUNT, dispute));

            assertThat(store.payments.find(SHOP, "pay").orElseThrow().outsideMinor())
                    .isZero();
        }
    }
}
