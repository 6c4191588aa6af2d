package dev.refundfence.spring;

import com.standardwebhooks.Webhook;
import com.standardwebhooks.exceptions.EmptyWebhookSecretException;
import com.standardwebhooks.exceptions.WebhookVerificationException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpStatus;
import org.springframework.web.servlet.function.ServerRequest;
import org.springframework.web.servlet.function.ServerResponse;

/**
 * Receives Refund Fence's event webhooks. An event only makes the outbox poll that refund's status immediately, so duplicate or reordered
 * events are harmless. Thread-safe.
 */
final class EventEndpoint {

    static final String PATH = "/refund-fence/events";

    private static final Logger LOG = LoggerFactory.getLogger(EventEndpoint.class);
    private static final int MAX_BODY_BYTES = 64 * 1024;

    private final Webhook verifier;
    private final OutboxRelay relay;

    EventEndpoint(String secret, OutboxRelay relay) {
        try {
            this.verifier = new Webhook(secret);
        } catch (EmptyWebhookSecretException | IllegalArgumentException malformed) {
            // The cause is left out, because its message may quote the secret.
            throw new IllegalStateException("refund-fence.events-secret must be whsec_ followed by base64");
        }
        this.relay = relay;
    }

    ServerResponse receive(ServerRequest request) throws IOException {
        String body = new String(
                request.servletRequest().getInputStream().readNBytes(MAX_BODY_BYTES), StandardCharsets.UTF_8);
        Map<String, List<String>> headers = new HashMap<>();
        List.of("webhook-id", "webhook-timestamp", "webhook-signature")
                .forEach(name -> headers.put(name, request.headers().header(name)));
        try {
            verifier.verify(body, headers);
        } catch (WebhookVerificationException forged) {
            LOG.warn(
                    "Rejected a webhook with an invalid signature: check refund-fence.events-secret and the clock ({})",
                    forged.getMessage());
            return ServerResponse.status(HttpStatus.UNAUTHORIZED).build();
        }
        if (OutboxJson.parseObject(body).get("data") instanceof Map<?, ?> data
                && data.get("operation_key") instanceof String key) {
            relay.recheck(key);
        }
        return ServerResponse.noContent().build();
    }
}
