package dev.refundfence.runner;

import dev.refundfence.runner.Result.Kind;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** One run of {@code ./refunds test}, after the build. Exit status: 0 all passed, 1 something failed, 2 usage. */
final class TestRun {
    // More than two cores can serve, because tests often wait. With five, the longest one ends alone.
    // A fork with its services needs up to 3 GB.
    private static final int FORKS_AT_ONCE = 4;

    // The format of Progress.started in the module services.
    private static final Pattern SERVICE_START = Pattern.compile("started in (\\d+\\.\\d) s");

    private final Path home;
    private final Path logs;
    private final PrintStream out;
    private final List<Result> results = new ArrayList<>();
    private final List<Double> serviceStarts = new ArrayList<>();

    TestRun(Path home, PrintStream out) {
        this.home = home;
        this.logs = home.resolve(".cache/test");
        this.out = out;
    }

    public static void main(String[] arguments) throws IOException, InterruptedException, ExecutionException {
        Plan plan;
        try {
            plan = Plan.of(List.of(arguments), System.getenv().getOrDefault("LONG_RUN_DAY", ""));
        } catch (IllegalArgumentException wrong) {
            System.err.println("refunds: " + wrong.getMessage());
            System.exit(2);
            return;
        }
        TestRun run = new TestRun(Path.of(System.getProperty("refunds.home")), System.out);
        System.exit(run.passes(plan, Long.getLong("build.seconds", 0)) ? 0 : 1);
    }

    boolean passes(Plan plan, long buildSeconds) throws IOException, InterruptedException, ExecutionException {
        out.println("running " + plan.announcement());
        out.println("what tests print goes to " + Files.createDirectories(logs));
        long started = System.nanoTime();
        SqlCoverage coverage = new SqlCoverage(home, logs);
        for (List<Fork> stage : plan.stages(home, coverage)) {
            int before = results.size();
            run(stage);
            if (results.size() == before && plan.names().isEmpty()) {
                results.add(Result.failure(stage.getFirst().tags(), "no test has these tags"));
            }
        }
        if (plan.longRuns().contains(LongRun.MARIADB)) {
            results.addAll(coverage.missed());
        }
        for (String name : plan.names()) {
            if (results.stream().noneMatch(result -> result.name().matches(Plan.pattern(name)))) {
                results.add(Result.failure(
                        name, "no test of this name ran; a long one is named as Class#method or 'Class#*'"));
            }
        }

        printTimes(buildSeconds, TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - started));
        of(Kind.SKIPPED).forEach(test -> out.println("skipped: " + test.name() + ": " + test.reason()));
        of(Kind.FAILED).forEach(test -> out.println("failed: " + test.name() + ": " + test.reason()));
        // Scripts and CI read the last line.
        out.println(of(Kind.PASSED).size() + " passed, " + of(Kind.FAILED).size() + " failed, "
                + of(Kind.SKIPPED).size() + " skipped");
        return of(Kind.FAILED).isEmpty();
    }

    private void run(List<Fork> stage) throws IOException, InterruptedException, ExecutionException {
        try (ExecutorService threads = Executors.newFixedThreadPool(FORKS_AT_ONCE)) {
            List<Future<List<Result>>> running = stage.stream()
                    .map(fork -> threads.submit(() -> fork.run(logs, out)))
                    .toList();
            for (Future<List<Result>> fork : running) {
                results.addAll(fork.get());
            }
        }
        for (Fork fork : stage) {
            // Latin-1 takes any byte that a test printed.
            SERVICE_START
                    .matcher(Files.readString(fork.log(logs), StandardCharsets.ISO_8859_1))
                    .results()
                    .forEach(start -> serviceStarts.add(Double.valueOf(start.group(1))));
        }
    }

    private void printTimes(long buildSeconds, long testSeconds) {
        out.printf("%nthe slowest classes%n");
        of(Kind.CLASS).stream()
                .sorted(Comparator.comparingLong(Result::millis).reversed())
                .limit(10)
                .forEach(type -> out.printf(Locale.ROOT, "%7.1f s  %s%n", type.millis() / 1000.0, type.name()));
        out.printf(Locale.ROOT, "%n%7d s  building and checking%n", buildSeconds);
        out.printf(Locale.ROOT, "%7d s  testing, in up to %d JVMs at once%n", testSeconds, FORKS_AT_ONCE);
        out.printf(
                Locale.ROOT,
                "%7.0f s  starting services: %d starts during the tests, summed over the JVMs%n",
                serviceStarts.stream().mapToDouble(Double::doubleValue).sum(),
                serviceStarts.size());
        out.printf(Locale.ROOT, "%7d s  in all%n%n", buildSeconds + testSeconds);
    }

    private List<Result> of(Kind kind) {
        return results.stream().filter(result -> result.kind() == kind).toList();
    }
}
