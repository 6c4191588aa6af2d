package dev.refundfence.engine.review.rules;

import dev.refundfence.core.Money;
import java.util.Map;

/** The largest amounts that one operator may decide alone: minor units by upper-case currency, and zero for an unlisted currency. */
public record FourEyesLimits(Map<String, Long> minorByCurrency) {

    boolean mayDecideAlone(Money amount) {
        return amount.minor() <= minorByCurrency.getOrDefault(amount.currency(), 0L);
    }
}
