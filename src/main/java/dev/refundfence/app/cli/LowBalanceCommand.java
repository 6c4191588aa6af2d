package dev.refundfence.app.cli;

import dev.refundfence.app.cli.call.Call;
import dev.refundfence.app.text.Cells;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/** Lists what waits for a top-up of the balance at a provider, and has it sent. */
@Command(
        name = "low-balance",
        mixinStandardHelpOptions = true,
        description = "Shows how much money is missing at each provider, or sends the waiting refunds after a top-up.",
        footer = "Amounts are in minor units, such as cents; see docs/how-to/operate.md.")
final class LowBalanceCommand extends PrintingCommand {

    @ArgGroup(exclusive = false)
    private @Nullable TopUp topUp;

    /** Both or neither. */
    static final class TopUp {
        @Option(
                names = "--topped-up",
                required = true,
                paramLabel = "PROVIDER",
                description = "Send all refunds that wait at this provider. Needs the role approver.")
        String provider;

        @Option(names = "--reason", required = true, description = "The reason, for the record.")
        String reason;
    }

    @Override
    public Integer call() {
        OperatorClient api = OperatorClient.ofEnvironment();
        JsonNode answer = topUp == null
                ? api.get("/low-balances")
                : api.post("/low-balances/" + Call.part(topUp.provider) + "/topped-up", Map.of("reason", topUp.reason));
        JsonNode items = answer.path("items");
        String title = topUp == null ? "Waiting for a top-up:" : "Being sent now:";
        return print(answer, () -> {
            if (items.isEmpty()) {
                out().println("No refund waits for a top-up.");
            } else {
                out().println(title);
                Cells.print(out(), items, "provider currency refunds missing_minor since");
            }
        });
    }
}
