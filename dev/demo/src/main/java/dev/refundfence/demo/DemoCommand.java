package dev.refundfence.demo;

import dev.refundfence.app.cli.ExitStatus;
import dev.refundfence.app.cli.LocalStack;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command {@code demo}. */
@Command(
        name = "demo",
        mixinStandardHelpOptions = true,
        description = {
            "Brings up everything it needs, pays the refunds of examples/refunds.csv through a ledger that cuts every tenth reply after the",
            "money moved, kills the application half way and starts it again, and ends with a table of what was asked, what moved at the",
            "ledger and what the books say. Exit status 1 if they differ or anything stays open."
        })
final class DemoCommand implements Callable<Integer> {

    @Option(
            names = "--refunds",
            paramLabel = "N",
            description = "The first N of the file's 300 lines (${DEFAULT-VALUE}, which show every story).")
    private int refunds = 60;

    @Option(names = "--keep", description = "Leave the stack up afterwards, until Ctrl-C, and print its addresses.")
    private boolean keep;

    @Option(names = "--no-kill", description = "Do not kill the application on the way.")
    private boolean noKill;

    @Override
    public Integer call() throws Exception {
        if (refunds < 1) {
            throw new IllegalArgumentException("--refunds must be at least 1, but is " + refunds);
        }
        refuseOthers(System.getenv());
        Demo.Options options = new Demo.Options(LocalStack.home(), refunds, keep, !noKill);
        return Demo.run(options, System.out) ? ExitStatus.DONE : ExitStatus.WRONG;
    }

    /**
     * The demo uses a database and a Temporal server that the environment names. In a real application's shell these hold real
     * refunds.
     */
    static void refuseOthers(Map<String, String> environment) {
        if (environment.containsKey("REFUNDS_DB_USER")) {
            throw new IllegalArgumentException("REFUNDS_DB_USER is set, so this shell belongs to an application:"
                    + " the demo's ledger would answer for its refunds. Unset it, or take another shell");
        }
    }
}
