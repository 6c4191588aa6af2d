package dev.refundfence.app.startup;

import com.zaxxer.hikari.HikariDataSource;
import dev.refundfence.app.dispatch.Dispatcher;
import dev.refundfence.app.limits.Bulkhead;
import dev.refundfence.app.limits.RequestPools;
import dev.refundfence.app.operator.SingleSignOn;
import dev.refundfence.app.recovery.RecoveryMonitor;
import dev.refundfence.app.settings.RefundsProperties;
import dev.refundfence.app.temporal.NamespaceGuard;
import dev.refundfence.engine.batch.BatchProviders;
import dev.refundfence.engine.batch.BatchReports;
import dev.refundfence.engine.batch.BatchUploads;
import dev.refundfence.engine.batch.Batches;
import dev.refundfence.engine.batch.LineSearch;
import dev.refundfence.engine.batch.Withdrawals;
import dev.refundfence.engine.books.Payments;
import dev.refundfence.engine.books.outbox.EventOutbox;
import dev.refundfence.engine.books.outbox.UndeliveredEvents;
import dev.refundfence.engine.calls.PaymentReader;
import dev.refundfence.engine.calls.Providers;
import dev.refundfence.engine.db.MetricEvent;
import dev.refundfence.engine.db.OperatorActions;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.dispatch.Admissions;
import dev.refundfence.engine.dispatch.ProviderControls;
import dev.refundfence.engine.dispatch.StallCause;
import dev.refundfence.engine.fence.Claims;
import dev.refundfence.engine.fence.FencedCalls;
import dev.refundfence.engine.fence.FencedWrites;
import dev.refundfence.engine.fence.LowBalances;
import dev.refundfence.engine.fence.OpenRefunds;
import dev.refundfence.engine.inbox.DisputeInbox;
import dev.refundfence.engine.inbox.EvidenceInbox;
import dev.refundfence.engine.inbox.WebhookInbox;
import dev.refundfence.engine.intake.DailyLimits;
import dev.refundfence.engine.intake.PaymentPreviews;
import dev.refundfence.engine.intake.RefundIntake;
import dev.refundfence.engine.intake.RefundRequests;
import dev.refundfence.engine.intake.Registrations;
import dev.refundfence.engine.intake.RejectedRequests;
import dev.refundfence.engine.intake.SingleOperatorLimits;
import dev.refundfence.engine.intake.WorkflowStart;
import dev.refundfence.engine.login.SsoAccounts;
import dev.refundfence.engine.recovery.DataLossDetector;
import dev.refundfence.engine.recovery.Recovery;
import dev.refundfence.engine.report.AuditLog;
import dev.refundfence.engine.report.AwaitedRefunds;
import dev.refundfence.engine.report.OutcomeFeed;
import dev.refundfence.engine.report.PaymentQueries;
import dev.refundfence.engine.report.PersonalDataEraser;
import dev.refundfence.engine.report.QueuePositions;
import dev.refundfence.engine.report.RefundQueries;
import dev.refundfence.engine.report.RefundSearch;
import dev.refundfence.engine.report.Stalls;
import dev.refundfence.engine.report.WorkList;
import dev.refundfence.engine.review.OperatorPermissions;
import dev.refundfence.engine.review.Resolutions;
import dev.refundfence.engine.review.Reviews;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.sql.SeenNonces;
import java.lang.management.ManagementFactory;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.security.autoconfigure.web.servlet.SecurityFilterProperties;
import org.springframework.boot.web.servlet.DelegatingFilterProxyRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.task.VirtualThreadTaskExecutor;

/** Creates the beans that access the database. The database server's settings are checked before any of them uses it. */
@Configuration(proxyBeanMethods = false)
@Import({
    RefundQueries.class,
    OutcomeFeed.class,
    PaymentQueries.class,
    AuditLog.class,
    OperatorActions.class,
    Payments.class,
    Registrations.class,
    RefundRequests.class,
    RejectedRequests.class,
    Withdrawals.class,
    Batches.class,
    BatchUploads.class,
    BatchReports.class,
    LineSearch.class,
    BatchProviders.class,
    DisputeInbox.class,
    LowBalances.class,
    EvidenceInbox.class,
    WebhookInbox.class,
    Reviews.class,
    WorkList.class,
    DataLossDetector.class,
    EventOutbox.class,
    UndeliveredEvents.class,
    SeenNonces.class,
    ProviderControls.class
})
public class StoreConfiguration {

    private static final Logger LOG = LoggerFactory.getLogger(StoreConfiguration.class);

    @Bean
    PaymentPreviews paymentPreviews(Registrations registrations) {
        return new PaymentPreviews(registrations, new VirtualThreadTaskExecutor("batch-read-"));
    }

    @Bean(destroyMethod = "close")
    HikariDataSource dataSource(RefundsProperties properties) {
        return DatabaseStartup.openPoolAndCheckOrMigrate(properties.db());
    }

    @Bean
    Transactions transactions(DataSource dataSource, Consumer<MetricEvent> listener, RefundsProperties properties) {
        return new Transactions(dataSource, listener, properties.duplicateThresholdPercent());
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
    DailyLimits dailyLimits(RefundsProperties properties) {
        Map<String, Map<String, Long>> limits = new HashMap<>();
        properties.callers().forEach((caller, callerSettings) -> {
            limits.put(caller, callerSettings.limits());
            if (callerSettings.limits().isEmpty()) {
                // Having no limit may be intended, but a misspelt or empty setting looks the same, so warn.
                LOG.warn("caller {} has no daily limit; set refunds.callers.{}.limits.<CURRENCY>", caller, caller);
            }
        });
        return new DailyLimits(limits);
    }

    @Bean
    RefundIntake refundIntake(
            Transactions transactions,
            Providers providers,
            DailyLimits limits,
            Admissions admissions,
            Dispatcher dispatcher,
            RefundsProperties properties) {
        return new RefundIntake(
                transactions,
                contractByProvider(providers),
                limits,
                properties.approval().above(),
                singleOperatorLimits(properties),
                new WorkflowStart.AtOnce(admissions, dispatcher::startWorkflowAtOnce));
    }

    @Bean
    Claims claims(Transactions transactions, Providers providers, RefundsProperties properties) {
        return new Claims(
                transactions,
                new Claims.Holder(workerName(), name -> providers.claimDuration(name, properties.lease())),
                accountByProvider(providers));
    }

    @Bean
    OpenRefunds openRefunds(Transactions transactions) {
        return new OpenRefunds(transactions);
    }

    @Bean
    FencedCalls fencedCalls(Transactions transactions, Providers providers) {
        return new FencedCalls(
                transactions,
                contractByProvider(providers),
                accountByProvider(providers),
                FencedCalls.MAX_DELAY_AFTER_CLAIM);
    }

    @Bean
    FencedWrites fencedWrites(Transactions transactions, Providers providers) {
        return new FencedWrites(transactions, workerName(), contractByProvider(providers));
    }

    @Bean
    SsoAccounts ssoAccounts(RefundsProperties properties, RequestPools pools) {
        return new SsoAccounts(
                new Transactions(pools.reads()),
                new Transactions(pools.writes()),
                properties.sso().issuer());
    }

    @Bean
    OperatorPermissions operatorPermissions(RefundsProperties properties, SingleSignOn sso) {
        Function<String, Set<OperatorPermissions.Role>> roles = person -> Stream.concat(
                        properties.operators().stream()
                                .filter(account -> account.personOrLoginName().equalsIgnoreCase(person))
                                .flatMap(account -> account.roles().stream()),
                        sso.authoritiesOf(person).stream())
                .filter(Set.of("reviewer", "approver")::contains)
                .map(role -> OperatorPermissions.Role.valueOf(role.toUpperCase(Locale.ROOT)))
                .collect(Collectors.toSet());
        return new OperatorPermissions(roles, singleOperatorLimits(properties));
    }

    private static SingleOperatorLimits singleOperatorLimits(RefundsProperties properties) {
        return new SingleOperatorLimits(
                properties.alone().perPayment(), properties.alone().perDay());
    }

    @Bean
    Resolutions resolutions(
            Transactions transactions,
            Providers providers,
            EvidenceInbox inbox,
            OperatorPermissions staff,
            DailyLimits limits) {
        var reader = new PaymentReader(providers, inbox);
        return new Resolutions(transactions, contractByProvider(providers), reader::readBeforePaying, staff, limits);
    }

    @Bean
    RefundSearch refundSearch(Transactions transactions, RefundsProperties properties) {
        return new RefundSearch(transactions, properties.desk().searchMetadata());
    }

    @Bean
    PersonalDataEraser personalContent(Transactions transactions, RefundsProperties properties) {
        return new PersonalDataEraser(transactions, properties.retention());
    }

    // The name "recovery" belongs to the health indicator.
    @Bean
    Recovery recoveryCommands(Transactions transactions, DataLossDetector detector, Providers providers) {
        return new Recovery(transactions, detector, Set.copyOf(providers.names()));
    }

    @Bean
    RecoveryMonitor recoveryMonitor(DataLossDetector detector, Recovery recovery) {
        return new RecoveryMonitor(detector, recovery);
    }

    /** Uses the pool for read requests, which has a connection to spare even while writes are blocked. */
    @Bean
    AwaitedRefunds awaitedRefunds(RequestPools pools, DataLossDetector detector, NamespaceGuard guard) {
        return new AwaitedRefunds(new Transactions(pools.reads()), () -> findOutage(detector, guard));
    }

    @Bean
    QueuePositions queuePositions(Transactions transactions, Providers providers) {
        return new QueuePositions(transactions, contractByProvider(providers));
    }

    @Bean
    Stalls stalls(Transactions transactions, Providers providers, DataLossDetector detector, NamespaceGuard guard) {
        return new Stalls(transactions, accountByProvider(providers), () -> findOutage(detector, guard));
    }

    private static @Nullable StallCause findOutage(DataLossDetector detector, NamespaceGuard guard) {
        if (!detector.hasLastCheckSucceeded()) {
            return StallCause.DATABASE_UNREACHABLE;
        }
        return guard.isTemporalReachable() ? null : StallCause.TEMPORAL_UNREACHABLE;
    }

    private static Function<String, @Nullable ProviderContract> contractByProvider(Providers providers) {
        return name -> {
            ProviderGateway gateway = providers.find(name);
            return gateway == null ? null : gateway.contract();
        };
    }

    private static Function<String, @Nullable String> accountByProvider(Providers providers) {
        return name -> {
            ProviderGateway gateway = providers.find(name);
            return gateway == null ? null : gateway.account();
        };
    }

    /** Process id and host, stored in {@code refund_attempts.worker}. For diagnosis only: no decision reads it. */
    private static String workerName() {
        return ManagementFactory.getRuntimeMXBean().getName();
    }
}
