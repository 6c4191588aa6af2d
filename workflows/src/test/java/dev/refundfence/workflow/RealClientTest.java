package dev.refundfence.workflow;

import static dev.refundfence.workflow.ActivityResults.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.client.Acceptance;
import dev.refundfence.client.Refund.State;
import dev.refundfence.client.RefundClient;
import dev.refundfence.services.Ports;
import dev.refundfence.services.TemporalServer;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.temporal.api.workflowservice.v1.WorkflowServiceGrpc;
import io.temporal.client.WorkflowClient;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The client against a real Temporal server that closes runs during requests, or is unavailable. */
@Tag("service")
@Timeout(60)
@Tag("slow")
class RealClientTest {

    private final Script script = new Script();

    @AutoClose
    private final WorkflowFixture fixture = WorkflowFixture.real(script);

    @Test
    void of_two_hundred_identical_requests_at_once_one_is_the_first_and_one_send_is_made() throws Exception {
        WorkflowFixture.needsRealServer();

        List<Acceptance> answers = atOnce(200, Collections.nCopies(200, fixture::request));

        assertThat(answers)
                .containsOnlyOnce(new Acceptance.Accepted())
                .filteredOn(Acceptance.AlreadyAccepted.class::isInstance)
                .hasSize(199);
        assertThat(fixture.await()).isEqualTo(State.SUCCEEDED);
        assertThat(script.steps()).containsOnlyOnce("send");
    }

    @Test
    void requests_that_meet_runs_which_are_just_closing_are_all_answered() throws Exception {
        script.stored(succeeded(1));
        // Each has another amount, so each is an update of its own to a run that ends as soon as it has answered.
        List<Callable<Acceptance>> all = IntStream.rangeClosed(1, 30)
                .<Callable<Acceptance>>mapToObj(amount -> () -> fixture.refunds.request(fixture.refund(amount)))
                .toList();

        // Fewer than the ten updates at once beyond which the server makes callers back off for seconds.
        assertThat(atOnce(6, all)).hasSameSizeAs(all).containsOnly(new Acceptance.AlreadyAccepted());
    }

    // The server answers so if the dispatcher's signal reaches a run that is just closing, and so fails its task.
    @Test
    void a_request_that_meets_a_failed_workflow_task_is_repeated() {
        AtomicBoolean first = new AtomicBoolean(true);
        ClientInterceptor failsOnce = new ClientInterceptor() {
            @Override
            public <Q, R> ClientCall<Q, R> interceptCall(
                    MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
                if (method.equals(WorkflowServiceGrpc.getExecuteMultiOperationMethod()) && first.getAndSet(false)) {
                    throw Status.FAILED_PRECONDITION.asRuntimeException();
                }
                return next.newCall(method, options);
            }
        };
        WorkflowServiceStubs server = WorkflowServiceStubs.newServiceStubs(WorkflowServiceStubsOptions.newBuilder()
                .setTarget(TemporalServer.shared().address())
                .addGrpcClientInterceptor(failsOnce)
                .build());
        try {
            RefundClient shop = WorkflowFixture.shop(WorkflowClient.newInstance(server, fixture.client.getOptions()));

            assertThat(shop.request(fixture.refund(1250))).isEqualTo(new Acceptance.Accepted());
            assertThat(first).isFalse();
        } finally {
            server.shutdownNow();
        }
    }

    @Test
    void a_request_that_is_made_while_temporal_is_away_is_answered_when_it_is_back() throws Exception {
        int port = Ports.reserveFree();
        WorkflowServiceStubs server = WorkflowFixture.connect("127.0.0.1:" + port);
        RefundClient shop = WorkflowFixture.shop(WorkflowClient.newInstance(server, fixture.client.getOptions()));
        var request =
                BackgroundCall.start(() -> shop.request(fixture.refund(1250))).isIn("isUnreachable");

        TcpProxy proxy = TcpProxy.open(port, TemporalServer.shared().address());
        try (proxy) {
            assertThat(request.answer()).isEqualTo(new Acceptance.Accepted());
        } finally {
            server.shutdownNow();
        }
    }

    @Test
    void a_first_contact_that_outlasts_the_sdks_own_limit_is_repeated() {
        AtomicBoolean first = new AtomicBoolean(true);
        ClientInterceptor slowOnce = new ClientInterceptor() {
            @Override
            public <Q, R> ClientCall<Q, R> interceptCall(
                    MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
                if (first.getAndSet(false)) {
                    while (!options.getDeadline().isExpired()) {
                        LockSupport.parkNanos(options.getDeadline().timeRemaining(TimeUnit.NANOSECONDS));
                    }
                }
                return next.newCall(method, options);
            }
        };
        WorkflowServiceStubs server = WorkflowServiceStubs.newServiceStubs(WorkflowServiceStubsOptions.newBuilder()
                .setTarget(TemporalServer.shared().address())
                .setSystemInfoTimeout(Duration.ofMillis(500))
                .addGrpcClientInterceptor(slowOnce)
                .build());
        try {
            RefundClient shop = WorkflowFixture.shop(WorkflowClient.newInstance(server, fixture.client.getOptions()));
            assertThat(shop.request(fixture.refund(1250))).isEqualTo(new Acceptance.Accepted());
        } finally {
            server.shutdownNow();
        }
    }

    private static List<Acceptance> atOnce(int threads, List<Callable<Acceptance>> calls)
            throws InterruptedException, ExecutionException {
        try (ExecutorService callers =
                Executors.newFixedThreadPool(threads, Thread.ofVirtual().factory())) {
            List<Acceptance> answers = new ArrayList<>();
            for (Future<Acceptance> call : callers.invokeAll(calls)) {
                answers.add(call.get());
            }
            return answers;
        }
    }
}
