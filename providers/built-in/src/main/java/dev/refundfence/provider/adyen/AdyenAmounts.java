package dev.refundfence.provider.adyen;

import dev.refundfence.core.Money;
import dev.refundfence.provider.Json;
import java.math.BigDecimal;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Converts amounts to and from Adyen's minor units, which differ from ISO 4217 for four currencies. Nothing is rounded. */
final class AdyenAmounts {

    /** The number of decimals that Adyen takes, for the currencies where that is fewer than in ISO 4217. */
    static final Map<String, Integer> REDUCED_DECIMALS = Map.of("CVE", 0, "IDR", 0);

    private static final Map<String, Integer> WIRE_DECIMALS = Map.of("CLP", 2, "ISK", 2, "CVE", 0, "IDR", 0);

    private AdyenAmounts() {}

    /** Throws {@link IllegalArgumentException} if Adyen does not support the amount. */
    static long toWire(Money amount) {
        try {
            return BigDecimal.valueOf(amount.minor(), Money.decimals(amount.currency()))
                    .movePointRight(wireDecimals(amount.currency()))
                    .longValueExact();
        } catch (ArithmeticException inexact) {
            throw new IllegalArgumentException("Adyen does not support the amount " + amount, inexact);
        }
    }

    /** The {@code amount} field of a response or an event; null unless it is above zero and exact in a known currency. */
    static @Nullable Money fromWire(Json holder) {
        Long wire = holder.number("amount", "value");
        String currency = holder.string("amount", "currency");
        if (wire == null || wire < 1 || wire > Money.MAX_MINOR || !Money.isCurrency(currency)) {
            return null;
        }
        BigDecimal minor = BigDecimal.valueOf(wire, wireDecimals(currency)).movePointRight(Money.decimals(currency));
        return minor.stripTrailingZeros().scale() > 0 ? null : new Money(minor.longValue(), currency);
    }

    private static int wireDecimals(String currency) {
        return WIRE_DECIMALS.getOrDefault(currency, Money.decimals(currency));
    }
}
