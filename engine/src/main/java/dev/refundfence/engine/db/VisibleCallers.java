package dev.refundfence.engine.db;

import java.util.Set;
import org.jooq.Condition;
import org.jooq.Field;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * Limits the callers whose data this thread may see, while it serves an operator's HTTP request. Example: for an operator who is limited to
 * the caller {@code shop}, lists leave out the refunds of the caller {@code outlet}, and the batches of {@code outlet} are not found. Every
 * other thread sees all callers.
 */
public final class VisibleCallers {

    private static final ThreadLocal<@Nullable Set<String>> VISIBLE_TO_THREAD = new ThreadLocal<>();

    private VisibleCallers() {}

    /** Limits this thread to these callers until {@link #reset}. An empty set hides everything. */
    public static void limitTo(Set<String> callers) {
        VISIBLE_TO_THREAD.set(callers);
    }

    public static void reset() {
        VISIBLE_TO_THREAD.remove();
    }

    /** The callers that this thread is limited to; null if it sees all. */
    public static @Nullable Set<String> current() {
        return VISIBLE_TO_THREAD.get();
    }

    /** Whether this thread may see that caller's data. Null stands for data of no caller, which every limit hides. */
    public static boolean isVisible(@Nullable String caller) {
        Set<String> callers = VISIBLE_TO_THREAD.get();
        return callers == null || (caller != null && callers.contains(caller));
    }

    /** {@link #isVisible} as an SQL condition on a column. Without a limit it adds nothing to the statement. */
    public static Condition condition(Field<String> caller) {
        Set<String> callers = VISIBLE_TO_THREAD.get();
        return callers == null ? DSL.noCondition() : caller.in(callers);
    }
}
