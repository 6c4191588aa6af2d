package dev.refundfence.provider.stripe;

import com.stripe.StripeClient;
import com.stripe.exception.ApiConnectionException;
import com.stripe.exception.StripeException;
import com.stripe.net.ApiResource.RequestMethod;
import com.stripe.net.HttpClient;
import com.stripe.net.RawRequestOptions;
import com.stripe.net.StripeResponse;
import dev.refundfence.provider.HttpResult;
import dev.refundfence.provider.SingleAttemptHttpClient;
import java.net.URI;
import java.net.http.HttpRequest;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Stripe's library over our own wire. The library makes the request; {@link SingleAttemptHttpClient} sends it, at most once. The client for HTTP that the
 * library would use repeats a POST whose connection closed without an answer, and no setting of the library stops that.
 */
final class StripeWire {

    /** Far above a page of a hundred refunds with their metadata. */
    private static final int MAX_BODY_BYTES = 2 * 1024 * 1024;

    private final StripeClient stripe;

    StripeWire(StripeSettings settings) {
        SingleAttemptHttpClient wire =
                new SingleAttemptHttpClient(settings.connectTimeout(), settings.readTimeout(), MAX_BODY_BYTES);
        stripe = StripeClient.builder()
                .setApiBase(settings.baseUrl().toString())
                .setApiKey(settings.apiKey())
                // It would find no reason to repeat what OneTry tells it. This says it once more, in its own words.
                .setMaxNetworkRetries(0)
                .setHttpClient(new OneTry(wire))
                .build();
    }

    HttpResult post(String path, StripeRequest request, String idempotencyKey) {
        return exchange(
                RequestMethod.POST,
                path,
                request.form(),
                RawRequestOptions.builder()
                        .setIdempotencyKey(idempotencyKey)
                        .setAdditionalHeaders(Map.of("Stripe-Version", request.version())));
    }

    HttpResult get(String path) {
        return exchange(RequestMethod.GET, path, "", RawRequestOptions.builder());
    }

    private HttpResult exchange(
            RequestMethod method, String path, String body, RawRequestOptions.RawRequestOptionsBuilder options) {
        try {
            stripe.rawRequest(method, path, body, options.build());
        } catch (Told told) {
            return told.answer;
        } catch (StripeException unsent) {
            throw new IllegalStateException("the library did not make the request " + method + " " + path, unsent);
        }
        throw new IllegalStateException("the library got an answer that nobody gave it");
    }

    /**
     * Carries every answer past the library. It would read errors in its own way, and fail on what is no error of Stripe's: a page of a proxy,
     * or nothing at all.
     */
    private static final class Told extends ApiConnectionException {

        private static final long serialVersionUID = 1L;

        private final transient HttpResult answer;

        Told(HttpResult answer) {
            super("answered");
            this.answer = answer;
        }
    }

    /** The library's client for HTTP, of which it asks one request. */
    private static final class OneTry extends HttpClient {

        // It tells how long the request before took, and with it which one that was.
        private static final Set<String> NOT_SENT = Set.of("x-stripe-client-telemetry");

        private final SingleAttemptHttpClient wire;

        OneTry(SingleAttemptHttpClient wire) {
            this.wire = wire;
        }

        @Override
        public StripeResponse request(com.stripe.net.StripeRequest request) throws StripeException {
            HttpRequest.Builder http =
                    HttpRequest.newBuilder(URI.create(request.url().toString())).header("User-Agent", "refund-fence");
            request.headers().map().forEach((name, values) -> {
                if (!NOT_SENT.contains(name.toLowerCase(Locale.ROOT))) {
                    values.forEach(value -> http.header(name, value));
                }
            });
            byte[] body = {};
            if (request.content() != null) {
                http.header("Content-Type", request.content().contentType());
                body = request.content().byteArrayContent();
            }
            throw new Told(wire.exchange(http, request.method().name(), body));
        }
    }
}
