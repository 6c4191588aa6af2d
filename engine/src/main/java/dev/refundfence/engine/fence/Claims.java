package dev.refundfence.engine.fence;
import dev.refundfence.engine.types.ProviderDirectory;
import java.util.Objects;
import dev.refundfence.engine.books.rules.Backoff;

import dev.refundfence.core.NextAction;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.db.MetricEvent;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.fence.RefundSchedule.Admission;
import dev.refundfence.engine.schema.tables.records.PaymentsRecord;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import dev.refundfence.engine.types.TransitionCause;
import dev.refundfence.provider.StopReason;
import dev.refundfence.refund.Attempt;
import dev.refundfence.refund.ClaimResult;
import dev.refundfence.refund.ClaimResult.Status;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.Permits;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.RefundStatus;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.TransactionResult;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Grants claims. A claim is one worker's exclusive right to make one provider call for a refund and to write the result.
 * {@link #findRejection} lists the checks. {@link RefundSchedule} decides when a rejected refund is tried again.
 *
 * <p>After a {@link CommitUnknownException}, repeat the claim with the same claim ID. Thread-safe.
 */
public final class Claims {
    /**
     * How long a due refund waits for an instance that is configured for its merchant account. After that, an instance with another account
     * at the same provider claims it, so that the refund eventually reaches manual review.
     */
    public static final Duration MAX_WAIT_FOR_ACCOUNT = Duration.ofHours(1);

    private final Transactions transactions;
    private final ProviderDirectory providers;
private final String worker;
private final Duration shortestLease;


    /** What a claim needs from the dispatcher, which admits refunds within their provider's rate limit. Thread-safe. */
    public interface RateLimiter {
        /** Lets every due refund skip the queue. For the demo and tests, which claim refunds without a dispatcher. */
        RateLimiter UNLIMITED = new RateLimiter() {
            @Override
            public boolean isClosed() {
                return false;
            }

            @Override
            public Permits tryToSkipQueue(RefundJobsRecord refund, PaymentsRecord payment) {
                return new Permits(refund.getProvider(), refund.getPermits());
            }

            @Override
            public void returnPermits(Permits permits) {}
        };

        /** Whether this instance is stopping, so that its workers must leave refunds to other instances. */
        boolean isClosed();

        /**
         * Admits a due refund without the dispatcher, if no other work is ahead of it and the rate limit has room. Runs no SQL.
         *
         * @return the permits, which must be returned if the transaction does not commit; null if the refund must queue
         */
        @Nullable
        Permits tryToSkipQueue(RefundJobsRecord refund, PaymentsRecord payment);

        /** Returns the permits of a rejected claim to the rate limit. */
        void returnPermits(Permits permits);
    }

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
            if (claimId.toString().equals(refund.row.getClaimId())) {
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
        Admission admission = RefundSchedule.acknowledgeWakeUp(refund);
        SavedChange change = applyReviewOrHold(refund);

        ClaimResult rejection = findRejection(refund, claimId);
        if (rejection != null) {
            return reject(refund, change, rejection);
        }
        if (tryToTakePermits(refund, admission, limiter)) {
            return TransactionResult.commit(grant(refund, claimId));
        }
        if (admission != Admission.NONE) {
            RefundSchedule.delayAfterUnusedAdmission(refund);
        }
        RefundStatus status = refund.status();
        RefundStatus queued = status.waitingFor(RefundStatus.QUEUE, status.reason());
        return reject(refund, change, rejected(Status.QUEUED, refund, queued));
    }

    /** What {@link #applyReviewOrHold} has written. A change must be committed even if the claim is rejected. */
    private enum SavedChange {
        NONE,
        MOVED_TO_REVIEW,
        HOLD_SET_OR_LIFTED
    }

    private static SavedChange applyReviewOrHold(LockedRefund refund) {
        if (DataLossReview.startInsteadOfSend(refund)) {
            return SavedChange.MOVED_TO_REVIEW;
        }
        return Holds.setOrLift(refund) ? SavedChange.HOLD_SET_OR_LIFTED : SavedChange.NONE;
    }

    private static TransactionResult<ClaimResult> reject(
            LockedRefund refund, SavedChange change, ClaimResult rejection) {
        if (change != SavedChange.NONE) {
            // The acknowledged wake-up was saved together with the change.
            return TransactionResult.commit(rejection);
        }
        boolean wakeUpSaved = RefundSchedule.saveWakeUpIfChanged(refund);
        return wakeUpSaved ? TransactionResult.commit(rejection) : TransactionResult.rollBack(rejection);
    }

    /** Uses the permits of a valid admission, or else asks the rate limiter for free ones. Returns false if the refund must queue. */
    private static boolean tryToTakePermits(LockedRefund refund, Admission admission, RateLimiter limiter) {
        if (limiter.isClosed()) {
            return false;
        }
        if (admission == Admission.VALID) {
            return true;
        }
        Permits permits = limiter.tryToSkipQueue(refund.row, refund.payment.row());
        if (permits == null) {
            return false;
        }
        refund.row.setPermits(permits.count());
        refund.tx.afterRollback(() -> limiter.returnPermits(permits));
        return true;
    }

    /** Returns why the refund cannot be claimed now, apart from the rate limit, or null if it can. The first check that fails decides. */
    private static @Nullable ClaimResult findRejection(LockedRefund refund, UUID claimId) {
        RefundStatus status = refund.status();
        RefundHistory history = refund.history();
        if (history.claims().stream().anyMatch(claim -> claim.claimId().equals(claimId.toString()))) {
            return rejected(Status.SPENT, refund, status);
        }
        if (Waits.holdReason(refund.row) != null) {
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
        return why != null && nextAction(status) == NextAction.SEND ? paused(status, StopReason.PAUSED, why) : null;
    }

    private static RefundStatus paused(RefundStatus status, StopReason cause, String why) {
        return status.waitingFor(cause.word(), "paused: " + why);
    }

    private static ClaimResult rejected(Status result, LockedRefund refund, RefundStatus status) {
        return new ClaimResult(result, status, null, permits(refund));
    }

    private static Permits permits(LockedRefund refund) {
        return new Permits(refund.row.getProvider(), refund.row.getPermits());
    }

    private boolean mustLeaveToConfiguredWorker(LockedRefund refund) {
        Instant due = Jobs.dueAt(refund.row);
        if (due == null || due.isAfter(refund.now())) {
            return false;
        }
        String account = providers.account(refund.row.getProvider());
        return account == null
                || (!account.equals(refund.row.getProviderAccount())
                        && refund.now().isBefore(due.plus(MAX_WAIT_FOR_ACCOUNT)));
    }

    // If the refund is not READY, a worker whose lease has expired may already have sent it. So a takeover always
    // starts with a lookup (RECONCILE), never with a send.
    private static NextAction nextAction(RefundStatus refund) {
        return refund.state() == RefundState.READY ? refund.nextAction() : NextAction.RECONCILE;
    }

    private ClaimResult grant(LockedRefund refund, UUID claimId) {
        RefundJobsRecord row = refund.row;
        Fence expired = refund.currentFence();
        var granted = new Fence(row.getId(), new Attempt(row.getAttempt() + 1), claimId);
        NextAction action = nextAction(refund.status());
        if (action == NextAction.SEND) {
            KeyRenewal.renewIfUsedUp(refund);
        }
        if (expired != null) {
            Waits.setFromLatestStop(refund);
        }
        row.setNextAction(action);
        RefundSchedule.clearWakeUp(refund);
        row.setAttempt(granted.attempt().number());
        row.setClaimId(claimId.toString());
        row.setLeaseUntil(refund.now().plus(lease(row.getProvider())));

        var fenced = new FenceStatements(refund.tx, granted);
        boolean matched = expired == null
                ? Transitions.apply(refund, TransitionCause.CLAIMED, worker, action.word(), fenced::claim)
                : takeOver(refund, expired, granted);
        if (!matched) {
            throw refund.changedUnderLock();
        }
        fenced.openAttempt(action, worker, refund.now());
        return claimed(refund);
    }

    /** The lease is long enough to start and finish this provider's longest call. */
private Duration lease(String provider) {
Duration longestCall = Objects.requireNonNull(providers.contract(provider)).longestCallTimeout();
return Backoff.longer(shortestLease, longestCall.plus(FencedCalls.MAX_DELAY_AFTER_CLAIM));
}

private boolean takeOver(LockedRefund refund, Fence expired, Fence successor) {
        refund.tx.reportAfterCommit(new MetricEvent.ClaimTakenOver());
        var fenced = new FenceStatements(refund.tx, expired);
        return Transitions.apply(
                refund,
                TransitionCause.TAKEN_OVER,
                worker,
                NextAction.RECONCILE.word(),
                changes -> fenced.takeOver(successor, changes)
                        && fenced.closeAttempt(TransitionCause.TAKEN_OVER, refund.now()));
    }

    private static ClaimResult claimed(LockedRefund refund) {
        return new ClaimResult(Status.CLAIMED, refund.status(), refund.currentFence(), permits(refund));
    }
}
