package dev.refundfence.engine.model;

import java.time.Duration;
import java.util.List;

/**
 * The result of a search.
 *
 * @param states the number of distinct states visited
 * @param depth the number of steps to the violation, or to the deepest state if there is none
 * @param time the duration of the search
 * @param exhausted whether every reachable state was visited
 * @param violation the nearest violation; {@link Violation#NONE} if there is none
 * @param steps the shortest sequence of steps that leads to it
 */
record SearchResult(int states, int depth, Duration time, boolean exhausted, Violation violation, List<String> steps) {

    boolean isClean() {
        return violation == Violation.NONE;
    }

    String describe() {
        return describe(violation, steps);
    }

    /** Numbered steps, followed by the violation. */
    static String describe(Violation violation, List<String> steps) {
        StringBuilder text = new StringBuilder();
        int number = 1;
        for (String line : steps) {
            text.append(String.format("%n%4d. %s", number++, line));
        }
        return text.append(String.format("%n      => %s: %s", violation.invariant, violation.description))
                .toString();
    }
}
