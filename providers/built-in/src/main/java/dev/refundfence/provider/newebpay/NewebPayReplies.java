package dev.refundfence.provider.newebpay;

import static dev.refundfence.provider.PaymentReadException.requireReadable;

import dev.refundfence.core.Money;
import dev.refundfence.provider.HttpResult;
import dev.refundfence.provider.Json;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.PaymentReadException;
import dev.refundfence.provider.ProviderGateway.ProviderResult;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.Declined;
import dev.refundfence.provider.ProviderOutcome.Mismatch;
import dev.refundfence.provider.ProviderOutcome.NotSent;
import dev.refundfence.provider.ProviderOutcome.Pending;
import dev.refundfence.provider.ProviderOutcome.Unknown;
import dev.refundfence.provider.Reply;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.provider.StopReason;
import dev.refundfence.provider.WholeDollars;
import java.time.Duration;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Maps NewebPay's replies to outcomes. {@code docs/providers/newebpay.md} says what each code means. */
final class NewebPayReplies {

    private static final String SUCCESS = "SUCCESS";
    private static final Pattern CODE = Pattern.compile("SUCCESS|[A-Z]{0,4}[0-9]{3,6}");

    private NewebPayReplies() {}

    static ProviderResult sendResult(NewebPayTrade trade, Money requested, HttpResult http) {
        return ProviderResult.fromHttp(http, reply -> {
            Json body = Json.parse(reply.body());
            String code = body.string("Status");
            if (reply.status() != 200 || !CODE.matcher(code).matches()) {
                String word = "http_" + reply.status();
                return new ProviderResult(
                        reply.status() == 200 ? Unknown.unreadable("Status") : new Unknown(word),
                        new Reply(word, null, "{}"));
            }
            Json result = body.object("Result");
            String evidence = body.extract("Status", "Result.Amt", "Result.MerchantOrderNo", "Result.TradeNo");
            if (code.equals(SUCCESS)) {
                Money amount = WholeDollars.parse(result.scalar("Amt"));
                return new ProviderResult(
                        acceptedOutcome(trade, result, requested, amount), new Reply(code, amount, evidence));
            }
            return new ProviderResult(
                            trade.isContradictedBy(result)
                                    ? new Unknown("reply_about_another_payment")
                                    : sendErrorOutcome(code),
                            new Reply(code, null, evidence))
                    .withReason(body.string("Message"));
        });
    }

    static PaymentRead paymentQueryResult(NewebPayTrade trade, NewebPayKeys keys, HttpResult http) {
        try {
            Json body = Json.parse(PaymentReadException.requireOkBody(http, reply -> null));
            String code = body.string("Status");
            requireReadable(CODE.matcher(code).matches(), "Status");
            return code.equals(SUCCESS)
                    ? NewebPayPayment.parse(trade, keys, body.object("Result"))
                    : new PaymentRead.NoAnswer(queryFailure(code));
        } catch (PaymentReadException unread) {
            return new PaymentRead.NoAnswer(unread.notSent());
        }
    }

    private static ProviderOutcome acceptedOutcome(
            NewebPayTrade trade, Json result, Money requested, @Nullable Money amount) {
        if (trade.isContradictedBy(result)) {
            return new Mismatch("another payment");
        }
        if (amount == null || !trade.isFullyIdentifiedIn(result)) {
            return Unknown.unreadable(amount == null ? "Amt" : "MerchantOrderNo or TradeNo");
        }
        return amount.equals(requested)
                ? new Pending(null, "queued for NewebPay's next batch")
                : new Mismatch("amount " + amount);
    }

    // The code TRA10045 maps to Unknown on purpose: NewebPay uses it both for a refund that is under way, perhaps the
    // one that we sent, and for a refund that has failed.
    private static ProviderOutcome sendErrorOutcome(String code) {
        NotSent accountFailure = credentialsOrLockOutFailure(code);
        if (accountFailure != null) {
            return accountFailure;
        }
        return switch (code) {
            case "TRA10021", "TRA20002", "TRA10029", "TRA10050", "TRA10058", "TRA10675" -> new Declined(code);
            case "TRA20028" -> new Declined(code, ReviewReason.INSUFFICIENT_BALANCE, false);
            // The payment's state forbids a refund, another refund exists, or too little is left to refund. Querying
            // the payment again may show the cause.
            case "TRA10035",
                    "TRA10047",
                    "TRA10048",
                    "TRA20011",
                    "TRA10049",
                    "TRA20027",
                    "TRA10028",
                    "TRA10036",
                    "TRA10039" -> new Declined(code, ReviewReason.REFUSAL_UNCLEAR, false);
            // Causes that a person can fix before a retry: the state of NewebPay's payout to the shop, a suspended
            // shop, or a clock that differs from NewebPay's.
            case "TRA10046", "TRA10077", "TRA10012", "TRA10013", "ACC10005", "TRA40014", "MEM40014" ->
                new Declined(code, ReviewReason.REFUSED_FOR_NOW, false);
            default -> new Unknown("code_" + code);
        };
    }

    private static NotSent queryFailure(String code) {
        NotSent accountFailure = credentialsOrLockOutFailure(code);
        if (accountFailure != null) {
            return accountFailure;
        }
        return switch (code) {
            case "TRA10021", "TRA20002", "TRA10050" ->
                new NotSent(
                        StopReason.PAYMENT_NOT_FOUND,
                        "NewebPay knows no payment with this order number and amount in this shop (" + code + ")",
                        null);
            case "TRA40014", "MEM40014" -> new NotSent("this machine's clock differs from NewebPay's (" + code + ")");
            default -> new NotSent("the payment could not be read: " + code);
        };
    }

    private static @Nullable NotSent credentialsOrLockOutFailure(String code) {
        return switch (code) {
            case "TRA10008", "TRA10054" -> new NotSent(StopReason.CREDENTIALS_REFUSED);
            case "TRA10702" -> lockedOut("refunds", code, Duration.ofHours(1));
            case "TRA11002" -> lockedOut("failures", code, Duration.ofHours(4));
            case "TRA10071" -> lockedOut("queries for unknown orders", code, Duration.ofHours(4));
            default -> null;
        };
    }

    private static NotSent lockedOut(String what, String code, Duration length) {
        return new NotSent(
                StopReason.LOCKED_OUT,
                "NewebPay has locked the shop out after too many " + what + " (" + code + ")",
                length);
    }
}
