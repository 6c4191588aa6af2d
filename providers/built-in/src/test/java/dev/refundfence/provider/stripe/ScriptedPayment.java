package dev.refundfence.provider.stripe;

import static dev.refundfence.provider.stripe.StripeSends.error;
import static dev.refundfence.provider.stripe.StripeSends.sendRequest;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.provider.HttpResult;
import dev.refundfence.provider.HttpResult.Replied;
import dev.refundfence.provider.PaymentRead.Described;
import dev.refundfence.provider.PaymentRead.NoResponse;
import dev.refundfence.provider.ProviderGateway.PaymentResult;
import dev.refundfence.provider.ProviderGateway.ProviderResult;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.NotSent;
import dev.refundfence.provider.ReportedRefund.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** The responses about a payment of which 90.00 EUR were captured. */
abstract class ScriptedPayment {

    final List<String> asked = new ArrayList<>();

    PaymentResult read(long known, String... bodies) {
        return StripePayments.read(
                StripeSends.query(sendRequest(null).amount(), known < 0 ? null : known), 2, answering(bodies));
    }

    PaymentResult readFrom(long known, List<HttpResult> responses) {
        return StripePayments.read(
                StripeSends.query(sendRequest(null).amount(), known < 0 ? null : known), 2, answering(responses));
    }

    Function<String, HttpResult> answering(List<HttpResult> responses) {
        asked.clear();
        return path -> {
            asked.add(path);
            // A request that is repeated after the last response gets its first response again.
            return responses.get(asked.size() <= responses.size() ? asked.size() - 1 : asked.indexOf(path));
        };
    }

    /** A null body stands for a rejection. */
    Function<String, HttpResult> answering(String... bodies) {
        return answering(Stream.of(bodies)
                .<HttpResult>map(body -> body == null
                        ? new Replied(403, Map.of(), error("invalid_request_error", "", ""))
                        : new Replied(200, Map.of(), body))
                .toList());
    }

    /** Finds the entry of the first body, and must use every body. Null if it is no refund. */
    Status found(String... bodies) {
        ProviderResult result =
                StripePayments.findRefund(StripeBody.parse(bodies[0]).string("id"), null, 2, answering(bodies));
        assertThat(asked).hasSameSizeAs(bodies);
        return result.outcome() instanceof ProviderOutcome.Declined
                        || (result.reports().isEmpty() && result.outcome() instanceof ProviderOutcome.Failed)
                ? null
                : result.reports().getFirst().refund().status();
    }

    static Described shown(PaymentResult result) {
        return (Described) result.read();
    }

    static NotSent notSent(PaymentResult result) {
        return ((NoResponse) result.read()).notSent();
    }

    static String intent(long authorised, long refunded, boolean disputed) {
        return """
            {"id":"pi_1","object":"payment_intent","amount_received":9000,"currency":"eur","transfer_data":null,\
            "latest_charge":{"id":"ch_1","amount":%d,"amount_captured":9000,"amount_refunded":%d,"disputed":%b}}\
            """.formatted(authorised, refunded, disputed);
    }

    static String byHand(String amount) {
        return """
            {"id":"re_%1$s","object":"refund","amount":%1$s,"currency":"eur","payment_intent":"pi_1","status":"succeeded"}\
            """.formatted(amount);
    }
}
