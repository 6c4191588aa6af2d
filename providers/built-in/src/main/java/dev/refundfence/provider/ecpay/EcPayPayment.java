package dev.refundfence.provider.ecpay;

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
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Parses ECPay's reply to a query for a card payment. Each row of the reply's {@code close_data} is a capture if its amount is positive,
 * and one or several refunds if it is negative.
 */
final class EcPayPayment {

    private enum State {
        AUTHORISED,
        IN_PROGRESS,
        COMPLETED,
        BEING_CANCELLED,
        /** The capture or refund in this row was withdrawn. After a withdrawn capture the payment is still authorised. */
        WITHDRAWN,
        CANCELLED_OR_DECLINED
    }

    /** ECPay's statuses for "the bank is taking the money back" and "the bank has taken it back". */
    private static final Set<String> CHARGEBACK_STATUSES = Set.of("銀行追回中", "銀行已追回");

    // ECPay's statuses for a failed batch and for "unclear" are left out on purpose. They do not say whether money
    // moved, so parsing such a payment throws.
    private static final Map<String, State> STATE_BY_STATUS_TEXT = Map.of(
            "已授權", State.AUTHORISED,
            "要關帳", State.IN_PROGRESS,
            "關帳中", State.IN_PROGRESS,
            "已關帳", State.COMPLETED,
            "要取消", State.BEING_CANCELLED,
            "取消中", State.BEING_CANCELLED,
            "操作取消", State.WITHDRAWN,
            "已取消", State.CANCELLED_OR_DECLINED,
            "未授權", State.CANCELLED_OR_DECLINED,
            "銀行拒絕", State.CANCELLED_OR_DECLINED);

    /** A row of {@code close_data}, with ECPay's text for its status. The amount in minor units is positive for a refund too. */
    private record Row(String statusText, State state, long minor) {

        boolean isCompleted() {
            return state == State.COMPLETED;
        }

        boolean isPending() {
            return state == State.IN_PROGRESS || state == State.BEING_CANCELLED;
        }
    }

    private EcPayPayment() {}

    /** Reads the {@code RtnValue} object of ECPay's reply. */
    static PaymentRead.Described parse(EcPayTrade trade, Json payment) throws PaymentReadException {
        requireReadable(payment.scalar("TradeID").replaceFirst("^0+", "").equals(trade.gwsr()), "TradeID");
        Money authorised = requireField(WholeDollars.parse(payment.scalar("amount")), "amount");
        List<Row> captures = parseRows(payment, false);
        List<Row> refunds = parseRows(payment, true);
        State overall = parseState(payment.string("status"));
        // Reject a captured payment that has no capture row: its refund rows may be missing too, and it would look
        // unrefunded.
        requireReadable(!captures.isEmpty() || (refunds.isEmpty() && overall != State.COMPLETED), "close_data");
        Capture capture =
                captureStatus(captures.isEmpty() ? overall : captures.getLast().state(), overall);
        long amount = capture == Capture.DONE
                ? captures.stream()
                        .filter(Row::isCompleted)
                        .mapToLong(Row::minor)
                        .sum()
                : authorised.minor();
        long refunded = refunds.stream()
                .filter(row -> row.isCompleted() || row.isPending())
                .mapToLong(Row::minor)
                .sum();
        requireReadable(amount > 0 && amount <= authorised.minor() && refunded <= amount, "close_data.amount");
        // A payment that is cancelled as a whole, yet captured and not fully refunded, contradicts itself.
        requireReadable(
                overall != State.CANCELLED_OR_DECLINED || capture != Capture.DONE || refunded == amount, "status");
        String evidence = Json.EMPTY
                .with("TradeID", trade.gwsr())
                .with("amount", WholeDollars.toDollars(authorised))
                .with("status", payment.string("status"))
                .with("captures", sumsByStatusJson(captures))
                .with("refunds", sumsByStatusJson(refunds))
                .toJson();
        return new PaymentRead.Described(
                new Money(amount, WholeDollars.TWD),
                new RefundedTotal(capture, refunded, refunds.stream().anyMatch(Row::isPending), Map.of(), evidence));
    }

    private static List<Row> parseRows(Json payment, boolean wantsRefunds) throws PaymentReadException {
        List<Row> rows = new ArrayList<>();
        if (!payment.has("close_data")) {
            return rows;
        }
        for (Json row : requireField(payment.items("close_data"), "close_data")) {
            String dollars = row.scalar("amount");
            boolean isNegative = dollars.startsWith("-");
            Money amount =
                    requireField(WholeDollars.parse(isNegative ? dollars.substring(1) : dollars), "close_data.amount");
            State state = parseState(row.string("status"));
            requireReadable(state != State.AUTHORISED, "close_data.status");
            if (isNegative == wantsRefunds && amount.minor() > 0) {
                rows.add(new Row(row.string("status"), state, amount.minor()));
            }
        }
        return rows;
    }

    private static State parseState(String word) throws PaymentReadException {
        if (CHARGEBACK_STATUSES.contains(word)) {
            throw new PaymentReadException(
                    new NotSent(StopReason.DISPUTED, "ECPay shows a chargeback of the payment (" + word + ")", null));
        }
        return requireField(STATE_BY_STATUS_TEXT.get(word), "status");
    }

    private static Capture captureStatus(State lastCapture, State overall) {
        return switch (lastCapture) {
            case COMPLETED -> Capture.DONE;
            case BEING_CANCELLED, CANCELLED_OR_DECLINED -> Capture.ENDED;
            case AUTHORISED, IN_PROGRESS, WITHDRAWN ->
                overall == State.CANCELLED_OR_DECLINED ? Capture.ENDED : Capture.AWAITED;
        };
    }

    /** The rows' dollars summed by status, as JSON. We store this instead of ECPay's reply, whose rows may be many. */
    private static Json sumsByStatusJson(List<Row> rows) {
        Map<String, Long> minor = new TreeMap<>();
        rows.forEach(row -> minor.merge(row.statusText(), row.minor(), Long::sum));
        Json sums = Json.EMPTY;
        for (Map.Entry<String, Long> sum : minor.entrySet()) {
            sums = sums.with(sum.getKey(), WholeDollars.toDollars(new Money(sum.getValue(), WholeDollars.TWD)));
        }
        return sums;
    }
}
