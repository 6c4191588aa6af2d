package dev.refundfence.app.temporal;

import dev.refundfence.workflow.contract.TaskQueues;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.temporal.api.enums.v1.TaskQueueType;
import io.temporal.api.taskqueue.v1.RateLimit;
import io.temporal.api.taskqueue.v1.TaskQueue;
import io.temporal.api.workflowservice.v1.DescribeTaskQueueRequest;
import io.temporal.api.workflowservice.v1.UpdateTaskQueueConfigRequest;
import io.temporal.api.workflowservice.v1.UpdateTaskQueueConfigRequest.RateLimitUpdate;
import io.temporal.serviceclient.WorkflowServiceStubs;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Component;

/**
 * Sets the rate limit of a provider's gate on the Temporal server. It applies across all workers, overrides their own
 * settings, and lasts as long as the server keeps its data. Thread-safe.
 */
@Component
class GateQueues {

    private static final Logger LOG = LoggerFactory.getLogger(GateQueues.class);
    private static final long TIMEOUT_SECONDS = 5;

    private final WorkflowServiceStubs stubs;
    private final String namespace;

    GateQueues(WorkflowServiceStubs stubs, @Value("${spring.temporal.namespace}") String namespace) {
        this.stubs = stubs;
        this.namespace = namespace;
    }

    /**
     * Sets the rate limit if it differs from the current one.
     *
     * @param callsPerSecond zero to leave it to the workers' own setting
     * @param why the reason, shown with the queue in Temporal
     * @return false if the server does not support rate limits, like the embedded one
     * @throws StatusRuntimeException if Temporal is unavailable
     */
    boolean apply(String provider, double callsPerSecond, String why) {
        try {
            if (rate(provider) != (float) callsPerSecond) {
                set(provider, callsPerSecond, why);
                LOG.info(
                        "{} gets {} claims a second from now on",
                        provider,
                        callsPerSecond == 0 ? "its configured" : callsPerSecond);
            }
            return true;
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() == Status.Code.UNIMPLEMENTED) {
                return false;
            }
            throw e;
        }
    }

    /** Returns zero if no rate limit is set. */
    private float rate(String provider) {
        return stubs.blockingStub()
                .withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .describeTaskQueue(DescribeTaskQueueRequest.newBuilder()
                        .setNamespace(namespace)
                        .setTaskQueue(TaskQueue.newBuilder().setName(TaskQueues.gate(provider)))
                        .setTaskQueueType(TaskQueueType.TASK_QUEUE_TYPE_ACTIVITY)
                        .setReportConfig(true)
                        .build())
                .getConfig()
                .getQueueRateLimit()
                .getRateLimit()
                .getRequestsPerSecond();
    }

    private void set(String provider, double callsPerSecond, String why) {
        RateLimitUpdate.Builder update = RateLimitUpdate.newBuilder().setReason(why);
        if (callsPerSecond > 0) {
            update.setRateLimit(RateLimit.newBuilder().setRequestsPerSecond((float) callsPerSecond));
        }
        var unused = stubs.blockingStub()
                .withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .updateTaskQueueConfig(UpdateTaskQueueConfigRequest.newBuilder()
                        .setNamespace(namespace)
                        .setTaskQueue(TaskQueues.gate(provider))
                        .setTaskQueueType(TaskQueueType.TASK_QUEUE_TYPE_ACTIVITY)
                        .setUpdateQueueRateLimit(update)
                        .build());
    }
}
