package dev.refundfence.app.cli;

import static dev.refundfence.app.cli.ApiClient.encode;

import dev.refundfence.app.text.TextTables;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** Cancels a refund through the callers' API. It exists because that request must be signed, which curl cannot do. */
@Command(
        name = "cancel",
        mixinStandardHelpOptions = true,
        description = "Cancels a refund that its provider has not taken.")
final class Cancel extends PrintingCommand {

    @Parameters(paramLabel = "KEY", description = "The refund's operation key.")
    private String key;

    @Override
    public Integer call() {
        JsonNode refund = ApiClient.forCaller().post("/refunds/" + encode(key) + "/cancel", null);
        return print(refund, () -> TextTables.printFields(out(), refund));
    }
}
