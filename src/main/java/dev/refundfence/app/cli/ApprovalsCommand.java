package dev.refundfence.app.cli;

import dev.refundfence.app.cli.call.Call;
import dev.refundfence.app.cli.call.RefusedException;
import dev.refundfence.app.text.Cells;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** The {@code approvals} commands. See docs/how-to/reviews.md for the rules. */
@Command(
        name = "approvals",
        mixinStandardHelpOptions = true,
        description = "Lists refunds that wait for an approval before they are sent, oldest first.")
final class ApprovalsCommand extends PrintingCommand {

    @Option(names = "--cursor", defaultValue = "0", description = "Continue after this id.")
    private long cursor;

    /** Names one refund. */
    static final class Name {
        @Parameters(paramLabel = "KEY", description = "The refund's operation key.")
        String key = "";

        @Option(names = "--scope", required = true, description = "The caller that owns the payment.")
        String scope = "";

        String path() {
            return "/approvals/" + Call.part(scope) + "/" + Call.part(key);
        }
    }

    @Override
    public Integer call() {
        return printPage(
                OperatorClient.ofEnvironment().get("/approvals?limit=" + PAGE + "&cursor=" + cursor),
                "scope operation_key payment_id amount_minor currency outside_minor provider requested_by since");
    }

    @Command(
            name = "approve",
            mixinStandardHelpOptions = true,
            description = {
                "Approves a refund, which is then sent.",
                "Without --digest it shows what would be sent, and its digest."
            })
    int approve(
            @Mixin Name name,
            @Option(names = "--digest", description = "As it was shown with the refund.") @Nullable String digest) {
        OperatorClient api = OperatorClient.ofEnvironment();
        if (digest == null) {
            JsonNode waiting = api.get(name.path());
            print(waiting, () -> Cells.fields(out(), waiting));
            throw new IllegalArgumentException("nothing was approved: to approve exactly this, add --digest "
                    + waiting.path("digest").asString());
        }
        return status(api.post(name.path() + "/approve", Map.of("digest", digest)));
    }

    @Command(
            name = "reject",
            mixinStandardHelpOptions = true,
            description = "Rejects a refund, which cancels it and frees its amount.")
    int reject(
            @Mixin Name name,
            @Option(names = "--reason", required = true, description = "The reason for the decision.") String reason) {
        OperatorClient api = OperatorClient.ofEnvironment();
        String digest = api.get(name.path()).path("digest").asString();
        return status(api.post(name.path() + "/reject", Map.of("digest", digest, "reason", reason)));
    }

    @Command(
            name = "request",
            mixinStandardHelpOptions = true,
            description = "Asks for a refund, which another operator must approve.")
    int request(
            @Mixin Name name,
            @Option(names = "--payment", required = true, description = "The caller's id of the payment.")
                    String payment,
            @Option(names = "--amount-minor", required = true, description = "In minor units: 1500 for 15.00 EUR.")
                    long amount,
            @Option(names = "--currency", required = true, description = "The payment's currency.") String currency,
            @Option(names = "--reason", required = true, description = "For the approver.") String reason,
            @Option(names = "--dry-run", description = "Only show whether it would be accepted.") boolean dryRun) {
        Map<String, Object> line = Map.of(
                "scope",
                name.scope,
                "operation_key",
                name.key,
                "payment_id",
                payment,
                "amount_minor",
                amount,
                "currency",
                currency,
                "reason",
                reason);
        JsonNode result = OperatorClient.ofEnvironment()
                .post("/refunds", Map.of("dry_run", dryRun, "refunds", List.of(line)))
                .at("/items/0");
        if (result.hasNonNull("code")) {
            throw new RefusedException(result.path("code").asString() + ": "
                    + result.path("detail").asString());
        }
        return printLine(result, result.path("status").asString() + (dryRun ? " (a dry run: nothing was stored)" : ""));
    }

    private int status(JsonNode answer) {
        return printLine(answer, answer.path("status").asString());
    }
}
