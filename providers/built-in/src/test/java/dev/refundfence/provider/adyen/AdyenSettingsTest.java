package dev.refundfence.provider.adyen;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.provider.ProviderSettings;
import java.net.URI;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The settings without which no result could be trusted, or the check could move real money. */
class AdyenSettingsTest {

    private final AdyenProvider adyen = new AdyenProvider();

    @Test
    void requires_webhook_key_and_password() {
        assertThat(adyen.validate(settings("https://checkout-test.adyen.com", "test")))
                .extracting(fault -> fault.substring(0, fault.indexOf(' ')))
                .containsExactly("webhook-secrets", "webhook-user");
    }

    @ParameterizedTest
    @CsvSource({
        "https://checkout-test.adyen.com, test, true",
        "https://a-checkout-live.adyenpayments.com/checkout, test, false",
        "https://proxy.example, test, false",
        "http://127.0.0.1:9, live, false"
    })
    void test_account_needs_both_a_test_url_and_test_mode(String address, String mode, boolean isTest) {
        assertThat(adyen.isTest(settings(address, mode))).isEqualTo(isTest);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a-checkout-live.adyenpayments.com",
                "a-checkout-live-us.adyenpayments.com",
                "checkout-live.adyen.com"
            })
    void test_account_rejects_a_live_host(String host) {
        assertThat(adyen.validate(settings("https://" + host, "test"))).anyMatch(fault -> fault.startsWith("base-url"));
    }

    private ProviderSettings settings(String address, String mode) {
        return new ProviderSettings(
                URI.create(address), "ShopECOM/" + mode, adyen.contract(), List.of(), Map.of("api-key", "an-api-key"));
    }
}
