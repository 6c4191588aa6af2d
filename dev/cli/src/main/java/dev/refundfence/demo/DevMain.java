package dev.refundfence.demo;

import dev.refundfence.app.cli.ExitStatus;
import dev.refundfence.app.cli.Main;
import dev.refundfence.benchmark.BenchCommand;
import dev.refundfence.services.ProductionVariables;
import dev.refundfence.services.ServiceMissingException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionExceptionHandler;

/** The production command line plus the commands that start services on a developer's machine. */
public final class DevMain {
    // Silences a notice that OpenTelemetry logs when MySQL's driver uses it. It is a field because a logger that is
    // garbage-collected loses its level.
    private static final Logger OPEN_TELEMETRY_LOGGER = Logger.getLogger("io.opentelemetry");

    private static final Set<String> COMMANDS_WITH_OWN_SERVERS = Set.of("demo", "up", "bench");

    private DevMain() {}

    public static void main(String[] arguments) {
        OPEN_TELEMETRY_LOGGER.setLevel(Level.WARNING);
        Map<String, String> environment = Map.copyOf(System.getenv());
        if (arguments.length > 0 && COMMANDS_WITH_OWN_SERVERS.contains(arguments[0])) {
            List<String> ignored = new ArrayList<>(ProductionVariables.removeFromThisJvm());
            if (arguments[0].equals("up") && Stream.of(arguments).anyMatch(word -> word.startsWith("--provider"))) {
                // UpCommand takes that provider's variables from the copy above, so do not call them ignored.
                ignored.removeIf(name -> name.startsWith("REFUNDS_PROVIDERS_"));
            }
            if (!ignored.isEmpty()) {
                System.err.println("refunds: " + arguments[0] + " starts servers of its own, and ignores "
                        + String.join(", ", ignored) + ". Other commands in this shell still use them.");
            }
        }
        Main.execute(() -> commandLine(environment), arguments);
    }

    static CommandLine commandLine(Map<String, String> environment) {
        CommandLine line = Main.commandLine();
        List<String> production = List.copyOf(line.getSubcommands().keySet());
        line.addSubcommand(new Demo()).addSubcommand(new UpCommand(environment)).addSubcommand(new DownCommand());
        line.addSubcommand(new CommandLine(new TestPaymentCommand()).setCaseInsensitiveEnumValuesAllowed(true));
        line.addSubcommand(new CommandLine(new BenchCommand()).setCaseInsensitiveEnumValuesAllowed(true));
        // Removes and re-adds the production commands so that the help lists them last: it keeps the order of adding.
        for (String name : production) {
            line.addSubcommand(name, line.getCommandSpec().removeSubcommand(name));
            if (name.equals("serve")) {
                // The ledger's --key=value settings must reach it as parameters, although they look like unknown
                // options.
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
