package dev.refundfence.provider.stripe;

import static dev.refundfence.provider.stripe.StripeSends.PROVIDER_KEY;
import static dev.refundfence.provider.stripe.StripeSends.refund;
import static dev.refundfence.provider.stripe.StripeSends.sendRequest;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.stripe.net.Webhook;
import dev.refundfence.core.Money;
import dev.refundfence.provider.Dispute;
import dev.refundfence.provider.PaymentHint;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.ProviderOutcome.Failed;
import dev.refundfence.provider.ProviderOutcome.Succeeded;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.WebhookMessage;
import dev.refundfence.provider.WebhookMessage.Authentic;
import dev.refundfence.provider.WebhookMessage.Forged;
import dev.refundfence.provider.stripe.StripeWebhooks.StripeEvents;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Verifying and parsing Stripe's webhooks. */
class StripeWebhooksTest {

    private static final String OLD = "whsec_" + "o".repeat(32);
    private static final String NEW = "whsec_" + "n".repeat(32);
    private static final long NOW = 1_800_000_000;
    private static final StripeWebhooks READER = new StripeWebhooks(
            "acct_1/test", List.of(OLD, NEW), Clock.fixed(Instant.ofEpochSecond(NOW), ZoneOffset.UTC));

    private static WebhookMessage read(String header, String body) {
        return READER.read(Map.of("stripe-signature", List.of(header)), body.getBytes(StandardCharsets.UTF_8));
    }

    private static String signed(String secret, String body, long at) {
        try {
            return Webhook.Signature.generateSignatureHeader(body, secret, at);
        } catch (GeneralSecurityException broken) {
            throw new IllegalStateException(broken);
        }
    }

    private static ProviderEvent event(String body) {
        WebhookMessage message = read(signed(OLD, body, NOW), body);
        assertThat(message).isInstanceOf(Authentic.class);
        return ((Authentic) message).event();
    }

    private static String body(String type, String object) {
        return "{\"id\":\"evt_1\",\"object\":\"event\",\"api_version\":\"2099-01-01.tomorrow\",\"type\":\"" + type
                + "\",\"data\":{\"object\":" + object + "}}";
    }

    @Test
    void accepts_signature_from_any_configured_secret() {
        assertThat(read(signed(OLD, "{}", NOW), "{}")).isInstanceOf(Authentic.class);
        assertThat(read(signed(NEW, "{}", NOW), "{}")).isInstanceOf(Authentic.class);
        assertThat(read(signed(NEW, "{}", NOW) + ",v1=00,v0=00", "{}")).isInstanceOf(Authentic.class);
        assertThat(read(signed(NEW, "{}", NOW).replace(",v1=", ",v1=00,v1="), "{}"))
                .isInstanceOf(Authentic.class);
        assertThat(read(signed(NEW, "{}", NOW).replace(",v1=", ",v0="), "{}")).isInstanceOf(Forged.class);
        assertThat(read(signed("whsec_" + "x".repeat(32), "{}", NOW), "{}")).isInstanceOf(Forged.class);
        assertThat(read(signed(OLD, "{}", NOW), "{ }")).isInstanceOf(Forged.class);
    }

    @ParameterizedTest
    @ValueSource(longs = {-301, 301})
    void rejects_timestamp_outside_tolerance(long seconds) {
        assertThat(read(signed(OLD, "{}", NOW + seconds), "{}")).isInstanceOf(Forged.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "t", "t=", "t=x,v1=00", "v1=00", "t=1800000000", "t=99999999999999999999,v1=00", "t=1,t"})
    void malformed_header_is_rejected_without_exception(String header) {
        assertThat(read(header, "{}")).isInstanceOf(Forged.class);
        assertThat(READER.read(Map.of(), new byte[] {(byte) 0xff})).isInstanceOf(Forged.class);
    }

    @Test
    void rejected_webhook_reports_specific_cause() {
        assertThat(List.of("", signed("whsec_" + "x".repeat(32), "{}", NOW - 301), signed(OLD, "{}", NOW - 301)))
                .map(header -> ((Forged) read(header, "{}")).why())
                .satisfiesExactly(
                        why -> assertThat(why).contains("Stripe-Signature"),
                        why -> assertThat(why).contains("webhook-secrets").doesNotContain("clock"),
                        why -> assertThat(why).contains("clock").doesNotContain("webhook-secrets"));
    }

    @ParameterizedTest
    @CsvSource({
        "v1.charge.refunded, ch_1, true",
        "v1.charge.dispute.closed, dp_1, true",
        "v1.refund.failed, re_1, false"
    })
    void webhook_without_a_refund_id_is_stored_in_full(String type, String object, boolean isStoredWhole) {
        String thin = "{\"id\":\"evt_1\",\"type\":\"%s\",\"related_object\":{\"id\":\"%s\"}}".formatted(type, object);

        assertThat(event(thin).response().payload().equals(thin)).isEqualTo(isStoredWhole);
        assertThat(event(thin).refundRef().providerRefundId()).isEqualTo(isStoredWhole ? null : object);
    }

    @Test
    void huge_header_does_not_overflow_stack() {
        assertThat(read("t=" + NOW + ",a=0".repeat(100_000), "{}")).isInstanceOf(Forged.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"refund.created", "refund.updated", "refund.failed", "charge.refund.updated"})
    void refund_webhook_is_parsed_into_refund_id_and_outcome(String type) {
        ProviderEvent event = event(body(type, refund("succeeded")));

        assertThat(event.id()).isEqualTo("evt_1");
        assertThat(event.refundRef()).isEqualTo(new ProviderEvent.RefundRef(PROVIDER_KEY.value(), "re_1"));
        assertThat(event.outcomeFor().apply(sendRequest(null))).isEqualTo(new Succeeded("re_1"));
        assertThat(event(body(type, refund("failed"))).outcomeFor().apply(sendRequest(null)))
                .isEqualTo(new Failed("re_1", "failed"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "livemode":false                         | Authentic | Disputed
            "livemode":false,"account":"acct_1"      | Authentic | Disputed
            "livemode":false,"account":"acct_seller" | OfSeller  | OfSeller
            "livemode":true,"account":"acct_seller"  | OfOtherAccount | OfOtherAccount
            "livemode":true                          | OfOtherAccount | OfOtherAccount
            """)
    void detects_that_a_webhook_belongs_to_a_different_stripe_account(
            String fields, String ofRefund, String ofDispute) {
        assertThat(List.of(
                        body("refund.created", refund("succeeded")),
                        body("charge.dispute.created", "{\"id\":\"dp_1\",\"payment_intent\":\"pi_1\"}")))
                .map(body -> "{" + fields + "," + body.substring(1))
                .map(body -> read(signed(OLD, body, NOW), body).getClass().getSimpleName())
                .containsExactly(ofRefund, ofDispute);
    }

    @Test
    void refund_id_is_extracted_from_a_webhook_about_a_refunded_charge() {
        String charge = "{\"object\":\"charge\",\"id\":\"ch_1\",\"refunds\":{\"data\":[" + refund("succeeded") + "]}}";

        assertThat(event(body("charge.refunded", charge)).refundRef().providerRefundId())
                .isEqualTo("re_1");
    }

    @ParameterizedTest
    @CsvSource({
        "charge.refunded, 9000, 500, 500",
        "charge.updated, 9000, 500, 500",
        "charge.captured, 25000, 16000, 0",
        "charge.refunded, 25000, 16500, 0",
        "charge.refunded, 25000, 500, 0",
        "charge.captured, 25000, 0,"
    })
    void refunded_total_in_webhook_is_ignored_for_partially_captured_charge(
            String type, long authorised, long refunded, Long total) {
        assertThat(StripeEvents.read("acct_1/test", body(type, charge(authorised, refunded, ""))))
                .isEqualTo(
                        total == null
                                ? new WebhookMessage.CaptureChanged(List.of("ch_1", "pi_1"))
                                : new WebhookMessage.Hinted(hint(new Money(total, "EUR"))));
    }

    @Test
    void payment_is_rechecked_if_a_webhook_reports_it_as_refunded_or_disputed() {
        String disputed = StripeSends.failed("charge_for_pending_refund_disputed");

        assertThat(List.of(
                        body("charge.refunded", charge(9000, 2000, refund("succeeded"))),
                        body("charge.refunded", charge(9000, 2000, disputed)),
                        body("refund.failed", disputed),
                        body("refund.created", refund("succeeded"))))
                .map(body -> event(body).response().hint())
                .containsExactly(hint(new Money(2000, "EUR")), hint(null), hint(null), null);
    }

    @Test
    void payment_is_rechecked_even_if_the_webhook_about_its_dispute_is_incomplete() {
        String withoutId = "{\"payment_intent\":\"pi_1\",\"charge\":\"ch_1\"}";

        assertThat(StripeEvents.read("acct_1/test", body("charge.dispute.created", withoutId)))
                .isEqualTo(new WebhookMessage.Hinted(hint(null)));
        assertThat(event(body("charge.dispute.created", "{}")).isUnreadable()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"x\":1", "\"status\":null", "\"status\":\"cancelled\"", "\"status\":\"paid\""})
    void refund_webhook_with_missing_or_unrecognized_status_yields_unknown_status(String status) {
        String old = refund("old").replace("\"status\":\"old\"", status);

        assertThat(event(body("charge.refund.updated", old)).refund())
                .isEqualTo(new ReportedRefund(
                        "re_1",
                        List.of("pi_1", "ch_1"),
                        new Money(1500, "EUR"),
                        ReportedRefund.Status.UNKNOWN,
                        Instant.ofEpochSecond(1_700_000_000)));
    }

    private static PaymentHint hint(Money refunded) {
        return new PaymentHint(List.of("pi_1", "ch_1"), refunded);
    }

    private static String charge(long authorised, long refunded, String refunds) {
        return """
            {"object":"charge","id":"ch_1","payment_intent":"pi_1","currency":"eur","amount":%d,"amount_captured":9000,\
            "amount_refunded":%d,"refunds":{"data":[%s]}}\
            """.formatted(authorised, refunded, refunds);
    }

    @Test
    void customer_data_is_removed_before_an_unparseable_webhook_is_stored() {
        String refund = "{\"novel\":1,\"metadata\":{\"guest\":\"Miller\",\"provider_key\":\"ours\"}}";

        assertThat(event(body("refund.updated", refund)).response().payload())
                .contains("novel", "ours")
                .doesNotContain("Miller");
    }

    @Test
    void rejects_malformed_secret() {
        assertThatIllegalArgumentException().isThrownBy(() -> new StripeWebhooks("acct_1/test", List.of()));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new StripeWebhooks("acct_1/test", List.of(OLD, "hidden")))
                .withMessageNotContaining("hidden");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "charge.succeeded",
                "application_fee.refund.updated",
                "transfer.reversed",
                "topup.reversed",
                "issuing_dispute.created",
                "v1.payout.paid",
                "v2.core.event_destination.ping"
            })
    void ignores_event_unrelated_to_payment_refunds(String type) {
        assertThat(StripeEvents.read("acct_1/test", body(type, "{\"id\":\"x_1\"}")))
                .isEqualTo(new WebhookMessage.Ignored());
    }

    @ParameterizedTest
    @CsvSource({
        "needs_response,,OPEN",
        "under_review,,OPEN",
        "a_new_status,,OPEN",
        "lost,,LOST",
        "won,,WON",
        "prevented,block,WON",
        "prevented,resolution,LOST",
        "warning_needs_response,,",
        "warning_under_review,,",
        "warning_closed,,"
    })
    void early_warning_of_a_dispute_is_not_treated_as_a_dispute(String word, String kind, Dispute.Status status) {
        String event = """
                {"type":"charge.dispute.updated","created":1796040000,"data":{"object":{"id":"dp_1","charge":"ch_1","created":1,
                "payment_intent":"pi_1","amount":50000,"currency":"isk","status":"%s","payment_method_details":{"card":{"case_type":"%s"}}}}}
                """.formatted(word, kind);
        assertThat(StripeEvents.read("acct_1/test", event))
                .isEqualTo(
                        status == null
                                ? new WebhookMessage.Ignored()
                                : new WebhookMessage.Disputed(new Dispute(
                                        "dp_1",
                                        List.of("pi_1", "ch_1"),
                                        status,
                                        new Money(500, "ISK"),
                                        Instant.ofEpochSecond(1796040000))));
    }

    @ParameterizedTest
    @CsvSource({
        "-5000 2000,3000",
        "2000 -5000,3000",
        "-5500 2200,3000",
        "-5000 5000,5000",
        "-5000 -100,5000",
        "-5000 null,5000",
        "-5000 -5000.0 2000,5000",
        "-5000 5000 -5000 2000,3000",
        "-5500 5500 -5400,5000"
    })
    void amount_lost_in_a_dispute_excludes_money_that_stripe_gave_back_to_us(String moves, long lost) {
        String dispute = """
                {"id":"dp_1","charge":"ch_1","status":"lost","currency":"eur","amount":5000,
                "balance_transactions":[{"amount":%s}]}""".formatted(moves.replace(" ", "},{\"amount\":"));

        assertThat(StripeEvents.read("acct_1/test", body("charge.dispute.funds_reinstated", dispute)))
                .isInstanceOfSatisfying(
                        WebhookMessage.Disputed.class,
                        read -> assertThat(read.dispute().amount()).isEqualTo(new Money(lost, "EUR")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "-5", "1.5", "\"7\"", "99999999999999999999"})
    void dispute_webhook_with_invalid_amount_is_parsed_without_amount(String amount) {
        String dispute = "{\"id\":\"dp_1\",\"charge\":\"ch_1\",\"status\":\"lost\",\"currency\":\"eur\",\"amount\":"
                + amount + "}";
        assertThat(StripeEvents.read("acct_1/test", body("charge.dispute.closed", dispute)))
                .isInstanceOfSatisfying(
                        WebhookMessage.Disputed.class,
                        read -> assertThat(read.dispute().amount()).isNull());
    }
}
