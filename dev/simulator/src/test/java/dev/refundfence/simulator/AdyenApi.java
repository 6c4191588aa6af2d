package dev.refundfence.simulator;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.refundfence.provider.Hmac;
import dev.refundfence.provider.Json;
import dev.refundfence.simulator.Provider.Rejection;
import dev.refundfence.simulator.Provider.ResponseMode;
import dev.refundfence.simulator.Provider.Shown;
import dev.refundfence.simulator.Provider.Webhook;
import dev.refundfence.simulator.Truth.Payout;
import dev.refundfence.simulator.Truth.Status;
import dev.refundfence.simulator.Truth.Way;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Adyen's Checkout API and standard webhooks. It answers every refund with "received", and can be asked nothing. */
final class AdyenApi implements Api {

    /** The adapter appends this to the id of a refund that Adyen pays after its failure. */
    static final String PAID_AFTER_ALL = "again";

    private static final String MERCHANT = "ShopECOM";
    private static final String HMAC_KEY = "5A".repeat(32);

    @Override
    public Map<String, String> settings() {
        return Map.of(
                "account", MERCHANT + "/test",
                "api-key", "AQE-simulator",
                "webhook-secrets", HMAC_KEY,
                "webhook-user", "adyen",
                "webhook-password", "simulator");
    }

    @Override
    public List<String> paymentIds(int payment) {
        return List.of("P00000000000000" + (payment + 1));
    }

    @Override
    public String id(Way way, int number) {
        return (way == Way.DISPUTE ? "D" : "R") + number;
    }

    @Override
    public Response answer(Provider provider, String method, String path, String query, String body) {
        Json order = Json.parse(body);
        ResponseMode response = provider.send(order.string("reference"), order.number("amount", "value"));
        if (response == null) {
            return SILENCE;
        }
        Payout refund = response.refund().payout();
        return new Response(201, """
                {"merchantAccount":"%s","paymentPspReference":"%s","pspReference":"%s","reference":"%s",\
                "status":"received","amount":{"currency":"EUR","value":%d}}\
                """.formatted(
                        MERCHANT, paymentIds(refund.payment()).getFirst(), refund.id, refund.reference, refund.cents));
    }

    @Override
    public Message webhook(Webhook webhook, boolean forged) {
        Shown shown = webhook.about();
        Payout payout = shown.payout();
        if (payout.isRefund() && shown.status() == Status.PENDING) {
            return null;
        }
        String id = payout.id.replace(PAID_AFTER_ALL, "");
        String payment = paymentIds(payout.payment()).getFirst();
        String reference = Objects.requireNonNullElse(payout.reference, "order");
        String code = code(shown);
        boolean success = payout.rejection == null;
        String reason = !success ? reason(payout.rejection) : id.equals(payout.id) ? "" : "Transaction Recaptured";
        String signed =
                String.join(":", id, payment, MERCHANT, reference, "" + payout.cents, "EUR", code, "" + success);
        byte[] signature = Hmac.sign(HexFormat.of().parseHex(forged ? "00" : HMAC_KEY), signed.getBytes(UTF_8));
        return new Message(Map.of("authorization", "Basic " + base64("adyen:simulator".getBytes(UTF_8))), """
                {"live":"false","notificationItems":[{"NotificationRequestItem":{"additionalData":{"hmacSignature":"%s"},\
                "pspReference":"%s","originalReference":"%s","merchantAccountCode":"%s","merchantReference":"%s",\
                "amount":{"value":%d,"currency":"EUR"},"eventCode":"%s","success":"%s","eventDate":"%s","reason":"%s"}}]}\
                """.formatted(
                        base64(signature),
                        id,
                        payment,
                        MERCHANT,
                        reference,
                        payout.cents,
                        code,
                        success,
                        webhook.at().truncatedTo(ChronoUnit.SECONDS),
                        reason));
    }

    private static String code(Shown shown) {
        Payout payout = shown.payout();
        if (payout.way != Way.DISPUTE) {
            boolean failed = shown.status() == Status.FAILED && payout.rejection == null;
            return !failed ? "REFUND" : payout.reversed ? "REFUNDED_REVERSED" : "REFUND_FAILED";
        }
        boolean reopened = shown.revivals() > 0;
        return switch (shown.status()) {
            case PENDING -> reopened ? "PREARBITRATION_OPEN" : "CHARGEBACK";
            case PAID -> reopened ? "SECOND_CHARGEBACK" : "DISPUTE_DEFENSE_PERIOD_ENDED";
            case FAILED -> reopened ? "PREARBITRATION_WON" : "ISSUER_RESPONSE_TIMEFRAME_EXPIRED";
        };
    }

    private static String reason(Rejection rejection) {
        return switch (rejection) {
            case DISPUTED -> "Transaction has been fully or partially disputed";
            case ALREADY_REFUNDED -> "Already fully refunded, no balance available for new requested refund";
            case TOO_LARGE -> "Requested refund amount too high";
            case NO_FUNDS -> "Insufficient in-process funds on account";
            case DECLINED -> "The maximum period for this operation has expired";
            case RATE_LIMITED, DUPLICATE -> throw new IllegalArgumentException("Adyen does not say " + rejection);
        };
    }

    private static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }
}
