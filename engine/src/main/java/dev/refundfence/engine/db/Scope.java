package dev.refundfence.engine.db;

import dev.refundfence.core.Caller;
import java.util.Set;
import org.jooq.Condition;
import org.jooq.Field;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * The callers whose data a reader may see. For example, for an operator who is limited to the caller {@code shop}, lists leave out the
 * refunds of the caller {@code outlet}, and the batches of {@code outlet} are not found.
 *
 * @param callers null for all
 */
public record Scope(@Nullable Set<String> callers) {

    public static final Scope ALL = new Scope(null);

    /** An empty set hides everything. */
    public static Scope of(Set<String> callers) {
        return new Scope(Set.copyOf(callers));
    }

    public static Scope of(Caller caller) {
        return of(Set.of(caller.value()));
    }

    public boolean includes(String caller) {
        return callers == null || callers.contains(caller);
    }

    /** The same as an SQL condition on a column. */
    public Condition includes(Field<String> caller) {
        return callers == null ? DSL.noCondition() : caller.in(callers);
    }

    public boolean isLimited() {
        return callers != null;
    }
}
