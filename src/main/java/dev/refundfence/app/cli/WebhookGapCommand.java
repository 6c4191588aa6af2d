package dev.refundfence.app.cli;

import static dev.refundfence.app.cli.ApiClient.encode;

import dev.refundfence.app.text.TextTables;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/**
 * Lists the webhook gaps: periods whose webhooks from one provider may have been lost in a database failover. One operator proposes to
 * accept that risk and a second approves, which releases the refunds that wait because of the gap.
 */
@Command(
        name = "webhook-gap",
        mixinStandardHelpOptions = true,
        description = "Lists the providers whose webhooks a failover may have lost, or accepts such a gap.",
        footer = "Accepting takes two operators, and holds for all payments; see docs/explanation/failover.md.")
final class WebhookGapCommand extends PrintingCommand {

    @Override
    public Integer call() {
        JsonNode answer = ApiClient.forOperator().get("/webhook-gaps");
        return print(answer, () -> {
            if (answer.path("items").isEmpty()) {
                out().println("No webhook gap is open.");
                return;
            }
            TextTables.print(out(), answer.path("items"), "provider version from until");
            for (JsonNode gap : answer.path("items")) {
                if (gap.hasNonNull("proposal")) {
                    out().printf("%nWaits for the command webhook-gap approve or reject%n");
                    TextTables.printFields(out(), gap.path("proposal"));
                }
            }
        });
    }

    @Command(
            name = "accept",
            mixinStandardHelpOptions = true,
            description = "Proposes to accept a gap. First follow docs/how-to/restore.md, steps 6 and 7.")
    int accept(
            @Parameters(paramLabel = "PROVIDER", description = "The provider's configured name.") String provider,
            @Option(
                            names = "--gap",
                            required = true,
                            paramLabel = "VERSION",
                            description = "The version that was listed.")
                    long version,
            @Option(names = "--evidence", required = true, description = "What you checked, such as a ticket.")
                    String evidence,
            @Option(names = "--reason", required = true, description = "The reason, for the record.") String reason) {
        return postAndPrintStatus(
                "/webhook-gaps/" + encode(provider) + "/accept",
                Map.of("version", version, "evidence", evidence, "reason", reason));
    }

    @Command(name = "approve", mixinStandardHelpOptions = true, description = "Approves another operator's proposal.")
    int approve(
            @Parameters(paramLabel = "ID", description = "The proposal's id.") long proposal,
            @Option(
                            names = "--effect",
                            required = true,
                            description = "Its effect, as listed: 'accept gap 1 at adyen'.")
                    String effect) {
        return postAndPrintStatus("/resolutions/" + proposal + "/approve", Map.of("effect", effect));
    }

    @Command(
            name = "reject",
            mixinStandardHelpOptions = true,
            description = "Turns a proposal down, or withdraws your own.")
    int reject(
            @Parameters(paramLabel = "ID", description = "The proposal's id.") long proposal,
            @Option(names = "--reason", required = true, description = "Why it is wrong.") String reason) {
        return postAndPrintStatus("/resolutions/" + proposal + "/reject", Map.of("reason", reason));
    }

    private int postAndPrintStatus(String path, Map<String, Object> body) {
        JsonNode outcome = ApiClient.forOperator().post(path, body);
        return print(
                outcome,
                () -> out().println("  resolution " + outcome.path("id").asLong() + ": "
                        + TextTables.sanitize(outcome.path("status").asString())));
    }
}
