package dev.refundfence.client;

import com.fasterxml.jackson.jr.ob.JSON;
import dev.refundfence.core.Caller;
import dev.refundfence.core.EarlierRefund;
import dev.refundfence.core.Money;
import dev.refundfence.core.PaymentIds;
import dev.refundfence.signature.Signable;
import dev.refundfence.signature.Signer;
import dev.refundfence.signature.SigningSecret;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A {@link RefundClient} that uses the signed HTTP API (docs/how-to/http-api.md). After a network error, a server error or a rate limit, a
 * call is retried until the timeout, with the same idempotency key and a new signature. Each request includes the thread's
 * {@link TraceParent}. Thread-safe; create one client and share it.
 */
public final class HttpRefundClient implements RefundClient {

    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);
    private static final long FIRST_BACKOFF_MILLIS = 100;
    private static final long MAX_BACKOFF_MILLIS = 5_000;
    private static final String REFUNDS_PATH = "/v1/refunds";

    private final HttpClient http;
    private final URI address;
    private final String caller;
    private final Signer signer;
    private final Duration timeout;

    /** Creates a client with a timeout of 30 seconds for each call, retries included. */
    public HttpRefundClient(URI address, String caller, String secret) {
        this(address, caller, secret, DEFAULT_TIMEOUT, HttpClient.newHttpClient());
    }

    /**
     * Creates a client, without contacting the service.
     *
     * @param address the URL of Refund Fence, such as {@code https://refunds.example} or {@code https://tools.example/refunds}
     * @param caller the caller's name in the service's settings
     * @param secret one of {@code refunds.callers.<caller>.secrets}; it is never sent
     * @param timeout the time limit for one call, including retries
     * @param http the HTTP client to use, for example with your own proxy or certificates
     * @throws IllegalArgumentException if the address, the caller's name or the secret is malformed
     */
    public HttpRefundClient(URI address, String caller, String secret, Duration timeout, HttpClient http) {
        if (!address.toString().matches("https?://[^/?#@]+(/[\\w.~-]+)*/?") || address.getHost() == null) {
            throw new IllegalArgumentException(
                    "the address must look like https://host:port or https://host/path, without a user or a query");
        }
        this.address = address;
        this.caller = new Caller(caller).value();
        this.signer = new Signer(caller, SigningSecret.of(secret));
        this.timeout = timeout;
        this.http = http;
    }

    @Override
    public Registration register(NewPayment payment) {
        String path = "/v1/payments/" + PaymentIds.toPathSegment(payment.paymentId());
        Response response = call("PUT", path, null, toJson(paymentBody(payment)));
        if (response.isSuccessFor("payment_id", payment.paymentId())) {
            return response.status() == 201 ? new Registration.Registered() : new Registration.AlreadyRegistered();
        }
        return Registration.fromErrorCode(response.requireRejectionCode(), response.detail());
    }

    private static Map<String, @Nullable Object> paymentBody(NewPayment payment) {
        Map<String, @Nullable Object> body = new LinkedHashMap<>();
        body.put("provider", payment.provider());
        body.put("provider_account", payment.providerAccount());
        body.put("provider_payment_id", payment.providerPaymentId());
        body.put("seller", payment.seller());
        if (payment.captured() != null) {
            body.put("captured_minor", payment.captured().minor());
            body.put("currency", payment.captured().currency());
        }
        body.put(
                "earlier_refunds",
                payment.earlierRefunds().stream()
                        .map(HttpRefundClient::earlierRefundBody)
                        .toList());
        return body;
    }

    private static Map<String, @Nullable Object> earlierRefundBody(EarlierRefund refund) {
        Map<String, @Nullable Object> entry = new LinkedHashMap<>();
        entry.put("amount_minor", refund.amountMinor());
        entry.put("refunded_at", Objects.toString(refund.refundedAt(), null));
        entry.put("provider_refund_id", refund.providerRefundId());
        entry.put("operation_key", refund.operationKey());
        entry.put("paid_another_way", refund.paidAnotherWay());
        return entry;
    }

    @Override
    public Acceptance request(NewRefund refund) {
        return toAcceptance(refund, post(refund, Duration.ZERO));
    }

    /**
     * Requests the refund and waits in the same HTTP request, using {@code Prefer: wait}. Returns after the provider's first response, even
     * if that is {@code pending}. Returns immediately while sends are paused. The wait is rounded up to whole seconds, and capped by the
     * server's {@code refunds.max-wait}.
     */
    @Override
    public RefundOutcome requestAndWait(NewRefund refund, Duration atMost) {
        Response response = post(refund, atMost.isNegative() ? Duration.ZERO : atMost);
        Acceptance acceptance = toAcceptance(refund, response);
        try {
            return new RefundOutcome(acceptance, acceptance.isAccepted() ? Refund.fromJson(response.body()) : null);
        } catch (IllegalArgumentException unreadable) {
            return new RefundOutcome(acceptance, null);
        }
    }

    private Response post(NewRefund refund, Duration wait) {
        Map<String, @Nullable Object> body = new LinkedHashMap<>();
        body.put("payment_id", refund.paymentId());
        body.put("payment", refund.payment() == null ? null : paymentBody(refund.payment()));
        body.put("amount_minor", refund.all() ? null : refund.amount().minor());
        body.put("all", refund.all() ? true : null);
        body.put("seen_refundable_minor", refund.seenRefundableMinor());
        body.put("currency", refund.amount().currency());
        body.put("reason", refund.reason());
        body.put("metadata", refund.metadata());
        body.put("provider_fields", refund.providerFields().isEmpty() ? null : refund.providerFields());
        body.put("bulk", refund.bulk());
        byte[] json = toJson(body);
        long endOfWait = System.nanoTime() + wait.toNanos();
        // A retry requests only the remaining wait time, so that the server responds before this client times out.
        return call(
                () -> withPreferWait(signedRequest("POST", REFUNDS_PATH, refund.key(), json), endOfWait),
                timeout.plus(wait));
    }

    private static HttpRequest withPreferWait(HttpRequest request, long untilNanos) {
        long seconds = (long) Math.ceil((untilNanos - System.nanoTime()) / 1e9);
        return seconds <= 0
                ? request
                : HttpRequest.newBuilder(request, (name, value) -> true)
                        .header("Prefer", "wait=" + seconds)
                        .build();
    }

    private static Acceptance toAcceptance(NewRefund refund, Response response) {
        if (response.isSuccessFor("operation_key", refund.key())) {
            return response.status() == 201 ? new Acceptance.Accepted() : new Acceptance.AlreadyAccepted();
        }
        String code = response.requireRejectionCode();
        Money refundable = JsonFields.parse(response.body())
                .optionalMoney("refundable_minor", refund.amount().currency());
        return Acceptance.fromErrorCode(code, response.detail(), refundable);
    }

    @Override
    public Optional<Refund> status(String key) {
        JsonFields.requireValidId("key", key);
        Response response = call("GET", REFUNDS_PATH + "/" + key, null, new byte[0]);
        if (response.isMissingResource()) {
            return Optional.empty();
        }
        if (!response.isSuccessFor("operation_key", key)) {
            throw response.toNoResponseException();
        }
        try {
            return Optional.of(Refund.fromJson(response.body()));
        } catch (IllegalArgumentException unreadable) {
            throw new NoResponseException("could not parse the refund: " + unreadable.getMessage(), unreadable);
        }
    }

    @Override
    public OutcomePage outcomes(@Nullable String cursor) {
        String query = cursor == null ? "" : "?cursor=" + URLEncoder.encode(cursor, StandardCharsets.UTF_8);
        Response response = call("GET", "/v1/outcomes" + query, null, new byte[0]);
        if (response.status() != 200) {
            throw response.toNoResponseException();
        }
        try {
            return OutcomePage.fromJson(response.body());
        } catch (IllegalArgumentException unreadable) {
            throw new NoResponseException("could not parse the outcomes: " + unreadable.getMessage(), unreadable);
        }
    }

    @Override
    public Cancellation cancel(String key) {
        JsonFields.requireValidId("key", key);
        Response response = call("POST", REFUNDS_PATH + "/" + key + "/cancel", null, new byte[0]);
        if (response.isSuccessFor("operation_key", key)) {
            return Cancellation.CANCELLED;
        }
        return switch (response.errorCode()) {
            case "already_sent" -> Cancellation.ALREADY_SENT;
            case "already_closed" -> Cancellation.ALREADY_CLOSED;
            case "in_progress" -> Cancellation.IN_PROGRESS;

            default -> throw response.toNoResponseException();
        };
    }

    private Response call(String method, String path, @Nullable String key, byte[] body) {
        return call(() -> signedRequest(method, path, key, body), timeout);
    }

    /**
     * Sends a request, and retries it until the timeout. Each attempt gets a new request from the supplier, because the server accepts a
     * signature only once.
     */
    private Response call(Supplier<HttpRequest> request, Duration timeout) {
        long end = System.nanoTime() + timeout.toNanos();
        try {
            for (long backoff = FIRST_BACKOFF_MILLIS; ; backoff = Math.min(2 * backoff, MAX_BACKOFF_MILLIS)) {
                NoResponseException failure;
                long wait = backoff;
                try {
                    Response response = sendOnce(request.get(), end - System.nanoTime());
                    if (response.errorCode().startsWith("signature_")) {
                        throw new CredentialsRejectedException(caller, response.errorCode() + ": " + response.detail());
                    }
                    if (!response.isRetryable()) {
                        return response;
                    }
                    failure = response.toNoResponseException();
                    wait = Math.max(backoff, TimeUnit.SECONDS.toMillis(response.retryAfterSeconds()));
                } catch (ExecutionException | TimeoutException e) {
                    failure = new NoResponseException(
                            "no response from " + address + " (" + Objects.requireNonNullElse(e.getCause(), e) + ")",
                            e);
                }
                if (TimeUnit.MILLISECONDS.toNanos(wait) >= end - System.nanoTime()) {
                    throw failure;
                }
                TimeUnit.MILLISECONDS.sleep(wait);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new NoResponseException("interrupted", e);
        }
    }

    private HttpRequest signedRequest(String method, String path, @Nullable String key, byte[] body) {
        URI uri = URI.create(address.toString().replaceFirst("/$", "") + path);
        HttpRequest.Builder request = HttpRequest.newBuilder(uri)
                .version(HttpClient.Version.HTTP_1_1)
                .method(method, HttpRequest.BodyPublishers.ofByteArray(body));
        if (body.length > 0) {
            request.header("Content-Type", "application/json");
        }
        if (key != null) {
            request.header("Idempotency-Key", key);
        }
        String traceParent = TraceParent.current();
        if (traceParent != null) {
            request.header(TraceParent.HEADER, traceParent);
        }
        signer.sign(Signable.of(method, uri, body, key)).forEach(request::header);
        return request.build();
    }

    // Wait on a future, because HttpRequest.timeout covers only the response headers, not a body that stalls.
    private Response sendOnce(HttpRequest request, long nanos)
            throws ExecutionException, TimeoutException, InterruptedException {
        CompletableFuture<HttpResponse<String>> sent = http.sendAsync(request, HttpResponse.BodyHandlers.ofString());
        try {
            HttpResponse<String> response = sent.get(nanos, TimeUnit.NANOSECONDS);
            String retryAfter = response.headers().firstValue("Retry-After").orElse("");
            return new Response(
                    address,
                    response.statusCode(),
                    response.body(),
                    retryAfter.matches("\\d{1,6}") ? Long.parseLong(retryAfter) : 0);
        } finally {
            sent.cancel(true);
        }
    }

    /** Serializes a request's body, without the fields that are null. */
    private static byte[] toJson(Map<String, @Nullable Object> body) {
        try {
            return JSON.std.asBytes(body);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * An HTTP response. It may come from a proxy, so the status code alone is not trusted. Only a JSON body with the expected fields counts
     * as a response from Refund Fence.
     */
    private record Response(URI address, int status, String body, long retryAfterSeconds) {

        boolean isSuccessFor(String idField, String expectedId) {
            return (status == 200 || status == 201) && textFieldOrEmpty(idField).equals(expectedId);
        }

        // replayed_request is retried, because the JDK's client may have sent the signed request twice.
        // provider_unavailable is not retried, so that an outage of one payment provider does not block the caller's
        // threads.
        boolean isRetryable() {
            return (status >= 500 && !errorCode().equals("provider_unavailable"))
                    || status == 429
                    || errorCode().equals("replayed_request");
        }

        /** The error code; empty if this is not an error response from Refund Fence. */
        String errorCode() {
            return status >= 400 ? textFieldOrEmpty("code") : "";
        }

        boolean isMissingResource() {
            return errorCode().equals("not_found")
                    && !textFieldOrEmpty("missing").equals("endpoint");
        }

        String requireRejectionCode() {
            if (errorCode().isEmpty() || errorCode().equals("not_found")) {
                throw toNoResponseException();
            }
            return errorCode();
        }

        String detail() {
            return textFieldOrEmpty("detail");
        }

        NoResponseException toNoResponseException() {
            String problem = errorCode().isEmpty() ? ", not from Refund Fence" : " " + errorCode() + ": " + detail();
            // A proxy's 5xx usually means an outage, not a wrong address.
            boolean mayBeWrongAddress =
                    errorCode().isEmpty() ? status < 500 : errorCode().equals("not_found");
            String advice = ". Check that " + address
                    + " is the address of Refund Fence, without /v1 (in Spring Boot: refund-fence.url)";
            return new NoResponseException("HTTP " + status + problem + (mayBeWrongAddress ? advice : ""), null);
        }

        private String textFieldOrEmpty(String name) {
            try {
                return Objects.requireNonNullElse(JsonFields.parse(body).optionalText(name), "");
            } catch (IllegalArgumentException notJson) {
                return "";
            }
        }
    }
}
