package dev.refundfence.benchmark;

import dev.refundfence.services.Instance;
import dev.refundfence.services.Jars;
import dev.refundfence.services.Ports;
import dev.refundfence.services.Progress;
import dev.refundfence.services.SchemaAccess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The process of one design, with its schema and its Temporal server. */
final class Contender {
    /** The product's rate limit and request limit. No contender gets more refunds a second. */
    static final int MOST_A_SECOND = 1000;

    private static final List<String> JVM = List.of(
            // As much as Instance allows at most.
            "-Xms512m",
            // Else compiler threads end, and take their processor time with them.
            "-XX:-UseDynamicNumberOfCompilerThreads");

    private static final List<String> QUICK_COMPILER = List.of(
            // The optimising compiler would not finish within the run, which would then measure compiling.
            "-XX:TieredStopAtLevel=1",
            // By default, code that runs once a refund is still interpreted after the warm-up's few hundred refunds:
            // the JVM waits for 200 calls, and for a multiple of that while its compiler has a queue.
            "-XX:CompileThresholdScaling=0.1",
            "-XX:Tier3LoadFeedback=10000",
            "-XX:ReservedCodeCacheSize=240m");

    final Design design;
    final Optional<Temporal> temporal;
    final Instance worker;
    private final Servers servers;
    private final int port = Ports.free();
    private final int healthPort;

    /** Starts it, without waiting until it is ready. */
    Contender(Design design, Servers servers, BenchCommand options, Progress progress) {
        this.design = design;
        this.servers = servers;
        healthPort = design == Design.PRODUCT ? Ports.free() : port;
        temporal = design == Design.BARE
                ? Optional.empty()
                : Optional.of(new Temporal(progress, Servers.LOGS.resolve("" + design), options.productionServer));
        List<String> line = new ArrayList<>(JVM);
        line.addAll(options.defaultCompilers ? List.of() : QUICK_COMPILER);
        line.addAll(options.jvm);
        if (design == Design.PRODUCT) {
            line.addAll(options.productJvm);
            line.addAll(List.of("-jar", "" + Jars.unpack(options.productJar, servers.folder), "serve"));
        } else {
            line.addAll(List.of("-cp", System.getProperty("java.class.path"), Baseline.class.getName(), design.name()));
        }
        Path log = Servers.LOGS.resolve(design + "/worker.log");
        worker = new Instance(progress, new Instance.Recipe("" + design, line, environment(), port, healthPort, log));
        worker.launch();
    }

    /** The product's settings (docs/reference/settings.md); the others read the addresses from the same names. */
    private Map<String, String> environment() {
        SchemaAccess schema = servers.mysql.createSchema("" + design);
        return Map.ofEntries(
                Map.entry("SERVER_ADDRESS", "127.0.0.1"),
                Map.entry("SERVER_PORT", "" + port),
                Map.entry("MANAGEMENT_SERVER_ADDRESS", "127.0.0.1"),
                Map.entry("MANAGEMENT_SERVER_PORT", "" + healthPort),
                Map.entry(
                        "TEMPORAL_ADDRESS",
                        temporal.map(server -> server.address).orElse("")),
                Map.entry("REFUNDS_DB_URL", schema.url().replace(servers.mysql.where(), servers.databaseAddress)),
                // As the schema's owner, each makes its tables when it starts.
                Map.entry("REFUNDS_DB_USER", schema.migrationUser()),
                Map.entry("REFUNDS_DB_PASSWORD", schema.migrationPassword()),
                Map.entry("REFUNDS_CLIENTS_SHOP_SECRETS_0", servers.secret),
                Map.entry("REFUNDS_CLIENTS_SHOP_REQUESTSPERSECOND", "" + MOST_A_SECOND),
                Map.entry("REFUNDS_PROVIDERS_LEDGER_BASE_URL", Http.url(servers.providerPort)),
                Map.entry("REFUNDS_PROVIDERS_LEDGER_SECRET", servers.secret),
                Map.entry("REFUNDS_PROVIDERS_LEDGER_CALLSPERSECOND", "" + MOST_A_SECOND),
                Map.entry("REFUNDS_PROVIDERS_LEDGER_READTIMEOUT", Provider.TIMEOUT.toSeconds() + "s"),
                Map.entry("REFUNDS_PROVIDERS_LEDGER_CONTRACT_KEYLIFE", "0s"));
    }

    /** Returns when the refund is accepted. Its key is also the id of its payment. */
    void request(String key) throws IOException, InterruptedException {
        String order = "{\"payment_id\":\"" + key + "\",\"amount_minor\":1500,\"currency\":\"EUR\"}";
        servers.http.post(worker.url() + "/v1/refunds", key, order);
    }

    double workerCpu() {
        return Cpu.of(worker.process());
    }

    double compilerCpu() throws IOException {
        return Cpu.ofCompiler(worker.process().orElseThrow().pid());
    }

    double temporalCpu() {
        return temporal.map(Temporal::cpu).orElse(0.0);
    }
}
