package dev.refundfence.app.cli;

import dev.refundfence.app.cli.call.Call;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/** Lists and redrives undelivered events. */
@Command(
        name = "events",
        mixinStandardHelpOptions = true,
        description = "Lists undelivered events, or sends dead ones again.",
        footer = "An event is dead after three days of failed deliveries; see docs/how-to/events.md.")
final class Events extends PrintingCommand {

    private static final String ALL = "all";

    @Option(
            names = "--state",
            defaultValue = "dead",
            description = "dead (default), or waiting: still retried, or queued behind an earlier event.")
    private String state;

    @Option(names = "--cursor", description = "Continue after this cursor.")
    private @Nullable String cursor;

    @ArgGroup(exclusive = false)
    private @Nullable Redrive redrive;

    /** Both or neither. */
    static final class Redrive {
        @Option(
                names = "--redrive",
                required = true,
                split = ",",
                paramLabel = "ID",
                description = "Send these dead events again; 'all' selects every dead event.")
        List<String> ids;

        @Option(names = "--reason", required = true, description = "The reason, for the record.")
        String reason;
    }

    @Override
    public Integer call() {
        OperatorClient api = OperatorClient.ofEnvironment();
        if (redrive == null) {
            list(api);
        } else if (redrive.ids.contains(ALL)) {
            redriveAll(api, redrive.reason);
        } else {
            redrive(api, redrive.ids, redrive.reason);
        }
        return ExitStatus.DONE;
    }

    private void list(OperatorClient api) {
        JsonNode page =
                api.get("/events?limit=" + PAGE + Call.parameter("state", state) + Call.parameter("cursor", cursor));
        printPage(page, "event_id type scope operation_key happened_at tries last_error");
    }

    /** Redrives page by page, until no dead event is left or a page changes nothing. */
    private void redriveAll(OperatorClient api, String reason) {
        boolean more = true;
        while (more) {
            List<String> dead = new ArrayList<>();
            api.get("/events?state=dead&limit=" + PAGE)
                    .path("items")
                    .forEach(event -> dead.add(event.path("event_id").asString("")));
            more = !dead.isEmpty() && redrive(api, dead, reason) > 0;
        }
    }

    /** Returns the number of events redriven. */
    private long redrive(OperatorClient api, List<String> ids, String reason) {
        JsonNode answer = api.post("/events/redrive", Map.of("event_ids", ids, "reason", reason));
        long redriven = answer.path("redriven").asLong();
        long others = answer.path("passed_over").asLong();
        printLine(answer, "sent once more: " + redriven + (others == 0 ? "" : "; not dead, or not there: " + others));
        return redriven;
    }
}
