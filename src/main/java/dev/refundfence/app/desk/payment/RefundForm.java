package dev.refundfence.app.desk.payment;

import dev.refundfence.app.desk.page.DeskProblem;
import dev.refundfence.core.Money;
import java.math.BigDecimal;
import java.util.UUID;
import java.util.regex.Pattern;

/** The first step of the {@link RefundDialogController}: the new refund's operation key, and its amount as the field shows it. */
record RefundForm(String key, String amount) {

    private static final Pattern KEY_FORMAT = Pattern.compile("desk-[0-9a-f]{16}");

    static RefundForm of(long minor, String currency) {
        BigDecimal amount = BigDecimal.valueOf(minor, Money.decimals(currency));
        BigDecimal shortest = amount.stripTrailingZeros();
        return withNewKey(minor <= 0 ? "" : (shortest.scale() > 0 ? amount : shortest).toPlainString());
    }

    // 60 random bits, short enough to read out. If a key is ever repeated, the dialog says "already recorded" and
    // nothing is paid.
    static RefundForm withNewKey(String amount) {
        return new RefundForm(
                "desk-" + UUID.randomUUID().toString().replace("-", "").substring(0, 16), amount);
    }

    static void requireOwnKey(String key) {
        if (!KEY_FORMAT.matcher(key).matches()) {
            throw DeskProblem.DESK_ADDRESS.exception("new_refund.damaged");
        }
    }
}
