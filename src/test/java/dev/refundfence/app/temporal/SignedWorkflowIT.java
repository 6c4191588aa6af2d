package dev.refundfence.app.temporal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.refundfence.app.startup.DatabaseStartup;
import dev.refundfence.app.stripe.StripeAccount;
import dev.refundfence.app.support.Guide;
import dev.refundfence.app.support.InJvmApplication;
import dev.refundfence.app.support.Shop;
import dev.refundfence.fake.FakeStripe;
import dev.refundfence.services.Processes;
import dev.refundfence.services.Progress;
import dev.refundfence.services.Stack;
import dev.refundfence.services.StackPlan;
import dev.refundfence.workflow.contract.PaymentRequest;
import dev.refundfence.workflow.contract.RefundRequest;
import dev.refundfence.workflow.contract.RefundResult;
import dev.refundfence.workflow.contract.RequestSigner;
import dev.refundfence.workflow.contract.StoredRefundInput;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowStub;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.assertj.core.api.AbstractThrowableAssert;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ConfigurableApplicationContext;
import tools.jackson.databind.json.JsonMapper;

/** What a user of the Temporal namespace can do with {@code refunds.workflow-authentication=signature}. */
@Tag("service")
@Tag("slow")
@Timeout(300)
class SignedWorkflowIT {

    private static final String CALLER = "shop";
    private static final AtomicInteger TESTS = new AtomicInteger();

    @TempDir
    private static Path folder;

    private static FakeStripe stripe;
    private static Stack stack;
    private static ConfigurableApplicationContext application;
    private static Shop shop;
    private static RequestSigner signer;

    private final String key = "return-" + TESTS.incrementAndGet();
    private final String payment = "pi_signed" + TESTS.get();
    private final RefundRequest request = RefundRequest.of(CALLER, key, payment, 1_000, "EUR")
            .withPayment(PaymentRequest.of("stripe", payment, 8_400, "EUR"));

    @BeforeAll
    static void start() throws IOException {
        stripe = new FakeStripe();
        stack = Stack.startWithoutApplication(
                Progress.printingTo(System.out),
                StripeAccount.at(stripe, StackPlan.temporary(folder))
                        .withoutLedger()
                        .with("REFUNDS_WORKFLOW_AUTHENTICATION", "signature"),
                DatabaseStartup::migrate);
        application = InJvmApplication.start(stack.applicationVariables());
        shop = Shop.at(stack, CALLER);
        signer = new RequestSigner(stack.caller().secret());
    }

    @AfterAll
    static void stop() {
        shop.close();
        application.close();
        stack.close();
        stripe.close();
    }

    @BeforeEach
    void capturePayment() {
        stripe.capture(payment, 8_400, "EUR");
    }

    @Test
    void request_rejected_as_unsigned_succeeds_when_resent_with_signature() {
        assertRejected(request, "signature_missing");

        assertThat(run(signer.sign(request)).state()).isEqualTo("succeeded");
        assertThat(stripe.paidOrPendingAmounts(payment)).containsExactly(1_000L);
    }

    @Test
    void forged_workflow_input_creates_no_refund() {
        var forged = new StoredRefundInput(CALLER, key, "10.00 EUR of " + payment);

        assertRejected(forged, "not_found");
        assertRejected(withField(request, "note", forged.note()), "signature_missing");
    }

    @Test
    void documented_python_signature_is_accepted() throws Exception {
        assumeTrue(Processes.findOnPath("python3").isPresent(), "there is no python3 on the PATH");

        Map<?, ?> signed = signWithPython(withField(request, "reason", "Größe \"M\" 退貨"));

        assertThat(run(signed).state()).isEqualTo("succeeded");
        assertThat(stripe.paidOrPendingAmounts(payment)).containsExactly(1_000L);
    }

    private static Map<?, ?> signWithPython(Object input) throws Exception {
        Files.writeString(folder.resolve("request.json"), json(input));
        Files.writeString(folder.resolve("sign.py"), Guide.block("start-a-workflow", "def sign") + """
                import os
                print(json.dumps(sign(json.load(open("request.json", encoding="utf-8")), os.environ["SECRET"])))
                """);
        String signed = new Guide(folder, Map.of("SECRET", stack.caller().secret())).run("python3 sign.py");
        return JsonMapper.shared().readValue(signed, Map.class);
    }

    private AbstractThrowableAssert<?, ?> assertRejected(Object input, String code) {
        var failure = assertThatThrownBy(() -> run(input)).cause();
        failure.hasFieldOrPropertyWithValue("type", code);
        assertThat(shop.storedRefunds(key)).isZero();
        assertThat(stripe.paidOrPendingAmounts(payment)).isEmpty();
        return failure;
    }

    private RefundResult run(Object input) {
        WorkflowStub run = shop.temporal.newUntypedWorkflowStub(
                "RefundWorkflow",
                WorkflowOptions.newBuilder()
                        .setTaskQueue("refunds")
                        .setWorkflowId("refund/shop/" + key)
                        .build());
        run.start(input);
        return run.getResult(RefundResult.class);
    }

    private static Map<Object, Object> withField(RefundRequest request, String name, Object value) {
        Map<?, ?> fields = JsonMapper.shared().readValue(json(request), Map.class);
        Map<Object, Object> changed = new HashMap<>(fields);
        changed.put(name, value);
        return changed;
    }

    private static String json(Object value) {
        return JsonMapper.shared().writeValueAsString(value);
    }
}
