package dev.refundfence.store.database;

import java.util.Set;
import org.jooq.Condition;
import org.jooq.Field;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * The callers whose rows exist for the operator's request that this thread serves. Example: for an operator who is limited to {@code
 * shop}, lists leave out the refunds of {@code outlet}, and its batches and proposals are not found. Every other thread sees all callers.
 */
public final class VisibleCallers {

    private static final ThreadLocal<@Nullable Set<String>> LIMIT = new ThreadLocal<>();

    private VisibleCallers() {}

    /** Holds for this thread until {@link #reset}. An empty set hides everything. */
    public static void limitTo(Set<String> callers) {
        LIMIT.set(callers);
    }

    public static void reset() {
        LIMIT.remove();
    }

    /** {@code scope}: null for what belongs to no caller, which a limit always hides. */
    public static boolean include(@Nullable String scope) {
        Set<String> callers = LIMIT.get();
        return callers == null || (scope != null && callers.contains(scope));
    }

    /** The same rule as a condition on a column. Without a limit it adds nothing to the statement. */
    public static Condition condition(Field<String> scope) {
        Set<String> callers = LIMIT.get();
        return callers == null ? DSL.noCondition() : scope.in(callers);
    }
}
