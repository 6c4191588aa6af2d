package dev.refundfence.app.intake;

import dev.refundfence.signature.Signable;
import dev.refundfence.signature.Signer;
import dev.refundfence.signature.SigningSecret;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A caller's HTTP client. It signs each request. */
public record IntakeClient(String url, String caller, String secret) {

    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /** An HTTP response. */
    public record Response(int status, JsonNode body, HttpResponse<String> raw) {

        /** {@code 409 in_progress}, or {@code 201 ready}. */
        public String brief() {
            return status + " " + text(body.has("code") ? "code" : "state");
        }

        public String location() {
            return raw.headers().firstValue("Location").orElseThrow();
        }

        public String text(String field) {
            return body.path(field).asString("");
        }
    }

    public Response refund(String key, String payment, long minor) {
        return post("/v1/refunds", key, refundBody(payment, minor, "TWD"));
    }

    /** Retries up to three times while all connections are in use, or the caller's share of them. Any other 503 is returned. */
    public static Response despiteOverload(Supplier<Response> request) {
        Response response = request.get();
        for (int again = 0;
                again < 3
                        && (response.text("code").equals("too_many_concurrent_requests")
                                || response.text("detail").startsWith("all database connections are in use"));
                again++) {
            System.out.println("asking again after " + response.raw().body());
            response = request.get();
        }
        return response;
    }

    public static String refundBody(String payment, long minor, String currency) {
        return "{\"payment_id\":\"%s\",\"amount_minor\":%d,\"currency\":\"%s\"}".formatted(payment, minor, currency);
    }

    /** Registers a payment in TWD at the ledger. */
    public Response pay(String payment, long minor) {
        return put("/v1/payments/" + payment, paymentBody("w/" + payment, minor));
    }

    static String paymentBody(String at, long minor) {
        return "{\"provider\":\"ledger\",\"provider_payment_id\":\"%s\",\"captured_minor\":%d,\"currency\":\"TWD\"}"
                .formatted(at, minor);
    }

    public Response get(String path) {
        return send(signed("GET", path, null, ""));
    }

    public Response put(String path, String body) {
        return send(signed("PUT", path, null, body));
    }

    public Response post(String path, String key, String body) {
        return send(signed("POST", path, key, body));
    }

    /** A request that the test may tamper with. {@code key}: null for none; {@code body}: empty for none. */
    public HttpRequest.Builder signed(String method, String path, String key, String body) {
        URI address = URI.create(url + path);
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        HttpRequest.Builder request = HttpRequest.newBuilder(address).method(method, BodyPublishers.ofByteArray(bytes));
        new Signer(caller, SigningSecret.of(secret))
                .sign(Signable.of(method, address, bytes, key))
                .forEach(request::header);
        if (!body.isEmpty()) {
            request.header("Content-Type", "application/json");
        }
        return key == null ? request : request.header("Idempotency-Key", key);
    }

    public static Response send(HttpRequest.Builder request) {
        try {
            HttpResponse<String> answer = HTTP.send(request.build(), BodyHandlers.ofString());
            String text = answer.body().isEmpty() ? "{}" : answer.body();
            return new Response(answer.statusCode(), JsonMapper.shared().readTree(text), answer);
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        } catch (InterruptedException stopped) {
            throw new IllegalStateException(stopped);
        }
    }
}
