package dev.refundfence.fake;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A fake payment provider: a local HTTP server, written from the provider's documentation. It keeps payments, refunds
 * and idempotency keys, sends signed webhooks, and injects faults when a test asks for them. A test against it checks
 * our reading of that documentation, not the real provider. Thread-safe.
 */
public abstract class FakeProvider extends ProviderRecords implements AutoCloseable {

    public static final List<String> PROVIDERS = List.of("stripe", "adyen", "paypal", "mollie");

    /** What goes wrong with one request for a refund. */
    public enum Fault {
        REQUEST_IS_LOST,
        RESPONSE_IS_LOST,
        /** A 500 after the refund was made. The Stripe fake replays this 500 to a retry with the same idempotency key. */
        ERROR_AFTER_THE_REFUND,
        /** A proxy's 502 after the refund was made; a retry with the same idempotency key does not get the 502 again. */
        BAD_GATEWAY,
        /** The response shows one minor unit more than the fake has refunded. */
        WRONG_AMOUNT,
        TOO_MANY_REQUESTS,
        KEY_IN_USE
    }

    /** A way in which the fake departs from the provider's documented behaviour, on every request from then on. */
    public enum ContractViolation {
        REJECTS_CREDENTIALS,
        REFUNDS_A_HUNDREDFOLD,
        IGNORES_KEYS,
        /** Refunds are stored without the metadata and merchant references that their requests had. */
        DROPS_REFERENCES,
        LISTS_NOTHING,
        FINDS_NO_REFUND_BY_ID,
        SIGNS_WRONGLY,
        SENDS_NO_WEBHOOKS
    }

    /** The errors that every provider has, each in its own form. */
    enum CommonError {
        UNAUTHENTICATED,
        RATE_LIMITED,
        KEY_IN_USE,
        KEY_OF_ANOTHER_REQUEST,
        INTERNAL,
        NOT_FOUND
    }

    /**
     * A parsed request for a refund. The idempotency {@code key} and the {@code currency} are empty if the request has none.
     */
    record RefundRequest(String payment, String key, long amount, String currency, Map<String, String> references) {}

    private record StoredResponse(RefundRequest send, Response response, Instant expiresAt) {}

    private static final Duration REDELIVERY_INTERVAL = Duration.ofSeconds(1);

    private final HttpServer server;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Duration idempotencyKeyLifetime;
    private final Map<String, StoredResponse> responsesByKey = new HashMap<>();
    private final Map<String, Deque<Fault>> queuedFaultsByPayment = new HashMap<>();
    private final Map<String, String> initialRefundStatusByPayment = new HashMap<>();
    private final Map<String, Integer> emptyListsLeftByPayment = new HashMap<>();
    private final Set<String> paymentsLackingFunds = new HashSet<>();
    private final Map<String, Runnable> actionsBeforeResponse = new ConcurrentHashMap<>();
    private final Set<ContractViolation> violations = ConcurrentHashMap.newKeySet();
    private final List<String> events = new ArrayList<>();
    private volatile Consumer<String> refundRequestListener = payment -> {};
    private volatile BiConsumer<Request, Response> exchangeListener = (request, response) -> {};
    private @Nullable URI webhookUrl;
    private volatile Predicate<Request> isOverRateLimit = request -> false;
    private volatile Predicate<Request> failsAtGateway = request -> false;

    FakeProvider(StatusNames statusNames, Duration idempotencyKeyLifetime) throws IOException {
        super(statusNames);
        this.idempotencyKeyLifetime = idempotencyKeyLifetime;
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(threads);
    }

    /** Starts the fake of the named provider, such as {@code stripe}. Throws {@link IllegalArgumentException} if there is none. */
    public static FakeProvider start(String name) throws IOException {
        return switch (name) {
            case "stripe" -> new FakeStripe();
            case "adyen" -> new FakeAdyen();
            case "paypal" -> new FakePayPal();
            case "mollie" -> new FakeMollie();
            default -> throw new IllegalArgumentException("there is no fake for " + name + "; there are " + PROVIDERS);
        };
    }

    /**
     * The settings under {@code refunds.providers.<name>} that an adapter needs for this fake, besides
     * {@code base-url}.
     */
    public abstract Map<String, String> settings();

    /** Builds a webhook with {@code event} as its body, and with the provider's signature as of now. It is not sent. */
    public abstract Webhook signedWebhook(String event);

    abstract boolean isAuthenticated(Request request);

    /** Null for a request that does not ask for a refund. */
    abstract @Nullable RefundRequest parseRefundRequest(Request request);

    abstract Response refundOrReject(RefundRequest send);

    abstract Response successResponse(Refund refund);

    /** Answers a request that does not ask for a refund, such as a query for a payment. */
    abstract Response answerQuery(Request request);

    abstract Response error(CommonError rejection);

    /** Whether this response is stored under the request's idempotency key, so that a repeated request gets it again. */
    boolean isKeptForReplay(Response response) {
        return response.status() < 300;
    }

    /** The response to a refund request that repeats an earlier one, idempotency key included. {@code first} is the stored response. */
    Response replay(RefundRequest send, Response first) {
        return new Response(first.status(), first.body(), true);
    }

    /** The response to an authenticated request for an account to which the caller has no access; null for any other request. */
    @Nullable
    Response responseIfForbidden(Request request) {
        return null;
    }

    String contentType() {
        return "application/json";
    }

    /** Starts serving. Each subclass calls it at the end of its constructor, when its fields are initialised. */
    final void startServer() {
        server.createContext("/", this::serve);
        server.start();
    }

    public URI address() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    }

    /**
     * The environment variables that configure this fake as the application's provider {@code name}. They also cut the application's waits
     * between lookups of a refund from minutes and hours to less than a second.
     */
    public Map<String, String> environment(String name) {
        Map<String, String> all = new HashMap<>(settings());
        all.put("base-url", address().toString());
        all.put("requests-per-second", "100");
        all.put("read-timeout", "3s");
        all.put("contract-visibility-delay", "100ms");
        all.put("contract-not-found-times", "1");
        all.put("contract-not-found-span", "0s");
        all.put("contract-polling", "500ms");
        UnaryOperator<String> variable = key ->
                ("refunds-providers-" + name + "-" + key).replace('-', '_').toUpperCase(Locale.ROOT);
        return all.keySet().stream().collect(Collectors.toMap(variable, all::get));
    }

    /** From now on each event is posted to this address as a webhook, and repeated until it is acknowledged. */
    public synchronized void sendWebhooksTo(URI address) {
        webhookUrl = address;
    }

    /** The bodies of all events so far, oldest first, whether or not they were sent. */
    public synchronized List<String> events() {
        return List.copyOf(events);
    }

    /** Queues faults for this payment's next refund requests, one per request. */
    public synchronized void injectFaults(String payment, Fault... next) {
        queuedFaultsByPayment
                .computeIfAbsent(payment, any -> new ArrayDeque<>())
                .addAll(List.of(next));
    }

    public void violate(ContractViolation violation) {
        violations.add(violation);
    }

    /** Sets a listener that receives the payment of each refund request before the request is evaluated. */
    public void beforeRefunding(Consumer<String> listener) {
        refundRequestListener = listener;
    }

    /** From now on, each request for which {@code isOverLimit} is true gets the provider's error for its rate limit. */
    public void rejectAsTooMany(Predicate<Request> isOverLimit) {
        isOverRateLimit = isOverLimit;
    }

    /** From now on, each request for which {@code fails} is true gets a proxy's 502, and is not executed. */
    public void failAtGateway(Predicate<Request> fails) {
        failsAtGateway = fails;
    }

    public void observeRequestsAndResponses(BiConsumer<Request, Response> listener) {
        exchangeListener = listener;
    }

    /**
     * New refunds of this payment start in this status instead of as paid. {@code status} is the provider's name for
     * it.
     */
    public synchronized void setInitialStatus(String payment, String status) {
        initialRefundStatusByPayment.put(payment, status);
    }

    /** The merchant's balance does not cover this payment's refunds, until {@link #topUp}. */
    public synchronized void simulateLowBalance(String payment) {
        paymentsLackingFunds.add(payment);
    }

    /** The balance covers this payment's refunds again. A provider that has queued one of them now pays it. */
    public synchronized void topUp(String payment) {
        paymentsLackingFunds.remove(payment);
        replaceRefunds(
                payment,
                refund -> isQueuedForLackOfFunds(refund)
                        ? changeStatusAndPublishEvent(refund, statusNames.paid())
                        : refund);
    }

    final Refund changeStatusAndPublishEvent(Refund refund, String status) {
        onRefundChanged(refund.withStatus(status));
        return refund.withStatus(status);
    }

    final boolean lacksFunds(RefundRequest send) {
        return paymentsLackingFunds.contains(send.payment());
    }

    boolean isQueuedForLackOfFunds(Refund refund) {
        return false;
    }

    /** The next {@code lists} requests that list this payment's refunds get an empty list. */
    public synchronized void emptyNextRefundLists(String payment, int lists) {
        emptyListsLeftByPayment.put(payment, lists);
    }

    /**
     * Runs the action once, after the next refund request for this payment was executed and before its response is sent.
     * At Stripe, a request that lists the payment's refunds triggers it too.
     */
    public void onceBeforeNextResponse(String payment, Runnable action) {
        actionsBeforeResponse.put(payment, action);
    }

    public synchronized void forgetIdempotencyKeys() {
        responsesByKey.clear();
    }

    final Response createRefund(RefundRequest send) {
        return createRefund(send, initialRefundStatusByPayment.getOrDefault(send.payment(), initialStatus()));
    }

    final Response createRefund(RefundRequest send, String status) {
        long amount = send.amount() * (violates(ContractViolation.REFUNDS_A_HUNDREDFOLD) ? 100 : 1);
        return successResponse(addRefundWithEvent(
                send.payment(),
                amount,
                violates(ContractViolation.DROPS_REFERENCES) ? Map.of() : send.references(),
                status));
    }

    /** The refunds to return to a list request, newest first; none while {@link #emptyNextRefundLists} or {@code LISTS_NOTHING} applies. */
    final List<Refund> listNewestFirstUnlessHidden(String payment) {
        boolean hides = hidesNextList(payment);
        emptyListsLeftByPayment.merge(payment, -1, Integer::sum);
        return hides ? List.of() : refundsOf(payment).reversed();
    }

    final boolean hidesNextList(String payment) {
        return emptyListsLeftByPayment.getOrDefault(payment, 0) > 0 || violates(ContractViolation.LISTS_NOTHING);
    }

    /** The refund to return to a request for this id; always empty under {@link ContractViolation#FINDS_NO_REFUND_BY_ID}. */
    final Optional<Refund> findRefund(String id) {
        return refundById(id).filter(found -> !violates(ContractViolation.FINDS_NO_REFUND_BY_ID));
    }

    final boolean violates(ContractViolation violation) {
        return violations.contains(violation);
    }

    /**
     * Records an event, and sends it as a webhook if a receiver is set. {@code event} builds the body from the event's
     * sequence number.
     */
    final void publishEvent(IntFunction<String> event) {
        String body = event.apply(events.size());
        events.add(body);
        URI address = webhookUrl;
        if (address != null && !violates(ContractViolation.SENDS_NO_WEBHOOKS) && !threads.isShutdown()) {
            threads.execute(() -> deliver(body, address));
        }
    }

    private void deliver(String event, URI address) {
        try {
            while (signedWebhook(event).postTo(client, address) / 100 != 2) {
                Thread.sleep(REDELIVERY_INTERVAL);
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            Request request = Request.of(exchange);
            Response response = answer(request);
            exchangeListener.accept(request, response);
            send(exchange, response);
        }
    }

    final void send(HttpExchange exchange, Response response) throws IOException {
        if (response.status() > 0) {
            byte[] bytes = response.body().getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Content-Type", contentType());
            if (response.replayed()) {
                exchange.getResponseHeaders().set("Idempotent-Replayed", "true");
            }
            exchange.sendResponseHeaders(response.status(), bytes.length);
            exchange.getResponseBody().write(bytes);
        }
    }

    // Listeners run outside the lock, because they may call this server.
    final Response answer(Request request) {
        if (failsAtGateway.test(request)) {
            return Response.BAD_GATEWAY;
        }
        if (!isAuthenticated(request)) {
            return error(CommonError.UNAUTHENTICATED);
        }
        Response forbidden = responseIfForbidden(request);
        if (forbidden != null) {
            return forbidden;
        }
        if (isOverRateLimit.test(request)) {
            return error(CommonError.RATE_LIMITED);
        }
        RefundRequest send = parseRefundRequest(request);
        if (send != null) {
            refundRequestListener.accept(send.payment());
        }
        Response response;
        synchronized (this) {
            response = send == null ? answerQuery(request) : answerRefundRequest(send);
        }
        Runnable action =
                actionsBeforeResponse.remove(send == null ? keyOfActionBeforeResponse(request) : send.payment());
        if (action != null) {
            action.run();
        }
        return response;
    }

    /**
     * The key in {@link #actionsBeforeResponse}, a path or a payment id, of the action that must run before the response to this query is sent.
     */
    String keyOfActionBeforeResponse(Request read) {
        return read.path();
    }

    private Response answerRefundRequest(RefundRequest send) {
        Fault fault = queuedFaultsByPayment
                .getOrDefault(send.payment(), new ArrayDeque<>())
                .poll();
        StoredResponse stored = violates(ContractViolation.IGNORES_KEYS) ? null : responsesByKey.get(send.key());
        if (stored != null && !stored.expiresAt().isAfter(now())) {
            stored = null;
        }
        if (fault == Fault.REQUEST_IS_LOST) {
            return Response.CONNECTION_CLOSED;
        }
        if (fault == Fault.TOO_MANY_REQUESTS || fault == Fault.KEY_IN_USE) {
            return error(fault == Fault.KEY_IN_USE ? CommonError.KEY_IN_USE : CommonError.RATE_LIMITED);
        }
        if (stored != null && !stored.send().equals(send)) {
            return error(CommonError.KEY_OF_ANOTHER_REQUEST);
        }
        Response response = stored == null ? refundAndStoreResponse(send, fault) : replay(send, stored.response());
        return switch (fault) {
            case RESPONSE_IS_LOST -> Response.CONNECTION_CLOSED;
            case BAD_GATEWAY -> Response.BAD_GATEWAY;
            case WRONG_AMOUNT ->
                successResponse(refundsOf(send.payment()).getLast().withAmountRaisedBy(1));
            case null, default -> response;
        };
    }

    private Response refundAndStoreResponse(RefundRequest send, @Nullable Fault fault) {
        Response made = refundOrReject(send);
        Response sent = fault == Fault.ERROR_AFTER_THE_REFUND ? error(CommonError.INTERNAL) : made;
        Response kept = isKeptForReplay(sent) ? sent : made;
        if (isKeptForReplay(kept) && !send.key().isEmpty()) {
            responsesByKey.put(send.key(), new StoredResponse(send, kept, now().plus(idempotencyKeyLifetime)));
        }
        return sent;
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
        client.shutdownNow();
    }
}
