package dev.refundfence.app.stripe;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Refunds as Stripe's documentation says that they behave: answers stored under the key, errors included, until the key is forgotten; other
 * parameters under one key refused; lists with the newest first. It proves our reading of that documentation, and nothing about Stripe.
 */
public final class StandInStripe implements AutoCloseable {

    /** What goes wrong with one request for a refund. */
    public enum Trouble {
        REQUEST_IS_LOST,
        REPLY_IS_LOST,
        /** After the refund was made; stored like any other answer. */
        ERROR_AFTER_THE_REFUND,
        /** By a machine on the way, after the refund was made: nothing is stored of it. */
        BAD_GATEWAY,
        /** One more than was refunded. */
        WRONG_AMOUNT,
        TOO_MANY_REQUESTS,
        KEY_IN_USE
    }

    private record Payment(long captured, String currency) {}

    private record Refund(String id, String payment, long amount, String metadata, String status) {
        Refund as(String now) {
            return new Refund(id, payment, amount, metadata, now);
        }

        boolean moved() {
            return !status.equals("failed") && !status.equals("canceled");
        }

        Refund plus(long more) {
            return new Refund(id, payment, amount + more, metadata, status);
        }
    }

    /** {@code status}: zero for none. */
    private record Answer(int status, String body, boolean replayed) {
        Answer(int status, String body) {
            this(status, body, false);
        }
    }

    private record Stored(String form, Answer answer) {}

    private static final Answer SILENCE = new Answer(0, "");

    private final HttpServer server;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Map<String, Payment> payments = new HashMap<>();
    private final List<Refund> refunds = new ArrayList<>();
    private final Map<String, Stored> keys = new HashMap<>();
    private final Map<String, Deque<Trouble>> troubles = new HashMap<>();
    private final Map<String, String> firstStatus = new HashMap<>();
    private final Map<String, String> refusals = new HashMap<>();
    private final Map<String, Integer> hidden = new HashMap<>();
    private final Map<String, Runnable> beforeReply = new HashMap<>();
    private volatile Consumer<String> beforeRefund = payment -> {};

    public StandInStripe() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(threads);
        server.createContext("/v1/refunds", this::serve);
        server.start();
    }

    public URI address() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    }

    /** {@code captured}: in Stripe's unit. */
    public synchronized void takes(String payment, long captured, String currency) {
        payments.put(payment, new Payment(captured, currency));
    }

    /** The next requests for refunds of that payment, one after the other, and after those that were said before. */
    public synchronized void has(String payment, Trouble... next) {
        troubles.computeIfAbsent(payment, any -> new ArrayDeque<>()).addAll(List.of(next));
    }

    /** Hears the payment of each request for a refund, before that is looked at. */
    public void beforeRefunding(Consumer<String> listener) {
        beforeRefund = listener;
    }

    /** Refunds of that payment begin so, and not as succeeded. */
    public synchronized void begins(String payment, String status) {
        firstStatus.put(payment, status);
    }

    /** So many lists of that payment's refunds are empty. */
    public synchronized void hides(String payment, int lists) {
        hidden.put(payment, lists);
    }

    /** Once, when a refund of that payment was asked for or looked for, and before that is answered. */
    public synchronized void beforeAnswering(String payment, Runnable action) {
        beforeReply.put(payment, action);
    }

    /** The next request for a refund of that payment that is executed gets a 400 with these fields. */
    public synchronized void refuses(String payment, String errorFields) {
        refusals.put(payment, errorFields);
    }

    /** As after a day. */
    public synchronized void forgetsKeys() {
        keys.clear();
    }

    /** The payment's refunds are so from now on. */
    public synchronized void becomes(String payment, String status) {
        refunds.replaceAll(refund -> refund.payment().equals(payment) ? refund.as(status) : refund);
    }

    /** What a person refunds in the dashboard. */
    public synchronized void isRefundedByHand(String payment, long amount) {
        refunds.add(new Refund("re_" + refunds.size(), payment, amount, "{}", "succeeded"));
    }

    /** An event about the payment's last refund. {@code id}: the event's. */
    public synchronized String event(String id, String type, String payment) {
        return "{\"id\":\"" + id + "\",\"object\":\"event\",\"type\":\"" + type + "\",\"data\":{\"object\":"
                + json(of(payment).getLast()) + "}}";
    }

    /** What each refund of that payment moved and did not bring back, in Stripe's unit. */
    public synchronized List<Long> moved(String payment) {
        return of(payment).stream().filter(Refund::moved).map(Refund::amount).toList();
    }

    /** What each refund of that payment was to move, and did not or brought back. */
    public synchronized List<Long> returned(String payment) {
        return of(payment).stream()
                .filter(refund -> !refund.moved())
                .map(Refund::amount)
                .toList();
    }

    private List<Refund> of(String payment) {
        return refunds.stream()
                .filter(refund -> refund.payment().equals(payment))
                .toList();
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            boolean asks = exchange.getRequestMethod().equals("POST");
            Map<String, String> fields =
                    fields(asks ? body : exchange.getRequestURI().getRawQuery());
            String path = exchange.getRequestURI().getPath();
            if (asks) {
                beforeRefund.accept(fields.get("payment_intent"));
            }
            Answer answer = asks
                    ? refund(exchange.getRequestHeaders().getFirst("Idempotency-Key"), body, fields)
                    : path.endsWith("/refunds") ? list(fields.get("payment_intent")) : one(path);
            act(fields.get("payment_intent"));
            if (answer.status() > 0) {
                byte[] bytes = answer.body().getBytes(StandardCharsets.UTF_8);
                exchange.getResponseHeaders().set("Idempotent-Replayed", "" + answer.replayed());
                exchange.sendResponseHeaders(answer.status(), bytes.length);
                exchange.getResponseBody().write(bytes);
            }
        }
    }

    // Without the lock: what is done may ask this server.
    private void act(String payment) {
        Runnable action;
        synchronized (this) {
            action = beforeReply.remove(payment);
        }
        if (action != null) {
            action.run();
        }
    }

    private synchronized Answer refund(String key, String form, Map<String, String> fields) {
        String payment = fields.get("payment_intent");
        Trouble trouble = troubles.getOrDefault(payment, new ArrayDeque<>()).poll();
        if (trouble == Trouble.REQUEST_IS_LOST) {
            return SILENCE;
        }
        if (trouble == Trouble.TOO_MANY_REQUESTS) {
            return error(429, "invalid_request_error", "\"code\":\"rate_limit\"");
        }
        if (trouble == Trouble.KEY_IN_USE) {
            return error(409, "idempotency_error", "\"code\":\"idempotency_key_in_use\"");
        }
        Stored stored = keys.get(key);
        if (stored != null && !stored.form().equals(form)) {
            return error(400, "idempotency_error", "\"param\":\"\"");
        }
        if (stored == null) {
            Answer made = make(payment, Long.parseLong(fields.get("amount")), fields);
            Answer told = trouble == Trouble.ERROR_AFTER_THE_REFUND ? error(500, "api_error", "\"param\":\"\"") : made;
            stored = new Stored(form, told);
            keys.put(key, new Stored(form, new Answer(told.status(), told.body(), true)));
        }
        return switch (trouble) {
            case REPLY_IS_LOST -> SILENCE;
            case BAD_GATEWAY -> new Answer(502, "<html>Bad Gateway</html>");
            case WRONG_AMOUNT -> new Answer(200, json(of(payment).getLast().plus(1)));
            case null, default -> stored.answer();
        };
    }

    private Answer make(String payment, long amount, Map<String, String> fields) {
        String refusal = refusals.remove(payment);
        if (refusal != null) {
            return error(400, "invalid_request_error", refusal);
        }
        long left = payments.get(payment).captured()
                - moved(payment).stream().mapToLong(Long::longValue).sum();
        if (left == 0) {
            return error(400, "invalid_request_error", "\"code\":\"charge_already_refunded\"");
        }
        if (amount > left) {
            return error(400, "invalid_request_error", "\"param\":\"amount\"");
        }
        String metadata = Stream.of("provider_key", "operation_key")
                .map(name -> "\"" + name + "\":\"" + fields.get("metadata[" + name + "]") + "\"")
                .collect(Collectors.joining(",", "{", "}"));
        Refund made = new Refund(
                "re_" + refunds.size(), payment, amount, metadata, firstStatus.getOrDefault(payment, "succeeded"));
        refunds.add(made);
        return new Answer(200, json(made));
    }

    private synchronized Answer one(String path) {
        String id = path.substring(path.lastIndexOf('/') + 1);
        return refunds.stream()
                .filter(refund -> refund.id().equals(id))
                .findFirst()
                .map(refund -> new Answer(200, json(refund)))
                .orElseGet(() -> error(404, "invalid_request_error", "\"code\":\"resource_missing\""));
    }

    private synchronized Answer list(String payment) {
        boolean hides = hidden.merge(payment, -1, Integer::sum) >= 0;
        List<String> newestFirst = new ArrayList<>(
                hides ? List.of() : of(payment).stream().map(this::json).toList());
        Collections.reverse(newestFirst);
        return new Answer(
                200, "{\"object\":\"list\",\"has_more\":false,\"data\":[" + String.join(",", newestFirst) + "]}");
    }

    private String json(Refund refund) {
        return """
            {"id":"%s","object":"refund","amount":%d,"currency":"%s","payment_intent":"%s","charge":"ch_1","metadata":%s,\
            "status":"%s"}\
            """.formatted(
                        refund.id(),
                        refund.amount(),
                        payments.get(refund.payment()).currency(),
                        refund.payment(),
                        refund.metadata(),
                        refund.status());
    }

    private static Answer error(int status, String type, String more) {
        return new Answer(status, "{\"error\":{\"type\":\"" + type + "\"," + more + "}}");
    }

    private static Map<String, String> fields(String form) {
        return Stream.of(form == null ? new String[0] : form.split("&"))
                .map(field -> field.split("=", 2))
                .collect(Collectors.toMap(
                        field -> URLDecoder.decode(field[0], StandardCharsets.UTF_8),
                        field -> URLDecoder.decode(field[1], StandardCharsets.UTF_8)));
    }

    @Override
    public void close() {
        server.stop(0);
        threads.close();
    }
}
