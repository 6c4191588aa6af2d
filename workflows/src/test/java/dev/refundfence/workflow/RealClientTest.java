package dev.refundfence.workflow;

import static dev.refundfence.workflow.Given.accepted;
import static dev.refundfence.workflow.Given.alreadyAccepted;
import static dev.refundfence.workflow.Given.applied;
import static dev.refundfence.workflow.Given.claimed;
import static dev.refundfence.workflow.Given.completed;
import static dev.refundfence.workflow.Given.heard;
import static dev.refundfence.workflow.Given.succeeded;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.refundfence.refund.CancelAnswer;
import dev.refundfence.refund.NextAction;
import dev.refundfence.refund.ProviderOutcome;
import dev.refundfence.services.Ports;
import dev.refundfence.services.TemporalServer;
import dev.refundfence.workflow.contract.Acceptance;
import dev.refundfence.workflow.contract.Cancellation;
import dev.refundfence.workflow.contract.RefundOrder;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.temporal.api.common.v1.WorkflowExecution;
import io.temporal.api.workflowservice.v1.DeleteWorkflowExecutionRequest;
import io.temporal.api.workflowservice.v1.DescribeWorkflowExecutionRequest;
import io.temporal.api.workflowservice.v1.WorkflowServiceGrpc.WorkflowServiceBlockingStub;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What only a real Temporal server does to an order service's client: it forgets, it closes runs while they are asked, it is away. */
@Tag("service")
class RealClientTest {

    private static final Duration LONG = Duration.ofSeconds(30);
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(100);

    private final Script script = new Script();

    private static RefundOrder order(String key, long amountMinor) {
        return RefundOrder.of("real-shop", key, "pay-1001", amountMinor, "EUR");
    }

    @Test
    void of_two_hundred_identical_requests_at_once_one_is_the_first_and_one_send_is_made() throws Exception {
        assumeFalse(TemporalServer.shared().isEmbedded(), "needs the temporal CLI on the PATH");
        paid();
        try (RealStage stage = RealStage.with(script)) {
            Callable<Acceptance> request = () -> stage.refunds().request(order("many", 1250));
            List<Acceptance> answers = atOnce(Collections.nCopies(200, request));
            assertThat(answers)
                    .filteredOn(new Acceptance.Accepted()::equals)
                    .as("the first")
                    .hasSize(1);
            assertThat(answers)
                    .filteredOn(new Acceptance.AlreadyAccepted("ready")::equals)
                    .as("replays")
                    .hasSize(199);
            assertThat(stage.refunds().await("real-shop", "many", LONG).state()).isEqualTo("succeeded");
        }
        assertThat(script.steps()).containsOnlyOnce("accept").containsOnlyOnce("send");
    }

    @Test
    void requests_that_meet_runs_which_are_just_closing_are_all_answered() throws Exception {
        int requests = 60;
        script.on(
                "accept",
                Collections.nCopies(10 * requests, alreadyAccepted(succeeded(1)))
                        .toArray());
        try (RealStage stage = RealStage.with(script)) {
            // Each with another meaning, so that each is a question of its own to a run that ends as soon as it is
            // answered.
            List<Callable<Acceptance>> all = IntStream.rangeClosed(1, requests)
                    .<Callable<Acceptance>>mapToObj(
                            amount -> () -> stage.refunds().request(order("closing", amount)))
                    .toList();
            assertThat(atOnce(all)).hasSize(requests).containsOnly(new Acceptance.AlreadyAccepted("succeeded"));
        }
    }

    @Test
    void a_refund_that_temporal_has_forgotten_is_answered_from_the_database() throws Exception {
        assumeFalse(TemporalServer.shared().isEmbedded(), "needs the temporal CLI on the PATH");
        List<String> keys = List.of("awaited", "looked-at", "cancelled", "asked-again");
        script.on(
                        "accept",
                        Collections.nCopies(5, alreadyAccepted(succeeded(1))).toArray())
                .on("cancel", new CancelAnswer.Closed(succeeded(1)));
        try (RealStage stage = RealStage.with(script)) {
            keys.forEach(key -> stage.refunds().request(order(key, 1250)));
            // Deleted as by the end of its retention, which the server takes half a minute for, however many there are.
            keys.forEach(key -> isKnown(stage, service -> service.deleteWorkflowExecution(delete(key))));
            keys.forEach(key -> {
                while (isKnown(stage, service -> service.describeWorkflowExecution(describe(key)))) {
                    LockSupport.parkNanos(BETWEEN_LOOKS.toNanos());
                }
            });

            assertThat(stage.refunds().await("real-shop", "awaited", LONG).state())
                    .isEqualTo("succeeded");
            assertThat(stage.refunds().status("real-shop", "looked-at").state()).isEqualTo("succeeded");
            assertThat(stage.refunds().cancel("real-shop", "cancelled"))
                    .isEqualTo(new Cancellation.Closed("succeeded"));
            assertThat(stage.refunds().request(order("asked-again", 1250)))
                    .isEqualTo(new Acceptance.AlreadyAccepted("succeeded"));
        }
        assertThat(script.steps().stream().filter("accept"::equals)).hasSize(5);
    }

    @Test
    void a_request_that_is_made_while_temporal_is_away_is_answered_when_it_is_back() throws Exception {
        script.on("accept", alreadyAccepted(succeeded(1)));
        int port = Ports.free();
        // Started beforehand: a client that has never reached a server gives up after a few seconds.
        try (TemporalServer back = TemporalServer.inJvm(0);
                RealStage shop = RealStage.at("127.0.0.1:" + port, script)) {
            var request = Beside.start(() -> shop.refunds().request(order("away", 1250)))
                    .isIn("executeMultiOperation");
            try (Door door = Door.open(port, back.address());
                    RealStage workers = RealStage.at(door.address(), script)) {
                workers.startWorkers();
                assertThat(request.answer()).isEqualTo(new Acceptance.AlreadyAccepted("succeeded"));
            }
        }
    }

    private void paid() {
        script.on("accept", accepted())
                .on("gate", claimed(NextAction.SEND, 1))
                .on("send", heard(new ProviderOutcome.Succeeded("re_1")))
                .on("decide", completed())
                .on("complete", applied(succeeded(1)));
    }

    private static <T> List<T> atOnce(List<Callable<T>> calls) throws InterruptedException {
        try (ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor()) {
            return callers.invokeAll(calls).stream().map(Future::resultNow).toList();
        }
    }

    private static DeleteWorkflowExecutionRequest delete(String key) {
        return DeleteWorkflowExecutionRequest.newBuilder()
                .setNamespace("default")
                .setWorkflowExecution(run(key))
                .build();
    }

    private static DescribeWorkflowExecutionRequest describe(String key) {
        return DescribeWorkflowExecutionRequest.newBuilder()
                .setNamespace("default")
                .setExecution(run(key))
                .build();
    }

    private static WorkflowExecution run(String key) {
        return WorkflowExecution.newBuilder()
                .setWorkflowId("refund/real-shop/" + key)
                .build();
    }

    private static boolean isKnown(RealStage stage, Consumer<WorkflowServiceBlockingStub> call) {
        try {
            call.accept(stage.client().getWorkflowServiceStubs().blockingStub());
            return true;
        } catch (StatusRuntimeException e) {
            assertThat(e.getStatus().getCode()).isEqualTo(Status.Code.NOT_FOUND);
            return false;
        }
    }
}
