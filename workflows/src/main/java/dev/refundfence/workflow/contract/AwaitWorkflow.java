package dev.refundfence.workflow.contract;

import dev.refundfence.workflow.contract.StatusWorkflow.StatusRequest;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;
import org.jspecify.annotations.Nullable;

/**
 * Waits until a refund has ended ("closed"), by polling its row. It does not wait for the refund's own workflow run, which may be
 * terminated and replaced at any time.
 */
@WorkflowInterface
public interface AwaitWorkflow {

    /**
     * Returns the refund's signed JSON ({@link StatusWorkflow.StatusActivity#summary}) once it is closed or not found, or at the time-out.
     */
    @WorkflowMethod
    @Nullable
    String await(StatusRequest request);
}
