package dev.refundfence.engine.worker;

import static dev.refundfence.engine.dispatch.RateLimiter.UNLIMITED;
import static dev.refundfence.engine.schema.Tables.REFUND_ATTEMPTS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;
import static dev.refundfence.refund.ClaimResult.Status.BUSY;
import static dev.refundfence.refund.ClaimResult.Status.CLAIMED;
import static dev.refundfence.refund.ClaimResult.Status.CLOSED;
import static dev.refundfence.refund.ClaimResult.Status.IN_REVIEW;
import static dev.refundfence.refund.ClaimResult.Status.NOT_DUE;
import static dev.refundfence.refund.ClaimResult.Status.NOT_FOUND;
import static dev.refundfence.refund.ClaimResult.Status.PAUSED;
import static dev.refundfence.refund.ClaimResult.Status.SPENT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.NextAction;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.Blocked;
import dev.refundfence.engine.Concurrently;
import dev.refundfence.engine.Engine;
import dev.refundfence.engine.ResultCode;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.types.TransitionCause;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.StopReason;
import dev.refundfence.provider.ledger.LedgerContract;
import dev.refundfence.refund.ClaimResult;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.RefundState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("service")
class ClaimsTest {
    @AutoClose
    private static final StoreFixture store = StoreFixture.shared();

    @Test
    void first_claim_starts_attempt_one_and_tells_worker_to_send() {
        long job = store.accepted();
        ClaimResult claimed = store.claim(job);
        assertThat(claimed.fence().attempt().number()).isEqualTo(1);
        assertThat(claimed.refund().nextAction()).isEqualTo(NextAction.SEND);
        assertThat(store.rows.job(job).getState()).isEqualTo(RefundState.RUNNING);
        assertThat(store.rows.attempt(claimed.fence()).getKind()).isEqualTo(NextAction.SEND);
        assertThat(store.rows.causes(job)).containsExactly("accepted", "claimed");
    }

    @Test
    void repeating_claim_returns_same_attempt_number() {
        Fence first = store.newClaim();
        assertThat(store.claims
                        .claim(store.rows.key(first.jobId()), first.claimId(), UNLIMITED)
                        .fence())
                .isEqualTo(first);
        assertThat(store.rows.job(first.jobId()).getAttempt()).isEqualTo(1);
    }

    @Test
    void retried_takeover_request_tells_the_worker_to_look_up_the_refund() {
        Fence taken = store.takeOver(store.newClaim());
        ClaimResult again = store.claim(taken.jobId(), taken.claimId());
        assertThat(again.fence()).isEqualTo(taken);
        assertThat(again.refund().nextAction()).isEqualTo(NextAction.RECONCILE);
    }

    @Test
    void claim_id_cannot_be_reused_after_takeover() {
        Fence lost = store.newClaim();
        store.takeOver(lost);
        assertThat(store.claim(lost.jobId(), lost.claimId()).result()).isEqualTo(SPENT);
    }

    @Test
    void running_refund_cannot_be_claimed_during_its_lease() {
        Fence held = store.newClaim();
        ClaimResult busy = store.claim(held.jobId());
        assertThat(busy.result()).isEqualTo(BUSY);
        assertThat(busy.refund().dueIn()).isBetween(Duration.ofSeconds(1), Duration.ofSeconds(30));
    }

    @Test
    void worker_taking_over_refund_always_checks_with_provider_first() {
        Fence lost = store.newClaim();
        store.rows.expireLease(lost.jobId());
        ClaimResult taken = store.claim(lost.jobId());
        assertThat(taken.refund().nextAction()).isEqualTo(NextAction.RECONCILE);
        assertThat(taken.fence().attempt().number()).isEqualTo(2);
        assertThat(store.rows.job(lost.jobId()).getNextAction()).isEqualTo(NextAction.RECONCILE);
        assertThat(store.rows.attempt(lost).getEndedAs()).isEqualTo(TransitionCause.TAKEN_OVER);
        assertThat(store.rows.causes(lost.jobId())).containsExactly("accepted", "claimed", "taken_over");
    }

    @Test
    void claiming_a_refund_too_early_returns_the_time_left_to_wait() {
        long job = store.accepted();
        store.rows.changeTime(job, REFUND_JOBS.NEXT_RUN_AT, "UTC_TIMESTAMP(6) + INTERVAL 1 HOUR");
        ClaimResult notDue = store.claim(job);
        assertThat(notDue.result()).isEqualTo(NOT_DUE);
        assertThat(notDue.refund().dueIn()).isBetween(Duration.ofMinutes(58), Duration.ofHours(1));
    }

    @Test
    void worker_with_different_provider_account_cannot_claim_refund() {
        Claims other = workerForAnotherAccount().claims;
        Fence lost = store.newClaim();
        store.rows.expireLease(lost.jobId());
        assertPaused(other.claim(store.rows.key(lost.jobId()), UUID.randomUUID(), UNLIMITED), "wrong_account");
        long waiting = store.accepted();
        store.rows.changeTime(waiting, REFUND_JOBS.NEXT_RUN_AT, "UTC_TIMESTAMP(6) - INTERVAL 10 MINUTE");
        assertPaused(other.claim(store.rows.key(waiting), UUID.randomUUID(), UNLIMITED), "wrong_account");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void refund_needs_review_after_a_day_if_provider_account_is_unconfigured(boolean sent) {
        long job = sent ? sendWithoutResponse() : store.accepted();
        assertThat(runWorkerForAnotherAccount(job)).isEqualTo(RefundState.READY);

        store.rows.advanceTime(job, "25 HOUR");
        store.rows.execute("UPDATE provider_controls SET changed_at = changed_at - INTERVAL 25 HOUR");

        assertThat(runWorkerForAnotherAccount(job)).isEqualTo(RefundState.MANUAL_REVIEW);
    }

    private static long sendWithoutResponse() {
        Fence fence = store.newStartedSend();
        store.writes.write(fence);
        return fence.jobId();
    }

    /** Has a worker for another account claim a refund that has been due for over an hour. Returns the refund's state after the write. */
    private static RefundState runWorkerForAnotherAccount(long job) {
        store.rows.changeTime(job, REFUND_JOBS.NEXT_RUN_AT, "UTC_TIMESTAMP(6) - INTERVAL 61 MINUTE");
        Engine other = workerForAnotherAccount();
        ClaimResult claim = other.claims.claim(store.rows.key(job), UUID.randomUUID(), UNLIMITED);
        assertThat(other.fencedCalls.begin(
                        claim.fence(), claim.refund().nextAction(), PaymentRead.NOT_READ, 0, send -> "request"))
                .satisfies(ResultCode.stoppedBy(StopReason.WRONG_ACCOUNT));
        return store.writes.write(claim.fence()).refund().state();
    }

    private static Engine workerForAnotherAccount() {
        return store.engine(
                new ScriptedGateway(StoreFixture.CONTRACT, "acct_other"), settings -> settings.workerName("worker-2"));
    }

    @ParameterizedTest
    @CsvSource({"3, PT30S", "30, PT98S"})
    void worker_may_hold_a_refund_longer_if_the_provider_timeout_is_raised(int readSeconds, Duration lease) {
        var limits = new ProviderContract.HttpLimits(Duration.ofSeconds(3), Duration.ofSeconds(readSeconds), 50);
        long job = store.accepted();

        store.engine(LedgerContract.DEFAULT.with(limits))
                .claims
                .claim(store.rows.key(job), UUID.randomUUID(), UNLIMITED);

        Instant claimedAt = store.transactions.read(
                tx -> tx.fetchValue(REFUND_ATTEMPTS.CLAIMED_AT, REFUND_ATTEMPTS.JOB_ID.eq(job)));
        assertThat(store.rows.job(job).getLeaseUntil()).isEqualTo(claimedAt.plus(lease));
    }

    @Test
    void pausing_provider_blocks_sending_refunds_but_not_looking_them_up() {
        long send = store.accepted();
        Fence lost = store.newClaim();
        store.rows.expireLease(lost.jobId());
        store.rows.pauseSends("credentials_rejected");
        try {
            assertPaused(
                    store.claims.claim(store.rows.key(send), UUID.randomUUID(), UNLIMITED), "credentials_rejected");
            assertThat(store.claim(lost.jobId()).result()).isEqualTo(CLAIMED);
        } finally {
            store.rows.resumeSends();
        }
    }

    @Test
    void finished_or_in_review_refund_cannot_be_claimed() {
        ClaimResult review = store.claim(store.inReview().jobId());
        assertThat(review.result()).isEqualTo(IN_REVIEW);
        assertThat(review.refund().reason()).isEqualTo("outcome_unknown");
        ClaimResult failed = store.claim(store.closedAsFailed().jobId());
        assertThat(failed.result()).isEqualTo(CLOSED);
        assertThat(failed.refund().state()).isEqualTo(RefundState.FAILED);
    }

    @Test
    void concurrent_claims_have_one_winner() {
        long job = store.accepted();
        List<ClaimResult> results = Concurrently.run(IntStream.range(0, 12)
                .mapToObj(i -> Concurrently.call(() -> store.claim(job)))
                .toList());
        assertThat(results).filteredOn(ClaimResult::result, CLAIMED).hasSize(1);
        assertThat(results).filteredOn(ClaimResult::result, BUSY).hasSize(11);
        assertThat(store.rows.count(REFUND_ATTEMPTS, job)).isEqualTo(1);
    }

    @Test
    void lease_expiry_is_checked_after_taking_the_lock() {
        Fence lost = store.newClaim();
        // The lease expires after the claim's statement has started to wait for the lock. By that statement's own
        // clock, the lease would still be valid.
        String endLease = "UPDATE refund_jobs SET lease_until = UTC_TIMESTAMP(6) WHERE id = " + lost.jobId();
        ClaimResult result = Blocked.whileLocked(store, lost.jobId(), endLease, () -> store.claim(lost.jobId()));
        assertThat(result.result()).isEqualTo(CLAIMED);
    }

    @Test
    void claim_of_unknown_refund_returns_not_found() {
        RefundKey unknown = StoreFixture.request("pay-nowhere", 1).key();
        assertThat(store.claims.claim(unknown, UUID.randomUUID(), UNLIMITED).result())
                .isEqualTo(NOT_FOUND);
    }

    private static void assertPaused(ClaimResult result, String why) {
        assertThat(result.result()).isEqualTo(PAUSED);
        assertThat(result.refund().reason()).isEqualTo("paused: " + why);
    }
}
