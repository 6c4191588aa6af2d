package dev.refundfence.app.operator.api;

import static dev.refundfence.engine.dispatch.RateLimiter.UNLIMITED;

import com.zaxxer.hikari.HikariDataSource;
import dev.refundfence.app.cli.CommandFixture;
import dev.refundfence.app.cli.Commands;
import dev.refundfence.app.limits.Bulkhead;
import dev.refundfence.app.operator.RefundRequestService;
import dev.refundfence.app.recovery.RecoveryMonitor;
import dev.refundfence.app.settings.RefundsProperties;
import dev.refundfence.app.settlement.Settlements;
import dev.refundfence.app.startup.DatabaseProblems;
import dev.refundfence.app.startup.StoreConfiguration;
import dev.refundfence.core.Caller;
import dev.refundfence.core.Money;
import dev.refundfence.core.NextAction;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.Engine;
import dev.refundfence.engine.Reports;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.engine.db.DatabaseLogin;
import dev.refundfence.engine.db.Databases;
import dev.refundfence.engine.intake.RequestSource;
import dev.refundfence.engine.login.SsoAccounts;
import dev.refundfence.engine.migration.Schema;
import dev.refundfence.engine.review.OperatorPermissions;
import dev.refundfence.engine.types.Policy;
import dev.refundfence.engine.worker.ClosingSteps;
import dev.refundfence.engine.worker.Providers;
import dev.refundfence.engine.worker.ScriptedGateway;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.Response;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.provider.ledger.LedgerContract;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.ValidRefundRequest;
import dev.refundfence.services.DatabaseServer;
import dev.refundfence.services.LoginFile;
import dev.refundfence.services.SchemaAccess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.security.crypto.bcrypt.BCrypt;

/** The operator API on a real database and real HTTP, without Temporal. It also creates refunds in review. */
final class ReviewApiFixture {

    static final String SECRET = "a-machine-made-secret-of-32-letters-or-more";
    static final Caller SHOP = new Caller("desk-shop");

    private static final AtomicInteger NUMBER = new AtomicInteger();
    private static final Providers PROVIDERS = new ScriptedGateway(LedgerContract.DEFAULT).alone();
    private static final Set<OperatorPermissions.Role> BOTH_ROLES = Set.of(OperatorPermissions.Role.values());
    private static final Function<String, Set<OperatorPermissions.Role>> STAFF = StoreFixture.staff(
            Map.of("ann", BOTH_ROLES, "Bob", BOTH_ROLES, "rita", Set.of(OperatorPermissions.Role.REVIEWER)));
    private static final Policy POLICY =
            Policy.DEFAULT.withAloneLimits(Map.of("TWD", 10L), Map.of("TWD", Money.MAX_MINOR));
    private static ReviewApiFixture shared;

    final SchemaAccess access = DatabaseServer.shared().freshSchema();
    final Engine engine;
    private final ConfigurableApplicationContext context;
    final JdbcClient sql;

    // Not a @Configuration, or the real application's component scan would pick it up.
    @EnableAutoConfiguration(
            excludeName = {
                "io.temporal.spring.boot.autoconfigure.ServiceStubsAutoConfiguration",
                "io.temporal.spring.boot.autoconfigure.RootNamespaceAutoConfiguration",
                "io.temporal.spring.boot.autoconfigure.NonRootNamespaceAutoConfiguration"
            })
    @EnableConfigurationProperties(RefundsProperties.class)
    @Import({
        OperatorApiConfiguration.class,
        ReviewController.class,
        SettlementController.class,
        Settlements.class,
        OperatorDocumentConfiguration.class,
        RefundRequestsController.class,
        RefundRequestService.class,
        PaymentReviewController.class,
        EventsController.class,
        MovementsController.class,
        ProvidersController.class,
        LowBalancesController.class,
        RecoveryController.class,
        RecoveryMonitor.class,
        StoreConfiguration.EngineServices.class,
        DatabaseProblems.class
    })
    static class TestApplication {}

    private ReviewApiFixture() {
        Schema.migrate(
                new DatabaseLogin(access.url(), access.migrationUser(), access.migrationPassword()),
                access.user(),
                List.of("%"));
        HikariDataSource pool =
                Databases.pool(new DatabaseLogin(access.url(), access.user(), access.password()), "desk", 8);
        engine = StoreFixture.builder(pool, PROVIDERS)
                .policy(POLICY)
                .operatorRoles(STAFF)
                .workerName("w")
                .build();
        // Not from the pool, whose connections have no autocommit.
        sql = JdbcClient.create(new DriverManagerDataSource(access.url(), access.user(), access.password()));
        context = new SpringApplicationBuilder(TestApplication.class)
                .initializers(empty -> {
                    var beans = (org.springframework.context.support.GenericApplicationContext) empty;
                    beans.registerBean(Engine.class, () -> engine);
                    beans.registerBean(Bulkhead.class, () -> new Bulkhead(Duration.ofSeconds(2)));
                    beans.registerBean(
                            SsoAccounts.class, () -> new SsoAccounts(engine.transactions, engine.transactions, ""));
                    beans.registerBean(Providers.class, () -> PROVIDERS);
                })
                .run(settings().entrySet().stream()
                        .map(setting -> "--" + setting.getKey() + "=" + setting.getValue())
                        .toArray(String[]::new));
    }

    private static Map<String, String> settings() {
        return Map.ofEntries(
                Map.entry("server.port", "0"),
                // So that a test can come from another address.
                Map.entry("server.forward-headers-strategy", "native"),
                Map.entry("management.server.port", "-1"),
                Map.entry("management.endpoint.health.validate-group-membership", "false"),
                Map.entry("refunds.providers.ledger.account", "default"),
                Map.entry("refunds.providers.stripe.account", "acct_1/test"),
                Map.entry("refunds.providers.cards.type", "stripe"),
                Map.entry("refunds.providers.cards.account", "acct_2/test"),
                Map.entry("refunds.providers.adyen.account", "ShopEU"),
                Map.entry("refunds.providers.adyen.settlement-format", "adyen"),
                Map.entry("refunds.providers.paypal.account", "SHOPPAYPAL123"),
                Map.entry("refunds.providers.paypal.settlement-format", "paypal"),
                Map.entry("refunds.operators[0].name", "ann"),
                Map.entry("refunds.operators[0].password", "{noop}" + SECRET),
                Map.entry("refunds.operators[0].roles", "reviewer,approver"),
                Map.entry("refunds.operators[1].name", "Bob"),
                Map.entry("refunds.operators[1].password", "{noop}" + SECRET),
                Map.entry("refunds.operators[1].roles", "reviewer,approver"),
                Map.entry("refunds.operators[2].name", "vera"),
                Map.entry("refunds.operators[2].password", "{noop}" + SECRET),
                Map.entry("refunds.operators[2].roles", "viewer"),
                Map.entry("refunds.operators[3].name", "rita"),
                Map.entry("refunds.operators[3].password", "{bcrypt}" + BCrypt.hashpw(SECRET, BCrypt.gensalt())),
                Map.entry("refunds.operators[3].roles", "reviewer"));
    }

    /** It lives as long as the JVM, so tests must not mind other tests' rows. */
    static synchronized ReviewApiFixture shared() {
        if (shared == null) {
            shared = new ReviewApiFixture();
        }
        return shared;
    }

    /** Runs the command line against this fixture. {@code home}: a temporary folder. */
    String command(Path home, String operator, Object... arguments) throws IOException {
        Path stack = Files.createDirectories(home.resolve(".cache/stack"));
        Files.writeString(LoginFile.path(stack), "operator." + operator + "=" + SECRET);
        CommandFixture commands = new CommandFixture(home, Map.of("application", "http://127.0.0.1:" + port()));
        try (commands) {
            return Commands.refunds(arguments);
        }
    }

    <T> T bean(Class<T> type) {
        return context.getBean(type);
    }

    DeskShopOperator as(String operator) {
        return new DeskShopOperator(port(), operator, SECRET);
    }

    int port() {
        return ((WebServerApplicationContext) context).getWebServer().getPort();
    }

    /** Registers a payment with the id {@code pay-} and the returned name. */
    String payment(long minor, String currency) {
        String name = "r-" + NUMBER.incrementAndGet();
        engine.paymentIntake.register(new Payment(
                SHOP,
                "pay-" + name,
                new Payment.ProviderRef("ledger", "default", "w/" + name),
                new Money(minor, currency)));
        return name;
    }

    /** Creates a refund that waits for its first send, and returns its key. */
    String unsent(long minor, String currency) {
        String name = payment(minor, currency);
        engine.refunds.request(
                ValidRefundRequest.ofAmount(
                        new RefundKey(SHOP, new OperationKey(name)), "pay-" + name, new Money(minor, currency)),
                RequestSource.HTTP);
        return name;
    }

    /** Creates a refund in review whose send began two hours ago, and returns its key. */
    String inReview(long minor, String currency) {
        String key = unsent(minor, currency);
        toReview(job(key), NextAction.SEND);
        return key;
    }

    /** As {@link #inReview}, and a later lookup found nothing, so that operators may close the refund. */
    String lookedUp(long minor, String currency) {
        String key = inReview(minor, currency);
        sql.sql(
                        "UPDATE refund_jobs SET state = 'ready', review_reason = NULL, waits_for = 'provider', next_action = 'reconcile',"
                                + " next_run_at = UTC_TIMESTAMP(6) WHERE operation_key = ?")
                .param(key)
                .update();
        toReview(job(key), NextAction.RECONCILE);
        sql.sql("UPDATE refund_attempts SET outcome = 'not_found' WHERE kind = 'reconcile' AND job_id = ?")
                .param(job(key))
                .update();
        return key;
    }

    /** Stores the provider's proof of a refund of this refund's payment, in TWD: ours if {@code withOurKey}, else made outside. */
    void providerPaid(String key, String providerRefundId, long minor, boolean withOurKey) {
        Money amount = new Money(minor, "TWD");
        engine.evidenceInbox.store(
                Reports.webhooks("ledger", "default", true),
                new ProviderEvent(
                        providerRefundId,
                        new ProviderEvent.RefundRef(withOurKey ? providerKey(key) : null, providerRefundId),
                        send -> new ProviderOutcome.Succeeded(providerRefundId),
                        new Response("ok", amount, "{}"),
                        new ReportedRefund(
                                providerRefundId, List.of("w/" + key), amount, ReportedRefund.Status.SUCCEEDED)));
    }

    /** Claims the refund, begins the call, and moves it to review without a response. */
    void toReview(long jobId, NextAction call) {

        OperationKey key = new OperationKey(sql.sql("SELECT operation_key FROM refund_jobs WHERE id = ?")
                .param(jobId)
                .query(String.class)
                .single());
        Fence fence = engine.claims
                .claim(new RefundKey(SHOP, key), UUID.randomUUID(), UNLIMITED)
                .fence();
        StoreFixture.begin(engine.fencedCalls, fence, call);
        new ClosingSteps(engine.fencedWrites).forceReview(fence, ReviewReason.OUTCOME_UNKNOWN);
        sendsWereBegun(jobId, "2 HOUR");
    }

    void sendsWereBegun(long jobId, String ago) {
        sql.sql("UPDATE refund_attempts SET called_at = UTC_TIMESTAMP(6) - INTERVAL " + ago
                        + " WHERE kind = 'send' AND called_at IS NOT NULL AND job_id = ?")
                .param(jobId)
                .update();
        sql.sql("UPDATE refund_jobs SET first_sent_at = UTC_TIMESTAMP(6) - INTERVAL " + ago + " WHERE id = ?")
                .param(jobId)
                .update();
    }

    long job(String key) {
        return sql.sql("SELECT id FROM refund_jobs WHERE operation_key = ?")
                .param(key)
                .query(Long.class)
                .single();
    }

    String state(String key) {
        return sql.sql("SELECT state FROM refund_jobs WHERE operation_key = ?")
                .param(key)
                .query(String.class)
                .single();
    }

    String providerKey(String key) {
        return sql.sql("SELECT provider_key FROM refund_jobs WHERE operation_key = ?")
                .param(key)
                .query(String.class)
                .single();
    }

    String lastActor(String key) {
        return sql.sql("SELECT actor FROM refund_transitions WHERE job_id = ? ORDER BY id DESC LIMIT 1")
                .param(job(key))
                .query(String.class)
                .single();
    }
}
