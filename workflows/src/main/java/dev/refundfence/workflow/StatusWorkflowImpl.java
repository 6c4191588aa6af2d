package dev.refundfence.workflow;

import dev.refundfence.workflow.contract.StatusWorkflow;
import io.temporal.workflow.Workflow;
import org.jspecify.annotations.Nullable;

/** Reads a refund in one local activity, which is retried while the database is unavailable. */
public final class StatusWorkflowImpl implements StatusWorkflow {

    @Override
    public @Nullable String status(@Nullable StatusRequest request) {
        return request == null
                ? null
                : Workflow.newLocalActivityStub(StatusActivity.class, RefundSteps.localStepOptions("status"))
                        .status(request);
    }
}
