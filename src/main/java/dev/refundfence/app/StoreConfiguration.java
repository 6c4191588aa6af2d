package dev.refundfence.app;

import com.zaxxer.hikari.HikariDataSource;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.Providers;
import dev.refundfence.refund.ProviderContract;
import dev.refundfence.store.Acceptances;
import dev.refundfence.store.Calls;
import dev.refundfence.store.Cancels;
import dev.refundfence.store.Claims;
import dev.refundfence.store.DailyLimits;
import dev.refundfence.store.Events;
import dev.refundfence.store.Outbox;
import dev.refundfence.store.Payments;
import dev.refundfence.store.RefundListener;
import dev.refundfence.store.Refunds;
import dev.refundfence.store.Registrations;
import dev.refundfence.store.Resolutions;
import dev.refundfence.store.Reviews;
import dev.refundfence.store.SeenNonces;
import dev.refundfence.store.ServerIdentity;
import dev.refundfence.store.Sweeps;
import dev.refundfence.store.Switches;
import dev.refundfence.store.Transactions;
import dev.refundfence.store.UndeliveredEvents;
import dev.refundfence.store.Writes;
import dev.refundfence.workflow.contract.CallLimits;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The store, over one pool that was checked before anything uses it. */
@Configuration(proxyBeanMethods = false)
class StoreConfiguration {

    private static final Logger LOG = LoggerFactory.getLogger(StoreConfiguration.class);

    @Bean(destroyMethod = "close")
    HikariDataSource dataSource(RefundsProperties properties) {
        return DatabaseStart.open(properties.db());
    }

    @Bean
    Transactions transactions(DataSource dataSource, RefundListener listener) {
        return new Transactions(dataSource, listener);
    }

    @Bean
    RequestPools requestPools(RefundsProperties properties, Transactions transactions) {
        return DatabaseStart.openForRequests(properties.db(), transactions);
    }

    @Bean
    Acceptances acceptances(Transactions transactions, Providers providers, RefundsProperties properties) {
        Map<String, Map<String, Long>> limits = new HashMap<>();
        properties.clients().forEach((scope, client) -> {
            limits.put(scope, client.limits());
            if (client.limits().isEmpty()) {
                // Also what a misspelt or empty setting comes to.
                LOG.warn("caller {} has no daily limit; set refunds.clients.{}.limits.<CURRENCY>", scope, scope);
            }
        });
        return new Acceptances(transactions, contracts(providers), new DailyLimits(limits));
    }

    @Bean
    Refunds refunds(Transactions transactions) {
        return new Refunds(transactions);
    }

    @Bean
    Payments payments(Transactions transactions) {
        return new Payments(transactions);
    }

    @Bean
    Registrations registrations(Payments payments, Providers providers, RefundsProperties properties) {
        return new Registrations(payments, accounts(providers), (name, payment) -> {
            providers.get(name).requirePaymentId(payment);
            Objects.requireNonNull(properties.providers().get(name)).requirePrefix(payment);
        });
    }

    @Bean
    Cancels cancels(Transactions transactions) {
        return new Cancels(transactions);
    }

    @Bean
    Claims claims(Transactions transactions, Providers providers, RefundsProperties properties) {
        return new Claims(
                transactions, new Claims.Holder(WorkerName.ofThisProcess(), properties.lease()), accounts(providers));
    }

    @Bean
    Calls calls(Transactions transactions, Providers providers) {
        return new Calls(transactions, contracts(providers), accounts(providers), CallLimits.BEGIN_WITHIN);
    }

    @Bean
    Events events(Transactions transactions) {
        return new Events(transactions);
    }

    @Bean
    Writes writes(Transactions transactions, Providers providers) {
        return new Writes(transactions, WorkerName.ofThisProcess(), contracts(providers));
    }

    @Bean
    Reviews reviews(Transactions transactions) {
        return new Reviews(transactions);
    }

    @Bean
    Resolutions resolutions(Transactions transactions, Providers providers) {
        return new Resolutions(transactions, contracts(providers));
    }

    @Bean
    Outbox outbox(Transactions transactions) {
        return new Outbox(transactions);
    }

    @Bean
    UndeliveredEvents undeliveredEvents(Transactions transactions) {
        return new UndeliveredEvents(transactions);
    }

    @Bean
    SeenNonces seenNonces(Transactions transactions) {
        return new SeenNonces(transactions);
    }

    @Bean
    Switches switches(Transactions transactions) {
        return new Switches(transactions);
    }

    @Bean
    ServerIdentity serverIdentity(Transactions transactions) {
        return new ServerIdentity(transactions);
    }

    @Bean
    Sweeps sweeps(Transactions transactions, Providers providers) {
        return new Sweeps(transactions, accounts(providers));
    }

    private static Function<String, @Nullable ProviderContract> contracts(Providers providers) {
        return name -> {
            ProviderGateway gateway = providers.find(name);
            return gateway == null ? null : gateway.contract();
        };
    }

    private static Function<String, @Nullable String> accounts(Providers providers) {
        return name -> {
            ProviderGateway gateway = providers.find(name);
            return gateway == null ? null : gateway.account();
        };
    }
}
