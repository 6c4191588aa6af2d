package dev.refundfence.app.cli;

import static dev.refundfence.app.cli.ApiClient.encode;

import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

@Command(
        name = "erase",
        mixinStandardHelpOptions = true,
        description =
                "Permanently erases a payment's personal data. Amounts, IDs and keys are kept. Requires the approver role.")
final class Erase extends PrintingCommand {

    @Parameters(paramLabel = "PAYMENT", description = "The caller's ID for the payment.")
    private String paymentId;

    @Option(names = "--caller", required = true, description = "The caller that owns the payment.")
    private String caller;

    @Option(
            names = "--reason",
            required = true,
            description = "Saved in the audit log. Use a ticket number, not the customer's name.")
    private String reason;

    @Override
    public Integer call() {
        JsonNode answer = ApiClient.forOperator()
                .post("/payments/" + encode(caller) + "/" + encode(paymentId) + "/erase", Map.of("reason", reason));
        return print(
                answer,
                () -> out().println(
                                "  rows erased: " + answer.path("erased_rows").asInt()));
    }
}
