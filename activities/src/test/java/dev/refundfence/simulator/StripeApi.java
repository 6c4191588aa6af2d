package dev.refundfence.simulator;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.stripe.net.Webhook.Util;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.refundfence.simulator.Provider.Reply;
import dev.refundfence.simulator.Provider.Shown;
import dev.refundfence.simulator.Provider.Webhook;
import dev.refundfence.simulator.Truth.Payout;
import dev.refundfence.simulator.Truth.Way;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Puts a {@link Provider} behind Stripe's HTTP API, so that the product's real adapter reads every reply and webhook. The other
 * kinds of provider use the same API under their own contracts.
 */
final class StripeApi implements AutoCloseable {

    static final String INTENT = "pi_1";
    static final String CHARGE = "ch_1";
    static final String WEBHOOK_SECRET = "whsec_" + "simulator".repeat(2);

    private static final String REFUNDS = "/v1/refunds";

    private final HttpServer server;
    private volatile Provider provider;
    private volatile Reply last;
    private volatile RuntimeException broken;

    StripeApi() {
        try {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.createContext("/", this::answer);
        server.start();
    }

    URI address() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    }

    void serve(Provider next) {
        provider = next;
        broken = null;
    }

    /** What the provider replied to the last request; null if that reply is to be lost. */
    Reply takeReply() {
        if (broken != null) {
            throw broken;
        }
        Reply reply = last;
        last = null;
        return reply;
    }

    /** The replies to a read of the payment are never lost. */
    void readArrives() {
        Reply listed = takeReply();
        if (listed != null) {
            listed.shown().forEach(provider::received);
        }
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            ObjectNode body;
            try {
                body = body(exchange);
            } catch (RuntimeException e) {
                broken = e;
                body = error("api_error", "broken");
            }
            byte[] bytes = body.toString().getBytes(UTF_8);
            boolean missing = body.at("/error/code").asText().equals("resource_missing");
            exchange.sendResponseHeaders(missing ? 404 : body.has("error") ? 400 : 200, bytes.length);
            exchange.getResponseBody().write(bytes);
        }
    }

    private ObjectNode body(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        String form = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
        if (path.equals("/v1/payment_intents/" + INTENT)) {
            return intent();
        }
        if (path.equals("/v1/disputes")) {
            provider.disputes().forEach(provider::received);
            return list(provider.disputes());
        }
        if (!path.startsWith(REFUNDS)) {
            throw new IllegalStateException("the simulator's provider does not know " + path + ": add it to StripeApi");
        }
        boolean send = exchange.getRequestMethod().equals("POST");
        String id = path.equals(REFUNDS) ? null : path.substring(REFUNDS.length() + 1);
        Reply reply = send ? send(form) : provider.lookUp(id);
        last = reply;
        if (reply == null) {
            return error("api_error", "never_delivered");
        }
        if (reply.refusal() != null) {
            return error("invalid_request_error", reply.refusal());
        }
        if (send || id != null) {
            return reply.shown().isEmpty()
                    ? error("invalid_request_error", "resource_missing")
                    : json(reply.shown().getFirst());
        }
        return list(reply.shown());
    }

    private ObjectNode intent() {
        ObjectNode intent = object().put("id", INTENT)
                .put("amount_received", Truth.CAPTURED)
                .put("currency", "eur");
        intent.putObject("latest_charge")
                .put("amount", Truth.CAPTURED + provider.released())
                .put("amount_captured", Truth.CAPTURED)
                .put("amount_refunded", provider.refunded() + provider.released())
                .put("disputed", !provider.disputes().isEmpty());
        return intent;
    }

    private static ObjectNode list(List<Shown> oldestFirst) {
        ObjectNode list = object().put("object", "list").put("has_more", false);
        list.putArray("data")
                .addAll(oldestFirst.reversed().stream().map(StripeApi::json).toList());
        return list;
    }

    private Reply send(String form) {
        Map<String, String> fields = Stream.of(URLDecoder.decode(form, UTF_8).split("&"))
                .map(field -> field.split("=", 2))
                .collect(Collectors.toMap(field -> field[0], field -> field[1]));
        return provider.send(
                fields.get("metadata[operation_key]"),
                fields.get("metadata[provider_key]"),
                Long.parseLong(fields.get("amount")));
    }

    static String text(Webhook webhook) {
        Payout payout = webhook.about().payout();
        ObjectNode event = object().put("id", "evt_" + webhook.number())
                .put("type", payout.way == Way.DISPUTE ? "charge.dispute.updated" : "refund.updated")
                .put("created", webhook.at().getEpochSecond());
        if (webhook.form() == Provider.Form.TOTAL) {
            event.put("type", "charge.refunded")
                    .putObject("data")
                    .putObject("object")
                    .put("object", "charge")
                    .put("id", CHARGE)
                    .put("payment_intent", INTENT)
                    .put("currency", "eur")
                    .put("amount", Truth.CAPTURED)
                    .put("amount_captured", Truth.CAPTURED)
                    .put("amount_refunded", webhook.refundedCents());
        } else if (webhook.form() == Provider.Form.THIN) {
            event.putObject("related_object").put("id", payout.id);
        } else {
            event.putObject("data").set("object", json(webhook.about()));
        }
        return event.toString();
    }

    /** The headers of a webhook. The signature's time is the only use of the real clock. */
    static Map<String, List<String>> signed(String body, String secret) {
        long time = Util.getTimeNow();
        try {
            return Map.of(
                    "stripe-signature",
                    List.of("t=" + time + ",v1=" + Util.computeHmacSha256(secret, time + "." + body)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static ObjectNode json(Shown shown) {
        Payout payout = shown.payout();
        boolean isDispute = payout.way == Way.DISPUTE;
        String status = switch (shown.status()) {
            case PENDING -> isDispute ? "needs_response" : "pending";
            case PAID -> isDispute ? "lost" : "succeeded";
            case FAILED -> isDispute ? "won" : "failed";
        };
        ObjectNode json = object().put("id", payout.id)
                .put("object", isDispute ? "dispute" : "refund")
                .put("amount", payout.cents)
                .put("currency", "eur")
                .put("payment_intent", INTENT)
                .put("charge", CHARGE)
                .put("created", payout.madeAt.getEpochSecond())
                .put("status", status);
        if (shown.reference() != null) {
            json.putObject("metadata").put("provider_key", shown.reference()).put("operation_key", payout.request.key);
        }
        return json;
    }

    private static ObjectNode error(String type, String code) {
        ObjectNode body = object();
        body.putObject("error").put("type", type).put("code", code);
        return body;
    }

    private static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
