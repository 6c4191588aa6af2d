package dev.refundfence.app.startup;

import dev.refundfence.activity.Providers;
import dev.refundfence.app.settings.RefundsProperties;
import dev.refundfence.app.webhook.WebhookEndpoints;
import dev.refundfence.app.webhook.WebhookEndpoints.Endpoint;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.store.inbox.EvidenceInbox.EvidenceSource;
import java.util.LinkedHashMap;
import java.util.Map;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Creates the gateways and webhook endpoints of the enabled providers. */
@Configuration(proxyBeanMethods = false)
public class ProvidersConfiguration {

    @Bean
    public Providers providers(RefundsProperties properties) {
        Map<String, ProviderGateway> gateways = new LinkedHashMap<>();
        properties.providers().forEach((name, provider) -> {
            if (provider.enabled()) {
                gateways.put(name, provider.installedType().open(provider.settings()));
            }
        });
        return new Providers(gateways);
    }

    @Bean
    WebhookEndpoints webhookEndpoints(RefundsProperties properties, Providers providers) {
        Map<String, Endpoint> endpoints = new LinkedHashMap<>();
        properties.providers().forEach((name, provider) -> {
            if (provider.enabled() && !provider.webhookSecrets().isEmpty()) {
                EvidenceSource source = new EvidenceSource(
                        name, provider.account(), providers.get(name).contract());
                endpoints.put(
                        name, new Endpoint(source, provider.installedType().webhooks(provider.settings())));
            }
        });
        return new WebhookEndpoints(endpoints);
    }
}
