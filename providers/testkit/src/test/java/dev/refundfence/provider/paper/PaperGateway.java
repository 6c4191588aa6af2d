package dev.refundfence.provider.paper;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.refundfence.provider.CallOrder;
import dev.refundfence.provider.HttpResult;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderContract.Way;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ProviderGateway.ProviderResult;
import dev.refundfence.provider.SingleAttemptHttpClient;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;

/** The toy provider's adapter. */
final class PaperGateway implements ProviderGateway {

    private final PaperSettings settings;
    private final SingleAttemptHttpClient wire;

    PaperGateway(PaperSettings settings) {
        this.settings = settings;
        this.wire = new SingleAttemptHttpClient(settings.connectTimeout(), settings.readTimeout());
    }

    @Override
    public ProviderContract contract() {
        return PaperContract.USUAL;
    }

    @Override
    public String account() {
        return "default";
    }

    @Override
    public String render(CallOrder order) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("reference", order.providerKey().value())
                .put("slip", order.providerPaymentId())
                .put("cents", order.amount().minor())
                .put("currency", order.amount().currency())
                .toString();
    }

    @Override
    public ProviderResult send(CallOrder order) {
        return PaperReplies.toSend(order, exchange("POST", "/refunds", order.sentRequest()));
    }

    @Override
    public ProviderResult lookUp(CallOrder order, Way way) {
        return PaperReplies.toLookUp(order, exchange("GET", "/refunds/" + order.providerKey(), ""));
    }

    private HttpResult exchange(String method, String path, String body) {
        HttpRequest.Builder request = HttpRequest.newBuilder(settings.baseUrl().resolve(path))
                .header("Authorization", "Bearer " + settings.password());
        return wire.exchange(request, method, body.getBytes(StandardCharsets.UTF_8));
    }
}
