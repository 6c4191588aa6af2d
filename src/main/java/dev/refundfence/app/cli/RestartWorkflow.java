package dev.refundfence.app.cli;

import static dev.refundfence.app.cli.ApiClient.encode;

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

@Command(
        name = "restart-workflow",
        mixinStandardHelpOptions = true,
        description = "Terminates a refund's stuck workflow run and starts a new one. Safe at any time: it may"
                + " delay the refund, but nothing is sent twice.")
final class RestartWorkflow implements Callable<Integer> {

    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "KEY", description = "The refund's operation key.")
    private String key;

    @Option(
            names = "--caller",
            description = "The refund's caller. Default: REFUNDS_CALLER, else the running stack's caller.")
    private @Nullable String caller;

    @Option(
            names = "--reason",
            defaultValue = "it made no progress",
            description = "The reason, for the audit log. Default: ${DEFAULT-VALUE}.")
    private String reason;

    @Override
    public Integer call() {
        JsonNode answer = ApiClient.forOperator()
                .post(
                        "/refunds/" + encode(callerName()) + "/" + encode(key) + "/restart-workflow",
                        Map.of("reason", reason));
        PrintWriter out = spec.commandLine().getOut();
        out.println(
                answer.path("ended").asBoolean()
                        ? "  its run was ended, and another one started"
                        : "  it had no run, and one was started; that changes nothing for a refund that is queued or has ended");
        out.flush();
        return ExitStatus.SUCCESS;
    }

    private String callerName() {
        return Optional.ofNullable(caller)
                .or(() -> Optional.ofNullable(System.getenv("REFUNDS_CALLER")))
                .or(() -> LocalStack.findRunning(LocalStack.folder())
                        .flatMap(LocalStack::callerLogin)
                        .map(LocalStack.Login::name))
                .orElseThrow(() -> new IllegalArgumentException("whose refund is it? Name its caller with --caller"));
    }
}
