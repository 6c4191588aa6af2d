package dev.refundfence.engine.worker;

import static dev.refundfence.core.NextAction.SEND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.core.NextAction;
import dev.refundfence.engine.Reports;
import dev.refundfence.engine.ResultCode;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.intake.Canceller;
import dev.refundfence.engine.review.Resolutions;
import dev.refundfence.engine.review.rules.Proposal.Details;
import dev.refundfence.engine.review.rules.ResolutionResult;
import dev.refundfence.engine.types.BeginCallResult;
import dev.refundfence.engine.types.Requester;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.provider.StopReason;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.ValidRefundRequest;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** How a refund of 15.00 enters and leaves the reviews that the send rules cause. */
@Tag("service")
class SendRulesReviewTest {
    @AutoClose
    private final StoreFixture store = StoreFixture.shared();

    private final String payment = store.payment();
    private final long job = store.accepted(payment);

    @Test
    void refund_leaves_review_when_duplicate_dashboard_refund_fails() {
        for (int round = 0; round < 3; round++) {
            String dashboardRefund = Reports.dashboardRefund(store, payment, 1_500);
            assertSendNeedsReview(ReviewReason.POSSIBLE_DUPLICATE);

            reportFailed(dashboardRefund);
            assertThat(state()).isEqualTo(RefundState.READY);
        }

        assertSendBegins();
    }

    @Test
    void refund_stays_in_review_while_dashboard_refund_could_duplicate_it() {
        String first = Reports.dashboardRefund(store, payment, 1_500);
        Reports.dashboardRefund(store, payment, 750);
        assertSendNeedsReview(ReviewReason.POSSIBLE_DUPLICATE);

        reportFailed(first);

        assertThat(state()).isEqualTo(RefundState.MANUAL_REVIEW);
    }

    @Test
    void refund_leaves_review_when_its_possible_duplicate_is_cancelled() {
        ValidRefundRequest atDesk = StoreFixture.request(payment, 1_500);
        store.refundIntake.accept(atDesk, new Requester.Operator("ann"));
        assertSendNeedsReview(ReviewReason.POSSIBLE_DUPLICATE);

        store.cancels.cancel(atDesk.key(), new Canceller.Operator("ann"));

        assertSendBegins();
    }

    @Test
    void failed_dashboard_refund_does_not_count_as_a_possible_duplicate() {
        String dashboardRefund = Reports.dashboardRefund(store, payment, 1_500);
        Fence fence = store.claimed(job);
        assertThat(store.begin(fence, SEND)).satisfies(ResultCode.stoppedBy(StopReason.POSSIBLE_DUPLICATE));

        reportFailed(dashboardRefund);

        assertThat(store.writes.write(fence).refund().state()).isEqualTo(RefundState.READY);
    }

    @Test
    void refund_stays_in_review_while_a_proposed_decision_awaits_approval() {
        String dashboardRefund = Reports.dashboardRefund(store, payment, 1_500);
        assertSendNeedsReview(ReviewReason.POSSIBLE_DUPLICATE);
        long proposal = propose(Resolution.CONFIRM_NOTHING_MOVED);

        reportFailed(dashboardRefund);
        assertThat(state()).isEqualTo(RefundState.MANUAL_REVIEW);

        store.resolutions.reject(Scope.ALL, proposal, "the refund is owed", "bob");
        assertSendBegins();
    }

    @Test
    void refund_is_not_sent_while_a_proposed_decision_awaits_approval() {
        store.moveToReview(store.claimed(job));
        propose(Resolution.CONFIRM_NOTHING_MOVED);
        store.reopened(job);
        store.callAndWrite(store.claimed(job), NextAction.RECONCILE, new ProviderOutcome.NotFound("key"));
        store.rows.makeDue(job);

        assertSendNeedsReview(ReviewReason.DECISION_UNAPPROVED);

        store.decide(store.proposal(job, Resolution.SEND_AGAIN, Details.NONE));
        assertSendBegins();
    }

    @Test
    void possible_duplicate_is_sent_after_operators_confirm_that_it_is_owed() {
        Reports.dashboardRefund(store, payment, 1_500);
        assertSendNeedsReview(ReviewReason.POSSIBLE_DUPLICATE);

        store.decide(store.proposal(job, Resolution.BOTH_OWED, Details.NONE));

        assertSendBegins();
    }

    @Test
    void new_dashboard_refund_sends_an_approved_refund_back_to_review() {
        Reports.dashboardRefund(store, payment, 1_500);
        assertSendNeedsReview(ReviewReason.POSSIBLE_DUPLICATE);
        store.decide(store.proposal(job, Resolution.BOTH_OWED, Details.NONE));

        Reports.dashboardRefund(store, payment, 750);

        assertSendNeedsReview(ReviewReason.POSSIBLE_DUPLICATE);
    }

    @Test
    void resend_ordered_by_operators_is_still_checked_for_duplicates() {
        store.moveToReview(store.claimed(job));
        Reports.dashboardRefund(store, payment, 1_500);

        assertThat(store.decide(store.proposal(job, Resolution.SEND_AGAIN, Details.NONE)))
                .isInstanceOf(ResolutionResult.Applied.class);

        assertSendNeedsReview(ReviewReason.POSSIBLE_DUPLICATE);
    }

    @Test
    void one_cent_dashboard_refund_is_a_possible_duplicate_if_the_threshold_is_zero() {
        Reports.dashboardRefund(store, payment, 1);
        var strict = store.engine(StoreFixture.POLICY.withDuplicateThreshold(0)).fencedCalls;

        assertThat(StoreFixture.begin(strict, store.claimed(job), SEND))
                .satisfies(ResultCode.stoppedBy(StopReason.POSSIBLE_DUPLICATE));
    }

    private void assertSendNeedsReview(ReviewReason reason) {
        Fence fence = store.claimed(job);
        assertThat(store.begin(fence, SEND)).isInstanceOf(BeginCallResult.Rejected.class);
        store.writes.write(fence);
        assertThat(store.rows.job(job).getReviewReason()).isEqualTo(reason);
    }

    private void assertSendBegins() {
        assertThat(store.begin(store.claimed(job), SEND)).isInstanceOf(BeginCallResult.Begun.class);
    }

    private long propose(Resolution resolution) {
        ResolutionResult result = store.resolutions.propose(
                Scope.ALL, store.proposal(job, resolution, Details.NONE), Resolutions.DecisionMode.SINGLE);
        return switch (result) {
            case ResolutionResult.AwaitingApproval(long id) -> id;
            default -> throw new AssertionError(result);
        };
    }

    private void reportFailed(String providerRefundId) {
        var amount = new Money(1_500, "EUR");
        Reports.prove(
                store,
                new ReportedRefund(
                        providerRefundId, List.of("debit-" + payment), amount, ReportedRefund.Status.FAILED));
    }

    private RefundState state() {
        return store.rows.job(job).getState();
    }
}
