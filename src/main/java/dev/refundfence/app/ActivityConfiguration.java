package dev.refundfence.app;

import dev.refundfence.activity.OrderSteps;
import dev.refundfence.activity.OrderVerifier;
import dev.refundfence.activity.PaymentActivityImpl;
import dev.refundfence.activity.ProviderCall;
import dev.refundfence.activity.RefundActivitiesImpl;
import dev.refundfence.provider.Providers;
import dev.refundfence.store.Acceptances;
import dev.refundfence.store.Calls;
import dev.refundfence.store.Cancels;
import dev.refundfence.store.Claims;
import dev.refundfence.store.Lanes;
import dev.refundfence.store.Registrations;
import dev.refundfence.store.Switches;
import dev.refundfence.store.Transactions;
import dev.refundfence.store.Writes;
import dev.refundfence.workflow.contract.OrderSigner;
import dev.refundfence.workflow.contract.PaymentActivity;
import dev.refundfence.workflow.contract.RefundActivities;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The activities, by the names under which the workers register them. */
@Configuration(proxyBeanMethods = false)
class ActivityConfiguration {

    @Bean
    ProviderCall providerCall(Calls calls, Providers providers, Switches switches) {
        return new ProviderCall(calls, providers, switches, System::nanoTime);
    }

    @Bean
    Lanes lanes(Transactions transactions, Claims claims, Budgets budgets) {
        return new Lanes(transactions, claims, budgets.configured());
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
    OrderSteps orderSteps(Acceptances acceptances, Cancels cancels, OrderVerifier verifier) {
        return new OrderSteps(verifier, acceptances, cancels);
    }

    @Bean
    RefundActivities refundActivities(OrderSteps orders, Lanes lanes, ProviderCall providerCall, Writes writes) {
        return new RefundActivitiesImpl(orders, lanes, providerCall, writes);
    }

    @Bean
    PaymentActivity paymentActivity(Registrations registrations, OrderVerifier verifier) {
        return new PaymentActivityImpl(verifier, registrations);
    }
}
