package dev.refundfence.services;

import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.services.HealthStatusManager;
import io.temporal.api.workflowservice.v1.ExecuteMultiOperationRequest;
import io.temporal.api.workflowservice.v1.RespondWorkflowTaskCompletedRequest;
import io.temporal.api.workflowservice.v1.WorkflowServiceGrpc;
import io.temporal.internal.testservice.TestServicesStarter;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.UUID;

/** Temporal's test server inside this JVM. It runs workflows, but has no UI and cannot list them. */
final class InJvmTemporal implements ServerControl {
    private final int port;
    private Runnable shutdown = () -> {};

    private InJvmTemporal(int port) {
        this.port = port;
    }

    static TemporalServer startAt(int port) {
        InJvmTemporal server = new InJvmTemporal(port);
        server.start();
        return new TemporalServer("127.0.0.1:" + port, null, ServerSource.EMBEDDED, server);
    }

    /** Starts the test server with time skipping off, because our workflows wait for real databases and providers. */
    @Override
    public void start() {
        TestServicesStarter temporal = new TestServicesStarter(true, 0);
        try {
            registerSearchAttributes(temporal);
            Server server = listen(temporal, port);
            shutdown = () -> {
                server.shutdownNow();
                temporal.close();
            };
        } catch (IOException e) {
            temporal.close();
            throw new ServiceMissingException("the Temporal test server cannot listen on port " + port, e);
        }
    }

    /**
     * Registers the search attributes through a temporary port, before the real port opens. After a restart, clients
     * are already calling the real port. If one of them started a workflow with an attribute that is still unknown, the
     * test server (1.38) would keep a run without a history, and that workflow id could never be started again.
     */
    private static void registerSearchAttributes(TestServicesStarter temporal) throws IOException {
        Server temporary = listen(temporal, 0);
        try {
            // A real Temporal server has this attribute built in, but the test server does not.
            new TemporalAdminClient("127.0.0.1:" + temporary.getPort())
                    .registerSearchAttributes("TemporalNamespaceDivision");
        } finally {
            temporary.shutdownNow();
        }
    }

    @Override
    public void kill() {
        stop();
    }

    @Override
    public void stop() {
        shutdown.run();
        shutdown = () -> {};
    }

    /** Like {@code TestServer.createPortBoundServer}, but on the loopback address only. */
    private static Server listen(TestServicesStarter temporal, int port) throws IOException {
        HealthStatusManager health = new HealthStatusManager();
        health.setStatus(WorkflowServiceGrpc.SERVICE_NAME, ServingStatus.SERVING);
        NettyServerBuilder builder = NettyServerBuilder.forAddress(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
                .addService(health.getHealthService())
                .intercept(new BugWorkarounds());
        temporal.getServices().forEach(builder::addService);
        return builder.build().start();
    }

    /** Rewrites requests to work around two bugs of the test server (1.38), which show when a worker is killed. */
    private static final class BugWorkarounds implements ServerInterceptor {

        @Override
        public <Q, A> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
            return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
                @Override
                @SuppressWarnings("unchecked") // A rewritten request has the type of the original.
                public void onMessage(Q request) {
                    super.onMessage((Q) rewritten(request));
                }
            };
        }

        private static Object rewritten(Object request) {
            return switch (request) {
                // A task in a dead worker's sticky queue never times out, so sticky queues are turned off.
                case RespondWorkflowTaskCompletedRequest done ->
                    done.toBuilder().clearStickyAttributes().build();
                // The test server throws a NullPointerException if an update-with-start repeats a request id.
                case ExecuteMultiOperationRequest updateWithStart -> {
                    ExecuteMultiOperationRequest.Builder copy = updateWithStart.toBuilder();
                    copy.getOperationsBuilder(0)
                            .getStartWorkflowBuilder()
                            .setRequestId(UUID.randomUUID().toString());
                    yield copy.build();
                }
                default -> request;
            };
        }
    }
}
