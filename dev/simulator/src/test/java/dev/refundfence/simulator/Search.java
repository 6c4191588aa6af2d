package dev.refundfence.simulator;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** Plays a range of seeds to its end, whatever they find. */
final class Search {

    private record Played(long seed, Result result) {}

    private Search() {}

    /**
     * Prints how often each tier, exemption and violation occurred, and returns a shortest scenario of each violation. With the property {@code simulator.log}, writes one
     * line for each seed to that file.
     */
    static List<String> run(long from, int count) throws IOException {
        System.out.println("-Dsimulator.from=" + from + " -Dsimulator.count=" + count);
        long started = System.nanoTime();
        List<Played> played =
                Simulator.forEach(LongStream.range(from, from + count).boxed().toList(), (simulator, seed) -> {
                    if (seed > from && (seed - from) % 1_000 == 0) {
                        printSpeed(seed - from, started);
                    }
                    Result result = simulator.play(seed);
                    if (result.hasViolation()) {
                        System.out.println(seed + " " + result.violation() + ": " + result.scenario());
                    }
                    return new Played(seed, result);
                });
        printSpeed(count, started);
        printCounts(played.stream().map(Played::result).toList());
        String log = System.getProperty("simulator.log");
        if (log != null) {
            Files.write(
                    Path.of(log),
                    played.stream()
                            .map(each -> each.seed() + " " + each.result().summary())
                            .toList());
        }
        Map<String, List<Played>> byViolation = played.stream()
                .filter(each -> each.result().hasViolation())
                .collect(Collectors.groupingBy(each -> each.result().violation(), TreeMap::new, Collectors.toList()));
        byViolation.forEach((violation, scenarios) -> System.out.printf("%6d %s%n", scenarios.size(), violation));
        return byViolation.isEmpty()
                ? List.of()
                : Simulator.forEach(List.copyOf(byViolation.values()), Search::shortest);
    }

    private static void printCounts(List<Result> results) {
        for (Tier tier : Tier.values()) {
            System.out.printf("%6d in tier %d%n", count(results, result -> result.tier() == tier), tier.ordinal() + 1);
        }
        for (Exemption exemption : Exemption.values()) {
            long scenarios = count(results, result -> result.exemptions().contains(exemption));
            System.out.printf("%6d %s: %s%n", scenarios, exemption, exemption.description);
        }
    }

    private static long count(List<Result> results, Predicate<Result> which) {
        return results.stream().filter(which).count();
    }

    private static String shortest(Simulator simulator, List<Played> scenarios) {
        Played first = scenarios.stream()
                .min(Comparator.comparing(
                        each -> each.result().scenario().moves().size()))
                .orElseThrow();
        boolean shrinks = !"false".equals(System.getProperty("simulator.shrink"));
        return "%s, from seed %d:%n  %s%n"
                .formatted(
                        first.result().violation(),
                        first.seed(),
                        shrinks ? simulator.shrink(first.result()) : first.result());
    }

    private static void printSpeed(long scenarios, long startedNanos) {
        System.out.printf(
                "%d scenarios, %.1f a second%n", scenarios, scenarios * 1e9 / (System.nanoTime() - startedNanos));
    }
}
