package dev.refundfence.app.desk;

import dev.refundfence.refund.ReviewReason;
import dev.refundfence.store.review.Resolution;
import dev.refundfence.store.review.Reviews.OpenReview;
import java.util.List;
import java.util.stream.Stream;

/** A resolution as it is offered: what it will do to the money and the books, and whether a second person must approve. */
record Choice(String word, String title, String money, String books, boolean needsApproval) {

    /** {@code amount}: as it is shown. */
    static Choice of(Resolution resolution, String amount, boolean needsApproval) {
        String word = resolution.word();
        return new Choice(
                word,
                Words.of("choice", word),
                Words.of("money", word).replace("%s", amount),
                Words.of("books", word).replace("%s", amount),
                needsApproval);
    }

    /** The resolutions to offer for this reason, the safest first. The store checks again what is allowed. */
    static List<Resolution> offeredFor(String reason) {
        if (reason.equals(OpenReview.TRANSFER_UNAPPROVED)) {
            return List.of(Resolution.PAID_ANOTHER_WAY, Resolution.DISMISS);
        }
        if (Stream.of(ReviewReason.values()).anyMatch(review -> review.word().equals(reason))) {
            return List.of(
                    Resolution.LOOK_UP_AGAIN,
                    Resolution.SEND_AGAIN,
                    Resolution.CONFIRM_SUCCEEDED,
                    Resolution.CONFIRM_NOTHING_MOVED,
                    Resolution.PAID_ANOTHER_WAY);
        }
        if (reason.equals(OpenReview.LATE_EVIDENCE_UNCONFIRMED)) {
            return List.of(Resolution.DISMISS);
        }
        return switch (reason) {
            case OpenReview.SUCCEEDED_AFTER_FAILED -> List.of(Resolution.CONFIRM_SUCCEEDED);
            case OpenReview.PAID_BOTH_WAYS -> List.of(Resolution.CONFIRM_SUCCEEDED, Resolution.DISMISS);
            default -> List.of();
        };
    }
}
