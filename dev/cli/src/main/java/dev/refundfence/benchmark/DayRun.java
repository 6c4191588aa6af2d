package dev.refundfence.benchmark;

import com.sun.management.OperatingSystemMXBean;
import dev.refundfence.benchmark.DayReport.Period;
import dev.refundfence.fake.FakeStripe;
import dev.refundfence.workflow.contract.PaymentRequest;
import dev.refundfence.workflow.contract.RefundRequest;
import dev.refundfence.workflow.contract.RefundWorkflow;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/**
 * Plays the day on which a festival is cancelled. Stripe's export of its payments is uploaded, checked and refunded in full, while other
 * customers get single refunds. Near the end, a sale takes most of the account's limits. A small export runs first, to warm the JVM up.
 */
final class DayRun {
    private static final int WARM_UP_SECONDS = 4;
    // The sale begins when the remaining lines need about this long at what it leaves.
    private static final int SALE_SECONDS = 35;
    private static final int SECONDS_PER_SINGLE_REFUND = 2;
    private static final int POLL_MILLIS = 100;
    private static final String EXPORT_MAPPING =
            "?occasion=festival&provider=stripe&provider_payment_id_column=id&amount=all";

    private final SharedServers servers;
    private final int endpointLimit;
    private final int ourLimit;
    private final LimitedStripe stripe;
    private final Contender refundFence;
    private final String batchesUrl;
    private final List<String> payments = new ArrayList<>();
    private final Map<String, Long> singleRequestedAtNanoTime = new ConcurrentHashMap<>();
    private final AtomicInteger singleCount = new AtomicInteger();
    private final OperatingSystemMXBean machine = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    private String batchUrl = "";

    /** Starts the application, and waits until it is ready. */
    DayRun(SharedServers servers, int endpointLimit, int ourLimit) throws IOException {
        this.ourLimit = ourLimit;
        this.servers = servers;
        this.endpointLimit = endpointLimit;
        stripe = new LimitedStripe(endpointLimit);
        refundFence = new Contender(Design.PRODUCT, servers, stripe.settings(ourLimit), true);
        stripe.connect(refundFence.worker.url());
        refundFence.worker.awaitReady();
        batchesUrl = refundFence.worker.url() + "/v1/batches";
    }

    /** Runs the day, and kills the application. {@code seconds}: how long the lines before the sale need at Stripe's limit. */
    DayReport run(int seconds) throws Exception {
        warmUp();
        int linesBeforeSale = seconds * endpointLimit;
        List<String> tickets = capture(
                "ticket", linesBeforeSale + (int) Math.ceil(SALE_SECONDS * DayReport.SHARE_LEFT * endpointLimit));
        String export = exportCsv(tickets);

        Period check = measure("checking " + tickets.size() + " lines", true, () -> uploadAndAwaitPreview(export));
        Period refunds = measure("refunding", true, () -> {
            start();
            return awaitPaid(tickets, linesBeforeSale);
        });
        // A single refund that met the sale's 429s would show the sale's wait, and not the batch's.
        Wait.until("the single refunds have reached Stripe", 20, this::haveSinglesArrived);
        stripe.limits.shrinkTo(DayReport.SHARE_LEFT);
        Period sale =
                measure("other traffic uses most of the rate limit", false, () -> awaitPaid(tickets, tickets.size()));
        awaitEnd();

        long reviewsAndCases = servers.database.countManualReviewsAndCases();
        refundFence.worker.kill();
        stripe.close();
        return new DayReport(
                endpointLimit,
                ourLimit,
                tickets.size(),
                stripe.calls(),
                check,
                refunds,
                sale,
                singleRefundWaits(),
                countMoney(reviewsAndCases));
    }

    private void warmUp() throws Exception {
        servers.progress.say("warming up");
        uploadAndAwaitPreview(exportCsv(capture("warm", WARM_UP_SECONDS * endpointLimit)));
        start();
        requestSingleRefund();
        awaitEnd();
        singleRequestedAtNanoTime.clear();
    }

    /** Times {@code work}. With {@code withSingles}, single refunds are requested meanwhile, at a steady rate. */
    private Period measure(String title, boolean withSingles, Callable<?> work) throws Exception {
        servers.progress.say(title);
        // Each reading is the load since the reading before it.
        machine.getCpuLoad();
        long began = System.nanoTime();
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            Future<Period> period = threads.submit(() -> {
                work.call();
                return new Period(began, System.nanoTime(), machine.getCpuLoad());
            });
            List<Future<?>> singles = new ArrayList<>();
            while (!period.isDone()) {
                if (withSingles && Wait.secondsSince(began) >= singles.size() * SECONDS_PER_SINGLE_REFUND + 1) {
                    singles.add(threads.submit(this::requestSingleRefund));
                }
                TimeUnit.MILLISECONDS.sleep(10);
            }
            for (Future<?> single : singles) {
                single.get();
            }
            return period.get();
        }
    }

    private List<String> capture(String kind, int count) {
        List<String> ids = IntStream.range(0, count)
                .mapToObj(number -> "pi_" + kind + number)
                .toList();
        ids.forEach(this::capture);
        return ids;
    }

    private synchronized void capture(String payment) {
        stripe.fake.capture(payment, BenchDatabase.CAPTURED_MINOR, "EUR");
        payments.add(payment);
    }

    /** Stripe's export of payments names each only by its charge, and has the newest first. */
    private static String exportCsv(List<String> ids) {
        return ids.reversed().stream()
                .map(id -> FakeStripe.chargeOf(id) + ",2026-11-02 10:00:00,50.00,0.00,eur,true,Paid\n")
                .collect(Collectors.joining(
                        "", "id,Created date (UTC),Amount,Amount Refunded,Currency,Captured,Status\n", ""));
    }

    private JsonNode uploadAndAwaitPreview(String export) throws Exception {
        JsonNode uploaded = servers.http.call("POST", batchesUrl + EXPORT_MAPPING, null, "text/csv", export);
        batchUrl = batchesUrl + "/" + uploaded.path("id").asLong();
        Wait.until("the preview is ready", POLL_MILLIS, () -> status().hasNonNull("digest"));
        JsonNode checked = status();
        JsonNode verdicts = checked.at("/preview/verdicts");
        if (verdicts.path("ready").asLong() != checked.path("lines").asLong()) {
            throw new IOException("not all lines are ready: " + verdicts);
        }
        return checked;
    }

    private void start() throws Exception {
        String json = "{\"digest\":\"" + status().path("digest").asString() + "\"}";
        servers.http.call("POST", batchUrl + "/start", null, BenchHttp.JSON_TYPE, json);
    }

    private long awaitPaid(List<String> tickets, int count) throws Exception {
        Callable<Long> paid = () ->
                tickets.stream().filter(stripe.paidAtNanoTime()::containsKey).count();
        // One wait for each step, so that only a batch that has stalled times out, and not one on a slow machine.
        for (long reached = paid.call(); reached < count; reached = paid.call()) {
            long before = reached;
            Wait.until("more than " + before + " lines have reached Stripe", 50, () -> paid.call() > before);
        }
        return paid.call();
    }

    private void awaitEnd() throws Exception {
        Wait.until(
                "the batch has ended, and the single refunds have reached Stripe",
                POLL_MILLIS,
                () -> status().hasNonNull("ended_at") && haveSinglesArrived());
    }

    private boolean haveSinglesArrived() {
        return stripe.paidAtNanoTime().keySet().containsAll(singleRequestedAtNanoTime.keySet());
    }

    /** Starts the workflow that refunds a payment that has nothing to do with the export, and returns that payment. */
    private String requestSingleRefund() {
        String payment = DayReport.SINGLE_PREFIX + singleCount.incrementAndGet();
        capture(payment);
        long amountMinor = BenchDatabase.CAPTURED_MINOR;
        RefundRequest request = RefundRequest.of(BenchHttp.CALLER, payment, payment, amountMinor, "EUR")
                .withPayment(PaymentRequest.of("stripe", payment, amountMinor, "EUR"));
        singleRequestedAtNanoTime.put(payment, System.nanoTime());
        refundFence.temporal.startWorkflow(RefundWorkflow.class, payment, request);
        return payment;
    }

    private Samples singleRefundWaits() {
        Samples waits = new Samples();
        singleRequestedAtNanoTime.forEach((payment, requestedAt) ->
                waits.add((Objects.requireNonNull(stripe.paidAtNanoTime().get(payment)) - requestedAt) / 1e9));
        return waits;
    }

    /** Stripe rejects a second refund of a whole payment, so each further send that it has considered counts as one paid twice. */
    private synchronized DayReport.Money countMoney(long reviewsAndCases) {
        long sends = stripe.calls().stream()
                .filter(call -> call.isSend() && !call.isRejected())
                .count();
        long unpaid = payments.stream()
                .filter(id -> !stripe.fake.paidOrPendingAmounts(id).contains(BenchDatabase.CAPTURED_MINOR))
                .count();
        return new DayReport.Money(sends - stripe.paidAtNanoTime().size(), unpaid, reviewsAndCases);
    }

    private JsonNode status() throws Exception {
        return servers.http.call("GET", batchUrl, null, BenchHttp.JSON_TYPE, "");
    }
}
