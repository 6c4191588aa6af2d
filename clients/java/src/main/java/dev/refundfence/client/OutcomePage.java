package dev.refundfence.client;

import java.util.List;

/**
 * One page of {@link RefundClient#outcomes}. Immutable.
 *
 * @param refunds those that have ended or got another outcome, as they are now and without reason, metadata and provider fields. A refund can be on several
 *     pages. The list can be empty although more pages follow
 * @param nextCursor what to pass for the next page, now or later. Store it once this page is handled
 * @param hasMore whether the next page can be read at once
 * @param gap whether outcomes before {@code nextCursor} may be missing. Then read the status of each refund that you still follow
 */
public record OutcomePage(List<Refund> refunds, String nextCursor, boolean hasMore, boolean gap) {

    public OutcomePage {
        refunds = List.copyOf(refunds);
    }

    /**
     * Parses the response body of {@code GET /v1/outcomes}. Unknown fields are ignored.
     *
     * @throws IllegalArgumentException if the JSON is no such page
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
