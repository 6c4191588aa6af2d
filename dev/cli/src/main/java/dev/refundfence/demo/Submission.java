package dev.refundfence.demo;

import dev.refundfence.app.cli.Bar;
import dev.refundfence.client.Acceptance;
import dev.refundfence.client.NewRefund;
import dev.refundfence.client.NoAnswerException;
import dev.refundfence.client.RefundClient;
import dev.refundfence.core.Money;
import dev.refundfence.workflow.contract.RefundOrder;
import dev.refundfence.workflow.contract.TemporalRefundClient;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowClientOptions;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import java.io.PrintStream;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
final class Submission implements AutoCloseable {

    private static final int AT_ONCE = 16;
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);
    private static final int MAX_TRIES = 120;

    record Submitted(RefundOrder order, Acceptance answer) {

        boolean isAccepted() {
            return switch (answer) {
                case Acceptance.Accepted accepted -> true;
                case Acceptance.AlreadyAccepted before -> true;
                case Acceptance.Conflict conflict -> false;
                case Acceptance.Refused refused -> false;
                case Acceptance.Deferred deferred -> false;
            };
        }

        void printIfRefused(PrintStream out) {
            switch (answer) {
                case Acceptance.Refused(String code, String message) ->
                    out.printf("  %s: %s%n      %s%n", order.operationKey(), code, message);
                case Acceptance.Deferred(String code, String message) ->
                    out.printf("  %s: %s%n      %s%n", order.operationKey(), code, message);
                case Acceptance.Conflict conflict -> out.printf("  %s: %s%n", order.operationKey(), conflict.message());
                case Acceptance.Accepted accepted -> {}
                case Acceptance.AlreadyAccepted before -> {}
            }
        }
    }

    record Result(List<Submitted> all) {

        List<RefundOrder> accepted() {
            return all.stream()
                    .filter(Submitted::isAccepted)
                    .map(Submitted::order)
                    .toList();
        }

        Map<String, Sum> asked() {
            Map<String, Sum> asked = new HashMap<>();
            accepted()
                    .forEach(order -> asked.merge(order.paymentId(), Sum.NOTHING.and(order.amountMinor()), Sum::plus));
            return asked;
        }

        void printRefused(PrintStream out) {
            if (accepted().size() < all.size()) {
                out.printf("%nRequests that were refused at once%n");
            }
            all.forEach(answered -> answered.printIfRefused(out));
        }
    }

    private final WorkflowServiceStubs stubs;
    private final RefundClient client;

    Submission(String address, String namespace, String scope, String secret) {
        stubs = WorkflowServiceStubs.newServiceStubs(
                WorkflowServiceStubsOptions.newBuilder().setTarget(address).build());
        WorkflowClientOptions options =
                WorkflowClientOptions.newBuilder().setNamespace(namespace).build();
        client = new TemporalRefundClient(WorkflowClient.newInstance(stubs, options), scope, secret);
    }

    /** Submits all orders. {@code half} runs on another thread once half of them have a response, and ends before this returns. */
    Result submit(List<RefundOrder> orders, Runnable half) {
        Queue<Submitted> answers = new ConcurrentLinkedQueue<>();
        AtomicInteger answered = new AtomicInteger();
        int halfWay = Math.max(1, orders.size() / 2);
        FutureTask<Object> atHalf = new FutureTask<>(Executors.callable(half));
        try (Bar bar = new Bar("asking", orders.size());
                ExecutorService shop = Executors.newFixedThreadPool(AT_ONCE);
                ExecutorService aside = Executors.newSingleThreadExecutor()) {
            List<? extends Future<?>> asked = orders.stream()
                    .map(order -> shop.submit(() -> {
                        answers.add(new Submitted(order, request(order, atHalf)));
                        bar.step();
                        if (answered.incrementAndGet() == halfWay) {
                            aside.execute(atHalf);
                        }
                    }))
                    .toList();
            asked.forEach(order -> await(order, "a refund could not be asked for"));
            if (!orders.isEmpty()) {
                await(atHalf, "what was to happen half way failed");
            }
        }
        return new Result(List.copyOf(answers));
    }

    private Acceptance request(RefundOrder order, Future<?> atHalf) {
        for (int tries = 1; ; tries++) {
            // An application that did not restart would leave each order to its time-outs, and hide why.
            if (atHalf.state() == Future.State.FAILED) {
                throw new IllegalStateException("what was to happen half way failed", atHalf.exceptionNow());
            }
            try {
                Money amount = new Money(order.amountMinor(), order.currency());
                return client.request(
                        new NewRefund(order.operationKey(), order.paymentId(), amount, order.reason(), Map.of()));
            } catch (IllegalArgumentException malformed) {
                return new Acceptance.Refused("body_invalid", String.valueOf(malformed.getMessage()));
            } catch (NoAnswerException e) {
                // The order may or may not have been accepted, so it is repeated with the same key.
                if (tries == MAX_TRIES) {
                    throw e;
                }
                LockSupport.parkNanos(RETRY_DELAY.toNanos());
            }
        }
    }

    private static void await(Future<?> task, String otherwise) {
        try {
            task.get();
        } catch (ExecutionException e) {
            throw new IllegalStateException(otherwise, e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("stopped while asking", e);
        }
    }

    @Override
    public void close() {
        stubs.shutdown();
    }
}
