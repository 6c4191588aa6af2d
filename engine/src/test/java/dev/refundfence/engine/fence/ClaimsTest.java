package dev.refundfence.engine.fence;

import static dev.refundfence.engine.schema.Tables.REFUND_ATTEMPTS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;
import static dev.refundfence.refund.ClaimResult.Result.BUSY;
import static dev.refundfence.refund.ClaimResult.Result.CLAIMED;
import static dev.refundfence.refund.ClaimResult.Result.CLOSED;
import static dev.refundfence.refund.ClaimResult.Result.IN_REVIEW;
import static dev.refundfence.refund.ClaimResult.Result.NOT_DUE;
import static dev.refundfence.refund.ClaimResult.Result.NOT_FOUND;
import static dev.refundfence.refund.ClaimResult.Result.PAUSED;
import static dev.refundfence.refund.ClaimResult.Result.SPENT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.NextAction;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.AnswerWord;
import dev.refundfence.engine.Blocked;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.Together;
import dev.refundfence.engine.types.TransitionCause;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.StopReason;
import dev.refundfence.refund.ClaimResult;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.RefundState;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("service")
class ClaimsTest {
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
    void claim_raises_the_attempt_and_keeps_the_next_action() {
        long job = store.accepted();
        ClaimResult claimed = store.claim(job);
        assertThat(claimed.fence().attempt().number()).isEqualTo(1);
        assertThat(claimed.refund().nextAction()).isEqualTo(NextAction.SEND);
        assertThat(store.rows.job(job).getState()).isEqualTo(RefundState.RUNNING);
        assertThat(store.rows.attempt(claimed.fence()).getKind()).isEqualTo(NextAction.SEND);
        assertThat(store.rows.causes(job)).containsExactly("accepted", "claimed");
    }

    @Test
    void claim_repeated_by_its_id_gets_the_same_answer_and_no_second_attempt() {
        Fence first = store.held();
        assertThat(store.claims
                        .claim(store.rows.key(first.jobId()), first.claimId(), null)
                        .fence())
                .isEqualTo(first);
        assertThat(store.rows.job(first.jobId()).getAttempt()).isEqualTo(1);
    }

    @Test
    void takeover_repeated_by_its_id_is_still_a_lookup() {
        Fence taken = store.takenOver(store.held());
        ClaimResult again = store.claim(taken.jobId(), taken.claimId());
        assertThat(again.fence()).isEqualTo(taken);
        assertThat(again.refund().nextAction()).isEqualTo(NextAction.RECONCILE);
    }

    @Test
    void claim_id_that_had_its_turn_is_spent() {
        Fence lost = store.held();
        store.takenOver(lost);
        assertThat(store.claim(lost.jobId(), lost.claimId()).result()).isEqualTo(SPENT);
    }

    @Test
    void running_refund_is_busy_until_its_lease_is_over() {
        Fence held = store.held();
        ClaimResult busy = store.claim(held.jobId());
        assertThat(busy.result()).isEqualTo(BUSY);
        assertThat(busy.refund().dueIn()).isBetween(Duration.ofSeconds(1), Duration.ofSeconds(30));
    }

    @Test
    void takeover_makes_it_reconcile_whatever_was_next() {
        Fence lost = store.held();
        store.rows.leaseIsOver(lost.jobId());
        ClaimResult taken = store.claim(lost.jobId());
        assertThat(taken.refund().nextAction()).isEqualTo(NextAction.RECONCILE);
        assertThat(taken.fence().attempt().number()).isEqualTo(2);
        assertThat(store.rows.job(lost.jobId()).getNextAction()).isEqualTo(NextAction.RECONCILE);
        assertThat(store.rows.attempt(lost).getEndedAs()).isEqualTo(TransitionCause.TAKEN_OVER);
        assertThat(store.rows.causes(lost.jobId())).containsExactly("accepted", "claimed", "taken_over");
    }

    @Test
    void refund_that_is_not_due_says_how_long_it_waits() {
        long job = store.accepted();
        store.rows.changeTime(job, REFUND_JOBS.NEXT_RUN_AT, "UTC_TIMESTAMP(6) + INTERVAL 1 HOUR");
        ClaimResult notDue = store.claim(job);
        assertThat(notDue.result()).isEqualTo(NOT_DUE);
        assertThat(notDue.refund().dueIn()).isBetween(Duration.ofMinutes(58), Duration.ofHours(1));
    }

    @Test
    void account_of_another_process_is_paused_for_sends_and_lookups() {
        Claims other = new Claims(
                store.transactions,
                new Claims.Holder("worker-2", any -> Duration.ofSeconds(30)),
                provider -> "acct_other");
        Fence lost = store.held();
        store.rows.leaseIsOver(lost.jobId());
        assertPaused(other.claim(store.rows.key(lost.jobId()), UUID.randomUUID(), null), "wrong_account");
        long waiting = store.accepted();
        store.rows.changeTime(waiting, REFUND_JOBS.NEXT_RUN_AT, "UTC_TIMESTAMP(6) - INTERVAL 10 MINUTE");
        assertPaused(other.claim(store.rows.key(waiting), UUID.randomUUID(), null), "wrong_account");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void refund_of_an_account_that_no_process_serves_reaches_review_after_its_time_limit(boolean sent) {
        long job = sent ? unanswered() : store.accepted();
        assertThat(turnAtAnotherAccount(job)).isEqualTo(RefundState.READY);

        store.rows.goesBy(job, "25 HOUR");
        store.rows.execute("UPDATE provider_controls SET changed_at = changed_at - INTERVAL 25 HOUR");

        assertThat(turnAtAnotherAccount(job)).isEqualTo(RefundState.MANUAL_REVIEW);
    }

    private static long unanswered() {
        Fence fence = store.sending();
        store.writes.write(fence);
        return fence.jobId();
    }

    /** Claims a refund that has been due for over an hour, and returns its state after the write. */
    private static RefundState turnAtAnotherAccount(long job) {
        store.rows.changeTime(job, REFUND_JOBS.NEXT_RUN_AT, "UTC_TIMESTAMP(6) - INTERVAL 61 MINUTE");
        var holder = new Claims.Holder("worker-2", any -> Duration.ofSeconds(30));
        ClaimResult claim = new Claims(store.transactions, holder, provider -> "acct_other")
                .claim(store.rows.key(job), UUID.randomUUID(), null);
        var calls = new FencedCalls(
                store.transactions, StoreFixture::contract, provider -> "acct_other", StoreFixture.BEGIN_WITHIN);

        assertThat(calls.begin(claim.fence(), claim.refund().nextAction(), PaymentRead.NOT_READ, 0, send -> "request"))
                .satisfies(AnswerWord.stoppedBy(StopReason.WRONG_ACCOUNT));
        return store.writes.write(claim.fence()).refund().state();
    }

    @Test
    void paused_sends_wait_while_lookups_go_on() {
        long send = store.accepted();
        Fence lost = store.held();
        store.rows.leaseIsOver(lost.jobId());
        store.rows.pauseSends("credentials_rejected");
        try {
            assertPaused(store.claims.claim(store.rows.key(send), UUID.randomUUID(), null), "credentials_rejected");
            assertThat(store.claim(lost.jobId()).result()).isEqualTo(CLAIMED);
        } finally {
            store.rows.resumeSends();
        }
    }

    @Test
    void review_and_closed_refunds_cannot_be_claimed() {
        ClaimResult review = store.claim(store.inReview().jobId());
        assertThat(review.result()).isEqualTo(IN_REVIEW);
        assertThat(review.refund().reason()).isEqualTo("outcome_unknown");
        ClaimResult failed = store.claim(store.closedAsFailed().jobId());
        assertThat(failed.result()).isEqualTo(CLOSED);
        assertThat(failed.refund().state()).isEqualTo(RefundState.FAILED);
    }

    @Test
    void twelve_claims_at_the_same_time_have_one_winner() {
        long job = store.accepted();
        List<ClaimResult> answers = Together.run(IntStream.range(0, 12)
                .mapToObj(i -> Together.call(() -> store.claim(job)))
                .toList());
        assertThat(answers).filteredOn(ClaimResult::result, CLAIMED).hasSize(1);
        assertThat(answers).filteredOn(ClaimResult::result, BUSY).hasSize(11);
        assertThat(store.rows.count(REFUND_ATTEMPTS, job)).isEqualTo(1);
    }

    @Test
    void lease_is_checked_by_a_clock_that_is_read_after_the_lock_was_held() {
        Fence lost = store.held();
        // The lease ends after the claim's statement began to wait: by that statement's own clock it would still be
        // running.
        String endLease = "UPDATE refund_jobs SET lease_until = UTC_TIMESTAMP(6) WHERE id = " + lost.jobId();
        ClaimResult answer = Blocked.whileLocked(store, lost.jobId(), endLease, () -> store.claim(lost.jobId()));
        assertThat(answer.result()).isEqualTo(CLAIMED);
    }

    @Test
    void refund_of_another_database_is_not_found() {
        RefundKey unknown = StoreFixture.request("pay-nowhere", 1).key();
        assertThat(store.claims.claim(unknown, UUID.randomUUID(), null).result())
                .isEqualTo(NOT_FOUND);
    }

    private static void assertPaused(ClaimResult answer, String why) {
        assertThat(answer.result()).isEqualTo(PAUSED);
        assertThat(answer.refund().reason()).isEqualTo("paused: " + why);
    }
}
