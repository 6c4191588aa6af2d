package dev.refundfence.fake;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A fake of Mollie. It forgets an idempotency key after an hour, and rejects a second refund of the same amount within
 * that hour. Its response to a new refund says {@code pending}, even if the refund is paid at once. A dispute's status is
 * {@code received} or {@code reversed}. It can be contested, unless the payment was {@linkplain #payByDirectDebit a direct debit}.
 */
public final class FakeMollie extends FakeProvider {

    private static final String API_KEY = "test_ourFakeKeyOfThirtyCharacters";
    private static final String WEBHOOK_SECRET = "the fake's webhook secret";
    private static final Duration KEY_AND_DUPLICATE_WINDOW = Duration.ofHours(1);

    private final Map<String, Long> voucherAmounts = new HashMap<>();
    private final Set<String> directDebits = new HashSet<>();
    private final Map<String, Instant> chargebackTimes = new HashMap<>();

    public FakeMollie() throws IOException {
        super(new StatusNames("refunded", List.of("failed", "canceled")), KEY_AND_DUPLICATE_WINDOW);
        startServer();
    }

    /** Marks this part of a captured payment, in minor units, as paid with a voucher, which Mollie cannot refund. */
    public synchronized void payWithVoucher(String payment, long minor) {
        voucherAmounts.put(payment, minor);
    }

    /** The chargeback of this payment will have a {@code reason}, as only those of direct debits do. */
    public synchronized void payByDirectDebit(String payment) {
        directDebits.add(payment);
    }

    @Override
    long refundableAmount(String payment) {
        return super.refundableAmount(payment) - voucherAmounts.getOrDefault(payment, 0L);
    }

    @Override
    public Map<String, String> settings() {
        return Map.of("account", "pfl_1/test", "api-key", API_KEY, "webhook-secrets", WEBHOOK_SECRET);
    }

    @Override
    public String paymentId(long number) {
        return "tr_" + number;
    }

    @Override
    public Webhook signedWebhook(String event) {
        String signature =
                Webhook.hexHmac(violates(ContractViolation.SIGNS_WRONGLY) ? "another" : WEBHOOK_SECRET, event);
        return new Webhook(Map.of("x-mollie-signature", "sha256=" + signature), event);
    }

    @Override
    String refundId(int number) {
        return "re_" + number;
    }

    @Override
    void onRefundChanged(Refund refund) {
        publishEvent(number -> eventJson(number, "refund." + refund.status(), refund.id(), json(refund)));
    }

    @Override
    void onDisputeChanged(Payment payment, String status) {
        publishEvent(
                number -> eventJson(number, "chargeback." + status, "chb_" + payment.id(), chargebackJson(payment)));
    }

    @Override
    boolean isAuthenticated(Request request) {
        return request.header("authorization").equals("Bearer " + API_KEY)
                && !violates(ContractViolation.REJECTS_CREDENTIALS);
    }

    @Override
    @Nullable
    RefundRequest parseRefundRequest(Request request) {
        if (!request.isPost() || !request.path().matches("/v2/payments/[^/]+/refunds")) {
            return null;
        }
        JsonNode body = request.json();
        String currency = body.at("/amount/currency").asString();
        var value = new BigDecimal(body.at("/amount/value").stringValue());
        return new RefundRequest(
                request.pathSegment(3),
                request.header("idempotency-key"),
                value.scale() == decimals(currency) ? value.unscaledValue().longValueExact() : 0,
                currency,
                Map.of(
                        "metadata",
                        body.path("metadata").toString(),
                        "description",
                        body.path("description").asString()));
    }

    @Override
    Response refundOrReject(RefundRequest send) {
        Payment payment = payments.get(send.payment());
        if (payment == null) {
            return error(CommonError.NOT_FOUND);
        }
        if (send.references().getOrDefault("description", "").length() > 255
                || send.references().getOrDefault("metadata", "").getBytes(StandardCharsets.UTF_8).length > 1_024) {
            return error(422, "Unprocessable Entity", "The description or the metadata is too long");
        }
        if (send.amount() < 1 || !send.currency().equals(payment.currency())) {
            return error(422, "Unprocessable Entity", "The amount has a wrong currency or number of decimals");
        }
        if (send.amount() > refundableAmount(payment.id())) {
            return error(422, "Unprocessable Entity", "The amount is more than remains of the payment");
        }
        boolean isDuplicate = refundsOf(payment.id()).stream()
                .anyMatch(other -> other.amount() == send.amount()
                        && other.createdAt().plus(KEY_AND_DUPLICATE_WINDOW).isAfter(now()));
        if (isDuplicate) {
            return error(409, "Conflict", "A duplicate refund has been detected");
        }
        return lacksFunds(send) ? createRefund(send, "queued") : createRefund(send);
    }

    @Override
    boolean isQueuedForLackOfFunds(Refund refund) {
        return refund.status().equals("queued");
    }

    @Override
    Response successResponse(Refund refund) {
        return new Response(201, json(refund.status().equals("refunded") ? refund.withStatus("pending") : refund));
    }

    @Override
    String contentType() {
        return "application/hal+json";
    }

    @Override
    Response answerQuery(Request request) {
        if (request.path().equals("/v2/refunds")) {
            return findRefund(request.query().getOrDefault("from", ""))
                    .map(first -> pageResponse("refunds", List.of(json(first)), null))
                    .orElse(error(400, "Bad Request", "Invalid cursor value"));
        }
        Payment payment = payments.get(request.pathSegment(3));
        if (payment == null) {
            return error(CommonError.NOT_FOUND);
        }
        if (!request.pathSegment(5).isEmpty()) {
            return findRefund(request.pathSegment(5))
                    .filter(refund -> refund.payment().equals(payment.id()))
                    .map(refund -> new Response(200, json(refund)))
                    .orElse(error(CommonError.NOT_FOUND));
        }
        return switch (request.pathSegment(4)) {
            case "refunds" -> refundsPage(payment, request);
            case "chargebacks" ->
                pageResponse(
                        "chargebacks",
                        disputeStatusByPayment.containsKey(payment.id()) ? List.of(chargebackJson(payment)) : List.of(),
                        null);
            default -> new Response(200, json(payment));
        };
    }

    @Override
    Response error(CommonError rejection) {
        return switch (rejection) {
            case UNAUTHENTICATED -> error(401, "Unauthorized Request", "The key is not valid");
            case RATE_LIMITED -> error(429, "Too Many Requests", "Try again later");
            case KEY_IN_USE -> error(409, "Conflict", "A request with this key is in progress");
            case KEY_OF_ANOTHER_REQUEST -> error(400, "Bad Request", "The key was used with other parameters");
            case INTERNAL -> error(500, "Internal Server Error", "Something went wrong");
            case NOT_FOUND -> error(404, "Not Found", "No entity exists with that token");
        };
    }

    private Response refundsPage(Payment payment, Request request) {
        String from = request.query().get("from");
        int limit = Integer.parseInt(request.query().getOrDefault("limit", "50"));
        List<Refund> rest = listNewestFirstUnlessHidden(payment.id()).stream()
                .dropWhile(refund -> from != null && !refund.id().equals(from))
                .toList();
        return pageResponse(
                "refunds",
                rest.stream().limit(limit).map(this::json).toList(),
                rest.size() > limit
                        ? request.path() + "?from=" + rest.get(limit).id() + "&limit=" + limit
                        : null);
    }

    private static Response pageResponse(String name, List<String> items, @Nullable String next) {
        return new Response(
                200,
                "{\"count\":%s,\"_embedded\":{\"%s\":[%s]},\"_links\":{\"previous\":null,\"next\":%s}}"
                        .formatted(
                                items.size(),
                                name,
                                String.join(",", items),
                                next == null ? "null" : "{\"href\":\"https://api.mollie.com" + next + "\"}"));
    }

    private String json(Payment payment) {
        String dispute = disputeStatusByPayment.get(payment.id());
        long whole = authorisedAmounts.getOrDefault(payment.id(), payment.captured());
        return """
            {"resource":"payment","id":"%s","mode":"test","method":"%s","status":"%s","amount":%s,%s"amountRefunded":%s,\
            "amountRemaining":%s,%s"_links":{%s}}\
            """.formatted(
                        payment.id(),
                        voucherAmounts.containsKey(payment.id()) ? "voucher" : "ideal",
                        uncollectedStatusByPayment.getOrDefault(
                                payment.id(), payment.captured() < whole ? "authorized" : "paid"),
                        amountJson(whole, payment),
                        authorisedAmounts.containsKey(payment.id())
                                ? "\"amountCaptured\":" + amountJson(payment.captured(), payment) + ","
                                : "",
                        amountJson(paidOrPendingTotal(payment.id()), payment),
                        amountJson(Math.max(0, refundableAmount(payment.id())), payment),
                        "received".equals(dispute)
                                ? "\"amountChargedBack\":" + amountJson(payment.captured(), payment) + ","
                                : "",
                        dispute == null ? "" : "\"chargebacks\":{\"href\":\"https://api.mollie.com\"}");
    }

    private String json(Refund refund) {
        return """
            {"resource":"refund","id":"%s","mode":"test","description":"Order","amount":%s,"status":"%s","metadata":%s,\
            "paymentId":"%s","createdAt":"%s"}\
            """.formatted(
                        refund.id(),
                        amountJson(refund.amount(), payment(refund.payment())),
                        refund.status(),
                        refund.references().getOrDefault("metadata", "null"),
                        refund.payment(),
                        refund.createdAt().truncatedTo(ChronoUnit.SECONDS));
    }

    private String chargebackJson(Payment payment) {
        return """
            {"resource":"chargeback","id":"chb_%1$s","amount":%2$s,"paymentId":"%1$s","reason":%3$s,"createdAt":"%4$s","reversedAt":%5$s}\
            """.formatted(
                        payment.id(),
                        amountJson(payment.captured(), payment),
                        directDebits.contains(payment.id())
                                ? "{\"code\":\"MD06\",\"description\":\"Disputed by the debtor\"}"
                                : "null",
                        chargebackTimes.computeIfAbsent(payment.id(), first -> now().truncatedTo(ChronoUnit.SECONDS)),
                        "reversed".equals(disputeStatusByPayment.get(payment.id())) ? "\"" + now() + "\"" : "null");
    }

    private String eventJson(int number, String type, String entityId, String entity) {
        return """
            {"resource":"event","id":"event_%s","type":"%s","entityId":"%s","createdAt":"%s","_embedded":{"entity":%s}}\
            """.formatted(number, type, entityId, now(), entity);
    }

    private static String amountJson(long minor, Payment payment) {
        return "{\"currency\":\"%s\",\"value\":\"%s\"}"
                .formatted(
                        payment.currency(),
                        BigDecimal.valueOf(minor, decimals(payment.currency())).toPlainString());
    }

    private static Response error(int status, String title, String detail) {
        return new Response(
                status, "{\"status\":%s,\"title\":\"%s\",\"detail\":\"%s\"}".formatted(status, title, detail));
    }
}
