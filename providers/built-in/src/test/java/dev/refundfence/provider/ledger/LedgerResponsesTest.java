package dev.refundfence.provider.ledger;

import static dev.refundfence.provider.ledger.LedgerSends.PROVIDER_KEY;
import static dev.refundfence.provider.ledger.LedgerSends.entry;
import static dev.refundfence.provider.ledger.LedgerSends.problem;
import static dev.refundfence.provider.ledger.LedgerSends.sendRequest;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.provider.HttpResult;
import dev.refundfence.provider.HttpResult.NeverSent;
import dev.refundfence.provider.HttpResult.NoResponse;
import dev.refundfence.provider.HttpResult.Replied;
import dev.refundfence.provider.ProviderGateway.ProviderResult;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.Declined;
import dev.refundfence.provider.ProviderOutcome.Failed;
import dev.refundfence.provider.ProviderOutcome.Mismatch;
import dev.refundfence.provider.ProviderOutcome.NotFound;
import dev.refundfence.provider.ProviderOutcome.NotSent;
import dev.refundfence.provider.ProviderOutcome.Pending;
import dev.refundfence.provider.ProviderOutcome.Unknown;
import dev.refundfence.provider.StopReason;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The outcome of every ledger status, problem and malformed response. */
class LedgerResponsesTest {

    private static final String ID = PROVIDER_KEY.value();

    private static ProviderOutcome sent(int status, String body) {
        return LedgerResponses.sendResult(sendRequest(null), answered(status, body))
                .outcome();
    }

    private static ProviderOutcome lookedUp(int status, String body) {
        return LedgerResponses.lookupResult(sendRequest(null), answered(status, body))
                .outcome();
    }

    private static HttpResult answered(int status, String body) {
        return new Replied(status, Map.of(), body);
    }

    @Test
    void refund_is_pending_while_ledger_reports_it_in_progress() {
        assertThat(sent(202, entry("PENDING", 0))).isEqualTo(new Pending(ID, "pending"));
        assertThat(sent(200, entry("PENDING", 0))).isEqualTo(new Pending(ID, "pending"));
        assertThat(lookedUp(200, entry("PENDING", 0))).isEqualTo(new Pending(ID, "pending"));
    }

    @Test
    void webhook_timestamp_is_the_latest_time_at_which_the_refund_can_have_been_created() {
        String event = "{\"type\":\"refund.succeeded\",\"timestamp\":\"2026-11-30T12:00:00.123456Z\",\"data\":%s}"
                .formatted(entry("OK", 1500));

        assertThat(LedgerResponses.toProviderEvent("evt", LedgerBody.ofEvent(event))
                        .refund()
                        .createdNoLaterThan())
                .isEqualTo("2026-11-30T12:00:00.123456Z");
    }

    @ParameterizedTest
    @CsvSource({"NOTHING_TO_REFUND, true", "EXCEEDS_REFUNDABLE, true", "ALREADY_SETTLED, false"})
    void payment_is_rechecked_if_the_ledger_says_too_little_is_left_to_refund(String status, boolean isHint) {
        var result = LedgerResponses.sendResult(sendRequest(null), answered(200, entry(status, 0)));

        assertThat(result.response().hint() != null).isEqualTo(isHint);
    }

    @ParameterizedTest
    @CsvSource({
        "OK, nothing_to_refund",
        "NOTHING_TO_REFUND, nothing_to_refund",
        "EXCEEDS_REFUNDABLE, exceeds_refundable",
        "ALREADY_SETTLED, already_settled",
        "INSUFFICIENT_FUNDS, insufficient_funds"
    })
    void rejected_refund_is_reported_with_the_reason_for_the_rejection(String status, String code) {
        assertThat(sent(200, entry(status, 0))).isEqualTo(new Declined(code));
        assertThat(lookedUp(200, entry(status, 0))).isEqualTo(new Failed(ID, code));
    }

    @ParameterizedTest
    @CsvSource({"FAILED, failed", "RETURNED, returned"})
    void refund_is_failed_when_ledger_status_is_failed_or_returned(String status, String code) {
        assertThat(sent(200, entry(status, 0))).isEqualTo(new Failed(ID, code));
        assertThat(lookedUp(200, entry(status, 0))).isEqualTo(new Failed(ID, code));
        assertThat(lookedUp(200, entry(status, 1500))).isEqualTo(new Mismatch("refunded_minor 1500"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"CANCELLED", "ALREADY_REFUNDED", "BOUNCED", "ok", ""})
    void unrecognized_status_leaves_outcome_unknown(String status) {
        assertThat(sent(200, entry(status, 0))).isEqualTo(new Unknown("unknown_status_" + status));
        assertThat(lookedUp(200, entry(status, 0))).isInstanceOf(Unknown.class);
    }

    @ParameterizedTest
    @CsvSource({"OK, 1499", "OK, 1501", "OK, -1500", "NOTHING_TO_REFUND, 1500", "EXCEEDS_REFUNDABLE, 1"})
    void response_with_different_amount_is_reported_as_mismatch(String status, long moved) {
        assertThat(sent(200, entry(status, moved))).isEqualTo(new Mismatch("refunded_minor " + moved));
    }

    @ParameterizedTest
    @CsvSource({
        "REFUND, DEBIT, op DEBIT",
        "wallet-1, wallet-2, payment wallet-2/debit-1",
        "debit-1, debit-2, payment wallet-1/debit-2",
        "TWD, USD, amount 15.00 USD",
        "\"amount_minor\":1500, \"amount_minor\":15, amount 0.15 TWD"
    })
    void response_that_differs_from_request_is_reported_as_mismatch(String requested, String reported, String what) {
        String body = entry("OK", 1500).replace(requested, reported);

        assertThat(((Mismatch) sent(200, body)).what()).startsWith(what);
        assertThat(lookedUp(200, body)).isEqualTo(sent(200, body));
    }

    @Test
    void response_with_different_idempotency_key_is_reported_as_mismatch() {
        String body = entry("NOTHING_TO_REFUND", 0).replace(ID, "other");

        assertThat(sent(200, body)).isEqualTo(new Mismatch("key other (other, failed)"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"op", "status", "tx_id", "account_id", "amount_minor", "currency", "refunded_minor"})
    void response_with_missing_field_leaves_refund_outcome_unknown(String field) {
        String body = entry("OK", 1500).replace("\"" + field + "\"", "\"x\"");

        assertThat(sent(200, body))
                .extracting(ProviderOutcome::text)
                .asString()
                .matches("unknown: unreadable_response: [a-z_ ]+");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "null",
                "[]",
                "\"OK\"",
                "<html><body>502 Bad Gateway</body></html>",
                "{\"status\":\"OK\"",
                "{\"status\":\"OK\",\"status\":\"OK\"}",
                "{} {}"
            })
    void malformed_response_body_leaves_refund_outcome_unknown(String body) {
        assertThat(sent(200, body))
                .extracting(ProviderOutcome::text)
                .asString()
                .matches("unknown: unreadable_response: [a-z_ ]+");
        assertThat(lookedUp(200, body))
                .extracting(ProviderOutcome::text)
                .asString()
                .matches("unknown: unreadable_response: [a-z_ ]+");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"1500\"", "1500.0", "15e2", "null", "99999999999999999999", "true"})
    void non_integer_amount_in_response_leaves_refund_outcome_unknown(String amount) {
        String body = entry("OK", 1500).replace("\"refunded_minor\":1500", "\"refunded_minor\":" + amount);

        assertThat(sent(200, body))
                .extracting(ProviderOutcome::text)
                .asString()
                .matches("unknown: unreadable_response: [a-z_ ]+");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ref_tx_invalid",
                "currency_invalid",
                "amount_invalid",
                "account_unknown",
                "account_mismatch",
                "currency_mismatch"
            })
    void refund_is_declined_when_ledger_returns_validation_error(String code) {
        assertThat(sent(422, problem(422, code))).isEqualTo(new Declined(code));
        assertThat(lookedUp(422, problem(422, code))).isEqualTo(new Unknown("http_422_" + code));
    }

    @ParameterizedTest
    @CsvSource({
        "422, idempotency_key_conflict",
        "422, never_heard_of",
        "409, request_in_progress",
        "400, body_invalid",
        "404, not_found",
        "405, method_not_allowed",
        "413, body_too_large",
        "415, media_type_unsupported",
        "500, internal_error",
        "503, busy"
    })
    void unrecognized_ledger_errors_leave_refund_outcome_unknown(int status, String code) {
        assertThat(sent(status, problem(status, code))).isEqualTo(new Unknown("http_" + status + "_" + code));
    }

    @ParameterizedTest
    @ValueSource(ints = {100, 204, 301, 307, 400, 401, 403, 404, 409, 422, 429, 500, 502, 503, 504, 599})
    void error_page_from_a_proxy_leaves_the_outcome_unknown(int status) {
        assertThat(sent(status, "<html>proxy</html>")).isEqualTo(new Unknown("http_" + status));
        assertThat(lookedUp(status, "<html>proxy</html>")).isEqualTo(new Unknown("http_" + status));
    }

    @Test
    void refund_counts_as_not_found_only_if_the_ledger_explicitly_says_so() {
        assertThat(lookedUp(404, problem(404, "not_found"))).isEqualTo(new NotFound("by idempotency key"));
        assertThat(lookedUp(404, "{\"code\":\"not_found\",\"missing\":\"endpoint\"}"))
                .isInstanceOf(Unknown.class);
        assertThat(lookedUp(410, problem(410, "not_found"))).isInstanceOf(Unknown.class);
        assertThat(lookedUp(404, entry("OK", 1500))).isInstanceOf(Unknown.class);
    }

    @Test
    void replayed_request_error_leaves_the_refund_outcome_unknown() {
        assertThat(sent(401, problem(401, "replayed_request"))).isEqualTo(new Unknown("http_401_replayed_request"));
        assertThat(sent(401, problem(401, "signature_expired")))
                .isEqualTo(new NotSent(StopReason.CREDENTIALS_REJECTED));
    }

    @Test
    void no_response_body_is_stored_when_ledger_does_not_respond() {
        ProviderResult rejected = LedgerResponses.sendResult(sendRequest(null), new NeverSent("connect_refused"));
        ProviderResult silent = LedgerResponses.sendResult(sendRequest(null), new NoResponse("read_timeout"));

        assertThat(rejected).isEqualTo(new ProviderResult(new NotSent("connect_refused"), null));
        assertThat(silent).isEqualTo(new ProviderResult(new Unknown("read_timeout"), null));
    }

    @Test
    void stored_response_keeps_status_and_amount_but_not_wallet_balance() {
        var heard = LedgerResponses.sendResult(sendRequest(null), answered(200, entry("OK", 1500)))
                .response();

        assertThat(heard).isNotNull();
        assertThat(heard.statusWord()).isEqualTo("OK");
        assertThat(heard.amount()).isEqualTo(new Money(1500, "TWD"));
        assertThat(heard.payload()).contains("refunded_minor").doesNotContain("98765");
    }

    @Test
    void stored_response_is_limited_in_size() {
        var heard = LedgerResponses.sendResult(sendRequest(null), answered(502, "x".repeat(50_000)))
                .response();

        assertThat(heard).isNotNull();
        assertThat(heard.statusWord()).isEqualTo("http_502");
        assertThat(heard.amount()).isNull();
        assertThat(heard.payload()).hasSize(4_000);
    }

    @Test
    void overlong_status_in_response_is_truncated_before_storing() {
        String body = entry("W".repeat(5_000), 0).replace("TWD", "X".repeat(5_000));
        ProviderResult response = LedgerResponses.sendResult(sendRequest(null), answered(200, body));

        assertThat(response.outcome())
                .isInstanceOfSatisfying(
                        Mismatch.class, mismatch -> assertThat(mismatch.what()).hasSizeLessThan(200));
        assertThat(response.response().statusWord()).hasSize(64);
        assertThat(response.response().amount()).isNull();
    }
}
