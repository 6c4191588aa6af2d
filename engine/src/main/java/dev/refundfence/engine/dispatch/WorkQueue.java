package dev.refundfence.engine.dispatch;

import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.types.Lane;
import java.time.Instant;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jooq.Condition;
import org.jooq.Records;
import org.jooq.impl.DSL;

/**
 * One of the dispatcher's queues: the refunds of one caller in one {@link Lane} of a merchant account. Each account also has one
 * queue, the outflow queue, for provider queries about its payments and about money that left them.
 *
 * @param caller the caller's name; empty for the outflow queue
 * @param firstDueAt when its first entry is due, by the database's clock
 */
public record WorkQueue(String provider, String account, Lane lane, String caller, Instant firstDueAt) {

    // Each GROUP BY is a loose index scan: one index seek per queue, however long the queue is.
    private static final String QUEUE_HEADS_SQL = """
            SELECT provider, provider_account, lane, caller, MIN(due_at)
            FROM refund_jobs FORCE INDEX (ix_refund_jobs_queue)
            GROUP BY provider, provider_account, lane, caller
            UNION ALL SELECT provider, provider_account, 'lookup', '', MIN(due_at) FROM (
                SELECT provider, provider_account, MIN(next_lookup_at) AS due_at
                FROM outflows FORCE INDEX (ix_outflows_due) GROUP BY provider, provider_account
                UNION ALL SELECT provider, provider_account, MIN(read_due_at)
                FROM payments FORCE INDEX (ix_payments_read_due) GROUP BY provider, provider_account
            ) lookups GROUP BY provider, provider_account""";

    /** All queues that are not empty. */
    public static List<WorkQueue> readAll(Tx tx) {
        return tx
                .resultQuery(QUEUE_HEADS_SQL)
                .coerce(
                        REFUND_JOBS.PROVIDER,
                        REFUND_JOBS.PROVIDER_ACCOUNT,
                        REFUND_JOBS.LANE,
                        REFUND_JOBS.CALLER,
                        REFUND_JOBS.DUE_AT)
                .fetch()
                .stream()
                .filter(row -> row.value5() != null)
                .map(Records.mapping(WorkQueue::new))
                .toList();
    }

    /** Selects this queue's rows of {@code refund_jobs}, which are one range of {@code ix_refund_jobs_queue}. */
    public Condition rowCondition() {
        return DSL.and(
                REFUND_JOBS.PROVIDER.eq(provider),
                REFUND_JOBS.PROVIDER_ACCOUNT.eq(account),
                REFUND_JOBS.LANE.eq(lane),
                REFUND_JOBS.CALLER.eq(caller));
    }

    public boolean isOutflowQueue() {
        return caller.isEmpty();
    }

    /**
     * Chooses the queue to serve next: among lanes by smooth weighted round-robin, and within a lane by plain round-robin. Not thread-safe.
     */
    static final class RoundRobin {
        private static final Comparator<WorkQueue> TURN_ORDER =
                Comparator.comparing(WorkQueue::caller).thenComparing(WorkQueue::account);

        private final Map<Lane, Integer> credits = new EnumMap<>(Lane.class);
        private final Map<Lane, WorkQueue> lastServed = new EnumMap<>(Lane.class);

        /** Picks one of {@code waiting}, which must not be empty, and remembers that it has had its turn. */
        WorkQueue next(List<WorkQueue> waiting) {
            Lane lane =
                    nextLane(waiting.stream().map(WorkQueue::lane).distinct().toList());
            List<WorkQueue> callers = waiting.stream()
                    .filter(queue -> queue.lane() == lane)
                    .sorted(TURN_ORDER)
                    .toList();
            WorkQueue last = lastServed.get(lane);
            WorkQueue next = callers.stream()
                    .filter(queue -> last == null || TURN_ORDER.compare(queue, last) > 0)
                    .findFirst()
                    .orElse(callers.getFirst());
            lastServed.put(lane, next);
            return next;
        }

        private Lane nextLane(List<Lane> lanes) {
            lanes.forEach(lane -> credits.merge(lane, lane.weight, Integer::sum));
            Lane laneWithMostCredit = lanes.stream()
                    .max(Comparator.comparing(lane -> credits.getOrDefault(lane, 0)))
                    .orElseThrow();
            credits.merge(
                    laneWithMostCredit,
                    -lanes.stream().mapToInt(lane -> lane.weight).sum(),
                    Integer::sum);
            return laneWithMostCredit;
        }
    }
}
