package dev.refundfence.benchmark;

import dev.refundfence.fake.FakeProvider.ContractViolation;
import dev.refundfence.fake.FakeStripe;
import dev.refundfence.fake.Request;
import dev.refundfence.fake.Response;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * A fake Stripe that is about as slow as the real one, enforces {@link StripeLimits}, sends two webhooks for each refund, and records every
 * request. It ignores idempotency keys. Thread-safe.
 */
final class LimitedStripe implements AutoCloseable {
    static final String REFUND_ENDPOINT = "POST /v1/refunds";

    private static final Duration READ_LATENCY = Duration.ofMillis(300);
    // Stripe documents no latencies. We assume that a page of 100 charges is much slower than one charge.
    private static final Duration PAGE_LATENCY = Duration.ofSeconds(1);
    private static final Duration REFUND_LATENCY = Duration.ofMillis(1_200);
    // Stripe promises no order. So the webhooks of every other refund come this long before its response, and the
    // others'
    // this long after it.
    private static final Duration WEBHOOK_OFFSET = Duration.ofMillis(300);

    /**
     * One request.
     *
     * @param nanoTime when it arrived, by {@link System#nanoTime}
     * @param endpoint its method and its path without an id, such as {@code GET /v1/charges}
     * @param text its path, query and body, which name its payment
     */
    record Call(long nanoTime, String endpoint, String text, int status) {
        boolean isRejected() {
            return status == 429;
        }

        boolean isSend() {
            return endpoint.equals(REFUND_ENDPOINT);
        }
    }

    final FakeStripe fake = new FakeStripe();
    final StripeLimits limits;

    private final Queue<Call> calls = new ConcurrentLinkedQueue<>();
    private final Map<String, Long> paidAtNanoTime = new ConcurrentHashMap<>();
    private final AtomicInteger refundCount = new AtomicInteger();
    private final ExecutorService webhookThreads = Executors.newVirtualThreadPerTaskExecutor();
    private final HttpClient webhookClient =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    LimitedStripe(int endpointLimit) throws IOException {
        limits = new StripeLimits(endpointLimit);
        fake.violate(ContractViolation.IGNORES_KEYS);
        fake.rejectAsTooMany(request -> !limits.tryToPass(endpointOf(request), System.nanoTime()));
    }

    /** The environment variables that make the measured application call this fake, at that rate limit. */
    Map<String, String> settings(int requestsPerSecond) {
        return new FakeAccount("stripe", fake).settings(requestsPerSecond);
    }

    /** Starts to record and to delay requests, and to send webhooks to the application at this address. */
    void connect(String applicationUrl) {
        URI receiver = URI.create(applicationUrl + "/webhooks/stripe");
        fake.observeRequestsAndResponses((request, response) -> recordAndDelay(request, response, receiver));
    }

    private static String endpointOf(Request request) {
        return request.method() + " " + request.path().replaceFirst("^(/v1/[^/]+)/.*", "$1");
    }

    private void recordAndDelay(Request request, Response response, URI receiver) {
        var call = new Call(
                System.nanoTime(),
                endpointOf(request),
                request.path() + request.query() + request.body(),
                response.status());
        calls.add(call);
        boolean hasPaid = call.isSend() && response.status() == 200;
        if (hasPaid) {
            String payment = paymentOf(response);
            paidAtNanoTime.putIfAbsent(payment, call.nanoTime());
            sendWebhooks(payment, receiver);
        }
        boolean isPage = request.path().matches("/v1/(charges|payment_intents)");
        LockSupport.parkNanos((hasPaid ? REFUND_LATENCY : isPage ? PAGE_LATENCY : READ_LATENCY).toNanos());
    }

    private static String paymentOf(Response refund) {
        return BenchHttp.JSON.readTree(refund.body()).path("payment_intent").asString();
    }

    private void sendWebhooks(String payment, URI receiver) {
        int number = refundCount.incrementAndGet();
        Duration delay = number % 2 == 0 ? REFUND_LATENCY.minus(WEBHOOK_OFFSET) : REFUND_LATENCY.plus(WEBHOOK_OFFSET);
        for (String event : List.of(
                fake.latestRefundEventJson("evt_refund" + number, "refund.created", payment),
                fake.chargeRefundedEventJson("evt_charge" + number, payment))) {
            webhookThreads.execute(() -> deliver(event, delay, receiver));
        }
    }

    private void deliver(String event, Duration delay, URI receiver) {
        try {
            do {
                Thread.sleep(delay);
            } while (fake.signedWebhook(event).postTo(webhookClient, receiver) / 100 != 2);
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    List<Call> calls() {
        return List.copyOf(calls);
    }

    /** When each refunded payment's first successful send arrived, by {@link System#nanoTime}. A live view. */
    Map<String, Long> paidAtNanoTime() {
        return paidAtNanoTime;
    }

    @Override
    public void close() {
        fake.close();
        webhookThreads.shutdownNow();
        webhookClient.shutdownNow();
    }
}
