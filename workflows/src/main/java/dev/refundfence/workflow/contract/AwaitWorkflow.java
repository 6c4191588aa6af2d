package dev.refundfence.workflow.contract;

import dev.refundfence.workflow.contract.StatusWorkflow.StatusOrder;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;
import org.jspecify.annotations.Nullable;

/** Waits for a refund by reading its row. It is not attached to the refund's own run, which may be terminated and replaced at any time. */
@WorkflowInterface
public interface AwaitWorkflow {

    /** Returns {@link StatusWorkflow.StatusActivity#summary} once the refund is closed or unknown, or the time is over. */
    @WorkflowMethod
    @Nullable
    String await(StatusOrder order);
}
