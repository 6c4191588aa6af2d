package dev.refundfence.engine.evidence;

import static dev.refundfence.engine.schema.Tables.PROVIDER_OBSERVATIONS;
import static dev.refundfence.engine.schema.Tables.UNREAD_EVIDENCE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.ExpectedVersion;
import dev.refundfence.engine.Reports;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.books.Origin;
import dev.refundfence.engine.evidence.EvidenceInbox.InboxResult;
import dev.refundfence.engine.refund.RefundHistory;
import dev.refundfence.engine.refund.rules.Observation;
import dev.refundfence.engine.schema.tables.records.ProviderObservationsRecord;
import dev.refundfence.engine.types.Lane;
import dev.refundfence.engine.types.OutcomeKind;
import dev.refundfence.engine.types.ReportSource;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.ProviderEvent.RefundRef;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.Declined;
import dev.refundfence.provider.ProviderOutcome.Mismatch;
import dev.refundfence.provider.ProviderOutcome.Succeeded;
import dev.refundfence.provider.Response;
import dev.refundfence.provider.SendRequest;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.RefundStatus;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Webhooks are stored once, matched to their refund, and evaluated by the next write. */
@Tag("service")
class EvidenceInboxTest {

    private static final Origin UNTRUSTED_WEBHOOKS = Reports.webhooks(StoreFixture.LEDGER, StoreFixture.ACCOUNT, false);
    private static final Origin TRUSTED_WEBHOOKS = Reports.webhooks(StoreFixture.LEDGER, StoreFixture.ACCOUNT, true);

    @AutoClose
    private static final StoreFixture store = StoreFixture.shared();

    @Test
    void untrusted_webhook_is_matched_to_refund_but_stored_as_unverified() {
        Fence fence = store.newStartedSend();
        InboxResult.Matched stored = storeMatched(UNTRUSTED_WEBHOOKS, succeeded("event-" + fence.jobId(), fence));
        assertThat(stored.refund().key()).isEqualTo(store.rows.key(fence.jobId()));
        assertThat(store.rows.dueLane(fence.jobId()))
                .as("the worker that holds the claim will read the webhook")
                .isNull();
        assertThat(store.rows.count(UNREAD_EVIDENCE, fence.jobId())).isEqualTo(1);
        Observation observation = evidence(fence).observations().getFirst();
        assertThat(observation.kind()).isEqualTo(ReportSource.EVENT);
        assertThat(observation.outcome()).isEqualTo(StoreFixture.succeeded(fence));
        assertThat(observation.isProof()).isFalse();
    }

    @Test
    void trusted_webhook_is_stored_as_verified() {
        Fence fence = store.newStartedSend();
        storeMatched(TRUSTED_WEBHOOKS, succeeded("proof-" + fence.jobId(), fence));
        assertThat(evidence(fence).observations().getFirst().isProof()).isTrue();
    }

    @Test
    void webhook_with_different_amount_than_requested_is_stored_as_mismatch() {
        Fence fence = store.newStartedSend();
        SendRequest[] compared = new SendRequest[1];
        storeMatched(UNTRUSTED_WEBHOOKS, event("order-" + fence.jobId(), key(fence), send -> {
            compared[0] = send;
            return new Mismatch("amount_minor 7");
        }));
        assertThat(compared[0].amount().minor()).isEqualTo(1_500);
        assertThat(compared[0].providerPaymentId()).startsWith("debit-pay-");
        assertThat(evidence(fence).observations().getFirst().outcome()).isEqualTo(new Mismatch("amount_minor 7"));
    }

    @Test
    void duplicate_webhook_is_ignored() {
        Fence fence = store.newStartedSend();
        ProviderEvent event = succeeded("twice-" + fence.jobId(), fence);
        storeMatched(UNTRUSTED_WEBHOOKS, event);
        assertThat(events().store(UNTRUSTED_WEBHOOKS, event)).isEqualTo(new InboxResult.Duplicate());
        assertThat(store.rows.count(PROVIDER_OBSERVATIONS, fence.jobId())).isEqualTo(1);
        assertThat(store.rows.count(UNREAD_EVIDENCE, fence.jobId())).isEqualTo(1);
    }

    @Test
    void concurrent_duplicate_webhooks_are_stored_once() {
        Fence fence = store.newStartedSend();
        ProviderEvent event = succeeded("storm-" + fence.jobId(), fence);
        List<CompletableFuture<InboxResult>> all = IntStream.range(0, 8)
                .mapToObj(i -> CompletableFuture.supplyAsync(
                        () -> events().store(UNTRUSTED_WEBHOOKS, event), Thread::startVirtualThread))
                .toList();
        assertThat(all.stream().map(CompletableFuture::join).filter(InboxResult.Matched.class::isInstance))
                .hasSize(1);
        assertThat(store.rows.count(UNREAD_EVIDENCE, fence.jobId())).isEqualTo(1);
    }

    @Test
    void refund_is_looked_up_if_the_response_and_a_webhook_disagree() {
        Fence fence = store.newStartedSend();
        storeMatched(UNTRUSTED_WEBHOOKS, succeeded("early-" + fence.jobId(), fence));
        store.storeResponse(fence, NextAction.SEND, new Declined("card_gone"));
        RefundStatus refund = store.writes.write(fence).refund();
        assertThat(refund.state()).isEqualTo(RefundState.READY);
        assertThat(refund.nextAction()).isEqualTo(NextAction.RECONCILE);
    }

    @Test
    void untrusted_webhook_triggers_a_lookup_but_trusted_webhook_does_not() {
        Fence fence = store.newStartedSend();
        store.moveToReview(fence);

        storeMatched(UNTRUSTED_WEBHOOKS, succeeded("first-" + fence.jobId(), fence));
        assertThat(store.rows.dueLane(fence.jobId())).isEqualTo(Lane.LOOKUP);

        storeMatched(TRUSTED_WEBHOOKS, succeeded("second-" + fence.jobId(), fence));
        assertThat(store.rows.dueLane(fence.jobId())).isEqualTo(Lane.NO_CALL);
    }

    @Test
    void webhook_is_matched_by_provider_refund_id() {
        ExpectedVersion closed = store.closedAsSucceeded();
        ProviderEvent event = new ProviderEvent(
                "id-" + closed.jobId(),
                new RefundRef(null, "pr-" + closed.jobId()),
                send -> new Succeeded("pr-" + closed.jobId()),
                new Response("OK", null, "{}"));
        storeMatched(UNTRUSTED_WEBHOOKS, event);
        assertThat(store.rows.job(closed.jobId()).getDueAt()).isNull();
    }

    @Test
    void webhook_confirming_finished_refund_needs_no_action() {
        ExpectedVersion closed = store.closedAsSucceeded();
        ProviderEvent event = event(
                "same-" + closed.jobId(),
                store.rows.job(closed.jobId()).getProviderKey(),
                send -> new Succeeded("pr-" + closed.jobId()));
        storeMatched(UNTRUSTED_WEBHOOKS, event);
        assertThat(store.rows.job(closed.jobId()).getDueAt()).isNull();
        assertThat(store.rows.count(UNREAD_EVIDENCE, closed.jobId())).isZero();
        assertThat(store.rows.count(PROVIDER_OBSERVATIONS, closed.jobId())).isPositive();
    }

    @Test
    void webhook_for_unknown_refund_is_stored_as_unmatched() {
        String key = "k".repeat(128);
        ProviderEvent event =
                event("stranger-" + UUID.randomUUID(), key, send -> new Succeeded("unused, because no refund matches"));
        ProviderObservationsRecord row =
                row(storeUnmatched(TRUSTED_WEBHOOKS, event).observationId());
        assertThat(row.getJobId()).isNull();
        assertThat(row.getIsProof()).isFalse();
        assertThat(row.getOutcome()).isEqualTo(OutcomeKind.UNKNOWN);
        assertThat(row.getProviderKey()).isEqualTo("k".repeat(64));
        assertThat(row.getPayload()).isEqualTo("{}");
    }

    @Test
    void webhook_from_another_account_is_not_matched() {
        Fence fence = store.newStartedSend();
        Origin other = Reports.webhooks(StoreFixture.LEDGER, "another", true);
        storeUnmatched(other, succeeded("other-" + fence.jobId(), fence));
        assertThat(store.rows.count(UNREAD_EVIDENCE, fence.jobId())).isZero();
    }

    @Test
    void very_long_event_ids_are_deduplicated_correctly() {
        Fence fence = store.newStartedSend();
        String longId = "x".repeat(5_000) + fence.jobId();
        storeMatched(UNTRUSTED_WEBHOOKS, succeeded(longId + "a", fence));
        storeMatched(UNTRUSTED_WEBHOOKS, succeeded(longId + "b", fence));
        assertThat(events().store(UNTRUSTED_WEBHOOKS, succeeded(longId + "a", fence)))
                .isEqualTo(new InboxResult.Duplicate());
        assertThat(store.rows.count(PROVIDER_OBSERVATIONS, fence.jobId())).isEqualTo(2);
    }

    @Test
    void next_worker_sees_webhook_stored_before_takeover() {
        Fence lost = store.newStartedSend();
        storeMatched(UNTRUSTED_WEBHOOKS, succeeded("overtaken-" + lost.jobId(), lost));
        Fence successor = store.takeOver(lost);
        store.begin(successor, NextAction.RECONCILE);
        assertThat(evidence(successor).observations())
                .extracting(Observation::kind)
                .containsExactly(ReportSource.EVENT);
    }

    private static EvidenceInbox events() {
        return store.engine.evidenceInbox;
    }

    private static InboxResult.Matched storeMatched(Origin origin, ProviderEvent event) {
        InboxResult result = events().store(origin, event);
        assertThat(result).isInstanceOf(InboxResult.Matched.class);
        return (InboxResult.Matched) result;
    }

    private static InboxResult.Unmatched storeUnmatched(Origin origin, ProviderEvent event) {
        InboxResult result = events().store(origin, event);
        assertThat(result).isInstanceOf(InboxResult.Unmatched.class);
        return (InboxResult.Unmatched) result;
    }

    private static ProviderEvent succeeded(String id, Fence fence) {
        return event(id, key(fence), send -> StoreFixture.succeeded(fence));
    }

    private static ProviderEvent event(
            String id, String providerKey, Function<SendRequest, ProviderOutcome> outcomeFor) {
        return new ProviderEvent(id, new RefundRef(providerKey, null), outcomeFor, new Response("OK", null, "{}"));
    }

    private static String key(Fence fence) {
        return store.rows.job(fence.jobId()).getProviderKey();
    }

    private static RefundHistory evidence(Fence fence) {
        return store.rows.history(fence.jobId());
    }

    private static ProviderObservationsRecord row(long id) {
        return store.transactions.read(sql -> sql.fetchSingle(PROVIDER_OBSERVATIONS, PROVIDER_OBSERVATIONS.ID.eq(id)));
    }
}
