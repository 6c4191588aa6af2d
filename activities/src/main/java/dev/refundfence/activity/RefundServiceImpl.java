package dev.refundfence.activity;

import dev.refundfence.workflow.ClientResults;
import dev.refundfence.workflow.contract.AwaitWorkflow;
import dev.refundfence.workflow.contract.AwaitWorkflow.AwaitOrder;
import dev.refundfence.workflow.contract.PaymentOrder;
import dev.refundfence.workflow.contract.PaymentWorkflow.RegisterResult;
import dev.refundfence.workflow.contract.RefundOrder;
import dev.refundfence.workflow.contract.RefundService;
import dev.refundfence.workflow.contract.RefundWorkflow.AcceptResult;
import dev.refundfence.workflow.contract.RefundWorkflow.CancelResult;
import dev.refundfence.workflow.contract.StatusWorkflow.StatusOrder;
import io.nexusrpc.handler.HandlerException;
import io.nexusrpc.handler.OperationHandler;
import io.nexusrpc.handler.OperationImpl;
import io.nexusrpc.handler.ServiceImpl;
import io.temporal.client.WorkflowOptions;
import io.temporal.nexus.Nexus;
import io.temporal.nexus.WorkflowRunOperation;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The Nexus service. Like the HTTP API, it waits only for the database. Temporal repeats an operation that throws. Thread-safe. */
@ServiceImpl(service = RefundService.class)
public final class RefundServiceImpl {

    private final OrderSteps orders;
    private final PaymentActivityImpl payments;
    private final StatusActivityImpl statuses;

    public RefundServiceImpl(OrderSteps orders, PaymentActivityImpl payments, StatusActivityImpl statuses) {
        this.orders = orders;
        this.payments = payments;
        this.statuses = statuses;
    }

    /** See {@link RefundService}. */
    @OperationImpl
    public OperationHandler<PaymentOrder, RegisterResult> register() {
        return sync(payments::store);
    }

    /** See {@link RefundService}. */
    @OperationImpl
    public OperationHandler<RefundOrder, AcceptResult> request() {
        return sync(order -> ClientResults.toClient(orders.acceptIfSigned(order)));
    }

    /** See {@link RefundService}. */
    @OperationImpl
    public OperationHandler<StatusOrder, String> status() {
        return sync(statuses::readSummary);
    }

    /** See {@link RefundService}. */
    @OperationImpl
    public OperationHandler<RefundOrder, CancelResult> cancel() {
        return sync(order -> ClientResults.toClient(orders.cancel(order)));
    }

    /** See {@link RefundService}. */
    @OperationImpl
    public OperationHandler<AwaitOrder, String> await() {
        // The request id is the same in each retry, so a retry starts no second run.
        return WorkflowRunOperation.fromWorkflowMethod((context, details, order) -> Nexus.getOperationContext()
                .getWorkflowClient()
                .newWorkflowStub(
                        AwaitWorkflow.class,
                        WorkflowOptions.newBuilder()
                                .setWorkflowId("await/" + details.getRequestId())
                                .build())::await);
    }

    private static <T, R> OperationHandler<T, R> sync(Function<T, @Nullable R> operation) {
        return OperationHandler.sync((context, details, order) -> {
            if (order == null) {
                throw new HandlerException(
                        HandlerException.ErrorType.BAD_REQUEST,
                        new IllegalArgumentException(
                                "the order must be a JSON object with the fields and types of RefundService"));
            }
            return operation.apply(order);
        });
    }
}
