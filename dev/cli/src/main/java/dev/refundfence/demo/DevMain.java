package dev.refundfence.demo;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.refundfence.app.cli.ExitStatus;
import dev.refundfence.app.cli.Main;
import dev.refundfence.benchmark.BenchCommand;
import dev.refundfence.services.ProductionVariables;
import dev.refundfence.services.ServiceMissingException;
import java.io.PrintWriter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.logging.Level;
import java.util.logging.Logger;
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
        try {
            requireNoProductionVariables(environment, List.of(arguments));
        } catch (IllegalArgumentException found) {
            System.exit(Main.printError(
                    new PrintWriter(System.err, true, UTF_8), found.getMessage(), ExitStatus.USAGE_ERROR));
        }
        Main.execute(() -> commandLine(environment), arguments);
    }

    private static void requireNoProductionVariables(Map<String, String> environment, List<String> arguments) {
        if (arguments.isEmpty() || !COMMANDS_WITH_OWN_SERVERS.contains(arguments.getFirst())) {
            return;
        }
        Map<String, String> checked = new HashMap<>(environment);
        if (arguments.getFirst().equals("up") && arguments.stream().anyMatch(word -> word.startsWith("--provider"))) {
            // UpCommand takes one provider's variables, and checks that they are those of a test account.
            checked.keySet().removeIf(name -> name.startsWith("REFUNDS_PROVIDERS_"));
        }
        ProductionVariables.requireNoneIn(checked);
    }

    static CommandLine commandLine(Map<String, String> environment) {
        CommandLine line = Main.commandLine();
        List<String> production = List.copyOf(line.getSubcommands().keySet());
        line.addSubcommand(new Demo()).addSubcommand(new UpCommand(environment)).addSubcommand(new DownCommand());
        line.addSubcommand(new CommandLine(new TestPaymentCommand()).setCaseInsensitiveEnumValuesAllowed(true));
        line.addSubcommand(new CommandLine(new FakeStripeCommand()).setCaseInsensitiveEnumValuesAllowed(true));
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
