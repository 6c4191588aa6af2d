package dev.refundfence.app.cli;

import dev.refundfence.app.cli.call.RefusedException;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import tools.jackson.databind.JsonNode;

/** The command {@code review request}. */
@Command(
        name = "request",
        mixinStandardHelpOptions = true,
        description = "Asks for a refund, which another operator must approve.")
final class RequestCommand implements Callable<Integer> {

    @ParentCommand
    Review parent;

    @Parameters(paramLabel = "KEY", description = "The refund's operation key.")
    String key = "";

    @Option(names = "--scope", required = true, description = "The caller that owns the payment.")
    String scope = "";

    @Option(names = "--payment", required = true, description = "The caller's id of the payment.")
    String payment = "";

    @Option(names = "--amount-minor", required = true, description = "In minor units: 1500 for 15.00 EUR.")
    long amount;

    @Option(names = "--currency", required = true, description = "The payment's currency.")
    String currency = "";

    @Option(names = "--reason", required = true, description = "For the approver.")
    String reason = "";

    @Option(names = "--dry-run", description = "Only show whether it would be accepted.")
    boolean dryRun;

    @Override
    public Integer call() {
        Map<String, Object> body = Map.of(
                "dry_run",
                dryRun,
                "scope",
                scope,
                "operation_key",
                key,
                "payment_id",
                payment,
                "amount_minor",
                amount,
                "currency",
                currency,
                "reason",
                reason);
        JsonNode result = OperatorClient.ofEnvironment().post("/refunds", body);
        if (result.hasNonNull("code")) {
            throw new RefusedException(result.path("code").asString() + ": "
                    + result.path("detail").asString());
        }
        return parent.printLine(
                result, result.path("status").asString() + (dryRun ? " (a dry run: nothing was stored)" : ""));
    }
}
