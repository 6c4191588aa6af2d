package dev.refundfence.engine.model;

import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The parameters of one search.
 *
 * @param contract what the provider guarantees
 * @param faults the enabled faults
 * @param removed the guards that are switched off
 * @param claims the maximum number of claims
 */
record Setting(Contract contract, EnumSet<Fault> faults, EnumSet<Guard> removed, int claims) {

    static final int USUAL_CLAIMS = 3;

    static Setting of(Contract contract, Set<Fault> faults) {
        EnumSet<Fault> mixed = EnumSet.noneOf(Fault.class);
        mixed.addAll(faults);
        return new Setting(contract, mixed, EnumSet.noneOf(Guard.class), USUAL_CLAIMS);
    }

    Setting without(Guard guard) {
        EnumSet<Guard> fewer = EnumSet.copyOf(removed);
        fewer.add(guard);
        return new Setting(contract, faults, fewer, claims);
    }

    /** Allowing both kinds of hint quadruples the states, so only searches with more claims than usual do it. */
    boolean manyHints() {
        return claims > USUAL_CLAIMS;
    }

    Setting withClaims(int bound) {
        return new Setting(contract, faults, removed, bound);
    }

    boolean keeps(Guard guard) {
        return !removed.contains(guard);
    }

    boolean has(Fault fault) {
        return faults.contains(fault);
    }

    /** The provider key of a worker's request: constant, unless {@link Guard#KEY_CONSTANT} is removed. */
    int keyOf(Worker worker) {
        return keeps(Guard.KEY_CONSTANT) ? 1 : worker.attempt;
    }

    String description() {
        return contract + " " + faults.stream().map(Enum::name).collect(Collectors.joining("+"));
    }
}
