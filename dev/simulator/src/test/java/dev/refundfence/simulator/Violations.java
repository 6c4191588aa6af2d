package dev.refundfence.simulator;

import dev.refundfence.simulator.Truth.Doubt;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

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
    private final Set<Excuse> excuses = EnumSet.noneOf(Excuse.class);
    private final Set<Doubt> doubts = EnumSet.noneOf(Doubt.class);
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
    void endWithoutVerdict(Excuse why) {
        excuse(why);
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

    /** Counts the excuse, and returns whether there is one. Call it only where an invariant would otherwise be broken. */
    boolean excuse(Excuse excuse) {
        if (excuse != null && !endTheStory()) {
            excuses.add(excuse);
        }
        return excuse != null;
    }

    boolean excuseIf(boolean applies, Excuse excuse) {
        return applies && excuse(excuse);
    }

    /** Counts a doubt that has justified a review or a case. */
    void explainBy(Doubt doubt) {
        doubts.add(doubt);
    }

    Set<Excuse> excuses() {
        return Set.copyOf(excuses);
    }

    Set<Doubt> doubts() {
        return Set.copyOf(doubts);
    }
}
