package dev.refundfence.provider.paypal;

import dev.refundfence.provider.HttpResult;
import dev.refundfence.provider.HttpResult.Replied;
import dev.refundfence.provider.Json;
import dev.refundfence.provider.ProviderSettings;
import dev.refundfence.provider.SingleAttemptHttpClient;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Makes requests to PayPal's API with an OAuth access token, which it keeps and renews. Thread-safe. */
final class PayPalApi {

    /** Far larger than an order with all its items and refunds. */
    static final int MAX_BODY_BYTES = 1024 * 1024;

    /**
     * A token is renewed this long before it expires, but not before half its life. That keeps it valid for {@link #post}, which does not
     * renew it.
     */
    private static final Duration RENEWAL_MARGIN = Duration.ofMinutes(10);

    private final ProviderSettings settings;
    private final SingleAttemptHttpClient http;
    private final AtomicReference<@Nullable Token> token = new AtomicReference<>();

    /** {@code renewAtNanos} is a value of {@link System#nanoTime}. */
    private record Token(String value, long renewAtNanos) {}

    PayPalApi(ProviderSettings settings, SingleAttemptHttpClient http) {
        this.settings = settings;
        this.http = http;
    }

    /** Makes a GET request, after renewing the token if that is due. If the renewal fails, returns that failure. */
    HttpResult get(String path) {
        HttpResult failure = renewTokenIfDue();
        return failure == null ? exchangeWithToken(settings.request(path), "GET", "") : failure;
    }

    /**
     * Posts a refund with the cached access token, which the preceding GET of the payment has renewed, so that no token request delays it.
     * Without a token, the refund is not sent, and a token is fetched for the next try.
     */
    HttpResult post(HttpRequest.Builder request, String body) {
        if (token.get() != null) {
            return exchangeWithToken(request, "POST", body);
        }
        return renewTokenIfDue() instanceof HttpResult.NeverSent unreachable
                ? unreachable
                : new HttpResult.NeverSent("no_access_token");
    }

    /**
     * Fetches an access token if there is none or it is due for renewal. Returns null if a usable token is then held, else the failure.
     * Concurrent threads each fetch a token, which PayPal allows, so that none waits for another.
     */
    @Nullable
    HttpResult renewTokenIfDue() {
        Token held = token.get();
        long now = System.nanoTime();
        if (held != null && now - held.renewAtNanos() < 0) {
            return null;
        }
        byte[] login = bytes(settings.get("client-id") + ":" + settings.get("client-secret"));
        HttpResult result = http.exchange(
                settings.request("/v1/oauth2/token")
                        .header("Authorization", "Basic " + Base64.getEncoder().encodeToString(login))
                        .header("Content-Type", "application/x-www-form-urlencoded"),
                "POST",
                bytes("grant_type=client_credentials"));
        if (!(result instanceof Replied response)) {
            return result;
        }
        // Return the token request's response only if PayPal has rejected our credentials or rate. The caller would
        // mistake any other error for the response to its own request.
        if (response.status() != 200) {
            return PayPalResponses.rejectionBeforeProcessing(response) == null
                    ? new HttpResult.NeverSent("token_http_" + response.status())
                    : response;
        }
        Json body = Json.parse(response.body());
        Long seconds = body.number("expires_in");
        if (seconds == null || !body.string("access_token").matches("[!-~]{1,4000}")) {
            return new HttpResult.NeverSent("token_unreadable");
        }
        Duration life =
                Duration.ofSeconds(Math.clamp(seconds, 0, Duration.ofDays(1).toSeconds()));
        long renewAfter = Math.max(life.minus(RENEWAL_MARGIN).toNanos(), life.toNanos() / 2);
        token.set(new Token(body.string("access_token"), now + renewAfter));
        return null;
    }

    private HttpResult exchangeWithToken(HttpRequest.Builder request, String method, String body) {
        Token used = token.get();
        if (used == null) {
            return new HttpResult.NeverSent("no_access_token");
        }
        request.header("Authorization", "Bearer " + used.value())
                .header("Content-Type", "application/json")
                .header("User-Agent", "refund-fence");
        HttpResult result = http.exchange(request, method, bytes(body));
        if (result instanceof Replied response && response.status() == 401) {
            token.compareAndSet(used, null);
        }
        return result;
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
