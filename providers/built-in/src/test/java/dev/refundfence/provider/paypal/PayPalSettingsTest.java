package dev.refundfence.provider.paypal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderSettings;
import java.net.URI;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The settings that would let a forged webhook or the check move real money. */
class PayPalSettingsTest {

    private final PayPalProvider paypal = new PayPalProvider();

    @Test
    void cannot_be_configured_to_trust_paypal_webhooks_without_a_lookup() {
        ProviderContract trusting =
                paypal.contract().with(new ProviderContract.Capabilities(true, true, Map.of(), true));

        assertThat(paypal.validate(settings("https://api-m.paypal.com", "live", trusting)))
                .singleElement()
                .asString()
                .startsWith("contract.webhook-is-proof");
    }

    @ParameterizedTest
    @CsvSource({
        "https://api-m.sandbox.paypal.com, test, true",
        "https://api-m.paypal.com, live, false",
        "https://api-m.paypal.com, test, false",
        "https://proxy.example, test, false",
        "http://127.0.0.1:9, live, false"
    })
    void recognizes_a_test_account_only_if_both_url_and_mode_indicate_the_sandbox(
            String address, String mode, boolean isTest) {
        ProviderSettings settings = settings(address, mode, paypal.contract());

        assertThat(paypal.isTest(settings)).isEqualTo(isTest);
    }

    private static ProviderSettings settings(String address, String mode, ProviderContract contract) {
        return new ProviderSettings(
                URI.create(address),
                "MERCHANT1/" + mode,
                contract,
                List.of(),
                Map.of("client-id", "a-client-id", "client-secret", "a-client-secret"));
    }
}
