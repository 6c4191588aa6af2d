package dev.refundfence.app.support;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.startup.DatabaseStartup;
import dev.refundfence.app.stripe.StripeAccount;
import dev.refundfence.client.Acceptance;
import dev.refundfence.client.HttpRefundClient;
import dev.refundfence.client.NewPayment;
import dev.refundfence.client.NewRefund;
import dev.refundfence.client.NoAnswerException;
import dev.refundfence.client.RefundClient;
import dev.refundfence.core.Money;
import dev.refundfence.fake.FakeAdyen;
import dev.refundfence.fake.FakeStripe;
import dev.refundfence.services.Folders;
import dev.refundfence.services.MysqlNode;
import dev.refundfence.services.Progress;
import dev.refundfence.services.Router;
import dev.refundfence.services.SchemaAccess;
import dev.refundfence.services.Stack;
import dev.refundfence.services.StackPlan;
import dev.refundfence.services.TemporalCluster;
import dev.refundfence.services.TemporalServer;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.temporal.api.common.v1.WorkflowExecution;
import io.temporal.api.workflowservice.v1.DeleteWorkflowExecutionRequest;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The application behind a router, and a Stripe that forgets each key at once. Each refund has a payment of the same name, which would
 * cover it three times.
 */
public final class FailoverScene implements AutoCloseable {
    public static final long AMOUNT = 1_500;

    private static final Duration PATIENCE = Duration.ofMinutes(4);

    public final FakeStripe stripe = new FakeStripe();
    public final Router router;

    /** Two nodes behind {@link #balancer}. Both are null {@link #withDevelopmentTemporal}. */
    public final TemporalCluster temporal;

    public final Router balancer;
    public final SchemaAccess schema;
    public final Stack stack;
    public final RefundClient http;

    private MysqlNode primary;

    public FailoverScene(MysqlNode primary, String... grants) throws IOException {
        this(primary, TemporalCluster.start(Progress.printingTo(System.out), 2), grants, plan -> plan);
    }

    /** On the stack's own Temporal server, which needs no Go and loses its data when it is killed. */
    public static FailoverScene withDevelopmentTemporal(MysqlNode primary) throws IOException {
        return new FailoverScene(primary, null, new String[0], plan -> plan);
    }

    /** The same with Adyen in place of the ledger. Adyen's webhooks reach the application only once the test says so. */
    public static FailoverScene withAdyen(MysqlNode primary, FakeAdyen adyen) throws IOException {
        return new FailoverScene(
                primary, null, new String[0], plan -> plan.withoutLedger().with(adyen.environment("adyen")));
    }

    private FailoverScene(MysqlNode primary, TemporalCluster temporal, String[] grants, UnaryOperator<StackPlan> change)
            throws IOException {
        this.primary = primary;
        router = new Router(primary.port(), Duration.ZERO);
        this.temporal = temporal;
        balancer = temporal == null ? null : new Router(temporal.port(0), Duration.ZERO);
        schema = primary.createSchema("refunds", router.port());
        schema.migrate(DatabaseStartup::migrate);
        primary.executeSql(grants);
        stripe.observeRequestsAndReplies((request, reply) -> stripe.forgetIdempotencyKeys());
        stack = Stack.start(
                Progress.printingTo(System.out),
                StripeAccount.at(stripe, change.apply(StackPlan.temporary(Folders.createTemporary("refunds-failover"))))
                        .with(balancer == null ? Map.of() : Map.of("TEMPORAL_ADDRESS", "127.0.0.1:" + balancer.port()))
                        .with("REFUNDS_DB_URL", schema.url())
                        .with("REFUNDS_DB_USER", schema.user())
                        .with("REFUNDS_DB_PASSWORD", schema.password())
                        .with("REFUNDS_PROVIDERS_STRIPE_CONTRACT_MAX_IN_FLIGHT", "20s")
                        .with("REFUNDS_SWEEP_EVERY", "1s")
                        .with("REFUNDS_ADMISSION_TIMEOUT", "5s"),
                DatabaseStartup::migrate);
        http = new HttpRefundClient(
                URI.create(stack.applicationUrl()),
                stack.caller().caller(),
                stack.caller().secret());
    }

    public MysqlNode primary() {
        return primary;
    }

    public void routeTo(MysqlNode server) {
        primary = server;
        router.routeTo(server.port());
    }

    /**
     * An operator's shell with the variables of docs/how-to/deploy.md and operate.md. This JVM's {@code java} comes first
     * on its PATH, and then these folders.
     */
    public Guide guide(Path folder, Path... programs) {
        String path = Stream.concat(Stream.of(Path.of(System.getProperty("java.home"), "bin")), Stream.of(programs))
                .map(directory -> directory + File.pathSeparator)
                .collect(Collectors.joining());
        return new Guide(
                folder,
                Map.of(
                        "PATH", path + System.getenv("PATH"),
                        "JAVA_TOOL_OPTIONS", stack.applicationVariables().get("JAVA_TOOL_OPTIONS"),
                        "REFUNDS_DB_URL", schema.url(),
                        "REFUNDS_DB_USER", schema.user(),
                        "REFUNDS_DB_PASSWORD", schema.password(),
                        "REFUNDS_DB_MIGRATION_USER", schema.migrationUser(),
                        "REFUNDS_DB_MIGRATION_PASSWORD", schema.migrationPassword(),
                        "REFUNDS_URL", stack.applicationUrl(),
                        "REFUNDS_OPERATOR", stack.operators().first().name(),
                        "REFUNDS_OPERATOR_PASSWORD", stack.operators().first().secret()));
    }

    /** Captures and registers the payments, and returns their names. */
    public List<String> payments(String prefix, int count) {
        List<String> names = IntStream.range(0, count).mapToObj(i -> prefix + i).toList();
        for (String name : names) {
            stripe.capture("pi_" + name, 3 * AMOUNT, "eur");
            register(name);
        }
        return names;
    }

    public void register(String name) {
        await("the registration of " + name, () -> {
            http.register(new NewPayment(name, "stripe", "pi_" + name, new Money(3 * AMOUNT, "EUR")));
            return true;
        });
    }

    /** Repeats the request until it is accepted, as a shop does. */
    public void request(RefundClient client, String name) {
        await("the acceptance of " + name, () -> {
            try {
                Acceptance answer = client.request(new NewRefund(name, name, new Money(AMOUNT, "EUR")));
                boolean isAccepted =
                        answer instanceof Acceptance.Accepted || answer instanceof Acceptance.AlreadyAccepted;
                if (!isAccepted) {
                    System.out.println("the request " + name + " is repeated after " + answer);
                }
                return isAccepted;
            } catch (NoAnswerException away) {
                System.out.println("the request " + name + " is repeated after " + away + ", " + away.getCause());
                return false;
            }
        });
    }

    /** The first value of the query, on the server that the router leads to. */
    public String query(String sql) {
        return Objects.toString(primary.executeSql("USE refunds", sql));
    }

    public void awaitState(List<String> names, String state) {
        String sql = "SELECT COUNT(*) FROM refund_jobs WHERE CONCAT_WS(' ', state, review_reason) = '" + state
                + "' AND operation_key IN ('" + String.join("', '", names) + "')";
        await(state + " for " + names, () -> query(sql).equals("" + names.size()));
    }

    public void awaitPause() {
        await(
                "the pause",
                () -> query("SELECT pause_reason FROM provider_controls WHERE provider = 'stripe'")
                        .equals("database_changed"));
    }

    /** Changes Stripe's controls by the operator API; {@code fields} are JSON members. */
    public void control(String fields) {
        var operators = new OperatorProbe(stack);
        await("the answer to " + fields, () -> {
            String seen = operators.get("/providers/stripe").text("changed_at");
            String version = seen.isEmpty() || fields.contains("\"sends_paused\":true")
                    ? ""
                    : ",\"changed_at\":\"" + seen + "\"";
            return operators
                            .put("/providers/stripe", "{" + fields + version + ",\"reason\":\"a test\"}")
                            .status()
                    == 200;
        });
    }

    public void assertPaid(List<String> names, int times) {
        assertThat(names)
                .allSatisfy(name -> assertThat(stripe.paidOrPendingAmounts("pi_" + name))
                        .as(name)
                        .hasSize(times));
    }

    /** A service that is away counts as "not yet". */
    public void await(String what, BooleanSupplier condition) {
        Instant limit = Instant.now().plus(PATIENCE);
        while (!holds(condition)) {
            assertThat(Instant.now())
                    .withFailMessage(() -> "waited for " + what + "; " + states())
                    .isBefore(limit);
            pause();
        }
    }

    public static void pause() {
        pause(Duration.ofMillis(500));
    }

    /** For the length of an outage, or between two looks. */
    public static void pause(Duration time) {
        long end = System.nanoTime() + time.toNanos();
        while (end - System.nanoTime() > 0) {
            LockSupport.parkNanos(end - System.nanoTime());
        }
    }

    private static boolean holds(BooleanSupplier condition) {
        try {
            return condition.getAsBoolean();
        } catch (NoAnswerException away) {
            return false;
        }
    }

    private String states() {
        return query("SELECT GROUP_CONCAT(CONCAT_WS(' ', operation_key, state, pending_reason)) FROM refund_jobs"
                + " WHERE state <> 'succeeded'");
    }

    /** Makes Temporal forget which database it has seen, as an emptied Temporal does. */
    public void deleteDatabaseRecordInTemporal() {
        var stubs = WorkflowServiceStubs.newServiceStubs(WorkflowServiceStubsOptions.newBuilder()
                .setTarget(stack.applicationVariables().get("TEMPORAL_ADDRESS"))
                .build());
        try {
            for (String id : List.of(
                    TemporalServer.DATABASE_BINDING_WORKFLOW_ID,
                    TemporalServer.DATABASE_BINDING_WORKFLOW_ID + "-adoption")) {
                await("the deletion of " + id, () -> isDeleted(stubs, id));
            }
        } finally {
            stubs.shutdownNow();
        }
    }

    // Temporal deletes in the background.
    private static boolean isDeleted(WorkflowServiceStubs stubs, String workflowId) {
        try {
            var unused = stubs.blockingStub()
                    .deleteWorkflowExecution(DeleteWorkflowExecutionRequest.newBuilder()
                            .setNamespace("default")
                            .setWorkflowExecution(WorkflowExecution.newBuilder().setWorkflowId(workflowId))
                            .build());
            return false;
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() != Status.Code.NOT_FOUND) {
                throw e;
            }
            return true;
        }
    }

    @Override
    public void close() throws IOException {
        stack.close();
        router.close();
        stripe.close();
        if (temporal != null) {
            balancer.close();
            temporal.close();
        }
    }
}
