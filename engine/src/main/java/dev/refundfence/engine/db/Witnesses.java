package dev.refundfence.engine.db;

import static dev.refundfence.engine.schema.Tables.COMMIT_COUNTERS;
import static dev.refundfence.engine.schema.Tables.DATABASE_IDENTITY;
import static dev.refundfence.engine.schema.Tables.HEARTBEATS;
import static dev.refundfence.engine.schema.Tables.REFUND_ATTEMPTS;
import static dev.refundfence.engine.schema.Tables.REFUND_TRANSITIONS;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * Detects lost commits. This process remembers some of its latest confirmed commits, the <em>witnesses</em>. A database that lacks one of
 * them was restored or has failed over to a stale replica (docs/explanation/failover.md). The <em>epoch</em> rises each time an operator
 * accepts such a loss. A <em>check</em> is each instance's periodic search for its witnesses; a successful one grants a <em>lease</em>, the
 * time for which the instance may send and cancel refunds.
 *
 * <p>Each check raises this process's <em>heartbeat</em>. By default a transaction raises one of this process's rows in
 * {@code commit_counters} before it commits. That costs two statements, so the transactions that every refund needs use a row that they
 * write anyway: {@link #rememberTransitionOnCommit} and {@link #rememberSendOnCommit}. Thread-safe.
 */
public final class Witnesses {

    // Several sends (refund requests to a provider) are remembered, because threads may report them out of commit
    // order.
    private static final int MAX_REMEMBERED_SENDS = 4;

    /** An SQL expression that identifies the database server. MariaDB has no UUID and skips the versioned comment. */
    public static final String SERVER_NAME_SQL =
            "COALESCE(/*!80000 @@server_uuid, */ CONCAT('server_id ', @@server_id))";

    /** When the server started, in seconds since 1970. MySQL and MariaDB build UUID_SHORT from that time, and calling it needs no grant. */
    public static final String SERVER_START_SQL = "((UUID_SHORT() >> 24) & 0xFFFFFFFF)";

    private final String instance = UUID.randomUUID().toString();
    private final List<String> sendClaimIds = new ArrayList<>();
    // Rows of refund_transitions by id, with their times, because a restored database gives the same ids to new rows.
    private final Map<Long, Instant> transitions = new HashMap<>();
    private final List<Counter> counters = new ArrayList<>();
    private final Deque<Counter> idleCounters = new ArrayDeque<>();
    private long epoch;
    private long lastIssuedBeat;
    private long confirmedBeat;
    private @Nullable Long leaseEndNanos;
    private long checkedServerStart = Long.MAX_VALUE;
    private volatile Runnable transferCountPublisher = () -> {};

    /**
     * A heartbeat that is about to be written.
     *
     * @param transitions the ids and times of this process's rows in {@code refund_transitions} that no check has found yet
     */
    public record Heartbeat(String instance, long beat, long epoch, Map<Long, Instant> transitions) {

        /** Whether the database has all the {@link #transitions}, or an operator has accepted their loss. */
        public boolean areTransitionsStoredOrLossAccepted(DSLContext sql, long databaseEpoch) {
            return transitions.isEmpty()
                    || databaseEpoch > epoch
                    || sql.select(REFUND_TRANSITIONS.ID, REFUND_TRANSITIONS.AT)
                            .from(REFUND_TRANSITIONS)
                            .where(REFUND_TRANSITIONS.ID.in(transitions.keySet().stream()
                                    .map(DSL::inline)
                                    .toList()))
                            .fetchMap(REFUND_TRANSITIONS.ID, REFUND_TRANSITIONS.AT)
                            .equals(transitions);
        }
    }

    /**
     * Once {@code sql} commits, remembers this row of {@code refund_transitions}, which the next check for lost commits looks for. The
     * transaction then need not raise a counter.
     */
    public static void rememberTransitionOnCommit(DSLContext sql, long id, Instant at) {
        Witnesses witnesses = Transactions.of(sql).witnesses();
        Transactions.skipLostCommitCounter(sql);
        Transactions.afterCommit(sql, () -> witnesses.rememberTransition(id, at));
    }

    /**
     * Once {@code sql} commits, remembers the row of {@code refund_attempts} that records a send to the provider. Later sends first check
     * that the row still exists. The transaction then need not raise a counter.
     */
    public static void rememberSendOnCommit(DSLContext sql, long inEpoch, UUID claimId) {
        Witnesses witnesses = Transactions.of(sql).witnesses();
        Transactions.skipLostCommitCounter(sql);
        Transactions.afterCommit(sql, () -> witnesses.rememberSend(inEpoch, claimId));
    }

    private synchronized void rememberTransition(long id, Instant at) {
        if (hasStartedLostCommitChecks()) {
            transitions.put(id, at);
        }
    }

    private synchronized void rememberSend(long inEpoch, UUID claimId) {
        forgetCommitsIfNewEpoch(inEpoch);
        if (inEpoch == epoch) {
            sendClaimIds.addFirst(claimId.toString());
            sendClaimIds
                    .subList(Math.min(MAX_REMEMBERED_SENDS, sendClaimIds.size()), sendClaimIds.size())
                    .clear();
        }
    }

    private synchronized void rememberBeat(long inEpoch, long confirmed) {
        forgetCommitsIfNewEpoch(inEpoch);
        if (inEpoch == epoch) {
            confirmedBeat = Math.max(confirmedBeat, confirmed);
        }
    }

    // A new epoch means that an operator has accepted a loss, which may include the remembered commits. So they are
    // forgotten.
    private void forgetCommitsIfNewEpoch(long seen) {
        if (seen > epoch) {
            epoch = seen;
            sendClaimIds.clear();
            transitions.clear();
            confirmedBeat = 0;
            counters.forEach(counter -> counter.confirmed = 0);
        }
    }

    /** The {@link #SERVER_NAME_SQL} of the server on which {@code sql} runs. */
    public static String serverName(DSLContext sql) {
        return "" + sql.fetchValue("SELECT " + SERVER_NAME_SQL);
    }

    /** The key of this process's row in {@code heartbeats}. */
    public String instance() {
        return instance;
    }

    /** The newest epoch (the count of losses of commits that operators have accepted) in which this process has committed. */
    public synchronized long epoch() {
        return epoch;
    }

    /**
     * A condition on {@code database_identity}: the database still has the remembered heartbeat, counters and sends, or is in a later epoch, whose
     * losses an operator has accepted.
     */
    public synchronized Condition noCommitIsLost() {
        Field<Long> storedBeat =
                DSL.field(DSL.select(HEARTBEATS.BEAT).from(HEARTBEATS).where(HEARTBEATS.INSTANCE.eq(instance)));
        Field<Integer> storedSends = DSL.field(DSL.select(DSL.count(REFUND_ATTEMPTS.CALLED_AT))
                .from(REFUND_ATTEMPTS)
                .where(REFUND_ATTEMPTS.CLAIM_ID.in(List.copyOf(sendClaimIds))));
        return DSL.or(
                DATABASE_IDENTITY.EPOCH.gt(epoch),
                DSL.and(
                        DATABASE_IDENTITY.EPOCH.eq(epoch),
                        DSL.coalesce(storedBeat, DSL.inline(0L)).ge(confirmedBeat),
                        storedSends.eq(sendClaimIds.size()),
                        noCountedCommitIsLost()));
    }

    private Condition noCountedCommitIsLost() {
        List<Condition> reached = counters.stream()
                .filter(counter -> counter.confirmed > 0)
                .map(counter ->
                        COMMIT_COUNTERS.SLOT.eq(counter.slot).and(COMMIT_COUNTERS.COMMITS.ge(counter.confirmed)))
                .toList();
        return reached.isEmpty()
                ? DSL.noCondition()
                : DSL.field(DSL.selectCount()
                                .from(COMMIT_COUNTERS)
                                .where(COMMIT_COUNTERS.INSTANCE.eq(instance), DSL.or(reached)))
                        .eq(reached.size());
    }

    /** The heartbeat for the next periodic check of the database. Its beat is higher than any before, committed or not. */
    public synchronized Heartbeat nextHeartbeat() {
        return new Heartbeat(instance, ++lastIssuedBeat, epoch, Map.copyOf(transitions));
    }

    /**
     * Remembers the heartbeat that a check has committed, and forgets the transitions before it. A database loses its newest commits first,
     * so it cannot lose those transitions and keep the heartbeat.
     */
    public synchronized void rememberCommitted(Heartbeat heartbeat, long inEpoch) {
        heartbeat.transitions().forEach(transitions::remove);
        rememberBeat(inEpoch, heartbeat.beat());
    }

    /** A row of {@code commit_counters}. One transaction at a time uses it, so no commit waits for another. */
    private static final class Counter {
        final int slot;
        // Also rises for a commit that fails. That commit may be stored after all, and must not hide the loss of the
        // next.
        long issued;
        long confirmed;

        Counter(int slot) {
            this.slot = slot;
        }
    }

    /**
     * Raises a counter in the transaction of {@code sql}. If the stored value is below the remembered one, commits were lost. Only the
     * remembered value then rises, so that no later commit hides the loss.
     */
    void countCommit(DSLContext sql) {
        Long storedEpoch = hasStartedLostCommitChecks() ? sql.fetchValue(DATABASE_IDENTITY.EPOCH) : null;
        if (storedEpoch == null) {
            return;
        }
        Counter counter;
        long expected;
        long next;
        synchronized (this) {
            if (idleCounters.isEmpty()) {
                counters.add(new Counter(counters.size()));
                idleCounters.add(counters.getLast());
            }
            counter = idleCounters.removeFirst();
            expected = storedEpoch > epoch ? 0 : counter.confirmed;
            next = ++counter.issued;
        }
        Transactions.afterCommit(sql, () -> rememberCount(counter, storedEpoch, next));
        Transactions.afterRollback(sql, () -> giveBackAfterFailure(counter));
        sql.execute(
                "INSERT INTO commit_counters (instance, slot, commits) VALUES (?, ?, ?)"
                        + " ON DUPLICATE KEY UPDATE commits = IF(commits >= ?, ?, commits)",
                instance,
                counter.slot,
                expected == 0 ? next : 0,
                expected,
                next);
    }

    private synchronized void rememberCount(Counter counter, long inEpoch, long confirmed) {
        forgetCommitsIfNewEpoch(inEpoch);
        if (inEpoch == epoch) {
            counter.confirmed = confirmed;
        }
        idleCounters.addFirst(counter);
    }

    // To the end of the queue, because a broken connection can keep the row locked for a minute.
    private synchronized void giveBackAfterFailure(Counter counter) {
        idleCounters.addLast(counter);
    }

    // A command such as `verify` never checks for lost commits, so it need not remember its own.
    private synchronized boolean hasStartedLostCommitChecks() {
        return lastIssuedBeat > 0;
    }

    /** Lets this process send and cancel refunds for {@code lease} after {@code startedNanos}, a reading of {@link System#nanoTime}. */
    public synchronized void renewLease(long startedNanos, Duration lease) {
        leaseEndNanos = startedNanos + lease.toNanos();
    }

    /**
     * Records that since the server's start ({@link #SERVER_START_SQL}), every instance has checked for lost commits or stopped sending.
     */
    public synchronized void markRestartChecked(long serverStart) {
        checkedServerStart = serverStart;
    }

    /** Whether the server has restarted since {@link #markRestartChecked}, so that another instance may yet find one of its commits missing. */
    public synchronized boolean hasUncheckedRestart(long serverStart) {
        // One second of tolerance, because SERVER_START_SQL rises by one after every sixteen million calls of
        // UUID_SHORT.
        return serverStart - 1 > checkedServerStart;
    }

    /**
     * Stores in Temporal how many bank transfers to customers are recorded, so that a failover cannot lose one unnoticed.
     * Throws {@code CommitUnknownException} if it cannot.
     */
    public void publishTransferCount() {
        transferCountPublisher.run();
    }

    /** From now on this process may send only after {@link #renewLease}. {@code publisher} implements {@link #publishTransferCount}. */
    public synchronized void startRequiringLease(Runnable publisher) {
        transferCountPublisher = publisher;
        if (leaseEndNanos == null) {
            leaseEndNanos = System.nanoTime();
            checkedServerStart = 0;
        }
    }

    /** Whether this process may still send and cancel refunds: see {@link #renewLease}. Always true in a process that runs no checks. */
    public synchronized boolean maySendAndCancel() {
        return leaseEndNanos == null || leaseEndNanos - System.nanoTime() > 0;
    }
}
