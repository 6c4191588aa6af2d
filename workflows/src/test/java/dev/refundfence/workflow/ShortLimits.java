package dev.refundfence.workflow;

import io.temporal.activity.LocalActivityOptions;
import io.temporal.common.interceptors.WorkerInterceptorBase;
import io.temporal.common.interceptors.WorkflowInboundCallsInterceptor;
import io.temporal.common.interceptors.WorkflowInboundCallsInterceptorBase;
import io.temporal.common.interceptors.WorkflowOutboundCallsInterceptor;
import io.temporal.common.interceptors.WorkflowOutboundCallsInterceptorBase;
import io.temporal.workflow.Workflow;

/** Gives a step a hundredth of its time limit, in the run whose id ends with {@code hanging-} and that step's name. */
final class ShortLimits extends WorkerInterceptorBase {
    @Override
    public WorkflowInboundCallsInterceptor interceptWorkflow(WorkflowInboundCallsInterceptor next) {
        return new WorkflowInboundCallsInterceptorBase(next) {
            @Override
            public void init(WorkflowOutboundCallsInterceptor outbound) {
                super.init(new Outbound(outbound));
            }
        };
    }

    private static final class Outbound extends WorkflowOutboundCallsInterceptorBase {
        Outbound(WorkflowOutboundCallsInterceptor next) {
            super(next);
        }

        @Override
        public <R> LocalActivityOutput<R> executeLocalActivity(LocalActivityInput<R> input) {
            if (!Workflow.getInfo().getWorkflowId().endsWith("hanging-" + input.getActivityName())) {
                return super.executeLocalActivity(input);
            }
            LocalActivityOptions shorter = LocalActivityOptions.newBuilder(input.getOptions())
                    .setStartToCloseTimeout(
                            input.getOptions().getStartToCloseTimeout().dividedBy(100))
                    .build();
            return super.executeLocalActivity(new LocalActivityInput<>(
                    input.getActivityName(),
                    input.getResultClass(),
                    input.getResultType(),
                    input.getArgs(),
                    shorter,
                    input.getHeader()));
        }
    }
}
