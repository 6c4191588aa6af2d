package dev.refundfence.engine.fence;

import dev.refundfence.core.NextAction;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.MetricEvent;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.schema.tables.records.PaymentsRecord;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import dev.refundfence.engine.types.Lane;
import dev.refundfence.engine.types.TransitionCause;
import dev.refundfence.provider.StopReason;
import dev.refundfence.refund.Attempt;
import dev.refundfence.refund.ClaimResult;
import dev.refundfence.refund.ClaimResult.Status;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.Permits;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.RefundStatus;
import dev.refundfence.refund.ValidRefundRequest;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.TransactionResult;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Grants claims. A claim is one worker's exclusive right to make one provider call for a refund and to write the result.
 * {@link #findRejection} lists the checks.
 *
 * <p>After a {@link CommitUnknownException}, repeat the claim with the same claim ID. Thread-safe.
 */
public final class Claims {
    /**
     * How long a due refund waits for an instance that is configured for its merchant account. After that, an instance with another account
     * at the same provider claims it, so that the refund eventually reaches manual review.
     */
    public static final Duration MAX_WAIT_FOR_ACCOUNT = Duration.ofHours(1);

    private static final Duration DELAY_AFTER_UNUSED_ADMISSION = Duration.ofSeconds(1);

    // Just before and after a refund changes, its workflow is probably running a workflow task. If a signal arrives
    // during a run's last task, Temporal fails that task. Its steps, such as the lookup that found the refund, are then
    // missing from the workflow's history. So a refund does not count as idle during this time.
    private static final Duration IDLE_AFTER = Duration.ofSeconds(3);

    private final Transactions transactions;
    private final Holder holder;
    private final Function<String, @Nullable String> accountByProvider;

    /**
     * The process that claims refunds through this object.
     *
     * @param worker the process's name in the refund's history; at most 128 characters
     * @param leases the lease duration for each provider. No other worker can take over during the lease, by the database's clock
     */
    public record Holder(String worker, Function<String, Duration> leases) {}

    /** What a claim needs from the dispatcher, which admits refunds within their provider's rate limit. Thread-safe. */
    public interface RateLimiter {
        /** Whether this instance is stopping, so that its workers must leave refunds to other instances. */
        boolean isClosed();

        /**
         * Admits a due refund without the dispatcher, if no other work is ahead of it and the rate limit has room. Runs no SQL.
         *
         * @return the permits, which must be returned if the transaction does not commit; null if the refund must queue
         */
        @Nullable
        Permits tryToSkipQueue(RefundJobsRecord refund, boolean paymentHasRefunds);

        /** Returns the permits of a rejected claim to the rate limit. */
        void returnPermits(Permits permits);
    }

    /** {@code accountByProvider} returns the merchant account that this process uses at a provider, or null if none is configured. */
    public Claims(Transactions transactions, Holder holder, Function<String, @Nullable String> accountByProvider) {
        this.transactions = transactions;
        this.holder = holder;
        this.accountByProvider = accountByProvider;
    }

    /**
     * Claims the refund if it is due and has a share of the provider's rate limit. That share is either an unexpired admission by the
     * dispatcher, or free permits while no other work is queued. Repeating the call with the same claim ID returns the same fencing token,
     * until that claim ends.
     *
     * @param claimId a random ID, which the workflow generates before it claims
     * @param admissions null to bypass the dispatcher and its rate limit, which only the demo and tests do
     */
    public ClaimResult claim(RefundKey key, UUID claimId, @Nullable RateLimiter admissions) {
        ClaimResult claimResult = transactions.run(sql -> {
            LockedRefund refund = LockedRefund.lock(sql, key);
            if (refund == null) {
                return TransactionResult.rollBack(new ClaimResult(Status.NOT_FOUND, null, null, null));
            }
            if (claimId.toString().equals(refund.row.getClaimId())) {
                return TransactionResult.rollBack(claimed(refund));
            }
            return claim(refund, claimId, admissions);
        });
        transactions.report(new MetricEvent.ClaimRequested(claimResult));
        if (admissions != null && claimResult.fence() == null && claimResult.permits() != null) {
            admissions.returnPermits(claimResult.permits());
        }
        return claimResult;
    }

    private TransactionResult<ClaimResult> claim(LockedRefund refund, UUID claimId, @Nullable RateLimiter admissions) {
        if (mustLeaveToConfiguredWorker(refund)) {
            // This process is not configured for the refund's merchant account. When the admission expires, the
            // dispatcher restarts the workflow, which may then reach a worker that is.
            RefundStatus paused = paused(refund.status(), StopReason.WRONG_ACCOUNT, StopReason.WRONG_ACCOUNT.word());
            return TransactionResult.rollBack(new ClaimResult(Status.PAUSED, paused, null, null));
        }
        boolean wasAdmitted = refund.isAdmitted();
        boolean hasAdmission = wasAdmitted && refund.row.getWakeAt().isAfter(refund.now());
        refund.acknowledgeWakeUp();
        boolean changed = DataLossReview.startInsteadOfSend(refund) || Holds.setOrLift(refund);
        ClaimResult rejection = findRejection(refund, claimId);
        if (rejection == null) {
            if (admissions == null
                    || (!admissions.isClosed() && (hasAdmission || tryToSkipQueue(refund, admissions)))) {
                return TransactionResult.commit(grant(refund, claimId));
            }
            RefundStatus status = refund.status();
            rejection = rejected(Status.QUEUED, refund, status.waitingFor(RefundStatus.QUEUE, status.reason()));
        }
        if (wasAdmitted && rejection.result() == Status.QUEUED) {
            // The admission has expired, or this instance is stopping. Without a delay, the dispatcher would keep
            // handing the refund to this same worker.
            refund.row.setWakeAt(refund.now().plus(DELAY_AFTER_UNUSED_ADMISSION));
        }
        return changed || refund.saveWakeUpIfChanged()
                ? TransactionResult.commit(rejection)
                : TransactionResult.rollBack(rejection);
    }

    private static boolean tryToSkipQueue(LockedRefund refund, RateLimiter admissions) {
        PaymentsRecord payment = refund.payment.row();
        if (payment.getReservedMinor() > refund.row.getAmountMinor()) {
            // The payment has another open refund. Only the dispatcher can limit how many of a payment's refunds run
            // concurrently.
            return false;
        }
        Permits permits =
                admissions.tryToSkipQueue(refund.row, payment.getRefundedMinor() + payment.getExternalMinor() > 0);
        if (permits == null) {
            return false;
        }
        refund.row.setPermits(permits.count());
        Transactions.afterRollback(refund.sql, () -> admissions.returnPermits(permits));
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
    private static @Nullable RefundStatus findPause(RefundHistory history, RefundStatus status) {
        String why = history.pauseReason();
        return why != null && nextAction(status) == NextAction.SEND ? paused(status, StopReason.PAUSED, why) : null;
    }

    private static RefundStatus paused(RefundStatus status, StopReason cause, String why) {
        return status.waitingFor(cause.word(), "paused: " + why);
    }

    /**
     * Returns the status of a refund that no worker can claim now. Takes no lock, so use the result only for display.
     *
     * <p>Returns null if the refund does not exist, if a worker has claimed it or is about to, or if it has only just changed or become
     * due.
     */
    public @Nullable RefundStatus statusIfIdle(RefundKey key) {
        return transactions.read(sql -> {
            RefundJobsRecord row = Jobs.find(sql, key);
            if (row == null || row.getState() == RefundState.RUNNING || row.getLane() == Lane.ADMITTED) {
                return null;
            }
            Instant now = DatabaseClock.read(sql);
            Instant due = Jobs.dueAt(row);
            if (row.getUpdatedAt().plus(IDLE_AFTER).isAfter(now)
                    || (due != null && Duration.between(due, now).abs().compareTo(IDLE_AFTER) < 0)) {
                return null;
            }
            RefundStatus status = Jobs.status(row, now);
            return Duration.ZERO.equals(status.dueIn())
                    ? Objects.requireNonNullElse(
                            findPause(RefundHistory.read(sql, row), status),
                            status.waitingFor(RefundStatus.QUEUE, status.reason()))
                    : status;
        });
    }

    /** Returns the refund's request without its reason and metadata; empty if the refund is finished or unknown. Takes no lock. */
    public Optional<ValidRefundRequest> findOpen(RefundKey key) {
        return transactions.read(sql -> Optional.ofNullable(Jobs.find(sql, key))
                .filter(row -> !row.getState().isClosed())
                .map(Jobs::workflowRequest));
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
        String account = accountByProvider.apply(refund.row.getProvider());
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
        row.setWakeAt(null);
        row.setAttempt(granted.attempt().number());
        row.setClaimId(claimId.toString());
        row.setLeaseUntil(refund.now().plus(holder.leases().apply(row.getProvider())));

        var fenced = new FenceStatements(refund.sql, granted);
        boolean matched = expired == null
                ? Transitions.apply(refund, TransitionCause.CLAIMED, holder.worker(), action.word(), fenced::claim)
                : takeOver(refund, expired, granted);
        if (!matched) {
            throw refund.changedUnderLock();
        }
        fenced.openAttempt(action, holder.worker(), refund.now());
        return claimed(refund);
    }

    private boolean takeOver(LockedRefund refund, Fence expired, Fence successor) {
        Transactions.reportAfterCommit(refund.sql, new MetricEvent.ClaimTakenOver());
        var fenced = new FenceStatements(refund.sql, expired);
        return Transitions.apply(
                refund,
                TransitionCause.TAKEN_OVER,
                holder.worker(),
                NextAction.RECONCILE.word(),
                changes -> fenced.takeOver(successor, changes)
                        && fenced.closeAttempt(TransitionCause.TAKEN_OVER, refund.now()));
    }

    private static ClaimResult claimed(LockedRefund refund) {
        return new ClaimResult(Status.CLAIMED, refund.status(), refund.currentFence(), permits(refund));
    }
}
