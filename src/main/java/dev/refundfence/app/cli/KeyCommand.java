package dev.refundfence.app.cli;

import dev.refundfence.app.cli.call.Call;
import dev.refundfence.app.cli.call.Reply;
import dev.refundfence.app.text.Cells;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** Base of a caller's commands for one refund: {@code get}, {@code history} and {@code cancel}. */
abstract class KeyCommand extends PrintingCommand {

    @Parameters(paramLabel = "KEY", description = "The refund's operation key.")
    private String key;

    /** Builds the request. {@code refund} is the refund's URL path. */
    abstract Call request(String refund);

    /** Prints the response as text. */
    void show(JsonNode response) {
        Cells.fields(out(), response);
    }

    @Override
    public Integer call() {
        Reply reply = ClientLogin.connect().sendExpectingSuccess(request("/v1/refunds/" + Call.part(key)));
        return print(reply.body(), () -> show(reply.json()));
    }

    @Command(name = "get", mixinStandardHelpOptions = true, description = "Shows the state of a refund.")
    static final class Get extends KeyCommand {

        @Override
        Call request(String refund) {
            return Call.get(refund);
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
        void show(JsonNode response) {
            Cells.section(out(), "Changes", response.path("transitions"), "at from_state to_state attempt cause");
            Cells.section(
                    out(), "Calls", response.path("attempts"), "attempt kind claimed_at called_at outcome ended_as");
            Cells.section(
                    out(),
                    "Evidence",
                    response.path("observations"),
                    "received_at kind attempt outcome verified provider_refund_id amount_minor");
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
    }
}
