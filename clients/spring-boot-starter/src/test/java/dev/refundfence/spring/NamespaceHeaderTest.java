package dev.refundfence.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.client.NewRefund;
import dev.refundfence.client.NoResponseException;
import dev.refundfence.client.RefundClient;
import dev.refundfence.core.Money;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowClientOptions;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** Temporal Cloud routes a request by its header {@code temporal-namespace}. A local server ignores the header. */
class NamespaceHeaderTest {
    private static final Metadata.Key<String> NAMESPACE =
            Metadata.Key.of("temporal-namespace", Metadata.ASCII_STRING_MARSHALLER);

    private final List<String> namespaces = new CopyOnWriteArrayList<>();

    @AutoClose
    private final ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());

    // No call leaves the JVM, because the interceptor answers them all.
    @AutoClose("shutdownNow")
    private final WorkflowServiceStubs connection =
            WorkflowServiceStubs.newServiceStubs(WorkflowServiceStubsOptions.newBuilder()
                    .setTarget("localhost:" + server.getLocalPort())
                    .setChannelInitializer(channel -> channel.intercept(new RecordingServer()))
                    .build());

    NamespaceHeaderTest() throws IOException {}

    @Test
    void header_names_the_namespace_of_refund_fence() {
        WorkflowClient own = WorkflowClient.newInstance(
                connection,
                WorkflowClientOptions.newBuilder().setNamespace("shop").build());
        var refund = new NewRefund("r-1", "order-1", new Money(3_000, "EUR"));

        new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(
                        DataSourceAutoConfiguration.class,
                        DataSourceTransactionManagerAutoConfiguration.class,
                        RefundFenceAutoConfiguration.class))
                .withPropertyValues(
                        "refund-fence.outbox.threads=0",
                        "refund-fence.url=http://localhost:" + server.getLocalPort(),
                        "refund-fence.caller=shop",
                        "refund-fence.secret=" + "s".repeat(32),
                        "refund-fence.transport=temporal",
                        "refund-fence.temporal.namespace=refunds")
                .withBean(WorkflowServiceStubs.class, () -> connection)
                .withBean(WorkflowClient.class, () -> own)
                .run(context -> assertThatThrownBy(
                                () -> context.getBean(RefundClient.class).request(refund))
                        .isInstanceOf(NoResponseException.class)
                        .hasStackTraceContaining("the test has no server"));

        assertThat(namespaces).containsOnly("refunds");
    }

    private final class RecordingServer implements ClientInterceptor {
        @Override
        public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
            return new ClientCall<>() {
                @Override
                public void start(Listener<A> listener, Metadata headers) {
                    if (method.getFullMethodName().endsWith("/GetSystemInfo")) {
                        listener.onMessage(method.parseResponse(InputStream.nullInputStream()));
                        listener.onClose(Status.OK, new Metadata());
                    } else {
                        namespaces.add(headers.get(NAMESPACE));
                        listener.onClose(
                                Status.PERMISSION_DENIED.withDescription("the test has no server"), new Metadata());
                    }
                }

                @Override
                public void request(int messages) {}

                @Override
                public void cancel(String message, Throwable cause) {}

                @Override
                public void halfClose() {}

                @Override
                public void sendMessage(Q message) {}
            };
        }
    }
}
