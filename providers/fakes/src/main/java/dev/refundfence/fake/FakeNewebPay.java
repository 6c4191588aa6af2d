package dev.refundfence.fake;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import javax.crypto.Cipher;
import org.jspecify.annotations.Nullable;

/**
 * A fake of NewebPay's API for card payments. A payment query shows no single refunds, only the amount left to refund. The time stamp of a
 * refund
 * request is checked but that of a query is not, so that queries still work after a test has moved the fake's clock.
 */
public final class FakeNewebPay extends FakeProviderWithoutKeys {

    private static final String MERCHANT = "MS100000001";
    private static final String HASH_KEY = "ourFakeHashKeyOfThirtyTwoLetters";
    private static final String HASH_IV = "ourFakeHashIvOf6";
    private static final String REFUND_PATH = "/API/CreditCard/Close";
    private static final String TIME_STAMP_FIELD = "TimeStamp";
    private static final long MAX_CLOCK_SKEW_SECONDS = 120;

    public FakeNewebPay() throws IOException {
        super(true);
        startServer();
    }

    @Override
    public Map<String, String> settings() {
        return Map.of("account", MERCHANT + "/test", "merchant-id", MERCHANT, "hash-key", HASH_KEY, "hash-iv", HASH_IV);
    }

    @Override
    public String paymentId(long number) {
        return "order_" + number + "/" + (26_092_700_000_000_000L + number);
    }

    @Override
    String refundId(int number) {
        return Integer.toString(number);
    }

    @Override
    String contentType() {
        return "text/html; charset=UTF-8";
    }

    @Override
    Reply lockOutReply() {
        return error(CommonError.RATE_LIMITED);
    }

    @Override
    boolean isAuthenticated(Request request) {
        if (violates(ContractViolation.REFUSES_CREDENTIALS)) {
            return false;
        }
        Map<String, String> fields = Request.parseForm(request.body());
        if (request.path().equals(REFUND_PATH)) {
            return MERCHANT.equals(fields.get("MerchantID_"))
                    && !decryptedFields(request).isEmpty();
        }
        String expected = Crypto.sha256UpperCaseHex("IV=%s&Amt=%s&MerchantID=%s&MerchantOrderNo=%s&Key=%s"
                .formatted(
                        HASH_IV,
                        fields.getOrDefault("Amt", ""),
                        MERCHANT,
                        fields.getOrDefault("MerchantOrderNo", ""),
                        HASH_KEY));
        return MERCHANT.equals(fields.get("MerchantID")) && expected.equals(fields.get("CheckValue"));
    }

    @Override
    @Nullable
    RefundRequest parseRefundRequest(Request request) {
        if (!request.isPost() || !request.path().equals(REFUND_PATH)) {
            return null;
        }
        Map<String, String> fields = decryptedFields(request);
        if (!"2".equals(fields.get("CloseType")) || fields.containsKey("Cancel")) {
            return null;
        }
        return new RefundRequest(
                fields.getOrDefault("MerchantOrderNo", "") + "/" + fields.getOrDefault("TradeNo", ""),
                "",
                numberOrZero(fields, "Amt") * CENTS_PER_DOLLAR,
                "",
                Map.of(TIME_STAMP_FIELD, fields.getOrDefault(TIME_STAMP_FIELD, "")));
    }

    @Override
    Reply refundOrRefuse(RefundRequest send) {
        if (Math.abs(numberOrZero(send.references(), TIME_STAMP_FIELD) - now().getEpochSecond())
                > MAX_CLOCK_SKEW_SECONDS) {
            return errorReply("TRA40014");
        }
        if (!payments.containsKey(send.payment())) {
            return errorReply("TRA10021");
        }
        if (!isCaptured(send.payment())) {
            return errorReply("TRA10035");
        }
        return send.amount() > 0 && send.amount() <= refundableAmount(send.payment())
                ? createRefund(send)
                : errorReply("TRA10036");
    }

    @Override
    Reply successReply(Refund refund) {
        return resultReply(refund.payment(), Math.ceilDiv(refund.amount(), CENTS_PER_DOLLAR), "");
    }

    @Override
    Reply answerQuery(Request request) {
        if (!request.isPost() || !request.path().equals("/API/QueryTradeInfo")) {
            return error(CommonError.NOT_FOUND);
        }
        Map<String, String> fields = Request.parseForm(request.body());
        String order = fields.getOrDefault("MerchantOrderNo", "") + "/";
        return payments.values().stream()
                .filter(payment -> payment.id().startsWith(order))
                .findFirst()
                .map(payment -> numberOrZero(fields, "Amt") * CENTS_PER_DOLLAR == payment.captured()
                        ? queryReply(payment)
                        : errorReply("TRA10050"))
                .orElse(errorReply("TRA10021"));
    }

    @Override
    Reply error(CommonError refusal) {
        return switch (refusal) {
            case UNAUTHENTICATED -> errorReply("TRA10008");
            case RATE_LIMITED -> errorReply("TRA10702");
            case NOT_FOUND -> new Reply(404, "<html>Not Found</html>");
            case KEY_IN_USE, KEY_OF_ANOTHER_REQUEST, INTERNAL -> new Reply(500, "<html>Server Error</html>");
        };
    }

    private Reply queryReply(Payment payment) {
        List<Refund> paidOrPending = visibleRefunds(payment.id()).stream()
                .filter(this::isPaidOrPending)
                .toList();
        boolean pending =
                paidOrPending.stream().anyMatch(refund -> refund.status().equals(PENDING));
        long left = payment.captured()
                - paidOrPending.stream().mapToLong(Refund::amount).sum();
        long dollars = payment.captured() / CENTS_PER_DOLLAR;
        boolean captured = isCaptured(payment.id());
        String[] numbers = payment.id().split("/", -1);
        String checkCode =
                Crypto.sha256UpperCaseHex("HashIV=%s&Amt=%s&MerchantID=%s&MerchantOrderNo=%s&TradeNo=%s&HashKey=%s"
                        .formatted(HASH_IV, dollars, MERCHANT, numbers[0], numbers[1], HASH_KEY));
        int settled = paidOrPending.isEmpty() ? 0 : 3;
        String more = """
            ,"TradeStatus":"%s","PaymentType":"CREDIT","CheckCode":"%s","CloseAmt":%s,"CloseStatus":"%s",\
            "BackBalance":"%s","BackStatus":"%s","Card6No":"400022","Card4No":"1111"\
            """.formatted(
                        left == 0 && !pending ? 6 : 1,
                        checkCode,
                        captured ? "\"" + dollars + "\"" : "null",
                        captured ? 3 : 0,
                        left / CENTS_PER_DOLLAR,
                        pending ? 1 : settled);
        return resultReply(payment.id(), dollars, more);
    }

    /** A success reply. {@code more} is JSON text with further fields of its {@code Result}, each preceded by a comma. */
    private static Reply resultReply(String payment, long dollars, String more) {
        String[] numbers = payment.split("/", -1);
        return new Reply(200, """
            {"Status":"SUCCESS","Message":"成功","Result":{"MerchantID":"%s","Amt":%s,"MerchantOrderNo":"%s","TradeNo":"%s"%s}}\
            """.formatted(MERCHANT, dollars, numbers[0], numbers[1], more));
    }

    private static Reply errorReply(String code) {
        return new Reply(200, "{\"Status\":\"" + code + "\",\"Message\":\"失敗\",\"Result\":[]}");
    }

    private static long numberOrZero(Map<String, String> fields, String name) {
        String value = fields.getOrDefault(name, "");
        return value.matches("[0-9]{1,12}") ? Long.parseLong(value) : 0;
    }

    /** The decrypted fields of the request; empty unless it was encrypted with this merchant's key and IV. */
    private static Map<String, String> decryptedFields(Request request) {
        try {
            byte[] sent =
                    HexFormat.of().parseHex(Request.parseForm(request.body()).getOrDefault("PostData_", ""));
            byte[] plain = Crypto.aesCbc(Cipher.DECRYPT_MODE, HASH_KEY, HASH_IV, sent);
            Map<String, String> fields = Request.parseForm(new String(plain, StandardCharsets.UTF_8));
            // A wrong IV garbles only the first AES block. The adapter sends RespondType first, so checking that field
            // detects it.
            return "JSON".equals(fields.get("RespondType")) ? fields : Map.of();
        } catch (IllegalArgumentException garbled) {
            return Map.of();
        }
    }
}
