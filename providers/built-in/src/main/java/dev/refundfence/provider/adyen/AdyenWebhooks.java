package dev.refundfence.provider.adyen;

import dev.refundfence.core.Sha256;
import dev.refundfence.provider.Hmac;
import dev.refundfence.provider.Json;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.ProviderSettings;
import dev.refundfence.provider.WebhookMessage;
import dev.refundfence.provider.WebhookMessage.Authentic;
import dev.refundfence.provider.WebhookMessage.Forged;
import dev.refundfence.provider.WebhookMessage.Ignored;
import dev.refundfence.provider.WebhookReader;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * Reads Adyen's standard webhooks in JSON. Each item has a signature over some of its fields, and the endpoint's basic authentication
 * covers the rest. Both must hold, because these webhooks are proof. Thread-safe.
 */
final class AdyenWebhooks implements WebhookReader {

    private static final List<String> SIGNED = List.of(
            "pspReference",
            "originalReference",
            "merchantAccountCode",
            "merchantReference",
            "amount.value",
            "amount.currency",
            "eventCode",
            "success");

    private final String merchantAccount;
    private final boolean live;
    private final byte[] authorization;
    private final List<byte[]> keys;

    AdyenWebhooks(ProviderSettings settings) {
        if (!settings.webhookSecrets().stream().allMatch(key -> key.matches("(?:\\p{XDigit}{2}){16,128}"))) {
            throw new IllegalArgumentException("must be HMAC keys from Adyen's Customer Area, in hexadecimal");
        }
        merchantAccount = AdyenProvider.merchantAccount(settings);
        live = AdyenProvider.isLive(settings);
        String login = settings.get("webhook-user") + ":" + settings.get("webhook-password");
        authorization = bytes("Basic " + Base64.getEncoder().encodeToString(bytes(login)));
        keys = settings.webhookSecrets().stream().map(HexFormat.of()::parseHex).toList();
    }

    @Override
    public WebhookMessage read(Map<String, List<String>> headers, byte[] body) {
        String given = String.join(",", headers.getOrDefault("authorization", List.of()));
        if (!MessageDigest.isEqual(authorization, bytes(given))) {
            return new Forged("the basic authentication is missing or wrong");
        }
        String text = WebhookReader.text(body);
        if (text == null) {
            return new Forged("not UTF-8");
        }
        Json webhook = Json.of(text);
        List<Json> items = Objects.requireNonNullElse(webhook.items("notificationItems"), List.<Json>of()).stream()
                .map(wrapper -> wrapper.object("NotificationRequestItem"))
                .toList();
        if (items.isEmpty()) {
            return new Authentic(ProviderEvent.unreadable(Sha256.hex(text), webhook.keeping("type", "live")));
        }
        if (!items.stream().allMatch(this::isSigned)) {
            return new Forged("a signature is missing or wrong");
        }
        return new WebhookMessage.Batch(items.stream()
                .map(item -> message(item, webhook.scalar("live")))
                .toList());
    }

    private WebhookMessage message(Json item, String mode) {
        if (mode.equals(Boolean.toString(!live))
                || !item.string("merchantAccountCode").equals(merchantAccount)) {
            return new Ignored();
        }
        var event = new AdyenEvent(item);
        return mode.equals(Boolean.toString(live)) ? event.message() : event.unreadable();
    }

    /** Older endpoints insist on this text. */
    @Override
    public String acknowledgement() {
        return "[accepted]";
    }

    private boolean isSigned(Json item) {
        String signed = SIGNED.stream()
                .map(field -> item.scalar(field.split("\\.", -1)))
                .collect(Collectors.joining(":"));
        return Hmac.matches(
                keys,
                bytes(signed),
                Base64.getEncoder()::encodeToString,
                item.string("additionalData", "hmacSignature"));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
