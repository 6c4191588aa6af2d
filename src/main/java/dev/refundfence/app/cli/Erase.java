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
                "Erases a payment's personal content for good. Amounts, ids and keys stay. Needs the role approver.")
final class Erase extends PrintingCommand {

    @Parameters(paramLabel = "PAYMENT", description = "The caller's id of the payment.")
    private String paymentId;

    @Option(names = "--caller", required = true, description = "The payment's caller.")
    private String caller;

    @Option(names = "--reason", required = true, description = "For the audit log. Name a ticket, not the person.")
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
