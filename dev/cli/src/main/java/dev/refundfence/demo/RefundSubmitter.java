package dev.refundfence.demo;

import dev.refundfence.app.cli.ProgressDisplay;
import dev.refundfence.client.Acceptance;
import dev.refundfence.client.NewRefund;
import dev.refundfence.client.NoResponseException;
import dev.refundfence.client.RefundClient;
import dev.refundfence.services.Stack;
import dev.refundfence.workflow.contract.TemporalRefundClient;
import io.temporal.client.WorkflowClient;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import java.io.PrintStream;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/** Plays the order service: requests each refund, and retries with the same key until it gets a response. */
final class RefundSubmitter implements AutoCloseable {

    private static final int THREADS = 16;
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);
    private static final int MAX_TRIES = 120;

    /** {@code rejections}: for each request that was not accepted, its key and the reason, ready to print. */
    record Result(List<NewRefund> accepted, List<String> rejections) {

        Map<String, RefundTotal> totalsByPayment() {
            Map<String, RefundTotal> asked = new HashMap<>();
            accepted.forEach(request -> asked.merge(
                    request.paymentId(),
                    RefundTotal.ZERO.plusRefund(request.amount().minor()),
                    RefundTotal::plus));
            return asked;
        }

        void printRejections(PrintStream out) {
            if (!rejections.isEmpty()) {
                out.printf("%nRequests that were rejected immediately%n");
            }
            rejections.forEach(rejection -> out.println("  " + rejection));
        }
    }

    private final WorkflowServiceStubs stubs;
    private final RefundClient client;

    RefundSubmitter(Stack stack) {
        stubs = WorkflowServiceStubs.newServiceStubs(WorkflowServiceStubsOptions.newBuilder()
                .setTarget(stack.temporal().address())
                .build());
        // The stack's Temporal server has only the default namespace.
        client = new TemporalRefundClient(
                WorkflowClient.newInstance(stubs),
                URI.create(stack.applicationUrl()),
                stack.caller().caller(),
                stack.caller().secret());
    }

    /**
     * Submits all requests. {@code atHalfWay} runs on another thread once half of them have a response, and has ended
     * when this returns.
     */
    Result submit(List<NewRefund> requests, Runnable atHalfWay) {
        Queue<NewRefund> accepted = new ConcurrentLinkedQueue<>();
        Queue<String> rejections = new ConcurrentLinkedQueue<>();
        AtomicInteger answered = new AtomicInteger();
        int halfWay = Math.max(1, requests.size() / 2);
        FutureTask<Object> halfWayTask = new FutureTask<>(Executors.callable(atHalfWay));
        try (ProgressDisplay bar = new ProgressDisplay("requesting", requests.size());
                ExecutorService shop = Executors.newFixedThreadPool(THREADS);
                ExecutorService halfWayExecutor = Executors.newSingleThreadExecutor()) {
            List<? extends Future<?>> asked = requests.stream()
                    .map(request -> shop.submit(() -> {
                        rejectionReason(requestWithRetries(request, halfWayTask))
                                .ifPresentOrElse(
                                        reason -> rejections.add(request.key() + ": " + reason),
                                        () -> accepted.add(request));
                        bar.step();
                        if (answered.incrementAndGet() == halfWay) {
                            halfWayExecutor.execute(halfWayTask);
                        }
                    }))
                    .toList();
            asked.forEach(task -> await(task, "a refund request failed"));
            if (!requests.isEmpty()) {
                await(halfWayTask, "the action half way through the requests failed");
            }
        }
        return new Result(List.copyOf(accepted), List.copyOf(rejections));
    }

    private static Optional<String> rejectionReason(Acceptance answer) {
        return switch (answer) {
            case Acceptance.Rejected rejected -> Optional.of(rejected.code() + "\n      " + rejected.message());
            case Acceptance.Deferred(String code, String message) -> Optional.of(code + "\n      " + message);
            case Acceptance.Conflict conflict -> Optional.of(conflict.message());
            case Acceptance.Accepted accepted -> Optional.empty();
            case Acceptance.AlreadyAccepted before -> Optional.empty();
        };
    }

    private Acceptance requestWithRetries(NewRefund request, Future<?> halfWayTask) {
        for (int tries = 1; ; tries++) {
            // Fails immediately if the half-way action (the application's restart) has failed; a timeout would hide
            // why.
            if (halfWayTask.state() == Future.State.FAILED) {
                throw new IllegalStateException(
                        "the action half way through the requests failed", halfWayTask.exceptionNow());
            }
            try {
                return client.request(request);
            } catch (NoResponseException e) {
                // The request may or may not have been accepted, so it is repeated with the same key.
                if (tries == MAX_TRIES) {
                    throw e;
                }
                LockSupport.parkNanos(RETRY_DELAY.toNanos());
            }
        }
    }

    private static void await(Future<?> task, String failureMessage) {
        try {
            task.get();
        } catch (ExecutionException e) {
            throw new IllegalStateException(failureMessage, e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while requesting refunds", e);
        }
    }

    @Override
    public void close() {
        stubs.shutdown();
    }
}
