package dev.refundfence.engine.model;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A breadth-first search, so the first violation found has the shortest counterexample. Not thread-safe.
 */
final class Search {
    private final RefundModel model;
    private final Set<Fault> faults;
    private final Set<Violation> wanted;
    private final int bound;
    private final StateTable table = new StateTable();
    private final Codec codec = new Codec();
    private final World current;
    private final World next;
    private int bad = -1;
    private Violation violation = Violation.NONE;

    /**
     * Prepares a search.
     *
     * @param wanted the violations that end the search; others are ignored
     * @param bound the maximum number of states to visit
     */
    Search(RefundModel model, Set<Fault> faults, Set<Violation> wanted, int bound) {
        this.model = model;
        this.faults = faults;
        this.wanted = wanted;
        this.bound = bound;
        this.current = model.initial();
        this.next = model.initial();
    }

    SearchResult run() {
        long started = System.nanoTime();
        visit(next, -1);
        int depth = 0;
        int layerEnd = table.size();
        int number = 0;
        Expansion expansion = new Expansion();
        while (number < table.size() && bad < 0 && table.size() < bound) {
            if (number == layerEnd) {
                depth++;
                layerEnd = table.size();
            }
            expansion.of(number++);
        }
        Duration time = Duration.ofNanos(System.nanoTime() - started);
        List<String> steps = bad < 0 ? List.of() : steps(bad);
        boolean exhausted = bad < 0 && number == table.size();
        return new SearchResult(table.size(), bad < 0 ? depth : steps.size(), time, exhausted, violation, steps);
    }

    StateTable table() {
        return table;
    }

    /** Describes the steps by which a state was first reached. */
    List<String> steps(int number) {
        return new PathReplay().describe(number);
    }

    /** Records a state. The first wanted violation ends the search. */
    private void visit(World state, int parent) {
        model.write(state, codec);
        if (table.add(codec.words(), parent)) {
            Violation found = model.check(state);
            if (found != Violation.NONE && wanted.contains(found) && bad < 0) {
                bad = table.size() - 1;
                violation = found;
            }
        }
    }

    /** Takes every step from one state. */
    private final class Expansion implements Choices {
        private int parent;

        void of(int number) {
            parent = number;
            model.read(current, codec, table.words(), table.offset(number));
            model.offer(current, this);
        }

        @Override
        public void step(Supplier<String> description, Consumer<World> effect) {
            if (bad >= 0) {
                return;
            }
            model.read(next, codec, table.words(), table.offset(parent));
            effect.accept(next);
            visit(next, parent);
        }

        @Override
        public void fault(Fault fault, Supplier<String> description, Consumer<World> effect) {
            if (faults.contains(fault)) {
                step(description, effect);
            }
        }

        @Override
        public String name(int worker) {
            throw new IllegalStateException("an expansion describes no steps; worker " + worker);
        }
    }

    /** Replays one path to collect the descriptions of its steps. */
    private final class PathReplay implements Choices {
        private final List<String> lines = new ArrayList<>();
        private final String[] names = {"worker A", "worker B"};
        private int parent;
        private int child;
        private boolean matched;
        private boolean swapped;

        List<String> describe(int number) {
            List<Integer> path = new ArrayList<>();
            for (int at = number; at >= 0; at = table.parent(at)) {
                path.add(at);
            }
            Collections.reverse(path);
            for (int at = 1; at < path.size(); at++) {
                parent = path.get(at - 1);
                child = path.get(at);
                matched = false;
                model.read(current, codec, table.words(), table.offset(parent));
                model.offer(current, this);
                swapNames();
            }
            return List.copyOf(lines);
        }

        /** Packing may swap the two workers, so their names are swapped with them. */
        private void swapNames() {
            if (swapped) {
                String first = names[0];
                names[0] = names[1];
                names[1] = first;
            }
        }

        @Override
        public void step(Supplier<String> description, Consumer<World> effect) {
            if (matched) {
                return;
            }
            model.read(next, codec, table.words(), table.offset(parent));
            effect.accept(next);
            swapped = model.write(next, codec);
            if (table.isAt(child, codec.words())) {
                matched = true;
                lines.add(description.get());
            }
        }

        @Override
        public void fault(Fault fault, Supplier<String> description, Consumer<World> effect) {
            if (faults.contains(fault)) {
                step(description, effect);
            }
        }

        @Override
        public String name(int worker) {
            return names[worker];
        }
    }
}
