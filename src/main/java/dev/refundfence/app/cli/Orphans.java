package dev.refundfence.app.cli;

import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** Lists and dismisses orphans: evidence that matches none of our refunds. */
@Command(
        name = "orphans",
        mixinStandardHelpOptions = true,
        description = "Lists provider evidence that matches none of our refunds, oldest first.")
final class Orphans extends PrintingCommand {

    @Option(names = "--cursor", defaultValue = "0", description = "Continue after this id.")
    private long cursor;

    @Override
    public Integer call() {
        return printPage(
                OperatorClient.ofEnvironment().get("/orphans?limit=" + PAGE + "&cursor=" + cursor),
                "id provider kind provider_key provider_refund_id status_word amount_minor currency received_at");
    }

    @Command(
            name = "dismiss",
            mixinStandardHelpOptions = true,
            description = "Removes explained orphans from the list. Nothing is booked, and the evidence stays.")
    int dismiss(
            @Parameters(paramLabel = "ID", arity = "1..*", description = "As listed; at most 500.") List<Long> ids,
            @Option(names = "--reason", required = true, description = "The explanation.") String reason) {
        JsonNode answer = OperatorClient.ofEnvironment().post("/orphans/dismiss", Map.of("ids", ids, "reason", reason));
        return printLine(answer, "dismissed " + answer.path("dismissed").asInt() + " of " + ids.size());
    }
}
