package com.example.paper;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.refundfence.provider.CallOrder;
import dev.refundfence.provider.HttpResult;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderContract.Way;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ProviderGateway.ProviderResult;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.Declined;
import dev.refundfence.provider.ProviderOutcome.NotFound;
import dev.refundfence.provider.ProviderOutcome.Unknown;
import dev.refundfence.provider.ProviderSettings;
import dev.refundfence.provider.Reply;
import dev.refundfence.provider.ShownRefund;
import dev.refundfence.provider.SingleAttemptHttpClient;
import java.nio.charset.StandardCharsets;

/** Sends a refund to Paper, and looks it up by our key. */
final class PaperGateway implements ProviderGateway {

    private final ProviderSettings settings;
    private final SingleAttemptHttpClient http;

    PaperGateway(ProviderSettings settings) {
        this.settings = settings;
        this.http = settings.http(SingleAttemptHttpClient.MAX_BODY_BYTES);
    }

    @Override
    public ProviderContract contract() {
        return settings.contract();
    }

    @Override
    public String account() {
        return settings.account();
    }

    @Override
    public String render(CallOrder order) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("reference", order.providerKey().value())
                .put("payment", order.providerPaymentId())
                .put("cents", order.amount().minor())
                .put("currency", order.amount().currency())
                .toString();
    }

    @Override
    public ProviderResult send(CallOrder order) {
        return read(order, exchange("POST", "/refunds", order.sentRequest()), "422 refused", new Declined("refused"));
    }

    @Override
    public ProviderResult lookUp(CallOrder order, Way way) {
        HttpResult reply = exchange("GET", "/refunds/" + order.providerKey().value(), "");
        return read(order, reply, "404 no such refund", new NotFound("by our reference"));
    }

    private HttpResult exchange(String method, String path, String body) {
        var request = settings.request(path).header("Authorization", "Bearer " + settings.get("api-key"));
        return http.exchange(request, method, body.getBytes(StandardCharsets.UTF_8));
    }

    /** Only a refund, or the one status and {@code error} that Paper documents for this request, says anything. All else is unknown. */
    private static ProviderResult read(CallOrder order, HttpResult http, String error, ProviderOutcome meaning) {
        return ProviderResult.of(http, reply -> {
            JsonNode body = PaperJson.parse(reply.body());
            ShownRefund refund = reply.status() == 200 ? PaperJson.refund(body) : null;
            if (refund != null) {
                return refund.result(order, PaperJson.evidence(body));
            }
            String status = "http_" + reply.status();
            boolean isThatError = error.equals(reply.status() + " " + body.path("error").asText());
            return new ProviderResult(
                    isThatError ? meaning : new Unknown(status), new Reply(status, null, PaperJson.evidence(body)));
        });
    }
}
