package dev.refundfence.workflow.contract;

import dev.refundfence.client.NoResponseException;
import dev.refundfence.workflow.contract.RefundWorkflow.AcceptResult;
import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.temporal.client.UpdateOptions;
import io.temporal.client.WithStartWorkflowOperation;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowException;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowUpdateHandle;
import io.temporal.client.WorkflowUpdateStage;
import io.temporal.failure.ApplicationFailure;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * Sends the update {@code accept} to a refund's open run, or starts one. The update is retried if the run closes meanwhile. Every failure is a
 * {@link NoResponseException}. Thread-safe.
 */
final class AcceptUpdates {

    // How often an update is tried if it keeps hitting a closing run.
    // Closing takes milliseconds, so more failures have another cause.
    private static final int MAX_UPDATE_TRIES = 8;
    private static final Duration RETRY_BASE_PAUSE = Duration.ofMillis(10);
    private static final Duration RECONNECT_PAUSE = Duration.ofMillis(100);

    private final WorkflowClient client;
    private final Duration timeout;

    AcceptUpdates(WorkflowClient client, Duration timeout) {
        this.client = client;
        this.timeout = timeout;
    }

    AcceptResult send(RefundRequest request, WorkflowOptions options) {
        Deadline deadline = Deadline.after(timeout);
        for (int tries = 1; ; tries++) {
            try {
                return callOnceConnected(
                        deadline, () -> start(request, options).getResult(deadline.leftNanos(), TimeUnit.NANOSECONDS));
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

    private WorkflowUpdateHandle<AcceptResult> start(RefundRequest request, WorkflowOptions options) {
        RefundWorkflow refund = client.newWorkflowStub(RefundWorkflow.class, options);
        UpdateOptions<AcceptResult> update = UpdateOptions.newBuilder(AcceptResult.class)
                .setUpdateName("accept")
                // For a known id, Temporal would return its recorded result without asking the database.
                .setUpdateId(UUID.randomUUID().toString())
                // Wait only for ACCEPTED here: a wait for COMPLETED would not end while the database is unavailable.
                .setWaitForStage(WorkflowUpdateStage.ACCEPTED)
                .build();
        return WorkflowClient.startUpdateWithStart(
                refund::accept, request, update, new WithStartWorkflowOperation<>(refund::run, request));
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

    private NoResponseException noAnswer(Exception cause) {
        return new NoResponseException(
                "no answer through Temporal: " + new ConnectionProblems(client).explain(cause), cause);
    }

    // The server reports a closing run in three ways: the run closed before the update began, it closed while the
    // update waited, or its last task failed because a signal arrived.
    private static boolean hitClosingRun(WorkflowException e) {
        boolean closedWhileWaiting = e.getCause() instanceof ApplicationFailure failure
                && "AcceptedUpdateCompletedWorkflow".equals(failure.getType());
        Status.Code code = Status.fromThrowable(e).getCode();
        return closedWhileWaiting || code == Status.Code.NOT_FOUND || code == Status.Code.FAILED_PRECONDITION;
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
                throw new NoResponseException("interrupted", e);
            }
        }
    }
}
