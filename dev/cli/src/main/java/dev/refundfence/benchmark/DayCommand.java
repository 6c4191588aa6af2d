package dev.refundfence.benchmark;

import dev.refundfence.services.Folders;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

@Command(
        name = "day",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        showDefaultValues = true,
        usageHelpWidth = 120,
        description = {
            "Measures how long a large batch takes, from upload to the last refund.",
            "The fake Stripe is slow and rate-limited. Near the end, other traffic uses most of the rate limit.",
            "Exits with status 1 if a payment was not refunded exactly once, or if a refund needed review."
        })
final class DayCommand implements Callable<Integer> {

    /** Stripe's limit, in requests a second for each endpoint. */
    private static final int ENDPOINT_LIMIT = 25;

    @ParentCommand
    BenchCommand bench;

    @Option(
            names = "--seconds",
            paramLabel = "SECONDS",
            description = "How long the refunds should take at Stripe's limit, before the other traffic starts.")
    int seconds = 100;

    @Option(
            names = "--default-limit",
            description = "Keep our default rate limit for Stripe, instead of using all that Stripe allows.")
    boolean keepsDefaultLimit;

    @Option(names = "--write", description = "Write the results into docs/explanation/benchmark.md.")
    boolean writeToDocs;

    @Override
    public Integer call() throws Exception {
        if (seconds < 1) {
            throw new IllegalArgumentException("--seconds must be at least 1");
        }
        SharedServers servers = new SharedServers(bench);
        // A refund takes a read and a send, at two endpoints. So twice the limit uses all that the account allows.
        int ourLimit = keepsDefaultLimit ? FakeAccount.DEFAULT_STRIPE_LIMIT : 2 * ENDPOINT_LIMIT;
        DayReport report = new DayRun(servers, ENDPOINT_LIMIT, ourLimit).run(seconds);
        String text = report.text() + "\n" + servers.describeMachine() + bench.describeOptions();
        System.out.print("\n" + text);
        if (writeToDocs) {
            Report.replaceInPage(Folders.home().resolve("docs"), "day results", text);
        }
        return report.isMoneyRight() ? 0 : 1;
    }
}
