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
 * @param currency upper-case ISO 4217 code that the JDK knows
 */
public record Money(long minor, String currency) {

    /** The largest amount that any API accepts: far above a real refund, and small enough that sums do not overflow. */
    public static final long MAX_MINOR = 1_000_000_000_000_000L;

    private static final Set<String> CURRENCIES = Currency.getAvailableCurrencies().stream()
            .map(Currency::getCurrencyCode)
            .collect(Collectors.toUnmodifiableSet());

    // ISO 4217's accounting units. Metals and test codes need no list, because they have no minor unit.
    private static final Set<String> FUNDS =
            Set.of("BOV", "CHE", "CHW", "CLF", "COU", "MXV", "USN", "USS", "UYI", "UYW", "XAD");

    // Withdrawn before 2019 (ISO 4217, list three), so such a code is a mistake, such as RUR for RUB.
    // STD is left out, because Stripe has kept that code.
    // The list does not grow: a currency that is withdrawn next year still has payments to refund.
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

    /** Whether a payment can be in this currency: it is in use, or was withdrawn recently, such as BGN. False for XXX, XAU and DEM. */
    public static boolean isPaymentCurrency(String code) {
        return isCurrency(code)
                && Currency.getInstance(code).getDefaultFractionDigits() >= 0
                && !FUNDS.contains(code)
                && !LONG_WITHDRAWN.contains(code);
    }

    /** Turns {@code eur}, as Stripe writes it, into {@code EUR}. Text that is not three ASCII letters is returned unchanged. */
    public static String normalizeCurrency(String code) {
        return code.matches("[A-Za-z]{3}") ? code.toUpperCase(Locale.ROOT) : code;
    }

    /** The number of decimals that ISO 4217 gives this currency; 0 if it gives none. */
    public static int decimals(String currency) {
        return Math.max(0, Currency.getInstance(currency).getDefaultFractionDigits());
    }

    /**
     * Reads an amount above zero as a person types it, in major units: {@code 15}, {@code 15.5} or {@code 15,50}. It never guesses, so
     * {@code 1,500} is rejected in every currency, and {@code 1.500} unless the currency has three decimals.
     *
     * @throws IllegalArgumentException with an example of a valid amount
     */
    public static Money parseMajorUnits(String text, String currency) {
        int decimals = decimals(new Money(0, currency).currency());
        BigDecimal major = text.matches("\\d{1,11}(\\.\\d{1,4}|,\\d{1,2})?")
                ? new BigDecimal(text.replace(',', '.'))
                : BigDecimal.ZERO;
        if (major.signum() == 0 || major.scale() > decimals) {
            throw new IllegalArgumentException("The amount must be more than zero and look like "
                    + BigDecimal.valueOf(1500).setScale(decimals) + ", without a sign or a separator for thousands.");
        }
        return new Money(major.movePointRight(decimals).longValueExact(), currency);
    }

    /** For display: {@code 15.00 TWD}, with ISO 4217's number of decimals. A payment provider may use another number. */
    @Override
    public String toString() {
        return BigDecimal.valueOf(minor, decimals(currency)).toPlainString() + " " + currency;
    }
}
