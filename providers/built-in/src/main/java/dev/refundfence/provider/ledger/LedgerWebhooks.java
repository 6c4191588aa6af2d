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
            throw new IllegalArgumentException("must be one, or two while the provider changes from one to the other");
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
            return new Forged("it lacks one of the three Webhook-* headers: let every proxy pass them on");
        }
        String text = WebhookReader.decodeUtf8(body);
        if (text == null) {
            return new Forged("its body is not UTF-8: let every proxy pass the body on unchanged");
        }
        if (verifiers.stream().anyMatch(verifier -> isSignedBy(verifier, headers, text))) {
            String id = headers.getOrDefault(ID_HEADER, List.of()).getFirst();
            ProviderEvent event = LedgerResponses.toProviderEvent(id, LedgerBody.ofEvent(text));
            return new Authentic(event == null ? ProviderEvent.unreadable(id, text) : event);
        }
        return new Forged(
                Math.abs(Instant.now().getEpochSecond() - Long.parseLong(time)) > TOLERANCE_SECONDS
                        ? "its time is more than five minutes from ours: correct the two servers' clocks"
                        : "its signature matches none of webhook-secrets: set that to the secret of the ledger's webhook");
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
