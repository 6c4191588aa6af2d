package dev.refundfence.fake;

import java.io.IOException;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A fake of TapPay. It refuses an idempotency key ({@code bank_refund_id}) that was used before, by a refund or by a request that was
 * refused because the payment was not captured yet. A request without an amount refunds all that is left. A query for a payment shows the
 * refunded sum but no single refunds, and the HTTP status is always 200.
 */
public final class FakeTapPay extends FakeProviderWithoutKeys {

    private static final String MERCHANT_ID = "ourFake_CTBC";
    private static final String PARTNER_KEY = "partner_ourFakeKeyOfTapPay";
    private static final String KEY_FIELD = "bank_refund_id";
    private static final long ALL_THAT_IS_LEFT = -1;

    private final Set<String> usedKeys = new HashSet<>();

    public FakeTapPay() throws IOException {
        super(false);
        startServer();
    }

    @Override
    public Map<String, String> settings() {
        return Map.of("account", MERCHANT_ID + "/test", "merchant-id", MERCHANT_ID, "partner-key", PARTNER_KEY);
    }

    @Override
    public String paymentId(long number) {
        return "D" + number;
    }

    @Override
    String refundId(int number) {
        return "DR" + number;
    }

    @Override
    boolean isAuthenticated(Request request) {
        return !violates(ContractViolation.REFUSES_CREDENTIALS)
                && request.isPost()
                && request.header("x-api-key").equals(PARTNER_KEY)
                && request.json().path("partner_key").asString().equals(PARTNER_KEY);
    }

    @Override
    @Nullable
    RefundRequest parseRefundRequest(Request request) {
        if (!request.path().equals("/tpc/transaction/refund")) {
            return null;
        }
        JsonNode body = request.json();
        JsonNode dollars = body.path("amount");
        long amount = dollars.isInt() && dollars.intValue() > 0 ? dollars.intValue() * CENTS_PER_DOLLAR : 0;
        return new RefundRequest(
                body.path("rec_trade_id").asString(),
                "",
                dollars.isMissingNode() ? ALL_THAT_IS_LEFT : amount,
                "",
                Map.of(KEY_FIELD, body.path(KEY_FIELD).asString()));
    }

    @Override
    Reply refundOrRefuse(RefundRequest send) {
        String key = send.references().getOrDefault(KEY_FIELD, "");
        if (!key.matches("[A-Za-z0-9]{0,20}")) {
            return error(5, "The bank_refund_id has a wrong form");
        }
        if (!payments.containsKey(send.payment())) {
            return error(CommonError.NOT_FOUND);
        }
        if (!key.isEmpty() && usedKeys.contains(key) && !violates(ContractViolation.IGNORES_KEYS)) {
            return error(CommonError.KEY_IN_USE);
        }
        if (!isCaptured(send.payment())) {
            usedKeys.add(key);
            return new Reply(200, "{\"status\":10024,\"msg\":\"Not captured yet\",\"refund_id\":\"DRrefused\"}");
        }
        long left = refundableAmount(send.payment());
        long amount = send.amount() == ALL_THAT_IS_LEFT ? left : send.amount();
        if (amount <= 0 || left <= 0) {
            return error(10050, "The amount is out of range");
        }
        if (amount > left) {
            return error(10051, "The amount is more than is left");
        }
        usedKeys.add(key);
        return createRefund(new RefundRequest(send.payment(), "", amount, "", send.references()));
    }

    @Override
    Reply successReply(Refund refund) {
        return new Reply(200, """
            {"status":0,"msg":"Success","refund_id":"%s","refund_amount":%s,"currency":"%s","is_captured":true}\
            """.formatted(
                        refund.id(),
                        Math.ceilDiv(refund.amount(), CENTS_PER_DOLLAR),
                        payment(refund.payment()).currency()));
    }

    @Override
    Reply answerQuery(Request request) {
        if (!request.path().equals("/tpc/transaction/query")) {
            return new Reply(404, "<html>Not Found</html>");
        }
        Payment payment =
                payments.get(request.json().at("/filters/rec_trade_id").asString());
        return new Reply(
                200,
                "{\"status\":2,\"msg\":\"End of list\",\"number_of_transactions\":%s,\"trade_records\":[%s]}"
                        .formatted(payment == null ? 0 : 1, payment == null ? "" : tradeRecordJson(payment)));
    }

    @Override
    Reply error(CommonError refusal) {
        return switch (refusal) {
            case UNAUTHENTICATED -> error(80, "The partner key is not valid");
            case KEY_IN_USE, KEY_OF_ANOTHER_REQUEST -> error(6002, "The bank_refund_id was used before");
            case RATE_LIMITED, INTERNAL -> error(915, "Something went wrong");
            case NOT_FOUND -> error(11000, "There is no such transaction");
        };
    }

    private String tradeRecordJson(Payment payment) {
        long refunded = visibleRefunds(payment.id()).stream()
                .filter(this::isPaidOrPending)
                .mapToLong(Refund::amount)
                .sum();
        return """
            {"rec_trade_id":"%s","merchant_id":"%s","currency":"%s","original_amount":%s,"amount":%s,"refunded_amount":%s,\
            "record_status":%s,"is_captured":%s,"cardholder":{"name":"A Customer"}}\
            """.formatted(
                        payment.id(),
                        MERCHANT_ID,
                        payment.currency(),
                        payment.captured() / CENTS_PER_DOLLAR,
                        (payment.captured() - refunded) / CENTS_PER_DOLLAR,
                        refunded / CENTS_PER_DOLLAR,
                        recordStatus(payment, refunded),
                        isCaptured(payment.id()));
    }

    private int recordStatus(Payment payment, long refunded) {
        if (refunded == 0) {
            return isCaptured(payment.id()) ? 1 : 0;
        }
        return refunded < payment.captured() ? 2 : 3;
    }

    private static Reply error(int status, String message) {
        return new Reply(200, "{\"status\":%s,\"msg\":\"%s\"}".formatted(status, message));
    }
}
