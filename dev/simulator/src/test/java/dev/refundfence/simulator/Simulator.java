package dev.refundfence.simulator;

import dev.refundfence.engine.Concurrently;
import dev.refundfence.engine.contracts.Archetype;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Makes scenarios from seeds, plays them, and shrinks those that break an invariant. For one thread. */
final class Simulator implements AutoCloseable {

    /** The scenarios of this seed and all higher ones have batches. */
    static final long FIRST_BATCH_SEED = 1_000_000_000_000_000L;
    /** The scenarios of this seed and all higher ones have sellers too. */
    static final long FIRST_SELLER_SEED = 2 * FIRST_BATCH_SEED;

    /** The scenarios of this seed and all higher ones have a database restore, and neither batches nor sellers. */
    static final long FIRST_RESTORE_SEED = 3 * FIRST_BATCH_SEED;

    private static final String ARCHETYPE = "archetype";

    /** A repeated one is likelier. */
    private static final List<String> PROVIDERS =
            List.of("stripe", "stripe", "stripe", "adyen", "adyen", "adyen", "paypal", "mollie", ARCHETYPE);

    private final Stage stage = new Stage();
    private final Play.Wiring wiring;

    Simulator(Play.Wiring wiring) {
        this.wiring = wiring;
    }

    /** Does the work for each item, on as many simulators as {@code simulator.threads} says. The results are in the items' order. */
    static <T, R> List<R> forEach(List<T> items, BiFunction<Simulator, T, R> work) {
        List<R> results = Collections.synchronizedList(new ArrayList<>(Collections.nCopies(items.size(), null)));
        AtomicInteger next = new AtomicInteger();
        Concurrently.run(Collections.nCopies(Integer.getInteger("simulator.threads", 2), () -> {
            try (Simulator simulator = new Simulator(Product::new)) {
                for (int i = next.getAndIncrement(); i < items.size(); i = next.getAndIncrement()) {
                    results.set(i, work.apply(simulator, items.get(i)));
                }
            }
            return results;
        }));
        return results;
    }

    Result play(Scenario scenario) {
        Iterator<Move> moves = scenario.moves().iterator();
        return new Play(stage, wiring, scenario, played -> moves.hasNext() ? moves.next() : null).play();
    }

    /**
     * The seed alone decides which moves are tried, so two products play the same scenario until they behave differently. The shop of a
     * negative seed has a past.
     */
    Result play(long seed) {
        Random random = random(seed);
        Theme.Family family = family(seed);
        Scenario scenario = new Scenario(provider(family, random), List.of());
        Theme theme = Theme.any(scenario.provider(), family, random);
        // Most duplicates have equal amounts.
        String amount = random.nextInt(3) == 0 ? "30" : null;
        List<Move> opening = theme.opening(random, amount);
        int length = opening.isEmpty() ? 4 + random.nextInt(7) : opening.size() + random.nextInt(5);
        List<Move> tries = theme.tries(random, amount);
        // Without this, most scenarios would end in tier 3, where little is checked.
        if (random.nextInt(4) > 0) {
            tries = withAtMost(opening.stream().anyMatch(Move::isExceptional) ? 0 : random.nextInt(2), tries);
        }
        Iterator<Move> moves = Stream.concat(opening.stream(), tries.stream()).iterator();
        return new Play(stage, wiring, scenario, played -> played < length && moves.hasNext() ? moves.next() : null)
                .play();
    }

    private static List<Move> withAtMost(int exceptionalMoves, List<Move> moves) {
        List<Move> kept = new ArrayList<>();
        for (Move move : moves) {
            if (!move.isExceptional()
                    || kept.stream().filter(Move::isExceptional).count() < exceptionalMoves) {
                kept.add(move);
            }
        }
        return kept;
    }

    private static Theme.Family family(long seed) {
        if (seed >= FIRST_RESTORE_SEED) {
            return Theme.Family.WITH_RESTORE;
        }
        if (seed >= FIRST_SELLER_SEED) {
            return Theme.Family.WITH_SELLERS;
        }
        if (seed >= FIRST_BATCH_SEED) {
            return Theme.Family.WITH_BATCHES;
        }
        return seed < 0 ? Theme.Family.WITH_PAST : Theme.Family.PLAIN;
    }

    private static String provider(Theme.Family family, Random random) {
        if (family == Theme.Family.WITH_SELLERS) {
            return Scenario.WITH_SELLERS;
        }
        String archetype = Archetype.values()[random.nextInt(Archetype.values().length)].name();
        String drawn = family == Theme.Family.WITH_RESTORE
                ? Brand.values()[random.nextInt(Brand.values().length)].word()
                : PROVIDERS
                        .get(random.nextInt(PROVIDERS.size()))
                        .replace(ARCHETYPE, archetype.toLowerCase(Locale.ROOT));
        return System.getProperty("simulator.provider", drawn);
    }

    /** The first numbers of neighbouring seeds are alike unless the seed is spread. */
    static Random random(long seed) {
        return new Random(seed * 0x9E3779B97F4A7C15L);
    }

    /** A scenario with the same violation from which no move can be taken, and in which none can be made plainer. */
    Result shrink(Result failure) {
        for (Scenario smaller : smaller(failure.scenario())) {
            Result result = play(smaller);
            if (failure.violation().equals(result.violation())) {
                return shrink(result);
            }
        }
        return failure;
    }

    private static List<Scenario> smaller(Scenario scenario) {
        List<Move> moves = scenario.moves();
        List<Scenario> smaller = new ArrayList<>();
        for (int i = moves.size() - 1; i >= 0; i--) {
            List<Move> rest = new ArrayList<>(moves);
            rest.remove(i);
            smaller.add(scenario.with(rest));
        }
        smaller.add(scenario.with(
                moves.stream().map(move -> new Move(move.kind(), move.how(), 0)).toList()));
        for (int i = 0; i < moves.size(); i++) {
            Move move = moves.get(i);
            List<Move> plainer = new ArrayList<>(moves);
            plainer.set(i, new Move(move.kind(), move.kind().options().getFirst(), move.which()));
            smaller.add(scenario.with(plainer));
        }
        return smaller.stream()
                .filter(other -> !other.equals(scenario))
                .distinct()
                .toList();
    }

    @Override
    public void close() {
        stage.close();
    }
}
