package dev.refundfence.engine.fence;

import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.inbox.EvidenceInbox;
import dev.refundfence.engine.intake.Cancellations;
import dev.refundfence.engine.intake.DailyLimits;
import dev.refundfence.engine.review.Resolutions;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.ProviderContract;
import java.time.Duration;
import java.util.Map;

/** The engine's services for one simulated process, with its own database connection. */
final class ScriptSession {
    /** Longer than any script runs, so a lease expires only when the script says so. */
    static final Duration LEASE = Duration.ofMinutes(10);

    final ProviderContract contract;
    final Claims claims;
    final FencedCalls calls;
    final FencedWrites writes;
    final EvidenceInbox events;
    final Resolutions resolutions;
    final Cancellations cancels;

    ScriptSession(Transactions transactions, ProviderContract contract) {
        this.contract = contract;
        Claims.Holder holder = new Claims.Holder("worker-1", any -> LEASE);
        claims = new Claims(transactions, holder, StoreFixture::account);
        calls = new FencedCalls(transactions, provider -> contract, StoreFixture::account, LEASE);
        writes = new FencedWrites(transactions, holder.worker(), provider -> contract);
        events = new EvidenceInbox(transactions);
        resolutions = new Resolutions(
                transactions,
                provider -> contract,
                query -> PaymentRead.NOT_READ,
                StoreFixture.STAFF,
                new DailyLimits(Map.of()));
        cancels = new Cancellations(transactions);
    }
}
