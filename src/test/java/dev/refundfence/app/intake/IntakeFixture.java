package dev.refundfence.app.intake;

import com.zaxxer.hikari.HikariDataSource;
import dev.refundfence.app.batch.BatchFileService;
import dev.refundfence.app.limits.RequestPools;
import dev.refundfence.app.settings.RefundsProperties;
import dev.refundfence.app.startup.DatabaseProblems;
import dev.refundfence.app.startup.StoreConfiguration;
import dev.refundfence.app.support.Http;
import dev.refundfence.engine.Engine;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.db.DatabaseLogin;
import dev.refundfence.engine.db.Databases;
import dev.refundfence.engine.db.MetricEvent;
import dev.refundfence.engine.migration.Schema;
import dev.refundfence.engine.worker.Providers;
import dev.refundfence.http.task.TaskWatch;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ProviderSettings;
import dev.refundfence.provider.ledger.LedgerContract;
import dev.refundfence.provider.ledger.LedgerProvider;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.services.DatabaseServer;
import dev.refundfence.services.SchemaAccess;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** The intake alone, over a real database and real HTTP, with the defaults of the application and without Temporal. */
final class IntakeFixture implements AutoCloseable {

    static final String SHOP = "web-shop";
    static final String OTHER = "other-shop";
    static final String SLOW = "slow-shop";

    private static final List<String> CALLERS = List.of(SHOP, OTHER, SLOW);

    private static IntakeFixture shared;

    /** Every answer that was counted. */
    final Queue<IntakeResult> counted = new ConcurrentLinkedQueue<>();

    private final Providers providers = new Providers(Map.of("ledger", ledger()));
    final Engine engine;
    private volatile boolean losesDatabase;

    final JdbcClient sql;
    /** The application's pool for requests that write. */
    final HikariDataSource pool;

    private final ConfigurableApplicationContext context;

    // Not a @Configuration, or the real application's component scan would pick it up.
    @EnableAutoConfiguration(
            excludeName = {
                "io.temporal.spring.boot.autoconfigure.ServiceStubsAutoConfiguration",
                "io.temporal.spring.boot.autoconfigure.RootNamespaceAutoConfiguration",
                "io.temporal.spring.boot.autoconfigure.NonRootNamespaceAutoConfiguration"
            })
    @EnableConfigurationProperties(RefundsProperties.class)
    @Import({
        StoreConfiguration.class,
        IntakeConfiguration.class,
        CallersDocument.class,
        PaymentsController.class,
        RefundsController.class,
        RejectionRecorder.class,
        WaitingRequests.class,
        OutcomesController.class,
        BatchesController.class,
        BatchFileService.class,
        DatabaseProblems.class
    })
    static class TestApplication {}

    IntakeFixture(DatabaseServer server) {
        SchemaAccess access = server.freshSchema();
        Schema.migrate(
                new DatabaseLogin(access.url(), access.migrationUser(), access.migrationPassword()),
                access.user(),
                List.of("%"));
        HikariDataSource background =
                Databases.pool(new DatabaseLogin(access.url(), access.user(), access.password()), "orders", 2);
        engine = StoreFixture.started(
                StoreFixture.builder(background, providers).metrics(this::hear).build());
        sql = JdbcClient.create(
                new DriverManagerDataSource(access.url(), access.migrationUser(), access.migrationPassword()));
        context = new SpringApplicationBuilder(TestApplication.class)
                .initializers(empty -> registerBeans((GenericApplicationContext) empty, background))
                .run(settings(access));
        pool = context.getBean(RequestPools.class).writes();
    }

    /** Replaces the application's beans that need Temporal, a provider, operators or a durable database. */
    private void registerBeans(GenericApplicationContext beans, HikariDataSource background) {
        beans.registerBean("dataSource", HikariDataSource.class, () -> background);
        beans.registerBean("engine", Engine.class, () -> engine);
        beans.registerBean("taskWatch", TaskWatch.class, () -> new TaskWatch(System::nanoTime));
        beans.registerBean("providers", Providers.class, () -> providers);
    }

    private void hear(MetricEvent news) {
        if (news instanceof MetricEvent.RefundRequested asked) {
            counted.add(asked.result());
            if (losesDatabase) {
                // For the rest of this request.
                engine.transactions.beginRequest(new DriverManagerDataSource("jdbc:none"));
            }
        }
    }

    /** Makes a request during which the database fails: after acceptance has decided, and before the response. */
    Http.Response losingDatabase(Supplier<Http.Response> request) {
        losesDatabase = true;
        try {
            return request.get();
        } finally {
            losesDatabase = false;
        }
    }

    /** For tests that do not mind other tests' rows. It lives as long as the JVM. */
    static synchronized IntakeFixture shared() {
        if (shared == null) {
            shared = new IntakeFixture(DatabaseServer.shared());
        }
        return shared;
    }

    private static ProviderGateway ledger() {
        return new LedgerProvider()
                .open(new ProviderSettings(
                        URI.create("http://127.0.0.1:1"),
                        "default",
                        LedgerContract.DEFAULT,
                        List.of(),
                        Map.of("secret", secretOf("ledger"))));
    }

    private static String[] settings(SchemaAccess access) {
        List<String> settings = new java.util.ArrayList<>(List.of(
                // Lazy, so that only the beans of the intake are made.
                "--spring.main.lazy-initialization=true",
                "--spring.main.allow-bean-definition-overriding=true",
                "--refunds.workflow-authentication=signature",
                "--refunds.db.url=" + access.url(),
                "--refunds.db.user=" + access.user(),
                "--refunds.db.password=" + access.password(),
                "--refunds.max-wait=5m",
                "--server.port=0",
                "--management.server.port=-1",
                "--management.endpoint.health.validate-group-membership=false",
                "--refunds.callers." + SLOW + ".requests-per-second=1"));
        // The request limit is high, because one caller requests a thousand refunds here. The limit has its own test.
        settings.add("--refunds.callers." + SHOP + ".requests-per-second=100000");
        CALLERS.forEach(caller -> settings.add("--refunds.callers." + caller + ".secrets[0]=" + secretOf(caller)));
        return settings.toArray(String[]::new);
    }

    IntakeClient as(String caller) {
        return new IntakeClient(
                "http://127.0.0.1:"
                        + ((WebServerApplicationContext) context).getWebServer().getPort(),
                caller,
                secretOf(caller));
    }

    private static String secretOf(String caller) {
        return (caller + "-").repeat(40).substring(0, 40);
    }

    <T> T bean(String name, Class<T> type) {
        return context.getBean(name, type);
    }

    long count(String query) {
        return sql.sql(query).query(Long.class).single();
    }

    @Override
    public void close() {
        context.close();
    }
}
