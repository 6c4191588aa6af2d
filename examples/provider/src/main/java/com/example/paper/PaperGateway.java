package com.example.paper;

import dev.refundfence.provider.HttpResult;
import dev.refundfence.provider.Json;
import dev.refundfence.provider.ParsedRefund;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ProviderGateway.ProviderResult;
import dev.refundfence.provider.ProviderOutcome.Declined;
import dev.refundfence.provider.ProviderOutcome.Unknown;
import dev.refundfence.provider.ProviderSettings;
import dev.refundfence.provider.Response;
import dev.refundfence.provider.SendRequest;
import dev.refundfence.provider.SingleAttemptHttpClient;
import java.nio.charset.StandardCharsets;

/**
 * Sends refunds to Paper, the fictional example provider. Paper has no idempotency keys, so every request that it accepts is a new refund.
 */
final class PaperGateway implements ProviderGateway {

    private final ProviderSettings settings;
    private final SingleAttemptHttpClient http;

    PaperGateway(ProviderSettings settings) {
        this.settings = settings;
        this.http = settings.newHttpClient(SingleAttemptHttpClient.MAX_BODY_BYTES);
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
    public String render(SendRequest send) {
        return Json.EMPTY
                .with("payment", send.providerPaymentId())
                .with("cents", send.amount().minor())
                .with("currency", send.amount().currency())
                .toJson();
    }

    @Override
    public ProviderResult send(SendRequest send) {
        var request = settings.request("/refunds").header("Authorization", "Bearer " + settings.get("api-key"));
        HttpResult result = http.exchange(request, "POST", send.sentRequest().getBytes(StandardCharsets.UTF_8));
        return ProviderResult.fromHttp(result, response -> interpret(send, response));
    }

    /** A response is either a refund or the one error that Paper documents. Any other response has an unknown outcome. */
    private static ProviderResult interpret(SendRequest send, HttpResult.Replied response) {
        Json body = Json.parse(response.body());
        ParsedRefund refund = response.status() == 200 ? PaperJson.parseRefund(body) : null;
        if (refund != null) {
            return refund.toResult(send, PaperJson.evidence(body));
        }
        String status = "http_" + response.status();
        boolean isDeclined = response.status() == 422 && body.string("error").equals("rejected");
        return new ProviderResult(
                isDeclined ? new Declined("rejected") : new Unknown(status),
                new Response(status, null, PaperJson.evidence(body)));
    }
}
