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
import java.util.List;
import java.util.Map;

/**
 * Reads the ledger's webhooks. The Standard Webhooks library verifies them in constant time, and tolerates five minutes of clock
 * difference in both directions.
 */
public final class LedgerWebhooks implements WebhookReader {

    /** Two during a rotation. */
    public static final int MAX_SECRETS = 2;

    private static final String ID = "webhook-id";

    private final List<Webhook> verifiers;

    /**
     * A reader that accepts any of these secrets.
     *
     * @param secrets {@code whsec_} and base64
     * @throws IllegalArgumentException if a secret is malformed; the message does not contain it
     */
    public LedgerWebhooks(List<String> secrets) {
        if (secrets.isEmpty() || secrets.size() > MAX_SECRETS) {
            throw new IllegalArgumentException("must be one, or two while the provider changes from one to the other");
        }
        verifiers = secrets.stream().map(LedgerWebhooks::verifier).toList();
    }

    private static Webhook verifier(String secret) {
        try {
            return new Webhook(WebhookSecret.of(secret));
        } catch (EmptyWebhookSecretException empty) {
            throw new IllegalArgumentException("must not be empty", empty);
        }
    }

    @Override
    public WebhookMessage read(Map<String, List<String>> headers, byte[] body) {
        String text = WebhookReader.text(body);
        if (text == null) {
            return new Forged("not UTF-8");
        }
        return verifiers.stream().anyMatch(verifier -> isSignedBy(verifier, headers, text))
                ? authentic(headers.getOrDefault(ID, List.of()).getFirst(), LedgerBody.ofEvent(text))
                : new Forged("signature or time is wrong");
    }

    private static boolean isSignedBy(Webhook verifier, Map<String, List<String>> headers, String text) {
        try {
            verifier.verify(text, headers);
            return true;
        } catch (WebhookVerificationException wrong) {
            return false;
        }
    }

    private static WebhookMessage authentic(String id, LedgerBody body) {
        ProviderEvent event = LedgerReplies.report(id, body);
        return new Authentic(
                event == null ? ProviderEvent.unreadable(id, body.webhookReply().payload()) : event);
    }
}
