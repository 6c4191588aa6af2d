package dev.refundfence.client;

import java.util.List;

/**
 * One page of {@link RefundClient#outcomes}. Immutable.
 *
 * @param refunds the refunds that finished or whose outcome changed, in their current state. The reason, metadata and provider fields are
 *     omitted. A refund can appear on several pages, and the list can be empty even if more pages follow
 * @param nextCursor the cursor for the next page, which stays usable later. Store it after you have processed this page
 * @param hasMore whether the next page is available immediately
 * @param gap whether outcomes before {@code nextCursor} may be missing. If true, read the status of each refund that you are still tracking
 */
public record OutcomePage(List<Refund> refunds, String nextCursor, boolean hasMore, boolean gap) {

    public OutcomePage {
        refunds = List.copyOf(refunds);
    }

    /**
     * Parses the response body of {@code GET /v1/outcomes}. Unknown fields are ignored.
     *
     * @throws IllegalArgumentException if the JSON is not a page of outcomes
     */
    static OutcomePage fromJson(String json) {
        JsonFields fields = JsonFields.parse(json);
        return new OutcomePage(
                fields.objects("items").stream().map(Refund::fromFields).toList(),
                fields.text("next_cursor"),
                fields.isTrue("has_more"),
                fields.isTrue("gap"));
    }
}
