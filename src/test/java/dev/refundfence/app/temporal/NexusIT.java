package dev.refundfence.app.temporal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import com.google.protobuf.Duration;
import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.app.support.Shop;
import dev.refundfence.client.CredentialsRefusedException;
import dev.refundfence.client.NewPayment;
import dev.refundfence.client.NewRefund;
import dev.refundfence.client.Refund;
import dev.refundfence.core.Money;
import dev.refundfence.workflow.contract.NexusRefundClient;
import dev.refundfence.workflow.contract.TaskQueues;
import io.temporal.api.nexus.v1.EndpointSpec;
import io.temporal.api.nexus.v1.EndpointTarget;
import io.temporal.api.operatorservice.v1.CreateNexusEndpointRequest;
import io.temporal.api.operatorservice.v1.OperatorServiceGrpc;
import io.temporal.api.workflowservice.v1.RegisterNamespaceRequest;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowClientOptions;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowStub;
import io.temporal.worker.WorkerFactory;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A workflow in another namespace refunds through the Nexus service. */
@EndToEndTest
@Tag("slow")
public class NexusIT {

    private static final String CALLER = "nexus";

    @AutoClose
    private final Shop shop = Shop.at(SharedStack.STACK, CALLER);

    @WorkflowInterface
    public interface TakeBack {
        /** Returns the result of each call. */
        @WorkflowMethod
        String run(String endpoint);
    }

    public static final class TakeBackImpl implements TakeBack {
        @Override
        public String run(String endpoint) {
            var refunds = new NexusRefundClient(endpoint, CALLER, SharedStack.SECRET + CALLER);
            List<Object> heard = new ArrayList<>();
            // The refund that is kept carries the whole capture, and would not fit without it.
            var payment = new NewPayment("far", "ledger", "wallet-far/far", new Money(9_000, "EUR"));
            heard.add(refunds.register(new NewPayment("far", "ledger", "wallet-far/far", new Money(1_000, "EUR"))));
            heard.add(refunds.request(new NewRefund("undone", "far", new Money(100, "EUR"))));
            heard.add(refunds.status("never").isEmpty());
            try {
                heard.add(new NexusRefundClient(endpoint, CALLER, SharedStack.SECRET + "thief")
                        .request(new NewRefund("undone", "far", new Money(100, "EUR"))));
            } catch (CredentialsRefusedException refused) {
                heard.add("refused");
            }
            try {
                heard.add(refunds.await("undone", java.time.Duration.ofMillis(1)));
            } catch (TimeoutException open) {
                heard.add(refunds.cancel("undone"));
            }
            heard.add(refunds.request(
                    new NewRefund("kept", payment, new Money(3_000, "EUR")).withReason("Miller", Map.of())));
            try {
                Refund refund = refunds.await("kept", java.time.Duration.ofDays(30));
                heard.add(refund.state() + " " + refund.paidAmount() + " "
                        + refund.request().reason());
            } catch (TimeoutException open) {
                heard.add(open);
            }
            return heard.toString();
        }
    }

    @Test
    void it_gets_the_outcome_of_a_refund_that_had_to_wait() throws TimeoutException {
        assumeFalse(SharedStack.STACK.temporal().isEmbedded(), "needs a server with several namespaces");
        String name = "shop-" + UUID.randomUUID();
        WorkflowClient far = namespaceWithEndpoint(name);
        WorkerFactory workers = WorkerFactory.newInstance(far);
        workers.newWorker("returns").registerWorkflowImplementationTypes(TakeBackImpl.class);
        workers.start();
        shop.captureAtLedger("far", 9_000, "EUR");
        WorkflowStub caller = far.newUntypedWorkflowStub(
                "TakeBack",
                WorkflowOptions.newBuilder()
                        .setTaskQueue("returns")
                        .setWorkflowId(name)
                        .build());
        shop.allowSends(false);
        try {
            caller.start(name);
            // Both waits have begun.
            shop.awaitZero(
                    "waits",
                    () -> 2
                            - far.streamHistory(name)
                                    .filter(event -> event.hasNexusOperationStartedEventAttributes())
                                    .count());
            shop.allowSends(true);

            assertThat(caller.getResult(2, TimeUnit.MINUTES, String.class))
                    .isEqualTo(
                            "[Registered[], Accepted[], true, refused, CANCELLED, Accepted[], SUCCEEDED 30.00 EUR null]");
            assertThat(shop.movedAtLedger("far")).containsExactly(3_000L);
            assertThat(shop.refunds().status("kept").orElseThrow().request().reason())
                    .isEqualTo("Miller");
        } finally {
            shop.allowSends(true);
            workers.shutdownNow();
        }
    }

    private WorkflowClient namespaceWithEndpoint(String name) {
        var server = shop.temporal.getWorkflowServiceStubs();
        server.blockingStub()
                .registerNamespace(RegisterNamespaceRequest.newBuilder()
                        .setNamespace(name)
                        .setWorkflowExecutionRetentionPeriod(
                                Duration.newBuilder().setSeconds(86_400))
                        .build());
        var ours = EndpointTarget.Worker.newBuilder()
                .setNamespace(SharedStack.STACK.temporal().namespace())
                .setTaskQueue(TaskQueues.REFUNDS);
        OperatorServiceGrpc.newBlockingStub(server.getRawChannel())
                .createNexusEndpoint(CreateNexusEndpointRequest.newBuilder()
                        .setSpec(EndpointSpec.newBuilder()
                                .setName(name)
                                .setTarget(EndpointTarget.newBuilder().setWorker(ours)))
                        .build());
        return WorkflowClient.newInstance(
                server, WorkflowClientOptions.newBuilder().setNamespace(name).build());
    }
}
