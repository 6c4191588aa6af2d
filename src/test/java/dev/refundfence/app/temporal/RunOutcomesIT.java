package dev.refundfence.app.temporal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.refundfence.app.startup.DatabaseStartup;
import dev.refundfence.app.stripe.StripeAccount;
import dev.refundfence.app.support.Guide;
import dev.refundfence.app.support.InJvmApplication;
import dev.refundfence.app.support.Shop;
import dev.refundfence.core.Money;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.intake.RejectedRequests;
import dev.refundfence.engine.intake.RejectedRequests.RejectedRequest;
import dev.refundfence.fake.FakeStripe;
import dev.refundfence.services.CondaForge;
import dev.refundfence.services.Progress;
import dev.refundfence.services.Stack;
import dev.refundfence.services.StackPlan;
import dev.refundfence.services.TemporalOptions;
import dev.refundfence.services.Waits;
import dev.refundfence.workflow.contract.PaymentRequest;
import dev.refundfence.workflow.contract.RefundRequest;
import dev.refundfence.workflow.contract.RefundResult;
import dev.refundfence.workflow.contract.RefundSearchAttributes;
import dev.refundfence.workflow.contract.RefundView;
import dev.refundfence.workflow.contract.RefundWorkflow.AcceptResult;
import dev.refundfence.workflow.contract.RequestSigner;
import io.temporal.api.enums.v1.WorkflowIdConflictPolicy;
import io.temporal.client.UpdateOptions;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowStub;
import io.temporal.client.WorkflowTargetOptions;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Checks that a run tells its caller what happened at the provider, through outages, cancels and mistakes. The class has its own stack,
 * because it restarts the application, and needs a Temporal server that keeps its data.
 */
@Tag("service")
@Tag("long")
@Tag("shop")
@Timeout(240)
class RunOutcomesIT {

    private static final AtomicInteger TESTS = new AtomicInteger();

    @TempDir
    private static Path folder;

    private static FakeStripe stripe;
    private static Stack stack;
    private static ConfigurableApplicationContext application;
    private static Shop shop;

    private final String key = "T-" + TESTS.incrementAndGet();
    private final String payment = "pi_outcome" + TESTS.get();
    private final String otherPayment = payment + "b";
    private final RefundRequest request = requestFor(payment, 1_000);

    @BeforeAll
    static void start() throws IOException {
        stripe = new FakeStripe();
        StackPlan inMemory = StackPlan.temporary(folder);
        var plan = new StackPlan(folder, inMemory.ports(), TemporalOptions.Storage.FILE_WITH_UI, inMemory.settings());
        stack = Stack.startWithoutApplication(
                Progress.printingTo(System.out),
                StripeAccount.at(stripe, plan)
                        .withoutLedger()
                        .with("REFUNDS_PROVIDERS_STRIPE_CONTRACT_VISIBILITY_DELAY", "5m")
                        .with("REFUNDS_ADMISSION_TIMEOUT", "5s"),
                DatabaseStartup::migrate);
        assumeFalse(stack.temporal().isEmbedded(), "needs a real Temporal server");
        application = InJvmApplication.start(stack.applicationVariables());
        shop = Shop.at(stack, "shop");
    }

    @AfterAll
    static void stop() throws Exception {
        for (AutoCloseable part : Arrays.asList(shop, application, stack, stripe)) {
            if (part != null) {
                part.close();
            }
        }
    }

    @BeforeEach
    void capturePayments() {
        stripe.capture(payment, 8_400, "EUR");
        stripe.capture(otherPayment, 8_400, "EUR");
    }

    @AfterEach
    void endOutages() {
        setStripeDown(false);
        shop.allowSendsTo("stripe", true);
    }

    @Test
    void deploy_guides_request_outlasts_an_outage_and_reports_a_reused_key(@TempDir Path shellFolder) throws Exception {
        Path cli = CondaForge.TEMPORAL
                .findOnPathOrInstall(Progress.printingTo(System.out))
                .orElseGet(() -> abort("Temporal's CLI is not installed"));
        var shell =
                new Guide(shellFolder, Map.of("PATH", cli.getParent() + File.pathSeparator + System.getenv("PATH")));
        String requestRefund = deployGuideCommand("--update-name accept");
        shop.allowSendsTo("stripe", false);
        setStripeDown(true);

        assertThat(shell.run(requestRefund)).contains("provider_unavailable");

        setStripeDown(false);
        // The run has stored the refund without a second request.
        awaitWaitingFor("paused");
        assertThat(shell.run(requestRefund)).contains("already_accepted");
        assertThat(shell.run(requestRefund.replace(payment, otherPayment))).contains("operation_key_conflict");

        shop.allowSendsTo("stripe", true);
        assertThat(shell.run(deployGuideCommand("temporal workflow execute --address")))
                .contains("\"state\":\"succeeded\"");
        assertThat(stripe.paidOrPendingAmounts(payment)).containsExactly(100L);
        assertThat(stripe.paidOrPendingAmounts(otherPayment)).isEmpty();
    }

    /** The commands of docs/how-to/deploy.md that contain this text, for this test's server, key and payment. */
    private String deployGuideCommand(String text) throws IOException {
        return Guide.block("deploy", text)
                .replace("temporal.example:7233", stack.temporal().address())
                .replace(
                        "--namespace refunds", "--namespace " + stack.temporal().namespace())
                .replace("return-1", key)
                .replaceAll("order-1001|pi_…", payment);
    }

    @Test
    void request_outlasts_an_expired_api_key() {
        Map<String, String> expired = new HashMap<>(stack.applicationVariables());
        expired.put("REFUNDS_PROVIDERS_STRIPE_API_KEY", "rk_test_expired");
        application.close();
        application = InJvmApplication.start(expired);
        WorkflowStub run = start(request);
        try {
            awaitWaitingFor("provider_unavailable");
            assertThat(run.query("status", RefundView.class).reason()).contains("rejected the configured credentials");
        } finally {
            whileNoWorkerRuns(() -> {});
        }

        assertPaidOnce(run);
    }

    @Test
    void terminating_a_waiting_request_does_not_undo_its_cancel() {
        setStripeDown(true);
        WorkflowStub run = start(request);
        awaitWaitingFor("provider_unavailable");

        whileNoWorkerRuns(() -> cancelAndTerminate(run));

        Waits.await().until(() -> inbox().isEmpty());
        setStripeDown(false);
        assertCancelled(start(request));
    }

    @Test
    void retry_does_not_undo_the_cancel_of_a_waiting_request() {
        setStripeDown(true);
        WorkflowStub run = start(request);
        awaitWaitingFor("provider_unavailable");

        whileNoWorkerRuns(() -> {
            cancelAndTerminate(run);
            setStripeDown(false);
            start(request);
        });

        assertCancelled(start(request));
    }

    @Test
    void retry_does_not_undo_the_cancel_of_a_request_that_no_worker_has_seen() {
        whileNoWorkerRuns(() -> {
            cancelAndTerminate(start(request));
            start(request);
        });

        assertCancelled(start(request));
    }

    @Test
    void runs_that_lost_no_cancel_of_a_real_request_do_not_block_its_key() {
        whileNoWorkerRuns(() -> {
            start(request).terminate("without a cancel");
            cancelAndTerminate(start(options().setTaskQueue("refund"), request));
            cancelAndTerminate(start(new RequestSigner("w".repeat(32)).sign(request)));
            cancelAndTerminate(start("not a request"));
        });

        assertPaidOnce(start(request));
    }

    @Test
    void conflict_with_a_waiting_request_is_in_the_inbox_at_once_and_outlasts_the_run() {
        setStripeDown(true);
        WorkflowStub run = start(request);
        awaitWaitingFor("provider_unavailable");

        assertThat(accept(requestFor(otherPayment, 4_000)).status()).isEqualTo("conflict");

        var conflict = tuple(RejectedRequests.CONFLICT, otherPayment);
        assertThat(inbox())
                .extracting(RejectedRequest::code, RejectedRequest::paymentId)
                .containsExactly(tuple("provider_unavailable", payment), conflict);
        run.terminate("the run forgets everything");
        setStripeDown(false);
        assertPaidOnce(start(request));
        assertThat(inbox())
                .extracting(RejectedRequest::code, RejectedRequest::paymentId)
                .containsExactly(conflict);
        assertThat(stripe.paidOrPendingAmounts(otherPayment)).isEmpty();
    }

    @Test
    void caller_gets_the_result_of_a_refund_that_is_resumed_while_temporal_is_down() throws Exception {
        WorkflowStub run = startPaused();

        stack.temporal().kill();
        shop.allowSendsTo("stripe", true);
        // Several admissions expire in this time.
        Thread.sleep(Duration.ofSeconds(20));
        stack.temporal().restart();

        assertPaidOnce(run);
    }

    @ParameterizedTest
    @ValueSource(strings = {"the dispatcher", "a repeated request", "a start with only the key"})
    void terminating_a_run_does_not_undo_its_cancel(String nextRunFrom) {
        WorkflowStub run = startPaused();

        whileNoWorkerRuns(() -> {
            cancelAndTerminate(run);
            shop.allowSendsTo("stripe", true);
            switch (nextRunFrom) {
                case "a repeated request" -> start(request);
                case "a start with only the key" -> start(Map.of("caller", "shop", "operationKey", key));
                default -> {}
            }
        });

        Waits.await().until(() -> !List.of("ready", "running").contains(shop.state(key)));
        assertCancelled(start(request));
    }

    @Test
    void start_with_a_wrong_id_is_listed_in_the_inbox() {
        WorkflowStub run = start(options().setWorkflowId("my-refund-" + key), request);

        assertListedUntilCorrected(run, "workflow_id_invalid", new Money(1_000, "EUR"));
    }

    @Test
    void start_with_a_fractional_amount_is_listed_in_the_inbox() {
        WorkflowStub run = start(Map.of(
                "caller",
                "shop",
                "operationKey",
                key,
                "paymentId",
                payment,
                "amountMinor",
                19.99 * 100,
                "currency",
                "EUR"));

        assertListedUntilCorrected(run, "body_invalid", null);
    }

    private void assertListedUntilCorrected(WorkflowStub run, String code, Money amount) {
        assertThatThrownBy(() -> resultOf(run)).cause().hasFieldOrPropertyWithValue("type", code);
        assertThat(inbox())
                .extracting(RejectedRequest::code, RejectedRequest::paymentId, RejectedRequest::amount)
                .containsExactly(tuple(code, payment, amount));
        assertThat(stripe.paidOrPendingAmounts(payment)).isEmpty();

        assertPaidOnce(start(request));
        assertThat(inbox()).isEmpty();
    }

    private RefundRequest requestFor(String paymentId, long amountMinor) {
        return RefundRequest.of("shop", key, paymentId, amountMinor, "EUR")
                .withPayment(new PaymentRequest("stripe", null, paymentId, null, null, null, null));
    }

    private WorkflowStub startPaused() {
        shop.register(payment, new Payment.ProviderRef("stripe", StripeAccount.NAME, payment), new Money(8_400, "EUR"));
        shop.allowSendsTo("stripe", false);
        WorkflowStub run = start(request);
        awaitWaitingFor("paused");
        return run;
    }

    private WorkflowOptions.Builder options() {
        return WorkflowOptions.newBuilder()
                .setTaskQueue("refunds")
                .setWorkflowId("refund/shop/" + key)
                .setWorkflowIdConflictPolicy(WorkflowIdConflictPolicy.WORKFLOW_ID_CONFLICT_POLICY_USE_EXISTING);
    }

    private WorkflowStub start(Object input) {
        return start(options(), input);
    }

    /** The stub is for this run only, and not for a replacement. */
    private static WorkflowStub start(WorkflowOptions.Builder options, Object input) {
        var run = shop.temporal
                .newUntypedWorkflowStub("RefundWorkflow", options.build())
                .start(input);
        return shop.temporal.newUntypedWorkflowStub(
                WorkflowTargetOptions.newBuilder().setWorkflowExecution(run).build());
    }

    private AcceptResult accept(RefundRequest input) {
        var update = UpdateOptions.newBuilder(AcceptResult.class)
                .setUpdateName("accept")
                .build();
        return shop.temporal
                .newUntypedWorkflowStub("RefundWorkflow", options().build())
                .executeUpdateWithStart(update, new Object[] {input}, new Object[] {input});
    }

    private static void cancelAndTerminate(WorkflowStub run) {
        run.cancel();
        run.terminate("the cancel seems to hang");
    }

    private static void whileNoWorkerRuns(Runnable action) {
        application.close();
        try {
            action.run();
        } finally {
            application = InJvmApplication.start(stack.applicationVariables());
        }
    }

    private static void setStripeDown(boolean isDown) {
        stripe.failAtGateway(_ -> isDown);
    }

    private void awaitWaitingFor(String cause) {
        WorkflowStub newest = shop.temporal.newUntypedWorkflowStub("refund/shop/" + key);
        Waits.awaitUntil(
                () -> "a run of " + key + " that waits for " + cause,
                () -> cause.equals(newest.describe().getTypedSearchAttributes().get(RefundSearchAttributes.WAITS_FOR)));
    }

    private List<RejectedRequest> inbox() {
        return application.getBean(RejectedRequests.class).list(Scope.ALL, "shop", "", key, 0);
    }

    private void assertPaidOnce(WorkflowStub run) {
        assertThat(resultOf(run).state()).isEqualTo("succeeded");
        assertThat(stripe.paidOrPendingAmounts(payment)).containsExactly(1_000L);
    }

    private void assertCancelled(WorkflowStub run) {
        assertThat(resultOf(run).state()).isEqualTo("cancelled");
        assertThat(stripe.paidOrPendingAmounts(payment)).isEmpty();
    }

    private static RefundResult resultOf(WorkflowStub run) {
        try {
            return run.getResult(2, TimeUnit.MINUTES, RefundResult.class);
        } catch (TimeoutException e) {
            throw new AssertionError("the run did not end", e);
        }
    }
}
