package dev.refundfence.engine.db;

import dev.refundfence.core.Caller;
import java.util.Set;
import org.jooq.Condition;
import org.jooq.Field;
import org.jooq.impl.DSL;

/**
 * The callers whose data a reader may see. For example, for an operator who is limited to the caller {@code shop}, lists leave out the
 * refunds of the caller {@code outlet}, and the batches of {@code outlet} are not found.
 */
public sealed interface Scope {

    Scope ALL = new All();

    /** An empty set hides everything. */
    static Scope of(Set<String> callers) {
        return new Only(Set.copyOf(callers));
    }

    static Scope of(Caller caller) {
        return of(Set.of(caller.value()));
    }

    boolean includes(String caller);

    /** {@link #includes} as an SQL condition on a column. */
    Condition includes(Field<String> caller);

    default boolean isLimited() {
        return this instanceof Only;
    }

    record All() implements Scope {
        @Override
        public boolean includes(String caller) {
            return true;
        }

        @Override
        public Condition includes(Field<String> caller) {
            return DSL.noCondition();
        }
    }

    record Only(Set<String> callers) implements Scope {
        @Override
        public boolean includes(String caller) {
            return callers.contains(caller);
        }

        @Override
        public Condition includes(Field<String> caller) {
            return caller.in(callers);
        }
    }
}
