package dev.refundfence.demo;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.refundfence.app.startup.DatabaseStartup;
import dev.refundfence.client.NewPayment;
import dev.refundfence.client.NewRefund;
import dev.refundfence.core.Money;
import dev.refundfence.fake.FakeStripe;
import dev.refundfence.services.Folders;
import dev.refundfence.services.Progress;
import dev.refundfence.services.SchemaAccess;
import dev.refundfence.services.Stack;
import dev.refundfence.services.StackPlan;
import dev.refundfence.spring.RefundFenceAutoConfiguration;
import dev.refundfence.spring.Refunds;
import io.temporal.client.WorkflowClient;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import javax.sql.DataSource;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * A shop with the starter's default settings, the packaged application and a fake Stripe. The shop's outbox holds {@code -Dstarter.backlog}
 * bulk refunds. Prints how long single refunds take from the shop's transaction to Stripe, and asserts only that they overtake.
 */
@Tag("service")
@Tag("long")
@Tag("shop")
@Timeout(900)
class StarterBacklogIT {
    private static final int BACKLOG = Integer.getInteger("starter.backlog", 2_000);
    private static final int WARM_UP = 50;
    private static final int SINGLES = 5;
    private static final Money AMOUNT = new Money(1_500, "EUR");

    private final Semaphore sendsAtStripe = new Semaphore(0);
    private final Map<String, CompletableFuture<Long>> arrivalNanos = new ConcurrentHashMap<>();

    @AutoClose
    private final FakeStripe stripe = new FakeStripe();

    @AutoClose
    private final Stack stack = Stack.start(
            Progress.printingTo(System.out),
            StackPlan.temporary(Folders.createTemporary("refunds-starter"))
                    .withoutLedger()
                    .with(stripe.environment("stripe"))
                    .with("REFUNDS_PROVIDERS_STRIPE_REQUESTS_PER_SECOND", "25"),
            DatabaseStartup::migrate);

    @AutoClose
    private final HikariDataSource database = new HikariDataSource();

    @AutoClose("shutdownNow")
    private final WorkflowServiceStubs temporal =
            WorkflowServiceStubs.newServiceStubs(WorkflowServiceStubsOptions.newBuilder()
                    .setTarget(stack.temporal().address())
                    .build());

    StarterBacklogIT() throws IOException {}

    @Test
    void single_refunds_overtake_the_bulk_refunds_in_the_outbox_over_both_transports() throws Exception {
        SchemaAccess schema = stack.database().freshSchema();
        database.setJdbcUrl(schema.url());
        database.setUsername(schema.migrationUser());
        database.setPassword(schema.migrationPassword());
        stripe.beforeRefunding(payment -> {
            arrivalAt(payment).complete(System.nanoTime());
            sendsAtStripe.release();
        });

        int requested = 0;
        for (String transport : List.of("http", "temporal")) {
            try (var shop = startShop(transport)) {
                Refunds refunds = shop.getBean(Refunds.class);
                var transaction = new TransactionTemplate(shop.getBean(PlatformTransactionManager.class));
                int first = requested;
                requested += BACKLOG - waitingInOutbox();
                int end = requested;
                transaction.executeWithoutResult(status -> {
                    for (int i = first; i < end; i++) {
                        refunds.request(refundOfNewPayment("bulk" + i).asBulk());
                    }
                });
                sendsAtStripe.drainPermits();
                sendsAtStripe.acquire(WARM_UP);

                for (int i = 0; i < SINGLES; i++) {
                    NewRefund single = refundOfNewPayment(transport + i);
                    int ahead = waitingInOutbox();
                    long start = System.nanoTime();
                    transaction.executeWithoutResult(status -> refunds.request(single));
                    double seconds = (arrivalAt("pi_" + single.key()).get() - start) / 1e9;
                    int overtaken = waitingInOutbox();

                    System.out.printf(
                            "%s: behind %,d bulk refunds in the outbox, a single one reached Stripe in %.2f s, and overtook %,d%n",
                            transport, ahead, seconds, overtaken);
                    assertThat(overtaken).isGreaterThan(ahead / 2);
                }
            }
        }
    }

    private AnnotationConfigApplicationContext startShop(String transport) {
        var shop = new AnnotationConfigApplicationContext();
        Map<String, Object> settings = Map.of(
                "refund-fence.transport", transport,
                "refund-fence.url", stack.applicationUrl(),
                "refund-fence.caller", stack.caller().caller(),
                "refund-fence.secret", stack.caller().secret());
        shop.getEnvironment().getPropertySources().addFirst(new MapPropertySource("shop", settings));
        // Wrapped, so that the pool outlives the context.
        DataSource pool = new DelegatingDataSource(database);
        shop.registerBean(DataSource.class, () -> pool);
        shop.registerBean(PlatformTransactionManager.class, () -> new JdbcTransactionManager(pool));
        shop.registerBean(WorkflowClient.class, () -> WorkflowClient.newInstance(temporal));
        shop.register(RefundFenceAutoConfiguration.class);
        shop.refresh();
        return shop;
    }

    private NewRefund refundOfNewPayment(String name) {
        stripe.capture("pi_" + name, AMOUNT.minor(), "eur");
        return new NewRefund(name, new NewPayment(name, "stripe", "pi_" + name, AMOUNT), AMOUNT);
    }

    private CompletableFuture<Long> arrivalAt(String payment) {
        return arrivalNanos.computeIfAbsent(payment, any -> new CompletableFuture<>());
    }

    private int waitingInOutbox() {
        return new JdbcTemplate(database)
                .queryForObject(
                        "SELECT COUNT(*) FROM refund_outbox WHERE name LIKE 'bulk%' AND NOT delivered", Integer.class);
    }
}
