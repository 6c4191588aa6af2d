package dev.refundfence.provider.stripe;

import static dev.refundfence.provider.stripe.StripeSends.error;
import static dev.refundfence.provider.stripe.StripeSends.page;
import static dev.refundfence.provider.stripe.StripeSends.sendRequest;
import static dev.refundfence.provider.testkit.RawServer.answering;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.provider.Capture;
import dev.refundfence.provider.HttpResult;
import dev.refundfence.provider.HttpResult.Replied;
import dev.refundfence.provider.PaymentQuery;
import dev.refundfence.provider.PaymentRead.Described;
import dev.refundfence.provider.PaymentRead.RefundCoverage;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.ProviderGateway.PaymentResult;
import dev.refundfence.provider.ProviderGateway.ProviderResult;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ReportedRefund.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reading a payment of which 90.00 EUR were captured. */
class StripePaymentsTest extends ScriptedPayment {

    @Test
    void money_transferred_from_a_platform_to_a_seller_is_not_refundable() {
        String charge = """
            {"id":"py_1","payment_intent":null,"status":"succeeded","source_transfer":"tr_1","currency":"eur",\
            "amount":9000,"amount_captured":9000,"amount_refunded":0,"disputed":false}""";
        var query = new PaymentQuery("stripe", "acct_1/test", "py_1", new Money(1500, "EUR"), null, 0L);

        assertThat(shown(StripePayments.read(query, 2, answering(charge))).unsupportedReason())
                .contains("platform");
    }

    @ParameterizedTest
    @CsvSource({
        "pending, true, false, AWAITED, 9000",
        "failed, true, false, ENDED, 0",
        "succeeded, false, false, AWAITED, 9000",
        "succeeded, false, true, ENDED, 0",
        "succeeded, true, false, DONE, 9000"
    })
    void reports_whether_a_payment_has_been_captured(
            String status, boolean captured, boolean refunded, Capture capture, long minor) throws Exception {
        String charge = """
            {"id":"py_1","payment_intent":null,"status":"%s","captured":%s,"refunded":%s,"amount":9000,\
            "amount_captured":9000,"amount_refunded":0,"disputed":false,"currency":"eur"}""".formatted(status, captured, refunded);
        var query = new PaymentQuery("stripe", "", "py_1", new Money(1, "EUR"), null, 0L);

        assertThat(shown(StripePayments.read(query, 2, answering(charge))).capture())
                .isEqualTo(capture);
        assertThat(StripePayments.findPayment("py_1", null, answering(charge))
                        .captured()
                        .minor())
                .isEqualTo(minor);
    }

    @Test
    void dashboard_refund_is_found_even_if_the_refunded_total_looks_correct() {
        assertThat(read(500, intent(9000, 500, false), page(false, byHand("500")))
                        .refunds())
                .hasSize(1);
        assertThat(asked).hasSize(4);
    }

    @ParameterizedTest
    @CsvSource({"0, false", "500, true", "500, false"})
    void refund_list_is_marked_incomplete_if_a_refund_is_added_while_it_is_being_read(
            long known, boolean oursCameBack) {
        String list = oursCameBack
                ? page(false, byHand("500"), byHand("400").replace("succeeded", "failed"))
                : page(false, byHand("500"));

        Described shown = shown(read(known, intent(9000, 500, false), list, intent(9000, 1000, false)));

        assertThat(shown.coverage()).isEqualTo(RefundCoverage.UNEXPLAINED);
        assertThat(shown.hint().refunded()).isEqualTo(new Money(1000, "EUR"));
    }

    @ParameterizedTest
    @CsvSource({"true, 2", "false, 1"})
    void refund_list_is_marked_incomplete_if_a_refund_fails_while_it_is_being_read(
            boolean newOneIsListed, int reported) {
        String intent = intent(9000, 500, false);
        String cameBack = byHand("500").replace("succeeded", "failed");
        String later = newOneIsListed ? page(false, byHand("300"), cameBack) : page(false, cameBack);

        PaymentResult result = read(-1, intent, page(false, byHand("500")), intent(9000, 300, false), later);

        assertThat(shown(result).coverage()).isEqualTo(RefundCoverage.UNEXPLAINED);
        assertThat(result.refunds()).hasSize(reported);
        assertThat(result.refunds().getLast().refund().status()).isEqualTo(Status.FAILED);
    }

    @Test
    void dispute_opened_while_fetching_payment_is_detected() {
        String dispute = "{\"id\":\"dp_1\",\"payment_intent\":\"pi_1\",\"status\":\"needs_response\"}";

        PaymentResult result = read(
                0, intent(9000, 500, false), page(false, byHand("500")), intent(9000, 500, true), page(false, dispute));

        assertThat(shown(result).disputeOpen()).isTrue();
    }

    @Test
    void refund_list_is_marked_incomplete_if_it_omits_known_refund() {
        assertThat(shown(read(500, intent(9000, 0, false), page(false))).coverage())
                .isEqualTo(RefundCoverage.UNEXPLAINED);
        assertThat(shown(read(500, intent(25000, 16000, false), page(false, byHand("16000"))))
                        .coverage())
                .isEqualTo(RefundCoverage.UNEXPLAINED);
    }

    @Test
    void truncated_refund_list_is_accepted_if_the_refunded_total_matches_our_records() {
        String[] responses = {intent(9000, 900, false), page(true, byHand("100")), page(true, byHand("200"))};

        assertThat(shown(read(900, responses)).coverage()).isEqualTo(RefundCoverage.EXPLAINED);
        assertThat(shown(read(800, responses)).coverage()).isEqualTo(RefundCoverage.UNEXPLAINED);
    }

    @Test
    void fetching_payment_without_refunds_takes_one_http_request() {
        assertThat(read(0, intent(9000, 0, false)).read())
                .isEqualTo(new Described(new Money(9000, "EUR"), null, false, RefundCoverage.EXPLAINED));
        assertThat(asked).containsExactly("/v1/payment_intents/pi_1?expand%5B%5D=latest_charge");
    }

    @Test
    void detects_that_our_refund_failed_when_stripe_shows_nothing_refunded() {
        String intent = intent(9000, 0, false);

        assertThat(read(1500, intent, page(false, StripeSends.failed("declined")))
                        .refunds())
                .map(event -> event.refund().status())
                .containsExactly(Status.FAILED);
        assertThat(read(0, intent).refunds()).isEmpty();
    }

    @Test
    void disputes_and_refunds_are_found_even_if_the_payment_has_an_unexpected_currency() {
        String dispute = "{\"id\":\"dp_1\",\"payment_intent\":\"pi_1\",\"status\":\"lost\"}";

        PaymentResult result = read(
                500,
                intent(9000, 500, true).replace("eur", "usd"),
                page(false, dispute),
                page(false, byHand("500").replace("eur", "usd")));

        assertThat(shown(result).captured()).isEqualTo(new Money(9000, "USD"));
        assertThat(result.disputes()).hasSize(1);
        assertThat(result.refunds()).map(event -> event.refund().amount()).containsExactly(new Money(500, "USD"));
    }

    @Test
    void captured_amount_is_zero_if_the_customer_has_not_paid() {
        String unpaid = "{\"id\":\"pi_1\",\"amount_received\":0,\"currency\":\"eur\",\"latest_charge\":null}";

        assertThat(shown(read(0, unpaid)).captured()).isEqualTo(new Money(0, "EUR"));
    }

    /** The listed amounts are newest first. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            9000  | 700   | 200 500     | EXPLAINED   | 200 500
            9000  | 700   | 100 200 500 | EXPLAINED   | 100 200 500
            9000  | 700   | 200         | UNEXPLAINED | 200
            25000 | 16000 | 16000       | EXPLAINED   | ''
            10000 | 2000  | 1000 1000   | EXPLAINED   | 1000
            10000 | 1300  | 1000 300    | EXPLAINED   | 1000 300
            """)
    void uncaptured_part_of_a_payment_is_not_mistaken_for_a_refund(
            long authorised, long refunded, String listed, RefundCoverage verdict, String reported) {
        String[] refunds =
                Stream.of(listed.split(" ")).map(StripePaymentsTest::byHand).toArray(String[]::new);

        PaymentResult result = read(0, intent(authorised, refunded, false), page(false, refunds));

        assertThat(shown(result).coverage()).isEqualTo(verdict);
        assertThat(shown(result).hint() != null).isEqualTo(verdict == RefundCoverage.UNEXPLAINED);
        assertThat(String.join(
                        " ",
                        result.refunds().stream()
                                .map(event -> "" + event.refund().amount().minor())
                                .toList()))
                .isEqualTo(reported);
    }

    @Test
    void refund_list_is_marked_incomplete_if_an_entry_may_be_a_refund_or_an_uncaptured_amount() {
        long amount = StripeSends.sendRequest(null).amount().minor();

        PaymentResult result = read(0, intent(9000 + amount, amount, false), page(false, byHand("" + amount)));

        assertThat(shown(result).coverage()).isEqualTo(RefundCoverage.UNEXPLAINED);
        assertThat(result.refunds()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "partial_capture_reversal, EXPLAINED, 0,",
        "refund, EXPLAINED, 1, SUCCEEDED",
        "'', EXPLAINED, 1, SUCCEEDED",
        ", EXPLAINED, 1, SUCCEEDED"
    })
    void asks_stripe_whether_an_amount_was_refunded_or_just_never_charged(
            String category, RefundCoverage verdict, int reported, Status status) {
        String refund = "{\"balance_transaction\":\"txn_1\"," + byHand("1500").substring(1);
        String transaction = category == null ? null : "{\"reporting_category\":\"" + category + "\"}";
        String intent = intent(10500, 1500, false);

        PaymentResult result = read(0, intent, page(false, refund), transaction);

        assertThat(shown(result).coverage()).isEqualTo(verdict);
        assertThat(result.refunds()).hasSize(reported);
        assertThat(asked).contains("/v1/balance_transactions/txn_1");
        assertThat(found(refund, intent, page(false, refund), transaction)).isEqualTo(status);
    }

    @Test
    void lookup_does_not_report_an_amount_that_was_never_charged_as_a_refund() {
        String large = "{\"balance_transaction\":\"txn_1\"," + byHand("16000").substring(1);

        assertThat(found(large, intent(25000, 16000, false))).isNull();
        assertThat(found(byHand("1000"), intent(10000, 1000, false), page(false, byHand("1000"))))
                .isNull();
    }

    @Test
    void outcome_is_unknown_if_any_request_of_a_lookup_fails() {
        String rest = "{\"balance_transaction\":\"txn_1\"," + byHand("1000").substring(1);
        String intent = intent(10000, 1000, false);
        List<String> bodies = List.of(rest, intent, page(false, rest));

        for (int answered = 1; answered <= bodies.size(); answered++) {
            List<HttpResult> responses = new ArrayList<>();
            bodies.subList(0, answered).forEach(body -> responses.add(new Replied(200, Map.of(), body)));
            responses.add(new Replied(500, Map.of(), error("api_error", "", "")));

            ProviderResult result = StripePayments.findRefund("re_1000", null, 2, answering(responses));

            assertThat(asked).hasSameSizeAs(responses);
            assertThat(result.outcome()).isInstanceOf(ProviderOutcome.Unknown.class);
            assertThat(result.reports()).isEmpty();
        }
    }

    @Test
    void refund_lookup_also_returns_total_refunded_on_payment() {
        ProviderResult result =
                StripePayments.findRefund("re_5", null, 2, answering(byHand("5"), intent(10000, 5, false)));

        assertThat(result.reports().getFirst().response().hint().refunded().minor())
                .isEqualTo(5);
    }

    @Test
    void payment_is_rechecked_if_a_refund_lookup_reveals_a_dispute() {
        ProviderResult result =
                StripePayments.findRefund("re_5", null, 2, answering(byHand("5"), intent(9000, 5, true)));

        assertThat(result.reports().getFirst().response().hint().refunded().minor())
                .isZero();
    }

    @Test
    void refund_is_not_mistaken_for_the_uncaptured_part_of_a_payment() {
        String rest = byHand("1000");
        String intent = intent(10000, 1005, false);
        String pending = rest.replace("succeeded", "pending");

        assertThat(List.of(
                        found(StripeSends.refund("succeeded")),
                        found(rest.replace("pi_1", "../x")),
                        found(rest, intent(10001, 1000, false)),
                        found(rest, intent, page(false)),
                        found(rest, intent, page(false, rest, byHand("5"))),
                        found(rest, intent, page(true, byHand("5")), page(true, rest))))
                .containsOnly(Status.SUCCEEDED);
        assertThat(found(pending, intent, page(false, pending))).isEqualTo(Status.PENDING);
        assertThat(found(rest.replace("succeeded", "failed"))).isEqualTo(Status.FAILED);
    }

    @Test
    void lookup_after_a_lost_response_ignores_the_uncaptured_part_of_the_payment() {
        String list = page(false, byHand("5"), byHand("16000"));

        assertThat(lookedUp(list, intent(25000, 16005, false))).containsExactly("re_5");
        assertThat(lookedUp(list, null)).containsExactly("re_5", "re_16000");
        assertThat(lookedUp(page(true, byHand("7")), list))
                .as("no request is left")
                .hasSize(3);
    }

    private List<String> lookedUp(String... bodies) {
        return StripePayments.lookUp(sendRequest(null), 2, answering(bodies)).reports().stream()
                .map(ProviderEvent::id)
                .toList();
    }

    @Test
    void payment_lookups_do_not_trigger_each_other_in_an_endless_loop() {
        String failed = StripeSends.failed("charge_for_pending_refund_disputed");

        assertThat(read(-1, intent(9000, 500, false), page(false, byHand("500"), failed))
                        .refunds())
                .map(event -> event.response().hint())
                .containsExactly(null, null);
        assertThat(read(-1, intent(9000, 0, false), page(false, failed)).refunds())
                .hasSize(1);
    }

    @Test
    void failed_refund_of_a_partially_captured_payment_is_still_reported() {
        PaymentResult result =
                read(1500, intent(10500, 1500, false), page(false, StripeSends.failed("lost_card"), byHand("1500")));

        assertThat(result.refunds()).hasSize(1);
    }

    @Test
    void manual_payout_is_blocked_if_it_is_unclear_whether_stripe_already_refunded() {
        String[] bodies = {intent(11000, 2000, false), page(false, byHand("2000"))};
        var transfer = new PaymentQuery("stripe", "acct_1/test", "pi_1", new Money(1500, "EUR"), null, null);

        assertThat(shown(StripePayments.read(transfer, 2, answering(bodies))).coverage())
                .isEqualTo(RefundCoverage.UNEXPLAINED);
        assertThat(shown(read(0, bodies)).coverage()).isEqualTo(RefundCoverage.EXPLAINED);
    }

    @Test
    void partial_refund_list_is_returned_but_marked_as_incomplete() {
        PaymentResult result = read(0, intent(9000, 3, false), page(true, byHand("1")), page(true, byHand("2")));

        assertThat(shown(result).coverage()).isEqualTo(RefundCoverage.UNEXPLAINED);
        assertThat(result.refunds()).map(ProviderEvent::id).containsExactly("re_1", "re_2");
        assertThat(asked.getLast()).isEqualTo("/v1/refunds?payment_intent=pi_1&limit=100&starting_after=re_1");
    }

    @Test
    void detects_before_sending_that_stripe_already_has_this_refund() {
        assertThat(shown(read(0, intent(9000, 1500, false), page(false, StripeSends.refund("succeeded"))))
                        .coverage())
                .isEqualTo(RefundCoverage.CONTAINS_THIS_REFUND);
    }

    @ParameterizedTest
    @CsvSource({
        "needs_response, true, [OPEN]",
        "lost, false, [LOST]",
        "won, false, [WON]",
        "warning_needs_response, false, []"
    })
    void lists_disputes_of_disputed_charge(String status, boolean open, String reported) {
        String dispute = "{\"id\":\"dp_1\",\"payment_intent\":\"pi_1\",\"status\":\"" + status + "\"}";

        PaymentResult result = read(0, intent(9000, 0, true), page(false, dispute));

        assertThat(shown(result).disputeOpen()).isEqualTo(open);
        assertThat(result.disputes().stream().map(each -> each.status()).toList())
                .hasToString(reported);
        assertThat(asked.getLast()).isEqualTo("/v1/disputes?payment_intent=pi_1&limit=100");
    }
}
