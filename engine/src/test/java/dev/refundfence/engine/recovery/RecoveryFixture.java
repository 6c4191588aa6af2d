package dev.refundfence.engine.recovery;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.dispatch.ProviderControls;
import dev.refundfence.engine.dispatch.ProviderControls.ProviderControl.AuditInfo;
import dev.refundfence.engine.review.ReviewFixture;
import dev.refundfence.engine.worker.ScriptedGateway;
import dev.refundfence.engine.worker.Worker;
import dev.refundfence.refund.ClaimResult;
import dev.refundfence.refund.RefundState;

/** A store, and a worker whose provider pays every send, so that a second send is visible. */
final class RecoveryFixture implements AutoCloseable {
    static final AuditInfo ANN = new AuditInfo("ann", "ticket 7");

    final StoreFixture store = StoreFixture.shared();
    final Recovery recovery = store.engine.recovery;
    final ReviewFixture desk = new ReviewFixture(store);
    final ProviderControls controls = store.engine.providerControls;
    final ScriptedGateway provider = new ScriptedGateway();
    private final Worker worker = new Worker(store.pool, provider);

    /** Makes the refund's calls, without waiting for their due times, until it no longer can be claimed. */
    void work(long job) {
        for (int step = 0; step < 5; step++) {
            if (store.rows.job(job).getNextRunAt() != null) {
                store.rows.advanceTime(job, "1 MINUTE");
            }
            ClaimResult claim = store.claim(job);
            if (claim.fence() == null) {
                return;
            }
            if (claim.refund().nextAction() == NextAction.SEND) {
                worker.sendAndWrite(claim.fence());
            } else {
                worker.lookUpAndWrite(claim.fence());
            }
        }
        throw new AssertionError("refund " + job + " can still be claimed after five calls");
    }

    /** How often the provider has paid the refund. */
    long payouts(long job) {
        return provider.movements(store.rows.job(job).getProviderKey());
    }

    RefundState state(long job) {
        return store.rows.job(job).getState();
    }

    @Override
    public void close() {
        store.close();
    }
}
