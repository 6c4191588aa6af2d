package dev.refundfence.store;

import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.Reply;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.store.inbox.EvidenceInbox;
import dev.refundfence.store.inbox.EvidenceInbox.EvidenceSource;
import java.util.UUID;

/** Stores webhooks that describe a provider's refund and do not have our key. */
public final class Reports {
    private Reports() {}

    public static void hint(StoreFixture store, ReportedRefund told) {
        deliver(store, told, false);
    }

    public static void prove(StoreFixture store, ReportedRefund told) {
        deliver(store, told, true);
    }

    private static void deliver(StoreFixture store, ReportedRefund told, boolean proof) {
        var event = new ProviderEvent(
                UUID.randomUUID().toString(),
                new ProviderEvent.About(null, told.providerRefundId()),
                order -> told.outcome(),
                new Reply(told.status().word(), told.amount(), "{}"),
                told);
        new EvidenceInbox(store.transactions)
                .store(new EvidenceSource(StoreFixture.LEDGER, StoreFixture.ACCOUNT, proof), event);
    }
}
