package dev.refundfence.activity;

import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ProviderResult;
import dev.refundfence.provider.Providers;
import dev.refundfence.refund.BeginAnswer.Begun;
import dev.refundfence.refund.BeginAnswer.CallOrder;
import dev.refundfence.refund.BeginAnswer.Reason;
import dev.refundfence.refund.BeginAnswer.Refused;
import dev.refundfence.refund.CallResult;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.NextAction;
import dev.refundfence.refund.ProviderContract;
import dev.refundfence.refund.ProviderOutcome;
import dev.refundfence.refund.ProviderOutcome.NotSent;
import dev.refundfence.refund.ProviderOutcome.Unknown;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.DatabaseFailedException;
import dev.refundfence.store.database.PausePoint;
import dev.refundfence.store.job.FencedCalls;
import dev.refundfence.store.operations.ProviderControls;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The one call of a claim: begin under the fence, call, store what was heard. No lock and no connection is held while the provider is
 * called. A receipt that cannot be stored stays in this process, which tries until the database is back. Thread-safe.
 */
public final class ProviderCall {
    private static final Logger LOG = LoggerFactory.getLogger(ProviderCall.class);
    private static final Duration BETWEEN_TRIES = Duration.ofMillis(500);

    private final FencedCalls calls;
    private final Providers providers;
    private final ProviderControls switches;
    private final LongSupplier nanoClock;
    private final Map<Fence, Runnable> unstored = new ConcurrentHashMap<>();

    /** {@code nanoClock}: monotonic, as {@link System#nanoTime}. */
    public ProviderCall(FencedCalls calls, Providers providers, ProviderControls switches, LongSupplier nanoClock) {
        this.calls = calls;
        this.providers = providers;
        this.switches = switches;
        this.nanoClock = nanoClock;
    }

    /** What this execution knows of the claim's call; null if the claim has ended. Calls nobody if begin-call throws. */
    @Nullable
    ProviderOutcome make(Fence fence, NextAction kind) {
        long started = nanoClock.getAsLong();
        return switch (calls.begin(fence, kind, this::request)) {
            case Refused refused when refused.reason() == Reason.SUPERSEDED -> null;
            case Refused refused when refused.reason() == Reason.ALREADY_BEGUN -> new Unknown(refused.detail());
            case Refused refused -> new NotSent(refused.detail());
            case Begun(CallOrder order) -> {
                ProviderResult reply = exchange(order, kind, started);
                LOG.info("{} of attempt {} heard {}", kind.word(), fence.attempt(), reply.outcome());
                unstored.put(
                        fence,
                        () -> store(order, new CallResult(order.key(), fence, kind, reply.outcome(), reply.reply())));
                if (!tryToStore(fence)) {
                    Thread.ofVirtual().name("store-receipt").start(() -> keepTrying(fence));
                }
                yield reply.outcome();
            }
        };
    }

    /** Stores this claim's receipt if that is still to be done. Throws while the database is away. */
    void storeResult(Fence fence) {
        Runnable store = unstored.get(fence);
        if (store != null) {
            store.run();
            unstored.remove(fence);
        }
    }

    /** How many receipts wait for the database. They are lost if the process ends now. */
    public int unstoredResults() {
        return unstored.size();
    }

    private @Nullable String request(CallOrder order) {
        ProviderGateway gateway = providers.get(order.provider());
        String stored = order.sentRequest();
        if (stored == null) {
            return gateway.render(order);
        }
        if (gateway.isRequestFor(order, stored)) {
            return stored;
        }
        LOG.error("request_altered: sent_request of refund {} is not its order; nothing is sent", order.key());
        return null;
    }

    private ProviderResult exchange(CallOrder order, NextAction kind, long started) {
        ProviderGateway gateway = providers.get(order.provider());
        PausePoint.CALL_BEGUN.reach();
        // After a stall an old request could overtake a takeover. This narrows that gap; nothing can close it.
        if (nanoClock.getAsLong() - started > ProviderContract.SLACK.toNanos()) {
            return new ProviderResult(new NotSent("stalled_before_call"), null);
        }
        PausePoint.CALL_LEAVING.reach();
        ProviderResult reply = kind == NextAction.SEND ? gateway.send(order) : lookUp(gateway, order);
        PausePoint.REPLY_HEARD.reach();
        calls.made(order, kind, reply.outcome());
        return reply;
    }

    // By the most trusted way that is open. Where there is none, the write judges what the provider has told.
    private static ProviderResult lookUp(ProviderGateway gateway, CallOrder order) {
        return gateway.contract()
                .lookup()
                .way(order.providerRefundId() != null)
                .map(way -> gateway.lookUp(order, way))
                .orElseGet(() -> new ProviderResult(new Unknown("nothing_to_look_up_by"), null));
    }

    private void store(CallOrder order, CallResult receipt) {
        String provider = order.provider();
        if (calls.store(receipt) == FencedCalls.Stored.NO_REFUND) {
            calls.storeOrphan(order, receipt);
        }
        // Else a whole backlog would be refused until its time is over, and end in review.
        if (receipt.outcome() instanceof NotSent notSent
                && notSent.why().equals(NotSent.CREDENTIALS_REFUSED)
                && switches.pauseBecause(NotSent.CREDENTIALS_REFUSED, provider)) {
            LOG.error(
                    "credentials_refused: {} refuses our credentials, so sends to it are paused; mend them, then"
                            + " ./refunds resume {}",
                    provider,
                    provider);
        }
    }

    private boolean tryToStore(Fence fence) {
        try {
            storeResult(fence);
            return true;
        } catch (CommitUnknownException | DatabaseFailedException e) {
            LOG.warn(
                    "what attempt {} of job {} heard is not stored yet: {}",
                    fence.attempt(),
                    fence.jobId(),
                    e.getMessage());
            return false;
        }
    }

    private void keepTrying(Fence fence) {
        do {
            LockSupport.parkNanos(BETWEEN_TRIES.toNanos());
        } while (!tryToStore(fence));
    }
}
