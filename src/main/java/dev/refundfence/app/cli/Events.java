package dev.refundfence.app.cli;

import dev.refundfence.app.cli.call.Call;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import tools.jackson.databind.JsonNode;

/** Events that did not arrive at their receiver. */
@Command(
        name = "events",
        mixinStandardHelpOptions = true,
        description = "Lists events that did not arrive at their receiver, or sends dead ones once more.",
        footer = "Dead is what no try of three days delivered; see docs/events.md.")
final class Events implements Callable<Integer> {

    // What the desk takes at once.
    private static final int PAGE = 500;
    private static final String ALL = "all";

    @Spec
    @SuppressWarnings("NullAway.Init") // Set by picocli before anything is called.
    private CommandSpec spec;

    @Option(
            names = "--state",
            defaultValue = "dead",
            description = "dead, or waiting: still tried, or behind an earlier one of its refund. Default: dead.")
    @SuppressWarnings("NullAway.Init") // As above.
    private String state;

    @Option(names = "--cursor", description = "Continue after that place.")
    private @Nullable String cursor;

    @Option(names = "--json", description = "The desk's own answer, for machines.")
    private boolean json;

    @ArgGroup(exclusive = false)
    private @Nullable Redrive redrive;

    /** Both or neither. */
    static final class Redrive {
        @Option(
                names = "--redrive",
                required = true,
                split = ",",
                paramLabel = "ID",
                description = "Sends these dead events once more; all: every dead one.")
        @SuppressWarnings("NullAway.Init") // As above.
        List<String> ids;

        @Option(names = "--reason", required = true, description = "Why, in words for people.")
        @SuppressWarnings("NullAway.Init") // As above.
        String reason;
    }

    @Override
    public Integer call() {
        OperatorClient desk = OperatorClient.ofEnvironment();
        if (redrive == null) {
            list(desk);
        } else if (redrive.ids.contains(ALL)) {
            redriveAll(desk, redrive.reason);
        } else {
            redrive(desk, redrive.ids, redrive.reason);
        }
        spec.commandLine().getOut().flush();
        return ExitStatus.DONE;
    }

    private void list(OperatorClient desk) {
        JsonNode page =
                desk.get("/events?limit=" + PAGE + Call.parameter("state", state) + Call.parameter("cursor", cursor));
        PrintWriter out = spec.commandLine().getOut();
        if (json) {
            out.println(page);
            return;
        }
        Cells.print(
                out,
                page.path("items"),
                List.of("event_id", "type", "scope", "operation_key", "happened_at", "tries", "trouble"));
        if (!page.path("next_cursor").isNull()) {
            out.println("  … and more: --cursor " + page.path("next_cursor").asString(""));
        }
    }

    /** A page and a line at a time, until none is dead or none of a page was any more. */
    private void redriveAll(OperatorClient desk, String reason) {
        boolean more = true;
        while (more) {
            List<String> dead = new ArrayList<>();
            desk.get("/events?state=dead&limit=" + PAGE)
                    .path("items")
                    .forEach(event -> dead.add(event.path("event_id").asString("")));
            more = !dead.isEmpty() && redrive(desk, dead, reason) > 0;
        }
    }

    /** Answers how many were dead. */
    private long redrive(OperatorClient desk, List<String> ids, String reason) {
        JsonNode answer = desk.post("/events/redrive", Map.of("event_ids", ids, "reason", reason));
        long redriven = answer.path("redriven").asLong();
        long others = answer.path("passed_over").asLong();
        spec.commandLine()
                .getOut()
                .println(
                        json
                                ? answer.toString()
                                : "  sent once more: " + redriven
                                        + (others == 0 ? "" : "; not dead, or not there: " + others));
        return redriven;
    }
}
