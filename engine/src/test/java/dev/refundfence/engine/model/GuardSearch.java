package dev.refundfence.engine.model;

import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Searches the protocol without one of its guards. */
final class GuardSearch {
    private static final int BOUND = 2_000_000;

    private GuardSearch() {}

    /** Searches for the shortest counterexample without the guard. A clean result means that there is none. */
    static SearchResult counterexample(Guard guard) {
        Setting setting = guard.scenario.setting().without(guard);
        if (guard.violation == Violation.STUCK) {
            return stuck(setting);
        }
        Set<Violation> wanted = guard.violation == Violation.NONE ? Violation.SAFETY : EnumSet.of(guard.violation);
        return search(setting, wanted).run();
    }

    /** Searches the guard's scenario with all guards in place. */
    static SearchResult searchWithAllGuards(Guard guard) {
        Setting setting = guard.scenario.setting();
        return search(setting, EnumSet.allOf(Violation.class)).run();
    }

    /** Searches {@code base} for safety violations without the guard. */
    static SearchResult safetyWithout(Guard guard, Setting base) {
        Setting setting = base.without(guard);
        return search(setting, Violation.SAFETY).run();
    }

    private static Search search(Setting setting, Set<Violation> wanted) {
        return new Search(new RefundModel(setting), setting.faults(), wanted, BOUND);
    }

    /** States are numbered breadth first, so the first stuck state is the nearest one. */
    private static SearchResult stuck(Setting setting) {
        Search search = search(setting, EnumSet.noneOf(Violation.class));
        SearchResult all = search.run();
        int stuck = Progress.of(setting).firstStuck(search.table(), 1);
        List<String> steps = stuck < 0 ? List.of() : search.steps(stuck);
        Violation violation = stuck < 0 ? Violation.NONE : Violation.STUCK;
        return new SearchResult(all.states(), steps.size(), Duration.ZERO, false, violation, steps);
    }
}
