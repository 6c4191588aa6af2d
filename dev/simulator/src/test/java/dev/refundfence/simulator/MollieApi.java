package dev.refundfence.simulator;

import static dev.refundfence.fake.Webhook.hexHmac;

import dev.refundfence.provider.Json;
import dev.refundfence.simulator.Provider.Rejection;
import dev.refundfence.simulator.Provider.ResponseMode;
import dev.refundfence.simulator.Provider.Shown;
import dev.refundfence.simulator.Provider.Webhook;
import dev.refundfence.simulator.Truth.Payout;
import dev.refundfence.simulator.Truth.Status;
import dev.refundfence.simulator.Truth.Way;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Mollie's API and its signed webhooks. Its chargebacks are those of direct debits, which cannot be contested. */
final class MollieApi implements Api {

    private static final String WEBHOOK_SECRET = "the simulator's webhook secret";

    @Override
    public Map<String, String> settings() {
        return Map.of(
                "account", "pfl_1/test",
                "api-key", "test_simulatorKeyOfThirtyCharacters",
                "webhook-secrets", WEBHOOK_SECRET);
    }

    @Override
    public List<String> paymentIds(int payment) {
        return List.of("tr_" + (payment + 1));
    }

    @Override
    public String id(Way way, int number) {
        return (way == Way.DISPUTE ? "chb_" : "re_") + number;
    }

    @Override
    public Response answer(Provider provider, String method, String path, String query, String body) {
        if (method.equals("POST")) {
            return send(provider, Json.parse(body));
        }
        if (path.endsWith("/chargebacks")) {
            return page("chargebacks", provider.disputes(paymentIn(path)));
        }
        if (!path.contains("/refunds")) {
            return payment(provider, paymentIn(path));
        }
        if (provider.isSilent()) {
            return SILENCE;
        }
        if (path.equals("/v2/refunds")) {
            return provider.refund(query.replaceFirst(".*from=", ""))
                    .map(first -> page("refunds", List.of(first)))
                    .orElse(error(400, "Invalid cursor value"));
        }
        return path.endsWith("/refunds")
                ? page("refunds", provider.refunds(paymentIn(path)).reversed())
                : provider.refund(Api.lastPart(path))
                        .filter(refund -> refund.payout().payment() == paymentIn(path))
                        .map(refund -> Response.ok(json(refund)))
                        .orElse(error(404, "No entity exists with that token"));
    }

    private Response send(Provider provider, Json order) {
        ResponseMode response =
                provider.send(order.string("metadata", "provider_key"), Api.cents(order.string("amount", "value")));
        if (response == null) {
            return SILENCE;
        }
        return response.rejection() == null
                ? new Response(201, json(response.refund()))
                : rejection(response.rejection());
    }

    private static Response rejection(Rejection rejection) {
        return switch (rejection) {
            case DISPUTED -> error(422, "The payment has been charged back");
            case ALREADY_REFUNDED -> error(422, "The payment has already been fully refunded");
            case TOO_LARGE -> error(422, "The amount is more than remains of the payment");
            case NO_FUNDS -> error(422, "Insufficient balance");
            case DECLINED -> error(422, "The payment cannot be refunded");
            case RATE_LIMITED -> error(429, "Try again later");
            case DUPLICATE -> error(409, "A duplicate refund has been detected");
        };
    }

    private Response payment(Provider provider, int payment) {
        return Response.ok("""
                {"id":"%s","mode":"test","status":"%s","amount":%s,"amountRefunded":%s,"amountChargedBack":%s,"_links":{%s}}\
                """.formatted(
                        paymentIds(payment).getFirst(),
                        switch (provider.debit(payment)) {
                            case SETTLING -> "pending";
                            case ARRIVED -> "paid";
                            case FAILED -> "failed";
                        },
                        amount(provider.captured(payment)),
                        amount(provider.refunded(payment)),
                        amount(provider.chargedBack(payment)),
                        provider.wasDisputed(payment) ? "\"chargebacks\":{\"href\":\"https://api.mollie.com\"}" : ""));
    }

    private Response page(String name, List<Shown> items) {
        return Response.ok("{\"count\":%d,\"_embedded\":{\"%s\":[%s]},\"_links\":{\"next\":null}}"
                .formatted(items.size(), name, items.stream().map(this::json).collect(Collectors.joining(","))));
    }

    @Override
    public Message webhook(Webhook webhook, boolean forged) {
        Payout payout = webhook.about().payout();
        String body = "{\"id\":\"event_%d\",\"type\":\"%s.changed\",\"entityId\":\"%s\",\"createdAt\":\"%s\"%s}"
                .formatted(
                        webhook.number(),
                        payout.way == Way.DISPUTE ? "chargeback" : "refund",
                        payout.id,
                        webhook.at().truncatedTo(ChronoUnit.SECONDS),
                        webhook.form() == Provider.Form.THIN
                                ? ""
                                : ",\"_embedded\":{\"entity\":" + json(webhook.about()) + "}");
        return signed(body, forged);
    }

    @Override
    public Message debitWebhook(boolean hasArrived) {
        return signed(
                "{\"id\":\"event_debit\",\"type\":\"payment.%s\",\"entityId\":\"tr_1\"}"
                        .formatted(hasArrived ? "paid" : "failed"),
                false);
    }

    private static Message signed(String body, boolean forged) {
        return new Message(
                Map.of("x-mollie-signature", "sha256=" + hexHmac(forged ? "guessed" : WEBHOOK_SECRET, body)), body);
    }

    private String json(Shown shown) {
        Payout payout = shown.payout();
        String status = switch (shown.status()) {
            case PENDING -> "pending";
            case PAID -> "refunded";
            case FAILED -> "failed";
        };
        String details = payout.way == Way.DISPUTE
                ? "\"reason\":{\"code\":\"MD06\"},\"reversedAt\":"
                        + (shown.status() == Status.FAILED ? "\"" + payout.madeAt + "\"" : "null")
                : "\"status\":\"%s\",\"metadata\":%s"
                        .formatted(
                                status,
                                payout.reference == null ? "null" : "{\"provider_key\":\"" + payout.reference + "\"}");
        return "{\"id\":\"%s\",\"mode\":\"test\",\"amount\":%s,\"paymentId\":\"%s\",\"createdAt\":\"%s\",%s}"
                .formatted(
                        payout.id,
                        amount(payout.cents),
                        paymentIds(payout.payment()).getFirst(),
                        payout.madeAt.truncatedTo(ChronoUnit.SECONDS),
                        details);
    }

    private static String amount(long cents) {
        return "{\"currency\":\"EUR\",\"value\":\"" + Api.decimal(cents) + "\"}";
    }

    private static Response error(int status, String detail) {
        return new Response(status, """
                {"status":%d,"title":"Error","detail":"%s","_links":{"documentation":{"href":"https://docs.mollie.com/"}}}\
                """.formatted(status, detail));
    }
}
