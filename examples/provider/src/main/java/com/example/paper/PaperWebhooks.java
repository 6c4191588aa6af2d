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

/** Reads Paper's webhooks. Each has a list of refunds, is signed with an HMAC of its bytes, and must be answered with "received". */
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
            return new WebhookMessage.Forged("its signature matches none of webhook-secrets: set that to Paper's secret");
        }
        // Paper gives its webhooks no id. The body's hash serves as one, because a redelivery has the same bytes.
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
