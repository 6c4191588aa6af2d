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
            "Measures the refund of a Stripe export, from its upload to the last refund.",
            "The fake Stripe is slow, sends webhooks, and limits each endpoint. Near the end, others take most of that limit.",
            "The exit status is 1 if a payment was not refunded exactly once, or a refund needed a person."
        })
final class DayCommand implements Callable<Integer> {

    @ParentCommand
    BenchCommand bench;

    @Option(
            names = "--limit",
            paramLabel = "N",
            description = "Requests a second for each endpoint. The default is Stripe's limit.")
    int endpointLimit = 25;

    @Option(
            names = "--seconds",
            paramLabel = "SECONDS",
            description = "How long the refunds should take at that limit, before others take most of it.")
    int seconds = 100;

    @Override
    public Integer call() throws Exception {
        if (bench.databaseDelayMillis < 0 || Math.min(endpointLimit, seconds) < 1) {
            throw new IllegalArgumentException(
                    "--database-delay must be at least 0, and every other number at least 1");
        }
        SharedServers servers = new SharedServers(bench);
        DayReport report = new DayRun(servers, endpointLimit).run(seconds);
        String text = report.text() + "\n" + servers.describeMachine() + bench.describeOptions();
        System.out.print("\n" + text);
        if (bench.writeToDocs) {
            Report.replaceInPage(Folders.home().resolve("docs"), "day results", text);
        }
        return report.isMoneyRight() ? 0 : 1;
    }
}
