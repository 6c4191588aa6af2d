package dev.refundfence.demo;

import dev.refundfence.core.Money;
import java.math.BigDecimal;
import java.util.Locale;

/** A number of refunds and their total, in minor units of one currency. */
record RefundTotal(long count, long totalMinor) {

    static final RefundTotal ZERO = new RefundTotal(0, 0);

    RefundTotal plus(RefundTotal other) {
        return new RefundTotal(count + other.count, totalMinor + other.totalMinor);
    }

    RefundTotal plusRefund(long amountMinor) {
        return new RefundTotal(count + 1, totalMinor + amountMinor);
    }

    /** The total and the count, such as {@code 1,179.61 (9)}. Whole Taiwan dollars are written without cents. */
    String format(String currency) {
        BigDecimal amount = BigDecimal.valueOf(totalMinor, Money.decimals(currency));
        int decimals = currency.equals("TWD") && totalMinor % 100 == 0 ? 0 : amount.scale();
        return count == 0 ? "-" : String.format(Locale.ROOT, "%,." + decimals + "f (%d)", amount, count);
    }
}
