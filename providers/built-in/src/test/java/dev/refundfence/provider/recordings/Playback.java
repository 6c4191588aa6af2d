package dev.refundfence.provider.recordings;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.refundfence.core.Money;
import dev.refundfence.fake.FakeProvider;
import dev.refundfence.provider.ProviderGateway.ProviderResult;
import dev.refundfence.provider.ProviderType;
import dev.refundfence.provider.SendRequest;
import dev.refundfence.provider.testkit.TestAccount;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** A server that gives one provider's recorded responses. It keeps the score of the provider's adapter, and compares its fake with them. */
final class Playback implements AutoCloseable {

    private record Response(int status, String body, boolean isRecorded) {}

    final FakeProvider fake;

    private final ProviderType type;
    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final Map<String, Response> responses = new ConcurrentHashMap<>();
    private final Map<String, Set<String>> recordedFields = new ConcurrentHashMap<>();
    private final Map<String, Set<String>> given = new ConcurrentHashMap<>();
    private final Map<String, Integer> understood = new TreeMap<>();
    private final List<String> unknown = new ArrayList<>();
    private final List<String> misread = new ArrayList<>();
    private final Set<String> invented = new TreeSet<>();
    private volatile String seller = "";

    Playback(ProviderType type) throws IOException {
        this.type = type;
        this.fake = FakeProvider.start(type.name());
        fake.observeRequestsAndResponses((request, response) ->
                note(given, responseKind(request.method(), request.path(), response.status()), response.body()));
        server.createContext("/", this::serve);
        server.start();
    }

    /** An adapter that calls this server. It has the fake's settings, except for these. */
    TestAccount account(Map<String, String> settings) {
        Map<String, String> all = new HashMap<>(fake.settings());
        all.putAll(settings);
        return new TestAccount(
                type, URI.create("http://127.0.0.1:" + server.getAddress().getPort()), all);
    }

    /** From now on requests for this path get this recorded response. */
    void answer(String path, int status, Object body) {
        responses.put(path, new Response(status, body.toString(), true));
    }

    /** The same for a response that the adapter needs, and of which no recording is known. */
    void assume(String path, Object body) {
        responses.put(path, new Response(200, body.toString(), false));
    }

    /** From now on only a request that names this seller in its header {@code Stripe-Account} gets a response. */
    void requireSeller(String seller) {
        this.seller = seller;
    }

    /** Notes a recorded webhook, for {@link #compareFake}. */
    void noteEvent(String body) {
        note(recordedFields, eventKind(body), body);
    }

    /**
     * Scores one message. Both meanings are in the words of {@link Meanings}.
     *
     * @param recorded what the recording's own fields say
     * @param read what the adapter has made of them
     */
    void judge(String kind, Object source, String recorded, String read) {
        if (read.equals(recorded)) {
            understood.merge(kind, 1, Integer::sum);
        } else {
            (read.startsWith(Meanings.UNKNOWN) ? unknown : misread)
                    .add("%s in %s: says '%s', read as '%s'".formatted(kind, source, recorded, read));
        }
    }

    /**
     * Refunds a payment at the fake, and {@linkplain #compare compares} its messages. Returns the fake's answer to a second refund that
     * exceeds what is left.
     */
    ProviderResult compareFake(String currency, String disputeStatus, String... documented) {
        var account = new TestAccount(type, fake.address(), fake.settings());
        String payment = fake.paymentId(1);
        var captured = new Money(15_000, currency);
        var part = new Money(10_000, currency);
        fake.capture(payment, captured.minor(), currency);
        account.readPayment(payment, captured);
        SendRequest send = account.newSendRequest(payment, part);
        String refund = account.gateway().send(send).outcome().namedRefundId();
        if (refund != null) {
            account.gateway().find(refund);
        }
        ProviderResult excess = account.gateway().send(account.newSendRequest(payment, part));
        account.gateway().send(account.newSendRequest(fake.paymentId(2), part));
        account.readPayment(fake.paymentId(2), captured);
        fake.dispute(payment, disputeStatus);
        account.readPayment(payment, captured);
        compare(documented);
        return excess;
    }

    /**
     * Compares all that the fake has given so far. Of a message that has recordings, it may give only fields that one of them has, with
     * the same type and format of time.
     *
     * @param documented names of fields that the provider documents, and that no recording had a cause to show
     */
    void compare(String... documented) {
        fake.events().forEach(event -> note(given, eventKind(event), event));
        given.keySet().retainAll(recordedFields.keySet());
        assertThat(given).as("the fake's messages that have recordings").isNotEmpty();
        given.forEach((kind, fields) -> fields.stream()
                .filter(field -> !recordedFields.get(kind).contains(field))
                .filter(field -> Stream.of(documented).noneMatch(name -> field.contains("/" + name)))
                .forEach(field -> invented.add(kind + ": " + field)));
    }

    /** Prints the score, and fails unless every message was understood and the fake has invented nothing. */
    @Override
    public void close() {
        server.stop(0);
        fake.close();
        System.out.printf(
                "%s: %s understood, %s needlessly unknown, %s misread; understood were %s%n",
                type.name(),
                understood.values().stream().mapToInt(Integer::intValue).sum(),
                unknown.size(),
                misread.size(),
                understood);
        assertThat(Stream.of(misread, invented, unknown)
                        .flatMap(faults -> faults.stream().limit(20)))
                .as("misread messages, fields that only the fake gives, and needlessly unknown messages")
                .isEmpty();
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            String path = exchange.getRequestURI().getPath();
            Response none = new Response(501, "no recording", false);
            boolean isForSeller = seller.isEmpty()
                    || seller.equals(exchange.getRequestHeaders().getFirst("Stripe-Account"));
            Response response = isForSeller ? responses.getOrDefault(path, none) : none;
            if (response.isRecorded()) {
                note(
                        recordedFields,
                        responseKind(exchange.getRequestMethod(), path, response.status()),
                        response.body());
            }
            byte[] body = response.body().getBytes(UTF_8);
            exchange.sendResponseHeaders(response.status(), body.length);
            exchange.getResponseBody().write(body);
        }
    }

    /** Such as {@code GET /v1/refunds/ID 200}. */
    private static String responseKind(String method, String path, int status) {
        return method + " " + path.replaceAll("/(\\w+_\\w*\\d\\w*|[a-z]{2}_\\w+|[A-Z0-9]{16,})", "/ID") + " " + status;
    }

    private static String eventKind(String body) {
        JsonNode event = Recordings.json(body);
        return "event "
                + event.path("event_type").asText(event.findPath("eventCode").asText());
    }

    private static void note(Map<String, Set<String>> fieldsByKind, String kind, String body) {
        if (body.startsWith("{")) {
            fields("", Recordings.json(body))
                    .forEach(fieldsByKind.computeIfAbsent(kind, any -> ConcurrentHashMap.newKeySet())::add);
        }
    }

    /** Each field with its type, such as {@code /amount/value STRING} or {@code /create_time 0000-00-00T00:00:00Z}. */
    private static Stream<String> fields(String path, JsonNode node) {
        if (node.isObject()) {
            return node.propertyStream().flatMap(field -> fields(path + "/" + field.getKey(), field.getValue()));
        }
        if (node.isArray()) {
            return node.valueStream().flatMap(item -> fields(path, item));
        }
        boolean isTime = node.asText().matches("\\d{4}-\\d\\d-\\d\\dT.*");
        return Stream.of(path + " " + (isTime ? node.asText().replaceAll("\\d", "0") : node.getNodeType()));
    }
}
