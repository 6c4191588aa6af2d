package dev.refundfence.app;

import dev.refundfence.app.webhook.Door;
import dev.refundfence.app.webhook.Doors;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.Providers;
import dev.refundfence.store.Events.Teller;
import java.util.LinkedHashMap;
import java.util.Map;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The providers that the configuration names. */
@Configuration(proxyBeanMethods = false)
class ProvidersConfiguration {

    @Bean
    Providers providers(RefundsProperties properties) {
        Map<String, ProviderGateway> gateways = new LinkedHashMap<>();
        properties.providers().forEach((name, provider) -> {
            if (provider.enabled()) {
                gateways.put(name, adapter(provider).gateway(provider));
            }
        });
        return new Providers(gateways);
    }

    @Bean
    Doors doors(RefundsProperties properties, Providers providers) {
        Map<String, Door> doors = new LinkedHashMap<>();
        properties.providers().forEach((name, provider) -> {
            if (provider.enabled() && !provider.webhookSecrets().isEmpty()) {
                boolean isProof = providers.get(name).contract().terms().webhookIsProof();
                Teller teller = new Teller(name, provider.account(), isProof);
                doors.put(name, new Door(teller, adapter(provider).webhooks(provider.webhookSecrets())));
            }
        });
        return new Doors(doors);
    }

    private static Adapter adapter(RefundsProperties.Provider provider) {
        return Adapter.of(provider.type()).orElseThrow(); // Checked by RefundsProperties.faults.
    }
}
