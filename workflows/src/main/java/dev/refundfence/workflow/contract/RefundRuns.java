package dev.refundfence.workflow.contract;

import dev.refundfence.refund.PaymentRequest;
import dev.refundfence.refund.RefundKey;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.temporal.api.common.v1.WorkflowExecution;
import io.temporal.api.enums.v1.QueryRejectCondition;
import io.temporal.client.UpdateOptions;
import io.temporal.client.WithStartWorkflowOperation;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowClientOptions;
import io.temporal.client.WorkflowException;
import io.temporal.client.WorkflowFailedException;
import io.temporal.client.WorkflowNotFoundException;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowQueryConditionallyRejectedException;
import io.temporal.client.WorkflowServiceException;
import io.temporal.client.WorkflowStub;
import io.temporal.client.WorkflowUpdateHandle;
import io.temporal.client.WorkflowUpdateStage;
import io.temporal.failure.ApplicationFailure;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * How {@link RefundClient} reaches the run of a refund: the one that is open, or one that it starts. A run may close while it is asked; then
 * another is. Thread-safe.
 */
final class RefundRuns {

    // Each of them met a run that was just closing, which takes milliseconds. A run that is still there then is another
    // defect.
    private static final int TRIES = 8;
    private static final Duration FIRST_PAUSE = Duration.ofMillis(10);

    private final WorkflowClient client;
    private final WorkflowClient openOnly;
    private final Duration patience;

    /** {@code patience}: how long a question may wait for its answer altogether. */
    RefundRuns(WorkflowClient client, Duration patience) {
        this.client = client;
        this.openOnly = WorkflowClient.newInstance(
                client.getWorkflowServiceStubs(),
                WorkflowClientOptions.newBuilder(client.getOptions())
                        .setQueryRejectCondition(QueryRejectCondition.QUERY_REJECT_CONDITION_NOT_OPEN)
                        .build());
        this.patience = patience;
    }

    /**
     * Asks for a refund. To an update id that it has seen, Temporal repeats its old answer for as long as it remembers the run. Who was the
     * first to store the refund hears {@code accepted}, and everybody else {@code already_accepted}.
     */
    AcceptResult accept(RefundOrder order, WorkflowOptions options, String updateId) {
        String ticket = freshId();
        AcceptResult result = ask(options.getWorkflowId(), updateId, id -> {
            RefundWorkflow refund = client.newWorkflowStub(RefundWorkflow.class, options);
            return WorkflowClient.startUpdateWithStart(
                    refund::accept, order, ticket, update(id), new WithStartWorkflowOperation<>(refund::run, order));
        });
        boolean isRepeated = result.ticket() != null && !result.ticket().equals(ticket);
        return isRepeated && result.answer().equals(AcceptResult.ACCEPTED) ? result.again() : result;
    }

    /** What the database says now of a refund of which only the name is known. */
    AcceptResult recall(RefundKey key) {
        RefundOrder stored = stored(key);
        return accept(stored, RefundStarts.options(key, stored), freshId());
    }

    CancelResult cancel(RefundKey key, @Nullable String signature) {
        RefundOrder stored = stored(key);
        return ask(WorkflowIds.of(key), freshId(), id -> {
            RefundWorkflow refund = client.newWorkflowStub(RefundWorkflow.class, RefundStarts.options(key, stored));
            return WorkflowClient.startUpdateWithStart(
                    refund::cancel, signature, update(id), new WithStartWorkflowOperation<>(refund::run, stored));
        });
    }

    /** What the open run knows; null if none is open. */
    @Nullable
    RefundView openView(RefundKey key) {
        String id = WorkflowIds.of(key);
        try {
            return answer(
                    id,
                    TimeLimit.of(patience),
                    () -> openOnly.newUntypedWorkflowStub(id).query("status", RefundView.class));
        } catch (WorkflowNotFoundException | WorkflowQueryConditionallyRejectedException noneIsOpen) {
            return null;
        }
    }

    /** How the open run ends, or one that is started if none is open; null if somebody stopped it. */
    @Nullable
    RefundResult result(RefundKey key, TimeLimit limit) throws TimeoutException {
        RefundOrder stored = stored(key);
        RefundWorkflow refund = client.newWorkflowStub(RefundWorkflow.class, RefundStarts.options(key, stored));
        try {
            return carryOut(WorkflowStub.fromTyped(refund), stored, RefundResult.class, limit);
        } catch (WorkflowFailedException stopped) {
            return null;
        }
    }

    RegisterResult register(PaymentOrder order, PaymentRequest request) {
        WorkflowOptions options = WorkflowOptions.newBuilder()
                .setTaskQueue(TaskQueues.REFUNDS)
                .setWorkflowId(WorkflowIds.newOf(request))
                .setStaticSummary("PAYMENT " + request.captured() + " as " + request.paymentId())
                .build();
        WorkflowStub run = WorkflowStub.fromTyped(client.newWorkflowStub(PaymentWorkflow.class, options));
        try {
            return carryOut(run, order, RegisterResult.class, TimeLimit.of(patience));
        } catch (TimeoutException e) {
            throw noAnswer(options.getWorkflowId(), e);
        }
    }

    private static <R> R carryOut(WorkflowStub run, Object order, Class<R> type, TimeLimit limit)
            throws TimeoutException {
        var unused = limit.keep(() -> run.start(order));
        return run.getResult(limit.leftNanos(), TimeUnit.NANOSECONDS, type);
    }

    private <R> R ask(String workflowId, String updateId, Function<String, WorkflowUpdateHandle<R>> question) {
        TimeLimit limit = TimeLimit.of(patience);
        for (int tries = 1; ; tries++) {
            // A closed run keeps its failure under the id that met it.
            String id = tries == 1 ? updateId : updateId + "/" + freshId();
            try {
                return answer(
                        workflowId, limit, () -> question.apply(id).getResult(limit.leftNanos(), TimeUnit.NANOSECONDS));
            } catch (WorkflowException e) {
                if (tries == TRIES || !metClosingRun(e)) {
                    throw e;
                }
            }
            limit.pause(FIRST_PAUSE.multipliedBy(1L << tries));
        }
    }

    private static <R> R answer(String workflowId, TimeLimit limit, Supplier<R> question) {
        try {
            return limit.keep(question);
        } catch (TimeoutException | StatusRuntimeException e) {
            throw noAnswer(workflowId, e);
        }
    }

    private static WorkflowServiceException noAnswer(String workflowId, Exception cause) {
        WorkflowExecution run =
                WorkflowExecution.newBuilder().setWorkflowId(workflowId).build();
        return new WorkflowServiceException(run, null, cause);
    }

    // Two ways of the server to say it: the run closed before the update began, or while it waited.
    private static boolean metClosingRun(WorkflowException e) {
        boolean closedWhileWaiting = e.getCause() instanceof ApplicationFailure failure
                && "AcceptedUpdateCompletedWorkflow".equals(failure.getType());
        return closedWhileWaiting || Status.fromThrowable(e).getCode() == Status.Code.NOT_FOUND;
    }

    private static <R> UpdateOptions<R> update(String id) {
        return UpdateOptions.<R>newBuilder()
                .setUpdateId(id)
                // Not until it is completed: that wait has no end while the database is away.
                .setWaitForStage(WorkflowUpdateStage.ACCEPTED)
                .build();
    }

    static RefundOrder stored(RefundKey key) {
        return RefundOrder.stored(key.scope().value(), key.operationKey().value());
    }

    /** A name that no earlier question had, so that it is answered anew. */
    static String freshId() {
        return UUID.randomUUID().toString();
    }
}
