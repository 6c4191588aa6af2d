package dev.refundfence.engine.worker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.engine.Concurrently;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.report.ConsistencyCheck;
import dev.refundfence.engine.review.rules.Proposal;
import dev.refundfence.engine.types.OutflowState;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.provider.ProviderOutcome.Failed;
import dev.refundfence.provider.ProviderOutcome.Succeeded;
import dev.refundfence.refund.ClaimResult;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.ValidRefundRequest;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Evidence about a finished refund updates its outflows, in the transaction that stores the evidence. */
@Tag("service")
class ClosedRefundTest {
    @AutoClose
    private static final StoreFixture store = StoreFixture.shared();

    @Test
    void unverified_webhook_cannot_undo_a_paid_refund() {
        long job = store.closedAsSucceeded().jobId();

        store.storeWebhook(job, failure("pr-" + job), false);

        assertThat(store.claim(job).result()).isEqualTo(ClaimResult.Status.CLOSED);
        assertThat(store.rows.unread(job)).isEmpty();
        assertThat(store.rows.outflow("pr-" + job).getNextLookupAt()).isNotNull();
        assertThat(store.rows.paymentOf(job).getRefundedMinor()).isEqualTo(1_500);
    }

    @Test
    void balance_is_restored_only_once_when_the_bank_returns_a_refund() {
        long job = store.closedAsSucceeded().jobId();

        Concurrently.run(Collections.nCopies(12, () -> store.returned(job)));

        assertThat(store.rows.job(job).getFailureCode()).isEqualTo("account_closed");
        assertThat(store.rows.paymentOf(job).getRefundedMinor()).isZero();
        assertThat(store.rows.events(job)).endsWith("refund.succeeded", "refund.returned");
        assertThat(store.rows.causes(job)).endsWith("completed", "returned");
        assertThat(new ConsistencyCheck(store.transactions).findInconsistencies())
                .isEmpty();
    }

    @Test
    void success_webhook_is_ignored_after_bank_returned_refund() {
        long job = store.returned(store.closedAsSucceeded().jobId());

        store.storeWebhook(job, new Succeeded("pr-" + job), true);

        assertThat(store.rows.outflow("pr-" + job).getState()).isEqualTo(OutflowState.REVERSED);
        assertThat(cases(job)).isEmpty();
    }

    @Test
    void failed_refund_needs_review_if_provider_later_confirms_success() {
        long job = store.closedAsFailed().jobId();

        store.storeWebhook(job, new Succeeded("pr-" + job), false);
        assertThat(store.rows.paymentOf(job).getExternalMinor()).isEqualTo(1_500);
        assertThat(cases(job)).isEmpty();

        store.storeWebhook(job, new Succeeded("pr-" + job), true);
        assertThat(store.rows.job(job).getState()).isEqualTo(RefundState.FAILED);
        assertThat(cases(job)).containsExactly("succeeded_after_failed");

        store.decide(store.proposal(
                job, Resolution.CONFIRM_SUCCEEDED, Proposal.Details.forConfirmSucceeded("pr-" + job, null)));
        assertThat(store.rows.paymentOf(job).getRefundedMinor()).isEqualTo(1_500);
        assertThat(store.rows.paymentOf(job).getExternalMinor()).isZero();
        assertThat(cases(job)).isEmpty();
    }

    @Test
    void payment_balance_is_restored_if_the_bank_returns_an_unexpected_payout() {
        long job = store.closedAsFailed().jobId();
        store.storeWebhook(job, new Succeeded("pr-" + job), true);

        store.returned(job);

        assertThat(store.rows.job(job).getState()).isEqualTo(RefundState.FAILED);
        assertThat(store.rows.paymentOf(job).getExternalMinor()).isZero();
        assertThat(cases(job)).isEmpty();
    }

    @Test
    void rejected_request_stays_rejected_after_success_webhook() {
        ValidRefundRequest tooMuch = StoreFixture.request(store.payment(), 10_001);
        IntakeResult rejected = store.refundIntake.accept(tooMuch);
        long job = store.rows.jobId(tooMuch.key());

        store.storeWebhook(job, new Succeeded("pr-" + job), true);

        assertThat(cases(job)).contains("succeeded_after_failed");
        assertThat(store.refundIntake.accept(tooMuch)).isEqualTo(rejected);
    }

    @Test
    void refund_paid_twice_stays_paid_until_the_bank_returns_both_payouts() {
        long job = store.closedAsSucceeded().jobId();
        store.storeWebhook(job, new Succeeded("second-" + job), true);
        assertThat(cases(job)).containsExactly("paid_twice");
        assertThat(store.rows.paymentOf(job).getExternalMinor()).isEqualTo(1_500);

        store.returned(job);
        store.storeWebhook(job, failure("second-" + job), false);
        assertThat(store.rows.job(job).getState()).isEqualTo(RefundState.SUCCEEDED);
        assertThat(cases(job)).containsExactly("recorded_refund_mismatch");

        store.storeWebhook(job, failure("second-" + job), true);
        assertThat(store.rows.job(job).getState()).isEqualTo(RefundState.RETURNED);
        assertThat(cases(job)).isEmpty();
    }

    private static Failed failure(String id) {
        return new Failed(id, "account_closed");
    }

    private static List<String> cases(long job) {
        return store.rows.openCases(store.rows.job(job).getPaymentId());
    }
}
