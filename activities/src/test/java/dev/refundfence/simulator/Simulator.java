package dev.refundfence.simulator;

import dev.refundfence.contracts.Archetype;
import dev.refundfence.simulator.Move.Kind;
import dev.refundfence.simulator.Play.Result;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Makes stories from seeds, plays them, and shrinks those that break an invariant. For one thread. */
final class Simulator implements AutoCloseable {

    private static final int MOST_TRIES = 80;

    private final Stage stage = new Stage();
    private final Play.Wiring wiring;

    Simulator(Play.Wiring wiring) {
        this.wiring = wiring;
    }

    Result play(Story story) {
        Iterator<Move> moves = story.moves().iterator();
        return new Play(stage, wiring, story, played -> moves.hasNext() ? moves.next() : null).play();
    }

    /**
     * Each seed draws from a part of the kinds of move only (swarm testing). With all kinds in every story, the common faults
     * would end it before a rare one is reached.
     */
    Result play(long seed) {
        // The first numbers of neighbouring seeds are alike unless the seed is spread.
        Random random = new Random(seed * 0x9E3779B97F4A7C15L);
        Archetype other = Archetype.values()[random.nextInt(Archetype.values().length)];
        String drawn = random.nextInt(3) > 0 ? Story.STRIPE : other.name().toLowerCase(Locale.ROOT);
        Story story = new Story(System.getProperty("simulator.provider", drawn), List.of());
        // M7 speaks only of stories without a fault, and chance alone makes few of those.
        boolean everyday = random.nextInt(8) == 0;
        List<Kind> kinds = Stream.of(Kind.values())
                .filter(kind -> !everyday || Kind.EVERYDAY.contains(kind))
                .filter(kind -> random.nextInt(100) < (everyday ? Math.max(50, kind.share) : kind.share))
                .flatMap(kind -> Collections.nCopies(kind.frequency, kind).stream())
                .toList();
        int length = 5 + random.nextInt(7);
        Iterator<Move> moves = Stream.generate(
                        () -> kinds.get(random.nextInt(kinds.size())).any(random))
                .limit(MOST_TRIES)
                .iterator();
        return new Play(stage, wiring, story, played -> played < length && moves.hasNext() ? moves.next() : null)
                .play();
    }

    /** A shortest story with the same symptom. */
    Result shrink(Result failure) {
        return shrink(failure, smaller -> smaller.symptom().equals(failure.symptom()));
    }

    /** A story that still {@code fails}, and from which no move or pair of moves can be taken and none made plainer. */
    private Result shrink(Result failure, Predicate<Result> fails) {
        for (Story smaller : smaller(failure.story())) {
            Result result = play(smaller);
            if (fails.test(result)) {
                return shrink(result, fails);
            }
        }
        return failure;
    }

    private static List<Story> smaller(Story story) {
        List<Move> moves = story.moves();
        List<Story> smaller = new ArrayList<>();
        for (int i = moves.size() - 1; i >= 0; i--) {
            smaller.add(story.with(without(moves, i)));
        }
        if (!story.provider().equals(Story.STRIPE)) {
            smaller.add(new Story(Story.STRIPE, moves));
        }
        smaller.add(story.with(
                moves.stream().map(move -> new Move(move.kind(), move.how(), 0)).toList()));
        for (int i = 0; i < moves.size(); i++) {
            Move move = moves.get(i);
            smaller.add(story.with(replace(moves, i, new Move(move.kind(), move.how(), 0))));
            smaller.add(story.with(replace(
                    moves, i, new Move(move.kind(), move.kind().options().getFirst(), move.which()))));
        }
        for (int i = 0; i < moves.size(); i++) {
            for (int j = 0; j < i; j++) {
                smaller.add(story.with(without(without(moves, i), j)));
            }
        }
        return smaller.stream().filter(other -> !other.equals(story)).distinct().toList();
    }

    private static List<Move> without(List<Move> moves, int index) {
        List<Move> rest = new ArrayList<>(moves);
        rest.remove(index);
        return rest;
    }

    private static List<Move> replace(List<Move> moves, int index, Move plainer) {
        List<Move> changed = new ArrayList<>(moves);
        changed.set(index, plainer);
        return changed;
    }

    @Override
    public void close() {
        stage.close();
    }
}
