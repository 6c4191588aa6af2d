package dev.refundfence.store.database;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Record;
import org.jooq.Table;

/** Lists the few distinct values of an index's first columns. For SELECT DISTINCT the server may read every row instead. */
public final class SkipScan {

    private SkipScan() {}

    /** The distinct values of the columns, in their order, by one short statement for each. Null and empty values are left out. */
    public static List<Record> distinct(DSLContext sql, Table<?> index, List<Field<String>> columns) {
        List<Record> values = new ArrayList<>();
        Object[] last = Collections.nCopies(columns.size(), "").toArray();
        while (true) {
            Record next = sql.select(columns)
                    .from(index)
                    .orderBy(columns)
                    .seek(last)
                    .limit(1)
                    .fetchOne();
            if (next == null) {
                return values;
            }
            values.add(next);
            last = next.intoArray();
        }
    }

    /** The same for one column. */
    public static List<String> distinct(DSLContext sql, Table<?> index, Field<String> column) {
        return distinct(sql, index, List.of(column)).stream()
                .map(row -> row.get(column))
                .toList();
    }
}
