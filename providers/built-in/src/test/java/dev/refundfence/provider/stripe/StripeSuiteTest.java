package dev.refundfence.provider.stripe;

import static dev.refundfence.provider.testkit.RawServer.answering;

import com.stripe.net.Webhook;
import dev.refundfence.provider.ProviderContract.LookupWay;
import dev.refundfence.provider.ProviderType;
import dev.refundfence.provider.testkit.ProviderSuite;
import dev.refundfence.provider.testkit.RawServer.Reaction;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** Runs the provider suite against Stripe's adapter. */
class StripeSuiteTest extends ProviderSuite {

    private static final String KEY = "sk_test_secret";
    private static final String WEBHOOK_SECRET = "whsec_" + "s".repeat(32);

    @Override
    protected ProviderType type() {
        return new StripeProvider();
    }

    @Override
    protected Map<String, String> credentials() {
        return Map.of("api-key", KEY);
    }

    @Override
    protected String account() {
        return "acct_1/test";
    }

    @Override
    protected String paymentId() {
        return "pi_1";
    }

    @Override
    protected Reaction response(RefundCase reported) {
        return answering(200, refund(reported));
    }

    @Override
    protected Reaction found(LookupWay way, RefundCase reported) {
        return way == LookupWay.PROVIDER_ID
                ? response(reported)
                : answering(200, StripeSends.page(false, refund(reported)));
    }

    @Override
    protected Reaction notFound(LookupWay way) {
        return answering(200, StripeSends.page(false));
    }

    @Override
    protected String rejectionBody(int status) {
        return StripeSends.error("invalid_request_error", "", "");
    }

    @Override
    protected List<Reaction> payment() {
        return List.of(answering(200, ScriptedPayment.intent(9000, 0, false).replace("9000", "1500")));
    }

    @Override
    protected Reaction rejectionResponse() {
        return answering(400, StripeSends.error("invalid_request_error", "charge_already_refunded", "charge"));
    }

    @Override
    protected String webhookSecret() {
        return WEBHOOK_SECRET;
    }

    @Override
    protected String event(RefundCase reported) {
        return "{\"id\":\"evt_1\",\"type\":\"refund.updated\",\"data\":{\"object\":" + refund(reported) + "}}";
    }

    @Override
    protected Map<String, List<String>> signed(String body, Instant at) {
        try {
            return Map.of(
                    "stripe-signature",
                    List.of(Webhook.Signature.generateSignatureHeader(body, WEBHOOK_SECRET, at.getEpochSecond())));
        } catch (GeneralSecurityException broken) {
            throw new IllegalStateException(broken);
        }
    }

    private static String refund(RefundCase reported) {
        String done = StripeSends.refund("succeeded").replace("private", PERSONAL_DATA);
        return switch (reported) {
            case DONE -> done;
            case PENDING -> done.replace("succeeded", "pending");
            case ENDED -> done.replace("succeeded", "failed");
            case IN_A_NEW_STATE -> done.replace("succeeded", "en_route");
            case HALF_A_CENT_MORE -> done.replace("1500", "1500.5");
            case OTHER_AMOUNT -> done.replace("1500", "1400");
            case OTHER_CURRENCY -> done.replace("eur", "usd");
            case OTHER_PAYMENT -> done.replace("pi_1", "pi_2");
        };
    }
}
