package dev.refundfence.app.desk;

import dev.refundfence.app.operator.ApprovalService.LineResult;
import dev.refundfence.core.Money;
import java.math.BigDecimal;
import java.util.Currency;

/** The words of asking for a refund: amounts as people type them, and refusals as they read them. */
final class Asking {

    private Asking() {}

    /** In minor units. Throws {@link IllegalArgumentException} rather than guess or round: "1,500" is no amount of euros. */
    static long minor(String typed, String currency) {
        int decimals = Math.max(0, Currency.getInstance(currency).getDefaultFractionDigits());
        String form = "\\d{1,12}" + (decimals == 0 ? "" : "([.,]\\d{1," + decimals + "})?");
        long minor = typed.matches(form)
                ? new BigDecimal(typed.replace(',', '.'))
                        .movePointRight(decimals)
                        .longValueExact()
                : 0;
        if (minor == 0) {
            throw new IllegalArgumentException("The amount must be more than zero and look like "
                    + Downloads.amount(
                            new Money(1_500 * BigDecimal.TEN.pow(decimals).longValue(), currency))
                    + ", without a sign or a separator for thousands.");
        }
        return minor;
    }

    static boolean isRefused(LineResult result) {
        return result.status().equals("refused");
    }

    /** Why a line is refused, and what to do. */
    static String refusal(LineResult result) {
        return switch (String.valueOf(result.code())) {
            case "payment_unknown" -> "This shop has no payment with this id.";
            case "exceeds_refundable" -> "This is more than is left of the payment.";
            case "payment_disputed" -> "The payment is disputed, and accepts no refund until that ends.";
            case "operation_key_conflict" ->
                "Its key was already used for a different refund. A new refund needs a new key.";
            case "balance_undecided" ->
                "This is more than is left of the payment for now: another refund awaits its approval or is being looked up.";
            case "daily_limit_exceeded" -> "This is more than the shop may refund in a whole day.";
            default -> ErrorPages.sentence(String.valueOf(result.detail()));
        };
    }
}
