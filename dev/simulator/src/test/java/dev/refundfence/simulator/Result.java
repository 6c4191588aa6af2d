package dev.refundfence.simulator;

import dev.refundfence.simulator.Truth.Doubt;
import dev.refundfence.simulator.Violations.Violation;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * How a story ended.
 *
 * @param story with only the moves that did something
 * @param outcome the sends, the events and the balances, in one line
 * @param doubts those that have justified a review or a case
 */
record Result(
        Story story,
        List<Violation> violations,
        List<String> lines,
        String outcome,
        List<Decided> decisions,
        Set<Excuse> excuses,
        Set<Doubt> doubts) {

    /** A decision by people, with the product's reason for asking them and the doubts that the payment really had. */
    record Decided(Desk.Verb verb, String reason, Set<Doubt> doubts) {}

    boolean hasVerdict() {
        return !violations.isEmpty() || excuses.stream().noneMatch(Excuse::leavesNoVerdict);
    }

    List<String> symptoms() {
        return violations.stream().map(Violation::symptom).toList();
    }

    /** One line, so that two products can be compared with diff. */
    String summary() {
        return String.join(
                " | ",
                story.toString(),
                outcome,
                decisions.stream().map(Decided::verb).toList().toString(),
                symptoms().toString(),
                excuses.stream().sorted().toList().toString());
    }

    static String stackTrace(Exception e) {
        StringWriter text = new StringWriter();
        e.printStackTrace(new PrintWriter(text));
        return text.toString();
    }

    @Override
    public String toString() {
        return "-Dsimulator.story=" + story
                + lines.stream().map(line -> "\n    " + line).collect(Collectors.joining());
    }
}
