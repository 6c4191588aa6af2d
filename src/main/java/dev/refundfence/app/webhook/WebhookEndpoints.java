package dev.refundfence.app.webhook;

import dev.refundfence.provider.WebhookReader;
import dev.refundfence.store.inbox.EvidenceInbox.EvidenceSource;
import java.util.Map;

/** The webhook endpoints by provider name. A provider without webhook secrets has none. */
public record WebhookEndpoints(Map<String, Endpoint> byProvider) {

    /** Copies the map. */
    public WebhookEndpoints {
        byProvider = Map.copyOf(byProvider);
    }

    /**
     * One provider's endpoint.
     *
     * @param source the provider and account that its evidence is stored under
     * @param reader verifies and parses its webhooks
     */
    public record Endpoint(EvidenceSource source, WebhookReader reader) {}
}
