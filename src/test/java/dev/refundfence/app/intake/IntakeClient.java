package dev.refundfence.app.intake;

import dev.refundfence.app.support.Http;
import dev.refundfence.app.support.Http.Response;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.services.Instance;
import dev.refundfence.services.Stack;
import dev.refundfence.signature.Signable;
import dev.refundfence.signature.Signer;
import dev.refundfence.signature.SigningSecret;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;

/** A caller's HTTP client. It signs each request. */
public record IntakeClient(String url, String caller, String secret) {

    /** The stack's own caller. */
    public static IntakeClient of(Stack stack) {
        return of(stack, stack.caller().caller());
    }

    /** The stack's own caller, or one of the others that {@link SharedStack} has. */
    public static IntakeClient of(Stack stack, String caller) {
        String secret = caller.equals(stack.caller().caller()) ? stack.caller().secret() : SharedStack.SECRET + caller;
        return new IntakeClient(stack.applicationUrl(), caller, secret);
    }

    /** The same caller at another instance. */
    public IntakeClient at(Instance instance) {
        return new IntakeClient(instance.url(), caller, secret);
    }

    public Response refund(String key, String payment, long minor) {
        return refund(key, payment, minor, "TWD");
    }

    public Response refund(String key, String payment, long minor, String currency) {
        return post("/v1/refunds", key, refundBody(payment, minor, currency));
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
        return paymentBody("ledger", at, minor, "TWD");
    }

    private static String paymentBody(String provider, String at, long minor, String currency) {
        return """
        {"provider":"%s","provider_payment_id":"%s","captured_minor":%d,"currency":"%s"}""".formatted(provider, at, minor, currency);
    }

    /** Registers a payment. {@code at} is its id at the provider. */
    public Response register(String payment, String provider, String at, long minor, String currency) {
        return put("/v1/payments/" + payment, paymentBody(provider, at, minor, currency));
    }

    public Response markDisputed(String payment, boolean disputed) {
        return post("/v1/payments/" + payment + "/dispute", null, "{\"disputed\":" + disputed + "}");
    }

    public Response upload(String path, String csv) {
        return Http.send(signed("POST", path, null, csv).setHeader("Content-Type", "text/csv"));
    }

    public Response get(String path) {
        return Http.send(signed("GET", path, null, ""));
    }

    public Response put(String path, String body) {
        return Http.send(signed("PUT", path, null, body));
    }

    public Response post(String path, String key, String body) {
        return Http.send(signed("POST", path, key, body));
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
}
