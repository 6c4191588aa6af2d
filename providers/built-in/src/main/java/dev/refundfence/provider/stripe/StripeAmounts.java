package dev.refundfence.provider.stripe;

import dev.refundfence.core.Money;
import java.math.BigDecimal;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Converts amounts to and from Stripe's smallest unit, which differs from ISO 4217 for a few currencies. Nothing is rounded. */
final class StripeAmounts {

    /** The number of decimals that Stripe accepts, for the currencies where that is fewer than in ISO 4217. Further digits must be zero. */
    static final Map<String, Integer> REDUCED_DECIMALS =
            Map.of("BHD", 2, "JOD", 2, "KWD", 2, "OMR", 2, "TND", 2, "MGA", 0);

    // Currencies that Stripe writes with other decimals than ISO 4217. ISK and UGX have none, but are written with two.
    private static final Map<String, Integer> WIRE_DECIMALS = Map.of("ISK", 2, "UGX", 2, "MGA", 0);

    private StripeAmounts() {}

    /** The amount in Stripe's unit. Throws {@link IllegalArgumentException} if Stripe does not support the amount. */
    static long toWire(Money amount) {
        try {
            return BigDecimal.valueOf(amount.minor(), Money.decimals(amount.currency()))
                    .movePointRight(wireDecimals(amount.currency()))
                    .longValueExact();
        } catch (ArithmeticException inexact) {
            throw new IllegalArgumentException("Stripe does not support the amount " + amount, inexact);
        }
    }

    /** The amount in our unit; null if the currency is unknown or the amount is inexact. {@code code}: upper or lower case. */
    static @Nullable Money fromWire(long wire, String code) {
        String currency = code.toUpperCase(Locale.ROOT);
        if (!Money.isCurrency(currency)) {
            return null;
        }
        BigDecimal minor = BigDecimal.valueOf(wire, wireDecimals(currency)).movePointRight(Money.decimals(currency));
        try {
            return new Money(minor.longValueExact(), currency);
        } catch (ArithmeticException inexact) {
            // The amount has a fraction of a minor unit, so it cannot be that of one of our refunds.
            return null;
        }
    }

    private static int wireDecimals(String currency) {
        return WIRE_DECIMALS.getOrDefault(currency, Money.decimals(currency));
    }
}
