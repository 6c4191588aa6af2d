package dev.refundfence.app.run;

import dev.refundfence.app.run.Cell.Place;
import dev.refundfence.services.Instance;
import dev.refundfence.workflow.contract.RefundOrder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/** Carries refunds to a place, one after another, and lets a fault happen right there. */
final class CrashRunner {

    private static final long LONGEST_WAY_SECONDS = 180;
    private static final String PAYMENT = "cells";
    private static final String SETTLED = "cells-settled";

    private final Shop shop;
    private final Watch watch;
    private final ProcessLogs logs;
    private final House house;
    private int refunds;

    /** Whom it works with. */
    record House(List<Instance> instances, Observer observer, Faults faults) {
        House {
            instances = List.copyOf(instances);
        }
    }

    CrashRunner(Shop shop, Watch watch, ProcessLogs logs, House house) {
        this.shop = shop;
        this.watch = watch;
        this.logs = logs;
        this.house = house;
        shop.takes(PAYMENT, 1_000_000_000, "TWD");
        shop.takes(SETTLED, 1_000_000_000, "TWD");
        shop.settles(SETTLED);
    }

    /** All places there are: a refund goes each way undisturbed and tells them. */
    List<Place> places() {
        List<Place> places = new ArrayList<>();
        for (Route route : Route.values()) {
            Map<String, Integer> reached = new HashMap<>();
            String key = nextKey();
            house.observer().judge(arrival -> {
                if (isOf(key, arrival) && route.steps().contains(arrival.step())) {
                    synchronized (places) {
                        int number = reached.merge(arrival.step(), 1, Integer::sum);
                        places.add(new Place(route, arrival.step(), number, arrival.point()));
                    }
                }
                return "go";
            });
            // An event that comes in between could cause another claim.
            order(route, key, "webhook_never");
            watch.awaitRest(key);
            // The last place is behind the write that brought it to rest.
            logs.awaitEnd(key, route.steps().getLast(), 0);
        }
        house.observer().judge(arrival -> "go");
        return List.copyOf(places);
    }

    /** Runs the cell and gives its line: what came of it, and {@code ok} at the end, or what is wrong. */
    Outcome run(Cell cell) {
        String key = nextKey();
        Trap trap = new Trap(cell.place(), arrival -> isOf(key, arrival));
        house.observer().judge(trap);
        order(cell.place().route(), key);
        Observer.Arrival caught = await(trap.caught());
        long since = System.nanoTime();
        house.faults().happen(cell.kind(), victim(caught), new Faults.Held(key, cell.place(), trap::release));
        watch.awaitRest(key);
        double seconds = Duration.ofNanos(System.nanoTime() - since).toMillis() / 1000.0;
        house.faults().awaitRepair();
        // Once more: an event may have brought it back from its review meanwhile.
        Found found = new Found(watch.awaitRest(key), shop.ledger().moved(key), logs.blocked(key));
        return new Outcome(cell, seconds, found);
    }

    /**
     * What the records say of a refund.
     *
     * @param moved at the ledger, as {@code REFUND 1 x 100}
     * @param blocked how many writes and calls came too late and were refused
     */
    record Found(Watch.Fate fate, String moved, long blocked) {}

    /**
     * What came of a cell.
     *
     * @param seconds from the fault until the refund was at rest
     */
    record Outcome(Cell cell, double seconds, Found found) {

        boolean isOk() {
            String moved = found.moved();
            return switch (found.fate().state()) {
                case "succeeded" -> moved.equals("REFUND 1 x 100");
                case "failed" -> moved.isEmpty() && cell.place().route() == Route.REFUSED;
                case "manual_review" -> cell.place().route() == Route.ODD_AMOUNT && moved.equals("REFUND 1 x 100");
                default -> false;
            };
        }

        @Override
        public String toString() {
            return "%s %-13s moved %-14s takeovers %d  blocked %d  late %d  %5.1f s  %s"
                    .formatted(
                            cell,
                            found.fate().state(),
                            found.moved().isEmpty() ? "nothing" : found.moved(),
                            found.fate().takeovers(),
                            found.blocked(),
                            found.fate().late(),
                            seconds,
                            isOk() ? "ok" : "WRONG");
        }
    }

    private String nextKey() {
        refunds++;
        return "cell-" + refunds;
    }

    private static boolean isOf(String key, Observer.Arrival arrival) {
        return arrival.refund().endsWith("/" + key);
    }

    private void order(Route route, String key, String... faults) {
        shop.ledger().lies(key, Stream.concat(route.faults(), Stream.of(faults)).toArray(String[]::new));
        RefundOrder order =
                RefundOrder.of(shop.ledger().scope(), key, route == Route.REFUSED ? SETTLED : PAYMENT, 100, "TWD");
        // Its answer may never come: the step that gives it is among those that are crashed.
        var unused = CompletableFuture.runAsync(() -> shop.refunds().request(order));
    }

    private Instance victim(Observer.Arrival caught) {
        return house.instances().stream()
                .filter(instance -> instance.process().map(ProcessHandle::pid).orElse(0L) == caught.pid())
                .findFirst()
                .orElseThrow();
    }

    private static <T> T await(CompletableFuture<T> coming) {
        try {
            return coming.get(LONGEST_WAY_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException | ExecutionException | TimeoutException e) {
            throw new IllegalStateException("the refund never came to the place", e);
        }
    }
}
