package dev.refundfence.engine.inbox;

import static dev.refundfence.engine.schema.Tables.PROVIDER_OBSERVATIONS;
import static dev.refundfence.engine.schema.Tables.UNREAD_EVIDENCE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.ExpectedVersion;
import dev.refundfence.engine.Reports;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.books.Origin;
import dev.refundfence.engine.fence.RefundHistory;
import dev.refundfence.engine.fence.evidence.Observation;
import dev.refundfence.engine.inbox.EvidenceInbox.InboxResult;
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
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Webhooks are stored once, matched to their refund, and evaluated by the next write. */
@Tag("service")
class EvidenceInboxTest {

    private static final Origin HINTING = Reports.webhooks(StoreFixture.LEDGER, StoreFixture.ACCOUNT, false);
    private static final Origin PROVING = Reports.webhooks(StoreFixture.LEDGER, StoreFixture.ACCOUNT, true);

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
    void event_about_our_key_is_an_unread_hint_about_that_refund() {
        Fence fence = store.sending();
        InboxResult.Matched stored = stored(HINTING, succeeded("event-" + fence.jobId(), fence));
        assertThat(stored.refund().key()).isEqualTo(store.rows.key(fence.jobId()));
        assertThat(store.rows.dueLane(fence.jobId()))
                .as("its holder will read it")
                .isNull();
        assertThat(store.rows.count(UNREAD_EVIDENCE, fence.jobId())).isEqualTo(1);
        Observation told = evidence(fence).observations().getFirst();
        assertThat(told.kind()).isEqualTo(ReportSource.EVENT);
        assertThat(told.outcome()).isEqualTo(StoreFixture.succeeded(fence));
        assertThat(told.isProof()).isFalse();
    }

    @Test
    void event_that_is_proof_by_contract_is_stored_as_proof() {
        Fence fence = store.sending();
        stored(PROVING, succeeded("proof-" + fence.jobId(), fence));
        assertThat(evidence(fence).observations().getFirst().isProof()).isTrue();
    }

    @Test
    void event_is_read_against_what_was_requested() {
        Fence fence = store.sending();
        SendRequest[] asked = new SendRequest[1];
        stored(HINTING, event("order-" + fence.jobId(), key(fence), send -> {
            asked[0] = send;
            return new Mismatch("amount_minor 7");
        }));
        assertThat(asked[0].amount().minor()).isEqualTo(1_500);
        assertThat(asked[0].providerPaymentId()).startsWith("debit-pay-");
        assertThat(evidence(fence).observations().getFirst().outcome()).isEqualTo(new Mismatch("amount_minor 7"));
    }

    @Test
    void same_event_again_is_seen_before_and_nothing_is_done() {
        Fence fence = store.sending();
        ProviderEvent event = succeeded("twice-" + fence.jobId(), fence);
        stored(HINTING, event);
        assertThat(events().store(HINTING, event)).isEqualTo(new InboxResult.Duplicate());
        assertThat(store.rows.count(PROVIDER_OBSERVATIONS, fence.jobId())).isEqualTo(1);
        assertThat(store.rows.count(UNREAD_EVIDENCE, fence.jobId())).isEqualTo(1);
    }

    @Test
    void same_event_many_times_at_once_is_stored_once() {
        Fence fence = store.sending();
        ProviderEvent event = succeeded("storm-" + fence.jobId(), fence);
        List<CompletableFuture<InboxResult>> all = IntStream.range(0, 8)
                .mapToObj(i ->
                        CompletableFuture.supplyAsync(() -> events().store(HINTING, event), Thread::startVirtualThread))
                .toList();
        assertThat(all.stream().map(CompletableFuture::join).filter(InboxResult.Matched.class::isInstance))
                .hasSize(1);
        assertThat(store.rows.count(UNREAD_EVIDENCE, fence.jobId())).isEqualTo(1);
    }

    @Test
    void hint_of_a_success_keeps_a_rejection_from_closing_the_refund_without_a_lookup() {
        Fence fence = store.sending();
        stored(HINTING, succeeded("early-" + fence.jobId(), fence));
        store.answered(fence, NextAction.SEND, new Declined("card_gone"));
        RefundStatus refund = store.writes.write(fence).refund();
        assertThat(refund.state()).isEqualTo(RefundState.READY);
        assertThat(refund.nextAction()).isEqualTo(NextAction.RECONCILE);
    }

    @Test
    void hint_queues_a_refund_in_review_for_a_lookup_and_a_proof_spares_the_call() {
        Fence fence = store.sending();
        store.toReview(fence);

        stored(HINTING, succeeded("first-" + fence.jobId(), fence));
        assertThat(store.rows.dueLane(fence.jobId())).isEqualTo(Lane.LOOKUP);

        stored(PROVING, succeeded("second-" + fence.jobId(), fence));
        assertThat(store.rows.dueLane(fence.jobId())).isEqualTo(Lane.NO_CALL);
    }

    @Test
    void event_about_a_closed_refund_is_kept_and_moves_nothing() {
        ExpectedVersion closed = store.closedAsSucceeded();
        ProviderEvent event = event(
                "late-" + closed.jobId(),
                store.rows.job(closed.jobId()).getProviderKey(),
                send -> new ProviderOutcome.Failed("pr-" + closed.jobId(), "returned"));
        stored(HINTING, event);
        assertThat(store.rows.job(closed.jobId()).getDueAt()).isNull();
        assertThat(store.rows.job(closed.jobId()).getState()).isEqualTo(RefundState.SUCCEEDED);
        assertThat(store.rows.observations(closed.jobId())).containsExactly("event null failed");
        assertThat(store.rows.outflow("pr-" + closed.jobId()).getNextLookupAt()).isNotNull();
    }

    @Test
    void event_that_names_only_the_providers_id_is_matched_by_it() {
        ExpectedVersion closed = store.closedAsSucceeded();
        ProviderEvent event = new ProviderEvent(
                "id-" + closed.jobId(),
                new RefundRef(null, "pr-" + closed.jobId()),
                send -> new Succeeded("pr-" + closed.jobId()),
                new Response("OK", null, "{}"));
        stored(HINTING, event);
        assertThat(store.rows.job(closed.jobId()).getDueAt()).isNull();
    }

    @Test
    void event_that_agrees_with_how_its_refund_is_closed_is_kept_and_not_marked_unread() {
        ExpectedVersion closed = store.closedAsSucceeded();
        ProviderEvent event = event(
                "same-" + closed.jobId(),
                store.rows.job(closed.jobId()).getProviderKey(),
                send -> new Succeeded("pr-" + closed.jobId()));
        stored(HINTING, event);
        assertThat(store.rows.job(closed.jobId()).getDueAt()).isNull();
        assertThat(store.rows.count(UNREAD_EVIDENCE, closed.jobId())).isZero();
        assertThat(store.rows.count(PROVIDER_OBSERVATIONS, closed.jobId())).isPositive();
    }

    @Test
    void event_about_an_unknown_refund_is_kept_unmatched_and_is_never_proof() {
        String key = "k".repeat(128);
        ProviderEvent event = event(
                "stranger-" + UUID.randomUUID(), key, send -> new Succeeded("never asked, for there is no order"));
        ProviderObservationsRecord row = row(unmatched(PROVING, event).observationId());
        assertThat(row.getJobId()).isNull();
        assertThat(row.getIsProof()).isFalse();
        assertThat(row.getOutcome()).isEqualTo(OutcomeKind.UNKNOWN);
        assertThat(row.getProviderKey()).isEqualTo("k".repeat(64));
        assertThat(row.getPayload()).isEqualTo("{}");
    }

    @Test
    void event_of_another_account_is_not_about_our_refund() {
        Fence fence = store.sending();
        Origin other = Reports.webhooks(StoreFixture.LEDGER, "another", true);
        unmatched(other, succeeded("other-" + fence.jobId(), fence));
        assertThat(store.rows.count(UNREAD_EVIDENCE, fence.jobId())).isZero();
    }

    @Test
    void ids_of_any_length_distinguish_events() {
        Fence fence = store.sending();
        String longId = "x".repeat(5_000) + fence.jobId();
        stored(HINTING, succeeded(longId + "a", fence));
        stored(HINTING, succeeded(longId + "b", fence));
        assertThat(events().store(HINTING, succeeded(longId + "a", fence))).isEqualTo(new InboxResult.Duplicate());
        assertThat(store.rows.count(PROVIDER_OBSERVATIONS, fence.jobId())).isEqualTo(2);
    }

    @Test
    void holder_of_the_next_lookup_decides_on_the_event_too() {
        Fence lost = store.sending();
        stored(HINTING, succeeded("overtaken-" + lost.jobId(), lost));
        Fence successor = store.takenOver(lost);
        store.begin(successor, NextAction.RECONCILE);
        assertThat(evidence(successor).observations())
                .extracting(Observation::kind)
                .containsExactly(ReportSource.EVENT);
    }

    private static EvidenceInbox events() {
        return new EvidenceInbox(store.transactions);
    }

    private static InboxResult.Matched stored(Origin teller, ProviderEvent event) {
        InboxResult answer = events().store(teller, event);
        assertThat(answer).isInstanceOf(InboxResult.Matched.class);
        return (InboxResult.Matched) answer;
    }

    private static InboxResult.Unmatched unmatched(Origin teller, ProviderEvent event) {
        InboxResult answer = events().store(teller, event);
        assertThat(answer).isInstanceOf(InboxResult.Unmatched.class);
        return (InboxResult.Unmatched) answer;
    }

    private static ProviderEvent succeeded(String id, Fence fence) {
        return event(id, key(fence), send -> StoreFixture.succeeded(fence));
    }

    private static ProviderEvent event(String id, String providerKey, Function<SendRequest, ProviderOutcome> meaning) {
        return new ProviderEvent(id, new RefundRef(providerKey, null), meaning, new Response("OK", null, "{}"));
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
