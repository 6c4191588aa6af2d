package dev.refundfence.app.temporal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import com.google.protobuf.util.Durations;
import dev.refundfence.app.recovery.RecoveryMonitor;
import dev.refundfence.app.settings.StartupException;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.db.DatabaseId;
import dev.refundfence.engine.dispatch.ProviderControls.ProviderControl.AuditInfo;
import dev.refundfence.engine.recovery.Recovery;
import dev.refundfence.engine.types.RecoveryCause;
import dev.refundfence.services.TemporalServer;
import dev.refundfence.workflow.contract.TaskQueues;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.temporal.api.command.v1.Command;
import io.temporal.api.command.v1.CompleteWorkflowExecutionCommandAttributes;
import io.temporal.api.common.v1.Payload;
import io.temporal.api.common.v1.Payloads;
import io.temporal.api.enums.v1.CommandType;
import io.temporal.api.workflowservice.v1.RegisterNamespaceRequest;
import io.temporal.api.workflowservice.v1.RespondWorkflowTaskCompletedRequest;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowClientOptions;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowStub;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The namespace record and the check for a restored database, on real servers. Each test has its own namespace. */
@Tag("service")
@Tag("slow")
class StartupChecksTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @AutoClose
    private final StoreFixture store = StoreFixture.shared();

    private final String namespace = "startup-" + UUID.randomUUID();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final Map<String, Status> nextFailureByRequest = new ConcurrentHashMap<>();

    @AutoClose
    private RealTemporal temporal;

    private WorkflowClient client;
    private int completedRuns;

    @BeforeEach
    void createNamespace() {
        WorkflowClientOptions options;
        try (RealTemporal shared = RealTemporal.connect()) {
            options = shared.client().getOptions();
        }
        var stubs = WorkflowServiceStubs.newServiceStubs(WorkflowServiceStubsOptions.newBuilder()
                .setTarget(TemporalServer.shared().address())
                .addGrpcClientInterceptor(new RecordsAndFailsRequests())
                .build());
        client = WorkflowClient.newInstance(
                stubs,
                WorkflowClientOptions.newBuilder(options)
                        .setNamespace(namespace)
                        .build());
        temporal = new RealTemporal(client);
        var unused = stubs.blockingStub()
                .registerNamespace(RegisterNamespaceRequest.newBuilder()
                        .setNamespace(namespace)
                        .setWorkflowExecutionRetentionPeriod(Durations.fromDays(1))
                        .build());
        await().atMost(TIMEOUT)
                .ignoreException(StatusRuntimeException.class)
                .untilAsserted(() -> guard(store).bindNamespace());
    }

    @Test
    void checking_who_owns_the_temporal_namespace_changes_nothing() {
        NamespaceGuard guard = guard(store);
        requests.clear();

        guard.haltIfNamespaceIsTaken();
        guard.haltIfNamespaceIsTaken();

        assertThat(requests).containsExactly("DescribeWorkflowExecution", "DescribeWorkflowExecution");
    }

    @Test
    void record_of_who_owns_the_temporal_namespace_is_recreated_if_lost() {
        record().terminate("by mistake");

        guard(store).haltIfNamespaceIsTaken();

        assertThat(record().describe().getCloseTime()).isNull();
        assertThat(record().describe()
                        .getWorkflowExecutionInfo()
                        .getSearchAttributes()
                        .getIndexedFieldsMap())
                .containsKey("TemporalNamespaceDivision");
    }

    @Test
    void instance_with_different_database_cannot_share_temporal_namespace() {
        completeRefund("paid", "succeeded");

        try (StoreFixture staging = StoreFixture.shared()) {
            assertThatThrownBy(() -> startUp(staging))
                    .isInstanceOfSatisfying(
                            StartupException.class,
                            e -> assertThat(e.getExitCode()).isEqualTo(3))
                    .hasMessageContainingAll(
                            DatabaseId.read(store.transactions),
                            DatabaseId.read(staging.transactions),
                            "TEMPORAL_NAMESPACE");
            assertThat(staging.engine.recovery.status().isOn()).isFalse();
        }
    }

    @Test
    void only_one_database_can_own_a_temporal_namespace() {
        // As if it had looked just before the first database wrote the record.
        nextFailureByRequest.put("DescribeWorkflowExecution", Status.NOT_FOUND);

        assertThatThrownBy(new NamespaceGuard(client.getWorkflowServiceStubs(), namespace, "staging")::bindNamespace)
                .hasMessageContaining("belongs to another database");
    }

    @Test
    void namespace_of_version_0_2_is_not_offered_for_reuse() {
        record().terminate("replaced by the record of 0.2");
        client.newUntypedWorkflowStub(
                        "DatabaseRecordDoNotDelete",
                        WorkflowOptions.newBuilder()
                                .setWorkflowId(NamespaceGuard.WORKFLOW_ID)
                                .setTaskQueue(NamespaceGuard.WORKFLOW_ID)
                                .setMemo(Map.of("owner", "schema refunds"))
                                .build())
                .start();

        assertThatThrownBy(guard(store)::bindNamespace)
                .hasMessageContaining("Create a new namespace")
                .hasMessageNotContaining("workflow delete");
    }

    @Test
    void switching_to_empty_database_starts_recovery_mode() throws InterruptedException {
        completeRefund("paid", "succeeded");
        NamespaceGuard oldInstance = guard(store);
        record().terminate("handed over");

        try (StoreFixture replacement = StoreFixture.shared()) {
            assertThat(startUp(replacement).cause()).isEqualTo(RecoveryCause.RESULT_MISSING);
        }
        assertThatThrownBy(oldInstance::bindNamespace).isInstanceOf(StartupException.class);
    }

    @Test
    void recovery_mode_stays_off_when_database_agrees_with_temporal_history() throws InterruptedException {
        completeRefund(keyOf(store.closedAsSucceeded().jobId()), "succeeded");

        assertThat(new CompletedRefunds(client).findNewest(null)).hasSize(1);
        assertThat(startUp(store).isOn()).isFalse();
    }

    @Test
    void recovery_mode_starts_if_the_database_has_lost_the_result_of_a_refund() throws InterruptedException {
        String key = keyOf(store.accepted());
        completeRefund(key, "succeeded");

        Recovery.Status status = startUp(store);
        assertThat(status.cause()).isEqualTo(RecoveryCause.RESULT_MISSING);
        assertThat(status.detail()).contains(key);

        store.engine.recovery.endWithDataLoss(new AuditInfo("ann", "restored"));
        assertThat(startUp(store).isOn()).isFalse();

        completeRefund("lost-later", "cancelled");
        assertThat(startUp(store).detail()).contains("lost-later");
    }

    @Test
    void data_loss_check_reads_only_newest_completed_workflows() {
        for (int i = 0; i <= CompletedRefunds.MAX_RESULTS; i++) {
            completeRefund("key-" + i, "succeeded");
        }

        assertThat(new CompletedRefunds(client).findNewest(null))
                .extracting(result -> result.key().operationKey().value())
                .hasSize(CompletedRefunds.MAX_RESULTS)
                .doesNotContain("key-0");
    }

    @Test
    void data_loss_check_ignores_unreadable_workflow_results() throws InterruptedException {
        complete(TaskQueues.REFUNDS, "refund/shop/a", "not JSON");
        complete(TaskQueues.REFUNDS, "refund/shop/b", "null");
        complete(TaskQueues.REFUNDS, "refund/shop/c", "{}");
        complete(TaskQueues.REFUNDS, "refund/shop/d", result("d", "ready"));
        complete(TaskQueues.REFUNDS, "refund/shop/e", result("E", "succeeded"));
        complete(TaskQueues.REFUNDS, "no refund", result("f", "succeeded"));
        complete("a callers test", "refund/shop/g", result("g", "succeeded"));

        assertThat(startUp(store).isOn()).isFalse();
    }

    @Test
    void startup_waits_for_temporal() throws InterruptedException {
        completeRefund("paid", "succeeded");
        nextFailureByRequest.put("GetWorkflowExecutionHistory", Status.UNAVAILABLE);

        assertThat(startUp(store).cause()).isEqualTo(RecoveryCause.RESULT_MISSING);
        assertThat(nextFailureByRequest).isEmpty();
    }

    @Test
    void startup_fails_when_temporal_denies_access() {
        nextFailureByRequest.put("ListWorkflowExecutions", Status.PERMISSION_DENIED);

        assertThatThrownBy(() -> startUp(store)).hasMessageContaining("Allow this client");
    }

    @Test
    void data_loss_check_is_skipped_if_temporal_cannot_list_workflows() throws InterruptedException {
        completeRefund("paid", "succeeded");
        nextFailureByRequest.put("ListWorkflowExecutions", Status.UNIMPLEMENTED);

        assertThat(startUp(store).isOn()).isFalse();
    }

    @Test
    void outage_is_reported_until_temporal_is_back() {
        NamespaceGuard guard = guard(store);
        nextFailureByRequest.put("DescribeWorkflowExecution", Status.UNAVAILABLE);

        guard.haltIfNamespaceIsTaken();
        assertThat(guard.isTemporalReachable()).isFalse();

        guard.haltIfNamespaceIsTaken();
        assertThat(guard.isTemporalReachable()).isTrue();
    }

    private NamespaceGuard guard(StoreFixture database) {
        return new NamespaceGuard(client.getWorkflowServiceStubs(), namespace, DatabaseId.read(database.transactions));
    }

    private Recovery.Status startUp(StoreFixture database) throws InterruptedException {
        Recovery recovery = database.engine.recovery;
        var monitor = new RecoveryMonitor(recovery.detector(), recovery);
        new StartupChecks(guard(database), new CompletedRefunds(client), recovery.detector(), monitor).run();
        return monitor.lastStatus();
    }

    private WorkflowStub record() {
        return client.newUntypedWorkflowStub(NamespaceGuard.WORKFLOW_ID);
    }

    private String keyOf(long refund) {
        return store.rows.key(refund).operationKey().value();
    }

    private static String result(String key, String state) {
        return "{\"state\":\"%s\",\"operationKey\":\"%s\"}".formatted(state, key);
    }

    private void completeRefund(String key, String state) {
        complete(TaskQueues.REFUNDS, "refund/shop/" + key, result(key, state));
    }

    /** Runs a refund workflow that returns these bytes, and waits until Temporal lists it as completed. */
    private void complete(String queue, String workflowId, String result) {
        client.newUntypedWorkflowStub(
                        "RefundWorkflow",
                        WorkflowOptions.newBuilder()
                                .setWorkflowId(workflowId)
                                .setTaskQueue(queue)
                                .build())
                .start();
        Payload payload = Payload.newBuilder()
                .putMetadata("encoding", ByteString.copyFromUtf8("json/plain"))
                .setData(ByteString.copyFromUtf8(result))
                .build();
        var unused = client.getWorkflowServiceStubs()
                .blockingStub()
                .respondWorkflowTaskCompleted(RespondWorkflowTaskCompletedRequest.newBuilder()
                        .setNamespace(namespace)
                        .setTaskToken(temporal.takeWorkflowTask(queue).getTaskToken())
                        .addCommands(Command.newBuilder()
                                .setCommandType(CommandType.COMMAND_TYPE_COMPLETE_WORKFLOW_EXECUTION)
                                .setCompleteWorkflowExecutionCommandAttributes(
                                        CompleteWorkflowExecutionCommandAttributes.newBuilder()
                                                .setResult(Payloads.newBuilder().addPayloads(payload))))
                        .build());
        int expected = ++completedRuns;
        await().atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(20))
                .until(() ->
                        client.listExecutions("ExecutionStatus = 'Completed'").count() == expected);
    }

    private final class RecordsAndFailsRequests implements ClientInterceptor {
        @Override
        public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
            requests.add(method.getBareMethodName());
            Status failure = nextFailureByRequest.remove(method.getBareMethodName());
            if (failure != null) {
                throw failure.asRuntimeException();
            }
            return next.newCall(method, options);
        }
    }
}
