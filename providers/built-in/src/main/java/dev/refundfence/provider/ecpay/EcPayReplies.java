package dev.refundfence.provider.ecpay;

import static dev.refundfence.provider.PaymentReadException.requireField;
import static dev.refundfence.provider.PaymentReadException.requireReadable;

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
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Maps ECPay's replies to outcomes. ECPay does not document its codes for refunds, so an operator reviews every declined refund. */
final class EcPayReplies {

    private static final Duration LOCK_OUT_DURATION = Duration.ofMinutes(30);
    private static final String WRONG_CHECK_MAC_VALUE = "10200073";

    /** A code such as {@code error_amount_R} in {@code RtnMsg}, which is otherwise free text. */
    private static final Pattern CAUSE_CODE = Pattern.compile("error_[A-Za-z_]{1,30}");

    private EcPayReplies() {}

    static ProviderResult sendResult(String merchantId, EcPayTrade trade, HttpResult http) {
        return ProviderResult.fromHttp(http, reply -> {
            if (reply.status() != 200) {
                String word = "http_" + reply.status();
                // ECPay answers 403 when it has locked us out for calling too often, so we pause our calls. But a proxy
                // may have sent the 403 after ECPay made the refund, so the refund's outcome is unknown.
                return new ProviderResult(
                        new Unknown(word),
                        new Reply(word, null, "{}"),
                        List.of(),
                        reply.status() == 403 ? LOCK_OUT_DURATION : null);
            }
            Map<String, String> fields = EcPayForm.parse(reply.body());
            String code = fields.getOrDefault("RtnCode", "");
            return code.matches("-?[0-9]{1,10}")
                    ? new ProviderResult(
                                    outcome(code, fields, merchantId, trade),
                                    new Reply(code, null, evidenceJson(fields)))
                            .withReason(code.equals("1") ? "" : fields.getOrDefault("RtnMsg", ""))
                    : new ProviderResult(Unknown.unreadable("RtnCode"), new Reply("http_200", null, "{}"));
        });
    }

    static PaymentRead paymentQueryResult(EcPayTrade trade, HttpResult http) {
        try {
            String text = PaymentReadException.requireOkBody(http, EcPayReplies::notSentIfLockedOut);
            Json body = Json.parse(text);
            NotSent refusal = WRONG_CHECK_MAC_VALUE.equals(EcPayForm.parse(text).get("RtnCode"))
                    ? new NotSent(StopReason.CREDENTIALS_REFUSED)
                    : queryRefusal(body.string("RtnMsg"));
            if (refusal != null) {
                return new PaymentRead.NoAnswer(refusal);
            }
            requireReadable(body.has("RtnMsg") && body.scalar("RtnMsg").isEmpty(), "RtnMsg");
            return EcPayPayment.parse(trade, body.object("RtnValue"));
        } catch (PaymentReadException unread) {
            return new PaymentRead.NoAnswer(unread.notSent());
        }
    }

    /** The form text of ECPay's reply to an order query, sorted by field name. Throws unless the reply's signature is valid. */
    static String verifiedOrderText(ProviderSettings settings, HttpResult http) throws PaymentReadException {
        String text = PaymentReadException.requireOkBody(http, EcPayReplies::notSentIfLockedOut);
        // A reply with an ItemName describes an order, so do not look for the wrong-signature code in it. A customer
        // could write that code into the item's name, and we would pause all refunds as if our credentials were wrong.
        if (!text.contains("ItemName=")
                && WRONG_CHECK_MAC_VALUE.equals(EcPayForm.parse(text).get("RtnCode"))) {
            throw new PaymentReadException(new NotSent(StopReason.CREDENTIALS_REFUSED));
        }
        return requireField(
                EcPayForm.textIfSignatureValid(text, settings.get("hash-key"), settings.get("hash-iv")),
                "CheckMacValue");
    }

    private static ProviderOutcome outcome(
            String code, Map<String, String> fields, String merchantId, EcPayTrade trade) {
        String order = fields.getOrDefault("MerchantTradeNo", "");
        String number = fields.getOrDefault("TradeNo", "");
        boolean isAboutAnotherPayment = isPresentAndDiffers(order, trade.merchantTradeNo())
                || isPresentAndDiffers(number, trade.tradeNo())
                || isPresentAndDiffers(fields.getOrDefault("MerchantID", ""), merchantId);
        if (isAboutAnotherPayment) {
            return code.equals("1") ? new Mismatch("another payment") : new Unknown("reply_about_another_payment");
        }
        return switch (code) {
            case "1" ->
                order.isEmpty() || number.isEmpty()
                        ? Unknown.unreadable(order.isEmpty() ? "MerchantTradeNo" : "TradeNo")
                        : new Pending(null, "queued for ECPay's next batch");
            // 10000002 ("update failed") does not say whether money moved. We treat it as a refusal only if RtnMsg also
            // has error_amount_R.
            case "10000002" ->
                causeCode(fields).equals("error_amount_R")
                        ? new Declined(code, ReviewReason.REFUSAL_UNCLEAR, false)
                        : new Unknown("code_" + code);
            case "10100027" -> new Declined(code, ReviewReason.INSUFFICIENT_BALANCE, false);
            case WRONG_CHECK_MAC_VALUE -> new NotSent(StopReason.CREDENTIALS_REFUSED);
            default -> new Unknown("code_" + code);
        };
    }

    private static boolean isPresentAndDiffers(String named, String ours) {
        return !named.isEmpty() && !named.equals(ours);
    }

    private static String causeCode(Map<String, String> fields) {
        Matcher cause = CAUSE_CODE.matcher(fields.getOrDefault("RtnMsg", ""));
        return cause.find() ? cause.group() : "";
    }

    private static String evidenceJson(Map<String, String> fields) {
        Json kept = Json.EMPTY;
        for (String name : List.of("RtnCode", "RtnMsg", "MerchantTradeNo", "TradeNo")) {
            String value = name.equals("RtnMsg") ? causeCode(fields) : fields.getOrDefault(name, "");
            if (value.matches("[\\w-]{1,40}")) {
                kept = kept.with(name, value);
            }
        }
        return kept.toJson();
    }

    static @Nullable NotSent notSentIfLockedOut(Replied reply) {
        return reply.status() == 403
                ? new NotSent(
                        StopReason.LOCKED_OUT,
                        "ECPay answers 403, as it does after calls that came too fast",
                        LOCK_OUT_DURATION)
                : null;
    }

    private static @Nullable NotSent queryRefusal(String message) {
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
