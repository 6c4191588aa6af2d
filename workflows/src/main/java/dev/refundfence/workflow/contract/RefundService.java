package dev.refundfence.workflow.contract;

import dev.refundfence.workflow.contract.OutcomesWorkflow.OutcomesRequest;
import dev.refundfence.workflow.contract.PaymentWorkflow.RegisterResult;
import dev.refundfence.workflow.contract.RefundWorkflow.AcceptResult;
import dev.refundfence.workflow.contract.RefundWorkflow.CancelResult;
import dev.refundfence.workflow.contract.StatusWorkflow.StatusRequest;
import io.nexusrpc.Operation;
import io.nexusrpc.Service;
import org.jspecify.annotations.Nullable;

/**
 * The Nexus service, for callers that are workflows in another namespace. {@link NexusRefundClient} calls it. Every
 * request is signed, and every operation may be repeated.
 */
@Service(name = "refunds")
public interface RefundService {

    /** Registers a payment. */
    @Operation
    RegisterResult register(PaymentRequest request);

    /** Stores a refund, and starts its workflow. */
    @Operation
    AcceptResult request(RefundRequest request);

    /** Returns the refund's signed status: see {@link StatusWorkflow.StatusActivity#summary}. */
    @Operation
    @Nullable
    String status(StatusRequest request);

    /** Returns a signed page of outcomes: see {@link OutcomesWorkflow}. */
    @Operation
    @Nullable
    String outcomes(OutcomesRequest request);

    /** Cancels a refund. The request has only its key and a signature: see {@link RefundRequest#keyOnly}. */
    @Operation
    CancelResult cancel(RefundRequest keyOnlyRequest);

    /**
     * Waits until the refund has closed: see {@link AwaitWorkflow}. A request to cancel this operation is ignored, so call it with the
     * Nexus cancellation type {@code ABANDON}.
     */
    @Operation
    @Nullable
    String await(StatusRequest request);
}
