package dev.refundfence.workflow;

import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.refundfence.refund.ValidRefundRequest;
import dev.refundfence.services.Waits;
import dev.refundfence.workflow.contract.RefundRequest;
import dev.refundfence.workflow.contract.RefundRequestValidator;
import dev.refundfence.workflow.contract.RefundResult;
import dev.refundfence.workflow.contract.RefundStarts;
import dev.refundfence.workflow.contract.RefundWorkflow.AcceptResult;
import dev.refundfence.workflow.contract.TaskQueues;
import dev.refundfence.workflow.contract.WorkflowIds;
import io.temporal.api.common.v1.WorkflowExecution;
import io.temporal.api.enums.v1.EventType;
import io.temporal.api.enums.v1.WorkflowIdConflictPolicy;
import io.temporal.api.history.v1.HistoryEvent;
import io.temporal.client.UpdateOptions;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowClientOptions;
import io.temporal.client.WorkflowFailedException;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowStub;
import io.temporal.common.WorkflowExecutionHistory;
import io.temporal.failure.ApplicationFailure;
import io.temporal.serviceclient.WorkflowServiceStubs;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.UUID;

/** Drives one refund workflow in a test, as a caller that uses Temporal's default data converter. */
final class TestRefund {
    final String key = "rma-" + UUID.randomUUID();
    final String workflowId = WorkflowIds.forRefund("shop", key);
    final RefundRequest request = RefundRequest.of("shop", key, "pay-1", 1250, "EUR");
    final WorkflowClient client;

    private WorkflowExecution firstRun;

    TestRefund(FakeActivities activities) {
        this(TestServer.connection(), activities);
    }

    TestRefund(WorkflowServiceStubs connection, FakeActivities activities) {
        this.client = WorkflowClient.newInstance(
                connection,
                WorkflowClientOptions.newBuilder().setIdentity("test").build());
        activities.registerFor(key);
    }

    WorkflowOptions.Builder options() {
        return WorkflowOptions.newBuilder().setTaskQueue(TaskQueues.REFUNDS).setWorkflowId(workflowId);
    }

    private ValidRefundRequest validRequest() {
        return ((RefundRequestValidator.Parsed) RefundRequestValidator.parse(request)).request();
    }

    void start() {
        start(options(), request);
    }

    void start(WorkflowOptions.Builder options, Object... arguments) {
        firstRun =
                client.newUntypedWorkflowStub("RefundWorkflow", options.build()).start(arguments);
    }

    /** Sends the {@code accept} update with update-with-start, which joins the open run if there is one. */
    AcceptResult startWithUpdate(Object input) {
        WorkflowOptions options = options()
                .setWorkflowIdConflictPolicy(WorkflowIdConflictPolicy.WORKFLOW_ID_CONFLICT_POLICY_USE_EXISTING)
                .build();
        WorkflowStub run = client.newUntypedWorkflowStub("RefundWorkflow", options);
        var update = UpdateOptions.newBuilder(AcceptResult.class)
                .setUpdateName("accept")
                .build();
        AcceptResult result = run.executeUpdateWithStart(update, new Object[] {input}, new Object[] {input});
        firstRun = run.getExecution();
        return result;
    }

    WorkflowStub newestRun() {
        return client.newUntypedWorkflowStub(workflowId);
    }

    void wake() {
        // Use signal-with-start, like the dispatcher. A plain signal would fail if the run had just completed.
        RefundStarts.wakeOrStart(client, validRequest());
    }

    void cancel() {
        newestRun().cancel();
    }

    /** Grows the history beyond 4 MiB, the size at which Temporal suggests continue-as-new. */
    void makeHistoryLong() {
        for (int i = 0; i < 3; i++) {
            newestRun().signal("wake", "x".repeat(1_500_000));
        }
    }

    RefundResult awaitResult() {
        return newestRun().getResult(RefundResult.class);
    }

    ApplicationFailure awaitFailure() {
        WorkflowStub run = client.newUntypedWorkflowStub(firstRun.getWorkflowId());
        return (ApplicationFailure) assertThrows(WorkflowFailedException.class, () -> run.getResult(RefundResult.class))
                .getCause();
    }

    /** Waits until the first run has an event of that type, and returns the first such event. */
    HistoryEvent awaitEvent(EventType type) {
        return Waits.await()
                .until(() -> events(type), found -> !found.isEmpty())
                .getFirst();
    }

    void awaitSleep() {
        awaitEvent(EventType.EVENT_TYPE_TIMER_STARTED);
    }

    void awaitNextRun() {
        Waits.await()
                .until(() -> !newestRun().describe().getExecution().getRunId().equals(firstRun.getRunId()));
    }

    /** The first run's events of that type. */
    List<HistoryEvent> events(EventType type) {
        return history().getEvents().stream()
                .filter(event -> event.getEventType() == type)
                .toList();
    }

    /** The first run's history. */
    WorkflowExecutionHistory history() {
        return client.fetchHistory(firstRun.getWorkflowId(), firstRun.getRunId());
    }

    /** With {@code -Dhistories.record=true}, saves the first run's history for {@link ReplayTest}. */
    void recordHistory(String name) throws IOException {
        if (Boolean.getBoolean("histories.record")) {
            Files.writeString(
                    ReplayTest.HISTORIES.resolve(name + ".json"), history().toJson(true) + "\n");
        }
    }
}
