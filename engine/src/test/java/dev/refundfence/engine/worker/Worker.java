package dev.refundfence.engine.worker;

import static dev.refundfence.engine.dispatch.RateLimiter.UNLIMITED;

import dev.refundfence.core.NextAction;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.Engine;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.db.MetricEvent;
import dev.refundfence.engine.dispatch.PermitBalances;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.refund.CallReport.Verdict;
import dev.refundfence.refund.ClaimResult;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.WriteResult;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import javax.sql.DataSource;

/** One worker: the real steps with their own database connection, and a clock that moves only when a test moves it. */
public final class Worker {
    final BlockingQueue<MetricEvent> metrics = new LinkedBlockingQueue<>();
    final ProviderCall call;
    public final WorkerSteps steps;
    private final AtomicLong nanos = new AtomicLong();
    public final PermitBalances balances = new PermitBalances();
    public final Engine engine;

    public Worker(DataSource database, ScriptedGateway provider) {
        engine = StoreFixture.builder(database, provider)
                .metrics(metrics::add)
                .nanoClock(nanos::get)
                .permitBalances(balances)
                .build();
        call = engine.providerCall;
        steps = engine.workerSteps;
    }

    /** Claims without a rate limit. */
    public ClaimResult claim(RefundKey key, UUID claimId) {
        return engine.claims.claim(key, claimId, UNLIMITED);
    }

    /** Advances this worker's clock. */
    public void stalls(Duration time) {
        nanos.addAndGet(time.toNanos());
    }

    public ProviderOutcome send(Fence fence) {
        return call.make(fence, NextAction.SEND);
    }

    /** Ends the claim as the workflow does after a call has failed or timed out. */
    public WriteResult write(Fence fence) {
        return write(fence, Verdict.RESCHEDULE);
    }

    private WriteResult write(Fence fence, Verdict first) {
        return ClosingSteps.follow(first, verdict -> steps.write(fence, verdict));
    }

    public WriteResult sendAndWrite(Fence fence) {
        return callAndWrite(fence, NextAction.SEND);
    }

    public WriteResult lookUpAndWrite(Fence fence) {
        return callAndWrite(fence, NextAction.RECONCILE);
    }

    private WriteResult callAndWrite(Fence fence, NextAction kind) {
        Verdict verdict = steps.call(fence, kind).verdict();
        return verdict == Verdict.SUPERSEDED ? WriteResult.SUPERSEDED : write(fence, verdict);
    }
}
