package dev.refundfence.benchmark;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;

/** Sends refund requests to one benchmarked application (a contender). The refunds are numbered from zero. */
final class LoadGenerator {
    private static final Duration LATENCY_SAMPLE_INTERVAL = Duration.ofMillis(200);

    final Contender contender;
    final Design design;
    final Samples latencies = new Samples();
    private final BenchDatabase database;
    private final FakeLedger provider;
    private int paymentCount;
    private int requestCount;

    LoadGenerator(Contender contender, SharedServers servers) {
        this.contender = contender;
        this.design = contender.design;
        this.database = servers.database;
        this.provider = servers.provider;
    }

    /** Returns the operation keys of the next {@code count} refunds, and makes sure that each has a stored payment whose id is its key. */
    List<String> preparePayments(int count) {
        while (paymentCount < requestCount + count) {
            database.addPayments(design, operationKeys(paymentCount, 1000));
            paymentCount += 1000;
        }
        return operationKeys(requestCount, count);
    }

    private List<String> operationKeys(int first, int count) {
        return IntStream.range(first, first + count)
                .mapToObj(number -> design + "-" + number)
                .toList();
    }

    /**
     * Runs that many clients, each of which requests its next refund when the provider has paid its last one, until the
     * keys or the seconds run out. Returns the keys that were used.
     */
    List<String> runClients(List<String> keys, int clients, long seconds) throws Exception {
        long began = System.nanoTime();
        Queue<String> left = new ConcurrentLinkedQueue<>(keys);
        Wait.inParallel(clients, client -> () -> {
            String key;
            while (Wait.secondsSince(began) < seconds && (key = left.poll()) != null) {
                contender.requestRefund(key);
                provider.awaitPaid(key);
            }
            return client;
        });
        List<String> used = keys.subList(0, keys.size() - left.size());
        requestCount += used.size();
        return used;
    }

    /**
     * Requests five refunds a second, and records the time until each has succeeded. Each request has its own thread
     * and is timed from its planned start, so a slow refund neither delays nor hides the next one.
     */
    void sampleLatency(int count) throws Exception {
        List<String> keys = preparePayments(count);
        long began = System.nanoTime();
        List<Double> millis = Wait.inParallel(count, number -> () -> {
            String key = keys.get(number);
            long planned = began + (number + 1) * LATENCY_SAMPLE_INTERVAL.toNanos();
            TimeUnit.NANOSECONDS.sleep(planned - System.nanoTime());
            contender.requestRefund(key);
            provider.awaitPaid(key);
            Wait.until(key + " has succeeded", 2, () -> database.hasSucceeded(design, key));
            return Wait.secondsSince(planned) * 1000;
        });
        millis.forEach(latencies::add);
        requestCount += count;
        awaitFinished();
    }

    /** Requests this many refunds, and kills the contender once the provider has paid them all but answered none. */
    void killWithCallsInFlight(int calls) throws Exception {
        List<String> keys = preparePayments(calls);
        provider.withholdResponses(keys);
        long began = System.nanoTime();
        runClients(keys, calls, Long.MAX_VALUE);
        contender.worker.kill();
        if (Wait.secondsSince(began) >= FakeLedger.READ_TIMEOUT.toSeconds()) {
            throw new TimeoutException("calls may have timed out before the kill of " + design);
        }
    }

    /** Waits for the restarted contender to finish the refunds that were in flight at its kill, and counts those that it paid twice. */
    Map<Metric, Double> awaitRecoveryAndCountDuplicates(int calls) throws Exception {
        contender.worker.awaitReady();
        awaitFinished();
        double duplicates = provider.duplicatePayouts(operationKeys(requestCount - calls, calls));
        return Map.of(
                Metric.CALLS_IN_FLIGHT,
                (double) calls,
                Metric.SUCCEEDED_AFTER_KILL,
                (double) (database.succeededCount(design) - (requestCount - calls)),
                Metric.PAID_AGAIN,
                duplicates,
                Metric.DUPLICATES_PER_THOUSAND_CALLS,
                1000 * duplicates / calls);
    }

    /** Waits until every refund so far has succeeded, and Temporal lists all their workflows as completed. */
    void awaitFinished() throws Exception {
        Wait.until(
                "all refunds of " + design + " have succeeded",
                50,
                () -> database.succeededCount(design) == requestCount);
        Wait.until(
                "all workflows of " + design + " are completed",
                100,
                () -> contender.temporal.listsAsCompleted(requestCount));
    }

    void requireNoDuplicates() {
        if (provider.duplicatePayouts(operationKeys(0, requestCount)) > 0) {
            throw new IllegalStateException("a refund was paid twice without a crash, by " + design);
        }
    }
}
