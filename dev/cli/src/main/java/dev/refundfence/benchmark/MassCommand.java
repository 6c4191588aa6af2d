package dev.refundfence.benchmark;

import dev.refundfence.services.Folders;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

@Command(
        name = "mass",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        showDefaultValues = true,
        usageHelpWidth = 120,
        description = {
            "Measures a burst of refunds at a provider's rate limit, and how long other refunds wait beside it.",
            "A naive workflow on a rate-limited task queue with priorities gets a smaller burst afterwards.",
            "The exit status is 1 if the product paid a refund twice, lost one, or needed a person."
        },
        footer = {"%nWith 100,000 waiting:", "  ./refunds bench mass --refunds 100000 --over-http 2000 --seconds 60"})
final class MassCommand implements Callable<Integer> {
    // The baseline, a naive Temporal workflow, gets a smaller burst: a minute's backlog already shows whether it
    // delays other refunds.
    private static final int NAIVE_REFUNDS = 1500;
    private static final int NAIVE_SECONDS = 10;

    @ParentCommand
    BenchCommand bench;

    @Option(names = "--refunds", paramLabel = "N", description = "The number of refunds in the burst.")
    int refunds = 10_000;

    @Option(
            names = "--over-http",
            paramLabel = "N",
            description = "How many of them are requested over HTTP at most. The others are copied into the database.")
    int maxOverHttp = 10_000;

    @Option(names = "--limit", paramLabel = "N", description = "The provider's limit, in requests a second.")
    int rateLimit = 25;

    @Option(names = "--instances", paramLabel = "N", description = "Instances of each contender.")
    int instances = 1;

    @Option(names = "--seconds", paramLabel = "SECONDS", description = "How long to watch after the last request.")
    int seconds = 30;

    @Option(names = "--to-the-end", description = "Watch until the whole burst is paid: 14 minutes for 10,000.")
    boolean untilAllPaid;

    @Option(names = "--no-naive", description = "Measure only the product.")
    boolean skipNaive;

    @Override
    public Integer call() throws Exception {
        if (Math.min(seconds, bench.databaseDelayMillis) < 0
                || IntStream.of(refunds, maxOverHttp, rateLimit, instances).anyMatch(size -> size < 1)) {
            throw new IllegalArgumentException(
                    "--seconds and --database-delay must be at least 0, and every other number at least 1");
        }
        SharedServers servers = new SharedServers(bench);
        MassReport report = new MassReport(rateLimit, servers.describeMachine() + describeConditions());
        MassRun product = new MassRun(Design.PRODUCT, servers, this, report);
        boolean passed = product.run(refunds, Math.min(refunds, maxOverHttp), seconds);
        try {
            if (!skipNaive) {
                int size = Math.min(refunds, NAIVE_REFUNDS);
                new MassRun(Design.NAIVE, servers, this, report).run(size, size, Math.min(seconds, NAIVE_SECONDS));
            }
        } finally {
            // Refund Fence's results are printed even if the naive workflow's run fails.
            Path plot = Files.writeString(SharedServers.LOG_FOLDER.resolve("mass.svg"), report.plotSvg());
            System.out.println("\n" + report.text() + "\nThe plot: " + plot);
        }
        if (bench.writeToDocs) {
            report.writeToDocs(Folders.home().resolve("docs"));
        }
        return passed ? 0 : 1;
    }

    private String describeConditions() {
        return "Stripe's limit: " + rateLimit + " requests a second. Instances: " + instances
                + ". The burst's requests say that they are bulk, which gives the naive workflows a low priority.\n"
                + (refunds > maxOverHttp
                        ? "The first " + (refunds - maxOverHttp)
                                + " refunds were not requested, but copied in the database from an accepted one.\n"
                        : "")
                + bench.describeOptions();
    }
}
