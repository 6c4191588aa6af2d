package com.example.paper;

import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderContract.Alphabet;
import dev.refundfence.provider.ProviderContract.KeyPromise;
import dev.refundfence.provider.ProviderContract.LookupPromise;
import dev.refundfence.provider.ProviderContract.Resend;
import dev.refundfence.provider.ProviderContract.Terms;
import dev.refundfence.provider.ProviderContract.Way;
import dev.refundfence.provider.ProviderContract.Wire;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ProviderSettings;
import dev.refundfence.provider.ProviderType;
import dev.refundfence.provider.WebhookReader;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Paper, an invented provider. Its own setting is {@code api-key}. */
public final class PaperProvider implements ProviderType {

    @Override
    public String name() {
        return "paper";
    }

    /** Whatever is not promised here keeps the safe value of {@code SILENT}. */
    @Override
    public ProviderContract contract() {
        return ProviderContract.SILENT
                .with(new KeyPromise(Alphabet.LETTERS_AND_DIGITS, 20, Duration.ofDays(30), Resend.REPLAYS_ACCEPTED))
                .with(new LookupPromise(
                        List.of(Way.MERCHANT_REFERENCE), Duration.ofSeconds(1), 2, Duration.ofMinutes(1), 1))
                .with(new Wire(Duration.ofSeconds(3), Duration.ofSeconds(30), 10))
                .with(new Terms(false, true, Map.of()));
    }

    @Override
    public List<String> faults(ProviderSettings settings) {
        return settings.get("api-key").matches("paper_\\w+")
                ? List.of()
                : List.of("api-key must be a key from Paper, like paper_…");
    }

    @Override
    public ProviderGateway open(ProviderSettings settings) {
        return new PaperGateway(settings);
    }

    @Override
    public WebhookReader webhooks(ProviderSettings settings) {
        return new PaperWebhooks(settings.webhookSecrets());
    }
}
