package dev.refundfence.app.webhook;

import dev.refundfence.provider.WebhookReader;
import dev.refundfence.store.inbox.EvidenceInbox.EvidenceSource;
import java.util.Map;

/** Where events come in, by the provider's name; a provider without webhook secrets has no door. */
public record WebhookEndpoints(Map<String, Endpoint> byProvider) {

    /** Takes a copy. */
    public WebhookEndpoints {
        byProvider = Map.copyOf(byProvider);
    }

    /**
     * Where the events of one provider come in.
     *
     * @param teller whose events they are
     * @param reader knows them from forged ones
     */
    public record Endpoint(EvidenceSource teller, WebhookReader reader) {}
}
