package dev.refundfence.benchmark;

import dev.refundfence.services.Folders;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Visibility;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

@Command(
        name = "bench",
        subcommands = {DayCommand.class, OverloadCommand.class, CrashCommand.class},
        mixinStandardHelpOptions = true,
        sortOptions = false,
        showDefaultValues = true,
        usageHelpWidth = 120,
        description = "Benchmarks Refund Fence against two naive workflows. See docs/explanation/benchmark.md.",
        footer = {
            "%nTo profile, skip the crash test, because a killed JVM writes no recording:",
            "  ./refunds bench --only product --skip crash --product-jvm=-XX:StartFlightRecording=filename=product.jfr"
        })
public final class BenchCommand implements Callable<Integer> {

    enum Measurement {
        THROUGHPUT,
        LATENCY,
        CRASH
    }

    @Option(
            names = "--only",
            split = ",",
            paramLabel = "NAME",
            description = "The implementations to run; product is Refund Fence.")
    Set<Design> designs = EnumSet.allOf(Design.class);

    @Option(
            names = "--skip",
            split = ",",
            paramLabel = "PART",
            description = "The measurements to skip: any of throughput, latency, crash.")
    Set<Measurement> skippedMeasurements = EnumSet.noneOf(Measurement.class);

    @Option(
            names = "--production-server",
            scope = ScopeType.INHERIT,
            description = "Use Temporal's production server on MySQL; needs Go.")
    boolean productionServer;

    @Option(
            names = "--database-delay",
            scope = ScopeType.INHERIT,
            paramLabel = "MS",
            description = "Milliseconds added to each round trip to the database.")
    int databaseDelayMillis;

    @Option(
            names = "--product-jvm",
            scope = ScopeType.INHERIT,
            paramLabel = "OPTION",
            description = "An extra JVM option for Refund Fence.")
    List<String> productJvmOptions = new ArrayList<>();

    @Option(
            names = "--product-jar",
            scope = ScopeType.INHERIT,
            paramLabel = "FILE",
            showDefaultValue = Visibility.NEVER,
            description = "The Refund Fence jar to measure (default: this build).")
    Path productJar = Folders.home().resolve("src/target/refunds-exec.jar");

    @Option(names = "--write", description = "Write the results into docs/explanation/benchmark.md.")
    boolean writeToDocs;

    @Override
    public Integer call() throws Exception {
        Report report = new Benchmark(this).run();
        if (writeToDocs) {
            report.write(Folders.home().resolve("docs"));
        }
        return report.median(Metric.DUPLICATES_PER_THOUSAND_CALLS, Design.PRODUCT) > 0 ? 1 : 0;
    }

    String describeOptions() {
        return (productionServer ? "Temporal's production server on MySQL.\n" : "")
                + (databaseDelayMillis > 0
                        ? databaseDelayMillis + " ms more for each round trip to the database.\n"
                        : "")
                + describeList("JVM options of the product", productJvmOptions);
    }

    static String describeList(String title, Collection<?> values) {
        return values.isEmpty() ? "" : title + ": " + values + ".\n";
    }
}
