package dev.refundfence.engine.db;

import static dev.refundfence.engine.schema.Tables.HEARTBEATS;
import static dev.refundfence.engine.schema.Tables.REFUND_TRANSITIONS;

import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jooq.impl.DSL;

/**
 * Remembers this instance's latest commits, so that a periodic check can detect that the database has lost one. It keeps the heartbeat from
 * the previous check and the refund state changes since then. A database loses its newest commits first, so older ones do not need
 * checking.
 */
public final class RecentCommits {
    private final String instance = UUID.randomUUID().toString();
    // Rows of refund_transitions by id. The time is compared too, because a restored database reuses the ids.
    private final Map<Long, Instant> transitions = new ConcurrentHashMap<>();
    private volatile long lastHeartbeat;

    /** Remembers a committed row of {@code refund_transitions}. Does nothing in a process that runs no checks, such as a command. */
    public void addTransition(long id, Instant at) {
        if (lastHeartbeat > 0) {
            transitions.putIfAbsent(id, at);
        }
    }

    /**
     * Returns whether the database still has all remembered commits, and writes a new heartbeat. That replaces them when {@code tx}
     * commits. Only one thread may call this at a time.
     */
    public boolean verifyAndWriteHeartbeat(Tx tx) {
        Map<Long, Instant> expected = Map.copyOf(transitions);
        boolean areAllStored = storedHeartbeat(tx) >= lastHeartbeat && areStored(tx, expected);

        long next = lastHeartbeat + 1;
        // Plain SQL, because MariaDB rejects what jOOQ generates for MySQL.
        tx.execute(
                "INSERT INTO heartbeats (instance, beat) VALUES (?, ?) ON DUPLICATE KEY UPDATE beat = ?",
                instance,
                next,
                next);
        tx.afterCommit(() -> {
            lastHeartbeat = next;
            expected.forEach(transitions::remove);
        });
        return areAllStored;
    }

    private long storedHeartbeat(Tx tx) {
        return tx.select(HEARTBEATS.BEAT)
                .from(HEARTBEATS)
                .where(HEARTBEATS.INSTANCE.eq(instance))
                .fetchOptional(HEARTBEATS.BEAT)
                .orElse(0L);
    }

    private static boolean areStored(Tx tx, Map<Long, Instant> expected) {
        return expected.isEmpty()
                || tx.select(REFUND_TRANSITIONS.ID, REFUND_TRANSITIONS.AT)
                        .from(REFUND_TRANSITIONS)
                        .where(REFUND_TRANSITIONS.ID.in(
                                expected.keySet().stream().map(DSL::inline).toList()))
                        .fetchMap(REFUND_TRANSITIONS.ID, REFUND_TRANSITIONS.AT)
                        .equals(expected);
    }
}
