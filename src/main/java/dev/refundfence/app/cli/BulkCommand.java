package dev.refundfence.app.cli;

import dev.refundfence.app.cli.call.RefusedException;
import dev.refundfence.app.text.Cells;
import dev.refundfence.core.Worded;
import dev.refundfence.store.review.Resolution;
import java.io.PrintWriter;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Base of the commands that act on many reviews: {@code resolve-all} and {@code approve-all}. */
abstract class BulkCommand implements Callable<Integer> {

    // This many fit into one request and finish well within its time-out.
    private static final int BATCH = 100;

    @ParentCommand
    Review parent;

    @Mixin
    ReviewSelection selection = new ReviewSelection();

    /** Returns the {@code items} of all responses. */
    static <T> ArrayNode inBatches(List<T> all, Function<List<T>, JsonNode> request) {
        ArrayNode items = JsonMapper.shared().createArrayNode();
        for (int from = 0; from < all.size(); from += BATCH) {
            request.apply(all.subList(from, Math.min(from + BATCH, all.size())))
                    .path("items")
                    .forEach(items::add);
        }
        return items;
    }

    /** Prints the result for each refund and returns the exit status. */
    int report(ArrayNode results) {
        Map<String, Long> counts = results.valueStream()
                .collect(Collectors.groupingBy(
                        result -> result.path("status").asString(), TreeMap::new, Collectors.counting()));
        parent.print(results.objectNode().set("items", results), () -> {
            Cells.print(out(), results, "scope operation_key id status code");
            results.valueStream()
                    .filter(result -> result.hasNonNull("code"))
                    .map(result -> result.path("code").asString() + ": "
                            + result.path("detail").asString())
                    .distinct()
                    .forEach(refusal -> out().println("  " + Cells.clean(refusal)));
            counts.forEach((status, count) -> out().println("  " + status + ": " + count));
            if (counts.containsKey("awaiting_approval")) {
                out().println("  another person must approve: ./refunds review approve-all");
            }
        });
        return counts.containsKey("refused") ? ExitStatus.WRONG : ExitStatus.DONE;
    }

    PrintWriter out() {
        return parent.out();
    }

    @Command(
            name = "resolve-all",
            mixinStandardHelpOptions = true,
            description = "Proposes one resolution for all reviews with a given reason or the given keys.")
    static final class ResolveAll extends BulkCommand {

        @Option(
                names = "--resolution",
                required = true,
                description = "look_up_again, send_again or confirm_nothing_moved. Any other is decided singly.")
        String resolution = "";

        @Option(names = "--evidence", required = true, description = "A reference to the proof, such as a ticket.")
        String evidence = "";

        @Option(names = "--reason", required = true, description = "The reason for the decision.")
        String reason = "";

        @Override
        public Integer call() {
            if (selection.keys.isEmpty() && selection.reviewReason == null) {
                throw new IllegalArgumentException("say which reviews: give --review-reason, or their keys");
            }
            OperatorClient api = OperatorClient.ofEnvironment();
            List<ObjectNode> refunds = selection.find(api).stream()
                    .map(review -> ((ObjectNode) review).retain("scope", "operation_key", "version"))
                    .toList();
            if (refunds.isEmpty()) {
                throw new RefusedException("not_found: no open review matches; see ./refunds review list");
            }
            return report(inBatches(
                    refunds,
                    batch -> api.post(
                            "/reviews/resolutions",
                            Map.of(
                                    "resolution",
                                    resolution,
                                    "evidence",
                                    evidence,
                                    "reason",
                                    reason,
                                    "refunds",
                                    batch))));
        }
    }

    /** Approves proposals by their ids and total, so that only what was shown can be approved. */
    @Command(
            name = "approve-all",
            mixinStandardHelpOptions = true,
            description = {
                "Approves many proposals to send again or to confirm that nothing moved, made by other operators.",
                "Without --proposals and --effect, shows the open proposals and the command that approves exactly those."
            })
    static final class ApproveAll extends BulkCommand {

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
                    description = "The proposals that you reviewed.")
            List<Long> ids = new ArrayList<>();

            @Option(names = "--effect", required = true, description = "Their total, as shown: 'send 750.00 EUR'.")
            String effect = "";
        }

        @Override
        public Integer call() {
            OperatorClient api = OperatorClient.ofEnvironment();
            if (shown == null) {
                showWaiting(api);
                throw new IllegalArgumentException(
                        "nothing was approved: name what you approve with --proposals and --effect");
            }
            if (!selection.isEmpty()) {
                throw new IllegalArgumentException("--proposals cannot be combined with keys or filters");
            }
            ArrayNode proposals = fetch(api, shown.ids.stream().distinct().toList());
            if (!total(proposals).equals(shown.effect)) {
                throw new RefusedException("review_changed: nothing was approved; the effect of these proposals is '"
                        + total(proposals) + "'");
            }
            List<ObjectNode> approvals = proposals
                    .valueStream()
                    .map(proposal -> ((ObjectNode) proposal).retain("id", "effect"))
                    .toList();
            return report(inBatches(approvals, batch -> api.post("/resolutions/approve", Map.of("proposals", batch))));
        }

        private void showWaiting(OperatorClient api) {
            List<Long> waiting = selection.find(api).stream()
                    .filter(review -> review.hasNonNull("awaiting_approval"))
                    .map(review -> review.path("awaiting_approval").asLong())
                    .sorted()
                    .toList();
            ArrayNode proposals = fetch(api, waiting)
                    .removeIf(proposal -> !Worded.parse(
                                    Resolution.class,
                                    proposal.path("resolution").asString())
                            .isAllowedInBulk());
            List<Long> ids = proposals
                    .valueStream()
                    .map(proposal -> proposal.path("id").asLong())
                    .toList();
            String others = "proposals that rest on facts of their own, and need ./refunds review approve KEY: "
                    + (waiting.size() - ids.size());
            if (ids.isEmpty()) {
                throw new RefusedException(
                        waiting.isEmpty()
                                ? "not_found: none of these reviews waits for approval"
                                : "not_in_bulk: " + others);
            }
            JsonNode answer =
                    proposals.objectNode().put("effect", total(proposals)).set("items", proposals);
            parent.print(answer, () -> {
                printByDecision(proposals);
                if (ids.size() < waiting.size()) {
                    out().println("Left out: " + others);
                }
                out().println("To approve these " + ids.size() + ":");
                // The line is pasted into a shell.
                out().println("  ./refunds review approve-all --proposals " + joined(ids) + " --effect '"
                        + total(proposals).replaceAll("[^A-Za-z0-9., ]", "_") + "'");
            });
        }

        /** Prints each decision once, above its refunds, so that one that differs from the rest stands out. */
        private void printByDecision(ArrayNode proposals) {
            Map<JsonNode, ArrayNode> groups = new LinkedHashMap<>();
            for (JsonNode proposal : proposals) {
                JsonNode decision =
                        ((ObjectNode) proposal).deepCopy().retain("resolution", "evidence", "reason", "proposed_by");
                groups.computeIfAbsent(decision, absent -> proposals.arrayNode())
                        .add(proposal);
            }
            groups.forEach((decision, rows) -> {
                Cells.fields(out(), decision);
                Cells.print(out(), rows, "id scope operation_key provider effect");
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

        private static ArrayNode fetch(OperatorClient api, List<Long> ids) {
            return inBatches(ids, batch -> api.get("/resolutions?ids=" + joined(batch)));
        }

        private static String joined(List<Long> ids) {
            return ids.stream().map(String::valueOf).collect(Collectors.joining(","));
        }
    }
}
