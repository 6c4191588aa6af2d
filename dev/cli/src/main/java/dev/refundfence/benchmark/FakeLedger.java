package dev.refundfence.benchmark;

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
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * The benchmark's fake payment provider, with the HTTP API of the ledger, the project's reference provider. It ignores idempotency keys and
 * pays every request, so that each repeated request shows as a duplicate. Thread-safe.
 */
final class FakeLedger {
    static final String SEND_PATH = "/ledger/v1/refunds";

    /** How long each measured design waits for this provider's response. */
    static final Duration READ_TIMEOUT = Duration.ofSeconds(9);

    private static final String LOOKUP_PATH = "/ledger/v1/transactions/";
    private static final String DEBITS_PATH = "/ledger/v1/debits/";
    private static final Duration RESPONSE_DELAY = Duration.ofMillis(20);

    private final Map<String, String> receipts = new ConcurrentHashMap<>();
    private final Map<String, String> receiptsByPayment = new ConcurrentHashMap<>();
    private final Map<String, Integer> timesPaid = new ConcurrentHashMap<>();
    private final Map<String, CountDownLatch> paidLatches = new ConcurrentHashMap<>();
    private final Set<String> paymentsToLeaveUnanswered = ConcurrentHashMap.newKeySet();

    void handle(HttpExchange exchange) throws IOException, InterruptedException {
        String path = exchange.getRequestURI().getPath();
        if (path.equals(SEND_PATH)) {
            pay(exchange);
            return;
        }
        Thread.sleep(RESPONSE_DELAY);
        String body = read(path);
        BenchHttp.respond(exchange, body == null ? 404 : 200, body == null ? "{\"code\":\"not_found\"}" : body);
    }

    /** A refund, a debit, or a debit's refunds; null if unknown. Only Refund Fence reads debits, which it does before each send. */
    private @Nullable String read(String path) {
        if (path.startsWith(DEBITS_PATH)) {
            String payment = path.replace(DEBITS_PATH, "").replace("/refunds", "");
            return "{\"items\":[" + receiptsByPayment.getOrDefault(payment, "") + "]}";
        }
        String id = path.replace(LOOKUP_PATH, "");
        return id.startsWith(Design.PRODUCT + "-") ? debit(id) : receipts.get(id);
    }

    private static String debit(String id) {
        return BenchHttp.JSON
                .createObjectNode()
                .put("op", "DEBIT")
                .put("status", "OK")
                .put("tx_id", id)
                .put("account_id", "wallet")
                .put("amount_minor", BenchDatabase.CAPTURED_MINOR)
                .put("currency", "EUR")
                .put("refunded_minor", 0)
                .toString();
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
        // Payouts are counted by payment, so that a second refund under another idempotency key is a duplicate too.
        String payment = request.path("ref_tx").asString();
        timesPaid.merge(payment, 1, Integer::sum);
        receiptsByPayment.put(payment, receipt);
        Thread.sleep(RESPONSE_DELAY);
        if (!paymentsToLeaveUnanswered.remove(payment)) {
            BenchHttp.respond(exchange, 201, receipt);
        }
        paidLatch(payment).countDown();
    }

    /** Makes the first refund request for each of these payments be paid but never answered. */
    void withholdResponses(List<String> payments) {
        paymentsToLeaveUnanswered.addAll(payments);
    }

    void awaitPaid(String payment) throws InterruptedException, TimeoutException {
        if (!paidLatch(payment).await(Wait.TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
            throw new TimeoutException("the provider got no call for " + payment);
        }
    }

    int duplicatePayouts(List<String> payments) {
        return payments.stream()
                .mapToInt(payment -> timesPaid.getOrDefault(payment, 1) - 1)
                .sum();
    }

    private CountDownLatch paidLatch(String payment) {
        return paidLatches.computeIfAbsent(payment, any -> new CountDownLatch(1));
    }
}
