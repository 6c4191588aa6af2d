package dev.refundfence.app.cli;

import dev.refundfence.app.cli.call.Call;
import dev.refundfence.app.cli.call.Reply;
import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.JsonNode;

/** A command of an order service about one refund of its own. */
abstract class KeyCommand implements Callable<Integer> {

    @Spec
    @SuppressWarnings("NullAway.Init") // Set by picocli before anything is called.
    private CommandSpec spec;

    @Parameters(paramLabel = "KEY", description = "The refund's operation key.")
    @SuppressWarnings("NullAway.Init") // As above.
    private String key;

    @Option(names = "--json", description = "The application's own answer, for machines.")
    private boolean json;

    /** What to ask; {@code refund} is the refund's path. */
    abstract Call question(String refund);

    /** The answer for people. */
    abstract void show(PrintWriter out, JsonNode answer);

    @Override
    public Integer call() {
        Reply reply = ClientLogin.connect().ask(question("/v1/refunds/" + Call.part(key)));
        PrintWriter out = spec.commandLine().getOut();
        if (json) {
            out.println(reply.body());
        } else {
            show(out, reply.json());
        }
        out.flush();
        return ExitStatus.DONE;
    }

    /** Where one refund stands. */
    @Command(name = "get", mixinStandardHelpOptions = true, description = "Shows where a refund stands.")
    static final class Get extends KeyCommand {

        @Override
        Call question(String refund) {
            return Call.get(refund);
        }

        @Override
        void show(PrintWriter out, JsonNode answer) {
            Cells.fields(out, answer);
        }
    }

    /** All that happened to one refund. */
    @Command(
            name = "history",
            mixinStandardHelpOptions = true,
            description = "Shows who moved a refund, when its provider was asked, and what was heard.")
    static final class History extends KeyCommand {

        @Override
        Call question(String refund) {
            return Call.get(refund + "/history");
        }

        @Override
        void show(PrintWriter out, JsonNode answer) {
            Cells.section(
                    out,
                    "Changes",
                    answer.path("transitions"),
                    List.of("at", "from_state", "to_state", "attempt", "cause"));
            Cells.section(
                    out,
                    "Calls",
                    answer.path("attempts"),
                    List.of("attempt", "kind", "claimed_at", "called_at", "heard", "ended_as"));
            Cells.section(
                    out,
                    "Evidence",
                    answer.path("observations"),
                    List.of(
                            "heard_at",
                            "kind",
                            "attempt",
                            "outcome",
                            "verified",
                            "provider_refund_id",
                            "amount_minor"));
        }
    }

    /** Takes a refund back before it was ever sent. */
    @Command(
            name = "cancel",
            mixinStandardHelpOptions = true,
            description = "Cancels a refund that was never sent to its provider; any other stays as it is.")
    static final class Cancel extends KeyCommand {

        @Override
        Call question(String refund) {
            return new Call("POST", refund + "/cancel", null, "");
        }

        @Override
        void show(PrintWriter out, JsonNode answer) {
            Cells.fields(out, answer);
        }
    }
}
