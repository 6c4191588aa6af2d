package dev.refundfence.engine.model;

import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;

/**
 * The scenario in which the search finds a guard's counterexample.
 *
 * @param contract what the provider guarantees
 * @param faults the enabled faults
 * @param captured 0 for the model of one refund; for the model of two refunds, how many of them the payment covers
 * @param claims the maximum number of claims
 */
record Scenario(Contract contract, Set<Fault> faults, int captured, int claims) {

    static Scenario one(Contract contract, Fault... faults) {
        return new Scenario(contract, setOf(faults), 0, Setting.USUAL_CLAIMS);
    }

    static Scenario two(int captured, Fault... faults) {
        return new Scenario(Contract.NO_PROMISE, setOf(faults), captured, Setting.USUAL_CLAIMS);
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
        return new Scenario(contract, faults, captured, bound);
    }
}
