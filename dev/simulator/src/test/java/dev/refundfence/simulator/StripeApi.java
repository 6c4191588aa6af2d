package dev.refundfence.simulator;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.stripe.net.Webhook.Util;
import dev.refundfence.simulator.Provider.Rejection;
import dev.refundfence.simulator.Provider.ResponseMode;
import dev.refundfence.simulator.Provider.Shown;
import dev.refundfence.simulator.Provider.Webhook;
import dev.refundfence.simulator.Truth.Payout;
import dev.refundfence.simulator.Truth.Way;
import java.net.URLDecoder;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Stripe's API. The archetypes of contracts use it too. */
final class StripeApi implements Api {

    private static final String WEBHOOK_SECRET = "whsec_" + "simulator".repeat(2);

    /** Every payment is a direct charge, and exists only in its seller's account. */
    static final StripeApi CONNECT = new StripeApi(true);

    private final boolean hasSellers;

    StripeApi(boolean hasSellers) {
        this.hasSellers = hasSellers;
    }

    static String seller(int payment) {
        return "acct_seller" + payment;
    }

    @Override
    public Map<String, String> settings() {
        return Map.of("account", "simulator/test", "api-key", "sk_test_simulator", "webhook-secrets", WEBHOOK_SECRET);
    }

    @Override
    public List<String> paymentIds(int payment) {
        return List.of("pi_" + (payment + 1), "ch_" + (payment + 1));
    }

    @Override
    public String id(Way way, int number) {
        return (way == Way.DISPUTE ? "du_" : "re_") + number;
    }

    @Override
    public Response answer(Provider provider, String method, String path, String query, String body) {
        Response rejection = hasSellers ? rejectionOfAccount(provider, path, query + body) : null;
        if (rejection != null) {
            return rejection;
        }
        if (method.equals("POST")) {
            return send(provider, body);
        }
        if (path.startsWith("/v1/payment_intents/")) {
            return intent(provider, paymentIn(path));
        }
        if (path.startsWith("/v1/charges/")) {
            return charge(provider, paymentIn(path), Api.lastPart(path));
        }
        if (path.equals("/v1/disputes")) {
            return list(provider.disputes(paymentIn(query)));
        }
        if (provider.isSilent()) {
            return SILENCE;
        }
        return path.equals("/v1/refunds")
                ? list(provider.refunds(paymentIn(query)))
                : provider.refund(Api.lastPart(path))
                        .map(refund -> Response.ok(json(refund)))
                        .orElse(error(404, "resource_missing"));
    }

    /** Null if the request acts for the seller that has its object, and may. */
    private Response rejectionOfAccount(Provider provider, String path, String parameters) {
        String named = provider.accountHeader;
        if (IntStream.range(0, Truth.PAYMENTS)
                .anyMatch(payment -> seller(payment).equals(named) && provider.isDisconnected(payment))) {
            return error(403, "account_invalid");
        }
        Optional<Integer> payment = path.startsWith("/v1/refunds/")
                ? provider.paymentOfRefund(Api.lastPart(path))
                : Optional.of(paymentIn(path + parameters));
        return payment.map(StripeApi::seller)
                        .filter(owner -> !owner.equals(named))
                        .isPresent()
                ? error(404, "resource_missing")
                : null;
    }

    private Response send(Provider provider, String form) {
        Map<String, String> fields = Stream.of(URLDecoder.decode(form, UTF_8).split("&"))
                .map(field -> field.split("=", 2))
                .collect(Collectors.toMap(field -> field[0], field -> field[1]));
        ResponseMode response =
                provider.send(fields.get("metadata[provider_key]"), Long.parseLong(fields.get("amount")));
        if (response == null) {
            return SILENCE;
        }
        return response.rejection() == null ? Response.ok(json(response.refund())) : rejection(response.rejection());
    }

    private static Response rejection(Rejection rejection) {
        return switch (rejection) {
            case DISPUTED -> error(400, "charge_disputed");
            case ALREADY_REFUNDED -> error(400, "charge_already_refunded");
            case TOO_LARGE -> error(400, "amount_too_large");
            case NO_FUNDS -> error(400, "balance_insufficient");
            case DECLINED -> error(400, "expired_card");
            case RATE_LIMITED, DUPLICATE -> error(429, "rate_limit");
        };
    }

    private Response intent(Provider provider, int payment) {
        if (provider.debit(payment) != BankDebit.State.ARRIVED) {
            return Response.ok(
                    "{\"id\":\"%s\",\"status\":\"%s\",\"amount\":%d,\"amount_received\":0,\"currency\":\"eur\"}"
                            .formatted(
                                    paymentIds(payment).getFirst(),
                                    provider.debit(payment) == BankDebit.State.SETTLING
                                            ? "processing"
                                            : "requires_payment_method",
                                    Truth.CAPTURED));
        }
        long released = provider.released(payment);
        return Response.ok("""
                {"id":"%s","amount_received":%2$d,"currency":"eur",\
                "latest_charge":{"amount":%3$d,"amount_captured":%2$d,"amount_refunded":%4$d,"disputed":%5$s}}\
                """.formatted(
                        paymentIds(payment).getFirst(),
                        provider.captured(payment),
                        provider.captured(payment) + released,
                        provider.refunded(payment) + released,
                        provider.wasDisputed(payment)));
    }

    private Response charge(Provider provider, int payment, String id) {
        BankDebit.State debit = provider.debit(payment);
        long released = provider.released(payment);
        return Response.ok("""
                {"id":"%s","status":"%s","payment_intent":"%s","currency":"eur",\
                "amount":%d,"amount_captured":%d,"amount_refunded":%d,"disputed":%s}\
                """.formatted(
                        id,
                        debit == BankDebit.State.ARRIVED
                                ? "succeeded"
                                : debit == BankDebit.State.SETTLING ? "pending" : "failed",
                        paymentIds(payment).getFirst(),
                        provider.captured(payment) + released,
                        provider.captured(payment),
                        provider.refunded(payment) + released,
                        provider.wasDisputed(payment)));
    }

    private Response list(List<Shown> oldestFirst) {
        return Response.ok(oldestFirst.reversed().stream()
                .map(this::json)
                .collect(Collectors.joining(",", "{\"object\":\"list\",\"has_more\":false,\"data\":[", "]}")));
    }

    @Override
    public Message webhook(Webhook webhook, boolean forged) {
        Payout payout = webhook.about().payout();
        List<String> ids = paymentIds(payout.payment());
        String content = switch (webhook.form()) {
            case WHOLE ->
                "\"type\":\"%s\",\"data\":{\"object\":%s}"
                        .formatted(
                                payout.way == Way.DISPUTE ? "charge.dispute.updated" : "refund.updated",
                                json(webhook.about()));
            case THIN -> "\"type\":\"refund.updated\",\"related_object\":{\"id\":\"" + payout.id + "\"}";
            case TOTAL -> """
                "type":"charge.refunded","data":{"object":{"object":"charge","id":"%s","payment_intent":"%s",\
                "currency":"eur","amount":%3$d,"amount_captured":%3$d,"amount_refunded":%4$d}}\
                """.formatted(ids.getLast(), ids.getFirst(), Truth.CAPTURED, webhook.refundedCents());
        };
        String account = hasSellers ? "\"account\":\"" + seller(payout.payment()) + "\"," : "";
        String body = "{\"id\":\"evt_%d\",\"created\":%d,%s}"
                .formatted(webhook.number(), webhook.at().getEpochSecond(), account + content);
        return signed(body, forged);
    }

    @Override
    public Message debitWebhook(boolean hasArrived) {
        return signed(
                "{\"id\":\"evt_debit\",\"type\":\"payment_intent.%s\",\"data\":{\"object\":{\"id\":\"pi_1\"}}}"
                        .formatted(hasArrived ? "succeeded" : "payment_failed"),
                false);
    }

    private static Message signed(String body, boolean forged) {
        // The adapter checks the signature's time against the real clock.
        long time = Util.getTimeNow();
        try {
            String signature = Util.computeHmacSha256(forged ? "whsec_guessed" : WEBHOOK_SECRET, time + "." + body);
            return new Message(Map.of("stripe-signature", "t=" + time + ",v1=" + signature), body);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private String json(Shown shown) {
        Payout payout = shown.payout();
        boolean isDispute = payout.way == Way.DISPUTE;
        String status = switch (shown.status()) {
            case PENDING -> isDispute ? "needs_response" : "pending";
            case PAID -> isDispute ? "lost" : "succeeded";
            case FAILED -> isDispute ? "won" : "failed";
        };
        String metadata = payout.reference == null
                ? ""
                : ",\"metadata\":{\"provider_key\":\"%s\",\"operation_key\":\"%s\"}"
                        .formatted(payout.reference, payout.request.key);
        List<String> ids = paymentIds(payout.payment());
        return """
                {"id":"%s","object":"%s","amount":%d,"currency":"eur","payment_intent":"%s","charge":"%s","created":%d,\
                "status":"%s"%s}\
                """.formatted(
                        payout.id,
                        isDispute ? "dispute" : "refund",
                        payout.cents,
                        ids.getFirst(),
                        ids.getLast(),
                        payout.madeAt.getEpochSecond(),
                        status,
                        metadata);
    }

    private static Response error(int status, String code) {
        return new Response(status, "{\"error\":{\"type\":\"invalid_request_error\",\"code\":\"" + code + "\"}}");
    }
}
