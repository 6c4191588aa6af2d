package dev.refundfence.engine.simulator;

import dev.refundfence.engine.simulator.Provider.Refusal;
import dev.refundfence.engine.simulator.Provider.Reply;
import dev.refundfence.engine.simulator.Provider.Webhook;
import dev.refundfence.engine.simulator.Truth.Payout;
import dev.refundfence.engine.simulator.Truth.Way;
import dev.refundfence.provider.Json;
import java.util.List;
import java.util.Map;

/** TapPay's API, in whole dollars. A read shows only the refunded total, and there are no webhooks. */
final class TapPayApi implements Api {

    private static final String MERCHANT = "simulator_CTBC";

    @Override
    public Map<String, String> settings() {
        return Map.of("account", MERCHANT + "/test", "merchant-id", MERCHANT, "partner-key", "partner_simulator");
    }

    @Override
    public List<String> paymentIds(int payment) {
        return List.of("D2030" + (payment + 1));
    }

    @Override
    public String id(Way way, int number) {
        return (way == Way.DISPUTE ? "CB" : "DR") + number;
    }

    @Override
    public String currency() {
        return "TWD";
    }

    @Override
    public Response answer(Provider provider, String method, String path, String query, String body) {
        if (path.endsWith("/refund")) {
            return send(provider, Json.parse(body));
        }
        if (provider.isSilent()) {
            return SILENCE;
        }
        int payment = paymentIn(body);
        long refunded = provider.showTotal(payment);
        return Response.ok("""
                {"status":2,"trade_records":[{"rec_trade_id":"%s","currency":"TWD","original_amount":%d,"amount":%d,\
                "refunded_amount":%d,"record_status":1,"is_captured":true}]}\
                """.formatted(
                        paymentIds(payment).getFirst(),
                        Truth.CAPTURED / 100,
                        (Truth.CAPTURED - refunded) / 100,
                        refunded / 100));
    }

    private static Response send(Provider provider, Json order) {
        Reply reply = provider.send(order.string("bank_refund_id"), order.number("amount") * 100);
        if (reply == null) {
            return SILENCE;
        }
        if (reply.refusal() != null) {
            return Response.ok("{\"status\":" + (reply.refusal() == Refusal.DECLINED ? 4002 : 10051) + "}");
        }
        Payout refund = reply.refund().payout();
        return Response.ok("{\"status\":0,\"refund_id\":\"%s\",\"refund_amount\":%d,\"currency\":\"TWD\"}"
                .formatted(refund.id, refund.cents / 100));
    }

    @Override
    public Message webhook(Webhook webhook, boolean forged) {
        return null;
    }
}
