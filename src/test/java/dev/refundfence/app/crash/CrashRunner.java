package dev.refundfence.app.crash;

import dev.refundfence.app.crash.Cell.Place;
import dev.refundfence.app.support.PausePointServer;
import dev.refundfence.app.support.PausePointServer.Arrival;
import dev.refundfence.app.support.RefundProbe;
import dev.refundfence.app.support.Shop;
import dev.refundfence.client.NewRefund;
import dev.refundfence.core.Money;
import dev.refundfence.services.Instance;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Runs one refund per cell up to the cell's place and injects the fault there. */
final class CrashRunner {

    private static final long REACH_TIMEOUT_SECONDS = 180;

    private final Shop shop;
    private final RefundProbe probe;
    private final ProcessLogs logs;
    private final List<Instance> instances;
    private final PausePointServer pausePoints;
    private final FaultInjector faults;
    private int refunds;

    CrashRunner(
            Shop shop,
            RefundProbe probe,
            ProcessLogs logs,
            List<Instance> instances,
            PausePointServer pausePoints,
            FaultInjector faults) {
        this.shop = shop;
        this.probe = probe;
        this.logs = logs;
        this.instances = List.copyOf(instances);
        this.pausePoints = pausePoints;
        this.faults = faults;
    }

    /** Discovers all places by running one undisturbed refund on each route. */
    List<Place> places() {
        List<Place> places = new ArrayList<>();
        for (Route route : Route.values()) {
            Map<String, Integer> reached = new HashMap<>();
            String key = nextKey();
            pausePoints.respondWith(arrival -> {
                if (isOf(key, arrival) && route.steps().contains(arrival.step())) {
                    synchronized (places) {
                        int number = reached.merge(arrival.step(), 1, Integer::sum);
                        places.add(new Place(route, arrival.step(), number, arrival.point()));
                    }
                }
                return "go";
            });
            // A webhook in between could cause another claim.
            var unused = refundRequest(route, key, "webhook_never");
            probe.awaitRest(key);
            // The last pause point comes after the final write.
            logs.awaitEnd(key, route.steps().getLast(), 0);
        }
        pausePoints.respondWith(arrival -> "go");
        return List.copyOf(places);
    }

    /** Runs the cell. The outcome prints as one line that ends with {@code ok} or {@code WRONG}. */
    Outcome run(Cell cell) {
        String key = nextKey();
        Trap trap = new Trap(cell.place(), arrival -> isOf(key, arrival));
        pausePoints.respondWith(trap);
        // After a lost or odd response, the ledger's webhook could complete the refund before it has reached the place.
        Route route = cell.place().route();
        boolean holdsWebhook = route == Route.RESPONSE_LOST || route == Route.ODD_AMOUNT;
        CompletableFuture<Void> request =
                holdsWebhook ? refundRequest(route, key, "webhook_held") : refundRequest(route, key);
        PausePointServer.Arrival caught = trap.caught()
                .copy()
                .completeOnTimeout(null, REACH_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .join();
        if (caught == null) {
            String state = probe.status(key).map(RefundProbe.Status::state).orElse("not stored");
            String story = "%s did not reach %s; it is %s, and its request is %s".formatted(key, cell, state, request);
            throw new IllegalStateException(story);
        }
        if (holdsWebhook) {
            shop.ledger().clearFaults();
        }
        long since = System.nanoTime();
        faults.inject(cell.kind(), victim(caught), new FaultInjector.Held(key, cell.place(), trap::release));
        probe.awaitRest(key);
        double seconds = Duration.ofNanos(System.nanoTime() - since).toMillis() / 1000.0;
        faults.awaitRepair();
        // A cut hits the test's own connections too.
        shop.reconnect();
        // Wait again, because a webhook may have reopened the review meanwhile.
        Records records = new Records(probe.awaitRest(key), shop.ledger().moved(key), logs.blocked(key));
        return new Outcome(cell, seconds, records);
    }

    /**
     * What the databases and logs show about a refund.
     *
     * @param moved at the ledger, as {@code REFUND 1 x 100}
     * @param blocked how many late writes and calls were rejected
     */
    record Records(RefundProbe.Status status, String moved, long blocked) {}

    /**
     * The result of a cell.
     *
     * @param seconds from the fault until the refund was closed or in review
     */
    record Outcome(Cell cell, double seconds, Records records) {

        boolean isOk() {
            String moved = records.moved();
            return switch (records.status().state()) {
                case "succeeded" -> moved.equals("REFUND 1 x 100");
                case "failed" -> moved.isEmpty() && cell.place().route() == Route.REJECTED;
                case "manual_review" -> cell.place().route() == Route.ODD_AMOUNT && moved.equals("REFUND 1 x 100");
                default -> false;
            };
        }

        @Override
        public String toString() {
            return "%s %-13s moved %-14s takeovers %d  blocked %d  late %d  %5.1f s  %s"
                    .formatted(
                            cell,
                            records.status().state(),
                            records.moved().isEmpty() ? "nothing" : records.moved(),
                            records.status().takeovers(),
                            records.blocked(),
                            records.status().late(),
                            seconds,
                            isOk() ? "ok" : "WRONG");
        }
    }

    private String nextKey() {
        refunds++;
        return "cell-" + refunds;
    }

    private static boolean isOf(String key, PausePointServer.Arrival arrival) {
        return arrival.refund().endsWith("/" + key);
    }

    private CompletableFuture<Void> refundRequest(Route route, String key, String... extraFaults) {
        // Beside an open refund of its payment it would queue, which adds a claim and its pause points. The payment has
        // room for more, so that the ledger would not reject a second payout.
        String payment = "pay-" + key;
        shop.capture(payment, 10_000, "TWD");
        if (route == Route.REJECTED) {
            shop.settle(payment);
        }
        shop.ledger()
                .inject(
                        key,
                        Stream.concat(route.faults(), Stream.of(extraFaults)).toArray(String[]::new));
        NewRefund request = new NewRefund(key, payment, new Money(100, "TWD"));
        // The request may never return, because the accept step is among those that are crashed.
        return CompletableFuture.runAsync(() -> shop.refunds().request(request));
    }

    private Instance victim(PausePointServer.Arrival caught) {
        return instances.stream()
                .filter(instance -> instance.process().map(ProcessHandle::pid).orElse(0L) == caught.pid())
                .findFirst()
                .orElseThrow();
    }

    /** Holds the first matching thread that reaches a place until it is released. All others pass. */
    private static final class Trap implements PausePointServer.Responder {

        private final Cell.Place place;
        private final Predicate<Arrival> filter;
        private final AtomicInteger reached = new AtomicInteger();
        private final CompletableFuture<Arrival> caught = new CompletableFuture<>();
        private final CompletableFuture<String> response = new CompletableFuture<>();

        Trap(Cell.Place place, Predicate<Arrival> filter) {
            this.place = place;
            this.filter = filter;
        }

        @Override
        public String response(Arrival arrival) {
            if (!filter.test(arrival)
                    || !arrival.step().equals(place.step())
                    || reached.incrementAndGet() != place.number()) {
                return "go";
            }
            caught.complete(arrival);
            return response.join();
        }

        CompletableFuture<Arrival> caught() {
            return caught;
        }

        void release(String response) {
            this.response.complete(response);
        }
    }
}
