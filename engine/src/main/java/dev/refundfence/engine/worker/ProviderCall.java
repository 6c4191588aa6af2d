package dev.refundfence.engine.worker;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.db.PausePoint;
import dev.refundfence.engine.dispatch.ProviderControls;
import dev.refundfence.engine.dispatch.UnansweredSends;
import dev.refundfence.engine.evidence.CallResults;
import dev.refundfence.engine.evidence.EvidenceInbox;
import dev.refundfence.engine.evidence.StoreOutcome;
import dev.refundfence.engine.refund.rules.CallResult;
import dev.refundfence.engine.types.BeginCallResult;
import dev.refundfence.engine.types.BeginCallResult.Begun;
import dev.refundfence.engine.types.BeginCallResult.Rejected;
import dev.refundfence.provider.PaymentQuery;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ProviderGateway.ProviderResult;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.NotSent;
import dev.refundfence.provider.ProviderOutcome.Unknown;
import dev.refundfence.provider.SendRequest;
import dev.refundfence.provider.StopReason;
import dev.refundfence.refund.Fence;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.DatabaseFailedException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the one provider call that a worker's claim allows. The steps are:
 *
 * <ol>
 *   <li>Before a send, read the payment from the provider, if the provider supports that.
 *   <li>Record the call in a transaction (begin-call). Stop here if a newer claim has replaced this one, or if a send rule forbids the call.
 *   <li>Send or look up the refund. No lock or database connection is held during the call.
 *   <li>Store the result. If the database is unavailable, keep the result in memory and retry until it is stored.
 * </ol>
 *
 * <p>Thread-safe.
 */
public final class ProviderCall {
    private static final Logger LOG = LoggerFactory.getLogger(ProviderCall.class);
    private static final Duration STORE_RETRY_DELAY = Duration.ofMillis(500);

    private final FencedCalls calls;
    private final CallResults results;
    private final Providers providers;
    private final ProviderControls controls;
    private final EvidenceInbox inbox;
    private final PaymentReader reader;
    private final LongSupplier nanoClock;
    private final UnansweredSends unansweredSends;
    private final Map<Fence, Runnable> unstoredResults = new ConcurrentHashMap<>();

    /**
     * @param nanoClock must be monotonic, like {@link System#nanoTime}
     * @param unansweredSends counts the sends that got no response, which can open a provider's circuit breaker
     */
    public ProviderCall(
            FencedCalls calls,
            CallResults results,
            Providers providers,
            ProviderControls controls,
            EvidenceInbox inbox,
            PaymentReader reader,
            LongSupplier nanoClock,
            UnansweredSends unansweredSends) {
        this.unansweredSends = unansweredSends;
        this.calls = calls;
        this.results = results;
        this.providers = providers;
        this.controls = controls;
        this.inbox = inbox;
        this.reader = reader;
        this.nanoClock = nanoClock;
    }

    /**
     * Sends or looks up the refund. Returns null if a newer claim has replaced this one. If begin-call throws, the provider is not called.
     */
    @Nullable
    public ProviderOutcome make(Fence fence, NextAction kind) {
        FencedCalls.PreparedRead prepared = kind == NextAction.SEND ? calls.prepareRead(fence) : null;
        PaymentRead read =
                prepared == null ? PaymentRead.NOT_READ : readPaymentPausingOnBadCredentials(prepared.query());
        long readVersion = prepared == null ? 0 : prepared.readVersion();

        long started = nanoClock.getAsLong();
        BeginCallResult beginResult = calls.begin(fence, kind, read, readVersion, send -> requestBody(send, read));
        return switch (beginResult) {
            case BeginCallResult.Superseded superseded -> null;
            case BeginCallResult.AlreadySent begun -> new Unknown("already_sent");

            case Rejected rejected -> new NotSent(rejected.reason(), rejected.note(), null);
            case Begun(SendRequest send) -> {
                long number = unansweredSends.begin();
                ProviderResult result = callProvider(send, kind, started);
                LOG.info("{} of attempt {} returned {}", kind.word(), fence.attempt(), result.outcome());
                boolean opensBreaker = kind == NextAction.SEND
                        && unansweredSends.completesRun(
                                send.provider(), send.providerPaymentId(), number, result.outcome());
                unstoredResults.put(fence, () -> storeResultAndApplyPauses(send, fence, kind, result, opensBreaker));
                if (!tryToStore(fence)) {
                    Thread.ofVirtual().name("store-call-result").start(() -> retryUntilStored(fence));
                }
                yield result.outcome();
            }
        };
    }

    /** Stores the result of this claim's provider call, unless it is already stored. Throws if the database is unavailable. */
    void storeResult(Fence fence) {
        Runnable store = unstoredResults.get(fence);
        if (store != null) {
            store.run();
            unstoredResults.remove(fence);
        }
    }

    /** How many call results are waiting for the database. They are lost if the process ends now. */
    public int unstoredResultCount() {
        return unstoredResults.size();
    }

    private PaymentRead readPaymentPausingOnBadCredentials(PaymentQuery query) {
        PaymentRead read = reader.readBeforePaying(query);
        if (read instanceof PaymentRead.NoResponse missing) {
            pauseIfCredentialsRejected(query.provider(), missing.notSent());
        }
        return read;
    }

    private @Nullable String requestBody(SendRequest send, PaymentRead read) {
        ProviderGateway gateway = providers.get(send.provider());
        String stored = send.sentRequest();
        if (stored == null) {
            return gateway.render(send, read);
        }
        if (gateway.isRequestFor(send, stored)) {
            return stored;
        }
        LOG.error(
                "request_invalid: the stored request (sent_request) does not match refund {}, so it was not sent",
                send.key());
        return null;
    }

    /** Sends or looks up the refund. {@code started} is the clock's value just before begin-call. */
    private ProviderResult callProvider(SendRequest send, NextAction kind, long started) {
        ProviderGateway gateway = providers.get(send.provider());
        PausePoint.CALL_BEGUN.reach();
        // If this worker has stalled since begin-call, another worker may have taken over, so do not call the provider.
        // A stall just after this check cannot be detected.
        if (nanoClock.getAsLong() - started > ProviderContract.MAX_START_DELAY.toNanos()) {
            return new ProviderResult(
                    new NotSent(StopReason.STALLED, "the worker stalled before it could call the provider", null),
                    null);
        }
        PausePoint.BEFORE_REQUEST.reach();
        ProviderResult result = kind == NextAction.SEND ? gateway.send(send) : lookUp(gateway, send);
        PausePoint.RESPONSE_RECEIVED.reach();
        return result;
    }

    // Uses the provider's most reliable kind of lookup. If it offers none for this refund, the outcome is unknown, and
    // the workflow's next step decides from the responses and webhooks that are already stored.
    private static ProviderResult lookUp(ProviderGateway gateway, SendRequest send) {
        return gateway.contract()
                .lookup()
                .bestWay(send.providerRefundId() != null)
                .map(way -> gateway.lookUp(send, way))
                .orElseGet(() -> new ProviderResult(Unknown.LOOKUP_UNSUPPORTED, null));
    }

    private void storeResultAndApplyPauses(
            SendRequest send, Fence fence, NextAction kind, ProviderResult received, boolean opensBreaker) {
        var result = new CallResult(send.key(), fence, kind, received.outcome(), received.response());
        String provider = send.provider();
        // First store any other refunds of the payment that the response lists. Once the outcome "not found" is stored,
        // our refund may be sent again, and that decision must know whether one of those refunds has paid the customer.
        inbox.storeListedRefunds(
                provider,
                providers.get(provider).account(),
                providers.get(provider).contract(),
                received.reports());
        if (results.store(result) == StoreOutcome.REFUND_LOST) {
            results.storeResponseOfLostRefund(send, result);
        }
        pauseIfCredentialsRejected(provider, result.outcome());
        if (opensBreaker) {
            controls.openBreaker(provider, providers.get(provider).contract());
        }
    }

    // Pauses the provider if it rejects our credentials. Otherwise every waiting refund would be retried until its time
    // limit, and end in manual review.
    private void pauseIfCredentialsRejected(String provider, ProviderOutcome outcome) {
        if (outcome instanceof NotSent notSent
                && notSent.reason() == StopReason.CREDENTIALS_REJECTED
                && controls.pauseAutomatically(notSent.why(), provider)) {
            LOG.error(
                    "credentials_rejected: {} rejected our credentials ({}), so sends to it are paused; fix the "
                            + "credentials, then run the command 'resume {}'",
                    provider,
                    notSent.why(),
                    provider);
        }
    }

    private boolean tryToStore(Fence fence) {
        try {
            storeResult(fence);
            return true;
        } catch (CommitUnknownException | DatabaseFailedException e) {
            LOG.warn(
                    "could not store the provider's result for attempt {} of job {}, and will retry: {}",
                    fence.attempt(),
                    fence.jobId(),
                    e.getMessage());
            return false;
        }
    }

    private void retryUntilStored(Fence fence) {
        do {
            LockSupport.parkNanos(STORE_RETRY_DELAY.toNanos());
        } while (!tryToStore(fence));
    }
}
