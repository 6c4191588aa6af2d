package dev.refundfence.benchmark;

import dev.refundfence.benchmark.BenchCommand.Measurement;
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
 * One run of {@code ./refunds bench}. It starts Refund Fence and simpler refund processors (the contenders), warms them up, measures
 * throughput and latency in rounds, and finally kills them to count the refunds that they pay twice.
 */
final class Benchmark {
    /** Refund Fence's rate limit for provider calls, set so high that the benchmark never reaches it. */
    private static final int RATE_LIMIT = 1000;

    // The contenders count as idle when together they use less than a fifth of one core.
    private static final int IDLE_WINDOW_MILLIS = 200;
    private static final int MAX_IDLE_CPU_MILLIS = 40;
    private static final int MAX_IDLE_WAIT_SECONDS = 3;

    private static final int WORKFLOW_HISTORIES_TO_SAMPLE = 10;

    /** The number of concurrent clients. Each waits for one refund at a time, so about this many refunds are in progress under load. */
    private static final int CLIENTS = 32;

    private static final int WARM_UP_SECONDS = 90;
    private static final int ROUNDS = 3;
    private static final int SECONDS_PER_ROUND = 8;
    private static final int LATENCY_SAMPLES_PER_ROUND = 17;

    private static final int CALLS_IN_FLIGHT_AT_KILL = 32;

    private final BenchCommand options;
    private final SharedServers servers;
    private final List<LoadGenerator> generators = new ArrayList<>();

    Benchmark(BenchCommand options) throws IOException, SQLException {
        this.options = options;
        this.servers = new SharedServers(options);
    }

    Report run() throws Exception {
        List<Design> designs = options.designs.stream().sorted().toList();
        for (Design design : designs) {
            generators.add(new LoadGenerator(new Contender(design, servers, contenderEnvironment(), false), servers));
        }
        for (LoadGenerator load : generators) {
            load.contender.worker.awaitReady();
        }
        Report report = new Report(designs, describeConditions(warmUp()));
        for (int round = 0; round < ROUNDS; round++) {
            servers.progress.say("round " + (round + 1) + " of " + ROUNDS);
            for (int turn = 0; turn < generators.size(); turn++) {
                // A round runs the contenders in reverse order, so that the main baseline, the naive workflow, does not
                // run straight after Refund Fence, whose leftover background work would slow it.
                measureRound(generators.get(Math.floorMod(round - turn, generators.size())), report);
            }
        }
        for (LoadGenerator load : generators) {
            load.requireNoDuplicates();
            report.add(
                    load.design,
                    Map.of(
                            Metric.LATENCY_P50,
                            load.latencies.median(),
                            Metric.LATENCY_P99,
                            load.latencies.percentile(99)));
        }
        try {
            if (!options.skippedMeasurements.contains(Measurement.CRASH)) {
                measureCrashRecovery(report);
            }
        } finally {
            // The table is printed even if the crash test fails, so that the earlier measurements are not lost.
            System.out.println("\n" + report.text());
        }
        return report;
    }

    /** The contenders' environment variables: the fake ledger as their provider, and limits that they do not reach. */
    private Map<String, String> contenderEnvironment() {
        return Map.of(
                "REFUNDS_PROVIDERS_LEDGER_BASE_URL",
                BenchHttp.url(servers.providerPort),
                "REFUNDS_PROVIDERS_LEDGER_SECRET",
                servers.secret,
                "REFUNDS_PROVIDERS_LEDGER_REQUESTS_PER_SECOND",
                "" + RATE_LIMIT,
                "REFUNDS_PROVIDERS_LEDGER_READTIMEOUT",
                FakeLedger.READ_TIMEOUT.toSeconds() + "s",
                "REFUNDS_PROVIDERS_LEDGER_CONTRACT_KEYLIFE",
                "0s");
    }

    /**
     * Warms the JVMs up, and returns how many refunds each contender processed. All get the same number of refunds, not the same time,
     * because the JIT compiler compiles a method after a number of invocations.
     */
    private int warmUp() throws Exception {
        long began = System.nanoTime();
        int batch = 2 * CLIENTS;
        // A single refund goes first, so that the contender's JVM loads its classes. A burst would hold every database
        // connection during that loading, and requests would be rejected.
        for (LoadGenerator load : generators) {
            load.runClients(load.preparePayments(1), 1, Long.MAX_VALUE);
            load.awaitFinished();
        }
        int done = 1;
        while (Wait.secondsSince(began) < WARM_UP_SECONDS) {
            servers.progress.say("warming up for " + WARM_UP_SECONDS + " s: " + done + " refunds each");
            for (LoadGenerator load : generators) {
                load.runClients(load.preparePayments(batch), CLIENTS, Long.MAX_VALUE);
            }
            done += batch;
        }
        for (LoadGenerator load : generators) {
            load.awaitFinished();
        }
        return done;
    }

    private void measureRound(LoadGenerator load, Report report) throws Exception {
        if (!options.skippedMeasurements.contains(Measurement.THROUGHPUT)) {
            report.add(load.design, measureThroughput(load));
        }
        if (!options.skippedMeasurements.contains(Measurement.LATENCY)) {
            load.sampleLatency(LATENCY_SAMPLES_PER_ROUND);
            servers.progress.say(
                    "  " + load.design + ": p50 so far " + Metric.LATENCY_P50.format(load.latencies.median()) + " ms");
        }
    }

    private Map<Metric, Double> measureThroughput(LoadGenerator load) throws Exception {
        List<String> keys = load.preparePayments(SECONDS_PER_ROUND * RATE_LIMIT);
        awaitIdle();
        Map<Metric, Double> before = readCounters(load.contender);
        double othersBefore = cpuMillisOf(other -> other.design != load.design);
        long began = System.nanoTime();
        List<String> done = load.runClients(keys, CLIENTS, SECONDS_PER_ROUND);
        load.awaitFinished();
        double seconds = Wait.secondsSince(began);
        double othersMillis = cpuMillisOf(other -> other.design != load.design) - othersBefore;
        awaitIdle();

        Map<Metric, Double> figures = new EnumMap<>(readCounters(load.contender));
        before.forEach(
                (figure, first) -> figures.computeIfPresent(figure, (same, last) -> (last - first) / done.size()));
        figures.put(Metric.THROUGHPUT, done.size() / seconds);
        figures.put(Metric.REFUNDS_PER_ROUND, (double) done.size());
        figures.put(Metric.IDLE_CONTENDERS_CPU, 100 * othersMillis / (1000 * seconds));
        figures.putAll(load.contender.temporal.sampleHistories(done, WORKFLOW_HISTORIES_TO_SAMPLE));
        servers.progress.say(String.format(
                Locale.ROOT, "  %s: %.1f refunds per second over %.1f s", load.design, done.size() / seconds, seconds));
        return figures;
    }

    private Map<Metric, Double> readCounters(Contender contender) throws IOException {
        double worker = contender.workerCpuMillis();
        double database = Cpu.millis(servers.mysqlProcess);
        double temporal = contender.temporal.cpuMillis();
        return Map.of(
                Metric.TOTAL_CPU,
                worker + database + temporal,
                Metric.WORKER_CPU,
                worker,
                Metric.COMPILER_CPU,
                contender.compilerCpuMillis(),
                Metric.DATABASE_CPU,
                database,
                Metric.TEMPORAL_CPU,
                temporal,
                Metric.LOAD_GENERATOR_CPU,
                Cpu.millis(Optional.of(ProcessHandle.current())),
                Metric.COMMITS,
                servers.database.statusCounter("Com_commit"),
                Metric.SQL_STATEMENTS,
                servers.database.statusCounter("Questions"));
    }

    private double cpuMillisOf(Predicate<Contender> which) {
        return generators.stream()
                .map(load -> load.contender)
                .filter(which)
                .mapToDouble(contender -> contender.workerCpuMillis() + contender.temporal.cpuMillis())
                .sum();
    }

    /**
     * Waits up to a few seconds for the contenders' JVMs and Temporal servers to go idle. Work that goes on for longer shows in
     * {@link Metric#IDLE_CONTENDERS_CPU}.
     */
    private void awaitIdle() throws InterruptedException {
        long began = System.nanoTime();
        double before;
        do {
            before = cpuMillisOf(any -> true);
            Thread.sleep(IDLE_WINDOW_MILLIS);
        } while (cpuMillisOf(any -> true) - before >= MAX_IDLE_CPU_MILLIS
                && Wait.secondsSince(began) < MAX_IDLE_WAIT_SECONDS);
    }

    /**
     * Kills each contender while it awaits the provider's responses, restarts it, and counts the refunds that it pays a second time. All
     * recover at once, because recovery is mostly waiting for timeouts and its duration is not measured.
     */
    private void measureCrashRecovery(Report report) throws Exception {
        for (LoadGenerator load : generators) {
            load.killWithCallsInFlight(CALLS_IN_FLIGHT_AT_KILL);
            servers.progress.say(load.design + ": killed with " + CALLS_IN_FLIGHT_AT_KILL + " calls in flight");
        }
        servers.progress.say("restarting, and waiting for timeouts and leases");
        generators.forEach(load -> load.contender.worker.launch());
        for (LoadGenerator load : generators) {
            report.add(load.design, load.awaitRecoveryAndCountDuplicates(CALLS_IN_FLIGHT_AT_KILL));
            servers.progress.say(load.design + ": every refund has succeeded");
        }
    }

    private String describeConditions(int warmUpRefunds) {
        return servers.describeMachine()
                + "Warm-up: " + warmUpRefunds + " refunds each. Rounds: " + ROUNDS + " of "
                + SECONDS_PER_ROUND
                + " s with "
                + CLIENTS + " clients. Latency: " + ROUNDS * LATENCY_SAMPLES_PER_ROUND + " samples each.\n"
                + BenchCommand.describeList("Skipped", options.skippedMeasurements) + options.describeOptions();
    }
}
