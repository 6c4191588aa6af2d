package dev.refundfence.app.cli;

import dev.refundfence.app.cli.submit.Outcomes;
import java.io.PrintWriter;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** Prints the lines of {@code submit --outcome} as they come, so that a file may have any size. */
final class OutcomeReport {

    private final PrintWriter out;
    private final boolean json;
    private final Map<String, Long> counts = new TreeMap<>();

    OutcomeReport(PrintWriter out, boolean json) {
        this.out = out;
        this.json = json;
    }

    void add(Outcomes.Outcome line) {
        if (json) {
            out.println(line.json());
        } else {
            if (counts.isEmpty()) {
                row("LINE", "KEY", "OUTCOME", "MOVED MINOR", "PROVIDER REFUND ID", "CODE");
            }
            JsonNode refund = Objects.requireNonNullElse(line.refund(), MissingNode.getInstance());
            row(
                    line.line(),
                    line.key(),
                    line.outcome(),
                    refund.path("moved_minor").asString("-"),
                    refund.path("provider_refund_id").asString("-"),
                    Objects.requireNonNullElse(line.code(), "-"));
        }
        out.flush();
        counts.merge(line.outcome(), 1L, Long::sum);
    }

    /** Prints the counts, and returns the exit status. */
    int finish() {
        if (!json) {
            out.println();
            counts.forEach((outcome, lines) -> out.println("  " + outcome + ": " + lines));
            out.flush();
        }
        return counts.keySet().stream().allMatch("succeeded"::equals) ? ExitStatus.DONE : ExitStatus.WRONG;
    }

    private void row(Object... cells) {
        out.println(Cells.clean(String.format(Locale.ROOT, "%6s  %-24s  %-13s  %11s  %-32s  %s", cells)));
    }
}
