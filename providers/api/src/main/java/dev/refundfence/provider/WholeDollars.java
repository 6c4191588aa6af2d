package dev.refundfence.provider;

import dev.refundfence.core.Money;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Converts New Taiwan dollars. ISO 4217 gives them two decimals, so NT$1,500 is 150000 minor units, and Taiwan's providers write it as
 * {@code 1500}. A mistake here would be a factor of 100, so no adapter converts by itself.
 */
public final class WholeDollars {

    public static final String TWD = "TWD";

    /** Declares that a provider takes TWD without decimals, as the {@code exponents} of its {@link ProviderContract.Capabilities}. */
    public static final Map<String, Integer> EXPONENTS = Map.of(TWD, 0);

    private static final long CENTS_PER_DOLLAR = 100;
    private static final Pattern WHOLE_DOLLARS = Pattern.compile("(0|[1-9][0-9]{0,9})(\\.0{1,4})?");

    private WholeDollars() {}

    /**
     * The amount in whole dollars. Throws {@link IllegalArgumentException} for another currency, for an amount with
     * cents, and for less than a dollar.
     */
    public static long toDollars(Money amount) {
        if (!amount.currency().equals(TWD) || amount.minor() <= 0 || amount.minor() % CENTS_PER_DOLLAR != 0) {
            throw new IllegalArgumentException("this provider takes only whole dollars of TWD, not " + amount);
        }
        return amount.minor() / CENTS_PER_DOLLAR;
    }

    /** A provider's amount, such as {@code 1500}; null if it is negative, has cents, is too large or is no number. */
    public static @Nullable Money parse(String dollars) {
        Matcher whole = WHOLE_DOLLARS.matcher(dollars);
        return whole.matches() ? new Money(Long.parseLong(whole.group(1)) * CENTS_PER_DOLLAR, TWD) : null;
    }
}
