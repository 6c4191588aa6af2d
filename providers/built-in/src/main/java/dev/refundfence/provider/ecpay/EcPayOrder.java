package dev.refundfence.provider.ecpay;

import static dev.refundfence.provider.UnreadPaymentException.require;
import static dev.refundfence.provider.UnreadPaymentException.required;

import dev.refundfence.provider.ProviderOutcome.NotSent;
import dev.refundfence.provider.StopReason;
import dev.refundfence.provider.UnreadPaymentException;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Checks a trade's three numbers against ECPay's record of the order, the only reply that has them all. */
final class EcPayOrder {

    private static final String UNKNOWN_ORDER = "10200047";
    private static final Pattern GWSR = Pattern.compile("(?:^|&)gwsr=0*([^&]*)");

    private EcPayOrder() {}

    /** Throws unless the numbers belong together. {@code signed}: the reply's fields in the order of their names. */
    static void confirm(String merchantId, EcPayTrade trade, String signed) throws UnreadPaymentException {
        // A customer may have written the ItemName or a CustomField, and either can imitate any field.
        // But the real gwsr comes before the last ItemName, and the other numbers after the last MerchantID.
        // A second gwsr is a doubt.
        int item = signed.lastIndexOf("&ItemName=");
        int merchant = signed.lastIndexOf("&MerchantID=");
        require(item >= 0 && merchant > item);
        List<String> gwsrs = GWSR.matcher(signed.substring(0, item))
                .results()
                .map(found -> found.group(1))
                .toList();
        Map<String, String> rest = EcPayForm.fields(signed.substring(merchant + 1));
        require(gwsrs.size() <= 1
                && merchantId.equals(rest.get("MerchantID"))
                && trade.merchantTradeNo().equals(rest.get("MerchantTradeNo")));

        if (required(rest.get("TradeStatus")).equals(UNKNOWN_ORDER)) {
            throw misregistered("ECPay does not know the payment's MerchantTradeNo");
        }
        if (!trade.tradeNo().equals(rest.get("TradeNo"))) {
            throw misregistered("ECPay does not show the payment's TradeNo for its MerchantTradeNo");
        }
        if (gwsrs.isEmpty() || gwsrs.getFirst().isEmpty()) {
            throw notFound("ECPay shows no gwsr for the payment's MerchantTradeNo; check that it is a paid card order"
                    + " with NeedExtraPaidInfo=Y, or else refund it in ECPay's dashboard");
        }
        if (!gwsrs.getFirst().equals(trade.gwsr())) {
            throw misregistered("ECPay shows another gwsr for the payment's MerchantTradeNo");
        }
    }

    private static UnreadPaymentException misregistered(String what) {
        return notFound(what + "; register a new payment with all three numbers from one payment notification");
    }

    private static UnreadPaymentException notFound(String why) {
        return new UnreadPaymentException(new NotSent(StopReason.PAYMENT_NOT_FOUND, why, null));
    }
}
