package dev.refundfence.app.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.orders.OrdersCaller;
import dev.refundfence.services.Instance;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A large backlog meets a small rate limit, and the group's primary is killed on the way. Calls and money are counted at the ledger. */
@Tag("service")
@Tag("long")
@Tag("cluster")
class BacklogFailoverIT {
    private static final int REFUNDS = Integer.getInteger("cluster.backlog", 5_000);
    private static final int PAYMENTS = 50;
    private static final int LIMIT = 5;
    private static final long SECOND = 1_000_000;

    private final Map<String, Long> calls = new HashMap<>();
    private FailoverScene scene;
    private LedgerRecord ledger;

    @Test
    void backlog_is_paid_once_at_the_rate_limit() throws IOException {
        try (MysqlGroup group = MysqlGroup.start();
                FailoverScene started = new FailoverScene(group.members().getFirst(), MysqlGroup.GRANT);
                ExecutorService threads = Executors.newFixedThreadPool(12)) {
            scene = started;
            ledger = LedgerRecord.of(Invariants.asOwner(scene.stack.ledgerSchema()));
            group.awaitWhole(scene);
            CompletableFuture<Void> asked = askAtOnce(threads);

            watchUntil(() -> calls.size() >= REFUNDS / 2);
            scene.primary().close();
            group.followElection(scene);
            asked.join();
            watchUntil(() -> scene.query("SELECT COUNT(*) FROM refund_jobs WHERE state = 'succeeded'")
                    .equals("" + REFUNDS));

            assertThat(ledger.moved())
                    .extracting(LedgerRecord.Moved::key)
                    .hasSize(REFUNDS)
                    .doesNotHaveDuplicates();
            List<Long> times = calls.values().stream().sorted().toList();
            double seconds = (double) (times.getLast() - times.getFirst()) / SECOND;
            System.out.printf(
                    "backlog: %d refunds paid once by %d calls in %.0f s, %.1f %% of the limit; most calls in 1 s: %d, in 10 s: %d,"
                            + " in 60 s: %d%n",
                    REFUNDS,
                    times.size(),
                    seconds,
                    100 * times.size() / (LIMIT * seconds),
                    mostWithin(times, 1),
                    mostWithin(times, 10),
                    mostWithin(times, 60));
            System.out.println("calls in each half minute: "
                    + times.stream()
                            .collect(Collectors.groupingBy(
                                    time -> (time - times.getFirst()) / (30 * SECOND),
                                    TreeMap::new,
                                    Collectors.counting())));
            // docs/how-to/operate.md: a call may begin up to five seconds after its claim.
            assertThat(List.of(1, 10, 60))
                    .allSatisfy(
                            window -> assertThat(mostWithin(times, window)).isLessThanOrEqualTo(LIMIT * (window + 6L)));
        }
    }

    private CompletableFuture<Void> askAtOnce(ExecutorService threads) {
        List<Instance> instances =
                List.of(scene.stack.application(), scene.stack.addApplication(), scene.stack.addApplication());
        var client = scene.stack.client();
        var caller = new OrdersCaller(scene.stack.applicationUrl(), client.scope(), client.secret());
        String limit = "{\"calls_per_second\":" + LIMIT + ",\"reason\":\"a test\"}";
        assertThat(new OperatorProbe(scene.stack)
                        .put("/providers/ledger", limit)
                        .status())
                .isEqualTo(200);
        instances.forEach(Instance::start);
        try (Shop shop = Shop.at(scene.stack, client.scope())) {
            for (int i = 0; i < PAYMENTS; i++) {
                shop.captureAtLedger("p" + i, REFUNDS, "TWD");
                String payment = """
                        {"provider":"ledger","provider_payment_id":"wallet-p%1$d/p%1$d","captured_minor":%2$d,"currency":"TWD"}""";
                assertThat(caller.put("/v1/payments/p" + i, payment.formatted(i, REFUNDS))
                                .status())
                        .isEqualTo(201);
            }
        }
        return CompletableFuture.allOf(IntStream.range(0, REFUNDS)
                .mapToObj(i -> CompletableFuture.runAsync(
                        () -> {
                            var door = new OrdersCaller(instances.get(i % 3).url(), client.scope(), client.secret());
                            scene.await(
                                    "r" + i,
                                    () -> door.refund("r" + i, "p" + i % PAYMENTS, 1)
                                                    .status()
                                            < 300);
                        },
                        threads))
                .toArray(CompletableFuture[]::new));
    }

    // The ledger forgets its nonces, so the calls are collected on the way.
    private void watchUntil(BooleanSupplier done) {
        for (boolean isDone = false; !isDone; ) {
            FailoverScene.pause(Duration.ofSeconds(10));
            int before = calls.size();
            scene.await("another call", () -> {
                boolean isOver = done.getAsBoolean();
                calls.putAll(ledger.recentCalls());
                return isOver || calls.size() > before;
            });
            isDone = done.getAsBoolean();
        }
        calls.putAll(ledger.recentCalls());
    }

    private static long mostWithin(List<Long> times, int seconds) {
        int most = 0;
        for (int first = 0, last = 0; last < times.size(); last++) {
            while (times.get(last) - times.get(first) >= seconds * SECOND) {
                first++;
            }
            most = Math.max(most, last - first + 1);
        }
        return most;
    }
}
