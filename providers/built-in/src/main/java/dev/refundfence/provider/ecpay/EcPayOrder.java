package dev.refundfence.provider.ecpay;

import static dev.refundfence.provider.PaymentReadException.requireField;
import static dev.refundfence.provider.PaymentReadException.requireReadable;

import dev.refundfence.core.Money;
import dev.refundfence.provider.PaymentReadException;
import dev.refundfence.provider.ProviderOutcome.NotSent;
import dev.refundfence.provider.StopReason;
import dev.refundfence.provider.WholeDollars;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Checks the numbers that our caller registered for a payment against ECPay's record of the shop's order: {@code MerchantTradeNo}, {@code
 * TradeNo} and {@code gwsr} (the card authorisation's number).
 */
final class EcPayOrder {

    private static final String STATUS_UNKNOWN_ORDER = "10200047";
    private static final String STATUS_PAID = "1";
    private static final Pattern AUTHORISATION_NUMBER_FIELD = Pattern.compile("(?:^|&)gwsr=0*([^&]*)");

    private EcPayOrder() {}

    /**
     * The gwsr in {@code signed}, which is ECPay's record of the order as form text, sorted by field name. Empty unless the order was made
     * with {@code NeedExtraPaidInfo=Y}. Throws if the record contradicts the numbers or the amount that our caller registered.
     */
    static String validateAndExtractGwsr(String merchantId, EcPayTrade trade, Money registered, String signed)
            throws PaymentReadException {
        // ECPay does not encode ItemName and the CustomFields, so a customer could forge a field by writing "&gwsr=1"
        // into them. The fields are sorted by name, so we take gwsr only from before the last ItemName, and the other
        // numbers only from the last MerchantID on. A second gwsr before ItemName may be forged in a CustomField, so
        // the reply is then rejected.
        int item = signed.lastIndexOf("&ItemName=");
        int merchant = signed.lastIndexOf("&MerchantID=");
        requireReadable(item >= 0 && merchant > item, "ItemName or MerchantID");
        List<String> gwsrs = AUTHORISATION_NUMBER_FIELD
                .matcher(signed.substring(0, item))
                .results()
                .map(found -> found.group(1))
                .toList();
        Map<String, String> rest = EcPayForm.parse(signed.substring(merchant + 1));
        requireReadable(
                gwsrs.size() <= 1
                        && merchantId.equals(rest.get("MerchantID"))
                        && trade.merchantTradeNo().equals(rest.get("MerchantTradeNo")),
                "gwsr, MerchantID or MerchantTradeNo");

        if (requireField(rest.get("TradeStatus"), "TradeStatus").equals(STATUS_UNKNOWN_ORDER)) {
            throw wrongRegistrationError("ECPay does not know the payment's MerchantTradeNo");
        }
        if (!trade.tradeNo().equals(rest.get("TradeNo"))) {
            throw wrongRegistrationError("ECPay does not show the payment's TradeNo for its MerchantTradeNo");
        }
        if (!gwsrs.isEmpty() && !gwsrs.getFirst().isEmpty()) {
            return gwsrs.getFirst();
        }
        if (!STATUS_PAID.equals(rest.get("TradeStatus"))) {
            throw new PaymentReadException(
                    new NotSent(StopReason.CAPTURE_ENDED, "ECPay shows the payment's order as unpaid", null));
        }
        Money amount = WholeDollars.parse(rest.getOrDefault("TradeAmt", ""));
        if (amount != null && !amount.equals(registered)) {
            throw wrongRegistrationError(
                    "ECPay shows another amount for the payment's MerchantTradeNo than for its gwsr");
        }
        return "";
    }

    static PaymentReadException wrongRegistrationError(String what) {
        String why = what + "; register a new payment with all three numbers of one order";
        return new PaymentReadException(new NotSent(StopReason.PAYMENT_NOT_FOUND, why, null));
    }
}
