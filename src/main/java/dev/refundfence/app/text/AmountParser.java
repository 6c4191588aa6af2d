package dev.refundfence.app.text;

import dev.refundfence.core.Money;
import dev.refundfence.csv.Numbers;
import dev.refundfence.csv.TextFiles;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses an amount that a person has typed or a spreadsheet has saved, such as {@code 1200}, {@code €1,200.00} or {@code 1.200,00 EUR}.
 * {@code 1,200} is ambiguous, except in TWD: in Taiwan a comma only separates thousands.
 */
public final class AmountParser {

    private static final Pattern TWD_AMOUNT = Pattern.compile("(\\d+|[1-9]\\d{0,2}(,\\d{3}){1,3})(\\.\\d+)?");

    private AmountParser() {}

    /** Null unless the text is clearly one amount above zero, in major units of a known currency. */
    public static @Nullable Money parse(String text, String currency) {
        if (!Money.isCurrency(currency)) {
            return null;
        }
        String number = withoutUnit(TextFiles.halfWidth(text), currency);
        if (currency.equals("TWD")) {
            number = TWD_AMOUNT.matcher(number).matches() ? number.replace(",", "") : "";
        }
        number = Numbers.plain(number);
        // Exports write two decimals in every currency, as in 4500.00 JPY.
        if (Money.decimals(currency) == 0 && number.matches("\\d+\\.00")) {
            number = number.replace(".00", "");
        }
        try {
            return Money.parseMajorUnits(number, currency);
        } catch (IllegalArgumentException unclear) {
            return null;
        }
    }

    /** Another currency's symbol stays, so that $45.00 is never paid as 45.00 EUR. */
    private static String withoutUnit(String text, String currency) {
        for (String unit : List.of(currency, Currency.getInstance(currency).getSymbol(Locale.US))) {
            if (text.startsWith(unit) != text.endsWith(unit)) {
                String number = text.startsWith(unit)
                        ? text.substring(unit.length())
                        : text.substring(0, text.length() - unit.length());
                return number.strip();
            }
        }
        return text;
    }
}
