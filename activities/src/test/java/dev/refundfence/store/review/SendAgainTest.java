package dev.refundfence.store.review;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.provider.stripe.StripeContract;
import dev.refundfence.refund.BeginAnswer;
import dev.refundfence.refund.Decision;
import dev.refundfence.refund.ExpectedVersion;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.NextAction;
import dev.refundfence.refund.ProviderContract;
import dev.refundfence.refund.ProviderOutcome;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.ReviewReason;
import dev.refundfence.store.StoreFixture;
import dev.refundfence.store.job.FencedCalls;
import dev.refundfence.store.operations.ProviderControls.ProviderControl;
import dev.refundfence.store.operations.ServerIdentity;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An operator's send_again after declines, at a provider that evaluates a declined request again. */
@Tag("service")
class SendAgainTest {
    private static final ProviderContract CONTRACT = StripeContract.USUAL.with(StoreFixture.CONTRACT.terms());

    @AutoClose
    private final StoreFixture store = StoreFixture.shared();

    private final FencedCalls calls =
            new FencedCalls(store.transactions, provider -> CONTRACT, StoreFixture::account, StoreFixture.BEGIN_WITHIN);

    private ResolutionAnswer sendAgain(ExpectedVersion review, ProviderContract contract) {
        return new Resolutions(store.transactions, provider -> contract)
                .applyAlone(ResolutionsTest.proposal(review, Resolution.SEND_AGAIN));
    }

    @Test
    void age_of_the_key_does_not_matter_as_long_as_every_send_was_refused() {
        ExpectedVersion review = store.toReview(store.refused());
        store.rows.goesBy(review.jobId(), "3 DAY");
        assertThat(sendAgain(review, StoreFixture.CONTRACT))
                .as("where refusals are final")
                .isEqualTo(new ResolutionAnswer.KeyTooOld());
        assertThat(sendAgain(review, null)).isEqualTo(new ResolutionAnswer.ProviderUnknown("ledger"));
        assertThat(sendAgain(review, CONTRACT)).isInstanceOf(ResolutionAnswer.Applied.class);

        Fence unheard = store.claimed(review.jobId());
        assertThat(calls.begin(unheard, NextAction.SEND, order -> "request")).isInstanceOf(BeginAnswer.Begun.class);
        ExpectedVersion again = store.toReview(unheard);
        store.rows.goesBy(review.jobId(), "3 DAY");

        assertThat(sendAgain(again, CONTRACT)).isEqualTo(new ResolutionAnswer.KeyTooOld());
    }

    @Test
    void after_commits_may_have_been_lost_it_is_looked_up_first() {
        ExpectedVersion review = store.toReview(store.refused());
        new ServerIdentity(store.transactions).adopt(new ProviderControl.By("ann", "restored"));
        assertThat(new Resolutions(store.transactions, provider -> CONTRACT)
                        .applyAlone(ResolutionsTest.proposal(review, Resolution.CONFIRM_NOTHING_MOVED)))
                .isEqualTo(new ResolutionAnswer.LookUpFirst());

        sendAgain(review, CONTRACT);
        assertThat(store.rows.job(review.jobId()).getNextAction()).isEqualTo("reconcile");

        Fence lookUp = store.claimed(review.jobId());
        store.begin(lookUp, NextAction.RECONCILE);
        store.endedWithoutReply(lookUp, new ProviderOutcome.NotFound("list"));
        store.write(lookUp, new Decision.Review(ReviewReason.INSUFFICIENT_BALANCE, Decision.Why.because("refused")));
        sendAgain(StoreFixture.seen(lookUp, RefundState.MANUAL_REVIEW), CONTRACT);
        assertThat(store.rows.job(review.jobId()).getNextAction()).isEqualTo("send");
    }
}
