package dev.refundfence.provider.mollie;

import dev.refundfence.core.Sha256;
import dev.refundfence.provider.Dispute;
import dev.refundfence.provider.Hmac;
import dev.refundfence.provider.Json;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.WebhookMessage;
import dev.refundfence.provider.WebhookMessage.Authentic;
import dev.refundfence.provider.WebhookMessage.Forged;
import dev.refundfence.provider.WebhookMessage.Ignored;
import dev.refundfence.provider.WebhookReader;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Reads Mollie's signed webhooks, which it calls next-gen. A classic one has no signature, and is ignored. Thread-safe. */
final class MollieWebhooks implements WebhookReader {

    private static final int MIN_SECRET_LENGTH = 16;

    private final String mode;
    private final List<byte[]> secrets;

    /** {@code mode} is {@code live} or {@code test}. */
    MollieWebhooks(String mode, List<String> secrets) {
        if (secrets.stream().anyMatch(secret -> secret.length() < MIN_SECRET_LENGTH)) {
            throw new IllegalArgumentException(
                    "must be the secrets of Mollie's webhooks, of at least " + MIN_SECRET_LENGTH + " characters");
        }
        this.mode = mode;
        this.secrets = secrets.stream()
                .map(secret -> secret.getBytes(StandardCharsets.UTF_8))
                .toList();
    }

    @Override
    public WebhookMessage read(Map<String, List<String>> headers, byte[] body) {
        String text = new String(body, StandardCharsets.UTF_8);
        List<String> signatures = headers.getOrDefault("x-mollie-signature", List.of());
        // A classic webhook names only a payment, which we fetch from Mollie before sending any refund of it anyway. If
        // we rejected the webhook, Mollie would repeat it for a day.
        if (signatures.isEmpty() && text.startsWith("id=")) {
            return new Ignored(
                    "classic webhooks are not signed: point your payments' webhookUrl at your shop, and create a"
                            + " next-gen webhook for this URL");
        }
        if (signatures.isEmpty()) {
            return new Forged("the X-Mollie-Signature header is missing: make sure that proxies forward it");
        }
        // While a secret is rotated, Mollie sends the signature header twice, and a proxy may join the two values with
        // a comma.
        boolean signed = signatures.stream()
                .flatMap(header -> Stream.of(header.split(",", 3)))
                .limit(4)
                .anyMatch(signature -> Hmac.matches(
                        secrets, body, mac -> "sha256=" + HexFormat.of().formatHex(mac), signature.strip()));
        return signed
                ? parseEvent(text)
                : new Forged(
                        "the signature does not match any configured secret: set webhook-secrets to the webhook's secret");
    }

    /** An empty text makes us answer 200 instead of 204. Mollie documents only 200 as an acknowledgement. */
    @Override
    public String acknowledgement() {
        return "";
    }

    private WebhookMessage parseEvent(String text) {
        Json event = Json.parse(text);
        WebhookMessage message = parseEvent(event, text);
        String itsMode = event.string("_embedded", "entity", "mode");
        return itsMode.isEmpty() || itsMode.equals(mode) ? message : message.ofOtherAccount(itsMode + " mode");
    }

    private static WebhookMessage parseEvent(Json event, String text) {
        String id = event.string("id").isEmpty() ? Sha256.hex(text) : event.string("id");
        Json entity = event.object("_embedded", "entity");
        String type = event.string("type");
        String named = event.string("entityId");
        var unreadable = new Authentic(ProviderEvent.unreadable(id, text));
        if (type.startsWith("refund.") || MollieRefund.ID_PATTERN.matcher(named).matches()) {
            MollieRefund refund = MollieRefund.parse(entity);
            if (refund != null) {
                return new Authentic(refund.parsed().toEvent(id, refund.evidence(), refund.createdAt()));
            }
            if (MollieRefund.ID_PATTERN.matcher(named).matches()) {
                return new Authentic(ProviderEvent.changed(id, named));
            }
        } else if (type.startsWith("chargeback.")) {
            Dispute chargeback = MollieRefund.parseChargeback(entity, event.time("createdAt"));
            if (chargeback != null) {
                return new WebhookMessage.Disputed(chargeback);
            }
        } else if (type.matches("payment\\.(paid|failed|canceled|expired)")
                && MollieRefund.PAYMENT_ID.matcher(named).matches()) {
            return new WebhookMessage.CaptureChanged(List.of(named));
        } else if (type.startsWith("capture.")
                && MollieRefund.PAYMENT_ID.matcher(entity.string("paymentId")).matches()) {
            return new WebhookMessage.CaptureChanged(List.of(entity.string("paymentId")));
        } else if (!type.isEmpty()) {
            return WebhookMessage.ofUnhandledType(type, unreadable);
        }
        return unreadable;
    }
}
