package dev.refundfence.engine.fence;

import static dev.refundfence.core.NextAction.RECONCILE;
import static dev.refundfence.core.NextAction.SEND;
import static dev.refundfence.engine.schema.Tables.PROVIDER_OBSERVATIONS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.NextAction;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.Rows;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.fence.evidence.Observation;
import dev.refundfence.engine.fence.rules.CallResult;
import dev.refundfence.engine.fence.rules.RefundFacts;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import dev.refundfence.engine.types.OutcomeKind;
import dev.refundfence.engine.types.ReportSource;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.ProviderOutcome.NotFound;
import dev.refundfence.provider.ProviderOutcome.NotSent;
import dev.refundfence.provider.ProviderOutcome.Pending;
import dev.refundfence.provider.Response;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.RefundState;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** How a call result is stored. */
@Tag("service")
class CallResultTest {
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
    void call_result_is_stored_once_as_a_proof_and_in_the_claims_record() {
        Fence fence = store.sending();
        assertThat(store.answered(fence, SEND, StoreFixture.succeeded(fence)))
                .isEqualTo(FencedCalls.StoreOutcome.IN_TIME);
        assertThat(store.answered(fence, SEND, StoreFixture.succeeded(fence)))
                .isEqualTo(FencedCalls.StoreOutcome.DUPLICATE);
        store.takenOver(fence);
        assertThat(store.rows.attempt(fence).getOutcome())
                .as("once the claim has ended")
                .isEqualTo(OutcomeKind.SUCCEEDED);
        var row = store.transactions.read(
                sql -> sql.fetchSingle(PROVIDER_OBSERVATIONS, PROVIDER_OBSERVATIONS.JOB_ID.eq(fence.jobId())));
        assertThat(row.getIsProof()).isTrue();
        assertThat(row.getProviderKey()).isEqualTo(store.rows.job(fence.jobId()).getProviderKey());
        assertThat(row.getPayload()).isEqualTo("{\"ok\":true}");
    }

    @Test
    void call_result_of_a_holder_that_died_before_its_write_is_evaluated_by_its_successor() {
        Fence dead = store.sending();
        store.answered(dead, SEND, StoreFixture.succeeded(dead));
        assertThat(store.conclude(store.takenOver(dead), RECONCILE, new NotFound("by key"))
                        .refund()
                        .state())
                .isEqualTo(RefundState.SUCCEEDED);
    }

    @Test
    void late_call_result_is_kept_unread_and_moves_nothing() {
        Fence zombie = store.sending();
        store.takenOver(zombie);
        RefundJobsRecord before = store.rows.job(zombie.jobId());
        assertThat(store.answered(zombie, SEND, StoreFixture.succeeded(zombie)))
                .isEqualTo(FencedCalls.StoreOutcome.LATE);
        assertThat(store.rows.job(zombie.jobId())).isEqualTo(before);
        assertThat(store.rows.unread(zombie.jobId())).hasSize(1);
    }

    @Test
    void call_result_whose_row_number_means_another_refund_after_a_restore_goes_by_its_key() {
        Fence other = store.sending();
        long restored = store.accepted();
        assertThat(store.calls.store(success(store.rows.key(restored), Rows.foreign(other))))
                .isEqualTo(FencedCalls.StoreOutcome.LATE);
        assertThat(store.rows.observations(other.jobId())).isEmpty();
        assertThat(store.rows.attempt(other).getOutcome()).isNull();
        assertThat(store.rows.job(restored).getNextAction()).isEqualTo(NextAction.RECONCILE);
        assertThat(store.writes.write(store.claimed(restored)).refund().state()).isEqualTo(RefundState.SUCCEEDED);
    }

    @Test
    void call_result_of_a_refund_that_the_database_has_lost_is_given_to_no_other() {
        Fence other = store.sending();
        RefundKey lost = StoreFixture.request("pay-lost", 1).key();
        assertThat(store.calls.store(success(lost, Rows.foreign(other))))
                .isEqualTo(FencedCalls.StoreOutcome.REFUND_LOST);
        assertThat(store.rows.observations(other.jobId())).isEmpty();
    }

    @Test
    void call_results_of_two_claims_with_the_same_attempt_are_both_kept() {
        Fence fence = store.sending();
        store.answered(Rows.foreign(fence), SEND, new NotSent("rate_limited"));
        assertThat(store.rows.attempt(fence).getOutcome()).isNull();
        assertThat(store.answered(fence, SEND, StoreFixture.succeeded(fence)))
                .isEqualTo(FencedCalls.StoreOutcome.IN_TIME);
    }

    @Test
    void history_holds_all_claims_all_evidence_and_what_is_unread() {
        Fence fence = store.takenOver(store.sending());
        store.begin(fence, RECONCILE);
        store.answered(fence, RECONCILE, new Pending("pr-1", "in_transit"));
        long hint = store.evidenceArrived(fence.jobId(), ProviderEvent.CHANGED, false);

        RefundHistory history = store.rows.history(fence.jobId());
        RefundFacts facts = history.facts();
        assertThat(facts.action()).isEqualTo(RECONCILE);
        assertThat(facts.calls())
                .extracting(RefundFacts.Call::isSendThatMayHaveArrived)
                .containsExactly(true, false);
        assertThat(facts.firstSentAt()).isEqualTo(facts.calls().getFirst().calledAt());
        assertThat(history.outcomeOfNewestClaim()).isEqualTo(new Pending("pr-1", "in_transit"));
        assertThat(history.observations())
                .extracting(Observation::kind)
                .containsExactlyInAnyOrder(ReportSource.LOOKUP, ReportSource.EVENT);
        assertThat(history.unread()).containsOnlyKeys(history.observation(hint));
    }

    private static CallResult success(RefundKey key, Fence fence) {
        return new CallResult(key, fence, SEND, StoreFixture.succeeded(fence), new Response("200", null, "{}"));
    }
}
