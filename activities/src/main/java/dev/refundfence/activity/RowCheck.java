package dev.refundfence.activity;

import dev.refundfence.refund.Seen;
import dev.refundfence.store.Refunds;
import dev.refundfence.workflow.contract.ClaimActivity;
import dev.refundfence.workflow.contract.FailureTypes;
import dev.refundfence.workflow.contract.RefundActivities;
import dev.refundfence.workflow.contract.WorkflowIds;
import io.temporal.activity.ActivityExecutionContext;
import io.temporal.common.interceptors.ActivityInboundCallsInterceptor;
import io.temporal.common.interceptors.ActivityInboundCallsInterceptorBase;
import io.temporal.common.interceptors.WorkerInterceptorBase;
import io.temporal.failure.ApplicationFailure;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Fails a step whose row is not the refund that its workflow id names. Row numbers mean other refunds after a restore, after lost
 * commits, and when a namespace is handed to another database. The run ends; the sweep starts runs for the refunds that are stored.
 */
public final class RowCheck extends WorkerInterceptorBase {
    private final Refunds refunds;

    /** Over the database of {@code refunds}. Thread-safe. */
    public RowCheck(Refunds refunds) {
        this.refunds = refunds;
    }

    @Override
    public ActivityInboundCallsInterceptor interceptActivity(ActivityInboundCallsInterceptor next) {
        return new ActivityInboundCallsInterceptorBase(next) {
            private String workflowId = "";

            @Override
            public void init(ActivityExecutionContext context) {
                workflowId = context.getInfo().getWorkflowId();
                super.init(context);
            }

            @Override
            public ActivityOutput execute(ActivityInput input) {
                Stream.of(input.getArguments()).forEach(request -> check(workflowId, request));
                return super.execute(input);
            }
        };
    }

    private void check(String workflowId, @Nullable Object request) {
        Long row = row(request);
        if (row == null) {
            return;
        }

        if (!Steps.run(workflowId, "checkRow", () -> refunds.key(row))
                .map(WorkflowIds::of)
                .equals(Optional.of(workflowId))) {
            throw ApplicationFailure.newNonRetryableFailure(
                    "row " + row + " is not " + workflowId
                            + " here: this run began on another database, or before a restore",
                    FailureTypes.WRONG_DATABASE);
        }
    }

    /** Null for a step that names none, and for a call: that begins only under a claim id that stands in this database. */
    private static @Nullable Long row(@Nullable Object request) {
        return switch (request) {
            case ClaimActivity.ClaimRequest r -> r.jobId();
            case RefundActivities.DecideRequest r -> r.fence().jobId();
            case RefundActivities.CompleteRequest r -> r.fence().jobId();
            case RefundActivities.RescheduleRequest r -> r.fence().jobId();
            case RefundActivities.FailRequest r -> r.fence().jobId();
            case RefundActivities.ReviewRequest r -> r.fence().jobId();
            case RefundActivities.DecideVerifyRequest r -> r.claim().fence().jobId();
            case RefundActivities.EndVerifyRequest r -> r.claim().fence().jobId();
            case RefundActivities.AcknowledgeRequest r -> r.seen().jobId();
            case Seen r -> r.jobId();
            case null, default -> null;
        };
    }
}
