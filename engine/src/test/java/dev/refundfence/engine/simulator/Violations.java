package dev.refundfence.engine.simulator;

import java.util.ArrayList;
import java.util.List;

/** What the judges have found in one story. */
final class Violations {

    /**
     * A broken invariant.
     *
     * @param symptom the invariant and how it is broken, without keys or amounts, so that it is the same in a shorter story
     * @param detail the keys and amounts
     */
    record Violation(String symptom, String detail) {}

    private final Truth truth;
    private final List<Violation> found = new ArrayList<>();
    private List<String> linesUntilEnd;

    Violations(Truth truth) {
        this.truth = truth;
    }

    /** Records a violation after which the story can go on, such as a needless review. Each symptom counts once. */
    void add(String symptom, String detail) {
        if (!endTheStory() && found.stream().noneMatch(other -> other.symptom().equals(symptom))) {
            found.add(new Violation(symptom, detail));
            truth.say("!! " + symptom + " (" + detail + ")");
        }
    }

    /** Records a violation after which the truth and the product no longer agree, so that nothing more can be judged. */
    void addLast(String symptom, String detail) {
        if (!endTheStory()) {
            add(symptom, detail);
            linesUntilEnd = List.copyOf(truth.lines);
        }
    }

    /** Ends a story that the truth cannot follow any further. */
    void endWithoutVerdict() {
        if (!endTheStory()) {
            linesUntilEnd = List.copyOf(truth.lines);
        }
    }

    boolean endTheStory() {
        return linesUntilEnd != null;
    }

    List<Violation> all() {
        return List.copyOf(found);
    }

    List<String> lines() {
        return endTheStory() ? linesUntilEnd : truth.lines;
    }
}
