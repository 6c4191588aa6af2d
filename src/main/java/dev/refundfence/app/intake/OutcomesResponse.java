package dev.refundfence.app.intake;

import dev.refundfence.engine.report.OutcomeFeed;
import dev.refundfence.engine.report.RefundQueries;
import java.util.List;

/**
 * A page of the feed of outcomes.
 *
 * @param items The refunds that have ended or got another outcome, as they are now and without reason, metadata and provider fields. It can be empty
 *     although more pages follow.
 * @param nextCursor The {@code cursor} of the next page. Every page has one. Store it once you have handled this page.
 * @param hasMore Whether the next page can be read at once.
 * @param gap Whether outcomes before {@code next_cursor} may be missing. Then read each refund that you still follow.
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
