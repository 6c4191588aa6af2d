package dev.refundfence.app.webhook;

import java.util.Map;

/** Where events come in, by the provider's name; a provider without webhook secrets has no door. */
public record WebhookEndpoints(Map<String, WebhookEndpoint> byProvider) {

    /** Takes a copy. */
    public WebhookEndpoints {
        byProvider = Map.copyOf(byProvider);
    }
}
