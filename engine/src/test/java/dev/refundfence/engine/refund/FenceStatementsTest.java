package dev.refundfence.engine.refund;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.refund.rules.Decision;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import dev.refundfence.engine.types.BeginCallResult;
import dev.refundfence.engine.types.TransitionCause;
import dev.refundfence.provider.StopReason;
import dev.refundfence.refund.Attempt;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.RefundState;
import dev.refundfence.services.DatabaseServer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests each condition of the fence's statements separately. In each test, only that one condition distinguishes the stale fence from the
 * current one.
 */
@Tag("service")
class FenceStatementsTest {
    private static final Instant NOW = Instant.parse("2027-01-01T10:00:00Z");

    static StoreFixture store;

    enum Statement {
        LOCK,
        TAKE_OVER,
        UPDATE_DURING_CLAIM,
        END_CLAIM,
        BEGIN_CALL,
        STOP_CALL,
        CLOSE_ATTEMPT;

        /** Runs the statement, and rolls it back. */
        boolean matches(Fence fence) {
            return isMatched(fence, fenced -> {
                switch (this) {
                    case LOCK -> fenced.lock();
                    case TAKE_OVER -> fenced.takeOver(newFence(fence.jobId(), 9), newLease());
                    case UPDATE_DURING_CLAIM -> fenced.updateDuringClaim(newLease());
                    case END_CLAIM -> fenced.endClaim(RefundState.READY, new RefundJobsRecord());
                    case BEGIN_CALL -> fenced.beginCall(NOW);
                    case STOP_CALL -> fenced.stopCall(StopReason.PAUSED, "paused", Duration.ZERO);
                    case CLOSE_ATTEMPT -> fenced.closeAttempt(TransitionCause.RESCHEDULED, NOW);
                }
            });
        }
    }

    @BeforeAll
    static void migrate() {
        store = StoreFixture.on(DatabaseServer.shared());
        // This CHECK ties the state to the claim id, and would hide a missing condition on the state.
        store.asOwner("ALTER TABLE refund_jobs DROP CONSTRAINT ck_refund_jobs_claim");
    }

    @AfterAll
    static void close() {
        store.close();
    }

    @ParameterizedTest
    @EnumSource
    void current_worker_can_update_refund_after_its_lease_expires(Statement statement) {
        Fence fence = store.newClaim();
        store.rows.expireLease(fence.jobId());

        assertThat(statement.matches(fence)).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void fence_with_wrong_refund_id_matches_no_row(Statement statement) {
        Fence fence = store.newClaim();

        assertThat(statement.matches(new Fence(store.newClaim().jobId(), fence.attempt(), fence.claimId())))
                .isFalse();
    }

    @ParameterizedTest
    @EnumSource
    void fence_with_outdated_attempt_number_matches_no_row(Statement statement) {
        Fence late = store.newClaim();
        Fence current = store.takeOver(late);

        assertThat(statement.matches(new Fence(late.jobId(), late.attempt(), current.claimId())))
                .isFalse();
    }

    @ParameterizedTest
    @EnumSource
    void fence_with_wrong_claim_id_matches_no_row(Statement statement) {
        assertThat(statement.matches(newFence(store.newClaim().jobId(), 1))).isFalse();
    }

    @ParameterizedTest
    @EnumSource(names = {"LOCK", "TAKE_OVER", "UPDATE_DURING_CLAIM", "END_CLAIM"})
    void fence_matches_only_a_running_refund(Statement statement) {
        Fence fence = store.newClaim();
        store.rows.execute("UPDATE refund_jobs SET state = 'ready' WHERE id = " + fence.jobId());

        assertThat(statement.matches(fence)).isFalse();
    }

    @ParameterizedTest
    @EnumSource
    void old_fence_matches_no_row_after_takeover(Statement statement) {
        Fence late = store.newClaim();
        store.takeOver(late);

        assertThat(statement.matches(late)).isFalse();
    }

    @ParameterizedTest
    @EnumSource(names = {"BEGIN_CALL", "STOP_CALL"})
    void provider_call_can_start_only_once(Statement statement) {
        assertThat(statement.matches(store.newStartedSend())).isFalse();
    }

    @Test
    void claim_updates_only_the_requested_refund() {
        store.accepted();

        assertThat(claims(store.accepted(), 1)).isTrue();
    }

    @Test
    void running_refund_cannot_be_claimed() {
        assertThat(claims(store.newClaim().jobId(), 2)).isFalse();
    }

    @Test
    void claim_never_reuses_an_attempt_number() {
        Fence first = store.newClaim();
        store.write(
                first, new Decision.Reschedule(NextAction.SEND, Duration.ZERO, Decision.Explanation.because("later")));

        assertThat(List.of(claims(first.jobId(), 1), claims(first.jobId(), 2))).containsExactly(false, true);
    }

    @Test
    void worker_cannot_send_refund_after_its_attempt_has_ended() {
        Fence fence = store.newClaim();
        store.transactions.write(tx -> {
            new FenceStatements(tx, fence).closeAttempt(TransitionCause.TAKEN_OVER, NOW);
            return true;
        });

        assertThat(store.begin(fence, NextAction.SEND)).isInstanceOf(BeginCallResult.Superseded.class);
        assertThat(store.rows.job(fence.jobId()).getFirstSentAt()).isNull();
    }

    private static boolean claims(long jobId, long attempt) {
        return isMatched(newFence(jobId, attempt), fenced -> fenced.claim(newLease()));
    }

    private static boolean isMatched(Fence fence, Consumer<FenceStatements> statement) {
        try {
            return store.transactions.read(tx -> {
                statement.accept(new FenceStatements(tx, fence));
                return true;
            });
        } catch (StaleFenceException noRow) {
            return false;
        }
    }

    private static Fence newFence(long jobId, long attempt) {
        return new Fence(jobId, new Attempt(attempt), UUID.randomUUID());
    }

    private static RefundJobsRecord newLease() {
        var changes = new RefundJobsRecord();
        changes.setLeaseUntil(NOW);
        return changes;
    }
}
