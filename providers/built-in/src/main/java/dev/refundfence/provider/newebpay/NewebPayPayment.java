package dev.refundfence.provider.newebpay;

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
import java.util.Map;
import java.util.Set;

/**
 * Parses NewebPay's reply about a card payment: the state of its capture ({@code CloseStatus}), one state for all its refunds ({@code
 * BackStatus}), and the amount left to refund ({@code BackBalance}).
 */
final class NewebPayPayment {

    private static final String PAYMENT_TYPE_CARD = "CREDIT";
    private static final String STATUS_PAID = "1";
    private static final String STATUS_REFUNDED = "6";
    private static final Set<String> UNPAID_FAILED_OR_VOIDED_STATUSES = Set.of("0", "2", "3");

    private enum Progress {
        NONE,
        IN_PROGRESS,
        DONE
    }

    private static final Map<String, Progress> PROGRESS_BY_CODE =
            Map.of("0", Progress.NONE, "1", Progress.IN_PROGRESS, "2", Progress.IN_PROGRESS, "3", Progress.DONE);

    private NewebPayPayment() {}

    /** Reads the {@code Result} object of NewebPay's reply. */
    static PaymentRead.Described parse(NewebPayTrade trade, NewebPayKeys keys, Json result)
            throws PaymentReadException {
        Money amount = requireField(WholeDollars.parse(result.scalar("Amt")), "Amt");
        requireReadable(amount.minor() > 0, "Amt");
        requireReadable(trade.isFullyIdentifiedIn(result), "MerchantID, MerchantOrderNo or TradeNo");
        if (!keys.isValidCheckCode(result.string("CheckCode"), trade, WholeDollars.toDollars(amount))) {
            throw new PaymentReadException(new NotSent("the payment could not be read: its CheckCode is not valid"));
        }
        String type = result.string("PaymentType");
        if (!type.isEmpty() && !type.equals(PAYMENT_TYPE_CARD)) {
            throw unsupportedPaymentError("it was not paid by card, and only cards are refunded at NewebPay");
        }
        String evidence =
                result.extract("TradeNo", "Amt", "TradeStatus", "CloseStatus", "CloseAmt", "BackStatus", "BackBalance");
        if (UNPAID_FAILED_OR_VOIDED_STATUSES.contains(result.scalar("TradeStatus"))) {
            return new PaymentRead.Described(amount, new RefundedTotal(Capture.ENDED, 0, false, Map.of(), evidence));
        }
        requireReadable(type.equals(PAYMENT_TYPE_CARD), "PaymentType");
        return new PaymentRead.Described(amount, refundedTotal(result, amount, evidence));
    }

    private static RefundedTotal refundedTotal(Json result, Money amount, String evidence) throws PaymentReadException {
        Progress capturing = requireField(PROGRESS_BY_CODE.get(result.scalar("CloseStatus")), "CloseStatus");
        Progress refunding = requireField(PROGRESS_BY_CODE.get(result.scalar("BackStatus")), "BackStatus");
        String status = result.scalar("TradeStatus");
        requireReadable(
                status.equals(STATUS_PAID) || (status.equals(STATUS_REFUNDED) && refunding != Progress.NONE),
                "TradeStatus");
        Capture capture = capturing == Progress.DONE ? Capture.DONE : Capture.AWAITED;
        if (refunding == Progress.NONE) {
            if (capture == Capture.AWAITED) {
                return new RefundedTotal(capture, 0, false, Map.of(), evidence);
            }
            Money captured = WholeDollars.parse(result.scalar("CloseAmt"));
            if (captured != null && captured.minor() > 0 && captured.minor() < amount.minor()) {
                throw unsupportedPaymentError(
                        "only a part of it was captured, and only whole payments are refunded at NewebPay");
            }
        }
        Money left = requireField(WholeDollars.parse(result.scalar("BackBalance")), "BackBalance");
        long refunded = amount.minor() - left.minor();
        // The refunded amount must be zero if BackStatus shows no refund, and positive if it shows a finished one.
        // During a refund both are accepted, because we do not know when NewebPay lowers BackBalance.
        boolean agrees = switch (refunding) {
            case NONE -> refunded == 0;
            case IN_PROGRESS -> refunded >= 0;
            case DONE -> refunded > 0;
        };
        if (!agrees) {
            throw PaymentReadException.totalsDisagree(
                    "NewebPay shows %s as left of %s, which does not fit BackStatus %s"
                            .formatted(left, amount, result.scalar("BackStatus")));
        }
        return new RefundedTotal(capture, refunded, refunding == Progress.IN_PROGRESS, Map.of(), evidence);
    }

    private static PaymentReadException unsupportedPaymentError(String why) {
        return new PaymentReadException(new NotSent(StopReason.PAYMENT_UNSUPPORTED, why, null));
    }
}
