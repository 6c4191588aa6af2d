package dev.refundfence.activity;

import dev.refundfence.core.NextAction;
import dev.refundfence.core.RefundKey;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.refund.ClaimAnswer;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.WriteAnswer;
import dev.refundfence.store.StoreFixture;
import dev.refundfence.store.database.MetricEvent;
import dev.refundfence.store.database.Transactions;
import dev.refundfence.store.inbox.EvidenceInbox;
import dev.refundfence.store.job.Claims;
import dev.refundfence.store.job.FencedCalls;
import dev.refundfence.store.job.FencedWrites;
import dev.refundfence.store.operations.ProviderControls;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import javax.sql.DataSource;

/** One worker: the real steps with their own database connection, and a clock that moves only when a test moves it. */
final class Worker {
    final BlockingQueue<MetricEvent> news = new LinkedBlockingQueue<>();
    final ProviderCall call;
    final WorkerSteps steps;
    private final AtomicLong nanos = new AtomicLong();
    final Claims claims;

    Worker(DataSource database, ScriptedGateway provider) {
        Transactions transactions = new Transactions(database, news::add);
        FencedCalls calls =
                new FencedCalls(transactions, StoreFixture::contract, StoreFixture::account, StoreFixture.BEGIN_WITHIN);
        claims = new Claims(
                transactions, new Claims.Holder("worker-1", any -> Duration.ofSeconds(30)), StoreFixture::account);

        call = new ProviderCall(
                calls,
                provider.alone(),
                new ProviderControls(transactions),
                new EvidenceInbox(transactions),
                nanos::get);
        steps = new WorkerSteps(call, new FencedWrites(transactions, "worker-1", StoreFixture::contract));
    }

    /** Claims without a rate limit. */
    ClaimAnswer claim(RefundKey key, UUID claimId) {
        return claims.claim(key, claimId, null);
    }

    /** Advances this worker's clock. */
    void stalls(Duration time) {
        nanos.addAndGet(time.toNanos());
    }

    ProviderOutcome send(Fence fence) {
        return call.make(fence, NextAction.SEND);
    }

    WriteAnswer write(Fence fence) {
        return steps.writeDecision(fence);
    }

    WriteAnswer sendAndWrite(Fence fence) {
        steps.call(fence, NextAction.SEND);
        return write(fence);
    }

    WriteAnswer lookUpAndWrite(Fence fence) {
        steps.call(fence, NextAction.RECONCILE);
        return write(fence);
    }
}
