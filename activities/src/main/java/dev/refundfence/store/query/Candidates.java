package dev.refundfence.store.query;

import static dev.refundfence.schema.Tables.OUTFLOWS;
import static dev.refundfence.schema.Tables.REFUND_JOBS;
import static dev.refundfence.store.database.Filters.equalIfGiven;
import static dev.refundfence.store.database.Filters.within;

import dev.refundfence.refund.RefundState;
import dev.refundfence.store.database.PageCursor;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Record1;
import org.jooq.Select;
import org.jooq.SortField;
import org.jooq.Table;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * The refunds that a filter may select, newest first, in windows of a bounded size. No index can serve every
 * combination of filters, and each index slows every refund. So one statement reads one window, whatever matches.
 */
sealed interface Candidates {

    /** The size of a window whose rows lie next to each other on disk. */
    int ADJACENT = 10_000;

    /** The size of a window whose rows may each be on a page of their own. */
    int SCATTERED = 1_000;

    Field<Long> ID = DSL.field(DSL.name("candidates", "id"), Long.class);
    Field<Instant> AT = DSL.field(DSL.name("candidates", "at"), OUTFLOWS.BOOKED_AT.getDataType());

    /**
     * One window.
     *
     * @param table named {@code candidates}, with the column {@link #ID}
     * @param order newest first
     * @param time a row's {@link PageCursor#since}
     * @param last the window's last row; null if no window follows
     */
    record Window(
            Table<?> table,
            List<SortField<?>> order,
            Field<Instant> time,
            @Nullable PageCursor last) {}

    /** The window that follows {@code after}; the first one for null. */
    Window window(DSLContext sql, @Nullable PageCursor after);

    /** Rows that {@code index} of {@code refund_jobs} has in the order of their ids. */
    record Range(String index, Condition condition) {}

    /** {@code wanted}: the whole filter as a condition. */
    static Candidates of(DSLContext sql, RefundFilter filter, @Nullable SearchText text, Condition wanted) {
        if (!filter.ids().equals(RefundFilter.Ids.ANY)) {
            return new ById(List.of(new Range(index(filter.ids()), wanted)), 0, Long.MAX_VALUE, SCATTERED);
        }
        if (text == null && filter.givenBack()) {
            return new ByBooking(filter.from(), filter.until());
        }
        var ids = sql.select(DSL.min(REFUND_JOBS.ID), DSL.max(REFUND_JOBS.ID))
                .from(REFUND_JOBS)
                .fetchSingle();
        long low = Objects.requireNonNullElse(ids.value1(), 0L);
        long end = Objects.requireNonNullElse(ids.value2(), 0L) + 1;
        if (!filter.givenBack() && filter.from() != null) {
            low = ById.firstSince(sql, filter.from().minus(ById.DISORDER), low, end);
        }
        if (filter.until() != null) {
            end = ById.firstSince(sql, filter.until().plus(ById.DISORDER), low, end);
        }
        if (text != null) {
            return new ById(text.ranges(), low, end, SCATTERED);
        }
        List<Range> narrower = end - low > ADJACENT ? narrower(filter) : List.of();
        return narrower.isEmpty()
                ? new ById(List.of(new Range("PRIMARY", DSL.noCondition())), low, end, ADJACENT)
                : new ById(narrower, low, end, SCATTERED);
    }

    // Left to itself, the server may read all of the caller's refunds because that saves it a sort.
    private static String index(RefundFilter.Ids ids) {
        if (ids.paymentId() != null) {
            return "ix_refund_jobs_payment";
        }
        return ids.providerRefundId() == null ? "PRIMARY" : "ix_refund_jobs_find_by_provider_id";
    }

    private static List<Range> narrower(RefundFilter filter) {
        Condition scope = filter.scope() == null ? null : REFUND_JOBS.SCOPE.eq(filter.scope());
        // Nearly all refunds have succeeded, so that state narrows nothing. A caller's list uses it all the same, to
        // get full pages.
        if (filter.states().isEmpty() || (scope == null && filter.states().contains(RefundState.SUCCEEDED))) {
            return scope == null ? List.of() : List.of(new Range("ix_refund_jobs_scope", scope));
        }
        String ofAllCallers = filter.provider() == null ? "ix_refund_jobs_state" : "ix_refund_jobs_provider_state";
        String index = scope == null ? ofAllCallers : "ix_refund_jobs_scope_state";
        Condition owner = scope == null ? equalIfGiven(REFUND_JOBS.PROVIDER, filter.provider()) : scope;
        return filter.states().stream()
                .map(state ->
                        new Range(index, REFUND_JOBS.STATE.eq(state.word()).and(owner)))
                .toList();
    }

    /** The ids from {@code low} to before {@code end} in any of the ranges; {@code size} of each in a window. */
    record ById(List<Range> ranges, long low, long end, int size) implements Candidates {

        /** Ids are given in the order of acceptance, but for a transaction's duration and a correction of the clock. */
        private static final Duration DISORDER = Duration.ofHours(1);

        /** A binary search in the primary key, which saves an index on {@code created_at}. */
        private static long firstSince(DSLContext sql, Instant time, long from, long to) {
            long low = from;
            long end = to;
            while (low < end) {
                long middle = (low + end) >>> 1;
                Instant created = sql.select(REFUND_JOBS.CREATED_AT)
                        .from(REFUND_JOBS)
                        .where(REFUND_JOBS.ID.ge(middle))
                        .orderBy(REFUND_JOBS.ID)
                        .limit(DSL.inline(1))
                        .fetchOne(Record1::value1);
                if (created != null && created.isBefore(time)) {
                    low = middle + 1;
                } else {
                    end = middle;
                }
            }
            return low;
        }

        @Override
        public Window window(DSLContext sql, @Nullable PageCursor after) {
            Condition below = REFUND_JOBS.ID.lt(after == null ? end : Math.min(end, after.id()));
            Long last = ranges.stream()
                    .flatMap(range -> sql
                            .select(REFUND_JOBS.ID)
                            .from(REFUND_JOBS.forceIndex(range.index()))
                            .where(range.condition(), below, REFUND_JOBS.ID.ge(low))
                            .orderBy(REFUND_JOBS.ID.desc())
                            .limit(1)
                            .offset(size)
                            .fetch(REFUND_JOBS.ID)
                            .stream())
                    .max(Comparator.naturalOrder())
                    .orElse(null);
            Table<?> table = ranges.stream()
                    .<Select<Record1<Long>>>map(range -> DSL.select(REFUND_JOBS.ID)
                            .from(REFUND_JOBS.forceIndex(range.index()))
                            .where(range.condition(), below, REFUND_JOBS.ID.ge(last == null ? low : last)))
                    .reduce(Select::union)
                    .orElseThrow()
                    .asTable("candidates");
            return new Window(
                    table,
                    List.of(ID.desc()),
                    REFUND_JOBS.CREATED_AT,
                    last == null
                            ? null
                            : new PageCursor(sql.fetchValue(REFUND_JOBS.CREATED_AT, REFUND_JOBS.ID.eq(last)), last));
        }
    }

    /** The refunds that were booked in a period. */
    record ByBooking(@Nullable Instant from, @Nullable Instant until) implements Candidates {

        private static final Field<Instant> BOOKED = OUTFLOWS.BOOKED_AT;
        private static final Field<Long> JOB = OUTFLOWS.JOB_ID;
        private static final Table<?> INDEX = OUTFLOWS.forceIndex("ix_outflows_booked");

        @Override
        public Window window(DSLContext sql, @Nullable PageCursor after) {
            Condition rest =
                    BOOKED.isNotNull().and(within(BOOKED, from, until)).and(PageCursor.olderThan(after, BOOKED, JOB));
            PageCursor last = sql.select(BOOKED, JOB)
                    .from(INDEX)
                    .where(rest)
                    .orderBy(BOOKED.desc(), JOB.desc())
                    .limit(1)
                    .offset(ADJACENT)
                    .fetchOne(row -> new PageCursor(row.value1(), row.value2()));
            Table<?> table = DSL.select(JOB.as("id"), BOOKED.as("at"))
                    .from(INDEX)
                    .where(rest)
                    .and(
                            last == null
                                    ? DSL.noCondition()
                                    : BOOKED.ge(last.since())
                                            .and(BOOKED.gt(last.since()).or(JOB.ge(last.id()))))
                    .asTable("candidates");
            return new Window(table, List.of(AT.desc(), ID.desc()), AT, last);
        }
    }
}
