package dev.refundfence.engine.model;

import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;

/**
 * The scenario in which the search finds a guard's counterexample.
 *
 * @param contract what the provider guarantees
 * @param faults the enabled faults
 * @param claims the maximum number of claims
 */
record Scenario(Contract contract, Set<Fault> faults, int claims) {

    static Scenario one(Contract contract, Fault... faults) {
        return new Scenario(contract, setOf(faults), Setting.USUAL_CLAIMS);
    }

    private static Set<Fault> setOf(Fault... faults) {
        EnumSet<Fault> set = EnumSet.noneOf(Fault.class);
        set.addAll(Set.of(faults));
        return Collections.unmodifiableSet(set);
    }

    Setting setting() {
        return Setting.of(contract, faults).withClaims(claims);
    }

    Scenario withClaims(int bound) {
        return new Scenario(contract, faults, bound);
    }
}
