package dev.refundfence.simulator;

import dev.refundfence.fake.FakePayPal;
import dev.refundfence.provider.Json;
import dev.refundfence.simulator.Provider.Rejection;
import dev.refundfence.simulator.Provider.ResponseMode;
import dev.refundfence.simulator.Provider.Shown;
import dev.refundfence.simulator.Provider.Webhook;
import dev.refundfence.simulator.Truth.Payout;
import dev.refundfence.simulator.Truth.Status;
import dev.refundfence.simulator.Truth.Way;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** PayPal's Payments API, for a capture whose order lists its refunds. */
final class PayPalApi implements Api {

    @Override
    public Map<String, String> settings() {
        return Map.of(
                "account", "MERCHANT1/test",
                "client-id", "simulator-client",
                "client-secret", "simulator-secret",
                "webhook-secrets", FakePayPal.WEBHOOK_ID);
    }

    @Override
    public List<String> paymentIds(int payment) {
        return List.of("C000000000000000" + (payment + 1));
    }

    @Override
    public String otherFormOfId(int payment) {
        return "O" + paymentIds(payment).getFirst();
    }

    @Override
    public String id(Way way, int number) {
        return (way == Way.DISPUTE ? "PP-" : "R") + number;
    }

    @Override
    public Response answer(Provider provider, String method, String path, String query, String body) {
        if (path.equals("/v1/oauth2/token")) {
            return Response.ok("{\"access_token\":\"token\",\"expires_in\":86400}");
        }
        if (path.equals(FakePayPal.CERTIFICATE_PATH)) {
            return Response.ok(FakePayPal.SIGNING_KEY.certificate());
        }
        if (method.equals("POST")) {
            return send(provider, Json.parse(body));
        }
        if (path.startsWith("/v2/payments/captures/O")) {
            return error(404, "RESOURCE_NOT_FOUND", "INVALID_RESOURCE_ID");
        }
        if (path.startsWith("/v2/payments/captures/")) {
            return Response.ok(capture(provider, paymentIn(path)));
        }
        if (path.equals("/v1/customer/disputes")) {
            return Response.ok(provider.disputes(paymentIn(query)).stream()
                    .map(dispute -> "{\"dispute_id\":\"" + dispute.payout().id + "\"}")
                    .collect(Collectors.joining(",", "{\"items\":[", "]}")));
        }
        if (path.startsWith("/v1/customer/disputes/")) {
            return Response.ok(dispute(provider.dispute(Api.lastPart(path))));
        }
        if (provider.isSilent()) {
            return SILENCE;
        }
        return path.startsWith("/v2/checkout/orders/")
                ? order(provider, paymentIn(path))
                : provider.refund(Api.lastPart(path))
                        .map(refund -> Response.ok(refund(refund)))
                        .orElse(error(404, "RESOURCE_NOT_FOUND", "INVALID_RESOURCE_ID"));
    }

    private Response send(Provider provider, Json order) {
        ResponseMode response = provider.send(order.string("custom_id"), Api.cents(order.string("amount", "value")));
        if (response == null) {
            return SILENCE;
        }
        return response.rejection() == null
                ? new Response(201, refund(response.refund()))
                : rejection(response.rejection());
    }

    private static Response rejection(Rejection rejection) {
        return switch (rejection) {
            case DISPUTED -> unprocessable("REFUND_NOT_PERMITTED_DUE_TO_CHARGEBACK");
            case ALREADY_REFUNDED -> unprocessable("CAPTURE_FULLY_REFUNDED");
            case TOO_LARGE -> unprocessable("REFUND_AMOUNT_EXCEEDED");
            case NO_FUNDS -> unprocessable("REFUND_FAILED_INSUFFICIENT_FUNDS");
            case DECLINED -> unprocessable("PAYER_ACCOUNT_LOCKED_OR_CLOSED");
            case RATE_LIMITED, DUPLICATE -> new Response(429, "{\"name\":\"RATE_LIMIT_REACHED\"}");
        };
    }

    private String capture(Provider provider, int payment) {
        long refunded = provider.refunded(payment);
        return """
                {"id":"%1$s","status":"%2$s","amount":%3$s,"supplementary_data":{"related_ids":{"order_id":"O%1$s"}}}\
                """.formatted(
                        paymentIds(payment).getFirst(),
                        refunded == 0 ? "COMPLETED" : refunded < Truth.CAPTURED ? "PARTIALLY_REFUNDED" : "REFUNDED",
                        amount(Truth.CAPTURED));
    }

    private Response order(Provider provider, int payment) {
        return Response.ok("""
                {"id":"O%s","status":"COMPLETED","purchase_units":[{"payments":{"captures":[%s],"refunds":[%s]}}]}\
                """.formatted(
                        paymentIds(payment).getFirst(),
                        capture(provider, payment),
                        provider.refunds(payment).stream().map(this::refund).collect(Collectors.joining(","))));
    }

    @Override
    public Message webhook(Webhook webhook, boolean forged) {
        Shown shown = webhook.about();
        boolean isDispute = shown.payout().way == Way.DISPUTE;
        String type = switch (shown.status()) {
            case PENDING -> isDispute ? "CUSTOMER.DISPUTE.CREATED" : "PAYMENT.REFUND.PENDING";
            case PAID -> isDispute ? "CUSTOMER.DISPUTE.RESOLVED" : "PAYMENT.CAPTURE.REFUNDED";
            case FAILED -> isDispute ? "CUSTOMER.DISPUTE.RESOLVED" : "PAYMENT.REFUND.FAILED";
        };
        String body = "{\"id\":\"WH-%d\",\"event_type\":\"%s\",\"resource\":%s}"
                .formatted(webhook.number(), type, isDispute ? dispute(shown) : refund(shown));
        // The adapter checks the signature's time against the real clock.
        var signed = FakePayPal.signed(body, forged ? "ANOTHER" : FakePayPal.WEBHOOK_ID, Instant.now());
        return new Message(signed.headers(), body);
    }

    private String refund(Shown shown) {
        Payout payout = shown.payout();
        String status = switch (shown.status()) {
            case PENDING -> "PENDING";
            case PAID -> "COMPLETED";
            case FAILED -> "FAILED";
        };
        return """
                {"id":"%s","status":"%s","amount":%s,"custom_id":"%s","create_time":"%s",\
                "seller_payable_breakdown":{"total_refunded_amount":%s},\
                "links":[{"href":"https://api.sandbox.paypal.com/v2/payments/captures/%s","rel":"up"}]}\
                """.formatted(
                        payout.id,
                        status,
                        amount(payout.cents),
                        Objects.requireNonNullElse(payout.reference, "order"),
                        payout.madeAt.truncatedTo(ChronoUnit.SECONDS),
                        amount(shown.refundedSoFar()),
                        paymentIds(payout.payment()).getFirst());
    }

    private String dispute(Shown shown) {
        Payout payout = shown.payout();
        String status = shown.status() == Status.PENDING
                ? "\"OPEN\""
                : "\"RESOLVED\",\"dispute_outcome\":{\"outcome_code\":\"RESOLVED_%s_FAVOUR\"}"
                        .formatted(shown.status() == Status.PAID ? "BUYER" : "SELLER");
        return """
                {"dispute_id":"%s","disputed_transactions":[{"seller_transaction_id":"%s"}],"dispute_amount":%s,\
                "dispute_life_cycle_stage":"CHARGEBACK","status":%s}\
                """.formatted(payout.id, paymentIds(payout.payment()).getFirst(), amount(payout.cents), status);
    }

    private static String amount(long cents) {
        return "{\"currency_code\":\"EUR\",\"value\":\"" + Api.decimal(cents) + "\"}";
    }

    private static Response unprocessable(String issue) {
        return error(422, "UNPROCESSABLE_ENTITY", issue);
    }

    private static Response error(int status, String name, String issue) {
        return new Response(status, "{\"name\":\"%s\",\"details\":[{\"issue\":\"%s\"}]}".formatted(name, issue));
    }
}
