package dev.refundfence.http.webhook;

import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.time.Clock;
import java.time.Duration;

/** Posts webhook events over HTTP. Redirects are not followed, so an event cannot reach another receiver. Thread-safe. */
public final class HttpWebhookSender implements WebhookSender {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);

    private final HttpClient http = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(CONNECT_TIMEOUT)
            .followRedirects(HttpClient.Redirect.NEVER)
            .build();
    private final Clock clock;
    private final Duration timeout;

    /** The {@code timeout} runs until the response headers arrive, and includes connecting. */
    public HttpWebhookSender(Clock clock, Duration timeout) {
        this.clock = clock;
        this.timeout = timeout;
    }

    @Override
    public DeliveryResult send(Webhook webhook, DueEvent event) {
        try {
            HttpResponse<InputStream> response = http.send(
                    webhook.signedRequest(event, clock.instant())
                            .timeout(timeout)
                            .build(),
                    BodyHandlers.ofInputStream());
            // Only the status matters. The body is not read, because it could be endless or slow.
            response.body().close();
            return response.statusCode() / 100 == 2 ? new Delivered() : new Failed("HTTP " + response.statusCode());
        } catch (HttpTimeoutException slow) {
            return new Failed("no response within " + timeout.toSeconds() + " s");
        } catch (IOException broken) {
            return new Failed("no response: " + broken.getClass().getSimpleName());
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            return new Failed("interrupted");
        }
    }
}
