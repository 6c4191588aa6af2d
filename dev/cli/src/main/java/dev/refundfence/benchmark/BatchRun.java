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
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Measures how fast one CSV file of refunds (a batch) is checked, paid and cancelled. A small batch runs first, to warm the JVM up.
 * Throughout, one extra refund a second is requested as a probe, and timed until it reaches the provider.
 */
final class BatchRun {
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
        refundFence = new Contender(Design.PRODUCT, servers, stripe.settings(options.rateLimit));
        refundFence.worker.awaitReady();
        batches =
                new HttpRefundClient(URI.create(refundFence.worker.url()), BenchHttp.CALLER, servers.secret).batches();
    }

    /** Prints the table. Returns whether every line passed the check, and no refund was paid twice or needed an operator's decision. */
    boolean run() throws Exception {
        progress.say("warming up");
        uploadAndCountValidLines(writeRefundsCsv(Math.min(options.lines, WARM_UP_LINES)));
        startAndCountPaid();
        cancelAndCountCancelled();

        Path file = writeRefundsCsv(options.lines);
        Row preview = measureWithProbes("checked, from upload to preview", () -> uploadAndCountValidLines(file));
        Row paid = measureWithProbes("paid, from the start", this::startAndCountPaid);
        Row cancelled = measureWithProbes("cancelled, until the batch has ended", this::cancelAndCountCancelled);

        long reviewsAndCases = servers.database.countManualReviewsAndCases();
        long usedKeys = servers.database.countRefundsOfBatch(batchId, "cancelled");
        refundFence.worker.kill();
        stripe.close();
        print(List.of(preview, paid, cancelled));
        System.out.printf(
                Locale.ROOT,
                "%nCancelled lines whose keys are used up: %d. Paid twice: %d. Needed a person: %d.%n",
                usedKeys,
                stripe.duplicatePayouts(),
                reviewsAndCases);
        return preview.refunds() == options.lines && stripe.duplicatePayouts() == 0 && reviewsAndCases == 0;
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
        String key = requestRefund();
        Wait.until(key + " has reached the provider", 20, () -> stripe.hasPaid(key));
        return Wait.secondsSince(began);
    }

    /** Requests the refund of a new payment, and returns the refund's operation key. */
    private String requestRefund() throws Exception {
        String payment = captureNewPayment();
        String json = """
                {"amount_minor":%s,"currency":"EUR",\
                "payment":{"provider":"stripe","provider_payment_id":"%s","captured_minor":%s,"currency":"EUR"}}\
                """.formatted(AMOUNT_MINOR, payment, BenchDatabase.CAPTURED_MINOR);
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
        awaitCheck();
        return requireBatch(batches.status(batchId)).linesByVerdict().getOrDefault("ready", 0L);
    }

    /** Starts the uploaded batch, and returns how many of its lines are paid when the measured time is over. */
    private long startAndCountPaid() throws Exception {
        requireBatch(batches.start(
                batchId,
                Objects.requireNonNull(requireBatch(batches.status(batchId)).digest())));
        TimeUnit.SECONDS.sleep(options.seconds);
        return servers.database.countRefundsOfBatch(batchId, "succeeded");
    }

    /** A small batch may have finished already, and then refuses the cancel. */
    private long cancelAndCountCancelled() throws Exception {
        batches.cancel(batchId);
        Wait.until("the batch has ended", 100, () -> servers.database.hasBatchEnded(batchId));
        return requireBatch(batches.status(batchId)).linesByOutcome().getOrDefault("cancelled", 0L);
    }

    /** Times out only if the check stops moving, so a file of any size can finish. */
    private void awaitCheck() throws Exception {
        while (servers.database.uncheckedLines(batchId) > 0) {
            long left = servers.database.uncheckedLines(batchId);
            Wait.until("the check moves", 100, () -> servers.database.uncheckedLines(batchId) < Math.max(1, left));
        }
    }

    private static Batch requireBatch(BatchClient.Result answer) throws IOException {
        return switch (answer) {
            case BatchClient.Done(Batch batch) -> batch;
            case BatchClient.Refused refused -> throw new IOException("the batch was refused: " + refused);
        };
    }

    private void print(List<Row> rows) {
        System.out.print("\n" + servers.describeMachine() + options.bench.describeOptions() + "Stripe's limit: "
                + options.rateLimit + """
                 requests a second. The waits are those of one more refund a second, until it reaches Stripe.

                | | lines | seconds | a second | Stripe's requests a second | median wait | longest wait |
                |---|--:|--:|--:|--:|--:|--:|
                """);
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
    }
}
