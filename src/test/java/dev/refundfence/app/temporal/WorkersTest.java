package dev.refundfence.app.temporal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.activity.RefundActivitiesImpl;
import dev.refundfence.activity.RequestVerifier;
import dev.refundfence.activity.WorkflowCancels;
import dev.refundfence.activity.WorkflowRequests;
import dev.refundfence.app.metrics.RefundScene;
import dev.refundfence.app.startup.SharedTables;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.Engine;
import dev.refundfence.engine.worker.ScriptedGateway;
import dev.refundfence.services.Waits;
import dev.refundfence.workflow.RefundWorkflowImpl;
import dev.refundfence.workflow.contract.RefundResult;
import dev.refundfence.workflow.contract.TaskQueues;
import dev.refundfence.workflow.contract.WorkflowIds;
import io.temporal.worker.Worker;
import io.temporal.worker.WorkerFactory;
import io.temporal.worker.WorkerOptions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The graceful stop of an instance, with the real workflow and database. */
@Tag("service")
@Tag("slow")
@Timeout(120)
class WorkersTest {

    @AutoClose
    private static RealTemporal temporal;

    private final RefundScene scene = new RefundScene();
    private final Engine engine = scene.engine;
    private final ScriptedGateway provider = scene.provider;

    @AutoClose("shutdownNow")
    private final WorkerFactory stopping = newWorkerFactory();

    @AutoClose("shutdownNow")
    private final WorkerFactory successor = newWorkerFactory();

    @BeforeAll
    static void connect() {
        temporal = RealTemporal.connect();
    }

    @Test
    void shutdown_waits_for_provider_call_in_progress() {
        provider.onNextCall(send -> {
            Waits.await().until(stopping::isShutdown);
            return provider.carryOut(send);
        });
        RefundKey key = scene.key(scene.accepted());
        var workers = new Workers(stopping, scene.dispatcher(temporal.client()), engine.providerCall);
        workers.start();
        Waits.await().until(() -> !provider.requests().isEmpty());

        workers.stop();

        assertThat(storedOutcomes()).containsExactly("succeeded");
        successor.start();
        RefundResult result = temporal.client()
                .newUntypedWorkflowStub(WorkflowIds.forRefund(key))
                .getResult(RefundResult.class);
        assertThat(result.state()).isEqualTo("succeeded");
        assertThat(provider.requests()).as("one send, and no lookup").hasSize(1);
    }

    private static List<String> storedOutcomes() {
        return SharedTables.SQL
                .sql("SELECT outcome FROM refund_attempts WHERE called_at IS NOT NULL")
                .query(String.class)
                .list();
    }

    private WorkerFactory newWorkerFactory() {
        WorkerFactory factory = WorkerFactory.newInstance(temporal.client());
        Worker worker = factory.newWorker(
                TaskQueues.REFUNDS,
                WorkerOptions.newBuilder()
                        .setDefaultDeadlockDetectionTimeout(
                                Duration.ofSeconds(10).toMillis())
                        .build());
        worker.registerWorkflowImplementationTypes(RefundWorkflowImpl.class);
        worker.registerActivitiesImplementations(activities());
        return factory;
    }

    private RefundActivitiesImpl activities() {

        return new RefundActivitiesImpl(
                new WorkflowRequests(new RequestVerifier(Map.of(), false), engine.refunds, engine.rejectedRequests),
                new WorkflowCancels(engine.refunds),
                scene.claims,
                scene.admissions,
                scene.balances,
                engine.workerSteps,
                refund -> "/desk");
    }
}
