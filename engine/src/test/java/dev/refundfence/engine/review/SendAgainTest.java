package dev.refundfence.engine.review;

import static dev.refundfence.engine.review.ReviewFixture.obstacle;
import static dev.refundfence.engine.types.Resolution.SEND_AGAIN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.core.NextAction;
import dev.refundfence.engine.ExpectedVersion;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.review.Resolutions.DecisionMode;
import dev.refundfence.engine.review.rules.Proposal.Details;
import dev.refundfence.engine.review.rules.ResolutionResult;
import dev.refundfence.engine.review.rules.ResolutionResult.AwaitingApproval;
import dev.refundfence.engine.review.rules.ResolutionResult.Obstacle;
import dev.refundfence.engine.types.BeginCallResult;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.engine.worker.FencedCalls;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.stripe.StripeContract;
import dev.refundfence.refund.Fence;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An operator's send_again after declines, at a provider that evaluates a declined request again. */
@Tag("service")
@Tag("slow")
class SendAgainTest {
    private static final ProviderContract CONTRACT = StripeContract.DEFAULT.with(StoreFixture.CONTRACT.capabilities());

    @AutoClose
    private final StoreFixture store = StoreFixture.shared();

    private final FencedCalls calls = store.engine(CONTRACT).fencedCalls;

    private ResolutionResult sendAgain(ExpectedVersion review, ProviderContract contract) {
        return decide(review, SEND_AGAIN, contract);
    }

    private ResolutionResult decide(ExpectedVersion review, Resolution resolution, ProviderContract contract) {
        var resolutions = store.engine(contract).resolutions;
        ResolutionResult answer = resolutions.propose(
                Scope.ALL, store.proposal(review.jobId(), resolution, Details.NONE), DecisionMode.SINGLE);
        return answer instanceof AwaitingApproval(long id)
                ? resolutions.approve(Scope.ALL, id, "send 15.00 EUR", "bob", DecisionMode.SINGLE)
                : answer;
    }

    @Test
    void operator_can_resend_after_key_expiry_if_every_attempt_was_declined() {
        ExpectedVersion review = store.moveToReview(store.rejected());
        store.rows.advanceTime(review.jobId(), "3 DAY");
        assertThat(obstacle(sendAgain(review, StoreFixture.CONTRACT)))
                .as("where rejections are final")
                .isEqualTo(Obstacle.PROVIDER_KEY_EXPIRED);
        assertThat(sendAgain(review, CONTRACT)).isInstanceOf(ResolutionResult.Applied.class);

        Fence unheard = store.claimed(review.jobId());
        var read = new PaymentRead.Described(
                new Money(Money.MAX_MINOR, "EUR"), null, false, PaymentRead.RefundCoverage.EXPLAINED);
        assertThat(calls.begin(unheard, NextAction.SEND, read, 0, send -> "request"))
                .isInstanceOf(BeginCallResult.Begun.class);
        ExpectedVersion again = store.moveToReview(unheard);
        store.rows.advanceTime(review.jobId(), "3 DAY");

        assertThat(obstacle(sendAgain(again, CONTRACT))).isEqualTo(Obstacle.PROVIDER_KEY_EXPIRED);
    }
}
