package dev.refundfence.app.cli;

import static dev.refundfence.app.cli.ApiClient.encode;

import dev.refundfence.app.text.TextTables;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** Cancels a refund through the callers' API, whose signature curl cannot compute, or through the operator API. */
@Command(
        name = "cancel",
        mixinStandardHelpOptions = true,
        description = {
            "Cancels a refund or a batch line, if it cannot have been paid.",
            "If the key is unknown, a later request with that key is cancelled on arrival."
        })
final class Cancel extends PrintingCommand {

    @Parameters(paramLabel = "KEY", description = "The refund's operation key.")
    private String key;

    @Option(
            names = "--for-caller",
            paramLabel = "NAME",
            description = "Log in as an operator and cancel this caller's refund. The key must exist.")
    private @Nullable String caller;

    @Override
    public Integer call() {
        JsonNode response = caller == null
                ? ApiClient.forCaller().post("/refunds/" + encode(key) + "/cancel", null)
                : ApiClient.forOperator().post("/refunds/" + encode(caller) + "/" + encode(key) + "/cancel", Map.of());
        return print(response, () -> {
            if (response.hasNonNull("refund")) {
                TextTables.printFields(out(), response.get("refund"));
            } else {
                out().println("No refund has the key " + key
                        + " yet. The key is now cancelled, so a later request or batch line with it will not be paid.");
            }
        });
    }
}
