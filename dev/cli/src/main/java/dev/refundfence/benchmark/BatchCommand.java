package dev.refundfence.benchmark;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

@Command(
        name = "batch",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        showDefaultValues = true,
        usageHelpWidth = 120,
        description = {
            "Measures how fast a file of refunds is checked, paid and cancelled, beside single HTTP requests.",
            "Every line and every request carries its payment. The batch is not paid to its end.",
            "The exit status is 1 if a line was refused, a refund was paid twice, or one needed a person."
        })
final class BatchCommand implements Callable<Integer> {

    @ParentCommand
    BenchCommand bench;

    @Option(names = "--lines", paramLabel = "N", description = "The number of refunds in the file.")
    int lines = 100_000;

    @Option(names = "--limit", paramLabel = "N", description = "The provider's limit, in requests a second.")
    int rateLimit = 25;

    @Option(names = "--seconds", paramLabel = "SECONDS", description = "How long the batch is paid before its cancel.")
    int seconds = 30;

    @Override
    public Integer call() throws Exception {
        if (bench.writeToDocs || bench.databaseDelayMillis < 0 || Math.min(lines, Math.min(rateLimit, seconds)) < 1) {
            throw new IllegalArgumentException(
                    "--database-delay must be at least 0, and every other number at least 1; --write does not apply here");
        }
        return new BatchRun(this).run() ? 0 : 1;
    }
}
