package dev.refundfence.provider.ecpay;

import static dev.refundfence.provider.testkit.RawServer.answering;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.refundfence.core.Money;
import dev.refundfence.provider.Capture;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.ProviderGateway.ProviderResult;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.Declined;
import dev.refundfence.provider.ProviderOutcome.NotSent;
import dev.refundfence.provider.ProviderOutcome.Pending;
import dev.refundfence.provider.ProviderOutcome.Unknown;
import dev.refundfence.provider.ProviderSettings;
import dev.refundfence.provider.RefundedTotal;
import dev.refundfence.provider.SendRequest;
import dev.refundfence.provider.StopReason;
import dev.refundfence.provider.testkit.RawServer;
import dev.refundfence.provider.testkit.TestAccount;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What only ECPay has: its published vectors, and replies that its users have recorded. */
class EcPayTest {

    // ECPay publishes this merchant and its two secrets for tests.
    private static final String KEY = "pwFHCqoQZGmho4w6";
    private static final String IV = "EkRm7iFT261dpevs";
    private static final String CHECK_CODE = "87654321";
    private static final Map<String, String> SETTINGS = Map.of(
            "account", "3002607/test",
            "merchant-id", "3002607",
            "hash-key", KEY,
            "hash-iv", IV,
            "credit-check-code", CHECK_CODE);

    private static final String PAYMENT = "Test1234567890/2301011234567890/14788440";
    private static final String OURS =
            "MerchantID=3002607&Merchant=3002607&MerchantTradeNo=Test1234567890&TradeNo=2301011234567890";
    private static final String STAGING_REPLY = """
        {"RtnMsg":"","RtnValue":{"TradeID":"14788440","amount":"1000","clsamt":"0","status":"要關帳","close_data":[
         {"sno":"1691666","status":"要關帳","amount":"1000","datetime":"2026/11/25 下午 04:01:16"},
         {"sno":"1691667","status":"要關帳","amount":"-600","datetime":"2026/11/26 下午 04:01:25"}]}}""";

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "ChoosePayment=ALL&EncryptType=1&ItemName=Apple iphone 15&MerchantID=3002607"
                        + "&MerchantTradeDate=2023/03/12 15:30:23&MerchantTradeNo=ecpay20230312153023&PaymentType=aio"
                        + "&ReturnURL=https://www.ecpay.com.tw/receive.php&TotalAmount=30000&TradeDesc=促銷方案"
                        + "|6C51C9E6888DE861FD62FB1DD17029FC742634498FD813DC43D4243B5685B840",
                "ItemName=Tom's Shop&MerchantID=3002607&TotalAmount=100"
                        + "|CF0A3D4901D99459D8641516EC57210700E8A5C9AB26B1D021301E9CB93EF78D",
                "CustomField1=&CustomField2=&CustomField3=&CustomField4=&MerchantID=3002607"
                        + "&MerchantTradeNo=od20241130223942231&PaymentDate=2024/11/30 23:11:51&PaymentType=TWQR_OPAY"
                        + "&PaymentTypeChargeFee=0&RtnCode=1&RtnMsg=Succeeded&SimulatePaid=0&StoreID=&TradeAmt=1000"
                        + "&TradeDate=2024/11/30 22:39:42&TradeNo=2411302239425452"
                        + "|958DF6A1C508F2A90F04440AF0F464960A71E315EBA903A4FCD53C1517C043ED",
                "ItemName=a~b!(c)*&MerchantID=3002607|07574A2E1B8CB604DA6DC9357C5548B6C35809D45E9C95A26515BDEBEA2B1F59"
            })
    void signs_as_the_vectors_say(String form, String value) {
        assertThat(EcPayForm.checkMacValue(EcPayForm.parse(form), KEY, IV)).isEqualTo(value);
    }

    @Test
    void a_refund_is_stored_in_dollars_and_signed_only_when_it_is_sent() throws IOException {
        try (var server = new RawServer(answering(200, OURS + "&RtnCode=1&RtnMsg=Succeeded."))) {
            var account = new TestAccount(new EcPayProvider(), server.address(), SETTINGS);
            SendRequest send = account.newSendRequest(PAYMENT, twd(5_000));

            assertThat(account.gateway().send(send).outcome()).isInstanceOf(Pending.class);
            assertThat(send.sentRequest())
                    .isEqualTo("Action=R&MerchantTradeNo=Test1234567890&TotalAmount=50&TradeNo=2301011234567890");
            assertThat(server.requests().getFirst())
                    .startsWith("POST /CreditDetail/DoAction ")
                    .endsWith("&CheckMacValue=324715F33ABD42134842F94F1B5CB1DE2CA785446C84566BBC9E3C2FF45A17AA")
                    .doesNotContain(KEY, IV, CHECK_CODE);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "1, Succeeded., pending",
        "10000002, 更新失敗.(error_amount_R), REFUSAL_UNCLEAR",
        "10000002, %E6%9B%B4%E6%96%B0%E5%A4%B1%E6%95%97.%28error_amount_R%29, REFUSAL_UNCLEAR",
        "10000002, 更新失敗.(error), unknown",
        "10100027, 可退刷額度不足, INSUFFICIENT_BALANCE",
        "10200073, CheckMacValue Error, CREDENTIALS_REFUSED",
        "0, 訂單不存在, unknown",
        "01, Succeeded., unknown"
    })
    void each_code_has_its_outcome(String code, String message, String expected) throws IOException {
        ProviderResult result = send(200, OURS + "&RtnCode=" + code + "&RtnMsg=" + message);
        ProviderOutcome outcome = result.outcome();

        String word = switch (outcome) {
            case Declined declined -> declined.reviewReason().name();
            case NotSent notSent -> notSent.reason().name();
            default -> outcome.word();
        };
        assertThat(word).isEqualTo(expected);
        assertThat(result.reply().reason()).isEqualTo(word.matches("pending|CREDENTIALS_REFUSED") ? null : message);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "RtnCode=1&RtnMsg=Succeeded.",
                OURS + "&RtnCode=1&RtnCode=10100027",
                OURS + "&RtnCode=1&TradeNo=1",
                OURS + "&RtnCode",
                "\uFEFF" + OURS + "&RtnCode=1",
                "<html><a href=?" + OURS + "&RtnCode=1&x=></html>",
                "MerchantTradeNo=Another&TradeNo=1&RtnCode=10100027",
                "1|OK"
            })
    void a_doubtful_reply_to_a_send_is_unknown(String body) throws IOException {
        assertThat(send(200, body).outcome()).isInstanceOf(Unknown.class);
    }

    @Test
    void a_403_locks_us_out_but_proves_nothing_about_a_send() throws IOException {
        ProviderResult sent = send(403, "");

        assertThat(sent.outcome()).isInstanceOf(Unknown.class);
        assertThat(sent.lockOut()).hasMinutes(30);
        assertThat(unread(read(403, "")).lockOut()).hasMinutes(30);
        assertThat(send(503, "").lockOut()).isNull();
    }

    @Test
    void the_reply_from_staging_is_read_in_minor_units() throws IOException {
        var shown = (PaymentRead.Described) read(200, STAGING_REPLY);

        assertThat(shown.captured()).isEqualTo(twd(100_000));
        assertThat(shown.total()).isEqualTo(new RefundedTotal(Capture.AWAITED, 60_000, true, Map.of(), """
            {"TradeID":"14788440","amount":1000,"status":"要關帳","captures":{"要關帳":1000},"refunds":{"要關帳":600}}"""));
    }

    @ParameterizedTest
    @CsvSource({
        "已授權, , AWAITED, 0, false",
        "已取消, , ENDED, 0, false",
        "未授權, , ENDED, 0, false",
        "操作取消, 操作取消 1000;操作取消 -300, AWAITED, 0, false",
        "已取消, 操作取消 1000, ENDED, 0, false",
        "已關帳, 關帳中 1000, AWAITED, 0, false",
        "已關帳, 操作取消 1000;已關帳 1000, DONE, 0, false",
        "要關帳, 已關帳 1000;已關帳 -200;要關帳 -300, DONE, 50000, true",
        "已關帳, 已關帳 1000;取消中 -300, DONE, 30000, true",
        "已關帳, 已關帳 1000;操作取消 -300;銀行拒絕 -200, DONE, 0, false",
        "已關帳, 已關帳 1000;已關帳 -1000, DONE, 100000, false"
    })
    void the_rows_decide_the_total(String status, String rows, Capture capture, long minor, boolean pending)
            throws IOException {
        RefundedTotal total = total(read(200, payment(status, rows)));

        assertThat(total.capture()).isEqualTo(capture);
        assertThat(total.minor()).isEqualTo(minor);
        assertThat(total.pending()).isEqualTo(pending);
    }

    @Test
    void a_payment_that_was_captured_in_part_shows_that_part() throws IOException {
        assertThat(((PaymentRead.Described) read(200, payment("已關帳", "已關帳 700"))).captured())
                .isEqualTo(twd(70_000));
    }

    @ParameterizedTest
    @CsvSource({
        "已關帳, ",
        "新狀態, 已關帳 1000",
        "要關帳, 要關帳 -300",
        "已關帳, 已關帳 1001",
        "已關帳, 已關帳 1000;不明 -300",
        "已關帳, 已關帳 1000;批次失敗 -300",
        "已關帳, 已關帳 1000;已關帳 -1001",
        "已關帳, 已關帳 1000;已關帳 -0.5",
        "已關帳, 已關帳 1000;已關帳 --3",
        "已關帳, 已關帳 1000;已關帳 -99999999999999999999"
    })
    void rows_that_do_not_say_where_the_money_is_are_no_answer(String status, String rows) throws IOException {
        assertThat(read(200, payment(status, rows))).isInstanceOf(PaymentRead.NoAnswer.class);
    }

    @ParameterizedTest
    @CsvSource({"銀行已追回, 已關帳 1000", "已關帳, 銀行追回中 1000"})
    void a_chargeback_is_named(String status, String rows) throws IOException {
        assertThat(unread(read(200, payment(status, rows))).reason()).isEqualTo(StopReason.DISPUTED);
    }

    @Test
    void a_doubtful_reply_to_a_read_is_no_answer() throws IOException {
        for (String body : List.of(
                "\uFEFF" + STAGING_REPLY,
                STAGING_REPLY.replace("14788440", "14788441"),
                STAGING_REPLY.replace("\"RtnMsg\":\"\"", "\"RtnMsg\":\"busy\""),
                STAGING_REPLY.replace("\"1000\",\"clsamt\"", "-1000,\"clsamt\""),
                payment("已授權", null).replace("null", "7"),
                "{\"RtnMsg\":\"\",\"RtnValue\":null}",
                "{\"RtnMsg\":\"\",\"RtnValue\":[]}")) {
            assertThat(unread(read(200, body)).reason()).as(body).isEqualTo(StopReason.UNREACHABLE);
        }
    }

    @ParameterizedTest
    @CsvSource({"error_nopay, PAYMENT_NOT_FOUND", "error_Stop, CREDENTIALS_REFUSED", "error, UNREACHABLE"})
    void each_refusal_of_a_read_has_its_reason(String message, StopReason reason) throws IOException {
        assertThat(unread(read(200, "{\"RtnMsg\":\"" + message + "\",\"RtnValue\":\"\"}"))
                        .reason())
                .isEqualTo(reason);
    }

    @Test
    void a_secret_that_a_reply_quotes_is_not_kept() throws IOException {
        String quoted = KEY + " " + IV + " " + CHECK_CODE;

        assertThat(List.of(
                                send(200, OURS + "&RtnCode=10200073&RtnMsg=" + quoted),
                                send(500, quoted),
                                read(200, "{\"RtnMsg\":\"" + quoted + "\"}"))
                        .toString())
                .doesNotContain(KEY, IV, CHECK_CODE);
    }

    @Test
    void what_ecpay_cannot_take_is_refused_before_any_request() {
        var account = new TestAccount(new EcPayProvider(), URI.create("http://127.0.0.1:9"), SETTINGS);

        assertThat(account.gateway().supportsCurrency("TWD")).isTrue();
        assertThat(account.gateway().supportsCurrency("USD")).isFalse();
        assertThatIllegalArgumentException().isThrownBy(() -> account.newSendRequest(PAYMENT, twd(150_050)));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> account.readPayment(account.newSendRequest(PAYMENT, twd(100))));
        for (String id : List.of("A1/2301011234567890", "A1/2/03", "A&Action=N/2/3")) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> account.gateway().requirePaymentId(id))
                    .withMessageContaining("MerchantTradeNo/TradeNo/gwsr");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "https://payment-stage.ecpay.com.tw, 3002607/test, true",
        "https://payment.ecpay.com.tw, 3002607/live, true",
        "https://payment.ecpay.com.tw, 3002607/test, false",
        "https://payment-stage.ecpay.com.tw.example.com, 3002607/test, false",
        "https://payment-stage.ecpay.com.tw, 2000132/test, false"
    })
    void the_account_names_the_merchant_and_the_mode(String address, String account, boolean agrees) {
        var type = new EcPayProvider();
        var settings = new ProviderSettings(URI.create(address), account, type.contract(), List.of(), SETTINGS);

        assertThat(type.validate(settings)).hasSize(agrees ? 0 : 1).allMatch(fault -> fault.startsWith("account "));
    }

    /** {@code rows}: such as {@code 已關帳 1000;要關帳 -300}, or null. */
    private static String payment(String status, String rows) {
        String list = rows == null
                ? "null"
                : Stream.of(rows.split(";", -1))
                        .map(row -> "{\"status\":\"" + row.replace(" ", "\",\"amount\":\"") + "\"}")
                        .collect(Collectors.joining(",", "[", "]"));
        return """
            {"RtnMsg":"","RtnValue":{"TradeID":"14788440","amount":"1000","status":"%s","close_data":%s}}\
            """.formatted(status, list);
    }

    private static ProviderResult send(int status, String body) throws IOException {
        try (var server = new RawServer(answering(status, body))) {
            var account = new TestAccount(new EcPayProvider(), server.address(), SETTINGS);
            return account.gateway().send(account.newSendRequest(PAYMENT, twd(5_000)));
        }
    }

    /** ECPay's record of the order that has this payment's three numbers. */
    static RawServer.Reaction order(String payment, String item, String hashKey, String hashIv) {
        EcPayTrade trade = EcPayTrade.of(payment);
        String text = "gwsr=%s&ItemName=%s&MerchantID=3002607&MerchantTradeNo=%s&TradeNo=%s&TradeStatus=1"
                .formatted(trade.gwsr(), item, trade.merchantTradeNo(), trade.tradeNo());
        return answering(200, text + "&CheckMacValue=" + EcPayForm.checkMacValue(text, hashKey, hashIv));
    }

    private static PaymentRead read(int status, String body) throws IOException {
        try (var server = new RawServer(answering(status, body), order(PAYMENT, "Tea", KEY, IV))) {
            return new TestAccount(new EcPayProvider(), server.address(), SETTINGS).readPayment(PAYMENT, twd(100_000));
        }
    }

    static RefundedTotal total(PaymentRead read) {
        return ((PaymentRead.Described) read).total();
    }

    static NotSent unread(PaymentRead read) {
        return ((PaymentRead.NoAnswer) read).notSent();
    }

    static Money twd(long minor) {
        return new Money(minor, "TWD");
    }
}
