package dev.refundfence.app.cli;

import dev.refundfence.app.cli.call.Call;
import dev.refundfence.app.text.Cells;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/** Lists the refunds that wait for a top-up of the balance at a provider, or reports the top-up so that they are sent. */
@Command(
        name = "low-balance",
        mixinStandardHelpOptions = true,
        description = "Shows how much money is missing at each provider, or sends the waiting refunds after a top-up.",
        footer = "Amounts are in minor units, such as cents; see docs/how-to/operate.md.")
final class LowBalanceCommand extends PrintingCommand {

    /** What an operator does about a low balance. */
    static final String NEXT_STEP = "Add the money at the provider. Then one approver sends all its waiting refunds:"
            + System.lineSeparator() + "  ./refunds low-balance --topped-up PROVIDER --reason TEXT";

    @ArgGroup(exclusive = false)
    private @Nullable TopUp topUp;

    /** The two options that report a top-up. Each requires the other. */
    static final class TopUp {
        @Option(
                names = "--topped-up",
                required = true,
                paramLabel = "PROVIDER",
                description = "You have added the money: send all refunds that wait there. Needs the role approver.")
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
        return print(answer, () -> {
            if (items.isEmpty()) {
                out().println("No refund waits for a top-up.");
            } else if (topUp == null) {
                out().println("Waiting for a top-up:");
                Cells.print(out(), items, "provider currency refunds missing_minor since");
                out().println(NEXT_STEP);
            } else {
                out().println("Being sent now:");
                Cells.print(out(), items, "provider currency refunds");
            }
        });
    }
}
