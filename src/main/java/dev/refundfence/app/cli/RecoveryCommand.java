package dev.refundfence.app.cli;

import dev.refundfence.app.text.TextTables;
import java.util.Map;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Shows, starts and ends recovery mode through the operator API. */
@Command(
        name = "recovery",
        mixinStandardHelpOptions = true,
        description = "Shows, starts or ends recovery mode, in which no refunds are sent because the database may have"
                + " lost data.",
        footer = "See docs/how-to/restore.md.")
final class RecoveryCommand extends PrintingCommand {

    private static final String STEPS_AFTER_DATA_LOSS = """

            All providers and batches are paused. Continue with step 4 of docs/how-to/restore.md:
              - Callers repeat their registrations, earlier refunds and disputes, and then their requests and cancels
                in the original order.
              - Staff repeat their rejections and batch cancels. They re-enter manual payouts, and the desk
                refunds that the provider's dashboard does not show.
              - Replay the providers' webhooks, or import their reports.
              - Resume each provider: refunds resume PROVIDER --reason TEXT
              - At the desk, resume the batches, and resolve the refunds in review.""";

    static final class Outcome {
        @Option(names = "--nothing-lost", required = true, description = "After a planned move. Sending resumes.")
        boolean nothingLost;

        @Option(
                names = "--data-lost",
                required = true,
                description = "After a restore, or if you are not sure. Pauses all providers and batches, and moves"
                        + " open refunds that their provider has not accepted to review.")
        boolean dataLost;
    }

    @Override
    public Integer call() {
        return status();
    }

    @Command(
            name = "status",
            mixinStandardHelpOptions = true,
            description = "Shows whether recovery mode is on, why, and what to run.")
    int status() {
        JsonNode status = ApiClient.forOperator().get("/recovery");
        return print(status, () -> printStatus(status));
    }

    @Command(
            name = "start",
            mixinStandardHelpOptions = true,
            description = "Starts recovery mode, for a loss of data that was not detected. Needs an approver.")
    int start(@Option(names = "--reason", required = true, description = "The reason, for the record.") String reason) {
        JsonNode status = ApiClient.forOperator().post("/recovery/start", Map.of("reason", reason));
        return print(status, () -> printStatus(status));
    }

    @Command(name = "end", mixinStandardHelpOptions = true, description = "Ends recovery mode. Needs an approver.")
    int end(
            @ArgGroup(multiplicity = "1") Outcome outcome,
            @Option(names = "--reason", required = true, description = "The reason, for the record.") String reason) {
        ApiClient api = ApiClient.forOperator();
        if (outcome.dataLost) {
            printProgress("This can take a few minutes if many refunds are open.");
        }
        JsonNode status = api.postAndWait(
                "/recovery/end",
                Map.of("outcome", outcome.nothingLost ? "nothing_lost" : "data_lost", "reason", reason));
        return print(status, () -> {
            printStatus(status);
            if (outcome.dataLost) {
                out().println(STEPS_AFTER_DATA_LOSS);
            }
        });
    }

    private void printStatus(JsonNode status) {
        ObjectNode fields = (ObjectNode) status.deepCopy();
        out().println(TextTables.sanitize(fields.remove("message").asString()));
        TextTables.printFields(out(), fields);
    }
}
