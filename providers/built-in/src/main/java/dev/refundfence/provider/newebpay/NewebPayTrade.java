package dev.refundfence.provider.newebpay;

import dev.refundfence.provider.Json;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The numbers that identify a payment at NewebPay. None of them needs encoding in a form. */
record NewebPayTrade(String merchantId, String orderNo, String tradeNo) {

    private static final Pattern PAYMENT_ID_FORMAT = Pattern.compile("(\\w{1,30})/([A-Za-z0-9]{1,20})");

    /** Parses a payment id of the form {@code MerchantOrderNo/TradeNo}. Throws {@link IllegalArgumentException} for another form. */
    static NewebPayTrade of(String merchantId, String providerPaymentId) {
        Matcher id = PAYMENT_ID_FORMAT.matcher(providerPaymentId);
        if (!id.matches()) {
            throw new IllegalArgumentException(
                    "must be MerchantOrderNo/TradeNo of a card payment, such as order_1001/26092714215835071");
        }
        return new NewebPayTrade(merchantId, id.group(1), id.group(2));
    }

    /** Whether a reply's {@code Result} has this payment's {@code orderNo} and {@code tradeNo}, and names no other merchant. */
    boolean isFullyIdentifiedIn(Json result) {
        return result.scalar("MerchantOrderNo").equals(orderNo)
                && result.scalar("TradeNo").equals(tradeNo)
                && !isContradictedBy(result);
    }

    /** Whether a reply's {@code Result} names another merchant or payment. Missing fields are ignored. */
    boolean isContradictedBy(Json result) {
        return isPresentAndDiffers(result.scalar("MerchantID"), merchantId)
                || isPresentAndDiffers(result.scalar("MerchantOrderNo"), orderNo)
                || isPresentAndDiffers(result.scalar("TradeNo"), tradeNo);
    }

    private static boolean isPresentAndDiffers(String named, String ours) {
        return !named.isEmpty() && !named.equals(ours);
    }
}
