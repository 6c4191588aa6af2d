package dev.refundfence.engine.worker;

import static dev.refundfence.engine.schema.Tables.REFUND_ATTEMPTS;
import static dev.refundfence.refund.ClaimResult.Status.BUSY;
import static dev.refundfence.refund.ClaimResult.Status.CLOSED;
import static dev.refundfence.refund.WriteResult.Status.ALREADY_APPLIED;
import static dev.refundfence.refund.WriteResult.Status.APPLIED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.LossyDataSource;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.db.PausePoint;
import dev.refundfence.engine.db.Paused;
import dev.refundfence.engine.refund.rules.Decision;
import dev.refundfence.engine.refund.rules.Decision.Explanation;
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
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The failure scenarios of docs/explanation/fencing.md, with the real worker steps on a real database. Each scenario ends by checking how
 * often the provider paid, our records and the observations.
 */
@Tag("service")
class FailureScenariosTest {
    @AutoClose
    private static final StoreFixture store = StoreFixture.shared();

    private final ScriptedGateway provider = new ScriptedGateway();
    private final LossyDataSource database = new LossyDataSource(store.pool);
    /** The worker whose database connection can lose a response. */
    private final Worker old = new Worker(database.dataSource(), provider);

    private final Worker successor = new Worker(store.pool, provider);

    /** Starts a send that the provider pays, and stalls its worker before the response is stored. */
    private Paused<ProviderOutcome> sendAndStall(Fence fence) {
        return Paused.at(PausePoint.RESPONSE_RECEIVED, () -> old.send(fence));
    }

    private void assertPaidOnce(Fence fence, String... observations) {
        RefundJobsRecord job = store.rows.job(fence.jobId());
        assertThat(provider.movements(job.getProviderKey())).isEqualTo(1);
        assertThat(provider.requests()).containsOnlyOnce("send " + job.getProviderKey());
        assertThat(job.getState()).isEqualTo(RefundState.SUCCEEDED);
        assertThat(store.rows.payoutCount(fence.jobId())).isEqualTo(1);
        assertThat(store.rows.paymentOf(fence.jobId()).getRefundedMinor()).isEqualTo(1_500);
        assertThat(store.rows.paymentOf(fence.jobId()).getReservedMinor()).isZero();
        assertThat(new ConsistencyCheck(store.transactions).findInconsistencies())
                .isEmpty();
        assertThat(store.rows.observations(fence.jobId())).containsExactly(observations);
    }

    /** Worker A sends and stalls. Worker B takes over and completes the refund. Worker A then wakes up and tries to write. */
    @ParameterizedTest
    @MethodSource("everyDecision")
    void stale_worker_cannot_overwrite_completed_refund(Decision late) {
        Fence lost = store.newClaim();
        try (Paused<ProviderOutcome> stalled = sendAndStall(lost)) {
            Fence newest = store.takeOver(lost);
            assertThat(successor.lookUpAndWrite(newest).result()).isEqualTo(APPLIED);
            RefundJobsRecord closed = store.rows.job(lost.jobId());

            stalled.goOn();
            assertThat(store.write(lost, late)).isEqualTo(WriteResult.SUPERSEDED);
            assertThat(store.rows.job(lost.jobId())).isEqualTo(closed);
        }
        assertPaidOnce(lost, "lookup 2 succeeded", "send 1 succeeded");
    }

    static List<Decision> everyDecision() {
        Explanation why = Explanation.because("a stale worker's decision");
        return List.of(
                new Decision.Complete("pr-of-a-stale-worker"),
                new Decision.Reschedule(NextAction.SEND, Duration.ZERO, why),
                new Decision.Fail("declined"),
                new Decision.ManualReview(ReviewReason.OUTCOME_UNKNOWN, why));
    }

    /** The worker stalls after begin-call but before its HTTP request, and wakes up after another worker has taken over. */
    @Test
    void worker_stalled_before_its_request_sends_nothing() {
        Fence lost = store.newClaim();
        try (Paused<ProviderOutcome> stalled = Paused.at(PausePoint.CALL_BEGUN, () -> old.send(lost))) {
            Fence newest = store.takeOver(lost);
            successor.lookUpAndWrite(newest);
            old.stalls(Duration.ofMinutes(1));
            assertThat(stalled.goOn())
                    .isEqualTo(new ProviderOutcome.NotSent(
                            StopReason.STALLED, "the worker stalled before it could call the provider", null));
        }
        String key = store.rows.job(lost.jobId()).getProviderKey();
        assertThat(provider.requests()).containsExactly("lookup " + key);
        assertThat(provider.movements(key)).isZero();
        assertThat(store.rows.observations(lost.jobId())).containsExactly("lookup 2 not_found");
    }

    /** The lease is not part of the fence, so a slow worker can write until another worker takes over. */
    @Test
    void slow_worker_completes_refund_if_nobody_took_over() {
        Fence slow = store.newClaim();
        try (Paused<ProviderOutcome> stalled = sendAndStall(slow)) {
            store.rows.expireLease(slow.jobId());
            stalled.goOn();
            assertThat(old.write(slow).result()).isEqualTo(APPLIED);
        }
        assertThat(store.claim(slow.jobId()).result()).isEqualTo(CLOSED);
        assertPaidOnce(slow, "send 1 succeeded");
    }

    /** The provider pays, but its response is lost. */
    @Test
    void lost_response_leads_to_lookup_not_resend() {
        Fence first = store.newClaim();
        provider.losesNextResponse();
        assertThat(old.sendAndWrite(first).result()).isEqualTo(APPLIED);
        Fence second = claimNextLookup(first);
        assertThat(successor.lookUpAndWrite(second).result()).isEqualTo(APPLIED);

        String key = store.rows.job(first.jobId()).getProviderKey();
        assertThat(provider.requests()).containsExactly("send " + key, "lookup " + key);
        assertPaidOnce(first, "lookup 2 succeeded");
    }

    /** The workflow gives up on the send, and the response arrives after a lookup has completed the refund. */
    @Test
    void late_response_is_stored_but_does_not_change_a_finished_refund() {
        Fence first = store.newClaim();
        try (Paused<ProviderOutcome> late = sendAndStall(first)) {
            assertThat(successor.write(first).result()).isEqualTo(APPLIED);
            Fence second = claimNextLookup(first);
            successor.lookUpAndWrite(second);
            RefundJobsRecord closed = store.rows.job(first.jobId());

            late.goOn();
            assertThat(store.rows.job(first.jobId())).isEqualTo(closed);
            assertThat(store.rows.unread(first.jobId())).isEmpty();
        }
        assertPaidOnce(first, "lookup 2 succeeded", "send 1 succeeded");
    }

    /** Makes the refund due, and claims it for the lookup that must come next. */
    private Fence claimNextLookup(Fence before) {
        store.rows.makeDue(before.jobId());
        ClaimResult claimed = store.claim(before.jobId());
        assertThat(claimed.refund().nextAction()).isEqualTo(NextAction.RECONCILE);
        return claimed.fence();
    }

    /** MySQL commits the final write, but the response to the COMMIT is lost. */
    @Test
    void lost_commit_acknowledgement_does_not_send_refund_twice() {
        Fence fence = store.newClaim();
        old.send(fence);
        database.loseNextResponseTo("commit");
        assertThatThrownBy(() -> old.write(fence)).isInstanceOf(CommitUnknownException.class);
        RefundJobsRecord closed = store.rows.job(fence.jobId());

        assertThat(old.write(fence).result()).isEqualTo(ALREADY_APPLIED);
        assertThat(store.rows.job(fence.jobId())).isEqualTo(closed);
        assertThat(store.claim(fence.jobId()).result()).isEqualTo(CLOSED);
        assertPaidOnce(fence, "send 1 succeeded");
    }

    /** The response to the claim's COMMIT is lost, so the worker repeats the claim with the same claim ID. */
    @Test
    void claim_can_be_repeated_if_commit_acknowledgement_is_lost() {
        long job = store.accepted();
        UUID claimId = UUID.randomUUID();
        database.loseNextResponseTo("commit");
        assertThatThrownBy(() -> old.claim(store.rows.key(job), claimId)).isInstanceOf(CommitUnknownException.class);
        assertThat(provider.requests()).isEmpty();
        assertThat(store.claim(job).result()).isEqualTo(BUSY);

        Fence fence = old.claim(store.rows.key(job), claimId).fence();
        assertThat(fence.attempt().number()).isEqualTo(1);
        assertThat(store.rows.count(REFUND_ATTEMPTS, job)).isEqualTo(1);
        assertThat(old.sendAndWrite(fence).result()).isEqualTo(APPLIED);
        assertPaidOnce(fence, "send 1 succeeded");
    }

    /** The response to begin-call's COMMIT is lost, so the worker cannot know whether its call was recorded. */
    @Test
    void worker_does_not_send_a_refund_if_unsure_that_the_call_was_recorded() {
        Fence first = store.newClaim();
        database.loseNextResponseTo("commit");
        assertThatThrownBy(() -> old.send(first)).isInstanceOf(CommitUnknownException.class);
        assertThat(old.sendAndWrite(first).result()).isEqualTo(APPLIED);
        assertThat(provider.requests()).isEmpty();
        Fence second = claimNextLookup(first);
        successor.lookUpAndWrite(second);
        String key = store.rows.job(first.jobId()).getProviderKey();
        assertThat(provider.requests()).containsExactly("lookup " + key);
        assertThat(provider.movements(key)).isZero();
        assertThat(store.rows.observations(first.jobId())).containsExactly("lookup 2 not_found");
    }

    /** The response arrives after another worker has taken over. */
    @Test
    void new_worker_completes_the_refund_using_the_response_that_a_stale_worker_received() {
        Fence slow = store.newClaim();
        try (Paused<ProviderOutcome> stalled = sendAndStall(slow)) {
            Fence newest = store.takeOver(slow);
            RefundJobsRecord taken = store.rows.job(slow.jobId());
            stalled.goOn();
            assertThat(store.rows.observations(slow.jobId())).containsExactly("send 1 succeeded");
            assertThat(old.write(slow)).isEqualTo(WriteResult.SUPERSEDED);
            assertThat(store.rows.job(slow.jobId())).isEqualTo(taken);

            // The new worker completes the refund from the old worker's stored response, and makes no call.
            assertThat(successor.lookUpAndWrite(newest).result()).isEqualTo(APPLIED);
        }
        assertThat(store.rows.unread(slow.jobId())).isEmpty();
        assertPaidOnce(slow, "send 1 succeeded");
    }

    /** Temporal repeats the workflow task on another worker, so every step runs again with the same claim ID. */
    @Test
    void repeated_workflow_task_does_not_send_again() {
        Fence first = store.newClaim();
        try (Paused<ProviderOutcome> dead = sendAndStall(first)) {
            Fence same = successor
                    .claim(store.rows.key(first.jobId()), first.claimId())
                    .fence();
            successor.sendAndWrite(same);
            successor.lookUpAndWrite(claimNextLookup(first));
            assertPaidOnce(first, "lookup 2 succeeded");
            dead.goOn();
        }
    }
}
