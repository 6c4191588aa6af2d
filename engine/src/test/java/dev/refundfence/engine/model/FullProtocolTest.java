package dev.refundfence.engine.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Searches the protocol with all guards in place. Each configuration is one search; two run at a time. */
class FullProtocolTest {
    private static final int WORKERS = Math.min(2, Runtime.getRuntime().availableProcessors());

    @Test
    @Tag("slow")
    void invariants_hold_with_any_one_fault() throws Exception {
        search(List.of(new Configurations.Group("each contract, each fault alone", Configurations.singles())));
    }

    @Test
    @Tag("long")
    @Tag("model")
    void invariants_hold_with_any_two_faults() throws Exception {
        search(Configurations.groups());
    }

    @Test
    @Tag("long")
    @Tag("model")
    void invariants_hold_when_resending_after_key_expiry() throws Exception {
        search(Stream.of(Contract.values())
                .map(contract -> new Configurations.Group(
                        contract + " sent again with",
                        Stream.of(Fault.LOST_RESPONSE, Fault.DELAY, Fault.COPY, Fault.CRASH, Fault.UNREACHABLE)
                                .map(fault ->
                                        Setting.of(contract, Set.of(Fault.REJECT, Fault.FORGET, Fault.OPERATOR, fault)))
                                .toList()))
                .toList());
    }

    /** Some guards' counterexamples need more faults or claims than the other searches use. */
    @Test
    @Tag("long")
    @Tag("model")
    void model_checker_finds_no_violation_with_all_safety_checks_enabled() {
        for (Guard guard : Guard.values()) {
            SearchResult found = GuardSearch.searchWithAllGuards(guard);
            assertThat(found.exhausted())
                    .as("%s: %s", guard.id(), found.describe())
                    .isTrue();
        }
    }

    private static void search(List<Configurations.Group> groups) throws Exception {
        long started = System.nanoTime();
        long states = 0;
        List<String> failures = new ArrayList<>();
        try (ExecutorService pool = Executors.newFixedThreadPool(WORKERS)) {
            for (Configurations.Group group : groups) {
                List<CheckResult> checked = check(group, pool);
                states += report(group, checked);
                checked.stream()
                        .filter(c -> !c.isClean())
                        .map(CheckResult::failure)
                        .forEach(failures::add);
            }
        }
        System.out.printf(
                "model: %d searches, %,d states, %d failures in %d s%n",
                groups.stream().mapToInt(group -> group.settings().size()).sum(),
                states,
                failures.size(),
                (System.nanoTime() - started) / 1_000_000_000);

        assertThat(failures).isEmpty();
    }

    private static List<CheckResult> check(Configurations.Group group, ExecutorService pool)
            throws InterruptedException, ExecutionException {
        List<Future<CheckResult>> running = new ArrayList<>();
        for (Setting setting : group.settings()) {
            running.add(pool.submit(() -> CheckResult.of(setting)));
        }
        List<CheckResult> checked = new ArrayList<>();
        for (Future<CheckResult> one : running) {
            checked.add(one.get());
        }
        return checked;
    }

    private static long report(Configurations.Group group, List<CheckResult> checked) {
        long states = checked.stream().mapToLong(c -> c.found().states()).sum();
        int depth = checked.stream().mapToInt(c -> c.found().depth()).max().orElse(0);
        long millis =
                checked.stream().mapToLong(c -> c.found().time().toMillis()).sum();
        boolean exhausted = checked.stream().allMatch(c -> c.found().exhausted());
        System.out.printf(
                "model: %-40s %2d searches %,11d states  depth %2d  %6.1f s  %s%n",
                group.name(),
                checked.size(),
                states,
                depth,
                millis / 1000.0,
                exhausted ? "exhausted" : "NOT EXHAUSTED");
        return states;
    }

    /**
     * The result of checking one configuration for violations and for progress.
     *
     * @param setting what was searched
     * @param found the result of the search for violations
     * @param stuck the path to the nearest state from which the refund cannot finish; empty if there is none
     */
    private record CheckResult(Setting setting, SearchResult found, List<String> stuck) {
        private static final int BOUND = Integer.getInteger("model.bound", 20_000_000);
        /** With two or more faults, progress is checked for every STRIDE-th state only. */
        private static final int STRIDE = Integer.getInteger("model.progress.stride", 16);

        static CheckResult of(Setting setting) {
            Search search =
                    new Search(new RefundModel(setting), setting.faults(), EnumSet.allOf(Violation.class), BOUND);
            SearchResult found = search.run();
            int stride = setting.faults().size() < 2 ? 1 : STRIDE;
            int stuck = Progress.of(setting).firstStuck(search.table(), stride);
            return new CheckResult(setting, found, stuck < 0 ? List.of() : search.steps(stuck));
        }

        boolean isClean() {
            return found.isClean() && found.exhausted() && stuck.isEmpty();
        }

        /** Describes the failure for an assertion message. */
        String failure() {
            if (!found.isClean()) {
                return setting.description() + ": " + found.describe();
            }
            String why = found.exhausted()
                    ? SearchResult.describe(Violation.STUCK, stuck)
                    : "the search reached its limit of states";
            return setting.description() + ": " + why;
        }
    }
}
