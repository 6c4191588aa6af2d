package dev.refundfence.engine.review;

import static dev.refundfence.engine.review.ReviewFixture.obstacle;
import static dev.refundfence.engine.types.Resolution.ACCEPT_DIFFERENCE;
import static dev.refundfence.engine.types.Resolution.CONFIRM_OUTFLOW;
import static dev.refundfence.engine.types.Resolution.DISMISS_OUTFLOW;
import static dev.refundfence.engine.types.Resolution.RECORD_TRANSFER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.review.Resolutions.DecisionMode;
import dev.refundfence.engine.review.Reviews.OpenReview;
import dev.refundfence.engine.review.rules.Proposal;
import dev.refundfence.engine.review.rules.Proposal.Details;
import dev.refundfence.engine.review.rules.ResolutionResult;
import dev.refundfence.engine.review.rules.ResolutionResult.Applied;
import dev.refundfence.engine.review.rules.ResolutionResult.Obstacle;
import dev.refundfence.engine.review.rules.ResolutionResult.ProposalRejected;
import dev.refundfence.engine.review.rules.ReviewState;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Decisions about a payment's outflows and cases. */
@Tag("service")
@Tag("slow")
@Tag("mariadb")
class PaymentDecisionsTest {
    @AutoClose
    private final StoreFixture store = StoreFixture.shared();

    private final ReviewFixture desk = new ReviewFixture(store);
    private final String payment = store.payment();

    @Test
    void dismissing_an_unconfirmed_dashboard_refund_restores_the_refundable_balance() {
        Details hint = ProposalDetails.ofOutflow(desk.outside(payment, 700, false));
        long id = desk.waiting(desk.proposal(payment, DISMISS_OUTFLOW, hint));
        assertThat(desk.refundable(payment)).isEqualTo(9_300);

        assertThat(store.resolutions.approve(Scope.ALL, id, "dismiss 7.00 EUR", "bob", DecisionMode.SINGLE))
                .isEqualTo(new Applied(id, false));

        assertThat(desk.refundable(payment)).isEqualTo(10_000);
        assertThat(desk.reasons()).isEmpty();
    }

    @Test
    void operators_can_restore_a_dashboard_refund_that_they_dismissed() {
        Details outflow = ProposalDetails.ofOutflow(desk.outside(payment, 700, true));
        desk.outside(payment, 100, false);
        desk.apply(desk.proposal(payment, DISMISS_OUTFLOW, outflow));

        desk.apply(desk.proposal(payment, CONFIRM_OUTFLOW, outflow));

        assertThat(desk.refundable(payment)).isEqualTo(9_200);
        assertThat(obstacle(desk.propose(desk.proposal(payment, CONFIRM_OUTFLOW, outflow))))
                .isEqualTo(Obstacle.NOT_APPLICABLE);
    }

    @Test
    void decision_about_one_payment_cannot_affect_a_different_payment() {
        String other = store.payment();
        Details outflow = ProposalDetails.ofOutflow(desk.outside(other, 10_001, true));
        Details itsCase =
                ProposalDetails.ofCase(desk.standing(other).cases().getFirst().id());
        desk.outside(payment, 10_001, true);

        assertThat(List.of(
                        desk.proposal(payment, DISMISS_OUTFLOW, outflow),
                        desk.proposal(payment, ACCEPT_DIFFERENCE, itsCase)))
                .map(proposal -> obstacle(desk.propose(proposal)))
                .containsOnly(Obstacle.NOT_APPLICABLE);
    }

    @Test
    void operators_can_record_that_the_bank_returned_a_refund() {
        long job = desk.succeeded();
        Details booked = ProposalDetails.ofOutflow(
                store.reviewState(job).outflows().getFirst().id());

        ResolutionResult answer = store.decide(desk.proposal(desk.paymentOf(job), DISMISS_OUTFLOW, booked));

        assertThat(answer).isInstanceOf(Applied.class);
        assertThat(store.rows.events(job)).endsWith("refund.returned");
        assertThat(desk.refundable(desk.paymentOf(job))).isEqualTo(10_000);
        assertThat(desk.reasons()).isEmpty();
    }

    @Test
    void dismissed_overpayment_alert_reappears_when_more_is_refunded() {
        desk.outside(payment, 10_200, true);
        assertThat(desk.reasons()).containsExactly("exceeds_captured");
        long id = desk.waiting(desk.proposal(payment, ACCEPT_DIFFERENCE, firstCase()));

        store.resolutions.approve(Scope.ALL, id, "accept 2.00 EUR", "bob", DecisionMode.SINGLE);

        assertThat(desk.reasons()).isEmpty();
        assertThat(desk.standing(payment).cases())
                .extracting(ReviewState.StoredCase::accepted)
                .containsExactly(true);

        desk.outside(payment, 100, true);
        assertThat(desk.listed()).extracting(OpenReview::amountMinor).containsExactly(300L);
    }

    @Test
    void manual_payout_reduces_the_balance_as_soon_as_it_is_proposed() {
        long id = desk.waiting(transfer());
        assertThat(desk.refundable(payment)).isEqualTo(9_300);
        assertThat(desk.reasons()).containsExactly("transfer_unapproved");

        store.resolutions.approve(Scope.ALL, id, "record 7.00 EUR", "bob", DecisionMode.SINGLE);

        assertThat(desk.refundable(payment)).isEqualTo(9_300);
        assertThat(desk.reasons()).isEmpty();
    }

    @Test
    void manual_payout_still_reduces_balance_after_approver_rejects_it() {
        store.resolutions.reject(Scope.ALL, desk.waiting(transfer()), "it was never made", "bob");
        assertThat(desk.refundable(payment)).isEqualTo(9_300);
        assertThat(obstacle(desk.propose(desk.proposal(payment, ACCEPT_DIFFERENCE, firstCase()))))
                .isEqualTo(Obstacle.NOT_APPLICABLE);

        long outflow = desk.standing(payment).cases().getFirst().outflow();
        desk.apply(desk.proposal(payment, DISMISS_OUTFLOW, ProposalDetails.ofOutflow(outflow)));

        assertThat(desk.refundable(payment)).isEqualTo(10_000);
        assertThat(desk.reasons()).isEmpty();
    }

    @Test
    void outdated_proposal_can_still_be_rejected() {
        desk.outside(payment, 10_200, true);
        long id = desk.waiting(desk.proposal(payment, ACCEPT_DIFFERENCE, firstCase()));
        desk.outside(payment, 100, true);

        assertThat(store.resolutions.reject(Scope.ALL, id, "it is more now", "bob"))
                .isEqualTo(new ProposalRejected(id));
    }

    private Proposal transfer() {
        return desk.proposal(payment, RECORD_TRANSFER, new Details(null, 700L, null, null, null, null));
    }

    private Details firstCase() {
        return ProposalDetails.ofCase(desk.standing(payment).cases().getFirst().id());
    }
}
