package dev.refundfence.provider.ledger;

import static dev.refundfence.provider.testkit.RawServer.answering;

import com.standardwebhooks.Webhook;
import com.standardwebhooks.exceptions.EmptyWebhookSecretException;
import com.standardwebhooks.exceptions.WebhookSigningException;
import dev.refundfence.provider.CallOrder;
import dev.refundfence.provider.ProviderContract.Way;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.WebhookReader;
import dev.refundfence.provider.testkit.RawServer.Reaction;
import dev.refundfence.provider.testkit.WebhookFixture;
import dev.refundfence.provider.testkit.WebhookSuite;
import dev.refundfence.signature.Signer;
import dev.refundfence.signature.SigningSecret;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/** Runs the provider suite against the ledger's adapter. */
class LedgerSuiteTest extends WebhookSuite {

    LedgerSuiteTest() {
        super(new Fixture());
    }

    private static final class Fixture implements WebhookFixture {

        private static final String SECRET = "the secret that both sides know, 32";
        private static final String WEBHOOK_SECRET =
                "whsec_" + Base64.getEncoder().encodeToString(SECRET.getBytes(StandardCharsets.UTF_8));

        @Override
        public ProviderGateway gateway(URI address, Duration readTimeout) {
            Signer signer = new Signer("refunds", SigningSecret.of(SECRET));
            return new LedgerGateway(
                    new LedgerSettings(address, "default", signer, Duration.ofSeconds(3), readTimeout));
        }

        @Override
        public CallOrder order() {
            return LedgerOrders.order(null);
        }

        @Override
        public String secret() {
            return SECRET;
        }

        @Override
        public Way way() {
            return Way.MERCHANT_REFERENCE;
        }

        @Override
        public Reaction reply(RefundCase reported) {
            return answering(200, entry(reported));
        }

        @Override
        public Reaction found(RefundCase reported) {
            return reply(reported);
        }

        @Override
        public Reaction nothing() {
            return answering(404, LedgerOrders.problem(404, "not_found"));
        }

        @Override
        public String rejectionBody() {
            return LedgerOrders.problem(401, "signature_invalid");
        }

        @Override
        public Reaction refusal() {
            return answering(200, LedgerOrders.entry("EXCEEDS_REFUNDABLE", 0));
        }

        @Override
        public WebhookReader webhooks() {
            return new LedgerWebhooks(List.of(WEBHOOK_SECRET));
        }

        @Override
        public String event(RefundCase reported) {
            return "{\"type\":\"refund.changed\",\"data\":" + entry(reported) + "}";
        }

        @Override
        public Map<String, List<String>> signed(String body, Instant at) {
            long seconds = at.getEpochSecond();
            try {
                return Map.of(
                        "webhook-id", List.of("event-1"),
                        "webhook-timestamp", List.of(Long.toString(seconds)),
                        "webhook-signature", List.of(new Webhook(WEBHOOK_SECRET).sign("event-1", seconds, body)));
            } catch (WebhookSigningException | EmptyWebhookSecretException broken) {
                throw new IllegalStateException(broken);
            }
        }

        private static String entry(RefundCase reported) {
            String done = LedgerOrders.entry("OK", 1500).replace("98765", "\"" + PRIVATE + "\"");
            return switch (reported) {
                case DONE -> done;
                case PENDING ->
                    done.replace("OK", "PENDING").replace("\"refunded_minor\":1500", "\"refunded_minor\":0");
                case ENDED -> done.replace("OK", "FAILED").replace("\"refunded_minor\":1500", "\"refunded_minor\":0");
                case IN_A_NEW_STATE -> done.replace("OK", "EN_ROUTE");
                case HALF_A_CENT_MORE -> done.replace("1500", "1500.5");
                case OTHER_AMOUNT -> done.replace("1500", "1400");
                case OTHER_CURRENCY -> done.replace("TWD", "USD");
                case OTHER_PAYMENT -> done.replace("debit-1", "debit-2");
            };
        }
    }
}
