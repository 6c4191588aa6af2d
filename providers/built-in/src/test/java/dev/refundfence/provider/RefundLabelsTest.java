package dev.refundfence.provider;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.fake.FakeProvider;
import dev.refundfence.fake.Webhook;
import dev.refundfence.provider.ProviderOutcome.Pending;
import dev.refundfence.provider.ProviderOutcome.Succeeded;
import dev.refundfence.provider.SendRequest.CallerFields;
import dev.refundfence.provider.testkit.TestAccount;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** The shop's order number and reason reach a provider only by a setting, and never get in the way of a refund. */
@ParameterizedClass
@ValueSource(strings = {"stripe", "adyen", "paypal", "mollie"})
class RefundLabelsTest {

    private static final CallerFields FIELDS = new CallerFields("pay-7", "Return", Map.of("order", "A-1001"));

    private final ProviderType type;
    private FakeProvider provider;

    RefundLabelsTest(String name) {
        type = ServiceLoader.load(ProviderType.class).stream()
                .map(ServiceLoader.Provider::get)
                .filter(installed -> installed.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    @BeforeEach
    void start() throws IOException {
        provider = FakeProvider.start(type.name());
        provider.capture(provider.paymentId(1), 10_000, "EUR");
    }

    @AfterEach
    void stop() {
        provider.close();
    }

    @Test
    void refund_metadata_is_sent_to_provider_only_when_configured() {
        assertThat(sendRequest(account("", ""), FIELDS, 100).sentRequest())
                .doesNotContain("pay-7", "A-1001")
                .doesNotContainIgnoringCase("return");
        assertThat(sendRequest(account("payment-id", "false"), FIELDS, 100).sentRequest())
                .contains("pay-7")
                .doesNotContainIgnoringCase("return");
        assertThat(RefundLabels.validate(type, account("payment-id", "true").settings()))
                .isEmpty();
        assertThat(RefundLabels.validate(type, account("order", "yes").settings()))
                .satisfiesExactly(
                        fault -> assertThat(fault).startsWith("order-number-from"),
                        fault -> assertThat(fault).startsWith("send-reason"));
    }

    @Test
    void refunds_succeed_with_long_or_unusual_metadata() {
        TestAccount account = account("metadata.order", "true");
        String odd = "退\"款\\:/&=\r\n\u2028😀".repeat(60);

        for (long minor : List.of(100L, 200L)) {
            SendRequest send = sendRequest(account, new CallerFields("pay-7", odd, Map.of("order", odd)), minor);
            account.readPayment(send);

            assertThat(account.gateway().send(send).outcome()).isInstanceOfAny(Succeeded.class, Pending.class);
            Webhook webhook = provider.signedWebhook(provider.events().getLast());
            ProviderEvent event = ((WebhookMessage.Authentic) account.readWebhook(webhook.headers(), webhook.body())
                            .getFirst())
                    .event();
            assertThat(event.refundRef().providerKey())
                    .isEqualTo(send.providerKey().value());
            assertThat(event.response().payload() + send).doesNotContain("退");
        }
        assertThat(provider.paidOrPendingAmounts(provider.paymentId(1))).containsExactly(100L, 200L);
    }

    @Test
    void stored_request_is_invalidated_by_tampering_but_not_by_new_settings() {
        List<TestAccount> accounts =
                List.of(account("", ""), account("metadata.order", "true"), account("operation-key", "false"));

        for (TestAccount first : accounts) {
            SendRequest send = sendRequest(first, FIELDS, 100);
            assertThat(accounts).allMatch(later -> later.gateway().isRequestFor(send, send.sentRequest()));
        }
        SendRequest send = sendRequest(accounts.get(1), FIELDS, 100);
        assertThat(accounts.get(1)
                        .gateway()
                        .isRequestFor(send, send.sentRequest().replace("A-1001", "B-1001")))
                .isFalse();
    }

    private TestAccount account(String orderNumberFrom, String sendReason) {
        Map<String, String> settings = new HashMap<>(provider.settings());
        settings.put("order-number-from", orderNumberFrom);
        settings.put("send-reason", sendReason);
        return new TestAccount(type, provider.address(), settings);
    }

    private SendRequest sendRequest(TestAccount account, CallerFields fields, long minor) {
        return account.newSendRequest(provider.paymentId(1), new Money(minor, "EUR"), fields);
    }
}
