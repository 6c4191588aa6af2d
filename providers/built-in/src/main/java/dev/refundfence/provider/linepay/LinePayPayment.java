package dev.refundfence.provider.linepay;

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
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Parses LINE Pay's reply to a query for one payment. Amounts in a {@code long} are minor units. */
final class LinePayPayment {

    /** How many refunds are listed in the excerpt of the reply that we store as evidence. More would exceed its 1,000 characters. */
    private static final int MAX_REFUNDS_IN_EVIDENCE = 15;

    private LinePayPayment() {}

    static PaymentRead.Described parse(String id, Json body) throws PaymentReadException {
        Json payment = extractPayment(id, body);
        long paid = capturedMinor(payment);
        Map<String, Long> refunds = refundAmountsById(payment);
        long refunded = refunds.values().stream().mapToLong(Long::longValue).sum();
        requireReadable(refunded <= paid, "refundList.refundAmount");
        Capture capture = captureStatus(payment, !refunds.isEmpty());
        return new PaymentRead.Described(
                new Money(paid, WholeDollars.TWD),
                new RefundedTotal(capture, refunded, false, refunds, evidenceJson(payment, paid, refunded, refunds)));
    }

    private static Json extractPayment(String id, Json body) throws PaymentReadException {
        String code = LinePayReplies.returnCode(body);
        if (!code.equals(LinePayReplies.SUCCESS)) {
            throw new PaymentReadException(LinePayReplies.readFailure(code));
        }
        List<Json> found = requireField(body.items("info"), "info");
        requireReadable(found.size() == 1, "info");
        Json payment = found.getFirst();
        requireReadable(payment.scalar("transactionId").equals(id), "transactionId");
        // LINE Pay describes a refund like a payment, with a positive amount. Only a refund has an
        // originalTransactionId.
        if (LinePayReplies.isTransactionId(payment.scalar("originalTransactionId"))) {
            throw new PaymentReadException(new NotSent(
                    StopReason.PAYMENT_NOT_FOUND, "at LINE Pay this is the id of a refund, not of a payment", null));
        }
        requireReadable(
                !payment.has("transactionType")
                        || payment.string("transactionType").equals("PAYMENT"),
                "transactionType");
        String currency = payment.string("currency");
        requireReadable(Money.isCurrency(currency), "currency");
        if (!currency.equals(WholeDollars.TWD)) {
            throw new PaymentReadException(
                    new NotSent(StopReason.PAYMENT_CURRENCY_DIFFERS, "LINE Pay took the payment in " + currency, null));
        }
        return payment;
    }

    /**
     * The payment's amount: the sum of {@code payInfo}, whose parts may be a card and points. Some replies lack that,
     * and have only the order's {@code packages}.
     */
    private static long capturedMinor(Json payment) throws PaymentReadException {
        String parts = payment.has("payInfo") ? "payInfo" : "packages";
        long paid = 0;
        for (Json part : requireField(payment.items(parts), parts)) {
            paid += requireField(WholeDollars.parse(part.scalar("amount")), parts + ".amount")
                    .minor();
        }
        requireReadable(paid > 0 && paid <= Money.MAX_MINOR, parts + ".amount");
        return paid;
    }

    private static Map<String, Long> refundAmountsById(Json payment) throws PaymentReadException {
        Map<String, Long> refunds = new HashMap<>();
        // A payment without refunds has no refundList. A null list is not documented, so the reply is rejected.
        requireReadable(!payment.isNull("refundList"), "refundList");
        if (payment.has("refundList")) {
            for (Json refund : requireField(payment.items("refundList"), "refundList")) {
                String id = refund.scalar("refundTransactionId");
                String negative = refund.scalar("refundAmount");
                requireReadable(
                        LinePayReplies.isTransactionId(id) && !refunds.containsKey(id),
                        "refundList.refundTransactionId");
                requireReadable(negative.startsWith("-"), "refundList.refundAmount");
                long minor = requireField(WholeDollars.parse(negative.substring(1)), "refundList.refundAmount")
                        .minor();
                requireReadable(minor > 0, "refundList.refundAmount");
                refunds.put(id, minor);
            }
        }
        return refunds;
    }

    private static Capture captureStatus(Json payment, boolean hasRefunds) throws PaymentReadException {
        // Several sample replies in LINE Pay's documentation have no payStatus. We treat such a payment as captured; if
        // it is not, we expect LINE Pay to refuse the refund.
        if (!payment.has("payStatus") && (hasRefunds || payment.has("transactionType"))) {
            return Capture.DONE;
        }
        return switch (payment.string("payStatus")) {
            case "CAPTURE" -> Capture.DONE;
            case "AUTHORIZATION" -> Capture.AWAITED;
            case "VOIDED_AUTHORIZATION", "EXPIRED_AUTHORIZATION" -> Capture.ENDED;
            default -> throw PaymentReadException.unreadable("payStatus");
        };
    }

    // Our stored excerpt of the reply. It lists only the newest refunds: those with the highest ids, as an id begins
    // with its date.
    private static String evidenceJson(Json payment, long paid, long refunded, Map<String, Long> refunds) {
        Json newest = Json.EMPTY;
        for (String id : refunds.keySet().stream()
                .sorted(Comparator.reverseOrder())
                .limit(MAX_REFUNDS_IN_EVIDENCE)
                .toList()) {
            newest = newest.with(id, amountText(refunds.getOrDefault(id, 0L)));
        }
        return Json.EMPTY
                .with("payment", Json.parse(payment.extract("transactionId", "payStatus")))
                .with("paid", amountText(paid))
                .with("refunded", amountText(refunded))
                .with("refunds", refunds.size())
                .with("newest", newest)
                .toJson();
    }

    private static String amountText(long minor) {
        return new Money(minor, WholeDollars.TWD).toString();
    }
}
