package dev.refundfence.engine.review;

import static dev.refundfence.engine.review.ReviewFixture.obstacle;
import static dev.refundfence.engine.types.Resolution.ACCEPT_DIFFERENCE;
import static dev.refundfence.engine.types.Resolution.BOTH_OWED;
import static dev.refundfence.engine.types.Resolution.CONFIRM_SUCCEEDED;
import static dev.refundfence.engine.types.Resolution.DISMISS_OUTFLOW;
import static dev.refundfence.engine.types.Resolution.LOOK_UP_AGAIN;
import static dev.refundfence.engine.types.Resolution.PAID_ANOTHER_WAY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.review.rules.Proposal.Details;
import dev.refundfence.engine.review.rules.ResolutionResult.Applied;
import dev.refundfence.engine.review.rules.ResolutionResult.Obstacle;
import dev.refundfence.engine.types.BeginCallResult;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.Succeeded;
import dev.refundfence.provider.StopReason;
import dev.refundfence.refund.ClaimResult;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.ValidRefundRequest;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("service")
@Tag("slow")
public class PaidAnotherWayTest {
    @AutoClose
    private final StoreFixture store = StoreFixture.shared();

    private final ReviewFixture desk = new ReviewFixture(store);

    /** A refund that was in review, failed or returned, and was then paid another way. */
    public static long paid(StoreFixture store, RefundState from) {
        ReviewFixture desk = new ReviewFixture(store);
        long job = switch (from) {
            case RETURNED -> store.returned(desk.succeeded());
            case FAILED -> desk.failed();
            default -> desk.inReview();
        };
        desk.apply(desk.proposal(job, PAID_ANOTHER_WAY));
        return job;
    }

    @ParameterizedTest
    @EnumSource(names = {"MANUAL_REVIEW", "FAILED", "RETURNED"})
    void manually_paid_refund_reduces_balance_once_and_is_never_sent(RefundState from) {
        long job = paid(store, from);

        assertThat(store.reviewState(job).choices()).isEmpty();
        assertThat(store.claim(job).result()).isEqualTo(ClaimResult.Status.CLOSED);
        assertThat(desk.refundable(desk.paymentOf(job))).isEqualTo(8_500);
        assertThat(desk.reasons()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"MANUAL_REVIEW", "FAILED", "RETURNED"})
    void manually_paid_refund_needs_review_if_provider_later_confirms_success(RefundState from) {
        long job = paid(store, from);

        store.storeWebhook(job, new Succeeded("pr-late"), false);
        assertThat(desk.refundable(desk.paymentOf(job))).isEqualTo(7_000);

        store.storeWebhook(job, new Succeeded("pr-late"), true);
        assertThat(desk.reasons()).containsExactly("paid_twice");
        assertThat(store.engine.backlogCounts.read().reviews()).containsEntry("paid_twice", 1L);
    }

    @Test
    void refund_paid_both_manually_and_by_the_provider_is_recorded_as_paid_twice() {
        long job = paid(store, RefundState.MANUAL_REVIEW);
        store.storeWebhook(job, new Succeeded("pr-" + job), true);

        desk.apply(desk.proposal(job, CONFIRM_SUCCEEDED));

        assertThat(store.rows.paymentOf(job).getRefundedMinor()).isEqualTo(1_500);
        assertThat(store.rows.paymentOf(job).getExternalMinor()).isEqualTo(1_500);
        assertThat(desk.reasons()).containsExactly("paid_twice");

        Details difference =
                ProposalDetails.ofCase(store.reviewState(job).cases().getFirst().id());
        desk.apply(desk.proposal(desk.paymentOf(job), ACCEPT_DIFFERENCE, difference));
        assertThat(desk.reasons()).isEmpty();
    }

    @Test
    void cancelled_or_rejected_refund_cannot_be_paid_manually() {
        ValidRefundRequest tooMuch = StoreFixture.request(store.payment(), 10_001);
        store.refundIntake.accept(tooMuch);
        long cancelled = store.accepted();
        store.cancel(store.rows.key(cancelled));

        assertThat(List.of(store.rows.jobId(tooMuch.key()), cancelled))
                .map(job -> obstacle(desk.propose(desk.proposal(job, PAID_ANOTHER_WAY))))
                .containsOnly(Obstacle.NOT_APPLICABLE);
    }

    @Test
    void failed_refund_cannot_be_paid_manually_while_another_refund_is_open() {
        long job = desk.failed();
        long later = store.accepted(desk.paymentOf(job));
        assertThat(store.reviewState(job).external().openRefunds())
                .containsExactly(store.rows.job(later).getOperationKey());
        assertThat(obstacle(desk.propose(desk.proposal(job, PAID_ANOTHER_WAY)))).isEqualTo(Obstacle.MAY_BE_PAID);

        desk.apply(desk.proposal(job, BOTH_OWED));

        assertThat(store.rows.job(job).getState()).isEqualTo(RefundState.FAILED);
        assertThat(store.decide(desk.proposal(job, PAID_ANOTHER_WAY))).isInstanceOf(Applied.class);
    }

    @Test
    void manual_payout_proposed_twice_reduces_refundable_balance_once() {
        long job = desk.failed();
        store.resolutions.reject(Scope.ALL, desk.waiting(desk.proposal(job, PAID_ANOTHER_WAY)), "no evidence", "bob");
        assertThat(desk.reasons()).containsExactly("transfer_unapproved");

        desk.apply(desk.proposal(job, PAID_ANOTHER_WAY));

        assertThat(desk.refundable(desk.paymentOf(job))).isEqualTo(8_500);
        assertThat(desk.reasons()).isEmpty();
    }

    @Test
    void refund_is_not_sent_while_its_manual_payout_is_unapproved() {
        long job = store.moveToReview(store.newClaim()).jobId();
        desk.waiting(desk.proposal(job, PAID_ANOTHER_WAY));
        desk.apply(desk.proposal(job, LOOK_UP_AGAIN));
        store.callAndWrite(store.claimed(job), NextAction.RECONCILE, new ProviderOutcome.NotFound("by key"));

        Fence send = store.claimed(job);
        assertThat(store.begin(send, NextAction.SEND))
                .extracting("reason")
                .isEqualTo(StopReason.EXTERNAL_MONEY_UNCONFIRMED);
        store.writes.write(send);
        assertThat(desk.reasons()).containsExactly("transfer_unapproved");

        Details transfer = ProposalDetails.ofOutflow(
                store.reviewState(job).outflows().getFirst().id());
        desk.apply(desk.proposal(desk.paymentOf(job), DISMISS_OUTFLOW, transfer));
        store.rows.makeDue(job);
        assertThat(store.begin(store.claimed(job), NextAction.SEND)).isInstanceOf(BeginCallResult.Begun.class);
    }

    @Test
    void manual_payout_cannot_be_approved_once_the_provider_has_paid_the_refund() {
        long job = desk.failed();
        long id = desk.waiting(desk.proposal(job, PAID_ANOTHER_WAY));

        store.storeWebhook(job, new Succeeded("pr-late"), true);

        assertThat(desk.reasons()).containsExactlyInAnyOrder("transfer_unapproved", "succeeded_after_failed");
        assertThat(obstacle(store.approve(id, "bob"))).isEqualTo(Obstacle.REVIEW_CHANGED);
    }

    @Test
    void refund_pending_at_provider_cannot_be_paid_manually() {
        Fence fence = store.newStartedSend();
        store.storeResponse(fence, NextAction.SEND, new ProviderOutcome.Pending("pr-other", "processing"));
        store.writes.write(fence);
        store.rows.makeDue(fence.jobId());
        long job = store.moveToReview(store.claimed(fence.jobId())).jobId();

        assertThat(obstacle(desk.propose(desk.proposal(job, PAID_ANOTHER_WAY)))).isEqualTo(Obstacle.PAYOUT_RECORDED);
    }
}
