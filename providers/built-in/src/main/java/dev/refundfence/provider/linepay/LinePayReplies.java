package dev.refundfence.provider.linepay;

import dev.refundfence.provider.HttpResult.Replied;
import dev.refundfence.provider.Json;
import dev.refundfence.provider.ProviderGateway.ProviderResult;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.Declined;
import dev.refundfence.provider.ProviderOutcome.NotSent;
import dev.refundfence.provider.ProviderOutcome.Pending;
import dev.refundfence.provider.ProviderOutcome.Unknown;
import dev.refundfence.provider.Reply;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.provider.StopReason;
import java.util.regex.Pattern;

/**
 * Maps LINE Pay's return codes to outcomes. LINE Pay always answers with HTTP status 200, so a reply with another
 * status comes from somebody else, such as a proxy.
 */
final class LinePayReplies {

    static final String SUCCESS = "0000";

    private static final Pattern TRANSACTION_ID = Pattern.compile("[1-9][0-9]{18}");
    private static final Pattern CODE = Pattern.compile("[0-9]{4}");
    private static final String UNREADABLE_CODE =
            Unknown.unreadable("returnCode").why();

    private LinePayReplies() {}

    static boolean isTransactionId(String text) {
        return TRANSACTION_ID.matcher(text).matches();
    }

    /** The body's four-digit {@code returnCode}; empty if it is missing or malformed. */
    static String returnCode(Json body) {
        String code = body.scalar("returnCode");
        return CODE.matcher(code).matches() ? code : "";
    }

    static ProviderResult sendResult(Replied reply) {
        Json body = Json.parse(reply.body());
        String evidence = body.extract("returnCode", "info.refundTransactionId", "info.refundTransactionDate");
        String code = returnCode(body);
        if (reply.status() != 200 || code.isEmpty()) {
            String status = "http_" + reply.status();
            return new ProviderResult(
                    new Unknown(reply.status() == 200 ? UNREADABLE_CODE : status), new Reply(status, null, evidence));
        }
        ProviderOutcome outcome = code.equals(SUCCESS) ? acceptedOutcome(body) : errorOutcome(code);
        return new ProviderResult(outcome, new Reply(code, null, evidence, outcome.namedRefundId(), null))
                .withReason(code.equals(SUCCESS) ? "" : body.string("returnMessage"));
    }

    /** Why a refund cannot be sent, when the query for its payment returns this code instead of {@link #SUCCESS}. */
    static NotSent readFailure(String code) {
        if (code.equals("1150")) {
            return new NotSent(
                    StopReason.PAYMENT_NOT_FOUND,
                    "LINE Pay does not know the payment; its id is wrong, or it is another channel's",
                    null);
        }
        return errorOutcome(code) instanceof NotSent credentials
                ? credentials
                : new NotSent("the payment could not be read: " + (code.isEmpty() ? UNREADABLE_CODE : "code_" + code));
    }

    // The reply names no amount, so the refund stays pending until a query for the payment lists it with the amount
    // that we sent.
    private static ProviderOutcome acceptedOutcome(Json body) {
        String id = body.scalar("info", "refundTransactionId");
        return isTransactionId(id)
                ? new Pending(id, "LINE Pay has accepted it, and its amount is not confirmed yet")
                : Unknown.unreadable("refundTransactionId");
    }

    private static ProviderOutcome errorOutcome(String code) {
        return switch (code) {
            case "1124", "1150", "1155", "1163" -> new Declined(code);
            case "1101", "1102", "1105" -> new Declined(code, ReviewReason.REFUSED_FOR_NOW, false);
            // Too little is left to refund, the payment is already refunded, or its state forbids a refund. Querying
            // the payment again may show an earlier refund as the cause.
            case "1164", "1165", "1179" -> new Declined(code, ReviewReason.REFUSAL_UNCLEAR, false);
            case "2042" -> new Declined(code, ReviewReason.INSUFFICIENT_BALANCE, false);
            case "1104", "1106" -> new NotSent(StopReason.CREDENTIALS_REFUSED);
            default -> new Unknown("code_" + code);
        };
    }
}
