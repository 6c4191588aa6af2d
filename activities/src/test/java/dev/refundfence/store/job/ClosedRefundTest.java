package dev.refundfence.store.job;

import static dev.refundfence.refund.ClaimAnswer.Result.BUSY;
import static dev.refundfence.refund.ClaimAnswer.Result.CLAIMED;
import static dev.refundfence.refund.ClaimAnswer.Result.NEEDS_GATE;
import static dev.refundfence.refund.ClaimAnswer.Result.NOT_DUE;
import static dev.refundfence.refund.ClaimAnswer.Result.SPENT;
import static dev.refundfence.refund.NextAction.RECONCILE;
import static dev.refundfence.refund.NextAction.SEND;
import static dev.refundfence.refund.WriteAnswer.Result.ALREADY_APPLIED;
import static dev.refundfence.refund.WriteAnswer.Result.APPLIED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.refund.AcceptAnswer;
import dev.refundfence.refund.BeginAnswer.Refused;
import dev.refundfence.refund.ClaimAnswer;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.ProviderEvent;
import dev.refundfence.refund.ProviderOutcome.Failed;
import dev.refundfence.refund.ProviderOutcome.NotSent;
import dev.refundfence.refund.ProviderOutcome.Succeeded;
import dev.refundfence.refund.RefundRequest;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.StopReason;
import dev.refundfence.refund.VerifyDecision;
import dev.refundfence.refund.WriteAnswer;
import dev.refundfence.store.StoreFixture;
import dev.refundfence.store.Together;
import dev.refundfence.store.operations.BookAudit;
import dev.refundfence.store.review.Proposal;
import dev.refundfence.store.review.Resolution;
import dev.refundfence.store.review.ResolutionAnswer;
import dev.refundfence.store.review.ResolutionsTest;
import dev.refundfence.store.review.Reviews;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The claim of a closed refund that evidence contradicts. */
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

    /** A booked refund of which an event says that its money came back. */
    private static long doubted() {
        long job = store.closedAsSucceeded().jobId();
        store.evidenceArrived(job, bounce(job), false);
        return job;
    }

    private static Failed bounce(long job) {
        return new Failed("pr-" + job, "account_closed");
    }

    @Test
    void claim_raises_the_attempt_and_leaves_the_state() {
        Fence fence = store.claimed(doubted());
        var job = store.rows.job(fence.jobId());
        assertThat(job.getState()).isEqualTo("succeeded");
        assertThat(job.getAttempt()).isEqualTo(2);
        assertThat(job.getClaimId()).isEqualTo(fence.claimId().toString());
        assertThat(store.rows.attempt(fence).getKind()).isEqualTo("verify");
        assertThat(store.rows.causes(fence.jobId())).endsWith("completed");
    }

    @Test
    void claim_is_a_look_up_whatever_the_next_action_says() {
        long job = doubted();
        store.rows.execute("UPDATE refund_jobs SET next_action = 'send' WHERE id = " + job);
        ClaimAnswer claim = store.claim(job);
        assertThat(claim.refund().nextAction()).isEqualTo(RECONCILE);
        assertThatThrownBy(() -> store.begin(claim.fence(), SEND)).hasMessageContaining("given for reconcile");
    }

    @Test
    void same_claim_id_gets_the_same_fence_until_it_has_ended() {
        Fence fence = store.claimed(doubted());
        assertThat(store.claim(fence.jobId(), fence.claimId()).fence()).isEqualTo(fence);
        store.writes.write(fence);
        assertThat(store.claim(fence.jobId(), fence.claimId()).result()).isEqualTo(SPENT);
    }

    @Test
    void other_claim_is_busy_until_the_lease_is_over_and_then_supersedes_the_lost_one() {
        long job = doubted();
        Fence lost = store.claimed(job);
        assertThat(store.claim(job).result()).isEqualTo(BUSY);
        assertThat(store.takenOver(lost).attempt().number()).isEqualTo(3);
        assertThat(store.rows.attempt(lost).getEndedAs()).isEqualTo("taken_over");
        assertThat(store.conclude(lost, RECONCILE, bounce(job))).isEqualTo(WriteAnswer.SUPERSEDED);
        assertThat(store.rows.paymentOf(job).getRefundedMinor()).isEqualTo(1_500);
    }

    @Test
    void twelve_claims_at_the_same_time_have_one_winner() {
        long job = doubted();
        List<ClaimAnswer> answers = Together.run(Collections.nCopies(12, () -> store.claim(job)));
        assertThat(answers)
                .extracting(ClaimAnswer::result)
                .containsOnly(CLAIMED, BUSY)
                .containsOnlyOnce(CLAIMED);
    }

    @Test
    void look_up_needs_rate_limit_and_lease_like_any_other_call() {
        long job = doubted();
        assertThat(store.claims
                        .claim(store.rows.key(job), UUID.randomUUID(), provider -> false)
                        .result())
                .isEqualTo(NEEDS_GATE);
        Fence slow = store.claimed(job);
        store.rows.leaseIsOver(job);
        assertThat(store.begin(slow, RECONCILE)).isEqualTo(new Refused(StopReason.LEASE_TOO_SHORT));
    }

    @Test
    void twelve_writes_of_a_confirmed_return_open_the_balance_once() {
        long job = doubted();
        Fence fence = store.claimed(job);
        store.begin(fence, RECONCILE);
        store.answered(fence, RECONCILE, bounce(job));
        List<WriteAnswer> answers = Together.run(Collections.nCopies(12, () -> store.writes.write(fence)));
        assertThat(answers)
                .extracting(WriteAnswer::result)
                .containsOnly(APPLIED, ALREADY_APPLIED)
                .containsOnlyOnce(APPLIED);
        assertThat(answers.getFirst().refund().reason()).isEqualTo("account_closed");
        assertThat(store.rows.paymentOf(job).getRefundedMinor()).isZero();
        assertThat(store.rows.events(job)).endsWith("refund.succeeded", "refund.returned");
        assertThat(store.rows.causes(job)).endsWith("completed", "returned");
        assertThat(store.rows.unread(job)).isEmpty();
        assertThat(new BookAudit(store.transactions).differences()).isEmpty();
    }

    @Test
    void only_a_success_can_be_returned() {
        long job = store.closedAsFailed().jobId();
        store.evidenceArrived(job, new Succeeded("pr-" + job), false);
        Fence fence = store.claimed(job);
        assertThatThrownBy(() -> store.write(fence, new VerifyDecision.Returned("account_closed")))
                .hasMessage("no transition from failed by returned");
    }

    @Test
    void unconfirmed_evidence_stays_unread_and_its_next_look_up_obeys_retry_after() {
        long job = doubted();
        List<Long> unread = store.rows.unread(job);
        WriteAnswer written =
                store.conclude(store.claimed(job), RECONCILE, new NotSent("rate_limited", Duration.ofMinutes(30)));
        assertThat(written.refund().dueIn()).isEqualTo(Duration.ofMinutes(30));
        assertThat(store.rows.unread(job)).isEqualTo(unread);
        store.evidenceArrived(job, bounce(job), true);
        assertThat(store.claim(job).result()).isEqualTo(NOT_DUE);
        store.rows.isDue(job);
        assertThat(store.claim(job).result()).isEqualTo(CLAIMED);
    }

    @Test
    void look_up_of_a_failure_that_finds_the_money_leaves_it_to_an_operator() {
        long job = store.closedAsFailed().jobId();
        store.evidenceArrived(job, new Succeeded("pr-" + job), false);
        Fence fence = store.claimed(job);
        assertThat(store.conclude(fence, RECONCILE, StoreFixture.succeeded(fence))
                        .refund()
                        .state())
                .isEqualTo(RefundState.FAILED);
        Proposal book =
                ResolutionsTest.proposal(StoreFixture.seen(fence, RefundState.FAILED), Resolution.CONFIRM_SUCCEEDED);
        assertThat(store.resolutions.applyAlone(book)).isInstanceOf(ResolutionAnswer.Applied.class);
    }

    @Test
    void look_up_of_evidence_against_a_refusal_does_not_change_the_refusal_that_the_caller_gets() {
        RefundRequest tooMuch = StoreFixture.request(store.payment(), 10_001);
        AcceptAnswer refused = store.acceptances.accept(tooMuch);
        long job = store.rows.jobId(tooMuch.key());
        store.evidenceArrived(job, new Succeeded("pr-of-a-lost-life"), false);
        assertThat(store.claimed(job).attempt().number()).isEqualTo(1);
        assertThat(store.acceptances.accept(tooMuch)).isEqualTo(refused);
    }

    @Test
    void change_reported_during_a_look_up_gets_a_look_up_of_its_own() {
        long job = store.closedAsSucceeded().jobId();
        store.evidenceArrived(job, ProviderEvent.CHANGED, false);
        Fence claim = store.claimed(job);
        long during = store.evidenceArrived(job, ProviderEvent.CHANGED, false);
        assertThat(store.conclude(claim, RECONCILE, StoreFixture.succeeded(claim))
                        .refund()
                        .dueIn())
                .isEqualTo(Duration.ofSeconds(5));
        assertThat(store.rows.unread(job)).containsExactly(during);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void unconfirmed_evidence_can_be_dismissed_and_a_second_payment_cannot(boolean paidTwice) {
        long job = doubted();
        Fence claim = store.claimed(job);
        store.write(claim, paidTwice ? new VerifyDecision.PaidTwice() : new VerifyDecision.GivenUp());
        store.resolutions.applyAlone(
                ResolutionsTest.proposal(StoreFixture.seen(claim, RefundState.SUCCEEDED), Resolution.DISMISS));
        assertThat(new Reviews(store.transactions).open(new Reviews.Page(null, null, null, 500)))
                .filteredOn(review -> review.id() == job)
                .hasSize(paidTwice ? 1 : 0);
        assertThat(store.rows.job(job).getState()).isEqualTo("succeeded");
    }
}
