package dev.refundfence.provider.tappay;

import static dev.refundfence.provider.PaymentReadException.requireField;
import static dev.refundfence.provider.PaymentReadException.requireReadable;

import dev.refundfence.core.Money;
import dev.refundfence.provider.Capture;
import dev.refundfence.provider.Json;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.PaymentReadException;
import dev.refundfence.provider.ProviderOutcome.NotSent;
import dev.refundfence.provider.RefundedTotal;
import dev.refundfence.provider.StopReason;
import dev.refundfence.provider.WholeDollars;
import java.util.List;
import java.util.Map;

/** Reads TapPay's record of one payment. */
final class TapPayPayment {

    private TapPayPayment() {}

    static PaymentRead.Described parse(String id, String merchant, Json body) throws PaymentReadException {
        Json trade = extractTradeRecord(id, merchant, body);
        Money paid = amount(trade, "original_amount");
        long refunded = amount(trade, "refunded_amount").minor();
        long left = amount(trade, "amount").minor();
        if (refunded + left != paid.minor()) {
            throw PaymentReadException.totalsDisagree("TapPay shows %s as refunded and %s as left of %s"
                    .formatted(new Money(refunded, WholeDollars.TWD), new Money(left, WholeDollars.TWD), paid));
        }
        String evidence = trade.extract(
                "rec_trade_id",
                "record_status",
                "is_captured",
                "currency",
                "original_amount",
                "refunded_amount",
                "amount");
        return new PaymentRead.Described(
                paid, new RefundedTotal(captureStatus(trade, refunded, left), refunded, false, Map.of(), evidence));
    }

    private static Json extractTradeRecord(String id, String merchant, Json body) throws PaymentReadException {
        String code = TapPayReplies.statusCode(body);
        // Status 2 is a success too: it marks the last page of a list.
        if (!code.equals("0") && !code.equals("2")) {
            throw new PaymentReadException(TapPayReplies.readFailure(code));
        }
        List<Json> found = requireField(body.items("trade_records"), "trade_records");
        if (found.isEmpty()) {
            throw new PaymentReadException(TapPayReplies.PAYMENT_NOT_FOUND);
        }
        Json trade = found.getFirst();
        requireReadable(found.size() == 1 && trade.string("rec_trade_id").equals(id), "rec_trade_id");
        // The API key (TapPay's "partner key") can query the payments of several merchants, so check that this one is
        // our merchant's.
        if (trade.has("merchant_id") && !trade.scalar("merchant_id").equals(merchant)) {
            throw new PaymentReadException(new NotSent(
                    StopReason.PAYMENT_NOT_FOUND,
                    "TapPay shows the payment under another merchant-id than this account's",
                    null));
        }
        String currency = trade.string("currency");
        requireReadable(Money.isCurrency(currency), "currency");
        if (!currency.equals(WholeDollars.TWD)) {
            throw new PaymentReadException(
                    new NotSent(StopReason.PAYMENT_CURRENCY_DIFFERS, "TapPay took the payment in " + currency, null));
        }
        return trade;
    }

    private static Money amount(Json trade, String field) throws PaymentReadException {
        return requireField(WholeDollars.parse(trade.scalar(field)), field);
    }

    private static Capture captureStatus(Json trade, long refunded, long left) throws PaymentReadException {
        return switch (trade.scalar("record_status")) {
            case "0" -> Capture.AWAITED;
            case "1", "2" ->
                switch (trade.scalar("is_captured")) {
                    case "true" -> Capture.DONE;
                    case "false" -> Capture.AWAITED;
                    default -> throw PaymentReadException.unreadable("is_captured");
                };
            // Status 3 is "wholly refunded". It is taken as captured even if is_captured is false: that flag stays
            // false after a refund before the capture, and no capture will come.
            case "3" -> requireField(refunded > 0 && left == 0 ? Capture.DONE : null, "record_status");
            case "-1", "4", "5" -> Capture.ENDED;
            default -> throw PaymentReadException.unreadable("record_status");
        };
    }
}
