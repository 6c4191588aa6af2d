package dev.refundfence.workflow.contract;

import dev.refundfence.client.NoAnswerException;
import dev.refundfence.core.RefundKey;
import dev.refundfence.refund.ValidPaymentRequest;
import dev.refundfence.workflow.contract.PaymentWorkflow.RegisterResult;
import dev.refundfence.workflow.contract.RefundWorkflow.AcceptResult;
import dev.refundfence.workflow.contract.RefundWorkflow.CancelResult;
import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.temporal.client.UpdateOptions;
import io.temporal.client.WithStartWorkflowOperation;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowException;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowStub;
import io.temporal.client.WorkflowUpdateHandle;
import io.temporal.client.WorkflowUpdateStage;
import io.temporal.failure.ApplicationFailure;
import java.time.Duration;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends {@link TemporalRefundClient}'s updates to a refund's open run, or starts one. An update is retried if the run closes
 * meanwhile. Every failure is a {@link NoAnswerException}. Thread-safe.
 */
final class RefundRuns {

    // How often an update is tried if it keeps hitting a closing run. Closing takes milliseconds, so more failures have
    // another cause.
    private static final int MAX_UPDATE_TRIES = 8;
    private static final Duration RETRY_BASE_PAUSE = Duration.ofMillis(10);
    private static final Duration PAUSE_AFTER_FAILED_WAIT = Duration.ofSeconds(1);
    private static final Duration RECONNECT_PAUSE = Duration.ofMillis(100);

    private final WorkflowClient client;
    private final Duration timeout;

    RefundRuns(WorkflowClient client, Duration timeout) {
        this.client = client;
        this.timeout = timeout;
    }

    AcceptResult accept(RefundRequest request, WorkflowOptions options) {
        return sendUpdate(id -> {
            RefundWorkflow refund = client.newWorkflowStub(RefundWorkflow.class, options);
            return WorkflowClient.startUpdateWithStart(
                    refund::accept,
                    request,
                    updateOptions("accept", AcceptResult.class, id),
                    new WithStartWorkflowOperation<>(refund::run, request));
        });
    }

    CancelResult cancel(RefundKey key, String signature) {
        Object[] arguments = {signature, key.operationKey().value()};
        Object[] input = {StoredRefundInput.of(key)};
        return sendUpdate(id -> RefundStarts.stub(client, key)
                .startUpdateWithStart(updateOptions("cancel", CancelResult.class, id), arguments, input));
    }

    /** Runs a {@link StatusWorkflow}, and returns the refund's encrypted JSON; null if the request's signature is wrong. */
    @Nullable
    String status(StatusWorkflow.StatusRequest request, RefundKey key) {
        WorkflowOptions options = WorkflowOptions.newBuilder()
                .setTaskQueue(TaskQueues.REFUNDS)
                .setWorkflowId(WorkflowIds.forStatus(key, String.valueOf(request.nonce())))
                // Without a time-out, status requests would pile up during an outage, and delay the refunds after it.
                .setWorkflowExecutionTimeout(timeout.plusSeconds(1))
                .setStaticSummary("STATUS of " + key)
                .build();
        return runWorkflow(client.newWorkflowStub(StatusWorkflow.class, options), request, String.class);
    }

    /** Returns the signed page, or null if the signature was refused. */
    @Nullable
    String outcomes(OutcomesWorkflow.OutcomesRequest request) {
        WorkflowOptions options = WorkflowOptions.newBuilder()
                .setTaskQueue(TaskQueues.REFUNDS)
                .setWorkflowId("outcomes/" + request.caller() + "/" + request.nonce())
                .setWorkflowExecutionTimeout(timeout.plusSeconds(1))
                .setStaticSummary("OUTCOMES of " + request.caller())
                .build();
        return runWorkflow(client.newWorkflowStub(OutcomesWorkflow.class, options), request, String.class);
    }

    /** Waits until the refund's run has ended, or for {@code atMost}. Starts a run if none is open. */
    void startIfMissingAndAwaitEnd(RefundKey key, Duration atMost) {

        Deadline deadline = Deadline.after(atMost);
        try {
            var unused = startAndAwait(
                    RefundStarts.stub(client, key), StoredRefundInput.of(key), RefundResult.class, deadline);
        } catch (TimeoutException | WorkflowException | StatusRuntimeException notEnded) {
            // Not rethrown: the client asks for the refund's status next, which throws if the failure persists.
            deadline.pause(PAUSE_AFTER_FAILED_WAIT);
        }
    }

    RegisterResult register(PaymentRequest paymentRequest, ValidPaymentRequest request) {
        WorkflowOptions options = WorkflowOptions.newBuilder()
                .setTaskQueue(TaskQueues.REFUNDS)
                .setWorkflowId(WorkflowIds.newForPayment(request))
                .setStaticSummary("PAYMENT "
                        + Objects.toString(
                                request.captured(),
                                "at " + request.providerRef().provider()) + " as " + request.paymentId())
                .build();
        return runWorkflow(
                client.newWorkflowStub(PaymentWorkflow.class, options), paymentRequest, RegisterResult.class);
    }

    private <R> R runWorkflow(Object workflow, Object request, Class<R> type) {
        try {
            return startAndAwait(WorkflowStub.fromTyped(workflow), request, type, Deadline.after(timeout));
        } catch (TimeoutException | WorkflowException | StatusRuntimeException e) {
            throw noAnswer(e);
        }
    }

    private <R> R startAndAwait(WorkflowStub run, Object request, Class<R> type, Deadline deadline)
            throws TimeoutException {
        var unused = callOnceConnected(deadline, () -> run.start(request));
        return run.getResult(deadline.leftNanos(), TimeUnit.NANOSECONDS, type);
    }

    private <R> R sendUpdate(Function<String, WorkflowUpdateHandle<R>> request) {
        Deadline deadline = Deadline.after(timeout);
        for (int tries = 1; ; tries++) {
            // Each try has a new update id. For a known id, Temporal would return its recorded result without asking
            // the database.
            String id = UUID.randomUUID().toString();
            try {
                return callOnceConnected(
                        deadline, () -> request.apply(id).getResult(deadline.leftNanos(), TimeUnit.NANOSECONDS));
            } catch (WorkflowException e) {
                if (tries == MAX_UPDATE_TRIES || !hitClosingRun(e)) {
                    throw noAnswer(e);
                }
            } catch (TimeoutException | StatusRuntimeException e) {
                throw noAnswer(e);
            }
            deadline.pause(RETRY_BASE_PAUSE.multipliedBy(1L << tries));
        }
    }

    private <R> R callOnceConnected(Deadline deadline, Supplier<R> request) throws TimeoutException {
        return deadline.callOrTimeOut(() -> {
            while (!deadline.isOver() && isUnreachable()) {
                deadline.pause(RECONNECT_PAUSE);
            }
            return request.get();
        });
    }

    // The SDK reads the server's capabilities before its first request, and gives up on that after five seconds. So
    // wait for them here, within our own deadline. Once read, they are cached.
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

    private static NoAnswerException noAnswer(Exception cause) {
        String what = cause instanceof TimeoutException
                ? "no refund worker answered in time"
                : Objects.requireNonNullElse(cause.getCause(), cause).toString();
        return new NoAnswerException("no answer through Temporal: " + what, cause);
    }

    // Whether the update failed because the run was closing. The server reports that in three ways: the run closed
    // before the update began, or while it waited, or a signal arrived while the run was closing, so that its task
    // failed.
    private static boolean hitClosingRun(WorkflowException e) {
        boolean closedWhileWaiting = e.getCause() instanceof ApplicationFailure failure
                && "AcceptedUpdateCompletedWorkflow".equals(failure.getType());
        Status.Code code = Status.fromThrowable(e).getCode();
        return closedWhileWaiting || code == Status.Code.NOT_FOUND || code == Status.Code.FAILED_PRECONDITION;
    }

    private static <R> UpdateOptions<R> updateOptions(String name, Class<R> result, String id) {
        return UpdateOptions.newBuilder(result)
                .setUpdateName(name)
                .setUpdateId(id)
                // Wait only for ACCEPTED here: a wait for COMPLETED would not end while the database is unavailable.
                .setWaitForStage(WorkflowUpdateStage.ACCEPTED)
                .build();
    }

    static RefundRequest keyOnly(RefundKey key) {
        return RefundRequest.keyOnly(key.caller().value(), key.operationKey().value());
    }

    /** A deadline on the monotonic clock. */
    record Deadline(long endNanos) {

        static Deadline after(Duration time) {
            return new Deadline(System.nanoTime() + time.toNanos());
        }

        /** Zero or negative once the deadline has passed. */
        long leftNanos() {
            return endNanos - System.nanoTime();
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
        <T> T callOrTimeOut(Supplier<T> call) throws TimeoutException {
            Context.CancellableContext context = Context.current().withCancellation();
            CompletableFuture<Object> done = new CompletableFuture<>();
            var unused = done.orTimeout(Math.max(0, leftNanos()), TimeUnit.NANOSECONDS)
                    // Cancel without a cause: the SDK would retry after a TimeoutException.
                    .whenComplete((nothing, late) -> context.cancel(null));
            Context before = context.attach();
            try {
                return call.get();
            } catch (RuntimeException e) {
                if (isOver()) {
                    throw timeoutException(e);
                }
                throw e;
            } finally {
                context.detach(before);
                done.complete(context);
            }
        }

        private static TimeoutException timeoutException(RuntimeException cause) {
            TimeoutException timeout =
                    new TimeoutException("no answer in time; the request may still take effect, and is safe to repeat");
            timeout.initCause(cause);
            return timeout;
        }

        void pause(Duration time) {
            try {
                TimeUnit.NANOSECONDS.sleep(Math.min(time.toNanos(), leftNanos()));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new NoAnswerException("interrupted", e);
            }
        }
    }
}
