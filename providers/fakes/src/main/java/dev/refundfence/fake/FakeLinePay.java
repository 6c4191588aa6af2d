package dev.refundfence.fake;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A fake of LINE Pay. It has no idempotency keys, so every valid request is a new refund. A request without an amount
 * refunds all that is left. Its ids are JSON numbers too large for a double, and its HTTP status is always 200.
 */
public final class FakeLinePay extends FakeProviderWithoutKeys {

    private static final String CHANNEL_ID = "1650000001";
    private static final String CHANNEL_SECRET = "ourFakeChannelSecretOfLinePay001";
    private static final long FIRST_PAYMENT_ID = 2_026_010_100_000_000_000L;
    private static final long FIRST_REFUND_ID = 2_026_010_200_000_000_001L;
    private static final long ALL_THAT_IS_LEFT = -1;

    public FakeLinePay() throws IOException {
        super(false);
        startServer();
    }

    @Override
    public Map<String, String> settings() {
        return Map.of("account", CHANNEL_ID + "/test", "channel-id", CHANNEL_ID, "channel-secret", CHANNEL_SECRET);
    }

    @Override
    public String paymentId(long number) {
        return Long.toString(FIRST_PAYMENT_ID + number);
    }

    @Override
    String refundId(int number) {
        return Long.toString(FIRST_REFUND_ID + number);
    }

    @Override
    boolean isAuthenticated(Request request) {
        String nonce = request.header("x-line-authorization-nonce");
        String content = request.isPost() ? request.body() : "transactionId=" + transactionId(request);
        return !violates(ContractViolation.REFUSES_CREDENTIALS)
                && !nonce.isEmpty()
                && request.header("x-line-channelid").equals(CHANNEL_ID)
                && request.header("x-line-authorization").equals(signature(request.path() + content + nonce));
    }

    @Override
    @Nullable
    RefundRequest parseRefundRequest(Request request) {
        if (!request.isPost() || !request.path().matches("/v4/payments/[^/]+/refund")) {
            return null;
        }
        JsonNode dollars = request.json().path("refundAmount");
        long amount = dollars.isInt() && dollars.intValue() > 0 ? dollars.intValue() * CENTS_PER_DOLLAR : 0;
        return new RefundRequest(
                request.pathSegment(3), "", dollars.isMissingNode() ? ALL_THAT_IS_LEFT : amount, "", Map.of());
    }

    @Override
    Reply refundOrRefuse(RefundRequest send) {
        if (!payments.containsKey(send.payment())) {
            return error(CommonError.NOT_FOUND);
        }
        if (send.amount() == 0) {
            return error("1124", "The amount is not valid.");
        }
        if (!isCaptured(send.payment())) {
            return error("1179", "The payment is not captured.");
        }
        long left = refundableAmount(send.payment());
        if (left <= 0) {
            return error("1165", "The payment is already refunded.");
        }
        long amount = send.amount() == ALL_THAT_IS_LEFT ? left : send.amount();
        return amount > left
                ? error("1164", "The amount is more than is left.")
                : createRefund(new RefundRequest(send.payment(), "", amount, "", Map.of()));
    }

    @Override
    Reply successReply(Refund refund) {
        return success("{\"refundTransactionId\":%s,\"refundTransactionDate\":\"%s\"}"
                .formatted(refund.id(), refund.createdAt().truncatedTo(ChronoUnit.SECONDS)));
    }

    @Override
    Reply answerQuery(Request request) {
        Payment payment = request.path().equals("/v4/payments") ? payments.get(transactionId(request)) : null;
        if (payment == null) {
            return error(CommonError.NOT_FOUND);
        }
        List<String> shown = visibleRefunds(payment.id()).stream()
                .filter(this::isPaidOrPending)
                .map(refund -> refundJson(refund, payment))
                .toList();
        return success("""
            [{"transactionId":%s,"transactionType":"PAYMENT","productName":"Order","currency":"%s","payStatus":"%s",\
            "payInfo":[{"method":"CREDIT_CARD","amount":%s}]%s}]\
            """.formatted(
                        payment.id(),
                        payment.currency(),
                        isCaptured(payment.id()) ? "CAPTURE" : "AUTHORIZATION",
                        payment.captured() / CENTS_PER_DOLLAR,
                        shown.isEmpty() ? "" : ",\"refundList\":[" + String.join(",", shown) + "]"));
    }

    @Override
    Reply error(CommonError refusal) {
        return switch (refusal) {
            case UNAUTHENTICATED -> error("1106", "A header is not valid.");
            case KEY_IN_USE, KEY_OF_ANOTHER_REQUEST -> error("1198", "The same request is in progress.");
            case RATE_LIMITED, INTERNAL -> error("9000", "Something went wrong.");
            case NOT_FOUND -> error("1150", "There is no such transaction.");
        };
    }

    private static String transactionId(Request request) {
        return request.query().getOrDefault("transactionId", "");
    }

    private static String refundJson(Refund refund, Payment payment) {
        return "{\"refundTransactionId\":%s,\"transactionType\":\"%s\",\"refundAmount\":-%s,\"refundTransactionDate\":\"%s\"}"
                .formatted(
                        refund.id(),
                        refund.amount() == payment.captured() ? "PAYMENT_REFUND" : "PARTIAL_REFUND",
                        refund.amount() / CENTS_PER_DOLLAR,
                        refund.createdAt().truncatedTo(ChronoUnit.SECONDS));
    }

    private static String signature(String afterSecret) {
        return Base64.getEncoder()
                .encodeToString(Crypto.hmacSha256(CHANNEL_SECRET.getBytes(UTF_8), CHANNEL_SECRET + afterSecret));
    }

    private static Reply success(String info) {
        return new Reply(200, "{\"returnCode\":\"0000\",\"returnMessage\":\"Success.\",\"info\":" + info + "}");
    }

    private static Reply error(String code, String message) {
        return new Reply(200, "{\"returnCode\":\"%s\",\"returnMessage\":\"%s\"}".formatted(code, message));
    }
}
