package dev.refundfence.provider.stripe;

import dev.refundfence.core.Sha256;
import dev.refundfence.provider.Dispute;
import dev.refundfence.provider.Hmac;
import dev.refundfence.provider.PaymentHint;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.WebhookMessage;
import dev.refundfence.provider.WebhookMessage.Authentic;
import dev.refundfence.provider.WebhookMessage.Forged;
import dev.refundfence.provider.WebhookReader;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Clock;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Verifies and reads Stripe's webhooks (https://docs.stripe.com/webhooks#verify-manually). Thread-safe. */
final class StripeWebhooks implements WebhookReader {

    /** How far the signature's time may be from ours, in both directions. It is the default of Stripe's libraries. */
    static final long MAX_CLOCK_SKEW_SECONDS = 300;

    private static final String SIGNATURE_HEADER = "stripe-signature";

    // The group is possessive (++), because a greedy one would overflow the stack on a very long header.
    private static final Pattern SIGNATURE_HEADER_PATTERN = Pattern.compile("t=(\\d{1,12})(,[A-Za-z0-9]+=[0-9a-f]+)++");

    private static final Pattern SECRET_PATTERN = Pattern.compile("whsec_[A-Za-z0-9+/=_-]{16,}");

    private final String account;
    private final List<byte[]> secrets;
    private final Clock clock;

    /**
     * Accepts any of these secrets: one per endpoint, two during a rotation. {@code account} includes the mode, as in
     * {@code acct_1/live}. Throws {@link IllegalArgumentException} for a malformed secret, without quoting it.
     */
    StripeWebhooks(String account, List<String> secrets) {
        this(account, secrets, Clock.systemUTC());
    }

    StripeWebhooks(String account, List<String> secrets, Clock clock) {
        if (secrets.isEmpty()
                || !secrets.stream()
                        .allMatch(secret -> SECRET_PATTERN.matcher(secret).matches())) {
            throw new IllegalArgumentException("must be signing secrets of Stripe's webhook endpoints, whsec_…");
        }
        this.account = account;
        this.secrets = secrets.stream()
                .map(secret -> secret.getBytes(StandardCharsets.UTF_8))
                .toList();
        this.clock = clock;
    }

    @Override
    public WebhookMessage read(Map<String, List<String>> headers, byte[] body) {
        String header = String.join(",", headers.getOrDefault(SIGNATURE_HEADER, List.of()));
        Matcher signed = SIGNATURE_HEADER_PATTERN.matcher(header);
        if (!signed.matches()) {
            return new Forged("the Stripe-Signature header is missing or malformed: make sure that proxies forward it");
        }
        String text = WebhookReader.decodeUtf8(body);
        if (text == null) {
            return new Forged("the body is not UTF-8: make sure that proxies forward the body unchanged");
        }
        if (!isSignedWithAnySecret(header, signed.group(1) + "." + text)) {
            return new Forged(
                    "the signature does not match any configured secret: set webhook-secrets to the endpoint's signing secret");
        }
        long age = clock.instant().getEpochSecond() - Long.parseLong(signed.group(1));
        return Math.abs(age) <= MAX_CLOCK_SKEW_SECONDS
                ? StripeEvents.read(account, text)
                : new Forged("the webhook was signed more than five minutes " + (age > 0 ? "ago" : "from now")
                        + ": correct this server's clock");
    }

    /** During the rotation of a secret, the header has one {@code v1} for each secret. Other schemes, such as {@code v0}, are ignored. */
    private boolean isSignedWithAnySecret(String header, String signedText) {
        // Not Hmac.matches, which computes the HMAC again for each signature: a forged header can hold thousands.
        List<byte[]> expected = secrets.stream()
                .map(secret -> Hmac.sign(secret, signedText.getBytes(StandardCharsets.UTF_8)))
                .map(signature -> ("v1=" + HexFormat.of().formatHex(signature)).getBytes(StandardCharsets.UTF_8))
                .toList();
        return Stream.of(header.split(",", -1))
                .map(part -> part.getBytes(StandardCharsets.UTF_8))
                .anyMatch(part -> expected.stream().anyMatch(signature -> MessageDigest.isEqual(signature, part)));
    }

    /** Parses an authenticated Stripe event: a snapshot event, which has the whole object, or a thin one, which has only its id. */
    static final class StripeEvents {
        private static final Pattern CAPTURE_EVENTS = Pattern.compile(
                "payment_intent\\.(succeeded|payment_failed|canceled)|charge\\.(succeeded|captured|failed|expired)");

        private StripeEvents() {}

        static WebhookMessage read(String account, String text) {
            StripeBody event = StripeBody.parse(text);
            WebhookMessage message = parse(event, text);
            String seller = accountOf(event);
            // A live Connect endpoint also gets test events, whose objects our API key cannot read.
            Boolean live = event.booleanField("livemode");
            if (live != null && !account.endsWith(live ? "/live" : "/test")) {
                String owner = seller.isEmpty() ? account.replaceFirst("/.*", "") : seller;
                return message.ofOtherAccount(owner + (live ? "/live" : "/test"));
            }
            if (seller.isEmpty() || account.startsWith(seller + "/") || message instanceof WebhookMessage.Ignored) {
                return message;
            }
            List<String> paymentIds = message instanceof WebhookMessage.CaptureChanged changed
                    ? changed.providerPaymentIds()
                    : event.eventObject().paymentIds();
            return new WebhookMessage.OfSeller(seller, paymentIds, message);
        }

        private static WebhookMessage parse(StripeBody event, String text) {
            String id = event.string("id").isEmpty() ? Sha256.hex(text) : event.string("id");
            String type = event.string("type").replaceFirst("^v1\\.", "");
            StripeBody object = event.eventObject();
            var unreadable = new Authentic(ProviderEvent.unreadable(id, event.textWithoutCallersMetadata()));
            if (type.startsWith("charge.dispute.")) {
                return object.isInquiry() ? new WebhookMessage.Ignored() : disputeMessage(event, unreadable);
            }
            boolean aboutRefund = type.isEmpty() || type.startsWith("refund.") || type.startsWith("charge.refund");
            PaymentHint hint = object.paymentHint();
            ProviderEvent refund = StripeResponses.toEvent(id, object.selfOrFirstRefundOfCharge(), hint);
            if (refund != null && aboutRefund) {
                return new Authentic(refund);
            }
            if (hint != null && !hint.providerPaymentIds().isEmpty()) {
                return new WebhookMessage.Hinted(hint);
            }
            // These move money between a platform and its seller, and accompany refunds that have their own events.
            // Top-ups and the disputes of cards that the merchant has issued concern no customer's payment.
            if (type.matches("(application_fee|transfer|topup|issuing_dispute)\\..+")) {
                return new WebhookMessage.Ignored();
            }
            if (!aboutRefund) {
                return CAPTURE_EVENTS.matcher(type).matches()
                        ? captureMessage(event)
                        : WebhookMessage.ofUnhandledType(type, unreadable);
            }
            // A thin event has only its object's id. For charge.refunded that is a charge's id, by which most payments
            // cannot be found, as they are stored under their payment intent. So that event is stored as unreadable.
            String relatedId = event.string("related_object", "id");
            return isId(relatedId) && !type.equals("charge.refunded")
                    ? new Authentic(ProviderEvent.changed(id, relatedId))
                    : unreadable;
        }

        private static WebhookMessage captureMessage(StripeBody event) {
            StripeBody object = event.eventObject();
            List<String> ids = Stream.of(
                            object.string("id"), object.idIn("payment_intent"), event.string("related_object", "id"))
                    .filter(StripeRequest::isPaymentId)
                    .toList();
            return ids.isEmpty() ? new WebhookMessage.Ignored() : new WebhookMessage.CaptureChanged(ids);
        }

        private static WebhookMessage disputeMessage(StripeBody event, WebhookMessage unreadable) {
            StripeBody object = event.eventObject();
            Dispute dispute = object.dispute(event.createdAt());
            if (dispute != null) {
                return new WebhookMessage.Disputed(dispute);
            }
            return object.paymentIds().isEmpty()
                    ? unreadable
                    : new WebhookMessage.Hinted(new PaymentHint(object.paymentIds(), null));
        }

        /** Empty if the event names none. A thin event has its account at the end of a path, such as {@code acct_1/acct_2}. */
        private static String accountOf(StripeBody event) {
            String context = event.string("context");
            return event.string("account").isEmpty()
                    ? context.substring(context.lastIndexOf('/') + 1)
                    : event.string("account");
        }

        private static boolean isId(String text) {
            return StripeBody.ID_PATTERN.matcher(text).matches();
        }
    }
}
