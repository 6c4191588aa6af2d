package dev.refundfence.provider.adyen;

import static dev.refundfence.provider.testkit.RawServer.answering;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.core.Money;
import dev.refundfence.fake.FakeAdyen;
import dev.refundfence.provider.Dispute;
import dev.refundfence.provider.Json;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.Declined;
import dev.refundfence.provider.ProviderOutcome.Failed;
import dev.refundfence.provider.ProviderOutcome.Pending;
import dev.refundfence.provider.ProviderOutcome.Succeeded;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.provider.SendRequest;
import dev.refundfence.provider.WebhookMessage;
import dev.refundfence.provider.WebhookMessage.Authentic;
import dev.refundfence.provider.WebhookMessage.Forged;
import dev.refundfence.provider.WebhookMessage.Ignored;
import dev.refundfence.provider.testkit.RawServer;
import dev.refundfence.provider.testkit.TestAccount;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What only Adyen has, against its fake. */
class AdyenTest {

    private static final String PAYMENT = "P000000000000001";
    private static final Money TEN = new Money(1_000, "EUR");

    private static FakeAdyen adyen;
    private static TestAccount account;

    @BeforeAll
    static void start() throws IOException {
        adyen = new FakeAdyen();
        account = new TestAccount(new AdyenProvider(), adyen.address(), adyen.settings());
    }

    @AfterAll
    static void stop() {
        adyen.close();
    }

    @Test
    void amount_converts_to_adyen_format_and_back_in_every_currency() {
        for (String currency : TestAccount.currencies()) {
            String payment = "0000000000000" + currency;
            adyen.capture(payment, 100_000, currency);
            SendRequest send = account.newSendRequest(payment, new Money(1_200, currency));

            assertThat(account.gateway().send(send).outcome()).isInstanceOf(Pending.class);
            assertThat(adyen.paidOrPendingAmounts(payment)).containsExactly(1_200L);
            assertThat(event(adyen.events().getLast()).outcomeFor().apply(send)).isInstanceOf(Succeeded.class);
        }
    }

    @ParameterizedTest
    @CsvSource({"EUR, 1200", "JPY, 1200", "KWD, 1200", "CLP, 120000", "ISK, 120000", "CVE, 12", "IDR, 12"})
    void adyen_uses_nonstandard_decimal_places_for_four_currencies(String currency, long wire) {
        assertThat(AdyenAmounts.toWire(new Money(1_200, currency))).isEqualTo(wire);
    }

    @Test
    void amounts_are_never_rounded() {
        assertThatThrownBy(() -> AdyenAmounts.toWire(new Money(1_250, "IDR"))).hasMessageContaining("12.50 IDR");
        assertThat(AdyenAmounts.fromWire(Json.parse("{\"amount\":{\"value\":1250,\"currency\":\"ISK\"}}")))
                .isNull();
    }

    @ParameterizedTest
    @CsvSource({
        "422, 704, validation, false, unknown: http_422_704",
        "409, 704, validation, false, unknown: http_409_704",
        "503, 703, internal, false, unknown: http_503_703",
        "422, 137, validation, true, unknown: http_422_137",
        "422, 137, validation, false, declined: error_137",
        "422, 167, validation, false, declined: error_167 fix_and_resend",
        "422, 906, validation, false, declined: error_906 fix_and_resend",
        "422, 999, validation, false, declined: error_999 decline_unclear",
        "401, 000, security, false, not sent: credentials_rejected",
        "500, 905, configuration, false, declined: error_905 fix_and_resend",
        "500, 905, configuration, true, unknown: http_500_905",
        "500, 903, internal, false, unknown: http_500_903",
        "422, 903, internal, false, unknown: http_422_903",
        "422, 137, other, false, declined: error_137 decline_unclear",
        "422, 999, other, false, declined: error_999 decline_unclear"
    })
    void maps_each_error_response_to_a_refund_outcome(
            int status, String code, String type, boolean isTransient, String expected) throws IOException {
        String body = "{\"errorCode\":\"%s\",\"errorType\":\"%s\"}".formatted(code, type);
        try (var server = new RawServer(answering(status, body, "transient-error: " + isTransient))) {
            var scripted = new TestAccount(new AdyenProvider(), server.address(), adyen.settings());
            ProviderOutcome outcome = scripted.gateway()
                    .send(scripted.newSendRequest(PAYMENT, TEN))
                    .outcome();

            String review = outcome instanceof Declined declined && declined.reviewReason() != null
                    ? " " + declined.reviewReason().word()
                    : "";
            assertThat(outcome.text() + review).isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        Already fully refunded, no balance available for new requested refund | charge_already_refunded | | true
        Already partially refunded, new requested refund amount too high | charge_already_refunded | | true
        Already partially disputed, new requested refund amount too high | charge_disputed | PAYMENT_DISPUTED | true
        Partially refunded and partially disputed, no balance available for new requested refund | charge_refunded_and_disputed | PAYMENT_DISPUTED | true
        Requested refund amount too high | amount_too_large | | true
        Insufficient balance on payment | amount_too_large | | true
        Insufficient in-process funds on account | insufficient_balance | INSUFFICIENT_BALANCE | false
        Transaction hasn't been captured, refund not possible | charge_not_captured | NOT_CAPTURED | false
        The maximum period for this operation has expired | refund_window_expired | | false
        Modification in different currency than authorisation | refund_declined | DECLINE_UNCLEAR | false
        """)
    void decline_reason_in_webhook_is_mapped_to_failure_code(
            String reason, String code, ReviewReason review, boolean saysMoneyLeft) {
        SendRequest send = account.newSendRequest(PAYMENT, TEN);
        String body = adyen.signedEventJson(
                "R1", PAYMENT, "ShopECOM", send.providerKey().value(), "1000", "EUR", "REFUND", "false");

        ProviderEvent event = event(body.replace("\"reason\":\"\"", "\"reason\":\"" + reason + "\""));

        assertThat(event.outcomeFor().apply(send)).isEqualTo(new ProviderOutcome.Failed("R1", code, review));
        assertThat(event.response().reason()).isEqualTo(reason);
        assertThat(event.response().hint() != null).isEqualTo(saysMoneyLeft);
    }

    @ParameterizedTest
    @CsvSource({
        "REFUND, true, refund SUCCEEDED",
        "REFUND, false, refund FAILED",
        "REFUND, maybe, refund UNKNOWN",
        "REFUND_FAILED, true, refund FAILED",
        "REFUND_FAILED, false, refund UNKNOWN",
        "REFUNDED_REVERSED, true, refund FAILED",
        "POSTPONED_REFUND, true, refund PENDING",
        "CANCEL_OR_REFUND, true, refund UNKNOWN",
        "CANCEL_OR_REFUND, false, ignored",
        "VOID_PENDING_REFUND, true, kept",
        "NOTIFICATION_OF_CHARGEBACK, true, dispute OPEN",
        "CHARGEBACK, true, dispute OPEN",
        "CHARGEBACK_REVERSED, true, dispute OPEN",
        "PREARBITRATION_WON, false, kept",
        "ISSUER_RESPONSE_TIMEFRAME_EXPIRED, true, dispute WON",
        "SECOND_CHARGEBACK, true, dispute LOST",
        "DISPUTE_DEFENSE_PERIOD_ENDED, true, dispute LOST",
        "DISPUTE_OPENED_WITH_CHARGEBACK, true, dispute OPEN",
        "INFORMATION_SUPPLIED, true, ignored",
        "SETTLED_REVERSED, true, uncollected",
        "PREARBITRATION_OPEN, true, dispute OPEN",
        "SCHEME_ARBITRATION, true, dispute OPEN",
        "REVERSAL, true, refund UNKNOWN",
        "REFUND_NOT_CLEARED, true, ignored",
        "THIRD_CHARGEBACK, true, kept",
        "PAIDOUT_REVERSED, true, kept",
        "REQUEST_FOR_INFORMATION, true, ignored",
        "DISPUTE_OF_A_NEW_KIND, true, kept",
        "CAPTURE_FAILED, true, uncollected",
        "CANCELLATION, true, uncollected",
        "CANCELLATION, false, ignored",
        "TECHNICAL_CANCEL, true, uncollected",
        "EXPIRE, true, uncollected",
        "OFFER_CLOSED, true, uncollected",
        "CAPTURE, true, captured",
        "CAPTURE, false, ignored",
        "AUTHORISATION, false, uncollected",
        "AUTHORISATION, true, ignored"
    })
    void maps_each_webhook_event_code_to_refund_or_dispute_status(String code, String success, String expected) {
        String meaning = switch (hear(item("order-1", code, success)).getFirst()) {
            case Authentic(ProviderEvent event) ->
                event.refund() == null ? "kept" : "refund " + event.refund().status();
            case WebhookMessage.Disputed(Dispute dispute) -> "dispute " + dispute.status();
            case WebhookMessage other -> other.getClass().getSimpleName().toLowerCase(Locale.ROOT);
        };

        assertThat(meaning).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "CHARGEBACK_REVERSED, Pending, OPEN",
        "CHARGEBACK_REVERSED, Undefended, OPEN",
        "CHARGEBACK_REVERSED, Won, WON",
        "CHARGEBACK, Lost, LOST",
        "CHARGEBACK, Accepted, LOST",
        "CHARGEBACK, Undefended, OPEN",
        "PREARBITRATION_ISSUER_WITHDRAWN, Won, WON",
        "DISPUTE_DEFENSE_PERIOD_ENDED, Accepted, LOST",
        "DISPUTE_DEFENSE_PERIOD_ENDED, Expired,",
        "SECOND_CHARGEBACK, Won, LOST"
    })
    void explicit_dispute_status_in_a_webhook_takes_precedence_over_the_event_type(
            String code, String word, Dispute.Status status) {
        String event =
                item("", code, "true").replace("\"hmacSignature", "\"disputeStatus\":\"" + word + "\",\"hmacSignature");

        assertThat(hear(event).getFirst() instanceof WebhookMessage.Disputed(Dispute dispute) ? dispute.status() : null)
                .isEqualTo(status);
    }

    @Test
    void reversal_webhook_that_does_not_match_the_refund_is_not_trusted() {
        SendRequest larger = account.newSendRequest(PAYMENT, new Money(3_000, "EUR"));

        assertThat(event(item("order-1", "REFUNDED_REVERSED", "true"))
                        .response()
                        .hint())
                .isNotNull();
        assertThat(event(item(larger.providerKey().value(), "REFUNDED_REVERSED", "true"))
                        .outcomeFor()
                        .apply(larger))
                .isEqualTo(new ProviderOutcome.Unknown("reversal_differs"));
    }

    @Test
    void refund_reversal_is_matched_to_refund_by_idempotency_key() {
        SendRequest sent = account.newSendRequest(PAYMENT, TEN);
        var booked = new SendRequest(sent.key(), "adyen", sent.providerKey(), PAYMENT, TEN, "OURS", null, null);

        assertThat(event(item(sent.providerKey().value(), "REFUNDED_REVERSED", "true"))
                        .outcomeFor()
                        .apply(booked))
                .isEqualTo(new Failed("OURS", "refunded_reversed"));
    }

    @Test
    void detects_a_webhook_meant_for_another_account() {
        String other = adyen.signedEventJson("R1", PAYMENT, "OtherShop", "", "1000", "EUR", "REFUND", "true");
        String live = item("", "REFUND", "true").replace("\"live\":\"false\"", "\"live\":\"true\"");

        assertThat(List.of(other, live))
                .map(body -> ((WebhookMessage.OfOtherAccount) hear(body).getFirst()).account())
                .containsExactly("OtherShop/test", "ShopECOM/live");
        assertThat(event(live.replace("\"live\":\"true\"", "\"live\":null")).isUnreadable())
                .isTrue();
        assertThat(hear(other.replace("OtherShop", "ThirdShop"))).hasOnlyElementsOfType(Forged.class);
    }

    @Test
    void whole_webhook_is_rejected_if_one_item_has_invalid_signature() {
        String genuine = item("", "REFUND", "true");
        String wrapper = genuine.substring(genuine.indexOf('[') + 1, genuine.lastIndexOf(']'));

        assertThat(hear(genuine.replace(wrapper, wrapper + "," + wrapper)))
                .hasSize(2)
                .hasOnlyElementsOfType(Authentic.class);
        assertThat(hear(genuine.replace(wrapper, wrapper + "," + wrapper.replace("\"true\"", "\"false\""))))
                .hasOnlyElementsOfType(Forged.class);
    }

    @ParameterizedTest
    @CsvSource({"hmacSignature\":\", hmacSignature\":\"x, does not match any", "hmacSignature, other, has no signature"
    })
    void invalid_signature_only_causes_a_warning_if_we_do_not_use_that_webhook_type(
            String part, String changed, String cause) {
        assertThat(hear(item("", "REFUND", "true").replace(part, changed)).getFirst())
                .isInstanceOfSatisfying(
                        Forged.class, forged -> assertThat(forged.why()).contains(cause, "webhook-secrets"));
        assertThat(hear(item("", "REPORT_AVAILABLE", "true").replace(part, changed))
                        .getFirst())
                .isInstanceOfSatisfying(
                        Ignored.class, ignored -> assertThat(ignored.warning()).contains(cause));
    }

    @Test
    void only_irrelevant_webhook_types_are_ignored() {
        assertThat(hear("{\"type\":\"merchant.updated\",\"data\":{}}")).containsExactly(new Ignored());
        assertThat(event("{\"type\":\"balancePlatform.dispute.created\",\"data\":{}}")
                        .isUnreadable())
                .isTrue();
        assertThat(hear("{\"live\":\"false\",\"notificationItems\":[{\"eventCode\":\"REFUND\"}]}"))
                .hasOnlyElementsOfType(Forged.class);
    }

    @Test
    void unrecognized_webhook_event_is_stored_in_full() {
        assertThat(event(item("order-1", "VOID_PENDING_REFUND", "true"))
                        .response()
                        .payload())
                .contains("\"merchantReference\":\"order-1\"", "additionalData");
    }

    private static String item(String reference, String code, String success) {
        return adyen.signedEventJson("R1", PAYMENT, "ShopECOM", reference, "1000", "EUR", code, success);
    }

    private static ProviderEvent event(String body) {
        return ((Authentic) hear(body).getFirst()).event();
    }

    private static List<WebhookMessage> hear(String body) {
        return account.readWebhook(adyen.signedWebhook(body).headers(), body);
    }
}
