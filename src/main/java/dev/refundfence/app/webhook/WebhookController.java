package dev.refundfence.app.webhook;

import dev.refundfence.app.limits.Bulkhead;
import dev.refundfence.app.settings.RefundsProperties;
import dev.refundfence.engine.books.Origin;
import dev.refundfence.engine.evidence.WebhookInbox;
import dev.refundfence.engine.evidence.WebhookInbox.ParsedWebhook;
import dev.refundfence.engine.worker.Providers;
import dev.refundfence.http.ProblemCode;
import dev.refundfence.http.ProblemException;
import dev.refundfence.http.RequestProblem;
import dev.refundfence.provider.ProviderSettings;
import dev.refundfence.provider.WebhookMessage;
import dev.refundfence.provider.WebhookReader;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * Receives providers' webhooks. It verifies the signature on the raw bytes without using the database, stores what the webhook reports, and
 * then responds. A duplicate is acknowledged too, because providers retry a webhook until it is acknowledged. Every rejection is logged with its
 * cause.
 */
@RestController
class WebhookController {

    private static final Logger LOG = LoggerFactory.getLogger(WebhookController.class);

    // By provider name. A provider without webhook secrets has no endpoint.
    private final Map<String, Endpoint> endpoints = new HashMap<>();
    private final Set<String> providerNames;
    private final WebhookInbox inbox;
    private final Bulkhead bulkhead;

    /** One provider's webhook reader, with the provider and account under which its webhooks are stored. */
    private record Endpoint(String type, Origin origin, WebhookReader reader) {

        ParsedWebhook read(Map<String, List<String>> headers, byte[] body) {
            return new ParsedWebhook(origin, reader.read(headers, body));
        }
    }

    /** The problem codes that only webhooks get. */
    enum WebhookProblem implements ProblemCode {
        /** The webhook's signature cannot be verified right now. The provider should retry. Our log shows the cause. */
        SIGNATURE_UNVERIFIABLE;

        @Override
        public int status() {
            return 503;
        }

        @Override
        public String title() {
            return "Signature cannot be verified now";
        }
    }

    WebhookController(RefundsProperties properties, Providers providers, WebhookInbox inbox, Bulkhead bulkhead) {
        properties.enabledProviders().forEach((name, provider) -> {
            ProviderSettings settings = provider.settings();
            if (!settings.webhookSecrets().isEmpty()) {
                var origin = Origin.ofWebhooks(
                        name, settings.account(), providers.get(name).contract());
                endpoints.put(
                        name,
                        new Endpoint(
                                provider.type(),
                                origin,
                                provider.installedType().webhookReader(settings)));
            }
        });
        this.providerNames = properties.enabledProviders().keySet();
        this.inbox = inbox;
        this.bulkhead = bulkhead;
    }

    /**
     * Receives a webhook of up to 1 MiB from the provider in the path, and stores its events. The webhook is authenticated with that
     * provider's scheme. Responds with 404 if the provider has no {@code webhook-secrets}.
     *
     * @return 204, or 200 with the text that the provider expects.
     */
    @PostMapping("/webhooks/{provider}")
    @PreAuthorize("permitAll()") // The provider's own reader authenticates the webhook below.
    ResponseEntity<String> receive(@PathVariable String provider, HttpServletRequest request) {
        Endpoint endpoint = endpoints.get(provider);
        if (endpoint == null) {
            if (providerNames.contains(provider)) {
                logRejection(provider, "webhook-secrets is not set");
            }
            throw new ProblemException(
                    RequestProblem.NOT_FOUND, "webhooks are not configured for a provider with this name");
        }
        Map<String, List<String>> headers = headers(request);
        byte[] body;
        ParsedWebhook addressed;
        try {
            body = WebhookBodies.of(request);
            addressed = endpoint.read(headers, body);
            if (needsDatabase(addressed.message())) {
                bulkhead.acquireForRequest(Bulkhead.Principal.provider(provider), request);
            }
        } catch (ProblemException rejected) {
            LOG.warn("A webhook for {} was rejected: {}", provider, rejected.getMessage());
            throw rejected;
        }
        if (addressed.message() instanceof WebhookMessage.Rejected rejected) {
            logRejection(provider, rejected.why());
            throw toProblem(provider, rejected);
        }
        inbox.store(
                addressed,
                needsDatabase(addressed.message()) ? readAsOtherAccounts(endpoint, headers, body) : List.of());
        String acknowledgement = endpoint.reader().acknowledgement();
        return acknowledgement == null
                ? ResponseEntity.noContent().build()
                : ResponseEntity.ok().contentType(MediaType.TEXT_PLAIN).body(acknowledgement);
    }

    /** One webhook may serve several accounts, so the other providers of the same type read it too, each with its own secrets. */
    private List<ParsedWebhook> readAsOtherAccounts(
            Endpoint addressed, Map<String, List<String>> headers, byte[] body) {
        return endpoints.values().stream()
                .filter(other -> other.type().equals(addressed.type()) && !other.equals(addressed))
                .map(other -> other.read(headers, body))
                .toList();
    }

    private static boolean needsDatabase(WebhookMessage message) {
        return message instanceof WebhookMessage.Batch batch
                ? batch.messages().stream().anyMatch(WebhookController::needsDatabase)
                : !(message instanceof WebhookMessage.Rejected || message instanceof WebhookMessage.Ignored);
    }

    private static void logRejection(String provider, String why) {
        LOG.warn(
                "A webhook for {} was rejected: {} (check the settings under refunds.providers.{})",
                provider,
                why,
                provider);
    }

    /** The response to a rejected webhook. Only a sender that has authenticated itself is told the cause. */
    private static ProblemException toProblem(String provider, WebhookMessage.Rejected rejected) {
        return switch (rejected) {
            case WebhookMessage.Forged forged ->
                new ProblemException(RequestProblem.SIGNATURE_INVALID, "the signature is not valid for " + provider);
            case WebhookMessage.Unverifiable unverifiable ->
                new ProblemException(WebhookProblem.SIGNATURE_UNVERIFIABLE, "retry the webhook later");
            case WebhookMessage.WrongFormat(String why) -> new ProblemException(RequestProblem.BODY_INVALID, why);
        };
    }

    private static Map<String, List<String>> headers(HttpServletRequest request) {
        return Collections.list(request.getHeaderNames()).stream()
                .map(name -> name.toLowerCase(Locale.ROOT))
                .distinct()
                .collect(Collectors.toMap(name -> name, name -> Collections.list(request.getHeaders(name))));
    }
}
