package dev.refundfence.benchmark;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The benchmark's fake provider, which speaks the ledger's HTTP protocol. It ignores idempotency keys and pays every
 * request, so that each repeated send shows as a duplicate. Thread-safe.
 */
final class FakeLedger {
    static final String SEND = "/ledger/v1/refunds";
    static final String LOOK_UP = "/ledger/v1/transactions/";

    /** Every contender's read time-out: the longest that the product's default lease allows. */
    static final Duration TIMEOUT = Duration.ofSeconds(9);

    private static final Duration DELAY = Duration.ofMillis(20);

    private final Map<String, String> receipts = new ConcurrentHashMap<>();
    private final Map<String, Integer> timesPaid = new ConcurrentHashMap<>();
    private final Map<String, CountDownLatch> paid = new ConcurrentHashMap<>();
    private final Set<String> unanswered = ConcurrentHashMap.newKeySet();

    void handle(HttpExchange exchange) throws IOException, InterruptedException {
        String path = exchange.getRequestURI().getPath();
        if (path.equals(SEND)) {
            pay(exchange);
            return;
        }
        Thread.sleep(DELAY);
        String receipt = receipts.get(path.replace(LOOK_UP, ""));
        BenchHttp.reply(exchange, receipt == null ? 404 : 200, receipt == null ? "{\"code\":\"not_found\"}" : receipt);
    }

    private void pay(HttpExchange exchange) throws IOException, InterruptedException {
        String key = exchange.getRequestHeaders().getFirst("Idempotency-Key");
        ObjectNode request = (ObjectNode) BenchHttp.JSON.readTree(exchange.getRequestBody());
        String receipt = request.put("op", "REFUND")
                .put("status", "OK")
                .put("tx_id", key)
                .put("refunded_minor", request.path("amount_minor").asLong())
                .toString();
        receipts.put(key, receipt);
        // Counted by payment, so that a second refund under another key is a duplicate too.
        String payment = request.path("ref_tx").asText();
        timesPaid.merge(payment, 1, Integer::sum);
        Thread.sleep(DELAY);
        if (!unanswered.remove(payment)) {
            BenchHttp.reply(exchange, 201, receipt);
        }
        latch(payment).countDown();
    }

    /** The first call for each of these payments is paid, but gets no reply. */
    void withholdReplies(List<String> payments) {
        unanswered.addAll(payments);
    }

    void awaitPaid(String payment) throws InterruptedException, TimeoutException {
        if (!latch(payment).await(Wait.TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
            throw new TimeoutException("the provider got no call for " + payment);
        }
    }

    int duplicates(List<String> payments) {
        return payments.stream()
                .mapToInt(payment -> timesPaid.getOrDefault(payment, 1) - 1)
                .sum();
    }

    private CountDownLatch latch(String payment) {
        return paid.computeIfAbsent(payment, any -> new CountDownLatch(1));
    }
}
