package dev.refundfence.engine.evidence;

import static dev.refundfence.refund.ClaimResult.Status.CLAIMED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.core.NextAction;
import dev.refundfence.engine.Concurrently;
import dev.refundfence.engine.Reports;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.books.Origin;
import dev.refundfence.engine.evidence.EvidenceInbox.InboxResult.Unmatched;
import dev.refundfence.engine.refund.rules.Decision;
import dev.refundfence.engine.refund.rules.Decision.Explanation;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.ProviderEvent.RefundRef;
import dev.refundfence.provider.ProviderOutcome.Succeeded;
import dev.refundfence.provider.Response;
import dev.refundfence.provider.SettlementLine;
import dev.refundfence.refund.Fence;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A webhook can arrive before its refund is known. It is stored, and matched once the key or ID is known. */
@Tag("service")
class OrphanMatcherTest {

    private static final Origin LEDGER = Reports.webhooks(StoreFixture.LEDGER, StoreFixture.ACCOUNT, false);

    private StoreFixture store;
    private OrphanMatcher orphans;

    @BeforeEach
    void migrate() {
        store = StoreFixture.shared();
        orphans = store.engine.orphanMatcher;
    }

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void early_webhook_is_matched_once_refund_id_is_known() {
        Fence fence = store.newStartedSend();
        long observationId = storeUnmatched(LEDGER, null, "pr-" + fence.jobId());
        assertThat(orphans.matchNext(10)).isZero();

        storeProviderRefundId(fence);

        assertThat(orphans.matchNext(10)).isEqualTo(1);
        assertThat(store.rows.unread(fence.jobId())).containsExactly(observationId);
        assertThat(store.claim(fence.jobId()).result()).isEqualTo(CLAIMED);
        assertThat(store.engine.reviews.orphans(0, 10).items()).isEmpty();
        assertThat(store.rows.history(fence.jobId()).observations())
                .singleElement()
                .satisfies(hint -> assertThat(hint.isProof()).isFalse());
    }

    @Test
    void webhook_that_arrived_before_refund_completed_triggers_lookup() {
        Fence fence = store.newClaim();
        store.engine.evidenceInbox.store(LEDGER, ProviderEvent.changed("early", "pr-" + fence.jobId()));
        store.callAndWrite(fence, NextAction.SEND, StoreFixture.succeeded(fence));
        assertThat(orphans.matchNext(10)).isEqualTo(1);
        assertThat(store.rows.outflow("pr-" + fence.jobId()).getNextLookupAt()).isNotNull();
    }

    @Test
    void early_report_that_the_bank_returned_a_refund_triggers_a_lookup() {
        Fence fence = store.newClaim();
        var line = new SettlementLine(
                1, null, "pr-" + fence.jobId(), new Money(1_500, "EUR"), SettlementLine.Status.RETURNED);
        store.engine.evidenceInbox.store(StoreFixture.LEDGER, StoreFixture.ACCOUNT, line);
        store.callAndWrite(fence, NextAction.SEND, StoreFixture.succeeded(fence));
        assertThat(orphans.matchNext(10)).isEqualTo(1);
        assertThat(store.rows.outflow("pr-" + fence.jobId()).getNextLookupAt()).isNotNull();
    }

    @Test
    void concurrent_matchers_match_a_webhook_only_once() {
        Fence fence = store.newStartedSend();
        storeUnmatched(LEDGER, null, "pr-" + fence.jobId());
        storeProviderRefundId(fence);

        List<Object> results = Concurrently.run(Collections.nCopies(8, () -> orphans.matchNext(10)));

        assertThat(results.stream().mapToInt(Integer.class::cast).sum()).isEqualTo(1);
        assertThat(store.rows.unread(fence.jobId())).hasSize(1);
    }

    @Test
    void webhook_with_wrong_account_or_idempotency_key_is_not_matched() {
        Fence fence = store.newStartedSend();
        String id = "pr-" + fence.jobId();
        storeUnmatched(Reports.webhooks(StoreFixture.LEDGER, "another", false), null, id);
        storeUnmatched(LEDGER, "anothers-key", id);
        storeProviderRefundId(fence);

        assertThat(orphans.matchNext(10)).isZero();
        assertThat(store.rows.unread(fence.jobId())).isEmpty();
    }

    @Test
    void new_webhook_is_matched_despite_large_backlog() {
        Fence fence = store.newStartedSend();
        String id = "pr-" + fence.jobId();
        long first = storeUnmatched(LEDGER, null, "pr-nobodys");
        store.rows.execute(
                "INSERT INTO provider_observations (provider, provider_account, dedup_key, kind, provider_refund_id,"
                        + " outcome, is_proof, payload, received_at)"
                        + " WITH RECURSIVE number (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM number WHERE n < 100)"
                        + " SELECT provider, provider_account, UUID(), kind, UUID(), outcome, is_proof, payload, received_at"
                        + " FROM provider_observations, number, number more WHERE id = " + first);
        storeUnmatched(LEDGER, null, id);
        storeProviderRefundId(fence);

        assertThat(orphans.matchNext(10)).isEqualTo(1);
    }

    @Test
    void each_run_matches_at_most_requested_number_of_webhooks() {
        Fence fence = store.newStartedSend();
        String id = "pr-" + fence.jobId();
        storeUnmatched(LEDGER, null, id);
        storeUnmatched(LEDGER, null, id);
        storeProviderRefundId(fence);

        assertThat(orphans.matchNext(1)).isEqualTo(1);
        assertThat(orphans.matchNext(10)).isEqualTo(1);
    }

    private long storeUnmatched(Origin origin, @Nullable String key, String id) {
        ProviderEvent event = new ProviderEvent(
                UUID.randomUUID().toString(),
                new RefundRef(key, id),
                send -> new Succeeded(id),
                new Response("OK", null, "{}"));
        return ((Unmatched) store.engine.evidenceInbox.store(origin, event)).observationId();
    }

    private void storeProviderRefundId(Fence fence) {
        store.write(
                fence,
                new Decision.Reschedule(
                        NextAction.RECONCILE, Duration.ofHours(1), new Explanation("pending", "pr-" + fence.jobId())));
    }
}
