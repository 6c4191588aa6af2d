package dev.refundfence.engine.dispatch;

import dev.refundfence.engine.db.MetricEvent;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.dispatch.Admissions.AdmittedRefund;
import dev.refundfence.engine.dispatch.Admissions.Lookup;
import dev.refundfence.engine.dispatch.Admissions.Work;
import dev.refundfence.engine.dispatch.rules.Slowdown;
import dev.refundfence.engine.dispatch.rules.TokenBucket;
import dev.refundfence.engine.refund.Lanes;
import dev.refundfence.engine.types.Lane;
import dev.refundfence.sql.TransactionResult;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Selects the work that one provider's rate limit has room for now, and admits it. For one call of {@link Admissions#admitDueWork}. */
final class AdmissionRound {

    private static final int MAX_LOOKUPS_IN_FLIGHT = 16;

    // While no work is queued, each instance keeps this many seconds' worth of permits in memory, so that
    // skipping the queue needs no SQL.
    private static final double LOCAL_RESERVE_SECONDS = 0.2;

    /** What all rounds of an instance share. */
    record Services(
            Transactions transactions,
            ProviderControls controls,
            PermitBalances balances,
            Duration admissionTimeout,
            BooleanSupplier databaseAllowsSends) {}

    private final Services services;
    private final ProviderState provider;
    final String name;
    private final SharedRateLimit limit;
    private final @Nullable CircuitBreaker openBreaker;
    private final boolean sendsAllowed;
    private final List<WorkQueue> dueQueues;
    private final Unclaimed unclaimedAtStart;

    AdmissionRound(Tx tx, Services services, ProviderState provider, SharedRateLimit limit, List<WorkQueue> queues) {
        this.services = services;
        this.name = limit.provider();
        this.provider = provider;
        this.limit = limit;
        this.openBreaker = limit.openBreaker();
        this.sendsAllowed = !limit.paused() && services.databaseAllowsSends().getAsBoolean();
        List<WorkQueue> own =
                queues.stream().filter(queue -> queue.provider().equals(name)).toList();
        this.dueQueues = own.stream()
                .filter(queue -> isNotPaused(queue)
                        && !queue.firstDueAt().isAfter(provider.latestAdmissibleDueAt(queue, limit.now())))
                .toList();
        this.unclaimedAtStart = Unclaimed.read(tx, provider, own, limit.now());
    }

    private boolean isNotPaused(WorkQueue queue) {
        if (queue.lane() == Lane.NO_CALL) {
            return true;
        }
        if (queue.isOutflowQueue()) {
            return provider.isOfConfiguredAccount(queue) && System.nanoTime() - provider.lookupsPausedUntilNanos >= 0;
        }
        if (openBreaker != null && CircuitBreaker.stops(queue.lane()) && !openBreaker.isProbeDue(limit.now())) {
            return false;
        }
        return sendsAllowed || !queue.lane().isSendLane();
    }

    boolean hasDueWork() {
        return !dueQueues.isEmpty();
    }

    List<Work> run() {
        if (openBreaker != null) {
            openBreaker.actOnProbe(services.transactions(), provider.contract);
        }
        double heldPermits = services.balances().balanceOf(name);
        double perSecond = lowerRateForRejections();
        double reserve = LOCAL_RESERVE_SECONDS * perSecond;
        provider.skipping.fullReserve = reserve * 3 / 4;
        TokenBucket shared = TokenBucket.restore(perSecond, limit.permitsUsedUntil(), limit.now());
        Selection selection = new Selection(shared.minus(-heldPermits));
        boolean heldPermitsNeedNoChange = dueQueues.isEmpty()
                ? heldPermits >= 0
                        && heldPermits <= 2 * reserve
                        && (heldPermits >= provider.skipping.fullReserve || !shared.allowsAnotherCall())
                : heldPermits == 0;
        // TokenBucket caps the wait for an overdrawn rate limit at about ten seconds. At that cap, run admit to
        // store the capped value: a stored wait of an hour would otherwise be read as ten seconds again and again,
        // and block the provider for the whole hour.
        if (!heldPermitsNeedNoChange || !selection.queuesWithRoom().isEmpty() || shared.isAtDebtCap()) {
            selection = services.transactions().run(tx -> admit(tx, shared, heldPermits, reserve));
        }
        boolean maySkipQueue = sendsAllowed
                && selection.waiting.isEmpty()
                && openBreaker == null
                && selection.unclaimed.hasRoomForAnother(shared);
        boolean singleMayPassBulk = sendsAllowed
                && openBreaker == null
                && shared.allowsAnotherCall()
                && selection.unclaimed.hasRoomFor(Lane.SINGLE, shared)
                && !dueQueues.isEmpty()
                && dueQueues.stream().allMatch(queue -> queue.lane() == Lane.BULK);
        provider.skipping.allowUntilNextRound(
                maySkipQueue ? selection.unclaimed.roomToSkipQueue() : 0, singleMayPassBulk);
        for (Work work : selection.admitted) {
            if (work instanceof Lookup lookUp) {
                provider.subjectsInFlight.add(lookUp.subject());
            }
        }
        return selection.admitted;
    }

    /** Stores the rejections that this instance has had since its last round, and returns the rate in requests a second. */
    private double lowerRateForRejections() {
        double fullRate = Objects.requireNonNullElse(
                limit.perSecond(), provider.contract.httpLimits().requestsPerSecond());
        int rejections = services.balances().takeRejections(name);
        Slowdown slowdown = rejections == 0
                ? Slowdown.restore(limit.slowedUntil(), limit.now())
                : services.controls().slowDown(name, rejections, fullRate);
        return slowdown.rate(fullRate);
    }

    /**
     * Moves the permits that this instance holds or owes into the bucket that all instances share, and admits the work that fits. If no
     * work is left waiting, this instance keeps up to {@code reserve} permits for new refunds.
     */
    private TransactionResult<Selection> admit(Tx tx, TokenBucket shared, double heldPermits, double reserve) {
        Selection selection = new Selection(shared.minus(-heldPermits));
        selection.selectWork(tx);
        if (openBreaker != null
                && selection.probe != null
                && !openBreaker.tryToBeginProbe(tx, selection.probe.jobId(), limit.now())) {
            return TransactionResult.rollBack(new Selection(shared));
        }
        markAdmitted(tx, selection.admitted);
        double kept = selection.waiting.isEmpty() ? Math.clamp(selection.bucket.permits(), 0, reserve) : 0;
        if (!limit.tryToReplace(tx, selection.bucket.minus(kept))) {
            return TransactionResult.rollBack(new Selection(shared));
        }
        tx.afterCommit(() -> services.balances().add(name, kept - heldPermits));
        return TransactionResult.commit(selection);
    }

    private void markAdmitted(Tx tx, List<Work> admitted) {
        Map<Integer, List<Long>> byPermits = new HashMap<>();
        for (Work work : admitted) {
            if (work instanceof AdmittedRefund refund) {
                if (refund.previousAdmissionExpired()) {
                    tx.reportAfterCommit(new MetricEvent.AdmissionExpired());
                }
                byPermits
                        .computeIfAbsent(refund.permits().count(), count -> new ArrayList<>())
                        .add(refund.jobId());
            }
        }
        byPermits.forEach((permits, ids) -> Lanes.admit(tx, ids, permits, services.admissionTimeout()));
    }

    /** The work that a round admits. It is taken from the queues in turn, for as long as the limits leave room. */
    private final class Selection {
        final List<Work> admitted = new ArrayList<>();
        final List<WorkQueue> waiting = new ArrayList<>(dueQueues);
        TokenBucket bucket;
        Unclaimed unclaimed = unclaimedAtStart;
        int lookupsInFlight = provider.subjectsInFlight.size();
        // The one first send that an open breaker lets through.
        @Nullable
        AdmittedRefund probe;

        Selection(TokenBucket bucket) {
            this.bucket = bucket;
        }

        List<WorkQueue> queuesWithRoom() {
            return waiting.stream().filter(this::hasRoom).toList();
        }

        private boolean hasRoom(WorkQueue queue) {
            if (queue.lane() == Lane.NO_CALL) {
                return unclaimed.count() < Unclaimed.MAX_COUNT;
            }
            if (probe != null && CircuitBreaker.stops(queue.lane())) {
                return false;
            }
            // Lookups of payments and outflows run without a workflow, so the limit on refunds that wait for
            // Temporal does not apply.
            return bucket.allowsAnotherCall()
                    && (queue.isOutflowQueue()
                            ? lookupsInFlight < MAX_LOOKUPS_IN_FLIGHT
                            : unclaimed.hasRoomFor(queue.lane(), bucket));
        }

        void selectWork(Tx tx) {
            if (queuesWithRoom().isEmpty()) {
                return;
            }
            var inProgress = new RefundsInProgress(tx, name, provider.account, limit.now());
            Map<WorkQueue, Deque<Work>> pages = new HashMap<>();
            for (List<WorkQueue> queues = queuesWithRoom(); !queues.isEmpty(); queues = queuesWithRoom()) {
                WorkQueue queue = provider.roundRobin.next(queues);
                Deque<Work> page =
                        pages.computeIfAbsent(queue, unread -> new ArrayDeque<>(readDueWork(tx, unread, inProgress)));
                Work work = page.poll();
                if (work instanceof AdmittedRefund refund && !inProgress.tryToAdd(refund)) {
                    // The refund's payment has reached its limit of refunds in progress in this round. The next
                    // page skips that payment.
                    pages.remove(queue);
                    continue;
                }
                if (work != null) {
                    add(queue.lane(), work);
                    if (openBreaker != null && CircuitBreaker.stops(queue.lane())) {
                        probe = (AdmittedRefund) work;
                    }
                }
                if (page.isEmpty()) {
                    waiting.remove(queue);
                }
            }
        }

        private void add(Lane lane, Work work) {
            admitted.add(work);
            bucket = bucket.minus(work.permits().count());
            switch (work) {
                case AdmittedRefund refund -> unclaimed = unclaimed.plus(lane, refund.permits());
                case Lookup lookUp -> lookupsInFlight++;
            }
        }

        /** Reads a page that is larger than this round can admit. If it is used up, the queue has no more work for this round. */
        private List<Work> readDueWork(Tx tx, WorkQueue queue, RefundsInProgress inProgress) {
            double room = queue.lane() == Lane.NO_CALL ? Unclaimed.MAX_COUNT : bucket.permits() + 1;
            int size = (int) Math.min(room, Unclaimed.MAX_COUNT) + 1;
            return queue.isOutflowQueue()
                    ? provider.dueWork.readDueLookups(tx, queue, limit.now(), size)
                    : provider.dueWork.lockDueRefunds(tx, queue, limit.now(), size, inProgress);
        }
    }
}
