package dev.refundfence.core;

import java.math.BigDecimal;
import java.util.Currency;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An amount in integer minor units. An amount that cannot be expressed exactly is refused, never rounded.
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

    // The JDK also lists withdrawn currencies, metals, funds and test codes, so only countries' currencies are taken.
    // Venezuela has two valid codes, and the JDK names only one.
    private static final Set<String> IN_USE = Stream.concat(
                    Stream.of("VES"),
                    Stream.of(Locale.getISOCountries())
                            .map(country -> Currency.getInstance(Locale.of("", country)))
                            .filter(Objects::nonNull)
                            .map(Currency::getCurrencyCode))
            .collect(Collectors.toUnmodifiableSet());

    /** Refuses an unknown currency with an {@link IllegalArgumentException}. */
    public Money {
        if (!isCurrency(currency)) {
            throw new IllegalArgumentException("currency must be an upper-case ISO 4217 code");
        }
    }

    /** Whether {@code code} is an ISO 4217 code in upper case. */
    public static boolean isCurrency(String code) {
        return CURRENCIES.contains(code);
    }

    /** Whether a country uses this currency today. That changes over time, so do not use it in workflow code or on stored data. */
    public static boolean isInUse(String code) {
        return IN_USE.contains(code);
    }

    /** For display: {@code 15.00 TWD}, with ISO 4217's number of decimals. A provider's contract may use another number. */
    @Override
    public String toString() {
        int decimals = Math.max(0, Currency.getInstance(currency).getDefaultFractionDigits());
        return BigDecimal.valueOf(minor, decimals).toPlainString() + " " + currency;
    }
}
