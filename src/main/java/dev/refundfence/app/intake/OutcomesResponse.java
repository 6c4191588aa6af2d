package dev.refundfence.app.intake;

import dev.refundfence.engine.report.OutcomeFeed;
import dev.refundfence.engine.report.RefundQueries;
import java.util.List;

/**
 * A page of the outcome feed.
 *
 * @param items The refunds that have finished or whose outcome has changed, in their current state. The reason, metadata and provider
 *     fields are omitted. The list can be empty even if more pages follow.
 * @param nextCursor The {@code cursor} for the next page. Always present. Store it after you have processed this page.
 * @param hasMore Whether the next page is available immediately.
 * @param gap Whether outcomes before {@code next_cursor} may be missing. If true, retrieve each refund that you are still tracking.
 */
record OutcomesResponse(List<RefundResponse> items, String nextCursor, boolean hasMore, boolean gap) {

    static OutcomesResponse of(OutcomeFeed.Page page) {
        List<RefundResponse> items = page.refunds().stream()
                .map(RefundQueries.RefundWithExtras::withoutText)
                .map(refund -> RefundResponse.of(refund, false))
                .toList();
        return new OutcomesResponse(items, page.nextCursor(), page.hasMore(), page.gap());
    }
}
