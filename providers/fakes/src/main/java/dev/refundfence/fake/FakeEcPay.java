package dev.refundfence.fake;

import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import javax.crypto.Cipher;
import org.jspecify.annotations.Nullable;

/**
 * A fake of ECPay's API for card payments. A refund has no id, and all pending refunds of a payment show as one row. A merchant that is
 * locked out gets a bare 403. The order query omits {@code gwsr} (the card authorisation's number), as ECPay does for orders that were
 * made without {@code NeedExtraPaidInfo}.
 */
public final class FakeEcPay extends FakeProviderWithoutKeys {

    private static final String MERCHANT = "9000001";
    private static final String HASH_KEY = "ourFakeHashKey16";
    private static final String HASH_IV = "ourFakeHashIvOf6";
    private static final String CREDIT_CHECK_CODE = "73915562";
    private static final String CARD_DETAIL_PATH = "/1.0.0/CreditDetail/QueryTrade";
    private static final long MAX_CLOCK_SKEW_SECONDS = 180;
    private static final Reply FORBIDDEN = new Reply(403, "Forbidden");

    private boolean showsCardDetails = true;

    public FakeEcPay() throws IOException {
        super(true);
        startServer();
    }

    /** From now on the card detail query finds no order, so that no API reveals an order's {@code gwsr}. */
    public synchronized void hideCardDetails() {
        showsCardDetails = false;
    }

    @Override
    public Map<String, String> settings() {
        return Map.of(
                "account", MERCHANT + "/test",
                "merchant-id", MERCHANT,
                "hash-key", HASH_KEY,
                "hash-iv", HASH_IV,
                "credit-check-code", CREDIT_CHECK_CODE);
    }

    @Override
    public String paymentId(long number) {
        return "A" + number + "/" + (2_611_250_000_000_000L + number) + "/" + (10_000_000 + number);
    }

    @Override
    String refundId(int number) {
        return Integer.toString(number);
    }

    @Override
    String contentType() {
        return "text/html; charset=utf-8";
    }

    @Override
    Reply lockOutReply() {
        return FORBIDDEN;
    }

    @Override
    boolean isAuthenticated(Request request) {
        if (request.path().equals(CARD_DETAIL_PATH)) {
            return MERCHANT.equals(request.json().path("MerchantID").asString());
        }
        Map<String, String> fields = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        fields.putAll(Request.parseForm(request.body()));
        String given = fields.remove("CheckMacValue");
        return MERCHANT.equals(fields.get("MerchantID"))
                && checkMacValue(fields).equals(given)
                && !violates(ContractViolation.REFUSES_CREDENTIALS);
    }

    @Override
    @Nullable
    RefundRequest parseRefundRequest(Request request) {
        Map<String, String> fields = Request.parseForm(request.body());
        if (!request.isPost()
                || !request.path().equals("/CreditDetail/DoAction")
                || !"R".equals(fields.get("Action"))) {
            return null;
        }
        String numbers = fields.getOrDefault("MerchantTradeNo", "") + "/" + fields.getOrDefault("TradeNo", "") + "/";
        Payment payment = findPayment(id -> id.startsWith(numbers));
        return new RefundRequest(
                payment == null ? numbers : payment.id(),
                "",
                dollarsToMinor(fields.getOrDefault("TotalAmount", "")),
                "",
                Map.of());
    }

    @Override
    Reply refundOrRefuse(RefundRequest send) {
        String payment = send.payment();
        if (!payments.containsKey(payment)) {
            return refundReply(payment, "0", "訂單不存在");
        }
        if (lacksFunds(send)) {
            return refundReply(payment, "10100027", "可退刷額度不足");
        }
        return isCaptured(payment) && send.amount() > 0 && send.amount() <= refundableAmount(payment)
                ? createRefund(send)
                : refundReply(payment, "10000002", "更新失敗.(error_amount_R)");
    }

    @Override
    Reply successReply(Refund refund) {
        return refundReply(refund.payment(), "1", "Succeeded.");
    }

    @Override
    Reply answerQuery(Request request) {
        if (request.isPost() && request.path().equals(CARD_DETAIL_PATH)) {
            return cardDetailReply(request.json().path("Data").asString());
        }
        if (request.isPost() && request.path().equals("/Cashier/QueryTradeInfo/V5")) {
            return orderQueryReply(Request.parseForm(request.body()));
        }
        if (!request.isPost() || !request.path().equals("/CreditDetail/QueryTrade/V2")) {
            return error(CommonError.NOT_FOUND);
        }
        Map<String, String> fields = Request.parseForm(request.body());
        if (!CREDIT_CHECK_CODE.equals(fields.get("CreditCheckCode"))) {
            return queryError("error");
        }
        String gwsr = fields.getOrDefault("CreditRefundId", "");
        Payment payment = findPayment(id -> id.endsWith("/" + gwsr));
        if (payment == null) {
            return queryError("error_nopay");
        }
        return dollarsToMinor(fields.getOrDefault("CreditAmount", "")) == payment.captured()
                ? new Reply(200, paymentJson(payment, gwsr))
                : queryError("error");
    }

    @Override
    Reply error(CommonError refusal) {
        return switch (refusal) {
            case UNAUTHENTICATED -> new Reply(200, "RtnCode=10200073&RtnMsg=CheckMacValue Error");
            case RATE_LIMITED -> FORBIDDEN;
            case NOT_FOUND -> new Reply(404, "<html>Not Found</html>");
            case KEY_IN_USE, KEY_OF_ANOTHER_REQUEST, INTERNAL -> new Reply(500, "<html>Server Error</html>");
        };
    }

    private synchronized @Nullable Payment findPayment(Predicate<String> byId) {
        return payments.values().stream()
                .filter(payment -> byId.test(payment.id()))
                .findFirst()
                .orElse(null);
    }

    private Reply orderQueryReply(Map<String, String> asked) {
        String stamp = asked.getOrDefault("TimeStamp", "");
        // Compare with the real clock: the adapter writes its time stamp by that, and not by the fake's clock, which
        // tests move.
        if (!stamp.matches("[0-9]{1,10}")
                || Math.abs(Instant.now().getEpochSecond() - Long.parseLong(stamp)) > MAX_CLOCK_SKEW_SECONDS) {
            return error(CommonError.INTERNAL);
        }
        String order = asked.getOrDefault("MerchantTradeNo", "");
        Map<String, String> fields = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        fields.putAll(Map.of("HandlingCharge", "0", "MerchantID", MERCHANT, "MerchantTradeNo", order));
        Payment payment = findPayment(id -> id.startsWith(order + "/"));
        if (payment == null) {
            fields.putAll(Map.of("ItemName", "", "TradeNo", "", "TradeStatus", "10200047"));
        } else {
            String[] numbers = payment.id().split("/", -1);
            fields.putAll(Map.of("ItemName", "茶 & 咖啡 1+1=2", "TradeNo", numbers[1], "TradeStatus", "1"));
            fields.put("TradeAmt", Long.toString(payment.captured() / CENTS_PER_DOLLAR));
        }
        return new Reply(200, formText(fields) + "&CheckMacValue=" + checkMacValue(fields));
    }

    private Reply cardDetailReply(String encrypted) {
        String asked = URLDecoder.decode(
                new String(aes(Cipher.DECRYPT_MODE, Base64.getDecoder().decode(encrypted)), StandardCharsets.UTF_8),
                StandardCharsets.UTF_8);
        Payment payment = findPayment(id -> asked.contains("\"MerchantTradeNo\":\"" + id.split("/", -1)[0] + "\""));
        String detail = payment == null || !showsCardDetails
                ? "{\"RtnCode\":10000185,\"RtnMsg\":\"no such trade\"}"
                : "{\"RtnMsg\":\"\",\"RtnValue\":{\"TradeID\":%s,\"Amount\":%s}}"
                        .formatted(payment.id().split("/", -1)[2], payment.captured() / CENTS_PER_DOLLAR);
        byte[] data = aes(
                Cipher.ENCRYPT_MODE,
                URLEncoder.encode(detail, StandardCharsets.UTF_8).getBytes(StandardCharsets.UTF_8));
        return new Reply(
                200, "{\"TransCode\":1,\"Data\":\"" + Base64.getEncoder().encodeToString(data) + "\"}");
    }

    private static byte[] aes(int mode, byte[] input) {
        return Crypto.aesCbc(mode, HASH_KEY, HASH_IV, input);
    }

    private String paymentJson(Payment payment, String gwsr) {
        boolean captured = isCaptured(payment.id());
        long dollars = payment.captured() / CENTS_PER_DOLLAR;
        return """
            {"RtnMsg":"","RtnValue":{"TradeID":"%s","amount":"%s","clsamt":"%s","status":"%s","close_data":%s}}\
            """.formatted(
                        gwsr,
                        dollars,
                        captured ? dollars : 0,
                        captured ? "已關帳" : "已授權",
                        captured ? closeDataJson(payment) : "null");
    }

    private String closeDataJson(Payment payment) {
        List<String> rows = new ArrayList<>();
        rows.add(rowJson(0, "已關帳", payment.captured()));
        long pending = 0;
        for (Refund refund : visibleRefunds(payment.id())) {
            if (refund.status().equals(PENDING)) {
                pending += refund.amount();
            } else {
                rows.add(rowJson(rows.size(), isPaidOrPending(refund) ? "已關帳" : "操作取消", -refund.amount()));
            }
        }
        if (pending > 0) {
            rows.add(rowJson(rows.size(), "要關帳", -pending));
        }
        return "[" + String.join(",", rows) + "]";
    }

    private static String rowJson(int number, String status, long minor) {
        return "{\"sno\":\"%s\",\"status\":\"%s\",\"amount\":\"%s\"}"
                .formatted(number + 1, status, minor / CENTS_PER_DOLLAR);
    }

    private static Reply refundReply(String payment, String code, String message) {
        String[] numbers = payment.split("/", -1);
        return new Reply(
                200,
                "MerchantID=%1$s&Merchant=%1$s&MerchantTradeNo=%2$s&TradeNo=%3$s&RtnCode=%4$s&RtnMsg=%5$s"
                        .formatted(MERCHANT, numbers[0], numbers[1], code, message));
    }

    private static Reply queryError(String message) {
        return new Reply(200, "{\"RtnMsg\":\"" + message + "\",\"RtnValue\":\"\"}");
    }

    private static long dollarsToMinor(String dollars) {
        return dollars.matches("[0-9]{1,10}") ? Long.parseLong(dollars) * CENTS_PER_DOLLAR : 0;
    }

    private static String formText(Map<String, String> fields) {
        return fields.entrySet().stream()
                .map(field -> field.getKey() + "=" + field.getValue())
                .collect(Collectors.joining("&"));
    }

    private static String checkMacValue(Map<String, String> sorted) {
        String plain = "HashKey=" + HASH_KEY + "&" + formText(sorted);
        String encoded = URLEncoder.encode(plain + "&HashIV=" + HASH_IV, StandardCharsets.UTF_8)
                .toLowerCase(Locale.ROOT)
                .replace("%21", "!")
                .replace("%28", "(")
                .replace("%29", ")");
        return Crypto.sha256UpperCaseHex(encoded);
    }
}
