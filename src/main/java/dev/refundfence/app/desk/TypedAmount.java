package dev.refundfence.app.desk;

import static dev.refundfence.app.desk.Words.say;

import dev.refundfence.core.Money;
import java.math.BigDecimal;
import java.text.Normalizer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads an amount as {@link Money#typed} does, except in TWD: in Taiwan a comma only separates thousands, and a keyboard may type full-width digits. */
final class TypedAmount {

    static final String TAIWAN_DOLLAR = "TWD";

    private static final Pattern IN_TAIWAN =
            Pattern.compile("(?:NT\\$)?((?:\\d+|[1-9]\\d{0,2}(?:,\\d{3}){1,3})(?:\\.\\d+)?)");

    private TypedAmount() {}

    /** Throws {@link IllegalArgumentException} with the {@link #rule}. */
    static Money read(String text, String currency) {
        Money amount = orNull(text, currency);
        if (amount == null) {
            throw new IllegalArgumentException(rule(currency));
        }
        return amount;
    }

    static @Nullable Money orNull(String text, String currency) {
        String plain = text;
        if (currency.equals(TAIWAN_DOLLAR)) {
            Matcher typed = IN_TAIWAN.matcher(Normalizer.normalize(text, Normalizer.Form.NFKC));
            // Normalising would make a digit of a superscript too.
            plain = typed.matches()
                            && text.chars().noneMatch(letter -> Character.getType(letter) == Character.OTHER_NUMBER)
                    ? typed.group(1).replace(",", "")
                    : "";
        }
        try {
            return Money.typed(plain, currency);
        } catch (IllegalArgumentException unclear) {
            return null;
        }
    }

    /** What an amount must look like, in the reader's language. */
    static String rule(String currency) {
        if (!Money.isCurrency(currency)) {
            return say("amount.no_currency");
        }
        return currency.equals(TAIWAN_DOLLAR)
                ? say("amount.rule_in_taiwan")
                : say(
                        "amount.rule",
                        BigDecimal.valueOf(1500)
                                .setScale(Money.decimals(currency))
                                .toPlainString());
    }
}
