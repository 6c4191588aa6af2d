package dev.refundfence.app.cli;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.refundfence.signature.Signable;
import dev.refundfence.signature.SignatureVerifier;
import dev.refundfence.signature.SigningSecret;
import dev.refundfence.signature.Verdict;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The documented intake without a database. It accepts only fresh signatures, and stores each key once.
 */
final class FakeIntake implements AutoCloseable {

    static final String CLIENT = "shop";
    static final String SECRET = "a secret for tests, longer than 32 bytes";

    private static final JsonMapper JSON = JsonMapper.shared();

    record Reply(int status, Map<String, Object> body) {}

    private final HttpServer server;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final SignatureVerifier verifier =
            new SignatureVerifier(Map.of(CLIENT, List.of(SigningSecret.of(SECRET))), Duration.ofMinutes(5));
    private final Set<String> nonces = ConcurrentHashMap.newKeySet();
    private final Map<String, JsonNode> taken = new ConcurrentHashMap<>();

    private FakeIntake(HttpServer server) {
        this.server = server;
        server.setExecutor(threads);
        server.createContext("/", this::answer);
        server.start();
    }

    static FakeIntake start() throws IOException {
        return new FakeIntake(HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0));
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    private void answer(HttpExchange exchange) throws IOException {
        byte[] body = exchange.getRequestBody().readAllBytes();
        String key = exchange.getRequestHeaders().getFirst("Idempotency-Key");
        Signable signable = new Signable(
                exchange.getRequestMethod(),
                exchange.getRequestURI().getRawPath(),
                exchange.getRequestURI().getRawQuery(),
                exchange.getRequestHeaders().getFirst("Content-Digest"),
                key);
        SignatureVerifier.Headers signature = new SignatureVerifier.Headers(
                exchange.getRequestHeaders().getFirst("Signature-Input"),
                exchange.getRequestHeaders().getFirst("Signature"));
        switch (verifier.verify(signable, signature, body, Instant.now())) {
            case Verdict.Refused refused ->
                say(exchange, problem(401, refused.why().code()));
            case Verdict.Verified verified
            when !nonces.add(verified.nonce()) -> say(exchange, problem(401, "replayed_request"));
            case Verdict.Verified verified -> known(exchange, key, body);
        }
    }

    private void known(HttpExchange exchange, String key, byte[] body) throws IOException {
        String path = exchange.getRequestURI().getPath();
        if (exchange.getRequestMethod().equals("GET")) {
            say(exchange, look(path, exchange.getRequestURI().getQuery()));
            return;
        }
        boolean isRepeat = taken.putIfAbsent(key, JSON.readTree(body)) != null;
        say(
                exchange,
                new Reply(isRepeat ? 200 : 201, Map.of("operation_key", key, "state", "ready", "replayed", isRepeat)));
    }

    /** One refund by its key, a history, or a list in pages of two. */
    private Reply look(String path, String query) {
        if (path.equals("/v1/refunds")) {
            List<String> keys = taken.keySet().stream().sorted().toList();
            int from = query.contains("cursor=") ? Integer.parseInt(query.replaceFirst(".*cursor=", "")) : 0;
            List<Map<String, String>> page = keys.stream()
                    .skip(from)
                    .limit(2)
                    .map(key -> Map.of("operation_key", key, "state", "ready"))
                    .toList();
            Map<String, Object> answer = new HashMap<>(Map.of("items", page));
            answer.put("next_cursor", from + 2 < keys.size() ? "" + (from + 2) : null);
            return new Reply(200, answer);
        }
        String key = path.replaceFirst("/v1/refunds/([^/]+).*", "$1");
        if (!taken.containsKey(key)) {
            return problem(404, "not_found");
        }
        return path.endsWith("/history")
                ? new Reply(200, Map.of("transitions", List.of(Map.of("to_state", "ready", "cause", "accepted"))))
                : new Reply(200, refund(key));
    }

    private Map<String, Object> refund(String key) {
        Map<String, Object> refund = new HashMap<>(Map.of("operation_key", key, "state", "ready"));
        taken.get(key).forEachEntry(refund::put);
        return refund;
    }

    private static Reply problem(int status, String code) {
        return new Reply(status, Map.of("status", status, "code", code, "detail", "as the test wants it"));
    }

    private static void say(HttpExchange exchange, Reply reply) throws IOException {
        byte[] body = JSON.writeValueAsString(reply.body()).getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        exchange.sendResponseHeaders(reply.status(), body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
