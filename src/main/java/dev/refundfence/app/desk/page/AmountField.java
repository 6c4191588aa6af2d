package dev.refundfence.app.desk.page;

import dev.refundfence.app.text.AmountParser;
import dev.refundfence.core.Money;
import java.math.BigDecimal;

/** Parses an amount that was typed into a form, and explains a wrong one in the user's language. */
public final class AmountField {

    static final String TAIWAN_DOLLAR = "TWD";

    private AmountField() {}

    /** Returns minor units, or throws a {@code ProblemException} that says what an amount must look like. */
    public static long parseMinor(String text, String currency) {
        Money amount = AmountParser.parse(text, currency);
        if (amount != null) {
            return amount.minor();
        }
        if (!Money.isCurrency(currency)) {
            throw DeskProblem.DESK_FORM.exception("amount.no_currency");
        }
        BigDecimal example = BigDecimal.valueOf(1500).setScale(Money.decimals(currency));
        throw DeskProblem.DESK_FORM.exception(
                currency.equals(TAIWAN_DOLLAR) ? "amount.rule_in_taiwan" : "amount.rule", example.toPlainString());
    }
}
