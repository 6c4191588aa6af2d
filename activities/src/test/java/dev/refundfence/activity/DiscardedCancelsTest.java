package dev.refundfence.activity;

import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.core.Caller;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.workflow.contract.TaskQueues;
import dev.refundfence.workflow.contract.WorkflowIds;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowOptions;
import io.temporal.failure.ApplicationFailure;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import io.temporal.testing.TestEnvironmentOptions;
import io.temporal.testing.TestWorkflowEnvironment;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests a new request on a Temporal server that does not list its earlier runs. RunOutcomesIT tests the cancels themselves. */
@Tag("service")
class DiscardedCancelsTest {
    private static final Duration BACKLOG = Duration.ofHours(1);

    @AutoClose
    private static final StoreFixture STORE = StoreFixture.shared();

    @ParameterizedTest
    @EnumSource(names = {"UNIMPLEMENTED", "INVALID_ARGUMENT", "PERMISSION_DENIED"})
    void server_that_cannot_list_runs_does_not_delay_a_request(Status.Code failure) {
        assertThatNoException().isThrownBy(() -> check(failure, BACKLOG, 1));
    }

    @Test
    void busy_server_does_not_delay_a_fresh_run() {
        assertThatNoException().isThrownBy(() -> check(Status.Code.RESOURCE_EXHAUSTED, Duration.ZERO, 1));
    }

    @Test
    void backlog_waits_for_a_busy_server_but_not_for_good() {
        assertThatThrownBy(() -> check(Status.Code.RESOURCE_EXHAUSTED, BACKLOG, 9))
                .isInstanceOf(ApplicationFailure.class)
                .hasFieldOrPropertyWithValue("nonRetryable", false);
        assertThatNoException().isThrownBy(() -> check(Status.Code.RESOURCE_EXHAUSTED, BACKLOG, 10));
    }

    private static void check(Status.Code listFailure, Duration ageOfRun, int attempt) {
        var key = new RefundKey(
                new Caller("shop"), new OperationKey(UUID.randomUUID().toString()));
        try (var temporal = TestWorkflowEnvironment.newInstance(TestEnvironmentOptions.newBuilder()
                .setUseTimeskipping(false)
                .setInitialTime(Instant.now().minus(ageOfRun))
                .build())) {
            var client = WorkflowClient.newInstance(
                    WorkflowServiceStubs.newServiceStubs(WorkflowServiceStubsOptions.newBuilder()
                            .setChannel(temporal.getWorkflowServiceStubs().getRawChannel())
                            .addGrpcClientInterceptor(new FailingLists(listFailure))
                            .build()));
            var options = WorkflowOptions.newBuilder()
                    .setTaskQueue(TaskQueues.REFUNDS)
                    .setWorkflowId(WorkflowIds.forRefund(key))
                    .build();
            String runId = client.newUntypedWorkflowStub("RefundWorkflow", options)
                    .start()
                    .getRunId();
            new DiscardedCancels(client, new WorkflowCancels(STORE.engine.refunds))
                    .applyBeforeStoring(key, runId, attempt, WorkflowRequestsTest.requests(STORE.engine, true));
        }
    }

    private record FailingLists(Status.Code code) implements ClientInterceptor {
        @Override
        public <Q, R> ClientCall<Q, R> interceptCall(MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
            if (method.getFullMethodName().endsWith("/ListWorkflowExecutions")) {
                throw code.toStatus().asRuntimeException();
            }
            return next.newCall(method, options);
        }
    }
}
