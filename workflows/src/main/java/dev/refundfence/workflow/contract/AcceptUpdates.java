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
 * Sends the {@code accept} update to a refund's open run, and starts a run if there is none. The update is retried if the run closes at the
 * same moment. All failures are thrown as {@link NoResponseException}. Thread-safe.
 */
final class AcceptUpdates {

    // The maximum number of tries when the update keeps reaching a run that is closing. A run closes within
    // milliseconds, so further failures must have a different cause.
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
                        deadline,
                        () -> start(request, options).getResult(deadline.remainingNanos(), TimeUnit.NANOSECONDS));
            } catch (WorkflowException e) {
                if (tries == MAX_UPDATE_TRIES || !hitClosingRun(e)) {
                    throw noResponse(e);
                }
            } catch (TimeoutException | StatusRuntimeException e) {
                throw noResponse(e);
            }
            deadline.pause(RETRY_BASE_PAUSE.multipliedBy(1L << tries));
        }
    }

    private WorkflowUpdateHandle<AcceptResult> start(RefundRequest request, WorkflowOptions options) {
        RefundWorkflow refund = client.newWorkflowStub(RefundWorkflow.class, options);
        UpdateOptions<AcceptResult> update = UpdateOptions.newBuilder(AcceptResult.class)
                .setUpdateName("accept")
                // Use a new update ID each time. For a repeated ID, Temporal would return the recorded result without
                // checking the database.
                .setUpdateId(UUID.randomUUID().toString())
                // Wait only for ACCEPTED. A wait for COMPLETED would block for as long as the database is unavailable.
                .setWaitForStage(WorkflowUpdateStage.ACCEPTED)
                .build();
        return WorkflowClient.startUpdateWithStart(
                refund::accept, request, update, new WithStartWorkflowOperation<>(refund::run, request));
    }

    private <R> R callOnceConnected(Deadline deadline, Supplier<R> request) throws TimeoutException {
        return deadline.callOrTimeOut(() -> {
            while (!deadline.hasPassed() && isUnreachable()) {
                deadline.pause(RECONNECT_PAUSE);
            }
            return request.get();
        });
    }

    // The SDK fetches the server's capabilities before its first request, and gives up after five seconds. Fetch them
    // here first, so that our own deadline applies. The SDK then caches them.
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

    private NoResponseException noResponse(Exception cause) {
        return new NoResponseException(
                "no response through Temporal: " + new ConnectionProblems(client).explain(cause), cause);
    }

    // The server reports a closing run in three ways: the run closed before the update started, the run closed while
    // the update was waiting, or the run's last workflow task failed because a signal arrived.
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
        long remainingNanos() {
            return endNanos - System.nanoTime();
        }

        boolean hasPassed() {
            return remainingNanos() <= 0;
        }

        /**
         * Runs calls to Temporal and cancels them at the deadline. Without a deadline, the SDK retries forever if no worker picks up an
         * update.
         *
         * @throws TimeoutException if the deadline passes first; its cause is the last request's failure
         */
        <T> T callOrTimeOut(Supplier<T> call) throws TimeoutException {
            Context.CancellableContext context = Context.current().withCancellation();
            CompletableFuture<Object> done = new CompletableFuture<>();
            var unused = done.orTimeout(Math.max(0, remainingNanos()), TimeUnit.NANOSECONDS)
                    // Cancel without a cause: the SDK would retry after a TimeoutException.
                    .whenComplete((nothing, late) -> context.cancel(null));
            Context before = context.attach();
            try {
                return call.get();
            } catch (RuntimeException e) {
                if (hasPassed()) {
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
                    new TimeoutException("timed out; the request may still take effect, and is safe to retry");
            timeout.initCause(cause);
            return timeout;
        }

        void pause(Duration time) {
            try {
                TimeUnit.NANOSECONDS.sleep(Math.min(time.toNanos(), remainingNanos()));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new NoResponseException("interrupted", e);
            }
        }
    }
}
