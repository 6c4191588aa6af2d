package dev.refundfence.engine.review;

import static dev.refundfence.engine.types.Resolution.CONFIRM_NOTHING_MOVED;
import static dev.refundfence.engine.types.Resolution.PAID_ANOTHER_WAY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.fence.rules.Decision;
import dev.refundfence.engine.review.rules.ReviewState;
import dev.refundfence.provider.ProviderOutcome.Declined;
import dev.refundfence.provider.ReviewReason;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** While the customer may have the money, or may never have paid it, operators must end the refund before anybody pays in another way. */
@Tag("service")
@Tag("slow")
class PossiblyNotOwedTest {

    @AutoClose
    private final StoreFixture store = StoreFixture.shared();

    @ParameterizedTest
    @CsvSource({"DECLINE_UNCLEAR, true", "NOT_CAPTURED, true", "INSUFFICIENT_BALANCE, false"})
    void no_transfer_is_offered_but_the_refund_can_be_ended(ReviewReason reason, boolean isDoubtful) {
        var rejected = store.rejected();
        store.write(rejected, new Decision.ManualReview(reason, Decision.Explanation.because("rejected")));
        store.rows.sendsWereBegun(rejected.jobId(), "2 HOUR");

        ReviewState standing = store.standing(rejected.jobId());

        assertThat(standing.offered().stream().anyMatch(choice -> choice.resolution() == PAID_ANOTHER_WAY))
                .isEqualTo(!isDoubtful);
        assertThat(standing.offered()).contains(new ReviewState.Choice(CONFIRM_NOTHING_MOVED, true, null));
    }

    @ParameterizedTest
    @CsvSource({"OUTCOME_UNKNOWN", "DATA_LOSS", "FIX_AND_RESEND"})
    void an_unclear_rejection_stops_a_transfer_in_a_review_for_another_reason(ReviewReason reason) {
        var sender = store.sending();
        store.answered(sender, NextAction.SEND, new Declined("new_code", ReviewReason.DECLINE_UNCLEAR, false));
        store.write(sender, new Decision.ManualReview(reason, Decision.Explanation.because("rejected")));
        store.rows.sendsWereBegun(sender.jobId(), "2 HOUR");

        assertThat(store.standing(sender.jobId()).offered())
                .noneMatch(choice -> choice.resolution() == PAID_ANOTHER_WAY)
                .contains(new ReviewState.Choice(CONFIRM_NOTHING_MOVED, true, null));
    }
}
