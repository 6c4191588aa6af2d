package dev.refundfence.engine.worker;

import dev.refundfence.core.NextAction;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.books.rules.Backoff;
import dev.refundfence.engine.db.MetricEvent;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.dispatch.Admissions;
import dev.refundfence.engine.dispatch.RateLimiter;
import dev.refundfence.engine.refund.DataLossReview;
import dev.refundfence.engine.refund.Holds;
import dev.refundfence.engine.refund.LockedRefund;
import dev.refundfence.engine.refund.RefundHistory;
import dev.refundfence.engine.refund.WokenRefund;
import dev.refundfence.engine.types.ProviderDirectory;
import dev.refundfence.provider.StopReason;
import dev.refundfence.refund.ClaimResult;
import dev.refundfence.refund.ClaimResult.Status;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.Permits;
import dev.refundfence.refund.RefundStatus;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.TransactionResult;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Grants claims. A claim is one worker's exclusive right to make one provider call for a refund and to write the result.
 * {@link #findRejection} lists the checks. {@code Schedule} explains when a rejected refund is tried again.
 *
 * <p>After a {@link CommitUnknownException}, repeat the claim with the same claim ID. Thread-safe.
 */
public final class Claims {

    private final Transactions transactions;
    private final ProviderDirectory providers;
    private final String worker;
    private final Duration shortestLease;

    /**
     * @param worker this process's name in the refund's history; at most 128 characters
     * @param shortestLease how long no other worker can take over, by the database's clock. A slow provider gets a longer lease
     */
    public Claims(Transactions transactions, ProviderDirectory providers, String worker, Duration shortestLease) {
        this.transactions = transactions;
        this.providers = providers;
        this.worker = worker;
        this.shortestLease = shortestLease;
    }

    /**
     * Claims the refund if it is due and has a share of the provider's rate limit. That share is either an unexpired admission by the
     * dispatcher, or free permits while no other work is queued. Repeating the call with the same claim ID returns the same fencing token,
     * until that claim ends.
     *
     * @param claimId a random ID, which the workflow generates before it claims
     */
    public ClaimResult claim(RefundKey key, UUID claimId, RateLimiter limiter) {
        ClaimResult claimResult = transactions.run(tx -> {
            LockedRefund refund = LockedRefund.lock(tx, key);
            if (refund == null) {
                return TransactionResult.rollBack(new ClaimResult(Status.NOT_FOUND, null, null, null));
            }
            Fence current = refund.currentFence();
            if (current != null && current.claimId().equals(claimId)) {
                return TransactionResult.rollBack(claimed(refund));
            }
            return claim(refund, claimId, limiter);
        });
        transactions.report(new MetricEvent.ClaimRequested(claimResult));
        if (claimResult.fence() == null && claimResult.permits() != null) {
            limiter.returnPermits(claimResult.permits());
        }
        return claimResult;
    }

    private TransactionResult<ClaimResult> claim(LockedRefund refund, UUID claimId, RateLimiter limiter) {
        if (mustLeaveToConfiguredWorker(refund)) {
            // This process is not configured for the refund's merchant account. When the admission expires, the
            // dispatcher restarts the workflow, which may then reach a worker that is.
            RefundStatus paused = paused(refund.status(), StopReason.WRONG_ACCOUNT, StopReason.WRONG_ACCOUNT.word());
            return TransactionResult.rollBack(new ClaimResult(Status.PAUSED, paused, null, null));
        }
        var woken = new WokenRefund(refund);

        // 1. Refresh the hold, and check that the refund is due.
        boolean hasChanged = DataLossReview.startInsteadOfSend(refund) || Holds.setOrLift(refund);
        ClaimResult rejection = findRejection(refund, claimId);
        if (rejection != null) {
            return reject(woken, hasChanged, rejection);
        }

        // 2. Obtain a share of the provider's rate limit.
        Permits permits = obtainPermits(woken, limiter);
        if (permits == null) {
            woken.delayIfAdmissionIsUnused();
            RefundStatus status = refund.status();
            return reject(
                    woken,
                    hasChanged,
                    rejected(Status.QUEUED, refund, status.waitingFor(RefundStatus.QUEUE, status.reason())));
        }

        // 3. Grant the claim.
        woken.grant(claimId, worker, lease(refund.row().provider()), permits);
        return TransactionResult.commit(claimed(refund));
    }

    /** A new hold or review is committed although the claim is rejected. It has saved the wake-up too. */
    private static TransactionResult<ClaimResult> reject(WokenRefund woken, boolean hasChanged, ClaimResult rejection) {
        return hasChanged || woken.saveWakeUpIfChanged()
                ? TransactionResult.commit(rejection)
                : TransactionResult.rollBack(rejection);
    }

    /** Uses the permits of a valid admission, or else asks the rate limiter for free ones. Returns null if the refund must queue. */
    private static @Nullable Permits obtainPermits(WokenRefund woken, RateLimiter limiter) {
        LockedRefund refund = woken.refund;
        if (limiter.isClosed()) {
            return null;
        }
        if (woken.admission == WokenRefund.Admission.VALID) {
            return permits(refund);
        }
        Permits permits = limiter.tryToSkipQueue(refund.row(), refund.payment.row());
        if (permits != null) {
            refund.tx.afterRollback(() -> limiter.returnPermits(permits));
        }
        return permits;
    }

    /** Returns why the refund cannot be claimed now, apart from the rate limit, or null if it can. The first check that fails decides. */
    private static @Nullable ClaimResult findRejection(LockedRefund refund, UUID claimId) {
        RefundStatus status = refund.status();
        RefundHistory history = refund.history();
        if (history.claims().stream().anyMatch(claim -> claim.claimId().equals(claimId.toString()))) {
            return rejected(Status.SPENT, refund, status);
        }
        if (refund.row().holdReason() != null) {
            return rejected(Status.HELD, refund, status);
        }
        if (status.dueIn() == null) {
            return rejected(status.state().isClosed() ? Status.CLOSED : Status.IN_REVIEW, refund, status);
        }
        // A running refund becomes due, and can be taken over, when its lease expires.
        if (status.dueIn().isPositive()) {
            return rejected(refund.currentFence() == null ? Status.NOT_DUE : Status.BUSY, refund, status);
        }
        RefundStatus paused = findPause(history, status);
        return paused == null ? null : rejected(Status.PAUSED, refund, paused);
    }

    /** Returns the "paused" status for a refund that is due to be sent while its provider is paused; otherwise null. */
    static @Nullable RefundStatus findPause(RefundHistory history, RefundStatus status) {
        String why = history.pauseReason();
        return why != null && history.row().nextCall() == NextAction.SEND
                ? paused(status, StopReason.PAUSED, why)
                : null;
    }

    private static RefundStatus paused(RefundStatus status, StopReason cause, String why) {
        return status.waitingFor(cause.word(), "paused: " + why);
    }

    private static ClaimResult rejected(Status result, LockedRefund refund, RefundStatus status) {
        return new ClaimResult(result, status, null, permits(refund));
    }

    private static Permits permits(LockedRefund refund) {
        return new Permits(refund.row().provider(), refund.row().permits());
    }

    private boolean mustLeaveToConfiguredWorker(LockedRefund refund) {
        Instant due = refund.row().claimableAt();
        if (due == null || due.isAfter(refund.now())) {
            return false;
        }
        String account = providers.account(refund.row().provider());
        return account == null
                || (!account.equals(refund.row().providerAccount())
                        && refund.now().isBefore(due.plus(Admissions.MAX_WAIT_FOR_ACCOUNT)));
    }

    /** The lease is long enough to start and finish this provider's longest call. */
    private Duration lease(String provider) {
        Duration longestCall =
                Objects.requireNonNull(providers.contract(provider)).longestCallTimeout();
        return Backoff.longer(shortestLease, longestCall.plus(FencedCalls.MAX_DELAY_AFTER_CLAIM));
    }

    private static ClaimResult claimed(LockedRefund refund) {
        return new ClaimResult(Status.CLAIMED, refund.status(), refund.currentFence(), permits(refund));
    }
}
