package dev.refundfence.engine.dispatch;

import static dev.refundfence.engine.schema.Tables.OUTFLOWS;
import static dev.refundfence.engine.schema.Tables.PAYMENTS;
import static dev.refundfence.engine.schema.Tables.PROVIDER_CONTROLS;
import static dev.refundfence.engine.schema.Tables.PROVIDER_RATE_LIMITS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.MetricEvent;
import dev.refundfence.engine.db.RecoveryMode;
import dev.refundfence.engine.db.RollingScan;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.dispatch.rules.Slowdown;
import dev.refundfence.engine.dispatch.rules.TokenBucket;
import dev.refundfence.engine.refund.Jobs;
import dev.refundfence.engine.refund.Lanes;
import dev.refundfence.engine.refund.Refund;
import dev.refundfence.engine.refund.RefundDraft;
import dev.refundfence.engine.refund.rules.SendRules;
import dev.refundfence.engine.schema.tables.records.PaymentsRecord;
import dev.refundfence.engine.types.Lane;
import dev.refundfence.engine.types.ProviderDirectory;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.refund.Permits;
import dev.refundfence.refund.ValidRefundRequest;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.DatabaseFailedException;
import dev.refundfence.sql.TransactionResult;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.jooq.Condition;
import org.jooq.Field;
import org.jooq.Records;
import org.jooq.SortOrder;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which due refunds and lookups (status queries) may call their provider now (docs/explanation/dispatcher.md). Such an
 * <em>admission</em> reserves permits, one for each HTTP request, from the provider's rate limit, and expires unless a worker claims the
 * refund in time. The worker still checks whether the refund may be sent, so a bug here can delay a refund, but cannot pay it wrongly.
 *
 * <p>One thread calls {@link #admitDueWork}, and each call is a <em>round</em>; the other methods are thread-safe. Any number of instances
 * may run at once.
 */
public final class Admissions implements RateLimiter {

    /**
     * How long a due refund waits for an instance that is configured for its merchant account. After that, an instance with another account
     * at the same provider claims it, so that the refund eventually reaches manual review.
     */
    public static final Duration MAX_WAIT_FOR_ACCOUNT = Duration.ofHours(1);

    private static final Logger LOG = LoggerFactory.getLogger(Admissions.class);

    // If Temporal stalls and then resumes, all admitted refunds are sent at once. To keep that burst small, admissions
    // that no worker has claimed may hold only this many seconds of the rate limit: 15 permits at 25 requests a second.
    private static final double MAX_UNCLAIMED_RATE_LIMIT_SECONDS = 0.6;
    // Two unclaimed admissions are allowed whatever the rate limit is, so that one stuck workflow does not stop a
    // provider with a low limit. So are two sends of single refunds, so that they need not wait for lookups or bulk
    // refunds whose workflows are in a backlog at Temporal.
    private static final int ALWAYS_ALLOWED_UNCLAIMED = 2;
    private static final int MAX_UNCLAIMED = 64;
    private static final int ROWS_SEARCHED_BEHIND_BLOCKED_PAYMENT = 100;
    private static final int MAX_LOOKUPS_IN_FLIGHT = 16;

    // While no work is queued, each instance keeps this many seconds' worth of permits in memory, so that
    // skipping the queue needs no SQL.
    private static final double LOCAL_RESERVE_SECONDS = 0.2;

    private static final Field<Boolean> PAYMENT_HAS_REFUNDED_MONEY = DSL.field(DSL.exists(DSL.selectOne()
            .from(PAYMENTS)
            .where(PAYMENTS.CALLER.eq(REFUND_JOBS.CALLER), PAYMENTS.PAYMENT_ID.eq(REFUND_JOBS.PAYMENT_ID))
            .and(PAYMENTS.REFUNDED_MINOR.plus(PAYMENTS.EXTERNAL_MINOR).gt(0L))));

    private static final Condition IS_SINGLE_SEND =
            REFUND_JOBS.NEXT_ACTION.eq(NextAction.SEND).and(REFUND_JOBS.BULK.isFalse());

    private final Transactions transactions;
    private final ProviderControls controls;
    private final PermitBalances balances;
    private final Duration admissionTimeout;
    private final BooleanSupplier databaseAllowsSends;
    private final Map<String, ProviderState> providers;
    private volatile boolean closed;
    private volatile boolean hadDueWork;

    private record Account(String provider, String account, ProviderContract contract) {}

    public sealed interface Work {
        /** The share of the provider's rate limit that is reserved for this work's call. */
        Permits permits();
    }

    /**
     * A refund whose workflow must be started or woken.
     *
     * @param attempt how often workers have claimed the refund; after the first claim, its workflow is probably running
     * @param previousAdmissionExpired whether its previous admission ran out unclaimed, so that its workflow may be stuck
     */
    public record AdmittedRefund(
            long jobId, ValidRefundRequest request, Permits permits, long attempt, boolean previousAdmissionExpired)
            implements Work {}

    /**
     * A query to the provider about one outflow (a refund or dispute) or about a whole payment. Call {@link #lookupFinished} when it ends.
     *
     * @param outflowId null if the query is about the whole payment
     * @param caller null, like {@code paymentId}, for an outflow whose payment is not known
     */
    public record Lookup(
            @Nullable Long outflowId,
            @Nullable String caller,
            @Nullable String paymentId,
            Permits permits) implements Work {
        /**
         * The id of the payment, or of the outflow if its payment is unknown. An instance runs lookups with the same subject one at a
         * time, so a payment with 300 due outflows has only one in flight there.
         */
        String subject() {
            return caller == null ? String.valueOf(outflowId) : caller + "/" + paymentId;
        }
    }

    /** {@code admissionTimeout}: how long an admission waits for a worker's claim. {@code databaseAllowsSends} must not block. */
    public Admissions(
            Transactions transactions,
            ProviderDirectory directory,
            ProviderControls controls,
            PermitBalances balances,
            Duration admissionTimeout,
            BooleanSupplier databaseAllowsSends) {
        this.transactions = transactions;
        this.controls = controls;
        this.balances = balances;
        this.admissionTimeout = admissionTimeout;
        this.databaseAllowsSends = databaseAllowsSends;
        this.providers = directory.names().stream()
                .map(name -> new Account(
                        name,
                        Objects.requireNonNull(directory.account(name)),
                        Objects.requireNonNull(directory.contract(name))))
                .collect(Collectors.toMap(Account::provider, ProviderState::new));
    }

    private record QueueKey(String account, Lane lane, String caller) {}

    /** What this instance remembers about a provider between two rounds. */
    private static final class ProviderState {
        final Account account;
        final WorkQueue.RoundRobin roundRobin = new WorkQueue.RoundRobin();
        // How far each queue has been searched for refunds behind those of blocked payments.
        final Map<QueueKey, RollingScan> scans = new HashMap<>();
        final Set<String> subjectsInFlight = ConcurrentHashMap.newKeySet();
        // How many more refunds may skip the queue until the next round; zero or less if none may, as while other
        // work waits.
        final AtomicInteger slotsToSkipQueue = new AtomicInteger();
        // Whether one single refund may skip the queue until the next round, although bulk refunds wait there.
        final AtomicBoolean singleMayPassBulk = new AtomicBoolean();
        // An instance that holds this many permits has a full reserve, and does not top it up.
        volatile double fullReserve;
        boolean newestLookupsFirst;
        volatile long lookupsPausedUntilNanos = System.nanoTime();

        ProviderState(Account account) {
            this.account = account;
        }
    }

    /**
     * A provider's row of {@code provider_rate_limits}, joined to {@code provider_controls}. {@code perSecond} is null unless an operator
     * has set a limit.
     */
    private record RateLimitRow(
            String provider,
            Instant now,
            Instant permitsUsedUntil,
            @Nullable Double perSecond,
            @Nullable Instant slowedUntil,
            boolean paused,
            @Nullable Instant breakerOpenedAt,
            int failedProbes,
            @Nullable Instant probeAt,
            @Nullable Long probeJobId) {

        @Nullable
        CircuitBreaker openBreaker() {
            return breakerOpenedAt == null
                    ? null
                    : new CircuitBreaker(provider, failedProbes, Objects.requireNonNull(probeAt), probeJobId);
        }
    }

    /** The admitted refunds that no worker has claimed yet: their number, their permits, and how many are sends of single refunds. */
    private record Unclaimed(int count, int permits, int singleSends) {

        Unclaimed plus(Lane lane, Permits more) {
            return new Unclaimed(count + 1, permits + more.count(), singleSends + (lane == Lane.SINGLE ? 1 : 0));
        }

        boolean hasRoomFor(Lane lane, TokenBucket bucket) {
            return hasRoomForAnother(bucket) || (lane == Lane.SINGLE && singleSends < ALWAYS_ALLOWED_UNCLAIMED);
        }

        boolean hasRoomForAnother(TokenBucket bucket) {
            return count < ALWAYS_ALLOWED_UNCLAIMED
                    || (count < MAX_UNCLAIMED && permits < MAX_UNCLAIMED_RATE_LIMIT_SECONDS * bucket.perSecond());
        }
    }

    /**
     * Admits as much due work as each provider's rate limit allows. Throws only if the queues cannot be read, and has then admitted
     * nothing.
     */
    public List<Work> admitDueWork() {
        List<Round> rounds = transactions.read(tx -> {
            List<WorkQueue> queues = WorkQueue.readAll(tx);
            return readRateLimitRows(tx).stream()
                    .map(limit -> new Round(tx, limit, queues))
                    .toList();
        });
        if (rounds.size() < providers.size()) {
            createRateLimitRows();
            return admitDueWork();
        }
        hadDueWork = rounds.stream().anyMatch(round -> !round.dueQueues.isEmpty());
        List<Work> admitted = new ArrayList<>();
        for (Round round : rounds) {
            try {
                admitted.addAll(round.run());
            } catch (DatabaseFailedException | CommitUnknownException e) {
                // Do not throw: the work that was admitted for other providers is committed, and must still be
                // returned.
                LOG.warn("could not dispatch work for {}; retrying in the next round: {}", round.name, e.getMessage());
            }
        }
        return admitted;
    }

    /** Whether the last round found due work, which may still be waiting for the rate limit. */
    public boolean hadDueWork() {
        return hadDueWork;
    }

    private List<RateLimitRow> readRateLimitRows(Tx tx) {
        return tx.select(
                        PROVIDER_RATE_LIMITS.PROVIDER,
                        DatabaseClock.NOW,
                        PROVIDER_RATE_LIMITS.PERMITS_USED_UNTIL,
                        PROVIDER_CONTROLS.REQUESTS_PER_SECOND.coerce(Double.class),
                        PROVIDER_CONTROLS.SLOWED_UNTIL,
                        RecoveryMode.IS_ON.or(DSL.coalesce(PROVIDER_CONTROLS.SENDS_PAUSED, false)),
                        PROVIDER_CONTROLS.BREAKER_OPENED_AT,
                        DSL.coalesce(PROVIDER_CONTROLS.BREAKER_FAILED_PROBES, 0),
                        PROVIDER_CONTROLS.BREAKER_PROBE_AT,
                        PROVIDER_CONTROLS.BREAKER_PROBE_JOB_ID)
                .from(PROVIDER_RATE_LIMITS)
                .leftJoin(PROVIDER_CONTROLS)
                .on(PROVIDER_CONTROLS.PROVIDER.eq(PROVIDER_RATE_LIMITS.PROVIDER))
                .where(PROVIDER_RATE_LIMITS.PROVIDER.in(providers.keySet()))
                .fetch(Records.mapping(RateLimitRow::new));
    }

    private void createRateLimitRows() {
        for (String provider : providers.keySet()) {
            transactions.write(tx -> tx.insertInto(PROVIDER_RATE_LIMITS)
                    .values(provider, Instant.EPOCH)
                    .onDuplicateKeyIgnore()
                    .execute());
        }
    }

    /** One provider's part of one call of {@link #admitDueWork}. */
    private final class Round {
        private final ProviderState provider;
        private final String name;
        private final RateLimitRow limit;
        private final @Nullable CircuitBreaker openBreaker;
        private final boolean sendsAllowed;
        private final List<WorkQueue> dueQueues;
        private final Unclaimed unclaimedAtStart;

        Round(Tx tx, RateLimitRow limit, List<WorkQueue> queues) {
            this.name = limit.provider();
            this.provider = Objects.requireNonNull(providers.get(name));
            this.limit = limit;
            this.openBreaker = limit.openBreaker();
            this.sendsAllowed = !limit.paused() && databaseAllowsSends.getAsBoolean();
            List<WorkQueue> own = queues.stream()
                    .filter(queue -> queue.provider().equals(name))
                    .toList();
            this.dueQueues = own.stream()
                    .filter(queue -> isNotPaused(queue) && !queue.firstDueAt().isAfter(latestAdmissibleDueAt(queue)))
                    .toList();
            this.unclaimedAtStart = countUnclaimed(tx, own);
        }

        private boolean isNotPaused(WorkQueue queue) {
            if (queue.lane() == Lane.NO_CALL) {
                return true;
            }
            if (queue.isOutflowQueue()) {
                return isOfConfiguredAccount(queue) && System.nanoTime() - provider.lookupsPausedUntilNanos >= 0;
            }
            if (openBreaker != null && CircuitBreaker.stops(queue.lane()) && !openBreaker.isProbeDue(limit.now())) {
                return false;
            }
            return sendsAllowed || !queue.lane().isSendLane();
        }

        private boolean isOfConfiguredAccount(WorkQueue queue) {
            return queue.account().equals(provider.account.account());
        }

        private Instant latestAdmissibleDueAt(WorkQueue queue) {
            return isOfConfiguredAccount(queue) ? limit.now() : limit.now().minus(MAX_WAIT_FOR_ACCOUNT);
        }

        private Unclaimed countUnclaimed(Tx tx, List<WorkQueue> queues) {
            if (queues.stream().noneMatch(queue -> queue.lane() == Lane.ADMITTED)) {
                return new Unclaimed(0, 0, 0);
            }
            return tx.select(
                            DSL.count(),
                            DSL.coalesce(DSL.sum(REFUND_JOBS.PERMITS), DSL.inline(BigDecimal.ZERO)),
                            DSL.count(DSL.when(IS_SINGLE_SEND, DSL.inline(1))))
                    .from(REFUND_JOBS.forceIndex("ix_refund_jobs_queue"))
                    .where(REFUND_JOBS.PROVIDER.eq(name), REFUND_JOBS.PROVIDER_ACCOUNT.eq(provider.account.account()))
                    .and(REFUND_JOBS.LANE.eq(Lane.ADMITTED))
                    .and(REFUND_JOBS.DUE_AT.gt(limit.now()))
                    .fetchSingle(row -> new Unclaimed(row.value1(), row.value2().intValue(), row.value3()));
        }

        List<Work> run() {
            if (openBreaker != null) {
                openBreaker.actOnProbe(transactions, provider.account.contract());
            }
            double heldPermits = balances.balanceOf(name);
            double perSecond = lowerRateForRejections();
            double reserve = LOCAL_RESERVE_SECONDS * perSecond;
            provider.fullReserve = reserve * 3 / 4;
            TokenBucket shared = TokenBucket.restore(perSecond, limit.permitsUsedUntil(), limit.now());
            Selection selection = new Selection(shared.minus(-heldPermits));
            boolean heldPermitsNeedNoChange = dueQueues.isEmpty()
                    ? heldPermits >= 0
                            && heldPermits <= 2 * reserve
                            && (heldPermits >= provider.fullReserve || !shared.allowsAnotherCall())
                    : heldPermits == 0;
            // TokenBucket caps the wait for an overdrawn rate limit at about ten seconds. At that cap, run admit to
            // store the capped value: a stored wait of an hour would otherwise be read as ten seconds again and again,
            // and block the provider for the whole hour.
            if (!heldPermitsNeedNoChange || !selection.queuesWithRoom().isEmpty() || shared.isAtDebtCap()) {
                selection = transactions.run(tx -> admit(tx, shared, heldPermits, reserve));
            }
            boolean maySkipQueue = sendsAllowed
                    && selection.waiting.isEmpty()
                    && openBreaker == null
                    && selection.unclaimed.hasRoomForAnother(shared);
            provider.slotsToSkipQueue.set(maySkipQueue ? MAX_UNCLAIMED - selection.unclaimed.count() : 0);
            provider.singleMayPassBulk.set(sendsAllowed
                    && openBreaker == null
                    && shared.allowsAnotherCall()
                    && selection.unclaimed.hasRoomFor(Lane.SINGLE, shared)
                    && !dueQueues.isEmpty()
                    && dueQueues.stream().allMatch(queue -> queue.lane() == Lane.BULK));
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
                    limit.perSecond(), provider.account.contract().httpLimits().requestsPerSecond());
            int rejections = balances.takeRejections(name);
            Slowdown slowdown = rejections == 0
                    ? Slowdown.restore(limit.slowedUntil(), limit.now())
                    : controls.slowDown(name, rejections, fullRate);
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
            // The last statement, because all instances share this row, and it stays locked until the commit.
            int updated = tx.update(PROVIDER_RATE_LIMITS)
                    .set(
                            PROVIDER_RATE_LIMITS.PERMITS_USED_UNTIL,
                            selection.bucket.minus(kept).permitsUsedUntil(limit.now()))
                    .where(PROVIDER_RATE_LIMITS.PROVIDER.eq(name))
                    .and(PROVIDER_RATE_LIMITS.PERMITS_USED_UNTIL.eq(limit.permitsUsedUntil()))
                    .execute();
            if (updated == 0) {
                // Another instance has drawn permits since this round began.
                return TransactionResult.rollBack(new Selection(shared));
            }
            tx.afterCommit(() -> balances.add(name, kept - heldPermits));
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
            byPermits.forEach((permits, ids) -> Lanes.admit(tx, ids, permits, admissionTimeout));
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
                    return unclaimed.count() < MAX_UNCLAIMED;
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
                var inProgress = new RefundsInProgress(tx, name, provider.account.account(), limit.now());
                Map<WorkQueue, Deque<Work>> pages = new HashMap<>();
                for (List<WorkQueue> queues = queuesWithRoom(); !queues.isEmpty(); queues = queuesWithRoom()) {
                    WorkQueue queue = provider.roundRobin.next(queues);
                    Deque<Work> page = pages.computeIfAbsent(
                            queue, unread -> new ArrayDeque<>(readDueWork(tx, unread, inProgress)));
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
                double room = queue.lane() == Lane.NO_CALL ? MAX_UNCLAIMED : bucket.permits() + 1;
                int size = (int) Math.min(room, MAX_UNCLAIMED) + 1;
                return queue.isOutflowQueue()
                        ? readDueLookups(tx, queue, size)
                        : lockDueRefunds(tx, queue, size, inProgress);
            }
        }

        /**
         * Locks the oldest due refunds whose payments have room for another refund in progress. A payment without room is <em>blocked</em>.
         * If its refunds head the queue, each round searches only the next rows behind them. Otherwise each of 2,000 refunds of one
         * payment would be read again in every round until its send.
         */
        private List<Work> lockDueRefunds(Tx tx, WorkQueue queue, int size, RefundsInProgress inProgress) {
            List<AdmittedRefund> oldest = lockOldest(tx, queue, inProgress.isNotAdded(), size);
            List<Work> page = new ArrayList<>(
                    oldest.stream().filter(inProgress::hasRoomFor).toList());
            if (oldest.size() == size && page.size() < size) {
                Condition isNew = inProgress
                        .isNotAdded()
                        .and(REFUND_JOBS.ID.notIn(
                                oldest.stream().map(AdmittedRefund::jobId).toList()));
                List<Long> ids = scanOf(queue).next(tx, isNew.and(inProgress.hasRoom()), size).stream()
                        .map(row -> row.get(REFUND_JOBS.ID))
                        .toList();
                if (!ids.isEmpty()) {
                    page.addAll(lockOldest(tx, queue, REFUND_JOBS.ID.in(ids), ids.size()));
                }
            }
            return page;
        }

        private RollingScan scanOf(WorkQueue queue) {
            return provider.scans.computeIfAbsent(
                    new QueueKey(queue.account(), queue.lane(), queue.caller()),
                    first -> new RollingScan(
                            REFUND_JOBS.forceIndex("ix_refund_jobs_queue"),
                            queue.rowCondition().and(REFUND_JOBS.DUE_AT.le(DatabaseClock.NOW)),
                            List.of(REFUND_JOBS.DUE_AT.asc(), REFUND_JOBS.ID.asc()),
                            ROWS_SEARCHED_BEHIND_BLOCKED_PAYMENT));
        }

        private List<AdmittedRefund> lockOldest(Tx tx, WorkQueue queue, Condition which, int size) {
            return tx.select(
                            REFUND_JOBS.ID,
                            REFUND_JOBS.CALLER,
                            REFUND_JOBS.OPERATION_KEY,
                            REFUND_JOBS.PAYMENT_ID,
                            REFUND_JOBS.AMOUNT_MINOR,
                            REFUND_JOBS.CURRENCY,
                            REFUND_JOBS.BULK,
                            REFUND_JOBS.ATTEMPT,
                            REFUND_JOBS.PERMITS,
                            PAYMENT_HAS_REFUNDED_MONEY)
                    .from(REFUND_JOBS.forceIndex("ix_refund_jobs_queue"))
                    .where(queue.rowCondition(), REFUND_JOBS.DUE_AT.le(latestAdmissibleDueAt(queue)))
                    .and(which)
                    .orderBy(REFUND_JOBS.DUE_AT)
                    .limit(size)
                    .forUpdate()
                    .skipLocked()
                    .fetch(row -> {
                        Refund job = Jobs.toRefund(row);

                        int permits = queue.lane() == Lane.ADMITTED
                                ? job.permits()
                                : expectedRequests(provider, queue.lane(), row.get(PAYMENT_HAS_REFUNDED_MONEY));
                        return new AdmittedRefund(
                                job.id(),
                                job.workflowRequest(),
                                new Permits(name, permits),
                                job.attempt(),
                                queue.lane() == Lane.ADMITTED);
                    });
        }

        /**
         * Reads due lookups, the newest first in one round and the oldest in the next. So the lookups for a large settlement file do not
         * delay the one for a new webhook, and a stream of webhooks does not starve the file's.
         */
        private List<Work> readDueLookups(Tx tx, WorkQueue queue, int size) {
            provider.newestLookupsFirst = !provider.newestLookupsFirst;
            SortOrder order = provider.newestLookupsFirst ? SortOrder.DESC : SortOrder.ASC;
            List<String> busySubjects = List.copyOf(provider.subjectsInFlight);
            Field<String> slash = DSL.inline("/");
            var outflows = DSL.select(OUTFLOWS.ID, OUTFLOWS.CALLER, OUTFLOWS.PAYMENT_ID, OUTFLOWS.NEXT_LOOKUP_AT)
                    .from(OUTFLOWS.forceIndex("ix_outflows_due"))
                    .where(OUTFLOWS.PROVIDER.eq(name), OUTFLOWS.PROVIDER_ACCOUNT.eq(queue.account()))
                    .and(OUTFLOWS.NEXT_LOOKUP_AT.le(limit.now()))
                    .and(DSL.field(
                                    "COALESCE({0}, {1})",
                                    String.class, DSL.concat(OUTFLOWS.CALLER, slash, OUTFLOWS.PAYMENT_ID), OUTFLOWS.ID)
                            .notIn(busySubjects))
                    .orderBy(OUTFLOWS.NEXT_LOOKUP_AT.sort(order))
                    .limit(size);
            var reads = DSL.select(
                            DSL.inline(null, OUTFLOWS.ID), PAYMENTS.CALLER, PAYMENTS.PAYMENT_ID, PAYMENTS.READ_DUE_AT)
                    .from(PAYMENTS.forceIndex("ix_payments_read_due"))
                    .where(PAYMENTS.PROVIDER.eq(name), PAYMENTS.PROVIDER_ACCOUNT.eq(queue.account()))
                    .and(PAYMENTS.READ_DUE_AT.le(limit.now()))
                    .and(DSL.concat(PAYMENTS.CALLER, slash, PAYMENTS.PAYMENT_ID).notIn(busySubjects))
                    .orderBy(PAYMENTS.READ_DUE_AT.sort(order))
                    .limit(size);
            Map<String, Work> firstBySubject = new LinkedHashMap<>();
            for (var row :
                    tx.fetch(outflows.unionAll(reads).orderBy(DSL.inline(4).sort(order)))) {
                var lookUp = new Lookup(row.value1(), row.value2(), row.value3(), new Permits(name, 1));
                firstBySubject.putIfAbsent(lookUp.subject(), lookUp);
            }
            return List.copyOf(firstBySubject.values());
        }
    }

    /** Whether the refund is still admitted, and no worker has claimed it since that admission. Reads the database. */
    public boolean isUnclaimed(AdmittedRefund refund) {
        return transactions.read(tx -> tx.fetchExists(
                REFUND_JOBS,
                REFUND_JOBS.ID.eq(refund.jobId()),
                REFUND_JOBS.LANE.eq(Lane.ADMITTED),
                REFUND_JOBS.ATTEMPT.eq(refund.attempt())));
    }

    /**
     * Lets the next lookup of the same subject start. If {@code pause} is positive, this instance admits no {@link Lookup} at this
     * provider for that long.
     */
    public void lookupFinished(Lookup lookUp, Duration pause) {
        ProviderState provider =
                Objects.requireNonNull(providers.get(lookUp.permits().provider()));
        if (pause.isPositive()) {
            provider.lookupsPausedUntilNanos = System.nanoTime() + pause.toNanos();
        }
        provider.subjectsInFlight.remove(lookUp.subject());
    }

    /**
     * Lets a new refund skip the queue, if nothing waited in the last round and this instance holds enough permits. One single refund a
     * round may also pass waiting bulk refunds. Runs no SQL.
     *
     * @return the permits, which must be given back if the transaction does not commit; null if the refund must queue
     */
    public @Nullable Permits tryAdmitNewRefund(RefundDraft draft, boolean hasEarlierRefunds) {
        Permits permits = tryToTakePermits(draft.row(), hasEarlierRefunds);
        if (permits != null) {
            draft.admit(permits, admissionTimeout);
        }
        return permits;
    }

    @Override
    public @Nullable Permits tryToSkipQueue(Refund refund, PaymentsRecord payment) {
        if (payment.getReservedMinor() > refund.amountMinor()) {
            // The payment has another open refund. Only a round can limit how many of a payment's refunds run
            // concurrently.
            return null;
        }
        return tryToTakePermits(refund, payment.getRefundedMinor() + payment.getExternalMinor() > 0);
    }

    private @Nullable Permits tryToTakePermits(Refund row, boolean paymentHasRefunds) {
        Lane lane = row.lane();
        ProviderState provider = providers.get(row.provider());
        if (closed || provider == null || !provider.account.account().equals(row.providerAccount())) {
            return null;
        }
        var permits = new Permits(row.provider(), expectedRequests(provider, lane, paymentHasRefunds));
        if (lane == Lane.SINGLE && provider.singleMayPassBulk.getAndSet(false)) {
            // This saves the refund a signal and a workflow task. In `bench day`, it cuts the slowest single
            // refund from about 4 s to 2.5 s. The next round takes the permits from the shared limit.
            balances.add(permits.provider(), -permits.count());
            return permits;
        }
        // A full reserve is enough for any one call. At 2 requests a second, it is less than one permit.
        double needed = Math.min(permits.count(), provider.fullReserve);
        return provider.slotsToSkipQueue.getAndDecrement() > 0 && balances.tryToTake(permits, needed) ? permits : null;
    }

    private static int expectedRequests(ProviderState provider, Lane lane, boolean paymentHasRefunds) {
        if (lane.isSendLane()) {
            return SendRules.expectedRequests(provider.account.contract(), paymentHasRefunds);
        }
        return lane == Lane.NO_CALL ? 0 : 1;
    }

    @Override
    public void returnPermits(Permits permits) {
        balances.returnPermits(permits);
    }

    /** From now on this instance's workers may claim no refund, which leaves the work to the other instances. */
    public void close() {
        closed = true;
    }

    @Override
    public boolean isClosed() {
        return closed;
    }
}
