package dev.refundfence.provider.stripe;

import static dev.refundfence.provider.stripe.StripeSends.error;
import static dev.refundfence.provider.stripe.StripeSends.refund;
import static dev.refundfence.provider.stripe.StripeSends.sendRequest;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.provider.HttpResult.Replied;
import dev.refundfence.provider.Json;
import dev.refundfence.provider.PaymentHint;
import dev.refundfence.provider.ProviderGateway.ProviderResult;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.Declined;
import dev.refundfence.provider.ProviderOutcome.Failed;
import dev.refundfence.provider.ProviderOutcome.Mismatch;
import dev.refundfence.provider.ProviderOutcome.NotSent;
import dev.refundfence.provider.ProviderOutcome.Pending;
import dev.refundfence.provider.ProviderOutcome.Succeeded;
import dev.refundfence.provider.ProviderOutcome.Unknown;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.provider.StopReason;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The outcome of every Stripe status and relevant error. */
class StripeResponsesTest {

    private static ProviderOutcome sent(int status, String body) {
        return StripeResponses.sendResult(sendRequest(null), new Replied(status, Map.of(), body))
                .outcome();
    }

    private static ProviderOutcome lookedUp(int status, String body) {
        return StripeResponses.lookupResult(sendRequest(null), new Replied(status, Map.of(), body))
                .outcome();
    }

    @Test
    void translates_each_stripe_refund_status_to_an_outcome() {
        assertThat(sent(200, refund("succeeded"))).isEqualTo(new Succeeded("re_1"));
        assertThat(sent(200, refund("pending"))).isEqualTo(new Pending("re_1", "pending"));
        assertThat(sent(200, refund("requires_action")))
                .isEqualTo(new Pending("re_1", "waits for the customer's bank details"));
        assertThat(sent(200, refund("failed"))).isEqualTo(new Failed("re_1", "failed"));
        assertThat(lookedUp(200, refund("canceled"))).isEqualTo(new Failed("re_1", "canceled"));
        assertThat(lookedUp(200, refund("reversed"))).isEqualTo(new Unknown("unknown_status_reversed"));
        assertThat(lookedUp(200, refund("succeeded").replace("\"succeeded\"", "null")))
                .isEqualTo(new Unknown("unknown_status_"));
    }

    @Test
    void customer_email_address_is_omitted_from_a_pending_refund_result() {
        String body = refund("requires_action").replace("\"created\"", """
            "next_action":{"type":"display_details","display_details":{"expires_at":1800000000,\
            "email_sent":{"email_sent_to":"private@example.org"}}},"created"\
            """);
        ProviderResult result = StripeResponses.sendResult(sendRequest(null), new Replied(200, Map.of(), body));

        assertThat(result.outcome())
                .isEqualTo(new Pending("re_1", "waits for the customer's bank details until 2027-01-15T08:00:00Z"));
        assertThat(result.toString()).doesNotContain("private");
        assertThat(sent(200, body.replace(":\"display_details\"", ":\"a_new_action\"")))
                .isEqualTo(new Pending("re_1", "requires_action"));
    }

    @ParameterizedTest
    @CsvSource({
        "400, charge_already_refunded, No., true",
        "400, charge_disputed, No., true",
        "400, refund_disputed_payment, No., true",
        "400, amount_too_large, No., true",
        "400, '', Charge ch_1 has already been refunded., true",
        "400, a_new_code, Charge ch_1 has been charged back; cannot issue a refund., true",
        "400, '', Refund amount ($15.00) is greater than unrefunded amount on charge ($5.00), true",
        "400, '', This value must be greater than or equal to 1., false",
        "400, charge_not_refundable, No., false",
        "503, charge_already_refunded, No., false"
    })
    void payment_is_rechecked_if_stripe_says_it_is_already_refunded_or_disputed(
            int status, String code, String message, boolean hint) {
        String body = error("invalid_request_error", code, "").replace("private", message);

        assertThat(StripeResponses.sendResult(sendRequest(null), new Replied(status, Map.of(), body))
                        .response()
                        .hint())
                .isEqualTo(hint ? new PaymentHint(List.of("pi_1"), null) : null);
    }

    @ParameterizedTest
    @CsvSource({"charge_for_pending_refund_disputed, true", "declined, false"})
    void refund_that_fails_due_to_dispute_triggers_check_for_chargeback(String reason, boolean hint) {
        Replied failed = new Replied(200, Map.of(), StripeSends.failed(reason));

        assertThat(StripeResponses.lookupResult(sendRequest(null), failed)
                        .response()
                        .hint())
                .isEqualTo(hint ? new PaymentHint(List.of("pi_1", "ch_1"), null) : null);
    }

    @ParameterizedTest
    @CsvSource({
        "canceled, pending_reason, canceled,",
        "failed, pending_reason, failed,",
        "canceled, failure_reason, insufficient_funds, DECLINE_UNCLEAR",
        "failed, failure_reason, insufficient_funds, INSUFFICIENT_BALANCE"
    })
    void refund_that_failed_for_insufficient_funds_is_flagged_for_review(
            String status, String field, String code, ReviewReason review) {
        assertThat(sent(
                        200,
                        Json.parse(refund(status))
                                .with(field, "insufficient_funds")
                                .toJson()))
                .isEqualTo(new Failed("re_1", code, review));
    }

    @ParameterizedTest
    @CsvSource({"object", "id", "amount"})
    void parse_error_identifies_the_invalid_field_without_revealing_its_value(String field) {
        assertThat(sent(
                        200,
                        Json.parse(refund("pending")).with(field, "Ann Miller").toJson()))
                .isEqualTo(new Unknown("unreadable_response: " + field));
    }

    @Test
    void failure_reason_is_passed_through() {
        assertThat(sent(200, refund("pending").replace("\"created\"", "\"pending_reason\":\"charge_pending\",\"c\"")))
                .isEqualTo(new Pending("re_1", "charge_pending"));
        assertThat(sent(200, refund("failed").replace("\"created\"", "\"failure_reason\":\"declined\",\"c\"")))
                .isEqualTo(new Failed("re_1", "declined"));
    }

    @ParameterizedTest
    @CsvSource({
        "pi_1, pi_2, payment pi_2",
        "eur, usd, amount 15.00 USD",
        "1500, 1499, amount 14.99 EUR",
        "\"provider_key\":\", \"provider_key\":\"x, key x"
    })
    void response_that_differs_from_request_is_reported_as_mismatch(String requested, String reported, String what) {
        String body = refund("succeeded").replace(requested, reported);

        assertThat(sent(200, body))
                .isInstanceOfSatisfying(
                        Mismatch.class, other -> assertThat(other.what()).startsWith(what));
        assertThat(lookedUp(200, body)).isInstanceOf(Mismatch.class);
    }

    @ParameterizedTest
    @CsvSource({"charge_already_refunded, charge, charge_already_refunded", "amount_too_large, amount, amount_too_large"
    })
    void refund_is_declined_when_stripe_rejects_payment_or_amount(String code, String param, String declined) {
        String body = error("invalid_request_error", code, param);

        assertThat(sent(400, body)).isEqualTo(new Declined(declined));
        assertThat(lookedUp(400, body)).isInstanceOf(Unknown.class);
    }

    @ParameterizedTest
    @CsvSource({
        "400, idempotency_error, ''",
        "400, invalid_request_error, idempotency_key_in_use",
        "400, invalid_request_error, lock_timeout",
        "402, card_error, processing_error",
        "400, invalid_request_error, return_intent_already_processed",
        "500, api_error, approval_required",
        "400, api_error, ''",
        "404, a_proxy, resource_missing",
        "409, idempotency_error, idempotency_key_in_use",
        "409, invalid_request_error, lock_timeout",
        "429, invalid_request_error, lock_timeout",
        "424, api_error, ''",
        "500, api_error, ''",
        "503, api_error, charge_already_refunded"
    })
    void unrecognized_stripe_errors_leave_refund_outcome_unknown(int status, String type, String code) {
        assertThat(sent(status, error(type, code, "charge"))).isInstanceOf(Unknown.class);
        assertThat(lookedUp(status, error(type, code, "charge"))).isInstanceOf(Unknown.class);
    }

    @ParameterizedTest
    @CsvSource({
        "429, rate_limit, true",
        "429, '', true",
        "400, rate_limit, true",
        "429, lock_timeout, false",
        "400, charge_already_refunded, false",
        "503, '', false"
    })
    void sending_slows_down_only_when_account_hits_rate_limit(int status, String code, boolean lowers) {
        var response = new Replied(status, Map.of(), error("invalid_request_error", code, ""));

        assertThat(new StripeProvider().isRateLimited(response)).isEqualTo(lowers);
    }

    @Test
    void refund_is_reported_as_not_sent_after_401_or_429() {
        Replied limited =
                new Replied(429, Map.of("retry-after", "7"), error("invalid_request_error", "rate_limit", ""));

        assertThat(StripeResponses.sendResult(sendRequest(null), limited).outcome())
                .isEqualTo(new NotSent("rate_limited", Duration.ofSeconds(7)));
        assertThat(sent(401, error("invalid_request_error", "api_key_expired", "")))
                .isEqualTo(new NotSent(StopReason.CREDENTIALS_REJECTED));
    }

    @Test
    void refund_id_over_255_characters_leaves_outcome_unknown() {
        assertThat(sent(200, refund("succeeded").replace("re_1", "r".repeat(255))))
                .isInstanceOf(Succeeded.class);
        assertThat(sent(200, refund("succeeded").replace("re_1", "r".repeat(256))))
                .extracting(ProviderOutcome::text)
                .asString()
                .matches("unknown: unreadable_response: [a-z_ ]+");
    }

    @Test
    void stored_response_identifies_refund_without_personal_data() {
        ProviderResult done =
                StripeResponses.sendResult(sendRequest(null), new Replied(200, Map.of(), refund("succeeded")));
        ProviderResult rejected = StripeResponses.sendResult(
                sendRequest(null),
                new Replied(400, Map.of(), error("invalid_request_error", "charge_disputed", "charge")));

        assertThat(done.response().amount()).isEqualTo(new Money(1500, "EUR"));
        assertThat(done.response().statusWord()).isEqualTo("succeeded");
        assertThat(done.response().payload()).contains("re_1", "refund-1").doesNotContain("private");
        assertThat(rejected.response().statusWord()).isEqualTo("http_400");
        assertThat(rejected.response().payload())
                .contains("charge_disputed", "req_1")
                .doesNotContain("private");
    }

    @ParameterizedTest
    @CsvSource({
        "400, message_code, insufficient_balance_for_refund, insufficient_balance_for_refund, INSUFFICIENT_BALANCE",
        "400, message, Insufficient funds in your Stripe balance, insufficient_balance, INSUFFICIENT_BALANCE",
        "402, code, balance_insufficient, balance_insufficient, INSUFFICIENT_BALANCE",
        "400, message, It has passed its 90-day refund window., refund_window_expired,",
        "400, message, pi_1 does not have a successful charge to refund., payment_not_completed, NOT_CAPTURED",
        "404, code, resource_missing, resource_missing, FIX_AND_RESEND",
        "400, code, parameter_unknown, parameter_unknown, FIX_AND_RESEND",
        "400, code, capability_not_active, capability_not_active, FIX_AND_RESEND",
        "402, code, expired_payment_method, expired_payment_method,",
        "400, code, a_new_code, a_new_code, DECLINE_UNCLEAR",
        "400, message_code, a_new_code, a_new_code, DECLINE_UNCLEAR",
        "400, message, A new sentence., declined_without_code, DECLINE_UNCLEAR",
        "400, param, amount, amount_declined, DECLINE_UNCLEAR",
        "400, code, charge_not_captured, charge_not_captured, NOT_CAPTURED"
    })
    void reason_for_a_decline_is_derived_from_the_error_response(
            int status, String field, String value, String code, ReviewReason review) {
        String body = "{\"error\":{\"type\":\"invalid_request_error\",\"" + field + "\":\"" + value + "\"}}";
        assertThat(sent(status, body)).isEqualTo(new Declined(code, review, false));
        assertThat(lookedUp(status, body)).isInstanceOf(Unknown.class);
    }

    @ParameterizedTest
    @CsvSource({"charge_disputed", "refund_disputed_payment"})
    void decline_caused_by_a_dispute_is_not_final(String code) {
        assertThat(sent(400, error("invalid_request_error", code, "charge")))
                .isEqualTo(new Declined(code, ReviewReason.PAYMENT_DISPUTED, false));
    }

    @Test
    void refund_that_failed_because_of_dispute_is_flagged_for_review() {
        assertThat(lookedUp(200, StripeSends.failed("charge_for_pending_refund_disputed")))
                .hasFieldOrPropertyWithValue("reviewReason", ReviewReason.PAYMENT_DISPUTED);
    }

    @ParameterizedTest
    @ValueSource(ints = {400, 402, 403})
    void refund_that_awaits_approval_at_stripe_may_still_be_paid_unlike_a_blocked_one(int status) {
        assertThat(sent(status, error("invalid_request_error", "action_blocked", "")))
                .isInstanceOf(Declined.class);
        assertThat(sent(status, error("invalid_request_error", "approval_required", "")))
                .isEqualTo(new ProviderOutcome.Pending(null, "approval_required"));
    }
}
