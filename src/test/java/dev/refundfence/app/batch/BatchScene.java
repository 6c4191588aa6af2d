package dev.refundfence.app.batch;

import static org.assertj.core.api.Assertions.fail;

import dev.refundfence.app.startup.DatabaseStartup;
import dev.refundfence.client.Batch;
import dev.refundfence.client.BatchClient;
import dev.refundfence.client.HttpRefundClient;
import dev.refundfence.fake.FakeProvider;
import dev.refundfence.services.Progress;
import dev.refundfence.services.Stack;
import dev.refundfence.services.StackPlan;
import dev.refundfence.services.Waits;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** The packaged application with fake providers that send webhooks, and a caller who uploads batches of tickets at 45.00 EUR. */
final class BatchScene implements AutoCloseable {
    static final long TICKET_MINOR = 4_500;

    // More than two tickets, so that no provider would refuse a second refund for its amount.
    private static final long CAPTURED_MINOR = 10_000;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    final Stack stack;
    final BatchClient batches;
    final JdbcClient database;

    private final Path folder;
    private final Map<String, FakeProvider> fakes;
    private final SingleConnectionDataSource connection;

    /** {@code settings} replace those of {@link FakeProvider#environment}. */
    BatchScene(Path folder, Map<String, FakeProvider> fakes, Map<String, String> settings) {
        this.folder = folder;
        this.fakes = fakes;
        StackPlan plan = StackPlan.temporary(folder).withoutLedger();
        for (var fake : fakes.entrySet()) {
            plan = plan.with(fake.getValue().environment(fake.getKey()));
        }
        stack = Stack.start(Progress.printingTo(System.out), plan.with(settings), DatabaseStartup::migrate);
        fakes.forEach((name, fake) -> fake.sendWebhooksTo(URI.create(stack.applicationUrl() + "/webhooks/" + name)));
        batches = new HttpRefundClient(
                        URI.create(stack.applicationUrl()),
                        stack.caller().caller(),
                        stack.caller().secret())
                .batches();
        var schema = stack.applicationSchema();
        connection = new SingleConnectionDataSource(schema.url(), schema.user(), schema.password(), true);
        database = JdbcClient.create(connection);
    }

    /** Captures that many payments at the provider, and returns their ids. */
    List<String> capture(String provider, int count) {
        FakeProvider fake = fakes.get(provider);
        List<String> ids =
                IntStream.rangeClosed(1, count).mapToObj(fake::paymentId).toList();
        ids.forEach(id -> fake.capture(id, CAPTURED_MINOR, "EUR"));
        return ids;
    }

    /** Uploads a line for each payment, whose key depends only on that payment. Returns the batch once it is checked. */
    Batch uploadAndAwaitPreview(String provider, List<String> payments, long amountMinor) throws IOException {
        Path file = Files.writeString(
                Files.createTempFile(folder, "refunds", ".csv"),
                payments.stream()
                        .map(id -> "ticket-" + id + "," + provider + "," + id + "," + CAPTURED_MINOR + "," + amountMinor
                                + ",EUR\n")
                        .collect(Collectors.joining(
                                "",
                                "operation_key,provider,provider_payment_id,captured_minor,amount_minor,currency\n",
                                "")));
        long id = require(batches.upload(file, Duration.ofMinutes(5))).id();
        awaitZero(
                "lines are unchecked",
                () -> number("SELECT line_count - checked_lines + (state = 'checking') FROM batches WHERE id = " + id));
        return status(id);
    }

    void start(Batch preview) {
        require(batches.start(preview.id(), preview.digest()));
    }

    /** Cancels the batch, and returns when its last refund has ended. */
    void cancel(long id) {
        require(batches.cancel(id));
        awaitEnd(id);
    }

    void awaitPaid(long id, long lines) {
        // Counting many refunds five times a second would take the processor from those that are being paid.
        Duration interval = POLL_INTERVAL.multipliedBy(1 + lines / 2_000);
        Waits.awaitZero("lines are unpaid", interval, () -> lines - countRefunds(id, "state = 'succeeded'"));
    }

    void awaitEnd(long id) {
        awaitZero("batch is open", () -> number("SELECT ended_at IS NULL FROM batches WHERE id = " + id));
    }

    Batch status(long id) {
        return require(batches.status(id));
    }

    long countRefunds(long batchId, String condition) {
        return number("SELECT COUNT(*) FROM refund_jobs WHERE batch_id = " + batchId + " AND " + condition);
    }

    /** How many of these payments have which refunds, by the provider's own records. */
    Map<List<Long>, Long> countByRefunds(String provider, List<String> payments) {
        return payments.stream()
                .collect(Collectors.groupingBy(fakes.get(provider)::paidOrPendingAmounts, Collectors.counting()));
    }

    long number(String query) {
        return database.sql(query).query(Long.class).single();
    }

    /** Waits until the count is zero or less. Fails only if it stops falling, so that a slow machine does not fail the test. */
    static void awaitZero(String what, LongSupplier count) {
        Waits.awaitZero(what, POLL_INTERVAL, count);
    }

    static Batch require(BatchClient.Result answer) {
        return answer instanceof BatchClient.Done(Batch batch) ? batch : fail("the batch was refused: " + answer);
    }

    @Override
    public void close() {
        connection.destroy();
        stack.close();
    }
}
