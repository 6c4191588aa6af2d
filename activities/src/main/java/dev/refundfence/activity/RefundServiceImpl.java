package dev.refundfence.activity;

import dev.refundfence.workflow.ClientResults;
import dev.refundfence.workflow.contract.AwaitWorkflow;
import dev.refundfence.workflow.contract.OutcomesWorkflow.OutcomesRequest;
import dev.refundfence.workflow.contract.PaymentRequest;
import dev.refundfence.workflow.contract.PaymentWorkflow.RegisterResult;
import dev.refundfence.workflow.contract.RefundRequest;
import dev.refundfence.workflow.contract.RefundService;
import dev.refundfence.workflow.contract.RefundWorkflow.AcceptResult;
import dev.refundfence.workflow.contract.RefundWorkflow.CancelResult;
import dev.refundfence.workflow.contract.StatusWorkflow.StatusRequest;
import io.nexusrpc.OperationException;
import io.nexusrpc.handler.HandlerException;
import io.nexusrpc.handler.OperationCancelDetails;
import io.nexusrpc.handler.OperationContext;
import io.nexusrpc.handler.OperationHandler;
import io.nexusrpc.handler.OperationImpl;
import io.nexusrpc.handler.OperationStartDetails;
import io.nexusrpc.handler.OperationStartResult;
import io.nexusrpc.handler.ServiceImpl;
import io.temporal.client.WorkflowOptions;
import io.temporal.nexus.Nexus;
import io.temporal.nexus.WorkflowRunOperation;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@link RefundService}. Like the HTTP API, it answers without waiting for the refund to be sent. Its
 * callers are outside our Temporal namespace, so every request needs a signature, even with
 * {@code refunds.allow-unsigned-requests}. Temporal repeats an operation that throws. Thread-safe.
 */
@ServiceImpl(service = RefundService.class)
public record RefundServiceImpl(
        SignedRequestHandler signedRequests,
        PaymentActivityImpl payments,
        StatusActivityImpl statuses,
        OutcomesActivityImpl outcomePages) {

    @OperationImpl
    public OperationHandler<PaymentRequest, RegisterResult> register() {
        return syncRequiringSignature(PaymentRequest::signature, payments::verifyAndRegister);
    }

    @OperationImpl
    public OperationHandler<RefundRequest, AcceptResult> request() {
        return syncRequiringSignature(
                RefundRequest::signature, request -> ClientResults.toClient(signedRequests.acceptIfSigned(request)));
    }

    @OperationImpl
    public OperationHandler<StatusRequest, String> status() {
        return syncRequiringSignature(StatusRequest::signature, statuses::verifyAndRenderSignedStatus);
    }

    @OperationImpl
    public OperationHandler<OutcomesRequest, String> outcomes() {
        return syncRequiringSignature(OutcomesRequest::signature, outcomePages::verifyAndRenderSignedPage);
    }

    @OperationImpl
    public OperationHandler<RefundRequest, CancelResult> cancel() {
        return syncRequiringSignature(
                RefundRequest::signature, request -> ClientResults.toClient(signedRequests.cancel(request)));
    }

    @OperationImpl
    public OperationHandler<StatusRequest, String> await() {
        // Nexus's request id stays the same in retries, so with it in the workflow id a retry starts no second
        // workflow.
        OperationHandler<StatusRequest, String> workflow =
                WorkflowRunOperation.fromWorkflowMethod((context, details, request) -> Nexus.getOperationContext()
                        .getWorkflowClient()
                        .newWorkflowStub(
                                AwaitWorkflow.class,
                                WorkflowOptions.newBuilder()
                                        .setWorkflowId("await/" + details.getRequestId())
                                        .build())::await);
        return new OperationHandler<>() {
            @Override
            public OperationStartResult<String> start(
                    OperationContext context, OperationStartDetails details, @Nullable StatusRequest request)
                    throws OperationException {
                return statuses.hasValidSignature(requireSignature(request, StatusRequest::signature))
                        ? workflow.start(context, details, request)
                        : OperationStartResult.sync(null);
            }

            @Override
            public void cancel(OperationContext context, OperationCancelDetails details) {
                // Cancelling is ignored, and the workflow that awaits the refund ends by itself within a day. A
                // cancellation has no signature, and Temporal's handler would cancel whichever workflow its token
                // names: another caller's wait, or a refund's run.
            }
        };
    }

    private static <T, R> OperationHandler<T, R> syncRequiringSignature(
            Function<T, @Nullable String> signature, Function<T, @Nullable R> operation) {
        return OperationHandler.sync(
                (context, details, request) -> operation.apply(requireSignature(request, signature)));
    }

    /** Refuses a request that has no signature, or is malformed and so arrives as null. The operation itself verifies the signature. */
    private static <T> T requireSignature(@Nullable T request, Function<T, @Nullable String> signature) {
        if (request == null || signature.apply(request) == null) {
            var refusal = new HandlerException(
                    HandlerException.ErrorType.BAD_REQUEST,
                    "the request must be a JSON object with the fields and types of RefundService, and a signature",
                    (Throwable) null);
            // Clear the stack trace, because Temporal would send it to the unauthenticated caller.
            refusal.setStackTrace(new StackTraceElement[0]);
            throw refusal;
        }
        return request;
    }
}
