package dev.refundfence.workflow.contract;

import dev.refundfence.core.RefundKey;
import dev.refundfence.refund.PaymentRequest;
import dev.refundfence.workflow.contract.PaymentWorkflow.RegisterResult;
import dev.refundfence.workflow.contract.RefundWorkflow.AcceptResult;
import dev.refundfence.workflow.contract.RefundWorkflow.CancelResult;
import io.grpc.Context;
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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends {@link RefundClient}'s updates and queries to a refund's open run, or starts one. An update is retried if the run closes
 * meanwhile. Thread-safe.
 */
final class RefundRuns {

    // A run takes milliseconds to close, so more failures than this have another cause.
    private static final int TRIES = 8;
    private static final Duration FIRST_PAUSE = Duration.ofMillis(10);
    private static final Duration CONNECT_PAUSE = Duration.ofMillis(100);

    private final WorkflowClient client;
    private final WorkflowClient openOnly;
    private final Duration timeout;

    /** {@code timeout}: the total time for one request, retries included. */
    RefundRuns(WorkflowClient client, Duration timeout) {
        this.client = client;
        this.openOnly = WorkflowClient.newInstance(
                client.getWorkflowServiceStubs(),
                WorkflowClientOptions.newBuilder(client.getOptions())
                        .setQueryRejectCondition(QueryRejectCondition.QUERY_REJECT_CONDITION_NOT_OPEN)
                        .build());
        this.timeout = timeout;
    }

    AcceptResult accept(RefundOrder order, WorkflowOptions options) {
        return sendUpdate(options.getWorkflowId(), id -> {
            RefundWorkflow refund = client.newWorkflowStub(RefundWorkflow.class, options);
            return WorkflowClient.startUpdateWithStart(
                    refund::accept, order, update(id), new WithStartWorkflowOperation<>(refund::run, order));
        });
    }

    /** Reads a refund from the database by its key. */
    AcceptResult readStored(RefundKey key) {
        RefundOrder stored = stored(key);
        return accept(stored, RefundStarts.options(key, stored));
    }

    CancelResult cancel(RefundKey key, @Nullable String signature) {
        RefundOrder stored = stored(key);
        return sendUpdate(WorkflowIds.of(key), id -> {
            RefundWorkflow refund = client.newWorkflowStub(RefundWorkflow.class, RefundStarts.options(key, stored));
            return WorkflowClient.startUpdateWithStart(
                    refund::cancel, signature, update(id), new WithStartWorkflowOperation<>(refund::run, stored));
        });
    }

    /** The open run's status; null if no run is open. */
    @Nullable
    RefundView openView(RefundKey key) {
        String id = WorkflowIds.of(key);
        try {
            return withDeadline(
                    id,
                    Deadline.of(timeout),
                    () -> openOnly.newUntypedWorkflowStub(id).query("status", RefundView.class));
        } catch (WorkflowNotFoundException | WorkflowQueryConditionallyRejectedException noneIsOpen) {
            return null;
        }
    }

    /** The result of the open run, or of a new one if none is open; null if that run was terminated or failed. */
    @Nullable
    RefundResult result(RefundKey key, Deadline deadline) throws TimeoutException {
        RefundOrder stored = stored(key);
        RefundWorkflow refund = client.newWorkflowStub(RefundWorkflow.class, RefundStarts.options(key, stored));
        try {
            return startAndAwait(WorkflowStub.fromTyped(refund), stored, RefundResult.class, deadline);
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
            return startAndAwait(run, order, RegisterResult.class, Deadline.of(timeout));
        } catch (TimeoutException e) {
            throw noResponse(options.getWorkflowId(), e);
        }
    }

    private <R> R startAndAwait(WorkflowStub run, Object order, Class<R> type, Deadline deadline)
            throws TimeoutException {
        var unused = whenConnected(deadline, () -> run.start(order));
        return run.getResult(deadline.leftNanos(), TimeUnit.NANOSECONDS, type);
    }

    private <R> R sendUpdate(String workflowId, Function<String, WorkflowUpdateHandle<R>> request) {
        Deadline deadline = Deadline.of(timeout);
        for (int tries = 1; ; tries++) {
            // Always new: for a known id Temporal returns its recorded result, and the database is not asked.
            String id = UUID.randomUUID().toString();
            try {
                return withDeadline(
                        workflowId,
                        deadline,
                        () -> request.apply(id).getResult(deadline.leftNanos(), TimeUnit.NANOSECONDS));
            } catch (WorkflowException e) {
                if (tries == TRIES || !hitClosingRun(e)) {
                    throw e;
                }
            }
            deadline.pause(FIRST_PAUSE.multipliedBy(1L << tries));
        }
    }

    private <R> R withDeadline(String workflowId, Deadline deadline, Supplier<R> request) {
        try {
            return whenConnected(deadline, request);
        } catch (TimeoutException | StatusRuntimeException e) {
            throw noResponse(workflowId, e);
        }
    }

    private <R> R whenConnected(Deadline deadline, Supplier<R> request) throws TimeoutException {
        return deadline.run(() -> {
            while (!deadline.isOver() && isUnreachable()) {
                deadline.pause(CONNECT_PAUSE);
            }
            return request.get();
        });
    }

    // Before its first request the SDK reads the server's capabilities, and gives up on that after five seconds. It
    // caches them.
    private boolean isUnreachable() {
        try {
            var unused =
                    client.getWorkflowServiceStubs().getServerCapabilities().get();
            return false;
        } catch (StatusRuntimeException e) {
            // The request itself reports any other failure, such as wrong credentials.
            Status.Code code = e.getStatus().getCode();
            return code == Status.Code.DEADLINE_EXCEEDED || code == Status.Code.UNAVAILABLE;
        }
    }

    private static WorkflowServiceException noResponse(String workflowId, Exception cause) {
        WorkflowExecution run =
                WorkflowExecution.newBuilder().setWorkflowId(workflowId).build();
        return new WorkflowServiceException(run, null, cause);
    }

    // The server reports this in two ways: the run closed before the update began, or while it waited.
    private static boolean hitClosingRun(WorkflowException e) {
        boolean closedWhileWaiting = e.getCause() instanceof ApplicationFailure failure
                && "AcceptedUpdateCompletedWorkflow".equals(failure.getType());
        return closedWhileWaiting || Status.fromThrowable(e).getCode() == Status.Code.NOT_FOUND;
    }

    private static <R> UpdateOptions<R> update(String id) {
        return UpdateOptions.<R>newBuilder()
                .setUpdateId(id)
                // Not COMPLETED: that wait would not end while the database is unavailable.
                .setWaitForStage(WorkflowUpdateStage.ACCEPTED)
                .build();
    }

    static RefundOrder stored(RefundKey key) {
        return RefundOrder.stored(key.scope().value(), key.operationKey().value());
    }

    /** A deadline on the monotonic clock. */
    static final class Deadline {

        private final long end;

        private Deadline(long end) {
            this.end = end;
        }

        static Deadline of(Duration time) {
            return new Deadline(System.nanoTime() + time.toNanos());
        }

        /** Zero or negative once the deadline has passed. */
        long leftNanos() {
            return end - System.nanoTime();
        }

        boolean isOver() {
            return leftNanos() <= 0;
        }

        /**
         * Runs requests to Temporal and cancels them at the deadline. Otherwise the SDK retries for ever while no worker takes an
         * update.
         *
         * @throws TimeoutException if the deadline passes first; its cause is the last request's failure
         */
        <T> T run(Supplier<T> call) throws TimeoutException {
            Context.CancellableContext context = Context.current().withCancellation();
            CompletableFuture<Object> done = new CompletableFuture<>();
            var unused = done.orTimeout(Math.max(0, leftNanos()), TimeUnit.NANOSECONDS)
                    // No cause: the SDK would take a time-out for that of one request, and retry.
                    .whenComplete((nothing, late) -> context.cancel(null));
            Context before = context.attach();
            try {
                return call.get();
            } catch (RuntimeException e) {
                if (isOver()) {
                    throw timeout(e);
                }
                throw e;
            } finally {
                context.detach(before);
                done.complete(context);
            }
        }

        private static TimeoutException timeout(RuntimeException cause) {
            TimeoutException timeout =
                    new TimeoutException("no answer in time; it may come true all the same, and asking again is safe");
            timeout.initCause(cause);
            return timeout;
        }

        /** Sleeps for {@code time}, or until the deadline. */
        void pause(Duration time) {
            try {
                TimeUnit.NANOSECONDS.sleep(Math.min(time.toNanos(), leftNanos()));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("interrupted while waiting for a refund", e);
            }
        }
    }
}
