package dev.refundfence.benchmark;

import dev.refundfence.benchmark.BaselineMain.Refund;
import dev.refundfence.benchmark.MassReport.Probe;
import dev.refundfence.benchmark.MassReport.ProbeKind;
import dev.refundfence.benchmark.MassReport.Row;
import dev.refundfence.services.Instance;
import dev.refundfence.services.Progress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import tools.jackson.databind.node.ObjectNode;

/**
 * Measures how one design (the contender) handles a burst of refunds. A small first burst runs to its end: it warms the JVM up, gives the
 * number of SQL statements per refund, and leaves paid refunds that can be returned later. Then the large burst is requested. While it is
 * being paid, probes time unrelated single refunds, and how soon a return (a paid refund that the bank bounces) is noticed.
 */
final class MassRun {
    private static final int CLIENTS = 8;
    private static final int WORKFLOW_HISTORIES_TO_SAMPLE = 50;
    private static final int PAYMENTS_PER_INSERT = 5000;

    // This many refunds of the large burst are for payments that the first burst has partly refunded. Each takes five
    // calls at Stripe instead of two, which tests whether the rate limit still holds.
    private static final int SECOND_REFUNDS_OF_A_PAYMENT = 125;
    private static final int SECOND_REFUNDS_START_INDEX = 250;
    private static final int MAX_RETURN_PROBES = 35;

    private static final int SECONDS_PER_REFUND_PROBE = 5;
    private static final int SECONDS_PER_RETURN_PROBE = 10;
    private static final int PRINT_PROGRESS_EVERY_SECONDS = 10;
    // After the measured period, unfinished probes get this long to finish, while the burst is still being paid.
    private static final int PROBE_GRACE_SECONDS = 10;

    private final Design design;
    private final MassCommand options;
    private final MassReport report;
    private final Progress progress;
    private final BenchDatabase database;
    private final BenchHttp shopClient;
    private final BenchHttp otherClient;
    private final CountingStripe stripe = new CountingStripe();
    private final Contender contender;
    private final List<Instance> instances = new ArrayList<>();
    private final List<Refund> firstBurst = IntStream.range(0, SECOND_REFUNDS_OF_A_PAYMENT + MAX_RETURN_PROBES)
            .mapToObj(number -> newRefund("first", number, 700))
            .toList();
    private final Set<String> acceptedKeys = ConcurrentHashMap.newKeySet();
    private final AtomicInteger roundRobinCounter = new AtomicInteger();
    private final AtomicInteger retriedRequests = new AtomicInteger();
    private volatile boolean isMeasuring = true;

    /** Starts the contender, and waits until it is ready. */
    MassRun(Design design, SharedServers servers, MassCommand options, MassReport report) throws IOException {
        this.design = design;
        this.options = options;
        this.report = report;
        progress = servers.progress;
        database = servers.database;
        String otherSecret = servers.secret + BenchHttp.OTHER_CALLER;
        shopClient = servers.http;
        otherClient = new BenchHttp(BenchHttp.OTHER_CALLER, otherSecret, Wait.TIMEOUT);
        Map<String, String> settings = stripe.settings(options.rateLimit);
        settings.put("REFUNDS_CALLERS_OTHER_SECRETS_0", otherSecret);
        contender = new Contender(design, servers, settings);
        // The other instances start only after the first has created the tables.
        contender.worker.awaitReady();
        instances.add(contender.worker);
        while (instances.size() < options.instances) {
            instances.add(contender.launch("worker-" + (instances.size() + 1)));
        }
        instances.forEach(Instance::awaitReady);
    }

    /**
     * Runs both bursts, reports the figures, and kills the contender. Returns whether no refund was paid twice, lost or left to operators.
     *
     * @param overHttp how many of the burst's {@code size} refunds are requested over HTTP; the rest are first copied into the database
     * @param seconds how long to watch after the last request
     */
    boolean run(int size, int overHttp, int seconds) throws Exception {
        runFirstBurst(overHttp < size);
        report.putCell(design, Row.HEAP_BEFORE, liveHeapMebibytes());
        List<Refund> burst = prepareLargeBurst(size);
        List<Refund> copied = burst.subList(0, size - overHttp);
        if (!copied.isEmpty()) {
            progress.say(design + ": copying " + copied.size() + " refunds into the database");
            database.addCopiesOfTemplateRefund(copied);
            copied.forEach(refund -> acceptedKeys.add(refund.key()));
        }
        measureBurst(burst, burst.subList(copied.size(), size), seconds);
        report.putCell(design, Row.HEAP_AFTER, liveHeapMebibytes());
        Set<String> succeeded = Set.copyOf(database.succeededKeys(design));
        List<String> done =
                burst.stream().map(Refund::key).filter(succeeded::contains).toList();
        if (!done.isEmpty()) {
            Map<Metric, Double> histories =
                    contender.temporal.orElseThrow().sampleHistories(done, WORKFLOW_HISTORIES_TO_SAMPLE);
            report.putCell(design, Row.BILLABLE_ACTIONS, histories.getOrDefault(Metric.BILLABLE_ACTIONS, Double.NaN));
        }
        instances.forEach(Instance::kill);
        stripe.close();
        return reportPayoutsAndCheckPassed();
    }

    private void runFirstBurst(boolean keepTemplate) throws Exception {
        progress.say(design + ": a first burst of " + firstBurst.size() + " refunds, to its end");
        addPayments(BenchHttp.CALLER, firstBurst);
        // One refund goes first, so that the contender's JVM loads its classes. A burst would hold every database
        // connection meanwhile.
        request(BenchHttp.CALLER, firstBurst.getFirst(), false);
        Wait.until("the first refund has succeeded", 100, () -> database.succeededCount(design) == 1);
        double before = database.statusCounter("Questions");
        requestAll(firstBurst.subList(1, firstBurst.size()));
        if (keepTemplate) {
            database.saveRefundAsTemplate(firstBurst.getLast().key());
        }
        Wait.until("the first burst has succeeded", 100, () -> database.succeededCount(design) == firstBurst.size());
        report.putCell(
                design, Row.SQL_STATEMENTS, (database.statusCounter("Questions") - before) / (firstBurst.size() - 1));
    }

    private List<Refund> prepareLargeBurst(int size) {
        progress.say(design + ": storing " + size + " payments");
        List<Refund> burst = new ArrayList<>(IntStream.range(0, size)
                .mapToObj(number -> newRefund("burst", number, 1500))
                .toList());
        addPayments(BenchHttp.CALLER, burst);
        int from = Math.min(SECOND_REFUNDS_START_INDEX, size / 4);
        for (int i = 0; i < Math.min(SECOND_REFUNDS_OF_A_PAYMENT, size / 2); i++) {
            Refund own = burst.get(from + i);
            burst.set(from + i, new Refund(own.key(), firstBurst.get(i).payment(), own.amountMinor()));
        }
        return burst;
    }

    /** Requests the burst and sends probes, until {@code seconds} after the last request or until the whole burst is paid. */
    private void measureBurst(List<Refund> burst, List<Refund> toRequest, int seconds) throws Exception {
        long began = System.nanoTime();
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            try {
                Future<Double> intake = threads.submit(() -> requestAll(toRequest));
                List<Future<Probe>> probes = new ArrayList<>();
                long paid = 0;
                int lastPaidAt = 0;
                int second = 0;
                while (paid < burst.size()
                        && (!intake.isDone() || second < intake.get() + seconds || options.untilAllPaid)) {
                    second++;
                    TimeUnit.NANOSECONDS.sleep(began + TimeUnit.SECONDS.toNanos(second) - System.nanoTime());
                    probeToStartAtSecond(second, began).ifPresent(probe -> probes.add(threads.submit(probe)));
                    long paidNow = burst.stream()
                            .filter(refund -> stripe.hasPaid(refund.key()))
                            .count();
                    lastPaidAt = paidNow > paid ? second : lastPaidAt;
                    paid = paidNow;
                    if (second - lastPaidAt > Wait.TIMEOUT.toSeconds()) {
                        throw new TimeoutException("the burst stands still; see " + SharedServers.LOG_FOLDER);
                    }
                    if (second % PRINT_PROGRESS_EVERY_SECONDS == 0) {
                        progress.say(design + ": " + (acceptedKeys.size() - firstBurst.size()) + " accepted, " + paid
                                + " of the burst paid, " + countUnfinished(probes) + " probes waiting");
                    }
                }
                List<Double> calls = stripe.callTimes(began, began + TimeUnit.SECONDS.toNanos(second));
                report.putCell(design, Row.REFUNDS, burst.size());
                report.putCell(design, Row.PAID_PER_SECOND, (double) paid / second);
                report.putCell(design, Row.ACCEPTED_PER_SECOND, toRequest.size() / intake.get());
                report.addMeasuredPeriod(design, new MassReport.MeasuredPeriod(second, calls, collectProbes(probes)));
            } finally {
                isMeasuring = false;
            }
        }
    }

    private List<Probe> collectProbes(List<Future<Probe>> probes) throws Exception {
        long began = System.nanoTime();
        Wait.until(
                "the last probes have had their time",
                100,
                () -> countUnfinished(probes) == 0 || Wait.secondsSince(began) > PROBE_GRACE_SECONDS);
        isMeasuring = false;
        List<Probe> results = new ArrayList<>();
        for (Future<Probe> probe : probes) {
            results.add(probe.get());
        }
        return results;
    }

    private static long countUnfinished(List<Future<Probe>> probes) {
        return probes.stream().filter(probe -> !probe.isDone()).count();
    }

    private Optional<Callable<Probe>> probeToStartAtSecond(int second, long began) {
        int returns = second / SECONDS_PER_RETURN_PROBE;
        if (second % SECONDS_PER_REFUND_PROBE == 2) {
            return Optional.of(() -> probeSingleRefund(ProbeKind.SAME_CALLER, BenchHttp.CALLER, second, began));
        } else if (second % SECONDS_PER_REFUND_PROBE == 4) {
            return Optional.of(() -> probeSingleRefund(ProbeKind.OTHER_CALLER, BenchHttp.OTHER_CALLER, second, began));
        } else if (second % SECONDS_PER_RETURN_PROBE == 5 && returns < MAX_RETURN_PROBES && design == Design.PRODUCT) {
            return Optional.of(() -> probeReturn(firstBurst.get(SECOND_REFUNDS_OF_A_PAYMENT + returns), began));
        }
        return Optional.empty();
    }

    /** Times a single refund, from its request until it is recorded as succeeded. */
    private Probe probeSingleRefund(ProbeKind kind, String caller, int number, long began) throws Exception {
        Refund refund = newRefund(caller, number, 1500);
        addPayments(caller, List.of(refund));
        long asked = System.nanoTime();
        request(caller, refund, false);
        return awaitProbe(
                kind, began, asked, () -> stripe.hasPaid(refund.key()) && database.hasSucceeded(design, refund.key()));
    }

    /** Times a return, from the moment when the bank returns a paid refund until the HTTP API shows it as returned. */
    private Probe probeReturn(Refund refund, long began) throws Exception {
        long returned = System.nanoTime();
        stripe.returnRefund(refund.payment(), nextUrl());
        return awaitProbe(ProbeKind.RETURN, began, returned, () -> {
            String answer = shopClient
                    .sendSigned("GET", nextUrl() + "/v1/refunds/" + refund.key(), null, "")
                    .body();
            return BenchHttp.JSON.readTree(answer).path("state").asString().equals("returned");
        });
    }

    private Probe awaitProbe(ProbeKind kind, long began, long since, Callable<Boolean> isDone) throws Exception {
        boolean done = isDone.call();
        while (!done && isMeasuring) {
            // The longer a probe has waited, the more rarely it polls, so that many waiting probes cause no load. That
            // adds at most 50 ms plus 5 % to the measured wait.
            Thread.sleep(50 + Math.round(50 * Wait.secondsSince(since)));
            done = isDone.call();
        }
        return new Probe(kind, (since - began) / 1e9, Wait.secondsSince(since), done);
    }

    /** Requests the refunds in order, as fast as they are accepted. Returns the seconds that it took. */
    private double requestAll(List<Refund> refunds) throws Exception {
        long began = System.nanoTime();
        Queue<Refund> left = new ConcurrentLinkedQueue<>(refunds);
        Wait.inParallel(CLIENTS, client -> () -> {
            for (Refund refund = left.poll(); refund != null && isMeasuring; refund = left.poll()) {
                request(BenchHttp.CALLER, refund, true);
            }
            return client;
        });
        return Wait.secondsSince(began);
    }

    private void request(String caller, Refund refund, boolean bulk) throws Exception {
        ObjectNode body = BenchHttp.JSON
                .createObjectNode()
                .put("payment_id", refund.payment())
                .put("amount_minor", refund.amountMinor())
                .put("currency", "EUR");
        BenchHttp client = caller.equals(BenchHttp.CALLER) ? shopClient : otherClient;
        String json = (bulk ? body.put("bulk", true) : body).toString();
        retriedRequests.addAndGet(client.requestRefund(this::nextUrl, refund.key(), json, 200));
        acceptedKeys.add(refund.key());
    }

    /**
     * Reports how many refunds the provider paid once, twice or not yet. Returns whether none was paid twice, was lost or needed an
     * operator. A refund is lost if it was accepted, is not paid, and is no longer open in the database.
     */
    private boolean reportPayoutsAndCheckPassed() {
        Set<String> unpaid = new HashSet<>(acceptedKeys);
        unpaid.removeIf(stripe::hasPaid);
        report.putCell(design, Row.RETRIED_REQUESTS, retriedRequests.get());
        report.putCell(design, Row.PAID, acceptedKeys.size() - unpaid.size());
        report.putCell(design, Row.UNPAID, unpaid.size());
        report.putCell(design, Row.PAID_TWICE, stripe.duplicatePayouts());
        // Only Refund Fence is checked further: the naive workflow has no manual review, and may accept a refund before
        // storing its row.
        if (design != Design.PRODUCT) {
            return stripe.duplicatePayouts() == 0;
        }
        database.unfinishedRefundKeys().forEach(unpaid::remove);
        long reviewsAndCases = database.countManualReviewsAndCases();
        report.putCell(design, Row.LOST, unpaid.size());
        report.putCell(design, Row.NEEDED_A_PERSON, (double) reviewsAndCases);
        return stripe.duplicatePayouts() == 0 && unpaid.isEmpty() && reviewsAndCases == 0;
    }

    /** The largest live heap among the instances. */
    private double liveHeapMebibytes() throws IOException, InterruptedException {
        double most = 0;
        for (Instance instance : instances) {
            most = Math.max(most, instance.liveHeapMebibytes());
        }
        return most;
    }

    private void addPayments(String caller, List<Refund> refunds) {
        List<String> payments = refunds.stream().map(Refund::payment).toList();
        payments.forEach(stripe::capture);
        for (int from = 0; from < payments.size(); from += PAYMENTS_PER_INSERT) {
            List<String> some = payments.subList(from, Math.min(payments.size(), from + PAYMENTS_PER_INSERT));
            database.addPayments(design, caller, BenchDatabase.STRIPE_PAYMENT_SQL, some);
        }
    }

    private static Refund newRefund(String group, int number, long amountMinor) {
        return new Refund(group + "-" + number, "pi_" + group + number, amountMinor);
    }

    /** Returns the address of the next application instance, round robin, as a load balancer would. */
    private String nextUrl() {
        return instances
                .get(roundRobinCounter.getAndIncrement() % instances.size())
                .url();
    }
}
