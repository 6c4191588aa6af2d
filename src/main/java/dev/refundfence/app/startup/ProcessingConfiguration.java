package dev.refundfence.app.startup;

import dev.refundfence.activity.RefundActivitiesImpl;
import dev.refundfence.activity.RequestVerifier;
import dev.refundfence.activity.WorkflowCancels;
import dev.refundfence.activity.WorkflowRequests;
import dev.refundfence.app.dispatch.Dispatcher;
import dev.refundfence.app.metrics.ProviderCallObserver;
import dev.refundfence.app.settings.RefundsProperties;
import dev.refundfence.engine.dispatch.PermitBalances;
import dev.refundfence.engine.worker.Providers;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ProviderType;
import dev.refundfence.workflow.contract.RequestSigner;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

@Configuration(proxyBeanMethods = false)
@Import({
    PermitBalances.class,
    WorkflowRequests.class,
    WorkflowCancels.class,
    RefundActivitiesImpl.class,
    Dispatcher.class
})
public class ProcessingConfiguration {

    @Bean
    public Providers providers(RefundsProperties properties, PermitBalances balances, ProviderCallObserver observer) {
        Map<String, ProviderGateway> gateways = new HashMap<>();
        properties.enabledProviders().forEach((name, provider) -> {
            ProviderType type = provider.installedType();
            ProviderGateway gateway = type.open(provider.settings()
                    .withOnRequest(() -> balances.charge(name))
                    .withOnResponse(response -> {
                        if (type.isRateLimited(response)) {
                            balances.countRejection(name);
                        }
                    }));
            gateways.put(name, observer.observe(name, gateway));
        });
        return new Providers(gateways);
    }

    @Bean
    RequestVerifier requestVerifier(RefundsProperties properties) {
        Map<String, List<RequestSigner>> signers = new HashMap<>();
        properties
                .callers()
                .forEach((caller, callerSettings) -> signers.put(
                        caller,
                        callerSettings.secrets().stream()
                                .map(RequestSigner::new)
                                .toList()));
        return new RequestVerifier(
                signers, properties.workflowAuthentication() == RefundsProperties.WorkflowAuthentication.NAMESPACE);
    }

    // A caller's name and an operation key have no character that a query would have to escape.
    @Bean
    RefundActivitiesImpl.DeskLinks deskLinks(RefundsProperties properties) {
        return key -> properties.desk().url() + "/refund?caller=" + key.caller() + "&key=" + key.operationKey();
    }
}
