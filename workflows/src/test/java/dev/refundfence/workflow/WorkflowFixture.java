package dev.refundfence.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.refundfence.client.Acceptance;
import dev.refundfence.client.Cancellation;
import dev.refundfence.client.NewRefund;
import dev.refundfence.client.Refund;
import dev.refundfence.client.Refund.State;
import dev.refundfence.client.RefundClient;
import dev.refundfence.core.Money;
import dev.refundfence.refund.ValidRefundRequest;
import dev.refundfence.services.TemporalServer;
import dev.refundfence.services.Waits;
import dev.refundfence.workflow.contract.RefundRequest;
import dev.refundfence.workflow.contract.RefundRequestValidator;
import dev.refundfence.workflow.contract.RefundResult;
import dev.refundfence.workflow.contract.RefundSearchAttributes;
import dev.refundfence.workflow.contract.RefundStarts;
import dev.refundfence.workflow.contract.TaskQueues;
import dev.refundfence.workflow.contract.TemporalRefundClient;
import dev.refundfence.workflow.contract.WorkflowIds;
import io.temporal.activity.LocalActivityOptions;
import io.temporal.api.history.v1.HistoryEvent;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowClientOptions;
import io.temporal.client.WorkflowFailedException;
import io.temporal.client.WorkflowStub;
import io.temporal.common.WorkflowExecutionHistory;
import io.temporal.common.converter.ByteArrayPayloadConverter;
import io.temporal.common.converter.DefaultDataConverter;
import io.temporal.common.interceptors.WorkerInterceptorBase;
import io.temporal.common.interceptors.WorkflowInboundCallsInterceptor;
import io.temporal.common.interceptors.WorkflowInboundCallsInterceptorBase;
import io.temporal.common.interceptors.WorkflowOutboundCallsInterceptor;
import io.temporal.common.interceptors.WorkflowOutboundCallsInterceptorBase;
import io.temporal.failure.ApplicationFailure;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import io.temporal.testing.TestEnvironmentOptions;
import io.temporal.testing.TestWorkflowEnvironment;
import io.temporal.worker.WorkerFactory;
import io.temporal.worker.WorkerFactoryOptions;
import io.temporal.workflow.Workflow;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One test's refund, on a server and workers that all tests share. Closing it replays the newest run, if that has completed. */
final class WorkflowFixture implements AutoCloseable {
    private static final Duration LONG = Duration.ofSeconds(30);

    final WorkflowClient client;
    /** An order service's own client, with a converter that writes no JSON. */
    final RefundClient refunds;

    final String key;
    final RefundRequest request;
    private final WorkerFactory workers;
    private final Script script;
    private int waitsEnded;

    private WorkflowFixture(WorkerFactory workers, WorkflowClient client, Script script, String name) {
        this.workers = workers;
        this.script = script;
        this.client = client;
        refunds = shop(WorkflowClient.newInstance(
                client.getWorkflowServiceStubs(),
                WorkflowClientOptions.newBuilder()
                        .setNamespace(client.getOptions().getNamespace())
                        .setIdentity("shop")
                        .setDataConverter(new DefaultDataConverter(new ByteArrayPayloadConverter()))
                        .build()));
        key = UUID.randomUUID() + "-" + name;
        request = refundRequest(1250);
        ScriptedWorkers.SCRIPTS.put(key, script);
    }

    /** On temporal-testing's server, whose time skips while a test waits for a result. */
    static WorkflowFixture skippingTime(Script script) {
        return new WorkflowFixture(InMemory.WORKERS, InMemory.ENVIRONMENT.getWorkflowClient(), script, "order");
    }

    static WorkflowFixture real(Script script) {
        return new WorkflowFixture(Real.WORKERS, Real.WORKERS.getWorkflowClient(), script, "order");
    }

    /** A fixture in which {@code step} hangs until its shortened time-out. */
    static WorkflowFixture hanging(Script script, String step) {
        return new WorkflowFixture(
                InMemory.WORKERS, InMemory.ENVIRONMENT.getWorkflowClient(), script.block(step), "hanging-" + step);
    }

    static void needsRealServer() {
        assumeFalse(TemporalServer.shared().isEmbedded(), "needs a real Temporal server");
    }

    static void until(BooleanSupplier condition) {
        Waits.await().atMost(LONG).until(condition::getAsBoolean);
    }

    static RefundClient shop(WorkflowClient client) {
        return new TemporalRefundClient(client, "shop", ScriptedWorkers.SECRET);
    }

    NewRefund refund(long amountMinor) {
        return new NewRefund(key, "pay-1001", new Money(amountMinor, "EUR"));
    }

    /** As the client sends it. */
    RefundRequest refundRequest(long amountMinor) {
        RefundRequest request = RefundRequestValidator.toWireForm(parsed(amountMinor));
        return request.signed(ScriptedWorkers.SIGNER.signRefund(request));
    }

    ValidRefundRequest parsed() {
        return parsed(1250);
    }

    private ValidRefundRequest parsed(long amountMinor) {
        return ((RefundRequestValidator.Parsed)
                        RefundRequestValidator.parse(RefundRequest.of("shop", key, "pay-1001", amountMinor, "EUR")))
                .request();
    }

    /** Starts a run with that input, without an update. */
    WorkflowStub start(Object input) {
        WorkflowStub run = client.newUntypedWorkflowStub("RefundWorkflow", RefundStarts.options(parsed()));
        run.start(input);
        return run;
    }

    /** As the dispatcher does for a refund that has had no claim. */
    void startEagerly() {
        RefundStarts.startEagerlyOrWake(client, parsed());
    }

    void wake() {
        RefundStarts.wakeOrStart(client, parsed());
    }

    /** Starts a run with the request, and waits for its end. */
    RefundResult run() {
        return start(request).getResult(RefundResult.class);
    }

    WorkflowStub newest() {
        return client.newUntypedWorkflowStub(WorkflowIds.forRefund(parsed().key()));
    }

    /** Of the newest run; unlike {@link #await}, starts none. */
    RefundResult result() {
        return newest().getResult(RefundResult.class);
    }

    /** The newest run's state, the provider's id and the code, as far as they are set: {@code succeeded re_1}. */
    String outcome() {
        RefundResult result = result();
        return Stream.of(result.state(), result.providerRefundId(), result.code())
                .filter(Objects::nonNull)
                .collect(Collectors.joining(" "));
    }

    /** Waits until the run has failed. */
    static ApplicationFailure failureOf(WorkflowStub run) {
        return (ApplicationFailure) assertThrows(WorkflowFailedException.class, () -> run.getResult(RefundResult.class))
                .getCause();
    }

    Acceptance request() {
        return refunds.request(refund(1250));
    }

    State await() throws TimeoutException, InterruptedException {
        return refunds.await(key, LONG).state();
    }

    Optional<Refund> status() {
        return refunds.status(key);
    }

    Cancellation cancel() {
        return refunds.cancel(key);
    }

    WorkflowExecutionHistory history() {
        return client.fetchHistory(WorkflowIds.forRefund(parsed().key()));
    }

    List<HistoryEvent> events(Predicate<HistoryEvent> which) {
        return history().getEvents().stream().filter(which).toList();
    }

    void awaitEvent(Predicate<HistoryEvent> which) {
        until(() -> !events(which).isEmpty());
    }

    /** Waits until the run is idle, which is when it writes its memo. Waits that {@link #wakeWhenIdle} has ended do not count. */
    void awaitIdle() {
        until(() -> events(HistoryEvent::hasWorkflowPropertiesModifiedEventAttributes)
                        .size()
                > waitsEnded);
    }

    /** Ends the run's next wait, as the dispatcher does when it admits the refund. */
    void wakeWhenIdle() {
        awaitIdle();
        waitsEnded++;
        wake();
    }

    /** The first workflow task answered the update and ended, with only the update's own step done. */
    void assertAnsweredBeforeTheClaim() {
        List<HistoryEvent> firstTask = history().getEvents().stream()
                .dropWhile(event -> !event.hasWorkflowTaskCompletedEventAttributes())
                .takeWhile(event -> !event.hasWorkflowTaskScheduledEventAttributes())
                .toList();
        assertThat(firstTask).anyMatch(HistoryEvent::hasWorkflowExecutionUpdateCompletedEventAttributes);
        assertThat(firstTask.stream()
                        .filter(HistoryEvent::hasMarkerRecordedEventAttributes)
                        .count())
                .as("steps that the caller waited for")
                .isEqualTo(1);
    }

    String memo(String entry) {
        return (String) newest().describe().getMemo(entry, String.class);
    }

    @Override
    public void close() {
        try {
            if (script.steps().contains("claim")) {
                WorkflowExecutionHistory history = history();
                if (history.getLastEvent().hasWorkflowExecutionCompletedEventAttributes()) {
                    assertThatCode(() -> workers.getWorker(TaskQueues.REFUNDS).replayWorkflowExecution(history))
                            .doesNotThrowAnyException();
                }
            }
        } finally {
            script.releaseAll();
        }
    }

    private static final class InMemory {
        static final TestWorkflowEnvironment ENVIRONMENT = environment();
        static final WorkerFactory WORKERS = ScriptedWorkers.start(ENVIRONMENT.getWorkerFactory());

        private static TestWorkflowEnvironment environment() {
            TestEnvironmentOptions.Builder options = TestEnvironmentOptions.newBuilder()
                    .setWorkflowClientOptions(ScriptedWorkers.CLIENT)
                    .setWorkerFactoryOptions(WorkerFactoryOptions.newBuilder()
                            .setWorkerInterceptors(new ShortLimits())
                            .build());
            RefundSearchAttributes.ALL.forEach(
                    key -> options.registerSearchAttribute(key.getName(), key.getValueType()));
            return TestWorkflowEnvironment.newInstance(options.build());
        }
    }

    private static final class Real {
        static final WorkerFactory WORKERS = ScriptedWorkers.start(WorkerFactory.newInstance(WorkflowClient.newInstance(
                connect(TemporalServer.shared().address()),
                ScriptedWorkers.CLIENT.toBuilder()
                        .setNamespace(TemporalServer.shared().namespace())
                        .build())));
    }

    static WorkflowServiceStubs connect(String address) {
        return WorkflowServiceStubs.newServiceStubs(
                WorkflowServiceStubsOptions.newBuilder().setTarget(address).build());
    }

    /** Gives a step a hundredth of its time limit, in the run whose id ends with {@code hanging-} and that step's name. */
    private static final class ShortLimits extends WorkerInterceptorBase {
        @Override
        public WorkflowInboundCallsInterceptor interceptWorkflow(WorkflowInboundCallsInterceptor next) {
            return new WorkflowInboundCallsInterceptorBase(next) {
                @Override
                public void init(WorkflowOutboundCallsInterceptor outbound) {
                    super.init(new Outbound(outbound));
                }
            };
        }

        private static final class Outbound extends WorkflowOutboundCallsInterceptorBase {
            Outbound(WorkflowOutboundCallsInterceptor next) {
                super(next);
            }

            @Override
            public <R> LocalActivityOutput<R> executeLocalActivity(LocalActivityInput<R> input) {
                if (!Workflow.getInfo().getWorkflowId().endsWith("hanging-" + input.getActivityName())) {
                    return super.executeLocalActivity(input);
                }
                LocalActivityOptions shorter = LocalActivityOptions.newBuilder(input.getOptions())
                        .setStartToCloseTimeout(
                                input.getOptions().getStartToCloseTimeout().dividedBy(100))
                        .build();
                return super.executeLocalActivity(new LocalActivityInput<>(
                        input.getActivityName(),
                        input.getResultClass(),
                        input.getResultType(),
                        input.getArgs(),
                        shorter,
                        input.getHeader()));
            }
        }
    }
}
