package dev.refundfence.provider.testkit;

import dev.refundfence.provider.WebhookReader;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** The fixture of a provider that also sends webhooks. */
public interface WebhookFixture extends ProviderFixture {

    /** Reads its webhooks. */
    WebhookReader webhooks();

    /** The body of an event about our refund. */
    String event(RefundCase reported);

    /** The headers with which the provider sends that body at that moment. */
    Map<String, List<String>> signed(String body, Instant at);
}
