package dev.refundfence.engine.db;

import java.util.List;
import org.jooq.Condition;
import org.jooq.Field;
import org.jooq.Record;
import org.jooq.SortField;
import org.jooq.Table;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * Lets a periodic task look at every row of a large index range at a fixed cost per pass. Each call examines the next {@link #WINDOW} rows,
 * and after the last row the scan starts again. Example: in a range of 100,000 rows, each is examined once in 200 calls.
 *
 * <p>The position is kept in memory, so the task must keep its scan between passes. Thread-safe; concurrent calls may examine the same
 * rows.
 */
public final class RollingScan {

    public static final int WINDOW = 500;

    private static final String IS_WANTED_COLUMN = "found";

    private final Table<?> index;
    private final Condition range;
    private final List<SortField<?>> key;
    private final int windowSize;
    private volatile @Nullable Record lastExaminedRow;

    /** {@code key}: the columns by which {@code index} orders the rows of {@code range}. Together they are unique, and none is null. */
    public RollingScan(Table<?> index, Condition range, List<SortField<?>> key) {
        this(index, range, key, WINDOW);
    }

    /** A scan that examines {@code windowSize} rows in each call, in place of {@link #WINDOW}. */
    public RollingScan(Table<?> index, Condition range, List<SortField<?>> key, int windowSize) {
        this.windowSize = windowSize;
        this.index = index;
        this.range = range;
        this.key = List.copyOf(key);
    }

    /** Examines the next window of rows, and returns the key columns of at most {@code limit} rows that match {@code wanted}. */
    public List<Record> next(Tx tx, Condition wanted, int limit) {
        List<Field<?>> columns = key.stream().<Field<?>>map(SortField::$field).toList();
        var ordered = tx.select(columns)
                .select(DSL.when(wanted, true).otherwise(false).as(IS_WANTED_COLUMN))
                .from(index)
                .where(range)
                .orderBy(key);
        Record after = lastExaminedRow;
        List<Record> window = after == null
                ? ordered.limit(windowSize).fetch()
                : ordered.seek(columns.stream()
                                .map(column -> DSL.val(after.get(column), column))
                                .toArray(Field<?>[]::new))
                        .limit(windowSize)
                        .fetch();
        List<Record> found = window.stream()
                .filter(row -> row.get(IS_WANTED_COLUMN, Boolean.class))
                .limit(limit)
                .toList();
        if (found.size() == limit) {
            lastExaminedRow = found.getLast();
        } else {
            lastExaminedRow = window.size() == windowSize ? window.getLast() : null;
        }
        return found;
    }
}
