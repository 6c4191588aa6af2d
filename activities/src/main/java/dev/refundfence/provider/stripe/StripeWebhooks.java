package dev.refundfence.provider.stripe;

import com.stripe.exception.SignatureVerificationException;
import com.stripe.net.Webhook;
import dev.refundfence.provider.WebhookMessage;
import dev.refundfence.provider.WebhookMessage.Forged;
import dev.refundfence.provider.WebhookReader;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Stripe's webhooks. Its library verifies the signature over the raw bytes; what stands in the event is read here, so that an endpoint
 * with a newer version of the API than the library's is understood as long as a refund has its fields.
 */
public final class StripeWebhooks implements WebhookReader {

    /** How far the signature's time may be from ours, in both directions. */
    static final long TOLERANCE_SECONDS = Webhook.DEFAULT_TOLERANCE;

    private static final String SIGNATURE = "stripe-signature";

    // The library reads the header without checking its form, and fails on some that have another.
    private static final Pattern SIGNED = Pattern.compile("t=(\\d{1,12})(,[A-Za-z0-9]+=[0-9a-f]+)+");

    private static final Pattern SECRET = Pattern.compile("whsec_[A-Za-z0-9+/=_-]{16,}");

    private final List<String> secrets;
    private final Clock clock;

    /**
     * @param secrets as Stripe shows them, {@code whsec_…}: one for each endpoint, two while one changes
     * @throws IllegalArgumentException if one is no secret; it is not in the message
     */
    public StripeWebhooks(List<String> secrets) {
        this(secrets, Clock.systemUTC());
    }

    StripeWebhooks(List<String> secrets, Clock clock) {
        if (secrets.isEmpty()
                || !secrets.stream().allMatch(secret -> SECRET.matcher(secret).matches())) {
            throw new IllegalArgumentException("must be signing secrets of Stripe's webhook endpoints, whsec_…");
        }
        this.secrets = List.copyOf(secrets);
        this.clock = clock;
    }

    @Override
    public WebhookMessage read(Map<String, List<String>> headers, byte[] body) {
        String text;
        try {
            // Other bytes could become the same text; then what was verified would not be what was sent.
            text = StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(body))
                    .toString();
        } catch (CharacterCodingException noText) {
            return new Forged("not UTF-8");
        }
        String header = String.join(",", headers.getOrDefault(SIGNATURE, List.of()));
        Matcher signed = SIGNED.matcher(header);
        if (!signed.matches()) {
            return new Forged("no signature");
        }
        // The library refuses what is too old, and takes any time to come.
        if (Long.parseLong(signed.group(1)) > clock.instant().getEpochSecond() + TOLERANCE_SECONDS) {
            return new Forged("signed in the future");
        }
        return secrets.stream().anyMatch(secret -> isSignedWith(secret, header, text))
                ? StripeEvents.read(text)
                : new Forged("signature or time is wrong");
    }

    private boolean isSignedWith(String secret, String header, String text) {
        try {
            return Webhook.Signature.verifyHeader(text, header, secret, TOLERANCE_SECONDS, clock);
        } catch (SignatureVerificationException wrong) {
            return false;
        }
    }
}
