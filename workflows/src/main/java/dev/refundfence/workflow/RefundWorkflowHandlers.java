package dev.refundfence.workflow;

import dev.refundfence.workflow.contract.RefundResult;
import dev.refundfence.workflow.contract.RefundView;
import dev.refundfence.workflow.contract.RefundWorkflow;
import dev.refundfence.workflow.contract.RefundWorkflow.AcceptResult;
import io.temporal.workflow.QueryMethod;
import io.temporal.workflow.SignalMethod;
import io.temporal.workflow.UpdateMethod;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;

/**
 * {@link RefundWorkflow} as the workers implement it. The only difference is that a request arrives as an {@link Input}, so that the
 * workflow can list an undecodable request in the inbox before it fails.
 */
@WorkflowInterface
public interface RefundWorkflowHandlers {

    @WorkflowMethod(name = "RefundWorkflow")
    RefundResult run(Input input);

    @UpdateMethod(name = "accept", description = "Stores the request, or returns the state of the existing refund.")
    AcceptResult accept(Input input);

    @SignalMethod(name = "wake", description = "Reads the refund from the database again. Safe to send at any time.")
    void wake();

    @QueryMethod(name = "status", description = "The refund's status, as this run last read it.")
    RefundView status();
}
