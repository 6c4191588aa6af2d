package dev.refundfence.provider.newebpay;

import static dev.refundfence.provider.testkit.RawServer.answering;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.refundfence.core.Money;
import dev.refundfence.provider.Capture;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.ProviderGateway.ProviderResult;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.Declined;
import dev.refundfence.provider.ProviderOutcome.Mismatch;
import dev.refundfence.provider.ProviderOutcome.NotSent;
import dev.refundfence.provider.ProviderOutcome.Pending;
import dev.refundfence.provider.ProviderOutcome.Unknown;
import dev.refundfence.provider.ProviderSettings;
import dev.refundfence.provider.RefundedTotal;
import dev.refundfence.provider.SendContext;
import dev.refundfence.provider.SendRequest;
import dev.refundfence.provider.StopReason;
import dev.refundfence.provider.testkit.RawServer;
import dev.refundfence.provider.testkit.TestAccount;
import java.io.IOException;
import java.net.URI;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What only NewebPay has: its published vectors, and replies that its users have recorded. */
class NewebPayTest {

    // NewebPay's manual publishes this shop, its two secrets and this payment.
    static final String KEY = "Fs5cX1TGqYM2PpdbE14a9H83YQSQF5jn";
    static final String IV = "C6AcmfqJILwgnhIP";
    static final String PAYMENT = "Vanespl_ec_1695795668/23092714215835071";

    private static final Map<String, String> SETTINGS =
            Map.of("account", "MS127874575/test", "merchant-id", "MS127874575", "hash-key", KEY, "hash-iv", IV);
    static final Money THIRTY = new Money(3_000, "TWD");
    private static final String ACCEPTED = """
        {"Status":"SUCCESS","Message":"退款資料新增成功","Result":{"MerchantID":"MS127874575","Amt":30,\
        "MerchantOrderNo":"Vanespl_ec_1695795668","TradeNo":"23092714215835071"}}""";

    @Test
    void encrypts_and_checks_as_the_vectors_say() {
        var keys = new NewebPayKeys(KEY, IV);
        var voided = NewebPayTrade.of("MS127874575", "Vanespl_ec_1641348593/23111221191660146");
        String code = "A71CAB190914DD9432C49B49AA71A5A291EFFFBFFE149417818C0E04D3BEB40B";

        assertThat(keys.encrypt("RespondType=String&Version=1.0&Amt=30&MerchantOrderNo=Vanespl_ec_1641348593"
                        + "&IndexType=1&TimeStamp=1641348593"))
                .isEqualTo("61d27f528031d936b29c87802479e4e51e9cc72935abba1cade58c7524504e72a86f00fe167dca60"
                        + "eefc3f9c17917154a7c626641829b6bac38e3863b97c1b11a91399194a674a8fc2820c2247954fc5"
                        + "b16a2094e89a3fa79b15b3bf0c8dbf0677b7420af3e5c528426e1e0e6c41206b");
        assertThat(keys.isValidCheckCode(code, voided, 30)).isTrue();
        assertThat(keys.isValidCheckCode(code, voided, 31)).isFalse();
    }

    @Test
    void the_query_of_the_manual_is_signed_and_read_as_it_says() throws IOException {
        try (var server = new RawServer(answering(200, payment("1", "0", "0", "30")))) {
            var shown = (PaymentRead.Described) account(server).readPayment(PAYMENT, THIRTY);

            assertThat(server.requests().getFirst())
                    .startsWith("POST /API/QueryTradeInfo ")
                    .endsWith("&Amt=30&CheckValue=CD326F689018E7862727547F85CECD7DD7AE0FDB7782DE2C1E46B4417245B51F")
                    .doesNotContain(KEY, IV);
            assertThat(shown.captured()).isEqualTo(THIRTY);
            assertThat(shown.total()).isEqualTo(new RefundedTotal(Capture.AWAITED, 0, false, Map.of(), """
                {"TradeNo":"23092714215835071","Amt":"30","TradeStatus":"1","CloseStatus":"0","BackStatus":"0",\
                "BackBalance":"30"}"""));
        }
    }

    @Test
    void a_composite_shop_says_so_in_its_query() throws IOException {
        Map<String, String> composite = new HashMap<>(SETTINGS);
        composite.put("merchant-id", "MS512345678");
        try (var server = new RawServer(answering(200, "{}"))) {
            new TestAccount(new NewebPayProvider(), server.address(), composite).readPayment(PAYMENT, THIRTY);

            assertThat(server.requests().getFirst()).endsWith("&Gateway=Composite");
        }
    }

    @Test
    void a_refund_is_stored_in_dollars_and_sent_with_the_time_of_begin_call() throws IOException {
        String fields =
                "Amt=30&MerchantOrderNo=Vanespl_ec_1695795668&TradeNo=23092714215835071&IndexType=1&CloseType=2";
        String sent = "RespondType=JSON&Version=1.1&" + fields + "&TimeStamp=1641348593";
        try (var server = new RawServer(answering(200, ACCEPTED))) {
            TestAccount account = account(server);
            SendRequest send = account.newSendRequest(PAYMENT, THIRTY);

            ProviderResult result = account.gateway().send(send, new SendContext(Instant.ofEpochSecond(1641348593), 0));

            assertThat(send.sentRequest()).isEqualTo(fields);
            assertThat(server.requests().getFirst())
                    .startsWith("POST /API/CreditCard/Close ")
                    .endsWith("MerchantID_=MS127874575&PostData_=" + new NewebPayKeys(KEY, IV).encrypt(sent));
            assertThat(result.outcome()).isInstanceOf(Pending.class);
            assertThat(result.reply().amount()).isEqualTo(THIRTY);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "TRA10021 TRA20002 TRA10029 TRA10050 TRA10058 TRA10675, final",
        "TRA10035 TRA10047 TRA10048 TRA20011 TRA10049 TRA20027 TRA10028 TRA10036 TRA10039, REFUSAL_UNCLEAR",
        "TRA10046 TRA10077 TRA10012 TRA10013 ACC10005 TRA40014 MEM40014, REFUSED_FOR_NOW",
        "TRA20028, INSUFFICIENT_BALANCE",
        "TRA10008 TRA10054, CREDENTIALS_REFUSED",
        "TRA10045 TRA20001 TRA10001 TRA10015 TRA10030 TRA10051 TRA10678 NOR1001 TRA99999, unknown"
    })
    void each_code_has_its_outcome(String codes, String expected) throws IOException {
        for (String code : codes.split(" ", -1)) {
            ProviderOutcome outcome = send(error(code)).outcome();

            String word = switch (outcome) {
                case Declined declined ->
                    declined.reviewReason() == null
                            ? "final"
                            : declined.reviewReason().name();
                case NotSent notSent -> notSent.reason().name();
                default -> outcome.word();
            };
            assertThat(word).as(code).isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @CsvSource({"TRA10702, 1", "TRA11002, 4", "TRA10071, 4"})
    void a_lock_out_has_its_length_for_sends_and_reads(String code, long hours) throws IOException {
        assertThat(send(error(code)).lockOut()).hasHours(hours);
        assertThat(unread(read(error(code))).lockOut()).hasHours(hours);
    }

    @ParameterizedTest
    @CsvSource({
        "TRA10021, PAYMENT_NOT_FOUND",
        "TRA20002, PAYMENT_NOT_FOUND",
        "TRA10050, PAYMENT_NOT_FOUND",
        "TRA10054, CREDENTIALS_REFUSED",
        "TRA40014, UNREACHABLE",
        "TRA10001, UNREACHABLE"
    })
    void each_refusal_of_a_read_has_its_reason(String code, StopReason reason) throws IOException {
        assertThat(unread(read(error(code))).reason()).isEqualTo(reason);
    }

    @Test
    void an_acceptance_counts_only_with_our_payment_and_amount() throws IOException {
        assertThat(send(ACCEPTED.replace(":30,", ":\"30\",")).outcome()).isInstanceOf(Pending.class);
        assertThat(send(ACCEPTED.replace(":30,", ":3000,")).outcome()).isInstanceOf(Mismatch.class);
        assertThat(send(ACCEPTED.replace("MS127874575", "MS1")).outcome()).isInstanceOf(Mismatch.class);
        for (String body : List.of(
                "\uFEFF" + ACCEPTED,
                error("SUCCESS"),
                error("SUCCESS").replace("[]", "null"),
                ACCEPTED.replace(":30,", ":-30,"),
                ACCEPTED.replace(":30,", ":1e30,"),
                ACCEPTED.replace("\"TradeNo\"", "\"Other\""),
                ACCEPTED.replace("SUCCESS", "TRA10029").replace("Vanespl", "Another"),
                "Status=SUCCESS&Amt=30")) {
            assertThat(send(body).outcome()).as(body).isInstanceOf(Unknown.class);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "1 1 0 30, AWAITED, 0, false",
        "1 2 0 30, AWAITED, 0, false",
        "1 3 0 30, DONE, 0, false",
        "1 3 1 30, DONE, 0, true",
        "1 3 1 0, DONE, 3000, true",
        "1 3 2 0, DONE, 3000, true",
        "1 3 3 20, DONE, 1000, false",
        "6 3 3 0, DONE, 3000, false",
        "0 0 0 30, ENDED, 0, false",
        "2 0 0 0, ENDED, 0, false",
        "3 0 0 30, ENDED, 0, false"
    })
    void the_states_and_the_balance_decide_the_total(String states, Capture capture, long minor, boolean pending)
            throws IOException {
        String[] each = states.split(" ", -1);
        String quoted = payment(each[0], each[1], each[2], each[3]);

        for (String body : List.of(quoted, quoted.replaceAll("\"([1-9]?[0-9])\"", "$1"))) {
            assertThat(total(read(body)))
                    .extracting(RefundedTotal::capture, RefundedTotal::minor, RefundedTotal::pending)
                    .containsExactly(capture, minor, pending);
        }
    }

    @Test
    void a_doubtful_reply_to_a_read_is_no_answer() throws IOException {
        String captured = payment("1", "3", "0", "30");
        for (String body : List.of(
                "\uFEFF" + captured,
                error("SUCCESS"),
                captured.replace("\"CheckCode\"", "\"Other\""),
                captured.replace("79C5227A", "79C5227B"),
                captured.replace("\"Amt\":30", "\"Amt\":0"),
                captured.replace("23092714215835071", "23092714215835072"),
                captured.replace("\"PaymentType\"", "\"Other\""),
                payment("9", "3", "0", "30"),
                payment("1", "4", "0", "30"),
                payment("1", "3", "4", "30"),
                payment("6", "3", "0", "30"),
                payment("1", "3", "1", "-1"),
                payment("1", "3", "1", "0.5"),
                payment("1", "3", "1", ""))) {
            assertThat(unread(read(body)).reason()).as(body).isEqualTo(StopReason.UNREACHABLE);
        }
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "3, 30", "1, 31"})
    void a_balance_that_does_not_fit_the_state_of_the_refunds_is_named(String state, String left) throws IOException {
        NotSent stopped = unread(read(payment("1", "3", state, left)));

        assertThat(stopped.reason()).isEqualTo(StopReason.TOTAL_DIFFERS);
        assertThat(stopped.why()).contains(left + ".00 TWD as left", "BackStatus " + state);
    }

    @Test
    void a_payment_without_a_card_or_captured_in_part_is_unsupported() throws IOException {
        for (String body : List.of(
                payment("1", "3", "0", "30").replace("CREDIT", "VACC"),
                payment("1", "3", "0", "20").replace("\"CloseAmt\":null", "\"CloseAmt\":\"20\""))) {
            assertThat(unread(read(body)).reason()).isEqualTo(StopReason.PAYMENT_UNSUPPORTED);
        }
    }

    @Test
    void neither_a_card_nor_a_secret_that_a_reply_quotes_is_kept() throws IOException {
        assertThat(List.of(
                                send(ACCEPTED.replace("退款資料新增成功", KEY + IV)),
                                send(error(KEY)),
                                read(error(IV)),
                                read(payment("1", "3", "0", "30")))
                        .toString())
                .doesNotContain(KEY, IV, "400022", "1111", "115468");
    }

    @Test
    void what_newebpay_cannot_take_is_refused_before_any_request() {
        var account = new TestAccount(new NewebPayProvider(), URI.create("http://127.0.0.1:9"), SETTINGS);

        assertThat(account.gateway().contract().capabilities().partialRefunds()).isFalse();
        assertThat(account.gateway().supportsCurrency("TWD")).isTrue();
        assertThat(account.gateway().supportsCurrency("USD")).isFalse();
        assertThatIllegalArgumentException().isThrownBy(() -> account.newSendRequest(PAYMENT, new Money(3_050, "TWD")));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> account.readPayment(account.newSendRequest(PAYMENT, THIRTY)));
        for (String id : List.of("23092714215835071", "a/1/2", "a&Cancel=1/2")) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> account.gateway().requirePaymentId(id))
                    .withMessageContaining("MerchantOrderNo/TradeNo");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "https://ccore.newebpay.com, MS127874575/test, true",
        "https://core.newebpay.com, MS127874575/live, true",
        "https://core.newebpay.com, MS127874575/test, false",
        "https://ccore.newebpay.com, MS1/test, false"
    })
    void the_account_names_the_shop_and_the_mode(String address, String account, boolean agrees) {
        var type = new NewebPayProvider();
        var settings = new ProviderSettings(URI.create(address), account, type.contract(), List.of(), SETTINGS);

        assertThat(type.validate(settings)).hasSize(agrees ? 0 : 1).allMatch(fault -> fault.startsWith("account "));
    }

    /** The manual's reply with these states and this balance, which its {@code CheckCode} does not cover. */
    static String payment(String tradeStatus, String closeStatus, String backStatus, String balance) {
        return """
            {"Status":"SUCCESS","Message":"查詢成功","Result":{"MerchantID":"MS127874575","Amt":30,\
            "TradeNo":"23092714215835071","MerchantOrderNo":"Vanespl_ec_1695795668","TradeStatus":"%s",\
            "PaymentType":"CREDIT","PayTime":"2023-09-27 14:21:59","FundTime":"0000-00-00",\
            "CheckCode":"79C5227AF869AE4F25FDF4E22B928D5B52E415D9905EC6912D7807E18C3FFACA","RespondCode":"00",\
            "Auth":"115468","ECI":null,"CloseAmt":null,"CloseStatus":"%s","BackStatus":"%s","BackBalance":"%s",\
            "RespondMsg":"授權成功","Inst":"0","PaymentMethod":"CREDIT","Card6No":"400022","Card4No":"1111"}}\
            """.formatted(tradeStatus, closeStatus, backStatus, balance);
    }

    private static String error(String code) {
        return "{\"Status\":\"" + code + "\",\"Message\":\"失敗\",\"Result\":[]}";
    }

    private static TestAccount account(RawServer server) {
        return new TestAccount(new NewebPayProvider(), server.address(), SETTINGS);
    }

    private static ProviderResult send(String body) throws IOException {
        try (var server = new RawServer(answering(200, body))) {
            TestAccount account = account(server);
            return account.gateway().send(account.newSendRequest(PAYMENT, THIRTY));
        }
    }

    private static PaymentRead read(String body) throws IOException {
        try (var server = new RawServer(answering(200, body))) {
            return account(server).readPayment(PAYMENT, THIRTY);
        }
    }

    static RefundedTotal total(PaymentRead read) {
        return ((PaymentRead.Described) read).total();
    }

    static NotSent unread(PaymentRead read) {
        return ((PaymentRead.NoAnswer) read).notSent();
    }
}
