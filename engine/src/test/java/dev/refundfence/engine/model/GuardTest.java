package dev.refundfence.engine.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Removes one guard at a time: either a violation follows, or the guard is shown not to be needed for safety. */
class GuardTest {

    static List<Guard> withCounterexample() {
        return Arrays.stream(Guard.values())
                .filter(guard -> guard.violation != Violation.NONE)
                .toList();
    }

    static List<Guard> notNeededForSafety() {
        return Arrays.stream(Guard.values())
                .filter(guard -> !guard.isNeededForSafety())
                .toList();
    }

    @ParameterizedTest
    @MethodSource("withCounterexample")
    void model_finds_violation_when_required_safety_check_is_removed(Guard guard) {
        SearchResult found = GuardSearch.counterexample(guard);
        System.out.printf(
                "model: without %-28s %s in %s at depth %d of %,d states%s%n",
                guard.id(),
                found.violation(),
                guard.scenario.setting().description(),
                found.depth(),
                found.states(),
                found.describe());

        assertThat(found.violation()).isEqualTo(guard.violation);
    }

    @ParameterizedTest
    @MethodSource("notNeededForSafety")
    @Tag("long")
    @Tag("model")
    void model_stays_safe_when_optional_safety_check_is_removed(Guard guard) {
        List<Setting> settings = new ArrayList<>(Configurations.singles());
        settings.add(guard.scenario.setting());
        long states = 0;
        for (Setting setting : settings) {
            SearchResult found = GuardSearch.safetyWithout(guard, setting);
            states += found.states();
            assertThat(found.isClean() && found.exhausted())
                    .as("%s: %s", setting.description(), found.describe())
                    .isTrue();
        }
        System.out.printf("model: without %-28s safe in %,d states%n", guard.id(), states);
    }
}
