package dev.refundfence.engine.db;

import java.time.Instant;
import org.jooq.Condition;
import org.jooq.Field;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/** The conditions of a list's optional filters. A null value selects all rows. */
public final class Filters {

    private Filters() {}

    public static Condition equalIfGiven(Field<String> field, @Nullable String value) {
        return value == null ? DSL.noCondition() : field.eq(value);
    }

    /** {@code from} is inclusive, and {@code until} exclusive. */
    public static Condition within(Field<Instant> time, @Nullable Instant from, @Nullable Instant until) {
        return DSL.and(
                from == null ? DSL.noCondition() : time.ge(from), until == null ? DSL.noCondition() : time.lt(until));
    }
}
