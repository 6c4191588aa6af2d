package dev.refundfence.app.text;

import dev.refundfence.core.Money;
import java.text.Normalizer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses an amount that a person has typed. It follows {@link Money#parseMajorUnits}, except for TWD: in Taiwan a comma only
 * separates thousands, and a keyboard may type full-width digits.
 */
public final class AmountParser {

    private static final Pattern TWD_AMOUNT =
            Pattern.compile("(?:NT\\$)?((?:\\d+|[1-9]\\d{0,2}(?:,\\d{3}){1,3})(?:\\.\\d+)?)");

    private AmountParser() {}

    /** Null unless the text is clearly one amount above zero, in major units of a known currency. */
    public static @Nullable Money parse(String text, String currency) {
        String plain = text;
        if (currency.equals("TWD")) {
            Matcher typed = TWD_AMOUNT.matcher(Normalizer.normalize(text, Normalizer.Form.NFKC));
            // Reject superscripts and the like, which normalising turns into digits: 5² would become 52.
            plain = typed.matches()
                            && text.chars().noneMatch(letter -> Character.getType(letter) == Character.OTHER_NUMBER)
                    ? typed.group(1).replace(",", "")
                    : "";
        }
        try {
            return Money.parseMajorUnits(plain, currency);
        } catch (IllegalArgumentException unclear) {
            return null;
        }
    }
}
