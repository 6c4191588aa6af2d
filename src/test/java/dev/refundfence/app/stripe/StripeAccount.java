package dev.refundfence.app.stripe;

import dev.refundfence.fake.FakeStripe;
import dev.refundfence.services.StackPlan;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.springframework.http.MediaType;
import org.springframework.web.client.RestClient;

/** Our account at the fake, which the application knows as the provider {@code stripe}. */
public final class StripeAccount {

    public static final String NAME = "acct_1/test";

    private static final String WEBHOOK_SECRET = "whsec_" + "s".repeat(32);

    private StripeAccount() {}

    /** Adds this provider to the plan, with the contract's waits shortened from minutes and its guarantees unchanged. */
    public static StackPlan at(FakeStripe stripe, StackPlan plan) {
        return plan.with(stripe.environment("stripe"));
    }

    /** Sends a Stripe event and returns the HTTP status. It is signed by hand, independently of Stripe's library. */
    public static int sendWebhook(String applicationUrl, String event) {
        long now = Instant.now().getEpochSecond();
        return RestClient.create(applicationUrl)
                .post()
                .uri("/webhooks/stripe")
                .header("Stripe-Signature", "t=" + now + ",v1=" + hmac(WEBHOOK_SECRET, now + "." + event))
                .contentType(MediaType.APPLICATION_JSON)
                .body(event)
                .retrieve()
                .toBodilessEntity()
                .getStatusCode()
                .value();
    }

    /** HMAC-SHA256 in hex. */
    public static String hmac(String secret, String text) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(secret.getBytes(StandardCharsets.UTF_8), "HmacSHA256"));
            return HexFormat.of().formatHex(mac.doFinal(text.getBytes(StandardCharsets.UTF_8)));
        } catch (GeneralSecurityException broken) {
            throw new IllegalStateException(broken);
        }
    }
}
