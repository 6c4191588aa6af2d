package dev.refundfence.simulator;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** The first violation of a scenario, which ends it, and the exemptions that it has needed until then. */
final class Violations {
    private final Truth truth;
    private final Set<Exemption> exemptions = EnumSet.noneOf(Exemption.class);
    private String first;
    private List<String> linesUntilEnd;

    Violations(Truth truth) {
        this.truth = truth;
    }

    /**
     * Records a violation of an invariant that holds in every tier.
     *
     * @param invariant how it is broken, without keys or amounts, so that the text is the same in a shorter scenario
     * @param detail the keys and amounts
     */
    void inAnyTier(String invariant, String detail) {
        if (!endScenario()) {
            first = invariant;
            truth.say("!! " + invariant + " (" + detail + ")");
            linesUntilEnd = List.copyOf(truth.lines);
        }
    }

    /** Records a violation unless the payment is in tier 3. */
    void inTiers1And2(int payment, String invariant, String detail) {
        if (!exemptIf(Tier.of(truth, payment) == Tier.EVERYTHING_ELSE, Exemption.TIER_3)) {
            inAnyTier(invariant, detail);
        }
    }

    /** Counts the exemption if it applies, and returns whether it does. Call it only where an invariant would otherwise be broken. */
    boolean exemptIf(boolean applies, Exemption exemption) {
        if (applies && !endScenario()) {
            exemptions.add(exemption);
        }
        return applies;
    }

    /** Ends a scenario that the {@link Truth} cannot follow any further. */
    void endWith(Exemption exemption) {
        if (!endScenario()) {
            exemptions.add(exemption);
            linesUntilEnd = List.copyOf(truth.lines);
        }
    }

    boolean endScenario() {
        return linesUntilEnd != null;
    }

    /** Null if there is none. */
    String first() {
        return first;
    }

    List<String> lines() {
        return endScenario() ? linesUntilEnd : truth.lines;
    }

    Set<Exemption> exemptions() {
        return EnumSet.copyOf(exemptions);
    }
}
