package dev.refundfence.engine.report;

import dev.refundfence.core.Money;
import java.math.BigDecimal;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One way to read a searched text as an amount: {@code minor} minor units of any of these currencies. */
record SearchedAmount(long minor, List<String> currencies) {

    private static final String CODE_OR_SYMBOL = "[A-Z]{3}|[A-Z]{0,2}\\p{Sc}";
    // An amount in upper case without blanks, such as €15, EUR1.500,00, NT$1,280 or 1,500YEN.
    private static final Pattern AMOUNT = Pattern.compile("(?<before>" + CODE_OR_SYMBOL + ")?"
            + "(?<number>\\d[\\d.,']{0,23})(?:YEN|[元円圓塊]|(?:EURO|DOLLAR|POUND|FRANC)S?|(?<after>" + CODE_OR_SYMBOL
            + "))?");
    private static final Pattern WHOLE_NUMBER = Pattern.compile("\\d+|\\d{1,3}([.,']\\d{2,3})*[.,']\\d{3}");

    private static final Map<Integer, List<Currency>> CURRENCIES_BY_DECIMALS =
            Currency.getAvailableCurrencies().stream()
                    .collect(Collectors.groupingBy(currency -> Math.max(0, currency.getDefaultFractionDigits())));

    /** The amounts that the text may mean; empty if it is not an amount. For example, "15" is 1500 in EUR and 15 in JPY. */
    static List<SearchedAmount> readingsOf(String text) {
        // Normalizing turns the full-width digits of Chinese and Japanese keyboards into ordinary ones.
        Matcher typed = AMOUNT.matcher(Normalizer.normalize(text, Normalizer.Form.NFKC)
                .replaceAll("\\h", "")
                .toUpperCase(Locale.ROOT));
        if (!typed.matches()) {
            return List.of();
        }
        Predicate<Currency> isMeant =
                currenciesNamedBy(typed.group("before") == null ? typed.group("after") : typed.group("before"));
        List<SearchedAmount> amounts = new ArrayList<>();
        for (BigDecimal number : possibleNumbers(typed.group("number"))) {
            CURRENCIES_BY_DECIMALS.forEach((decimals, currencies) -> {
                BigDecimal minor = number.movePointRight(decimals).stripTrailingZeros();
                List<String> codes = currencies.stream()
                        .filter(isMeant)
                        .map(Currency::getCurrencyCode)
                        .toList();
                // "1,280" can be 1.280 KWD, but nobody writes 1.28 EUR that way.
                boolean hasThousandsAsDecimals = number.scale() == 3 && decimals < 3;
                if (minor.scale() <= 0
                        && minor.compareTo(BigDecimal.valueOf(Money.MAX_MINOR)) <= 0
                        && !hasThousandsAsDecimals
                        && !codes.isEmpty()) {
                    amounts.add(new SearchedAmount(minor.longValueExact(), codes));
                }
            });
        }
        return amounts;
    }

    /** A symbol means the currency that the desk shows with it, such as € or NT$. Others, such as $ and ¥, can mean any. */
    private static Predicate<Currency> currenciesNamedBy(@Nullable String unit) {
        if (unit == null) {
            return any -> true;
        }
        if (unit.matches("[A-Z]{3}")) {
            String code = unit.equals("NTD") ? "TWD" : unit;
            return currency -> currency.getCurrencyCode().equals(code);
        }
        Predicate<Currency> hasSymbol =
                currency -> currency.getSymbol(Locale.UK).equals(unit);
        return Currency.getAvailableCurrencies().stream().anyMatch(hasSymbol) ? hasSymbol : any -> true;
    }

    /** The numbers that the digits may mean. Countries use point and comma differently, so "1,500" is 1500 or 1.500. */
    private static List<BigDecimal> possibleNumbers(String digits) {
        int last = Math.max(digits.lastIndexOf('.'), digits.lastIndexOf(','));
        Stream<String> whole = WHOLE_NUMBER.matcher(digits).matches() ? Stream.of(digitsOnly(digits)) : Stream.empty();
        Stream<String> withDecimals = last > 0
                        && WHOLE_NUMBER.matcher(digits.substring(0, last)).matches()
                ? Stream.of(digitsOnly(digits.substring(0, last)) + "." + digitsOnly(digits.substring(last + 1)))
                : Stream.empty();
        return Stream.concat(whole, withDecimals).map(BigDecimal::new).toList();
    }

    private static String digitsOnly(String digits) {
        return digits.replaceAll("\\D", "");
    }
}
