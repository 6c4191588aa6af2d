package dev.refundfence.provider.ecpay;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * ECPay's three numbers for a card payment. A refund request names the first two, and a query for the payment only the third.
 *
 * @param gwsr ECPay's name for the number of the card's authorisation
 */
record EcPayTrade(String merchantTradeNo, String tradeNo, String gwsr) {

    private static final Pattern PAYMENT_ID_FORMAT =
            Pattern.compile("([A-Za-z0-9]{1,20})/([A-Za-z0-9]{1,20})/([1-9][0-9]{0,19})");

    /** Parses {@code MerchantTradeNo/TradeNo/gwsr}. Throws {@link IllegalArgumentException} for another format. */
    static EcPayTrade of(String providerPaymentId) {
        Matcher id = PAYMENT_ID_FORMAT.matcher(providerPaymentId);
        if (!id.matches()) {
            throw new IllegalArgumentException(
                    "must be MerchantTradeNo/TradeNo/gwsr of a card payment, such as A1001/2611251600101234/14788440;"
                            + " gwsr is in the notification of an order with NeedExtraPaidInfo=Y, and in the dashboard (授權單號)");
        }
        return new EcPayTrade(id.group(1), id.group(2), id.group(3));
    }
}
