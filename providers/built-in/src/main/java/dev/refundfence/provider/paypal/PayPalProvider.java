package dev.refundfence.provider.paypal;

import dev.refundfence.core.ProviderKey;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderContract.Alphabet;
import dev.refundfence.provider.ProviderContract.Capabilities;
import dev.refundfence.provider.ProviderContract.HttpLimits;
import dev.refundfence.provider.ProviderContract.KeyPromise;
import dev.refundfence.provider.ProviderContract.LookupPromise;
import dev.refundfence.provider.ProviderContract.LookupWay;
import dev.refundfence.provider.ProviderContract.Resend;
import dev.refundfence.provider.ProviderContract.TimeLimits;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ProviderSettings;
import dev.refundfence.provider.WebhookReader;
import dev.refundfence.provider.common.BuiltInProvider;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** PayPal as a provider. {@code docs/providers/paypal.md} describes its settings. */
public final class PayPalProvider extends BuiltInProvider {

    /** The number of decimals that PayPal takes, for the currencies where that is fewer than in ISO 4217. */
    static final Map<String, Integer> REDUCED_DECIMALS = Map.of("HUF", 0, "TWD", 0);

    private static final URI LIVE_BASE_URL = URI.create("https://api-m.paypal.com");

    // PayPal's documents give an idempotency key's life both as 45 days and as 6 hours, so we take the shorter. Finding
    // a refund without its id takes three requests: for the access token, the capture and the order.
    private static final ProviderContract CONTRACT = ProviderContract.NO_GUARANTEES
            .with(new KeyPromise(Alphabet.UUID, ProviderKey.UUID_LENGTH, Duration.ofHours(6), Resend.REPLAYS_ACCEPTED))
            .with(LookupPromise.by(LookupWay.PROVIDER_ID, LookupWay.LIST_BY_PAYMENT))
            .with(ProviderContract.NO_GUARANTEES.timeLimits().withWebhookFallbackPolling(TimeLimits.HOUR_THEN_DAILY))
            .with(new HttpLimits(Duration.ofSeconds(3), Duration.ofSeconds(15), 2))
            // The payment is fetched before each send, because only PayPal's API can confirm a dispute: a webhook's
            // body can be forged.
            .with(new Capabilities(false, true, REDUCED_DECIMALS, true));

    public PayPalProvider() {
        super("paypal", CONTRACT, LIVE_BASE_URL, "client-id", "client-secret");
    }

    @Override
    public List<String> validate(ProviderSettings settings) {
        List<String> errors = new ArrayList<>();
        for (String key : List.of("client-id", "client-secret")) {
            if (!settings.get(key).matches("[A-Za-z0-9_-]{10,250}")) {
                errors.add(key + " must belong to the PayPal application that processed the payments;"
                        + " copy it from PayPal's dashboard (10 to 250 letters, digits, - and _)");
            }
        }
        String host = settings.baseUrl().getHost();
        if (!settings.account().matches(".+/(test|live)")) {
            errors.add(
                    "account must be the merchant ID followed by the mode, for example 2J6QB8YJQSJRJ/live or 2J6QB8YJQSJRJ/test");
        } else if (host.endsWith(".paypal.com") && isLive(settings) == isSandbox(host)) {
            errors.add("base-url must be https://api-m.sandbox.paypal.com for a /test account, and " + LIVE_BASE_URL
                    + " (the default) for a /live one");
        }
        if (settings.contract().capabilities().webhookIsProof()) {
            errors.add(
                    "contract.webhook-is-proof must not be set, because PayPal's signature does not protect the body");
        }
        return errors;
    }

    @Override
    public boolean supportsLabels() {
        return true;
    }

    @Override
    public ProviderGateway open(ProviderSettings settings) {
        return new PayPalGateway(settings);
    }

    @Override
    public WebhookReader webhookReader(ProviderSettings settings) {
        return new PayPalWebhooks(settings, Clock.systemUTC());
    }

    @Override
    public boolean isTest(ProviderSettings settings) {
        return !isLive(settings) && (isSandbox(settings.baseUrl().getHost()) || settings.isLocal());
    }

    static boolean isLive(ProviderSettings settings) {
        return settings.account().endsWith("/live");
    }

    private static boolean isSandbox(String host) {
        return host.endsWith(".sandbox.paypal.com");
    }
}
