package dev.refundfence.spring;

import dev.refundfence.client.HttpRefundClient;
import dev.refundfence.client.RefundClient;
import dev.refundfence.workflow.contract.TemporalRefundClient;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowClientOptions;
import java.net.URI;
import java.net.http.HttpClient;
import java.util.Objects;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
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
import org.springframework.util.ClassUtils;
import org.springframework.web.servlet.function.RouterFunction;
import org.springframework.web.servlet.function.RouterFunctions;
import org.springframework.web.servlet.function.ServerResponse;

/** Provides {@link Refunds} and {@link OutboxRelay} on the primary {@code DataSource} and transaction manager. */
@AutoConfiguration
@ConditionalOnProperty(name = "refund-fence.enabled", matchIfMissing = true)
@EnableConfigurationProperties(RefundFenceProperties.class)
public final class RefundFenceAutoConfiguration {

    private static final String OR_USE_HTTP = "; or, for HTTP, set refund-fence.url and no refund-fence.transport";

    @Bean
    @ConditionalOnMissingBean
    RefundClient refundFenceClient(RefundFenceProperties settings, ApplicationContext application) {
        if (!settings.usesTemporal()) {
            return httpClient(settings);
        }
        if (!ClassUtils.isPresent(
                "dev.refundfence.workflow.contract.TemporalRefundClient", application.getClassLoader())) {
            throw new IllegalStateException("add the dependency dev.refundfence:refund-fence-workflows" + OR_USE_HTTP);
        }
        return ThroughTemporal.client(application, settings);
    }

    private static RefundClient httpClient(RefundFenceProperties settings) {
        try {
            return new HttpRefundClient(
                    URI.create(requireSetting(settings.url(), "url")),
                    requireSetting(settings.caller(), "caller"),
                    requireSetting(settings.secret(), "secret"),
                    settings.timeout(),
                    HttpClient.newHttpClient());
        } catch (IllegalArgumentException wrong) {
            throw new IllegalStateException("refund-fence.url, .caller or .secret: " + wrong.getMessage(), wrong);
        }
    }

    private static <T> T requireSetting(@Nullable T value, String name) {
        if (value == null) {
            throw new IllegalStateException("set refund-fence." + name + ", or provide a RefundClient bean");
        }
        return value;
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
                refund -> listeners.orderedStream().forEach(listener -> listener.onOutcome(refund)),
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

    /** A class of its own, so that an application without Temporal's SDK never loads it. */
    private static final class ThroughTemporal {

        static RefundClient client(BeanFactory beans, RefundFenceProperties settings) {
            WorkflowClient own = beans.getBeanProvider(WorkflowClient.class).getIfAvailable();
            if (own == null) {
                throw new IllegalStateException(
                        "provide a WorkflowClient bean, as io.temporal:temporal-spring-boot-starter does with spring.temporal.connection.target"
                                + OR_USE_HTTP);
            }
            WorkflowClientOptions options = WorkflowClientOptions.newBuilder(own.getOptions())
                    .setNamespace(Objects.requireNonNullElse(
                            settings.temporal().namespace(), own.getOptions().getNamespace()))
                    .build();
            return new TemporalRefundClient(
                    WorkflowClient.newInstance(own.getWorkflowServiceStubs(), options),
                    URI.create(requireSetting(settings.url(), "url")),
                    requireSetting(settings.caller(), "caller"),
                    requireSetting(settings.secret(), "secret"),
                    settings.timeout(),
                    HttpClient.newHttpClient());
        }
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
                        .description("How long the oldest of them has waited")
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
