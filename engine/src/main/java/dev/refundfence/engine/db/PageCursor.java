package dev.refundfence.engine.db;

import static java.time.temporal.ChronoUnit.MICROS;

import java.time.Instant;
import org.jooq.Condition;
import org.jooq.Field;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/** The last row of a page, in a list that is ordered by a time and then by id. */
public record PageCursor(Instant sortTime, long id) {

    /** Parses what {@link #text} has produced. Throws {@link IllegalArgumentException} for anything else. */
    public static PageCursor parse(String text) {
        if (!text.matches("\\d{1,17}-\\d{1,18}")) {
            throw new IllegalArgumentException("invalid cursor");
        }
        String[] parts = text.split("-", 2);
        return new PageCursor(Instant.EPOCH.plus(Long.parseLong(parts[0]), MICROS), Long.parseLong(parts[1]));
    }

    /** For a URL: the microseconds since 1970, a hyphen, and the id. */
    public String text() {
        return MICROS.between(Instant.EPOCH, sortTime) + "-" + id;
    }

    /**
     * Selects the rows that follow {@code last} in ascending order of the two columns, in a form that MySQL reads as an index range. Selects
     * all rows if {@code last} is null.
     */
    public static Condition newerThan(@Nullable PageCursor last, Field<Instant> time, Field<Long> id) {
        return last == null
                ? DSL.noCondition()
                : time.ge(last.sortTime).and(time.gt(last.sortTime).or(id.gt(last.id)));
    }

    /** As {@link #newerThan}, in descending order. */
    public static Condition olderThan(@Nullable PageCursor last, Field<Instant> time, Field<Long> id) {
        return last == null
                ? DSL.noCondition()
                : time.le(last.sortTime).and(time.lt(last.sortTime).or(id.lt(last.id)));
    }
}
