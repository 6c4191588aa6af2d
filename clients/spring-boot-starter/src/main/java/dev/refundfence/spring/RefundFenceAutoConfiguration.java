package dev.refundfence.spring;

import dev.refundfence.client.RefundClient;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.Objects;
import javax.sql.DataSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.servlet.function.RouterFunction;
import org.springframework.web.servlet.function.RouterFunctions;
import org.springframework.web.servlet.function.ServerResponse;

/** Provides {@link Refunds} and {@link OutboxRelay} on the primary {@code DataSource} and transaction manager. */
@AutoConfiguration
@ConditionalOnProperty(name = "refund-fence.enabled", matchIfMissing = true)
@EnableConfigurationProperties(RefundFenceProperties.class)
public final class RefundFenceAutoConfiguration {

    @Bean
    @ConditionalOnMissingBean
    RefundClient refundFenceClient(RefundFenceProperties settings, ApplicationContext application) {
        return RefundClients.create(settings, application);
    }

    @Bean
    @DependsOnDatabaseInitialization
    Outbox refundFenceOutbox(
            DataSource dataSource, ObjectProvider<TransactionManager> managers, RefundFenceProperties settings) {
        // A transaction manager binds its connection to the proxy's target, so the target is what must be observed.
        DataSource database = dataSource instanceof TransactionAwareDataSourceProxy proxy
                ? Objects.requireNonNull(proxy.getTargetDataSource())
                : dataSource;
        var transactions = new OpenTransactions(database);
        for (TransactionManager manager : managers) {
            if (manager instanceof ConfigurableTransactionManager observable) {
                transactions.observe(observable);
            }
        }
        Outbox outbox = new Outbox(database, transactions);
        outbox.ensureAndLocateTable(settings.outbox().createTable());
        return outbox;
    }

    // The RefundListeners are looked up for each outcome, because one that injects Refunds would otherwise form a cycle
    // of beans.
    @Bean
    Delivery refundFenceDelivery(
            Outbox outbox,
            RefundClient client,
            PlatformTransactionManager transactionManager,
            ObjectProvider<RefundListener> listeners,
            RefundFenceProperties settings) {
        return new Delivery(
                outbox,
                client,
                new TransactionTemplate(transactionManager),
                listeners::orderedStream,
                settings.outbox().watchFor());
    }

    @Bean
    OutboxRelay refundFenceRelay(Outbox outbox, Delivery delivery, RefundFenceProperties settings) {
        return new OutboxRelay(outbox, delivery, settings.outbox());
    }

    @Bean
    Refunds refundFenceRefunds(Outbox outbox, OutboxRelay relay) {
        return new Refunds(outbox, relay);
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(RouterFunction.class)
    @ConditionalOnProperty("refund-fence.events-secret")
    static class EventsConfiguration {
        @Bean
        RouterFunction<ServerResponse> refundFenceEvents(RefundFenceProperties settings, OutboxRelay relay) {
            EventEndpoint endpoint = new EventEndpoint(Objects.requireNonNull(settings.eventsSecret()), relay);
            return RouterFunctions.route()
                    .POST(EventEndpoint.PATH, endpoint::receive)
                    .build();
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(MeterBinder.class)
    static class MetricsConfiguration {
        @Bean
        MeterBinder refundFenceGauges(Outbox outbox) {
            return registry -> {
                Gauge.builder("refund.outbox.waiting", () -> outbox.backlog().rows())
                        .description("Outbox rows that are undelivered or have a problem")
                        .register(registry);
                Gauge.builder(
                                "refund.outbox.longest.wait",
                                () -> outbox.backlog().longestWait().toSeconds())
                        .description("How long the oldest undelivered or failing outbox row has waited")
                        .baseUnit("seconds")
                        .register(registry);
            };
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(HealthIndicator.class)
    static class Boot4HealthConfiguration {
        @Bean
        HealthIndicator refundFenceHealthIndicator(Outbox outbox) {
            return () -> {
                OutboxHealth health = OutboxHealth.of(outbox);
                return Health.status(health.status())
                        .withDetails(health.details())
                        .build();
            };
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(org.springframework.boot.actuate.health.HealthIndicator.class)
    static class Boot3HealthConfiguration {
        @Bean("refundFence")
        org.springframework.boot.actuate.health.HealthIndicator health(Outbox outbox) {
            return () -> {
                OutboxHealth health = OutboxHealth.of(outbox);
                return org.springframework.boot.actuate.health.Health.status(health.status())
                        .withDetails(health.details())
                        .build();
            };
        }
    }
}
