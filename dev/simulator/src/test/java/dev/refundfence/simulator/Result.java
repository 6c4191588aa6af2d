package dev.refundfence.simulator;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * How a scenario ended.
 *
 * @param scenario with only the moves that did something
 * @param tier the highest of its payments
 * @param violation the broken invariant; null if there is none
 * @param lines the scenario in plain words
 * @param outcome the sends, the events and the balances, in one line
 * @param decisions for each decision by operators, the product's reason for asking them
 */
record Result(
        Scenario scenario,
        Tier tier,
        String violation,
        List<String> lines,
        String outcome,
        List<String> decisions,
        Set<Exemption> exemptions) {

    boolean hasViolation() {
        return violation != null;
    }

    /** One line, so that two versions of the product can be compared with diff. */
    String summary() {
        return "%s | %s | %s | %s | %s | %s".formatted(scenario, tier, outcome, decisions, exemptions, violation);
    }

    @Override
    public String toString() {
        return "-Dsimulator.scenario=" + scenario
                + lines.stream().map(line -> "\n    " + line).collect(Collectors.joining());
    }
}
