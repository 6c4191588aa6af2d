package dev.refundfence.store.job;

import dev.refundfence.core.Worded;
import dev.refundfence.store.database.PlainSql;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jooq.DSLContext;

/**
 * One caller's refunds in one lane of a merchant account, or that account's look-ups of outflows and reads of payments.
 *
 * @param scope the caller; empty for outflows
 * @param firstDueAt when its first entry is due, by the database's clock
 */
public record WorkQueue(String provider, String account, Lane lane, String scope, Instant firstDueAt) {

    // Each group costs one step in its index, however long the queue is.
    private static final String HEADS = """
            SELECT provider, provider_account, lane, scope, MIN(due_at) AS due_at
            FROM refund_jobs FORCE INDEX (ix_refund_jobs_queue) GROUP BY provider, provider_account, lane, scope
            UNION ALL SELECT provider, provider_account, 'look_up', '', MIN(due_at) FROM (
                SELECT provider, provider_account, MIN(next_look_up_at) AS due_at
                FROM outflows FORCE INDEX (ix_outflows_due) GROUP BY provider, provider_account
                UNION ALL SELECT provider, provider_account, MIN(read_due_at)
                FROM payments FORCE INDEX (ix_payments_read_due) GROUP BY provider, provider_account
            ) look_ups GROUP BY provider, provider_account""";

    /** All queues that are not empty. */
    public static List<WorkQueue> readAll(DSLContext sql) {
        return Objects.requireNonNullElse(PlainSql.query(sql, HEADS, WorkQueue::readAll), List.of());
    }

    private static List<WorkQueue> readAll(ResultSet rows) throws SQLException {
        List<WorkQueue> queues = new ArrayList<>();
        do {
            Instant dueAt = RefundHistory.timeOrNull(rows, "due_at");
            if (dueAt != null) {
                queues.add(new WorkQueue(
                        rows.getString("provider"),
                        rows.getString("provider_account"),
                        Worded.parse(Lane.class, rows.getString("lane")),
                        rows.getString("scope"),
                        dueAt));
            }
        } while (rows.next());
        return queues;
    }

    public boolean isOfOutflows() {
        return scope.isEmpty();
    }

    /** Chooses whose turn it is: among lanes by smooth weighted round-robin, and within a lane by plain round-robin. Not thread-safe. */
    static final class RoundRobin {
        private static final Comparator<WorkQueue> BY_CALLER =
                Comparator.comparing(WorkQueue::scope).thenComparing(WorkQueue::account);

        private final Map<Lane, Integer> credits = new EnumMap<>(Lane.class);
        private final Map<Lane, WorkQueue> lastServed = new EnumMap<>(Lane.class);

        /** {@code waiting} must not be empty. */
        WorkQueue next(List<WorkQueue> waiting) {
            Lane lane =
                    nextLane(waiting.stream().map(WorkQueue::lane).distinct().toList());
            List<WorkQueue> callers = waiting.stream()
                    .filter(queue -> queue.lane() == lane)
                    .sorted(BY_CALLER)
                    .toList();
            WorkQueue last = lastServed.get(lane);
            WorkQueue next = callers.stream()
                    .filter(queue -> last == null || BY_CALLER.compare(queue, last) > 0)
                    .findFirst()
                    .orElse(callers.getFirst());
            lastServed.put(lane, next);
            return next;
        }

        private Lane nextLane(List<Lane> lanes) {
            lanes.forEach(lane -> credits.merge(lane, lane.weight, Integer::sum));
            Lane richest = lanes.stream()
                    .max(Comparator.comparing(lane -> credits.getOrDefault(lane, 0)))
                    .orElseThrow();
            credits.merge(richest, -lanes.stream().mapToInt(lane -> lane.weight).sum(), Integer::sum);
            return richest;
        }
    }
}
