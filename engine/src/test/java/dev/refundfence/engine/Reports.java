package dev.refundfence.engine;

import dev.refundfence.core.Money;
import dev.refundfence.engine.books.Origin;
import dev.refundfence.engine.types.ReportSource;
import dev.refundfence.provider.Dispute;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.Response;
import java.util.List;
import java.util.UUID;

/** Stores webhooks that describe a provider's refund. */
public final class Reports {
    private Reports() {}

    /** The origin of an account's webhooks, for a provider whose failures are final. */
    public static Origin webhooks(String provider, String account, boolean areProof) {
        return new Origin(
                provider, account, ReportSource.EVENT, areProof ? Origin.Grade.PROOF : Origin.Grade.HINT, true);
    }

    public static void hint(StoreFixture store, ReportedRefund reported) {
        deliver(store, null, reported, false);
    }

    public static void prove(StoreFixture store, ReportedRefund reported) {
        deliver(store, null, reported, true);
    }

    /** Stores proof that support refunded this amount in the provider's dashboard. Returns that refund's provider refund ID. */
    public static String dashboardRefund(StoreFixture store, String paymentId, long amountMinor) {
        String id = "dashboard-" + UUID.randomUUID();
        var amount = new Money(amountMinor, "EUR");
        prove(store, new ReportedRefund(id, List.of("debit-" + paymentId), amount, ReportedRefund.Status.SUCCEEDED));
        return id;
    }

    /** Reports the status of the payment's one dispute. */
    public static void dispute(StoreFixture store, String paymentId, Dispute.Status status, long amountMinor) {
        var dispute = new Dispute(
                "dp-" + paymentId, List.of("debit-" + paymentId), status, new Money(amountMinor, "EUR"), null);
        store.engine.evidenceInbox.store(webhooks(StoreFixture.LEDGER, StoreFixture.ACCOUNT, false), dispute);
    }

    /** Stores a webhook. {@code providerKey} is our idempotency key, or null if the webhook does not include it. */
    public static void deliver(StoreFixture store, String providerKey, ReportedRefund reported, boolean proof) {
        var event = new ProviderEvent(
                UUID.randomUUID().toString(),
                new ProviderEvent.RefundRef(providerKey, reported.providerRefundId()),
                send -> reported.outcome(),
                new Response(reported.status().word(), reported.amount(), "{}"),
                reported);
        store.engine.evidenceInbox.store(webhooks(StoreFixture.LEDGER, StoreFixture.ACCOUNT, proof), event);
    }
}
