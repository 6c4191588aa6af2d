package dev.refundfence.store.database;

import static dev.refundfence.schema.Tables.DATABASE_IDENTITY;
import static dev.refundfence.schema.Tables.HEARTBEATS;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.jooq.DSLContext;
import org.jspecify.annotations.Nullable;

/**
 * What this process remembers of its own confirmed commits: its heartbeat and its latest sends. A database that lacks one of them has lost
 * commits, whatever its server is called (docs/explanation/failover.md). Thread-safe.
 */
public final class Witnesses {

    // More than one, because threads do not report their commits in the order of committing.
    private static final int SENDS = 4;

    /** The name of the server in SQL. MariaDB has no UUID and skips the versioned comment. */
    public static final String SERVER = "COALESCE(/*!80000 @@server_uuid, */ CONCAT('server_id ', @@server_id))";

    /** When the server started, in seconds since 1970. Both engines build this number from it, and reading it needs no grant. */
    public static final String SERVER_START = "((UUID_SHORT() >> 24) & 0xFFFFFFFF)";

    /**
     * SQL that is true if the database has every witness; {@code i} is {@code database_identity}. It takes the {@link #values}. An adoption
     * has dealt with all that an earlier epoch lost.
     */
    public static final String ARE_PRESENT = """
            (i.epoch > ? OR (i.epoch = ? AND COALESCE((SELECT beat FROM heartbeats WHERE instance = ?), 0) >= ?
                AND (SELECT COUNT(called_at) FROM refund_attempts WHERE claim_id IN (?, ?, ?, ?)) = ?))""";

    private final String instance = UUID.randomUUID().toString();
    private final List<String> sends = new ArrayList<>();
    private long epoch;
    private long issued;
    private long beat;
    private @Nullable Long leaseEnd;
    private long checkedServerStart = Long.MAX_VALUE;
    private volatile Runnable transferPublisher = () -> {};

    /** This process's row in {@code heartbeats}. */
    public String instance() {
        return instance;
    }

    /** The newest epoch in which this process has committed. */
    public synchronized long epoch() {
        return epoch;
    }

    /** A higher beat than any before, confirmed or not. */
    public synchronized long nextBeat() {
        return ++issued;
    }

    /** The parameters of {@link #ARE_PRESENT}. */
    public synchronized List<Object> values() {
        List<Object> values = new ArrayList<>(List.of(epoch, epoch, instance, beat));
        Stream.concat(sends.stream(), Stream.generate(() -> "")).limit(SENDS).forEach(values::add);
        values.add(sends.size());
        return values;
    }

    /** Remembers a confirmed begin-call of a send. */
    public synchronized void sendBegun(long inEpoch, UUID claimId) {
        advance(inEpoch);
        if (inEpoch == epoch) {
            sends.addFirst(claimId.toString());
            sends.subList(Math.min(SENDS, sends.size()), sends.size()).clear();
        }
    }

    /** Remembers a confirmed heartbeat. */
    public synchronized void beaten(long inEpoch, long confirmed) {
        advance(inEpoch);
        if (inEpoch == epoch) {
            beat = Math.max(beat, confirmed);
        }
    }

    /**
     * Raises this process's heartbeat in the transaction of {@code sql}, so that a loss of that transaction is noticed. A heartbeat that is
     * behind stays so, because it shows an earlier loss.
     */
    void beatWith(DSLContext sql) {
        long inEpoch;
        long remembered;
        synchronized (this) {
            if (issued == 0) {
                return;
            }
            inEpoch = epoch;
            remembered = beat;
        }
        sql.execute(
                "INSERT INTO heartbeats (instance, beat, at) VALUES (?, 0, '1970-01-01') ON DUPLICATE KEY UPDATE beat = beat",
                instance);
        var stored = sql.select(HEARTBEATS.BEAT, DATABASE_IDENTITY.EPOCH)
                .from(HEARTBEATS, DATABASE_IDENTITY)
                .where(HEARTBEATS.INSTANCE.eq(instance))
                .fetchOne();
        if (stored != null && (stored.value2() > inEpoch || stored.value1() >= remembered)) {
            // Drawn under the row's lock, so that beats rise in the order of their commits.
            long next = nextBeat();
            sql.update(HEARTBEATS)
                    .set(HEARTBEATS.BEAT, next)
                    .where(HEARTBEATS.INSTANCE.eq(instance))
                    .execute();
            Transactions.afterCommit(sql, () -> beaten(stored.value2(), next));
        }
    }

    // The beat is forgotten too: it may be among the commits that the adoption has given up.
    private void advance(long seen) {
        if (seen > epoch) {
            epoch = seen;
            sends.clear();
            beat = 0;
        }
    }

    /** Lets this process send and cancel for {@code lease} after {@code startedNanos}, a reading of {@link System#nanoTime}. */
    public synchronized void renewLease(long startedNanos, Duration lease) {
        leaseEnd = startedNanos + lease.toNanos();
    }

    /** Says that every instance has looked for its witnesses since the server started at that {@link #SERVER_START}, or has lost its lease. */
    public synchronized void allHaveChecked(long serverStart) {
        checkedServerStart = serverStart;
    }

    /** Whether the server has started again since then, so that another instance may be about to miss a witness. */
    public synchronized boolean awaitsChecks(long serverStart) {
        // The number creeps up by a second every sixteen million uses.
        return serverStart - 1 > checkedServerStart;
    }

    /** Copies the number of recorded transfers out of the database. Throws {@code CommitUnknownException} if it cannot. */
    public void publishTransfers() {
        transferPublisher.run();
    }

    /** From now on this process needs a lease; one that it has is kept. {@code publisher} does what {@link #publishTransfers} says. */
    public synchronized void watchedBy(Runnable publisher) {
        transferPublisher = publisher;
        if (leaseEnd == null) {
            leaseEnd = System.nanoTime();
            checkedServerStart = 0;
        }
    }

    /** Whether this process has lately seen that no other database has replaced its own. True if nothing watches that. */
    public synchronized boolean holdsLease() {
        return leaseEnd == null || leaseEnd - System.nanoTime() > 0;
    }
}
