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
        description =
                "Shows, starts or ends recovery mode. In this mode no refunds are sent, because the database may have lost data.",
        footer = "See docs/how-to/restore.md.")
final class RecoveryCommand extends PrintingCommand {

    private static final String STEPS_AFTER_DATA_LOSS = """

            All providers and batches are paused. Continue with step 4 of docs/how-to/restore.md:
              - Have callers resend payment registrations, earlier refunds and disputes, then refund requests and cancellations,
                in the original order.
              - Have operators repeat their rejections and batch cancellations, and re-enter manual payouts and any desk
                refunds that the provider's dashboard does not show.
              - Replay the providers' webhooks, or import their reports.
              - Resume each provider: refunds resume PROVIDER --reason TEXT
              - At the desk, resume the batches, and resolve the refunds that need review.""";

    static final class Outcome {
        @Option(
                names = "--nothing-lost",
                required = true,
                description = "Use after a planned database move. Sending resumes.")
        boolean nothingLost;

        @Option(
                names = "--data-lost",
                required = true,
                description = "Use after a restore, or if you are not sure. Pauses all providers and batches."
                        + " Open refunds that the provider has not accepted move to manual review.")
        boolean dataLost;
    }

    @Override
    public Integer call() {
        return status();
    }

    @Command(
            name = "status",
            mixinStandardHelpOptions = true,
            description = "Shows whether recovery mode is on, and why.")
    int status() {
        JsonNode status = ApiClient.forOperator().get("/recovery");
        return print(status, () -> printStatus(status));
    }

    @Command(
            name = "start",
            mixinStandardHelpOptions = true,
            description = "Starts recovery mode manually. Requires the approver role.")
    int start(@Option(names = "--reason", required = true, description = "Saved in the audit log.") String reason) {
        JsonNode status = ApiClient.forOperator().post("/recovery/start", Map.of("reason", reason));
        return print(status, () -> printStatus(status));
    }

    @Command(
            name = "end",
            mixinStandardHelpOptions = true,
            description = "Ends recovery mode. Requires the approver role.")
    int end(
            @ArgGroup(multiplicity = "1") Outcome outcome,
            @Option(names = "--reason", required = true, description = "Saved in the audit log.") String reason) {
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
