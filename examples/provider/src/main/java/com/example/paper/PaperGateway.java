package com.example.paper;

import dev.refundfence.provider.HttpResult;
import dev.refundfence.provider.Json;
import dev.refundfence.provider.ParsedRefund;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderContract.LookupWay;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ProviderGateway.ProviderResult;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.Declined;
import dev.refundfence.provider.ProviderOutcome.NotFound;
import dev.refundfence.provider.ProviderOutcome.Unknown;
import dev.refundfence.provider.ProviderSettings;
import dev.refundfence.provider.Reply;
import dev.refundfence.provider.SendRequest;
import dev.refundfence.provider.SingleAttemptHttpClient;
import java.nio.charset.StandardCharsets;

/** Sends a refund to Paper, the invented example provider, and looks it up by the idempotency key that we sent with it. */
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
                .with("reference", send.providerKey().value())
                .with("payment", send.providerPaymentId())
                .with("cents", send.amount().minor())
                .with("currency", send.amount().currency())
                .toJson();
    }

    @Override
    public ProviderResult send(SendRequest send) {
        return interpretReply(
                send, exchange("POST", "/refunds", send.sentRequest()), "422 refused", new Declined("refused"));
    }

    @Override
    public ProviderResult lookUp(SendRequest send, LookupWay way) {
        HttpResult reply = exchange("GET", "/refunds/" + send.providerKey().value(), "");
        return interpretReply(send, reply, "404 no such refund", new NotFound("by our reference"));
    }

    private HttpResult exchange(String method, String path, String body) {
        var request = settings.request(path).header("Authorization", "Bearer " + settings.get("api-key"));
        return http.exchange(request, method, body.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * A reply is either a refund, or {@code knownError}: the HTTP status and error text that Paper documents for this request. Any other
     * reply has an unknown outcome.
     */
    private static ProviderResult interpretReply(
            SendRequest send, HttpResult http, String knownError, ProviderOutcome knownErrorOutcome) {
        return ProviderResult.fromHttp(http, reply -> {
            Json body = Json.parse(reply.body());
            ParsedRefund refund = reply.status() == 200 ? PaperJson.parseRefund(body) : null;
            if (refund != null) {
                return refund.toResult(send, PaperJson.evidence(body));
            }
            String status = "http_" + reply.status();
            boolean isKnownError = knownError.equals(reply.status() + " " + body.string("error"));
            return new ProviderResult(
                    isKnownError ? knownErrorOutcome : new Unknown(status),
                    new Reply(status, null, PaperJson.evidence(body)));
        });
    }
}
