package dev.refundfence.app.recovery;

import static dev.refundfence.app.recovery.Installation.PARTIAL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.refundfence.app.recovery.Installation.TestRefund;
import dev.refundfence.app.support.Guide;
import dev.refundfence.app.support.Http.Response;
import dev.refundfence.client.NewPayment;
import dev.refundfence.client.NewRefund;
import dev.refundfence.client.NoResponseException;
import dev.refundfence.client.Refund;
import dev.refundfence.client.RefundClient;
import dev.refundfence.core.Money;
import dev.refundfence.fake.FakeStripe;
import dev.refundfence.services.CondaForge;
import dev.refundfence.services.MysqlNode;
import dev.refundfence.services.StackCaller;
import dev.refundfence.workflow.contract.TemporalRefundClient;
import dev.refundfence.workflow.parent.RefundStep;
import dev.refundfence.workflow.parent.RefundStep.OnCancel;
import dev.refundfence.workflow.parent.RefundStepOutcome;
import io.temporal.activity.ActivityInterface;
import io.temporal.activity.ActivityOptions;
import io.temporal.api.workflowservice.v1.RegisterNamespaceRequest;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowClientOptions;
import io.temporal.client.WorkflowOptions;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import io.temporal.worker.Worker;
import io.temporal.worker.WorkerFactory;
import io.temporal.workflow.Workflow;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Takes a shop's workflow "return received, refund, email the customer" through everything that can delay a refund. The workflow runs in
 * its own namespace. Each email is compared with what the provider had paid when the email was sent.
 */
@Tag("long")
@Tag("shop")
class ParentWorkflowIT {

    // Longer than the timeout of the client, and than the time for which Temporal's SDK retries a call.
    private static final Duration OUTAGE = Duration.ofSeconds(Integer.getInteger("shop.outage-seconds", 80));
    private static final String SHOP_NAMESPACE = "shop";
    private static final Money AMOUNT = new Money(PARTIAL, "EUR");

    private final Map<String, Email> emailsByReturn = new ConcurrentHashMap<>();
    private volatile boolean isShopCutOff;

    private Servers servers;
    private Installation installation;
    private FakeStripe stripe;
    private Guide shell;
    private WorkflowServiceStubs connection;
    private WorkflowClient refundsNamespace;
    private WorkflowClient shopNamespace;
    private WorkerFactory shopWorkers;

    /** {@code atProvider} has the amounts of the payment's refunds at the time of the email. */
    private record Email(RefundStepOutcome outcome, List<Long> atProvider) {}

    @WorkflowInterface
    public interface ReturnWorkflow {
        @WorkflowMethod
        void returnReceived(NewRefund refund);
    }

    @ActivityInterface
    public interface Mailer {
        void email(String returnId, String paymentId, RefundStepOutcome outcome);
    }

    public static class ReturnWorkflowImpl implements ReturnWorkflow {
        private final Mailer mailer = Workflow.newActivityStub(
                Mailer.class,
                ActivityOptions.newBuilder()
                        .setStartToCloseTimeout(Duration.ofSeconds(10))
                        .build());

        @Override
        public void returnReceived(NewRefund refund) {
            RefundStepOutcome outcome = RefundStep.run(refund, OnCancel.CANCEL_REFUND);
            Workflow.newDetachedCancellationScope(
                            () -> mailer.email(Workflow.getInfo().getWorkflowId(), refund.paymentId(), outcome))
                    .run();
        }
    }

    @BeforeEach
    void start() throws IOException {
        Path mysqldump = CondaForge.MYSQL_CLIENT
                .findOnPathOrInstall(Servers.PROGRESS)
                .orElseGet(() -> abort("there is no mysqldump"));
        servers = new Servers();
        connection = WorkflowServiceStubs.newServiceStubs(WorkflowServiceStubsOptions.newBuilder()
                .setTarget(servers.temporal().address())
                .build());
        var namespace = RegisterNamespaceRequest.newBuilder().setNamespace(SHOP_NAMESPACE);
        namespace
                .getWorkflowExecutionRetentionPeriodBuilder()
                .setSeconds(Duration.ofDays(1).toSeconds());
        var _ = connection.blockingStub().registerNamespace(namespace.build());
        installation = new Installation(servers.first, servers.temporal().address(), Map.of());
        stripe = installation.stripe;
        // A second send must show in the provider's count.
        stripe.violate(FakeStripe.ContractViolation.IGNORES_KEYS);
        shell = installation.shell(mysqldump.getParent());
        refundsNamespace = WorkflowClient.newInstance(connection);
        shopNamespace = WorkflowClient.newInstance(
                connection,
                WorkflowClientOptions.newBuilder().setNamespace(SHOP_NAMESPACE).build());
        startShopWorker();
    }

    private void startShopWorker() {
        StackCaller caller = installation.stack.caller();
        RefundClient client = new TemporalRefundClient(
                refundsNamespace, URI.create(installation.stack.applicationUrl()), caller.caller(), caller.secret());
        Mailer mailer = (returnId, paymentId, outcome) ->
                emailsByReturn.put(returnId, new Email(outcome, stripe.paidOrPendingAmounts(paymentId)));
        shopWorkers = WorkerFactory.newInstance(shopNamespace);
        Worker worker = shopWorkers.newWorker("returns");
        worker.registerWorkflowImplementationTypes(ReturnWorkflowImpl.class);
        worker.registerActivitiesImplementations(RefundStep.activities(unlessCutOff(client)), mailer);
        shopWorkers.start();
    }

    private RefundClient unlessCutOff(RefundClient client) {
        return (RefundClient) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {RefundClient.class}, (_, method, arguments) -> {
                    if (isShopCutOff) {
                        throw new NoResponseException("the test has cut the shop off", null);
                    }
                    try {
                        return method.invoke(client, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    @AfterEach
    void stop() throws IOException {
        if (shopWorkers != null) {
            shopWorkers.shutdownNow();
        }
        if (installation != null) {
            installation.close();
        }
        if (servers != null) {
            connection.shutdownNow();
            servers.close();
        }
    }

    @Test
    @Timeout(1800)
    void parent_reports_only_what_happened() throws Exception {
        pendingRefundAndReusedKey();
        review();
        cancelInTime();
        lateCancel();
        outageOfTemporal();
        outageOfMysql();
        outageOfStripe();
        restoreThatLosesACancelledRefund();
    }

    private void pendingRefundAndReusedKey() throws InterruptedException {
        TestRefund refund = startPendingReturn();
        int events = historyLength(refund);

        TestRefund other = newRefund();
        startReturn(other.id(), new NewRefund(refund.id(), payment(other), new Money(4_000, "EUR")));
        assertEmail("a reused key", other, RefundStepOutcome.KeyReused.class, List.of());
        Thread.sleep(Duration.ofSeconds(5));

        assertThat(historyLength(refund)).isEqualTo(events);
        finishAtStripe(refund);
        assertPaid("a pending refund", refund);
    }

    private void review() {
        TestRefund refund = newRefund();
        installation.register(refund);
        stripe.refundInDashboard(refund.id(), PARTIAL);
        startReturn(refund);
        installation.await("the review", () -> hasState(refund, Refund.State.MANUAL_REVIEW));
        assertThat(emailsByReturn).doesNotContainKey(refund.id());

        // A lookup may change the review between the proposal and the approval.
        installation.await("the decision", () -> {
            Response proposal = installation.operators.propose(StackCaller.NAME, refund.id(), "already_paid", "");
            if (proposal.text("status").equals("awaiting_approval")) {
                installation.operators.answer(proposal, installation.operators.effectOf(proposal));
            }
            return hasState(refund, Refund.State.PAID_ANOTHER_WAY);
        });

        assertEmail("a review", refund, RefundStepOutcome.PaidAnotherWay.class, List.of(PARTIAL));
    }

    private void cancelInTime() {
        installation.operators.pause("stripe");
        TestRefund refund = startReturn(newRefund());
        awaitActivity(refund, "RefundFenceAwaitOutcome");

        shopNamespace.newUntypedWorkflowStub(refund.id()).cancel();

        assertEmail("a cancel in time", refund, RefundStepOutcome.Cancelled.class, List.of());
        installation.operators.resume("stripe");
    }

    private void lateCancel() {
        TestRefund refund = startPendingReturn();

        shopNamespace.newUntypedWorkflowStub(refund.id()).cancel();
        refundsNamespace.newUntypedWorkflowStub("refund/shop/" + refund.id()).cancel();

        awaitActivity(refund, "RefundFenceCancel");
        finishAtStripe(refund);
        assertPaid("a late cancel of the parent and of the refund's run", refund);
    }

    private void outageOfTemporal() throws InterruptedException {
        TestRefund waiting = startPendingReturn();
        TestRefund justStarted = startReturn(newRefund());

        servers.temporal().kill();
        finishAtStripe(waiting);
        Thread.sleep(OUTAGE);
        servers.temporal().restart();

        assertPaid("Temporal down while waiting", waiting);
        assertPaid("Temporal down while requesting", justStarted);
    }

    private void outageOfMysql() throws InterruptedException {
        TestRefund waiting = startPendingReturn();

        servers.first.close();
        TestRefund started = startReturn(newRefund());
        finishAtStripe(waiting);
        Thread.sleep(OUTAGE);
        servers.first.start();

        assertPaid("MySQL down while waiting", waiting);
        assertPaid("MySQL down while requesting", started);
    }

    private void outageOfStripe() throws InterruptedException {
        stripe.failAtGateway(_ -> true);
        TestRefund started = startReturn(newRefund());
        TestRefund withdrawn = startReturn(newRefund());
        Thread.sleep(OUTAGE.dividedBy(2));
        shopNamespace.newUntypedWorkflowStub(withdrawn.id()).cancel();
        Thread.sleep(OUTAGE.dividedBy(2));
        assertThat(emailsByReturn).doesNotContainKey(started.id());
        stripe.failAtGateway(_ -> false);

        assertPaid("Stripe down while requesting", started);
        assertEmail("a cancel while Stripe is down", withdrawn, RefundStepOutcome.Cancelled.class, List.of());
    }

    private void restoreThatLosesACancelledRefund() throws IOException, InterruptedException {
        Files.writeString(
                shell.folder().resolve("admin.cnf"),
                "[client]\nhost=127.0.0.1\nport=%s\nuser=%s\npassword=%s\n"
                        .formatted(servers.first.port(), MysqlNode.USER, servers.first.password()));
        shell.run("cp admin.cnf backup.cnf\n" + Guide.block("restore", "mysqldump"));
        installation.operators.pause("stripe");
        TestRefund refund = startReturn(newRefund());
        awaitActivity(refund, "RefundFenceAwaitOutcome");
        // Otherwise the parent would see the cancel before the restore.
        isShopCutOff = true;
        Thread.sleep(Duration.ofSeconds(1));
        installation.cancel(refund);

        installation.stack.application().stop();
        isShopCutOff = false;
        servers.first.executeSql("DROP DATABASE refunds");
        shell.run(Guide.block("restore", "dump=") + Guide.block("restore", "./refunds verify"));
        installation.stack.application().start();
        shell.run(Guide.block("restore", "--data-lost") + Guide.block("restore", "./refunds resume"));

        assertEmail("a restore that loses a cancelled refund", refund, RefundStepOutcome.Lost.class, List.of());
        assertPaid("a refund after the restore", startReturn(newRefund()));
        assertThat(installation.client.status(refund.id())).isEmpty();
        emailsByReturn.forEach((id, email) -> assertThat(stripe.paidOrPendingAmounts(id))
                .as("what Stripe has paid for %s in the end", id)
                .isEqualTo(email.atProvider()));
    }

    private TestRefund newRefund() {
        return installation.newRefund("stripe", PARTIAL);
    }

    /** Has no captured amount, so Refund Fence needs Stripe to accept the refund. */
    private static NewPayment payment(TestRefund refund) {
        return new NewPayment("stripe", refund.id());
    }

    private TestRefund startReturn(TestRefund refund) {
        startReturn(refund.id(), new NewRefund(refund.id(), payment(refund), AMOUNT));
        return refund;
    }

    private void startReturn(String returnId, NewRefund request) {
        var options = WorkflowOptions.newBuilder().setTaskQueue("returns").setWorkflowId(returnId);
        var _ = shopNamespace
                .newUntypedWorkflowStub("ReturnWorkflow", options.build())
                .start(request);
    }

    private TestRefund startPendingReturn() {
        TestRefund refund = newRefund();
        stripe.setInitialStatus(refund.id(), "pending");
        startReturn(refund);
        installation.await(
                "the send of " + refund,
                () -> !stripe.paidOrPendingAmounts(refund.id()).isEmpty());
        awaitActivity(refund, "RefundFenceAwaitOutcome");
        return refund;
    }

    private void finishAtStripe(TestRefund refund) {
        assertThat(emailsByReturn).doesNotContainKey(refund.id());
        stripe.setStatusOfAllRefunds(refund.id(), "succeeded");
    }

    private boolean hasState(TestRefund refund, Refund.State state) {
        return installation
                .client
                .status(refund.id())
                .filter(stored -> stored.state() == state)
                .isPresent();
    }

    private void awaitActivity(TestRefund refund, String type) {
        installation.await(
                "the activity " + type + " of " + refund,
                () -> shopNamespace
                        .streamHistory(refund.id())
                        .anyMatch(event -> event.getActivityTaskScheduledEventAttributes()
                                .getActivityType()
                                .getName()
                                .equals(type)));
    }

    private int historyLength(TestRefund refund) {
        return shopNamespace.fetchHistory(refund.id()).getEvents().size();
    }

    private void assertPaid(String scenario, TestRefund refund) {
        assertEmail(scenario, refund, RefundStepOutcome.Succeeded.class, List.of(PARTIAL));
        assertThat(emailsByReturn.get(refund.id()).outcome())
                .isEqualTo(new RefundStepOutcome.Succeeded(
                        AMOUNT, stripe.refundIds(refund.id()).getFirst()));
    }

    private void assertEmail(
            String scenario, TestRefund refund, Class<? extends RefundStepOutcome> outcome, List<Long> atProvider) {
        installation.await("the email after " + scenario, () -> emailsByReturn.containsKey(refund.id()));
        Email email = emailsByReturn.get(refund.id());
        System.out.printf("parent: %s: %s; Stripe's refunds: %s%n", scenario, email.outcome(), email.atProvider());

        assertThat(email.outcome()).as(scenario).isInstanceOf(outcome);
        assertThat(email.atProvider()).as(scenario).isEqualTo(atProvider);
    }
}
