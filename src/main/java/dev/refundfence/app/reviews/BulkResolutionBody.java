package dev.refundfence.app.reviews;

import dev.refundfence.http.StrictJson;
import dev.refundfence.store.review.OpenReview;
import dev.refundfence.store.review.Reviews;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One decision about many refunds: those in {@code refunds}, or a page of the reviews with {@code reviewReason} at {@code provider}. */
record BulkResolutionBody(
        @Nullable String resolution,
        @Nullable String evidence,
        @Nullable String reason,
        @Nullable List<Target> refunds,
        @Nullable String reviewReason,
        @Nullable String provider,
        @Nullable String cursor) {

    /** What differs from refund to refund; as in {@link ResolutionBody}. */
    record Target(
            String scope,
            String operationKey,
            long attempt,
            @Nullable String providerRefundId,
            @Nullable Long movedMinor,
            @Nullable String movedCurrency) {

        static Target of(OpenReview review) {
            return new Target(review.scope(), review.operationKey(), review.attempt(), null, null, null);
        }
    }

    /** The selected refunds. A fault anywhere in the body is refused here, before anything is stored. */
    DeskPage<Target> select(Reviews reviews) {
        if (refunds == null ? reviewReason == null : reviewReason != null || provider != null || cursor != null) {
            throw StrictJson.invalid("give either refunds, or review_reason with an optional provider and cursor");
        }
        if (refunds != null) {
            BulkController.checked("refunds", refunds).forEach(this::check);
            return new DeskPage<>(refunds, null);
        }
        // The decision must be well formed even where no review matches.
        check(new Target("", "", 0, null, null, null));
        DeskPage<OpenReview> page = DeskPage.of(
                reviews.open(new Reviews.Page(reviewReason, provider, DeskPage.mark(cursor), Reviews.LONGEST_PAGE)),
                Reviews.LONGEST_PAGE,
                last -> DeskPage.cursor(new Reviews.Mark(last.since(), last.id())));
        return new DeskPage<>(page.items().stream().map(Target::of).toList(), page.nextCursor());
    }

    ResolutionBody about(Target target) {
        return new ResolutionBody(
                resolution,
                target.attempt(),
                evidence,
                reason,
                target.providerRefundId(),
                target.movedMinor(),
                target.movedCurrency());
    }

    private void check(Target target) {
        ResolutionBody body = about(target);
        body.seenAttempt();
        body.moved();
        body.grounds();
    }
}
