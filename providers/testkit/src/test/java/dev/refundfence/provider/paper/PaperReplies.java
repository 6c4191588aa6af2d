package dev.refundfence.provider.paper;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.refundfence.core.Bounded;
import dev.refundfence.provider.CallOrder;
import dev.refundfence.provider.HttpResult;
import dev.refundfence.provider.HttpResult.NeverSent;
import dev.refundfence.provider.HttpResult.NoReply;
import dev.refundfence.provider.HttpResult.Replied;
import dev.refundfence.provider.ProviderGateway.ProviderResult;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.Declined;
import dev.refundfence.provider.ProviderOutcome.Failed;
import dev.refundfence.provider.ProviderOutcome.Mismatch;
import dev.refundfence.provider.ProviderOutcome.NotFound;
import dev.refundfence.provider.ProviderOutcome.NotSent;
import dev.refundfence.provider.ProviderOutcome.Pending;
import dev.refundfence.provider.ProviderOutcome.Succeeded;
import dev.refundfence.provider.ProviderOutcome.Unknown;
import dev.refundfence.provider.Reply;
import dev.refundfence.provider.StopReason;
import java.io.IOException;

/** Maps the toy provider's replies to outcomes. */
final class PaperReplies {

    private static final JsonMapper JSON = new JsonMapper();

    private PaperReplies() {}

    static ProviderResult toSend(CallOrder order, HttpResult http) {
        return read(order, http, "refused", new Declined("refused"));
    }

    static ProviderResult toLookUp(CallOrder order, HttpResult http) {
        return read(order, http, "no such slip", new NotFound("by our reference"));
    }

    /** {@code error}: the one error that is meaningful for this request; {@code meaning}: its outcome. */
    private static ProviderResult read(CallOrder order, HttpResult http, String error, ProviderOutcome meaning) {
        return switch (http) {
            case NeverSent none -> new ProviderResult(new NotSent(none.why()), null);
            case NoReply missing -> new ProviderResult(new Unknown(missing.why()), null);
            case Replied reply -> {
                JsonNode slip = parse(reply.body());
                ProviderOutcome outcome =
                        slip.path("error").asText().equals(error) ? meaning : outcome(order, reply, slip);
                yield new ProviderResult(
                        outcome, new Reply("http_" + reply.status(), null, slip.path("state") + " " + slip.path("no")));
            }
        };
    }

    private static ProviderOutcome outcome(CallOrder order, Replied reply, JsonNode slip) {
        if (reply.status() == 200) {
            return ofSlip(order, slip);
        }
        // Only the provider's own error proves a rejection: a proxy may have forwarded the request.
        return switch (slip.path("error").asText().equals("not today") ? reply.status() : 0) {
            case 401, 403 -> new NotSent(StopReason.CREDENTIALS_REFUSED);
            case 429 -> new NotSent("rate_limited", reply.retryAfter());
            default -> new Unknown("http_" + reply.status());
        };
    }

    private static ProviderOutcome ofSlip(CallOrder order, JsonNode slip) {
        String no = slip.path("no").asText();
        if (no.isEmpty() || !slip.path("cents").isIntegralNumber()) {
            return new Unknown("unreadable_answer");
        }
        boolean asOrdered = slip.path("slip").asText().equals(order.providerPaymentId())
                && slip.path("cents").asLong() == order.amount().minor()
                && slip.path("currency").asText().equals(order.amount().currency());
        if (!asOrdered) {
            return new Mismatch("slip " + no);
        }
        String state = slip.path("state").asText();
        return switch (state) {
            case "paid" -> new Succeeded(no);
            case "in the tray" -> new Pending(no, "in_the_tray");
            case "torn" -> new Failed(no, "torn");
            default -> new Unknown("unknown_status_" + Bounded.code(state));
        };
    }

    private static JsonNode parse(String body) {
        try {
            return JSON.readTree(body);
        } catch (IOException unreadable) {
            return MissingNode.getInstance();
        }
    }
}
