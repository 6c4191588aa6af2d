package dev.refundfence.provider.adyen;

import dev.refundfence.provider.Hmac;
import dev.refundfence.provider.Json;
import dev.refundfence.provider.ProviderSettings;
import dev.refundfence.provider.WebhookMessage;
import dev.refundfence.provider.WebhookMessage.Batch;
import dev.refundfence.provider.WebhookMessage.Forged;
import dev.refundfence.provider.WebhookMessage.Ignored;
import dev.refundfence.provider.WebhookMessage.WrongFormat;
import dev.refundfence.provider.WebhookReader;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Reads Adyen's standard webhooks in JSON. Each item has a signature over some of its fields, and the endpoint's basic authentication
 * covers the rest. Both must be valid, because a webhook alone decides a refund's result: Adyen offers no lookup. Thread-safe.
 */
final class AdyenWebhooks implements WebhookReader {

    private static final List<String> SIGNED_FIELDS = List.of(
            "pspReference",
            "originalReference",
            "merchantAccountCode",
            "merchantReference",
            "amount.value",
            "amount.currency",
            "eventCode",
            "success");

    private final String ourAccount;
    private final byte[] expectedAuthorization;
    private final List<byte[]> hmacKeys;

    AdyenWebhooks(ProviderSettings settings) {
        if (!settings.webhookSecrets().stream().allMatch(key -> key.matches("(?:\\p{XDigit}{2}){16,128}"))) {
            throw new IllegalArgumentException("must be HMAC keys from Adyen's Customer Area, in hexadecimal");
        }
        ourAccount = settings.account();
        String login = settings.get("webhook-user") + ":" + settings.get("webhook-password");
        expectedAuthorization = bytes("Basic " + Base64.getEncoder().encodeToString(bytes(login)));
        hmacKeys =
                settings.webhookSecrets().stream().map(HexFormat.of()::parseHex).toList();
    }

    @Override
    public WebhookMessage read(Map<String, List<String>> headers, byte[] body) {
        String given = String.join(",", headers.getOrDefault("authorization", List.of()));
        if (given.isEmpty()) {
            return new Forged(
                    "the request has no basic authentication: in Adyen's Customer Area, set the webhook's credentials to"
                            + " the values of webhook-user and webhook-password");
        }
        if (!MessageDigest.isEqual(expectedAuthorization, bytes(given))) {
            return new Forged(
                    "basic authentication failed: set webhook-user and webhook-password to the credentials configured at Adyen");
        }
        String text = WebhookReader.decodeUtf8(body);
        if (text == null || !text.stripLeading().startsWith("{")) {
            return new WrongFormat("the body is not JSON: in Adyen's Customer Area, set the webhook's method to JSON");
        }
        Json webhook = Json.parse(text);
        if (!webhook.has()) {
            return new WrongFormat(
                    "the JSON is truncated or malformed: make sure that proxies forward the body unchanged");
        }
        List<Json> wrappers = webhook.items("notificationItems");
        if (wrappers == null) {
            // Adyen's other kinds of webhook, such as those about terminals or balance accounts, have these two fields.
            return webhook.has("type") && webhook.has("data")
                    ? WebhookMessage.ofUnhandledType(webhook.string("type"), new AdyenEvent(webhook).unreadable())
                    : new WrongFormat(
                            "the body has no notificationItems: in Adyen's Customer Area, choose a Standard webhook");
        }
        List<WebhookMessage> messages = wrappers.stream()
                .map(wrapper -> parseAndVerifyItem(wrapper.object("NotificationRequestItem"), webhook.scalar("live")))
                .toList();
        return messages.stream().filter(Forged.class::isInstance).findFirst().orElseGet(() -> new Batch(messages));
    }

    /**
     * Parses an item and checks its signature. A nonessential item is acknowledged even if its signature is invalid, because Adyen holds
     * back all later events while one is being rejected.
     */
    private WebhookMessage parseAndVerifyItem(Json item, String mode) {
        WebhookMessage message = parseItem(item, mode);
        if (hasValidSignature(item)) {
            return message;
        }
        String why = item.has("additionalData", "hmacSignature")
                ? "an item's signature does not match any configured secret: set webhook-secrets to the webhook's HMAC key"
                : "an item has no signature: in Adyen's Customer Area, generate an HMAC key, and set webhook-secrets to it";
        return message.isDispensable() ? new Ignored(why) : new Forged(why);
    }

    private WebhookMessage parseItem(Json item, String mode) {
        String account = item.string("merchantAccountCode");
        var event = new AdyenEvent(item);
        WebhookMessage message = event.message();
        if (account.isEmpty() || !mode.matches("true|false")) {
            return message instanceof Ignored ? message : event.unreadable();
        }
        String named = account + (mode.equals("true") ? "/live" : "/test");
        return named.equals(ourAccount) ? message : message.ofOtherAccount(named);
    }

    /** Adyen's older webhook configurations require this text in the response. */
    @Override
    public String acknowledgement() {
        return "[accepted]";
    }

    private boolean hasValidSignature(Json item) {
        String signed = SIGNED_FIELDS.stream()
                .map(field -> item.scalar(field.split("\\.", -1)))
                .collect(Collectors.joining(":"));
        return Hmac.matches(
                hmacKeys,
                bytes(signed),
                Base64.getEncoder()::encodeToString,
                item.string("additionalData", "hmacSignature"));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
