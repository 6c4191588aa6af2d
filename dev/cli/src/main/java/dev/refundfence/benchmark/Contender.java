package dev.refundfence.benchmark;

import dev.refundfence.benchmark.NaiveWorkflow.RefundFlow;
import dev.refundfence.services.Instance;
import dev.refundfence.services.Jars;
import dev.refundfence.services.Ports;
import dev.refundfence.services.SchemaAccess;
import dev.refundfence.workflow.contract.RefundRequest;
import dev.refundfence.workflow.contract.RefundWorkflow;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A running refund processor that the benchmark measures: one {@link Design} with its JVM, database schema and Temporal server. */
final class Contender {
    private static final long REFUND_MINOR = 1500;

    private static final List<String> JVM_OPTIONS = List.of(
            // The heap starts at its maximum (the -Xmx that the class Instance passes), so it never grows during a
            // measurement.
            "-Xms512m",
            // As in deploy/Dockerfile. Only Linux knows the option.
            "-XX:+IgnoreUnrecognizedVMOptions",
            "-XX:+UseTransparentHugePages",
            // Otherwise idle compiler threads end, and their CPU time can no longer be read from /proc.
            "-XX:-UseDynamicNumberOfCompilerThreads");

    private static final List<String> QUICK_COMPILER_OPTIONS = List.of(
            // Uses only the quick JIT compiler. The optimising one would still be busy at the end of the run, and
            // distort the CPU figures.
            "-XX:TieredStopAtLevel=1",
            // Compiles methods sooner. By default the JVM waits for 200 calls, and longer while its compiler is busy,
            // so code that runs once per refund would still be interpreted after the warm-up's few hundred refunds.
            "-XX:CompileThresholdScaling=0.1",
            "-XX:Tier3LoadFeedback=10000",
            "-XX:ReservedCodeCacheSize=240m");

    final Design design;
    final ContenderTemporal temporal;
    final Instance worker;

    /**
     * Starts the contender, without waiting until it is ready.
     *
     * @param settings Refund Fence's environment variables (docs/reference/settings.md) for its provider and its
     *     callers. The other designs read their addresses from the same variables.
     * @param defaultCompilers whether the JVM compiles as in production, and not with its quick compiler only
     */
    Contender(Design design, SharedServers servers, Map<String, String> settings, boolean defaultCompilers) {
        this.design = design;
        BenchCommand options = servers.options;
        temporal = new ContenderTemporal(
                servers.progress, SharedServers.LOG_FOLDER.resolve("" + design), options.productionServer);
        List<String> javaArguments = new ArrayList<>(JVM_OPTIONS);
        javaArguments.addAll(defaultCompilers ? List.of() : QUICK_COMPILER_OPTIONS);
        if (design == Design.PRODUCT) {
            javaArguments.addAll(options.productJvmOptions);
            javaArguments.addAll(List.of("-jar", "" + Jars.unpack(options.productJar, servers.folder), "serve"));
        } else {
            javaArguments.addAll(
                    List.of("-cp", System.getProperty("java.class.path"), BaselineMain.class.getName(), design.name()));
        }
        SchemaAccess schema = servers.mysql.createSchema("" + design);
        Map<String, String> environment = new HashMap<>(settings);
        environment.put("SERVER_ADDRESS", "127.0.0.1");
        environment.put("MANAGEMENT_SERVER_ADDRESS", "127.0.0.1");
        environment.put("TEMPORAL_ADDRESS", temporal.address);
        environment.put("REFUNDS_DB_URL", schema.url().replace(servers.mysql.hostAndPort(), servers.databaseAddress));
        // Each contender logs in as the schema's owner, so that it can create its tables when it starts.
        environment.put("REFUNDS_DB_USER", schema.migrationUser());
        environment.put("REFUNDS_DB_PASSWORD", schema.migrationPassword());
        environment.put("REFUNDS_CALLERS_SHOP_SECRETS_0", servers.secret);
        environment.put("REFUNDS_WORKFLOW_AUTHENTICATION", "namespace");
        int port = Ports.reserveFree();
        int healthPort = Ports.reserveFree();
        environment.put("SERVER_PORT", "" + port);
        environment.put("MANAGEMENT_SERVER_PORT", "" + healthPort);
        Path log = SharedServers.LOG_FOLDER.resolve(design + "/worker.log");
        worker = new Instance(
                servers.progress,
                new Instance.LaunchSpec("" + design, javaArguments, environment, port, healthPort, log));
        worker.launch();
    }

    /** Starts the workflow of a refund of 15.00 EUR. {@code key} is also the id of its payment. */
    void requestRefund(String key) {
        if (design == Design.PRODUCT) {
            temporal.startWorkflow(
                    RefundWorkflow.class, key, RefundRequest.of(BenchHttp.CALLER, key, key, REFUND_MINOR, "EUR"));
        } else {
            temporal.startWorkflow(RefundFlow.class, key, new BaselineMain.Refund(key, key, REFUND_MINOR));
        }
    }

    double workerCpuMillis() {
        return Cpu.millis(worker.process());
    }

    double compilerCpuMillis() throws IOException {
        return Cpu.compilerMillis(worker.process().orElseThrow().pid());
    }
}
