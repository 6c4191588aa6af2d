package dev.refundfence.app.temporal;

import static dev.refundfence.app.support.DeskScene.atStripe;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.refundfence.app.intake.IntakeClient;
import dev.refundfence.app.startup.DatabaseStartup;
import dev.refundfence.app.stripe.StripeAccount;
import dev.refundfence.app.support.DeskBrowser;
import dev.refundfence.app.support.Guide;
import dev.refundfence.app.support.InJvmApplication;
import dev.refundfence.app.support.Shop;
import dev.refundfence.core.Money;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.fake.FakeProvider;
import dev.refundfence.fake.FakeStripe;
import dev.refundfence.services.Progress;
import dev.refundfence.services.Stack;
import dev.refundfence.services.StackPlan;
import dev.refundfence.services.Waits;
import dev.refundfence.workflow.contract.RefundRequest;
import dev.refundfence.workflow.contract.RefundResult;
import dev.refundfence.workflow.contract.RefundSearchAttributes;
import dev.refundfence.workflow.contract.RefundStarts;
import dev.refundfence.workflow.contract.TaskQueues;
import io.temporal.api.common.v1.WorkflowExecution;
import io.temporal.api.enums.v1.WorkflowExecutionStatus;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowStub;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * What a run's first screen in Temporal's UI shows, and what its buttons do (docs/how-to/temporal-ui.md). The class has its own stack,
 * because the shared one ends a hanging send and the wait after a lost response before a browser could show them.
 */
@Tag("service")
@Tag("long")
@Tag("desk")
@Timeout(120)
class TemporalUiIT {

    private static final String PAUSED = "Waiting to send (paused";

    @TempDir
    private static Path folder;

    private static FakeStripe stripe;
    private static Stack stack;
    private static ConfigurableApplicationContext application;
    private static Shop shop;

    private static TemporalUi ui;

    @BeforeAll
    static void start() throws IOException {
        DeskBrowser.assumeInstalled();
        stripe = new FakeStripe();
        stack = Stack.startWithoutApplication(
                Progress.printingTo(System.out),
                StripeAccount.at(stripe, StackPlan.temporary(folder))
                        .withoutLedger()
                        .with("REFUNDS_PROVIDERS_STRIPE_READ_TIMEOUT", "20s")
                        .with("REFUNDS_PROVIDERS_STRIPE_CONTRACT_VISIBILITY_DELAY", "5m")
                        .with("REFUNDS_ADMISSION_TIMEOUT", "5s"),
                DatabaseStartup::migrate);
        application = InJvmApplication.start(stack.applicationVariables());
        shop = Shop.at(stack, "shop");
        assumeTrue(stack.temporal().uiUrl().isPresent(), "the embedded Temporal server has no UI");
        ui = new TemporalUi(stack.temporal().uiUrl().orElseThrow());
    }

    @AfterAll
    static void stop() throws Exception {
        // A skipped class has started only some of them.
        for (AutoCloseable part : Arrays.asList(ui, shop, application, stack, stripe)) {
            if (part != null) {
                part.close();
            }
        }
    }

    @AfterEach
    void resumeSends() {
        shop.allowSendsTo("stripe", true);
    }

    @Test
    void temporal_ui_shows_provider_call_that_hangs() {
        var received = new CompletableFuture<Void>();
        var respond = new CompletableFuture<Void>();
        stripe.beforeRefunding(payment -> {
            if (payment.equals(atStripe("RMA-1"))) {
                received.complete(null);
                respond.join();
            }
        });
        try {
            startRefund("RMA-1");
            Waits.await().until(received::isDone);

            ui.open(workflowId("RMA-1"))
                    .assertShows("30.00 EUR for order-RMA-1 at stripe, attempt 1")
                    .saveScreenshot("hanging-send");
            assertThat(run("RMA-1").describe().getRawDescription().getPendingActivitiesList())
                    .extracting(activity -> activity.getActivityType().getName())
                    .containsExactly("send");
        } finally {
            respond.complete(null);
        }
        assertPaidOnce("RMA-1");
        ui.open(workflowId("RMA-1"))
                .assertShows("30.00 EUR was refunded at stripe")
                .saveScreenshot("paid");
    }

    @Test
    void temporal_ui_shows_when_it_is_too_late_to_cancel() {
        stripe.injectFaults(atStripe("RMA-2"), FakeProvider.Fault.RESPONSE_IS_LOST);
        WorkflowExecution first = startRefund("RMA-2");
        awaitWaitingFor("RMA-2", "provider");
        ui.open(workflowId("RMA-2"))
                .assertShows("30.00 EUR for order-RMA-2 at stripe, attempt 1", "Next: reconcile", "outcome unknown")
                .saveScreenshot("lost-response");

        ui.requestCancellation();

        awaitRunAfter(first, "RMA-2");
        awaitWaitingFor("RMA-2", "provider");
        ui.assertShows(RefundStarts.TOO_LATE_TO_CANCEL).saveScreenshot("too-late");
        ui.open(workflowId("RMA-2")).assertShows("Too late to cancel", "Next: reconcile");
        makeDue("RMA-2");
        assertPaidOnce("RMA-2");
    }

    @Test
    void temporal_ui_shows_refund_waiting_for_manual_review() {
        stripe.rejectNext(atStripe("RMA-7"), "\"code\":\"account_invalid\"");
        startRefund("RMA-7");
        awaitWaitingFor("RMA-7", "review_fix_and_resend");

        ui.open(workflowId("RMA-7"))
                .assertShows("30.00 EUR for order-RMA-7 at stripe, attempt 1", "Needs review", "account_invalid")
                .saveScreenshot("review");
        assertThat(amountsPaid("RMA-7")).isEmpty();
        try (DeskBrowser desk = logInAtDesk()) {
            assertThat(desk.open(deskPage("RMA-7")).pictureAs("desk-stuck").page.content())
                    .contains("/namespaces/default/workflows/refund%2Fshop%2FRMA-7");
        }
    }

    @Test
    void desk_does_not_link_to_workflow_that_has_not_started() {
        shop.allowSendsTo("stripe", false);
        registerPayment("RMA-3");
        http().refund("RMA-3", "order-RMA-3", 3_000, "EUR");

        try (DeskBrowser desk = logInAtDesk()) {
            assertThat(desk.open(deskPage("RMA-3")).page.content())
                    .contains("order-RMA-3")
                    .doesNotContain("/workflows/");
        }
    }

    @Test
    void queued_refund_can_be_cancelled_from_the_temporal_ui() {
        shop.allowSendsTo("stripe", false);
        startRefund("RMA-4");
        awaitWaitingFor("RMA-4", "paused");

        ui.open(workflowId("RMA-4")).assertShows(PAUSED).requestCancellation();

        shop.await(
                "a cancelled run",
                "RMA-4",
                () -> run("RMA-4").describe().getStatus()
                        == WorkflowExecutionStatus.WORKFLOW_EXECUTION_STATUS_CANCELED);
        ui.open(workflowId("RMA-4")).assertShows("Canceled", "cancel", PAUSED).saveScreenshot("cancelled");
        assertThat(auditLog("RMA-4")).containsExactly("cancel_refund by Temporal user");

        shop.allowSendsTo("stripe", true);
        startRun("RMA-4");
        assertThat(run("RMA-4").getResult(RefundResult.class).state()).isEqualTo("cancelled");
        assertThat(amountsPaid("RMA-4")).isEmpty();
    }

    @Test
    void terminating_workflow_does_not_stop_refund() {
        shop.allowSendsTo("stripe", false);
        WorkflowExecution first = startRefund("RMA-5");
        awaitWaitingFor("RMA-5", "paused");

        ui.open(workflowId("RMA-5")).terminate();

        Instant terminated = Instant.now();
        awaitRunAfter(first, "RMA-5");
        System.out.println("A new run started " + Duration.between(terminated, Instant.now()) + " after Terminate");
        awaitWaitingFor("RMA-5", "paused");
        ui.open(workflowId("RMA-5"))
                .assertShows("Only Request Cancellation stops a refund", PAUSED)
                .saveScreenshot("after-terminate");
        shop.allowSendsTo("stripe", true);
        assertPaidOnce("RMA-5");
    }

    @Test
    void failed_workflow_can_be_retried_from_the_temporal_ui() throws IOException {
        String input = Guide.block("start-a-workflow", "{\"caller\": \"shop\", \"operationKey\": \"RMA-102");
        ui.startWorkflow(workflowId("RMA-102"), input);
        ui.open(workflowId("RMA-102")).assertShows("Failed", "This request did not create a refund");
        WorkflowExecution rejected = run("RMA-102").describe().getExecution();
        registerPayment("4711");

        ui.resetToFirstWorkflowTask();

        awaitRunAfter(rejected, "RMA-102");
        assertThat(run("RMA-102").getResult(RefundResult.class).state()).isEqualTo("succeeded");
        assertThat(amountsPaid("4711")).containsExactly(1_000L);
    }

    @Test
    void temporal_ui_reports_a_reused_key_while_its_run_is_open_and_afterward() throws IOException {
        shop.allowSendsTo("stripe", false);
        WorkflowExecution first = startRefund("RMA-6");
        awaitWaitingFor("RMA-6", "paused");
        String otherAmount = Guide.block("start-a-workflow", "{\"caller\": \"shop\", \"operationKey\": \"RMA-102")
                .replace("RMA-102", "RMA-6")
                .replace("order-4711", "order-RMA-6");

        ui.startWorkflow(workflowId("RMA-6"), otherAmount);
        ui.assertShows("already running");

        shop.allowSendsTo("stripe", true);
        assertPaidOnce("RMA-6");
        ui.startWorkflow(workflowId("RMA-6"), otherAmount);
        awaitRunAfter(first, "RMA-6");
        ui.open(workflowId("RMA-6")).assertShows("Failed", "operation_key_conflict");
        assertThat(amountsPaid("RMA-6")).containsExactly(3_000L);
    }

    /** Registers a payment, and starts the workflow that refunds 30.00 EUR of it. */
    private static WorkflowExecution startRefund(String key) {
        registerPayment(key);
        return startRun(key);
    }

    private static WorkflowExecution startRun(String key) {
        WorkflowOptions options = WorkflowOptions.newBuilder()
                .setWorkflowId(workflowId(key))
                .setTaskQueue(TaskQueues.REFUNDS)
                .build();
        return shop.temporal
                .newUntypedWorkflowStub("RefundWorkflow", options)
                .start(RefundRequest.of("shop", key, "order-" + key, 3_000, "EUR"));
    }

    private static void registerPayment(String key) {
        stripe.capture(atStripe(key), 8_400, "eur");
        shop.register(
                "order-" + key,
                new Payment.ProviderRef("stripe", StripeAccount.NAME, atStripe(key)),
                new Money(8_400, "EUR"));
    }

    private static void makeDue(String key) {
        shop.updates
                .sql("UPDATE refund_jobs SET next_run_at = UTC_TIMESTAMP(6), wake_at = NULL WHERE operation_key = ?")
                .param(key)
                .update();
    }

    private static void awaitWaitingFor(String key, String cause) {
        Waits.awaitUntil(
                () -> "a run of " + key + " that waits for " + cause,
                () -> cause.equals(
                        run(key).describe().getTypedSearchAttributes().get(RefundSearchAttributes.WAITS_FOR)));
    }

    private static void awaitRunAfter(WorkflowExecution earlier, String key) {
        Waits.awaitUntil(
                () -> "a new run of " + key,
                () -> !run(key).describe().getExecution().equals(earlier));
    }

    private static void assertPaidOnce(String key) {
        assertThat(run(key).getResult(RefundResult.class).state()).isEqualTo("succeeded");
        assertThat(amountsPaid(key)).containsExactly(3_000L);
    }

    private static List<Long> amountsPaid(String key) {
        return stripe.paidOrPendingAmounts(atStripe(key));
    }

    private static List<String> auditLog(String key) {
        return shop.updates
                .sql("SELECT CONCAT(action, ' by ', operator) FROM operator_actions WHERE operation_key = ?")
                .param(key)
                .query(String.class)
                .list();
    }

    private static IntakeClient http() {
        return IntakeClient.of(stack);
    }

    private static DeskBrowser logInAtDesk() {
        return DeskBrowser.at(stack.applicationUrl()).logIn(stack.operators().first());
    }

    private static String deskPage(String key) {
        return "/desk/refund?caller=shop&key=" + key;
    }

    private static WorkflowStub run(String key) {
        return shop.temporal.newUntypedWorkflowStub(workflowId(key));
    }

    private static String workflowId(String key) {
        return "refund/shop/" + key;
    }
}
