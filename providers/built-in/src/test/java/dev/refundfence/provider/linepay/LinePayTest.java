package dev.refundfence.provider.linepay;

import static dev.refundfence.provider.testkit.RawServer.answering;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.refundfence.core.Money;
import dev.refundfence.fake.FakeLinePay;
import dev.refundfence.fake.FakeProvider;
import dev.refundfence.provider.Capture;
import dev.refundfence.provider.Json;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.ProviderGateway.ProviderResult;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.Declined;
import dev.refundfence.provider.ProviderOutcome.NotSent;
import dev.refundfence.provider.ProviderOutcome.Pending;
import dev.refundfence.provider.ProviderOutcome.Unknown;
import dev.refundfence.provider.ProviderSettings;
import dev.refundfence.provider.RefundedTotal;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.provider.StopReason;
import dev.refundfence.provider.testkit.RawServer;
import dev.refundfence.provider.testkit.TestAccount;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What only LINE Pay has, against its fake and against written replies. */
class LinePayTest {

    private static final String PAYMENT = "2026010100000000001";
    private static final String REFUND = "2026010200000000001";
    private static final Money PAID = new Money(150_000, "TWD");
    private static final Money TWENTY = new Money(2_000, "TWD");
    private static final String ENTRY = "{\"refundTransactionId\":" + REFUND + ",\"refundAmount\":-20}";
    private static final String DETAILS = """
        {"returnCode":"0000","info":[{"transactionId":%s,"transactionType":"PAYMENT","currency":"TWD","payStatus":"CAPTURE",\
        "payInfo":[{"method":"CREDIT_CARD","amount":1400},{"method":"POINT","amount":100}],"refundList":[%s]}]}\
        """.formatted(PAYMENT, ENTRY);

    private final LinePayProvider type = new LinePayProvider();
    private FakeLinePay linePay;
    private TestAccount account;

    @BeforeEach
    void start() throws IOException {
        linePay = new FakeLinePay();
        account = new TestAccount(type, linePay.address(), linePay.settings());
        linePay.capture(PAYMENT, PAID.minor(), "TWD");
    }

    @AfterEach
    void stop() {
        linePay.close();
    }

    @Test
    void a_payment_without_a_status_and_with_only_its_packages_is_read() throws Exception {
        var shown = (PaymentRead.Described)
                read(DETAILS.replace(ENTRY, "").replace("payStatus", "other").replace("payInfo", "packages"));

        assertThat(shown.total().capture()).isEqualTo(Capture.DONE);
    }

    @Test
    void the_signature_is_that_of_the_vector() {
        assertThat(LinePayGateway.signature(
                        "secret",
                        "/v4/payments/2019060112345678910/refund",
                        "{\"refundAmount\":20}",
                        "00000000-0000-4000-8000-000000000000"))
                .isEqualTo("qaJkKHYQGd5hKFTkDWDp44MQ9zlZ5jFlLQhuu9V801I=");
    }

    @Test
    void a_refund_goes_out_in_dollars_and_is_read_back_in_minor_units() {
        assertThat(account.newSendRequest(PAYMENT, PAID).sentRequest()).isEqualTo("{\"refundAmount\":1500}");

        assertThat(send(TWENTY))
                .isInstanceOfSatisfying(
                        Pending.class,
                        pending -> assertThat(pending.providerRefundId()).isEqualTo(REFUND));

        assertThat(linePay.paidOrPendingAmounts(PAYMENT)).containsExactly(2_000L);
        assertThat(((PaymentRead.Described) account.readPayment(PAYMENT, PAID)).captured())
                .isEqualTo(PAID);
        assertThat(total().minor()).isEqualTo(2_000);
        assertThat(total().listed()).isEqualTo(Map.of(REFUND, 2_000L));
    }

    @Test
    void cents_other_currencies_and_other_ids_are_refused() {
        assertThatIllegalArgumentException().isThrownBy(() -> account.newSendRequest(PAYMENT, new Money(1_550, "TWD")));
        assertThatIllegalArgumentException().isThrownBy(() -> account.newSendRequest(PAYMENT, new Money(1_500, "JPY")));
        assertThat(TestAccount.currencies().stream().filter(account.gateway()::supportsCurrency))
                .containsExactly("TWD");
        for (String id : List.of("", "order-1", PAYMENT + "0", PAYMENT + "/void", "2.026010100000000E18")) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> account.gateway().requirePaymentId(id));
        }
    }

    @Test
    void a_lost_reply_shows_late_in_the_list_and_a_repeat_pays_again() {
        linePay.setPendingAndInvisibleTimes(Duration.ZERO, Duration.ofHours(1));
        linePay.injectFaults(PAYMENT, FakeProvider.Fault.REPLY_IS_LOST);

        assertThat(send(TWENTY)).isInstanceOf(Unknown.class);
        assertThat(total().minor()).isZero();
        send(TWENTY);
        linePay.advanceClock(Duration.ofHours(2));

        assertThat(total().listed()).hasSize(2);
        linePay.failAllRefunds(PAYMENT);
        assertThat(total().minor()).isZero();
    }

    @Test
    void nothing_is_refunded_before_the_capture_or_beyond_the_payment() {
        linePay.authorise(PAYMENT, PAID.minor());
        assertThat(total().capture()).isEqualTo(Capture.AWAITED);
        assertThat(send(TWENTY)).isEqualTo(unclear("1179"));

        linePay.capture(PAYMENT, PAID.minor(), "TWD");
        linePay.refundInDashboard(PAYMENT, 149_000);
        assertThat(send(TWENTY)).isEqualTo(unclear("1164"));
        linePay.refundInDashboard(PAYMENT, 1_000);
        assertThat(send(TWENTY)).isEqualTo(unclear("1165"));
        assertThat(total().capture()).isEqualTo(Capture.DONE);
    }

    @Test
    void a_wrong_secret_and_an_unknown_payment_are_named() {
        Map<String, String> wrong = new HashMap<>(linePay.settings());
        wrong.put("channel-secret", "another");

        assertThat(reason(new TestAccount(type, linePay.address(), wrong).readPayment(PAYMENT, PAID)))
                .isEqualTo(StopReason.CREDENTIALS_REFUSED);
        assertThat(reason(account.readPayment(linePay.paymentId(2), PAID))).isEqualTo(StopReason.PAYMENT_NOT_FOUND);
        linePay.violate(FakeProvider.ContractViolation.REFUSES_CREDENTIALS);
        assertThat(send(TWENTY)).isEqualTo(new NotSent(StopReason.CREDENTIALS_REFUSED));
    }

    static Stream<Arguments> codes() {
        return Stream.of(
                        Stream.of("1124", "1150", "1155", "1163").map(code -> Arguments.of(code, new Declined(code))),
                        Stream.of("1101", "1102", "1105")
                                .map(code ->
                                        Arguments.of(code, new Declined(code, ReviewReason.REFUSED_FOR_NOW, false))),
                        Stream.of("1164", "1165", "1179").map(code -> Arguments.of(code, unclear(code))),
                        Stream.of(Arguments.of("2042", new Declined("2042", ReviewReason.INSUFFICIENT_BALANCE, false))),
                        Stream.of("1104", "1106")
                                .map(code -> Arguments.of(code, new NotSent(StopReason.CREDENTIALS_REFUSED))),
                        Stream.of("1198", "1199", "9000", "1900", "1902", "1999", "4321")
                                .map(code -> Arguments.of(code, new Unknown("code_" + code))))
                .flatMap(rows -> rows);
    }

    @ParameterizedTest
    @MethodSource("codes")
    void a_code_has_its_outcome_but_only_with_status_200(String code, ProviderOutcome outcome) throws IOException {
        String body = "{\"returnCode\":\"" + code + "\",\"returnMessage\":\"No.\"}";

        assertThat(sent(200, body).outcome()).isEqualTo(outcome);
        assertThat(sent(502, body).outcome()).isEqualTo(new Unknown("http_502"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"null", "[]", "{}", "{\"refundTransactionId\":2.0260102E18}", "{\"refundTransactionId\":0}"})
    void a_success_without_a_refund_id_is_unknown(String info) throws IOException {
        assertThat(sent(200, "{\"returnCode\":\"0000\",\"info\":" + info + "}").outcome())
                .isInstanceOf(Unknown.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"9999999999999999999", "\"9999999999999999999\""})
    void an_id_keeps_all_its_digits(String id) throws IOException {
        ProviderResult result = sent(200, "{\"returnCode\":\"0000\",\"info\":{\"refundTransactionId\":" + id + "}}");

        assertThat(result.outcome().namedRefundId()).isEqualTo("9999999999999999999");
    }

    static Stream<String> readable() {
        return Stream.of(
                DETAILS,
                DETAILS.replaceAll(":(-?[0-9]+)", ":\"$1\""),
                DETAILS.replace("-20", "-20.0"),
                DETAILS.replace("\"payStatus\":\"CAPTURE\"", "\"originalTransactionId\":null"));
    }

    @ParameterizedTest
    @MethodSource("readable")
    void a_payment_is_read_in_each_published_form(String body) throws IOException {
        var shown = (PaymentRead.Described) read(body);

        assertThat(shown.captured()).isEqualTo(PAID);
        assertThat(shown.total().capture()).isEqualTo(Capture.DONE);
        assertThat(shown.total().listed()).isEqualTo(Map.of(REFUND, 2_000L));
    }

    @ParameterizedTest
    @CsvSource({"CAPTURE, DONE", "AUTHORIZATION, AWAITED", "VOIDED_AUTHORIZATION, ENDED", "EXPIRED_AUTHORIZATION, ENDED"
    })
    void a_status_tells_the_capture(String status, Capture capture) throws IOException {
        var shown = (PaymentRead.Described) read(DETAILS.replace(ENTRY, "").replace("CAPTURE", status));

        assertThat(shown.total().capture()).isEqualTo(capture);
    }

    static Stream<String> unreadable() {
        return Stream.of(
                DETAILS.replaceFirst("\"refundList\":\\[.*?]", "\"refundList\":null"),
                "{\"returnCode\":\"0000\",\"info\":[]}",
                "{\"returnCode\":\"0000\",\"info\":[null]}",
                DETAILS.replace("\"0000\"", "\"1198\""),
                DETAILS.replace(PAYMENT, "2026010100000000002"),
                DETAILS.replace("\"PAYMENT\"", "\"PARTIAL_REFUND\""),
                DETAILS.replace("CAPTURE", "FROZEN"),
                DETAILS.replace(ENTRY, "").replace("payStatus", "other").replace("transactionType", "kind"),
                DETAILS.replace("currency", "other"),
                DETAILS.replace("payInfo", "other"),
                DETAILS.replace("1400", "-1400"),
                DETAILS.replace("1400", "1400.5"),
                DETAILS.replace("1400", "99999999999999999999"),
                DETAILS.replace("[" + ENTRY + "]", ENTRY),
                DETAILS.replace(ENTRY, ENTRY + "," + ENTRY),
                DETAILS.replace(ENTRY, "[]"),
                DETAILS.replace(REFUND, "2.0260102E18"),
                DETAILS.replace("-20", "20"),
                DETAILS.replace("-20", "\"-0\""),
                DETAILS.replace("-20", "-20.5"),
                DETAILS.replace("-20", "-1501"));
    }

    @ParameterizedTest
    @MethodSource("unreadable")
    void a_doubtful_payment_is_not_shown(String body) throws IOException {
        assertThat(reason(read(body))).isEqualTo(StopReason.UNREACHABLE);
    }

    @Test
    void a_refund_or_a_payment_in_yen_is_not_taken_for_the_payment() throws IOException {
        assertThat(reason(read(DETAILS.replace("\"payStatus\":\"CAPTURE\"", "\"originalTransactionId\":" + REFUND))))
                .isEqualTo(StopReason.PAYMENT_NOT_FOUND);
        assertThat(reason(read(DETAILS.replace("TWD", "JPY")))).isEqualTo(StopReason.PAYMENT_CURRENCY_DIFFERS);
    }

    @Test
    void the_evidence_of_many_refunds_is_not_cut() {
        IntStream.range(0, 200).forEach(any -> linePay.refundInDashboard(PAYMENT, 100));

        assertThat(Json.parse(total().evidence()).scalar("refunded")).isEqualTo("200.00 TWD");
    }

    @Test
    void the_secret_is_neither_sent_nor_kept_and_no_nonce_repeats() throws IOException {
        String secret = linePay.settings().get("channel-secret");
        List<String> nonces = new CopyOnWriteArrayList<>();
        List<String> requests = new CopyOnWriteArrayList<>();
        linePay.observeRequestsAndReplies((request, reply) -> {
            nonces.add(request.header("x-line-authorization-nonce"));
            requests.add(request.toString());
        });

        send(TWENTY);
        ProviderResult echoed = sent(200, "{\"returnCode\":\"1106\",\"returnMessage\":\"" + secret + "\"}");

        assertThat(total() + " " + echoed + requests).doesNotContain(secret);
        assertThat(nonces).hasSize(2).doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @CsvSource({
        "https://sandbox-api-pay.line.me, test, live",
        "https://api-pay.line.me, live, test",
        "https://sandbox-api-pay.line.me.example.com, live, test"
    })
    void the_account_names_the_channel_and_the_mode(URI address, String mode, String otherMode) {
        assertThat(type.isTest(settings(address, "1650000001/" + mode))).isEqualTo(mode.equals("test"));
        assertThat(type.validate(settings(address, "1650000001/" + mode))).isEmpty();
        for (String wrong : List.of("1650000001/" + otherMode, "1650000002/" + mode, ProviderSettings.NO_ACCOUNT)) {
            assertThat(type.validate(settings(address, wrong)))
                    .singleElement()
                    .asString()
                    .startsWith("account must");
        }
    }

    private ProviderSettings settings(URI address, String name) {
        return new ProviderSettings(address, name, type.contract(), List.of(), linePay.settings());
    }

    private static Declined unclear(String code) {
        return new Declined(code, ReviewReason.REFUSAL_UNCLEAR, false);
    }

    private static StopReason reason(PaymentRead read) {
        return ((PaymentRead.NoAnswer) read).notSent().reason();
    }

    private ProviderOutcome send(Money amount) {
        return account.gateway().send(account.newSendRequest(PAYMENT, amount)).outcome();
    }

    private RefundedTotal total() {
        return ((PaymentRead.Described) account.readPayment(PAYMENT, PAID)).total();
    }

    private ProviderResult sent(int status, String reply) throws IOException {
        try (var server = new RawServer(answering(status, reply))) {
            var scripted = new TestAccount(type, server.address(), linePay.settings());
            return scripted.gateway().send(scripted.newSendRequest(PAYMENT, TWENTY));
        }
    }

    private PaymentRead read(String reply) throws IOException {
        try (var server = new RawServer(answering(200, reply))) {
            return new TestAccount(type, server.address(), linePay.settings()).readPayment(PAYMENT, PAID);
        }
    }
}
