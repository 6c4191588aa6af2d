package dev.refundfence.provider.tappay;

import dev.refundfence.core.Money;
import dev.refundfence.provider.HttpResult.Replied;
import dev.refundfence.provider.Json;
import dev.refundfence.provider.ProviderGateway.ProviderResult;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.Declined;
import dev.refundfence.provider.ProviderOutcome.Mismatch;
import dev.refundfence.provider.ProviderOutcome.NotSent;
import dev.refundfence.provider.ProviderOutcome.Succeeded;
import dev.refundfence.provider.ProviderOutcome.Unknown;
import dev.refundfence.provider.Reply;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.provider.SendRequest;
import dev.refundfence.provider.StopReason;
import dev.refundfence.provider.WholeDollars;
import java.util.regex.Pattern;

/** Maps the {@code status} codes in TapPay's replies to outcomes. Unless the HTTP status is 200, a refund's outcome is unknown. */
final class TapPayReplies {

    static final NotSent PAYMENT_NOT_FOUND = new NotSent(
            StopReason.PAYMENT_NOT_FOUND,
            "TapPay does not show the payment; its id is wrong, it is too old, or it is another merchant's",
            null);

    private static final Pattern CODE = Pattern.compile("-?[0-9]{1,6}");
    private static final Pattern REFUND_ID = Pattern.compile("[A-Za-z0-9_-]{1,50}");
    private static final String UNREADABLE_CODE = Unknown.unreadable("status").why();

    private TapPayReplies() {}

    /** TapPay's own code in the body's field {@code status}, not the HTTP status; empty if it is missing or malformed. */
    static String statusCode(Json body) {
        String code = body.scalar("status");
        return CODE.matcher(code).matches() ? code : "";
    }

    static ProviderResult sendResult(SendRequest send, Replied reply) {
        Json body = Json.parse(reply.body());
        String evidence =
                body.extract("status", "refund_id", "refund_amount", "currency", "is_captured", "bank_result_code");
        String code = statusCode(body);
        if (reply.status() != 200 || code.isEmpty()) {
            String status = "http_" + reply.status();
            return new ProviderResult(
                    new Unknown(reply.status() == 200 ? UNREADABLE_CODE : status), new Reply(status, null, evidence));
        }
        // Success is decided by status 0 and not by the presence of a refund_id, which TapPay also puts into some
        // refusals.
        return code.equals("0")
                ? acceptedResult(send, body, evidence)
                : new ProviderResult(errorOutcome(code), new Reply(code, null, evidence))
                        .withReason(body.string("msg") + " " + body.string("bank_result_msg"));
    }

    /** Why a refund cannot be sent, when the query for its payment returns this error code. */
    static NotSent readFailure(String code) {
        ProviderOutcome meaning = errorOutcome(code);
        if (meaning instanceof Declined declined && declined.reviewReason() == null) {
            return PAYMENT_NOT_FOUND;
        }
        return meaning instanceof NotSent credentials
                ? credentials
                : new NotSent("the payment could not be read: " + (code.isEmpty() ? UNREADABLE_CODE : "code_" + code));
    }

    private static ProviderResult acceptedResult(SendRequest send, Json body, String evidence) {
        String id = body.string("refund_id");
        Money amount = WholeDollars.parse(body.scalar("refund_amount"));
        // The reply may lack a currency. TWD is then assumed, because before sending we queried the payment and checked
        // that it is in TWD.
        String currency = body.has("currency") ? body.string("currency") : WholeDollars.TWD;
        if (!REFUND_ID.matcher(id).matches() || amount == null || !Money.isCurrency(currency)) {
            String field = amount == null ? "refund_amount" : Money.isCurrency(currency) ? "refund_id" : "currency";
            return new ProviderResult(Unknown.unreadable(field), new Reply("0", null, evidence));
        }
        if (!currency.equals(WholeDollars.TWD)) {
            return new ProviderResult(
                    new Mismatch("currency " + currency + " (" + id + ")"), new Reply("0", null, evidence, id, null));
        }
        var reply = new Reply("0", amount, evidence, id, null);
        if (body.has("rec_trade_id") && !body.string("rec_trade_id").equals(send.providerPaymentId())) {
            return new ProviderResult(new Mismatch("another payment (" + id + ")"), reply);
        }
        return amount.equals(send.amount())
                ? new ProviderResult(new Succeeded(id), reply)
                : new ProviderResult(new Mismatch("amount " + amount + " (" + id + ")"), reply);
    }

    private static ProviderOutcome errorOutcome(String code) {
        return switch (code) {
            case "4002", "11000" -> new Declined(code);
            case "92", "10010", "10024", "10050", "10051" -> new Declined(code, ReviewReason.REFUSAL_UNCLEAR, false);
            case "4", "80", "81", "84" -> new NotSent(StopReason.CREDENTIALS_REFUSED);
            default -> new Unknown("code_" + code);
        };
    }
}
