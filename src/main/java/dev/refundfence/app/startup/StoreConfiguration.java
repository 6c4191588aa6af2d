package dev.refundfence.app.startup;

import com.zaxxer.hikari.HikariDataSource;
import dev.refundfence.app.dispatch.Dispatcher;
import dev.refundfence.app.limits.Bulkhead;
import dev.refundfence.app.limits.RequestPools;
import dev.refundfence.app.operator.SingleSignOn;
import dev.refundfence.app.recovery.RecoveryMonitor;
import dev.refundfence.app.settings.RefundsProperties;
import dev.refundfence.app.temporal.NamespaceGuard;
import dev.refundfence.engine.Engine;
import dev.refundfence.engine.db.MetricEvent;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.dispatch.PermitBalances;
import dev.refundfence.engine.login.SsoAccounts;
import dev.refundfence.engine.recovery.DataLossDetector;
import dev.refundfence.engine.recovery.Recovery;
import dev.refundfence.engine.report.AwaitedRefunds;
import dev.refundfence.engine.review.OperatorPermissions;
import dev.refundfence.engine.types.Policy;
import dev.refundfence.engine.worker.Providers;
import dev.refundfence.sql.SeenNonces;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Field;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanRegistrar;
import org.springframework.beans.factory.BeanRegistry;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.security.autoconfigure.web.servlet.SecurityFilterProperties;
import org.springframework.boot.web.servlet.DelegatingFilterProxyRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.core.task.VirtualThreadTaskExecutor;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.function.SingletonSupplier;

/** Creates the beans that access the database. The database server's settings are checked before any of them uses it. */
@Configuration(proxyBeanMethods = false)
@Import({StoreConfiguration.EngineServices.class, SeenNonces.class})
public class StoreConfiguration {

    private static final Logger LOG = LoggerFactory.getLogger(StoreConfiguration.class);

    /** Makes each service of the {@link Engine} a bean, so that a controller can ask for just the ones that it uses. */
    public static final class EngineServices implements BeanRegistrar {

        @Override
        public void register(BeanRegistry registry, Environment environment) {
            for (Field service : Engine.class.getFields()) {
                register(registry, service, service.getType());
            }
        }

        private static <T> void register(BeanRegistry registry, Field service, Class<T> type) {
            registry.registerBean(
                    "engine." + service.getName(),
                    type,
                    bean -> bean.supplier(beans -> type.cast(
                            Objects.requireNonNull(ReflectionUtils.getField(service, beans.bean(Engine.class))))));
        }
    }

    /** The last three beans depend on the engine, so they are looked up on first use. */
    @Bean
    Engine engine(
            DataSource dataSource,
            Providers providers,
            PermitBalances balances,
            Consumer<MetricEvent> metrics,
            RefundsProperties properties,
            ObjectProvider<Dispatcher> dispatcherBean,
            ObjectProvider<SingleSignOn> ssoBean,
            ObjectProvider<NamespaceGuard> guardBean) {
        var dispatcher = SingletonSupplier.<Dispatcher>of(dispatcherBean::getObject);
        var sso = SingletonSupplier.<SingleSignOn>of(ssoBean::getObject);
        var guard = SingletonSupplier.<NamespaceGuard>of(guardBean::getObject);

        return Engine.builder(dataSource, providers)
                .policy(policy(properties))
                .workerName(workerName())
                .lease(properties.lease())
                .admissionTimeout(properties.admissionTimeout())
                .retention(properties.retention())
                .searchableMetadata(properties.desk().searchMetadata())
                .metrics(metrics)
                .permitBalances(balances)
                .operatorRoles(person -> rolesOf(person, properties, sso.obtain()))
                .workflowStarter(refund -> dispatcher.obtain().startWorkflowAtOnce(refund))
                .isTemporalReachable(() -> guard.obtain().isTemporalReachable())
                .batchReads(new VirtualThreadTaskExecutor("batch-read-"))
                .build();
    }

    private static Policy policy(RefundsProperties properties) {
        Map<String, Map<String, Long>> dailyLimits = new HashMap<>();
        properties.callers().forEach((caller, callerSettings) -> {
            dailyLimits.put(caller, callerSettings.limits());
            if (callerSettings.limits().isEmpty()) {
                // Having no limit may be intended, but a misspelt or empty setting looks the same, so warn.
                LOG.warn("caller {} has no daily limit; set refunds.callers.{}.limits.<CURRENCY>", caller, caller);
            }
        });
        return new Policy(
                properties.duplicateThresholdPercent(),
                properties.approval().above(),
                dailyLimits,
                properties.alone().perPayment(),
                properties.alone().perDay());
    }

    private static Set<OperatorPermissions.Role> rolesOf(
            String person, RefundsProperties properties, SingleSignOn sso) {
        return Stream.concat(
                        properties.operators().stream()
                                .filter(account -> account.personOrLoginName().equalsIgnoreCase(person))
                                .flatMap(account -> account.roles().stream()),
                        sso.authoritiesOf(person).stream())
                .filter(Set.of("reviewer", "approver")::contains)
                .map(role -> OperatorPermissions.Role.valueOf(role.toUpperCase(Locale.ROOT)))
                .collect(Collectors.toSet());
    }

    @Bean(destroyMethod = "close")
    HikariDataSource dataSource(RefundsProperties properties) {
        return DatabaseStartup.openPoolAndCheckOrMigrate(properties.db());
    }

    @Bean
    RequestPools requestPools(RefundsProperties properties, Transactions transactions) {
        return DatabaseStartup.openForRequests(properties.db(), transactions);
    }

    /**
     * Runs before Spring Security, which stores a caller's nonce. The filter is referenced by name, so that starting Tomcat does not open
     * the pools.
     */
    @Bean
    static DelegatingFilterProxyRegistrationBean requestPoolsFilter() {
        var registration = new DelegatingFilterProxyRegistrationBean("requestPools");
        registration.setOrder(SecurityFilterProperties.DEFAULT_FILTER_ORDER - 1);
        return registration;
    }

    @Bean
    Bulkhead bulkhead(RefundsProperties properties) {
        return new Bulkhead(properties.db().requestTimeout());
    }

    @Bean
    SsoAccounts ssoAccounts(RefundsProperties properties, RequestPools pools, Transactions transactions) {
        return new SsoAccounts(
                transactions.on(pools.reads()),
                transactions.on(pools.writes()),
                properties.sso().issuer());
    }

    @Bean
    RecoveryMonitor recoveryMonitor(DataLossDetector detector, Recovery recovery) {
        return new RecoveryMonitor(detector, recovery);
    }

    /** Uses the pool for read requests, which has a connection to spare even while writes are blocked. */
    @Bean
    AwaitedRefunds awaitedRefunds(RequestPools pools, Engine engine) {
        return new AwaitedRefunds(engine.transactions.on(pools.reads()), engine::findOutage);
    }

    /** Process id and host, stored in {@code refund_attempts.worker}. For diagnosis only: no decision reads it. */
    private static String workerName() {
        return ManagementFactory.getRuntimeMXBean().getName();
    }
}
