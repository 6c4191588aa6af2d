package dev.refundfence.fake;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import javax.crypto.Cipher;
import org.jspecify.annotations.Nullable;

/**
 * A fake of NewebPay's API for card payments. It lists no refunds, and shows only what is left of a payment. It checks
 * the time stamp of a refund request but not that of a read, so that a test can move its clock and still read.
 */
public final class FakeNewebPay extends FakeProviderWithoutKeys {

    private static final String MERCHANT = "MS100000001";
    private static final String HASH_KEY = "ourFakeHashKeyOfThirtyTwoLetters";
    private static final String HASH_IV = "ourFakeHashIvOf6";
    private static final String CLOSE = "/API/CreditCard/Close";
    private static final String TIME = "TimeStamp";
    private static final long TOLERATED_SECONDS = 120;

    public FakeNewebPay() throws IOException {
        super(true);
        listen();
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
        if (request.path().equals(CLOSE)) {
            return MERCHANT.equals(fields.get("MerchantID_"))
                    && !decrypted(request).isEmpty();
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
    Send readSend(Request request) {
        if (!request.isPost() || !request.path().equals(CLOSE)) {
            return null;
        }
        Map<String, String> fields = decrypted(request);
        if (!"2".equals(fields.get("CloseType")) || fields.containsKey("Cancel")) {
            return null;
        }
        return new Send(
                fields.getOrDefault("MerchantOrderNo", "") + "/" + fields.getOrDefault("TradeNo", ""),
                "",
                number(fields, "Amt") * CENTS,
                "",
                Map.of(TIME, fields.getOrDefault(TIME, "")));
    }

    @Override
    Reply execute(Send send) {
        if (Math.abs(number(send.references(), TIME) - now().getEpochSecond()) > TOLERATED_SECONDS) {
            return refused("TRA40014");
        }
        if (!payments.containsKey(send.payment())) {
            return refused("TRA10021");
        }
        if (!isCaptured(send.payment())) {
            return refused("TRA10035");
        }
        return send.amount() > 0 && send.amount() <= refundable(send.payment())
                ? createRefund(send)
                : refused("TRA10036");
    }

    @Override
    Reply successReply(Refund refund) {
        return succeeded(refund.payment(), Math.ceilDiv(refund.amount(), CENTS), "");
    }

    @Override
    Reply read(Request request) {
        if (!request.isPost() || !request.path().equals("/API/QueryTradeInfo")) {
            return error(CommonError.NOT_FOUND);
        }
        Map<String, String> fields = Request.parseForm(request.body());
        String order = fields.getOrDefault("MerchantOrderNo", "") + "/";
        return payments.values().stream()
                .filter(payment -> payment.id().startsWith(order))
                .findFirst()
                .map(payment ->
                        number(fields, "Amt") * CENTS == payment.captured() ? queryReply(payment) : refused("TRA10050"))
                .orElse(refused("TRA10021"));
    }

    @Override
    Reply error(CommonError refusal) {
        return switch (refusal) {
            case UNAUTHENTICATED -> refused("TRA10008");
            case RATE_LIMITED -> refused("TRA10702");
            case NOT_FOUND -> new Reply(404, "<html>Not Found</html>");
            case KEY_IN_USE, KEY_OF_ANOTHER_REQUEST, INTERNAL -> new Reply(500, "<html>Server Error</html>");
        };
    }

    private Reply queryReply(Payment payment) {
        List<Refund> moved = visibleRefunds(payment.id()).stream()
                .filter(this::isPaidOrPending)
                .toList();
        boolean pending = moved.stream().anyMatch(refund -> refund.status().equals(PENDING));
        long left =
                payment.captured() - moved.stream().mapToLong(Refund::amount).sum();
        long dollars = payment.captured() / CENTS;
        boolean captured = isCaptured(payment.id());
        String[] numbers = payment.id().split("/", -1);
        String checkCode =
                Crypto.sha256UpperCaseHex("HashIV=%s&Amt=%s&MerchantID=%s&MerchantOrderNo=%s&TradeNo=%s&HashKey=%s"
                        .formatted(HASH_IV, dollars, MERCHANT, numbers[0], numbers[1], HASH_KEY));
        int settled = moved.isEmpty() ? 0 : 3;
        String more = """
            ,"TradeStatus":"%s","PaymentType":"CREDIT","CheckCode":"%s","CloseAmt":%s,"CloseStatus":"%s",\
            "BackBalance":"%s","BackStatus":"%s","Card6No":"400022","Card4No":"1111"\
            """.formatted(
                        left == 0 && !pending ? 6 : 1,
                        checkCode,
                        captured ? "\"" + dollars + "\"" : "null",
                        captured ? 3 : 0,
                        left / CENTS,
                        pending ? 1 : settled);
        return succeeded(payment.id(), dollars, more);
    }

    /** {@code more}: further fields of the result, each after a comma. */
    private static Reply succeeded(String payment, long dollars, String more) {
        String[] numbers = payment.split("/", -1);
        return new Reply(200, """
            {"Status":"SUCCESS","Message":"成功","Result":{"MerchantID":"%s","Amt":%s,"MerchantOrderNo":"%s","TradeNo":"%s"%s}}\
            """.formatted(MERCHANT, dollars, numbers[0], numbers[1], more));
    }

    private static Reply refused(String code) {
        return new Reply(200, "{\"Status\":\"" + code + "\",\"Message\":\"失敗\",\"Result\":[]}");
    }

    private static long number(Map<String, String> fields, String name) {
        String value = fields.getOrDefault(name, "");
        return value.matches("[0-9]{1,12}") ? Long.parseLong(value) : 0;
    }

    /** The decrypted fields of the request; empty unless it was encrypted with this merchant's key and IV. */
    private static Map<String, String> decrypted(Request request) {
        try {
            byte[] sent =
                    HexFormat.of().parseHex(Request.parseForm(request.body()).getOrDefault("PostData_", ""));
            byte[] plain = Crypto.aesCbc(Cipher.DECRYPT_MODE, HASH_KEY, HASH_IV, sent);
            Map<String, String> fields = Request.parseForm(new String(plain, StandardCharsets.UTF_8));
            // A wrong IV garbles only the first block, in which our requests have this field.
            return "JSON".equals(fields.get("RespondType")) ? fields : Map.of();
        } catch (IllegalArgumentException garbled) {
            return Map.of();
        }
    }
}
