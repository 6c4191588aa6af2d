package dev.refundfence.provider.ledger;

import com.standardwebhooks.Webhook;
import com.standardwebhooks.exceptions.EmptyWebhookSecretException;
import com.standardwebhooks.exceptions.WebhookVerificationException;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.WebhookMessage;
import dev.refundfence.provider.WebhookMessage.Authentic;
import dev.refundfence.provider.WebhookMessage.Forged;
import dev.refundfence.provider.WebhookReader;
import dev.refundfence.signature.WebhookSecret;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * Reads the ledger's webhooks. The Standard Webhooks library verifies them in constant time, and tolerates five minutes of clock
 * difference in both directions.
 */
final class LedgerWebhooks implements WebhookReader {

    /** The most secrets that are accepted: the old and the new one during a rotation. */
    private static final int MAX_SECRETS = 2;

    private static final String ID_HEADER = "webhook-id";

    /** The clock difference that the Standard Webhooks library tolerates. It does not export that value. */
    private static final long TOLERANCE_SECONDS = 300;

    private final List<Webhook> verifiers;

    /** Each secret is {@code whsec_} and base64. Throws {@link IllegalArgumentException} for a malformed one, without quoting it. */
    LedgerWebhooks(List<String> secrets) {
        if (secrets.isEmpty() || secrets.size() > MAX_SECRETS) {
            throw new IllegalArgumentException("must contain one secret, or two during a rotation");
        }
        verifiers = secrets.stream().map(LedgerWebhooks::verifier).toList();
    }

    private static Webhook verifier(String secret) {
        try {
            return new Webhook(WebhookSecret.decode(secret));
        } catch (EmptyWebhookSecretException empty) {
            throw new IllegalArgumentException("must not be empty", empty);
        }
    }

    @Override
    public WebhookMessage read(Map<String, List<String>> headers, byte[] body) {
        String time = String.join(",", headers.getOrDefault("webhook-timestamp", List.of()));
        if (!headers.containsKey(ID_HEADER)
                || !headers.containsKey("webhook-signature")
                || !time.matches("\\d{1,12}")) {
            return new Forged("one of the three Webhook-* headers is missing: make sure that proxies forward them");
        }
        String text = WebhookReader.decodeUtf8(body);
        if (text == null) {
            return new Forged("the body is not UTF-8: make sure that proxies forward the body unchanged");
        }
        if (verifiers.stream().anyMatch(verifier -> isSignedBy(verifier, headers, text))) {
            String id = headers.getOrDefault(ID_HEADER, List.of()).getFirst();
            ProviderEvent event = LedgerResponses.toProviderEvent(id, LedgerBody.ofEvent(text));
            return new Authentic(event == null ? ProviderEvent.unreadable(id, text) : event);
        }
        return new Forged(
                Math.abs(Instant.now().getEpochSecond() - Long.parseLong(time)) > TOLERANCE_SECONDS
                        ? "the timestamp is more than five minutes off: synchronize the clocks of both servers"
                        : "the signature does not match any configured secret: set webhook-secrets to the ledger's webhook secret");
    }

    private static boolean isSignedBy(Webhook verifier, Map<String, List<String>> headers, String text) {
        try {
            verifier.verify(text, headers);
            return true;
        } catch (WebhookVerificationException wrong) {
            return false;
        }
    }
}
