package dev.refundfence.demo;

import dev.refundfence.app.cli.ExitStatus;
import dev.refundfence.app.cli.Main;
import dev.refundfence.benchmark.BenchCommand;
import dev.refundfence.services.ProductionVariables;
import dev.refundfence.services.ServiceMissingException;
import java.util.List;
import java.util.Set;
import java.util.logging.Level;
import java.util.logging.Logger;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionExceptionHandler;

/** The production command line plus the commands that start services on a developer's machine. */
public final class DevMain {
    // MySQL's driver makes it print a notice about tracing. A logger keeps its level only while it is referenced.
    private static final Logger TRACING = Logger.getLogger("io.opentelemetry");

    private static final Set<String> COMMANDS_WITH_OWN_SERVERS = Set.of("demo", "up", "bench");

    private DevMain() {}

    public static void main(String[] arguments) {
        TRACING.setLevel(Level.WARNING);
        if (arguments.length > 0 && COMMANDS_WITH_OWN_SERVERS.contains(arguments[0])) {
            List<String> ignored = ProductionVariables.removeFromThisJvm();
            if (!ignored.isEmpty()) {
                System.err.println("refunds: " + arguments[0] + " starts servers of its own, and ignores "
                        + String.join(", ", ignored) + ". Other commands in this shell still use them.");
            }
        }
        Main.execute(DevMain::commandLine, arguments);
    }

    static CommandLine commandLine() {
        CommandLine line = Main.commandLine();
        List<String> production = List.copyOf(line.getSubcommands().keySet());
        line.addSubcommand(new Demo()).addSubcommand(new Up()).addSubcommand(new Down());
        line.addSubcommand(new CommandLine(new TestPayment()).setCaseInsensitiveEnumValuesAllowed(true));
        line.addSubcommand(new CommandLine(new BenchCommand()).setCaseInsensitiveEnumValuesAllowed(true));
        // The help lists commands in the order in which they were added.
        for (String name : production) {
            line.addSubcommand(name, line.getCommandSpec().removeSubcommand(name));
            if (name.equals("serve")) {
                // Its --key=value settings look like options.
                line.addSubcommand(
                        new CommandLine(new LedgerSubcommand()).setUnmatchedOptionsArePositionalParams(true));
            }
        }
        IExecutionExceptionHandler others = line.getExecutionExceptionHandler();
        return line.setExecutionExceptionHandler((e, command, parsed) -> e instanceof ServiceMissingException
                ? Main.printError(command.getErr(), e.getMessage(), ExitStatus.SERVICE_MISSING)
                : others.handleExecutionException(e, command, parsed));
    }
}
