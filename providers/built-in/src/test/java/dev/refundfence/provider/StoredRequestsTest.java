package dev.refundfence.provider;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.fake.FakeProvider;
import dev.refundfence.provider.SendRequest.CallerFields;
import dev.refundfence.provider.testkit.TestAccount;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.ServiceLoader;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A request that an earlier version has stored is resent only if this version gives the same bytes. Otherwise its refund goes to review as
 * {@code request_invalid}, so never change these texts.
 */
class StoredRequestsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            adyen   |           | {"merchantAccount":"<account>","amount":{"currency":"EUR","value":1500},"reference":"<key>"}
            adyen   | return    | {"merchantAccount":"<account>","amount":{"currency":"EUR","value":1500},"reference":"A_1/<key>","merchantRefundReason":"RETURN"}
            mollie  |           | {"amount":{"currency":"EUR","value":"15.00"},"metadata":{"provider_key":"<key>"}}
            mollie  | 退"款\\<😀 | {"amount":{"currency":"EUR","value":"15.00"},"metadata":{"provider_key":"<key>","order_number":"A/1"},"description":"A/1: 退\\"款\\\\<😀"}
            paypal  |           | {"amount":{"currency_code":"EUR","value":"15.00"},"custom_id":"<key>","invoice_id":"<key>"}
            paypal  | é/"       | {"amount":{"currency_code":"EUR","value":"15.00"},"custom_id":"<key>","invoice_id":"A_1/<short key>","note_to_payer":"é/\\""}
            """)
    void refund_request_body_is_identical_to_that_of_earlier_releases(String name, String reason, String template)
            throws IOException {
        ProviderType type = ServiceLoader.load(ProviderType.class).stream()
                .map(ServiceLoader.Provider::get)
                .filter(installed -> installed.name().equals(name))
                .findFirst()
                .orElseThrow();
        try (FakeProvider provider = FakeProvider.start(name)) {
            Map<String, String> settings = new HashMap<>(provider.settings());
            if (reason != null) {
                settings.putAll(Map.of("order-number-from", "metadata.order", "send-reason", "true"));
            }
            var account = new TestAccount(type, provider.address(), settings);
            var fields = new CallerFields("pay-7", reason == null ? "" : reason, Map.of("order", "A/1"));
            SendRequest send = account.newSendRequest(provider.paymentId(1), new Money(1_500, "EUR"), fields);
            String key = send.providerKey().value();
            String stored = template.replace("<key>", key)
                    .replace("<short key>", key.substring(0, 8))
                    .replace("<account>", account.settings().account().split("/", -1)[0]);

            assertThat(account.gateway().render(send)).isEqualTo(stored);
            assertThat(account.gateway().isRequestFor(send, stored)).isTrue();
        }
    }
}
