package dev.refundfence.app.desk;

import static dev.refundfence.app.desk.Messages.message;

import dev.refundfence.app.text.Amounts;
import dev.refundfence.core.Money;
import java.math.BigDecimal;

/** Reads an amount of a form, and explains a wrong one in the user's language. */
final class TypedAmount {

    static final String TAIWAN_DOLLAR = "TWD";

    private TypedAmount() {}

    /** Throws {@link IllegalArgumentException} with the {@link #rule}. */
    static Money read(String text, String currency) {
        Money amount = Amounts.parse(text, currency);
        if (amount == null) {
            throw new IllegalArgumentException(rule(currency));
        }
        return amount;
    }

    /** What an amount must look like, in the user's language. */
    static String rule(String currency) {
        if (!Money.isCurrency(currency)) {
            return message("amount.no_currency");
        }
        return currency.equals(TAIWAN_DOLLAR)
                ? message("amount.rule_in_taiwan")
                : message(
                        "amount.rule",
                        BigDecimal.valueOf(1500)
                                .setScale(Money.decimals(currency))
                                .toPlainString());
    }
}
