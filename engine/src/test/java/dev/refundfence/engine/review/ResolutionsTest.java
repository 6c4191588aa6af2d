package dev.refundfence.engine.review;

import static dev.refundfence.engine.review.ReviewFixture.obstacle;
import static dev.refundfence.engine.schema.Tables.REVIEW_RESOLUTIONS;
import static dev.refundfence.engine.types.Resolution.ALREADY_PAID;
import static dev.refundfence.engine.types.Resolution.CONFIRM_NOTHING_MOVED;
import static dev.refundfence.engine.types.Resolution.CONFIRM_SUCCEEDED;
import static dev.refundfence.engine.types.Resolution.DISMISS_OUTFLOW;
import static dev.refundfence.engine.types.Resolution.SEND_AGAIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.review.rules.Proposal.Details;
import dev.refundfence.engine.review.rules.ResolutionResult.Applied;
import dev.refundfence.engine.review.rules.ResolutionResult.Obstacle;
import dev.refundfence.engine.review.rules.ResolutionResult.Rejected;
import dev.refundfence.engine.types.BeginCallResult;
import dev.refundfence.engine.types.OutflowState;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.refund.ClaimResult;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.RefundState;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** What the resolutions of a refund write. */
@Tag("service")
class ResolutionsTest {
    @AutoClose
    private final StoreFixture store = StoreFixture.shared();

    private final ReviewFixture desk = new ReviewFixture(store);

    @Test
    void marking_a_refund_as_succeeded_updates_the_balance_and_notifies_the_caller() {
        long job = desk.inReview();

        desk.apply(desk.proposal(job, CONFIRM_SUCCEEDED));

        assertThat(store.rows.job(job).getState()).isEqualTo(RefundState.SUCCEEDED);
        assertThat(store.rows.job(job).getProviderRefundId()).isEqualTo("pr-" + job);
        assertThat(store.rows.paymentOf(job).getRefundedMinor()).isEqualTo(1_500);
        assertThat(store.rows.paymentOf(job).getReservedMinor()).isZero();
        assertThat(store.rows.events(job)).endsWith("refund.manual_review", "refund.succeeded");
        assertThat(store.rows.transitions(job).getLast().getActor()).isEqualTo("ann, approved by bob");
        assertThat(store.reviewState(job).outflows())
                .as("an id that only operators have named is looked up")
                .extracting(
                        entry -> entry.outflow().state(),
                        entry -> entry.outflow().status().hasContradictingHint())
                .containsExactly(tuple(OutflowState.CONFIRMED, true));
    }

    @Test
    void success_event_includes_both_requested_and_actually_paid_amounts() {
        long job = desk.inReview();

        desk.apply(store.proposal(job, CONFIRM_SUCCEEDED, Details.forConfirmSucceeded("pr-" + job, 1_000L)));

        assertThat(store.rows.lastEvent(job))
                .containsIgnoringWhitespaces("\"amount_minor\": 1500", "\"moved_minor\": 1000");
        assertThat(store.engine
                        .refundQueries
                        .find(Scope.ALL, store.rows.key(job))
                        .refund()
                        .movedMinor())
                .isEqualTo(1_000);
    }

    @Test
    void operator_cannot_enter_amount_other_than_what_provider_paid() {
        long job = desk.paidInReview(1_400);

        assertThat(Stream.of(null, 1_500L, 1_399L))
                .map(moved -> store.proposal(job, CONFIRM_SUCCEEDED, Details.forConfirmSucceeded("pr-" + job, moved)))
                .map(proposal -> obstacle(desk.propose(proposal)))
                .containsOnly(Obstacle.MOVED_MINOR_INVALID);
        assertThat(store.decide(
                        store.proposal(job, CONFIRM_SUCCEEDED, Details.forConfirmSucceeded("pr-" + job, 1_400L))))
                .isInstanceOf(Applied.class);
    }

    @Test
    void operator_cannot_enter_provider_refund_id_that_belongs_to_another_refund() {
        String other = store.payment();
        desk.outside(other, 1_500, true);
        long job = desk.inReview();

        assertThat(List.of(
                        "pr-" + desk.succeeded(),
                        desk.standing(other).outflows().getFirst().outflow().reference()))
                .map(id -> obstacle(
                        desk.propose(store.proposal(job, CONFIRM_SUCCEEDED, Details.forConfirmSucceeded(id, null)))))
                .containsOnly(Obstacle.PROVIDER_REFUND_ID_TAKEN);
        assertThat(store.rows.job(job).getState()).isEqualTo(RefundState.MANUAL_REVIEW);
        assertThat(store.rows.count(REVIEW_RESOLUTIONS, job)).isZero();
    }

    @Test
    void approval_fails_if_it_would_give_two_refunds_the_same_id_at_the_provider() {
        long job = desk.inReview();
        long other = desk.inReview();
        long waiting =
                desk.waiting(store.proposal(job, CONFIRM_SUCCEEDED, Details.forConfirmSucceeded("pr-" + other, null)));
        desk.apply(desk.proposal(other, CONFIRM_SUCCEEDED));

        assertThat(obstacle(store.approve(waiting, "bob"))).isEqualTo(Obstacle.PROVIDER_REFUND_ID_TAKEN);
    }

    @Test
    void marking_refund_failed_makes_its_amount_refundable_again() {
        long job = desk.inReview();

        desk.apply(desk.proposal(job, CONFIRM_NOTHING_MOVED));

        assertThat(store.rows.job(job).getState()).isEqualTo(RefundState.FAILED);
        assertThat(store.rows.job(job).getFailureCode()).isEqualTo("confirm_nothing_moved");
        assertThat(store.rows.paymentOf(job).getReservedMinor()).isZero();
        assertThat(store.rows.events(job)).endsWith("refund.failed");
        assertThat(store.rows.transitions(job).getLast().getActor()).isEqualTo("ann, approved by bob");
    }

    @ParameterizedTest
    @CsvSource({"LOOK_UP_AGAIN, reconcile", "SEND_AGAIN, send"})
    void refund_is_ready_for_a_worker_as_soon_as_operators_decide_to_retry(Resolution resolution, String action) {
        long job = desk.inReview();

        desk.apply(desk.proposal(job, resolution));

        assertThat(store.rows.job(job).getNextAction().word()).isEqualTo(action);
        assertThat(store.rows.job(job).getPendingReason())
                .as("what callers read")
                .isEqualTo("reviewed: " + resolution.word());
        assertThat(store.rows.paymentOf(job).getReservedMinor()).isEqualTo(1_500);
        assertThat(store.claim(job).result()).isEqualTo(ClaimResult.Status.CLAIMED);
    }

    @ParameterizedTest
    @EnumSource(names = {"CONFIRM_SUCCEEDED", "SEND_AGAIN"})
    void operator_cannot_resolve_refund_while_request_may_still_reach_provider(Resolution resolution) {
        long job = desk.inReview();
        long waiting = desk.waiting(desk.proposal(job, resolution));
        store.rows.backdateSends(job, "50 MINUTE");

        Rejected early = (Rejected) desk.propose(desk.proposal(job, resolution));

        assertThat(early.obstacle()).isEqualTo(Obstacle.TOO_EARLY);
        assertThat(early.retryAfter()).isBetween(Duration.ofMinutes(1), Duration.ofMinutes(10));
        assertThat(obstacle(store.approve(waiting, "bob"))).isEqualTo(Obstacle.TOO_EARLY);
        assertThat(store.rows.job(job).getState()).isEqualTo(RefundState.MANUAL_REVIEW);
    }

    @Test
    void resend_cannot_be_approved_once_idempotency_key_may_have_expired() {
        long job = desk.inReview();
        long waiting = desk.waiting(desk.proposal(job, SEND_AGAIN));
        store.rows.backdateSends(job, "23 HOUR");

        assertThat(obstacle(store.approve(waiting, "bob"))).isEqualTo(Obstacle.PROVIDER_KEY_EXPIRED);
    }

    @Test
    void operator_can_resend_after_key_expiry_if_provider_was_never_reached() {
        Fence fence = store.newStartedSend();
        store.storeResultWithoutResponse(fence, new ProviderOutcome.NotSent("connection refused"));
        long job = store.moveToReview(fence).jobId();
        store.rows.backdateSends(job, "23 HOUR");

        assertThat(store.decide(desk.proposal(job, SEND_AGAIN))).isInstanceOf(Applied.class);
    }

    /** A refund whose first send was stopped by a refund of the same amount that was made at the provider. */
    private long possibleDuplicate() {
        long job = store.accepted();
        desk.outside(desk.paymentOf(job), 1_500, true);
        assertThat(send(job)).isInstanceOf(BeginCallResult.Rejected.class);
        assertThat(store.rows.job(job).getReviewReason()).isEqualTo(ReviewReason.POSSIBLE_DUPLICATE);
        return job;
    }

    private BeginCallResult send(long job) {
        Fence fence = store.claimed(job);
        BeginCallResult answer = store.begin(fence, NextAction.SEND);
        if (answer instanceof BeginCallResult.Rejected) {
            store.writes.write(fence);
        }
        return answer;
    }

    @Test
    void refund_closed_as_already_paid_needs_review_again_if_the_evidence_is_dismissed() {
        long job = possibleDuplicate();
        String payment = desk.paymentOf(job);
        Details external = ProposalDetails.ofOutflow(
                store.reviewState(job).external().outflows().getFirst().id());

        desk.apply(desk.proposal(job, ALREADY_PAID));

        assertThat(store.rows.job(job).getFailureCode()).isEqualTo("already_paid");
        assertThat(desk.refundable(payment)).isEqualTo(8_500);
        assertThat(desk.reasons()).isEmpty();

        desk.apply(desk.proposal(payment, DISMISS_OUTFLOW, external));
        assertThat(desk.reasons()).containsExactly("not_paid_after_all");

        desk.apply(desk.proposal(job, CONFIRM_NOTHING_MOVED));
        assertThat(store.rows.job(job).getFailureCode()).isEqualTo("confirm_nothing_moved");
        assertThat(desk.reasons()).isEmpty();
    }

    @Test
    void unconfirmed_dashboard_refund_is_not_proof_that_the_customer_was_paid() {
        long job = desk.failed();
        desk.outside(desk.paymentOf(job), 1_500, false);

        assertThat(obstacle(desk.propose(desk.proposal(job, ALREADY_PAID)))).isEqualTo(Obstacle.NOT_APPLICABLE);
    }

    @ParameterizedTest
    @CsvSource({
        "CONFIRM_SUCCEEDED, , confirm_succeeded requires provider_refund_id",
        "SEND_AGAIN, pr-1, send_again does not accept provider_refund_id",
        "RECORD_TRANSFER, , resolution: record_transfer applies only to a payment"
    })
    void error_for_invalid_proposal_says_which_field_is_wrong(Resolution resolution, String id, String message) {
        long job = store.accepted();

        assertThatThrownBy(() -> store.proposal(job, resolution, Details.forConfirmSucceeded(id, null)))
                .hasMessage(message);
    }
}
