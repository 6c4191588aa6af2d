package dev.refundfence.provider.mollie;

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
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Mollie as a provider. {@code docs/providers/mollie.md} describes its settings. */
public final class MollieProvider extends BuiltInProvider {

    // Mollie keeps an idempotency key for an hour, and a request may be in flight that long. So a resend could arrive
    // after its key has expired and refund twice: none is safe.
    private static final ProviderContract CONTRACT = ProviderContract.NO_GUARANTEES
            .with(new KeyPromise(Alphabet.UUID, ProviderKey.UUID_LENGTH, Duration.ofHours(1), Resend.REPLAYS_ACCEPTED))
            .with(new LookupPromise(
                    List.of(LookupWay.PROVIDER_ID, LookupWay.LIST_BY_PAYMENT),
                    Duration.ofMinutes(1),
                    2,
                    Duration.ofMinutes(5),
                    2))
            .with(new TimeLimits(
                    Duration.ofHours(1),
                    List.of(Duration.ofMinutes(1), Duration.ofMinutes(10), Duration.ofHours(1), Duration.ofHours(6)),
                    TimeLimits.HOUR_THEN_DAILY,
                    Duration.ofDays(30),
                    Duration.ofDays(1)))
            .with(new HttpLimits(Duration.ofSeconds(3), Duration.ofSeconds(15), 2))
            // Some Mollie accounts may refund more than was paid, so we read the payment before each send.
            .with(new Capabilities(false, true, Map.of(), true));

    private static final Pattern API_KEY_PATTERN = Pattern.compile("(live|test)_[A-Za-z0-9]{10,250}");

    public MollieProvider() {
        super("mollie", CONTRACT, URI.create("https://api.mollie.com"), "api-key");
    }

    @Override
    public List<String> validate(ProviderSettings settings) {
        List<String> errors = new ArrayList<>();
        if (!API_KEY_PATTERN.matcher(settings.get("api-key")).matches()) {
            errors.add("api-key must be the API key of a website profile, live_… or test_…");
        } else if (!settings.account().matches(".+/" + mode(settings))) {
            errors.add("account must be the website profile followed by the API key's mode, for example pfl_1A2b3C/"
                    + mode(settings));
        }
        return errors;
    }

    @Override
    public boolean supportsLabels() {
        return true;
    }

    @Override
    public ProviderGateway open(ProviderSettings settings) {
        return new MollieGateway(settings);
    }

    @Override
    public WebhookReader webhookReader(ProviderSettings settings) {
        return new MollieWebhooks(mode(settings), settings.webhookSecrets());
    }

    @Override
    public boolean isTest(ProviderSettings settings) {
        return settings.get("api-key").startsWith("test_");
    }

    private String mode(ProviderSettings settings) {
        return isTest(settings) ? "test" : "live";
    }
}
