package dev.refundfence.provider.ecpay;

import static dev.refundfence.provider.PaymentReadException.require;
import static dev.refundfence.provider.PaymentReadException.required;

import dev.refundfence.provider.HttpResult;
import dev.refundfence.provider.HttpResult.Replied;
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
import dev.refundfence.provider.ProviderSettings;
import dev.refundfence.provider.Reply;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.provider.StopReason;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Maps ECPay's replies to outcomes. It publishes no table of a refund's codes, so no refusal is final. */
final class EcPayReplies {

    private static final Duration LOCK_OUT = Duration.ofMinutes(30);
    private static final String WRONG_CHECK_MAC_VALUE = "10200073";
    private static final Unknown UNREADABLE = new Unknown("unreadable_answer");

    /** A code such as {@code error_amount_R} in {@code RtnMsg}, which is otherwise free text. */
    private static final Pattern CAUSE = Pattern.compile("error_[A-Za-z_]{1,30}");

    private EcPayReplies() {}

    static ProviderResult sendResult(String merchantId, EcPayTrade trade, HttpResult http) {
        return ProviderResult.fromHttp(http, reply -> {
            if (reply.status() != 200) {
                String word = "http_" + reply.status();
                // A 403 is ECPay's lock-out, but has no content that proves it. A proxy may have written it after the
                // refund was made, so the outcome is unknown.
                return new ProviderResult(
                        new Unknown(word),
                        new Reply(word, null, "{}"),
                        List.of(),
                        reply.status() == 403 ? LOCK_OUT : null);
            }
            Map<String, String> fields = EcPayForm.fields(reply.body());
            String code = fields.getOrDefault("RtnCode", "");
            return code.matches("-?[0-9]{1,10}")
                    ? new ProviderResult(
                                    outcome(code, fields, merchantId, trade), new Reply(code, null, evidence(fields)))
                            .withReason(code.equals("1") ? "" : fields.getOrDefault("RtnMsg", ""))
                    : new ProviderResult(UNREADABLE, new Reply("http_200", null, "{}"));
        });
    }

    static PaymentRead readResult(EcPayTrade trade, HttpResult http) {
        try {
            String text = PaymentReadException.requireOkBody(http, EcPayReplies::lockOut);
            Json body = Json.parse(text);
            NotSent refusal =
                    WRONG_CHECK_MAC_VALUE.equals(EcPayForm.fields(text).get("RtnCode"))
                            ? new NotSent(StopReason.CREDENTIALS_REFUSED)
                            : refusal(body.string("RtnMsg"));
            if (refusal != null) {
                return new PaymentRead.NoAnswer(refusal);
            }
            require(body.has("RtnMsg") && body.scalar("RtnMsg").isEmpty());
            return EcPayPayment.parse(trade, body.object("RtnValue"));
        } catch (PaymentReadException unread) {
            return new PaymentRead.NoAnswer(unread.notSent());
        }
    }

    /** The signed fields of ECPay's record of an order, in the order of their names. */
    static String signedOrder(ProviderSettings settings, HttpResult http) throws PaymentReadException {
        String text = PaymentReadException.requireOkBody(http, EcPayReplies::lockOut);
        // A reply with an ItemName is no refusal. A customer could write the refusal's code into that field, and so
        // pause every send.
        if (!text.contains("ItemName=")
                && WRONG_CHECK_MAC_VALUE.equals(EcPayForm.fields(text).get("RtnCode"))) {
            throw new PaymentReadException(new NotSent(StopReason.CREDENTIALS_REFUSED));
        }
        return required(EcPayForm.signedText(text, settings.get("hash-key"), settings.get("hash-iv")));
    }

    private static ProviderOutcome outcome(
            String code, Map<String, String> fields, String merchantId, EcPayTrade trade) {
        String order = fields.getOrDefault("MerchantTradeNo", "");
        String number = fields.getOrDefault("TradeNo", "");
        boolean isOfAnother = differs(order, trade.merchantTradeNo())
                || differs(number, trade.tradeNo())
                || differs(fields.getOrDefault("MerchantID", ""), merchantId);
        if (isOfAnother) {
            return code.equals("1") ? new Mismatch("another payment") : new Unknown("reply_about_another_payment");
        }
        return switch (code) {
            case "1" ->
                order.isEmpty() || number.isEmpty() ? UNREADABLE : new Pending(null, "queued for ECPay's next batch");
            // This code says only that an update has failed, and not whether money moved. Only the cause error_amount_R
            // makes it a refusal.
            case "10000002" ->
                cause(fields).equals("error_amount_R")
                        ? new Declined(code, ReviewReason.REFUSAL_UNCLEAR, false)
                        : new Unknown("code_" + code);
            case "10100027" -> new Declined(code, ReviewReason.INSUFFICIENT_BALANCE, false);
            case WRONG_CHECK_MAC_VALUE -> new NotSent(StopReason.CREDENTIALS_REFUSED);
            default -> new Unknown("code_" + code);
        };
    }

    private static boolean differs(String named, String ours) {
        return !named.isEmpty() && !named.equals(ours);
    }

    private static String cause(Map<String, String> fields) {
        Matcher cause = CAUSE.matcher(fields.getOrDefault("RtnMsg", ""));
        return cause.find() ? cause.group() : "";
    }

    private static String evidence(Map<String, String> fields) {
        var kept = new StringJoiner(",", "{", "}");
        for (String name : List.of("RtnCode", "RtnMsg", "MerchantTradeNo", "TradeNo")) {
            String value = name.equals("RtnMsg") ? cause(fields) : fields.getOrDefault(name, "");
            if (value.matches("[\\w-]{1,40}")) {
                kept.add(Json.quoted(name) + ":" + Json.quoted(value));
            }
        }
        return kept.toString();
    }

    static @Nullable NotSent lockOut(Replied reply) {
        return reply.status() == 403
                ? new NotSent(
                        StopReason.LOCKED_OUT, "ECPay answers 403, as it does after calls that came too fast", LOCK_OUT)
                : null;
    }

    private static @Nullable NotSent refusal(String message) {
        return switch (message) {
            case "error_Stop" ->
                new NotSent(
                        StopReason.CREDENTIALS_REFUSED,
                        "ECPay does not know the merchant-id, or the merchant's contract has ended",
                        null);
            case "error_nopay" ->
                new NotSent(
                        StopReason.PAYMENT_NOT_FOUND,
                        "ECPay does not know the payment; its gwsr is wrong, or it is another merchant's",
                        null);
            case "error" ->
                new NotSent("ECPay has refused the read without a cause; check credit-check-code, hash-key, hash-iv"
                        + " and the payment's registered amount");
            default -> null;
        };
    }
}
