package dev.refundfence.engine.model;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;

/**
 * The configurations to search: each contract with no fault, each single fault and each pair of faults. The default limit is three claims;
 * {@code -Dmodel.claims=4} visits ten times as many states and needs {@code -Xmx4g}.
 */
final class Configurations {
    private static final int CLAIMS = Integer.getInteger("model.claims", 3);

    private Configurations() {}

    /** One line of the report: a contract and a fault, paired with itself and each later fault so that no pair is searched twice. */
    record Group(String name, List<Setting> settings) {}

    static List<Group> groups() {
        List<Group> groups = new ArrayList<>();
        for (Contract contract : Contract.values()) {
            groups.add(new Group(contract + " no fault", List.of(setting(contract, EnumSet.noneOf(Fault.class)))));
            for (Fault fault : Fault.values()) {
                groups.add(new Group(contract + " " + fault + " with", pairsOf(contract, fault)));
            }
        }
        return groups;
    }

    private static List<Setting> pairsOf(Contract contract, Fault fault) {
        List<Setting> settings = new ArrayList<>();
        for (Fault other : Fault.values()) {
            if (fault.compareTo(other) <= 0) {
                settings.add(setting(contract, EnumSet.of(fault, other)));
            }
        }
        return settings;
    }

    /** Each contract with each single fault: the smaller set, used to show that a guard is not needed for safety. */
    static List<Setting> singles() {
        List<Setting> settings = new ArrayList<>();
        for (Contract contract : Contract.values()) {
            for (Fault fault : Fault.values()) {
                settings.add(setting(contract, EnumSet.of(fault)));
            }
        }
        return settings;
    }

    private static Setting setting(Contract contract, EnumSet<Fault> faults) {
        return Setting.of(contract, faults).withClaims(CLAIMS);
    }
}
