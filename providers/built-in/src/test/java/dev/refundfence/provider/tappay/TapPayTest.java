package dev.refundfence.provider.tappay;

import static dev.refundfence.provider.testkit.RawServer.answering;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.refundfence.core.Money;
import dev.refundfence.core.ProviderKey;
import dev.refundfence.fake.FakeProvider;
import dev.refundfence.fake.FakeTapPay;
import dev.refundfence.provider.Capture;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.ProviderGateway.ProviderResult;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.Declined;
import dev.refundfence.provider.ProviderOutcome.Mismatch;
import dev.refundfence.provider.ProviderOutcome.NotSent;
import dev.refundfence.provider.ProviderOutcome.Succeeded;
import dev.refundfence.provider.ProviderOutcome.Unknown;
import dev.refundfence.provider.ProviderSettings;
import dev.refundfence.provider.RefundedTotal;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.provider.SendContext;
import dev.refundfence.provider.SendRequest;
import dev.refundfence.provider.StopReason;
import dev.refundfence.provider.testkit.RawServer;
import dev.refundfence.provider.testkit.TestAccount;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** What only TapPay has, against its fake and against written replies. */
class TapPayTest {

    private static final String PAYMENT = "D1";
    private static final Money PAID = new Money(150_000, "TWD");
    private static final Money TWENTY = new Money(2_000, "TWD");
    private static final String ACCEPTED =
            "{\"status\":0,\"msg\":\"Success\",\"refund_id\":\"DR7\",\"refund_amount\":20,\"currency\":\"TWD\"}";
    private static final String PARTLY_REFUNDED = page(2, true, 20);

    private final TapPayProvider type = new TapPayProvider();
    private FakeTapPay tapPay;
    private TestAccount account;

    @BeforeEach
    void start() throws IOException {
        tapPay = new FakeTapPay();
        account = new TestAccount(type, tapPay.address(), tapPay.settings());
        tapPay.capture(PAYMENT, PAID.minor(), "TWD");
    }

    @AfterEach
    void stop() {
        tapPay.close();
    }

    @Test
    void a_refund_goes_out_in_dollars_and_is_read_back_in_minor_units() {
        assertThat(account.newSendRequest(PAYMENT, PAID).sentRequest())
                .isEqualTo("{\"rec_trade_id\":\"D1\",\"amount\":1500}");

        ProviderResult result = account.gateway().send(account.newSendRequest(PAYMENT, TWENTY));

        assertThat(result.outcome()).isEqualTo(new Succeeded("DR0"));
        assertThat(result.reply().amount()).isEqualTo(TWENTY);
        assertThat(tapPay.paidOrPendingAmounts(PAYMENT)).containsExactly(2_000L);
        assertThat(((PaymentRead.Described) account.readPayment(PAYMENT, PAID)).captured())
                .isEqualTo(PAID);
        assertThat(total().minor()).isEqualTo(2_000);
        assertThat(total().listed()).isEmpty();
    }

    @Test
    void cents_other_currencies_and_other_ids_are_refused() {
        assertThatIllegalArgumentException().isThrownBy(() -> account.newSendRequest(PAYMENT, new Money(1_550, "TWD")));
        assertThatIllegalArgumentException().isThrownBy(() -> account.newSendRequest(PAYMENT, new Money(1_500, "USD")));
        assertThat(TestAccount.currencies().stream().filter(account.gateway()::supportsCurrency))
                .containsExactly("TWD");
        for (String id : List.of("", "order-1", "D".repeat(21), "D1\"")) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> account.gateway().requirePaymentId(id));
        }
    }

    @Test
    void a_refusal_before_the_capture_uses_the_key_up_and_the_next_send_has_another() {
        SendRequest send = account.newSendRequest(PAYMENT, TWENTY);
        tapPay.authorise(PAYMENT, PAID.minor());
        assertThat(total().capture()).isEqualTo(Capture.AWAITED);

        ProviderResult early = account.gateway().send(send);
        assertThat(early.outcome()).isEqualTo(unclear("10024"));
        assertThat(early.reply().providerRefundId()).isNull();

        tapPay.capture(PAYMENT, PAID.minor(), "TWD");
        assertThat(send(send, 0)).isEqualTo(new Unknown("code_6002"));
        assertThat(send(send, 1)).isInstanceOf(Succeeded.class);
        assertThat(send(send, 1)).isEqualTo(new Unknown("code_6002"));
        assertThat(tapPay.paidOrPendingAmounts(PAYMENT)).containsExactly(2_000L);
    }

    @Test
    void each_refusal_leads_to_a_key_that_no_release_may_change() {
        var key = new ProviderKey("abcdefghijklmnopqrst");

        assertThat(IntStream.range(0, 100)
                        .mapToObj(refused -> TapPayGateway.bankRefundId(key, refused))
                        .toList())
                .startsWith("abcdefghijklmnopqrst", "450518962bec5677246d")
                .doesNotHaveDuplicates()
                .allMatch(id -> id.matches("[a-z0-9]{20}"));
    }

    @Test
    void a_lost_reply_shows_late_in_the_total() {
        tapPay.setPendingAndInvisibleTimes(Duration.ZERO, Duration.ofHours(1));
        tapPay.injectFaults(PAYMENT, FakeProvider.Fault.REPLY_IS_LOST);

        assertThat(send(TWENTY)).isInstanceOf(Unknown.class);
        assertThat(total().minor()).isZero();
        tapPay.advanceClock(Duration.ofHours(2));

        assertThat(total().minor()).isEqualTo(2_000);
        tapPay.failAllRefunds(PAYMENT);
        assertThat(total().minor()).isZero();
    }

    @Test
    void a_wrong_amount_is_a_mismatch_and_nothing_is_refunded_beyond_the_payment() {
        tapPay.injectFaults(PAYMENT, FakeProvider.Fault.WRONG_AMOUNT);

        assertThat(send(TWENTY)).isEqualTo(new Mismatch("amount 21.00 TWD (DR0)"));
        assertThat(send(PAID)).isEqualTo(unclear("10051"));
        tapPay.refundInDashboard(PAYMENT, 148_000);
        assertThat(send(TWENTY)).isEqualTo(unclear("10050"));
        assertThat(total().capture()).isEqualTo(Capture.DONE);
    }

    @Test
    void a_wrong_key_another_merchant_and_an_unknown_payment_are_named() {
        assertThat(reason(with("partner-key", "partner_another").readPayment(PAYMENT, PAID)))
                .isEqualTo(StopReason.CREDENTIALS_REFUSED);
        assertThat(reason(with("merchant-id", "another_ESUN").readPayment(PAYMENT, PAID)))
                .isEqualTo(StopReason.PAYMENT_NOT_FOUND);
        assertThat(reason(account.readPayment("D2", PAID))).isEqualTo(StopReason.PAYMENT_NOT_FOUND);
        tapPay.violate(FakeProvider.ContractViolation.REFUSES_CREDENTIALS);
        assertThat(send(TWENTY)).isEqualTo(new NotSent(StopReason.CREDENTIALS_REFUSED));
    }

    static Stream<Arguments> codes() {
        return Stream.of(
                        Stream.of("4002", "11000").map(code -> Arguments.of(code, new Declined(code))),
                        Stream.of("92", "10010", "10024", "10050", "10051")
                                .map(code -> Arguments.of(code, unclear(code))),
                        Stream.of("4", "80", "81", "84")
                                .map(code -> Arguments.of(code, new NotSent(StopReason.CREDENTIALS_REFUSED))),
                        Stream.of("6002", "421", "915", "4014", "10004", "10005", "10011", "10023", "2", "-1")
                                .map(code -> Arguments.of(code, new Unknown("code_" + code))))
                .flatMap(rows -> rows);
    }

    @ParameterizedTest
    @MethodSource("codes")
    void a_code_has_its_outcome_but_only_with_status_200(String code, ProviderOutcome outcome) throws IOException {
        String body = "{\"status\":" + code + ",\"msg\":\"No\"}";

        assertThat(sent(200, body).outcome()).isEqualTo(outcome);
        assertThat(sent(502, body).outcome()).isEqualTo(new Unknown("http_502"));
    }

    @Test
    void numbers_may_be_strings_and_a_refund_need_not_name_its_currency() throws IOException {
        assertThat(sent(200, quotingNumbers(ACCEPTED)).outcome()).isEqualTo(new Succeeded("DR7"));
        assertThat(sent(200, ACCEPTED.replace("currency", "other")).outcome()).isEqualTo(new Succeeded("DR7"));
        assertThat(((PaymentRead.Described) read(quotingNumbers(PARTLY_REFUNDED)))
                        .total()
                        .minor())
                .isEqualTo(2_000);
    }

    static Stream<String> doubtfulSuccesses() {
        return Stream.of(
                ACCEPTED.replace("status", "other"),
                ACCEPTED.replace("\"status\":0", "\"status\":false"),
                ACCEPTED.replace("DR7", ""),
                ACCEPTED.replace("\"DR7\"", "[]"),
                ACCEPTED.replace("20", "null"),
                ACCEPTED.replace("20", "-20"),
                ACCEPTED.replace("20", "20.5"),
                ACCEPTED.replace("20", "99999999999999999999"),
                ACCEPTED.replace("TWD", "dollars"));
    }

    @ParameterizedTest
    @MethodSource("doubtfulSuccesses")
    void a_doubtful_success_is_unknown(String body) throws IOException {
        assertThat(sent(200, body).outcome()).isInstanceOf(Unknown.class);
    }

    @ParameterizedTest
    @CsvSource({
        "0, false, 0, AWAITED",
        "1, false, 0, AWAITED",
        "1, true, 0, DONE",
        "2, true, 20, DONE",
        "3, true, 1500, DONE",
        "3, false, 1500, DONE",
        "-1, false, 0, ENDED",
        "4, false, 0, ENDED",
        "5, false, 0, ENDED"
    })
    void a_status_tells_the_capture(int status, boolean captured, int refunded, Capture capture) throws IOException {
        RefundedTotal total = ((PaymentRead.Described) read(page(status, captured, refunded))).total();

        assertThat(total.capture()).isEqualTo(capture);
        assertThat(total.minor()).isEqualTo(refunded * 100L);
    }

    static Stream<String> unreadable() {
        return Stream.of(
                "{\"status\":0,\"trade_records\":null}",
                "{\"status\":0,\"trade_records\":[[]]}",
                page(6, true, 20),
                page(3, true, 20),
                page(2, true, -20),
                page(2, true, 1501),
                PARTLY_REFUNDED.replace("\"status\":0", "\"status\":915"),
                PARTLY_REFUNDED.replace("D1", "D2"),
                PARTLY_REFUNDED.replace("}]", "},{}]"),
                PARTLY_REFUNDED.replace("1480", "1480.5"),
                PARTLY_REFUNDED.replace("1500", "99999999999999999999"),
                PARTLY_REFUNDED.replace("refunded_amount", "other"),
                PARTLY_REFUNDED.replace("is_captured", "other"),
                PARTLY_REFUNDED.replace("currency", "other"));
    }

    @ParameterizedTest
    @MethodSource("unreadable")
    void a_doubtful_payment_is_not_shown(String body) throws IOException {
        assertThat(reason(read(body))).isEqualTo(StopReason.UNREACHABLE);
    }

    @Test
    void a_rest_that_the_refunds_do_not_explain_is_named() throws IOException {
        NotSent stopped = ((PaymentRead.NoAnswer) read(PARTLY_REFUNDED.replace("1480", "0"))).notSent();

        assertThat(stopped.reason()).isEqualTo(StopReason.TOTAL_DIFFERS);
        assertThat(stopped.why()).contains("20.00 TWD as refunded and 0.00 TWD as left");
    }

    @Test
    void the_cents_of_another_currency_are_not_taken_for_dollars() throws IOException {
        assertThat(reason(read(PARTLY_REFUNDED.replace("TWD", "USD")))).isEqualTo(StopReason.PAYMENT_CURRENCY_DIFFERS);
    }

    @Test
    void the_partner_key_is_kept_nowhere_even_if_a_reply_repeats_it() throws IOException {
        String key = tapPay.settings().get("partner-key");
        String echo = "{\"status\":80,\"msg\":\"%1$s\",\"partner_key\":\"%1$s\"}".formatted(key);

        assertThat(List.of(account.newSendRequest(PAYMENT, TWENTY), sent(200, echo), read(echo), total())
                        .toString())
                .doesNotContain(key)
                .doesNotContain("A Customer");
    }

    @ParameterizedTest
    @CsvSource({
        "https://sandbox.tappaysdk.com, test, live",
        "https://prod.tappaysdk.com, live, test",
        "https://sandbox.tappaysdk.com.example.com, live, test"
    })
    void the_account_names_the_merchant_and_the_mode(URI address, String mode, String otherMode) {
        assertThat(type.isTest(settings(address, "ourFake_CTBC/" + mode))).isEqualTo(mode.equals("test"));
        assertThat(type.validate(settings(address, "ourFake_CTBC/" + mode))).isEmpty();
        for (String wrong : List.of("ourFake_CTBC/" + otherMode, "another_ESUN/" + mode, ProviderSettings.NO_ACCOUNT)) {
            assertThat(type.validate(settings(address, wrong)))
                    .singleElement()
                    .asString()
                    .startsWith("account must");
        }
    }

    private static String page(int status, boolean captured, int refunded) {
        return """
            {"status":0,"msg":"","trade_records":[{"rec_trade_id":"D1","currency":"TWD","original_amount":1500,\
            "amount":%s,"refunded_amount":%s,"record_status":%s,"is_captured":%s}]}\
            """.formatted(1500 - refunded, refunded, status, captured);
    }

    private static String quotingNumbers(String json) {
        return json.replaceAll(":([0-9]+)", ":\"$1\"");
    }

    private static Declined unclear(String code) {
        return new Declined(code, ReviewReason.REFUSAL_UNCLEAR, false);
    }

    private static StopReason reason(PaymentRead read) {
        return ((PaymentRead.NoAnswer) read).notSent().reason();
    }

    private ProviderSettings settings(URI address, String name) {
        return new ProviderSettings(address, name, type.contract(), List.of(), tapPay.settings());
    }

    private TestAccount with(String key, String value) {
        Map<String, String> changed = new HashMap<>(tapPay.settings());
        changed.put(key, value);
        return new TestAccount(type, tapPay.address(), changed);
    }

    private ProviderOutcome send(Money amount) {
        return send(account.newSendRequest(PAYMENT, amount), 0);
    }

    private ProviderOutcome send(SendRequest send, int refusedBefore) {
        return account.gateway()
                .send(send, new SendContext(Instant.EPOCH, refusedBefore))
                .outcome();
    }

    private RefundedTotal total() {
        return ((PaymentRead.Described) account.readPayment(PAYMENT, PAID)).total();
    }

    private ProviderResult sent(int status, String reply) throws IOException {
        try (var server = new RawServer(answering(status, reply))) {
            var scripted = new TestAccount(type, server.address(), tapPay.settings());
            return scripted.gateway().send(scripted.newSendRequest(PAYMENT, TWENTY));
        }
    }

    private PaymentRead read(String reply) throws IOException {
        try (var server = new RawServer(answering(200, reply))) {
            return new TestAccount(type, server.address(), tapPay.settings()).readPayment(PAYMENT, PAID);
        }
    }
}
