package dev.refundfence.app.failover;

import static dev.refundfence.app.support.FailoverScene.AMOUNT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.support.FailoverScene;
import dev.refundfence.client.Acceptance;
import dev.refundfence.client.HttpRefundClient;
import dev.refundfence.client.NewRefund;
import dev.refundfence.client.RefundClient;
import dev.refundfence.core.Money;
import dev.refundfence.services.Instance;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A mass refund runs to its end on three instances, a replication group and Temporal's production server. On the way the primary is
 * killed, an instance is killed, and Temporal is frozen. Calls and money are counted at a Stripe that forgets each key at once.
 */
@Tag("service")
@Tag("long")
@Tag("cluster")
class BacklogFailoverIT {
    private static final int REFUNDS = Integer.getInteger("cluster.backlog", 2_000);
    // In requests a second. A refund takes two.
    private static final int LIMIT = Integer.getInteger("cluster.limit", 50);
    private static final int CLIENTS = 8;
    // Longer than a claim's lease, and than an instance may send without a check.
    private static final Duration OUTAGE = Duration.ofSeconds(35);
    private static final long SECOND = Duration.ofSeconds(1).toNanos();

    private final List<String> names =
            IntStream.range(0, REFUNDS).mapToObj(i -> "r" + i).toList();
    private final Queue<Long> calls = new ConcurrentLinkedQueue<>();
    private final AtomicInteger accepted = new AtomicInteger();
    private final AtomicInteger sends = new AtomicInteger();
    private final AtomicInteger turn = new AtomicInteger();
    private FailoverScene scene;
    private long began;

    @Test
    void backlog_is_paid_once_and_without_a_person_in_spite_of_faults() throws IOException {
        try (MysqlGroup group = MysqlGroup.start();
                ExecutorService threads = Executors.newFixedThreadPool(CLIENTS);
                FailoverScene started = new FailoverScene(group.members().getFirst(), MysqlGroup.GRANT)) {
            scene = started;
            List<Instance> instances = prepare();
            group.awaitWhole(scene);
            began = System.nanoTime();
            CompletableFuture<Void> requested = requestAll(instances, threads);

            // While requests are coming in, so that an acceptance could be lost.
            awaitCount(accepted::get, REFUNDS / 2);
            announce("killing the primary");
            scene.primary().close();
            group.followElection(scene);

            awaitCount(sends::get, REFUNDS * 6 / 10);
            announce("killing an instance");
            instances.getLast().kill();
            instances.getLast().launch();

            awaitCount(sends::get, REFUNDS * 8 / 10);
            announce("freezing Temporal");
            freezeTemporal(true);
            FailoverScene.pause(OUTAGE);
            freezeTemporal(false);

            requested.join();
            awaitCount(() -> REFUNDS - count("refund_jobs WHERE state IN ('ready', 'running')"), REFUNDS);
            judge();
        }
    }

    private List<Instance> prepare() {
        List<Instance> instances =
                List.of(scene.stack.application(), scene.stack.addApplication(), scene.stack.addApplication());
        instances.stream().skip(1).forEach(Instance::launch);
        // Written directly, because registering them would take minutes.
        String row = "('" + scene.stack.caller().caller() + "', '#', 'stripe', 'acct_1/test', 'pi_#', 'EUR', "
                + 3 * AMOUNT + ", NOW(6))";
        scene.query("INSERT INTO payments (caller, payment_id, provider, provider_account, provider_payment_id,"
                + " currency, captured_minor, created_at) VALUES "
                + names.stream().map(name -> row.replace("#", name)).collect(Collectors.joining(", ")));
        names.forEach(name -> scene.stripe.capture("pi_" + name, 3 * AMOUNT, "eur"));
        scene.stripe.beforeRefunding(payment -> sends.incrementAndGet());
        scene.stripe.observeRequestsAndReplies((request, reply) -> {
            calls.add(System.nanoTime());
            scene.stripe.forgetIdempotencyKeys();
        });
        scene.control("\"requests_per_second\":" + LIMIT);
        instances.forEach(Instance::awaitReady);
        return instances;
    }

    /** The instances take turns, and a request is repeated until one of them accepts it. */
    private CompletableFuture<Void> requestAll(List<Instance> instances, ExecutorService threads) {
        var caller = scene.stack.caller();
        List<RefundClient> clients = instances.stream()
                .<RefundClient>map(instance -> new HttpRefundClient(
                        URI.create(instance.url()),
                        caller.caller(),
                        caller.secret(),
                        Duration.ofSeconds(10),
                        HttpClient.newHttpClient()))
                .toList();
        Queue<String> left = new ConcurrentLinkedQueue<>(names);
        Runnable client = () -> {
            for (String name = left.poll(); name != null; name = left.poll()) {
                NewRefund refund = new NewRefund(name, name, new Money(AMOUNT, "EUR")).asBulk();
                scene.await("the acceptance of " + name, () -> {
                    Acceptance answer =
                            clients.get(turn.getAndIncrement() % clients.size()).request(refund);
                    return answer instanceof Acceptance.Accepted || answer instanceof Acceptance.AlreadyAccepted;
                });
                accepted.incrementAndGet();
            }
        };
        return CompletableFuture.allOf(IntStream.range(0, CLIENTS)
                .mapToObj(i -> CompletableFuture.runAsync(client, threads))
                .toArray(CompletableFuture[]::new));
    }

    /** Fails if the next 500 refunds take longer than the scene's patience. */
    private void awaitCount(IntSupplier count, int wanted) {
        while (count.getAsInt() < wanted) {
            int next = Math.min(wanted, count.getAsInt() + 500);
            scene.await("the backlog to move", () -> count.getAsInt() >= next);
            say("going on");
        }
    }

    private void announce(String fault) {
        say(fault);
        assertThat(sends.get())
                .as("sends before %s; raise cluster.backlog or lower cluster.limit", fault)
                .isLessThan(REFUNDS);
    }

    private void say(String text) {
        System.out.printf(
                "backlog: %4d s, %d accepted, %d sent: %s%n",
                (System.nanoTime() - began) / SECOND, accepted.get(), sends.get(), text);
    }

    private void freezeTemporal(boolean frozen) {
        scene.temporal.setSuspended(0, frozen);
        scene.temporal.setSuspended(1, frozen);
    }

    private void judge() {
        List<Integer> timesPaid = names.stream()
                .map(name -> scene.stripe.paidOrPendingAmounts("pi_" + name).size())
                .toList();
        long twice = timesPaid.stream().filter(times -> times > 1).count();
        long lost = timesPaid.stream().filter(times -> times == 0).count();
        long people = count("refund_transitions WHERE to_state = 'manual_review'") + (long) count("cases");
        List<Long> times = calls.stream().sorted().toList();
        double seconds = (double) (times.getLast() - times.getFirst()) / SECOND;
        long longestGap = IntStream.range(1, times.size())
                .mapToLong(i -> times.get(i) - times.get(i - 1))
                .max()
                .orElseThrow();
        System.out.printf(
                "backlog: %d refunds; paid twice %d, lost %d, needed a person %d. %d calls in %.0f s, %.1f %% of the limit of %d;"
                        + " longest gap %d s; most calls in 10 s: %d%n",
                REFUNDS,
                twice,
                lost,
                people,
                times.size(),
                seconds,
                100 * times.size() / (LIMIT * seconds),
                LIMIT,
                longestGap / SECOND,
                mostWithin(times, 10));

        assertThat(twice).as("paid twice").isZero();
        assertThat(lost).as("lost").isZero();
        assertThat(people).as("needed a person").isZero();
        assertThat(count("refund_jobs WHERE state = 'succeeded'")).isEqualTo(REFUNDS);
        // After a stall, the calls of claims that are up to five seconds old go out together.
        assertThat(List.of(1, 10, 60))
                .allSatisfy(window -> assertThat(mostWithin(times, window)).isLessThanOrEqualTo(LIMIT * (window + 6L)));
    }

    private int count(String rows) {
        return Integer.parseInt(scene.query("SELECT COUNT(*) FROM " + rows));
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
