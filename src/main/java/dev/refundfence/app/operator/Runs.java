package dev.refundfence.app.operator;

import dev.refundfence.core.RefundKey;
import dev.refundfence.refund.RefundRequest;
import dev.refundfence.workflow.contract.RefundStarts;
import dev.refundfence.workflow.contract.WorkflowIds;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowNotFoundException;
import org.springframework.stereotype.Component;

/** Lets operators replace a refund's workflow run. The fence makes this safe at any time. Thread-safe. */
@Component
public class Runs {

    private final WorkflowClient client;

    Runs(WorkflowClient client) {
        this.client = client;
    }

    /**
     * Terminates the refund's current run and starts a new one.
     *
     * @param why recorded in the old run's history
     * @return whether there was a run to terminate
     * @throws io.temporal.client.WorkflowServiceException if Temporal is unavailable
     */
    public boolean replace(RefundRequest refund, String why) {
        boolean ended = isTerminated(refund.key(), why);
        RefundStarts.wake(client, refund);
        return ended;
    }

    private boolean isTerminated(RefundKey key, String why) {
        try {
            client.newUntypedWorkflowStub(WorkflowIds.of(key)).terminate(why);
            return true;
        } catch (WorkflowNotFoundException none) {
            return false;
        }
    }
}
