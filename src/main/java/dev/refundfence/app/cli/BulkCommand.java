package dev.refundfence.app.cli;

import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Collectors;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;

/** A command about many reviews. */
abstract class BulkCommand implements Callable<Integer> {

    // So many fit into one request, and are answered well within its time limit.
    private static final int BATCH = 100;

    @Spec
    @SuppressWarnings("NullAway.Init") // Set by picocli before anything is called.
    private CommandSpec spec;

    @Mixin
    ReviewSelection selection = new ReviewSelection();

    @Option(names = "--json", description = "The desk's own answers as one list, for machines.")
    boolean json;

    /** The {@code items} of all answers. */
    static <T> ArrayNode inBatches(List<T> all, Function<List<T>, JsonNode> request) {
        ArrayNode items = JsonMapper.shared().createArrayNode();
        for (int from = 0; from < all.size(); from += BATCH) {
            request.apply(all.subList(from, Math.min(from + BATCH, all.size())))
                    .path("items")
                    .forEach(items::add);
        }
        return items;
    }

    /** Prints what became of each refund, and returns the exit status. */
    int report(ArrayNode results) {
        Map<String, Long> counts = results.valueStream()
                .collect(Collectors.groupingBy(
                        result -> result.path("status").asString(), TreeMap::new, Collectors.counting()));
        if (json) {
            out().println(results.objectNode().set("items", results));
        } else {
            Cells.print(out(), results, List.of("scope", "operation_key", "id", "status", "code"));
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
        }
        out().flush();
        return counts.containsKey("refused") ? ExitStatus.WRONG : ExitStatus.DONE;
    }

    PrintWriter out() {
        return spec.commandLine().getOut();
    }
}
