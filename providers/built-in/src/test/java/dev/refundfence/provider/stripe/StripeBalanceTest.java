package dev.refundfence.provider.stripe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.fake.FakeStripe;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.testkit.TestAccount;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** A batch's preview shows the balance only if the key may read it. */
class StripeBalanceTest {
    @Test
    void account_balance_is_returned_only_if_api_key_has_permission() throws IOException {
        try (var stripe = new FakeStripe()) {
            ProviderGateway gateway =
                    new TestAccount(new StripeProvider(), stripe.address(), stripe.settings()).gateway();
            assertThat(gateway.balance("EUR")).isNull();

            stripe.showBalance(-4_500, "EUR");

            assertThat(gateway.balance("EUR")).isEqualTo(new Money(-4_500, "EUR"));
            assertThat(gateway.balance("USD")).isNull();
        }
    }
}
