package dev.refundfence.provider.ecpay;

import static dev.refundfence.provider.ecpay.EcPayTest.twd;
import static dev.refundfence.provider.ecpay.EcPayTest.unread;
import static dev.refundfence.provider.testkit.RawServer.answering;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.ProviderOutcome.NotSent;
import dev.refundfence.provider.StopReason;
import dev.refundfence.provider.testkit.RawServer;
import dev.refundfence.provider.testkit.RawServer.Reaction;
import dev.refundfence.provider.testkit.TestAccount;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A read shows a payment as refundable only if ECPay confirms that its three numbers belong together. */
class EcPayOrderTest {

    // ECPay publishes this merchant and its two secrets for tests. The two replies came from its staging system.
    private static final String KEY = "5294y06JbISpM5x9";
    private static final String IV = "v77hoKGq4kWxNNIS";
    private static final String UNKNOWN = """
        HandlingCharge=0&ItemName=&MerchantID=2000132&MerchantTradeNo=e7d6872b&PaymentDate=&PaymentType=\
        &PaymentTypeChargeFee=0&TradeAmt=0&TradeDate=&TradeNo=&TradeStatus=10200047\
        &CheckMacValue=8470E0E2FA75D92BEFC2BDE9BF6E7407421413115002A1FA8E3EE0D32A4E2CBB""";
    private static final String ITEM = "本次購買總金額";
    private static final String PAID = """
        AlipayID=&AlipayTradeNo=&amount=123123&ATMAccBank=&ATMAccNo=&auth_code=777777&card4no=2222&card6no=431195\
        &CustomField1=&CustomField2=&CustomField3=&CustomField4=&eci=0&ExecTimes=&Frequency=&gwsr=13401070\
        &HandlingCharge=2462&ItemName=本次購買總金額&MerchantID=2000132&MerchantTradeNo=e9d51cd6&PayFrom=\
        &PaymentDate=2024/09/29 17:19:17&PaymentNo=&PaymentType=Credit_CreditCard&PaymentTypeChargeFee=2462\
        &PeriodAmount=&PeriodType=&process_date=2024/09/29 17:19:17&red_dan=0&red_de_amt=0&red_ok_amt=0&red_yet=0\
        &staed=0&stage=0&stast=0&StoreID=&TenpayTradeNo=&TotalSuccessAmount=&TotalSuccessTimes=&TradeAmt=123123\
        &TradeDate=2024/09/29 17:18:47&TradeNo=2409291718474485&TradeStatus=1&WebATMAccBank=&WebATMAccNo=\
        &WebATMBankName=""";
    private static final String PAID_MAC =
            "&CheckMacValue=5806397A0629797D13966453FDC6BD8F60721782ED65C009E2F57FC4CF3FFEF2";

    private static final String PAYMENT = "e9d51cd6/2409291718474485/13401070";
    private static final String OTHER_GWSR = "e9d51cd6/2409291718474485/999";
    private static final String OTHER_TRADE_NO = "e9d51cd6/888/13401070";

    @Test
    void the_paid_order_from_staging_confirms_its_numbers_and_nothing_of_it_is_kept() throws IOException {
        assertThat(read(PAYMENT, PAID + PAID_MAC))
                .isInstanceOf(PaymentRead.Described.class)
                .asString()
                .doesNotContain(ITEM, "2222", "431195");
    }

    @Test
    void a_wrong_number_is_named() throws IOException {
        assertNotFound(read(OTHER_GWSR, PAID + PAID_MAC), "another gwsr");
        assertNotFound(read(OTHER_TRADE_NO, PAID + PAID_MAC), "payment's TradeNo");
        assertNotFound(read("e7d6872b/1/2", UNKNOWN), "does not know the payment's MerchantTradeNo");
    }

    @ParameterizedTest
    @CsvSource({"&TradeNo=2409291718474485, '', payment's TradeNo", "=2409291718474485, =, payment's TradeNo"})
    void a_missing_number_confirms_nothing(String part, String instead, String named) throws IOException {
        assertNotFound(read(PAYMENT, signed(PAID.replace(part, instead))), named);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "&gwsr="})
    void a_gwsr_that_neither_call_shows_is_left_to_operators(String instead) throws IOException {
        assertIsLeftToOperators(read(PAYMENT, signed(PAID.replace("&gwsr=13401070", instead))));
    }

    @Test
    void a_refused_json_call_is_left_to_operators_but_one_that_failed_is_tried_again() throws IOException {
        Reaction ordinary = answering(200, signed(PAID.replace("&gwsr=13401070", "")));

        assertIsLeftToOperators(read(PAYMENT, ordinary, answering(400, "")));
        assertThat(unread(read(PAYMENT, ordinary, answering(503, ""))).reason()).isEqualTo(StopReason.UNREACHABLE);
    }

    @Test
    void a_record_without_gwsr_must_be_paid_and_have_the_registered_amount() throws IOException {
        String ordinary = PAID.replace("&gwsr=13401070", "");

        assertNotFound(read(PAYMENT, signed(ordinary.replace("TradeAmt=123123", "TradeAmt=5"))), "another amount");
        assertThat(unread(read(PAYMENT, signed(ordinary.replace("TradeStatus=1", "TradeStatus=0"))))
                        .reason())
                .isEqualTo(StopReason.CAPTURE_ENDED);
    }

    @ParameterizedTest
    @CsvSource({
        "https://payment.ecpay.com.tw, ecpayment.ecpay.com.tw",
        "https://payment-stage.ecpay.com.tw, ecpayment-stage.ecpay.com.tw",
        "https://payment.proxy.example, payment.proxy.example"
    })
    void the_json_call_has_its_own_host_only_at_ecpay(URI baseUrl, String host) {
        var account = new TestAccount(new EcPayProvider(), baseUrl, Map.of());

        assertThat(new EcPayCardDetail(account.settings()).address()).hasHost(host);
    }

    @Test
    void leading_zeros_another_order_of_fields_and_odd_custom_fields_do_no_harm() throws IOException {
        for (String body : List.of(
                signed(PAID.replace("gwsr=", "gwsr=00")),
                signed(PAID.replace("CustomField2=", "CustomField2=a & b=c&TradeNo=1")),
                PAID + PAID_MAC + "\r\n",
                PAID.replace("&gwsr=13401070", PAID_MAC) + "&gwsr=13401070")) {
            assertThat(read(PAYMENT, body)).as(body).isInstanceOf(PaymentRead.Described.class);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "茶 & 咖啡 1+1=2 100% %26 (Tom's)\n#2",
                "x&gwsr=999",
                "x&TradeNo=888",
                "x&RtnCode=10200073",
                "x" + PAID_MAC,
                "x&MerchantID=2000132&MerchantTradeNo=e9d51cd6&TradeNo=888&TradeStatus=10200047"
            })
    void an_item_name_neither_forges_a_number_nor_blocks_a_refund(String item) throws IOException {
        String order = PAID.replace(ITEM, item);

        assertThat(read(PAYMENT, signed(order))).isInstanceOf(PaymentRead.Described.class);
        assertNotFound(read(OTHER_GWSR, signed(order)), "another gwsr");
        assertNotFound(read(OTHER_TRADE_NO, signed(order)), "payment's TradeNo");
        assertIsLeftToOperators(read(OTHER_GWSR, signed(order.replace("&gwsr=13401070", ""))));
    }

    @Test
    void a_doubtful_reply_is_no_answer() throws IOException {
        for (String body : List.of(
                "",
                PAID,
                UNKNOWN,
                "<html>" + PAID + PAID_MAC + "</html>",
                PAID.replace("2222", "2223") + PAID_MAC,
                PAID.replace(ITEM, "x&RtnCode=10200073") + PAID_MAC,
                signed(PAID.replace("2000132", "2000133")),
                signed(PAID.replace("&TradeStatus=1", "")),
                signed(PAID.replace(ITEM, "x&gwsr=999&ItemName=y")),
                signed(PAID.replace("CustomField1=", "CustomField1=&gwsr=999&ItemName=")),
                signed(PAID.replace("CustomField1=", "CustomField1=&gwsr=999")))) {
            assertThat(unread(read(PAYMENT, body)).reason()).as(body).isEqualTo(StopReason.UNREACHABLE);
        }
    }

    @Test
    void a_lock_out_and_wrong_credentials_are_recognised() throws IOException {
        assertThat(unread(read(PAYMENT, answering(403, ""))).lockOut()).hasMinutes(30);
        assertThat(unread(read(PAYMENT, "RtnCode=10200073&RtnMsg=CheckMacValue Error"))
                        .reason())
                .isEqualTo(StopReason.CREDENTIALS_REFUSED);
    }

    private static void assertIsLeftToOperators(PaymentRead read) {
        assertThat(((PaymentRead.Described) read).unsupportedReason()).contains("gwsr", "dashboard");
    }

    private static void assertNotFound(PaymentRead read, String named) {
        NotSent notSent = unread(read);
        assertThat(notSent.reason()).isEqualTo(StopReason.PAYMENT_NOT_FOUND);
        assertThat(notSent.toString()).contains(named).doesNotContain(ITEM, "2222", "431195");
    }

    private static String signed(String text) {
        return text + "&CheckMacValue=" + EcPayForm.checkMacValue(text, KEY, IV);
    }

    private static PaymentRead read(String payment, String order) throws IOException {
        return read(payment, answering(200, order));
    }

    private static PaymentRead read(String payment, Reaction order) throws IOException {
        return read(payment, order, answering(200, "{\"TransCode\":0}"));
    }

    private static PaymentRead read(String payment, Reaction order, Reaction cardDetail) throws IOException {
        Reaction authorised =
                answering(200, """
            {"RtnMsg":"","RtnValue":{"TradeID":"%s","amount":"123123","status":"已授權"}}\
            """.formatted(EcPayTrade.of(payment).gwsr()));
        try (var server = new RawServer(authorised, order, cardDetail)) {
            Map<String, String> settings =
                    Map.of("merchant-id", "2000132", "hash-key", KEY, "hash-iv", IV, "credit-check-code", "87654321");
            return new TestAccount(new EcPayProvider(), server.address(), settings)
                    .readPayment(payment, twd(12_312_300));
        }
    }
}
