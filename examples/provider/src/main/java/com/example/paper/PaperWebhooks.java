package com.example.paper;

import dev.refundfence.core.Sha256;
import dev.refundfence.provider.Hmac;
import dev.refundfence.provider.Json;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.ParsedRefund;
import dev.refundfence.provider.WebhookMessage;
import dev.refundfence.provider.WebhookReader;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Parses Paper's webhooks. Each webhook contains a list of refunds and is signed with an HMAC of its body. Paper expects the response
 * "received".
 */
final class PaperWebhooks implements WebhookReader {

    private final List<String> secrets;

    PaperWebhooks(List<String> secrets) {
        this.secrets = secrets;
    }

    @Override
    public WebhookMessage read(Map<String, List<String>> headers, byte[] body) {
        byte[] given = String.join(",", headers.getOrDefault("paper-signature", List.of()))
                .getBytes(StandardCharsets.UTF_8);
        if (secrets.stream()
                .noneMatch(secret ->
                        MessageDigest.isEqual(given, sign(secret, body).getBytes(StandardCharsets.UTF_8)))) {
            return new WebhookMessage.Forged("the signature does not match; set webhook-secrets to Paper's signing secret");
        }
        // Paper's webhooks have no ID. Use the body's hash instead, because a redelivery has the same bytes.
        String id = Sha256.hex(body);
        List<WebhookMessage> messages = new ArrayList<>();
        String text = new String(body, StandardCharsets.UTF_8);
        for (Json item : Objects.requireNonNullElse(Json.parse(text).items("refunds"), List.<Json>of())) {
            ParsedRefund refund = PaperJson.parseRefund(item);
            String itemId = id + "/" + messages.size();
            messages.add(new WebhookMessage.Authentic(
                    refund == null ? ProviderEvent.unreadable(itemId, item.toJson()) : refund.toEvent(itemId, PaperJson.evidence(item))));
        }
        return messages.isEmpty()
                ? new WebhookMessage.Authentic(ProviderEvent.unreadable(id, text))
                : new WebhookMessage.Batch(messages);
    }

    @Override
    public String acknowledgement() {
        return "received";
    }

    static String sign(String secret, byte[] body) {
        return HexFormat.of().formatHex(Hmac.sign(secret.getBytes(StandardCharsets.UTF_8), body));
    }
}
