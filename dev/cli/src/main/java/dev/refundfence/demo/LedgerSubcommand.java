package dev.refundfence.demo;

import dev.refundfence.app.cli.LocalStack;
import dev.refundfence.services.LedgerCommand;
import dev.refundfence.services.Progress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Runs the ledger, the project's reference payment provider, without the other services, or checks its sums against its entries. */
@Command(
        name = "ledger",
        mixinStandardHelpOptions = true,
        description = "Runs only the ledger, our reference provider.",
        footer = "Uses LEDGER_DB_URL if set, otherwise the local stack's database.")
final class LedgerSubcommand implements Callable<Integer> {
    @Parameters(
            arity = "0..*",
            paramLabel = "verify|SETTING",
            description = "verify checks the ledger's balances;" + " --key=value is a setting.")
    private List<String> arguments = new ArrayList<>();

    @Override
    public Integer call() throws InterruptedException {
        return LedgerCommand.run(Progress.printingTo(System.err), LocalStack.folder(), arguments);
    }
}
