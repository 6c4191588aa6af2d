package dev.refundfence.app.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.metrics.RefundScene;
import dev.refundfence.app.startup.SharedTables;
import dev.refundfence.app.temporal.RealTemporal;
import dev.refundfence.core.RefundKey;
import dev.refundfence.services.Waits;
import dev.refundfence.workflow.contract.TaskQueues;
import dev.refundfence.workflow.contract.WorkflowIds;
import io.temporal.api.common.v1.WorkflowExecution;
import io.temporal.api.enums.v1.WorkflowExecutionStatus;
import io.temporal.api.history.v1.HistoryEvent;
import io.temporal.api.workflowservice.v1.PollWorkflowTaskQueueResponse;
import io.temporal.api.workflowservice.v1.RespondWorkflowTaskCompletedRequest;
import io.temporal.api.workflowservice.v1.RespondWorkflowTaskFailedRequest;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowClientOptions;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowStub;
import io.temporal.common.interceptors.WorkflowClientCallsInterceptor;
import io.temporal.common.interceptors.WorkflowClientCallsInterceptor.DescribeWorkflowOutput;
import io.temporal.common.interceptors.WorkflowClientCallsInterceptorBase;
import io.temporal.common.interceptors.WorkflowClientInterceptorBase;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the dispatcher does with the run of a refund that is due: it starts a missing run, and replaces one that ignores an admission. */
@Tag("service")
@Timeout(60)
class StuckRunTest {
    private static final String LEASE_IS_OVER = "lease_until = UTC_TIMESTAMP(6) - INTERVAL 1 MINUTE";
    private static final String ADMISSION_RAN_OUT = "lane = 'admitted', wake_at = UTC_TIMESTAMP(6) - INTERVAL 1 SECOND";

    @AutoClose
    private static RealTemporal temporal;

    private static WorkflowClient client;

    private final RefundScene scene = new RefundScene();
    private final long job = scene.accepted();
    private final RefundKey key = scene.key(job);

    @BeforeAll
    static void connect() {
        temporal = RealTemporal.connect();
        client = temporal.client();
    }

    @AfterEach
    void leaveNoRun() {
        newestRun().terminate("the test is over");
    }

    @Test
    void stuck_workflow_is_signalled_and_then_replaced() throws InterruptedException {
        scene.claimed(job);
        String stuck = startAndKeepTaskOpen();

        dispatchAfter(LEASE_IS_OVER);
        assertThat(openRunId()).isEqualTo(stuck);

        dispatchAfter(ADMISSION_RAN_OUT);
        assertThat(openRunId()).isNotEqualTo(stuck);
    }

    @Test
    void workflow_on_wrong_task_queue_is_replaced() throws InterruptedException {
        start(WorkflowIds.forRefund(key), "refund");

        dispatchAfter(ADMISSION_RAN_OUT);

        assertThat(newestRun().describe().getTaskQueue()).isEqualTo(TaskQueues.REFUNDS);
    }

    @Test
    void refund_is_cancelled_even_if_its_workflow_is_stuck() throws InterruptedException {
        startAndKeepTaskOpen();
        newestRun().cancel();
        scene.change(job, ADMISSION_RAN_OUT);

        dispatchUntil(() -> scene.openRefunds.findOpen(key).isEmpty(), clientThatDescribes(asked -> asked));

        assertThat(SharedTables.SQL
                        .sql("SELECT state FROM refund_jobs")
                        .query(String.class)
                        .single())
                .isEqualTo("cancelled");
    }

    /** A claimed refund cannot be cancelled until its claim has ended. */
    @Test
    void replacement_workflow_inherits_pending_cancel_request() throws InterruptedException {
        scene.claimed(job);
        String stuck = startAndKeepTaskOpen();
        newestRun().cancel();

        dispatchAfter(LEASE_IS_OVER + ", " + ADMISSION_RAN_OUT);

        assertThat(openRunId()).isNotEqualTo(stuck);
        assertThat(newestRun()
                        .describe()
                        .getRawDescription()
                        .getWorkflowExtendedInfo()
                        .getCancelRequested())
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void slow_workflow_is_not_replaced_if_it_just_made_progress(boolean isAdmittedAgain) throws InterruptedException {
        scene.claimed(job);
        String slow = startAndKeepTaskOpen();
        scene.change(job, LEASE_IS_OVER + ", " + ADMISSION_RAN_OUT);
        AtomicBoolean hasClaimed = new AtomicBoolean();

        dispatchUntil(hasClaimed::get, clientThatDescribesAfter(() -> {
            if (hasClaimed.get()) {
                return;
            }
            scene.claimed(job);
            if (isAdmittedAgain) {
                scene.change(job, "lane = 'admitted', wake_at = UTC_TIMESTAMP(6) + INTERVAL 1 HOUR");
            }
            hasClaimed.set(true);
        }));

        assertThat(openRunId()).isEqualTo(slow);
    }

    @Test
    void workflow_waiting_for_worker_is_not_replaced() throws InterruptedException {
        scene.claimed(job);
        String waiting = start();

        dispatchAfter(LEASE_IS_OVER + ", " + ADMISSION_RAN_OUT);

        assertThat(openRunId()).isEqualTo(waiting);
    }

    @Test
    void workflow_just_picked_up_by_worker_is_not_replaced() throws InterruptedException {
        String delayed = start();
        PollWorkflowTaskQueueResponse task = takeTaskOf(delayed);
        scene.change(job, ADMISSION_RAN_OUT);
        AtomicInteger looks = new AtomicInteger();

        dispatchUntil(this::isAdmitted, clientThatDescribesAfter(() -> {
            if (looks.incrementAndGet() == 2) {
                complete(task);
            }
        }));

        assertThat(openRunId()).isEqualTo(delayed);
    }

    @Test
    void sleeping_workflow_that_missed_its_signal_is_signalled_again() throws InterruptedException {
        String sleeping = start();
        complete(takeTaskOf(sleeping));

        dispatchAfter(ADMISSION_RAN_OUT);

        assertThat(openRunId()).isEqualTo(sleeping);
        assertThat(client.fetchHistory(WorkflowIds.forRefund(key)).getEvents())
                .anyMatch(HistoryEvent::hasWorkflowExecutionSignaledEventAttributes);
    }

    @ParameterizedTest
    @CsvSource({"1, false", "2, true"})
    void workflow_is_replaced_only_if_its_task_keeps_failing(int failures, boolean isReplaced)
            throws InterruptedException {
        String failing = start();
        for (int i = 0; i < failures; i++) {
            var unused = client.getWorkflowServiceStubs()
                    .blockingStub()
                    .respondWorkflowTaskFailed(RespondWorkflowTaskFailedRequest.newBuilder()
                            .setNamespace(client.getOptions().getNamespace())
                            .setTaskToken(takeTaskOf(failing).getTaskToken())
                            .build());
        }

        dispatchAfter(ADMISSION_RAN_OUT);

        assertThat(!openRunId().equals(failing)).isEqualTo(isReplaced);
    }

    /** Temporal on MySQL may answer for {@code aB1} with the run of {@code Ab1}. */
    @Test
    void terminates_a_conflicting_workflow_whose_id_differs_only_in_case() throws InterruptedException {
        scene.claimed(job);
        String twin = WorkflowIds.forRefund(key).toUpperCase(Locale.ROOT);
        start(twin, TaskQueues.REFUNDS);
        scene.change(job, LEASE_IS_OVER + ", " + ADMISSION_RAN_OUT);
        var twinsRun = WorkflowExecution.newBuilder().setWorkflowId(twin).build();

        dispatchUntil(this::isAdmitted, clientThatDescribes(asked -> twinsRun));

        assertThat(client.newUntypedWorkflowStub(twin).describe().getStatus())
                .isEqualTo(WorkflowExecutionStatus.WORKFLOW_EXECUTION_STATUS_TERMINATED);
    }

    @ParameterizedTest
    @ValueSource(strings = {LEASE_IS_OVER, ADMISSION_RAN_OUT})
    void lost_workflow_is_restarted(String change) throws InterruptedException {
        scene.claimed(job);
        String lost = start();
        newestRun().terminate("a mistake");

        dispatchAfter(change);

        assertThat(openRunId()).isNotEqualTo(lost);
    }

    @Test
    void failed_workflow_start_is_retried() throws InterruptedException {
        dispatchAfter(ADMISSION_RAN_OUT);

        assertThat(openRunId()).isNotEmpty();
    }

    /** Changes the refund's row, and runs a dispatcher until it has admitted the refund and handed it over. */
    private void dispatchAfter(String change) throws InterruptedException {
        scene.change(job, change);
        dispatchUntil(this::isAdmitted, clientThatDescribes(asked -> asked));
    }

    private void dispatchUntil(BooleanSupplier done, WorkflowClient through) throws InterruptedException {
        Dispatcher dispatcher = scene.dispatcher(through);
        dispatcher.start();
        try {
            Waits.await().pollInterval(Duration.ofMillis(10)).until(done::getAsBoolean);
        } finally {
            dispatcher.stop();
        }
        assertThat(dispatcher.awaitEnd(Duration.ofMinutes(1))).isTrue();
    }

    private static WorkflowClient clientThatDescribesAfter(Runnable meanwhile) {
        return clientThatDescribes(asked -> {
            meanwhile.run();
            return asked;
        });
    }

    private static WorkflowClient clientThatDescribes(UnaryOperator<WorkflowExecution> which) {
        var interceptor = new WorkflowClientInterceptorBase() {
            @Override
            public WorkflowClientCallsInterceptor workflowClientCallsInterceptor(WorkflowClientCallsInterceptor next) {
                return new WorkflowClientCallsInterceptorBase(next) {
                    @Override
                    public DescribeWorkflowOutput describe(DescribeWorkflowInput input) {
                        return super.describe(new DescribeWorkflowInput(which.apply(input.getWorkflowExecution())));
                    }
                };
            }
        };
        return WorkflowClient.newInstance(
                client.getWorkflowServiceStubs(),
                WorkflowClientOptions.newBuilder(client.getOptions())
                        .setInterceptors(interceptor)
                        .build());
    }

    private boolean isAdmitted() {
        return SharedTables.SQL
                .sql("SELECT COUNT(*) FROM refund_jobs WHERE id = ? AND wake_at > UTC_TIMESTAMP(6)")
                .param(job)
                .query(Boolean.class)
                .single();
    }

    private String start() {
        return start(WorkflowIds.forRefund(key), TaskQueues.REFUNDS);
    }

    private String start(String id, String queue) {
        WorkflowOptions options = WorkflowOptions.newBuilder()
                .setWorkflowId(id)
                .setTaskQueue(queue)
                .setWorkflowTaskTimeout(Duration.ofMinutes(2))
                .build();
        return client.newUntypedWorkflowStub("RefundWorkflow", options).start().getRunId();
    }

    private String startAndKeepTaskOpen() {
        String run = start();
        takeTaskOf(run);
        return run;
    }

    private static PollWorkflowTaskQueueResponse takeTaskOf(String run) {
        // Other tests may have left tasks in this queue.
        return Waits.await()
                .until(
                        () -> temporal.takeWorkflowTask(TaskQueues.REFUNDS),
                        task -> task.getWorkflowExecution().getRunId().equals(run));
    }

    private static void complete(PollWorkflowTaskQueueResponse task) {
        var unused = client.getWorkflowServiceStubs()
                .blockingStub()
                .respondWorkflowTaskCompleted(RespondWorkflowTaskCompletedRequest.newBuilder()
                        .setNamespace(client.getOptions().getNamespace())
                        .setTaskToken(task.getTaskToken())
                        .build());
    }

    private WorkflowStub newestRun() {
        return client.newUntypedWorkflowStub(WorkflowIds.forRefund(key));
    }

    private String openRunId() {
        var run = newestRun().describe();
        assertThat(run.getStatus()).isEqualTo(WorkflowExecutionStatus.WORKFLOW_EXECUTION_STATUS_RUNNING);
        return run.getExecution().getRunId();
    }
}
