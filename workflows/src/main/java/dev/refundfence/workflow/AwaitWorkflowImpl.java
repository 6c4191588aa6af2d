package dev.refundfence.workflow;

import dev.refundfence.client.Refund;
import dev.refundfence.workflow.contract.AwaitWorkflow;
import dev.refundfence.workflow.contract.RequestSigner;
import dev.refundfence.workflow.contract.StatusWorkflow.StatusActivity;
import dev.refundfence.workflow.contract.StatusWorkflow.StatusRequest;
import io.temporal.workflow.Workflow;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Polls a refund until it has closed. Each pause is a quarter of the time waited so far, from 1 s to 5 min. */
public final class AwaitWorkflowImpl implements AwaitWorkflow {

    // Ending after a day keeps the workflow's history below two thousand events.
    private static final long MAX_WAIT_MS = Duration.ofDays(1).toMillis();
    private static final long MIN_PAUSE_MS = Duration.ofSeconds(1).toMillis();
    private static final long MAX_PAUSE_MS = Duration.ofMinutes(5).toMillis();

    @Override
    public @Nullable String await(@Nullable StatusRequest request) {
        if (request == null) {
            return null;
        }
        StatusActivity statusActivity =
                Workflow.newLocalActivityStub(StatusActivity.class, RefundSteps.localStepOptions("status"));
        long start = Workflow.currentTimeMillis();
        while (true) {
            String summary = statusActivity.summary(request);
            long waited = Workflow.currentTimeMillis() - start;
            long left = Math.min(Math.max(0, request.waitMs()), MAX_WAIT_MS) - waited;
            String document = summary == null ? "" : RequestSigner.jsonOfSignedAnswer(summary);
            if (document.isEmpty()
                    || left <= 0
                    || Refund.fromJson(document).state().isClosed()) {
                return summary;
            }
            Workflow.sleep(Math.min(left, Math.min(Math.max(MIN_PAUSE_MS, waited / 4), MAX_PAUSE_MS)));
        }
    }
}
