package dev.refundfence.app.cli;

import dev.refundfence.app.cli.call.Call;
import dev.refundfence.app.cli.call.Reply;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Sends one signed request, like curl. */
@Command(
        name = "call",
        mixinStandardHelpOptions = true,
        description = "Sends one signed request and prints the response body. Exits with 1 for status 400 or above.",
        footer = {
            "",
            "./refunds call GET /v1/payments/pay-1001",
            "./refunds call POST /v1/refunds --key refund-1 '{\"payment_id\": \"pay-1001\", \"amount_minor\": 500, \"currency\": \"EUR\"}'"
        })
final class CallCommand implements Callable<Integer> {

    private static final int FIRST_FAULT = 400;

    @Spec
    private CommandSpec spec;

    @Parameters(index = "0", paramLabel = "METHOD", description = "GET, POST, PUT, …")
    private String method;

    @Parameters(index = "1", paramLabel = "PATH", description = "Starts with a slash; may include a query.")
    private String path;

    @Parameters(
            index = "2",
            arity = "0..1",
            paramLabel = "BODY",
            description = "JSON; @FILE reads it from a file, - from standard input.")
    private @Nullable String body;

    @Option(names = "--key", description = "The Idempotency-Key header.")
    private @Nullable String key;

    @Option(names = "-i", description = "Print the status and the headers too.")
    private boolean head;

    @Override
    public Integer call() throws IOException {
        if (!path.startsWith("/")) {
            throw new IllegalArgumentException("PATH must begin with a slash, like /v1/refunds, but is " + path);
        }
        Reply reply = ClientLogin.connect().send(new Call(method.toUpperCase(Locale.ROOT), path, key, body()));
        PrintWriter out = spec.commandLine().getOut();
        if (head) {
            out.println("HTTP " + reply.status());
            reply.headers().forEach((name, values) -> values.forEach(value -> out.println(name + ": " + value)));
            out.println();
        }
        out.println(reply.body());
        out.flush();
        return reply.status() < FIRST_FAULT ? ExitStatus.DONE : ExitStatus.WRONG;
    }

    private String body() throws IOException {
        if (body == null) {
            return "";
        }
        boolean isFile = body.equals("-") || body.startsWith("@");
        return isFile ? InputFile.of(body.replaceFirst("^@", "")).text() : body;
    }
}
