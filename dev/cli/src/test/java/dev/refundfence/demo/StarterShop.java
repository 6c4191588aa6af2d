package dev.refundfence.demo;

import com.zaxxer.hikari.HikariDataSource;
import dev.refundfence.app.startup.DatabaseStartup;
import dev.refundfence.client.NewPayment;
import dev.refundfence.client.NewRefund;
import dev.refundfence.client.Refund;
import dev.refundfence.core.Money;
import dev.refundfence.fake.FakeStripe;
import dev.refundfence.services.Folders;
import dev.refundfence.services.Progress;
import dev.refundfence.services.SchemaAccess;
import dev.refundfence.services.Stack;
import dev.refundfence.services.StackPlan;
import dev.refundfence.spring.RefundFenceAutoConfiguration;
import dev.refundfence.spring.RefundListener;
import dev.refundfence.spring.Refunds;
import dev.refundfence.spring.Rejection;
import io.temporal.client.WorkflowClient;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** A shop that uses the starter, in front of the packaged application and a fake Stripe. */
final class StarterShop implements AutoCloseable {

    static final Money AMOUNT = new Money(1_500, "EUR");

    final FakeStripe stripe = new FakeStripe();
    final Stack stack = Stack.start(
            Progress.printingTo(System.out),
            StackPlan.temporary(Folders.createTemporary("refunds-starter"))
                    .withoutLedger()
                    .with(stripe.environment("stripe"))
                    .with("REFUNDS_PROVIDERS_STRIPE_REQUESTS_PER_SECOND", "25"),
            DatabaseStartup::migrate);
    final WorkflowClient temporal =
            WorkflowClient.newInstance(WorkflowServiceStubs.newServiceStubs(WorkflowServiceStubsOptions.newBuilder()
                    .setTarget(stack.temporal().address())
                    .build()));

    /** What the shop's listener has received, by operation key. */
    final Map<String, Refund.State> outcomes = new ConcurrentHashMap<>();

    /** The code of the latest rejection that the listener has received, by operation key. */
    final Map<String, String> rejections = new ConcurrentHashMap<>();

    private final HikariDataSource pool = new HikariDataSource();
    private final AnnotationConfigApplicationContext spring = new AnnotationConfigApplicationContext();

    StarterShop() throws IOException {
        SchemaAccess schema = stack.database().freshSchema();
        pool.setJdbcUrl(schema.url());
        pool.setUsername(schema.migrationUser());
        pool.setPassword(schema.migrationPassword());
    }

    /** Starts the shop, with these properties in addition to the required ones. */
    void start(Map<String, String> properties) {
        Map<String, Object> all = new HashMap<>(properties);
        all.put("refund-fence.url", stack.applicationUrl());
        all.put("refund-fence.caller", stack.caller().caller());
        all.put("refund-fence.secret", stack.caller().secret());
        spring.getEnvironment().getPropertySources().addFirst(new MapPropertySource("shop", all));
        // Wrapped, so that the pool outlives the context.
        DataSource database = new DelegatingDataSource(pool);
        RefundListener listener = new RefundListener() {
            @Override
            public void onOutcome(Refund refund) {
                outcomes.put(refund.key(), refund.state());
            }

            @Override
            public void onRejection(Rejection rejection) {
                rejections.put(rejection.key(), rejection.code());
            }
        };
        spring.registerBean(DataSource.class, () -> database);
        spring.registerBean(PlatformTransactionManager.class, () -> new JdbcTransactionManager(database));
        spring.registerBean(WorkflowClient.class, () -> temporal);
        spring.registerBean(RefundListener.class, () -> listener);
        spring.register(RefundFenceAutoConfiguration.class);
        spring.refresh();
    }

    void inTransaction(Consumer<Refunds> work) {
        new TransactionTemplate(spring.getBean(PlatformTransactionManager.class))
                .executeWithoutResult(status -> work.accept(spring.getBean(Refunds.class)));
    }

    /** Captures {@link #AMOUNT} at Stripe, as {@code pi_<name>}. */
    NewPayment capture(String name) {
        stripe.capture("pi_" + name, AMOUNT.minor(), "eur");
        return new NewPayment(name, "stripe", "pi_" + name, AMOUNT);
    }

    NewRefund refundOfNewPayment(String name) {
        return new NewRefund(name, capture(name), AMOUNT);
    }

    JdbcTemplate database() {
        return new JdbcTemplate(pool);
    }

    @Override
    public void close() {
        spring.close();
        pool.close();
        temporal.getWorkflowServiceStubs().shutdownNow();
        stack.close();
        stripe.close();
    }
}
