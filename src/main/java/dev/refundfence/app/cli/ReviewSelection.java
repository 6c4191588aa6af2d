package dev.refundfence.app.cli;

import dev.refundfence.app.cli.call.Call;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** The options that say which open reviews a command is about. */
final class ReviewSelection {

    @Parameters(paramLabel = "KEY", arity = "0..*", description = "Only these refunds.")
    List<String> keys = new ArrayList<>();

    @Option(names = "--review-reason", description = "Only those that wait for this reason, as review list shows it.")
    @Nullable
    String reviewReason;

    @Option(names = "--provider", description = "Only those of this provider.")
    @Nullable
    String provider;

    @Option(names = "--scope", description = "Only those of this caller.")
    @Nullable
    String scope;

    /** The one open review with that key. */
    static JsonNode byKey(OperatorClient desk, String key) {
        ReviewSelection selection = new ReviewSelection();
        selection.keys.add(key);
        return selection.find(desk).getFirst();
    }

    boolean isEmpty() {
        return keys.isEmpty() && reviewReason == null && provider == null && scope == null;
    }

    /** One for each refund, from all pages. Refuses a key that names no review, or those of two callers. */
    List<JsonNode> find(OperatorClient desk) {
        Map<Long, JsonNode> found = new LinkedHashMap<>();
        String cursor = null;
        do {
            JsonNode page = desk.get("/reviews?limit=500" + Call.parameter("reason", reviewReason)
                    + Call.parameter("provider", provider) + Call.parameter("cursor", cursor));
            page.path("items")
                    .valueStream()
                    .filter(review -> keys.isEmpty() || keys.contains(key(review)))
                    .filter(review ->
                            scope == null || scope.equals(review.path("scope").asString()))
                    .forEach(review -> found.put(review.path("id").asLong(), review));
            cursor = page.path("next_cursor").stringValueOpt().orElse(null);
        } while (cursor != null);
        for (String key : keys) {
            long count = found.values().stream()
                    .filter(review -> key(review).equals(key))
                    .count();
            if (count != 1) {
                throw new IllegalArgumentException(
                        count == 0
                                ? "no open review has the key '" + key
                                        + "'; to see a refund that does not wait: review show KEY --scope CALLER"
                                : "two callers have a review with the key '" + key + "'; say which with --scope");
            }
        }
        return List.copyOf(found.values());
    }

    private static String key(JsonNode review) {
        return review.path("operation_key").asString();
    }
}
