package dev.refundfence.fake;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A fake of Adyen. It acknowledges every well-formed refund request, reports the result only by webhook, and has no API for lookups. The
 * status of a refund or a dispute is the {@code eventCode} of its last webhook, or {@link #DECLINED}.
 */
public final class FakeAdyen extends FakeProvider {

    /** The status of a refund whose {@code REFUND} event has {@code "success":"false"}. */
    public static final String DECLINED = "DECLINED";

    private static final String API_KEY = "AQE-fake-key";
    private static final String HMAC_KEY = "5A".repeat(32);
    private static final String WEBHOOK_LOGIN = "adyen:fake-password";
    private static final Set<String> VALID_REFUND_REASONS =
            Set.of("FRAUD", "CUSTOMER REQUEST", "RETURN", "DUPLICATE", "OTHER");
    private static final Map<String, Integer> NON_ISO_DECIMALS = Map.of("CLP", 2, "ISK", 2, "CVE", 0, "IDR", 0);

    private final String merchant;
    private final String refundIdPrefix;
    private final Set<String> klarnaPayments = new HashSet<>();
    private final Map<String, String> nextRejectionByPayment = new HashMap<>();
    private final Map<String, String> rejectionReasonByPayment = new HashMap<>();

    /** The merchant account {@code ShopECOM}. */
    public FakeAdyen() throws IOException {
        this("ShopECOM", "R");
    }

    /**
     * A merchant account of the same company, so its webhooks have the same HMAC key and login.
     *
     * @param refundIdPrefix a capital letter that keeps this account's refund ids apart from those of the others
     */
    public FakeAdyen(String merchant, String refundIdPrefix) throws IOException {
        super(new StatusNames("REFUND", List.of("REFUND_FAILED", "REFUNDED_REVERSED", DECLINED)), Duration.ofDays(7));
        this.merchant = merchant;
        this.refundIdPrefix = refundIdPrefix;
        startServer();
    }

    @Override
    public Map<String, String> settings() {
        String[] login = WEBHOOK_LOGIN.split(":", 2);
        return Map.of(
                "account",
                merchant + "/test",
                "api-key",
                API_KEY,
                "webhook-secrets",
                HMAC_KEY,
                "webhook-user",
                login[0],
                "webhook-password",
                login[1]);
    }

    @Override
    public String paymentId(long number) {
        return String.format(Locale.ROOT, "P%015d", number);
    }

    /** Adds only the basic authentication header, because Adyen's signatures are already in the event's body. */
    @Override
    public Webhook signedWebhook(String event) {
        String login = Base64.getEncoder().encodeToString(WEBHOOK_LOGIN.getBytes(StandardCharsets.UTF_8));
        return new Webhook(Map.of("authorization", "Basic " + login), event);
    }

    /**
     * The body of a webhook with one signed item.
     *
     * @param fields the signed fields, in this order: reference, payment (may be empty), merchant account, merchant
     *     reference, value, currency, event code and success
     */
    public String signedEventJson(String... fields) {
        byte[] key = HexFormat.of().parseHex(violates(ContractViolation.SIGNS_WRONGLY) ? "00" : HMAC_KEY);
        return """
            {"live":"false","notificationItems":[{"NotificationRequestItem":{"additionalData":{"hmacSignature":"%s"},\
            "pspReference":"%s",%s"merchantAccountCode":"%s","merchantReference":"%s","amount":{"value":%s,"currency":"%s"},\
            "eventCode":"%s","success":"%s","eventDate":"%s","reason":""}}]}\
            """.formatted(
                        Base64.getEncoder().encodeToString(Crypto.hmacSha256(key, String.join(":", fields))),
                        fields[0],
                        fields[1].isEmpty() ? "" : "\"originalReference\":\"" + fields[1] + "\",",
                        fields[2],
                        fields[3],
                        fields[4],
                        fields[5],
                        fields[6],
                        fields[7],
                        formatInZone(now(), "Europe/Amsterdam"));
    }

    /** The body of the webhook which says that this payment is captured. It is not sent. */
    public synchronized String captureEvent(String id) {
        Payment payment = payment(id);
        return signedEventJson(
                "C" + id.substring(1),
                id,
                merchant,
                "the shop's order",
                wireAmount(payment.captured(), payment.currency()),
                payment.currency(),
                "CAPTURE",
                "true");
    }

    /** The next refund of this payment is received, and then rejected by a webhook with this {@code reason}. */
    public synchronized void rejectNext(String payment, String reason) {
        nextRejectionByPayment.put(payment, reason);
    }

    @Override
    String refundId(int number) {
        return String.format(Locale.ROOT, "%s%015d", refundIdPrefix, number);
    }

    @Override
    void onRefundChanged(Refund refund) {
        boolean rejected = refund.status().equals(DECLINED);
        String reason = rejected ? rejectionReasonByPayment.getOrDefault(refund.payment(), "") : "";
        String currency = payment(refund.payment()).currency();
        publishEvent(number -> signedEventJson(
                        refund.id(),
                        refund.payment(),
                        merchant,
                        refund.references().getOrDefault("reference", "the shop's order"),
                        wireAmount(refund.amount(), currency),
                        currency,
                        rejected ? "REFUND" : refund.status(),
                        Boolean.toString(!rejected))
                .replace("\"reason\":\"\"", "\"reason\":\"" + reason + "\""));
    }

    /**
     * Only the two events that open a dispute name its payment. The real Adyen does the same, unless the merchant turns on a
     * setting that adds the payment to the later events.
     */
    @Override
    void onDisputeChanged(Payment payment, String status) {
        publishEvent(number -> signedEventJson(
                "D" + payment.id().substring(1),
                Set.of("NOTIFICATION_OF_CHARGEBACK", "CHARGEBACK").contains(status) ? payment.id() : "",
                merchant,
                "the shop's order",
                wireAmount(disputedAmount(payment), payment.currency()),
                payment.currency(),
                status,
                "true"));
    }

    /** Adds a payment by Klarna, whose partial refunds need {@code lineItems}. */
    public synchronized void captureAtKlarna(String payment, long captured, String currency) {
        capture(payment, captured, currency);
        klarnaPayments.add(payment);
    }

    @Override
    boolean isAuthenticated(Request request) {
        return request.header("x-api-key").equals(API_KEY) && !violates(ContractViolation.REJECTS_CREDENTIALS);
    }

    @Override
    @Nullable
    RefundRequest parseRefundRequest(Request request) {
        if (!request.isPost() || !request.path().matches("/v72/payments/[^/]+/refunds")) {
            return null;
        }
        JsonNode body = request.json();
        String currency = body.at("/amount/currency").asString();
        long minor = BigDecimal.valueOf(body.at("/amount/value").longValue(0), wireDecimals(currency))
                .movePointRight(decimals(currency))
                .longValueExact();
        return new RefundRequest(
                request.pathSegment(3),
                request.header("idempotency-key"),
                minor,
                currency,
                Map.of(
                        "reference",
                        body.path("reference").asString(),
                        "merchantRefundReason",
                        body.path("merchantRefundReason").asString("OTHER"),
                        "merchantAccount",
                        body.path("merchantAccount").asString(),
                        "store",
                        body.path("store").asString(),
                        "lineItems",
                        body.path("lineItems").toString()));
    }

    @Override
    Response refundOrReject(RefundRequest send) {
        if (!merchant.equals(send.references().get("merchantAccount"))) {
            return error(403, "901", "security");
        }
        if (send.references().getOrDefault("reference", "").length() > 80
                || !VALID_REFUND_REASONS.contains(send.references().get("merchantRefundReason"))) {
            return error(422, "702", "validation");
        }
        if (!payments.containsKey(send.payment())) {
            return error(422, "167", "validation");
        }
        if (klarnaPayments.contains(send.payment())
                && send.amount() < payment(send.payment()).captured()
                && send.references().getOrDefault("lineItems", "").isEmpty()) {
            return error(422, "113", "validation");
        }
        String reason = nextRejectionByPayment.containsKey(send.payment())
                ? nextRejectionByPayment.remove(send.payment())
                : rejectionReason(send);
        if (reason == null) {
            return createRefund(send);
        }
        rejectionReasonByPayment.put(send.payment(), reason);
        return createRefund(send, DECLINED);
    }

    private @Nullable String rejectionReason(RefundRequest send) {
        long left = refundableAmount(send.payment());
        if (!send.currency().equals(payment(send.payment()).currency())) {
            return "Modification in different currency than authorisation";
        }
        if (send.amount() > left) {
            return left == 0
                    ? "Already fully refunded, no balance available for new requested refund"
                    : "Requested refund amount too high";
        }
        return lacksFunds(send) ? "Insufficient in-process funds on account" : null;
    }

    @Override
    Response successResponse(Refund refund) {
        String currency = payment(refund.payment()).currency();
        return new Response(201, """
            {"merchantAccount":"%s","paymentPspReference":"%s","pspReference":"%s","reference":"%s","status":"received",\
            "amount":{"currency":"%s","value":%s}}\
            """.formatted(
                        merchant,
                        refund.payment(),
                        refund.id(),
                        refund.references().getOrDefault("reference", ""),
                        currency,
                        wireAmount(refund.amount(), currency)));
    }

    @Override
    Response answerQuery(Request request) {
        return error(CommonError.NOT_FOUND);
    }

    @Override
    Response error(CommonError rejection) {
        return switch (rejection) {
            case UNAUTHENTICATED -> error(401, "000", "security");
            case RATE_LIMITED -> error(503, "703", "internal");
            case KEY_IN_USE, KEY_OF_ANOTHER_REQUEST -> error(422, "704", "validation");
            case INTERNAL -> error(500, "903", "internal");
            case NOT_FOUND -> error(404, "000", "validation");
        };
    }

    private static Response error(int status, String code, String type) {
        return new Response(
                status,
                "{\"status\":%s,\"errorCode\":\"%s\",\"message\":\"No\",\"errorType\":\"%s\"}"
                        .formatted(status, code, type));
    }

    private static String wireAmount(long minor, String currency) {
        return BigDecimal.valueOf(minor, decimals(currency))
                .movePointRight(wireDecimals(currency))
                .toBigInteger()
                .toString();
    }

    private static int wireDecimals(String currency) {
        return NON_ISO_DECIMALS.getOrDefault(currency, decimals(currency));
    }
}
