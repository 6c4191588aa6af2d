package dev.refundfence.app.cli;

import dev.refundfence.app.cli.call.Call;
import java.io.PrintWriter;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.JsonNode;

/** A new run for a refund whose own makes no progress. */
@Command(
        name = "unwedge",
        mixinStandardHelpOptions = true,
        description =
                "Ends a refund's workflow run that makes no progress and starts another. Safe at any time: the worst"
                        + " that follows is a wait, and nothing is sent twice.")
final class Unwedge implements Callable<Integer> {

    @Spec
    @SuppressWarnings("NullAway.Init") // Set by picocli before anything is called.
    private CommandSpec spec;

    @Parameters(paramLabel = "KEY", description = "The refund's operation key.")
    @SuppressWarnings("NullAway.Init") // As above.
    private String key;

    @Option(
            names = "--scope",
            description =
                    "The caller whose refund it is. Default: REFUNDS_CLIENT, else the one of the stack that is up.")
    private @Nullable String scope;

    @Option(names = "--reason", defaultValue = "it made no progress", description = "Why, in words for people.")
    @SuppressWarnings("NullAway.Init") // As above.
    private String reason;

    @Override
    public Integer call() {
        JsonNode answer = OperatorClient.ofEnvironment()
                .post("/refunds/" + Call.part(owner()) + "/" + Call.part(key) + "/unwedge", Map.of("reason", reason));
        PrintWriter out = spec.commandLine().getOut();
        out.println(
                answer.path("ended").asBoolean()
                        ? "  its run was ended, and another one started"
                        : "  it had no run, and one was started");
        out.flush();
        return ExitStatus.DONE;
    }

    private String owner() {
        return Optional.ofNullable(scope)
                .or(() -> Optional.ofNullable(System.getenv("REFUNDS_CLIENT")))
                .or(() -> LocalStack.running(LocalStack.folder())
                        .flatMap(LocalStack::client)
                        .map(LocalStack.Login::name))
                .orElseThrow(() -> new IllegalArgumentException("whose refund is it? Name its caller with --scope"));
    }
}
