package dev.refundfence.engine.model;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Checks progress (I9) in a simple form: from a given state, some sequence of steps without faults closes the refund or moves it to review.
 */
final class Progress {
    private static final int MAX_STATES = 200_000;

    private final RefundModel model;
    private final Codec codec = new Codec();
    private final World current;
    private final World next;
    /** States already known to reach rest, cached so that no path is searched twice. */
    private final StateTable reachesRest = new StateTable();

    /** Creates a checker. {@code model} should allow more claims than the search whose states are checked. */
    Progress(RefundModel model) {
        this.model = model;
        this.current = model.initial();
        this.next = model.initial();
    }

    /** A checker for a search with this setting. It allows extra claims, because faults may have used up the usual ones. */
    static Progress of(Setting setting) {
        return new Progress(new RefundModel(setting.withClaims(World.ATTEMPTS)));
    }

    /** Checks every {@code stride}-th state and returns the first that cannot reach rest; -1 if there is none. */
    int firstStuck(StateTable searched, int stride) {
        for (int number = 0; number < searched.size(); number += stride) {
            model.read(next, codec, searched.words(), searched.offset(number));
            if (!canRest()) {
                return number;
            }
        }
        return -1;
    }

    private boolean canRest() {
        DepthFirstSearch search = new DepthFirstSearch();
        search.visit(-1);
        while (!search.open.isEmpty() && search.visited.size() < MAX_STATES) {
            if (search.expand(search.open.pop())) {
                return true;
            }
        }
        return false;
    }

    /** Searches depth first, because a path to rest is short if one exists. */
    private final class DepthFirstSearch implements Choices {
        private final StateTable visited = new StateTable();
        private final Deque<Integer> open = new ArrayDeque<>();
        private int parent;

        /** Records the state that was just reached. */
        void visit(int from) {
            model.write(next, codec);
            if (visited.add(codec.words(), from)) {
                open.push(visited.size() - 1);
            }
        }

        boolean expand(int number) {
            model.read(current, codec, visited.words(), visited.offset(number));
            model.write(current, codec);
            if (model.isAtRest(current) || reachesRest.contains(codec.words())) {
                remember(number);
                return true;
            }
            parent = number;
            model.offer(current, this);
            return false;
        }

        private void remember(int number) {
            for (int at = number; at >= 0; at = visited.parent(at)) {
                model.read(current, codec, visited.words(), visited.offset(at));
                model.write(current, codec);
                reachesRest.add(codec.words(), -1);
            }
        }

        @Override
        public void step(Supplier<String> description, Consumer<World> effect) {
            model.read(next, codec, visited.words(), visited.offset(parent));
            effect.accept(next);
            visit(parent);
        }

        @Override
        public void fault(Fault fault, Supplier<String> description, Consumer<World> effect) {}

        @Override
        public String name(int worker) {
            throw new IllegalStateException("a progress check describes no steps; worker " + worker);
        }
    }
}
