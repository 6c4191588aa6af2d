package dev.refundfence.app.temporal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.refundfence.app.intake.IntakeClient;
import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.app.support.Shop;
import dev.refundfence.services.Stack;
import dev.refundfence.workflow.contract.RefundRequest;
import dev.refundfence.workflow.contract.RefundResult;
import io.temporal.api.workflowservice.v1.ResetWorkflowExecutionRequest;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowStub;
import io.temporal.client.WorkflowTargetOptions;
import io.temporal.failure.TerminatedFailure;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Starts the workflow in the plain way, and makes the mistakes that docs/how-to/start-a-workflow.md describes. */
@EndToEndTest
@Timeout(300)
class StartWorkflowIT {

    private static final Stack STACK = SharedStack.STACK;
    private static final String CALLER = "shop";
    private static final String GUIDE_PAYMENT = "order-4711";
    private static final String REFUNDED = "10.00 EUR was refunded at ledger";

    // The id of a run's first WorkflowTaskCompleted event.
    private static final long FIRST_WORKFLOW_TASK = 4;

    @AutoClose
    private static final Shop SHOP = Shop.at(STACK, CALLER);

    @BeforeAll
    static void capturePayment() {
        SHOP.capture(GUIDE_PAYMENT, 8_400, "EUR");
    }

    @Test
    void starting_a_workflow_again_returns_the_original_result() {
        SHOP.capture("repeated", 8_400, "EUR");

        RefundResult result = resultOf(start(request("repeated")));

        assertThat(result.message()).isEqualTo(REFUNDED);
        assertThat(resultOf(start(request("repeated")))).isEqualTo(result);
        assertThatThrownBy(() -> resultOf(start(RefundRequest.of(CALLER, "repeated", "repeated", 2_000, "EUR"))))
                .cause()
                .hasFieldOrPropertyWithValue("type", "operation_key_conflict");
        assertThat(SHOP.movedAtLedger("repeated")).containsExactly(1_000L);
    }

    @Test
    @Tag("slow")
    void http_request_rescues_a_refund_that_is_stuck_on_the_wrong_task_queue() {
        assumeRealTemporal();
        SHOP.capture("misspelled", 8_400, "TWD");
        WorkflowStub stuck =
                start(SHOP.temporal, "refund", RefundRequest.of(CALLER, "misspelled", "misspelled", 1_000, "TWD"));
        var http = IntakeClient.of(STACK);

        assertThat(http.refund("misspelled", "misspelled", 1_000).status()).isEqualTo(201);

        assertThatThrownBy(() -> resultOf(stuck)).hasCauseInstanceOf(TerminatedFailure.class);
        SHOP.awaitState("misspelled", "succeeded");
        assertThat(SHOP.movedAtLedger("misspelled")).containsExactly(1_000L);
    }

    @Test
    void failed_workflow_can_be_retried_after_its_missing_payment_is_registered() {
        assumeRealTemporal();
        WorkflowStub rejected = start(request("registered-late"));
        assertThatThrownBy(() -> resultOf(rejected)).cause().hasFieldOrPropertyWithValue("type", "payment_unknown");
        SHOP.capture("registered-late", 8_400, "EUR");

        assertThat(resultOf(reset(rejected)).message()).isEqualTo(REFUNDED);
        assertThat(resultOf(reset(rejected)).message()).isEqualTo(REFUNDED);

        assertThat(SHOP.movedAtLedger("registered-late")).containsExactly(1_000L);
    }

    private static RefundRequest request(String keyAndPayment) {
        return RefundRequest.of(CALLER, keyAndPayment, keyAndPayment, 1_000, "EUR");
    }

    private static WorkflowStub start(RefundRequest request) {
        return start(SHOP.temporal, "refunds", request);
    }

    private static WorkflowStub start(WorkflowClient client, String taskQueue, RefundRequest request) {
        WorkflowStub run = client.newUntypedWorkflowStub(
                "RefundWorkflow",
                WorkflowOptions.newBuilder()
                        .setTaskQueue(taskQueue)
                        .setWorkflowId("refund/" + request.caller() + "/" + request.operationKey())
                        .build());
        run.start(request);
        return run;
    }

    private static WorkflowStub reset(WorkflowStub run) {
        String newRunId = SHOP.temporal
                .getWorkflowServiceStubs()
                .blockingStub()
                .resetWorkflowExecution(ResetWorkflowExecutionRequest.newBuilder()
                        .setNamespace(STACK.temporal().namespace())
                        .setWorkflowExecution(run.getExecution())
                        .setWorkflowTaskFinishEventId(FIRST_WORKFLOW_TASK)
                        .setRequestId(UUID.randomUUID().toString())
                        .build())
                .getRunId();
        return SHOP.temporal.newUntypedWorkflowStub(WorkflowTargetOptions.newBuilder()
                .setWorkflowId(run.getExecution().getWorkflowId())
                .setRunId(newRunId)
                .build());
    }

    private static RefundResult resultOf(WorkflowStub run) {
        return run.getResult(RefundResult.class);
    }

    private static void assumeRealTemporal() {
        assumeFalse(STACK.temporal().isEmbedded(), "needs a real Temporal server");
    }
}
