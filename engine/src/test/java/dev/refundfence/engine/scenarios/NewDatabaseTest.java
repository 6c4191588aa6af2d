package dev.refundfence.engine.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.fake.FakeProvider;
import dev.refundfence.provider.ProviderType;
import dev.refundfence.provider.mollie.MollieProvider;
import dev.refundfence.provider.paypal.PayPalProvider;
import dev.refundfence.provider.stripe.StripeProvider;
import dev.refundfence.refund.ValidRefundRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A caller repeats paid requests on an empty database, and declares no history. The payment is 100.00 EUR. */
@Tag("service")
class NewDatabaseTest {

    private static final Map<String, ProviderType> TYPES =
            Map.of("stripe", new StripeProvider(), "paypal", new PayPalProvider(), "mollie", new MollieProvider());
    private static final int MAX_ATTEMPTS = 3;

    @ParameterizedTest
    @CsvSource({"stripe, 3000", "stripe, 10000", "paypal, 3000", "paypal, 10000", "mollie, 3000", "mollie, 10000"})
    void refund_is_not_paid_again_after_database_is_emptied(String provider, long amount) throws IOException {
        assertFoundOnEmptyDatabase(provider, List.of(amount));
    }

    /**
     * The read for the first key records the second refund as external money. With 70.00, nothing is left when its request arrives. Mollie
     * is left out, because its second refund waits for a background lookup, which this fixture does not run.
     */
    @ParameterizedTest
    @CsvSource({"stripe, 2000", "stripe, 7000", "paypal, 2000", "paypal, 7000"})
    void two_refunds_are_not_paid_again_after_database_is_emptied(String provider, long secondAmount)
            throws IOException {
        assertFoundOnEmptyDatabase(provider, List.of(3_000L, secondAmount));
    }

    private static void assertFoundOnEmptyDatabase(String provider, List<Long> amounts) throws IOException {
        try (FakeProvider fake = FakeProvider.start(provider)) {
            String payment = fake.paymentId(1);
            fake.capture(payment, 10_000, "EUR");
            assertThat(refundOnEmptyDatabase(TYPES.get(provider), fake, payment, amounts))
                    .containsOnly("succeeded");
            // Mollie declines a second refund of the same amount within an hour, which would hide a second send.
            fake.advanceClock(Duration.ofDays(2));
            fake.forgetIdempotencyKeys();

            List<String> states = refundOnEmptyDatabase(TYPES.get(provider), fake, payment, amounts);

            assertThat(fake.paidOrPendingAmounts(payment)).isEqualTo(amounts);
            assertThat(states).containsOnly("succeeded");
        }
    }

    /** Requests one refund after the other, and returns the states that they reach. */
    private static List<String> refundOnEmptyDatabase(
            ProviderType type, FakeProvider fake, String payment, List<Long> amounts) {
        try (StoreFixture store = StoreFixture.shared()) {
            var installation = new RealAdapter(store, type, fake, Map.of());
            installation.register(payment);
            return amounts.stream()
                    .map(amount -> refund(installation, payment, amount))
                    .toList();
        }
    }

    private static String refund(RealAdapter installation, String payment, long amount) {
        long job = installation.accept(ValidRefundRequest.ofAmount(
                new RefundKey(StoreFixture.SHOP, new OperationKey("RMA-" + amount)),
                payment,
                new Money(amount, "EUR")));
        String state = "ready";
        for (int attempt = 0; attempt < MAX_ATTEMPTS && state.equals("ready"); attempt++) {
            state = installation.turn(job);
        }
        return state;
    }
}
