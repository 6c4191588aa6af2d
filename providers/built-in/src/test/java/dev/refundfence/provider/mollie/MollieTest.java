package dev.refundfence.provider.mollie;

import static dev.refundfence.provider.testkit.RawServer.answering;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.fake.FakeMollie;
import dev.refundfence.fake.FakeProvider;
import dev.refundfence.provider.Dispute;
import dev.refundfence.provider.Json;
import dev.refundfence.provider.PaymentHint;
import dev.refundfence.provider.PaymentQuery;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.PaymentRead.RefundCoverage;
import dev.refundfence.provider.ProviderContract.LookupWay;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.NotSent;
import dev.refundfence.provider.ProviderOutcome.Pending;
import dev.refundfence.provider.ProviderOutcome.Succeeded;
import dev.refundfence.provider.ProviderOutcome.Unknown;
import dev.refundfence.provider.RefundListSearch;
import dev.refundfence.provider.SendRequest;
import dev.refundfence.provider.StopReason;
import dev.refundfence.provider.WebhookMessage;
import dev.refundfence.provider.WebhookMessage.Authentic;
import dev.refundfence.provider.WebhookMessage.Forged;
import dev.refundfence.provider.WebhookMessage.Ignored;
import dev.refundfence.provider.testkit.RawServer;
import dev.refundfence.provider.testkit.TestAccount;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What only Mollie has, against its fake. */
class MollieTest {

    private static final Money TEN = new Money(1_000, "EUR");

    private FakeMollie mollie;
    private TestAccount account;

    @BeforeEach
    void start() throws IOException {
        mollie = new FakeMollie();
        account = new TestAccount(new MollieProvider(), mollie.address(), mollie.settings());
        mollie.capture("tr_1", 100_000, "EUR");
    }

    @AfterEach
    void stop() {
        mollie.close();
    }

    @Test
    void amount_converts_to_mollie_format_and_back_in_every_currency() {
        for (String currency : TestAccount.currencies()) {
            mollie.capture("tr_" + currency, 100_000, currency);
            assertThat(send(account.newSendRequest("tr_" + currency, new Money(1_234, currency))))
                    .isInstanceOf(Pending.class);
            assertThat(mollie.paidOrPendingAmounts("tr_" + currency)).containsExactly(1_234L);
        }
        assertThat(account.newSendRequest("tr_1", new Money(10, "JPY")).sentRequest())
                .contains("\"10\"");
        assertThat(account.newSendRequest("tr_1", TEN).sentRequest()).contains("\"10.00\"");
    }

    @Test
    void refund_is_never_resent_because_mollie_forgets_keys_too_soon() {
        SendRequest send = account.newSendRequest("tr_1", TEN);
        send(send);
        mollie.advanceClock(Duration.ofMinutes(61));

        send(send);

        assertThat(mollie.paidOrPendingAmounts("tr_1"))
                .as("what a resend would do")
                .hasSize(2);
        assertThat(new MollieProvider().contract().resendWindow()).isNegative();
    }

    @Test
    void second_refund_of_same_amount_is_delayed_one_hour() {
        send(account.newSendRequest("tr_1", TEN));
        SendRequest second = account.newSendRequest("tr_1", TEN);

        assertThat(send(second)).isInstanceOfSatisfying(NotSent.class, notSent -> {
            assertThat(notSent.reason()).isEqualTo(StopReason.ASKED_TO_WAIT);
            assertThat(notSent.retryAfter()).hasHours(1);
        });
        mollie.advanceClock(Duration.ofHours(1));
        assertThat(send(second)).isInstanceOf(Pending.class);
    }

    @Test
    void refund_outcome_is_unknown_when_idempotency_key_is_in_use() {
        mollie.injectFaults("tr_1", FakeProvider.Fault.KEY_IN_USE);

        assertThat(send(account.newSendRequest("tr_1", TEN))).isEqualTo(new Unknown("http_409"));
    }

    @Test
    void proxy_error_leaves_outcome_unknown() throws IOException {
        String problem = "{\"status\":503,\"title\":\"Service Unavailable\",\"detail\":\"upstream timed out\"}";
        try (var proxy = new RawServer(answering(503, problem, "Content-Type: application/problem+json"))) {
            var behind = new TestAccount(new MollieProvider(), proxy.address(), mollie.settings());

            assertThat(behind.gateway().send(behind.newSendRequest("tr_1", TEN)).outcome())
                    .isEqualTo(new Unknown("http_503"));
        }
    }

    @Test
    void lookup_searches_at_most_two_pages() {
        SendRequest send = account.newSendRequest("tr_1", TEN);
        mollie.injectFaults("tr_1", FakeProvider.Fault.RESPONSE_IS_LOST);
        assertThat(send(send)).isInstanceOf(Unknown.class);

        IntStream.range(0, 250).forEach(any -> mollie.refundInDashboard("tr_1", 1));
        assertThat(account.gateway().lookUp(send, LookupWay.LIST_BY_PAYMENT).outcome())
                .isEqualTo(new Succeeded("re_0"));
        assertThat(shown(send).coverage()).isEqualTo(RefundCoverage.CONTAINS_THIS_REFUND);

        IntStream.range(0, 250).forEach(any -> mollie.refundInDashboard("tr_1", 1));
        assertThat(account.gateway().lookUp(send, LookupWay.LIST_BY_PAYMENT).outcome())
                .isEqualTo(RefundListSearch.TOO_LONG);
        assertThat(shown(send).coverage()).isEqualTo(RefundCoverage.UNEXPLAINED);
    }

    @Test
    void detects_a_dashboard_refund_even_before_mollie_lists_it() {
        mollie.refundInDashboard("tr_1", 500);
        mollie.emptyNextRefundLists("tr_1", 1);
        SendRequest send = account.newSendRequest("tr_1", TEN);

        assertThat(shown(send).hint()).isEqualTo(new PaymentHint(List.of("tr_1"), new Money(500, "EUR")));
        assertThat(shown(send).coverage()).isEqualTo(RefundCoverage.EXPLAINED);
    }

    @ParameterizedTest
    @CsvSource({"9.99, UNEXPLAINED", "10.00, EXPLAINED"})
    void refund_list_is_marked_incomplete_if_the_refundable_balance_is_unexpectedly_low(
            String remaining, RefundCoverage verdict) throws IOException {
        String payment = """
            {"id":"tr_1","status":"paid","amount":{"currency":"EUR","value":"80.00"},\
            "amountRemaining":{"currency":"EUR","value":"%s"}}""".formatted(remaining);
        String empty = "{\"count\":0,\"_embedded\":{\"refunds\":[],\"chargebacks\":[]},\"_links\":{}}";
        try (var server = new RawServer(answering(200, payment), answering(200, empty), answering(200, empty))) {
            PaymentRead read =
                    new TestAccount(new MollieProvider(), server.address(), mollie.settings()).readPayment("tr_1", TEN);

            assertThat(((PaymentRead.Described) read).coverage()).isEqualTo(verdict);
        }
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            # method, amountRemaining, a queued refund that amountRefunded leaves out, the limit, whether a transfer of 60.00 may follow
            voucher,  55.00, ,      5500, EXPLAINED
            voucher,  25.00, 30.00, 5500, EXPLAINED
            giftcard, ,      ,      0,    EXPLAINED
            ideal,    55.00, ,      5500, UNEXPLAINED
            ideal,    70.00, 10.00, 8000, EXPLAINED
            ideal,    ,      ,      ,     EXPLAINED
            """)
    void reads_maximum_refundable_amount_from_payment(
            String method, String remaining, String queued, Long limit, RefundCoverage coverage) throws IOException {
        String euros = "{\"currency\":\"EUR\",\"value\":\"%s\"}";
        String payment = """
            {"id":"tr_1","status":"paid","method":"%s","amount":%s,"amountRemaining":%s}""".formatted(
                        method, euros.formatted("80.00"), remaining == null ? "null" : euros.formatted(remaining));
        String refund = """
            {"id":"re_1","paymentId":"tr_1","status":"queued","amount":%s}""".formatted(euros.formatted(queued));
        String lists = """
            {"count":0,"_embedded":{"refunds":[%s],"chargebacks":[]},"_links":{}}""".formatted(queued == null ? "" : refund);
        try (var server = new RawServer(answering(200, payment), answering(200, lists), answering(200, lists))) {
            var result = new TestAccount(new MollieProvider(), server.address(), mollie.settings())
                    .gateway()
                    .readPayment(new PaymentQuery("mollie", "pfl_1/test", "tr_1", new Money(6_000, "EUR"), null, null));

            assertThat(result.refundLimit()).isEqualTo(limit == null ? null : new Money(limit, "EUR"));
            assertThat(((PaymentRead.Described) result.read()).coverage()).isEqualTo(coverage);
        }
    }

    @Test
    void refund_list_is_marked_incomplete_if_a_refund_is_added_while_it_is_being_read() {
        mollie.refundInDashboard("tr_1", 500);
        mollie.onceBeforeNextResponse("/v2/payments/tr_1/refunds", () -> mollie.refundInDashboard("tr_1", 1_000));

        assertThat(shown(account.newSendRequest("tr_1", TEN)).coverage()).isEqualTo(RefundCoverage.UNEXPLAINED);
    }

    @Test
    void finds_a_refund_by_its_id_even_when_given_the_wrong_payment_id() {
        mollie.capture("tr_2", 100_000, "EUR");
        mollie.refundInDashboard("tr_1", 500);
        List<String> asked = new CopyOnWriteArrayList<>();
        mollie.observeRequestsAndResponses((request, response) -> asked.add(request.path()));

        assertThat(account.gateway().find("re_0", query("tr_1")).reports()).hasSize(1);
        assertThat(asked).containsExactly("/v2/payments/tr_1/refunds/re_0");
        assertThat(account.gateway().find("re_0", query("tr_2")).reports()).hasSize(1);
        assertThat(account.gateway().find("re_9", query("tr_1")).outcome())
                .isInstanceOf(ProviderOutcome.NotFound.class);
    }

    @Test
    void payment_lookup_is_inconclusive_if_a_chargeback_is_reversed_during_the_lookup() {
        mollie.dispute("tr_1", "received");
        mollie.onceBeforeNextResponse("/v2/payments/tr_1", () -> mollie.dispute("tr_1", "reversed"));

        assertThat(account.readPayment(account.newSendRequest("tr_1", TEN)).read())
                .isInstanceOf(PaymentRead.NoResponse.class);
    }

    @ParameterizedTest
    @CsvSource({"false, received, OPEN", "true, received, LOST", "false, reversed, WON"})
    void chargeback_is_detected_by_webhook_and_by_fetching_payment(
            boolean isDebit, String word, Dispute.Status status) {
        if (isDebit) {
            mollie.payByDirectDebit("tr_1");
        }
        mollie.dispute("tr_1", word);

        assertThat(account.readPayment(account.newSendRequest("tr_1", TEN)).disputes())
                .extracting(Dispute::status)
                .containsExactly(status);
        assertThat(hear(mollie.events().getLast()))
                .isInstanceOfSatisfying(
                        WebhookMessage.Disputed.class,
                        disputed -> assertThat(disputed.dispute().status()).isEqualTo(status));
    }

    @ParameterizedTest
    @CsvSource({"119, null, OPEN", "121, null, LOST", "0, {\"code\":\"MD06\"}, LOST"})
    void chargeback_is_lost_once_it_cannot_be_contested(int days, String reason, Dispute.Status status) {
        String chargeback = "{\"id\":\"chb_1\",\"paymentId\":\"tr_1\",\"createdAt\":\"%s\",\"reason\":%s}"
                .formatted(Instant.now().minus(Duration.ofDays(days)), reason);

        assertThat(MollieRefund.parseChargeback(Json.parse(chargeback), null).status())
                .isEqualTo(status);
    }

    @Test
    void distinguishes_relevant_webhooks_from_irrelevant_ones() {
        mollie.refundInDashboard("tr_1", 500);

        assertThat(hear("{\"type\":\"capture.succeeded\",\"_embedded\":{\"entity\":{\"paymentId\":\"tr_1\"}}}"))
                .isEqualTo(new WebhookMessage.CaptureChanged(List.of("tr_1")));
        assertThat(hear(mollie.events().getLast().replace("\"test\"", "\"live\"")))
                .isInstanceOf(WebhookMessage.OfOtherAccount.class);
        assertThat(hear("{\"id\":\"e\",\"type\":\"payment-link.paid\",\"entityId\":\"pl_1\"}"))
                .isInstanceOf(Ignored.class);
        assertThat(hear("{\"id\":\"e\",\"type\":\"refund.failed\",\"entityId\":\"re_0\"}"))
                .isInstanceOfSatisfying(
                        Authentic.class,
                        thin -> assertThat(thin.event().isChangeNotice()).isTrue());
    }

    @Test
    void rejected_webhook_reports_specific_cause() {
        assertThat(List.of(
                        account.readWebhook(Map.of(), "{}"),
                        account.readWebhook(mollie.signedWebhook("{ }").headers(), "{}")))
                .map(heard -> ((Forged) heard.getFirst()).why())
                .satisfiesExactly(
                        why -> assertThat(why).contains("X-Mollie-Signature"),
                        why -> assertThat(why).contains("webhook-secrets"));
    }

    @Test
    void webhook_in_the_legacy_format_is_ignored_with_a_warning() {
        assertThat(account.readWebhook(Map.of(), "id=tr_1"))
                .singleElement()
                .isInstanceOfSatisfying(
                        Ignored.class, ignored -> assertThat(ignored.warning()).contains("classic", "webhookUrl"));
    }

    private ProviderOutcome send(SendRequest send) {
        return account.gateway().send(send).outcome();
    }

    private PaymentRead.Described shown(SendRequest send) {
        return (PaymentRead.Described) account.readPayment(send).read();
    }

    private WebhookMessage hear(String event) {
        return account.readWebhook(mollie.signedWebhook(event).headers(), event).getFirst();
    }

    private static PaymentQuery query(String payment) {
        return new PaymentQuery("mollie", "default", payment, new Money(0, "EUR"), null, null);
    }
}
