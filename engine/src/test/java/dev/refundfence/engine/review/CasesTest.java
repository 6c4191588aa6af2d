package dev.refundfence.engine.review;

import static dev.refundfence.engine.types.Resolution.CONFIRM_SUCCEEDED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.review.rules.Proposal.Details;
import dev.refundfence.provider.Dispute;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.refund.Fence;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** When other money beside a refund of 15.00 EUR is a case. */
@Tag("service")
@Tag("slow")
class CasesTest {
    @AutoClose
    private final StoreFixture store = StoreFixture.shared();

    private final ReviewFixture desk = new ReviewFixture(store);

    @Test
    void dashboard_refund_made_while_our_refund_was_open_needs_review() {
        Fence fence = store.newStartedSend();
        desk.outside(desk.paymentOf(fence.jobId()), 1_000, true);
        assertThat(desk.reasons()).isEmpty();

        store.storeResponse(fence, NextAction.SEND, StoreFixture.succeeded(fence));
        store.writes.write(fence);

        assertThat(desk.reasons()).containsExactly("paid_twice");
    }

    @Test
    void chargeback_after_successful_refund_needs_review() {
        String payment = desk.paymentOf(desk.succeeded());
        desk.outside(payment, 500, true);
        desk.dispute(payment, Dispute.Status.OPEN);
        assertThat(desk.reasons()).isEmpty();

        desk.dispute(payment, Dispute.Status.LOST);

        assertThat(desk.reasons()).containsExactly("paid_twice");
    }

    @Test
    void refund_needs_review_if_provider_reports_different_refund_id() {
        long job = desk.inReview();
        desk.apply(store.proposal(job, CONFIRM_SUCCEEDED, Details.forConfirmSucceeded("mistyped", null)));
        assertThat(desk.reasons()).isEmpty();

        store.storeWebhook(job, new ProviderOutcome.Succeeded("pr-" + job), false);

        assertThat(desk.reasons()).containsExactly("recorded_refund_mismatch");
    }
}
