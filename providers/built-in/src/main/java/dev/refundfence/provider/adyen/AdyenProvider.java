package dev.refundfence.provider.adyen;

import dev.refundfence.core.ProviderKey;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderContract.Alphabet;
import dev.refundfence.provider.ProviderContract.Capabilities;
import dev.refundfence.provider.ProviderContract.HttpLimits;
import dev.refundfence.provider.ProviderContract.KeyPromise;
import dev.refundfence.provider.ProviderContract.Resend;
import dev.refundfence.provider.ProviderContract.TimeLimits;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ProviderSettings;
import dev.refundfence.provider.WebhookReader;
import dev.refundfence.provider.common.BuiltInProvider;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Adyen as a provider. {@code docs/providers/adyen.md} describes its settings. */
public final class AdyenProvider extends BuiltInProvider {

    private static final URI TEST_BASE_URL = URI.create("https://checkout-test.adyen.com");

    // Adyen has no API for looking up a refund. After a lost response we can only resend, and only a webhook reports
    // whether the refund was paid. So a correctly signed webhook is trusted without a lookup.
    private static final ProviderContract CONTRACT = ProviderContract.NO_GUARANTEES
            .with(new KeyPromise(
                    Alphabet.LETTERS_AND_DIGITS, ProviderKey.MAX_LENGTH, Duration.ofDays(7), Resend.REPLAYS_ACCEPTED))
            .with(new TimeLimits(
                    Duration.ofHours(1),
                    List.of(Duration.ofMinutes(10), Duration.ofHours(1), Duration.ofHours(6)),
                    TimeLimits.HOUR_THEN_DAILY,
                    Duration.ofDays(3),
                    Duration.ofDays(1)))
            .with(new HttpLimits(Duration.ofSeconds(3), Duration.ofSeconds(15), 5))
            .with(new Capabilities(true, true, AdyenAmounts.REDUCED_DECIMALS))
            .with(AdyenFields.DECLARED);

    private static final Pattern ACCOUNT_PATTERN = Pattern.compile("[A-Za-z0-9_.-]{1,80}/(test|live)");

    public AdyenProvider() {
        super("adyen", CONTRACT, TEST_BASE_URL, "api-key", "webhook-user", "webhook-password");
    }

    @Override
    public List<String> validate(ProviderSettings settings) {
        List<String> errors = new ArrayList<>();
        if (!settings.get("api-key").matches("[!-~]{10,500}")) {
            errors.add("api-key must be the key of an API credential from Adyen's Customer Area");
        }
        String host = settings.baseUrl().getHost();
        if (!ACCOUNT_PATTERN.matcher(settings.account()).matches()) {
            errors.add("account must be the merchant account and its mode, for example ShopECOM/test or ShopECOM/live");
        } else if (isLive(settings) ? host.equals(TEST_BASE_URL.getHost()) : host.contains("-live")) {
            errors.add("base-url must match the account's mode: " + TEST_BASE_URL
                    + ", or https://PREFIX-checkout-live.adyenpayments.com/checkout with your live prefix");
        }
        if (settings.webhookSecrets().isEmpty()) {
            errors.add(
                    "webhook-secrets must contain the webhook's HMAC key, because Adyen reports refund results only by webhook");
        }
        // Basic authentication is required because the signature covers neither the mode (test or live) nor the event's
        // date, which decides which result of a dispute is the latest.
        if (settings.get("webhook-user").isEmpty()
                || settings.get("webhook-password").isEmpty()) {
            errors.add("webhook-user and webhook-password must match the webhook's basic authentication credentials");
        }
        return errors;
    }

    @Override
    public boolean supportsLabels() {
        return true;
    }

    @Override
    public ProviderGateway open(ProviderSettings settings) {
        return new AdyenGateway(settings);
    }

    @Override
    public WebhookReader webhookReader(ProviderSettings settings) {
        return new AdyenWebhooks(settings);
    }

    @Override
    public boolean isTest(ProviderSettings settings) {
        return !isLive(settings)
                && (settings.baseUrl().getHost().equals(TEST_BASE_URL.getHost()) || settings.isLocal());
    }

    static boolean isLive(ProviderSettings settings) {
        return settings.account().endsWith("/live");
    }

    static String merchantAccount(ProviderSettings settings) {
        return settings.account().replaceFirst("/.*", "");
    }
}
