package dev.refundfence.activity;

import dev.refundfence.workflow.RefundDataConverter;
import dev.refundfence.workflow.contract.RefundActivities;
import io.temporal.activity.ActivityOptions;
import io.temporal.client.WorkflowClientOptions;
import io.temporal.client.WorkflowOptions;
import io.temporal.common.RetryOptions;
import io.temporal.testing.TestEnvironmentOptions;
import io.temporal.testing.TestWorkflowEnvironment;
import io.temporal.worker.Worker;
import io.temporal.workflow.Workflow;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** Lets a test call activities like plain methods. Each call is one attempt, made by a workflow of its own on Temporal's test server. */
final class ActivityCaller implements AutoCloseable {

    private static final String QUEUE = "activities";
    private static final ActivityOptions ONCE = ActivityOptions.newBuilder()
            .setStartToCloseTimeout(Duration.ofMinutes(1))
            .setRetryOptions(RetryOptions.newBuilder().setMaximumAttempts(1).build())
            .build();

    @WorkflowInterface
    public interface Call {
        @WorkflowMethod
        void run(String id);
    }

    private final Map<String, Runnable> calls = new ConcurrentHashMap<>();
    private final TestWorkflowEnvironment temporal =
            TestWorkflowEnvironment.newInstance(TestEnvironmentOptions.newBuilder()
                    .setUseTimeskipping(false)
                    .setWorkflowClientOptions(WorkflowClientOptions.newBuilder()
                            .setDataConverter(RefundDataConverter.create())
                            .build())
                    .build());

    /** Returns a stub, whose methods throw an {@code ActivityFailure} as they do in a workflow. */
    RefundActivities start(RefundActivities implementation) {
        Worker worker = temporal.newWorker(QUEUE);
        worker.registerActivitiesImplementations(implementation);
        worker.registerWorkflowImplementationFactory(
                Call.class, () -> id -> calls.get(id).run());
        temporal.start();
        return (RefundActivities) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {RefundActivities.class},
                (_, method, arguments) -> call(method, arguments));
    }

    private Object call(Method method, Object[] arguments) throws Throwable {
        var call = new FutureTask<>(
                () -> method.invoke(Workflow.newActivityStub(RefundActivities.class, ONCE), arguments));
        String id = UUID.randomUUID().toString();
        calls.put(id, call);
        temporal.getWorkflowClient()
                .newWorkflowStub(
                        Call.class,
                        WorkflowOptions.newBuilder().setTaskQueue(QUEUE).build())
                .run(id);
        try {
            return call.get();
        } catch (ExecutionException e) {
            // Reflection has wrapped the failure once more.
            throw e.getCause().getCause();
        }
    }

    @Override
    public void close() {
        temporal.close();
    }
}
