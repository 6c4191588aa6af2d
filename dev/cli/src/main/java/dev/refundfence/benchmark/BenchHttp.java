package dev.refundfence.benchmark;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.refundfence.signature.Signable;
import dev.refundfence.signature.Signer;
import dev.refundfence.signature.SigningSecret;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The benchmark's HTTP plumbing: a client that signs its requests, and a small server for the fake provider and the baseline designs. */
final class BenchHttp {
    static final String CALLER = "shop";
    static final String JSON_TYPE = "application/json";
    static final JsonMapper JSON = JsonMapper.shared();

    private static final int RETRY_MILLIS = 50;

    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Signer signer;
    private final Duration timeout;

    interface Route {
        void handle(HttpExchange exchange) throws Exception;
    }

    BenchHttp(String secret, Duration timeout) {
        this.signer = new Signer(CALLER, SigningSecret.of(secret));
        this.timeout = timeout;
    }

    /** Sends one signed POST without retries. Throws unless the status is 201. */
    String postExpectingCreated(String url, String key, String json) throws IOException, InterruptedException {
        HttpResponse<String> answer = sendSigned("POST", url, key, JSON_TYPE, json);
        if (answer.statusCode() != 201) {
            throw new IOException(url + " returned " + answer.statusCode() + " " + answer.body() + " for " + key);
        }
        return answer.body();
    }

    /** Sends a signed request, and repeats it after each 429 or 503, as a real client would. Throws unless it then succeeds. */
    JsonNode call(String method, String url, @Nullable String key, String contentType, String text) throws Exception {
        AtomicReference<String> responseBody = new AtomicReference<>();
        Wait.until(method + " " + url + " is accepted", RETRY_MILLIS, () -> {
            HttpResponse<String> response = sendSigned(method, url, key, contentType, text);
            responseBody.set(response.body());
            return switch (response.statusCode()) {
                case 200, 201 -> true;
                case 429, 503 -> false;
                default -> throw new IOException(url + " returned " + response.statusCode() + " " + response.body());
            };
        });
        return JSON.readTree(responseBody.get());
    }

    /** {@code key} is the idempotency key, if the request needs one. {@code text} is the body, which is empty for a GET. */
    private HttpResponse<String> sendSigned(
            String method, String url, @Nullable String key, String contentType, String text)
            throws IOException, InterruptedException {
        URI address = URI.create(url);
        byte[] body = text.getBytes(StandardCharsets.UTF_8);
        HttpRequest.Builder request =
                HttpRequest.newBuilder(address).method(method, HttpRequest.BodyPublishers.ofByteArray(body));
        if (body.length > 0) {
            request.header("Content-Type", contentType);
        }
        if (key != null) {
            request.header("Idempotency-Key", key);
        }
        signer.sign(Signable.of(method, address, body, key)).forEach(request::header);
        return client.send(request.timeout(timeout).build(), HttpResponse.BodyHandlers.ofString());
    }

    static String url(int port) {
        return "http://127.0.0.1:" + port;
    }

    /** Serves until this JVM ends. */
    static void serve(int port, Route route) throws IOException {
        // Turns Nagle's algorithm off, which would make each response wait 40 ms for a TCP acknowledgement.
        System.setProperty("sun.net.httpserver.nodelay", "true");
        // Only clients close idle connections, so that no request meets one that is just being closed.
        System.setProperty("sun.net.httpserver.idleInterval", "3600");
        System.setProperty("sun.net.httpserver.maxIdleConnections", "10000");
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 1000);
        server.setExecutor(Executors.newCachedThreadPool());
        server.createContext("/", exchange -> {
            try {
                route.handle(exchange);
            } catch (Exception e) {
                // The JDK's HTTP server does not log a handler's exception itself.
                System.getLogger("http").log(System.Logger.Level.ERROR, "failed: " + exchange.getRequestURI(), e);
                exchange.close();
            }
        });
        server.start();
    }

    static void respond(HttpExchange exchange, int status, String json) throws IOException {
        byte[] body = json.getBytes(StandardCharsets.UTF_8);
        try (exchange) {
            exchange.getResponseHeaders().set("Content-Type", JSON_TYPE);
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
        }
    }
}
