package dev.refundfence.provider.paypal;

import dev.refundfence.provider.ProviderSettings;
import dev.refundfence.provider.WebhookReader;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;

/** PayPal's webhook reader with a stopped clock, for recorded deliveries that are too old to be accepted today. */
public final class PayPalWebhooksAt {

    private PayPalWebhooksAt() {}

    public static WebhookReader time(Instant now, ProviderSettings settings) {
        return new PayPalWebhooks(settings, Clock.fixed(now, ZoneOffset.UTC));
    }
}
