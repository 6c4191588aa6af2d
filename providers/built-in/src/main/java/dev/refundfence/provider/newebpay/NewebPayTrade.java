package dev.refundfence.provider.newebpay;

import dev.refundfence.provider.Json;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The numbers that identify a payment at NewebPay. None of them needs encoding in a form. */
record NewebPayTrade(String merchantId, String orderNo, String tradeNo) {

    private static final Pattern ID = Pattern.compile("(\\w{1,30})/([A-Za-z0-9]{1,20})");

    /** Throws an {@link IllegalArgumentException} that describes the expected form. */
    static NewebPayTrade of(String merchantId, String providerPaymentId) {
        Matcher id = ID.matcher(providerPaymentId);
        if (!id.matches()) {
            throw new IllegalArgumentException(
                    "must be MerchantOrderNo/TradeNo of a card payment, such as order_1001/26092714215835071");
        }
        return new NewebPayTrade(merchantId, id.group(1), id.group(2));
    }

    /** Whether a reply's {@code Result} has both numbers of this payment, and no other shop. */
    boolean isNamedIn(Json result) {
        return result.scalar("MerchantOrderNo").equals(orderNo)
                && result.scalar("TradeNo").equals(tradeNo)
                && !isContradictedBy(result);
    }

    /** Whether a reply's {@code Result} names another merchant or payment. One that names none is no contradiction. */
    boolean isContradictedBy(Json result) {
        return differs(result.scalar("MerchantID"), merchantId)
                || differs(result.scalar("MerchantOrderNo"), orderNo)
                || differs(result.scalar("TradeNo"), tradeNo);
    }

    private static boolean differs(String named, String ours) {
        return !named.isEmpty() && !named.equals(ours);
    }
}
