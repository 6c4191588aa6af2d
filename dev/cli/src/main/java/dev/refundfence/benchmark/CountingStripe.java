package dev.refundfence.benchmark;

import dev.refundfence.fake.FakeProvider.ContractViolation;
import dev.refundfence.fake.FakeStripe;
import dev.refundfence.fake.Reply;
import dev.refundfence.fake.Request;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;

/**
 * A fake Stripe that records when it is called and how often it pays each refund. It ignores idempotency keys, so that a repeated request
 * shows as a double payment, and it enforces no rate limit, so that calls above the limit show too. Thread-safe.
 */
final class CountingStripe implements AutoCloseable {
    static final String BASE_URL_VARIABLE = "REFUNDS_PROVIDERS_STRIPE_BASE_URL";
    static final String RATE_LIMIT_VARIABLE = "REFUNDS_PROVIDERS_STRIPE_REQUESTS_PER_SECOND";

    private static final Duration READ_LATENCY = Duration.ofMillis(100);
    private static final Duration REFUND_LATENCY = Duration.ofMillis(400);

    private final FakeStripe stripe = new FakeStripe();
    private final HttpClient webhookClient =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Queue<Long> callNanoTimes = new ConcurrentLinkedQueue<>();
    private final Map<String, Integer> timesPaid = new ConcurrentHashMap<>();

    CountingStripe() throws IOException {
        stripe.violate(ContractViolation.IGNORES_KEYS);
        stripe.observeRequestsAndReplies(this::recordAndDelay);
    }

    private void recordAndDelay(Request request, Reply reply) {
        callNanoTimes.add(System.nanoTime());
        boolean isRefund = request.method().equals("POST");
        if (isRefund && reply.status() == 200) {
            String key = BenchHttp.JSON
                    .readTree(reply.body())
                    .at("/metadata/operation_key")
                    .asString();
            timesPaid.merge(key, 1, Integer::sum);
        }
        LockSupport.parkNanos((isRefund ? REFUND_LATENCY : READ_LATENCY).toNanos());
    }

    /** The environment variables that make the measured application call this fake, at that rate limit. */
    Map<String, String> settings(int requestsPerSecond) {
        return settings(stripe, requestsPerSecond);
    }

    static Map<String, String> settings(FakeStripe stripe, int requestsPerSecond) {
        Map<String, String> settings = new HashMap<>(
                Map.of(BASE_URL_VARIABLE, "" + stripe.address(), RATE_LIMIT_VARIABLE, "" + requestsPerSecond));
        stripe.settings()
                .forEach((key, value) -> settings.put(
                        "REFUNDS_PROVIDERS_STRIPE_" + key.replace('-', '_').toUpperCase(Locale.ROOT), value));
        return settings;
    }

    void capture(String payment) {
        stripe.capture(payment, BenchDatabase.CAPTURED_MINOR, "EUR");
    }

    /** Simulates the bank bouncing this payment's paid refund, and repeats Stripe's webhook until the application acknowledges it. */
    void returnRefund(String payment, String applicationUrl) throws Exception {
        stripe.failAllRefunds(payment);
        String event = stripe.latestRefundEventJson("evt_" + payment, "refund.failed", payment);
        URI receiver = URI.create(applicationUrl + "/webhooks/stripe");
        Wait.until(
                "a webhook is acknowledged",
                1000,
                () -> stripe.signedWebhook(event).postTo(webhookClient, receiver) / 100 == 2);
    }

    /** When this fake received each call between these two {@link System#nanoTime} values, in seconds after {@code from}, ascending. */
    List<Double> callTimes(long from, long until) {
        return callNanoTimes.stream()
                .filter(time -> time - from >= 0 && until - time > 0)
                .map(time -> (time - from) / 1e9)
                .sorted()
                .toList();
    }

    boolean hasPaid(String key) {
        return timesPaid.containsKey(key);
    }

    /** Counts the payouts beyond the first of each refund: a refund that was paid three times counts as two. */
    int duplicatePayouts() {
        return timesPaid.values().stream().mapToInt(times -> times - 1).sum();
    }

    @Override
    public void close() {
        stripe.close();
        webhookClient.shutdownNow();
    }
}
