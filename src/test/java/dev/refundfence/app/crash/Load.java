package dev.refundfence.app.crash;

import dev.refundfence.app.intake.IntakeClient;
import dev.refundfence.app.support.Http;
import dev.refundfence.app.support.Shop;
import dev.refundfence.services.Instance;
import dev.refundfence.services.Stack;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/** Simulates callers that request one refund after another. If an instance is down they try the next, without limit. */
final class Load implements AutoCloseable {

    private static final int CALLERS = 2;
    private static final int PAYMENTS = 20;
    private static final long CAPTURED = 1_000_000_000;
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(2);
    private static final long BETWEEN_REFUNDS = Duration.ofMillis(500).toNanos();
    private static final long BETWEEN_TRIES = Duration.ofMillis(200).toNanos();

    private final String name;
    private final List<IntakeClient> endpoints;
    private final AtomicLong requested = new AtomicLong();
    private final ExecutorService callers = Executors.newFixedThreadPool(CALLERS);
    private volatile boolean stopped;

    private Load(String name, List<IntakeClient> endpoints) {
        this.name = name;
        this.endpoints = endpoints;
    }

    /** Creates the payments and starts the callers. {@code name} is the prefix of all keys; {@code instances} are used in turn. */
    static Load start(Stack stack, Shop shop, String name, List<Instance> instances) {
        IntStream.range(0, PAYMENTS).forEach(i -> shop.capture(name + "-pay-" + i, CAPTURED, "TWD"));
        Load load = new Load(
                name,
                instances.stream()
                        .map(instance -> IntakeClient.of(stack).at(instance))
                        .toList());
        IntStream.range(0, CALLERS).forEach(i -> load.callers.execute(load::requestRefunds));
        return load;
    }

    // Each caller waits for its response, so a slow machine gets less load.
    private void requestRefunds() {
        while (!stopped) {
            long number = requested.getAndIncrement();
            for (long turn = number; !isAccepted(turn, number); turn++) {
                LockSupport.parkNanos(BETWEEN_TRIES);
            }
            LockSupport.parkNanos(BETWEEN_REFUNDS);
        }
    }

    private boolean isAccepted(long turn, long number) {
        IntakeClient endpoint = endpoints.get((int) (turn % endpoints.size()));
        String refund = IntakeClient.refundBody(name + "-pay-" + number % PAYMENTS, 1 + number % 1000, "TWD");
        try {
            // Without a timeout, a suspended instance would block all callers, leaving no refunds to take over.
            int status = Http.send(endpoint.signed("POST", "/v1/refunds", name + "-" + number, refund)
                            .timeout(REQUEST_TIMEOUT))
                    .status();
            return status == 200 || status == 201;
        } catch (UncheckedIOException unreachable) {
            return false;
        }
    }

    /** Stops making new refunds, waits until the started ones are accepted, and returns the total. */
    long stop() {
        stopped = true;
        callers.close();
        return requested.get();
    }

    @Override
    public void close() {
        stopped = true;
        callers.shutdownNow();
    }
}
