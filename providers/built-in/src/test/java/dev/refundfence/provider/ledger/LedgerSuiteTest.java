package dev.refundfence.provider.ledger;

import static dev.refundfence.provider.testkit.RawServer.answering;

import com.standardwebhooks.Webhook;
import com.standardwebhooks.exceptions.EmptyWebhookSecretException;
import com.standardwebhooks.exceptions.WebhookSigningException;
import dev.refundfence.core.Money;
import dev.refundfence.provider.ProviderContract.LookupWay;
import dev.refundfence.provider.ProviderType;
import dev.refundfence.provider.testkit.ProviderSuite;
import dev.refundfence.provider.testkit.RawServer.Reaction;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/** Runs the provider suite against the ledger's adapter. */
class LedgerSuiteTest extends ProviderSuite {

    private static final String SECRET = "the secret that both sides know, 32";
    private static final String WEBHOOK_SECRET =
            "whsec_" + Base64.getEncoder().encodeToString(SECRET.getBytes(StandardCharsets.UTF_8));

    @Override
    protected ProviderType type() {
        return new LedgerProvider();
    }

    @Override
    protected Map<String, String> credentials() {
        return Map.of("secret", SECRET);
    }

    @Override
    protected String paymentId() {
        return "wallet-1/debit-1";
    }

    @Override
    protected Money amount() {
        return new Money(1500, "TWD");
    }

    @Override
    protected Reaction response(RefundCase reported) {
        return answering(200, entry(reported));
    }

    @Override
    protected Reaction found(LookupWay way, RefundCase reported) {
        return way == LookupWay.LIST_BY_PAYMENT
                ? answering(200, "{\"items\":[" + entry(reported) + "]}")
                : response(reported);
    }

    @Override
    protected Reaction notFound(LookupWay way) {
        return way == LookupWay.LIST_BY_PAYMENT
                ? answering(200, "{\"items\":[]}")
                : answering(404, LedgerSends.problem(404, "not_found"));
    }

    @Override
    protected String rejectionBody(int status) {
        return LedgerSends.problem(401, "signature_invalid");
    }

    @Override
    protected Reaction rejectionResponse() {
        return answering(200, LedgerSends.entry("EXCEEDS_REFUNDABLE", 0));
    }

    @Override
    protected String webhookSecret() {
        return WEBHOOK_SECRET;
    }

    @Override
    protected String event(RefundCase reported) {
        return "{\"type\":\"refund.changed\",\"data\":" + entry(reported) + "}";
    }

    @Override
    protected Map<String, List<String>> signed(String body, Instant at) {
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
        String done = LedgerSends.entry("OK", 1500).replace("98765", "\"" + PERSONAL_DATA + "\"");
        return switch (reported) {
            case DONE -> done;
            case PENDING -> done.replace("OK", "PENDING").replace("\"refunded_minor\":1500", "\"refunded_minor\":0");
            case ENDED -> done.replace("OK", "FAILED").replace("\"refunded_minor\":1500", "\"refunded_minor\":0");
            case IN_A_NEW_STATE -> done.replace("OK", "EN_ROUTE");
            case HALF_A_CENT_MORE -> done.replace("1500", "1500.5");
            case OTHER_AMOUNT -> done.replace("1500", "1400");
            case OTHER_CURRENCY -> done.replace("TWD", "USD");
            case OTHER_PAYMENT -> done.replace("debit-1", "debit-2");
        };
    }
}
