package dev.refundfence.benchmark;

import dev.refundfence.benchmark.BenchCommand.Leg;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * One run of {@code ./refunds bench}. It starts each design as a contender, warms them up, measures throughput and
 * latency in rounds, and finally kills them to count the refunds that they pay twice.
 */
final class Benchmark {
    /** Refund Fence's limit for both its caller and its provider, set so high that no contender reaches it. */
    private static final int MOST_A_SECOND = 1000;

    // The contenders count as idle when together they use less than a fifth of one core.
    private static final int IDLE_WINDOW_MILLIS = 200;
    private static final int IDLE_CPU_MILLIS = 40;
    private static final int IDLE_WITHIN_SECONDS = 3;

    private static final int HISTORIES = 10;

    /** Each client keeps one refund open, so this is also the size of the backlog. */
    private static final int CLIENTS = 32;

    /** How many refunds are timed for each contender and round. */
    private static final int LATENCY_SAMPLES = 17;

    private static final int IN_FLIGHT_AT_KILL = 32;

    private final BenchCommand options;
    private final Servers servers;
    private final List<Load> loads = new ArrayList<>();

    Benchmark(BenchCommand options) throws IOException, SQLException {
        this.options = options;
        this.servers = new Servers(options);
    }

    Report run() throws Exception {
        List<Design> designs = options.only.stream().sorted().toList();
        for (Design design : designs) {
            loads.add(new Load(new Contender(design, servers, settings()), servers));
        }
        for (Load load : loads) {
            load.contender.worker.awaitReady();
        }
        Report report = new Report(designs, conditions(warmUp()));
        for (int round = 0; round < options.rounds; round++) {
            servers.progress.say("round " + (round + 1) + " of " + options.rounds);
            for (int turn = 0; turn < loads.size(); turn++) {
                // The contenders run in reverse order, so that Refund Fence's leftover background work does not slow
                // the naive workflow, with which it is compared.
                takeTurn(loads.get(Math.floorMod(round - turn, loads.size())), report);
            }
        }
        for (Load load : loads) {
            load.requireNoDuplicates();
            report.add(
                    load.design,
                    Map.of(Figure.P50, load.latencies.median(), Figure.P99, load.latencies.percentile(99)));
        }
        try {
            if (!options.skip.contains(Leg.CRASH)) {
                crash(report);
            }
        } finally {
            // The table is printed even if the crash test fails, so that the earlier measurements are not lost.
            System.out.println("\n" + report.text());
        }
        return report;
    }

    /** The contenders' environment variables: the fake ledger as their provider, and limits that they do not reach. */
    private Map<String, String> settings() {
        return Map.of(
                "REFUNDS_CLIENTS_SHOP_REQUESTSPERSECOND",
                "" + MOST_A_SECOND,
                "REFUNDS_PROVIDERS_LEDGER_BASE_URL",
                Http.url(servers.providerPort),
                "REFUNDS_PROVIDERS_LEDGER_SECRET",
                servers.secret,
                "REFUNDS_PROVIDERS_LEDGER_CALLSPERSECOND",
                "" + MOST_A_SECOND,
                "REFUNDS_PROVIDERS_LEDGER_READTIMEOUT",
                Provider.TIMEOUT.toSeconds() + "s",
                "REFUNDS_PROVIDERS_LEDGER_CONTRACT_KEYLIFE",
                "0s");
    }

    /**
     * Returns how many refunds each contender got. All get the same number and not the same time, because the JIT
     * compiler counts invocations.
     */
    private int warmUp() throws Exception {
        long began = System.nanoTime();
        int batch = 2 * CLIENTS;
        // A single refund goes first and loads the classes. A burst would hold every database connection during that
        // loading, and requests would be rejected.
        for (Load load : loads) {
            load.keepBusy(load.prepare(1), 1, Long.MAX_VALUE);
            load.awaitFinished();
        }
        int done = 1;
        while (Wait.secondsSince(began) < options.warmUp) {
            servers.progress.say("warming up for " + options.warmUp + " s: " + done + " refunds each");
            for (Load load : loads) {
                load.keepBusy(load.prepare(batch), CLIENTS, Long.MAX_VALUE);
            }
            done += batch;
        }
        for (Load load : loads) {
            load.awaitFinished();
        }
        return done;
    }

    private void takeTurn(Load load, Report report) throws Exception {
        if (!options.skip.contains(Leg.THROUGHPUT)) {
            report.add(load.design, throughput(load));
        }
        if (!options.skip.contains(Leg.LATENCY)) {
            load.sampleLatency(LATENCY_SAMPLES);
            servers.progress.say("  " + load.design + ": p50 so far " + Figure.P50.format(load.latencies.median()) + " ms");
        }
    }

    private Map<Figure, Double> throughput(Load load) throws Exception {
        List<String> keys = load.prepare(options.seconds * MOST_A_SECOND);
        awaitIdle();
        Map<Figure, Double> before = counters(load.contender);
        double othersBefore = cpuOf(other -> other.design != load.design);
        long began = System.nanoTime();
        List<String> done = load.keepBusy(keys, CLIENTS, options.seconds);
        load.awaitFinished();
        double seconds = Wait.secondsSince(began);
        double othersMillis = cpuOf(other -> other.design != load.design) - othersBefore;
        awaitIdle();

        Map<Figure, Double> figures = new EnumMap<>(counters(load.contender));
        before.forEach(
                (figure, first) -> figures.computeIfPresent(figure, (same, last) -> (last - first) / done.size()));
        figures.put(Figure.THROUGHPUT, done.size() / seconds);
        figures.put(Figure.REFUNDS, (double) done.size());
        figures.put(Figure.OTHERS_CPU, 100 * othersMillis / (1000 * seconds));
        load.contender.temporal.ifPresent(server -> figures.putAll(server.sampleHistories(done, HISTORIES)));
        servers.progress.say(String.format(
                Locale.ROOT, "  %s: %.1f refunds a second over %.1f s", load.design, done.size() / seconds, seconds));
        return figures;
    }

    private Map<Figure, Double> counters(Contender contender) throws IOException {
        double worker = contender.workerCpu();
        double database = Cpu.of(servers.mysqlProcess);
        double temporal = contender.temporalCpu();
        return Map.of(
                Figure.CPU,
                worker + database + temporal,
                Figure.WORKER_CPU,
                worker,
                Figure.COMPILER_CPU,
                contender.compilerCpu(),
                Figure.DATABASE_CPU,
                database,
                Figure.TEMPORAL_CPU,
                temporal,
                Figure.OWN_CPU,
                Cpu.of(Optional.of(ProcessHandle.current())),
                Figure.COMMITS,
                servers.database.counter("Com_commit"),
                Figure.STATEMENTS,
                servers.database.counter("Questions"));
    }

    private double cpuOf(Predicate<Contender> which) {
        return loads.stream()
                .map(load -> load.contender)
                .filter(which)
                .mapToDouble(contender -> contender.workerCpu() + contender.temporalCpu())
                .sum();
    }

    /** Waits a few seconds for JIT compilers and servers to go idle. Later work shows in {@link Figure#OTHERS_CPU}. */
    private void awaitIdle() throws InterruptedException {
        long began = System.nanoTime();
        double before;
        do {
            before = cpuOf(any -> true);
            Thread.sleep(IDLE_WINDOW_MILLIS);
        } while (cpuOf(any -> true) - before >= IDLE_CPU_MILLIS && Wait.secondsSince(began) < IDLE_WITHIN_SECONDS);
    }

    /**
     * Kills each contender with calls in flight, restarts them, and counts the refunds that they pay again. They
     * recover at the same time, because recovery is mostly waiting for time-outs and its duration is not measured.
     */
    private void crash(Report report) throws Exception {
        for (Load load : loads) {
            load.killDuring(IN_FLIGHT_AT_KILL);
            servers.progress.say(load.design + ": killed with " + IN_FLIGHT_AT_KILL + " calls in flight");
        }
        servers.progress.say("restarting, and waiting for time-outs and leases");
        loads.forEach(load -> load.contender.worker.launch());
        for (Load load : loads) {
            report.add(load.design, load.awaitRecovery(IN_FLIGHT_AT_KILL));
            servers.progress.say(load.design + ": every refund has succeeded");
        }
    }

    private String conditions(int warmUpRefunds) {
        return servers.machine()
                + "Warm-up: " + warmUpRefunds + " refunds each. Rounds: " + options.rounds + " of " + options.seconds
                + " s with "
                + CLIENTS + " clients. Latency: " + options.rounds * LATENCY_SAMPLES + " samples each.\n"
                + BenchCommand.listed("Skipped", options.skip) + options.conditions();
    }
}
