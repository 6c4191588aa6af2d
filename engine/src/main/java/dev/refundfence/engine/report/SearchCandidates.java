package dev.refundfence.engine.report;

import static dev.refundfence.engine.db.Filters.equalIfGiven;
import static dev.refundfence.engine.db.Filters.within;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.engine.db.PageCursor;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.refund.RefundState;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import org.jooq.Condition;
import org.jooq.Field;
import org.jooq.Record2;
import org.jooq.Records;
import org.jooq.Select;
import org.jooq.SelectConditionStep;
import org.jooq.Table;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * The refunds that a search must examine, newest first, cut into windows of a bounded size. No index can serve every
 * combination of filters, and each further index would slow every refund. So a statement examines only one window,
 * however few of its rows match.
 *
 * @param ranges index ranges that together contain all matches
 * @param from the start of the period to which each range is limited, inclusive; null if it has none
 * @param until the end of that period, exclusive; null if it has none
 * @param size about how many rows of each range are in one window
 */
record SearchCandidates(
        List<Range> ranges,
        @Nullable Instant from,
        @Nullable Instant until,
        int size) {

    /** The size of a window whose rows lie next to each other on disk. */
    private static final int ADJACENT_WINDOW_SIZE = 10_000;

    /** The size of a window whose rows are scattered over the disk, so that each may cost a page read. */
    private static final int SCATTERED_WINDOW_SIZE = 1_000;

    static final Field<Long> ID = DSL.field(DSL.name("candidates", "id"), Long.class);
    static final Field<Instant> AT = DSL.field(DSL.name("candidates", "at"), REFUND_JOBS.CREATED_AT.getDataType());

    /** {@code table} has the columns {@link #ID} and {@link #AT}. {@code last}: the window's oldest row; null if no window follows. */
    record Window(Table<?> table, @Nullable PageCursor last) {}

    /**
     * A range of one index. Either the index orders its rows by {@code time}, or they are few enough to sort. {@code id} is the refund's id
     * in those rows, which breaks ties.
     */
    record Range(Table<?> index, Condition condition, Field<Instant> time, Field<Long> id) {

        Range(String index, Condition condition) {
            this(REFUND_JOBS.forceIndex(index), condition, REFUND_JOBS.CREATED_AT, REFUND_JOBS.ID);
        }
    }

    /** Chooses the narrowest index ranges for the filter. {@code wanted} is the whole filter as a condition. */
    static SearchCandidates of(RefundFilter filter, @Nullable SearchText text, Condition wanted) {
        RefundFilter.Ids ids = filter.ids();
        if (ids.paymentId() != null || ids.providerRefundId() != null || ids.bankReference() != null) {
            return byRequestTime(filter, List.of(new Range(chooseIndex(ids), wanted)), SCATTERED_WINDOW_SIZE);
        }
        if (text != null) {
            return byRequestTime(filter, text.ranges(), SCATTERED_WINDOW_SIZE);
        }
        if (ids.batchId() != null) {
            Range ofBatch = new Range("ix_refund_jobs_batch_created", REFUND_JOBS.BATCH_ID.eq(ids.batchId()));
            return byRequestTime(filter, List.of(ofBatch), ADJACENT_WINDOW_SIZE);
        }

        List<Range> narrower = rangesByCallerAndState(filter);
        return narrower.isEmpty()
                ? byRequestTime(
                        filter, List.of(new Range("ix_refund_jobs_created", DSL.noCondition())), ADJACENT_WINDOW_SIZE)
                : byRequestTime(filter, narrower, SCATTERED_WINDOW_SIZE);
    }

    private static SearchCandidates byRequestTime(RefundFilter filter, List<Range> ranges, int size) {
        return new SearchCandidates(ranges, filter.from(), filter.until(), size);
    }

    // The index is forced, because otherwise the server may read all of the caller's refunds to save a sort.
    private static String chooseIndex(RefundFilter.Ids ids) {
        if (ids.paymentId() != null) {
            return "ix_refund_jobs_payment";
        }
        return ids.providerRefundId() == null ? "PRIMARY" : "ix_refund_jobs_find_by_provider_id";
    }

    private static List<Range> rangesByCallerAndState(RefundFilter filter) {
        Condition caller = filter.caller() == null ? null : REFUND_JOBS.CALLER.eq(filter.caller());
        // Nearly all refunds have succeeded, so an index on that state narrows nothing. A search within one caller
        // still uses it, because every row of a window then matches, and result pages are full.
        if (filter.states().isEmpty() || (caller == null && filter.states().contains(RefundState.SUCCEEDED))) {
            return caller == null ? List.of() : List.of(new Range("ix_refund_jobs_caller", caller));
        }
        String ofAllCallers = filter.provider() == null ? "ix_refund_jobs_state" : "ix_refund_jobs_provider_state";
        String index = caller == null ? ofAllCallers : "ix_refund_jobs_caller_state";
        Condition ofCallerOrProvider = caller == null ? equalIfGiven(REFUND_JOBS.PROVIDER, filter.provider()) : caller;
        return filter.states().stream()
                .map(state -> new Range(index, REFUND_JOBS.STATE.eq(state).and(ofCallerOrProvider)))
                .toList();
    }

    /** The next window of refunds older than {@code after}; the newest window if {@code after} is null. */
    Window window(Tx tx, @Nullable PageCursor after) {
        PageCursor last = ranges.stream()
                .flatMap(range -> tx
                        .fetch(selectOlderThan(range, after)
                                .orderBy(range.time().desc(), range.id().desc())
                                .limit(1)
                                .offset(size))
                        .stream())
                .map(Records.mapping(PageCursor::new))
                .max(Comparator.comparing(PageCursor::sortTime).thenComparingLong(PageCursor::id))
                .orElse(null);
        PageCursor beyond = last == null ? null : new PageCursor(last.sortTime(), last.id() - 1);
        Table<?> table = ranges.stream()
                .<Select<Record2<Instant, Long>>>map(range ->
                        selectOlderThan(range, after).and(PageCursor.newerThan(beyond, range.time(), range.id())))
                .reduce(Select::union)
                .orElseThrow()
                .asTable("candidates");
        return new Window(table, last);
    }

    private SelectConditionStep<Record2<Instant, Long>> selectOlderThan(Range range, @Nullable PageCursor after) {
        return DSL.select(range.time().as("at"), range.id().as("id"))
                .from(range.index())
                .where(
                        range.condition(),
                        within(range.time(), from, until),
                        PageCursor.olderThan(after, range.time(), range.id()));
    }
}
