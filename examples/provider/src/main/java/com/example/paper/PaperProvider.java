package com.example.paper;

import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderContract.Alphabet;
import dev.refundfence.provider.ProviderContract.Capabilities;
import dev.refundfence.provider.ProviderContract.HttpLimits;
import dev.refundfence.provider.ProviderContract.KeyPromise;
import dev.refundfence.provider.ProviderContract.LookupPromise;
import dev.refundfence.provider.ProviderContract.LookupWay;
import dev.refundfence.provider.ProviderContract.Resend;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ProviderSettings;
import dev.refundfence.provider.ProviderType;
import dev.refundfence.provider.WebhookReader;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The example adapter, for an invented provider named Paper. Its only provider-specific setting is {@code api-key}. */
public final class PaperProvider implements ProviderType {

    @Override
    public String name() {
        return "paper";
    }

    /** Whatever is not promised here keeps the safe value of {@code NO_GUARANTEES}. */
    @Override
    public ProviderContract contract() {
        return ProviderContract.NO_GUARANTEES
                .with(new KeyPromise(Alphabet.LETTERS_AND_DIGITS, 20, Duration.ofDays(30), Resend.REPLAYS_ACCEPTED))
                .with(new LookupPromise(
                        List.of(LookupWay.MERCHANT_REFERENCE), Duration.ofSeconds(1), 2, Duration.ofMinutes(1), 1))
                .with(new HttpLimits(Duration.ofSeconds(3), Duration.ofSeconds(30), 10))
                .with(new Capabilities(false, true, Map.of()));
    }

    @Override
    public Set<String> settingKeys() {
        return Set.of("api-key");
    }

    @Override
    public List<String> validate(ProviderSettings settings) {
        return settings.get("api-key").matches("paper_\\w+")
                ? List.of()
                : List.of("api-key must be a key from Paper, like paper_…");
    }

    @Override
    public ProviderGateway open(ProviderSettings settings) {
        return new PaperGateway(settings);
    }

    @Override
    public WebhookReader webhookReader(ProviderSettings settings) {
        return new PaperWebhooks(settings.webhookSecrets());
    }
}
