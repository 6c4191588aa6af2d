package dev.refundfence.app.cli;

import dev.refundfence.app.cli.call.Call;
import java.io.PrintWriter;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.JsonNode;

/** An operator's command about one provider. Each ends with how the provider is switched then. */
abstract class ProviderCommand implements Callable<Integer> {

    @Spec
    @SuppressWarnings("NullAway.Init") // Set by picocli before anything is called.
    private CommandSpec spec;

    @Parameters(index = "0", paramLabel = "PROVIDER", description = "Its name in the configuration, as ledger.")
    @SuppressWarnings("NullAway.Init") // As above.
    private String provider;

    @Option(names = "--json", description = "The desk's own answer, for machines.")
    private boolean json;

    /** What to switch; empty only to look. */
    abstract Map<String, Object> change();

    @Override
    public Integer call() {
        Map<String, Object> change = change();
        String path = "/providers/" + Call.part(provider);
        OperatorClient desk = OperatorClient.ofEnvironment();
        JsonNode now = change.isEmpty() ? desk.get(path) : desk.put(path, change);
        PrintWriter out = spec.commandLine().getOut();
        if (json) {
            out.println(now);
        } else {
            Cells.fields(out, now);
        }
        out.flush();
        return ExitStatus.DONE;
    }

    /** Stops sends to a provider. */
    @Command(
            name = "pause",
            mixinStandardHelpOptions = true,
            description =
                    "Stops sends to a provider, in every instance and at once; look-ups go on, and so do calls under way.")
    static final class Pause extends ProviderCommand {

        @Option(names = "--reason", required = true, description = "Why, in words for people.")
        @SuppressWarnings("NullAway.Init") // Set by picocli before anything is called.
        private String reason;

        @Override
        Map<String, Object> change() {
            return Map.of("sends_paused", true, "reason", reason);
        }
    }

    /** Lets sends to a provider go on. */
    @Command(
            name = "resume",
            mixinStandardHelpOptions = true,
            description =
                    "Lets sends to a provider go on. What has waited is woken within the next minutes, not all at once.")
    static final class Resume extends ProviderCommand {

        @Option(names = "--reason", required = true, description = "Why, in words for people.")
        @SuppressWarnings("NullAway.Init") // Set by picocli before anything is called.
        private String reason;

        @Option(
                names = "--new-database",
                description =
                        "Takes the database's new server for good, after a failover or a move: refunds that were about to"
                                + " be sent are looked up first. docs/operating.md says what to settle before.")
        private boolean newDatabase;

        @Override
        Map<String, Object> change() {
            return Map.of("sends_paused", false, "new_database", newDatabase, "reason", reason);
        }
    }

    /** How many calls a second a provider gets. */
    @Command(
            name = "budget",
            mixinStandardHelpOptions = true,
            description = "Sets how many calls a second a provider gets from all instances together, or shows it.",
            footer =
                    "A second may see up to twice as many after a rest: set half of what the provider never lets pass.")
    static final class Budget extends ProviderCommand {

        @Spec
        @SuppressWarnings("NullAway.Init") // Set by picocli before anything is called.
        private CommandSpec spec;

        @Parameters(
                index = "1",
                arity = "0..1",
                paramLabel = "N",
                description = "Calls a second, look-ups and sends together; without it the budget is shown.")
        private @Nullable Double callsPerSecond;

        @Option(names = "--reason", description = "Why, in words for people; needed with N.")
        private @Nullable String reason;

        @Override
        Map<String, Object> change() {
            if (callsPerSecond == null) {
                return Map.of();
            }
            if (reason == null) {
                throw new ParameterException(spec.commandLine(), "Say why: --reason TEXT");
            }
            return Map.of("calls_per_second", callsPerSecond, "reason", reason);
        }
    }
}
