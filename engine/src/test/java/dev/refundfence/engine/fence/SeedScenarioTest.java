package dev.refundfence.engine.fence;

import static dev.refundfence.engine.schema.Tables.REFUND_ATTEMPTS;
import static dev.refundfence.refund.ClaimResult.Result.BUSY;
import static dev.refundfence.refund.ClaimResult.Result.CLOSED;
import static dev.refundfence.refund.WriteResult.Result.ALREADY_APPLIED;
import static dev.refundfence.refund.WriteResult.Result.APPLIED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.LossyDataSource;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.calls.ScriptedGateway;
import dev.refundfence.engine.calls.Worker;
import dev.refundfence.engine.db.PausePoint;
import dev.refundfence.engine.db.Paused;
import dev.refundfence.engine.fence.rules.Decision;
import dev.refundfence.engine.fence.rules.Decision.Explanation;
import dev.refundfence.engine.report.ConsistencyCheck;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.provider.StopReason;
import dev.refundfence.refund.ClaimResult;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.WriteResult;
import dev.refundfence.sql.CommitUnknownException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The failure scenarios of docs/explanation/fencing.md, with the real activities on a real database. Each ends by checking the provider's
 * count of payouts, our records and the observations.
 */
@Tag("service")
class SeedScenarioTest {
    static StoreFixture store;

    private final ScriptedGateway provider = new ScriptedGateway();
    private final LossyDataSource line = new LossyDataSource(store.pool);
    /** The worker whose database connection can lose a response. */
    private final Worker old = new Worker(line.dataSource(), provider);

    private final Worker successor = new Worker(store.pool, provider);

    @BeforeAll
    static void migrate() {
        store = StoreFixture.shared();
    }

    @AfterAll
    static void close() {
        store.close();
    }

    /** The send was executed, and its worker stalls before storing the response. */
    private Paused<ProviderOutcome> stalledWithItsResponse(Fence fence) {
        return Paused.at(PausePoint.RESPONSE_RECEIVED, () -> old.send(fence));
    }

    private void isPaidOnce(Fence fence, String... heard) {
        RefundJobsRecord job = store.rows.job(fence.jobId());
        assertThat(provider.movements(job.getProviderKey())).isEqualTo(1);
        assertThat(provider.requests()).containsOnlyOnce("send " + job.getProviderKey());
        assertThat(job.getState()).isEqualTo(RefundState.SUCCEEDED);
        assertThat(store.rows.bookings(fence.jobId())).isEqualTo(1);
        assertThat(store.rows.paymentOf(fence.jobId()).getRefundedMinor()).isEqualTo(1_500);
        assertThat(store.rows.paymentOf(fence.jobId()).getReservedMinor()).isZero();
        assertThat(new ConsistencyCheck(store.transactions).findInconsistencies())
                .isEmpty();
        assertThat(store.rows.observations(fence.jobId())).containsExactly(heard);
    }

    /** See docs/explanation/fencing.md, "The zombie". */
    @ParameterizedTest
    @MethodSource("everyDecision")
    void zombie_that_wakes_after_its_successor_closed_changes_no_row(Decision late) {
        Fence lost = store.held();
        try (Paused<ProviderOutcome> zombie = stalledWithItsResponse(lost)) {
            Fence newest = store.takenOver(lost);
            assertThat(successor.lookUpAndWrite(newest).result()).isEqualTo(APPLIED);
            RefundJobsRecord closed = store.rows.job(lost.jobId());

            zombie.goOn();
            assertThat(store.write(lost, late)).isEqualTo(WriteResult.SUPERSEDED);
            assertThat(store.rows.job(lost.jobId())).isEqualTo(closed);
        }
        isPaidOnce(lost, "lookup 2 succeeded", "send 1 succeeded");
    }

    static List<Decision> everyDecision() {
        Explanation why = Explanation.because("what a zombie thinks");
        return List.of(
                new Decision.Complete("pr-of-a-zombie"),
                new Decision.Reschedule(NextAction.SEND, Duration.ZERO, why),
                new Decision.Fail("declined"),
                new Decision.ManualReview(ReviewReason.OUTCOME_UNKNOWN, why));
    }

    /** See docs/explanation/fencing.md, "The zombie": this one wakes before its request has left. */
    @Test
    void zombie_that_wakes_before_its_request_left_sends_nothing() {
        Fence lost = store.held();
        try (Paused<ProviderOutcome> zombie = Paused.at(PausePoint.CALL_BEGUN, () -> old.send(lost))) {
            Fence newest = store.takenOver(lost);
            successor.lookUpAndWrite(newest);
            old.stalls(Duration.ofMinutes(1));
            assertThat(zombie.goOn())
                    .isEqualTo(new ProviderOutcome.NotSent(
                            StopReason.STALLED, "the worker stalled after begin-call", null));
        }
        String key = store.rows.job(lost.jobId()).getProviderKey();
        assertThat(provider.requests()).containsExactly("lookup " + key);
        assertThat(provider.movements(key)).isZero();
        assertThat(store.rows.observations(lost.jobId())).containsExactly("lookup 2 not_found");
    }

    /** See docs/explanation/fencing.md, "The slow holder". */
    @Test
    void holder_whose_lease_expired_without_a_takeover_completes_and_a_late_claimer_leaves() {
        Fence slow = store.held();
        try (Paused<ProviderOutcome> stalled = stalledWithItsResponse(slow)) {
            store.rows.leaseIsOver(slow.jobId());
            stalled.goOn();
            assertThat(old.write(slow).result()).isEqualTo(APPLIED);
        }
        assertThat(store.claim(slow.jobId()).result()).isEqualTo(CLOSED);
        isPaidOnce(slow, "send 1 succeeded");
    }

    /** See docs/explanation/fencing.md, "The lost response". */
    @Test
    void refund_whose_response_was_cut_is_found_by_its_key_and_not_sent_again() {
        Fence first = store.held();
        provider.losesNextResponse();
        assertThat(old.sendAndWrite(first).result()).isEqualTo(APPLIED);
        Fence second = claimedNext(first);
        assertThat(successor.lookUpAndWrite(second).result()).isEqualTo(APPLIED);

        String key = store.rows.job(first.jobId()).getProviderKey();
        assertThat(provider.requests()).containsExactly("send " + key, "lookup " + key);
        isPaidOnce(first, "lookup 2 succeeded");
    }

    /** See docs/explanation/fencing.md, "The lost response": here the response comes after all, when nobody waits for it. */
    @Test
    void response_that_comes_when_its_call_was_given_up_becomes_an_observation_and_moves_nothing() {
        Fence first = store.held();
        try (Paused<ProviderOutcome> late = stalledWithItsResponse(first)) {
            assertThat(successor.write(first).result()).isEqualTo(APPLIED);
            Fence second = claimedNext(first);
            successor.lookUpAndWrite(second);
            RefundJobsRecord closed = store.rows.job(first.jobId());

            late.goOn();
            assertThat(store.rows.job(first.jobId())).isEqualTo(closed);
            assertThat(store.rows.unread(first.jobId())).isEmpty();
        }
        isPaidOnce(first, "lookup 2 succeeded", "send 1 succeeded");
    }

    /** The claim that follows a wait. */
    private Fence claimedNext(Fence before) {
        store.rows.isDue(before.jobId());
        ClaimResult claimed = store.claim(before.jobId());
        assertThat(claimed.refund().nextAction()).isEqualTo(NextAction.RECONCILE);
        return claimed.fence();
    }

    /** See docs/explanation/fencing.md, "The lost COMMIT". */
    @Test
    void commit_that_was_done_and_whose_answer_was_cut_is_found_closed_by_itself_and_nothing_is_sent() {
        Fence fence = store.held();
        old.send(fence);
        line.loseNextAnswerTo("commit");
        assertThatThrownBy(() -> old.write(fence)).isInstanceOf(CommitUnknownException.class);
        RefundJobsRecord closed = store.rows.job(fence.jobId());

        assertThat(old.write(fence).result()).isEqualTo(ALREADY_APPLIED);
        assertThat(store.rows.job(fence.jobId())).isEqualTo(closed);
        assertThat(store.claim(fence.jobId()).result()).isEqualTo(CLOSED);
        isPaidOnce(fence, "send 1 succeeded");
    }

    /** See docs/explanation/fencing.md, "The uncertain claim". */
    @Test
    void claim_whose_commit_is_uncertain_makes_no_call_until_its_own_id_proves_it() {
        long job = store.accepted();
        UUID claimId = UUID.randomUUID();
        line.loseNextAnswerTo("commit");
        assertThatThrownBy(() -> old.claim(store.rows.key(job), claimId)).isInstanceOf(CommitUnknownException.class);
        assertThat(provider.requests()).isEmpty();
        assertThat(store.claim(job).result()).isEqualTo(BUSY);

        Fence fence = old.claim(store.rows.key(job), claimId).fence();
        assertThat(fence.attempt().number()).isEqualTo(1);
        assertThat(store.rows.count(REFUND_ATTEMPTS, job)).isEqualTo(1);
        assertThat(old.sendAndWrite(fence).result()).isEqualTo(APPLIED);
        isPaidOnce(fence, "send 1 succeeded");
    }

    /** See docs/explanation/fencing.md, "The uncertain claim": the answer of a begin-call can be lost as well. */
    @Test
    void call_whose_begin_is_uncertain_is_never_made_and_the_next_claim_asks() {
        Fence first = store.held();
        line.loseNextAnswerTo("commit");
        assertThatThrownBy(() -> old.send(first)).isInstanceOf(CommitUnknownException.class);
        assertThat(old.sendAndWrite(first).result()).isEqualTo(APPLIED);
        assertThat(provider.requests()).isEmpty();
        Fence second = claimedNext(first);
        successor.lookUpAndWrite(second);
        String key = store.rows.job(first.jobId()).getProviderKey();
        assertThat(provider.requests()).containsExactly("lookup " + key);
        assertThat(provider.movements(key)).isZero();
        assertThat(store.rows.observations(first.jobId())).containsExactly("lookup 2 not_found");
    }

    /** See docs/explanation/fencing.md, "The late call result". */
    @Test
    void success_received_after_the_lease_and_before_a_takeover_is_kept_and_books_the_refund() {
        Fence slow = store.held();
        try (Paused<ProviderOutcome> stalled = stalledWithItsResponse(slow)) {
            store.rows.leaseIsOver(slow.jobId());
            stalled.goOn();
            assertThat(store.rows.observations(slow.jobId())).containsExactly("send 1 succeeded");
            assertThat(old.write(slow).result()).isEqualTo(APPLIED);
        }
        assertThat(store.rows.unread(slow.jobId())).isEmpty();
        isPaidOnce(slow, "send 1 succeeded");
    }

    /** See docs/explanation/fencing.md, "The late call result". */
    @Test
    void success_received_after_a_takeover_is_kept_and_books_nothing_but_its_successor_evaluates_it() {
        Fence slow = store.held();
        try (Paused<ProviderOutcome> stalled = stalledWithItsResponse(slow)) {
            Fence newest = store.takenOver(slow);
            RefundJobsRecord taken = store.rows.job(slow.jobId());
            stalled.goOn();
            assertThat(store.rows.observations(slow.jobId())).containsExactly("send 1 succeeded");
            assertThat(old.write(slow)).isEqualTo(WriteResult.SUPERSEDED);
            assertThat(store.rows.job(slow.jobId())).isEqualTo(taken);

            // The old holder's call result decides for the new holder, which makes no call.
            assertThat(successor.lookUpAndWrite(newest).result()).isEqualTo(APPLIED);
        }
        assertThat(store.rows.unread(slow.jobId())).isEmpty();
        isPaidOnce(slow, "send 1 succeeded");
    }

    /** See docs/explanation/fencing.md, "The repeated workflow task". */
    @Test
    void steps_that_all_run_again_on_another_worker_do_not_send_again() {
        Fence first = store.held();
        try (Paused<ProviderOutcome> dead = stalledWithItsResponse(first)) {
            Fence same = successor
                    .claim(store.rows.key(first.jobId()), first.claimId())
                    .fence();
            successor.sendAndWrite(same);
            successor.lookUpAndWrite(claimedNext(first));
            isPaidOnce(first, "lookup 2 succeeded");
            dead.goOn();
        }
    }
}
