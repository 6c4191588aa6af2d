package dev.refundfence.provider.stripe;

import static dev.refundfence.provider.stripe.StripeSends.error;
import static dev.refundfence.provider.stripe.StripeSends.page;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.provider.HttpResult;
import dev.refundfence.provider.HttpResult.Replied;
import dev.refundfence.provider.ProviderOutcome.NotSent;
import dev.refundfence.provider.StopReason;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A read of a payment that gets no usable response. */
class StripeReadsTest extends ScriptedPayment {

    @ParameterizedTest
    @CsvSource({"pi_1, pi_2", "amount_received, x", "eur, x", "latest_charge, x", "amount_refunded, x", "disputed, x"})
    void refund_is_not_sent_if_payment_response_lacks_required_field(String text, String replacement) {
        assertThat(notSent(read(0, intent(9000, 0, false).replace(text, replacement))))
                .extracting(NotSent::why)
                .asString()
                .matches("the payment could not be read: unreadable_response: [a-z_.]+");
    }

    @Test
    void payment_lookup_is_inconclusive_if_stripe_reports_a_dispute_but_does_not_list_it() {
        assertThat(notSent(read(0, intent(9000, 0, true), page(false))).reason())
                .isEqualTo(StopReason.UNREACHABLE);
    }

    @ParameterizedTest
    @CsvSource({
        "401, invalid_request_error, '', CREDENTIALS_REJECTED, credentials_rejected",
        "403, invalid_request_error, '', CREDENTIALS_REJECTED, read access to PaymentIntents and Charges",
        "403, of_a_proxy, '', UNREACHABLE, http_403",
        "404, invalid_request_error, resource_missing, PAYMENT_NOT_FOUND, cannot find the payment",
        "500, api_error, '', UNREACHABLE, http_500"
    })
    void refund_is_not_sent_if_fetching_payment_fails(
            int status, String type, String code, StopReason reason, String why) {
        NotSent notSent = notSent(readFrom(0, List.of(new Replied(status, Map.of(), error(type, code, "")))));

        assertThat(notSent.reason()).isEqualTo(reason);
        assertThat(notSent.why()).contains(why);
    }

    @Test
    void permission_error_identifies_missing_permission() {
        List<HttpResult> responses = List.of(
                new Replied(200, Map.of(), intent(9000, 0, true)),
                new Replied(403, Map.of(), error("invalid_request_error", "", "")));

        assertThat(notSent(readFrom(0, responses)).why()).endsWith("read access to Disputes");
    }

    @Test
    void refund_is_not_sent_if_payment_lookup_times_out_or_is_throttled() {
        Duration wait = Duration.ofSeconds(7);

        assertThat(notSent(readFrom(0, List.of(new HttpResult.NoResponse("timeout")))))
                .isEqualTo(new NotSent("the payment could not be read: timeout"));
        assertThat(notSent(readFrom(0, List.of(new Replied(429, Map.of("retry-after", "" + wait.toSeconds()), ""))))
                        .retryAfter())
                .isEqualTo(wait);
    }
}
