package dev.refundfence.app.startup;

import dev.refundfence.activity.OrderSteps;
import dev.refundfence.activity.OrderVerifier;
import dev.refundfence.activity.OutflowCalls;
import dev.refundfence.activity.PaymentActivityImpl;
import dev.refundfence.activity.ProviderCall;
import dev.refundfence.activity.Providers;
import dev.refundfence.activity.RefundActivitiesImpl;
import dev.refundfence.app.limits.RateLimits;
import dev.refundfence.app.settings.RefundsProperties;
import dev.refundfence.app.sweep.Sweep;
import dev.refundfence.app.temporal.WorkflowWaker;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.store.database.Transactions;
import dev.refundfence.store.inbox.EvidenceInbox;
import dev.refundfence.store.inbox.OutflowLookUps;
import dev.refundfence.store.intake.Cancellations;
import dev.refundfence.store.intake.RefundIntake;
import dev.refundfence.store.job.Claims;
import dev.refundfence.store.job.FencedCalls;
import dev.refundfence.store.job.FencedWrites;
import dev.refundfence.store.job.RateLimitedClaims;
import dev.refundfence.store.operations.OverdueRefunds;
import dev.refundfence.store.operations.ProviderControls;
import dev.refundfence.store.payment.Registrations;
import dev.refundfence.workflow.contract.OrderSigner;
import dev.refundfence.workflow.contract.RefundActivities;
import io.temporal.client.WorkflowClient;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Creates the gateways, the activities and the sweep. */
@Configuration(proxyBeanMethods = false)
public class ProcessingConfiguration {

    @Bean
    public Providers providers(RefundsProperties properties) {
        Map<String, ProviderGateway> gateways = new HashMap<>();
        properties
                .enabledProviders()
                .forEach((name, provider) ->
                        gateways.put(name, provider.installedType().open(provider.settings())));
        return new Providers(gateways);
    }

    @Bean
    ProviderCall providerCall(FencedCalls calls, Providers providers, ProviderControls controls, EvidenceInbox inbox) {
        return new ProviderCall(calls, providers, controls, inbox, System::nanoTime);
    }

    @Bean
    RateLimitedClaims rateLimitedClaims(
            Transactions transactions, Claims claims, RateLimits rateLimits, Providers providers) {
        return new RateLimitedClaims(
                transactions,
                claims,
                rateLimits.configured(),
                name -> providers.permitsPerCall(name) * rateLimits.factor(name));
    }

    @Bean
    OrderVerifier orderVerifier(RefundsProperties properties) {
        Map<String, List<OrderSigner>> signers = new HashMap<>();
        properties
                .clients()
                .forEach((scope, client) -> signers.put(
                        scope, client.secrets().stream().map(OrderSigner::new).toList()));
        return new OrderVerifier(signers, properties.allowUnsignedOrders());
    }

    @Bean
    OrderSteps orderSteps(RefundIntake intake, Cancellations cancellations, OrderVerifier verifier) {
        return new OrderSteps(verifier, intake, cancellations);
    }

    @Bean
    RefundActivities refundActivities(
            OrderSteps orders, RateLimitedClaims rateLimitedClaims, ProviderCall providerCall, FencedWrites writes) {
        return new RefundActivitiesImpl(orders, rateLimitedClaims, providerCall, writes);
    }

    @Bean
    PaymentActivityImpl paymentActivity(Registrations registrations, OrderVerifier verifier) {
        return new PaymentActivityImpl(verifier, registrations);
    }

    @Bean
    OutflowCalls outflowCalls(
            Transactions transactions,
            EvidenceInbox inbox,
            Providers providers,
            RateLimitedClaims rateLimit,
            WorkflowWaker waker,
            RefundsProperties properties) {
        OutflowLookUps lookUps = new OutflowLookUps(transactions, properties.lease());
        return new OutflowCalls(lookUps, inbox, providers, rateLimit::takeCall, waker::wake);
    }

    @Bean
    Sweep sweep(OverdueRefunds overdueRefunds, WorkflowClient client, RefundsProperties properties) {
        return new Sweep(overdueRefunds, client, properties.sweepAfter(), properties.lease());
    }
}
