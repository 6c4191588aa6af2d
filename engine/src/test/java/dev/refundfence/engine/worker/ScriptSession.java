package dev.refundfence.engine.worker;

import dev.refundfence.engine.Engine;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.evidence.CallResults;
import dev.refundfence.engine.evidence.EvidenceInbox;
import dev.refundfence.engine.intake.Cancellations;
import dev.refundfence.engine.review.Resolutions;
import dev.refundfence.provider.ProviderContract;
import java.time.Duration;
import javax.sql.DataSource;

/** The engine's services for one simulated process, with its own database connection. */
final class ScriptSession {
    /** Longer than any script runs, so a lease expires only when the script says so. */
    static final Duration LEASE = Duration.ofMinutes(10);

    final ProviderContract contract;
    final Claims claims;
    final FencedCalls calls;
    final CallResults callResults;
    final FencedWrites writes;
    final EvidenceInbox events;
    final Resolutions resolutions;
    final Cancellations cancels;

    ScriptSession(DataSource database, ProviderContract contract) {
        this.contract = contract;
        Engine engine = StoreFixture.builder(database, new ScriptedGateway(contract))
                .lease(LEASE)
                .maxDelayAfterClaim(LEASE)
                .build();
        claims = engine.claims;
        calls = engine.fencedCalls;
        callResults = engine.callResults;
        writes = engine.fencedWrites;
        events = engine.evidenceInbox;
        resolutions = engine.resolutions;
        cancels = engine.cancellations;
    }
}
