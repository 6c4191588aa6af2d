package dev.refundfence.benchmark;

import dev.refundfence.client.Batch;
import dev.refundfence.client.BatchClient;
import dev.refundfence.client.HttpRefundClient;
import dev.refundfence.services.Progress;
import java.io.IOException;
import java.io.Writer;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Compares how fast Refund Fence accepts refunds from one CSV file (a batch) and from single HTTP requests. A small batch runs first: it
 * warms the JVM up, and paying its refunds keeps the provider at its rate limit during every measurement. Throughout, one extra refund a
 * second is requested as a probe, and timed until it reaches the provider.
 */
final class BatchRun {
    private static final List<Integer> CONNECTION_COUNTS = List.of(2, 4, 8, 16, 32);
    private static final int WARM_UP_LINES = 2_000;
    private static final int AMOUNT_MINOR = 1_500;

    /**
     * One row of the printed table.
     *
     * @param calls how many requests the provider received during the measurement
     * @param waits how many seconds each probe refund took to reach the provider
     */
    private record Row(String title, long refunds, double seconds, int calls, Samples waits) {
        double perSecond() {
            return refunds / seconds;
        }
    }

    private final BatchCommand options;
    private final Progress progress;
    private final CountingStripe stripe = new CountingStripe();
    private final AtomicInteger lastPaymentNumber = new AtomicInteger();
    private final SharedServers servers;
    private final Contender refundFence;
    private final BatchClient batches;
    private long batchId;

    BatchRun(BatchCommand options) throws IOException, SQLException {
        this.options = options;
        servers = new SharedServers(options.bench);
        progress = servers.progress;
        Map<String, String> settings = stripe.settings(options.rateLimit);
        // Lifts the default limit of 200 requests a second per client, which would cap the measured rate of single HTTP
        // requests.
        settings.put("REFUNDS_CALLERS_SHOP_REQUESTS_PER_SECOND", "10000");
        refundFence = new Contender(Design.PRODUCT, servers, settings);
        refundFence.worker.awaitReady();
        batches =
                new HttpRefundClient(URI.create(refundFence.worker.url()), BenchHttp.CALLER, servers.secret).batches();
    }

    /** Prints the table. Returns whether every line was accepted, and no refund was paid twice or needed an operator's decision. */
    boolean run() throws Exception {
        progress.say("warming up");
        uploadAndCountValidLines(writeRefundsCsv(Math.min(options.lines, WARM_UP_LINES)));
        startAndAwaitAcceptance();
        requestRefundsForSeconds(2 * options.seconds, 8);

        List<Row> singles = new ArrayList<>();
        for (int connections : CONNECTION_COUNTS) {
            singles.add(measureSingleRequests(connections, ""));
        }
        int best = CONNECTION_COUNTS.get(singles.indexOf(fastest(singles)));
        Path file = writeRefundsCsv(options.lines);
        Row preview = measureWithProbes("batch, from upload to preview", () -> uploadAndCountValidLines(file));
        Row accepted = measureWithProbes("batch, from start to last line accepted", this::startAndAwaitAcceptance);
        // The single requests are measured again, because the JVM is warmer and the tables are larger now.
        singles.add(measureSingleRequests(best, ", afterwards"));

        long reviewsAndCases = servers.database.countManualReviewsAndCases();
        refundFence.worker.kill();
        stripe.close();
        print(singles, preview, accepted, reviewsAndCases);
        return accepted.refunds() == options.lines && stripe.duplicatePayouts() == 0 && reviewsAndCases == 0;
    }

    private static Row fastest(List<Row> rows) {
        return rows.stream().max(Comparator.comparingDouble(Row::perSecond)).orElseThrow();
    }

    private Row measureSingleRequests(int connections, String titleSuffix) throws Exception {
        return measureWithProbes(
                "single requests, " + connections + " connections" + titleSuffix,
                () -> requestRefundsForSeconds(options.seconds, connections));
    }

    /** Times {@code work}, which returns how many refunds it has handled. While it runs, one probe refund a second is timed too. */
    private Row measureWithProbes(String title, Callable<Long> work) throws Exception {
        progress.say(title);
        long began = System.nanoTime();
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            Future<Row> timed = threads.submit(() -> new Row(
                    title,
                    work.call(),
                    Wait.secondsSince(began),
                    stripe.callTimes(began, System.nanoTime()).size(),
                    new Samples()));
            List<Future<Double>> probes = new ArrayList<>();
            while (!timed.isDone()) {
                probes.add(threads.submit(this::timeProbeRefund));
                TimeUnit.NANOSECONDS.sleep(began + TimeUnit.SECONDS.toNanos(probes.size()) - System.nanoTime());
            }
            Row row = timed.get();
            for (Future<Double> probe : probes) {
                row.waits().add(probe.get());
            }
            return row;
        }
    }

    /** Requests one refund, and returns the seconds until the provider has paid it. */
    private double timeProbeRefund() throws Exception {
        long began = System.nanoTime();
        String key = requestRefund(false);
        Wait.until(key + " has reached the provider", 20, () -> stripe.hasPaid(key));
        return Wait.secondsSince(began);
    }

    private long requestRefundsForSeconds(int seconds, int connections) throws Exception {
        long began = System.nanoTime();
        List<Long> accepted = Wait.inParallel(connections, connection -> () -> {
            long count = 0;
            for (; Wait.secondsSince(began) < seconds; count++) {
                requestRefund(true);
            }
            return count;
        });
        return accepted.stream().mapToLong(Long::longValue).sum();
    }

    /** Requests the refund of a new payment, and returns the refund's operation key. */
    private String requestRefund(boolean bulk) throws Exception {
        String payment = captureNewPayment();
        String json = """
                {"amount_minor":%s,"currency":"EUR","bulk":%s,\
                "payment":{"provider":"stripe","provider_payment_id":"%s","captured_minor":%s,"currency":"EUR"}}\
                """.formatted(AMOUNT_MINOR, bulk, payment, BenchDatabase.CAPTURED_MINOR);
        servers.http.requestRefund(refundFence.worker::url, payment, json, 50);
        return payment;
    }

    /** Captures a payment at the fake Stripe, and returns its id, which also serves as the operation key of its refund. */
    private String captureNewPayment() {
        String payment = "pi_" + lastPaymentNumber.incrementAndGet();
        stripe.capture(payment);
        return payment;
    }

    private Path writeRefundsCsv(int lines) throws IOException {
        Path file = Files.createTempFile(servers.folder, "batch", ".csv");
        try (Writer text = Files.newBufferedWriter(file)) {
            text.write("operation_key,provider,provider_payment_id,captured_minor,amount_minor,currency\n");
            for (int i = 0; i < lines; i++) {
                String payment = captureNewPayment();
                text.write(payment + ",stripe," + payment + "," + BenchDatabase.CAPTURED_MINOR + "," + AMOUNT_MINOR
                        + ",EUR\n");
            }
        }
        return file;
    }

    /** Uploads the file, waits until the application has checked every line, and returns how many lines passed that check. */
    private long uploadAndCountValidLines(Path file) throws Exception {
        batchId = requireBatch(batches.upload(file, Wait.TIMEOUT)).id();
        progress.say("uploaded");
        awaitAllLines("checked_lines");
        return requireBatch(batches.status(batchId)).linesByVerdict().getOrDefault("ready", 0L);
    }

    /** Starts the uploaded batch, waits until the application has processed every line, and returns how many refunds it created. */
    private long startAndAwaitAcceptance() throws Exception {
        requireBatch(batches.start(
                batchId,
                Objects.requireNonNull(requireBatch(batches.status(batchId)).digest())));
        awaitAllLines("accepted_lines");
        return servers.database.countRefundsOfBatch(batchId);
    }

    /**
     * Waits until the column {@code counterColumn} of the batch's row has counted all its lines. It times out only if the counter stops
     * moving, so a file of any size can finish.
     */
    private void awaitAllLines(String counterColumn) throws Exception {
        while (servers.database.linesLeft(batchId, counterColumn) > 0) {
            long left = servers.database.linesLeft(batchId, counterColumn);
            Wait.until(
                    counterColumn + " moves",
                    100,
                    () -> servers.database.linesLeft(batchId, counterColumn) < Math.max(1, left));
        }
    }

    private static Batch requireBatch(BatchClient.Result answer) throws IOException {
        return switch (answer) {
            case BatchClient.Done(Batch batch) -> batch;
            case BatchClient.Refused refused -> throw new IOException("the batch was refused: " + refused);
        };
    }

    private void print(List<Row> singles, Row preview, Row accepted, long reviewsAndCases) {
        System.out.print("\n" + servers.describeMachine() + options.bench.describeOptions() + "Stripe's limit: "
                + options.rateLimit + """
                 requests a second. The waits are those of one more refund a second, until it reaches Stripe.

                | | refunds | seconds | a second | Stripe's requests a second | median wait | longest wait |
                |---|--:|--:|--:|--:|--:|--:|
                """);
        List<Row> rows = new ArrayList<>(singles);
        rows.addAll(List.of(preview, accepted));
        for (Row row : rows) {
            System.out.printf(
                    Locale.ROOT,
                    "| %s | %,d | %.1f | %,.0f | %.1f | %.1f s | %.1f s |%n",
                    row.title(),
                    row.refunds(),
                    row.seconds(),
                    row.perSecond(),
                    row.calls() / row.seconds(),
                    row.waits().median(),
                    row.waits().percentile(100));
        }
        double single = fastest(singles).perSecond();
        System.out.printf(
                Locale.ROOT,
                "%nThe batch was accepted %.1f times as fast as the fastest single requests, or %.1f times with its upload and check.%n"
                        + "Paid twice: %d. Needed a person: %d.%n",
                accepted.perSecond() / single,
                accepted.refunds() / (preview.seconds() + accepted.seconds()) / single,
                stripe.duplicatePayouts(),
                reviewsAndCases);
    }
}
