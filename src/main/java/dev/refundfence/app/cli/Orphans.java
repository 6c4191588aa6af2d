package dev.refundfence.app.cli;

import dev.refundfence.app.text.Cells;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.JsonNode;

/** Lists and dismisses orphans: evidence that matches none of our refunds. */
@Command(
        name = "orphans",
        mixinStandardHelpOptions = true,
        description = "Lists provider evidence that matches none of our refunds, oldest first.")
final class Orphans implements Callable<Integer> {

    @Spec
    private CommandSpec spec;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Option(names = "--cursor", defaultValue = "0", description = "Continue after this id.")
    private long cursor;

    @Override
    public Integer call() {
        JsonNode page = OperatorClient.ofEnvironment().get("/orphans?limit=500&cursor=" + cursor);
        PrintWriter out = spec.commandLine().getOut();
        if (json) {
            out.println(page);
        } else {
            Cells.print(
                    out,
                    page.path("items"),
                    List.of(
                            "id",
                            "provider",
                            "kind",
                            "provider_key",
                            "provider_refund_id",
                            "status_word",
                            "amount_minor",
                            "currency",
                            "received_at"));
            if (!page.path("next_cursor").isNull()) {
                out.println("  … and more: --cursor " + page.path("next_cursor").asString(""));
            }
        }
        out.flush();
        return ExitStatus.DONE;
    }

    @Command(
            name = "dismiss",
            mixinStandardHelpOptions = true,
            description = "Removes explained orphans from the list. Nothing is booked, and the evidence stays.")
    int dismiss(
            @Parameters(paramLabel = "ID", arity = "1..*", description = "As listed; at most 500.") List<Long> ids,
            @Option(names = "--reason", required = true, description = "The explanation.") String reason) {
        JsonNode answer = OperatorClient.ofEnvironment().post("/orphans/dismiss", Map.of("ids", ids, "reason", reason));
        PrintWriter out = spec.commandLine().getOut();
        out.println(
                json
                        ? answer.toString()
                        : "  dismissed " + answer.path("dismissed").asInt() + " of " + ids.size());
        out.flush();
        return ExitStatus.DONE;
    }
}
