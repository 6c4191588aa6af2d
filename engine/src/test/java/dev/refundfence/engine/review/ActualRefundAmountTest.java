package dev.refundfence.engine.review;

import static dev.refundfence.engine.review.ReviewFixture.obstacle;
import static dev.refundfence.engine.types.Resolution.CONFIRM_NOTHING_MOVED;
import static dev.refundfence.engine.types.Resolution.CONFIRM_SUCCEEDED;
import static dev.refundfence.engine.types.Resolution.DISMISS_OUTFLOW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.report.ConsistencyCheck;
import dev.refundfence.engine.review.rules.Proposal.Details;
import dev.refundfence.engine.review.rules.ResolutionResult.Applied;
import dev.refundfence.engine.review.rules.ResolutionResult.AwaitingApproval;
import dev.refundfence.engine.review.rules.ResolutionResult.Obstacle;
import dev.refundfence.engine.schema.tables.records.PaymentsRecord;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.provider.ProviderOutcome.Failed;
import dev.refundfence.provider.ProviderOutcome.Succeeded;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The amount that operators confirm is booked as it is, whatever was requested and whatever is left of the payment.
 */
@Tag("service")
@Tag("slow")
class ActualRefundAmountTest {
    @AutoClose
    private final StoreFixture store = StoreFixture.shared();

    private final ReviewFixture desk = new ReviewFixture(store);

    private void confirm(long job, Long moved) {
        desk.apply(store.proposal(job, CONFIRM_SUCCEEDED, Details.forConfirmSucceeded("pr-" + job, moved)));
    }

    /** Reserved, refunded, excess. */
    private List<Long> balance(long job) {
        assertThat(new ConsistencyCheck(store.transactions).findInconsistencies())
                .isEmpty();
        PaymentsRecord payment = store.rows.paymentOf(job);
        return List.of(payment.getReservedMinor(), payment.getRefundedMinor(), payment.getExcessMinor());
    }

    @Test
    void refunding_less_than_requested_releases_rest_of_reserved_amount() {
        long job = desk.inReview(store.payment(1_500, "EUR"));
        confirm(job, 1_000L);
        assertThat(balance(job)).containsExactly(0L, 1_000L, 0L);
    }

    @Test
    void overpayment_is_cleared_when_the_bank_returns_the_refund() {
        long job = desk.inReview(store.payment(2_000, "EUR"));
        confirm(job, 2_600L);
        store.returned(job);
        assertThat(balance(job)).containsExactly(0L, 0L, 0L);
    }

    @Test
    void failed_refund_that_later_succeeds_can_cause_an_overpayment() {
        String payment = store.payment(2_000, "EUR");
        long job = desk.inReview(payment);
        desk.apply(desk.proposal(job, CONFIRM_NOTHING_MOVED));
        store.accepted(payment);
        store.storeWebhook(job, new Succeeded("pr-" + job), true);
        confirm(job, null);
        assertThat(balance(job)).containsExactly(1_500L, 1_500L, 1_000L);
        assertThat(store.rows.job(job).getFailureCode()).isNull();
    }

    @Test
    void marking_a_failed_refund_as_paid_needs_two_operators() {
        long job = desk.failed();
        store.storeWebhook(job, new Succeeded("pr-another"), true);
        assertThat(obstacle(desk.propose(desk.proposal(job, CONFIRM_SUCCEEDED))))
                .isEqualTo(Obstacle.NOT_APPLICABLE);

        long hinted = desk.failed();
        store.storeWebhook(hinted, new Succeeded("pr-" + hinted), false);
        assertThat(desk.propose(desk.proposal(hinted, CONFIRM_SUCCEEDED))).isInstanceOf(AwaitingApproval.class);
    }

    @Test
    void operator_cannot_mark_refund_paid_if_provider_confirmed_its_failure() {
        long job = desk.inReview();
        store.storeWebhook(job, new Failed("pr-" + job, "account_closed"), true);
        store.moveToReview(store.claimed(job));

        assertThat(obstacle(desk.propose(desk.proposal(job, CONFIRM_SUCCEEDED))))
                .isEqualTo(Obstacle.NOT_APPLICABLE);
    }

    @ParameterizedTest
    @EnumSource(names = {"CONFIRM_NOTHING_MOVED", "SEND_AGAIN"})
    void operator_cannot_treat_refund_as_failed_if_provider_reported_success(Resolution resolution) {
        long job = desk.inReview();
        store.storeWebhook(job, new Succeeded("pr-" + job), false);
        // The lookup gets no response, and the refund goes back to review.
        store.moveToReview(store.claimed(job));
        assertThat(obstacle(desk.propose(desk.proposal(job, resolution)))).isEqualTo(Obstacle.PAYOUT_RECORDED);

        Details hint = ProposalDetails.ofOutflow(
                store.reviewState(job).outflows().getFirst().id());
        desk.apply(desk.proposal(desk.paymentOf(job), DISMISS_OUTFLOW, hint));

        assertThat(store.decide(desk.proposal(job, resolution))).isInstanceOf(Applied.class);
    }

    @Test
    void marking_a_refund_as_paid_does_not_erase_a_reported_failure() {
        long job = desk.inReview();
        store.storeWebhook(job, new Failed("pr-" + job, "returned"), false);
        store.moveToReview(store.claimed(job));

        confirm(job, null);

        assertThat(store.reviewState(job).outflows())
                .extracting(entry -> entry.outflow().status().hasContradictingHint())
                .containsExactly(true);
    }
}
