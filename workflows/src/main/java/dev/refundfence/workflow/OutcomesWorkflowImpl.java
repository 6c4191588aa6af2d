package dev.refundfence.workflow;

import dev.refundfence.workflow.contract.OutcomesWorkflow;
import io.temporal.workflow.Workflow;
import org.jspecify.annotations.Nullable;

/** Reads a page of outcomes in one local activity, which is retried while the database is unavailable. */
public final class OutcomesWorkflowImpl implements OutcomesWorkflow {

    @Override
    public @Nullable String outcomes(@Nullable OutcomesRequest request) {
        return request == null
                ? null
                : Workflow.newLocalActivityStub(OutcomesActivity.class, RefundSteps.localStepOptions("outcomes"))
                        .outcomes(request);
    }
}
