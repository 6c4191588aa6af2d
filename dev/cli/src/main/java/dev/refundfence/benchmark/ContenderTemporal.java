package dev.refundfence.benchmark;

import dev.refundfence.services.Progress;
import dev.refundfence.services.ServiceMissingException;
import dev.refundfence.services.TemporalCluster;
import dev.refundfence.services.TemporalOptions;
import dev.refundfence.services.TemporalServer;
import dev.refundfence.workflow.contract.TaskQueues;
import io.temporal.api.history.v1.HistoryEvent;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowOptions;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The Temporal server of one benchmarked design (a contender). Each has its own, so that the others' load does not affect its figures. */
final class ContenderTemporal {
    final String address;
    private final List<Optional<ProcessHandle>> processes;
    private final WorkflowClient client;

    ContenderTemporal(Progress progress, Path folder, boolean production) {
        if (production) {
            TemporalCluster cluster = TemporalCluster.start(progress, 1);
            address = "127.0.0.1:" + cluster.port(0);
            processes = cluster.processes().stream().map(Optional::of).toList();
        } else {
            TemporalServer server =
                    TemporalServer.start(progress, new TemporalOptions(folder, 0, 0, TemporalOptions.Storage.MEMORY));
            if (server.isEmbedded()) {
                throw new ServiceMissingException(
                        "the benchmark cannot use Temporal's embedded test server; put the temporal CLI on the PATH");
            }
            address = server.address();
            processes = List.of(Cpu.findServerProcess(address));
        }
        client = connect(address);
    }

    /** The server's CPU time in milliseconds. For the production server it includes that of its own MySQL. */
    double cpuMillis() {
        return processes.stream().mapToDouble(Cpu::millis).sum();
    }

    static WorkflowClient connect(String address) {
        return WorkflowClient.newInstance(WorkflowServiceStubs.newServiceStubs(
                WorkflowServiceStubsOptions.newBuilder().setTarget(address).build()));
    }

    /** Starts a refund's workflow as an order service would, and returns without waiting for its result. */
    void startWorkflow(Class<?> type, String key, Object input) {
        WorkflowOptions options = WorkflowOptions.newBuilder()
                .setTaskQueue(TaskQueues.REFUNDS)
                .setWorkflowId(workflowId(key))
                .build();
        client.newUntypedWorkflowStub(type.getSimpleName(), options).start(input);
    }

    private static String workflowId(String key) {
        return "refund/" + BenchHttp.CALLER + "/" + key;
    }

    /** Whether Temporal lists at least that many workflows as completed and none as running. Its listing lags behind under load. */
    boolean listsAsCompleted(int workflows) {
        return count("Running") == 0 && count("Completed") >= workflows;
    }

    private long count(String status) {
        return client.countWorkflows("ExecutionStatus = '" + status + "'").getCount();
    }

    /** Returns the mean numbers of history events and billable actions per workflow, from a sample of {@code count} of these refunds. */
    Map<Metric, Double> sampleHistories(List<String> keys, int count) {
        double events = 0;
        double actions = 0;
        for (int i = 0; i < count; i++) {
            List<HistoryEvent> history = client.fetchHistory(workflowId(keys.get(i * keys.size() / count)))
                    .getEvents();
            events += history.size();
            actions += billableActions(history);
        }
        return Map.of(Metric.HISTORY_EVENTS, events / count, Metric.BILLABLE_ACTIONS, actions / count);
    }

    /** Counts the actions that Temporal Cloud would bill for this history (https://docs.temporal.io/cloud/actions). */
    static int billableActions(List<HistoryEvent> history) {
        Set<Long> tasksWithLocalActivities = new HashSet<>();
        int actions = 0;
        for (HistoryEvent event : history) {
            var marker = event.getMarkerRecordedEventAttributes();
            if (marker.getMarkerName().equals("LocalActivity")) {
                tasksWithLocalActivities.add(marker.getWorkflowTaskCompletedEventId());
            }
            actions += switch (event.getEventType()) {
                case EVENT_TYPE_WORKFLOW_EXECUTION_STARTED,
                        EVENT_TYPE_TIMER_STARTED,
                        EVENT_TYPE_UPSERT_WORKFLOW_SEARCH_ATTRIBUTES,
                        EVENT_TYPE_WORKFLOW_EXECUTION_UPDATE_ACCEPTED -> 1;
                case EVENT_TYPE_ACTIVITY_TASK_STARTED ->
                    event.getActivityTaskStartedEventAttributes().getAttempt();
                // A signal with event id 2 came with the start (signal-with-start), which is billed as one action and
                // is already counted.
                case EVENT_TYPE_WORKFLOW_EXECUTION_SIGNALED -> event.getEventId() == 2 ? 0 : 1;
                default -> 0;
            };
        }
        return actions + tasksWithLocalActivities.size();
    }
}
