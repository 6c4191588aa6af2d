package dev.refundfence.app.cli;

import dev.refundfence.app.cli.call.RefusedException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Approves many proposals: by their ids and their total, so that nothing is approved that was not shown. */
@Command(
        name = "approve-all",
        mixinStandardHelpOptions = true,
        description = {
            "Approves many proposals of other people.",
            "Without --proposals and --effect it shows those that wait, and the command that approves exactly these."
        })
final class ApproveAll extends BulkCommand {

    private static final Pattern AMOUNT = Pattern.compile("\\d+(\\.\\d+)?");

    @ArgGroup(exclusive = false)
    private @Nullable Shown shown;

    /** What the approver was shown. */
    static final class Shown {
        @Option(
                names = "--proposals",
                required = true,
                split = ",",
                paramLabel = "ID",
                description = "The proposals that you looked at.")
        List<Long> ids = new ArrayList<>();

        @Option(names = "--effect", required = true, description = "Their total, as shown: 'send 750.00 EUR'.")
        String effect = "";
    }

    @Override
    public Integer call() {
        DeskClient desk = DeskClient.ofEnvironment();
        if (shown == null) {
            showWaiting(desk);
            throw new IllegalArgumentException(
                    "nothing was approved: name what you approve with --proposals and --effect");
        }
        if (!selection.isEmpty()) {
            throw new IllegalArgumentException("--proposals alone says what is approved; leave out keys and filters");
        }
        ArrayNode proposals = fetch(desk, shown.ids.stream().distinct().toList());
        if (!total(proposals).equals(shown.effect)) {
            throw new RefusedException("review_changed: nothing was approved; the effect of these proposals is '"
                    + total(proposals) + "'");
        }
        List<ObjectNode> approvals = proposals
                .valueStream()
                .map(proposal -> ((ObjectNode) proposal).retain("id", "effect"))
                .toList();
        return report(inBatches(approvals, batch -> desk.post("/resolutions/approve", Map.of("proposals", batch))));
    }

    private void showWaiting(DeskClient desk) {
        List<Long> ids = selection.find(desk).stream()
                .filter(review -> review.hasNonNull("awaiting_approval"))
                .map(review -> review.path("awaiting_approval").asLong())
                .sorted()
                .toList();
        if (ids.isEmpty()) {
            throw new RefusedException("not_found: none of these reviews waits for approval");
        }
        ArrayNode proposals = fetch(desk, ids);
        if (json) {
            out().println(proposals.objectNode().put("effect", total(proposals)).set("items", proposals));
        } else {
            printByDecision(proposals);
            out().println("To approve these " + ids.size() + ":");
            // The line is pasted into a shell.
            out().println("  ./refunds review approve-all --proposals " + joined(ids) + " --effect '"
                    + total(proposals).replaceAll("[^A-Za-z0-9., ]", "_") + "'");
        }
        out().flush();
    }

    /** Each decision's words once and in full, above its refunds, so that a different one among fifty stands out. */
    private void printByDecision(ArrayNode proposals) {
        Map<JsonNode, ArrayNode> groups = new LinkedHashMap<>();
        for (JsonNode proposal : proposals) {
            JsonNode decision =
                    ((ObjectNode) proposal).deepCopy().retain("resolution", "evidence", "reason", "proposed_by");
            groups.computeIfAbsent(decision, absent -> proposals.arrayNode()).add(proposal);
        }
        groups.forEach((decision, rows) -> {
            Cells.fields(out(), decision);
            Cells.print(
                    out(), rows, List.of("id", "scope", "operation_key", "provider", "effect", "provider_refund_id"));
            out().println();
        });
    }

    /** Adds up effects that differ only in their amount: {@code release 3.00 EUR, send 750.00 EUR}. */
    private static String total(ArrayNode proposals) {
        Map<String, BigDecimal> sums = new TreeMap<>();
        for (JsonNode proposal : proposals) {
            Matcher amount = AMOUNT.matcher(proposal.path("effect").asString());
            BigDecimal value = amount.find() ? new BigDecimal(amount.group()) : BigDecimal.ZERO;
            sums.merge(amount.replaceFirst("#"), value, BigDecimal::add);
        }
        return sums.entrySet().stream()
                .map(sum -> sum.getKey().replace("#", sum.getValue().toPlainString()))
                .collect(Collectors.joining(", "));
    }

    private static ArrayNode fetch(DeskClient desk, List<Long> ids) {
        return inBatches(ids, batch -> desk.get("/resolutions?ids=" + joined(batch)));
    }

    private static String joined(List<Long> ids) {
        return ids.stream().map(String::valueOf).collect(Collectors.joining(","));
    }
}
