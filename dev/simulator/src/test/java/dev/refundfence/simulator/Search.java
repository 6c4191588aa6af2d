package dev.refundfence.simulator;

import dev.refundfence.simulator.Truth.Doubt;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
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
     * Prints how often each excuse and symptom occurred, and returns a shortest story of each. With the property {@code simulator.log}, writes one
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
                    if (!result.violations().isEmpty()) {
                        System.out.println(seed + " " + result.symptoms() + " " + result.story());
                    }
                    return new Played(seed, result);
                });
        printSpeed(count, started);
        printCounts(played);
        printExcuses(played.stream().map(Played::result).toList());
        String log = System.getProperty("simulator.log");
        if (log != null) {
            Files.write(
                    Path.of(log),
                    played.stream()
                            .map(each -> each.seed() + " " + each.result().summary())
                            .toList());
        }
        Map<String, List<Played>> bySymptom = new TreeMap<>();
        for (Played each : played) {
            each.result()
                    .symptoms()
                    .forEach(symptom -> bySymptom
                            .computeIfAbsent(symptom, any -> new ArrayList<>())
                            .add(each));
        }
        bySymptom.forEach((symptom, stories) -> System.out.printf("%6d %s%n", stories.size(), symptom));
        return bySymptom.isEmpty()
                ? List.of()
                : Simulator.forEach(
                        List.copyOf(bySymptom.keySet()),
                        (simulator, symptom) -> shortest(simulator, symptom, bySymptom.get(symptom)));
    }

    private static void printCounts(List<Played> played) {
        System.out.printf("%-24s %7s %7s %9s %8s%n", "provider", "stories", "moves", "decisions", "violated");
        played.stream()
                .map(Played::result)
                .collect(Collectors.groupingBy(result -> result.story().provider(), TreeMap::new, Collectors.toList()))
                .forEach((provider, results) -> System.out.printf(
                        "%-24s %7d %7d %9d %8d%n",
                        provider,
                        results.size(),
                        results.stream()
                                .mapToInt(result -> result.story().moves().size())
                                .sum(),
                        results.stream()
                                .mapToInt(result -> result.decisions().size())
                                .sum(),
                        results.stream()
                                .filter(result -> !result.violations().isEmpty())
                                .count()));
    }

    private static void printExcuses(List<Result> results) {
        String row = "%-24s %7s  %s%n";
        System.out.printf(row, "excuse", "stories", "why");
        for (Excuse excuse : Excuse.values()) {
            System.out.printf(
                    row,
                    excuse.name().toLowerCase(Locale.ROOT),
                    count(results, result -> result.excuses().contains(excuse)),
                    (excuse.leavesNoVerdict() ? "NO VERDICT: " : "") + excuse.why);
        }
        System.out.printf(row, "doubt", "stories", "why a person was asked");
        for (Doubt doubt : Doubt.values()) {
            System.out.printf(
                    row, doubt.word(), count(results, result -> result.doubts().contains(doubt)), doubt.why);
        }
        System.out.printf(
                "%d of %d stories have no verdict%n", count(results, result -> !result.hasVerdict()), results.size());
    }

    private static long count(List<Result> results, Predicate<Result> which) {
        return results.stream().filter(which).count();
    }

    private static String shortest(Simulator simulator, String symptom, List<Played> stories) {
        Played first = stories.stream()
                .min(Comparator.comparing(each -> each.result().story().moves().size()))
                .orElseThrow();
        boolean shrinks = !"false".equals(System.getProperty("simulator.shrink"));
        return "%s, from seed %d:%n  %s%n"
                .formatted(symptom, first.seed(), shrinks ? simulator.shrink(first.result(), symptom) : first.result());
    }

    private static void printSpeed(long stories, long startedNanos) {
        System.out.printf("%d stories, %.1f a second%n", stories, stories * 1e9 / (System.nanoTime() - startedNanos));
    }
}
