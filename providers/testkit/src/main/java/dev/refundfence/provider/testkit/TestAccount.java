package dev.refundfence.provider.testkit;

import dev.refundfence.core.Caller;
import dev.refundfence.core.Money;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.ProviderKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.provider.PaymentQuery;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ProviderGateway.PaymentResult;
import dev.refundfence.provider.ProviderSettings;
import dev.refundfence.provider.ProviderType;
import dev.refundfence.provider.SendRequest;
import dev.refundfence.provider.WebhookMessage;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Currency;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/** An adapter and a webhook reader for one account at a fake provider, for a provider's own tests. */
public final class TestAccount {

    /** The connect and read timeout. It is so long that a slow machine causes no timeout. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final ProviderType type;
    private final ProviderSettings settings;
    private final ProviderGateway gateway;

    /** {@code values} has the provider's settings by key. It may have {@code account} and a single {@code webhook-secrets}. */
    public TestAccount(ProviderType type, URI address, Map<String, String> values) {
        this.type = type;
        this.settings = new ProviderSettings(
                address,
                values.getOrDefault("account", ProviderSettings.NO_ACCOUNT),
                type.contract().with(new ProviderContract.HttpLimits(TIMEOUT, TIMEOUT, 1)),
                Stream.ofNullable(values.get("webhook-secrets")).toList(),
                values);
        this.gateway = type.open(settings);
    }

    public ProviderSettings settings() {
        return settings;
    }

    public ProviderGateway gateway() {
        return gateway;
    }

    /** A refund under a new random key, with its provider request already rendered, ready to be sent. */
    public SendRequest newSendRequest(String payment, Money amount) {
        return newSendRequest(payment, amount, SendRequest.CallerFields.NONE);
    }

    /** Like {@link #newSendRequest(String, Money)}, but with these optional fields from the service that requests the refund. */
    public SendRequest newSendRequest(String payment, Money amount, SendRequest.CallerFields fields) {
        var key = new RefundKey(
                new Caller("shop"), new OperationKey(UUID.randomUUID().toString()));
        ProviderKey ours = type.contract().key().keyOf(key);
        String request =
                gateway.render(new SendRequest(key, type.name(), ours, payment, amount, null, null, null, fields));
        return new SendRequest(key, type.name(), ours, payment, amount, null, request, null, fields);
    }

    /** Fetches the refund's payment as the application does before a send, assuming that our records have no paid refund of it. */
    public PaymentResult readPayment(SendRequest send) {
        return gateway.readPayment(new PaymentQuery(
                type.name(), settings.account(), send.providerPaymentId(), send.amount(), send.providerKey(), 0L));
    }

    /** Fetches a payment from the provider while no refund is being sent. {@code amount} is what is about to be paid. */
    public PaymentRead readPayment(String payment, Money amount) {
        return gateway.readPayment(new PaymentQuery(type.name(), settings.account(), payment, amount, null, null))
                .read();
    }

    /** Reads a webhook with a new reader, and returns the messages of a batch one by one. {@code headers}: by name in lower case. */
    public List<WebhookMessage> readWebhook(Map<String, String> headers, String body) {
        Map<String, List<String>> lists = new HashMap<>();
        headers.forEach((name, value) -> lists.put(name, List.of(value)));
        WebhookMessage message = type.webhookReader(settings).read(lists, body.getBytes(StandardCharsets.UTF_8));
        return message instanceof WebhookMessage.Batch batch ? batch.messages() : List.of(message);
    }

    /** Every currency that a payment can be in. */
    public static List<String> currencies() {
        return Currency.getAvailableCurrencies().stream()
                .map(Currency::getCurrencyCode)
                .filter(Money::isPaymentCurrency)
                .sorted()
                .toList();
    }
}
