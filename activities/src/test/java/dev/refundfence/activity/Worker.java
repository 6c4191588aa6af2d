package dev.refundfence.activity;

import dev.refundfence.refund.ClaimAnswer;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.NextAction;
import dev.refundfence.refund.ProviderOutcome;
import dev.refundfence.refund.RefundKey;
import dev.refundfence.refund.WriteAnswer;
import dev.refundfence.store.Acceptances;
import dev.refundfence.store.Calls;
import dev.refundfence.store.Cancels;
import dev.refundfence.store.Claims;
import dev.refundfence.store.Lanes;
import dev.refundfence.store.RefundNews;
import dev.refundfence.store.StoreFixture;
import dev.refundfence.store.Switches;
import dev.refundfence.store.Transactions;
import dev.refundfence.store.Writes;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import javax.sql.DataSource;

/** One worker: the real steps of a refund over its own line to the database, and its own clock, which stands still unless it is moved. */
final class Worker {
    final BlockingQueue<RefundNews> news = new LinkedBlockingQueue<>();
    final ProviderCall call;
    final RefundActivitiesImpl activities;
    private final AtomicLong nanos = new AtomicLong();
    private final Claims claims;

    Worker(DataSource database, FakeProvider provider) {
        Transactions transactions = new Transactions(database, news::add);
        Calls calls = new Calls(transactions, StoreFixture::contract, StoreFixture::account, StoreFixture.BEGIN_WITHIN);
        claims = new Claims(transactions, new Claims.Holder("worker-1", Duration.ofSeconds(30)), StoreFixture::account);
        Lanes lanes = new Lanes(transactions, claims, Map.of(StoreFixture.LEDGER, 50.0));
        call = new ProviderCall(calls, provider.alone(), new Switches(transactions), nanos::get);
        OrderSteps orders = new OrderSteps(
                new OrderVerifier(Map.of(), true),
                new Acceptances(transactions, StoreFixture::contract),
                new Cancels(transactions));
        activities = new RefundActivitiesImpl(
                orders, lanes, call, new Writes(transactions, "worker-1", StoreFixture::contract));
    }

    /** Without a budget. */
    ClaimAnswer claim(RefundKey key, UUID claimId) {
        return claims.claim(key, claimId, provider -> true);
    }

    /** Time goes by on this worker. */
    void stalls(Duration time) {
        nanos.addAndGet(time.toNanos());
    }

    ProviderOutcome send(Fence fence) {
        return call.make(fence, NextAction.SEND);
    }

    WriteAnswer write(Fence fence) {
        return activities.write(fence);
    }

    WriteAnswer sendAndWrite(Fence fence) {
        activities.call(fence, NextAction.SEND);
        return write(fence);
    }

    WriteAnswer lookUpAndWrite(Fence fence) {
        activities.call(fence, NextAction.RECONCILE);
        return write(fence);
    }
}
