package dev.refundfence.engine.refund;

import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.engine.db.RollingScan;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.types.WaitsFor;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jooq.Condition;
import org.jooq.Field;
import org.jooq.Record1;
import org.jooq.Records;
import org.jooq.Select;
import org.jooq.Table;
import org.jooq.impl.DSL;

/**
 * Reads waiting refunds at a cost that does not grow with their number.
 *
 * <p>The refunds are grouped by provider and by {@code waits_for}. Each group is one index range, with the longest-waiting refund first.
 * Pages and gauges read only the start of each group, so 100,000 refunds that await approval cannot hide one that needs review.
 */
public final class WaitingRefunds {

    /** How many refunds of each group are listed and counted. */
    public static final int MAX_PER_GROUP = 1_000;

    private static final Table<?> JOBS_BY_WAIT_INDEX = REFUND_JOBS.forceIndex("ix_refund_jobs_waiting");

    private WaitingRefunds() {}

    /** The refunds of one provider that wait for the same thing. */
    public record Group(WaitsFor waitsFor, String provider) {

        private Condition indexRange() {
            return REFUND_JOBS.WAITS_FOR.eq(waitsFor).and(REFUND_JOBS.PROVIDER.eq(provider));
        }
    }

    /** Selects the IDs of the {@link #MAX_PER_GROUP} longest-waiting refunds of each chosen group. */
    public static Select<Record1<Long>> longestWaitingIds(Tx tx, Predicate<Group> groupFilter) {
        return longestWaitingIds(tx, groupFilter, DSL.noCondition(), MAX_PER_GROUP);
    }

    /**
     * Selects a page of at most {@code limit} IDs per group. {@code after} is the cursor's condition on {@code waiting_since} and
     * {@code id}.
     */
    public static Select<Record1<Long>> longestWaitingIds(
            Tx tx, Predicate<Group> groupFilter, Condition after, int limit) {
        Select<Record1<Long>> ids = selectIds(DSL.falseCondition());
        for (Group group : groups(tx, groupFilter)) {
            ids = ids.unionAll(DSL.select(REFUND_JOBS.ID)
                    .from(JOBS_BY_WAIT_INDEX)
                    .where(group.indexRange(), after)
                    .orderBy(REFUND_JOBS.WAITING_SINCE, REFUND_JOBS.ID)
                    .limit(limit));
        }
        return ids;
    }

    /** Selects the IDs of the refunds that meet the condition, for {@link #joinRefunds}. */
    public static Select<Record1<Long>> selectIds(Condition which) {
        return DSL.select(REFUND_JOBS.ID.as("listed_id")).from(REFUND_JOBS).where(which);
    }

    /** The table {@code refund_jobs}, limited to the IDs that another method of this class has selected. */
    public static Table<?> joinRefunds(Select<Record1<Long>> ids) {
        Table<?> listed = ids.asTable("listed");
        Field<Long> id = Objects.requireNonNull(listed.field(0, Long.class));
        return listed.straightJoin(REFUND_JOBS).on(REFUND_JOBS.ID.eq(id));
    }

    // Lists the groups that have refunds and pass the filter. Cheap: one index seek per group (a loose index scan).
    private static List<Group> groups(Tx tx, Predicate<Group> groupFilter) {
        return tx
                .select(REFUND_JOBS.WAITS_FOR, REFUND_JOBS.PROVIDER)
                .from(JOBS_BY_WAIT_INDEX)
                .where(REFUND_JOBS.WAITS_FOR.isNotNull())
                .groupBy(REFUND_JOBS.WAITS_FOR, REFUND_JOBS.PROVIDER)
                .fetch(Records.mapping(Group::new))
                .stream()
                .filter(groupFilter)
                .toList();
    }

    /** A {@link RollingScan} of each chosen group, for a periodic task. Thread-safe. */
    public static final class GroupScans {

        private final Map<Group, RollingScan> scans = new ConcurrentHashMap<>();
        private final Predicate<Group> groupFilter;

        public GroupScans(Predicate<Group> groupFilter) {
            this.groupFilter = groupFilter;
        }

        /** Continues each group's scan, and returns the IDs of the refunds that match {@code wanted}, at most {@code limit} per group. */
        public List<Long> next(Tx tx, Condition wanted, int limit) {
            return groups(tx, groupFilter).stream()
                    .flatMap(
                            group -> scans.computeIfAbsent(group, GroupScans::newScan).next(tx, wanted, limit).stream())
                    .map(row -> row.get(REFUND_JOBS.ID))
                    .toList();
        }

        private static RollingScan newScan(Group group) {
            return new RollingScan(
                    JOBS_BY_WAIT_INDEX,
                    group.indexRange(),
                    List.of(REFUND_JOBS.WAITING_SINCE.asc(), REFUND_JOBS.ID.asc()));
        }
    }
}
