package dev.refundfence.app.desk;

import dev.refundfence.app.limits.Bulkhead;
import dev.refundfence.app.limits.RequestPools;
import dev.refundfence.app.metrics.StallMonitor;
import dev.refundfence.app.recovery.RecoveryMonitor;
import dev.refundfence.app.settings.RefundsProperties;
import dev.refundfence.app.startup.DatabaseProblems;
import dev.refundfence.app.startup.StoreConfiguration;
import dev.refundfence.core.Money;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.Engine;
import dev.refundfence.engine.Reports;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.login.SsoAccounts;
import dev.refundfence.engine.types.Policy;
import dev.refundfence.engine.worker.Providers;
import dev.refundfence.engine.worker.ScriptedGateway;
import dev.refundfence.provider.Dispute;
import dev.refundfence.provider.ProviderOutcome;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.temporal.client.WorkflowClient;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.ComponentScan;
import org.springframework.context.annotation.Import;
import org.springframework.context.support.GenericApplicationContext;

/** The desk and the operator API on one real database and real HTTP, without Temporal or a browser. */
public final class DeskFixture implements AutoCloseable {

    public static final String SECRET = "a-machine-made-secret-of-32-letters-or-more";

    private static DeskFixture shared;

    public final StoreFixture store = StoreFixture.shared();
    final String address;
    public final ConfigurableApplicationContext context;

    private final Map<String, DeskClient> clients = new HashMap<>();

    // Not a @Configuration, or the real application's component scan would pick it up.
    @EnableAutoConfiguration(
            excludeName = {
                "io.temporal.spring.boot.autoconfigure.ServiceStubsAutoConfiguration",
                "io.temporal.spring.boot.autoconfigure.RootNamespaceAutoConfiguration",
                "io.temporal.spring.boot.autoconfigure.NonRootNamespaceAutoConfiguration"
            })
    @EnableConfigurationProperties(RefundsProperties.class)
    @ComponentScan({
        "dev.refundfence.app.desk",
        "dev.refundfence.app.operator",
        "dev.refundfence.app.batch",
        "dev.refundfence.app.settlement"
    })
    @Import({StoreConfiguration.EngineServices.class, DatabaseProblems.class})
    static class TestApplication {}

    /** {@code more}: further settings, as arguments of the command line. Operators 0 to 2 are taken. */
    public DeskFixture(String... more) {
        this(StoreFixture.POLICY, more);
    }

    public DeskFixture(Policy policy, String... more) {
        // Lazy, so that only the pages under test need their beans.
        List<String> settings = new ArrayList<>(List.of(
                "--spring.main.lazy-initialization=true",
                "--server.port=0",
                "--management.server.port=-1",
                "--management.endpoint.health.validate-group-membership=false",
                "--refunds.callers.kiosk.secrets=" + SECRET,
                "--refunds.providers.ledger.account=default"));
        settings.addAll(List.of(more));
        List<String> names = List.of("ann", "bob", "vera");
        for (String name : names) {
            String operator = "--refunds.operators[" + names.indexOf(name) + "].";
            settings.add(operator + "name=" + name);
            settings.add(operator + "password={noop}" + SECRET);
            settings.add(operator + "roles=" + (name.equals("vera") ? "viewer" : "reviewer,approver"));
        }
        context = new SpringApplicationBuilder(TestApplication.class)
                .initializers(empty -> register((GenericApplicationContext) empty, policy))
                .run(settings.toArray(String[]::new));
        address = "http://127.0.0.1:"
                + ((WebServerApplicationContext) context).getWebServer().getPort();
    }

    private void register(GenericApplicationContext beans, Policy policy) {
        Providers providers = new ScriptedGateway().alone();

        Engine engine = StoreFixture.started(store.engine(
                providers,
                settings ->
                        settings.policy(policy).retention(Duration.ofDays(365)).searchableMetadata(List.of("email"))));
        Transactions transactions = engine.transactions;
        beans.registerBean(Engine.class, () -> engine);
        beans.registerBean(Providers.class, () -> providers);
        beans.registerBean(Bulkhead.class, () -> new Bulkhead(Duration.ofSeconds(2)));
        beans.registerBean(
                "stallMonitor", StallMonitor.class, () -> new StallMonitor(engine.stalls, new SimpleMeterRegistry()));
        beans.registerBean(SsoAccounts.class, () -> new SsoAccounts(transactions, transactions, ""));
        beans.registerBean(
                RequestPools.class,
                () -> new RequestPools(transactions, StatementCounter.counting(store.login()), Duration.ofSeconds(6)));
        beans.registerBean(WorkflowClient.class, DeskFixture::unreachableTemporal);
        beans.registerBean(
                "recoveryMonitor",
                RecoveryMonitor.class,
                () -> new RecoveryMonitor(engine.dataLossDetector, engine.recovery));
    }

    private static WorkflowClient unreachableTemporal() {
        return WorkflowClient.newInstance(WorkflowServiceStubs.newServiceStubs(WorkflowServiceStubsOptions.newBuilder()
                .setTarget("127.0.0.1:1")
                .build()));
    }

    @Override
    public void close() {
        context.close();
        store.close();
    }

    /** It lives as long as the JVM. */
    public static synchronized DeskFixture shared() {
        if (shared == null) {
            shared = new DeskFixture();
        }
        return shared;
    }

    /** {@code ann} and {@code bob} have both roles; {@code vera} is a viewer. */
    public DeskClient as(String operator) {
        return clients.computeIfAbsent(operator, name -> new DeskClient(address, name));
    }

    /** A failed refund whose send can no longer be carried out. */
    public long failed() {
        long refund = store.closedAsFailed().jobId();
        store.rows.backdateSends(refund, "2 HOUR");
        return refund;
    }

    public RefundKey key(long refund) {
        return store.rows.key(refund);
    }

    public String payment(long refund) {
        return store.rows.job(refund).getPaymentId();
    }

    /** The address of the page {@code refund} or {@code approval}. */
    public String page(String name, long refund) {
        return "/desk/" + name + "?caller=shop&key="
                + key(refund).operationKey().value();
    }

    public String paymentPage(long refund) {
        return "/desk/payment?caller=shop&id=" + payment(refund);
    }

    /** The provider reports a dispute about €15.00 of the refund's payment. */
    public void dispute(long refund, Dispute.Status status) {
        store.engine.evidenceInbox.store(
                Reports.webhooks(StoreFixture.LEDGER, StoreFixture.ACCOUNT, true),
                new Dispute(
                        "dp-" + refund, List.of("debit-" + payment(refund)), status, new Money(1_500, "EUR"), null));
    }

    /** The provider proves that it has paid the refund. */
    public void paid(long refund, String providerRefundId) {
        store.storeWebhook(refund, new ProviderOutcome.Succeeded(providerRefundId), true);
    }
}
