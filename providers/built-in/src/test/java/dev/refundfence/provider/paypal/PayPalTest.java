package dev.refundfence.provider.paypal;

import static dev.refundfence.provider.testkit.RawServer.answering;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.core.Money;
import dev.refundfence.fake.FakePayPal;
import dev.refundfence.fake.Webhook;
import dev.refundfence.provider.Dispute;
import dev.refundfence.provider.HttpResult.Replied;
import dev.refundfence.provider.PaymentHint;
import dev.refundfence.provider.PaymentQuery;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.PaymentRead.RefundCoverage;
import dev.refundfence.provider.ProviderContract.LookupWay;
import dev.refundfence.provider.ProviderGateway.PaymentResult;
import dev.refundfence.provider.ProviderGateway.ProviderResult;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.Declined;
import dev.refundfence.provider.ProviderOutcome.NotFound;
import dev.refundfence.provider.ProviderOutcome.NotSent;
import dev.refundfence.provider.ProviderOutcome.Succeeded;
import dev.refundfence.provider.ProviderOutcome.Unknown;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.ReportedRefund.Status;
import dev.refundfence.provider.SendRequest;
import dev.refundfence.provider.StopReason;
import dev.refundfence.provider.WebhookMessage;
import dev.refundfence.provider.WebhookMessage.Authentic;
import dev.refundfence.provider.WebhookMessage.Forged;
import dev.refundfence.provider.testkit.RawServer;
import dev.refundfence.provider.testkit.TestAccount;
import java.io.IOException;
import java.io.InputStream;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What only PayPal has, against its fake. */
class PayPalTest {

    private static final String CAPTURE = "C0000000000000001";
    private static final Money TEN = new Money(1_000, "EUR");

    private FakePayPal paypal;
    private TestAccount account;
    private SendRequest send;

    @BeforeEach
    void start() throws IOException {
        paypal = new FakePayPal();
        account = new TestAccount(new PayPalProvider(), paypal.address(), paypal.settings());
        paypal.capture(CAPTURE, 10_000, "EUR");
        send = account.newSendRequest(CAPTURE, TEN);
    }

    @AfterEach
    void stop() {
        paypal.close();
    }

    @Test
    void amount_converts_to_paypal_format_and_back_in_every_currency() {
        account.readPayment(send);
        for (String currency : TestAccount.currencies()) {
            paypal.capture(CAPTURE + currency, 100_000, currency);
            assertThat(send(account.newSendRequest(CAPTURE + currency, new Money(1_200, currency))))
                    .isInstanceOf(Succeeded.class);
            assertThat(paypal.paidOrPendingAmounts(CAPTURE + currency)).containsExactly(1_200L);
        }
        assertThat(account.newSendRequest(CAPTURE, new Money(1_200, "TWD")).sentRequest())
                .contains("\"12\"");
        assertThatThrownBy(() -> account.newSendRequest(CAPTURE, new Money(1_250, "HUF")))
                .hasMessageContaining("12.50 HUF");
    }

    @Test
    void refund_is_not_sent_until_expired_access_token_is_refreshed() {
        assertThat(send(send)).isEqualTo(new NotSent("no_access_token"));
        paypal.advanceClock(Duration.ofHours(10));
        assertThat(send(send)).isEqualTo(new NotSent("access_token_rejected"));
        assertThat(paypal.paidOrPendingAmounts(CAPTURE)).isEmpty();

        account.readPayment(send);

        assertThat(send(send)).isInstanceOf(Succeeded.class);
    }

    @Test
    void duplicate_invoice_id_error_leaves_refund_outcome_unknown() {
        account.readPayment(send);
        send(send);
        paypal.forgetIdempotencyKeys();

        assertThat(send(send)).isEqualTo(new Unknown("http_422_duplicate_invoice_id"));
    }

    @ParameterizedTest
    @CsvSource({
        "422, REFUND_AMOUNT_EXCEEDED, final and a hint",
        "422, REFUND_NOT_PERMITTED_DUE_TO_CHARGEBACK, PAYMENT_DISPUTED and a hint",
        "422, REFUND_TIME_LIMIT_EXCEEDED, final",
        "422, DECIMALS_NOT_SUPPORTED, final",
        "422, REFUND_FAILED_INSUFFICIENT_FUNDS, INSUFFICIENT_BALANCE",
        "422, PENDING_CAPTURE, NOT_CAPTURED",
        "422, REFUND_NOT_ALLOWED, DECLINE_UNCLEAR",
        "422, TRANSACTION_DISPUTED, PAYMENT_DISPUTED",
        "422, PAYEE_ACCOUNT_RESTRICTED, FIX_AND_RESEND",
        "400, INVALID_PARAMETER_SYNTAX, FIX_AND_RESEND",
        "403, PERMISSION_DENIED, FIX_AND_RESEND",
        "404, INVALID_RESOURCE_ID, FIX_AND_RESEND",
        "409, PREVIOUS_REQUEST_IN_PROGRESS, unknown",
        "422, CAPTURED_AMOUNT_FULLY_REFUNDED, final and a hint",
        "422, REFUND_NOT_SUPPORTED_FOR_PAYMENT_SOURCE REFUND_TIME_EXCEEDED_FOR_PAYMENT_SOURCE REFUND_FAILED_BY_PAYMENT_SOURCE, final",
        "422, REFUND_CURRENCY_MISMATCH CANNOT_REFUND_SELF CARD_BRAND_NOT_SUPPORTED, final",
        "422, REFUND_FUNDS_NOT_AVAILABLE, INSUFFICIENT_BALANCE",
        "422, REFUND_REFUSED_BY_PROCESSOR, FIX_AND_RESEND",
        "422, REFUND_TRANSACTION_REFUSED, FIX_AND_RESEND",
        "422, MAX_PAYER_AMOUNT_LIMIT_EXCEEDED, FIX_AND_RESEND",
        "422, PAYEE_REFUND_AMOUNT_LIMIT_EXCEEDED, FIX_AND_RESEND",
        "422, SOMETHING_NEW, DECLINE_UNCLEAR",
        "422, REFUND_TIME_LIMIT_EXCEEDED SOMETHING_NEW, DECLINE_UNCLEAR",
        "422, DUPLICATE_REFUND, unknown",
        "422, DUPLICATE_TRANSACTION, unknown",
        "422, PREVIOUS_REQUEST_IN_PROGRESS, unknown",
        "422, REFUND_AMOUNT_EXCEEDED DUPLICATE_INVOICE_ID, unknown",
        "500, REFUND_AMOUNT_EXCEEDED, unknown"
    })
    void error_code_determines_whether_a_failure_is_final(int status, String issues, String expected) {
        String body = "{\"name\":\"X\",\"details\":[{\"issue\":\"" + issues.replace(" ", "\"},{\"issue\":\"") + "\"}]}";

        ProviderResult result = PayPalResponses.sendResult(send, new Replied(status, Map.of(), body));

        String kind = result.outcome() instanceof Declined declined
                ? Objects.toString(declined.reviewReason(), "final")
                : result.outcome().word();
        assertThat(kind + (result.response().hint() == null ? "" : " and a hint"))
                .isEqualTo(expected);
        assertThat(result.response().reason()).contains(issues.split(" ", -1));
    }

    @ParameterizedTest
    @CsvSource({
        "422, UNPROCESSABLE_ENTITY, declined",
        "415, UNSUPPORTED_MEDIA_TYPE, declined",
        "403, Forbidden, unknown",
        "400, DUPLICATE_REQUEST_ID, unknown"
    })
    void error_without_details_is_judged_by_its_name(int status, String name, String outcome) {
        String body = "{\"name\":\"" + name + "\",\"message\":\"Ask us.\"}";

        ProviderResult result = PayPalResponses.sendResult(send, new Replied(status, Map.of(), body));

        assertThat(result.outcome().word()).isEqualTo(outcome);
        assertThat(result.response().reason()).isEqualTo("Ask us.");
    }

    @Test
    void lookup_is_inconclusive_if_it_cannot_rule_out_that_our_refund_exists() {
        assertThat(lookUp()).isInstanceOf(NotFound.class);

        paypal.refundInDashboard(CAPTURE, 1_000);
        assertThat(lookUp()).isInstanceOf(ProviderOutcome.Ambiguous.class);

        paypal.forgetOrder(CAPTURE);
        assertThat(((NotSent) lookUp()).reason()).isEqualTo(StopReason.NO_LOOKUP);
    }

    @Test
    void refund_list_is_marked_incomplete_if_paypal_cannot_find_the_order() {
        paypal.forgetOrder(CAPTURE);
        assertThat(shown().coverage()).isEqualTo(RefundCoverage.EXPLAINED);

        paypal.refundInDashboard(CAPTURE, 1_000);
        assertThat(shown().coverage()).isEqualTo(RefundCoverage.UNEXPLAINED);
    }

    @ParameterizedTest
    @CsvSource({"OPEN, OPEN", "RESOLVED_BUYER_FAVOUR, LOST", "RESOLVED_SELLER_FAVOUR, WON", "ACCEPTED, LOST"})
    void dispute_status_is_fetched_from_paypal_instead_of_read_from_webhook(String word, Dispute.Status status) {
        paypal.dispute(CAPTURE, word);

        assertThat(hear(Map.of()))
                .containsExactly(new WebhookMessage.Hinted(new PaymentHint(List.of(CAPTURE), null, "PP-" + CAPTURE)));
        assertThat(account.readPayment(send).disputes())
                .extracting(Dispute::status)
                .containsExactly(status);
        assertThat(shown().disputeOpen()).isEqualTo(status == Dispute.Status.OPEN);
    }

    @ParameterizedTest
    @CsvSource({
        "INQUIRY, SELLER_ISSUED_REFUND, 20.00, WON, EXPLAINED",
        "CHARGEBACK, SELLER_ISSUED_REFUND, 30.00, WON, UNEXPLAINED",
        "INQUIRY, NONE, 20.00, WON, UNEXPLAINED",
        "CHARGEBACK, NONE, 20.00, LOST, EXPLAINED"
    })
    void refund_that_settles_a_dispute_is_not_counted_twice(
            String stage, String reason, String refunded, Dispute.Status status, RefundCoverage verdict)
            throws IOException {
        String dispute = """
            {"dispute_id":"PP-1","status":"RESOLVED","dispute_life_cycle_stage":"%s",\
            "dispute_amount":{"currency_code":"EUR","value":"100.00"},"dispute_outcome":{"outcome_code":"RESOLVED_BUYER_FAVOUR",\
            "outcome_reason":"%s","amount_refunded":{"currency_code":"EUR","value":"%s"}}}""".formatted(stage, reason, refunded);

        PaymentResult result =
                readScripted("\"PARTIALLY_REFUNDED\"", "{\"items\":[{\"dispute_id\":\"PP-1\"}]}", dispute);

        assertThat(((PaymentRead.Described) result.read()).coverage()).isEqualTo(verdict);
        assertThat(result.disputes())
                .containsExactly(
                        new Dispute("PP-1", List.of(CAPTURE), status, Money.parseMajorUnits(refunded, "EUR"), null));
    }

    /** The dispute lasts until 20 January, and the order lists a refund of 20.00 EUR from 10 January. */
    @ParameterizedTest
    @CsvSource({
        "05, 20.00, EUR, self, WON",
        "15, 20.00, EUR, self, LOST",
        "05, 30.00, EUR, self, LOST",
        "05, 22.00, USD, self, WON",
        "15, 22.00, USD, self, LOST",
        "15, 20.00, EUR, appeal, OPEN"
    })
    void dispute_is_lost_unless_a_listed_refund_paid_it_or_it_can_be_appealed(
            String openedOn, String value, String currency, String link, Dispute.Status status) throws IOException {
        String dispute = """
                {"dispute_id":"PP-1","status":"RESOLVED","create_time":"2026-01-%sT00:00:00Z","update_time":"2026-01-20T00:00:00Z",\
                "dispute_amount":{"value":"%s","currency_code":"%s"},"dispute_outcome":{"outcome_code":"RESOLVED_BUYER_FAVOUR"},\
                "links":[{"rel":"%s"}]}""".formatted(openedOn, value, currency, link);

        PaymentResult result =
                readScripted("\"PARTIALLY_REFUNDED\"", "{\"items\":[{\"dispute_id\":\"PP-1\"}]}", dispute);

        assertThat(result.disputes()).extracting(Dispute::status).containsExactly(status);
        boolean mayBeOtherMoney = status == Dispute.Status.WON && currency.equals("USD");
        assertThat(((PaymentRead.Described) result.read()).coverage() == RefundCoverage.EXPLAINED)
                .isEqualTo(!mayBeOtherMoney);
    }

    @ParameterizedTest
    @CsvSource({"COMPLETED, 3000, true", "COMPLETED, 10000, false", "PARTIALLY_REFUNDED, 10000, true"})
    void inquiry_holds_a_refund_unless_the_refund_ends_it(String captureStatus, long minor, boolean isHeld) {
        paypal.dispute(CAPTURE, "INQUIRY");
        paypal.showAsUncollected(CAPTURE, captureStatus);
        send = account.newSendRequest(CAPTURE, new Money(minor, "EUR"));

        assertThat(account.readPayment(send).disputes()).hasSize(isHeld ? 1 : 0);
        assertThat(shown().disputeOpen()).isEqualTo(isHeld);
        assertThat(shown().coverage()).isEqualTo(RefundCoverage.EXPLAINED);
    }

    @Test
    void capture_that_was_refunded_while_pending_is_not_awaited() throws IOException {
        PaymentResult result = readScripted("\"PENDING\",\"status_details\":{\"reason\":\"REFUNDED\"}", "{}", "");

        assertThat(((PaymentRead.Described) result.read()).coverage()).isEqualTo(RefundCoverage.UNEXPLAINED);
    }

    @Test
    void payment_on_hold_for_buyer_complaint_counts_as_disputed() throws IOException {
        PaymentResult result =
                readScripted("\"PENDING\",\"status_details\":{\"reason\":\"BUYER_COMPLAINT\"}", "{}", "");

        assertThat(result.read())
                .isEqualTo(new PaymentRead.Described(new Money(10_000, "EUR"), null, true, RefundCoverage.EXPLAINED));
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"message\":\"x\"}", "{\"items\":[],\"links\":[{\"rel\":\"next\"}]}", "[]"})
    void payment_lookup_is_inconclusive_if_dispute_list_is_incomplete(String list) throws IOException {
        assertThat(readScripted("\"COMPLETED\"", list, "").read()).isInstanceOf(PaymentRead.NoResponse.class);
    }

    /** A capture of 100.00 with that status, whose order lists a refund of 20.00. */
    private PaymentResult readScripted(String status, String disputes, String dispute) throws IOException {
        String capture = """
            {"id":"%s","status":%s,"amount":{"currency_code":"EUR","value":"100.00"},\
            "supplementary_data":{"related_ids":{"order_id":"O1"}}}""".formatted(CAPTURE, status);
        String itsOrder = """
            {"purchase_units":[{"payments":{"captures":[%s],\
            "refunds":[{"id":"R1","status":"COMPLETED","create_time":"2026-01-10T00:00:00Z",\
                "amount":{"currency_code":"EUR","value":"20.00"}}]}}]}""".formatted(capture);
        try (var server = new RawServer(
                Stream.of("{\"access_token\":\"t\",\"expires_in\":9000}", capture, itsOrder, disputes, dispute)
                        .map(body -> answering(200, body))
                        .toArray(RawServer.Reaction[]::new))) {
            return new TestAccount(new PayPalProvider(), server.address(), paypal.settings()).readPayment(send);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"RESOLVED_WITH_PAYOUT", "NONE", "SOMETHING_NEW"})
    void refunded_total_is_not_trusted_if_the_outcome_of_a_dispute_is_unclear(String outcome) {
        paypal.dispute(CAPTURE, outcome);

        assertThat(shown().coverage()).isEqualTo(RefundCoverage.UNEXPLAINED);
    }

    @Test
    void payment_reversal_webhook_is_not_treated_as_refund() {
        paypal.refundInDashboard(CAPTURE, 1_000);
        String reversal = paypal.events().getLast().replace("CAPTURE.REFUNDED", "CAPTURE.REVERSED");

        assertThat(account.readWebhook(paypal.signedWebhook(reversal).headers(), reversal))
                .containsExactly(
                        new WebhookMessage.Hinted(new PaymentHint(List.of(CAPTURE), null, PaymentHint.ANY_DISPUTE)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "https://api.sandbox.paypal.com.evil.example/v1/notifications/certs/CERT-1",
                "https://api.sandbox.paypal.com@evil.example/v1/notifications/certs/CERT-1",
                "http://api.sandbox.paypal.com/v1/notifications/certs/CERT-1",
                "https://api.paypal.com/v1/notifications/certs/CERT-1",
                "https://api.sandbox.paypal.com/v1/notifications/certs/CERT-1/../../../oauth2/token",
                "http://internal.invalid/v1/notifications/certs/CERT-1"
            })
    void never_fetches_certificate_from_untrusted_url(String address) {
        paypal.refundInDashboard(CAPTURE, 1_000);
        List<String> asked = new CopyOnWriteArrayList<>();
        paypal.observeRequestsAndResponses((request, response) -> asked.add(request.path()));

        assertThat(hear(Map.of("paypal-cert-url", address))).hasOnlyElementsOfType(Forged.class);
        assertThat(asked).isEmpty();
    }

    @Test
    void rejects_webhook_whose_certificate_was_issued_for_the_wrong_host() throws IOException {
        paypal.refundInDashboard(CAPTURE, 1_000);
        assertThat(hear(Map.of())).hasOnlyElementsOfType(Authentic.class);

        // It certifies the same key, for www.paypal.com.
        try (InputStream other = PayPalTest.class.getResourceAsStream("another-name.pem");
                var server = new RawServer(answering(200, new String(other.readAllBytes(), UTF_8)))) {
            account = new TestAccount(new PayPalProvider(), server.address(), paypal.settings());
            assertThat(hear(Map.of())).hasOnlyElementsOfType(Forged.class);
        }
    }

    @ParameterizedTest
    @CsvSource({"2019-12-31T23:59:59Z, false", "2119-12-31T23:59:59Z, true", "2120-01-01T00:00:01Z, false"})
    void certificate_must_be_valid_at_signing_time(Instant signedAt, boolean isAuthentic) {
        paypal.refundInDashboard(CAPTURE, 1_000);
        Webhook webhook = FakePayPal.signed(paypal.events().getLast(), FakePayPal.WEBHOOK_ID, signedAt);
        Map<String, List<String>> headers = new HashMap<>();
        webhook.headers().forEach((name, value) -> headers.put(name, List.of(value)));
        Clock aDayLater = Clock.fixed(signedAt.plus(Duration.ofDays(1)), ZoneOffset.UTC);

        WebhookMessage message = new PayPalWebhooks(account.settings(), aDayLater)
                .read(headers, webhook.body().getBytes(UTF_8));

        assertThat(message).isInstanceOf(isAuthentic ? Authentic.class : Forged.class);
    }

    @ParameterizedTest
    @CsvSource({"SALE, sale_id, 30.00", "SALE, sale_id, -30.00", "CAPTURE, capture_id, -30.00"})
    void parses_refund_in_format_of_paypal_api_v1(String kind, String field, String amount) {
        String event = """
            {"event_type":"PAYMENT.%s.REFUNDED","resource":{"id":"R1","%s":"%s","state":"completed",\
            "amount":{"total":"%s","currency":"EUR"},"total_refunded_amount":{"value":"40.00","currency":"EUR"}}}\
            """.formatted(kind, field, CAPTURE, amount);

        var heard = (Authentic) account.readWebhook(paypal.signedWebhook(event).headers(), event)
                .getFirst();

        assertThat(heard.event().refund())
                .isEqualTo(new ReportedRefund("R1", List.of(CAPTURE), new Money(3_000, "EUR"), Status.SUCCEEDED));
        assertThat(heard.event().response().hint())
                .isEqualTo(new PaymentHint(List.of(CAPTURE), new Money(4_000, "EUR")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"id\":\"R1\",\"sale_id\"", "\"id\""})
    void webhook_about_a_reversed_payment_triggers_a_payment_lookup(String field) {
        String event = "{\"event_type\":\"PAYMENT.SALE.REVERSED\",\"resource\":{%s:\"%s\"}}".formatted(field, CAPTURE);

        assertThat(account.readWebhook(paypal.signedWebhook(event).headers(), event))
                .containsExactly(
                        new WebhookMessage.Hinted(new PaymentHint(List.of(CAPTURE), null, PaymentHint.ANY_DISPUTE)));
    }

    /** The payment has three refunds, R…0 to R…2. Each one's total leaves out the later ones. */
    @ParameterizedTest
    @CsvSource({"0 1 2, EXPLAINED", "0 2, UNEXPLAINED", "2, UNEXPLAINED", "0 1 2 9, UNEXPLAINED"})
    void detects_missing_refunds_of_a_subscription_payment(String known, RefundCoverage verdict) {
        paypal.captureSubscriptionPayment(CAPTURE, 10_000, "EUR");
        List.of(1_000L, 2_000L, 3_000L).forEach(minor -> paypal.refundInDashboard(CAPTURE, minor));

        assertThat(readKnowing(known)).isEqualTo(verdict);
    }

    @Test
    void refund_list_is_marked_incomplete_if_paypal_omits_some_refunds() throws IOException {
        String capture = """
            {"id":"%s","status":"COMPLETED","amount":{"currency_code":"EUR","value":"100.00"},\
            "supplementary_data":{"related_ids":{"order_id":"O1"}}}""".formatted(CAPTURE);
        String itsOrder = "{\"purchase_units\":[{\"payments\":{\"captures\":[" + capture + "]}}]}";
        String refund = """
            {"id":"R0000000000000000","status":"COMPLETED","amount":{"currency_code":"EUR","value":"10.00"},\
            "seller_payable_breakdown":{"total_refunded_amount":{"currency_code":"EUR","value":"40.00"}}}""";
        try (var server =
                new RawServer(Stream.of("{\"access_token\":\"t\",\"expires_in\":9000}", capture, itsOrder, refund, "{}")
                        .map(body -> answering(200, body))
                        .toArray(RawServer.Reaction[]::new))) {
            account = new TestAccount(new PayPalProvider(), server.address(), paypal.settings());

            assertThat(readKnowing("0")).isEqualTo(RefundCoverage.UNEXPLAINED);
        }
    }

    private RefundCoverage readKnowing(String refundNumbers) {
        var query = new PaymentQuery("paypal", account.gateway().account(), CAPTURE, TEN, null, null);
        List<String> ids = Stream.of(refundNumbers.split(" "))
                .map(number -> "R000000000000000" + number)
                .toList();
        return ((PaymentRead.Described)
                        account.gateway().readPayment(query, () -> ids).read())
                .coverage();
    }

    @Test
    void accepts_minimal_refund_response_without_links_or_amount() {
        String minimal = "{\"id\":\"R1\",\"status\":\"COMPLETED\"}";
        String withAmount = minimal.replace("}", ",\"amount\":{\"currency_code\":\"EUR\",\"value\":\"10.00\"}}");

        assertThat(PayPalResponses.sendResult(send, new Replied(201, Map.of(), withAmount))
                        .outcome())
                .isEqualTo(new Succeeded("R1"));
        assertThat(PayPalResponses.sendResult(send, new Replied(201, Map.of(), minimal))
                        .outcome())
                .isInstanceOfSatisfying(
                        ProviderOutcome.Pending.class,
                        pending -> assertThat(pending.providerRefundId()).isEqualTo("R1"));
        assertThat(PayPalResponses.lookupResult(send, new Replied(200, Map.of(), withAmount))
                        .outcome())
                .as("an id that an operator has typed may be of another capture")
                .isInstanceOf(Unknown.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"BILLING.PLAN.CREATED", "CHECKOUT.PAYMENT-APPROVAL.REVERSED", "PAYMENT.PAYOUTS-ITEM.REFUNDED"})
    void irrelevant_webhook_is_ignored_even_if_signing_certificate_is_unavailable(String type) throws IOException {
        String event = "{\"event_type\":\"" + type + "\"}";
        try (var server = new RawServer(answering(503, ""))) {
            account = new TestAccount(new PayPalProvider(), server.address(), paypal.settings());

            assertThat(account.readWebhook(paypal.signedWebhook(event).headers(), event))
                    .hasOnlyElementsOfType(WebhookMessage.Ignored.class);
        }
    }

    private ProviderOutcome send(SendRequest sent) {
        return account.gateway().send(sent).outcome();
    }

    private ProviderOutcome lookUp() {
        return account.gateway().lookUp(send, LookupWay.LIST_BY_PAYMENT).outcome();
    }

    private PaymentRead.Described shown() {
        return (PaymentRead.Described) account.readPayment(send).read();
    }

    /** The last event, with these headers in place of its own. */
    private List<WebhookMessage> hear(Map<String, String> changed) {
        Webhook webhook = paypal.signedWebhook(paypal.events().getLast());
        Map<String, String> headers = new HashMap<>(webhook.headers());
        headers.putAll(changed);
        return account.readWebhook(headers, webhook.body());
    }
}
