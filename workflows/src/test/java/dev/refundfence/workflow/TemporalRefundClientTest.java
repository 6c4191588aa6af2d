package dev.refundfence.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.refundfence.client.Acceptance;
import dev.refundfence.client.CredentialsRejectedException;
import dev.refundfence.client.NewRefund;
import dev.refundfence.client.NoResponseException;
import dev.refundfence.client.RefundClient;
import dev.refundfence.core.Money;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.refund.RejectionCode;
import dev.refundfence.services.TemporalServer;
import dev.refundfence.workflow.contract.RefundRequest;
import dev.refundfence.workflow.contract.RequestSigner;
import dev.refundfence.workflow.contract.TemporalRefundClient;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowClientOptions;
import io.temporal.common.converter.ByteArrayPayloadConverter;
import io.temporal.common.converter.DefaultDataConverter;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import io.temporal.testing.TestWorkflowEnvironment;
import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("service")
@Timeout(90)
class TemporalRefundClientTest {
    private static final String SECRET = "s".repeat(32);
    private static final URI UNUSED_HTTP_ADDRESS = URI.create("https://refunds.example");

    private final FakeActivities activities = new FakeActivities();
    private final TestRefund refund = new TestRefund(activities);
    private final RefundClient client = newClient(refund.client);
    private final NewRefund request = new NewRefund(refund.key, "pay-1", Statuses.AMOUNT);

    @Test
    void signs_and_encrypts_the_request() {
        assertThat(client.request(request.withReason("for Miller", Map.of()))).isEqualTo(new Acceptance.Accepted());

        var signer = new RequestSigner(SECRET);
        RefundRequest received = activities.requests.getFirst();
        assertThat(received.toString()).doesNotContain("Miller", SECRET);
        assertThat(signer.decrypt(received).orElseThrow())
                .matches(signer::hasSigned)
                .extracting(RefundRequest::reason)
                .isEqualTo("for Miller");
        assertThat(refund.awaitResult().operationKey()).isEqualTo(refund.key);
    }

    @Test
    void request_works_even_if_temporal_client_has_custom_data_converter() {
        var noJson = WorkflowClientOptions.newBuilder()
                .setDataConverter(new DefaultDataConverter(new ByteArrayPayloadConverter()))
                .build();

        assertThat(newClient(WorkflowClient.newInstance(TestServer.connection(), noJson))
                        .request(request))
                .isEqualTo(new Acceptance.Accepted());
    }

    @Test
    void reports_conflict_when_operation_key_is_reused() {
        activities.returnOnce("accept", new IntakeResult.Conflict("operation_key: already used for another refund"));

        assertThat(client.request(request)).isInstanceOf(Acceptance.Conflict.class);
    }

    @Test
    void client_throws_an_exception_if_its_signature_is_rejected() {
        activities.returnOnce("accept", new IntakeResult.Rejected(RejectionCode.SIGNATURE_INVALID, "signature: wrong"));

        assertThatThrownBy(() -> client.request(request)).isInstanceOf(CredentialsRejectedException.class);
    }

    @Test
    void concurrent_identical_requests_are_accepted_once() throws Exception {
        activities.store(Statuses.queued());

        assertThat(requestConcurrently(Collections.nCopies(50, request), 50))
                .containsOnlyOnce(new Acceptance.Accepted())
                .containsOnly(new Acceptance.Accepted(), new Acceptance.AlreadyAccepted());
    }

    @Test
    void request_succeeds_even_if_it_arrives_just_as_the_workflow_completes() throws Exception {
        assumeFalse(TemporalServer.shared().isEmbedded(), "needs a real Temporal server");
        activities.store(Statuses.succeeded(Statuses.AMOUNT));
        activities.requests.add(refund.request);
        // The amounts differ, so each request is a separate update. Each run completes as soon as its update returns.
        List<NewRefund> requests = IntStream.rangeClosed(1, 30)
                .mapToObj(amount -> new NewRefund(refund.key, "pay-1", new Money(amount, "EUR")))
                .toList();

        assertThat(requestConcurrently(requests, 6)).containsOnly(new Acceptance.AlreadyAccepted());
    }

    @ParameterizedTest
    @CsvSource({
        "GetSystemInfo, DEADLINE_EXCEEDED",
        "ExecuteMultiOperation, UNAVAILABLE",
        "ExecuteMultiOperation, FAILED_PRECONDITION"
    })
    void retries_failed_call_to_temporal(String rpc, Status.Code code) {
        var hasFailed = new AtomicBoolean();
        var failsOnce = new ClientInterceptor() {
            @Override
            public <Q, R> ClientCall<Q, R> interceptCall(
                    MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
                if (rpc.equals(method.getBareMethodName()) && !hasFailed.getAndSet(true)) {
                    throw code.toStatus().asRuntimeException();
                }
                return next.newCall(method, options);
            }
        };
        WorkflowServiceStubs connection = WorkflowServiceStubs.newServiceStubs(WorkflowServiceStubsOptions.newBuilder()
                .setTarget(TemporalServer.shared().address())
                .addGrpcClientInterceptor(failsOnce)
                .build());
        try {
            assertThat(newClient(WorkflowClient.newInstance(connection)).request(request))
                    .isEqualTo(new Acceptance.Accepted());
            assertThat(hasFailed).isTrue();
        } finally {
            connection.shutdownNow();
        }
    }

    @Test
    void times_out_without_a_worker() {
        try (TestWorkflowEnvironment noWorker = TestServer.newEnvironment()) {
            var impatient = new TemporalRefundClient(
                    noWorker.getWorkflowClient(),
                    UNUSED_HTTP_ADDRESS,
                    "shop",
                    SECRET,
                    Duration.ofMillis(300),
                    HttpClient.newHttpClient());

            assertThatThrownBy(() -> impatient.request(request))
                    .isInstanceOf(NoResponseException.class)
                    .hasCauseInstanceOf(TimeoutException.class)
                    .hasMessageContaining("no refund worker responded");
        }
    }

    @Test
    void error_includes_unreachable_address() {
        WorkflowServiceStubs nowhere = WorkflowServiceStubs.newServiceStubs(WorkflowServiceStubsOptions.newBuilder()
                .setTarget("127.0.0.1:1")
                .build());
        try {
            var lost = new TemporalRefundClient(
                    WorkflowClient.newInstance(nowhere),
                    UNUSED_HTTP_ADDRESS,
                    "shop",
                    SECRET,
                    Duration.ofMillis(300),
                    HttpClient.newHttpClient());

            assertThatThrownBy(() -> lost.request(request)).hasMessageContaining("127.0.0.1:1 is unreachable");
        } finally {
            nowhere.shutdownNow();
        }
    }

    private List<Acceptance> requestConcurrently(List<NewRefund> requests, int threads) throws Exception {
        try (ExecutorService callers = Executors.newFixedThreadPool(threads)) {
            List<Future<Acceptance>> responses = requests.stream()
                    .map(next -> callers.submit(() -> client.request(next)))
                    .toList();
            List<Acceptance> results = new ArrayList<>();
            for (Future<Acceptance> response : responses) {
                results.add(response.get());
            }
            return results;
        }
    }

    private static RefundClient newClient(WorkflowClient temporal) {
        return new TemporalRefundClient(temporal, UNUSED_HTTP_ADDRESS, "shop", SECRET);
    }
}
