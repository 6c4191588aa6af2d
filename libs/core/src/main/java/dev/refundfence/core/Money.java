package dev.refundfence.core;

import java.math.BigDecimal;
import java.util.Currency;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * An amount in integer minor units. An amount that cannot be expressed exactly is rejected, never rounded.
 *
 * @param minor minor units (cents for EUR, yen for JPY); the sign is not checked here
 * @param currency an upper-case ISO 4217 code that is known to the JDK
 */
public record Money(long minor, String currency) {

    /** The largest amount that any API accepts: far above a real refund, and small enough that sums do not overflow. */
    public static final long MAX_MINOR = 1_000_000_000_000_000L;

    private static final Set<String> CURRENCIES = Currency.getAvailableCurrencies().stream()
            .map(Currency::getCurrencyCode)
            .collect(Collectors.toUnmodifiableSet());

    // The accounting units of ISO 4217. Precious metals and test codes are not listed, because they are recognized by
    // having no minor unit.
    private static final Set<String> FUNDS =
            Set.of("BOV", "CHE", "CHW", "CLF", "COU", "MXV", "USN", "USS", "UYI", "UYW", "XAD");

    // Currencies withdrawn before 2019 (ISO 4217, list three). Such a code is a mistake, like RUR instead of RUB.
    // STD is not listed, because Stripe still uses that code.
    // Do not add newly withdrawn currencies, because their payments may still need refunds.
    private static final Set<String> LONG_WITHDRAWN = Set.of(
            ("ADP AFA ATS AYM AZM BEF BGL BYB BYR CSD CYP DEM EEK ESP FIM FRF GHC GRD GWP IEP ITL LTL LUF LVL MGF"
                            + " MRO MTL MZM NLG PTE ROL RUR SDD SIT SKK SRG TMM TPE TRL VEB VEF YUM ZMK ZWD ZWN ZWR")
                    .split(" "));

    /** Rejects an unknown currency with an {@link IllegalArgumentException}. */
    public Money {
        if (!isCurrency(currency)) {
            throw new IllegalArgumentException("currency must be an upper-case ISO 4217 code, such as EUR");
        }
    }

    /** Whether {@code code} is an ISO 4217 code in upper case. */
    public static boolean isCurrency(String code) {
        return CURRENCIES.contains(code);
    }

    /**
     * Whether payments in this currency are accepted. True for currencies in use, and for recently withdrawn ones such as BGN. False for
     * XXX, XAU and DEM.
     */
    public static boolean isPaymentCurrency(String code) {
        return isCurrency(code)
                && Currency.getInstance(code).getDefaultFractionDigits() >= 0
                && !FUNDS.contains(code)
                && !LONG_WITHDRAWN.contains(code);
    }

    /** Converts a code such as Stripe's {@code eur} to {@code EUR}. Text that is not three ASCII letters is returned unchanged. */
    public static String normalizeCurrency(String code) {
        return code.matches("[A-Za-z]{3}") ? code.toUpperCase(Locale.ROOT) : code;
    }

    /** The currency's number of decimal places in ISO 4217, or 0 if the standard defines none. */
    public static int decimals(String currency) {
        return Math.max(0, Currency.getInstance(currency).getDefaultFractionDigits());
    }

    /**
     * Parses a positive amount that a user typed in major units, such as {@code 15}, {@code 15.5} or {@code 15,50}. Ambiguous input is
     * rejected: {@code 1,500} is never accepted, and {@code 1.500} is accepted only if the currency has three decimal places.
     *
     * @throws IllegalArgumentException if the text is invalid. The message gives an example of a valid amount
     */
    public static Money parseMajorUnits(String text, String currency) {
        int decimals = decimals(new Money(0, currency).currency());
        BigDecimal major = text.matches("\\d{1,11}(\\.\\d{1,4}|,\\d{1,2})?")
                ? new BigDecimal(text.replace(',', '.'))
                : BigDecimal.ZERO;
        if (major.signum() == 0 || major.scale() > decimals) {
            throw new IllegalArgumentException("The amount must be more than zero and look like "
                    + BigDecimal.valueOf(1500).setScale(decimals)
                    + ", without a sign, a thousands separator or more decimal places.");
        }
        return new Money(major.movePointRight(decimals).longValueExact(), currency);
    }

    /**
     * Formats the amount for display, such as {@code 15.00 TWD}. Uses the decimal places of ISO 4217, which may differ from a provider's.
     */
    @Override
    public String toString() {
        return BigDecimal.valueOf(minor, decimals(currency)).toPlainString() + " " + currency;
    }
}
