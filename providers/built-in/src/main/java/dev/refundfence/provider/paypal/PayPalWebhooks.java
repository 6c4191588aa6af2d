package dev.refundfence.provider.paypal;

import dev.refundfence.core.Sha256;
import dev.refundfence.provider.Json;
import dev.refundfence.provider.PaymentHint;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.ProviderSettings;
import dev.refundfence.provider.WebhookMessage;
import dev.refundfence.provider.WebhookMessage.Authentic;
import dev.refundfence.provider.WebhookMessage.Forged;
import dev.refundfence.provider.WebhookMessage.Ignored;
import dev.refundfence.provider.WebhookReader;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.zip.CRC32;

/**
 * Reads PayPal's webhooks. The signature covers only a CRC of the body, so anyone who has seen one delivery can forge another body with the
 * same signature. Events are therefore never trusted. They only make us fetch the refund, or the disputed payment, from PayPal's API.
 * Thread-safe.
 */
final class PayPalWebhooks implements WebhookReader {

    /**
     * The maximum age of an accepted signature. PayPal retries a webhook for three days, and does not document whether it signs each retry
     * again.
     */
    static final Duration MAX_SIGNATURE_AGE = Duration.ofDays(4);

    /** The events to which the merchant must subscribe, or a refund or chargeback could go unnoticed. */
    static final List<String> REQUIRED_EVENTS = List.of(
            "PAYMENT.CAPTURE.REFUNDED",
            "PAYMENT.CAPTURE.REVERSED",
            "PAYMENT.SALE.REFUNDED",
            "PAYMENT.SALE.REVERSED",
            "CUSTOMER.DISPUTE.CREATED",
            "CUSTOMER.DISPUTE.UPDATED",
            "CUSTOMER.DISPUTE.RESOLVED");

    private static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(5);
    private static final int MAX_CAPTURES_PER_EVENT = 10;

    private final List<String> webhookIds;
    private final PayPalCertificates certificates;
    private final Clock clock;

    PayPalWebhooks(ProviderSettings settings, Clock clock) {
        if (!settings.webhookSecrets().stream().allMatch(id -> id.matches("[A-Z0-9]{10,50}"))) {
            throw new IllegalArgumentException(
                    "must be the IDs of the PayPal application's webhooks, such as 8PT597110X687430L");
        }
        this.webhookIds = settings.webhookSecrets();
        this.certificates = new PayPalCertificates(settings);
        this.clock = clock;
    }

    @Override
    public WebhookMessage read(Map<String, List<String>> headers, byte[] body) {
        UnaryOperator<String> header = name -> String.join(",", headers.getOrDefault("paypal-" + name, List.of()));
        String name = certificates.nameFromUrl(header.apply("cert-url"));
        if (name == null) {
            return new Forged(
                    "the certificate URL does not match the configured mode (sandbox or live): set account and base-url"
                            + " to the webhook's mode");
        }
        Instant signedAt;
        try {
            signedAt = Instant.parse(header.apply("transmission-time"));
        } catch (DateTimeParseException malformed) {
            return new Forged("the header paypal-transmission-time is missing or malformed");
        }
        if (!signedAt.isAfter(clock.instant().minus(MAX_SIGNATURE_AGE))) {
            return new Forged("the webhook was signed more than " + MAX_SIGNATURE_AGE.toDays() + " days ago");
        }
        if (signedAt.isAfter(clock.instant().plus(MAX_CLOCK_SKEW))) {
            return new Forged("the signature's timestamp is in the future; check this server's clock");
        }
        X509Certificate certificate = certificates.get(name);
        if (certificate == null) {
            String why = "the signing certificate could not be fetched from base-url";
            return parseEvent(new String(body, StandardCharsets.UTF_8)).isDispensable()
                    ? new Ignored(why)
                    : new WebhookMessage.Unverifiable(why);
        }
        if (!PayPalCertificates.isIssuedToWebhookSigner(certificate)) {
            return new Forged("the signing certificate was not issued for PayPal's webhooks");
        }
        if (signedAt.isBefore(certificate.getNotBefore().toInstant())
                || signedAt.isAfter(certificate.getNotAfter().toInstant())) {
            return new Forged("the signing certificate was not valid when the webhook was signed");
        }
        var checksum = new CRC32();
        checksum.update(body);
        String transmission = header.apply("transmission-id") + "|" + header.apply("transmission-time");
        return webhookIds.stream()
                        .map(id -> transmission + "|" + id + "|" + checksum.getValue())
                        .anyMatch(signed -> isValidSignature(certificate, signed, header.apply("transmission-sig")))
                ? parseEvent(new String(body, StandardCharsets.UTF_8))
                : new Forged("the signature does not match any webhook ID in webhook-secrets");
    }

    private static boolean isValidSignature(X509Certificate certificate, String signed, String signature) {
        try {
            Signature check = Signature.getInstance("SHA256withRSA");
            check.initVerify(certificate.getPublicKey());
            check.update(signed.getBytes(StandardCharsets.UTF_8));
            return check.verify(Base64.getDecoder().decode(signature));
        } catch (GeneralSecurityException | IllegalArgumentException invalid) {
            return false;
        }
    }

    private static WebhookMessage parseEvent(String text) {
        // The body's hash is the event's id. With PayPal's own event id, a forged body could make the genuine event
        // look like a duplicate.
        String id = Sha256.hex(text);
        Json event = Json.parse(text);
        Json resource = event.object("resource");
        String type = event.string("event_type");
        List<String> captures = List.of();
        // Version 1 of the API calls a capture a sale. PayPal still uses that version for the webhooks of subscription
        // payments.
        if (type.matches("PAYMENT\\.((CAPTURE|SALE)\\.REFUNDED|REFUND\\..+)")) {
            // If the refund names no capture, parse returns null and the event is stored as unreadable. Passed on as a
            // refund of an unknown payment, it would hold up the refunds of every payment.
            PayPalRefund refund = PayPalRefund.parse(resource, "");
            if (refund != null) {
                return new Authentic(refund.toWebhookEvent(id));
            }
        } else if (type.matches("PAYMENT\\.(CAPTURE|SALE)\\.REVERSED")) {
            // A reversal looks like a refund, but a dispute or a bank has taken the money. So only name the payment;
            // the application then fetches it from PayPal to learn which.
            String named = PayPalRefund.captureIdOf(resource);
            boolean isThePayment =
                    named.isEmpty() && !event.string("resource_type").equals("refund");
            captures = List.of(isThePayment ? resource.string("id") : named);
        } else if (type.matches("(CUSTOMER|RISK)\\.DISPUTE\\..+")) {
            captures = PayPalRefund.items(resource, "disputed_transactions").stream()
                    .map(disputed -> disputed.string("seller_transaction_id"))
                    .toList();
        } else if (type.matches("PAYMENT\\.(CAPTURE|SALE)\\.(COMPLETED|DENIED|DECLINED)")
                && PayPalRefund.ID_PATTERN.matcher(resource.string("id")).matches()) {
            return new WebhookMessage.CaptureChanged(List.of(resource.string("id")));
        } else if (type.matches("(CHECKOUT|PAYMENT\\.PAYOUTS-ITEM)\\..+")) {
            // Some of these are called reversed or refunded, but concern an uncaptured checkout or a payout.
            return new Ignored();
        } else if (!type.isEmpty()) {
            return WebhookMessage.ofUnhandledType(type, new Authentic(ProviderEvent.unreadable(id, text)));
        }
        if (captures.isEmpty()
                || captures.size() > MAX_CAPTURES_PER_EVENT
                || !captures.stream().allMatch(PayPalRefund.ID_PATTERN.asMatchPredicate())) {
            return new Authentic(ProviderEvent.unreadable(id, text));
        }
        String named = resource.string("dispute_id");
        String disputeId = PayPalRefund.ID_PATTERN.matcher(named).matches() ? named : PaymentHint.ANY_DISPUTE;
        // An inquiry takes no money, and the read before each send finds it.
        return PayPalDisputes.isOpenInquiry(resource)
                ? new Ignored()
                : new WebhookMessage.Batch(captures.stream()
                        .<WebhookMessage>map(capture ->
                                new WebhookMessage.Hinted(new PaymentHint(List.of(capture), null, disputeId)))
                        .toList());
    }
}
