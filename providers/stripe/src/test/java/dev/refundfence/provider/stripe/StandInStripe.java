package dev.refundfence.provider.stripe;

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
 * A fake of Stripe's refund API, written from its documentation: replies, including errors, are stored under the key until it is forgotten;
 * different parameters under one key are refused; lists are newest first. Tests against it check our reading of the documentation, not
 * Stripe itself.
 */
public final class StandInStripe implements AutoCloseable {

    /** What goes wrong with one request for a refund. */
    public enum Fault {
        REQUEST_IS_LOST,
        REPLY_IS_LOST,
        /** A 500 after the refund was made, stored under the key like any other reply. */
        ERROR_AFTER_THE_REFUND,
        /** A proxy's 502 after the refund was made; it is not stored under the key. */
        BAD_GATEWAY,
        /** The reply shows one minor unit more than was refunded. */
        WRONG_AMOUNT,
        TOO_MANY_REQUESTS,
        KEY_IN_USE
    }

    /** {@code more}: further fields of its payment intent, each ending in a comma. */
    private record Payment(long captured, String currency, String more) {}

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

    /** A reply; status 0 means that none is sent. */
    private record Reply(int status, String body, boolean replayed) {
        Reply(int status, String body) {
            this(status, body, false);
        }
    }

    private record Stored(String form, Reply reply) {}

    private static final Reply NO_REPLY = new Reply(0, "");
    private static final String ASKS_FOR_BANK_DETAILS =
            "\"next_action\":{\"type\":\"display_details\",\"display_details\":{\"expires_at\":1800000000}},";

    private final HttpServer server;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Map<String, Payment> payments = new HashMap<>();
    private final List<Refund> refunds = new ArrayList<>();
    private final Map<String, Stored> keys = new HashMap<>();
    private final Map<String, Deque<Fault>> faults = new HashMap<>();
    private final Map<String, String> firstStatus = new HashMap<>();
    private final Map<String, String> refusals = new HashMap<>();
    private final Map<String, Integer> hidden = new HashMap<>();
    private final Map<String, Runnable> beforeReply = new HashMap<>();
    private final Map<String, String> refundCurrencies = new HashMap<>();
    private final Map<String, String> disputes = new HashMap<>();
    private final Map<String, Long> released = new HashMap<>();
    private final Map<String, Long> overstated = new HashMap<>();
    private volatile Consumer<String> beforeRefund = payment -> {};

    public StandInStripe() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(threads);
        server.createContext("/v1/refunds", this::serve);
        server.createContext("/v1/payment_intents", this::serveRead);
        server.createContext("/v1/disputes", this::serveRead);
        server.start();
    }

    public URI address() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    }

    /** Adds a payment; {@code captured} is in Stripe's unit. */
    public synchronized void capture(String payment, long captured, String currency) {
        payments.put(payment, new Payment(captured, currency, ""));
    }

    /** Adds a partial capture whose released rest is its first refund, as before API version 2025-03-31. */
    public synchronized void capturePart(String payment, long captured, long rest, String currency) {
        capture(payment, captured, currency);
        released.put(payment, rest);
        refundByHand(payment, rest);
    }

    /** Adds a Connect destination charge, whose money went to a seller. */
    public synchronized void captureForSeller(String payment, long captured, String currency) {
        payments.put(payment, new Payment(captured, currency, "\"transfer_data\":{\"destination\":\"acct_seller\"},"));
    }

    /** This payment's refunds are shown in another currency than the payment. */
    public synchronized void refundIn(String payment, String currency) {
        refundCurrencies.put(payment, currency);
    }

    /** Every reply and event shows this payment's refunds with this many minor units more than was refunded. */
    public synchronized void overstate(String payment, long more) {
        overstated.put(payment, more);
    }

    /** Gives the whole payment a dispute in this status, without an event. It can still be refunded here. */
    public synchronized void dispute(String payment, String status) {
        disputes.put(payment, status);
    }

    /** Queues faults for this payment's next refund requests, one per request. */
    public synchronized void injectFaults(String payment, Fault... next) {
        faults.computeIfAbsent(payment, any -> new ArrayDeque<>()).addAll(List.of(next));
    }

    /** Sets a listener that receives the payment of each refund request before the request is evaluated. */
    public void beforeRefunding(Consumer<String> listener) {
        beforeRefund = listener;
    }

    /** New refunds of this payment start in this status instead of {@code succeeded}. */
    public synchronized void setInitialStatus(String payment, String status) {
        firstStatus.put(payment, status);
    }

    /** The payment's total shows no refund from now on. */
    public synchronized void hideTotal(String payment) {
        hidden.put("total of " + payment, 1);
    }

    /** The next {@code lists} listings of this payment's refunds are empty. */
    public synchronized void hideRefunds(String payment, int lists) {
        hidden.put(payment, lists);
    }

    /** Runs the action once, just before the reply to the next refund request or listing for this payment. */
    public synchronized void beforeAnswering(String payment, Runnable action) {
        beforeReply.put(payment, action);
    }

    /** Runs the action once, after the next read of this payment was evaluated and before its reply. */
    public synchronized void afterReading(String payment, Runnable action) {
        beforeReply.put("/v1/payment_intents/" + payment, action);
    }

    /** The next request for a refund of that payment that is executed gets a 400 with these fields. */
    public synchronized void refuseNext(String payment, String errorFields) {
        refusals.put(payment, errorFields);
    }

    /** Forgets all idempotency keys, as Stripe may after a day. */
    public synchronized void forgetKeys() {
        keys.clear();
    }

    /** Sets the status of all of this payment's refunds. */
    public synchronized void setStatus(String payment, String status) {
        refunds.replaceAll(refund -> refund.payment().equals(payment) ? refund.as(status) : refund);
    }

    /** Adds a refund as if it had been made in Stripe's dashboard. */
    public synchronized void refundByHand(String payment, long amount) {
        refunds.add(new Refund("re_" + refunds.size(), payment, amount, "{}", "succeeded"));
    }

    /** The JSON of a Stripe event with this id about the payment's last refund. */
    public synchronized String event(String id, String type, String payment) {
        return "{\"id\":\"" + id + "\",\"object\":\"event\",\"type\":\"" + type + "\",\"data\":{\"object\":"
                + json(of(payment).getLast()) + "}}";
    }

    /** The amounts of this payment's refunds that are neither failed nor cancelled, in Stripe's unit. */
    public synchronized List<Long> moved(String payment) {
        return of(payment).stream()
                .skip(released.containsKey(payment) ? 1 : 0)
                .filter(Refund::moved)
                .map(Refund::amount)
                .toList();
    }

    /** The amounts of this payment's failed or cancelled refunds, in Stripe's unit. */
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
            boolean isPost = exchange.getRequestMethod().equals("POST");
            Map<String, String> fields =
                    fields(isPost ? body : exchange.getRequestURI().getRawQuery());
            String path = exchange.getRequestURI().getPath();
            if (isPost) {
                beforeRefund.accept(fields.get("payment_intent"));
            }
            Reply reply = isPost
                    ? refund(exchange.getRequestHeaders().getFirst("Idempotency-Key"), body, fields)
                    : path.endsWith("/refunds") ? list(fields.get("payment_intent")) : one(path);
            runBeforeReply(fields.get("payment_intent"));
            answer(exchange, reply);
        }
    }

    private void serveRead(HttpExchange exchange) throws IOException {
        try (exchange) {
            Map<String, String> fields = fields(exchange.getRequestURI().getRawQuery());
            String path = exchange.getRequestURI().getPath();
            Reply reply = path.endsWith("/disputes")
                    ? disputeList(fields.get("payment_intent"))
                    : intent(path.substring(path.lastIndexOf('/') + 1), fields.get("expand[]"));
            runBeforeReply(path);
            answer(exchange, reply);
        }
    }

    private static void answer(HttpExchange exchange, Reply reply) throws IOException {
        if (reply.status() > 0) {
            byte[] bytes = reply.body().getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Idempotent-Replayed", "" + reply.replayed());
            exchange.sendResponseHeaders(reply.status(), bytes.length);
            exchange.getResponseBody().write(bytes);
        }
    }

    private synchronized Reply intent(String id, String expand) {
        Payment payment = payments.get(id);
        if (payment == null) {
            return error(404, "invalid_request_error", "\"code\":\"resource_missing\"");
        }
        long rest = released.getOrDefault(id, 0L);
        long refunded = rest + moved(id).stream().mapToLong(Long::longValue).sum();
        String charge = """
            {"id":"ch_1","object":"charge","amount":%d,"amount_captured":%d,"amount_refunded":%d,"disputed":%b}\
            """.formatted(
                        payment.captured() + rest,
                        payment.captured(),
                        hidden.containsKey("total of " + id) ? 0 : refunded,
                        disputes.containsKey(id));
        String latest = "latest_charge".equals(expand) ? charge : "\"ch_1\"";
        return new Reply(200, """
            {"id":"%s","object":"payment_intent","amount_received":%d,"currency":"%s",%s"latest_charge":%s}\
            """.formatted(id, payment.captured(), payment.currency(), payment.more(), latest));
    }

    private synchronized Reply disputeList(String id) {
        Payment payment = payments.get(id);
        return new Reply(200, """
            {"object":"list","has_more":false,"data":[{"id":"dp_%1$s","object":"dispute","amount":%2$d,"currency":"%3$s",\
            "created":1700000000,"payment_intent":"%1$s","status":"%4$s"}]}\
            """.formatted(id, payment.captured(), payment.currency(), disputes.get(id)));
    }

    // Runs the action outside the lock, because it may call this server.
    private void runBeforeReply(String payment) {
        Runnable action;
        synchronized (this) {
            action = beforeReply.remove(payment);
        }
        if (action != null) {
            action.run();
        }
    }

    private synchronized Reply refund(String key, String form, Map<String, String> fields) {
        String payment = fields.get("payment_intent");
        Fault fault = faults.getOrDefault(payment, new ArrayDeque<>()).poll();
        if (fault == Fault.REQUEST_IS_LOST) {
            return NO_REPLY;
        }
        if (fault == Fault.TOO_MANY_REQUESTS) {
            return error(429, "invalid_request_error", "\"code\":\"rate_limit\"");
        }
        if (fault == Fault.KEY_IN_USE) {
            return error(409, "idempotency_error", "\"code\":\"idempotency_key_in_use\"");
        }
        Stored stored = keys.get(key);
        if (stored != null && !stored.form().equals(form)) {
            return error(400, "idempotency_error", "\"param\":\"\"");
        }
        if (stored == null) {
            Reply made = make(payment, Long.parseLong(fields.get("amount")), fields);
            Reply first = fault == Fault.ERROR_AFTER_THE_REFUND ? error(500, "api_error", "\"param\":\"\"") : made;
            stored = new Stored(form, first);
            keys.put(key, new Stored(form, new Reply(first.status(), first.body(), true)));
        }
        return switch (fault) {
            case REPLY_IS_LOST -> NO_REPLY;
            case BAD_GATEWAY -> new Reply(502, "<html>Bad Gateway</html>");
            case WRONG_AMOUNT -> new Reply(200, json(of(payment).getLast().plus(1)));
            case null, default -> stored.reply();
        };
    }

    private Reply make(String payment, long amount, Map<String, String> fields) {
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
        return new Reply(200, json(made));
    }

    private synchronized Reply one(String path) {
        String id = path.substring(path.lastIndexOf('/') + 1);
        return refunds.stream()
                .filter(refund -> refund.id().equals(id))
                .findFirst()
                .map(refund -> new Reply(200, json(refund)))
                .orElseGet(() -> error(404, "invalid_request_error", "\"code\":\"resource_missing\""));
    }

    private synchronized Reply list(String payment) {
        boolean hideRefunds = hidden.merge(payment, -1, Integer::sum) >= 0;
        List<String> newestFirst = new ArrayList<>(
                hideRefunds ? List.of() : of(payment).stream().map(this::json).toList());
        Collections.reverse(newestFirst);
        return new Reply(
                200, "{\"object\":\"list\",\"has_more\":false,\"data\":[" + String.join(",", newestFirst) + "]}");
    }

    private String json(Refund refund) {
        return """
            {"id":"%s","object":"refund","amount":%d,"currency":"%s","payment_intent":"%s","charge":"ch_1","metadata":%s,\
            %s"status":"%s"}\
            """.formatted(
                        refund.id(),
                        refund.amount() + overstated.getOrDefault(refund.payment(), 0L),
                        refundCurrencies.getOrDefault(
                                refund.payment(), payments.get(refund.payment()).currency()),
                        refund.payment(),
                        refund.metadata(),
                        refund.status().equals("requires_action") ? ASKS_FOR_BANK_DETAILS : "",
                        refund.status());
    }

    private static Reply error(int status, String type, String more) {
        return new Reply(status, "{\"error\":{\"type\":\"" + type + "\"," + more + "}}");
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
