package dev.refundfence.app.cli;

import dev.refundfence.app.cli.call.Call;
import dev.refundfence.app.cli.call.Reply;
import dev.refundfence.app.text.Cells;
import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.JsonNode;

/** Base of a caller's commands for one refund: {@code get}, {@code history} and {@code cancel}. */
abstract class KeyCommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "KEY", description = "The refund's operation key.")
    private String key;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    /** Builds the request. {@code refund} is the refund's URL path. */
    abstract Call request(String refund);

    /** Prints the response as text. */
    abstract void show(PrintWriter out, JsonNode response);

    @Override
    public Integer call() {
        Reply reply = ClientLogin.connect().sendExpectingSuccess(request("/v1/refunds/" + Call.part(key)));
        PrintWriter out = spec.commandLine().getOut();
        if (json) {
            out.println(reply.body());
        } else {
            show(out, reply.json());
        }
        out.flush();
        return ExitStatus.DONE;
    }

    @Command(name = "get", mixinStandardHelpOptions = true, description = "Shows the state of a refund.")
    static final class Get extends KeyCommand {

        @Override
        Call request(String refund) {
            return Call.get(refund);
        }

        @Override
        void show(PrintWriter out, JsonNode response) {
            Cells.fields(out, response);
        }
    }

    @Command(
            name = "history",
            mixinStandardHelpOptions = true,
            description = "Shows a refund's state changes, provider calls and evidence.")
    static final class History extends KeyCommand {

        @Override
        Call request(String refund) {
            return Call.get(refund + "/history");
        }

        @Override
        void show(PrintWriter out, JsonNode response) {
            Cells.section(
                    out,
                    "Changes",
                    response.path("transitions"),
                    List.of("at", "from_state", "to_state", "attempt", "cause"));
            Cells.section(
                    out,
                    "Calls",
                    response.path("attempts"),
                    List.of("attempt", "kind", "claimed_at", "called_at", "outcome", "ended_as"));
            Cells.section(
                    out,
                    "Evidence",
                    response.path("observations"),
                    List.of(
                            "received_at",
                            "kind",
                            "attempt",
                            "outcome",
                            "verified",
                            "provider_refund_id",
                            "amount_minor"));
        }
    }

    @Command(
            name = "cancel",
            mixinStandardHelpOptions = true,
            description = "Cancels a refund that was never sent to its provider.")
    static final class Cancel extends KeyCommand {

        @Override
        Call request(String refund) {
            return new Call("POST", refund + "/cancel", null, "");
        }

        @Override
        void show(PrintWriter out, JsonNode response) {
            Cells.fields(out, response);
        }
    }
}
