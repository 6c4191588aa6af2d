package dev.refundfence.workflow.contract;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.client.NewPayment;
import dev.refundfence.refund.RefusalCode;
import dev.refundfence.workflow.contract.PaymentWorkflow.RegisterResult;
import io.nexusrpc.Operation;
import io.nexusrpc.Service;
import io.nexusrpc.handler.OperationHandler;
import io.nexusrpc.handler.OperationImpl;
import io.nexusrpc.handler.ServiceImpl;
import io.temporal.client.WorkflowOptions;
import io.temporal.testing.TestWorkflowEnvironment;
import io.temporal.worker.Worker;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A caller's workflow could not repeat a registration by failing, because a replay would get the same result. */
@Timeout(60)
public class NexusRegistrationTest {

    @WorkflowInterface
    public interface Checkout {
        @WorkflowMethod
        String run();
    }

    public static final class CheckoutImpl implements Checkout {
        @Override
        public String run() {
            return new NexusRefundClient("refunds", "shop", "s".repeat(32))
                    .register(new NewPayment("stripe", "pi_1"))
                    .toString();
        }
    }

    @Service(name = "refunds")
    public interface Registering {
        @Operation
        RegisterResult register(PaymentRequest request);
    }

    @ServiceImpl(service = Registering.class)
    public static final class DownTwice {
        private final AtomicInteger calls = new AtomicInteger();

        @OperationImpl
        public OperationHandler<PaymentRequest, RegisterResult> register() {
            return OperationHandler.sync((context, details, request) -> calls.incrementAndGet() <= 2
                    ? RegisterResult.refused(RefusalCode.PROVIDER_UNAVAILABLE, "stripe has not answered")
                    : RegisterResult.of(RegisterResult.REGISTERED));
        }
    }

    @Test
    void a_registration_waits_out_an_outage_of_the_provider() {
        try (var temporal = TestWorkflowEnvironment.newInstance()) {
            temporal.createNexusEndpoint("refunds", "shop");
            Worker worker = temporal.newWorker("shop");
            worker.registerWorkflowImplementationTypes(CheckoutImpl.class);
            worker.registerNexusServiceImplementation(new DownTwice());
            temporal.start();

            assertThat(temporal.getWorkflowClient()
                            .newWorkflowStub(
                                    Checkout.class,
                                    WorkflowOptions.newBuilder()
                                            .setTaskQueue("shop")
                                            .build())
                            .run())
                    .isEqualTo("Registered[]");
        }
    }
}
