package dev.refundfence.engine.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.engine.Reports;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.books.Origin;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.engine.evidence.EvidenceInbox.InboxResult;
import dev.refundfence.engine.evidence.WebhookInbox.ParsedWebhook;
import dev.refundfence.engine.review.Orphans.Orphan;
import dev.refundfence.engine.review.Reviews;
import dev.refundfence.provider.Dispute;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.Response;
import dev.refundfence.provider.WebhookMessage;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("service")
class DisputesAndOrphansTest {
    private static final Origin LEDGER = Reports.webhooks(StoreFixture.LEDGER, StoreFixture.ACCOUNT, false);

    @AutoClose
    private static final StoreFixture store = StoreFixture.shared();

    private final EvidenceInbox events = store.engine.evidenceInbox;
    private final Reviews reviews = store.engine.reviews;

    @ParameterizedTest
    @CsvSource({
        "register open-a, true",
        "open-a register, true",
        "register open-a won-a, false",
        "register won-a open-a, false",
        "open-a won-a register, false",
        "register open-a open-b won-a, true",
        "register won-a caller open-a won-a, true"
    })
    void payment_is_disputed_until_every_dispute_is_won(String steps, boolean disputed) {
        String id = UUID.randomUUID().toString();
        for (String step : steps.split(" ", -1)) {
            switch (step) {
                case "register" ->
                    store.paymentIntake.register(new Payment(
                            StoreFixture.SHOP,
                            id,
                            new Payment.ProviderRef(LEDGER.provider(), LEDGER.account(), id),
                            new Money(100, "EUR")));
                case "caller" -> store.disputes.setDisputed(StoreFixture.SHOP, id, true);
                default ->
                    events.store(
                            LEDGER,
                            new Dispute(
                                    step.substring(step.length() - 1),
                                    List.of("another-id", id),
                                    step.startsWith("won") ? Dispute.Status.WON : Dispute.Status.OPEN,
                                    null,
                                    null));
            }
        }
        assertThat(store.payments.find(StoreFixture.SHOP, id).orElseThrow().disputed())
                .isEqualTo(disputed);
    }

    @Test
    void unmatched_webhook_is_listed_for_operators_until_it_is_resolved() {
        long dismissed = orphan("re_hand", "pending");
        long unreadable = orphan(null, "unreadable_event");
        long open = orphan("re_open", "succeeded");
        orphan("re_void", "pending");

        assertThat(reviews.dismissOrphans(List.of(dismissed, unreadable, Long.MAX_VALUE), "ann", "ticket 7"))
                .isEqualTo(2);
        assertThat(reviews.dismissOrphans(List.of(dismissed), "ann", "ticket 7"))
                .isZero();
        orphan("re_hand", "succeeded");
        orphan("re_void", "failed");

        assertThat(reviews.orphans(0, 10).items()).extracting(Orphan::id).containsExactly(open);
        assertThat(store.engine.backlogCounts.alerts().orphans()).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({
        "other_account, own, true, ''",
        "other_account, forged, false, other_account",
        "own, own, true, ''",
        "own, forged, false, unknown_payment"
    })
    void misrouted_webhook_is_applied_only_if_its_signature_is_valid(
            String atFirst, String atSecond, boolean disputed, String listedAs) {
        String id = UUID.randomUUID().toString();
        Origin second = Reports.webhooks("second", "uk", false);
        store.paymentIntake.register(
                new Payment(StoreFixture.SHOP, id, new Payment.ProviderRef("second", "uk", id), new Money(100, "EUR")));
        var event = new WebhookMessage.Disputed(new Dispute(id, List.of(id), Dispute.Status.OPEN, null, null));

        store.engine.webhookInbox.store(
                new ParsedWebhook(LEDGER, atFirst.equals("own") ? event : event.ofOtherAccount("uk")),
                List.of(new ParsedWebhook(
                        second, atSecond.equals("own") ? event : new WebhookMessage.Forged("wrong key"))));

        List<Orphan> listed = reviews.recentOrphans(10).stream()
                .filter(orphan -> id.equals(orphan.providerRefundId()))
                .toList();
        // The other tests expect no orphans.
        listed.forEach(orphan -> reviews.dismissOrphans(List.of(orphan.id()), "ann", "test"));
        assertThat(String.join(",", listed.stream().map(Orphan::statusWord).toList()))
                .isEqualTo(listedAs);
        assertThat(store.payments.find(StoreFixture.SHOP, id).orElseThrow().disputed())
                .isEqualTo(disputed);
    }

    @ParameterizedTest
    @CsvSource({"false", "true"})
    void chargeback_is_shown_to_operators_even_if_they_dismissed_the_dispute_webhook(boolean isOfOtherAccount) {
        String payment = UUID.randomUUID().toString();
        for (Dispute.Status status : List.of(Dispute.Status.OPEN, Dispute.Status.LOST)) {
            var event = new WebhookMessage.Disputed(new Dispute(payment, List.of(payment), status, null, null));
            store.engine.webhookInbox.store(
                    new ParsedWebhook(LEDGER, isOfOtherAccount ? event.ofOtherAccount("uk") : event), List.of());

            List<Long> listed = reviews.recentOrphans(10).stream()
                    .filter(orphan -> payment.equals(orphan.providerRefundId()))
                    .map(Orphan::id)
                    .toList();
            assertThat(listed).as("after the event %s", status).hasSize(1);
            reviews.dismissOrphans(listed, "ann", "not our payment");
        }
    }

    private long orphan(String refund, String status) {
        ProviderEvent event = new ProviderEvent(
                refund + status,
                new ProviderEvent.RefundRef(null, refund),
                send -> new ProviderOutcome.Unknown(status),
                new Response(status, null, "{}"));
        return ((InboxResult.Unmatched) events.store(LEDGER, event)).observationId();
    }
}
