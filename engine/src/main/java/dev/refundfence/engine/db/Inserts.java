package dev.refundfence.engine.db;

import java.util.List;
import org.jooq.Field;
import org.jooq.Query;
import org.jooq.Table;
import org.jooq.TableRecord;

/** Two kinds of INSERT that several features need. Both run in the caller's transaction. */
public final class Inserts {
    private Inserts() {}

    /** Inserts rows of one table in one statement, with the columns that are set in any of them. Does nothing if there are none. */
    public static <R extends TableRecord<R>> void all(Tx tx, List<R> rows) {
        if (rows.isEmpty()) {
            return;
        }
        Table<R> table = rows.getFirst().getTable();
        List<Field<?>> columns = table.fieldStream()
                .filter(column -> rows.stream().anyMatch(row -> row.touched(column)))
                .toList();
        var insert = tx.insertInto(table).columns(columns);
        for (R row : rows) {
            insert = insert.values(columns.stream().map(row::get).toList());
        }
        insert.execute();
    }

    /**
     * Inserts a row or, if its key is taken, sets one column of the stored row. jOOQ's own {@code onDuplicateKeyUpdate} adds a row alias,
     * which MariaDB rejects.
     *
     * @return 2 if a stored row has changed, and otherwise 1
     */
    public static <T> int orUpdate(Tx tx, Query insert, Field<T> column, Field<T> value) {
        return tx.execute("{0} on duplicate key update {1} = {2}", insert, column, value);
    }
}
