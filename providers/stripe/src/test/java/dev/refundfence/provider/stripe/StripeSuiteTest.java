package dev.refundfence.provider.stripe;

import static dev.refundfence.provider.testkit.RawServer.answering;

import com.stripe.net.Webhook;
import dev.refundfence.provider.CallOrder;
import dev.refundfence.provider.ProviderContract.Way;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.WebhookReader;
import dev.refundfence.provider.testkit.RawServer.Reaction;
import dev.refundfence.provider.testkit.WebhookFixture;
import dev.refundfence.provider.testkit.WebhookSuite;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** Runs the provider suite against Stripe's adapter. */
class StripeSuiteTest extends WebhookSuite {

    StripeSuiteTest() {
        super(new Fixture());
    }

    private static final class Fixture implements WebhookFixture {

        private static final String KEY = "sk_test_secret";
        private static final String WEBHOOK_SECRET = "whsec_" + "s".repeat(32);

        @Override
        public ProviderGateway gateway(URI address, Duration readTimeout) {
            return new StripeGateway(
                    new StripeSettings(address, "acct_1/test", KEY, Duration.ofSeconds(3), readTimeout));
        }

        @Override
        public CallOrder order() {
            return StripeOrders.order(null);
        }

        @Override
        public String secret() {
            return KEY;
        }

        @Override
        public Way way() {
            return Way.LIST_BY_PAYMENT;
        }

        @Override
        public Reaction reply(RefundCase reported) {
            return answering(200, refund(reported));
        }

        @Override
        public Reaction found(RefundCase reported) {
            return answering(200, StripeOrders.page(false, refund(reported)));
        }

        @Override
        public Reaction nothing() {
            return answering(200, StripeOrders.page(false));
        }

        @Override
        public String rejectionBody() {
            return StripeOrders.error("invalid_request_error", "", "");
        }

        @Override
        public Reaction refusal() {
            return answering(400, StripeOrders.error("invalid_request_error", "charge_already_refunded", "charge"));
        }

        @Override
        public WebhookReader webhooks() {
            return new StripeWebhooks("acct_1/test", List.of(WEBHOOK_SECRET));
        }

        @Override
        public String event(RefundCase reported) {
            return "{\"id\":\"evt_1\",\"type\":\"refund.updated\",\"data\":{\"object\":" + refund(reported) + "}}";
        }

        @Override
        public Map<String, List<String>> signed(String body, Instant at) {
            try {
                return Map.of(
                        "stripe-signature",
                        List.of(Webhook.Signature.generateSignatureHeader(body, WEBHOOK_SECRET, at.getEpochSecond())));
            } catch (GeneralSecurityException broken) {
                throw new IllegalStateException(broken);
            }
        }

        private static String refund(RefundCase reported) {
            String done = StripeOrders.refund("succeeded").replace("private", PRIVATE);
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
}
