package dev.refundfence.app.cli;

import dev.refundfence.app.settings.StartupException;
import dev.refundfence.app.text.TextTables;
import dev.refundfence.http.BuildVersion;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import picocli.AutoComplete.GenerateCompletion;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The entry point of the application's jar. */
@Command(
        name = "refunds",
        mixinStandardHelpOptions = true,
        versionProvider = Main.Version.class,
        description = "A refund service built on Temporal workflows and fenced MySQL writes.",
        subcommands = {
            Migrate.class,
            Serve.class,
            Submit.class,
            Cancel.class,
            SettlementCommand.class,
            MovementsCommand.class,
            ProviderControlsCommand.Pause.class,
            ProviderControlsCommand.Resume.class,
            ProviderControlsCommand.RateLimit.class,
            RecoveryCommand.class,
            ProviderCheckCommand.ProviderGroup.class,
            Verify.class,
            Erase.class,
            GenerateCompletion.class,
            HelpCommand.class
        },
        footerHeading = "%nAvailable only through the ./refunds script in the repository:%n",
        footer = {
            "  test [MAVEN-OPTION]  runs the tests with ./mvnw verify",
            "  build                builds the project if it has changed",
            "  mvn ARGUMENT...      runs Maven with a suitable JDK",
            "  source <(./refunds generate-completion)  enables tab completion in your shell",
            "",
            "Exit status: 0 success, 1 failure, 2 usage error, 3 a required service is unavailable."
        })
public final class Main implements Runnable {
    @Spec
    private CommandSpec spec;

    static final class Version implements CommandLine.IVersionProvider {

        @Override
        public String[] getVersion() {
            return new String[] {"refund-fence " + BuildVersion.get()};
        }
    }

    /** Runs the command and exits with its status. After {@code serve} the JVM keeps running. */
    public static void main(String[] arguments) {
        execute(Main::commandLine, arguments);
    }

    /**
     * Like {@link #main}, but runs the supplied command line, so that the developers' tools can add commands. The supplier is called only
     * after logging is configured.
     */
    public static void execute(Supplier<CommandLine> commandLine, String[] arguments) {
        // Libraries format numbers and change case in the default locale, which must not depend on the machine.
        Locale.setDefault(Locale.ROOT);
        if (!List.of(arguments).contains("serve")) {
            System.setProperty("logback.configurationFile", "dev/refundfence/app/cli/quiet-logback.xml");
            // SLF4J prints a warning if one thread logs while another is still setting it up.
            LoggerFactory.getILoggerFactory();
        }
        int status = commandLine.get().execute(arguments);
        if (status != Serve.KEEP_RUNNING) {
            System.exit(status);
        }
    }

    public static CommandLine commandLine() {
        CommandLine line = new CommandLine(new Main());
        line.setExecutionExceptionHandler(Main::handleException);
        // Otherwise picocli would read an argument that begins with @, such as a reason, as the name of a file.
        line.setExpandAtFiles(false);
        return line;
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "Missing command");
    }

    /** Prints a short message for an error that the user can fix, and a stack trace for any other. */
    private static int handleException(Exception e, CommandLine line, CommandLine.ParseResult parsed) {
        PrintWriter err = line.getErr();
        return switch (e) {
            case NoResponseException missing -> printError(err, missing.getMessage(), ExitStatus.SERVICE_MISSING);
            case RejectedException rejected -> printError(err, rejected.getMessage(), ExitStatus.FAILURE);
            case IllegalArgumentException wrong -> printError(err, wrong.getMessage(), ExitStatus.USAGE_ERROR);
            default ->
                StartupException.findIn(e)
                        .map(failure -> printError(err, failure.getMessage(), failure.getExitCode()))
                        .orElseGet(() -> printStackTrace(e, err));
        };
    }

    private static int printStackTrace(Exception e, PrintWriter err) {
        e.printStackTrace(err);
        return ExitStatus.FAILURE;
    }

    /** Prints the message without control characters, which could come from the user's input, and returns {@code status}. */
    public static int printError(PrintWriter err, @Nullable String message, int status) {
        ("refunds: " + message).lines().map(TextTables::sanitize).forEach(err::println);
        err.flush();
        return status;
    }
}
