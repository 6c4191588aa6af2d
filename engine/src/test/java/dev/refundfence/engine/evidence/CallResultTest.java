package dev.refundfence.engine.evidence;

import static dev.refundfence.core.NextAction.RECONCILE;
import static dev.refundfence.core.NextAction.SEND;
import static dev.refundfence.engine.schema.Tables.PROVIDER_OBSERVATIONS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.NextAction;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.Rows;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.refund.RefundHistory;
import dev.refundfence.engine.refund.rules.CallResult;
import dev.refundfence.engine.refund.rules.Observation;
import dev.refundfence.engine.refund.rules.RefundFacts;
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
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** How the result of a provider call is stored. */
@Tag("service")
class CallResultTest {
    @AutoClose
    private static final StoreFixture store = StoreFixture.shared();

    @Test
    void duplicate_provider_response_is_stored_only_once() {
        Fence fence = store.newStartedSend();
        assertThat(store.storeResponse(fence, SEND, StoreFixture.succeeded(fence)))
                .isEqualTo(StoreOutcome.IN_TIME);
        assertThat(store.storeResponse(fence, SEND, StoreFixture.succeeded(fence)))
                .isEqualTo(StoreOutcome.DUPLICATE);
        store.takeOver(fence);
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
    void next_worker_uses_provider_response_that_crashed_worker_stored() {
        Fence crashed = store.newStartedSend();
        store.storeResponse(crashed, SEND, StoreFixture.succeeded(crashed));
        assertThat(store.callAndWrite(store.takeOver(crashed), RECONCILE, new NotFound("by key"))
                        .refund()
                        .state())
                .isEqualTo(RefundState.SUCCEEDED);
    }

    @Test
    void late_response_is_stored_without_changing_the_refund() {
        Fence stale = store.newStartedSend();
        store.takeOver(stale);
        RefundJobsRecord before = store.rows.job(stale.jobId());
        assertThat(store.storeResponse(stale, SEND, StoreFixture.succeeded(stale)))
                .isEqualTo(StoreOutcome.LATE);
        assertThat(store.rows.job(stale.jobId())).isEqualTo(before);
        assertThat(store.rows.unread(stale.jobId())).hasSize(1);
    }

    @Test
    void response_is_matched_to_the_right_refund_after_a_database_restore() {
        Fence other = store.newStartedSend();
        long restored = store.accepted();
        assertThat(store.engine.callResults.store(success(store.rows.key(restored), Rows.withUnknownClaimId(other))))
                .isEqualTo(StoreOutcome.LATE);
        assertThat(store.rows.observations(other.jobId())).isEmpty();
        assertThat(store.rows.attempt(other).getOutcome()).isNull();
        assertThat(store.rows.job(restored).getNextAction()).isEqualTo(NextAction.RECONCILE);
        assertThat(store.writes.write(store.claimed(restored)).refund().state()).isEqualTo(RefundState.SUCCEEDED);
    }

    @Test
    void response_for_a_refund_missing_from_the_database_is_not_applied_to_another_refund() {
        Fence other = store.newStartedSend();
        RefundKey lost = StoreFixture.request("pay-lost", 1).key();
        assertThat(store.engine.callResults.store(success(lost, Rows.withUnknownClaimId(other))))
                .isEqualTo(StoreOutcome.REFUND_LOST);
        assertThat(store.rows.observations(other.jobId())).isEmpty();
    }

    @Test
    void response_with_wrong_claim_id_does_not_block_storing_real_response() {
        Fence fence = store.newStartedSend();
        store.storeResponse(Rows.withUnknownClaimId(fence), SEND, new NotSent("rate_limited"));
        assertThat(store.rows.attempt(fence).getOutcome()).isNull();
        assertThat(store.storeResponse(fence, SEND, StoreFixture.succeeded(fence)))
                .isEqualTo(StoreOutcome.IN_TIME);
    }

    @Test
    void refund_history_includes_every_send_lookup_and_webhook() {
        Fence fence = store.takeOver(store.newStartedSend());
        store.begin(fence, RECONCILE);
        store.storeResponse(fence, RECONCILE, new Pending("pr-1", "in_transit"));
        long hint = store.storeWebhook(fence.jobId(), ProviderEvent.CHANGED, false);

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
