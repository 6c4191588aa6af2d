package dev.refundfence.store.database;

import java.time.Instant;
import org.jooq.Condition;
import org.jooq.Field;

/** The last row of a page, in a list that is ordered by a time and then by id. */
public record PageCursor(Instant since, long id) {

    /** Selects the rows that follow this one in ascending order of the two columns, in a form that MySQL reads as an index range. */
    public Condition precedes(Field<Instant> sinceColumn, Field<Long> idColumn) {
        return sinceColumn.ge(since).and(sinceColumn.gt(since).or(idColumn.gt(id)));
    }
}
