package dev.refundfence.app.batch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.intake.IntakeClient;
import dev.refundfence.app.startup.DatabaseStartup;
import dev.refundfence.app.support.Http.Response;
import dev.refundfence.fake.FakeProvider;
import dev.refundfence.services.Progress;
import dev.refundfence.services.Stack;
import dev.refundfence.services.StackPlan;
import dev.refundfence.services.Waits;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import tools.jackson.databind.JsonNode;

/** The packaged application with fake providers that send webhooks, and a caller who uploads batches of tickets at 45.00 EUR. */
final class BatchScene implements AutoCloseable {
    static final long TICKET_MINOR = 4_500;

    // More than two tickets, so that no provider would reject a second refund for its amount.
    private static final long CAPTURED_MINOR = 10_000;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    final Stack stack;
    final JdbcClient database;

    private final IntakeClient shop;
    private final Map<String, FakeProvider> fakes;
    private final SingleConnectionDataSource connection;

    /** {@code settings} replace those of {@link FakeProvider#environment}. */
    BatchScene(Path folder, Map<String, FakeProvider> fakes, Map<String, String> settings) {
        this.fakes = fakes;
        StackPlan plan = StackPlan.temporary(folder).withoutLedger();
        for (var fake : fakes.entrySet()) {
            plan = plan.with(fake.getValue().environment(fake.getKey()));
        }
        stack = Stack.start(Progress.printingTo(System.out), plan.with(settings), DatabaseStartup::migrate);
        fakes.forEach((name, fake) -> fake.sendWebhooksTo(URI.create(stack.applicationUrl() + "/webhooks/" + name)));
        shop = IntakeClient.of(stack);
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

    /** Uploads a line for each payment, whose key depends only on that payment. Returns the batch's id once it is checked. */
    long uploadAndAwaitPreview(String provider, List<String> payments, long amountMinor) {
        String file = payments.stream()
                .map(id -> "ticket-" + id + "," + provider + "," + id + "," + CAPTURED_MINOR + "," + amountMinor
                        + ",EUR\n")
                .collect(Collectors.joining(
                        "", "operation_key,provider,provider_payment_id,captured_minor,amount_minor,currency\n", ""));
        return uploadAndAwaitPreview("/v1/batches", file);
    }

    /** {@code path} has the query that says how to read an export. Returns the batch's id once it is checked. */
    long uploadAndAwaitPreview(String path, String file) {
        long id = requireSuccess(() -> shop.upload(path, file)).path("id").asLong();
        awaitZero(
                "lines are unchecked",
                () -> number("SELECT line_count - checked_lines + (state = 'checking') FROM batches WHERE id = " + id));
        return id;
    }

    void start(long id) {
        String body = "{\"digest\":\"" + status(id).path("digest").asString() + "\"}";
        requireSuccess(() -> shop.post("/v1/batches/" + id + "/start", null, body));
    }

    void resume(long id) {
        requireSuccess(() -> shop.post("/v1/batches/" + id + "/resume", null, ""));
    }

    /** Returns how many refunds were open when the batch paused. */
    long pause(long id) {
        return openRefunds(requireSuccess(() -> shop.post("/v1/batches/" + id + "/pause", null, "")));
    }

    /** Returns how many refunds were still open when the request returned. */
    long cancel(long id) {
        return openRefunds(requireSuccess(() -> shop.post("/v1/batches/" + id + "/cancel", null, "")));
    }

    void awaitNoOpenRefund(long id) {
        awaitZero("refunds are open", () -> countRefunds(id, "closed_at IS NULL"));
    }

    private static long openRefunds(JsonNode batch) {
        return batch.requiredAt("/progress/open_refunds").asLong();
    }

    void awaitPaid(long id, long lines) {
        // Counting many refunds five times a second would take the processor from those that are being paid.
        Duration interval = POLL_INTERVAL.multipliedBy(1 + lines / 2_000);
        Waits.awaitZero("lines are unpaid", interval, () -> lines - countRefunds(id, "state = 'succeeded'"));
    }

    void awaitEnd(long id) {
        awaitZero("batch is open", () -> number("SELECT ended_at IS NULL FROM batches WHERE id = " + id));
    }

    JsonNode status(long id) {
        return requireSuccess(() -> shop.get("/v1/batches/" + id));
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

    private static JsonNode requireSuccess(Supplier<Response> request) {
        Response response = IntakeClient.despiteOverload(request);
        assertThat(response.status()).as("%s", response.body()).isBetween(200, 201);
        return response.body();
    }

    @Override
    public void close() {
        connection.destroy();
        stack.close();
    }
}
