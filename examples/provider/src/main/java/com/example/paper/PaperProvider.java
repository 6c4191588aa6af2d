package com.example.paper;

import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderContract.Capabilities;
import dev.refundfence.provider.ProviderContract.HttpLimits;
import dev.refundfence.provider.ProviderContract.KeyPromise;
import dev.refundfence.provider.ProviderContract.LookupPromise;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ProviderSettings;
import dev.refundfence.provider.ProviderType;
import dev.refundfence.provider.WebhookReader;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The example adapter, for a fictional provider named Paper. Its only provider-specific setting is {@code api-key}.
 *
 * <p>Paper has no idempotency keys and no way to look up a refund, so a request that may have reached Paper is never sent again. If the
 * response is lost, the refund needs manual review, and an operator checks Paper's dashboard.
 */
public final class PaperProvider implements ProviderType {

    @Override
    public String name() {
        return "paper";
    }

    /**
     * Declares what Paper guarantees. Everything else keeps the safe defaults of {@code NO_GUARANTEES}: no idempotency keys and no lookups.
     * If your provider supports them, add a {@code KeyPromise} and a {@code LookupPromise}, so that lost responses are resolved
     * automatically.
     */
    @Override
    public ProviderContract contract() {
        return ProviderContract.NO_GUARANTEES
                .with(new HttpLimits(Duration.ofSeconds(3), Duration.ofSeconds(30), 10))
                // A signed webhook is trusted, because no lookup could confirm it. Partial refunds are allowed.
                .with(new Capabilities(true, true, Map.of()));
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
