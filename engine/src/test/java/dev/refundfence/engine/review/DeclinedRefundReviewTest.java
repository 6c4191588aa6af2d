package dev.refundfence.engine.review;

import static dev.refundfence.engine.types.Resolution.CONFIRM_NOTHING_MOVED;
import static dev.refundfence.engine.types.Resolution.PAID_ANOTHER_WAY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.refund.rules.Decision;
import dev.refundfence.engine.review.rules.ReviewState;
import dev.refundfence.provider.ProviderOutcome.Declined;
import dev.refundfence.provider.ReviewReason;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** While the customer may have the money, or may never have paid it, operators must end the refund before anybody pays in another way. */
@Tag("service")
@Tag("slow")
class DeclinedRefundReviewTest {

    @AutoClose
    private final StoreFixture store = StoreFixture.shared();

    @ParameterizedTest
    @CsvSource({"DECLINE_UNCLEAR, true", "NOT_CAPTURED, true", "INSUFFICIENT_BALANCE, false"})
    void manual_payout_is_offered_only_if_the_provider_certainly_paid_nothing(ReviewReason reason, boolean isDoubtful) {
        var rejected = store.rejected();
        store.write(rejected, new Decision.ManualReview(reason, Decision.Explanation.because("rejected")));
        store.rows.backdateSends(rejected.jobId(), "2 HOUR");

        ReviewState standing = store.reviewState(rejected.jobId());

        assertThat(offered(standing).stream().anyMatch(choice -> choice.resolution() == PAID_ANOTHER_WAY))
                .isEqualTo(!isDoubtful);
        assertThat(offered(standing)).contains(new ReviewState.Choice(CONFIRM_NOTHING_MOVED, true, null));
    }

    @ParameterizedTest
    @CsvSource({"OUTCOME_UNKNOWN", "DATA_LOSS", "FIX_AND_RESEND"})
    void manual_payout_is_not_offered_if_decline_reason_is_unclear(ReviewReason reason) {
        var sender = store.newStartedSend();
        store.storeResponse(sender, NextAction.SEND, new Declined("new_code", ReviewReason.DECLINE_UNCLEAR, false));
        store.write(sender, new Decision.ManualReview(reason, Decision.Explanation.because("rejected")));
        store.rows.backdateSends(sender.jobId(), "2 HOUR");

        assertThat(offered(store.reviewState(sender.jobId())))
                .noneMatch(choice -> choice.resolution() == PAID_ANOTHER_WAY)
                .contains(new ReviewState.Choice(CONFIRM_NOTHING_MOVED, true, null));
    }

    private static List<ReviewState.Choice> offered(ReviewState review) {
        return review.choices().stream()
                .filter(choice -> choice.obstacle() == null)
                .toList();
    }
}
