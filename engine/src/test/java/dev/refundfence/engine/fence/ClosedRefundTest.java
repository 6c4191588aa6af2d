package dev.refundfence.engine.fence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.Together;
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
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Evidence about a closed refund goes to its outflows, in the transaction that stores it. */
@Tag("service")
class ClosedRefundTest {
    static StoreFixture store;

    @BeforeAll
    static void migrate() {
        store = StoreFixture.shared();
    }

    @AfterAll
    static void close() {
        store.close();
    }

    @Test
    void hint_of_a_return_makes_the_outflow_due_and_the_refund_is_not_claimed() {
        long job = store.closedAsSucceeded().jobId();

        store.evidenceArrived(job, failure("pr-" + job), false);

        assertThat(store.claim(job).result()).isEqualTo(ClaimResult.Result.CLOSED);
        assertThat(store.rows.unread(job)).isEmpty();
        assertThat(store.rows.outflow("pr-" + job).getNextLookupAt()).isNotNull();
        assertThat(store.rows.paymentOf(job).getRefundedMinor()).isEqualTo(1_500);
    }

    @Test
    void twelve_proofs_of_a_return_open_the_balance_once() {
        long job = store.closedAsSucceeded().jobId();

        Together.run(Collections.nCopies(12, () -> store.returned(job)));

        assertThat(store.rows.job(job).getFailureCode()).isEqualTo("account_closed");
        assertThat(store.rows.paymentOf(job).getRefundedMinor()).isZero();
        assertThat(store.rows.events(job)).endsWith("refund.succeeded", "refund.returned");
        assertThat(store.rows.causes(job)).endsWith("completed", "returned");
        assertThat(new ConsistencyCheck(store.transactions).findInconsistencies())
                .isEmpty();
    }

    @Test
    void proven_success_that_arrives_after_the_return_changes_nothing() {
        long job = store.returned(store.closedAsSucceeded().jobId());

        store.evidenceArrived(job, new Succeeded("pr-" + job), true);

        assertThat(store.rows.outflow("pr-" + job).getState()).isEqualTo(OutflowState.REVERSED);
        assertThat(cases(job)).isEmpty();
    }

    @Test
    void success_after_a_failure_counts_as_a_hint_and_is_a_case_as_a_proof_until_it_is_booked() {
        long job = store.closedAsFailed().jobId();

        store.evidenceArrived(job, new Succeeded("pr-" + job), false);
        assertThat(store.rows.paymentOf(job).getExternalMinor()).isEqualTo(1_500);
        assertThat(cases(job)).isEmpty();

        store.evidenceArrived(job, new Succeeded("pr-" + job), true);
        assertThat(store.rows.job(job).getState()).isEqualTo(RefundState.FAILED);
        assertThat(cases(job)).containsExactly("succeeded_after_failed");

        store.decide(store.proposal(
                job, Resolution.CONFIRM_SUCCEEDED, Proposal.Details.forConfirmSucceeded("pr-" + job, null)));
        assertThat(store.rows.paymentOf(job).getRefundedMinor()).isEqualTo(1_500);
        assertThat(store.rows.paymentOf(job).getExternalMinor()).isZero();
        assertThat(cases(job)).isEmpty();
    }

    @Test
    void only_a_success_can_be_returned() {
        long job = store.closedAsFailed().jobId();
        store.evidenceArrived(job, new Succeeded("pr-" + job), true);

        store.returned(job);

        assertThat(store.rows.job(job).getState()).isEqualTo(RefundState.FAILED);
        assertThat(store.rows.paymentOf(job).getExternalMinor()).isZero();
        assertThat(cases(job)).isEmpty();
    }

    @Test
    void evidence_against_a_rejection_does_not_change_the_rejection_that_the_caller_gets() {
        ValidRefundRequest tooMuch = StoreFixture.request(store.payment(), 10_001);
        IntakeResult rejected = store.acceptances.accept(tooMuch);
        long job = store.rows.jobId(tooMuch.key());

        store.evidenceArrived(job, new Succeeded("pr-" + job), true);

        assertThat(cases(job)).contains("succeeded_after_failed");
        assertThat(store.acceptances.accept(tooMuch)).isEqualTo(rejected);
    }

    @Test
    void refund_that_was_paid_twice_is_returned_only_when_both_have_come_back() {
        long job = store.closedAsSucceeded().jobId();
        store.evidenceArrived(job, new Succeeded("second-" + job), true);
        assertThat(cases(job)).containsExactly("paid_twice");
        assertThat(store.rows.paymentOf(job).getExternalMinor()).isEqualTo(1_500);

        store.returned(job);
        store.evidenceArrived(job, failure("second-" + job), false);
        assertThat(store.rows.job(job).getState()).isEqualTo(RefundState.SUCCEEDED);
        assertThat(cases(job)).containsExactly("recorded_refund_mismatch");

        store.evidenceArrived(job, failure("second-" + job), true);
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
