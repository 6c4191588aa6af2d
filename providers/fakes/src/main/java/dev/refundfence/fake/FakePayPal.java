package dev.refundfence.fake;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A fake of PayPal. Access tokens expire after nine hours, and idempotency keys after six hours. A refund request that repeats a key gets
 * that refund in its current status; one that repeats only an invoice id is rejected. A dispute's status is {@code INQUIRY},
 * {@code OPEN}, {@code APPEALABLE} (lost, but not for good) or its outcome code. During an inquiry, a partial refund is rejected.
 */
public final class FakePayPal extends FakeProvider {

    public static final SigningKey SIGNING_KEY = new SigningKey();

    /** The id of the merchant's webhook subscription. It is part of the signed text, so the adapter gets it as {@code webhook-secrets}. */
    public static final String WEBHOOK_ID = "8PT597110X687430L";

    /** The path at which the fake serves the certificate of {@link #SIGNING_KEY}. */
    public static final String CERTIFICATE_PATH = "/v1/notifications/certs/CERT-1";

    private static final String API_URL = "https://api.sandbox.paypal.com";
    private static final String CLIENT_ID = "fake-client";
    private static final String SECRET = "fake-secret";
    private static final String TOKEN_PATH = "/v1/oauth2/token";
    private static final Duration TOKEN_LIFE = Duration.ofHours(9);
    private static final Set<String> ZERO_DECIMAL_CURRENCIES = Set.of("HUF", "JPY", "TWD");
    private static final String UNPROCESSABLE_MESSAGE =
            "The requested action could not be performed, semantically incorrect, or failed business validation.";

    private final Map<String, Instant> expiryByToken = new ConcurrentHashMap<>();
    private final Set<String> capturesWithoutOrder = new HashSet<>();
    private final Set<String> subscriptionPayments = new HashSet<>();
    private final Map<String, String> firstCaptureByFurtherCapture = new HashMap<>();
    private final Map<String, List<String>> furtherCapturesByFirstCapture = new HashMap<>();
    private final Map<String, String> refusalByPayment = new HashMap<>();
    private List<String> subscribedEventTypes = List.of("*");

    public FakePayPal() throws IOException {
        super(new StatusNames("COMPLETED", List.of("FAILED", "CANCELLED")), Duration.ofHours(6));
        startServer();
    }

    @Override
    public Map<String, String> settings() {
        return Map.of(
                "account", "MERCHANT1/test",
                "client-id", CLIENT_ID,
                "client-secret", SECRET,
                "webhook-secrets", WEBHOOK_ID);
    }

    @Override
    public String paymentId(long number) {
        return String.format(Locale.ROOT, "C%016d", number);
    }

    @Override
    public Webhook signedWebhook(String event) {
        return signed(event, violates(ContractViolation.SIGNS_WRONGLY) ? "ANOTHER" : WEBHOOK_ID, Instant.now());
    }

    /** Signs an event's body as PayPal would at {@code at}, for the merchant's webhook subscription {@code webhookId}. */
    public static Webhook signed(String event, String webhookId, Instant at) {
        var checksum = new CRC32();
        checksum.update(event.getBytes(StandardCharsets.UTF_8));
        String id = UUID.randomUUID().toString();
        String time = at.truncatedTo(ChronoUnit.SECONDS).toString();
        return new Webhook(
                Map.of(
                        "paypal-transmission-id",
                        id,
                        "paypal-transmission-time",
                        time,
                        "paypal-transmission-sig",
                        SIGNING_KEY.sign(id + "|" + time + "|" + webhookId + "|" + checksum.getValue()),
                        "paypal-auth-algo",
                        "SHA256withRSA",
                        "paypal-cert-url",
                        API_URL + CERTIFICATE_PATH),
                event);
    }

    public synchronized String orderOf(String capture) {
        return "O" + firstCaptureByFurtherCapture.getOrDefault(capture, capture);
    }

    /** Adds the capture {@code further} to the order of the capture {@code first}. Each capture is refunded as a separate payment. */
    public synchronized void captureInSameOrder(String first, String further, long captured) {
        capture(further, captured, payment(first).currency());
        firstCaptureByFurtherCapture.put(further, first);
        furtherCapturesByFirstCapture
                .computeIfAbsent(first, any -> new ArrayList<>())
                .add(further);
    }

    /** From now on the capture's order is not found, as can happen to an old order at PayPal. */
    public synchronized void forgetOrder(String payment) {
        capturesWithoutOrder.add(payment);
    }

    /**
     * Adds a subscription's payment, which PayPal calls a sale. It has no order, and the webhooks of its refunds have the type {@code
     * PAYMENT.SALE.REFUNDED}.
     */
    public synchronized void captureSubscriptionPayment(String payment, long captured, String currency) {
        capture(payment, captured, currency);
        subscriptionPayments.add(payment);
    }

    /** From now on each refund of this payment is refused with status 422 and this error code. */
    public synchronized void refuseRefunds(String payment, String issue) {
        refusalByPayment.put(payment, issue);
    }

    /** Sets the event types that the API lists for the merchant's webhook. The default is {@code *}, all types. */
    public synchronized void setSubscribedEventTypes(String... types) {
        subscribedEventTypes = List.of(types);
    }

    @Override
    String refundId(int number) {
        return String.format(Locale.ROOT, "R%016d", number);
    }

    @Override
    void onRefundChanged(Refund refund) {
        if (subscriptionPayments.contains(refund.payment())) {
            publishEvent(number -> eventJson(number, "PAYMENT.SALE.REFUNDED", saleRefundJson(refund)));
            return;
        }
        String type = switch (refund.status()) {
            case "COMPLETED" -> "PAYMENT.CAPTURE.REFUNDED";
            case "PENDING" -> "PAYMENT.REFUND.PENDING";
            default -> "PAYMENT.REFUND.FAILED";
        };
        publishEvent(number -> eventJson(number, type, refundJson(refund)));
    }

    @Override
    void onDisputeChanged(Payment payment, String status) {
        String type = status.matches("INQUIRY|OPEN") ? "CUSTOMER.DISPUTE.CREATED" : "CUSTOMER.DISPUTE.RESOLVED";
        publishEvent(number -> eventJson(number, type, disputeJson(payment)));
    }

    @Override
    boolean isAuthenticated(Request request) {
        Instant end = expiryByToken.get(request.header("authorization"));
        return Set.of(TOKEN_PATH, CERTIFICATE_PATH).contains(request.path()) || (end != null && end.isAfter(now()));
    }

    @Override
    @Nullable
    RefundRequest parseRefundRequest(Request request) {
        if (!request.isPost() || !request.path().matches("/v2/payments/captures/[^/]+/refund")) {
            return null;
        }
        JsonNode body = request.json();
        String currency = body.at("/amount/currency_code").asString();
        var value = new BigDecimal(body.at("/amount/value").stringValue());
        return new RefundRequest(
                request.pathSegment(4),
                request.header("paypal-request-id"),
                value.scale() > decimalsAtPayPal(currency)
                        ? 0
                        : value.movePointRight(decimals(currency)).longValueExact(),
                currency,
                Map.of(
                        "custom_id",
                        body.path("custom_id").asString(),
                        "invoice_id",
                        body.path("invoice_id").asString(),
                        "note_to_payer",
                        body.path("note_to_payer").asString("none")));
    }

    @Override
    Response refundOrReject(RefundRequest send) {
        Payment payment = payments.get(send.payment());
        if (payment == null) {
            return error(CommonError.NOT_FOUND);
        }
        if (!send.references().getOrDefault("invoice_id", "").matches(".{1,127}")
                || !send.references().getOrDefault("note_to_payer", "").matches(".{1,255}")) {
            return error(400, "INVALID_REQUEST", "The request is not well-formed.", "INVALID_STRING_LENGTH");
        }
        String issue = refusalByPayment.get(payment.id());
        if (findByInvoiceId(send).isPresent()) {
            issue = "DUPLICATE_INVOICE_ID";
        } else if (!send.currency().equals(payment.currency())) {
            issue = "REFUND_CAPTURE_CURRENCY_MISMATCH";
        } else if (send.amount() == 0) {
            issue = "DECIMAL_PRECISION";
        } else if (send.amount() > refundableAmount(payment.id())) {
            issue = refundableAmount(payment.id()) == 0 ? "CAPTURE_FULLY_REFUNDED" : "REFUND_AMOUNT_EXCEEDED";
        } else if (send.amount() < refundableAmount(payment.id())
                && "INQUIRY".equals(disputeStatusByPayment.get(payment.id()))) {
            issue = "TRANSACTION_DISPUTED";
        } else if (lacksFunds(send)) {
            issue = "REFUND_FAILED_INSUFFICIENT_FUNDS";
        }
        return issue == null ? createRefund(send) : error(422, "UNPROCESSABLE_ENTITY", UNPROCESSABLE_MESSAGE, issue);
    }

    @Override
    Response successResponse(Refund refund) {
        return new Response(201, refundJson(refund));
    }

    @Override
    Response replay(RefundRequest send, Response first) {
        return findByInvoiceId(send).map(this::successResponse).orElse(first);
    }

    @Override
    Response answerQuery(Request request) {
        if (request.path().equals(TOKEN_PATH)) {
            return issueToken(request);
        }
        if (request.path().equals(CERTIFICATE_PATH)) {
            return new Response(200, SIGNING_KEY.certificate());
        }
        if (request.path().equals("/v1/notifications/webhooks/" + WEBHOOK_ID)) {
            return new Response(
                    200,
                    subscribedEventTypes.stream()
                            .map(type -> "{\"name\":\"" + type + "\"}")
                            .collect(Collectors.joining(
                                    ",", "{\"url\":\"https://shop.example\",\"event_types\":[", "]}")));
        }
        if (request.path().equals("/v1/customer/disputes")) {
            String id = request.query().getOrDefault("disputed_transaction_id", "");
            String item = disputeStatusByPayment.containsKey(id) ? "{\"dispute_id\":\"PP-" + id + "\"}" : "";
            return new Response(200, "{\"items\":[" + item + "]}");
        }
        String id = request.pathSegment(4);
        Optional<Payment> payment = Optional.ofNullable(payments.get(id.replaceFirst("^(O|PP-)", "")));
        Optional<String> found = switch (request.pathSegment(3)) {
            case "refunds" -> findRefund(id).map(this::refundJson);
            case "captures" ->
                Optional.ofNullable(payments.get(id))
                        .map(paid -> captureJson(paid, !subscriptionPayments.contains(id)));
            case "orders" ->
                payment.filter(paid -> id.equals(orderOf(paid.id())) && !capturesWithoutOrder.contains(paid.id()))
                        .map(this::orderJson);
            case "disputes" -> payment.map(this::disputeJson);
            default -> Optional.empty();
        };
        return found.map(body -> new Response(200, body)).orElse(error(CommonError.NOT_FOUND));
    }

    @Override
    Response error(CommonError rejection) {
        return switch (rejection) {
            case UNAUTHENTICATED -> new Response(401, "{\"error\":\"invalid_token\"}");
            case RATE_LIMITED -> new Response(429, "{\"name\":\"RATE_LIMIT_REACHED\"}");
            case KEY_IN_USE, KEY_OF_ANOTHER_REQUEST ->
                error(
                        409,
                        "RESOURCE_CONFLICT",
                        "The server has detected a conflict while processing this request.",
                        "PREVIOUS_REQUEST_IN_PROGRESS");
            case INTERNAL -> new Response(500, "{\"name\":\"INTERNAL_SERVER_ERROR\"}");
            case NOT_FOUND ->
                error(404, "RESOURCE_NOT_FOUND", "The specified resource does not exist.", "INVALID_RESOURCE_ID");
        };
    }

    private Optional<Refund> findByInvoiceId(RefundRequest send) {
        return refundsOf(send.payment()).stream()
                .filter(refund -> send.references()
                        .getOrDefault("invoice_id", "")
                        .equals(refund.references().get("invoice_id")))
                .findFirst();
    }

    private Response issueToken(Request request) {
        String login = Base64.getEncoder().encodeToString((CLIENT_ID + ":" + SECRET).getBytes(StandardCharsets.UTF_8));
        if (!request.header("authorization").equals("Basic " + login)
                || violates(ContractViolation.REJECTS_CREDENTIALS)) {
            return new Response(401, "{\"error\":\"invalid_client\"}");
        }
        String token = UUID.randomUUID().toString();
        expiryByToken.put("Bearer " + token, now().plus(TOKEN_LIFE));
        return new Response(
                200, "{\"access_token\":\"%s\",\"expires_in\":%s}".formatted(token, TOKEN_LIFE.toSeconds()));
    }

    /** A capture's JSON. {@code namesOrder} is false for a capture that is listed inside its order, and for a sale. */
    private String captureJson(Payment payment, boolean namesOrder) {
        long left = refundableAmount(payment.id());
        String order = ",\"supplementary_data\":{\"related_ids\":{\"order_id\":\"" + orderOf(payment.id()) + "\"}}";
        return """
            {"id":"%s","status":"%s","amount":%s%s}\
            """.formatted(
                payment.id(),
                uncollectedStatusByPayment.getOrDefault(
                        payment.id(),
                        left <= 0 ? "REFUNDED" : left < payment.captured() ? "PARTIALLY_REFUNDED" : "COMPLETED"),
                amountJson(payment.captured(), payment),
                namesOrder ? order : "");
    }

    private String orderJson(Payment payment) {
        List<String> ids = new ArrayList<>(furtherCapturesByFirstCapture.getOrDefault(payment.id(), List.of()));
        ids.addFirst(payment.id());
        String captures =
                ids.stream().map(id -> captureJson(payment(id), false)).collect(Collectors.joining(","));
        String listed = ids.stream()
                .flatMap(id -> listNewestFirstUnlessHidden(id).stream())
                .map(this::refundJson)
                .collect(Collectors.joining(","));
        return "{\"id\":\"O%s\",\"status\":\"COMPLETED\",\"purchase_units\":[{\"payments\":{\"captures\":[%s]%s}}]}"
                .formatted(payment.id(), captures, listed.isEmpty() ? "" : ",\"refunds\":[" + listed + "]");
    }

    /**
     * A refund's JSON. Without a {@code custom_id} or {@code invoice_id} of its own, it shows the payment's. Its
     * {@code total_refunded_amount} is the sum of this refund and the payment's earlier ones, without those that failed.
     */
    private String refundJson(Refund refund) {
        long total = refundsOf(refund.payment()).stream()
                .filter(other -> isPaidOrPending(other) && other.id().compareTo(refund.id()) <= 0)
                .mapToLong(Refund::amount)
                .sum();
        return """
            {"id":"%s","status":"%s","amount":%s,"custom_id":"%s","invoice_id":"%s","create_time":"%s",\
            "seller_payable_breakdown":{"total_refunded_amount":%s},\
            "links":[{"href":"%s/v2/payments/captures/%s","rel":"up","method":"GET"}]}\
            """.formatted(
                        refund.id(),
                        refund.status(),
                        amountJson(refund.amount(), payment(refund.payment())),
                        refund.references().getOrDefault("custom_id", "7f9c24e8-3b12-4fef-91e0-56a2b9d1c0aa"),
                        refund.references().getOrDefault("invoice_id", "invoice-1"),
                        formatInZone(refund.createdAt(), "America/Los_Angeles"),
                        amountJson(total, payment(refund.payment())),
                        API_URL,
                        refund.payment());
    }

    /** The JSON of a sale's refund, which has the format of version 1 of PayPal's API and a negative amount. */
    private String saleRefundJson(Refund refund) {
        String currency = payment(refund.payment()).currency();
        return """
            {"id":"%s","sale_id":"%s","state":"%s","amount":{"total":"%s","currency":"%s"},"invoice_number":"%s"}\
            """.formatted(
                        refund.id(),
                        refund.payment(),
                        refund.status().toLowerCase(Locale.ROOT),
                        BigDecimal.valueOf(-refund.amount(), decimals(currency)).toPlainString(),
                        currency,
                        refund.references().getOrDefault("invoice_id", ""));
    }

    private String disputeJson(Payment payment) {
        String status = disputeStatusByPayment.getOrDefault(payment.id(), "OPEN");
        return """
            {"dispute_id":"PP-%1$s","disputed_transactions":[{"seller_transaction_id":"%1$s"}],"dispute_amount":%2$s,\
            "dispute_life_cycle_stage":"%3$s","status":%4$s,"links":[{"href":"%5$s","rel":"%6$s"}]}\
            """.formatted(
                        payment.id(),
                        amountJson(payment.captured(), payment),
                        status.equals("INQUIRY") ? "INQUIRY" : "CHARGEBACK",
                        status.matches("INQUIRY|OPEN")
                                ? "\"OPEN\""
                                : "\"RESOLVED\",\"dispute_outcome\":{\"outcome_code\":\""
                                        + (status.equals("APPEALABLE") ? "RESOLVED_BUYER_FAVOUR" : status) + "\"}",
                        API_URL + "/v1/customer/disputes/PP-" + payment.id(),
                        status.equals("APPEALABLE") ? "appeal" : "self");
    }

    private static String eventJson(int number, String type, String resource) {
        return "{\"id\":\"WH-%s\",\"event_type\":\"%s\",\"resource\":%s}".formatted(number, type, resource);
    }

    private static String amountJson(long minor, Payment payment) {
        String currency = payment.currency();
        BigDecimal major =
                BigDecimal.valueOf(minor, decimals(currency)).setScale(decimalsAtPayPal(currency), RoundingMode.UP);
        return "{\"currency_code\":\"%s\",\"value\":\"%s\"}".formatted(currency, major.toPlainString());
    }

    private static int decimalsAtPayPal(String currency) {
        return ZERO_DECIMAL_CURRENCIES.contains(currency) ? 0 : decimals(currency);
    }

    private static Response error(int status, String name, String message, String issue) {
        return new Response(
                status,
                "{\"name\":\"%s\",\"message\":\"%s\",\"debug_id\":\"1\",\"details\":[{\"issue\":\"%s\"}]}"
                        .formatted(name, message, issue));
    }
}
