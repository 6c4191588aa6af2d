package dev.refundfence.app.temporal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import com.google.protobuf.util.Durations;
import dev.refundfence.app.settings.RefundsProperties;
import dev.refundfence.services.TemporalServer;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.Deadline;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.temporal.api.enums.v1.IndexedValueType;
import io.temporal.api.operatorservice.v1.AddSearchAttributesRequest;
import io.temporal.api.operatorservice.v1.OperatorServiceGrpc;
import io.temporal.api.workflowservice.v1.RegisterNamespaceRequest;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowClientOptions;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import io.temporal.testserver.TestServer;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

@Tag("slow")
class TemporalCheckTest {
    @Test
    void startup_check_passes_against_in_memory_temporal_test_server() {
        try (TestServer.InProcessTestServer server = TestServer.createServer(true)) {
            WorkflowServiceStubs stubs = WorkflowServiceStubs.newServiceStubs(WorkflowServiceStubsOptions.newBuilder()
                    .setChannel(server.getChannel())
                    .build());

            assertThatCode(() -> checkOf(stubs, "default").prepareNamespaceOrRejectStart())
                    .doesNotThrowAnyException();
            stubs.shutdownNow();
        }
    }

    @Test
    void old_server_is_rejected_until_its_risk_is_accepted() {
        assertThatThrownBy(() -> ServerVersionCheck.check("1.26.2", accepting("lost-commits")))
                .hasMessageContainingAll("Upgrade it to 1.27", "add old-temporal");
        assertThatCode(() -> {
                    ServerVersionCheck.check("1.26.2", accepting("old-temporal"));
                    ServerVersionCheck.check("1.27.0", accepting(""));
                    ServerVersionCheck.check("", accepting(""));
                })
                .doesNotThrowAnyException();
    }

    private static RefundsProperties accepting(String risk) {
        return new Binder(new MapConfigurationPropertySource(Map.of("refunds.accepted-risks", risk)))
                .bindOrCreate("refunds", RefundsProperties.class);
    }

    @Test
    void calls_to_temporal_get_a_longer_timeout_during_startup() {
        try (TestServer.InProcessTestServer server = TestServer.createServer(true)) {
            NoNamespace calls = new NoNamespace(new ArrayList<>());
            WorkflowServiceStubs stubs = WorkflowServiceStubs.newServiceStubs(WorkflowServiceStubsOptions.newBuilder()
                    .setChannel(server.getChannel())
                    .addGrpcClientInterceptor(calls)
                    .build());
            TemporalCheck check = checkOf(stubs, "default");
            // Loads the classes, so that the two calls that are compared follow each other at once.
            assertThatThrownBy(check::describeNamespace).hasMessageContaining("NOT_FOUND");

            assertThatThrownBy(check::prepareNamespaceOrRejectStart).hasMessageContaining("NOT_FOUND");
            assertThatThrownBy(check::describeNamespace).hasMessageContaining("NOT_FOUND");
            stubs.shutdownNow();

            // With equal timeouts, the earlier call would have the earlier deadline.
            assertThat(calls.deadlines()).hasSize(3);
            assertThat(calls.deadlines().get(1)).isGreaterThan(calls.deadlines().get(2));
        }
    }

    @Test
    void startup_waits_during_outage_but_fails_on_wrong_setting() {
        Queue<Status> failures = new ArrayDeque<>();
        try (TestServer.InProcessTestServer server = TestServer.createServer(true)) {
            WorkflowServiceStubs stubs = WorkflowServiceStubs.newServiceStubs(WorkflowServiceStubsOptions.newBuilder()
                    .setChannel(server.getChannel())
                    .addGrpcClientInterceptor(new FailsFirst(failures))
                    .build());
            TemporalCheck check = checkOf(stubs, "default");

            failures.add(Status.DEADLINE_EXCEEDED);
            failures.add(Status.UNAVAILABLE.withCause(new ConnectException("Connection refused")));
            check.awaitNamespace(Duration.ZERO);
            assertThat(failures).isEmpty();

            failures.add(Status.UNAVAILABLE);
            assertThatThrownBy(() -> check.awaitNamespace(Duration.ZERO)).hasMessageContaining("UNAVAILABLE");

            failures.add(Status.DEADLINE_EXCEEDED);
            Thread.currentThread().interrupt();
            assertThatThrownBy(() -> check.awaitNamespace(Duration.ZERO)).hasMessageContaining("DEADLINE_EXCEEDED");
            assertThat(Thread.interrupted()).isTrue();

            failures.add(Status.UNAVAILABLE.withCause(new UnknownHostException("temporl")));
            assertThatThrownBy(check::prepareNamespaceOrRejectStart)
                    .hasMessageContainingAll("temporl", "TEMPORAL_ADDRESS");

            failures.add(Status.UNAVAILABLE.withCause(new SSLHandshakeException("unknown_ca")));
            assertThatThrownBy(check::prepareNamespaceOrRejectStart)
                    .hasMessageContainingAll("unknown_ca", "TEMPORAL_TLS");
            stubs.shutdownNow();
        }
    }

    private record FailsFirst(Queue<Status> failures) implements ClientInterceptor {
        @Override
        public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
            if (method.getFullMethodName().endsWith("/DescribeNamespace") && !failures.isEmpty()) {
                throw failures.remove().asRuntimeException();
            }
            return next.newCall(method, options);
        }
    }

    private record NoNamespace(List<Deadline> deadlines) implements ClientInterceptor {
        @Override
        public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
            if (method.getFullMethodName().endsWith("/DescribeNamespace")) {
                deadlines.add(Objects.requireNonNull(options.getDeadline()));
                throw Status.NOT_FOUND.asRuntimeException();
            }
            return next.newCall(method, options);
        }
    }

    /** Simulates a loss of data. Temporal rejects runs that set an unknown attribute. */
    @Test
    @Tag("service")
    void missing_search_attributes_are_added_at_runtime() {
        assumeFalse(TemporalServer.shared().isEmbedded(), "needs a real Temporal server");
        WorkflowServiceStubs stubs = WorkflowServiceStubs.newServiceStubs(WorkflowServiceStubsOptions.newBuilder()
                .setTarget(TemporalServer.shared().address())
                .build());
        String namespace = newNamespace(stubs);
        TemporalCheck check = checkOf(stubs, namespace);
        assertThat(check.missingSearchAttributes()).isNotEmpty();
        check.restoreSearchAttributes();
        assertThat(check.missingSearchAttributes()).isEmpty();
        stubs.shutdownNow();
    }

    @ParameterizedTest
    @EnumSource(names = {"PERMISSION_DENIED", "UNIMPLEMENTED"})
    @Tag("service")
    void startup_needs_temporal_admin_api_only_if_search_attributes_are_missing(Status.Code rejection) {
        TemporalServer server = TemporalServer.shared();
        assumeFalse(server.isEmbedded(), "needs a real Temporal server");
        WorkflowServiceStubs stubs = WorkflowServiceStubs.newServiceStubs(WorkflowServiceStubsOptions.newBuilder()
                .setTarget(server.address())
                .setChannelInitializer(channel -> channel.intercept(new NoOperatorService(rejection)))
                .build());

        checkOf(stubs, server.namespace()).prepareNamespaceOrRejectStart();
        assertThatThrownBy(checkOf(stubs, newNamespace(stubs))::prepareNamespaceOrRejectStart)
                .hasMessageContainingAll("--name RefundState --type Keyword", "--name RefundAttempt --type Int");
        assertThatThrownBy(checkOf(stubs, "misspelt")::prepareNamespaceOrRejectStart)
                .hasMessageContaining("namespace create");
        stubs.shutdownNow();
    }

    /** Temporal Cloud needs the header, and a local server ignores it. */
    @Test
    @Tag("service")
    void every_request_that_names_the_namespace_also_has_it_in_a_header() {
        assumeFalse(TemporalServer.shared().isEmbedded(), "needs a real Temporal server");
        Map<String, String> headers = new ConcurrentHashMap<>();
        WorkflowServiceStubs stubs = WorkflowServiceStubs.newServiceStubs(WorkflowServiceStubsOptions.newBuilder()
                .setTarget(TemporalServer.shared().address())
                .setChannelInitializer(channel -> channel.intercept(new NamespaceHeaders(headers)))
                .build());
        String namespace = newNamespace(stubs);

        checkOf(stubs, namespace).prepareNamespaceOrRejectStart();
        stubs.shutdownNow();

        assertThat(headers)
                .containsEntry("DescribeNamespace", namespace)
                .containsEntry("ListSearchAttributes", namespace)
                .containsEntry("AddSearchAttributes", namespace)
                .containsEntry("GetSystemInfo", "null");
    }

    private record NamespaceHeaders(Map<String, String> byMethod) implements ClientInterceptor {
        @Override
        public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
            return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
                @Override
                public void start(Listener<A> listener, Metadata headers) {
                    var header = Metadata.Key.of("temporal-namespace", Metadata.ASCII_STRING_MARSHALLER);
                    byMethod.put(method.getBareMethodName(), String.valueOf(headers.get(header)));
                    super.start(listener, headers);
                }
            };
        }
    }

    @Test
    @Tag("service")
    void namespace_without_room_for_our_attributes_gets_advice_instead_of_commands() {
        assumeFalse(TemporalServer.shared().isEmbedded(), "needs a real Temporal server");
        WorkflowServiceStubs stubs = WorkflowServiceStubs.newServiceStubs(WorkflowServiceStubsOptions.newBuilder()
                .setTarget(TemporalServer.shared().address())
                .build());
        String namespace = newNamespace(stubs);
        var unused = OperatorServiceGrpc.newBlockingStub(stubs.getRawChannel())
                .addSearchAttributes(AddSearchAttributesRequest.newBuilder()
                        .setNamespace(namespace)
                        .putSearchAttributes("OrderTotal", IndexedValueType.INDEXED_VALUE_TYPE_INT)
                        .build());

        assertThatThrownBy(checkOf(stubs, namespace)::prepareNamespaceOrRejectStart)
                .hasMessageContainingAll("has no room", "3 search attributes of type Int", "create a namespace")
                .hasMessageNotContaining("search-attribute create");
        stubs.shutdownNow();
    }

    static TemporalCheck checkOf(WorkflowServiceStubs stubs, String namespace) {
        return new TemporalCheck(WorkflowClient.newInstance(
                stubs,
                WorkflowClientOptions.newBuilder().setNamespace(namespace).build()));
    }

    private record NoOperatorService(Status.Code rejection) implements ClientInterceptor {
        @Override
        public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
            if (method.getFullMethodName().contains("OperatorService")) {
                throw rejection.toStatus().asRuntimeException();
            }
            return next.newCall(method, options);
        }
    }

    private static String newNamespace(WorkflowServiceStubs stubs) {
        String namespace = "empty-" + UUID.randomUUID();
        var unused = stubs.blockingStub()
                .registerNamespace(RegisterNamespaceRequest.newBuilder()
                        .setNamespace(namespace)
                        .setWorkflowExecutionRetentionPeriod(Durations.fromDays(1))
                        .build());
        return namespace;
    }
}
