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

/** The options that select open reviews. */
final class ReviewSelection {

    @Parameters(paramLabel = "KEY", arity = "0..*", description = "Only these refunds.")
    List<String> keys = new ArrayList<>();

    @Option(names = "--review-reason", description = "Filter by review reason, as shown by review list.")
    @Nullable
    String reviewReason;

    @Option(names = "--provider", description = "Filter by provider.")
    @Nullable
    String provider;

    @Option(names = "--scope", description = "Filter by caller.")
    @Nullable
    String scope;

    /** The one open review with that key. */
    static JsonNode byKey(OperatorClient api, String key) {
        ReviewSelection selection = new ReviewSelection();
        selection.keys.add(key);
        return selection.find(api).getFirst();
    }

    boolean isEmpty() {
        return keys.isEmpty() && reviewReason == null && provider == null && scope == null;
    }

    /**
     * Returns one review per refund, from all pages, and none about a payment. Refuses a key that matches no review or those of several callers.
     */
    List<JsonNode> find(OperatorClient api) {
        Map<Long, JsonNode> found = new LinkedHashMap<>();
        String cursor = null;
        do {
            JsonNode page = api.get("/reviews?limit=500" + Call.parameter("reason", reviewReason)
                    + Call.parameter("provider", provider) + Call.parameter("cursor", cursor));
            page.path("items")
                    .valueStream()
                    .filter(review -> review.hasNonNull("operation_key"))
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
                                        + "'; to see a refund that is not in review: review show KEY --scope CALLER"
                                : "two callers have a review with the key '" + key + "'; say which with --scope");
            }
        }
        return List.copyOf(found.values());
    }

    private static String key(JsonNode review) {
        return review.path("operation_key").asString();
    }
}
